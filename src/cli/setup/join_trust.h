/* The second witnesses of `join`, from its options and the configuration. */
#ifndef BCAI_CLI_SETUP_JOIN_TRUST_H
#define BCAI_CLI_SETUP_JOIN_TRUST_H

#include "cli/core/cli.h"
#include "statesync/join.h"

/* --trust, and the anchor of --anchor, or else of the main chain of `config`.
 * ERR_USAGE; ERR_CHECK_FAILED when the gateway of --anchor has none; those of
 * join_ask_anchor. */
enum err join_take_trust_anchors(struct join_order *order, struct cli *cli,
				 const struct config *config,
				 struct err_text *text) MUST_USE;

#endif
