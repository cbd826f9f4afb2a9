/* Trusted checkpoints for `join`, taken from its options and the
 * configuration. */
#ifndef BCAI_CLI_SETUP_JOIN_TRUST_H
#define BCAI_CLI_SETUP_JOIN_TRUST_H

#include "cli/core/cli.h"
#include "statesync/join.h"

/* The main chain against which a join is verified. Start with zeros. */
struct join_chain {
	struct anchor_log log; /* the caller frees it */
	uint64_t id;
	const char *endpoint; /* of --anchor, or NULL */
};

/* Add the checkpoint of --trust, and the newest anchor of the gateway given by
 * --anchor or, without that option, of the main chain in `config`.
 * Read all anchors of that gateway into `chain`, which the order borrows.
 * Without --trust, add the network file's checkpoint `published`, unless its
 * height is 0.
 *
 * Returns ERR_USAGE, ERR_NOT_PROVEN if the gateway of --anchor has no anchor,
 * or an error of join_ask_anchor. */
enum err join_take_trust_anchors(struct join_order *order,
				 struct join_chain *chain, struct cli *cli,
				 const struct config *config,
				 const struct join_witness *published,
				 struct err_text *text) MUST_USE;

/* Add the endpoint of --anchor to config.yaml, unless the file has that chain,
 * so that the node repeats the comparison. */
enum err join_keep_endpoint(const struct join_chain *chain,
			    const struct cli *cli,
			    struct err_text *text) MUST_USE;

#endif
