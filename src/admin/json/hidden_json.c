#include "admin/json/hidden_json.h"

#include "admin/json/election_json.h"
#include "admin/methods/values.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/secret.h"

#include <string.h>

void hidden_put_privacy(json_t *o, const struct proposal *p)
{
	if (proposal_is_hidden(p))
		json_put(o, "privacy", json_string(privacy_name(p->privacy)));
}

static json_t *name_or_null(const char *name)
{
	return name ? json_string(name) : json_null();
}

static json_t *trustee_value(const struct hidden_vote *v,
			     const struct trustee *t)
{
	json_t *o = json_object();

	json_put(o, "key", json_key(&t->key));
	json_put(o, "name", json_null());
	json_put(o, "fault", name_or_null(trustee_fault_name(t->fault)));
	json_put(o, "awaited",
		 name_or_null(trustee_step_name(hidden_awaited_step(v, t))));
	/* A trustee that was removed during key generation has no share. */
	json_put(o, "has_share", json_boolean(t->sent >= SENT_CONFIRMATION));
	return o;
}

static json_t *trustees_value(const struct hidden_vote *v)
{
	const uint32_t sound = hidden_sound_trustees(v);
	const uint32_t threshold = v->dkg.threshold;
	json_t *o = json_object();
	json_t *list = json_array();

	for (uint32_t i = 0; i < v->count; i++)
		json_push(list, trustee_value(v, &v->trustees[i]));
	json_put(o, "phase", json_word(hidden_phase_name(v->phase)));
	json_put(o, "deadline_ms", json_time(v->deadline_ms));
	json_put(o, "attempt", json_count(v->dkg.attempt));
	json_put(o, "threshold", json_ordinal(threshold));
	json_put(o, "spare",
		 json_count(sound > threshold ? sound - threshold : 0));
	json_put(o, "opened", json_count(v->opened));
	json_put(o, "spoiled", json_count(v->spoiled));
	json_put(o, "list", list);
	return o;
}

static void put_steps(json_t *o, const struct hidden_vote *v)
{
	const struct trustee *turn = secret_step_trustee(v, v->mix.step);

	json_put(o, "step", json_count(v->mix.step));
	json_put(o, "steps", json_count(secret_steps(v)));
	for (uint32_t i = 0; i < v->count; i++)
		json_put(json_array_get(json_object_get(o, "list"), i), "turn",
			 json_boolean(v->phase != HIDDEN_ENDED &&
				      turn == &v->trustees[i]));
}

void hidden_put_trustees(json_t *o, const struct proposal *p,
			 const struct hidden_vote *v)
{
	if (!proposal_is_hidden(p))
		return;
	json_put(o, "vote_key",
		 proposal_has_key(p) ? json_hex(p->vote_key.b, GROUP_BYTES)
				     : json_null());
	json_put(o, "trustees", v ? trustees_value(v) : json_null());
	if (v && p->privacy == PRIVACY_SECRET)
		put_steps(json_object_get(o, "trustees"), v);
}

json_t *hidden_trustee_rows(const json_t *o)
{
	return json_object_get(json_object_get(o, "trustees"), "list");
}

bool hidden_tally_conceals(const json_t *o)
{
	const json_t *tally = json_object_get(o, "tally");

	return json_is_object(json_object_get(
		json_object_get(tally ? tally : o, "choices"), "hidden"));
}

static json_t *plaintext_value(const struct plaintext_page *page,
			       uint32_t position)
{
	const size_t row = position % TRUSTEE_PART_ROWS;
	struct opened_ballot opened;
	struct plaintext plaintext;
	json_t *o = json_object();

	memcpy(&plaintext, page->part.data + row * sizeof(plaintext),
	       sizeof(plaintext));
	hidden_plaintext_read(&opened, page->rules, &plaintext);
	json_put(o, "proposal", json_count(page->proposal));
	json_put(o, "position", json_count(position));
	json_put(o, "choice", json_word(choice_name(opened.choice)));
	election_put_marks(o, opened.marks);
	json_put_flag(o, "spoiled", opened.spoiled);
	return o;
}

uint32_t hidden_page_index(const struct hidden_vote *v, uint32_t from)
{
	return secret_part_index(secret_steps(v), from / TRUSTEE_PART_ROWS);
}

void hidden_put_plaintexts(json_t *o, const struct plaintext_page *page)
{
	const uint32_t end =
		page->from - page->from % TRUSTEE_PART_ROWS +
		(uint32_t)(page->part.size / sizeof(struct plaintext));
	uint32_t at = page->from;
	json_t *list = json_array();

	for (; at < end && at - page->from < page->limit; at++)
		json_push(list, plaintext_value(page, at));
	json_put(o, "proposal", json_count(page->proposal));
	json_put(o, "total", json_count(page->total));
	json_put(o, "ballots", list);
	json_put(o, "part", json_hex(page->part.data, page->part.size));
	json_put(o, "cursor", at < page->total ? json_u64(at) : json_null());
}
