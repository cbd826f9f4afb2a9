/* A network whose validators have addresses on EVM chains, and sign and report
 * in one line. */
#ifndef BCAI_TESTS_MAINCHAIN_FIXTURE_H
#define BCAI_TESTS_MAINCHAIN_FIXTURE_H

#include "tests/unit/support/governance_fixture.h"

#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#define CHAIN_MAIN  31337u
#define CHAIN_OTHER 4242u
/* Behind the five of the fixture. */
#define VALIDATOR 5u
#define SEATS_MAX 8u

struct test_chain {
	struct test_gov n;
	struct evm_key *keys[SEATS_MAX];
	uint32_t seats;
	struct map disk; /* everything flushed so far */
	bool blocks;	 /* each transaction ends its block */
	bool restarts;	 /* and a restart follows */
};

struct evm_key *test_evm_key(uint8_t number);
struct evm_address test_address(uint8_t fill);
/* Those that the validators agree on. */
struct chain_contracts test_contracts(uint8_t fill);

/* Validators of these weights, nothing linked; `params` as of gov_init. */
void chain_init(struct test_chain *c, const struct governance_params *params,
		uint32_t seats, const uint64_t *weights);
/* Four of weight 1, all linked, the main chain open. */
void chain_init_open(struct test_chain *c,
		     const struct governance_params *params);
void chain_fini(struct test_chain *c);

enum err chain_link(struct test_chain *c, uint32_t account,
		    const struct evm_key *key);
void chain_link_all(struct test_chain *c);
enum err chain_word(struct test_chain *c, uint32_t seat, uint64_t chain,
		    const struct chain_contracts *contracts);
/* Every validator says the same. */
void chain_open_now(struct test_chain *c, uint64_t chain);

/* What the state has to be signed. */
struct hash chain_digest(const struct test_chain *c, uint64_t chain,
			 enum chain_kind kind, uint64_t number);
enum err chain_sign_as(struct test_chain *c, uint32_t seat, uint64_t chain,
		       enum chain_kind kind, uint64_t number,
		       const struct hash *digest);
enum err chain_sign(struct test_chain *c, uint32_t seat, uint64_t chain,
		    enum chain_kind kind, uint64_t number);

/* Of the kind, with what must be there. */
struct payload chain_seen(uint64_t chain, enum chain_seen kind,
			  uint64_t number);
enum err chain_report(struct test_chain *c, uint32_t seat,
		      const struct payload *report);
/* The first three seats report the batch. */
void chain_settle(struct test_chain *c, uint64_t chain, uint64_t nonce,
		  enum chain_outcome outcome);
/* The first three report the next deposit. */
void chain_deposit_of(struct test_chain *c, uint32_t account, uint64_t amount);

struct action call_on(uint64_t chain);
struct action pay_on(uint64_t chain, uint8_t amount);
enum err chain_propose(struct test_chain *c, uint32_t type,
		       const struct action *actions, uint32_t count,
		       uint32_t *number);
/* Proposed, voted on, past its timelock: on its chain. */
uint32_t chain_decide(struct test_chain *c, uint32_t type,
		      const struct action *actions, uint32_t count);
/* Go on with what the records alone say. */
void chain_restart(struct test_chain *c);

/* The block ends, and what goes on knows the records alone. */
void chain_next_block(struct test_chain *c, bool turns, uint64_t ms);
/* As if a proposal had decided it. */
void chain_weigh(struct test_chain *c, uint32_t seat, uint64_t weight);
enum err chain_sign_turn(struct test_chain *c, uint32_t seat, uint64_t chain,
			 uint64_t epoch);
/* The first three sign the main chain's rotation, and its epoch begins. */
void chain_turn(struct test_chain *c, uint64_t epoch);

/* ---- The latest protocol version ---- */

/* Switch to that version. From then on, the state is reloaded from its records
 * after every transaction. */
void chain_upgrade(struct test_chain *c);
void chain_upgrade_to(struct test_chain *c, uint32_t protocol);
/* Execute an action as if a constitutional proposal had decided it. */
enum err chain_execute(struct test_chain *c, struct action action);
enum err chain_withdraw(struct test_chain *c, uint32_t account,
			uint64_t amount);
/* The first three validators sign the message. */
void chain_certify(struct test_chain *c, enum chain_kind kind, uint64_t nonce);
/* Sign the cancellation of a chain batch as one that the chain has lost. */
enum err chain_sign_lost(struct test_chain *c, uint32_t seat, uint64_t nonce);
/* The first three validators send the report. */
void chain_agree(struct test_chain *c, const struct payload *report);
/* The first validators propose one block each. */
void chain_propose_blocks(struct test_chain *c, uint32_t validators);

#endif
