#include "cli/signing/nonce.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/remote/remote.h"
#include "cli/signing/pending_key.h"
#include "cli/signing/resolve_id.h"
#include "governance/governance.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define POLL_MS 200u
/* The time for a node that has just started to learn its peers' heights. */
#define CONNECT_MS 1000u
/* The longest search whose only purpose is to explain a refusal. */
#define EXPLAIN_MS 10000u

/* A response that only guides the search, and needs no proof; or NULL. */
static json_t *peek(struct cli *cli, const char *method, json_t *params)
{
	struct admin_error error;
	json_t *result;

	if (cli->remote)
		return remote_peek(cli->remote, method, params);
	return cli_ask(cli, method, params, &result, &error) ? NULL : result;
}

static uint64_t peek_number(struct cli *cli, const char *method, json_t *params,
			    const char *field)
{
	json_t *result = peek(cli, method, params);
	const uint64_t number = json_get_number(result, field);

	json_decref(result);
	return number;
}

/* A node of a halted network may not be in sync either, but has nothing to
 * fetch, and must accept transactions. */
static bool is_catching_up(const json_t *status, uint64_t waited_ms)
{
	if (json_get_flag(status, "stranded"))
		return false;
	return json_get_number(status, "sync_target") >
		       json_get_number(status, "height") ||
	       (waited_ms < CONNECT_MS &&
		json_get_number(status, "mempool") == 0);
}

/* Returns false after --timeout. `is_stale`: the node has reported a nonce that
 * was already used. */
static bool wait_in_sync(struct cli *cli, uint64_t *height, bool is_stale)
{
	const uint64_t start_ms = clock_mono_ms();

	for (unsigned polls = 0;; polls++) {
		json_t *status = peek(cli, "node.status", json_object());
		const uint64_t waited_ms = clock_mono_ms() - start_ms;
		const bool waits =
			status && !json_get_flag(status, "synced") &&
			(is_stale || is_catching_up(status, waited_ms));

		*height = json_get_number(status, "height");
		json_decref(status);
		if (!waits || waited_ms >= cli->timeout_ms)
			return !waits;
		if (polls == CONNECT_MS / POLL_MS)
			cli_note(cli, "waiting until the node is in sync");
		clock_sleep_ms(POLL_MS);
	}
}

int nonce_choose(struct cli *cli, struct nonce_choice *out,
		 const struct public_key *key)
{
	struct admin_error error;
	bool is_pending;
	json_t *voter;

	out->key = *key;
	/* The nonce of a node that stays behind may still be right. */
	(void)wait_in_sync(cli, &out->height, false);
	if (pending_key_ask_voter(cli, key, &voter, &is_pending, &error))
		return cli_refused(cli, &error);
	out->account = json_get_number(voter, "index");
	out->nonce = json_get_number(voter, "nonce");
	if (is_pending) {
		random_bytes(&out->nonce, sizeof(out->nonce));
		out->nonce |= PENDING_NONCE_MIN;
	}
	json_decref(voter);
	return CLI_EXIT_OK;
}

void nonce_locate(struct cli *cli, struct nonce_choice *choice,
		  const struct public_key *key)
{
	choice->key = *key;
	choice->account =
		peek_number(cli, "voter.get", id_params_account(key), "index");
	choice->height = peek_number(cli, "block.get", json_object(), "height");
}

/* --- The rival: the finalised transaction that used the nonce --- */

struct search {
	const struct nonce_choice *choice;
	const struct hash *genesis;
	uint64_t until_ms;
	struct arena arena; /* owns the rival's data */
	struct tx rival;
	uint64_t height;
	int result;
};

/* With --node, the response of tx.get is proven by a receipt. */
static bool fetch_rival(struct cli *cli, struct search *s, const char *id)
{
	struct admin_error error;
	const char *hex;
	json_t *found;
	uint8_t *raw;
	size_t size;
	bool is_decoded;

	if (cli_ask(cli, "tx.get", cli_params_text("tx", id), &found, &error))
		return false;
	hex = json_get_text(found, "raw");
	size = strlen(hex) / 2;
	arena_reset(&s->arena);
	raw = arena_alloc(&s->arena, size + 1);
	is_decoded = raw && hex_decode(raw, size, hex, strlen(hex)) &&
		     !codec_tx_decode(&s->rival, &s->arena, s->genesis,
				      (struct bytes){raw, size}, NULL);
	s->height = json_get_number(found, "height");
	s->result = (int)json_integer_value(
		json_object_get(json_object_get(found, "result"), "code"));
	json_decref(found);
	return is_decoded && s->rival.nonce == s->choice->nonce &&
	       public_key_equal(tx_payer(&s->rival), &s->choice->key);
}

static bool may_be_rival(const json_t *row, const struct nonce_choice *choice)
{
	return json_get_number(row, "nonce") == choice->nonce &&
	       json_get_number(row, "account_index") == choice->account;
}

void nonce_await_stored(struct cli *cli, uint64_t until_ms)
{
	const uint64_t applied =
		peek_number(cli, "node.status", json_object(), "state_height");

	while (peek_number(cli, "node.status", json_object(), "height") <
		       applied &&
	       clock_mono_ms() < until_ms)
		clock_sleep_ms(POLL_MS);
}

/* Search from `height`, upwards if `step` is 1 and downwards if it is -1. */
static bool find_rival(struct cli *cli, struct search *s, uint64_t height,
		       int step)
{
	bool found = false, has_waited = false;

	while (!found && height > 0 && clock_mono_ms() < s->until_ms) {
		json_t *block = peek(cli, "block.get",
				     cli_params_number("height", height));
		const json_t *row;
		size_t i;

		if (!block && step > 0 && !has_waited) {
			nonce_await_stored(cli, s->until_ms);
			has_waited = true;
			continue;
		}
		if (!block)
			break;
		json_array_foreach (json_object_get(block, "txs"), i, row) {
			if (!found && may_be_rival(row, s->choice) &&
			    clock_mono_ms() < s->until_ms)
				found = fetch_rival(cli, s,
						    json_get_text(row, "tx"));
		}
		json_decref(block);
		height += (uint64_t)step;
	}
	return found;
}

/* The nonce may have been chosen weeks ago, so the search starts at both ends.
 */
bool nonce_find_rival(struct cli *cli, struct nonce_rival *out,
		      const struct hash *genesis,
		      const struct nonce_choice *used)
{
	struct search s = {.choice = used,
			   .genesis = genesis,
			   .until_ms = clock_mono_ms() + cli->timeout_ms / 2};
	bool found;

	arena_init(&s.arena, CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES);
	found = find_rival(cli, &s, used->height + 1, 1);
	if (!found) {
		const uint64_t latest =
			peek_number(cli, "block.get", json_object(), "height");

		s.until_ms = clock_mono_ms() + cli->timeout_ms / 2;
		found = find_rival(cli, &s, latest, -1);
	}
	*out = (struct nonce_rival){s.rival.id, s.height, s.result == 0};
	arena_fini(&s.arena);
	return found;
}

bool nonce_is_shared_with_node(const struct payload *p)
{
	return p->kind == PAYLOAD_DECLARE || p->kind == PAYLOAD_SPONSOR ||
	       p->kind == PAYLOAD_LEAVE || p->kind == PAYLOAD_REPLACE ||
	       p->kind == PAYLOAD_LINK;
}

/* A second transaction of these kinds replaces the first, or is refused. */
static bool is_idempotent(const struct payload *p)
{
	return p->kind == PAYLOAD_VOTE || nonce_is_shared_with_node(p);
}

/* Whether two runs of one command could have produced these payloads. Their
 * bytes can differ, because dates and defaults depend on the time. */
static bool may_be_same_request(const struct payload *a,
				const struct payload *b)
{
	if (a->kind != b->kind)
		return false;
	if (a->kind == PAYLOAD_TRANSFER)
		return a->transfer.amount == b->transfer.amount &&
		       public_key_equal(&a->transfer.to, &b->transfer.to);
	if (a->kind == PAYLOAD_WITHDRAW)
		return a->withdraw.amount == b->withdraw.amount &&
		       memcmp(a->withdraw.to.b, b->withdraw.to.b,
			      EVM_ADDRESS_BYTES) == 0;
	if (a->kind == PAYLOAD_MEETING)
		return a->meeting.step == b->meeting.step &&
		       a->meeting.meeting == b->meeting.meeting &&
		       a->meeting.proposal == b->meeting.proposal;
	return a->kind != PAYLOAD_SUBMIT ||
	       (a->submit.title.size == b->submit.title.size &&
		memcmp(a->submit.title.data, b->submit.title.data,
		       a->submit.title.size) == 0);
}

static int fail_with_rival(const struct cli *cli, const struct search *s,
			   const struct payload *payload)
{
	const char *hint =
		"this request cannot take effect with that nonce; sign it with "
		"the next free nonce, which `bcai-gov voter show` prints";
	const char *verdict = "succeeded and is a different request";
	char id[HASH_HEX_BYTES], message[ERR_TEXT_BYTES];

	if (s->result) {
		verdict = "failed with ";
	} else if (may_be_same_request(payload, &s->rival.payload)) {
		verdict = "succeeded and may be an earlier run of this command";
		hint = "check it with `bcai-gov tx show`; only to execute the "
		       "request a second time, give --nonce with the nonce "
		       "that `bcai-gov voter show` prints";
	}
	hash_hex(id, &s->rival.id);
	snprintf(message, sizeof(message),
		 "nonce %" PRIu64 " was used in block %" PRIu64
		 " by transaction %s, which %s%s",
		 s->rival.nonce, s->height, id, verdict,
		 s->result ? error_name(error_from_number(s->result)) : "");
	return cli_fail_with(cli, ERR_REPLAY, message, hint);
}

/* The node's hint suggests the next nonce, which could pay twice. So does its
 * message, unless the refusal has a cause. `nonce` is NULL if unknown. */
static int fail_without_rival(const struct cli *cli, const uint64_t *nonce,
			      const struct admin_error *refusal)
{
	char message[ERR_TEXT_BYTES];

	snprintf(message, sizeof(message), nonce ? "%s: nonce %" PRIu64 : "%s",
		 error_info(ERR_REPLAY)->sentence, nonce ? *nonce : 0);
	return cli_fail_with(
		cli, ERR_REPLAY,
		refusal->cause == REFUSAL_UNSPECIFIED ? message
						      : refusal->message,
		"an earlier run of this command, even with another transaction "
		"id, may have used the nonce and taken effect; check the "
		"effect, such as the balance, and only if it is missing, give "
		"--nonce with the nonce that `bcai-gov voter show` prints");
}

static int check_rival(struct cli *cli, struct search *s,
		       const struct payload *payload,
		       const struct admin_error *refusal)
{
	int failed = CLI_EXIT_OK;

	s->until_ms = clock_mono_ms() + cli->timeout_ms;
	arena_init(&s->arena, CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES);
	if (!find_rival(cli, s, s->choice->height + 1, 1))
		failed = fail_without_rival(cli, &s->choice->nonce, refusal);
	else if (!s->result && !is_idempotent(payload) &&
		 may_be_same_request(payload, &s->rival.payload))
		failed = fail_with_rival(cli, s, payload);
	arena_fini(&s->arena);
	return failed;
}

static int explain_used(struct cli *cli, const struct hash *genesis,
			const struct tx *tx, const struct admin_error *refusal)
{
	struct nonce_choice used = {.key = *tx_payer(tx), .nonce = tx->nonce};
	struct search s = {.choice = &used, .genesis = genesis};
	char id[HASH_HEX_BYTES];
	bool found;
	int failed;

	arena_init(&s.arena, CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES);
	hash_hex(id, &tx->id);
	/* The node recognises the same bytes, however old their block is. */
	found = refusal->cause == REFUSAL_FINALIZED && fetch_rival(cli, &s, id);
	if (!found) {
		nonce_locate(cli, &used, tx_payer(tx));
		s.until_ms = clock_mono_ms() + (cli->timeout_ms < EXPLAIN_MS
							? cli->timeout_ms
							: EXPLAIN_MS);
		found = find_rival(cli, &s, used.height, -1);
	}
	failed = found ? fail_with_rival(cli, &s, &tx->payload)
		       : fail_without_rival(cli, &tx->nonce, refusal);
	arena_fini(&s.arena);
	return failed;
}

int nonce_fail_used(struct cli *cli, const struct hash *genesis,
		    struct bytes raw, const struct admin_error *refusal)
{
	struct arena arena;
	struct tx tx;
	int failed;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	failed = codec_tx_decode(&tx, &arena, genesis, raw, NULL)
			 ? fail_without_rival(cli, NULL, refusal)
			 : explain_used(cli, genesis, &tx, refusal);
	arena_fini(&arena);
	return failed;
}

int nonce_replace(struct cli *cli, struct nonce_choice *choice,
		  const struct hash *genesis, const struct payload *payload,
		  const struct admin_error *refusal)
{
	const struct nonce_choice used = *choice;
	struct search search = {.choice = &used, .genesis = genesis};
	int failed = CLI_EXIT_OK;

	if (!wait_in_sync(cli, &choice->height, true))
		return cli_fail_with(
			cli, ERR_NOT_READY,
			"the nonce was already used, and the node did not "
			"catch up within --timeout",
			"wait until the node is in sync, and check whether an "
			"earlier run of this command took effect before you "
			"repeat it");
	/* A remote node could collect ballots with higher nonces, and use them
	 * to override a later ballot. */
	if (cli->remote || !is_idempotent(payload))
		failed = check_rival(cli, &search, payload, refusal);
	if (!failed)
		failed = nonce_choose(cli, choice, &used.key);
	if (!failed && choice->nonce <= used.nonce)
		choice->nonce = used.nonce + 1;
	return failed;
}
