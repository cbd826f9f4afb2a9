/* A token network with four validators for unit tests. Every block is also
 * applied to a ledger that was reloaded from its records. */
#ifndef BCAI_TESTS_POWER_FIXTURE_H
#define BCAI_TESTS_POWER_FIXTURE_H

#include "governance/power/power.h"
#include "tests/generator/walk/twins.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define START_MS   UINT64_C(1800000000000)
#define SEATS	   4U
#define BASE	   (1000000 * TOKEN)
#define RICH	   (100000 * TOKEN)
#define VOTING_MS  (60 * MS_SECOND)
#define SPARE_NODE 4U /* has an account, but does not validate */
/* Keys 0 to 4 belong to nodes. Address i votes with VOTER + i at first. */
#define VOTER 100U

extern const struct power_token SAMPLE_TOKEN;

struct network {
	struct genesis genesis;
	struct twins twins;
	struct ledger_block block;
	uint64_t valid_ms; /* of transactions */
};

extern struct network *net;

/* Prepare the genesis, which a test can change before network_start. */
int network_plan(void **state);
/* Start the network and settle its first reading. */
void network_start(void);
/* Start it without a reading. */
void network_start_unread(void);
int network_free(void **state);

const struct governance *gov(void);
uint64_t *parameters(void);
uint64_t now_ms(void);
uint32_t newest_epoch(void);
struct public_key key_of(uint32_t index);
struct evm_address address_of(uint32_t index);
struct public_key account_key_of(uint32_t index);
const struct holder *holder_of(uint32_t index);
/* The attested power, or UINT64_MAX if the power is not attested. */
uint64_t power_of(uint32_t index, uint32_t reading);

void block_begin(uint64_t later_ms);
void block_end(void);
void pass_time(uint64_t later_ms);
/* Apply a transaction of that key in the current block, or in its own block. */
enum err apply_tx(uint32_t key, struct payload payload);
enum err send_tx(uint32_t key, struct payload payload);
enum err admit_tx(uint32_t key, struct payload payload, uint64_t clock_ms);
/* The text with which the mempool refuses the payload now. */
struct err_text refusal_of(uint32_t key, struct payload payload);

/* The data of a page is valid until the next page is made. */
struct payload reading_page(uint64_t base);
struct payload entries_page(uint32_t reading, const struct power_entry *entries,
			    uint32_t count);
struct payload probe_page(void);
struct payload confirmation(uint64_t page, uint8_t bits);
uint64_t last_page(void);
/* One block in which three validators send and confirm the page. */
void settle(struct payload page, uint8_t bits);

/* An entry with a grant for that key, issued now. */
struct power_entry granted(uint32_t address, uint64_t power, uint32_t key);
void attest(uint32_t reading, struct power_entry entry);
/* Attest the address in the newest reading, with the key VOTER + address. */
void join(uint32_t address, uint64_t power);
/* Begin the next governance epoch and settle its reading. */
void read_again(void);

struct payload motion(const struct action *action);
/* Submit a proposal by address 0, open its vote and return its number. */
uint32_t open_vote(struct payload payload);
struct payload ballot(uint32_t number, enum choice choice);

#endif
