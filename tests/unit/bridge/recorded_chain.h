/* An RPC endpoint that responds from recording.json. It replaces chain/http.c
 * at link time, so no request leaves the process.
 *
 * Calls and logs are recorded from the real contracts. Block headers and code
 * are placeholders, and the block of the selected stage is finalised. A request
 * that the recording lacks fails the test. */
#ifndef BCAI_TESTS_RECORDED_CHAIN_H
#define BCAI_TESTS_RECORDED_CHAIN_H

#include <jansson.h>

/* Returns the recording, which is valid until recorded_chain_close(). */
const json_t *recorded_chain_open(void);
void recorded_chain_close(void);
void recorded_chain_select(const char *stage_name);
/* Respond to the oldest pending request, if there is any. */
void recorded_chain_respond(void);
unsigned recorded_chain_requests(void);

#endif
