/* Any bytes as the records of a governance, as a node finds them on its disk
 * or gets them from a peer: each that is read by itself is written as the same
 * bytes again, and all together are a state or damage.
 *
 * The input: size of the key (1), of the value (2), key, value; and so on. */
#include "governance/governance.h"

#include "base/arena.h"
#include "base/assert.h"
#include "governance/hidden/hidden.h"
#include "governance/members/records.h"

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

static void check_alone(struct bytes key, struct bytes value)
{
	uint8_t *again = mem_alloc(value.size + 1);
	struct writer w;

	writer_init(&w, again, value.size);
	if (key.size > 0 && write_again(&w, key.data[0], value)) {
		assert(!w.bad && w.size == value.size);
		assert(memcmp(again, value.data, value.size) == 0);
	}
	free(again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct hash genesis = {{'t', 'e', 's', 't'}};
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
	g = governance_new(&genesis, &params, 1700000000000);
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
