/* The reader for the JSON form of actions, the inverse of action_value(). */
#ifndef BCAI_ADMIN_ACTION_PARSE_H
#define BCAI_ADMIN_ACTION_PARSE_H

#include "admin/json/action_json.h"
#include "base/arena.h"

/* Read an action and check its form. `out` borrows only from the arena. Unknown
 * fields are refused, because a misspelt rule must not be ignored. Fails with
 * ERR_MALFORMED, ERR_TOO_LARGE or ERR_NO_MEMORY. */
MUST_USE enum err action_from_json(struct action *out, struct arena *arena,
				   const json_t *value, struct err_text *text);

#endif
