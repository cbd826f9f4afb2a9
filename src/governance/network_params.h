/* Parameters of the network that are not governance: checkpoints and the
 * clock of consensus. The genesis sets them, and from version 9 on a proposal
 * can change most of them. SPEC governance 12.1. */
#ifndef BCAI_GOVERNANCE_NETWORK_PARAMS_H
#define BCAI_GOVERNANCE_NETWORK_PARAMS_H

#include "governance/params.h"

/* X(symbol, name, unit, min, max, default, class, thresholds, proposal types,
 *   sentence), as in param_info.h. The class applies from version 9. */
#define NETWORK_PARAM_TABLE(X)                                                 \
	X(CHECKPOINT_BLOCKS, "checkpoint.blocks", BLOCKS, 1, 100000, 1000,     \
	  NORMAL, NEEDS_NONE, BY_PARAMETER,                                    \
	  "number of blocks with transaction results or events that triggers " \
	  "a checkpoint immediately")                                          \
	X(CHECKPOINT_MS, "checkpoint.ms", MS, 1, MS_HOUR, 2 * MS_SECOND,       \
	  NORMAL, NEEDS_NONE, BY_PARAMETER,                                    \
	  "block time after which a checkpoint is made if anything has "       \
	  "changed; from protocol version 10, a transaction causes an "        \
	  "earlier one")                                                       \
	X(CONSENSUS_DELTA_MS, "consensus.delta_ms", MS, 1, MS_HOUR, 200,       \
	  NORMAL, NEEDS_NONE, BY_PARAMETER,                                    \
	  "expected upper bound on the message delay between validators; "     \
	  "consensus timeouts derive from it")                                 \
	X(CONSENSUS_DELTA_MAX_MS, "consensus.delta_max_ms", MS, 1, MS_HOUR,    \
	  5 * MS_SECOND, NORMAL, NEEDS_NONE, BY_PARAMETER,                     \
	  "maximum to which back-off can raise consensus.delta_ms")            \
	X(CONSENSUS_HEARTBEAT_MS, "consensus.heartbeat_ms", MS, 0, MS_HOUR,    \
	  5 * MS_SECOND, NORMAL, NEEDS_NONE, BY_PARAMETER,                     \
	  "interval between blocks when the network is idle; 0 disables idle " \
	  "blocks")                                                            \
	X(CONSENSUS_INTERVAL_MS, "consensus.interval_ms", MS, 0, MS_HOUR, 6,   \
	  FIXED, NEEDS_NONE, BY_PARAMETER, "minimum time between two blocks")  \
	X(CONSENSUS_DRIFT_MS, "consensus.drift_ms", MS, 1, MS_HOUR, MS_SECOND, \
	  FIXED, NEEDS_NONE, BY_PARAMETER,                                     \
	  "maximum amount by which a block's time may be ahead of a "          \
	  "validator's clock")

enum network_param {
#define NETWORK_PARAM_ENUM(symbol, ...) NETWORK_##symbol,
	NETWORK_PARAM_TABLE(NETWORK_PARAM_ENUM)
		NETWORK_PARAM_LATER_TABLE(NETWORK_PARAM_ENUM)
#undef NETWORK_PARAM_ENUM
			NETWORK_PARAM_COUNT
};
/* Those that every genesis holds. */
#define NETWORK_PARAM_ALWAYS ((size_t)NETWORK_CONSENSUS_DRIFT_MS + 1)

struct network_params {
	uint64_t value[NETWORK_PARAM_COUNT];
};

void network_params_default(struct network_params *p);
/* The row of parameter `index` < NETWORK_PARAM_COUNT. */
void network_param_info(struct governance_param_info *out, size_t index);
/* The same, with the class that it has in a protocol version. */
void network_param_info_in(struct governance_param_info *out, size_t index,
			   uint32_t protocol);
/* The index of a parameter that a proposal can change in this protocol version,
 * or NETWORK_PARAM_COUNT. */
size_t network_param_changeable(struct bytes name, uint32_t protocol);
/* Describe the governance or network parameter that an action names. If the
 * protocol version has none, return false and describe a plain number that only
 * a proposal of type parameter can name. */
bool governance_param_lookup(struct governance_param_info *out,
			     struct bytes name, uint32_t protocol);
/* The index of a name, or NETWORK_PARAM_COUNT. */
size_t network_param_find(const char *name);
/* ERR_PARAMETER_BOUNDS; `p` is unchanged then. */
enum err network_param_set(struct network_params *p, size_t index,
			   uint64_t value, struct err_text *text) MUST_USE;

/* u16 count, then a u64 a parameter in table order, without later ones at the
 * end that have their default. */
#define NETWORK_PARAMS_BYTES_MAX (2 + 8 * NETWORK_PARAM_COUNT)
size_t network_params_size(const struct network_params *p);
void network_params_write(struct writer *w, const struct network_params *p);
/* ERR_MALFORMED, ERR_PARAMETER_BOUNDS, as for those of governance; `p` is then
 * undefined. */
enum err network_params_read(struct network_params *p, struct reader *r,
			     struct err_text *text) MUST_USE;

#endif
