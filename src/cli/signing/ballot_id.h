/* Binding of a ballot to the proposal text that the voter read (SPEC members
 * 1.1).
 *
 * The proposal id is computed locally from the text that is displayed, never
 * taken from the node. If a node returns a different text, the network rejects
 * the ballot. */
#ifndef BCAI_CLI_SIGNING_BALLOT_ID_H
#define BCAI_CLI_SIGNING_BALLOT_ID_H

#include "cli/core/cli.h"

#include "cli/signing/sealing.h"
#include "governance/payload.h"
#include "governance/types.h"

/* Print each ballot's proposal and set the ballot's id, which must match --id
 * if that is given. Ballots on hidden votes are added to `sealing`. *protocol
 * is a lower bound on the network's protocol version, or 0 if unknown. Prints
 * any error and returns the exit code. */
int ballots_bind(struct cli *cli, uint32_t *protocol, struct ballot *ballots,
		 uint32_t count, struct sealing *sealing);

/* Build a vote payload that borrows `ballots`. A single hash replaces their ids
 * if there are at least eight ballots, each has an id, none is hidden, and
 * `protocol` allows it. */
struct payload_vote ballots_paper(struct ballot *ballots, uint32_t count,
				  uint32_t protocol);

/* If --id is given, verify that the transaction votes on exactly those
 * proposals. ERR_CHECK_FAILED, ERR_USAGE. */
enum err ballots_check_pins(struct cli *cli, const struct payload *payload,
			    struct err_text *text) MUST_USE;

#endif
