/* Output of offices, shared by the node and by the verifier of its proofs. */
#ifndef BCAI_ADMIN_JSON_OFFICE_JSON_H
#define BCAI_ADMIN_JSON_OFFICE_JSON_H

#include "admin/json/action_json.h"
#include "governance/offices/office.h"

struct office_source {
	const struct settings *settings;
	/* The current key of an account, or JSON null for NO_ACCOUNT. */
	json_t *(*key_of)(void *context, uint32_t account);
	void *context;
};

/* A row of office.list without members' names. `election` is the office's
 * latest election, or NULL. */
json_t *office_value(const struct office *o, const struct proposal *election,
		     const struct office_source *source);
void office_rules_put(json_t *object, const struct office_rules *rules);
void office_rules_words(char out[ACTION_WORDS_BYTES],
			const struct office_rules *rules);

#endif
