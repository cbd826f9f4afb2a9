/* The expected list of offices. Every slot is read, so the proof also shows
 * that the list is complete. */
#include "admin/json/office_json.h"
#include "admin/proven/internal.h"

static json_t *key_of(void *s, uint32_t account)
{
	return current_key(s, account);
}

json_t *expect_offices(struct proven *s, const json_t *params,
		       const json_t *said)
{
	struct bytes record = record_single(s, RECORD_SETTINGS);
	struct settings settings = {0};
	const struct office_source source = {&settings, key_of, s};
	json_t *list = json_array();

	(void)params;
	if (record.data &&
	    !record_is_read(s, settings_record_read(&settings, record)))
		settings.council.count = 0;
	settings.registrars = record_registrars(s);
	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++) {
		struct proposal election;
		struct office o;

		office_init(&o, slot);
		record = record_numbered(s, RECORD_OFFICE, slot);

		if ((!record.data ||
		     record_is_read(s, office_record_read(&o, slot, record))) &&
		    (slot < OFFICES_BUILT_IN || o.rules.seats > 0)) {
			const bool has_election =
				o.election > 0 &&
				record_proposal(s, &election, o.election);

			json_push(list,
				  office_value(&o,
					       has_election ? &election : NULL,
					       &source));
		}
		office_fini(&o);
	}
	for (size_t i = 0; i < json_array_size(list); i++)
		expect_absent(
			json_array_get(list, i),
			json_array_get(json_object_get(said, "offices"), i),
			(const char *const[]){"limits_marks", "plurality",
					      "convenes", NULL});
	return json_pack("{so}", "offices", list);
}
