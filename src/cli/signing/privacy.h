/* The privacy mode of a proposal: its option, and the text about its trustees.
 * `o` is a result of proposal.get or tally.get. */
#ifndef BCAI_CLI_SIGNING_PRIVACY_H
#define BCAI_CLI_SIGNING_PRIVACY_H

#include "cli/core/cli.h"
#include "governance/payload.h"

#define OPTION_PRIVACY(fallback)                                               \
	{                                                                      \
		"privacy", "MODE", false,                                      \
			"Use public ballots, or sealed ballots, whose "        \
			"choices are encrypted until voting ends "             \
			"(default: " fallback ")"                              \
	}

/* PRIVACY_PUBLIC if `o` has no known mode. */
uint32_t privacy_of(const json_t *o);
/* Without --privacy, *privacy is unchanged. */
MUST_USE enum err privacy_read_option(struct cli *cli, uint32_t *privacy,
				      struct err_text *text);
/* Without --privacy, seal a vote that the network does not permit in public.
 * Warn if nominations could cancel a sealed election. */
void privacy_complete(struct cli *cli, struct payload_submit *s);

/* Print the mode, key, trustees and progress of a hidden vote. */
void privacy_show(const json_t *o);
/* Note who could read a ballot on that proposal. */
void privacy_note_readers(const struct cli *cli, uint32_t number,
			  const json_t *o);

#endif
