#include "cli/evm/deploy.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "chain/contracts.h"
#include "chain/evm_tx.h"
#include "chain/values.h"
#include "cli/evm/gateway_state.h"
#include "cli/evm/known_code.h"
#include "cli/core/render.h"
#include "cli/evm/log_search.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOG_BLOCKS    9999u /* what most end points give at once */
#define SECOND_BLOCKS 16u   /* at most so many are taken to share a timestamp */
#define MICRO_TOKEN   UINT64_C(1000000000000) /* its least units */
#define TOKEN_MICRO   UINT64_C(1000000)
#define MEMBER_BYTES  32u
#define CALL_BYTES    4096u
#define TRIES	      3

struct work {
	struct chain_client *client;
	const struct deploy_spec *spec;
	struct deployment *out;
	struct err_text *text;
};

void deploy_report(const struct deploy_spec *spec, const char *sentence)
{
	if (spec->teller.tell)
		spec->teller.tell(spec->teller.context, sentence);
}

/* Words of a call. */
static void put_units(struct hash *out, uint64_t micro_tokens)
{
	unsigned __int128 v = (unsigned __int128)micro_tokens * MICRO_TOKEN;

	memset(out, 0, sizeof(*out));
	for (size_t i = HASH_BYTES; v; v >>= 8)
		out->b[--i] = (uint8_t)v;
}

/* ---- What is there ---- */

/* SPEC main-chain 1 */
void deploy_members_hash(struct hash *out, const struct chain_member *members,
			 uint32_t count)
{
	uint8_t packed[LIMIT_VALIDATORS * MEMBER_BYTES];
	struct writer w;

	writer_init(&w, packed, sizeof(packed));
	for (uint32_t i = 0; i < count; i++) {
		write_bytes(&w, members[i].address.b, EVM_ADDRESS_BYTES);
		write_u32(&w, 0);
		write_u64(&w, members[i].weight);
	}
	assert(!w.bad);
	keccak256(out, packed, w.size);
}

/* A contract that answers something else, or nothing, is not the one. */
static enum err read_word(const struct work *w, struct hash *out,
			  const struct evm_address *at, const char *what)
{
	enum err e = chain_client_word(w->client, out, at, what, w->text);

	memset(out, 0, e ? sizeof(*out) : 0);
	return e == ERR_CHAIN_CONTRACTS || e == ERR_CHAIN_REVERTED ? ERR_OK : e;
}

/* Where they stand follows from the one that made them, in the order of
 * contracts/src/Deployment.sol: nobody has to be believed. */
void deploy_derive(struct chain_contracts *out,
		   const struct evm_address *deployment)
{
	evm_created_address(&out->treasury, deployment, 1);
	evm_created_address(&out->vault, deployment, 2);
	evm_created_address(&out->parameters, deployment, 4);
	evm_created_address(&out->gateway, deployment, 5);
}

/* The same for the releases before gateway version 3. */
static void derive_earlier(struct chain_contracts *out,
			   const struct evm_address *deployment)
{
	evm_created_address(&out->treasury, deployment, 3);
	evm_created_address(&out->vault, deployment, 4);
	evm_created_address(&out->parameters, deployment, 5);
	evm_created_address(&out->gateway, deployment, 6);
}

bool deploy_has_created(const struct evm_address *factory,
			const struct evm_address *gateway)
{
	struct chain_contracts current, earlier;

	deploy_derive(&current, factory);
	derive_earlier(&earlier, factory);
	return evm_address_equal(gateway, &current.gateway) ||
	       evm_address_equal(gateway, &earlier.gateway);
}

/* Whether the gateway is the one that `spec` describes, apart from its policy.
 * An unbound gateway counts only while it is unused. */
static bool is_wanted(const struct work *w, const struct gateway_state *s)
{
	const struct deploy_spec *spec = w->spec;

	if (!hash_equal(&s->members, &w->out->members) ||
	    s->at.epoch != spec->epoch ||
	    s->binding.nonce != spec->binding.nonce)
		return false;
	if (hash_is_zero(&s->binding.network))
		return s->at.next_nonce == 0 && s->at.last_anchor == 0;
	return hash_equal(&s->binding.network, &spec->binding.network);
}

/* Most probed addresses have no gateway, which a single call shows. */
static enum err probe_gateway(const struct work *w, struct gateway_state *out)
{
	const struct evm_address *at = &w->out->contracts.gateway;
	const enum err e = chain_client_view(w->client, &out->members, 1, at,
					     "membersHash()", NULL, w->text);

	return e ? e : gateway_state_read(out, w->client, at, w->text);
}

/* Whether the payer's transaction of this nonce created contracts for the same
 * network, signers and token. */
static enum err look_at_deployment(const struct work *w, uint64_t nonce,
				   bool *found)
{
	struct chain_contracts *c = &w->out->contracts;
	const struct evm_address *token = w->spec->token;
	struct gateway_state state;
	struct evm_address at;
	enum err e;

	*found = false;
	evm_created_address(&at, evm_key_address(w->spec->payer), nonce);
	deploy_derive(c, &at);
	e = probe_gateway(w, &state);
	if (e == ERR_CHAIN_CONTRACTS) {
		derive_earlier(c, &at);
		e = probe_gateway(w, &state);
	}
	if (!e && (is_wanted(w, &state) ||
		   evm_address_equal(&c->gateway, &w->spec->in_use))) {
		e = chain_client_address(w->client, &c->token, &c->vault,
					 "token()", w->text);
		*found = !e && (!token || evm_address_equal(token, &c->token));
	}
	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

static enum err look_at_implementation(const struct work *w, uint64_t nonce,
				       bool *found)
{
	struct evm_address *at = &w->out->implementation;

	evm_created_address(at, evm_key_address(w->spec->payer), nonce);
	return known_code_is_gateway(found, w->client, at, w->text);
}

static enum err look_at_safeguards(const struct work *w, uint64_t nonce,
				   bool *found)
{
	struct evm_address *at = &w->out->safeguards;

	evm_created_address(at, evm_key_address(w->spec->payer), nonce);
	return known_code_is_safeguards(found, w->client, at, w->text);
}

/* A token whose supply has left the payer belongs to other contracts. */
static enum err look_at_token(const struct work *w, uint64_t nonce, bool *found)
{
	struct evm_address *at = &w->out->contracts.token;
	const struct hash payer =
		abi_address_word(evm_key_address(w->spec->payer));
	struct hash supply, decimals, wanted, owned;
	enum err e;

	evm_created_address(at, evm_key_address(w->spec->payer), nonce);
	put_units(&wanted, w->spec->supply_tokens * TOKEN_MICRO);
	e = read_word(w, &supply, at, "totalSupply()");
	if (!e)
		e = read_word(w, &decimals, at, "decimals()");
	*found = !e && hash_equal(&supply, &wanted) &&
		 decimals.b[HASH_BYTES - 1] == 18;
	if (!*found)
		return e;
	e = chain_client_view(w->client, &owned, 1, at, "balanceOf(address)",
			      &payer, w->text);
	*found = !e && hash_equal(&owned, &wanted);
	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

/* Go through the payer's latest transactions, newest first. */
static enum err find(const struct work *w, bool *found,
		     enum err (*look)(const struct work *w, uint64_t nonce,
				      bool *found))
{
	uint64_t next = w->out->nonce;
	enum err e = ERR_OK;

	*found = false;
	for (uint64_t i = 1;
	     !e && !*found && i <= next && i <= DEPLOY_LOOK_BACK; i++)
		e = look(w, next - i, found);
	return e;
}

static enum err find_implementation(const struct work *w)
{
	struct deployment *out = w->out;
	bool found;
	enum err e = find(w, &found, look_at_implementation);

	if (e || found)
		return e;
	memset(&out->implementation, 0, sizeof(out->implementation));
	e = find(w, &found, look_at_safeguards);
	if (!found)
		memset(&out->safeguards, 0, sizeof(out->safeguards));
	return e;
}

/* ---- Since when it is there ---- */

/* Three guesses for endpoints with different limits, and then a search of all
 * blocks. A block counts only if it has the gateway's first initialisation. */
struct search {
	struct chain_client *client;
	const struct evm_address *gateway;
	uint64_t head, heard_s, found;
	struct hash tx; /* that created the gateway */
	enum err error; /* after one nothing more is asked */
	struct err_text *text;
};

/* NULL when it is refused. */
static json_t *ask(struct search *s, const char *method, json_t *params)
{
	json_t *result = NULL;

	if (s->error)
		json_decref(params);
	else
		s->error = chain_client_ask(s->client, &result, method, params,
					    s->text);
	if (s->error == ERR_CHAIN_REFUSED)
		s->error = ERR_OK;
	return result;
}

static json_t *gateway_data(const struct search *s)
{
	return json_data(s->gateway->b, EVM_ADDRESS_BYTES);
}

/* A guess ends when the endpoint refuses its range. */
static void scan_blocks(struct search *s, uint64_t from, uint64_t to,
			bool is_guess)
{
	const struct log_query query = {.contract = *s->gateway,
					.blocks = to - from + 1};
	struct log_scan scan;

	if (s->error)
		return;
	log_scan_init(&scan, &query, to);
	if (is_guess)
		log_search_step(&scan, s->client);
	if (!is_guess || scan.state == LOG_SCAN_WAITING)
		log_search_run(&scan, s->client);
	if (is_guess && scan.outages > 0)
		s->error = err_set(s->text, ERR_CHAIN_UNREACHABLE, "%s",
				   scan.problem.text);
	s->found = scan.deployment_block;
	s->tx = scan.deployment_tx;
	log_list_fini(&scan.found);
}

static void look_in(struct search *s, uint64_t from, uint64_t to)
{
	scan_blocks(s, from, to, true);
}

static uint64_t first_that(struct search *s,
			   bool (*holds)(struct search *s, uint64_t block))
{
	uint64_t low = 0, high = s->head;

	while (low < high) {
		uint64_t middle = low + (high - low) / 2;

		if (holds(s, middle))
			high = middle;
		else
			low = middle + 1;
	}
	return low;
}

static bool has_code(struct search *s, uint64_t block)
{
	json_t *code =
		ask(s, "eth_getCode",
		    json_pack("[oo]", gateway_data(s), json_quantity(block)));
	bool has = json_string_length(code) > strlen("0x");

	json_decref(code);
	return has;
}

static bool is_since_heard(struct search *s, uint64_t block)
{
	json_t *header = ask(s, "eth_getBlockByNumber",
			     json_pack("[ob]", json_quantity(block), 0));
	uint64_t time_s;
	bool is = json_read_quantity(&time_s,
				     json_object_get(header, "timestamp")) &&
		  time_s >= s->heard_s;

	json_decref(header);
	return is;
}

/* Where the state of that time is kept. */
static void look_by_code(struct search *s)
{
	uint64_t block = first_that(s, has_code);

	look_in(s, block, block);
}

/* Until its first certificate, a gateway's heard() is when it was made. */
static void look_by_time(struct search *s)
{
	struct err_text unused;
	struct hash word;
	uint64_t block;

	if (chain_client_word(s->client, &word, s->gateway, "heard()", &unused))
		return;
	s->heard_s = abi_word_number(&word);
	block = first_that(s, is_since_heard);
	for (unsigned i = 0;
	     !s->found && i < SECOND_BLOCKS && i <= s->head - block; i++)
		look_in(s, block + i, block + i);
}

enum err deploy_find_block(uint64_t *block, struct hash *tx,
			   struct chain_client *c,
			   const struct evm_address *gateway,
			   struct err_text *text)
{
	struct search s = {.client = c, .gateway = gateway, .text = text};

	s.error = chain_client_head(c, &s.head, text);
	look_in(&s, s.head > LOG_BLOCKS ? s.head - LOG_BLOCKS : 0, s.head);
	if (!s.error && !s.found)
		look_by_code(&s);
	if (!s.error && !s.found)
		look_by_time(&s);
	if (!s.found)
		scan_blocks(&s, 0, s.head, false);
	*block = s.found;
	*tx = s.tx;
	return s.error;
}

static enum err find_block(const struct work *w)
{
	struct hash tx;
	enum err e = deploy_find_block(&w->out->block, &tx, w->client,
				       &w->out->contracts.gateway, w->text);

	if (!e && w->out->block == 0)
		deploy_report(
			w->spec,
			"cannot find the deployment block through this "
			"endpoint; get start_block from the deployer, or the "
			"node will scan the entire chain");
	return e;
}

/* ---- What is made ---- */

static enum err send_next(const struct work *w, struct chain_paid *paid,
			  const struct evm_address *to, struct bytes data)
{
	const struct chain_order order = {.key = w->spec->payer,
					  .to = to,
					  .data = data,
					  .least_nonce = w->out->nonce,
					  .no_later = true,
					  .timeout_ms = w->spec->timeout_ms,
					  .teller = w->spec->teller};
	enum err e;

	assert(data.data);
	e = chain_client_send(w->client, paid, &order, w->text);
	if (e)
		return e;
	w->out->nonce++;
	w->out->transactions++;
	w->out->gas += paid->gas;
	w->out->fee_wei += paid->fee_wei;
	return ERR_OK;
}

enum err deploy_send(struct deployment *made, struct chain_client *c,
		     const struct deploy_spec *spec,
		     const struct evm_address *to, struct bytes data,
		     struct err_text *text)
{
	const struct work w = {c, spec, made, text};
	struct chain_paid paid;

	return send_next(&w, &paid, to, data);
}

static enum err make(const struct work *w, struct evm_address *at,
		     struct bytes code)
{
	char said[160], address[EVM_ADDRESS_TEXT_BYTES];
	struct chain_paid paid;
	const enum err e = send_next(w, &paid, NULL, code);

	if (e)
		return e;
	*at = paid.created;
	w->out->block = paid.block;
	evm_address_format(address, at);
	snprintf(said, sizeof(said),
		 "  in block %" PRIu64 ", %" PRIu64 " gas, at %s", paid.block,
		 paid.gas, address);
	deploy_report(w->spec, said);
	return ERR_OK;
}

struct bytes deploy_token_code(struct arena *a, const struct deploy_spec *spec)
{
	struct hash words[2]; /* holder, supply */

	words[0] = abi_address_word(evm_key_address(spec->payer));
	put_units(&words[1], spec->supply_tokens * TOKEN_MICRO);
	return chain_encode_creation(a, "GovernanceToken", words, 2);
}

struct bytes deploy_gateway_code(struct arena *a,
				 const struct evm_address *safeguards)
{
	const struct hash word = abi_address_word(safeguards);

	return chain_encode_creation(a, "GovernanceGateway", &word, 1);
}

struct bytes deploy_contracts_code(struct arena *a,
				   const struct deploy_spec *spec,
				   const struct deployment *found)
{
	const struct chain_deployment d = {
		.implementation = found->implementation,
		.members = spec->members,
		.member_count = spec->member_count,
		.epoch = spec->epoch,
		.token = found->contracts.token,
		.terms = &spec->terms,
		.is_main = !spec->is_second,
		.binding = spec->binding,
		.limits = spec->limits,
		.limit_count = spec->limit_count,
		.safe = spec->safe,
	};

	return chain_encode_deployment(a, &d);
}

static enum err make_implementation(const struct work *w)
{
	struct deployment *out = w->out;
	struct arena arena;
	enum err e = ERR_OK;

	if (!evm_address_is_zero(&out->implementation))
		return ERR_OK;
	if (evm_address_is_zero(&out->safeguards)) {
		deploy_report(w->spec, "deploying the gateway's safeguards");
		e = make(w, &out->safeguards,
			 chain_creation_code("GatewaySafeguards"));
	}
	if (e)
		return e;
	deploy_report(w->spec, "deploying the gateway's implementation");
	arena_init(&arena, DEPLOY_CODE_BYTES);
	e = make(w, &out->implementation,
		 deploy_gateway_code(&arena, &out->safeguards));
	arena_fini(&arena);
	return e;
}

static enum err make_missing(const struct work *w)
{
	struct deployment *out = w->out;
	struct evm_address at;
	struct arena arena;
	enum err e = ERR_OK;

	arena_init(&arena, DEPLOY_CODE_BYTES);
	if (evm_address_is_zero(&out->contracts.token)) {
		deploy_report(w->spec, "deploying the token");
		e = make(w, &out->contracts.token,
			 deploy_token_code(&arena, w->spec));
	}
	if (!e)
		e = make_implementation(w);
	if (!e) {
		deploy_report(w->spec, "deploying the gateway, treasury, vault "
				       "and parameters");
		e = make(w, &at, deploy_contracts_code(&arena, w->spec, out));
	}
	if (!e)
		deploy_derive(&out->contracts, &at);
	arena_fini(&arena);
	return e;
}

static enum err read_nonce(const struct work *w)
{
	return chain_client_nonce(w->client, &w->out->nonce,
				  evm_key_address(w->spec->payer), w->text);
}

static enum err find_parts(const struct work *w)
{
	struct deployment *out = w->out;
	bool found = false;
	enum err e = read_nonce(w);

	if (!e)
		e = find(w, &found, look_at_deployment);
	if (e || found)
		return e;
	memset(&out->contracts, 0, sizeof(out->contracts));
	e = find_implementation(w);
	if (w->spec->token) {
		out->contracts.token = *w->spec->token;
		return e;
	}
	if (!e)
		e = find(w, &found, look_at_token);
	if (!found)
		memset(&out->contracts, 0, sizeof(out->contracts));
	return e;
}

static enum err find_or_make(const struct work *w)
{
	enum err e = find_parts(w);

	if (e)
		return e;
	if (evm_address_is_zero(&w->out->contracts.gateway))
		return make_missing(w);
	deploy_report(w->spec, "the contracts are already deployed");
	return find_block(w);
}

static void begin(const struct work *w)
{
	memset(w->out, 0, sizeof(*w->out));
	w->out->chain = chain_client_id(w->client);
	deploy_members_hash(&w->out->members, w->spec->members,
			    w->spec->member_count);
}

enum err deploy_find(struct deployment *out, struct chain_client *c,
		     const struct deploy_spec *spec, struct err_text *text)
{
	struct work w = {c, spec, out, text};

	begin(&w);
	return find_parts(&w);
}

enum err deploy_contracts(struct deployment *out, struct chain_client *c,
			  const struct deploy_spec *spec, struct err_text *text)
{
	struct work w = {c, spec, out, text};
	enum err e = ERR_CHAIN_REFUSED;

	begin(&w);
	/* A transaction of a run before may take the place of ours meanwhile:
	 * then what it made is found. */
	for (int i = 0; e == ERR_CHAIN_REFUSED && i < TRIES; i++)
		e = find_or_make(&w);
	return e;
}

static enum err find_upgrade(const struct work *w)
{
	const enum err e = read_nonce(w);

	return e ? e : find_implementation(w);
}

enum err deploy_find_implementation(struct deployment *out,
				    struct chain_client *c,
				    const struct deploy_spec *spec,
				    struct err_text *text)
{
	struct work w = {c, spec, out, text};

	memset(out, 0, sizeof(*out));
	return find_upgrade(&w);
}

enum err deploy_implementation(struct deployment *out, struct chain_client *c,
			       const struct deploy_spec *spec,
			       struct err_text *text)
{
	struct work w = {c, spec, out, text};
	enum err e = ERR_CHAIN_REFUSED;

	memset(out, 0, sizeof(*out));
	for (int i = 0; e == ERR_CHAIN_REFUSED && i < TRIES; i++) {
		e = find_upgrade(&w);
		if (!e)
			e = make_implementation(&w);
	}
	return e;
}

/* ---- Stake ---- */

static struct chain_order to_token(const struct deploy_stake *stake)
{
	return (struct chain_order){
		.key = stake->key,
		.to = &stake->contracts->token,
		.timeout_ms = stake->timeout_ms,
		.teller = stake->teller,
		.begun = stake->begun,
	};
}

static struct bytes encode(struct arena *arena, const char *function,
			   const struct hash *words)
{
	struct bytes data = chain_encode_call(arena, function, words,
					      strchr(function, ',') ? 2 : 1);

	assert(data.data);
	return data;
}

static enum err approve_and_pay(struct chain_paid *out, struct chain_client *c,
				const struct chain_order *approval,
				struct chain_order *payment,
				struct err_text *text)
{
	uint64_t nonce, next = 0;
	bool begun = chain_order_begun(payment, &nonce);
	enum err e =
		begun ? chain_client_nonce(c, &next,
					   evm_key_address(payment->key), text)
		      : ERR_OK;

	if (e)
		return e;
	/* The approval is behind it then, whether or not a receipt is left. */
	if (begun && next >= nonce) {
		e = chain_client_send(c, out, payment, text);
		if (e != ERR_CHAIN_REVERTED)
			return e;
		chain_order_forget(approval);
	}
	for (int tries = 1;; tries++) {
		struct chain_paid approved;

		e = chain_client_send(c, &approved, approval, text);
		if (e)
			return e;
		payment->least_nonce = approved.nonce + 1;
		e = chain_client_send(c, out, payment, text);
		if (e != ERR_CHAIN_REVERTED)
			return e;
		/* What an earlier run has approved may be used up by now. */
		chain_order_forget(approval);
		if (!approved.earlier || tries == TRIES)
			return e;
	}
}

enum err deploy_check_balance(struct chain_client *c,
			      const struct deploy_stake *stake,
			      struct err_text *text)
{
	const struct evm_address *from =
		stake->key ? evm_key_address(stake->key) : &stake->wallet;
	const struct hash owner = abi_address_word(from);
	char shown[EVM_ADDRESS_TEXT_BYTES], digits[U256_TEXT_BYTES];
	struct hash balance, needed;
	struct u256 units;
	enum err e = chain_client_view(c, &balance, 1, &stake->contracts->token,
				       "balanceOf(address)", &owner, text);

	put_units(&needed, stake->micro_tokens);
	if (e || memcmp(balance.b, needed.b, HASH_BYTES) >= 0)
		return e;
	memcpy(units.b, balance.b, U256_BYTES);
	u256_format(digits, &units);
	evm_address_format(shown, from);
	return err_set(text, ERR_CHAIN_REVERTED,
		       "InsufficientBalance: %s has only %s", shown,
		       show_amount(digits, WEI_PLACES, "token"));
}

static void encode_deposit(struct bytes *approval, struct bytes *payment,
			   struct arena *arena,
			   const struct deploy_stake *stake)
{
	struct hash words[2] = {abi_address_word(&stake->contracts->vault)};

	put_units(&words[1], stake->micro_tokens);
	*approval = encode(arena, "approve(address,uint256)", words);
	if (stake->account) {
		memcpy(words[0].b, stake->account->b, PUBLIC_KEY_BYTES);
		*payment = encode(arena, "deposit(bytes32,uint256)", words);
	} else {
		*payment = encode(arena, "fund(uint256)", &words[1]);
	}
}

json_t *deploy_deposit_calls(const struct deploy_stake *stake)
{
	struct bytes approval, payment;
	struct arena arena;
	json_t *calls;

	arena_init(&arena, CALL_BYTES);
	encode_deposit(&approval, &payment, &arena, stake);
	calls = json_pack("[{soso}{soso}]", "to",
			  json_address(&stake->contracts->token), "data",
			  json_data(approval.data, approval.size), "to",
			  json_address(&stake->contracts->vault), "data",
			  json_data(payment.data, payment.size));
	arena_fini(&arena);
	return calls;
}

bool deploy_deposit_is_begun(const struct deploy_stake *stake)
{
	struct chain_order approval = to_token(stake), payment = approval;
	struct arena arena;
	uint64_t nonce;

	if (!stake->begun)
		return false;
	arena_init(&arena, CALL_BYTES);
	encode_deposit(&approval.data, &payment.data, &arena, stake);
	payment.to = &stake->contracts->vault;

	const bool is_begun = chain_order_begun(&payment, &nonce);

	arena_fini(&arena);
	return is_begun;
}

enum err deploy_deposit(struct chain_paid *out, struct chain_client *c,
			const struct deploy_stake *stake, struct err_text *text)
{
	struct chain_order approval = to_token(stake), payment = approval;
	struct arena arena;
	enum err e;

	arena_init(&arena, CALL_BYTES);
	encode_deposit(&approval.data, &payment.data, &arena, stake);
	approval.repeatable = true;
	payment.to = &stake->contracts->vault;
	/* An interrupted run may already have spent the tokens. */
	e = deploy_deposit_is_begun(stake)
		    ? ERR_OK
		    : deploy_check_balance(c, stake, text);
	if (!e)
		e = approve_and_pay(out, c, &approval, &payment, text);
	arena_fini(&arena);
	return e;
}

enum err deploy_pay(struct chain_client *c, const struct deploy_stake *stake,
		    const struct evm_address *to, struct err_text *text)
{
	struct chain_order order = to_token(stake);
	struct chain_paid paid;
	struct hash words[2];
	struct arena arena;
	enum err e;

	arena_init(&arena, CALL_BYTES);
	words[0] = abi_address_word(to);
	put_units(&words[1], stake->micro_tokens);
	order.data = encode(&arena, "transfer(address,uint256)", words);
	e = chain_client_send(c, &paid, &order, text);
	arena_fini(&arena);
	return e;
}
