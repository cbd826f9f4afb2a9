/* Fuzz target for the JSON form of actions. An accepted action keeps the
 * numbers, flags and lists of its input. */
#include "admin/json/action_parse.h"
#include "base/assert.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Strings are skipped, because hex digits and amounts have several spellings.
 */
static void check_kept(json_t *given, const json_t *read)
{
	const char *name;
	uint64_t number;
	json_t *part;
	size_t i;

	if (json_integer_value(given) != 0)
		assert(json_get_u64(read, &number) &&
		       number == (uint64_t)json_integer_value(given));
	assert(!json_is_true(given) || json_is_true(read));
	json_array_foreach (given, i, part) {
		assert(json_array_size(read) == json_array_size(given));
		check_kept(part, json_array_get(read, i));
	}
	json_object_foreach (given, name, part) {
		if (strcmp(name, "words") != 0 && !strstr(name, "name"))
			check_kept(part, json_object_get(read, name));
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	json_t *given = json_loadb((const char *)data, size, 0, NULL);
	struct err_text text;
	struct action action;
	struct arena arena;

	arena_init(&arena, 1U << 20);
	if (given && !action_from_json(&action, &arena, given, &text)) {
		json_t *read = actions_value(&(struct action_list){&action, 1});

		check_kept(given, json_array_get(read, 0));
		json_decref(read);
	}
	arena_fini(&arena);
	json_decref(given);
	return 0;
}
