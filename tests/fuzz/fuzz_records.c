/* Any bytes as the records of a governance, as a node finds them on its disk
 * or gets them from a peer: each that is read by itself is written as the same
 * bytes again, and all together are a state or damage.
 *
 * The input: size of the key (1), of the value (2), key, value; and so on. */
#include "governance/governance.h"

#include "base/arena.h"
#include "base/assert.h"
#include "governance/hidden/secret.h"
#include "governance/members/records.h"
#include "governance/power/power.h"
#include "governance/meetings/meeting.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool take(struct reader *r, struct bytes *key, struct bytes *value)
{
	size_t key_size = read_u8(r), value_size = read_u16(r);

	*key = (struct bytes){read_lend(r, key_size), key_size};
	*value = (struct bytes){read_lend(r, value_size), value_size};
	return !r->bad;
}

/* Write again what `value` was read as; false: it is no such record, or one
 * that nobody reads by itself. */
static bool write_again(struct writer *w, uint8_t kind, struct bytes value)
{
	struct ballot_record ballot;
	struct edges_record edges;
	struct hidden_vote hidden;
	struct meeting meeting;
	struct proposal proposal;
	struct register_act act;
	struct power power;
	struct bytes one, two;
	uint8_t place;
	bool is_one = false;

	if (kind == RECORD_BALLOT && !ballot_record_read(&ballot, value)) {
		ballot_record_write(w, &ballot);
		is_one = true;
	} else if (kind == RECORD_CARRIED &&
		   !carried_record_read(&power, value)) {
		carried_record_write(w, &power);
		is_one = true;
	} else if (kind == RECORD_EDGES && !edges_record_read(&edges, value)) {
		edges_record_write(w, &edges);
		is_one = true;
	} else if (kind == RECORD_PROPOSAL &&
		   !proposal_record_read(&proposal, 1, value)) {
		proposal_record_write(w, &proposal);
		is_one = true;
	} else if (kind == RECORD_REGISTER_ACT &&
		   !register_act_record_read(&act, value)) {
		register_act_record_write(w, &act);
		register_act_fini(&act);
		is_one = true;
	} else if (kind == RECORD_TRUSTEES &&
		   !hidden_record_read(&hidden, value)) {
		hidden_record_write(w, &hidden);
		is_one = true;
	} else if (kind == RECORD_MEETING &&
		   meeting_record_read(&meeting, 1, value)) {
		meeting_record_write(w, &meeting);
		is_one = true;
	} else if (kind == RECORD_TEXTS &&
		   !texts_record_read(&one, &two, value)) {
		texts_record_write(w, one, two);
		is_one = true;
	} else if (kind == RECORD_REASON && !reason_record_read(&one, value)) {
		reason_record_write(w, one);
		is_one = true;
	} else if (kind == RECORD_VETO &&
		   !veto_record_read(&place, &one, value)) {
		veto_record_write(w, place, one);
		is_one = true;
	}
	return is_one;
}

/* A summary either has no part, or a part for each of its hashes. */
static void check_part_hashes(struct bytes value)
{
	const uint32_t indexes = secret_part_index(SECRET_ROW_LISTS, 0);
	struct hash hash;
	size_t found = 0;

	for (uint32_t i = 0; i < indexes; i++)
		found += secret_summary_find(&hash, value, i);
	assert(found == 0 || found == value.size / HASH_BYTES ||
	       found == (size_t)SECRET_ROW_LISTS * value.data[0]);
}

/* The same for the records of token power. */
static bool write_power_again(struct writer *w, uint8_t kind,
			      struct bytes value)
{
	struct power_status status;
	struct power_page page;
	struct reading reading;
	struct holder holder;

	if (kind == RECORD_READING &&
	    !reading_record_read(&reading, 0, value)) {
		reading_record_write(w, &reading);
	} else if (kind == RECORD_HOLDER &&
		   !holder_record_read(&holder, value)) {
		holder_record_write(w, &holder);
		holder_fini(&holder);
	} else if (kind == RECORD_POWER_PAGE &&
		   !page_record_read(&page, 1, value)) {
		page_record_write(w, &page);
		page_fini(&page);
	} else if (kind == RECORD_POWER_STATUS &&
		   !power_status_record_read(&status, value)) {
		power_status_record_write(w, &status);
	}
	return w->size > 0 || w->bad;
}

static void check_alone(struct bytes key, struct bytes value)
{
	uint8_t *again = mem_alloc(value.size + 1);
	struct writer w;

	writer_init(&w, again, value.size);
	if (key.size > 0 && (write_again(&w, key.data[0], value) ||
			     write_power_again(&w, key.data[0], value))) {
		assert(!w.bad && w.size == value.size);
		assert(memcmp(again, value.data, value.size) == 0);
	}
	free(again);
	if (key.size > 0 && key.data[0] == RECORD_PART_HASHES)
		check_part_hashes(value);
}

/* Each parameter has its value, and then 17 bytes on its changes. */
static void take_parameters(struct governance_params *out, struct bytes record)
{
	struct governance_params params = *out;
	struct reader r;

	reader_init(&r, record.data, record.size);
	(void)read_u8(&r);

	const size_t count = read_u16(&r);

	for (size_t i = 0; i < count && i < PARAM_COUNT; i++) {
		params.value[i] = read_u64(&r);
		(void)read_lend(&r, 17);
	}
	if (!r.bad && !governance_params_check(&params, NULL))
		*out = params;
}

/* Records load only with their own genesis, so take it from G and F. */
static void find_genesis(struct hash *genesis, struct governance_params *params,
			 struct bytes input)
{
	struct bytes key;
	struct bytes value;
	struct reader r;

	reader_init(&r, input.data, input.size);
	while (take(&r, &key, &value)) {
		const uint8_t kind = key.size == 1 ? key.data[0] : 0;

		if (kind == RECORD_GLOBALS && value.size > HASH_BYTES)
			memcpy(genesis->b, value.data + 1, HASH_BYTES);
		if (kind == RECORD_PARAMS)
			take_parameters(params, value);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct hash genesis = {{'t', 'e', 's', 't'}};
	struct governance_params params;
	struct governance *g;
	struct reader r;
	struct bytes key, value;
	struct err_text text;
	enum err e = ERR_OK;

	governance_params_fast(&params);
	/* As in the seeds: detectors fire often. */
	params.value[PARAM_DETECT_HISTORY] = 2;
	params.value[PARAM_DETECT_HISTORY_MIN] = 1;
	params.value[PARAM_DETECT_DORMANT_ACCOUNTS] = 2;
	params.value[PARAM_DETECT_DORMANT_SHARE] = 1;
	find_genesis(&genesis, &params, (struct bytes){data, size});
	g = governance_new(&genesis, &params, 1700000000000);
	if (params.value[PARAM_POWER_TOKEN])
		governance_set_token(
			g,
			&(struct power_token){.source = TOKEN_SOURCE_ERC5805});
	reader_init(&r, data, size);
	while (take(&r, &key, &value)) {
		check_alone(key, value);
		if (!e)
			e = governance_load(g, key, value, &text);
	}
	if (!e)
		e = governance_load_finish(g, &text);
	assert(!e || e == ERR_DATA_DAMAGED);
	governance_free(&g);
	return 0;
}
