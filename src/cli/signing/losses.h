/* The refusal of a predicted loss, unless --accept-loss gives an upper limit
 * for each asset (doc/reference/evm.md). --yes has no effect on it. */
#ifndef BCAI_CLI_SIGNING_LOSSES_H
#define BCAI_CLI_SIGNING_LOSSES_H

#include "base/u256.h"
#include "cli/core/cli.h"
#include "crypto/evm.h"

#define OPTION_ACCEPT_LOSS                                                     \
	{                                                                      \
		"accept-loss", "AMOUNTS", true,                                \
			"Lose at most these amounts deliberately, as the "     \
			"refusal names them, such as 1.5coins,20tokens"        \
	}

#define LOSSES_MAX 32U

enum loss_kind {
	LOSS_COIN,
	LOSS_STAKE,   /* the vault's token, which has 18 decimals */
	LOSS_TOKEN,   /* any other token */
	LOSS_UNKNOWN, /* funds whose amount cannot be determined */
};

struct loss {
	enum loss_kind kind;
	struct evm_address token; /* of LOSS_TOKEN */
	struct u256 amount;	  /* in base units */
	struct err_text cause;
	const char *remedy; /* static: the step that avoids the loss */
};

/* One total for each asset. Initialise with zeros. */
struct losses {
	struct loss list[LOSSES_MAX];
	uint32_t count;
};

struct loss loss_of_stake(uint64_t micro_tokens);

/* Add to the asset's total, which keeps its first cause and remedy. */
void losses_add(struct losses *losses, struct loss loss, const char *cause,
		const char *remedy);

/* Fail with ERR_PREDICTED_LOSS if a total exceeds its limit. The command must
 * have OPTION_ACCEPT_LOSS. Returns the exit code. */
int losses_refuse(const struct cli *cli, const struct losses *losses);

#endif
