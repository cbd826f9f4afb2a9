/* The voting periods that `setup` offers, and a network's rules in words. */
#ifndef BCAI_CLI_SERVER_RULES_H
#define BCAI_CLI_SERVER_RULES_H

#include "cli/core/cli.h"

#include "ledger/genesis.h"

/* Apply the preset `association`, the periods for --votes, and --param. Without
 * --votes, ask on the terminal. ERR_USAGE, ERR_PARAMETER_BOUNDS. */
enum err rules_choose(struct cli *cli, struct genesis *genesis,
		      struct err_text *text) MUST_USE;

/* Check that --votes and --param, if given, agree with an existing genesis.
 * ERR_FILE_EXISTS names the first parameter that differs. */
enum err rules_compare(struct cli *cli, const struct genesis *existing,
		       struct err_text *text) MUST_USE;

/* Whether the members vote in meetings to which meeting.quorum_bp applies. */
bool rules_have_meeting_quorum(const struct genesis *genesis);

/* An array of sentences on the rules and offices of a network of `setup`. */
json_t *rules_in_words(const struct genesis *genesis);

/* For a command that founds a network: note the wait before an ordinary vote
 * opens, because only such a slow vote can shorten it afterwards. */
void rules_note_first_vote(const struct cli *cli,
			   const struct genesis *genesis);

#endif
