/* Whose turn it is to bring something to a chain.
 *
 * Every validator can, one is enough, and each try costs gas: so they wait for
 * each other, in another order for each thing. Pure. */
#ifndef BCAI_BRIDGE_RELAY_TURNS_H
#define BCAI_BRIDGE_RELAY_TURNS_H

#include <stdint.h>

/* 0 for the first, of `seats` validators; `number` is a nonce or a height. */
uint32_t turn_rank(uint64_t number, uint32_t seat, uint32_t seats);
/* When it is this validator's: monotonic, as `since_ms`, from which on it could
 * be done. */
uint64_t turn_due_ms(uint64_t since_ms, uint32_t rank, uint64_t stagger_ms);

#endif
