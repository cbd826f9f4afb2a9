/* Randomised tests of everything that changes the validator set, in any order
 * and with two chains: votes, departures, new keys, evidence, versions,
 * addresses and lapsed sets. Whatever happened before, all decisions take
 * effect once every validator is online again. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "governance/proposals/execute.h"
#include "governance/validators/candidates.h"
#include "governance/validators/offences.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define KEYS	 8u  /* current and possible validators */
#define WALLETS	 40u /* on chains */
#define FOUNDERS 4u
#define MINUTE	 UINT64_C(60000)

struct world {
	struct test_chain c;
	struct chance chance;
	bool restarts; /* after each block */
	bool seals;    /* the last block ended its epoch */
	uint32_t lapsed;
};

static struct evm_key *wallets[WALLETS];
static struct secret_key *owners[3];

static bool read_piece(struct charge *out, struct bytes raw, uint32_t protocol)
{
	(void)protocol;
	memcpy(out, raw.data, sizeof(*out));
	return true;
}

static bool piece_holds(const struct hash *genesis,
			const struct validator_set *set, struct bytes raw)
{
	(void)genesis;
	(void)set;
	(void)raw;
	return true;
}

static const struct judge JUDGE = {.read = read_piece, .holds = piece_holds};

static uint32_t below(struct world *w, uint32_t n)
{
	return chance_below(&w->chance, n);
}

static struct public_key key_of(uint32_t who)
{
	struct public_key key;

	test_key(&key, 1000 + who);
	return key;
}

/* A key without an account cannot send. */
static void send(struct world *w, uint32_t who, const struct payload *p)
{
	struct public_key key = key_of(who);
	uint32_t account;

	if (governance_find_account(w->c.n.g, &account, &key))
		(void)!gov_apply(&w->c.n, account, p, NULL);
}

/* ---- Random events ---- */

static void weigh(struct world *w, uint32_t who, uint64_t weight)
{
	const struct action action = {.kind = ACTION_VALIDATORS,
				      .validators = {key_of(who), weight}};
	const struct action_list one = {&action, 1};
	const struct execution x = {.type = TYPE_CONSTITUTIONAL,
				    .height = w->c.n.height,
				    .time_ms = w->c.n.time_ms};

	(void)!execute_actions(w->c.n.g, &x, &one, &w->c.n.text);
}

static void upgrade(struct world *w)
{
	const struct action action = {
		.kind = ACTION_UPGRADE,
		.upgrade = {.version =
				    governance_protocol(w->c.n.g, UINT64_MAX) +
				    1 + below(w, 2),
			    .height = w->c.n.height + 1 + below(w, 30)}};
	const struct action_list one = {&action, 1};
	const struct execution x = {.type = TYPE_STANDARD,
				    .height = w->c.n.height,
				    .time_ms = w->c.n.time_ms};

	(void)!execute_actions(w->c.n.g, &x, &one, &w->c.n.text);
}

static void declare(struct world *w, uint32_t who, uint32_t protocol,
		    uint32_t owner)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};

	p.declare.protocol = protocol;
	if (owner > 0)
		p.declare.owner = *secret_key_public(owners[owner - 1]);
	if (governance_last_checkpoint(w->c.n.g, &p.declare.height,
				       &p.declare.checkpoint))
		send(w, who, &p);
}

static void replace(struct world *w, uint32_t old, uint32_t fresh,
		    uint32_t owner)
{
	struct payload p = {.kind = PAYLOAD_REPLACE,
			    .replace.old = key_of(old)};
	struct public_key key = key_of(fresh);
	struct hash digest;

	governance_replace_digest(&digest, &test_genesis, &p.replace.old, &key,
				  &p.replace.owner);
	sign_message(&p.replace.signature, owners[owner], digest.b, HASH_BYTES);
	send(w, fresh, &p);
}

static void accuse(struct world *w, uint32_t who)
{
	const struct charge charge = {
		.epoch = below(w, governance_running_epoch(w->c.n.g) + 2),
		.place = below(w, KEYS),
		.view = below(w, 100),
		.kind = 2};
	const struct payload p = {
		.kind = PAYLOAD_EVIDENCE,
		.evidence.raw = {(const uint8_t *)&charge, sizeof(charge)}};

	send(w, who, &p);
}

static void link_wallet(struct world *w, uint32_t who, uint32_t wallet,
			bool first)
{
	struct public_key key = key_of(who);
	uint32_t account;

	if (governance_find_account(w->c.n.g, &account, &key) &&
	    (!first || !governance_address(w->c.n.g, account)))
		(void)!chain_link(&w->c, account, wallets[wallet]);
}

static const struct evm_key *wallet_of(const struct evm_address *address)
{
	for (uint32_t i = 0; i < WALLETS; i++)
		if (evm_address_equal(evm_key_address(wallets[i]), address))
			return wallets[i];
	return NULL;
}

/* Sign as one of the gateway's current signers. */
static void sign(struct world *w, uint32_t place, uint64_t chain,
		 enum chain_kind kind, uint64_t number,
		 const struct hash *digest)
{
	const struct governance *g = w->c.n.g;
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN,
			    .chain_sign = {.chain = chain,
					   .kind = kind,
					   .number = number,
					   .digest = *digest}};
	struct chain_signer by[LIMIT_VALIDATORS];
	const struct evm_key *key;
	uint32_t account;

	if (place >= governance_chain_signers(
			     g, chain, governance_chain(g, chain)->epoch, by))
		return;
	key = wallet_of(&by[place].member.address);
	if (!key || !governance_find_account(g, &account, &by[place].key))
		return;
	evm_sign(&p.chain_sign.signature, key, digest);
	(void)!gov_apply(&w->c.n, account, &p, NULL);
}

/* Sign the rotations that the gateways still need. */
static void sign_turn(struct world *w, uint64_t chain, uint32_t place)
{
	const struct chain_state *c = governance_chain(w->c.n.g, chain);
	const struct chain_rotation *r =
		c ? governance_rotation(w->c.n.g, chain, c->epoch + 1) : NULL;
	struct hash digest;

	if (!r)
		return;
	digest = r->signatures.digest;
	sign(w, place, chain, CHAIN_ROTATE, r->epoch, &digest);
}

static void sign_batch(struct world *w, uint64_t chain, uint32_t place)
{
	const struct chain_state *c = governance_chain(w->c.n.g, chain);
	enum chain_kind kind = below(w, 3) ? CHAIN_BATCH : CHAIN_CANCEL;
	const struct chain_batch *b;
	struct hash digest;
	uint64_t nonce;

	if (!c || c->next_nonce == 0)
		return;
	nonce = below(w, (uint32_t)c->next_nonce);
	b = governance_batch(w->c.n.g, chain, nonce);
	digest = kind == CHAIN_BATCH ? b->signatures.digest : b->cancel.digest;
	if (below(w, 2))
		(void)governance_batch_again(w->c.n.g, chain, nonce, &kind,
					     &digest);
	sign(w, place, chain, kind, nonce, &digest);
}

static void report(struct world *w, uint64_t chain, uint32_t who)
{
	const struct chain_state *c = governance_chain(w->c.n.g, chain);
	bool batch = below(w, 2);
	struct payload p;

	if (!c)
		return;
	p = chain_seen(chain, batch ? SEEN_BATCH : SEEN_DEPOSIT,
		       batch ? c->settled : c->next_deposit);
	if (batch)
		p.chain_report.outcome =
			below(w, 3) ? CHAIN_EXECUTED : CHAIN_CANCELLED;
	send(w, who, &p);
}

/* The proposal is eventually decided, because time advances in days. */
static void propose_call(struct world *w, uint64_t chain)
{
	const struct action call = call_on(chain);
	struct test_gov *n = &w->c.n;

	if (below(w, 2))
		(void)!chain_propose(&w->c, TYPE_TECHNICAL, &call, 1, NULL);
	for (uint32_t i = 1; i <= governance_proposal_count(n->g); i++)
		for (uint32_t who = ALICE; who <= DAVE; who++)
			if (gov_see(n, i)->state == STATE_VOTING)
				(void)!gov_vote(n, who, i, CHOICE_FOR);
}

static void use_chain(struct world *w)
{
	uint64_t chain = below(w, 2) ? CHAIN_MAIN : CHAIN_OTHER;

	if (!governance_main_chain(w->c.n.g))
		return;
	if (below(w, 4) == 0)
		propose_call(w, chain);
	for (uint32_t i = 0; i < 4; i++) {
		sign_turn(w, chain, below(w, KEYS));
		sign_batch(w, chain, below(w, KEYS));
		report(w, chain, below(w, KEYS));
	}
}

/* ---- Blocks ---- */

static void begin(struct world *w, uint64_t ms, uint32_t proposer, bool names)
{
	struct test_gov *n = &w->c.n;
	struct hash digest = {{(uint8_t)n->height, (uint8_t)(n->height >> 8)}};

	if (n->height % 3 == 0)
		governance_note_checkpoint(n->g, n->height, &digest, &digest);
	governance_note_block(n->g, governance_running_epoch(n->g) + w->seals,
			      proposer);
	w->seals = !w->seals && names && governance_next_validators(n->g) &&
		   n->time_ms + ms < governance_next_until_ms(n->g);
	if (w->seals)
		governance_note_seal(n->g);
	gov_sleep(n, ms);
}

static void end(struct world *w)
{
	const struct governance_event *events;
	size_t count;

	governance_settle(w->c.n.g);
	events = governance_events(w->c.n.g, &count);
	for (size_t i = 0; i < count; i++)
		w->lapsed += events[i].kind == EVENT_VALIDATORS &&
			     events[i].from == VALIDATORS_LAPSED;
	map_flush(&w->c.disk, w->c.n.g);
	if (w->restarts) {
		struct governance *read = map_load(&w->c.disk, w->c.n.g);

		governance_free(&w->c.n.g);
		w->c.n.g = read;
		governance_set_judge(read, &JUDGE);
	}
}

static void do_something(struct world *w)
{
	uint32_t who = below(w, KEYS), other = below(w, KEYS);
	uint32_t version = PROTOCOL_VALIDATOR_CHANGES + below(w, 4);

	switch (below(w, 10)) {
	case 0:
		weigh(w, who, below(w, 3) ? 1 + below(w, 4) : 0);
		break;
	case 1:
	case 2:
		declare(w, who, version, below(w, 4));
		break;
	case 3:
		send(w, who, &(struct payload){.kind = PAYLOAD_LEAVE});
		break;
	case 4:
		declare(w, who, version, 1);
		declare(w, other, version, 0);
		replace(w, who, other, below(w, 2));
		break;
	case 5:
		accuse(w, who);
		break;
	case 6:
		link_wallet(w, who, below(w, WALLETS - KEYS), false);
		break;
	case 7:
		if (below(w, 8) == 0)
			upgrade(w);
		break;
	default:
		use_chain(w);
	}
}

static void random_block(struct world *w)
{
	static const uint64_t naps[] = {4 * MINUTE, 11 * MINUTE, 4 * MS_DAY};
	uint64_t ms = below(w, 12) ? 10 : naps[below(w, 3)];
	uint32_t proposer = below(w, KEYS);

	begin(w, ms, proposer, below(w, 3) == 0);
	for (uint32_t i = below(w, 4); i > 0; i--)
		do_something(w);
	end(w);
}

static void world_init(struct world *w, const struct chance *chance,
		       bool chains, bool restarts)
{
	memset(w, 0, sizeof(*w));
	w->chance = *chance;
	w->restarts = restarts;
	if (chains) {
		chain_init_open(&w->c, NULL);
		chain_open_now(&w->c, CHAIN_OTHER);
	} else {
		chain_init(&w->c, NULL, FOUNDERS, (uint64_t[]){1, 1, 1, 1});
	}
	governance_set_protocol(w->c.n.g, PROTOCOL_VALIDATOR_CHANGES);
	governance_set_judge(w->c.n.g, &JUDGE);
	map_flush(&w->c.disk, w->c.n.g);
}

/* ---- Invariants ---- */

/* Every validator is online, supports the latest version and signs. */
static void quiet_block(struct world *w)
{
	const struct governance *g = w->c.n.g;
	uint32_t count =
		governance_validators(g, governance_running_epoch(g))->count;

	begin(w, MINUTE / 6, (uint32_t)(w->c.n.height % count), true);
	for (uint32_t i = 0; i < KEYS; i++) {
		link_wallet(w, i, WALLETS - KEYS + i, true);
		declare(w, i, UINT32_MAX, 0);
	}
	for (uint32_t i = 0; i < KEYS; i++) {
		sign_turn(w, CHAIN_MAIN, i);
		sign_turn(w, CHAIN_OTHER, i);
	}
	end(w);
}

static void what_is_decided_holds(struct world *w)
{
	const struct validator_plan *plan;
	const struct validator_set *now;
	const struct governance *g;

	for (uint32_t i = 0; i < 400; i++)
		quiet_block(w);
	g = w->c.n.g;
	plan = &governance_settings(g)->validators;
	now = governance_validators(g, governance_running_epoch(g));
	assert_null(governance_validators(g, governance_running_epoch(g) + 1));
	assert_int_equal(governance_validators_wait(g), WAIT_NONE);
	assert_int_equal(now->count, plan->count);
	for (uint32_t i = 0; i < plan->count; i++)
		assert_true(public_key_equal(&now->list[i].key,
					     &plan->list[i].key) &&
			    now->list[i].weight == plan->list[i].weight);
	assert_true(governance_settings(g)->upgrade.height != UPGRADE_WAITS);
}

static void run(bool chains, uint32_t worlds, uint32_t blocks)
{
	struct chance chance;
	uint32_t epochs = 0, lapsed = 0;

	chance_init(&chance, 7);
	for (uint32_t i = 0; i < worlds; i++) {
		const struct chance own = {chance_next(&chance)};
		struct world once, always;

		world_init(&once, &own, chains, false);
		world_init(&always, &own, chains, true);
		for (uint32_t k = 0; k < blocks; k++) {
			random_block(&once);
			random_block(&always);
			map_assert_equal(&once.c.disk, &always.c.disk);
		}
		what_is_decided_holds(&once);
		epochs += governance_running_epoch(once.c.n.g);
		lapsed += once.lapsed;
		chain_fini(&once.c);
		chain_fini(&always.c);
	}
	print_message("%u epochs, %u sets lapsed\n", epochs, lapsed);
	assert_true(epochs > worlds);
	assert_true(chains || lapsed > 0);
}

static void decisions_eventually_take_effect(void **state)
{
	(void)state;
	run(false, 40, 200);
}

static void gateways_eventually_follow_the_validator_set(void **state)
{
	(void)state;
	run(true, 10, 400);
}

TEST_SUITE(test_governance_transitions)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(decisions_eventually_take_effect),
		cmocka_unit_test(gateways_eventually_follow_the_validator_set),
	};
	int failed;

	if (crypto_init() != ERR_OK)
		return 1;
	for (uint32_t i = 0; i < WALLETS; i++)
		wallets[i] = test_evm_key((uint8_t)(i + 1));
	for (uint8_t i = 0; i < 3; i++)
		owners[i] = secret_key_from_seed(
			(const uint8_t[SEED_BYTES]){(uint8_t)(i + 1)});
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	for (uint32_t i = 0; i < WALLETS; i++)
		evm_key_free(&wallets[i]);
	for (uint32_t i = 0; i < 3; i++)
		secret_key_free(&owners[i]);
	return failed;
}
