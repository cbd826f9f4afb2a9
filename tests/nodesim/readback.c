#include "tests/nodesim/readback.h"

#include "governance/hidden/proxy_ballots.h"
#include "governance/records/records.h"
#include "node/state.h"
#include "proto/codec_tx.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/light_client.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <string.h>

#define BALLOTS_MAX	 8192U
#define SAMPLES_PER_NODE 2U

/* The last finalised ballot of one account in one vote. */
struct expected {
	uint32_t proposal, account, choice;
	uint64_t nonce;
	const struct submission *tx;
	struct expected *next; /* in the same vote */
	const struct host *listed_by;
};

static struct {
	struct expected list[BALLOTS_MAX];
	struct expected *of_vote[ORACLE_PROPOSALS_MAX];
	unsigned count;
} ballots;

/* --- The expected ballots --- */

static struct expected *find(uint32_t proposal, uint32_t account)
{
	struct expected *b = ballots.of_vote[proposal];

	while (b && b->account != account)
		b = b->next;
	return b;
}

static void expect(const struct submission *s, uint64_t nonce,
		   const struct ballot *ballot)
{
	const uint32_t account = ballot_voter(ballot, s->account);
	struct expected *b = find(ballot->proposal, account);

	if (b && b->tx->order > s->order)
		return;
	if (!b) {
		REQUIRE(ballots.count < BALLOTS_MAX,
			"set-up: too many ballots");
		b = &ballots.list[ballots.count++];
		*b = (struct expected){
			.proposal = ballot->proposal,
			.account = account,
			.next = ballots.of_vote[ballot->proposal]};
		ballots.of_vote[ballot->proposal] = b;
	}
	b->choice = ballot->choice;
	b->nonce = nonce;
	b->tx = s;
}

/* This includes every acknowledged ballot that was not replaced, because
 * clients.c has compared each acknowledgement with the blocks. */
static void collect_ballots(void)
{
	struct arena arena;
	struct tx tx;

	ballots.count = 0;
	memset(ballots.of_vote, 0, sizeof(ballots.of_vote));
	arena_init(&arena, LIMIT_DECODE_BYTES);
	for (const struct submission *s = clients_next(NULL); s;
	     s = clients_next(s)) {
		if (!s->height || s->code)
			continue;
		arena_reset(&arena);
		MUST(codec_tx_decode_known(&tx, &arena, &s->id, s->raw,
					   PROTOCOL_VERSION, NULL));
		if (tx.payload.kind != PAYLOAD_VOTE)
			continue;
		for (uint32_t i = 0; i < tx.payload.vote.count; i++)
			expect(s, tx.nonce, &tx.payload.vote.ballots[i]);
	}
	arena_fini(&arena);
}

/* --- Every ballot --- */

static const struct governance *governance_on(const struct host *h)
{
	REQUIRE(h->node, "running: %s does not respond", h->name);
	return ledger_governance(h->node->ledger);
}

/* sealed.c checks the choices of hidden ballots. */
static bool matches(const struct expected *b, const json_t *row)
{
	return b && json_get_number(row, "proposal") == b->proposal &&
	       json_get_number(row, "height") == b->tx->height &&
	       json_get_number(row, "nonce") == b->nonce &&
	       (b->choice == CHOICE_HIDDEN ||
		strcmp(json_get_text(row, "choice"), choice_name(b->choice)) ==
			0);
}

static uint32_t account_in(const struct host *h, const json_t *row)
{
	struct public_key key;
	uint32_t account = 0;

	REQUIRE(json_get_key(json_object_get(row, "account"), &key) &&
			governance_find_account(governance_on(h), &account,
						&key),
		"readback: %s lists an unknown voter", h->name);
	return account;
}

static void check_vote(struct host *h, uint32_t proposal)
{
	json_t *rows = rpc_client_list(h, "vote.list",
				       json_pack("{si}", "proposal", proposal),
				       "votes");

	for (size_t i = 0; i < json_array_size(rows); i++) {
		const json_t *row = json_array_get(rows, i);
		struct expected *b = find(proposal, account_in(h, row));

		REQUIRE(matches(b, row) && b->listed_by != h,
			"readback: %s lists a false or repeated ballot: %s",
			h->name, json_dumps(row, JSON_COMPACT));
		b->listed_by = h;
	}
	for (struct expected *b = ballots.of_vote[proposal]; b; b = b->next)
		REQUIRE(b->listed_by == h,
			"readback: %s omits the ballot of tx %u in vote %u",
			h->name, clients_number(b->tx), proposal);
	json_decref(rows);
}

/* --- The sample --- */

static bool is_audited(const struct host *h)
{
	return h->is_enabled && !h->is_byzantine;
}

/* Whether any node can still supply the transaction's block. */
static bool is_archived(const struct submission *s)
{
	EACH_NODE (h) {
		if (is_audited(h) && h->node &&
		    commit_base(h->node) < s->height)
			return true;
	}
	return false;
}

static json_t *voter_params(const struct host *h, uint32_t account)
{
	return json_pack(
		"{so}", "account",
		json_key(&governance_account(governance_on(h), account)->key));
}

static void check_voter(struct host *h, uint32_t account)
{
	json_t *rows = rpc_client_list(h, "voter.ballots",
				       voter_params(h, account), "ballots");
	size_t count = 0;

	for (uint32_t number = ORACLE_PROPOSALS_MAX - 1; number > 0; number--) {
		const struct expected *b = find(number, account);

		REQUIRE(!b || matches(b, json_array_get(rows, count++)),
			"readback: %s omits or alters vote %u among the "
			"ballots of account %u: %s",
			h->name, number, account,
			json_dumps(rows, JSON_COMPACT));
	}
	REQUIRE(count == json_array_size(rows),
		"readback: %s lists too many ballots of account %u", h->name,
		account);
	json_decref(rows);
}

static void check_lookup(struct host *h, const struct expected *b)
{
	json_t *params = voter_params(h, b->account);
	struct hash id;

	json_put(params, "proposal", json_count(b->proposal));

	json_t *row = rpc_client_get(h, "vote.get", params);
	const bool has_id = json_get_hash(json_object_get(row, "tx"), &id);

	REQUIRE(matches(b, row) && (has_id ? hash_equal(&id, &b->tx->id)
					   : !is_archived(b->tx)),
		"readback: %s returns a false ballot for tx %u: %s", h->name,
		clients_number(b->tx), json_dumps(row, JSON_COMPACT));
	json_decref(row);
}

static void check_state_proof(struct host *h, const struct expected *b)
{
	json_t *raw = light_client_prove_ballot(h, b->proposal, b->account,
						b->tx->height);
	struct ballot_record record;

	MUST(ballot_record_read(&record, light_client_bytes(raw)));
	REQUIRE(record.height == b->tx->height && record.nonce == b->nonce &&
			(b->choice == CHOICE_HIDDEN ||
			 record.choice == b->choice),
		"proof: %s proves a false ballot for tx %u", h->name,
		clients_number(b->tx));
	json_decref(raw);
}

/* Returns NULL if all nodes have pruned the transaction. */
static json_t *get_by_id(struct host *h, const char *method,
			 const struct submission *s)
{
	json_t *params = json_pack("{so}", "tx", json_hash(&s->id));
	struct err_text text = {""};
	json_t *result = NULL;
	const enum err e = rpc_client_call(&result, h, method, params, &text);

	REQUIRE(!e || ((e == ERR_PRUNED || e == ERR_NOT_FOUND) &&
		       !is_archived(s)),
		"readback: %s of tx %u failed on %s: %s", method,
		clients_number(s), h->name, text.text);
	json_decref(params);
	return result;
}

static void check_transaction(struct host *h, const struct submission *s)
{
	json_t *tx = get_by_id(h, "tx.get", s);
	json_t *raw = json_hex(s->raw.data, s->raw.size);

	REQUIRE(!tx || (json_get_number(tx, "height") == s->height &&
			json_equal(json_object_get(tx, "raw"), raw)),
		"readback: %s returns a false tx %u", h->name,
		clients_number(s));
	json_decref(raw);
	json_decref(tx);
}

static void check_receipt(struct host *h, const struct submission *s)
{
	json_t *response = get_by_id(h, "receipt.get", s);

	if (!response)
		return;

	const struct receipt_facts facts =
		light_client_verify_receipt(h, response);

	REQUIRE(facts.has_outcome || s->height <= oracle.uncertified_height,
		"proof: the receipt of tx %u from %s lacks the result",
		clients_number(s), h->name);
	REQUIRE(hash_equal(&facts.tx, &s->id) && facts.height == s->height &&
			facts.code == s->code,
		"proof: %s sent a false receipt of tx %u", h->name,
		clients_number(s));
	json_decref(response);
}

static void check_node(struct host *h)
{
	const uint64_t height = oracle.height;

	REQUIRE(AWAIT(h->node && commit_durable_height(h->node) >= height,
		      LIVENESS_LIMIT),
		"finality: %s does not reach height %" PRIu64, h->name, height);
	for (uint32_t number = 1; number < ORACLE_PROPOSALS_MAX; number++) {
		if (ballots.of_vote[number])
			check_vote(h, number);
	}
	for (unsigned i = 0; i < SAMPLES_PER_NODE; i++) {
		const struct expected *b =
			&ballots.list[sim_below(ballots.count)];

		/* This waits for the checkpoint that the receipt needs. */
		check_state_proof(h, b);
		check_receipt(h, b->tx);
		check_transaction(h, b->tx);
		check_lookup(h, b);
		check_voter(h, b->account);
	}
}

unsigned readback_check(void)
{
	collect_ballots();
	sim_log("read %u ballots back", ballots.count);
	EACH_NODE (h) {
		if (is_audited(h) && ballots.count > 0)
			check_node(h);
	}
	return ballots.count;
}
