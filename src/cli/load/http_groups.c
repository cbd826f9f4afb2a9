#include "cli/load/http_groups.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/files.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define SERIES 4U

struct group {
	FILE *file; /* an outcome, its samples, and then its refusals */
	pid_t pid;
};

/* The pointers in `report` are valid only in the group's own process. */
struct outcome {
	enum err error;
	struct err_text text;
	struct http_users_report report;
};

static struct latencies *series(struct http_users_report *r, uint32_t index)
{
	struct latencies *all[SERIES] = {&r->finality, &r->reading, &r->page,
					 &r->receipt};

	return all[index];
}

static struct http_users_plan share_of(const struct http_users_plan *plan,
				       const char *url, uint64_t index,
				       uint64_t count)
{
	const uint64_t users = plan->clients;
	struct http_users_plan share = *plan;

	share.url = url;
	share.first = (uint32_t)(users * index / count);
	share.users = (uint32_t)(users * (index + 1) / count) - share.first;
	share.slow_readers = index == 0 ? plan->slow_readers : 0;
	return share;
}

static bool run_and_write(FILE *file, const struct http_users_plan *share)
{
	struct outcome o = {.error = ERR_OK};

	o.error = http_users_run(&o.report, share, &o.text);
	fwrite(&o, sizeof(o), 1, file);
	for (uint32_t i = 0; i < SERIES; i++) {
		const struct latencies *l = series(&o.report, i);

		if (l->count > 0)
			fwrite(l->us, sizeof(*l->us), l->count, file);
	}
	return json_dumpf(o.report.refusals, file, 0) == 0 &&
	       fflush(file) == 0 && !ferror(file);
}

static enum err start(struct group *g, const struct http_users_plan *share,
		      struct err_text *text)
{
	g->file = tmpfile();
	g->pid = g->file ? fork() : -1;
	if (g->pid < 0)
		return file_fail(text, errno, "start", "a group of users");
	if (g->pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		_exit(run_and_write(g->file, share) ? 0 : 1);
	}
	return ERR_OK;
}

static void add_counts(struct http_users_report *sum,
		       const struct http_users_report *r, json_t *refusals)
{
	const json_t *value;
	const char *name;

	sum->requests += r->requests;
	sum->refused += r->refused;
	sum->lost += r->lost;
	sum->streams_lost += r->streams_lost;
	sum->unknown += r->unknown;
	sum->tallies += r->tallies;
	sum->handshakes += r->handshakes;
	sum->heard += r->heard;
	json_object_foreach (refusals, name, value)
		json_put(sum->refusals, name,
			 json_count(json_get_number(sum->refusals, name) +
				    (uint64_t)json_integer_value(value)));
}

static enum err collect(struct http_users_report *sum, const struct group *g,
			struct err_text *text)
{
	struct outcome o;
	json_t *refusals;
	int status = 1;
	uint64_t us;

	waitpid(g->pid, &status, 0);
	if (status != 0 || fseek(g->file, 0, SEEK_SET) != 0 ||
	    fread(&o, sizeof(o), 1, g->file) != 1)
		return err_set(text, ERR_IO,
			       "a group of users ended without a report");
	for (uint32_t i = 0; i < SERIES; i++) {
		for (size_t left = series(&o.report, i)->count;
		     left > 0 && fread(&us, sizeof(us), 1, g->file) == 1;
		     left--)
			latencies_add(series(sum, i), 0, us);
	}
	refusals = json_loadf(g->file, 0, NULL);
	add_counts(sum, &o.report, refusals);
	json_decref(refusals);
	*text = o.text;
	return o.error;
}

enum err http_groups_run(struct http_users_report *out,
			 const struct http_users_plan *plan,
			 const char *const *urls, uint32_t count,
			 struct err_text *text)
{
	struct group groups[HTTP_GROUPS_MAX] = {{NULL, 0}};
	struct http_users_plan share;
	enum err e = ERR_OK;

	for (uint32_t i = 1; !e && i < count; i++) {
		share = share_of(plan, urls[i], i, count);
		e = start(&groups[i], &share, text);
	}
	share = share_of(plan, urls[0], 0, count);
	if (e)
		*out = (struct http_users_report){.refusals = json_object()};
	else
		e = http_users_run(out, &share, text);
	for (uint32_t i = 1; i < count && groups[i].file; i++) {
		if (!e) {
			e = collect(out, &groups[i], text);
		} else if (groups[i].pid > 0) {
			kill(groups[i].pid, SIGKILL);
			waitpid(groups[i].pid, NULL, 0);
		}
		fclose(groups[i].file);
	}
	return e;
}
