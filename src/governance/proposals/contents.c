#include "governance/proposals/contents.h"

#include "base/arena.h"
#include "governance/bridge/chains.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"
#include "governance/elections/current_rules.h"

#include <stdlib.h>

static const struct action_list NONE = {NULL, 0};

enum err contents_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct action_list *actions, uint32_t type,
			struct err_text *text)
{
	const struct execution x = {
		.type = (enum proposal_type)type,
		.proposer = ctx->account,
		.height = ctx->height,
		.time_ms = ctx->time_ms,
	};
	enum err err = actions_check(actions, x.type,
				     governance_protocol(g, x.height), text);

	if (!err && (ctx->admits || governance_protocol(g, x.height) >=
					    PROTOCOL_CALL_DATA_LIMIT))
		err = actions_admit(actions, text);
	if (!err && ctx->admits) {
		struct action_list all;
		struct action *memory = election_flatten(&all, actions);

		err = chain_actions_admit(g, &all, text);
		free(memory);
	}
	if (err || actions->count == 0)
		return err;
	return execute_preview(g, &x, actions, NULL, text);
}

uint8_t *contents_pack(const struct action_list *actions, size_t *size)
{
	struct writer w;
	uint8_t *raw;

	*size = actions_size(actions);
	raw = mem_alloc(*size);
	writer_init(&w, raw, *size);
	actions_write(&w, actions);
	assert(!w.bad && w.size == *size);
	return raw;
}

void contents_unpack(struct action_list *out, struct action room[ACTIONS_MAX],
		     const uint8_t *raw, size_t size)
{
	bool good = actions_decode(out, room, (struct bytes){raw, size});

	assert(good);
}

void contents_drop(struct entry *e)
{
	free(e->actions);
	e->actions = NULL;
	e->actions_size = 0;
	free(e->count_rules);
	e->count_rules = NULL;
}

/* The summary before any consent or result; zeros for other actions. */
static struct election_summary summary_of(const struct action_list *actions)
{
	struct election_definition d;

	if (!election_of_actions(&d, actions))
		return (struct election_summary){0};
	return (struct election_summary){
		.options = (uint16_t)d.option_count,
		.seats = (uint16_t)d.seats,
		.method = (uint8_t)d.method,
		.office = (uint8_t)d.office,
	};
}

static bool summary_matches(const struct election_summary *s,
			    const struct action_list *actions)
{
	const struct election_summary own = summary_of(actions);

	return s->options == own.options && s->seats == own.seats &&
	       s->method == own.method && s->office == own.office;
}

/* Every ballot is checked against these rules, so they are decoded only once.
 */
static void cache_count_rules(struct entry *e)
{
	struct election_definition d;

	if (!contents_election(e, &d))
		return;
	e->count_rules = mem_take(sizeof(*e->count_rules));
	election_current_rules(e->count_rules, &d, &e->p.election);
}

static void set_actions(struct governance *g, struct entry *e,
			const struct action_list *actions,
			struct election_summary summary)
{
	bool had = e->p.action_count > 0;

	contents_drop(e);
	e->p.action_count = actions->count;
	e->p.appeals = appeal_of(actions);
	e->p.election = summary;
	actions_hash(&e->p.actions_hash, actions);
	if (actions->count == 0 && !had)
		return;
	e->actions = contents_pack(actions, &e->actions_size);
	cache_count_rules(e);
	pending_actions(g, e, (struct bytes){e->actions, e->actions_size});
}

void contents_sketch(struct entry *e, const struct action_list *actions)
{
	e->p.action_count = actions->count;
	e->p.appeals = appeal_of(actions);
	e->p.election = summary_of(actions);
	actions_hash(&e->p.actions_hash, actions);
	if (actions->count > 0)
		e->actions = contents_pack(actions, &e->actions_size);
}

void contents_set(struct governance *g, struct entry *e, struct bytes title,
		  struct bytes description, const struct action_list *actions)
{
	proposal_text_hash(&e->p.text_hash, title, description);
	entry_texts_set_title(&e->texts, title);
	e->watching.title = title_skeleton(title);
	set_actions(g, e, actions, summary_of(actions));
	watch_payload(g, e, title, description, actions);
	proposal_compute_id(&e->p.id, &g->genesis,
			    governance_proposer_key(g, &e->p), &e->p);
	pending_texts(g, e, title, description);
}

void contents_put_candidates(struct governance *g, struct entry *e,
			     const struct election_definition *d)
{
	struct election_summary summary = e->p.election;
	struct action action = {.kind = ACTION_ELECTION};
	struct writer w;

	writer_init(&w, mem_take(LIMIT_ELECTION_BYTES), LIMIT_ELECTION_BYTES);
	election_write(&w, d);
	assert(!w.bad);
	action.election.definition = (struct bytes){w.data, w.size};
	summary.options = (uint16_t)d->option_count;
	set_actions(g, e, &(struct action_list){&action, 1}, summary);
	free(w.data);
	proposal_compute_id(&e->p.id, &g->genesis,
			    governance_proposer_key(g, &e->p), &e->p);
	pending_proposal(g, e);
}

void contents_set_candidates(struct governance *g, struct entry *e,
			     const struct election_definition *d)
{
	contents_put_candidates(g, e, d);
	event_add(g, &(struct governance_event){.kind = EVENT_AMENDED,
						.proposal = e->p.number,
						.account = e->p.proposer,
						.state = e->p.state});
}

void contents_actions(const struct entry *e, struct action_list *out,
		      struct action room[ACTIONS_MAX])
{
	*out = NONE;
	if (e->actions)
		contents_unpack(out, room, e->actions, e->actions_size);
}

bool contents_election(const struct entry *e, struct election_definition *out)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions;

	contents_actions(e, &actions, room);
	return election_of_actions(out, &actions);
}

bool contents_load(struct entry *e, struct bytes actions)
{
	struct action room[ACTIONS_MAX];
	struct action_list list;
	struct hash hash;

	if (!actions_read(&list, room, actions))
		return false;
	actions_hash(&hash, &list);
	if (!hash_equal(&hash, &e->p.actions_hash) ||
	    list.count != e->p.action_count ||
	    appeal_of(&list) != e->p.appeals ||
	    !summary_matches(&e->p.election, &list))
		return false;
	if (proposal_needs_actions(&e->p)) {
		e->actions = mem_copy(actions.data, actions.size);
		e->actions_size = actions.size;
		cache_count_rules(e);
	}
	return true;
}

bool contents_is_consistent(const struct proposal *p)
{
	struct hash none;

	actions_hash(&none, &NONE);
	return (p->action_count == 0) == hash_equal(&none, &p->actions_hash);
}
