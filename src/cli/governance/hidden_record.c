/* Progress, report and export of a hidden vote's verification. */
#include "cli/governance/hidden_record.h"

#include "admin/json/belenios.h"
#include "base/arena.h"

#include <stdio.h>
#include <stdlib.h>

static void report(void *context, const char *stage, uint32_t done,
		   uint32_t count)
{
	struct hidden_record *r = context;

	if (done == 0)
		progress_begin(&r->progress, r->cli, stage, "ballots", count);
	r->is_in_stage = done < count;
	r->done = done;
	if (r->is_in_stage)
		progress_step(&r->progress, done);
	else
		progress_end(&r->progress, done);
}

struct hidden_record *hidden_record_new(struct cli *cli)
{
	struct hidden_record *r = mem_alloc(sizeof(*r));

	r->cli = cli;
	r->bulletin.progress = report;
	r->bulletin.context = r;
	return r;
}

void hidden_record_free(struct hidden_record *r)
{
	if (r->is_in_stage)
		progress_end(&r->progress, r->done);
	bulletin_fini(&r->bulletin);
	free(r);
}

enum err hidden_record_export(const struct hidden_record *r, json_t *tally,
			      const char *path, struct err_text *text)
{
	size_t size = 0;

	if (!r->bulletin.is_decrypted || r->bulletin.count == 0)
		return err_set(text, ERR_WRONG_STATE,
			       "--belenios needs decrypted ballots, but %s",
			       json_object_get(tally, "verified")
				       ? "this vote has none"
				       : "this vote is public");

	uint8_t *archive = belenios_archive(&size, &r->bulletin);
	const enum err e = cli_save(path, archive, size, text);

	free(archive);
	if (!e)
		json_put(tally, "belenios_archive", json_cstring(path));
	return e;
}

static const char *some(const json_t *verified, const char *field,
			const char *noun)
{
	return show_some(json_get_number(verified, field), noun);
}

static void show_turns(const json_t *verified, const char *field,
		       const char *noun)
{
	if (json_get_number(verified, field) > 0)
		printf("verified %s, each by a different trustee; the "
		       "threshold is %s %s\n",
		       some(verified, field, noun),
		       show_count(json_get_number(verified, "threshold")),
		       show_mark(true));
}

void hidden_record_show_checks(const json_t *tally)
{
	const json_t *v = json_object_get(tally, "verified");
	const uint64_t ballots = json_get_number(v, "ballot_proofs");
	const uint64_t openings = json_get_number(v, "openings");
	const char *good = show_mark(true);

	if (!v)
		return;
	printf("verified the key: it follows from the commitments and "
	       "confirmations of %s %s\n",
	       some(v, "trustees", "trustee"), good);
	if (ballots > 0) {
		printf("verified eligibility: one ballot per account, each "
		       "with enough certified voting power %s\n",
		       good);
		printf("verified %s %s\n",
		       some(v, "ballot_proofs", "ballot proof"), good);
	}
	if (json_get_number(v, "shares") > 0)
		printf("verified %s; the threshold is %s %s\n",
		       some(v, "shares", "key share"),
		       show_count(json_get_number(v, "threshold")), good);
	show_turns(v, "shuffles", "shuffle");
	show_turns(v, "decryptions", "partial decryption");
	if (openings > 0)
		printf("decrypted %s (%s spoiled): the recorded choices match "
		       "%s\n",
		       some(v, "openings", "ballot"),
		       show_count(json_get_number(v, "spoiled")), good);
	if (openings < ballots)
		printf("not decrypted: %s, so no choices were counted\n",
		       show_some(ballots - openings, "ballot"));
	if (json_get_flag(v, "tie_order"))
		printf("verified the tie order: it follows from the key %s\n",
		       good);
}

void hidden_record_show_limits(const json_t *tally)
{
	const json_t *v = json_object_get(tally, "verified");

	if (json_get_number(v, "proxy_ballots") > 0)
		printf("proxies cast %s\n", some(v, "proxy_ballots", "ballot"));
	if (json_object_get(tally, "belenios_archive"))
		printf("saved the Belenios archive in %s\n",
		       json_get_text(tally, "belenios_archive"));
}
