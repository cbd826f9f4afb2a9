/* Tests of doc/reference/rpc.md against the server. Every field of a result or
 * event must be documented with its type, and every documented field must
 * occur. JSON that the node builds itself is tested in tests/daemon: the
 * entries of audit.tail and action.simulate in test_spec.py, state.closed
 * in test_remote.py, and elections in test_election_api.py. */
#include "tests/unit/support/action_samples.h"
#include "tests/unit/support/ledger_fixture.h"
#include "tests/unit/support/talkative_fixture.h"

#include "admin/json/hidden_json.h"
#include "admin/json/action_json.h"
#include "admin/schema/enums.h"
#include "admin/schema/results.h"
#include "admin/methods/values.h"
#include "admin/proven/proven.h"
#include "base/hex.h"
#include "governance/elections/definition.h"
#include "admin/json/call_json.h"
#include "admin/json/meeting_json.h"
#include "admin/json/office_json.h"
#include "tests/unit/support/suite.h"

/* --- Comparison with the documentation --- */

#define SEEN_MAX 2048

/* Fields that have occurred, even if only as null. */
static const struct rpc_field *seen[SEEN_MAX];
static size_t seen_count;

static bool was_seen(const struct rpc_field *f)
{
	size_t i = 0;

	while (i < seen_count && seen[i] != f)
		i++;
	return i < seen_count;
}

static void see(const struct rpc_field *f)
{
	if (was_seen(f))
		return;
	assert_true(seen_count < SEEN_MAX);
	seen[seen_count++] = f;
}

static const struct rpc_field *find(const struct rpc_field *fields,
				    const char *path)
{
	const struct rpc_field *f = fields;

	while (f->name && (!f->name[0] || strcmp(f->name, path) != 0))
		f++;
	if (f->name)
		return f;
	if (!fields->name || fields->name[0])
		return NULL;
	see(fields);
	return find(rpc_object_fields(fields->type), path);
}

static bool is_word(const json_t *value, size_t size, const char *digits)
{
	const char *text = json_string_value(value);

	return text && (size == 0 || strlen(text) == size) &&
	       strspn(text, digits) == strlen(text);
}

static bool is_value_of(const struct rpc_enum *e, const char *text)
{
	for (size_t i = 0; text && rpc_enum_value(e, i); i++) {
		if (strcmp(rpc_enum_value(e, i), text) == 0)
			return true;
	}
	return false;
}

static bool fits(const char *type, const json_t *value)
{
	static const char HEX[] = "0123456789abcdef";
	const char *text = json_string_value(value);
	size_t size = strcspn(type, " ");

#define IS(word) (size == strlen(word) && memcmp(type, word, size) == 0)
	if (json_is_null(value))
		return strstr(type, "or null");
	if (json_is_integer(value) && strstr(type, " or number"))
		return true;
	if (rpc_enum_of_type(type))
		return is_value_of(rpc_enum_of_type(type), text);
	if (IS("number"))
		return json_is_integer(value);
	if (IS("boolean"))
		return json_is_boolean(value);
	if (IS("string"))
		return json_is_string(value);
	if (IS("object"))
		return json_is_object(value);
	if (IS("decimal") || IS("time"))
		return is_word(value, 0, "0123456789") && text[0];
	if (IS("hash"))
		return is_word(value, 64, HEX);
	if (IS("hex"))
		return is_word(value, 0, HEX);
	if (IS("data"))
		return is_word(value, 0, "x0123456789abcdef") &&
		       strncmp(text, "0x", 2) == 0;
	if (IS("address"))
		return is_word(value, 42, "x0123456789abcdefABCDEF");
#undef IS
	fail_msg("there is no type \"%s\"", type);
	return false;
}

static void check(const char *of, const struct rpc_field *fields,
		  const char *path, const json_t *value);

/* Check that every field documented below the path is present. */
static void check_whole(const char *of, const struct rpc_field *fields,
			const char *path, const json_t *object)
{
	size_t size = strlen(path);

	for (const struct rpc_field *f = fields; f->name; f++) {
		const char *rest = f->name + size;
		char name[64];

		if (!f->name[0]) {
			check_whole(of, rpc_object_fields(f->type), path,
				    object);
			continue;
		}
		if (strncmp(f->name, path, size) != 0 ||
		    (size > 0 && *rest++ != '.') || strcspn(rest, "[{.") == 0)
			continue;
		snprintf(name, sizeof(name), "%.*s", (int)strcspn(rest, "[{."),
			 rest);
		if (!json_object_get(object, name) &&
		    !strstr(f->type, "or absent"))
			fail_msg("%s has no %s", of, f->name);
	}
}

static bool has_rows_below(const struct rpc_field *fields, const char *path)
{
	while (fields->name && strncmp(fields->name, path, strlen(path)) != 0)
		fields++;
	return fields->name;
}

static void check_object(const char *of, const struct rpc_field *fields,
			 const char *path, const json_t *object)
{
	char below[128];
	const char *name;
	json_t *member;

	snprintf(below, sizeof(below), "%s{}", path);
	if (has_rows_below(fields, below)) {
		json_object_foreach ((json_t *)(uintptr_t)object, name, member)
			check(of, fields, below, member);
		return;
	}
	check_whole(of, fields, path, object);
	json_object_foreach ((json_t *)(uintptr_t)object, name, member) {
		snprintf(below, sizeof(below), "%s%s%s", path, *path ? "." : "",
			 name);
		check(of, fields, below, member);
	}
}

/* A path without its own row is a list or an object whose parts have rows. */
static void check(const char *of, const struct rpc_field *fields,
		  const char *path, const json_t *value)
{
	const struct rpc_field *f = *path ? find(fields, path) : NULL;
	const struct rpc_field *object = f ? rpc_object_fields(f->type) : NULL;
	char below[128];
	json_t *item;
	size_t i;

	if (json_is_array(value)) {
		snprintf(below, sizeof(below), "%s[]", path);
		json_array_foreach (value, i, item)
			check(of, fields, below, item);
		return;
	}
	if (f)
		see(f);
	if (object && json_is_object(value)) {
		check(f->type, object, "", value);
		return;
	}
	if (f && !fits(f->type, value))
		fail_msg("%s: %s is no %s", of, path, f->type);
	if (json_is_object(value))
		check_object(of, fields, path, value);
	else if (!f)
		fail_msg("%s: %s is not documented", of, path);
}

/* These fields need a history or version that the fixtures lack. They are
 * tested in test_cooperative_output.py, test_retired.py,
 * test_key_recovery.py, test_wallet_recovery.py, test_rules_explained.py,
 * test_vault_checks.py, test_bindings.py, test_election_api.py,
 * test_calls.py, test_roles.py, test_remedies.py, test_freeze.py,
 * test_meeting_commands.py, test_list_votes.py, test_waiting_results.py and
 * test_client_differences.py. */
static bool is_tested_with_processes(const char *name)
{
	static const char *const NAMES[] = {
		"waits_for_slot",
		"relay.set_aside",
		"upgrade_warning",
		"forecast",
		"postponed_to",
		"postponed_from",
		"replace_by_ms",
		"postponed",
		"elections_remain",
		"lapsing_proxies",
		"lapsing_proxies[].target",
		"lapsing_proxies[].target_name",
		"lapsing_proxies[].types[]",
		"lapsing_proxies[].renewable",
		"cannot_pass",
		"cannot_pass.cause",
		"cannot_pass.voters",
		"cannot_pass.quorum_required",
		"cannot_pass.retry_ms",
		"expected_end_ms",
		"votes[].expected_end_ms",
		"may_end_early",
		"ended_early",
		"votes[].may_end_early",
		"votes[].ended_early",
		"deciding_choices",
		"deciding_choices.for",
		"deciding_choices.against",
		"deciding_choices.abstain",
		"undoes[]",
		"undoes[].proposal",
		"undoes[].title",
		"undoes[].action",
		"undoes[].combined",
		"repeats[]",
		"repeats[].proposal",
		"repeats[].status",
		"repeats[].option",
		"ended_withdrawals[]",
		"repeats[].actions[]",
		"waiting",
		"waiting.cause",
		"waiting.reason",
		"waiting.next_ms",
		"waiting.last_ms",
		"waiting.set_aside",
		"waiting.stop_requested",
		"key_wait_end_ms",
		"link_act",
		"link_expires_ms",
		"vote_kind",
		"recent",
		"proxy_ignored",
		"may_appeal",
		"principals[]",
		"principals_names[]",
		"proxy_ballots_left",
		"carrier",
		"carrier_name",
		"has_old_key",
		"old_key_acts[]",
		"old_key_acts[].kind",
		"old_key_acts[].number",
		"old_key_acts[].proposal",
		"old_key_acts[].account",
		"old_key_acts[].name",
		"old_key_acts[].height",
		"old_key_acts[].remedy",
		"review",
		"recent_ballots[]",
		"approval.ballots_needed",
		"advisory",
		"consents[]",
		"overridden_types[]",
		"probation_end_ms",
		"departure",
		"general_appeal",
		"voting_key",
		"bytes_used",
		"bytes_limit",
		"guardians_from_ms",
		"previous_guardians[]",
		"previous_guardians[].account",
		"previous_guardians[].name",
		"previous_threshold",
		"voters[].stake_maturing",
		"voters[].power_unknown",
		"power_unknown",
		"scale",
		"voters[].scale",
		"votes[].scale",
		"ballots[].scale",
		"own.scale",
		"borrowed.scale",
		"[].gateway_age_ms",
		"[].excess_backing",
		"wallet_recovery",
		"key_changes",
		"cause",
		"partly_paid",
		"needs_majority",
		"replaces",
		"run_off_of",
		"continued_in",
		"no_majority",
		"handover_ms",
		"founder",
		"limits_marks",
		"plurality",
		"offices[].limits_marks",
		"offices[].plurality",
		"claim",
		"[].unbacked",
		"[].closing",
		"[].closed",
		"[].treasury_calls",
		"[].first_epoch",
		"[].first_nonce",
		"calls[].require_true",
		"chains[].balances[].unverified",
		"reason_unavailable",
		"text_hidden",
		"extended_ms",
		"halted_ms",
		"continuation_ms",
		"continued_from_ms",
		"lost_from_ms",
		"restored_ms",
		"meeting_in_session",
		"reported_loss_ms",
		"repeated_in",
		"qualified_options",
		"quorum_halvings",
		"repeat_until_ms",
		"votes[].delegated",
		"ballots[].delegated",
		"delegated",
		"election",
		"candidacy",
		"minutes",
		"ended_role",
		"ended_roles[]",
		"represented",
		"lent[].chain[]",
		"lent[].chain_names[]",
		"lent[].stranded",
		"counted",
		"marks[]",
		"privacy",
		"vote_key",
		"trustees",
		"spoiled",
		"token",
		"voting_token",
		"reading",
		"votes[].spoiled",
		"ballots[].spoiled",
		"proxy",
		"proxy_name",
		"votes[].proxy",
		"votes[].proxy_name",
		"ballots[].proxy",
		"ballots[].proxy_name",
		"trustees[]",
		"further[]",
		"raised_types[]",
		"votes[].counted",
		"votes[].marks[]",
		"[].anchor_only",
		"ballots[].election",
		"ballots[].counted",
		"ballots[].marks[]",
		"delegates[].ballots[].election",
		"delegates[].ballots[].marks[]",
	};

	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
		if (strcmp(name, NAMES[i]) == 0)
			return true;
	return false;
}

/* Check that each of the fields has occurred at least once. test_output
 * compares the figures of alerts with the detectors. */
static void expect_seen(const char *of, const struct rpc_field *fields)
{
	for (; fields->name; fields++) {
		if (!was_seen(fields) &&
		    !is_tested_with_processes(fields->name) &&
		    !strstr(fields->name, ".figures."))
			fail_msg("%s: \"%s\" never comes", of, fields->name);
	}
}

/* --- Requests --- */

struct question {
	enum rpc_method_id method;
	const char *params;
};

static bool was_asked[RPC_METHOD_COUNT];

static void ask(struct fake *f, struct admin_client *c, struct question q)
{
	const struct rpc_method *m = rpc_method(q.method);
	const bool proves = proven_method(q.method);
	const json_t *result;
	json_t *answer;
	char line[512];

	snprintf(line, sizeof(line),
		 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\","
		 "\"params\":{%s%s%s}}\n",
		 m->name, q.params, proves && q.params[0] ? "," : "",
		 proves ? "\"proof\":true" : "");
	was_asked[q.method] = true;
	say(c, line);
	answer = hear(f, c);
	result = json_object_get(answer, "result");
	if (!result)
		fail_msg("%s: %s", m->name, json_dumps(answer, 0));
	check(m->name, rpc_method(q.method)->result, "", result);
	json_decref(answer);
}

static void ask_all(struct fake *f, struct admin_client *c,
		    const struct question *q, size_t count)
{
	for (size_t i = 0; i < count; i++)
		ask(f, c, q[i]);
}

#define ASK_ALL(f, c, list)                                                    \
	ask_all(f, c, list, sizeof(list) / sizeof((list)[0]))

/* Requests made before a chain exists, while a vote is open. */
static void ask_early(struct fake *f, struct admin_client *c)
{
	static const struct question QUESTIONS[] = {
		{RPC_NODE_STATUS, ""},
		{RPC_NODE_STATUS, "\"instance\":true"},
		{RPC_NODE_OVERVIEW, ""},
		{RPC_NODE_HEALTH, ""},
		{RPC_NODE_METRICS, ""},
		{RPC_NODE_ALERTS, ""},
		{RPC_NODE_READY, ""},
		{RPC_VALIDATOR_CAN_STOP, ""},
		{RPC_VALIDATOR_RESUME,
		 "\"evidence\":\"sign-log\",\"risk\":\"rollback\""},
		{RPC_NODE_STOP, ""},
		{RPC_BACKUP_STREAM, ""},
		{RPC_BACKUP_VERIFIED, ""},
		{RPC_MONITOR_TEST, ""},
		{RPC_LOG_LEVEL, "\"level\":\"info\""},
		{RPC_PEER_LIST, ""},
		{RPC_PEER_ADD, "\"address\":\"x\""},
		{RPC_EVIDENCE_LIST, ""},
		{RPC_TALLY_GET, "\"proposal\":1"},
		{RPC_PROPOSAL_GET, "\"proposal\":1"},
		{RPC_PROPOSAL_LIST, ""},
		{RPC_PROPOSAL_LIST, "\"tallies\":true"},
		{RPC_VOTE_LIST, "\"proposal\":1"},
		{RPC_CHAIN_STATUS, ""},
		{RPC_CHAIN_MEMBERS, ""},
		{RPC_ANCHOR_STATUS, ""},
		{RPC_TX_SUBMIT, "\"tx\":\"00\",\"wait\":\"accepted\""},
		{RPC_TX_SUBMIT, "\"tx\":\"00\""},
		{RPC_DB_COMPACT, ""},
		{RPC_EVENTS_SUBSCRIBE, ""},
		{RPC_EVENTS_UNSUBSCRIBE, "\"subscription\":1"},
	};

	ASK_ALL(f, c, QUESTIONS);
}

/* Requests made at the end of the history. */
static void ask_late(struct fake *f, struct admin_client *c)
{
	static const struct question QUESTIONS[] = {
		{RPC_VALIDATOR_LIST, "\"pending\":true"},
		{RPC_TREASURY_GET, "\"tokens\":true"},
		{RPC_VALIDATOR_HISTORY, "\"proofs\":true"},
		{RPC_PROPOSAL_GET, "\"proposal\":1"},
		/* a validator set change */
		{RPC_PROPOSAL_GET, "\"proposal\":5"},
		{RPC_PROPOSAL_PREVIEW,
		 "\"type\":\"standard\",\"actions\":\"0101000000026869\""},
		{RPC_PROPOSAL_PREVIEW, "\"type\":\"standard\",\"actions\":"
				       "\"010200000001610000000000000001\""},
		{RPC_PROPOSAL_PREVIEW,
		 "\"type\":\"constitutional\",\"actions\":\"0104"
		 "1111111111111111111111111111111111111111111111111111111111111"
		 "111"
		 "0000000000000001\""},
		/* a validator with most of the weight */
		{RPC_PROPOSAL_PREVIEW,
		 "\"type\":\"constitutional\",\"actions\":\"0104"
		 "11111111111111111111111111111111"
		 "11111111111111111111111111111111"
		 "0000000000100000\""},
		{RPC_VOTER_LIST, ""},
		{RPC_VOTER_FIND, "\"begins\":\"0\""},
		{RPC_TX_FIND, "\"begins\":\"0\""},
		{RPC_PARAMS_LIST, ""},
		{RPC_COUNCIL_GET, ""},
		{RPC_COUNCIL_ACTS, ""},
		{RPC_COUNCIL_ACT, "\"act\":1"},
		{RPC_STATS_GET, ""},
		{RPC_ALERT_LIST, ""},
		{RPC_BLOCK_GET, ""},
		{RPC_CHECKPOINT_GET, ""},
		{RPC_NETWORK_GET, "\"file_from\":0"},
		{RPC_STATE_PROOF, "\"keys\":[\"47\",\"00\"]"},
		{RPC_CHAIN_STATUS, ""},
		{RPC_CHAIN_MEMBERS, ""},
		{RPC_CHAIN_MEMBERS, "\"chain\":31337,\"epoch\":1"},
		{RPC_EXECUTION_LIST, ""},
		{RPC_TREASURY_GET, ""},
		{RPC_TREASURY_FOREIGN, ""},
		{RPC_CHAIN_ACCOUNT,
		 "\"chain\":31337,\"address\":"
		 "\"0x0000000000000000000000000000000000005afe\""},
		{RPC_DELEGATE_LIST, ""},
		{RPC_DELEGATE_LIST, "\"indirect\":true"},
		{RPC_PROPOSAL_PREVIEW, "\"proposal\":4"}, /* a contract call */
		{RPC_EXECUTION_SHOW, "\"chain\":31337,\"nonce\":0"},
		{RPC_EXECUTION_CANCEL, "\"chain\":31337,\"nonce\":1"},
		{RPC_EXECUTION_RETRY, "\"chain\":31337,\"nonce\":1"},
		{RPC_ANCHOR_LIST, ""},
		{RPC_ANCHOR_STATUS, ""},
		{RPC_OUTCOME_PROOF, "\"proposal\":1"},
	};

	ASK_ALL(f, c, QUESTIONS);
}

/* Requests by account and by hash. */
static void ask_by_key(struct fake *f, struct admin_client *c)
{
	static const struct {
		enum rpc_method_id method;
		const char *name;
		uint32_t account;
	} ROWS[] = {
		{RPC_VOTER_GET, "account", 4},
		{RPC_VOTER_GET, "account", 16},
		{RPC_VOTER_POWER, "account", 4},
		{RPC_VOTER_BALLOTS, "account", 2},
		{RPC_DELEGATION_LIST, "account", 16},
		{RPC_TX_GET, "tx", 0},
		{RPC_RECEIPT_GET, "tx", 0},
		{RPC_RECEIPT_GET, "when\":true,\"tx", 0},
		{RPC_PEER_REMOVE, "node_id", 0},
		{RPC_PEER_BAN, "node_id", 0},
		{RPC_PEER_UNBAN, "node_id", 0},
	};

	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct public_key key = account_key(ROWS[i].account);
		char hex[2 * PUBLIC_KEY_BYTES + 1], params[128];

		hex_encode(hex, key.b, PUBLIC_KEY_BYTES);
		snprintf(params, sizeof(params), "\"%s\":\"%s\"", ROWS[i].name,
			 hex);
		ask(f, c, (struct question){ROWS[i].method, params});
	}
}

static void ask_register(struct fake *f, struct admin_client *c)
{
	static const struct question QUESTIONS[] = {
		{RPC_MEMBER_GET, "\"name\":\"two\""},
	};

	ASK_ALL(f, c, QUESTIONS);
}

/* Requests about the first vote while it is open. */
static void ask_standing(struct fake *f, struct admin_client *c,
			 enum rpc_method_id method, uint32_t account)
{
	struct public_key key = account_key(account);
	char hex[2 * PUBLIC_KEY_BYTES + 1], params[128];

	hex_encode(hex, key.b, PUBLIC_KEY_BYTES);
	snprintf(params, sizeof(params), "\"proposal\":1,\"account\":\"%s\"",
		 hex);
	ask(f, c, (struct question){method, params});
}

/* Call a method that has no request above. Its required parameters select the
 * first item, or an account that has voted. */
static void ask_with_samples(struct fake *f, struct admin_client *c,
			     enum rpc_method_id method)
{
	const struct public_key key = account_key(2);
	char hex[2 * PUBLIC_KEY_BYTES + 1], params[384] = "";

	hex_encode(hex, key.b, PUBLIC_KEY_BYTES);
	for (const struct rpc_param *p = rpc_method(method)->params; p->name;
	     p++) {
		const size_t used = strlen(params);

		if (p->required)
			snprintf(params + used, sizeof(params) - used,
				 "%s\"%s\":\"%s\"", used ? "," : "", p->name,
				 p->kind == RPC_HASH ? hex : "1");
	}
	ask(f, c, (struct question){method, params});
}

static bool needs_real_node(enum rpc_method_id id)
{
	return id == RPC_PROPOSAL_PROXIES || id == RPC_STATE_CLOSED ||
	       id == RPC_AUDIT_TAIL || id == RPC_ACTION_SIMULATE ||
	       id == RPC_ELECTION_GET || id == RPC_TREASURY_FOREIGN ||
	       id == RPC_STATE_BALLOTS || id == RPC_STATE_SIGNATURES ||
	       id == RPC_STATE_PART || id == RPC_TX_CHECK ||
	       id == RPC_PLAINTEXT_LIST || id == RPC_PROXY_LIST ||
	       id == RPC_POWER_GET || id == RPC_POWER_HOLDER ||
	       id == RPC_POWER_REQUEST || id == RPC_MEETING_GET ||
	       id == RPC_MEETING_LIST || id == RPC_MEETING_FORECAST ||
	       id == RPC_MEETING_OUTLOOK || id == RPC_PROPOSAL_FORECAST;
}

static void check_actions(struct fake *f)
{
	struct action samples[ACTION_SAMPLES];
	const struct action_list list = {samples, ACTION_SAMPLES};
	json_t *value;

	action_samples(samples);
	samples[ACTION_CALL - 1].call.implementation.b[0] = 1;
	samples[ACTION_CALL - 1].call.require_true = true;
	samples[ACTION_CALL - 1].call.signature =
		(struct bytes){(const uint8_t *)"f()", 3};
	value = named_actions_value(ledger_governance(TALKATIVE.ledger(f)),
				    &list);
	check("actions", rpc_method(RPC_PROPOSAL_GET)->result, "actions",
	      value);
	json_decref(value);
}

static void check_election_action(struct fake *f)
{
	struct action samples[ACTION_SAMPLES];
	const struct action_list first = {samples, 1};
	struct election_definition d = {
		.seats = 1, .option_count = 1, .min_support_bp = 1};
	struct arena arena;
	json_t *value;

	action_samples(samples);
	arena_init(&arena, 1u << 20);
	d.options[0].label = (struct bytes){(const uint8_t *)"yes", 3};
	assert_int_equal(
		election_pack_actions(&d.options[0], &arena, &first, NULL),
		ERR_OK);
	assert_int_equal(election_pack(&samples[0], &arena, &d, NULL), ERR_OK);
	value = named_actions_value(ledger_governance(TALKATIVE.ledger(f)),
				    &first);
	check("actions", rpc_method(RPC_PROPOSAL_GET)->result, "actions",
	      value);
	/* Only candidates have it; see test_election_api.py. */
	see(find(rpc_object_fields("option"), "name"));
	json_decref(value);
	arena_fini(&arena);
}

static json_t *holder_key(void *context, uint32_t account)
{
	const struct public_key key = account_key(account);

	(void)context;
	return json_key(&key);
}

static void check_office(struct fake *f)
{
	const struct governance *g = ledger_governance(TALKATIVE.ledger(f));
	const struct office_source source = {governance_settings(g), holder_key,
					     NULL};
	const struct office o = {.rules = {.name = "Board",
					   .seats = 1,
					   .method = 1,
					   .groups = 1,
					   .convenes = true},
				 .election = 1,
				 .endorsement_count = 1,
				 .endorsements = &(struct endorsement){1, 2}};
	json_t *value = office_value(
		&o, &(struct proposal){.state = STATE_SUBMITTED}, &source);
	json_t *seat = json_array_get(json_object_get(value, "holders"), 0);

	put_name(seat, "account", g);
	put_name(seat, "appointee", g);
	put_name(json_array_get(json_object_get(value, "endorsed"), 0),
		 "account", g);
	value = json_pack("{s[o]}", "offices", value);
	check("offices", rpc_method(RPC_OFFICE_LIST)->result, "", value);
	json_decref(value);
	value = action_value(&(struct action){ACTION_OFFICE, .office = o.rules},
			     TOKEN_UNIT_UNKNOWN);
	check("action", rpc_object_fields("action"), "", value);
	json_decref(value);
}

static void put_person(json_t *o, const char *field, void *f, uint32_t account)
{
	put_account(o, field, ledger_governance(TALKATIVE.ledger(f)), account);
}

static void check_item(enum proposal_state state)
{
	const struct proposal p = {.state = state,
				   .reason = REASON_WITHDRAWN,
				   .privacy = PRIVACY_SECRET,
				   .conditions = {.meeting = 1,
						  .replaces = 1,
						  .continued_in = 3,
						  .awaits_chair = true,
						  .is_from_floor = true,
						  .countdown_ms = 1,
						  .is_advisory = true}};
	json_t *o = json_object(), *value;
	const char *name;

	json_put_call(o, &p);
	json_object_foreach (o, name, value) {
		check("proposal", rpc_object_fields("proposal"), name, value);
		check("tally", rpc_object_fields("tally"), name, value);
	}
	json_decref(o);
}

static void check_meeting(struct fake *f)
{
	const struct meeting m = {.state = MEETING_PLANNED,
				  .starts_ms = 1,
				  .ends_ms = 2,
				  .item_count = 1,
				  .position_count = 1,
				  .demand_count = 1};
	json_t *value = meeting_value(&m, put_person, f);

	check("meeting", rpc_object_fields("meeting"), "", value);
	json_decref(value);
	check_item(STATE_SUBMITTED);
	check_item(STATE_VOTING);
}

static void results_have_the_documented_fields(void **state)
{
	struct fake *f = talkative_open();
	struct admin_client *c;

	(void)state;
	history_begin();
	c = connect_to(f, f->path);
	ask_early(f, c);
	ask_standing(f, c, RPC_VOTE_GET, 2);
	ask_standing(f, c, RPC_VOTER_POWER, 16);
	ask_standing(f, c, RPC_VOTER_AGENDA, 1000);
	history_go_on();
	ask_late(f, c);
	ask_by_key(f, c);
	history_turn();
	ask(f, c, (struct question){RPC_VALIDATOR_HISTORY, ""});
	ask(f, c, (struct question){RPC_VALIDATOR_LIST, ""});
	history_of_members();
	ask_register(f, c);
	check_actions(f);
	check_election_action(f);
	check_office(f);
	check_meeting(f);
	for (enum rpc_method_id id = 0; id < RPC_METHOD_COUNT; id++) {
		if (needs_real_node(id))
			continue;
		if (!was_asked[id])
			ask_with_samples(f, c, id);
		expect_seen(rpc_method(id)->name, rpc_method(id)->result);
	}
	admin_client_close(&c);
	talkative_close(f);
	history_end();
}

/* --- Events --- */

/* An event with all optional fields set. */
static struct admin_event event_of(enum admin_event_type type)
{
	static const struct public_key PEER = {.b = {2}};
	static const char *const REASONS[ADMIN_EVENT_TYPES] = {
		[ADMIN_EVENT_ACT] = "done",
		[ADMIN_EVENT_DEPOSIT] = "locked",
		[ADMIN_EVENT_EVIDENCE] = "false_vouch",
		[ADMIN_EVENT_MEETING] = "announced",
		[ADMIN_EVENT_MEMBER] = "joined",
		[ADMIN_EVENT_REGISTER] = "done",
	};

	return (struct admin_event){
		.type = type,
		.height = 11,
		.account = {.b = {1}},
		.amount = 1,
		.index = type == ADMIN_EVENT_CHAIN ? EVENT_BATCH : 1,
		.proposal = 1,
		.state = STATE_VOTING,
		.choice = CHOICE_FOR,
		.has_tx = true,
		.is_election = true,
		.option = 1,
		.marks = {(const uint8_t *)"\2\1", 2},
		.reason = REASONS[type] ? REASONS[type] : "made",
		.office = "Board",
		.told_by = &PEER,
	};
}

static void events_have_the_documented_fields(void **state)
{
	struct fake *f = *state;
	struct admin_client *c = connect_to(f, f->path);

	ask(f, c, (struct question){RPC_EVENTS_SUBSCRIBE, ""});
	for (int i = 0; i < ADMIN_EVENT_TYPES; i++) {
		enum admin_event_type type = (enum admin_event_type)i;
		const struct admin_event event = event_of(type);
		json_t *line;

		admin_publish(f->server, &event);
		line = hear(f, c);
		check(rpc_event_doc(type), rpc_event_fields(type), "",
		      json_object_get(json_object_get(line, "params"),
				      "event"));
		expect_seen(rpc_event_doc(type), rpc_event_fields(type));
		json_decref(line);
	}
	admin_client_close(&c);
}

static void check_tally_of(const struct proposal *p)
{
	json_t *o = tally_value_of(p, &p->total);

	check("tally", rpc_object_fields("tally"), "", o);
	json_decref(o);
}

static void optional_fields_have_the_documented_types(void **state)
{
	static char ground[] = "";
	const struct register_act act = {.kind = REGISTER_REPLACE,
					 .state = REGISTER_DONE,
					 .ground = ground,
					 .is_own = true,
					 .is_contested = true,
					 .by_wallet = true,
					 .holds_seat = true,
					 .appeal_until_ms = 1};
	struct proposal p = {.state = STATE_VOTING,
			     .ends_ms = 1,
			     .rules = {.mechanism = MECHANISM_HEADS,
				       .fixed_end = true,
				       .invitations_vote = true,
				       .quorum_counts_against = true}};
	json_t *o = json_object(), *value;
	const char *name;

	(void)state;
	check_tally_of(&p);
	p.electorate_ms = 1;
	p.conditions.continuation_ms = 1;
	check_tally_of(&p);
	put_act_terms(o, &act);
	put_act_timing(o, &act);
	json_object_foreach (o, name, value)
		check("register_act", rpc_object_fields("register_act"), name,
		      value);
	json_decref(o);
}

/* A vote in the middle of its opening, with one trustee in each condition. */
static void hidden_votes_have_the_documented_fields(void **state)
{
	const struct power one = {1, power_quadratic(1), 0};
	struct proposal p = {.state = STATE_DECRYPTING,
			     .privacy = PRIVACY_SEALED,
			     .total = {{9, 9 * one.quadratic, 0}, 9},
			     .rules = {.mechanism = MECHANISM_TOKEN}};
	const struct hidden_vote v = {.phase = HIDDEN_SHARES,
				      .count = 3,
				      .dkg.threshold = 2,
				      .trustees = {{.sent = SENT_CONFIRMATION},
						   {.fault = TRUSTEE_ABSENT},
						   {.fault = TRUSTEE_BARRED}}};

	(void)state;
	tally_add(&p.tally, CHOICE_AGAINST, &one);
	tally_add(&p.tally, CHOICE_HIDDEN, &one);
	check_tally_of(&p);

	json_t *o = tally_value_of(&p, &p.total);
	const json_t *choices = json_object_get(o, "choices");

	assert_int_equal(json_object_size(choices), 1);
	assert_int_equal(
		json_get_number(json_object_get(choices, "hidden"), "weight"),
		2);
	assert_true(json_is_null(json_object_get(o, "would_pass")));
	p.privacy = PRIVACY_SECRET;
	hidden_put_trustees(o, &p, &v);
	check("trustees", rpc_object_fields("trustees"), "",
	      json_object_get(o, "trustees"));
	assert_string_equal(
		json_get_text(json_array_get(hidden_trustee_rows(o), 0),
			      "awaited"),
		"share");
	assert_string_equal(
		json_get_text(json_array_get(hidden_trustee_rows(o), 2),
			      "fault"),
		"barred");
	json_decref(o);
}

static void plaintexts_have_the_documented_fields(void **state)
{
	const struct plaintext rows[] = {
		{{CHOICE_FOR}}, {{CHOICE_AGAINST}}, {{9}}};
	struct plaintext_page page = {.proposal = 1,
				      .part = {rows[0].b, sizeof(rows)},
				      .from = 257,
				      .limit = 100,
				      .total = 259};
	json_t *o = json_pack("{sn}", "proof");

	(void)state;
	hidden_put_plaintexts(o, &page);
	check("plaintext.list", rpc_method(RPC_PLAINTEXT_LIST)->result, "", o);

	const json_t *list = json_object_get(o, "ballots");

	assert_int_equal(json_array_size(list), 2);
	assert_string_equal(json_get_text(json_array_get(list, 0), "choice"),
			    "against");
	assert_true(json_get_flag(json_array_get(list, 1), "spoiled"));
	assert_true(json_is_null(json_object_get(o, "cursor")));
	page.limit = 1;
	hidden_put_plaintexts(o, &page);
	assert_int_equal(json_get_number(o, "cursor"), 258);
	json_decref(o);
}

/* Depends on the fields that the preceding tests have seen. */
static void every_documented_object_field_has_occurred(void **state)
{
	(void)state;
	for (const struct rpc_object *o = rpc_objects(); o->name; o++) {
		if (!is_tested_with_processes(o->name))
			expect_seen(o->name, o->fields);
	}
}

TEST_SUITE(test_spec_rpc)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(results_have_the_documented_fields),
		cmocka_unit_test_setup_teardown(
			events_have_the_documented_fields, set_up, tear_down),
		cmocka_unit_test(optional_fields_have_the_documented_types),
		cmocka_unit_test(hidden_votes_have_the_documented_fields),
		cmocka_unit_test(plaintexts_have_the_documented_fields),
		cmocka_unit_test(every_documented_object_field_has_occurred),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
