/* The JSON form and the one-line description of an election action. */
#ifndef BCAI_ADMIN_DEFINITION_JSON_H
#define BCAI_ADMIN_DEFINITION_JSON_H

#include "admin/json/action_json.h"
#include "governance/elections/definition.h"

/* Both need an action whose form is valid. */
void definition_put(json_t *object, const struct action_election *election,
		    struct token_unit token);
void definition_words(char out[ACTION_WORDS_BYTES],
		      const struct action_election *election);

/* A cost or a budget with its unit, such as "2.5 ETH". */
#define DEFINITION_MONEY_BYTES 128
void definition_money(char out[DEFINITION_MONEY_BYTES],
		      const struct election_definition *d, uint64_t amount);

#endif
