/* Encryption of the ballots of hidden votes on the voter's device.
 *
 * The proposal's id covers its mode. Its key comes from a proven response of
 * proposal.get, or from a ballot form. Functions print their errors and return
 * the exit code; after an error, no ballot may be signed. */
#ifndef BCAI_CLI_SIGNING_SEALING_H
#define BCAI_CLI_SIGNING_SEALING_H

#include "cli/signing/verified_proposal.h"

#define OPTION_ONLY                                                            \
	{                                                                      \
		"only", "MEMBER", false,                                       \
			"As a proxy in a secret vote, cast only this "         \
			"member's ballot; repeat the value of --as for your "  \
			"own (default: all)"                                   \
	}

struct sealed_ballot;

/* Zeros initially. */
struct sealing {
	struct sealed_ballot *ballots; /* Owned. */
	json_t *voters;		       /* Owned; as in struct cli. */
};

/* If the vote is hidden, note who could read the ballot, and remember to
 * encrypt it. In a secret vote, add a copy for each member that the signer
 * represents. `ballot` must remain valid. */
int sealing_add(struct sealing *s, struct cli *cli,
		const struct verified_proposal *proposal,
		struct ballot *ballot);
/* Encrypt those ballots in place; they then borrow from `s`. The duration does
 * not depend on the choices. */
int sealing_encrypt(struct sealing *s, struct cli *cli);
/* Send the vote with the members' ballots, in as many transactions as needed,
 * and show the result of the last. */
int sealing_send(const struct sealing *s, struct cli *cli,
		 const struct payload_vote *own);
void sealing_fini(struct sealing *s);

/* All rows of proxy.list, which the caller owns. */
int sealing_fetch_members(struct cli *cli, json_t **rows, uint32_t number,
			  const struct public_key *proxy);

/* Fail unless the proposal is a public vote, and is not a draft, which could
 * still become hidden. With --node, this needs a proof: a node would refuse a
 * plain ballot in a hidden vote, but only after reading it. */
int sealing_require_public(struct cli *cli, uint32_t number);
/* The same for each plain ballot of a signed transaction. A hidden ballot fails
 * if its vote has ended. */
int sealing_check_signed(struct cli *cli, const struct hash *genesis,
			 struct bytes raw);

#endif
