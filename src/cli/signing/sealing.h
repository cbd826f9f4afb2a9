/* Encryption of the ballots of hidden votes on the voter's device.
 *
 * The proposal's id covers its mode. Its key comes from a proven response of
 * proposal.get, or from a ballot form. Functions print their errors and return
 * the exit code; after an error, no ballot may be signed. */
#ifndef BCAI_CLI_SIGNING_SEALING_H
#define BCAI_CLI_SIGNING_SEALING_H

#include "cli/signing/verified_proposal.h"

struct sealed_ballot;

/* Zeros initially. */
struct sealing {
	struct sealed_ballot *ballots; /* Owned. */
};

/* If the vote is hidden, note who could read the ballot, and remember to
 * encrypt it. `ballot` must remain valid. */
int sealing_add(struct sealing *s, struct cli *cli,
		const struct verified_proposal *proposal,
		struct ballot *ballot);
/* Encrypt those ballots in place; they then borrow from `s`. The duration does
 * not depend on the choices. */
int sealing_encrypt(struct sealing *s, struct cli *cli);
void sealing_fini(struct sealing *s);

/* Fail if a signed transaction has a plain ballot for a vote that the node
 * reports as hidden. The node would refuse it, but only after reading it. */
int sealing_check_signed(struct cli *cli, const struct hash *genesis,
			 struct bytes raw);

#endif
