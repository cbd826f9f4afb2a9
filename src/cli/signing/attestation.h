/* Requests for the validators to attest a holder's voting power, on a network
 * with a token (SPEC token-power). Functions print their errors and return the
 * exit code. */
#ifndef BCAI_CLI_SIGNING_ATTESTATION_H
#define BCAI_CLI_SIGNING_ATTESTATION_H

#include "cli/core/cli.h"

#include "governance/power/form.h"

struct attestation {
	const struct secret_key *key; /* the voting key; borrowed */
	struct hash genesis;
	uint32_t proposal;	    /* 0: for the newest reading */
	struct evm_address address; /* only with a grant */
	/* Without its proof. Borrowed; NULL selects the key's stored grant. */
	const struct power_grant *grant;
};

/* Get the network's token and genesis hash. Fails if it has no token. */
int attestation_network(struct cli *cli, const struct power_token **token,
			struct hash *genesis);
#define OPTION_READING_OF                                                      \
	{                                                                      \
		"proposal", "NUMBER", false,                                   \
			"Use the reading of this proposal (default: the "      \
			"newest reading)",                                     \
			VALUE_SERIAL, 1, UINT32_MAX - 1                        \
	}
/* Parameters of power.holder that select the reading. */
json_t *attestation_params(uint32_t proposal);
/* Wait until the ledger has the grant and the power. *holder is then the result
 * of power.holder, which the caller frees. */
int attestation_obtain(struct cli *cli, const struct attestation *order,
		       json_t **holder);
/* Obtain the power that a transaction needs, if any. */
int attestation_prepare(struct cli *cli, const struct secret_key *key,
			const struct hash *genesis,
			const struct payload *payload);

/* Report that the signing key is the voting key of no holder. */
int attestation_fail_unlinked(struct cli *cli);
/* Fail if the network has a token. `subject` begins the message. */
int attestation_refuse(struct cli *cli, const char *subject);

#endif
