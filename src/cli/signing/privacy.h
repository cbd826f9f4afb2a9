/* The privacy mode of a proposal: its option, and the text about its trustees.
 * `o` is a result of proposal.get or tally.get. */
#ifndef BCAI_CLI_SIGNING_PRIVACY_H
#define BCAI_CLI_SIGNING_PRIVACY_H

#include "cli/core/cli.h"
#include "governance/proposals/proposal.h"

#define OPTION_PRIVACY(fallback)                                               \
	{                                                                      \
		"privacy", "MODE", false,                                      \
			"Use public ballots, sealed ballots (encrypted until " \
			"voting ends), or secret ballots (published without "  \
			"their voters) "                                       \
			"(default: " fallback ")"                              \
	}

/* PRIVACY_PUBLIC if `o` has no known mode. */
uint32_t privacy_of(const json_t *o);
/* Without --privacy, *privacy is unchanged. */
MUST_USE enum err privacy_read_option(struct cli *cli, uint32_t *privacy,
				      struct err_text *text);
/* Unless `is_chosen`, choose the network's default mode. Refuse an election
 * that does not fit it. Prints any error and returns the exit code. */
int privacy_complete(struct cli *cli, struct payload_submit *s, bool is_chosen);
/* Read a value of --privacy. Fails with ERR_USAGE. */
MUST_USE enum err privacy_parse(uint32_t *privacy, const char *given,
				struct err_text *text);

/* Print the mode, key, trustees and progress of a hidden vote. */
void privacy_show(const json_t *o);
/* Note who could read a ballot on that proposal. */
void privacy_note_readers(const struct cli *cli, const struct proposal *p,
			  const json_t *o);

#endif
