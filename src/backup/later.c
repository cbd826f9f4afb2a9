#include "backup/later.h"

#include "base/clock.h"

#include <stdio.h>

bool backup_later_identify(struct backup_name *out, const char *file,
			   const json_t *entry)
{
	const char *node = json_string_value(json_object_get(entry, "node"));

	if (!backup_name_parse(out, file))
		return false;
	if (!out->node[0] && node) {
		snprintf(out->node, sizeof(out->node), "%s", node);
		out->height = (uint64_t)json_integer_value(
			json_object_get(entry, "height"));
	}
	return true;
}

static bool is_in_future(const char *file, const struct hash *genesis)
{
	return !backup_name_precedes(file, genesis, clock_wall_ms() + 1);
}

/* Without a block, only its date distinguishes a backup from an abandoned one.
 */
static bool is_later(struct backup_name *name, const char *file,
		     const json_t *entry, const struct backup_comparison *with)
{
	return backup_later_identify(name, file, entry) &&
	       backup_id_matches(name->network, with->genesis->b) &&
	       backup_id_matches(name->node, with->node->b) &&
	       name->height > with->height &&
	       !backup_name_precedes(file, with->genesis, with->gap_until_ms) &&
	       (name->block[0] ||
		(!backup_name_precedes(file, with->genesis, with->height_ms) &&
		 !is_in_future(file, with->genesis))) &&
	       with->lacks_block(with->context, file, name);
}

/* A confirmation covers the files that existed at its time. Until the next
 * block, these include files with a future date, which come from a wrong clock.
 */
static bool is_confirmed(const json_t *record, const char *file,
			 const struct backup_comparison *with)
{
	const uint64_t confirmed_ms = (uint64_t)json_integer_value(
		json_object_get(record, "confirmed_ms"));

	return confirmed_ms > 0 &&
	       (backup_name_precedes(file, with->genesis, confirmed_ms + 1) ||
		(confirmed_ms > with->height_ms &&
		 is_in_future(file, with->genesis)));
}

void backup_later_add(json_t *record, json_t *listing,
		      const struct backup_comparison *with)
{
	json_t *later = json_object_get(record, "later");
	json_t *dismissed = json_object_get(record, "dismissed");
	const char *file = NULL;
	json_t *entry = NULL;

	json_object_foreach (listing, file, entry) {
		struct backup_name name;

		if (json_object_get(later, file) ||
		    json_object_get(dismissed, file) ||
		    !is_later(&name, file, entry, with))
			continue;
		json_object_set(is_confirmed(record, file, with) ? dismissed
								 : later,
				file, name.block[0] ? json_true() : entry);
	}
}

const char *backup_later_find(struct backup_name *name, const json_t *record,
			      const struct backup_comparison *with)
{
	const json_t *dismissed = json_object_get(record, "dismissed");
	struct backup_comparison above = *with;
	const char *highest = NULL;
	const char *file = NULL;
	json_t *entry = NULL;

	json_object_foreach (json_object_get(record, "later"), file, entry) {
		struct backup_name found;

		if (!json_object_get(dismissed, file) &&
		    is_later(&found, file, entry, &above)) {
			highest = file;
			*name = found;
			above.height = found.height;
		}
	}
	return highest;
}
