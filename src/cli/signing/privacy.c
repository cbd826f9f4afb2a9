#include "cli/signing/privacy.h"

#include "admin/json/hidden_json.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/sign.h"
#include "governance/actions/descriptor.h"
#include "governance/authority/resolutions.h"
#include "governance/elections/definition.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/privacy.h"
#include "governance/node_label.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define NAMES_BYTES (DKG_TRUSTEES_MAX * (NODE_LABEL_BYTES + 2))

/* ---- The option ---- */

uint32_t privacy_of(const json_t *o)
{
	return cli_named(json_get_text(o, "privacy"), privacy_name);
}

enum err privacy_read_option(struct cli *cli, uint32_t *privacy,
			     struct err_text *text)
{
	const char *given = cli_option(cli, "privacy");

	return given ? privacy_parse(privacy, given, text) : ERR_OK;
}

enum err privacy_parse(uint32_t *privacy, const char *given,
		       struct err_text *text)
{
	*privacy = cli_named(given, privacy_name);
	if (*privacy != PRIVACY_PUBLIC || strcasecmp(given, "public") == 0)
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "--privacy must be public, sealed or secret");
}

static bool permits(uint64_t modes, enum privacy mode)
{
	return modes >> mode & 1;
}

/* A vote on people is secret if that is permitted. A failed lookup is an error,
 * because it would make the vote public. */
static int find_default(struct cli *cli, struct payload_submit *s,
			const struct election_definition *election)
{
	const bool is_office = election && election->office != OFFICE_NONE;
	char name[PARAM_NAME_BYTES];
	json_t *list = NULL;
	const int failed = cli_call(cli, "params.list", NULL, &list);

	snprintf(name, sizeof(name), "%s.privacy",
		 is_office ? "office" : proposal_type_name(s->type));

	uint64_t modes = rules_listed_param(list, name);

	if (!rules_listed_param(list, "members.equal"))
		modes &= ~(UINT64_C(1) << PRIVACY_SECRET);
	if (rules_listed_param(list, "members.protection") &&
	    resolution_is_contained(s->type, &s->actions))
		modes &= resolution_modes(
			rules_listed_param(list, "standard.privacy"));
	json_decref(list);
	if (permits(modes, PRIVACY_SECRET) &&
	    (actions_have_flag(&s->actions, ACTION_JUDGES_PEOPLE) ||
	     modes == 1U << PRIVACY_SECRET))
		s->privacy = PRIVACY_SECRET;
	else if (permits(modes, PRIVACY_SEALED) &&
		 !permits(modes, PRIVACY_PUBLIC))
		s->privacy = PRIVACY_SEALED;
	if (s->privacy != PRIVACY_PUBLIC)
		cli_note(cli, "the vote is %s by this network's default (%s)%s",
			 privacy_name(s->privacy), name,
			 permits(modes, PRIVACY_PUBLIC)
				 ? "; --privacy public calls a public vote"
				 : "");
	return failed;
}

/* The ledger refuses the same elections, but does not suggest a remedy. */
static int check_capacity(struct cli *cli, const struct payload_submit *s,
			  const struct election_definition *d)
{
	const bool is_office = d->office != OFFICE_NONE;
	struct count_rules rules;
	struct err_text message;

	election_count_rules(&rules, d);

	const uint32_t fit = hidden_options_max(&rules);
	const uint32_t most = is_office ? fit / 2 : fit;

	if (d->option_count <= most) {
		if (is_office)
			cli_note(cli,
				 "a %s ballot can list %" PRIu32
				 " candidates with this "
				 "method; if more qualify, voters first choose "
				 "a shortlist",
				 privacy_name(s->privacy), fit);
		return CLI_EXIT_OK;
	}
	err_set(&message, ERR_TOO_LARGE,
		"the %s election lists %" PRIu32
		" options; with this method, the limit is %" PRIu32 "%s",
		privacy_name(s->privacy), d->option_count, most,
		is_office ? ", which leaves as many places for `office stand`"
			  : "");
	return cli_fail_with(
		cli, ERR_TOO_LARGE, message.text,
		"list fewer options, use --method approval, whose ballots fit "
		"232, or "
		"give --privacy public if the network permits that");
}

int privacy_complete(struct cli *cli, struct payload_submit *s, bool is_chosen)
{
	struct election_definition d;
	const bool is_election = election_of_actions(&d, &s->actions);
	const bool is_personal =
		actions_have_flag(&s->actions, ACTION_JUDGES_PEOPLE);
	const bool is_default = !is_chosen && cli_option(cli, "as") &&
				!privacy_is_always_permitted(&s->actions);
	int failed = CLI_EXIT_OK;

	if (is_default && !cli_signs_offline(cli))
		failed = find_default(cli, s, is_election ? &d : NULL);
	else if (is_default && is_personal)
		cli_note(cli,
			 "without a node, the %s is public; "
			 "--privacy secret makes it secret",
			 is_election ? "election" : "vote");
	return failed || !is_election || s->privacy == PRIVACY_PUBLIC
		       ? failed
		       : check_capacity(cli, s, &d);
}

/* ---- Trustees ---- */

static bool has_share(const json_t *row)
{
	return json_get_flag(row, "has_share");
}

static bool is_listed(const json_t *row)
{
	return row != NULL;
}

static bool is_awaited(const json_t *row)
{
	return *json_get_text(row, "awaited");
}

static bool has_turn(const json_t *row)
{
	return json_get_flag(row, "turn");
}

static bool is_absent(const json_t *row)
{
	return strcmp(json_get_text(row, "fault"), "absent") == 0;
}

static bool is_barred(const json_t *row)
{
	return strcmp(json_get_text(row, "fault"), "barred") == 0;
}

/* List the trustees that `matches` selects, and return their number. */
static size_t list_names(char out[NAMES_BYTES], const json_t *o,
			 bool (*matches)(const json_t *row))
{
	size_t count = 0;
	size_t used = 0;

	out[0] = '\0';
	for (size_t i = 0; i < DKG_TRUSTEES_MAX; i++) {
		const json_t *row = json_array_get(hidden_trustee_rows(o), i);
		char label[NODE_LABEL_BYTES];
		struct public_key key;

		if (matches(row) &&
		    json_get_key(json_object_get(row, "key"), &key))
			used += (size_t)snprintf(
				out + used, NAMES_BYTES - used, "%s%s",
				count++ ? ", " : "",
				node_label(label, json_get_text(row, "name"),
					   &key));
	}
	return count;
}

void privacy_note_readers(const struct cli *cli, const struct proposal *p,
			  const json_t *o)
{
	const uint64_t threshold =
		json_get_number(json_object_get(o, "trustees"), "threshold");
	const bool is_secret = p->privacy == PRIVACY_SECRET;
	const char *when = is_secret ? "with your name" : "before then";
	char names[NAMES_BYTES];
	const size_t count = list_names(names, o, has_share);

	cli_note(cli,
		 "proposal #%" PRIu32
		 " is %s: everybody sees that you voted, and %s",
		 p->number, privacy_name(p->privacy),
		 is_secret ? "your ballot is published without your name when "
			     "voting ends"
			   : "your choice becomes public when voting ends");
	if (threshold <= 1)
		cli_note(cli,
			 "warning: the operator of the trustee %s alone can "
			 "read your ballot %s, undetected",
			 names, when);
	else
		cli_note(cli,
			 "any %" PRIu64 " of these %zu trustees together, or "
			 "one operator of that many, can read your ballot "
			 "%s, undetected: %s",
			 threshold, count, when, names);
	cli_note(cli, "you also rely on the validators: a quorum of them could "
		      "certify a false key, and then read your ballot");
	if (is_secret)
		cli_note(cli,
			 "a unanimous result, very few voters or an unusual "
			 "pattern of marks can show how you voted");
}

static void show_group(const char *label, const json_t *o,
		       bool (*matches)(const json_t *row))
{
	char names[NAMES_BYTES];

	if (list_names(names, o, matches) > 0)
		printf("%-9s %s\n", label, names);
}

static void put_turn(const json_t *trustees)
{
	const uint64_t threshold = json_get_number(trustees, "threshold");
	const uint64_t step = json_get_number(trustees, "step");

	printf(" %s %" PRIu64 " of %" PRIu64,
	       step < threshold ? "shuffle" : "decryption",
	       (step < threshold ? step : step - threshold) + 1, threshold);
}

/* The ledger's count of spare trustees includes a node that has stopped but has
 * not yet missed a deadline. */
static void show_step(const json_t *trustees)
{
	static const char *const STEPS[HIDDEN_VERIFYING + 1] = {
		[HIDDEN_WAITING] = "key generation has not begun",
		[HIDDEN_COMMIT] = "generating the key, round 1 of 3 (commit)",
		[HIDDEN_DEAL] = "generating the key, round 2 of 3 (deal)",
		[HIDDEN_CONFIRM] = "generating the key, round 3 of 3 (confirm)",
		[HIDDEN_KEYED] = "the key is ready",
		[HIDDEN_SHARES] = "collecting the shares of the key",
		[HIDDEN_OPENING] = "opening the ballots",
		[HIDDEN_QUEUED] = "waiting for earlier secret votes",
		[HIDDEN_TURN] = "awaiting",
		[HIDDEN_VERIFYING] = "verifying",
	};
	const uint32_t phase =
		cli_named(json_get_text(trustees, "phase"), hidden_phase_name);
	const uint64_t deadline_ms = json_get_number(trustees, "deadline_ms");
	const uint64_t spare = json_get_number(trustees, "spare");

	if (!STEPS[phase])
		return;
	printf("step      %s", STEPS[phase]);
	if (phase == HIDDEN_TURN || phase == HIDDEN_VERIFYING)
		put_turn(trustees);
	if (deadline_ms > 0)
		printf("; deadline %s", show_time(deadline_ms));
	if (phase == HIDDEN_OPENING)
		printf(": %s so far",
		       show_count(json_get_number(trustees, "opened")));
	else if (phase != HIDDEN_WAITING && spare == 0)
		fputs("; no trustee can be spared", stdout);
	else if (phase != HIDDEN_WAITING)
		printf("; %s can be spared, minus any that are offline "
		       "(`bcai-gov health` counts those)",
		       show_some(spare, "trustee"));
	putchar('\n');
}

void privacy_show(const json_t *o)
{
	const json_t *trustees = json_object_get(o, "trustees");
	const uint64_t threshold = json_get_number(trustees, "threshold");
	const uint64_t spoiled = json_get_number(trustees, "spoiled");

	if (privacy_of(o) == PRIVACY_PUBLIC)
		return;
	printf("privacy   %s", json_get_text(o, "privacy"));
	if (threshold == 1)
		fputs("; one trustee alone can decrypt the ballots", stdout);
	else if (threshold > 1)
		printf("; %" PRIu64
		       " trustees together can decrypt the ballots",
		       threshold);
	if (threshold > 0 && privacy_of(o) == PRIVACY_SECRET)
		fputs(" with their voters", stdout);
	putchar('\n');
	show_group("trustees", o, is_listed);
	if (*json_get_text(o, "vote_key"))
		printf("key       %s\n", json_get_text(o, "vote_key"));
	show_step(trustees);
	show_group("turn", o, has_turn);
	show_group("awaited", o, is_awaited);
	show_group("absent", o, is_absent);
	show_group("barred", o, is_barred);
	if (spoiled > 0)
		printf("spoiled   %s, counted with the abstentions\n",
		       show_some(spoiled, "ballot"));
}
