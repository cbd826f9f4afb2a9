/* The verdict of a verifying command whose checks have found no contradiction:
 * proven, or not proven. SPEC proofs 6.15. */
#ifndef BCAI_CLI_CORE_VERDICT_H
#define BCAI_CLI_CORE_VERDICT_H

#include "cli/core/cli.h"

#define OPTION_TRUST_VALIDATORS                                                \
	{                                                                      \
		"trust-validators", NULL, false,                               \
			"Accept the validators' certificate alone, and exit "  \
			"with 0 although further evidence is missing"          \
	}
#define OPTION_REQUIRE_SIGNATURES                                              \
	{                                                                      \
		"require-signatures", NULL, false,                             \
			"Exit with 6 unless everything is proven (default); "  \
			"overrides --trust-validators"                         \
	}

/* A claim that lacks evidence. All zeros if there is no such claim. */
struct proof_gap {
	/* The cause, with the step that completes the proof as its hint. */
	struct err_text why;
	bool is_certified; /* so that --trust-validators accepts the claim */
};

/* Sets *gap to a claim that the validators have certified. Returns true. */
bool gap_certified(struct proof_gap *gap, const char *remedy,
		   const char *format, ...)
	__attribute__((format(printf, 3, 4)));

bool verdict_trusts_validators(const struct cli *cli);
/* Whether there is a gap that the user has not accepted. Then sets *error. */
bool verdict_refuses(const struct cli *cli, const struct proof_gap *gap,
		     struct admin_error *error);
/* Like cli_emit, followed by the error, which JSON output has as a field. */
int verdict_emit_error(struct cli *cli, json_t *report,
		       void (*table)(struct cli *cli, const json_t *report),
		       const struct admin_error *error);

/* Like cli_emit, and adds the field `proven` to `report`. A gap that the user
 * has not accepted gives the error not_proven after the report. JSON output
 * remains one document, with that error in the field `error`. */
int verdict_emit(struct cli *cli, json_t *report,
		 void (*table)(struct cli *cli, const json_t *report),
		 const struct proof_gap *gap);

#endif
