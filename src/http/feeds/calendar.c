/* Handler for /api/calendar.ics, which lists meetings, upcoming votes and open
 * votes (SPEC http 8). */
#include "admin/json/json.h"
#include "http/feeds/digest.h"
#include "http/feeds/ical.h"

const struct rpc_param CALENDAR_PARAMS[] = {
	{"account", RPC_HASH, false,
	 "Omit open votes in which this account has already voted or is not "
	 "eligible to vote"},
	{"lang", RPC_STRING, false, "Language: en, de, es or fr (default: en)"},
	{"pass", RPC_STRING, false,
	 "Read pass with scope 1, for a members-only site"},
	{NULL, RPC_STRING, false, NULL},
};

static json_t *ask_meetings(const struct digest *d)
{
	(void)d;
	return json_pack("{s:s}", "state", "announced");
}

static bool claim_vote(struct digest *d, const json_t *number)
{
	char key[24];

	snprintf(key, sizeof(key), "%" JSON_INTEGER_FORMAT,
		 json_integer_value(number));
	return digest_claim(d, key);
}

/* A meeting's entry replaces those of its items. */
static bool take_meetings(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *row, *item;
	size_t i, k;

	json_array_foreach (json_object_get(page, "meetings"), i, row) {
		ical_add_meeting(out, d->words, row, d->origin);
		json_array_foreach (json_object_get(row, "items"), k, item)
			claim_vote(d, item);
	}
	return true;
}

static json_t *ask_coming(const struct digest *d)
{
	(void)d;
	return json_pack("{s:s}", "state", "submitted");
}

static json_t *ask_open(const struct digest *d)
{
	return json_pack("{s:s, s:O*}", "state", "voting", "not_voted_by",
			 d->account);
}

static bool take_votes(struct digest *d, struct buffer *out, json_t *page)
{
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(page, "proposals"), i, row) {
		if (claim_vote(d, json_object_get(row, "proposal")))
			ical_add_vote(out, d->words, row, d->origin);
	}
	return true;
}

static void finish(struct digest *d, struct buffer *out,
		   const struct buffer *votes)
{
	ical_begin(out, d->words, d->site_name);
	buffer_add(out, votes->data, votes->size);
	ical_end(out);
}

enum err calendar_serve(struct request *r, struct err_text *text)
{
	static const struct digest_step STEPS[] = {
		{RPC_MEETING_LIST, ask_meetings, take_meetings},
		{RPC_PROPOSAL_LIST, ask_coming, take_votes},
		{RPC_PROPOSAL_LIST, ask_open, take_votes},
		{0},
	};
	static const struct digest_format CALENDAR = {
		.type = "text/calendar; charset=utf-8",
		.params = CALENDAR_PARAMS,
		.state_size = sizeof(struct digest),
		.steps = STEPS,
		.finish = finish,
	};

	return digest_serve(r, &CALENDAR, text);
}
