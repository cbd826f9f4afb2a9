/* The rules of a genesis in words, for founders to read before they agree. */
#ifndef BCAI_CLI_SETUP_RULES_TEXT_H
#define BCAI_CLI_SETUP_RULES_TEXT_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

#include <stdio.h>

/* An array of sentences on the rules and offices. It is empty for the genesis
 * of an earlier protocol version, whose rules differ. */
json_t *rules_in_words(const struct genesis *genesis);
/* Print that array under a heading, unless it is empty. */
void rules_print(FILE *out, const json_t *rules);

/* Whether the members vote in meetings to which meeting.quorum_bp applies. */
bool rules_have_meeting_quorum(const struct genesis *genesis);

#endif
