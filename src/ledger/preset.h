/* Presets: sets of genesis parameters for a kind of organisation. */
#ifndef BCAI_LEDGER_PRESET_H
#define BCAI_LEDGER_PRESET_H

#include "ledger/genesis.h"

/* A network with at most this many staked accounts gets that quorum. */
#define PRESET_SMALL_ACCOUNTS 30U
#define PRESET_MAJORITY_BP    5001U

enum preset {
	PRESET_NONE, /* the default parameters */
	PRESET_MEMBERS,
	PRESET_TOKENS,
	PRESET_ASSOCIATION,
	PRESET_COUNT
};

/* The argument of --preset, or "none". */
const char *preset_name(enum preset preset);
/* Call this after genesis_params_fast and after the last account is added. */
void preset_apply(struct genesis *genesis, enum preset preset);
/* Apply the preset `association` and the periods of `setup --votes`. */
void preset_apply_setup(struct genesis *genesis, bool in_meetings);
/* Apply the rules that every new network gets, except a test network. Call this
 * after the preset, the token and the last account, and before the founders'
 * own parameters. */
void preset_apply_founding(struct genesis *genesis, enum preset preset);

#endif
