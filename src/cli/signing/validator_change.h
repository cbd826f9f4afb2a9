/* Human-readable output of the effect of a proposal on the validator set.
 *
 * `outlook` is the "validators" field of a proposal.preview result, shown to a
 * user who is about to sign. Nothing is printed for NULL or JSON null. */
#ifndef BCAI_CLI_SIGNING_VALIDATOR_CHANGE_H
#define BCAI_CLI_SIGNING_VALIDATOR_CHANGE_H

#include "cli/core/cli.h"

#include <stdio.h>

struct action_list;

void validator_change_show(FILE *out, const json_t *outlook);
/* Whether the preview of these actions can report a share of the weight. */
bool actions_may_shift_weight(const struct action_list *actions);
/* Warn if one validator would reach one or two thirds of the weight. `preview`
 * is the entire result of proposal.preview, or NULL. */
void validator_change_warn_of_weight(FILE *out, const json_t *preview);
/* Print the local node's missing links if the change takes weight from a
 * validator, because such a change can wait for them. */
void validator_change_warn_of_links(struct cli *cli, const json_t *outlook);
/* Whether the change reduces the number of validator failures that the network
 * tolerates, even if only until all new validators have joined. */
bool validator_change_is_worse(const json_t *outlook);
/* Print the "validators" field of proposal.get for an executed proposal. */
void validator_change_show_result(FILE *out, const json_t *upshot);
/* Describe a "waits_for" value as a phrase that follows "waits for". */
const char *validator_change_wait_text(const char *wait);

#endif
