/* The functions follow those of the contracts, in names and order of checks. */
#include "tests/nodesim/gateway.h"

#include "chain/values.h"
#include "tests/nodesim/sim.h"

#define BATCH                                                                  \
	"(uint64,uint64,uint64,bool,(address,uint256,bytes,uint64,bytes32)[])"
#define CERTIFICATE "(bytes,uint256,bytes)"
#define KEY_PROOF   "(uint256,address,bytes32," CERTIFICATE ")"

#define PAYEE_PREFIX 0xee

/* A list of EVM words, and its elements. */
#define WORDS(...)                                                             \
	((struct bytes){(const uint8_t *)(struct hash[]){__VA_ARGS__},         \
			sizeof((struct hash[]){__VA_ARGS__})})
#define NO_WORDS   ((struct bytes){NULL, 0})
#define NUMBER(n)  abi_number_word(n)
#define ADDRESS(a) abi_address_word(&(a))

const struct chain_contracts GATEWAY_CONTRACTS = {
	{{0xc0, 1}}, {{0xc0, 2}}, {{0xc0, 3}}, {{0xc0, 4}}, {{0xc0, 5}}};
const struct evm_address GATEWAY_GUARD = {{0x6a}};
static const struct evm_address SAFE = {{0xc0, 6}};

struct stored_anchor {
	struct chain_anchor_data data;
	const struct stored_anchor *earlier;
};

struct call {
	struct gateway *g;
	struct reader arguments;
	uint64_t time;
	struct writer *out;
	json_t *logs;
	bool sender_has_code;
};

struct batch {
	uint64_t epoch, nonce, deadline, amount;
	struct evm_address payee;
	struct hash digest;
	struct gateway_wait *wait;
};

/* --- Accounts --- */

struct evm_address gateway_payee(unsigned index)
{
	return (struct evm_address){{PAYEE_PREFIX, (uint8_t)index}};
}

bool gateway_has_code(const struct gateway *g, const struct evm_address *a)
{
	const struct chain_contracts *c = &GATEWAY_CONTRACTS;

	return g->epoch > 0 && (evm_address_equal(a, &c->gateway) ||
				evm_address_equal(a, &c->treasury) ||
				evm_address_equal(a, &c->vault) ||
				evm_address_equal(a, &c->parameters) ||
				evm_address_equal(a, &c->token) ||
				(g->has_safe && evm_address_equal(a, &SAFE)));
}

static const struct evm_address *holder(const struct gateway *g)
{
	return g->has_safe ? &SAFE : &GATEWAY_CONTRACTS.treasury;
}

/* Every other account is a relayer, which never runs out of coins. */
uint64_t gateway_balance(const struct gateway *g, const struct evm_address *a)
{
	uint64_t left = GATEWAY_FUNDS;

	for (unsigned i = 0; i < GATEWAY_PAYEES; i++) {
		const struct evm_address payee = gateway_payee(i);

		if (evm_address_equal(a, &payee))
			return g->payees[i].balance;
		left -= g->payees[i].balance;
	}
	return evm_address_equal(a, holder(g)) ? left : INT64_MAX;
}

/* --- Encoding --- */

static bool reply(struct call *c, struct bytes words)
{
	write_bytes(c->out, words.data, words.size);
	return true;
}

static bool revert(struct call *c, const char *error, struct bytes words)
{
	abi_write_selector(c->out, error);
	reply(c, words);
	return false;
}

static void emit_from(struct call *c, const struct evm_address *contract,
		      const char *event, struct bytes indexed,
		      struct bytes data)
{
	struct hash first;
	json_t *topics;

	if (!c->logs)
		return;
	keccak256(&first, event, strlen(event));
	topics = json_pack("[o]", json_data(first.b, HASH_BYTES));
	for (size_t at = 0; at < indexed.size; at += HASH_BYTES)
		json_array_append_new(topics,
				      json_data(indexed.data + at, HASH_BYTES));
	json_array_append_new(
		c->logs,
		json_pack("{sososo}", "address",
			  json_data(contract->b, EVM_ADDRESS_BYTES), "topics",
			  topics, "data", json_data(data.data, data.size)));
}

static void emit(struct call *c, const char *event, struct bytes indexed,
		 struct bytes data)
{
	emit_from(c, &GATEWAY_CONTRACTS.gateway, event, indexed, data);
}

static struct hash read_word(struct reader *r)
{
	struct hash word;

	read_copy(r, word.b, HASH_BYTES);
	return word;
}

static struct reader tuple_at(const struct reader *r, uint64_t offset)
{
	REQUIRE(!r->bad && offset <= r->size, "bridge: malformed call data");
	return (struct reader){r->data + offset, r->size - offset};
}

static struct reader read_tuple(struct reader *r)
{
	return tuple_at(r, word_read_u64(r));
}

static struct hash hash_of(struct bytes data)
{
	struct hash hash;

	keccak256(&hash, data.data, data.size);
	return hash;
}

/* The EIP-712 digest of a message for this gateway. */
static struct hash digest_of(const struct gateway *g,
			     const struct hash *message)
{
	uint8_t typed[2 + 2 * HASH_BYTES] = {0x19, 0x01};
	struct hash domain;

	chain_domain_salted(&domain, GATEWAY_CHAIN, &GATEWAY_CONTRACTS.gateway,
			    g->is_salted ? &g->network : NULL);
	memcpy(typed + 2, domain.b, HASH_BYTES);
	memcpy(typed + 2 + HASH_BYTES, message->b, HASH_BYTES);
	return hash_of((struct bytes){typed, sizeof(typed)});
}

static struct gateway_wait *wait_of(struct call *c, uint64_t nonce)
{
	REQUIRE(nonce < GATEWAY_NONCES, "set-up: too many chain batches");
	return &c->g->waits[nonce];
}

static struct chain_call read_only_action(struct reader *batch)
{
	struct reader list = read_tuple(batch);
	struct reader offsets = tuple_at(&list, EVM_WORD_BYTES);
	struct reader r = read_tuple(&offsets);
	struct chain_call action = {0};

	word_read_address(&r, &action.target);
	read_copy(&r, action.value.b, U256_BYTES);
	action.data = abi_read_bytes(&r);
	action.gas = word_read_u64(&r);
	action.code_hash = read_word(&r);
	MUST(r.bad || word_read_u64(&list) != 1);
	return action;
}

static struct batch read_batch(struct call *c)
{
	struct reader r = read_tuple(&c->arguments);
	struct chain_call action;
	struct chain_batch_data data = {.calls = &action, .call_count = 1};
	struct hash message;
	struct batch b;

	b.epoch = data.epoch = word_read_u64(&r);
	b.nonce = data.nonce = word_read_u64(&r);
	b.deadline = data.deadline_s = word_read_u64(&r);
	data.emergency = word_read_u64(&r);
	action = read_only_action(&r);
	REQUIRE(!data.emergency &&
			evm_address_equal(&action.target,
					  &GATEWAY_CONTRACTS.treasury) &&
			abi_begin(&r, action.data,
				  "sendNative(address,uint256)"),
		"set-up: the gateway model executes only payments");
	word_read_address(&r, &b.payee);
	MUST(b.payee.b[0] != PAYEE_PREFIX || b.payee.b[1] >= GATEWAY_PAYEES);
	b.amount = word_read_u64(&r);
	chain_batch_digest(&message, NULL, &data);
	b.digest = digest_of(c->g, &message);
	b.wait = wait_of(c, b.nonce);
	return b;
}

/* --- Certificates --- */

static uint64_t weight_at(struct bytes members, size_t at)
{
	struct reader r = {members.data, members.size,
			   at + EVM_WORD_BYTES - sizeof(uint64_t)};

	return read_u64(&r);
}

static bool require_quorum(struct call *c, const struct hash *set,
			   struct hash digest, struct reader certificate)
{
	const struct bytes members = abi_read_bytes(&certificate);
	const uint64_t signers = word_read_u64(&certificate);
	const struct bytes signatures = abi_read_bytes(&certificate);
	const struct hash named = hash_of(members);
	struct reader r = {signatures.data, signatures.size};
	uint64_t weight = 0, total = 0;

	if (!hash_equal(&named, set))
		return revert(c, "MembersUnknown()", NO_WORDS);
	for (size_t at = 0; at < members.size; at += EVM_WORD_BYTES)
		total += weight_at(members, at);
	for (size_t i = 0; i < members.size / EVM_WORD_BYTES; i++) {
		const size_t at = i * EVM_WORD_BYTES;
		struct evm_signature signature;
		struct evm_address signer;

		if (!(signers >> i & 1))
			continue;
		read_copy(&r, signature.b, EVM_SIGNATURE_BYTES);
		if (!evm_recover(&signer, &digest, &signature) ||
		    memcmp(signer.b, members.data + at, sizeof(signer)) != 0)
			return revert(c, "SignatureWrong(uint256)",
				      WORDS(NUMBER(i)));
		weight += weight_at(members, at);
		if (3 * weight > 2 * total)
			return true;
	}
	return revert(c, "QuorumMissed(uint256,uint256)",
		      WORDS(NUMBER(weight), NUMBER(total)));
}

/* The certificate is the next argument. */
static bool require_two_thirds(struct call *c, const struct hash *message)
{
	return require_quorum(c, &c->g->members, digest_of(c->g, message),
			      read_tuple(&c->arguments));
}

static bool require_epoch(struct call *c, const struct batch *b)
{
	return b->epoch == c->g->epoch ||
	       revert(c, "EpochNotCurrent(uint64)", WORDS(NUMBER(c->g->epoch)));
}

static bool require_certified(struct call *c, const struct batch *b)
{
	return require_epoch(c, b) &&
	       require_quorum(c, &c->g->members, b->digest,
			      read_tuple(&c->arguments));
}

static bool require_not_frozen(struct call *c)
{
	return c->g->frozen_since == 0 || revert(c, "IsFrozen()", NO_WORDS);
}

static bool revert_held(struct call *c, uint64_t until)
{
	return revert(c, "HeldUntil(uint64)", WORDS(NUMBER(until)));
}

static bool revert_nonce(struct call *c)
{
	return revert(c, "NonceNotNext(uint64)",
		      WORDS(NUMBER(c->g->next_nonce)));
}

/* --- Chain batches --- */

static struct hash queued(const struct gateway *g, const struct gateway_wait *w)
{
	return w->held_until || w->epoch == g->epoch ? w->digest : NUMBER(0);
}

static bool is_queued(const struct gateway *g, const struct batch *b)
{
	const struct hash digest = queued(g, b->wait);

	return hash_equal(&digest, &b->digest);
}

static bool take(struct call *c, uint64_t nonce)
{
	if (nonce != c->g->next_nonce)
		return revert_nonce(c);
	c->g->next_nonce++;
	c->g->next_since = c->time;
	return true;
}

/* The next nonce in the order, or GATEWAY_NONCES. */
static uint64_t successor(const struct gateway *g, uint64_t nonce)
{
	do
		nonce++;
	while (nonce < GATEWAY_NONCES && !g->waits[nonce].is_ordered);
	return nonce;
}

static void leave_order(struct call *c, uint64_t nonce)
{
	const uint64_t next = successor(c->g, nonce);

	if (c->g->waits[nonce].is_ordered && next < GATEWAY_NONCES)
		c->g->waits[next].unblocked_at = c->time;
	c->g->waits[nonce].is_ordered = false;
}

static bool is_stopped(const struct gateway *g, const struct gateway_wait *w)
{
	return w->queued_at <= g->stopped_up_to ||
	       w->freezes_lifted != g->freeze_round / 2;
}

static bool require_turn(struct call *c, const struct batch *b)
{
	for (uint64_t n = b->nonce; b->wait->is_ordered && n-- > 0;)
		if (c->g->waits[n].is_ordered &&
		    !is_stopped(c->g, &c->g->waits[n]))
			return revert(c, "WaitsFor(uint64)", WORDS(NUMBER(n)));
	return true;
}

/* Failures have an empty reason. */
static bool end(struct call *c, uint64_t nonce, struct hash digest,
		enum chain_outcome outcome)
{
	const struct bytes data =
		WORDS(NUMBER(outcome), NUMBER(2 * EVM_WORD_BYTES), NUMBER(0));
	struct gateway_wait *w = wait_of(c, nonce);

	c->g->held_count -= w->held_until != 0;
	leave_order(c, nonce);
	*w = (struct gateway_wait){.outcome = outcome};
	emit(c, "Settled(uint64,bytes32,uint8,bytes)",
	     WORDS(NUMBER(nonce), digest), data);
	emit(c, "Settled(uint64,uint8,bytes)", WORDS(NUMBER(nonce)), data);
	return true;
}

static bool hold(struct call *c, const struct batch *b)
{
	if (b->wait->held_until)
		return revert_held(c, b->wait->held_until);
	c->g->held_count++;
	b->wait->is_ordered = c->g->version >= 4;
	b->wait->is_excessive = b->amount > GATEWAY_FUNDS;
	b->wait->queued_at = c->time;
	b->wait->held_until = c->time + c->g->delay;
	b->wait->freezes_lifted = c->g->freeze_round / 2;
	b->wait->digest = b->digest;
	emit(c, "Held(uint64,bytes32,uint64)",
	     WORDS(NUMBER(b->nonce), b->digest),
	     WORDS(NUMBER(b->wait->held_until)));
	return true;
}

static uint64_t fails_from(const struct call *c, const struct batch *b)
{
	const struct gateway *g = c->g;
	const uint64_t since = b->wait->queued_at;
	const struct gateway_wait *w = b->wait;
	const uint64_t turn = w->unblocked_at > w->held_until ? w->unblocked_at
							      : w->held_until;

	if (w->retried_until > turn + g->retry &&
	    (c->time < w->held_until || !w->is_ordered ||
	     successor(g, b->nonce) == GATEWAY_NONCES))
		return w->retried_until;
	if (g->retry == 0)
		return c->time;
	if (b->wait->held_until)
		return turn + g->retry;
	if (!is_queued(g, b))
		return 0;
	return (since < g->next_since ? g->next_since : since) + g->retry;
}

static bool fails(const struct gateway *g, const struct batch *b)
{
	return g->is_short || g->is_module_disabled ||
	       b->amount > gateway_balance(g, holder(g));
}

/* The small payments of a run never add up to the limit. */
static bool is_beyond(const struct gateway *g, const struct batch *b)
{
	return g->frozen_since || (g->delay && b->amount > GATEWAY_LIMIT);
}

static bool record_failure(struct call *c, const struct batch *b)
{
	struct gateway_wait *w = b->wait;
	const uint64_t from = c->time + (w->held_until ? 0 : c->g->delay);

	if (w->retried_until ? c->time >= w->retried_until
			     : c->g->version < 4 || c->g->retry == 0)
		return end(c, b->nonce, b->digest, CHAIN_FAILED);
	if (w->held_until)
		leave_order(c, b->nonce);
	else
		hold(c, b);
	if (w->retried_until == 0)
		w->retried_until = from + GATEWAY_SET_ASIDE_S;
	emit(c, "SetAside(uint64,uint64,bytes)", WORDS(NUMBER(b->nonce)),
	     WORDS(NUMBER(w->retried_until), NUMBER(2 * EVM_WORD_BYTES),
		   NUMBER(0)));
	return true;
}

static bool settle(struct call *c, const struct batch *b)
{
	struct gateway_payee *payee = &c->g->payees[b->payee.b[1]];
	const bool is_new = b->wait->held_until == 0;
	const uint64_t from = fails_from(c, b);

	if (c->sender_has_code)
		return revert(c, "RelayerHasCode()", NO_WORDS);
	if (is_new && c->time > b->deadline)
		return revert(c, "DeadlinePassed(uint64)",
			      WORDS(NUMBER(b->deadline)));
	if (is_new && !take(c, b->nonce))
		return false;
	if (fails(c->g, b) && (from == 0 || c->time < from))
		return revert(c, "StillTried(uint64,bytes)",
			      WORDS(NUMBER(from), NUMBER(2 * EVM_WORD_BYTES),
				    NUMBER(0)));
	if (fails(c->g, b))
		return record_failure(c, b);
	if ((is_new || c->time < b->wait->held_until) && is_beyond(c->g, b))
		return hold(c, b);
	payee->balance += b->amount;
	payee->payments++;
	emit_from(
		c, &GATEWAY_CONTRACTS.treasury, "Sent(address,address,uint256)",
		WORDS(NUMBER(0), ADDRESS(b->payee)), WORDS(NUMBER(b->amount)));
	return end(c, b->nonce, b->digest, CHAIN_EXECUTED);
}

/* Nodes only simulate this call. */
static bool run(struct call *c)
{
	const struct batch b = read_batch(c);

	if (fails(c->g, &b))
		return revert(c, "ActionFailed(bytes)",
			      WORDS(NUMBER(EVM_WORD_BYTES), NUMBER(0)));
	return !is_beyond(c->g, &b) || revert(c, "BeyondLimit()", NO_WORDS);
}

static bool execute(struct call *c)
{
	const struct batch b = read_batch(c);

	if (!require_certified(c, &b))
		return false;
	return b.wait->held_until ? revert_held(c, b.wait->held_until)
				  : settle(c, &b);
}

static bool queue(struct call *c)
{
	const struct batch b = read_batch(c);

	if (b.nonce < c->g->next_nonce)
		return revert_nonce(c);
	if (!require_certified(c, &b))
		return false;
	if (!is_queued(c->g, &b))
		*b.wait = (struct gateway_wait){b.digest, c->time,
						.epoch = b.epoch};
	emit(c, "Queued(uint64,bytes32)", WORDS(NUMBER(b.nonce)),
	     WORDS(b.digest));
	return true;
}

static bool execute_queued(struct call *c)
{
	const struct batch b = read_batch(c);
	const uint64_t until = b.wait->held_until;

	if (until == 0 && !require_epoch(c, &b))
		return false;
	if (!is_queued(c->g, &b))
		return revert(c, "NotQueued(uint64)", WORDS(NUMBER(b.nonce)));
	if (until == 0)
		return settle(c, &b);
	if (is_stopped(c->g, b.wait))
		return end(c, b.nonce, b.digest, CHAIN_CANCELLED);
	if (!require_not_frozen(c))
		return false;
	if (b.wait->retried_until && !fails(c->g, &b) && !is_beyond(c->g, &b))
		return settle(c, &b);
	if (until <= c->time)
		return require_turn(c, &b) && settle(c, &b);
	return b.wait->retried_until ? settle(c, &b) : revert_held(c, until);
}

static bool cancel(struct call *c)
{
	const uint64_t nonce = word_read_u64(&c->arguments);
	struct gateway_wait *w = wait_of(c, nonce);
	const bool is_set_aside = w->retried_until != 0;
	struct hash message;

	chain_cancel_digest(&message, NULL, c->g->epoch, nonce);
	if (!require_two_thirds(c, &message) ||
	    (w->held_until == 0 && !take(c, nonce)))
		return false;
	emit(c, "CancelledByCertificate(uint64)", WORDS(NUMBER(nonce)),
	     NO_WORDS);
	end(c, nonce, queued(c->g, w), CHAIN_CANCELLED);
	w->was_revoked = is_set_aside;
	return true;
}

/* --- Anchors and rotations --- */

static bool anchor(struct call *c)
{
	struct chain_anchor_data a = {c->g->epoch,
				      word_read_u64(&c->arguments)};
	struct hash message;

	a.checkpoint = read_word(&c->arguments);
	a.state_root = read_word(&c->arguments);
	a.outcome_root = read_word(&c->arguments);
	if (!require_not_frozen(c))
		return false;
	if (a.height <= c->g->last_anchor)
		return revert(c, "HeightNotAhead(uint64)",
			      WORDS(NUMBER(c->g->last_anchor)));
	chain_anchor_digest(&message, NULL, &a);
	if (!require_two_thirds(c, &message))
		return false;
	c->g->last_anchor = a.height;
	c->g->anchors = mem_copy(&(struct stored_anchor){a, c->g->anchors},
				 sizeof(struct stored_anchor));
	emit(c, "Anchored(uint64,bytes32,bytes32,bytes32)",
	     WORDS(NUMBER(a.height)),
	     WORDS(a.checkpoint, a.state_root, a.outcome_root));
	return true;
}

static uint64_t rotation_from(const struct gateway *g, struct hash members)
{
	const struct gateway_rotation *r = &g->rotation;

	if (!hash_equal(&r->members, &members) ||
	    r->held_at <= g->stopped_up_to ||
	    r->freeze_round != g->freeze_round)
		return 0;
	return r->held_at + g->delay;
}

static bool set_members(struct call *c, struct hash members)
{
	c->g->members = members;
	c->g->epoch++;
	c->g->rotation = (struct gateway_rotation){0};
	emit(c, "Rotated(uint64,bytes32)", WORDS(NUMBER(c->g->epoch)),
	     WORDS(members));
	return true;
}

static bool complete_rotation(struct call *c)
{
	struct reader r = tuple_at(&c->arguments, 0);
	const struct hash members = hash_of(abi_read_bytes(&r));
	const uint64_t until = rotation_from(c->g, members);

	if (!require_not_frozen(c))
		return false;
	if (until == 0)
		return revert(c, "NobodyNamed()", NO_WORDS);
	return until > c->time ? revert_held(c, until)
			       : set_members(c, members);
}

/* There is no other gateway for which the proof could be signed. */
static bool require_key_proof(struct call *c, const struct hash *members)
{
	struct reader r = read_tuple(&c->arguments);
	struct evm_address gateway;
	struct hash message;

	MUST(word_read_u64(&r) != GATEWAY_CHAIN);
	word_read_address(&r, &gateway);
	MUST(!evm_address_equal(&gateway, &GATEWAY_CONTRACTS.gateway));
	message = read_word(&r);
	return require_quorum(c, members, digest_of(c->g, &message),
			      read_tuple(&r));
}

static bool rotate(struct call *c)
{
	const struct hash members = hash_of(abi_read_bytes(&c->arguments));
	const uint64_t epoch = word_read_u64(&c->arguments);
	struct gateway *g = c->g;
	struct hash message;

	if (epoch != g->epoch + 1)
		return revert(c, "EpochNotNext(uint64)",
			      WORDS(NUMBER(g->epoch)));
	chain_rotate_digest(&message, NULL, epoch, &members);
	if (!require_two_thirds(c, &message) || !require_key_proof(c, &members))
		return false;
	if (g->delay == 0 && g->frozen_since == 0)
		return set_members(c, members);
	if (rotation_from(g, members) != 0)
		return complete_rotation(c);
	g->rotation =
		(struct gateway_rotation){members, c->time, g->freeze_round};
	g->rotations_held++;
	emit(c, "RotationHeld(uint64,bytes32,uint64)", WORDS(NUMBER(epoch)),
	     WORDS(members, NUMBER(c->time + g->delay)));
	return true;
}

/* --- The guard --- */

static bool stop(struct call *c)
{
	const uint64_t nonce = word_read_u64(&c->arguments);
	const struct gateway_wait *w = wait_of(c, nonce);

	if (w->held_until == 0)
		return revert(c, "NotHeld(uint64)", WORDS(NUMBER(nonce)));
	emit(c, "Stopping(uint64,address)",
	     WORDS(NUMBER(nonce), ADDRESS(GATEWAY_GUARD)), NO_WORDS);
	return end(c, nonce, w->digest, CHAIN_CANCELLED);
}

static bool stop_all(struct call *c)
{
	c->g->stopped_up_to = c->time;
	emit(c, "StoppingAll(address)", WORDS(ADDRESS(GATEWAY_GUARD)),
	     NO_WORDS);
	return true;
}

static bool set_frozen(struct call *c, bool is_frozen)
{
	c->g->frozen_since = is_frozen ? c->time : 0;
	c->g->freeze_round++;
	emit(c, "FreezeVote(address,bool)", WORDS(ADDRESS(GATEWAY_GUARD)),
	     WORDS(NUMBER(is_frozen)));
	emit(c, "Frozen(bool)", NO_WORDS, WORDS(NUMBER(is_frozen)));
	return true;
}

static bool freeze(struct call *c)
{
	return require_not_frozen(c) && set_frozen(c, true);
}

static bool unfreeze(struct call *c)
{
	return c->g->frozen_since ? set_frozen(c, false)
				  : revert(c, "NotFrozen()", NO_WORDS);
}

/* --- Changes by a Safe's owners, which are no functions of the gateway --- */

static bool drain(struct call *c)
{
	c->g->is_short = true;
	return true;
}

static bool refill(struct call *c)
{
	c->g->is_short = false;
	return true;
}

static bool disable_module(struct call *c)
{
	c->g->is_module_disabled = true;
	return true;
}

static bool enable_module(struct call *c)
{
	c->g->is_module_disabled = false;
	return true;
}

/* --- Views --- */

#define VIEW(name, ...)                                                        \
	static bool view_##name(struct call *c)                                \
	{                                                                      \
		return reply(c, WORDS(__VA_ARGS__));                           \
	}

VIEW(zero, NUMBER(0))
VIEW(version, NUMBER(c->g->version))
VIEW(members, c->g->members)
VIEW(epoch, NUMBER(c->g->epoch))
VIEW(next_nonce, NUMBER(c->g->next_nonce))
VIEW(last_anchor, NUMBER(c->g->last_anchor))
VIEW(treasury, ADDRESS(GATEWAY_CONTRACTS.treasury))
VIEW(safe, c->g->has_safe ? ADDRESS(SAFE) : NUMBER(0))
VIEW(vault, ADDRESS(GATEWAY_CONTRACTS.vault))
VIEW(parameters, ADDRESS(GATEWAY_CONTRACTS.parameters))
VIEW(token, ADDRESS(GATEWAY_CONTRACTS.token))
VIEW(binding, c->g->network, NUMBER(c->g->is_salted), NUMBER(0), NUMBER(0),
     NUMBER(0))
VIEW(standing, NUMBER(c->g->next_nonce), NUMBER(c->g->last_anchor),
     NUMBER(c->g->epoch), NUMBER(c->g->next_nonce - c->g->held_count),
     NUMBER(c->g->held_count), NUMBER(0), NUMBER(c->time))
VIEW(safety, NUMBER(c->g->frozen_since), NUMBER(0),
     NUMBER(c->g->rotations_held), NUMBER(0))
VIEW(queued, queued(c->g, wait_of(c, word_read_u64(&c->arguments))))
VIEW(retried_until,
     NUMBER(wait_of(c, word_read_u64(&c->arguments))->retried_until))
VIEW(rotation_from, NUMBER(rotation_from(c->g, read_word(&c->arguments))))

static bool view_is_module(struct call *c)
{
	struct evm_address module;

	word_read_address(&c->arguments, &module);

	const bool is_enabled =
		!c->g->is_module_disabled &&
		evm_address_equal(&module, &GATEWAY_CONTRACTS.treasury);

	return reply(c, WORDS(NUMBER(is_enabled)));
}

static bool view_waits(struct call *c)
{
	const struct gateway_wait *w = wait_of(c, word_read_u64(&c->arguments));
	const struct hash digest = queued(c->g, w);

	return reply(c, WORDS(NUMBER(hash_is_zero(&digest) ? 0 : w->queued_at),
			      NUMBER(w->held_until), NUMBER(0)));
}

static bool view_policy(struct call *c)
{
	const struct chain_terms terms = {.retry_s = (uint32_t)c->g->retry,
					  .delay_s = (uint32_t)c->g->delay};

	word_write_u64(c->out, EVM_WORD_BYTES);
	chain_terms_write(c->out, &terms);
	return true;
}

static bool view_anchored(struct call *c)
{
	const uint64_t height = word_read_u64(&c->arguments);
	struct chain_anchor_data found = {0};

	for (const struct stored_anchor *a = c->g->anchors; a; a = a->earlier) {
		if (a->data.height == height)
			found = a->data;
	}
	return reply(c, WORDS(found.checkpoint, found.state_root,
			      found.outcome_root));
}

/* --- Dispatch --- */

static const struct function {
	const char *signature;
	bool (*run)(struct call *c);
	const struct evm_address *contract; /* NULL: the gateway */
} FUNCTIONS[] = {
	{"standing()", view_standing},
	{"terms()", view_policy},
	{"retriedUntil(uint64)", view_retried_until},
	{"safety()", view_safety},
	{"version()", view_version},
	{"membersHash()", view_members},
	{"epoch()", view_epoch},
	{"nextNonce()", view_next_nonce},
	{"lastAnchor()", view_last_anchor},
	{"treasury()", view_treasury},
	{"vault()", view_vault},
	{"parameters()", view_parameters},
	{"binding()", view_binding},
	{"queued(uint64)", view_queued},
	{"anchored(uint64)", view_anchored},
	{"waits(uint64)", view_waits},
	{"rotationFrom(bytes32)", view_rotation_from},
	{"token()", view_token, &GATEWAY_CONTRACTS.vault},
	{"total()", view_zero, &GATEWAY_CONTRACTS.vault},
	{"nextSequence()", view_zero, &GATEWAY_CONTRACTS.vault},
	{"balanceOf(address)", view_zero, &GATEWAY_CONTRACTS.token},
	{"safe()", view_safe, &GATEWAY_CONTRACTS.treasury},
	{"isModuleEnabled(address)", view_is_module, &SAFE},
	{"run(" BATCH ")", run},
	{"execute(" BATCH "," CERTIFICATE ")", execute},
	{"queue(" BATCH "," CERTIFICATE ")", queue},
	{"executeQueued(" BATCH ")", execute_queued},
	{"cancel(uint64," CERTIFICATE ")", cancel},
	{"anchor(uint64,bytes32,bytes32,bytes32," CERTIFICATE ")", anchor},
	{"rotate(bytes,uint64," CERTIFICATE "," KEY_PROOF ")", rotate},
	{"completeRotation(bytes)", complete_rotation},
	{"stop(uint64)", stop},
	{"stopAll()", stop_all},
	{"freeze()", freeze},
	{"unfreeze()", unfreeze},
	{"drain()", drain},
	{"refill()", refill},
	{"disableModule()", disable_module},
	{"enableModule()", enable_module},
};

static const struct function *find_function(struct reader *arguments,
					    const struct gateway_message *m)
{
	static uint8_t selectors[COUNT(FUNCTIONS)][ABI_SELECTOR_BYTES];
	static size_t known;

	for (; known < COUNT(FUNCTIONS); known++)
		abi_selector(selectors[known], FUNCTIONS[known].signature);
	for (size_t i = 0; i < COUNT(FUNCTIONS); i++) {
		const struct evm_address *at = FUNCTIONS[i].contract;

		if (abi_begin_selector(arguments, m->data, selectors[i]) &&
		    evm_address_equal(&m->to,
				      at ? at : &GATEWAY_CONTRACTS.gateway))
			return &FUNCTIONS[i];
	}
	return NULL;
}

const char *gateway_function(const struct gateway_message *m)
{
	struct reader arguments;
	const struct function *f = find_function(&arguments, m);

	return f ? f->signature : "";
}

bool gateway_call(struct gateway *g, const struct gateway_message *m,
		  uint64_t time, struct writer *out, json_t *logs)
{
	struct call c = {g, .time = time, .out = out, .logs = logs,
			 .sender_has_code = gateway_has_code(g, &m->from)};
	const struct function *f = find_function(&c.arguments, m);

	if (!gateway_has_code(g, &m->to))
		return true;
	REQUIRE(f, "set-up: the gateway model lacks the function %08x",
		read_u32(&(struct reader){m->data.data, m->data.size}));
	return f->run(&c);
}
