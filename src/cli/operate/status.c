/* How far the node is, who it is in touch with, and what waits for a vote. */
#include "cli/core/cli.h"

#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/tally.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SPEED_MS	400u
#define NOT_VOTED_SHOWN 5

/* "   210 blk/s   ETA 21 s", from two looks at the height. */
static const char *show_speed(const json_t *s)
{
	static char text[64];
	uint64_t height = json_get_number(s, "height");
	uint64_t target = json_get_number(s, "sync_target");
	uint64_t rate = json_get_number(s, "blocks_per_s");

	if (rate == 0 || target < height)
		return "";
	snprintf(text, sizeof(text), "   %s blocks/s   ETA %s",
		 show_count(rate),
		 show_duration((target - height) * 1000 / rate));
	return text;
}

static void show_sync(const json_t *s)
{
	const char *height = json_get_text(s, "height");
	const char *target = json_get_text(s, "sync_target");

	if (json_get_flag(s, "stranded"))
		printf("sync      stuck at height %s of %s: no peer has the "
		       "next block; see bcai-gov doctor\n",
		       show_thousands(height), show_thousands(target));
	else if (json_get_flag(s, "synced"))
		printf("sync      in sync at height %s\n",
		       show_thousands(height));
	else if (json_get_number(s, "sync_target") <=
		 json_get_number(s, "height"))
		printf("sync      not confirmed at height %s\n",
		       show_thousands(height));
	else
		printf("sync      %s  %s  %s / %s%s\n",
		       show_bar(height, target), show_percent(height, target),
		       show_thousands(height), show_thousands(target),
		       show_speed(s));
}

static void show_final(const json_t *s)
{
	uint64_t now = json_get_number(s, "now_ms");
	uint64_t at = json_get_number(s, "block_time_ms");

	printf("finalised height %s",
	       show_thousands(json_get_text(s, "height")));
	if (json_get_number(s, "height") > 0)
		printf(", %s ago", show_duration(clock_span_ms(at, now)));
	printf("; state root %s at height %s\n",
	       show_short(json_get_text(s, "state_root")),
	       show_thousands(json_get_text(s, "state_height")));
}

/* Only of a node that does not keep all. */
static void show_kept(const json_t *s)
{
	const char *keep = json_get_text(s, "keep");
	uint64_t first = json_get_number(s, "first_height");

	if (first > 1 || (keep[0] && strcmp(keep, "all") != 0))
		printf("history   blocks are stored from height %s (setting "
		       "keep: %s)%s\n",
		       show_count(first), keep,
		       strcmp(keep, "all") == 0 ? "; not an archive node" : "");
}

/* "2 proposals; you have not voted on 1: #41 (closes in 5 h 12 min)" */
static void show_open(const json_t *s)
{
	const json_t *left = json_object_get(s, "not_voted"), *row;
	uint64_t now = json_get_number(s, "now_ms");
	size_t i, n = json_array_size(left);

	printf("proposals %s open",
	       show_count(json_get_number(s, "proposals_open")));
	if (left && n == 0)
		printf("; none is waiting for your vote");
	else if (left)
		printf("; you have not voted on %zu: ", n);
	json_array_foreach (left, i, row) {
		uint64_t end = tally_shown_end_ms(row);

		if (i == NOT_VOTED_SHOWN) {
			printf(", …");
			break;
		}
		printf("%s#%" PRIu64, i ? ", " : "",
		       json_get_number(row, "proposal"));
		if (end > now)
			printf(" (closes in %s%s)", show_duration(end - now),
			       tally_end_suffix(row));
		else
			printf(" (overdue, not closed yet)");
	}
	printf("\nledger    %s, ",
	       show_some(json_get_number(s, "voters"), "account"));
	printf("%s in the mempool\n",
	       show_some(json_get_number(s, "mempool"), "transaction"));
}

static void show_signing(const json_t *s)
{
	const char *note = json_get_text(s, "note");

	if (json_get_flag(s, "signing"))
		printf("signing   yes, at consensus view %s (double-sign "
		       "protection on)",
		       show_thousands(json_get_text(s, "view")));
	else if (strcmp(json_get_text(s, "role"), "observer") == 0)
		printf("signing   no%s",
		       note[0] ? ""
			       : ": this node is an observer, not a validator");
	else if (!json_get_flag(s, "synced") && !note[0])
		printf("signing   paused until in sync, at consensus view %s "
		       "(double-sign protection on)",
		       show_thousands(json_get_text(s, "view")));
	else
		printf("signing   no");
	printf("%s%s\n", note[0] ? "; " : "", note);
}

/* Only when a proposal has named a version. */
static void show_protocol(const struct cli *cli, const json_t *s)
{
	const json_t *protocol = json_object_get(s, "protocol");
	uint64_t from = json_get_number(protocol, "from_height");
	uint64_t height = json_get_number(s, "height");
	bool ready = json_get_flag(protocol, "ready");
	bool waits = json_get_flag(protocol, "waits");
	uint64_t needed = json_get_number(protocol, "needed");
	uint64_t lacking = json_get_number(protocol, "lacking");

	if (needed == 0)
		return;
	color_begin(cli, ready ? COLOR_GREEN : COLOR_RED);
	printf("upgrade   protocol version %" PRIu64 " %s height %s", needed,
	       waits	       ? "is scheduled for"
	       : height < from ? "activates at"
			       : "is active since",
	       show_thousands(json_get_text(protocol, "from_height")));
	if (height < from)
		printf(" (in %s)", show_some(from - height, "block"));
	if (waits)
		printf(", or later if too few validators support it");
	if (lacking > 0)
		printf("; %s not yet upgraded (see bcai-gov validators)",
		       show_some(lacking, "validator"));
	if (ready)
		puts("; this node supports it");
	else
		printf("; THIS NODE SUPPORTS ONLY VERSION %" PRIu64
		       ": install a release with version %" PRIu64
		       " %s (the proposal names build %s)\n",
		       json_get_number(protocol, "version"), needed,
		       height < from ? "before then" : "NOW",
		       show_short(json_get_text(protocol, "build")));
	color_end(cli);
}

static void show_control(const json_t *s)
{
	const char *warning = json_get_text(s, "control_warning");

	if (warning[0])
		printf("control   %s\n", warning);
}

/* Only what stands on a chain: a node's own journal proves nothing. */
static void show_anchor(const json_t *a)
{
	if (json_get_number(a, "block"))
		printf("anchor    checkpoint of height %s is recorded in "
		       "main-chain block %s (%s)\n",
		       show_thousands(json_get_text(a, "height")),
		       show_thousands(json_get_text(a, "block")),
		       json_get_text(a, "state"));
}

/* The HTTP listener omits the cause from the status. */
static void show_problem(const json_t *s)
{
	const char *problem = json_get_text(s, "problem");

	if (json_is_false(json_object_get(s, "ready")))
		printf("NOT READY %s\n",
		       problem[0] ? problem
				  : "run bcai-gov ready for the cause");
}

static void show_quorum(const json_t *s)
{
	const uint64_t online = json_get_number(s, "weight_online");
	const uint64_t total = json_get_number(s, "weight_total");
	const json_t *reported = json_object_get(s, "quorum");

	if (!reported)
		puts("quorum    unknown");
	else
		printf("quorum    %s: validators with weight %s of %s are "
		       "%s\n",
		       json_is_true(reported) ? "reachable" : "NOT reachable",
		       show_count(online), show_count(total),
		       json_is_true(reported) ? "online" : "voting");
}

static void show_status(struct cli *cli, const json_t *s)
{
	const char *name = json_get_text(s, "name");

	printf("node      %s   %s",
	       show_label(name, json_get_text(s, "node_id")),
	       json_get_text(s, "role"));
	if (json_get_number(s, "weight"))
		printf(", weight %s of %s",
		       show_thousands(json_get_text(s, "weight")),
		       show_thousands(json_get_text(s, "weight_total")));
	printf("   bcai-gov %s   network %s\n", json_get_text(s, "version"),
	       json_get_text(s, "chain_id"));
	show_problem(s);
	show_sync(s);
	show_final(s);
	show_kept(s);
	printf("peers     %" PRIu64 " connected (%" PRIu64 " outbound, %" PRIu64
	       " inbound; a peer can be both)\n",
	       json_get_number(s, "peers"), json_get_number(s, "peers_out"),
	       json_get_number(s, "peers_in"));
	show_quorum(s);
	show_signing(s);
	show_protocol(cli, s);
	show_control(s);
	show_open(s);
	show_anchor(json_object_get(s, "anchor"));
}

/* Add "not_voted": what waits for the vote of who asks. That there is nobody,
 * or nobody with an account, is no failure unless --as was given. */
static int add_not_voted(struct cli *cli, json_t *status)
{
	const char *as = cli_option(cli, "as");
	char account[2 * PUBLIC_KEY_BYTES + 1];
	struct public_key key;
	struct admin_error error;
	json_t *params, *page;
	int failed = as ? id_account(cli, as, &key) : CLI_EXIT_OK;

	if (failed)
		return failed;
	if (!as && !cli_only_key(cli, &key))
		return CLI_EXIT_OK;
	hex_encode(account, key.b, PUBLIC_KEY_BYTES);
	params = cli_params_text("not_voted_by", account);
	json_put(params, "state", json_string("voting"));
	json_put(params, "limit", json_integer(1));
	/* The only key there is may be nobody's. */
	if (cli_ask(cli, "proposal.list", json_copy(params), &page, &error)) {
		json_decref(params);
		return as ? cli_fail(cli, &error) : CLI_EXIT_OK;
	}
	json_decref(page);
	failed = cli_call_pages(cli, "proposal.list", params, "proposals", 0,
				&page);
	if (!failed)
		json_put(status, "not_voted", page);
	return failed;
}

/* A node that catches up is looked at again, to tell how fast it is. */
static void add_speed(struct cli *cli, json_t **status)
{
	uint64_t before = json_get_number(*status, "height");
	uint64_t since = clock_mono_ms(), passed;
	struct admin_error error;
	json_t *now;

	clock_sleep_ms(SPEED_MS);
	if (cli_ask(cli, "node.status", NULL, &now, &error))
		return;
	passed = clock_mono_ms() - since;
	json_put(now, "blocks_per_s",
		 json_u64((json_get_number(now, "height") - before) * 1000 /
			  (passed ? passed : 1)));
	json_decref(*status);
	*status = now;
}

/* The newest that the chain has; one may be under way above it. */
static void add_anchor(struct cli *cli, json_t *status)
{
	struct admin_error error;
	const json_t *row;
	json_t *page;
	size_t i;

	if (cli_ask(cli, "anchor.list", cli_params_number("limit", 8), &page,
		    &error))
		return;
	json_array_foreach (json_object_get(page, "anchors"), i, row) {
		if (json_get_number(row, "block")) {
			json_object_set(status, "anchor",
					(json_t *)(uintptr_t)row);
			break;
		}
	}
	json_decref(page);
}

static int cmd_STATUS(struct cli *cli)
{
	json_t *status;
	int failed = cli_call(cli, "node.status", NULL, &status);

	if (failed)
		return failed;
	if (cli->format == FORMAT_TABLE && !json_get_flag(status, "synced"))
		add_speed(cli, &status);
	if (cli->format == FORMAT_TABLE)
		add_anchor(cli, status);
	if (cli->format == FORMAT_TABLE || cli_option(cli, "as"))
		failed = add_not_voted(cli, status);
	if (!failed)
		return cli_emit(cli, status, show_status);
	json_decref(status);
	return failed;
}

static const struct cli_option STATUS_OPTIONS[] = {
	{"as", "KEY", false,
	 "List the proposals on which this key has not voted (default: your "
	 "key, if you have only one)"},
	OPTIONS_END};

static const struct cli_field STATUS_OUTPUT[] = {
	OUT_FROM("", "node.status"),
	OUT_FROM("not_voted", "proposal"),
	OUT_FROM("anchor", "anchor"),
	OUT("blocks_per_s", VARIES),
	OUT_END,
};

const struct cli_command COMMAND_STATUS = {
	.words = "status",
	.group = CLI_GROUP_NODE,
	.arguments = "",
	.doc = "Show sync state, peers, signing and open proposals",
	.details = "Also lists the proposals on which your key has not voted "
		   "yet, and a pending change of the network's control. A "
		   "quorum is more than two thirds of the validators' "
		   "weight; a view is a round of consensus.",
	.options = STATUS_OPTIONS,
	.output = STATUS_OUTPUT,
	.run = cmd_STATUS,
};
