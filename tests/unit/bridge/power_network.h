/* Six bridges on one ledger, with a stepped clock and the mock chain: four
 * validators, an observer, and a second observer that reaches only the first.
 */
#ifndef BCAI_TESTS_BRIDGE_POWER_NETWORK_H
#define BCAI_TESTS_BRIDGE_POWER_NETWORK_H

#include "admin/power_request.h"
#include "bridge/bridge.h"
#include "governance/power/power.h"
#include "tests/unit/bridge/token_chain.h"
#include "tests/unit/support/ledger_fixture.h"

enum { VALIDATORS = MOCK_ENDPOINTS, OBSERVER = VALIDATORS, REMOTE, NODES };

enum conduct {
	HONEST,
	SILENT,	     /* it ignores requests */
	CLAIMS_WORK, /* it accepts every request, and drops it */
	CLAIMS_ZERO, /* it reports no power for every request */
};

#define SUBMISSIONS_MAX 256U

struct submission {
	struct payload payload;
	uint8_t *data; /* Owned. */
	bool is_decided;
	enum err result;
};

struct test_node {
	struct public_key key;
	struct config_set *config;
	struct mainchain *bridge;
	uint64_t wake_ms, nonce;
	enum conduct conduct;
	bool is_behind, is_cut_off;
	struct submission submissions[SUBMISSIONS_MAX];
	size_t submission_count;
};

struct power_network {
	struct world *world;
	struct power_token token;
	const char *chain_settings; /* appended to each entry of main_chain */
	struct test_node nodes[NODES];
	uint64_t now_ms;
	unsigned entries; /* in all pages so far */
};

extern struct power_network net;

/* Set-up and tear-down for cmocka. The genesis and the chain can be changed
 * between network_plan() and network_start(). */
int network_plan(void **state);
int network_end(void **state);
void network_start(void);
/* Restart a node's bridge, which loses all that is not in the ledger. */
void network_restart(unsigned node, bool has_chain);
void network_run(uint64_t span_ms);
const struct governance *gov(void);
/* Apply a transaction of the key in its own block. */
enum err network_apply(const struct public_key *key, uint64_t nonce,
		       struct payload payload);

#endif
