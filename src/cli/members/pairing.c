#include "cli/members/pairing.h"

#include "base/arena.h"

#include <stdlib.h>

/* The rows, and the ids with their records, that have the same key. */
static json_t *groups_of(const struct pairing *p,
			 const struct known_people *known, enum likeness pass,
			 bool has_public_names)
{
	json_t *groups = json_object();

	for (size_t row = 0; row < p->count; row++) {
		const char *key = p->rows[row].person.keys[pass];

		if (!key || p->rows[row].known)
			continue;
		if (!json_object_get(groups, key))
			json_object_set_new(
				groups, key,
				json_pack("{s:[], s:{}}", "rows", "people"));
		json_push(json_object_get(json_object_get(groups, key), "rows"),
			  json_count(row));
	}
	for (size_t i = 0; i < known->count; i++) {
		const struct known_person *k = &known->all[i];
		const char *key = k->person.keys[pass];
		json_t *group = key ? json_object_get(groups, key) : NULL;
		json_t *people = json_object_get(group, "people");

		if (people && (k->source == KNOWN_NAME) == has_public_names &&
		    !json_object_get(p->listed, k->id) &&
		    !json_object_get(people, k->id))
			json_put(people, k->id, json_count(i));
	}
	return groups;
}

static struct paired_row *row_at(struct pairing *p, const json_t *rows,
				 size_t at)
{
	return &p->rows[json_integer_value(json_array_get(rows, at))];
}

/* Rows without addresses are interchangeable. */
static bool has_addresses(struct pairing *p, const json_t *rows)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (row_at(p, rows, i)->person.address[0])
			return true;
	return false;
}

static void pair_group(struct pairing *p, const struct known_people *known,
		       const json_t *group, enum likeness pass)
{
	const json_t *rows = json_object_get(group, "rows");
	json_t *people = json_object_get(group, "people");
	const bool is_ambiguous =
		pass > SAME_PERSON &&
		json_object_size(people) < json_array_size(rows) &&
		has_addresses(p, rows);
	const bool is_uncertain =
		pass > SAME_PERSON && json_object_size(people) > 1;
	const char *id = NULL;
	json_t *index = NULL;
	size_t at = 0;

	json_object_foreach (people, id, index) {
		if (at == json_array_size(rows))
			break;
		/* An earlier group has paired another record of this person. */
		if (json_object_get(p->listed, id))
			continue;
		struct paired_row *row = row_at(p, rows, at++);

		row->known = &known->all[json_integer_value(index)];
		row->likeness = pass;
		row->is_ambiguous = is_ambiguous;
		row->is_uncertain = is_uncertain;
		json_put_flag(p->listed, id, true);
	}
}

static void run_pass(struct pairing *p, const struct known_people *known,
		     enum likeness pass, bool has_public_names)
{
	json_auto_t *groups = groups_of(p, known, pass, has_public_names);
	const char *key = NULL;
	json_t *group = NULL;

	json_object_foreach (groups, key, group)
		pair_group(p, known, group, pass);
}

void pairing_init(struct pairing *out, const struct sheet *list,
		  const struct known_people *known, enum likeness weakest)
{
	const size_t count = sheet_rows(list);

	*out = (struct pairing){mem_alloc((count + 1) * sizeof(*out->rows)),
				count, json_object()};
	for (size_t row = 0; row < count; row++)
		person_of_row(&out->rows[row].person, list, row);
	for (enum likeness pass = 0; pass <= weakest; pass++) {
		run_pass(out, known, pass, false);
		if (pass == SAME_NAME)
			run_pass(out, known, pass, true);
	}
}

void pairing_fini(struct pairing *p)
{
	for (size_t row = 0; row < p->count; row++)
		person_fini(&p->rows[row].person);
	free(p->rows);
	json_decref(p->listed);
}
