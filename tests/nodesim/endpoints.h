/* The RPC endpoints of the simulated EVM chain. They replace chain/http.h, so
 * no request leaves the process. */
#ifndef BCAI_NODESIM_ENDPOINTS_H
#define BCAI_NODESIM_ENDPOINTS_H

#define ENDPOINTS 2u

enum endpoint_condition {
	ENDPOINT_WORKS,
	ENDPOINT_IS_DOWN,
	ENDPOINT_IS_OVERLOADED,
	ENDPOINT_LOSES_RESPONSES, /* after it has processed the request */
	ENDPOINT_IS_STALE,	  /* it receives no more blocks */
	ENDPOINT_CONDITIONS
};

extern const char *const ENDPOINT_URLS[ENDPOINTS];

void endpoint_set(unsigned index, enum endpoint_condition condition);
void endpoints_set_all(enum endpoint_condition condition);

#endif
