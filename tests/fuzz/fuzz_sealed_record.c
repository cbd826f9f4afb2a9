/* Fuzz target for the verification and the export of a hidden vote, with
 * records that no certificate has to cover. The input is a sequence of
 *
 *   u8 size, key, u16 size, record
 *
 * for proposal 1. The record `Y` stands for the layout of its actions, and the
 * records `t` are the parts of a secret vote, in their order. */
#include "admin/json/belenios.h"
#include "admin/proven/internal.h"
#include "admin/proven/recount_hidden.h"
#include "base/assert.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void ignore_lack(void *context, struct bytes key)
{
	(void)context;
	(void)key;
}

static void take_records(json_t *state, json_t *closed, json_t *contents,
			 json_t *parts, struct reader *r)
{
	for (;;) {
		struct bytes key = {NULL, read_u8(r)};

		key.data = read_lend(r, key.size);

		struct bytes record = {NULL, read_u16(r)};

		record.data = read_lend(r, record.size);
		if (r->bad || key.size == 0 ||
		    key.size > GOVERNANCE_KEY_BYTES_MAX)
			return;
		if (key.data[0] == RECORD_PART)
			json_push(parts, json_hex(record.data, record.size));
		if (key.data[0] == RECORD_ACTIONS)
			json_put(contents, "actions_layout",
				 json_hex(record.data, record.size));
		records_put(key.data[0] == RECORD_BALLOT ? closed : state, key,
			    record);
	}
}

static void try_vote(const struct hidden_records *records)
{
	struct bulletin bulletin = {0};
	struct anonymous_ballots anonymous = {0};
	struct err_text text = {""};
	json_t *verified = NULL;
	size_t size = 0;

	if (recount_hidden(&verified, &bulletin, &anonymous, records, &text))
		assert(text.text[0] && !verified);
	else if (bulletin.is_decrypted && bulletin.count > 0)
		free(belenios_archive(&size, &bulletin));
	assert(size % 512 == 0);
	free(anonymous.list);
	json_decref(verified);
	bulletin_fini(&bulletin);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static bool is_initialised;
	struct proven state = {.records = json_object(), .want = ignore_lack};
	json_t *closed = json_object();
	json_t *contents = json_object();
	json_t *parts = json_array();
	struct proposal proposal;
	struct reader r;

	if (!is_initialised && crypto_init())
		abort();
	is_initialised = true;
	reader_init(&r, data, size);
	take_records(state.records, closed, contents, parts, &r);
	if (record_proposal(&state, &proposal, 1))
		try_vote(&(struct hidden_records){&state, &proposal, closed,
						  contents, parts});
	json_decref(state.records);
	json_decref(closed);
	json_decref(contents);
	json_decref(parts);
	return 0;
}
