#include "tests/unit/support/mainchain_fixture.h"

#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

struct evm_key *test_evm_key(uint8_t number)
{
	uint8_t secret[EVM_SECRET_BYTES] = {0};
	struct evm_key *key;

	secret[31] = number;
	key = evm_key_from_secret(secret);
	assert_non_null(key);
	return key;
}

struct evm_address test_address(uint8_t fill)
{
	struct evm_address a;

	memset(&a, fill, sizeof(a));
	return a;
}

struct chain_contracts test_contracts(uint8_t fill)
{
	return (struct chain_contracts){
		.gateway = test_address(fill),
		.treasury = test_address((uint8_t)(fill + 1)),
		.vault = test_address((uint8_t)(fill + 2)),
		.parameters = test_address((uint8_t)(fill + 3)),
		.token = test_address((uint8_t)(fill + 4)),
	};
}

void chain_init(struct test_chain *c, const struct governance_params *params,
		uint32_t seats, const uint64_t *weights)
{
	memset(c, 0, sizeof(*c));
	gov_init(&c->n, params);
	gov_account(&c->n, 50000, 0);
	gov_account(&c->n, 20000, 85);
	gov_account(&c->n, 4999, 0);
	gov_account(&c->n, 0, 1);
	gov_account(&c->n, 0, 0);
	c->seats = seats;
	for (uint32_t i = 0; i < seats; i++) {
		struct public_key key;

		test_key(&key, 1000 + i);
		assert_int_equal(governance_add_validator(c->n.g, &key,
							  weights[i], NULL),
				 ERR_OK);
		c->keys[i] = test_evm_key((uint8_t)(i + 1));
	}
}

void chain_fini(struct test_chain *c)
{
	for (uint32_t i = 0; i < c->seats; i++)
		evm_key_free(&c->keys[i]);
	map_fini(&c->disk);
	gov_fini(&c->n);
}

void chain_restart(struct test_chain *c)
{
	struct governance *g;

	map_flush(&c->disk, c->n.g);
	g = map_load(&c->disk, c->n.g);
	governance_free(&c->n.g);
	c->n.g = g;
}

static void end_block(struct test_chain *c)
{
	if (!c->blocks)
		return;
	if (c->restarts)
		chain_restart(c);
	else
		map_flush(&c->disk, c->n.g);
	gov_sleep(&c->n, 1);
}

static enum err apply(struct test_chain *c, uint32_t account,
		      const struct payload *payload, uint32_t *number)
{
	enum err err = gov_apply(&c->n, account, payload, number);

	end_block(c);
	return err;
}

enum err chain_link(struct test_chain *c, uint32_t account,
		    const struct evm_key *key)
{
	char text[CHAIN_LINK_TEXT_BYTES];
	size_t size = chain_link_text(
		text, &test_genesis, &governance_account(c->n.g, account)->key);
	struct payload p = {.kind = PAYLOAD_LINK,
			    .link = {.address = *evm_key_address(key)}};
	struct hash digest;

	evm_personal_digest(&digest, text, size);
	evm_sign(&p.link.signature, key, &digest);
	return apply(c, account, &p, NULL);
}

void chain_link_all(struct test_chain *c)
{
	for (uint32_t i = 0; i < c->seats; i++)
		assert_int_equal(chain_link(c, VALIDATOR + i, c->keys[i]),
				 ERR_OK);
}

enum err chain_word(struct test_chain *c, uint32_t seat, uint64_t chain,
		    const struct chain_contracts *contracts)
{
	const struct payload p = {
		.kind = PAYLOAD_CHAIN_WORD,
		.chain_word = {.chain = chain, .contracts = *contracts}};

	return apply(c, VALIDATOR + seat, &p, NULL);
}

void chain_open_now(struct test_chain *c, uint64_t chain)
{
	const struct chain_contracts contracts = test_contracts(0x10);

	for (uint32_t i = 0;
	     i < c->seats && !(governance_chain(c->n.g, chain) &&
			       governance_chain(c->n.g, chain)->open);
	     i++)
		assert_int_equal(chain_word(c, i, chain, &contracts), ERR_OK);
	assert_true(governance_chain(c->n.g, chain)->open);
}

void chain_init_open(struct test_chain *c,
		     const struct governance_params *params)
{
	static const uint64_t weights[] = {1, 1, 1, 1};

	chain_init(c, params, 4, weights);
	chain_link_all(c);
	chain_open_now(c, CHAIN_MAIN);
}

/* ---- Signing and reporting ---- */

struct hash chain_digest(const struct test_chain *c, uint64_t chain,
			 enum chain_kind kind, uint64_t number)
{
	const struct chain_batch *b = governance_batch(c->n.g, chain, number);

	if (kind == CHAIN_ANCHOR)
		return governance_anchor(c->n.g, number)->signatures.digest;
	assert_non_null(b);
	return kind == CHAIN_BATCH ? b->signatures.digest : b->cancel.digest;
}

enum err chain_sign_as(struct test_chain *c, uint32_t seat, uint64_t chain,
		       enum chain_kind kind, uint64_t number,
		       const struct hash *digest)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN,
			    .chain_sign = {.chain = chain,
					   .kind = kind,
					   .number = number,
					   .digest = *digest}};

	evm_sign(&p.chain_sign.signature, c->keys[seat], digest);
	return apply(c, VALIDATOR + seat, &p, NULL);
}

enum err chain_sign(struct test_chain *c, uint32_t seat, uint64_t chain,
		    enum chain_kind kind, uint64_t number)
{
	const struct hash digest = chain_digest(c, chain, kind, number);

	return chain_sign_as(c, seat, chain, kind, number, &digest);
}

struct payload chain_seen(uint64_t chain, enum chain_seen kind, uint64_t number)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
			    .chain_report = {.chain = chain,
					     .kind = kind,
					     .number = number,
					     .block = 100 + number}};

	memset(&p.chain_report.tx, 0x77, sizeof(p.chain_report.tx));
	p.chain_report.address = test_address(0x66);
	if (kind == SEEN_BATCH)
		p.chain_report.outcome = CHAIN_EXECUTED;
	if (kind == SEEN_DEPOSIT)
		p.chain_report.amount = 1;
	else
		p.chain_report.fee.b[31] = 9;
	return p;
}

enum err chain_report(struct test_chain *c, uint32_t seat,
		      const struct payload *report)
{
	return apply(c, VALIDATOR + seat, report, NULL);
}

void chain_settle(struct test_chain *c, uint64_t chain, uint64_t nonce,
		  enum chain_outcome outcome)
{
	struct payload p = chain_seen(chain, SEEN_BATCH, nonce);

	p.chain_report.outcome = outcome;
	if (outcome == CHAIN_FAILED)
		p.chain_report.reason = text_of("no");
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_report(c, i, &p), ERR_OK);
	assert_int_equal(
		governance_batch(c->n.g, chain, nonce)->settled.outcome,
		outcome);
}

void chain_deposit_of(struct test_chain *c, uint32_t account, uint64_t amount)
{
	struct payload p =
		chain_seen(CHAIN_MAIN, SEEN_DEPOSIT,
			   governance_main_chain(c->n.g)->next_deposit);

	if (account != NO_ACCOUNT)
		test_key(&p.chain_report.account, account);
	p.chain_report.amount = amount;
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_report(c, i, &p), ERR_OK);
}

/* ---- Proposals ---- */

struct action call_on(uint64_t chain)
{
	return (struct action){.kind = ACTION_CALL,
			       .call = {.chain = chain,
					.target = test_address(0x99),
					.data = text_of("selector and more"),
					.gas = 50000}};
}

struct action pay_on(uint64_t chain, uint8_t amount)
{
	return (struct action){.kind = ACTION_TRANSFER,
			       .transfer = {.chain = chain,
					    .to = test_address(0x98),
					    .amount = {{[31] = amount}}}};
}

enum err chain_propose(struct test_chain *c, uint32_t type,
		       const struct action *actions, uint32_t count,
		       uint32_t *number)
{
	const struct payload p = {.kind = PAYLOAD_SUBMIT,
				  .submit = {.type = type,
					     .title = text_of("On the chain"),
					     .actions = {actions, count}}};

	return apply(c, ALICE, &p, number);
}

uint32_t chain_decide(struct test_chain *c, uint32_t type,
		      const struct action *actions, uint32_t count)
{
	uint32_t number = 0;

	assert_int_equal(chain_propose(c, type, actions, count, &number),
			 ERR_OK);
	if (gov_see(&c->n, number)->state != STATE_VOTING)
		gov_finish(&c->n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		assert_int_equal(gov_vote(&c->n, i, number, CHOICE_FOR),
				 ERR_OK);
	gov_finish(&c->n, number);
	assert_int_equal(gov_see(&c->n, number)->state, STATE_QUEUED);
	if (gov_see(&c->n, number)->rules.timelock_ms > 0)
		gov_finish(&c->n, number);
	end_block(c);
	return number;
}

/* ---- Validators that change ---- */

void chain_next_block(struct test_chain *c, bool turns, uint64_t ms)
{
	governance_settle(c->n.g);
	chain_restart(c);
	governance_note_block(
		c->n.g, governance_running_epoch(c->n.g) + (turns ? 1 : 0), 0);
	gov_sleep(&c->n, ms);
}

void chain_weigh(struct test_chain *c, uint32_t seat, uint64_t weight)
{
	struct action action = {.kind = ACTION_VALIDATORS,
				.validators = {.weight = weight}};
	const struct action_list one = {&action, 1};
	const struct execution x = {
		.type = TYPE_CONSTITUTIONAL,
		.height = c->n.height,
		.time_ms = c->n.time_ms,
	};

	test_key(&action.validators.key, 1000 + seat);
	assert_int_equal(execute_actions(c->n.g, &x, &one, &c->n.text), ERR_OK);
}

enum err chain_sign_turn(struct test_chain *c, uint32_t seat, uint64_t chain,
			 uint64_t epoch)
{
	const struct chain_rotation *r =
		governance_rotation(c->n.g, chain, epoch);
	const struct hash digest = r->signatures.digest;

	return chain_sign_as(c, seat, chain, CHAIN_ROTATE, epoch, &digest);
}

void chain_turn(struct test_chain *c, uint64_t epoch)
{
	chain_next_block(c, false, 10);
	for (uint32_t i = 0; i < 3; i++) {
		assert_null(governance_next_validators(c->n.g));
		assert_int_equal(chain_sign_turn(c, i, CHAIN_MAIN, epoch),
				 ERR_OK);
		chain_next_block(c, false, 10);
	}
	assert_non_null(governance_next_validators(c->n.g));
	chain_next_block(c, true, 10);
	assert_int_equal(governance_main_chain(c->n.g)->epoch, epoch);
}

/* ---- The latest protocol version ---- */

void chain_upgrade(struct test_chain *c)
{
	chain_upgrade_to(c, PROTOCOL_VERSION);
}

void chain_upgrade_to(struct test_chain *c, uint32_t protocol)
{
	governance_set_protocol(c->n.g, protocol);
	governance_note_block(c->n.g, governance_running_epoch(c->n.g), 0);
	gov_sleep(&c->n, 10);
	c->blocks = c->restarts = true;
	end_block(c);
}

enum err chain_execute(struct test_chain *c, struct action action)
{
	const struct action_list one = {&action, 1};
	const struct execution x = {
		.type = TYPE_CONSTITUTIONAL,
		.height = c->n.height,
		.time_ms = c->n.time_ms,
	};
	const enum err err = execute_actions(c->n.g, &x, &one, &c->n.text);

	end_block(c);
	return err;
}

enum err chain_withdraw(struct test_chain *c, uint32_t account, uint64_t amount)
{
	const struct payload p = {
		.kind = PAYLOAD_WITHDRAW,
		.withdraw = {.to = test_address(0x55), .amount = amount}};

	return apply(c, account, &p, NULL);
}

void chain_certify(struct test_chain *c, enum chain_kind kind, uint64_t nonce)
{
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(c, i, CHAIN_MAIN, kind, nonce),
				 ERR_OK);
}

enum err chain_sign_lost(struct test_chain *c, uint32_t seat, uint64_t nonce)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN,
			    .chain_sign = {.chain = CHAIN_MAIN,
					   .kind = CHAIN_CANCEL,
					   .number = nonce,
					   .lost = true}};
	const uint64_t epoch = governance_main_chain(c->n.g)->epoch;
	struct hash domain;

	governance_chain_domain(c->n.g, &domain, CHAIN_MAIN, epoch);
	chain_cancel_digest(&p.chain_sign.digest, &domain, epoch, nonce);
	evm_sign(&p.chain_sign.signature, c->keys[seat], &p.chain_sign.digest);
	return apply(c, VALIDATOR + seat, &p, NULL);
}

void chain_agree(struct test_chain *c, const struct payload *report)
{
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_report(c, i, report), ERR_OK);
}

void chain_propose_blocks(struct test_chain *c, uint32_t validators)
{
	for (uint32_t i = 0; i < validators; i++) {
		governance_settle(c->n.g);
		chain_restart(c);
		governance_note_block(c->n.g, governance_running_epoch(c->n.g),
				      i);
		gov_sleep(&c->n, 10);
	}
	governance_settle(c->n.g);
}
