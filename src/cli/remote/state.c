/* Verification of responses about the state against proven state records
 * (doc/spec/proofs.md 4). */
#include "cli/remote/internal.h"

#include "admin/methods/state_methods.h"
#include "admin/proven/compare.h"
#include "admin/proven/name_filter.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/network_rules.h"

#include <inttypes.h>
#include <string.h>

#define MIXED_TRIES 3
#define BEHIND_MS   200u

struct check {
	struct remote *r;
	enum rpc_method_id id;
	const char *method;
	const struct proven_method *rule;
	const json_t *params;
	json_t *answer; /* Borrowed; NULL if the node returned "not found". */
	enum err error; /* from a callback of `state` */

	bool own_proof; /* The first read used the response's own proof. */

	/* One reading of the state. The JSON values are owned. */
	struct proven state;
	json_t *wanted; /* object whose keys are the missing records */
	json_t *expected;
	uint64_t min_height;
	uint32_t proofs;
	struct checkpoint first; /* from the first proof, like the next two */
	uint64_t node_height;
	bool current;
	bool mixed; /* later proofs had other checkpoints */
};

/* --- Callbacks for admin/proven --- */

static void want(void *context, struct bytes key)
{
	struct check *c = context;
	char hex[2 * STATETREE_KEY_BYTES + 1];

	hex_encode(hex, key.data, key.size);
	json_put(c->wanted, hex, json_true());
}

static const struct genesis *whole_genesis(void *context)
{
	struct check *c = context;

	if (!c->error)
		c->error = trust_whole(c->r);
	return c->r->trust.whole;
}

static const json_t *closed_records(void *context, uint32_t number,
				    const struct closed_vote *vote)
{
	const json_t *records = NULL;
	struct check *c = context;

	if (!c->error)
		c->error = closed_fetch(c->r, &records, number, vote);
	return records;
}

/* --- Reading --- */

static void begin_reading(struct check *c, uint64_t min_height)
{
	json_object_clear(c->state.records);
	c->min_height = min_height;
	c->proofs = 0;
	c->mixed = false;
}

static enum err take_proof(struct check *c, const json_t *proof)
{
	struct err_text text = {""};
	struct proof_head head;
	const struct checkpoint *at = &head.certificate.checkpoint;
	struct hash root;
	enum err e;

	if (proof_read_head(&head, proof, &text))
		return remote_refute(c->r, "%s: %s", c->method, text.text);
	e = trust_root(c->r, &root, &head.certificate);
	if (e)
		return e;
	/* SPEC proofs 4.4. */
	if (at->height < c->r->trust.height)
		return remote_refute(c->r,
				     "the proof is for checkpoint %" PRIu64
				     ", older than checkpoint %" PRIu64
				     " that was seen earlier",
				     at->height, c->r->trust.height);
	if (proof_take_records(c->state.records, proof, &root, &text))
		return remote_refute(c->r, "%s: %s", c->method, text.text);
	if (c->proofs++ == 0) {
		c->first = *at;
		c->state.height = at->height;
		c->node_height = head.node_height;
		c->current = head.current;
	}
	c->mixed = c->mixed || at->height != c->first.height;
	return ERR_OK;
}

static json_t *wanted_keys(const struct check *c)
{
	json_t *keys = json_array(), *unused;
	const char *key;

	json_object_foreach (c->wanted, key, unused) {
		if (json_array_size(keys) < PROOF_KEYS_MAX)
			json_push(keys, json_string(key));
	}
	return keys;
}

static enum err fetch_wanted(struct check *c)
{
	const uint64_t seen = c->r->trust.height;
	const char *first = json_object_iter_key(json_object_iter(c->wanted));
	json_t *params = cli_params_number(
		"min_height",
		c->min_height > seen && c->proofs == 0 ? c->min_height : seen);
	json_t *proof;
	enum err e;

	json_put(params, "keys", wanted_keys(c));
	e = remote_call(c->r, "state.proof", params, &proof)
		    ? remote_lacks(c->r, "a state proof")
		    : take_proof(c, proof);
	if (!e && !json_object_get(c->state.records, first))
		e = remote_refute(c->r, "%s: the proof lacks record %s",
				  c->method, first);
	json_decref(params);
	json_decref(proof);
	return e;
}

/* A response can be partial. SPEC proofs 2.3. */
static enum err fetch_all_wanted(struct check *c)
{
	enum err e = ERR_OK;

	while (!e && json_object_size(c->wanted) > 0) {
		const char *key;
		json_t *unused;
		void *next;

		e = fetch_wanted(c);
		json_object_foreach_safe(c->wanted, next, key, unused)
		{
			if (json_object_get(c->state.records, key))
				json_object_del(c->wanted, key);
		}
	}
	return e;
}

/* Restart the read. A draft was amended between two checkpoints, so the records
 * read so far match neither of them. */
static void read_again(struct check *c)
{
	begin_reading(c, c->min_height);
	c->own_proof = false;
}

/* Compute c->expected. Records refer to other records, so this takes several
 * rounds of requests. */
static enum err read_state(struct check *c)
{
	while (!c->error) {
		json_object_clear(c->wanted);
		json_decref(c->expected);
		c->expected = c->answer
				      ? proven_answer(&c->state, c->rule,
						      c->params, c->answer)
				      : json_boolean(proven_exists(
						&c->state, c->rule, c->params));
		if (c->state.unreadable)
			return rules_fail_newer(&c->r->error,
						"a proven record has a layout");
		if (!c->error && json_object_size(c->wanted) > 0)
			c->error = fetch_all_wanted(c);
		else if (c->answer && c->state.torn && c->mixed)
			read_again(c);
		else
			break;
	}
	return c->error;
}

/* --- Comparing the response with the proven state --- */

static json_t *rows_of(const struct check *c, const json_t *answer)
{
	return c->rule->list ? json_object_get(answer, c->rule->list) : NULL;
}

static bool defies_later(const struct check *c, struct err_text *text)
{
	const json_t *rows = rows_of(c, c->expected), *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		if (json_is_null(row) && !c->rule->rows_end)
			return answer_defies_later(
				json_array_get(rows_of(c, c->answer), i), NULL,
				text);
	}
	return answer_defies_later(c->answer, c->expected, text);
}

/* SPEC proofs 4.3. Records from two checkpoints can be inconsistent even if the
 * node is honest, so retry in that case. */
static enum err judge_later(struct check *c, uint64_t height)
{
	const bool had_earlier = c->own_proof;
	const uint64_t earlier = c->first.height;
	struct err_text text = {""};

	for (int i = 0; i < MIXED_TRIES; i++) {
		enum err e;

		begin_reading(c, height);
		e = read_state(c);
		if (e || !answer_differs(c->answer, c->expected, &text))
			return e;
		if (had_earlier && !c->mixed && c->first.height == earlier)
			break;
		c->r->replaced = true;
		if (!defies_later(c, &text))
			return ERR_OK;
		if (!c->mixed)
			break;
	}
	return remote_refute(c->r, "%s: %s", c->method, text.text);
}

static enum err judge(struct check *c, const json_t *proof)
{
	/* Behind a load balancer, an old proof may come from an honest node
	 * that lags. */
	const bool usable = !json_is_null(proof) &&
			    (!proof || json_get_number(proof, "height") >=
					       c->r->trust.height);
	struct err_text text = {""};
	enum err e = usable ? take_proof(c, proof) : ERR_OK;

	c->own_proof = usable;
	if (!e)
		e = read_state(c);
	if (e || !answer_differs(c->answer, c->expected, &text))
		return e;
	if (c->own_proof && !c->mixed &&
	    (c->current ||
	     answer_defies_earlier(c->answer, c->expected, &text)))
		return remote_refute(c->r, "%s: %s", c->method, text.text);
	return judge_later(c, c->node_height);
}

/* --- Preparing the response for display --- */

/* Verify every account name, because tables use names from anywhere in the
 * response. */
static enum err settle_names(struct check *c, json_t *answer)
{
	while (!c->error) {
		json_object_clear(c->wanted);
		proven_names(&c->state, answer);
		name_filter_apply(name_filter_proven(&c->state), c->id,
				  c->params, answer);
		if (c->error || json_object_size(c->wanted) == 0)
			break;
		c->error = fetch_all_wanted(c);
	}
	return c->error;
}

/* Detect a duplicate row by the proven fields that identify it. */
static bool is_repeated(json_t *listed, const json_t *row)
{
	char id[256];

	if (json_object_size(row) == 0)
		return false;
	snprintf(id, sizeof(id),
		 "%" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 " %.64s %.64s",
		 json_get_number(row, "proposal"), json_get_number(row, "act"),
		 json_get_number(row, "serial"), json_get_number(row, "chain"),
		 json_get_text(row, "principal"),
		 json_get_text(row, json_object_get(row, "account") ? "account"
								    : "name"));
	if (json_object_get(listed, id))
		return true;
	json_put(listed, id, json_true());
	return false;
}

/* Drop duplicate rows, because a proof does not show that a ballot is listed
 * only once. A duplicate is not an error: an honest node also repeats a row
 * that moves between pages. */
static void settle_rows(struct check *c, json_t *answer)
{
	json_t *kept = json_array(), *row, *listed = c->r->listed;
	size_t i;

	if (!json_object_get(c->params, "cursor") ||
	    !json_object_get(listed, c->method))
		json_put(listed, c->method, json_object());
	json_array_foreach (rows_of(c, c->expected), i, row) {
		if (!json_is_null(row) &&
		    !is_repeated(json_object_get(listed, c->method), row))
			json_array_append(
				kept, json_array_get(rows_of(c, answer), i));
	}
	json_put(answer, c->rule->list, kept);
	remote_unproven(c->r, c->method, "completeness and order of the rows");
}

static enum err check_answer(struct check *c, json_t **answer)
{
	json_t *proof = json_incref(json_object_get(*answer, "proof"));
	enum err e;

	json_object_del(*answer, "proof");
	c->answer = *answer;
	e = judge(c, proof);
	json_decref(proof);
	if (e)
		return e;
	if (c->proofs > 0)
		remote_proven(c->r, &c->first);
	remote_settle(c->r, c->method, answer, json_incref(c->expected));
	if (c->rule->list)
		settle_rows(c, *answer);
	return settle_names(c, *answer);
}

/* --- Requests --- */

static bool is_absence(enum err e)
{
	return e && cli_exit_of(e) == CLI_EXIT_NOT_FOUND;
}

/* SPEC proofs 3.2. Verify a "not found" response. If the record exists, it may
 * have just been created, so repeat the request once. */
static enum err check_absence(struct check *c, json_t **answer)
{
	const struct admin_error said = c->r->error;
	enum err e = read_state(c);

	if (e)
		return e;
	if (json_is_false(c->expected)) {
		if (c->proofs > 0)
			remote_proven(c->r, &c->first);
		if (c->proofs == 0 || c->state.undecided)
			remote_unproven(c->r, c->method,
					"that it does not exist");
		c->r->error = said;
		return said.code;
	}
	e = remote_call(c->r, c->method, c->params, answer);
	if (is_absence(e))
		return remote_refute(
			c->r,
			"%s: the node returned %s, but the requested record "
			"exists at checkpoint %" PRIu64 "",
			c->method, said.name, c->first.height);
	begin_reading(c, 0);
	return e;
}

/* SPEC proofs 4.4. Wait until the node has reached the highest checkpoint seen.
 * A list from a lagging node could omit the user's own transactions, and no
 * proof would reveal that. */
static enum err ask_level(struct check *c, json_t **answer)
{
	for (;;) {
		enum err e = remote_call(c->r, c->method, c->params, answer);
		const json_t *proof = json_object_get(*answer, "proof");
		const uint64_t height = json_get_number(proof, "node_height");
		struct err_text text;

		if (!json_is_object(proof) || height >= c->r->trust.height)
			return e;
		json_decref(*answer);
		*answer = NULL;
		if (remote_pause(c->r, BEHIND_MS))
			continue;
		err_set(&text, ERR_NOT_READY,
			"it is at height %" PRIu64 ", below height %" PRIu64
			" that was seen earlier",
			height, c->r->trust.height);
		admin_error_set(&c->r->error, ERR_NOT_READY, text.text);
		c->r->error.retry_after_ms = BEHIND_MS;
		return remote_lacks(c->r, "an up-to-date response");
	}
}

static void check_init(struct check *c, struct remote *r,
		       enum rpc_method_id method, const json_t *params)
{
	*c = (struct check){.r = r,
			    .id = method,
			    .method = rpc_method(method)->name,
			    .rule = proven_method(method),
			    .params = params,
			    .wanted = json_object()};
	c->state = (struct proven){.records = json_object(),
				   .context = c,
				   .want = want,
				   .genesis_hash = r->trust.hash,
				   .head = r->trust.head,
				   .whole_genesis = whole_genesis,
				   .closed_records = closed_records};
}

static void check_fini(struct check *c)
{
	json_decref(c->state.records);
	json_decref(c->expected);
	json_decref(c->wanted);
}

enum err state_ask(struct remote *r, enum rpc_method_id method, json_t *params,
		   json_t **result)
{
	struct check c;
	enum err e;

	check_init(&c, r, method, params);
	json_put(params, "proof", json_true());
	e = ask_level(&c, result);
	if (is_absence(e))
		e = check_absence(&c, result);
	else if (e && e != ERR_UNREACHABLE)
		remote_unproven(r, c.method, "the error it returned");
	if (!e)
		e = check_answer(&c, result);
	if (!e && method == RPC_MEMBER_GET)
		remote_unproven(r, c.method, "that no pending act is missing");
	check_fini(&c);
	return e;
}

static enum err read_keys(struct check *c, const json_t *keys)
{
	json_object_clear(c->wanted);
	for (size_t i = 0; i < json_array_size(keys); i++)
		json_put(c->wanted, json_string_value(json_array_get(keys, i)),
			 json_true());
	return fetch_all_wanted(c);
}

enum err remote_prove(struct remote *r, json_t *records, const json_t *keys,
		      uint64_t min_height, uint64_t *time_ms,
		      struct admin_error *error)
{
	struct check c;

	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;

	enum err e = r->caught ? ERR_CHECK_FAILED : trust_begin(r);

	check_init(&c, r, RPC_STATE_PROOF, NULL);
	c.mixed = true;
	for (int i = 0; !e && c.mixed && i < MIXED_TRIES; i++) {
		begin_reading(&c, min_height);
		e = read_keys(&c, keys);
	}
	if (!e && c.mixed)
		e = admin_error_set(&r->error, ERR_BUSY,
				    "the state changed while it was read");
	if (!e && c.proofs > 0) {
		remote_proven(r, &c.first);
		*time_ms = c.first.time_ms;
		json_object_update(records, c.state.records);
	}
	if (e)
		*error = r->error;
	check_fini(&c);
	return e;
}

/* Verify the contract addresses, because deposits are sent to them. Clear the
 * RPC endpoints: an honest node does not publish them, and a dishonest node
 * must not choose where this program connects. */
enum err state_chains(struct remote *r, const json_t *params, json_t **answer)
{
	json_t *whole =
		json_pack("{sosn}", PROVEN_CHAINS.list, *answer, "proof");
	struct check c;
	enum err e;

	check_init(&c, r, RPC_CHAIN_STATUS, params);
	c.rule = &PROVEN_CHAINS;
	e = check_answer(&c, &whole);
	*answer = json_incref(rows_of(&c, whole));
	for (size_t i = 0; i < json_array_size(*answer); i++)
		json_object_set_new(json_array_get(*answer, i), "endpoint",
				    json_string(""));
	json_decref(whole);
	check_fini(&c);
	return e;
}
