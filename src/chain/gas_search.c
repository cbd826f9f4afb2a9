#include "chain/gas_search.h"

#include "chain/fees.h"
#include "chain/rpc.h"
#include "chain/values.h"

#include <string.h>

/* No transaction succeeds with this limit. The first request uses it to detect
 * an endpoint that ignores the limit. */
#define GAS_IMPOSSIBLE 20000u
#define GAS_LOWEST     UINT64_C(65536)

bool gas_search_applies(const json_t *estimate)
{
	struct err_text text;

	return chain_result_error(estimate, &text) == ERR_CHAIN_REFUSED &&
	       !strcasestr(text.text, "gas required exceeds") &&
	       !strcasestr(text.text, "OutOfGas") &&
	       !strcasestr(text.text, "funds");
}

static void add_request(json_t *requests, const json_t *call, uint64_t gas)
{
	json_t *limited = json_deep_copy(call);

	json_object_set_new(limited, "gas", json_quantity(gas));
	json_array_append_new(
		requests, json_pack("[s[os]]", "eth_call", limited, "latest"));
}

json_t *gas_search_requests(const json_t *call)
{
	json_t *requests = json_array();

	add_request(requests, call, GAS_IMPOSSIBLE);
	for (uint64_t gas = GAS_LOWEST; gas <= FEES_GAS_MAX; gas *= 2)
		add_request(requests, call, gas);
	return requests;
}

json_t *gas_search_result(const json_t *results)
{
	json_t *result = NULL;
	size_t i = 1;

	if (json_is_string(json_array_get(results, 0)))
		return NULL;
	for (uint64_t gas = GAS_LOWEST; gas <= FEES_GAS_MAX; gas *= 2) {
		result = json_array_get(results, i++);
		if (json_is_string(result))
			return json_quantity(gas);
	}
	return chain_result_error(result, NULL) == ERR_CHAIN_REVERTED
		       ? json_incref(result)
		       : NULL;
}
