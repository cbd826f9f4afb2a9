#include "cli/core/saved_responses.h"

#include <stdio.h>

static const json_t *saved;
static uint64_t saved_proposal;

void saved_responses_use(const json_t *responses, uint64_t proposal)
{
	saved = responses;
	saved_proposal = proposal;
}

bool saved_responses_are_used(void)
{
	return saved != NULL;
}

/* A list has its rows in its only field. */
static json_t *page_of(json_t *list, const json_t *params)
{
	void *field = json_object_iter(list);
	const json_t *all = json_object_iter_value(field);
	const uint64_t limit = json_get_number(params, "limit");
	uint64_t at = json_get_number(params, "cursor");
	json_t *rows = json_array();

	for (; at < json_array_size(all) && json_array_size(rows) < limit; at++)
		json_push(rows, json_deep_copy(json_array_get(all, at)));
	return json_pack("{soso}", json_object_iter_key(field), rows, "cursor",
			 at < json_array_size(all) ? json_u64(at)
						   : json_null());
}

static enum err refuse(struct admin_error *error, const char *reason)
{
	admin_error_set(error, ERR_WRONG_STATE, NULL);
	snprintf(error->message, sizeof(error->message), "%s", reason);
	error->hint[0] = '\0';
	return ERR_WRONG_STATE;
}

enum err saved_responses_ask(const char *method, json_t *params,
			     json_t **result, struct admin_error *error)
{
	json_auto_t *owned = params;
	json_t *response = json_object_get(saved, method);

	*result = NULL;
	if (!response || (json_object_get(owned, "proposal") &&
			  json_get_number(owned, "proposal") != saved_proposal))
		return refuse(error, "a vote record lacks this information; "
				     "run the command without --record");
	if (json_is_string(response))
		return refuse(error, json_string_value(response));
	*result = json_object_get(owned, "limit") ? page_of(response, owned)
						  : json_deep_copy(response);
	return ERR_OK;
}
