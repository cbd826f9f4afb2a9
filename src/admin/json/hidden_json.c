#include "admin/json/hidden_json.h"

#include "admin/methods/values.h"
#include "governance/hidden/form.h"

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

void hidden_put_trustees(json_t *o, const struct proposal *p,
			 const struct hidden_vote *v)
{
	if (!proposal_is_hidden(p))
		return;
	json_put(o, "vote_key",
		 proposal_has_key(p) ? json_hex(p->vote_key.b, GROUP_BYTES)
				     : json_null());
	json_put(o, "trustees", v ? trustees_value(v) : json_null());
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
