/* Any bytes as the layout of actions, as the admin socket and the store hand
 * them in: what is accepted writes the same bytes again and has words. An
 * election also survives its JSON form. */
#include "admin/json/action_json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "admin/json/action_parse.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_election(struct bytes layout, const json_t *value)
{
	struct action back;
	struct arena arena;

	arena_init(&arena, 1U << 20);
	assert(action_from_json(&back, &arena, value, NULL) == ERR_OK);
	assert(back.election.definition.size == layout.size);
	assert(memcmp(back.election.definition.data, layout.data,
		      layout.size) == 0);
	arena_fini(&arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct action room[LIMIT_ACTIONS];
	struct action_list actions;
	struct writer w;
	uint8_t *again;
	json_t *value;

	if (!actions_read(&actions, room, (struct bytes){data, size}))
		return 0;
	assert(actions_size(&actions) == size);
	again = mem_alloc(size);
	writer_init(&w, again, size);
	actions_write(&w, &actions);
	assert(!w.bad && memcmp(again, data, size) == 0);
	free(again);
	value = actions_value(&actions);
	assert(json_array_size(value) == actions.count);
	if (actions_are_election(&actions))
		check_election(room[0].election.definition,
			       json_array_get(value, 0));
	json_decref(value);
	return 0;
}
