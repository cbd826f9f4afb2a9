/* The validators as the gateway knows them: addresses and weights. */
#ifndef BCAI_CLI_CHAIN_MEMBERS_H
#define BCAI_CLI_CHAIN_MEMBERS_H

#include "cli/core/cli.h"

#include "governance/bridge/mainchain.h"

struct members {
	uint32_t count;
	uint32_t missing; /* of these, have linked no address */
	struct chain_member list[LIMIT_VALIDATORS]; /* ascending */
};

/* Put one into its place. ERR_USAGE for a weight or an address of zero, one
 * that is there, and one too many. */
enum err members_add(struct members *m, const struct evm_address *address,
		     uint64_t weight, struct err_text *text) MUST_USE;
/* From a file of lines "address,weight". ERR_USAGE names the line. */
enum err members_read(struct members *m, const char *path,
		      struct err_text *text) MUST_USE;
/* From the node. ERR_NOT_READY until the state has fixed them. */
enum err members_ask(struct cli *cli, struct members *m,
		     struct err_text *text) MUST_USE;
/* The signers that the network has decided on for a gateway epoch. `chain` is a
 * row of chain.status. Returns ERR_NOT_FOUND if there are none. */
enum err members_ask_epoch(struct cli *cli, struct members *m,
			   const json_t *chain, uint64_t epoch,
			   struct err_text *text) MUST_USE;
/* With --node, warn that the node's signers have no state proof. Call this
 * before a transaction or a verdict relies on them. */
void members_warn_unproven(const struct cli *cli);
/* The same before a transaction that gives these signers control. If it
 * `sends`, a user at a terminal sees them and can decline, which returns
 * ERR_USAGE. */
enum err members_confirm_unproven(const struct cli *cli,
				  const struct members *m, bool sends,
				  struct err_text *text) MUST_USE;
/* Those of --members, else the node's. The error was told; the return is the
 * exit code. */
int members_take(struct cli *cli, struct members *m);

/* Whether the validator in a row of chain.members has linked an address that is
 * not its signer yet. If so, `text` describes the two addresses. A linked
 * address can wait for days, while the replaced key remains a signer. */
bool members_has_waiting_address(struct cli *cli, const json_t *row,
				 struct err_text *text);

/* The signers as [{address, weight}], and the lines that print such a list in
 * the format of members_read(). */
json_t *members_value(const struct members *m);
void members_show(const json_t *list);

#endif
