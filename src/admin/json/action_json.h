/* Actions as programs and people read them: JSON, and one line of words. */
#ifndef BCAI_ADMIN_ACTION_JSON_H
#define BCAI_ADMIN_ACTION_JSON_H

#include "admin/json/json.h"
#include "governance/param_value.h"
#include "governance/payload.h"
#include "governance/proposals/actions.h"

/* {"kind":"parameter","key":…,"value":…,"words":"set … to …"} */
json_t *action_value(const struct action *a, struct token_unit token);
json_t *actions_value(const struct action_list *actions,
		      struct token_unit token);
json_t *keys_value(struct key_list keys);

/* An upgrade action with this height and no build can only cancel an upgrade,
 * because the height has always been reached. SPEC governance 11. */
#define UPGRADE_CANCEL_HEIGHT 1u

/* One line; keys in hex, tokens and points with their decimals. Cut to fit. */
#define ACTION_WORDS_BYTES 512
void action_words(char out[ACTION_WORDS_BYTES], const struct action *a,
		  struct token_unit token);

#endif
