/* The byte layout of an election's definition. SPEC elections 1.1. */
#include "governance/elections/definition.h"

#include "base/protocol.h"

#include <stdlib.h>

_Static_assert(COUNT_SINGLE == 0 && COUNT_EQUAL_SHARES == 9,
	       "the numbers of the methods are part of the protocol");

bool election_read(struct election_definition *out, struct bytes layout)
{
	struct reader r;

	reader_init(&r, layout.data, layout.size);
	out->method = (uint8_t)(read_u8(&r) - 1);
	out->seats = read_u16(&r);
	out->max_choices = read_u16(&r);
	out->max_score = read_u32(&r);
	out->points = read_u32(&r);
	out->default_option = read_u16(&r);
	out->budget = read_u64(&r);
	out->decimals = read_u8(&r);
	out->asset_decimals = read_u8(&r);
	out->unit = read_blob(&r, layout.size);

	uint8_t stops = read_u8(&r);

	out->stop_at_first_misfit = stops == 1;
	out->office = read_u8(&r);
	out->office_name[0] = '\0';
	if (out->office == OFFICE_NAMED &&
	    !office_name_set(out->office_name, read_blob(&r, layout.size)))
		return false;
	out->threshold = read_u8(&r);
	out->threshold_delayed = read_u8(&r);
	out->option_count = read_u16(&r);
	if (stops > 1 || out->option_count > COUNT_OPTIONS_MAX)
		return false;
	for (uint32_t i = 0; i < out->option_count; i++) {
		struct election_option *o = &out->options[i];

		*o = (struct election_option){0};
		o->label = read_blob(&r, layout.size);
		o->description = read_blob(&r, layout.size);
		o->cost = read_u64(&r);
		if (out->office != OFFICE_NONE)
			read_copy(&r, o->account.b, PUBLIC_KEY_BYTES);
		o->actions = read_blob(&r, layout.size);
	}
	out->min_support_bp = 0;
	if (reader_done(&r))
		return true;
	out->min_support_bp = read_u16(&r);
	return reader_done(&r) && out->min_support_bp > 0;
}

static uint32_t rules_since(const struct election_definition *d)
{
	if (d->office == OFFICE_NAMED || d->option_count == 0)
		return PROTOCOL_OFFICES;
	if (d->min_support_bp > 0)
		return PROTOCOL_WINNER_SUPPORT;
	return d->seats > d->option_count ? PROTOCOL_SPARE_SEATS
					  : PROTOCOL_ELECTIONS;
}

/* A nested election is invalid in every version, and must not recurse. */
static uint32_t option_since(const struct election_option *option)
{
	struct action room[ACTIONS_MAX];
	const struct action_list actions =
		election_option_actions(option, room);

	return election_option_has(option, ACTION_ELECTION)
		       ? PROTOCOL_ELECTIONS
		       : actions_since(&actions);
}

uint32_t election_since(struct bytes layout)
{
	struct election_definition d;

	if (!election_read(&d, layout))
		return PROTOCOL_ELECTIONS;

	uint32_t since = rules_since(&d);

	for (uint32_t i = 0; i < d.option_count; i++) {
		const uint32_t needed = option_since(&d.options[i]);

		if (needed > since)
			since = needed;
	}
	return since;
}

bool election_of_actions(struct election_definition *out,
			 const struct action_list *actions)
{
	return actions_are_election(actions) &&
	       election_read(out, actions->list[0].election.definition);
}

void election_write(struct writer *w, const struct election_definition *d)
{
	write_u8(w, (uint8_t)(d->method + 1));
	write_u16(w, (uint16_t)d->seats);
	write_u16(w, (uint16_t)d->max_choices);
	write_u32(w, d->max_score);
	write_u32(w, d->points);
	write_u16(w, (uint16_t)d->default_option);
	write_u64(w, d->budget);
	write_u8(w, (uint8_t)d->decimals);
	write_u8(w, (uint8_t)d->asset_decimals);
	write_blob(w, d->unit.data, d->unit.size);
	write_u8(w, d->stop_at_first_misfit);
	write_u8(w, (uint8_t)d->office);
	if (d->office == OFFICE_NAMED)
		write_blob(w, d->office_name, strlen(d->office_name));
	write_u8(w, (uint8_t)d->threshold);
	write_u8(w, (uint8_t)d->threshold_delayed);
	write_u16(w, (uint16_t)d->option_count);
	for (uint32_t i = 0; i < d->option_count; i++) {
		const struct election_option *o = &d->options[i];

		write_blob(w, o->label.data, o->label.size);
		write_blob(w, o->description.data, o->description.size);
		write_u64(w, o->cost);
		if (d->office != OFFICE_NONE)
			write_bytes(w, o->account.b, PUBLIC_KEY_BYTES);
		write_blob(w, o->actions.data, o->actions.size);
	}
	if (d->min_support_bp > 0)
		write_u16(w, (uint16_t)d->min_support_bp);
}

/* Move the output of a writer on the heap into the arena. */
static enum err finish(struct bytes *out, struct arena *arena, struct writer *w,
		       struct err_text *text)
{
	uint8_t *copy = w->bad ? NULL : arena_alloc(arena, w->size);

	if (copy) {
		memcpy(copy, w->data, w->size);
		*out = (struct bytes){copy, w->size};
	}
	free(w->data);
	if (w->bad)
		return err_set(text, ERR_TOO_LARGE,
			       "the election exceeds %u bytes; shorten the "
			       "options' descriptions",
			       LIMIT_ELECTION_BYTES);
	return copy ? ERR_OK
		    : err_set(text, ERR_NO_MEMORY,
			      "not enough memory to encode the election");
}

enum err election_pack(struct action *out, struct arena *arena,
		       const struct election_definition *d,
		       struct err_text *text)
{
	struct writer w;
	enum err err = election_check(d, text);

	if (err)
		return err;
	writer_init(&w, mem_take(LIMIT_ELECTION_BYTES), LIMIT_ELECTION_BYTES);
	election_write(&w, d);
	*out = (struct action){.kind = ACTION_ELECTION};
	return finish(&out->election.definition, arena, &w, text);
}

enum err election_pack_actions(struct election_option *option,
			       struct arena *arena,
			       const struct action_list *actions,
			       struct err_text *text)
{
	struct writer w;
	enum err err = actions_check_form(actions, text);

	option->actions = (struct bytes){NULL, 0};
	if (err || actions->count == 0)
		return err;

	size_t size = actions_size(actions);

	writer_init(&w, mem_take(size), size);
	actions_write(&w, actions);
	return finish(&option->actions, arena, &w, text);
}
