/* Status of the EVM chains, for the admin socket, the metrics and the log. */
#ifndef BCAI_BRIDGE_CHAIN_ANSWERS_H
#define BCAI_BRIDGE_CHAIN_ANSWERS_H

struct bridge_chain;

/* Log the chain's problem if it persists, and its resolution. */
void client_tell(struct bridge_chain *c);

#endif
