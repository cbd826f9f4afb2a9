#include "bridge/relay/turns.h"

#include "base/assert.h"

uint32_t turn_rank(uint64_t number, uint32_t seat, uint32_t seats)
{
	assert(seat < seats);
	return (uint32_t)((number % seats + seat) % seats);
}

uint64_t turn_due_ms(uint64_t since_ms, uint32_t rank, uint64_t stagger_ms)
{
	return since_ms + rank * stagger_ms;
}
