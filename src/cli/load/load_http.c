#include "cli/load/load_http.h"

#include "cli/core/process.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#define SPARE_FILES 256u

/* Each user needs a stream, and recently active users need a second
 * connection. */
enum err load_http_prepare(uint64_t people, uint64_t slow_readers,
			   struct err_text *text)
{
	uint64_t needed = people + people * 3 / 4 + slow_readers + SPARE_FILES;
	struct rlimit files = {0, 0};

	getrlimit(RLIMIT_NOFILE, &files);
	files.rlim_cur = files.rlim_max;
	if (files.rlim_max >= needed && setrlimit(RLIMIT_NOFILE, &files) == 0)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "this many users need about %" PRIu64
		       " open files, but the limit is %" PRIu64
		       "; raise it (ulimit -Hn) or reduce --clients",
		       needed, (uint64_t)files.rlim_max);
}

/* The shares are unequal, so that mixed-up choices would show in the tally. */
uint32_t load_http_choice(uint64_t number)
{
	if (number % 7 == 0)
		return CHOICE_ABSTAIN;
	return number % 7 < 3 ? CHOICE_AGAINST : CHOICE_FOR;
}

/* --- Resource usage --- */

struct usage {
	uint64_t nodes_us, observer_us, own_us;
};

static uint64_t cpu_us_of(pid_t pid)
{
	struct process_facts facts;

	return process_facts(&facts, pid) ? facts.cpu_us : 0;
}

static struct usage usage_now(const struct network *net, pid_t observer)
{
	return (struct usage){network_cpu_us(net), cpu_us_of(observer),
			      cpu_us_of(getpid())};
}

static json_t *cpu_value(struct usage before, struct usage after)
{
	double nodes = (double)after.nodes_us - (double)before.nodes_us;
	double observer = (double)(after.observer_us - before.observer_us);

	return json_pack("{s:f,s:f,s:f}", "observer", observer / 1e6,
			 "validators", (nodes - observer) / 1e6, "crowd",
			 (double)(after.own_us - before.own_us) / 1e6);
}

/* Peak resident memory, as reported by the kernel. */
static json_t *peak_mb_value(pid_t pid)
{
	static const char NAME[] = "VmHWM:";
	json_t *value = json_null();
	char line[256];
	FILE *status;

	snprintf(line, sizeof(line), "/proc/%d/status", (int)pid);
	status = fopen(line, "re");
	if (!status)
		return value;
	while (fgets(line, sizeof(line), status))
		if (strncmp(line, NAME, strlen(NAME)) == 0)
			value = json_real(strtod(line + strlen(NAME), NULL) /
					  1024);
	fclose(status);
	return value;
}

/* --- Results --- */

static void put_report(json_t *o, struct http_users_report *r)
{
	json_put(o, "finalised", json_count(r->finality.count));
	json_put(o, "receipts", json_count(r->receipt.count));
	json_put(o, "heard", json_count(r->heard));
	json_put(o, "tallies", json_count(r->tallies));
	json_put(o, "requests", json_count(r->requests));
	json_put(o, "refused", json_count(r->refused));
	json_put(o, "refusals", r->refusals);
	json_put(o, "lost", json_count(r->lost));
	json_put(o, "streams_lost", json_count(r->streams_lost));
	json_put(o, "latency_ms", latencies_take(&r->finality));
	json_put(o, "read_ms", latencies_take(&r->reading));
	json_put(o, "page_ms", latencies_take(&r->page));
	json_put(o, "receipt_ms", latencies_take(&r->receipt));
}

static void put_verdict(json_t *o, const json_t *tally, uint32_t people)
{
	const json_t *choices = json_object_get(tally, "choices");
	const json_t *hidden = json_object_get(choices, "hidden");
	uint64_t cast[CHOICES] = {0}, counted = 0;
	bool complete = json_get_number(o, "receipts") == people &&
			json_get_number(o, "heard") == people &&
			json_get_number(o, "refused") == 0 &&
			json_get_number(o, "lost") == 0 &&
			json_get_number(o, "streams_lost") == 0;

	for (uint32_t i = 0; i < people; i++)
		cast[load_http_choice(i) - 1]++;
	if (hidden) {
		counted = json_get_number(hidden, "voters");
		complete = complete && counted == people;
	}
	for (uint32_t choice = 1; !hidden && choice <= CHOICES; choice++) {
		uint64_t voters = json_get_number(
			json_object_get(choices, choice_name(choice)),
			"voters");

		complete = complete && voters == cast[choice - 1];
		counted += voters;
	}
	json_put(o, "counted", json_count(counted));
	json_put(o, "complete", json_boolean(complete));
}

enum err load_http_run(json_t **figures, const struct lab *lab,
		       struct http_users_plan *plan, struct err_text *text)
{
	const uint32_t last = lab->net->count - 1;
	const struct network_node *observer = &lab->net->nodes[last];
	const struct usage before = usage_now(lab->net, observer->pid);
	struct http_users_report report;
	json_t *o = json_object(), *tally;
	enum err e;

	plan->url = observer->http;
	e = http_users_run(&report, plan, text);
	json_put(o, "url", json_cstring(plan->url));
	json_put(o, "clients", json_count(plan->ballots->count));
	json_put(o, "slow_readers", json_count(plan->slow_readers));
	put_report(o, &report);
	if (!e)
		e = lab_call(lab, last, "tally.get",
			     cli_params_number("proposal", plan->proposal),
			     &tally, text);
	if (e) {
		json_decref(o);
		return e;
	}
	put_verdict(o, tally, plan->ballots->count);
	json_decref(tally);
	json_put(o, "peak_rss_mb", peak_mb_value(observer->pid));
	json_put(o, "cpu_s_of",
		 cpu_value(before, usage_now(lab->net, observer->pid)));
	json_put(o, "unknown", json_count(report.unknown));
	*figures = o;
	return ERR_OK;
}

static const char *count_of(const json_t *o, const char *name)
{
	return show_count(json_get_number(o, name));
}

void load_http_show(struct cli *cli, const json_t *figures)
{
	const json_t *o = figures, *value;
	const char *name;

	(void)cli;
	printf("users      %s at %s, plus %s\n", count_of(o, "clients"),
	       json_get_text(o, "url"),
	       show_some(json_get_number(o, "slow_readers"), "slow reader"));
	printf("ballots    %s finalised, %s with a receipt, %s in the tally\n",
	       count_of(o, "finalised"), count_of(o, "receipts"),
	       count_of(o, "counted"));
	if (json_get_number(o, "unknown") > 0)
		printf("unknown    %s may still be finalised\n",
		       show_some(json_get_number(o, "unknown"), "ballot"));
	printf("streams    %s saw the tally change, %s tally events received, "
	       "%s lost\n",
	       count_of(o, "heard"), count_of(o, "tallies"),
	       count_of(o, "streams_lost"));
	printf("requests   %s, %s lost, %s refused", count_of(o, "requests"),
	       count_of(o, "lost"), count_of(o, "refused"));
	json_object_foreach (json_object_get(o, "refusals"), name, value)
		printf("  %s: %.0f", name, json_number_value(value));
	putchar('\n');
	latencies_show("finality", json_object_get(o, "latency_ms"));
	latencies_show("reading", json_object_get(o, "read_ms"));
	latencies_show("page", json_object_get(o, "page_ms"));
	latencies_show("receipt", json_object_get(o, "receipt_ms"));
	fputs("cpu      ", stdout);
	json_object_foreach (json_object_get(o, "cpu_s_of"), name, value)
		printf("  %s %.1f s", name, json_number_value(value));
	printf("\nmemory     %.0f MiB peak on the observer\n",
	       json_number_value(json_object_get(o, "peak_rss_mb")));
	printf("complete   %s\n", show_mark(json_get_flag(o, "complete")));
}
