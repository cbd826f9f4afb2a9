#include "consensus/consensus.h"

#include "base/arena.h"
#include "base/assert.h"
#include "consensus/state.h"

#include <stdlib.h>
#include <string.h>

void consensus_config_defaults(struct consensus_config *config)
{
	config->delta_ms = 200;
	config->delta_max_ms = 5000;
	config->heartbeat_ms = 5000;
	config->interval_ms = 6;
	config->drift_ms = 1000;
	config->window = CONSENSUS_DEFAULT_WINDOW;
}

struct consensus *consensus_new(const struct consensus_config *config)
{
	struct consensus *c = mem_alloc(sizeof(*c));

	assert(config->window >= 16 && config->window <= CONSENSUS_WINDOW_MAX);
	assert(config->delta_ms > 0 &&
	       config->delta_max_ms >= config->delta_ms);
	assert(config->me == CONSENSUS_OBSERVER ||
	       (config->me < config->voters->count && config->sign));
	assert(!config->log_is_old || config->recalls);
	c->config = *config;
	c->voters = *config->voters;
	c->config.voters = &c->voters;
	c->config.root_certificate = NULL;
	if (config->announcers == 0)
		c->config.announcers = CONSENSUS_DEFAULT_ANNOUNCERS;
	views_init(&c->views, &c->voters, config->window, config->root.view);
	output_init(c);
	c->log_position = config->log_position;
	rules_set_root(c, &config->root, config->root_certificate);
	c->recheck_ms = CONSENSUS_NEVER;
	c->recall.ask_ms = CONSENSUS_NEVER;
	return c;
}

void consensus_free(struct consensus **c)
{
	if (!*c)
		return;
	output_fini(*c);
	views_fini(&(*c)->views);
	free(*c);
	*c = NULL;
}

void consensus_config_next(struct consensus_config *next,
			   const struct consensus *c)
{
	assert(c->root.seals);
	memset(&next->root, 0, sizeof(next->root));
	next->root.height = c->root.height;
	next->root.time_ms = c->root.time_ms;
	next->root.digest = c->root.digest;
	next->log_position = c->log_position;
	next->recalls = consensus_signed_before(c, c->root.view);
	/* A recovery that ended well before the seal also covers the next
	 * epoch, because that epoch had not begun. */
	next->log_is_old = next->recalls && c->from_view != 0 &&
			   c->from_view >= c->root.view - 1;
}

/* An answer or a command of the host that is of no use any more. */
static enum err drop(struct consensus *c, enum consensus_reason why)
{
	reasons_judge(c, MATTER_MESSAGE, c->view, why);
	return ERR_STALE;
}

/* SPEC consensus 11: after a restart the node counts its own logged
 * votes again, resumes at the highest recorded view, and re-sends. */
static enum err start(struct consensus *c)
{
	if (c->started)
		return drop(c, WHY_REPEATED);
	c->started = true;
	c->finalised_ms = c->now_ms;
	recall_begin(c);
	recover_resume(c);
	return ERR_OK;
}

static enum err payload_event(struct consensus *c,
			      const struct consensus_event *ev)
{
	for (uint64_t v = c->views.low; v < c->views.limit; v++) {
		struct held_block *block;

		if (!views_peek(&c->views, v))
			continue;
		block = slot_block(views_slot(&c->views, v),
				   &ev->payload.digest);
		if (!block)
			continue;
		if (block->payload != PAYLOAD_ASKED)
			return drop(c, WHY_UNASKED);
		block->payload = ev->payload.verdict == PAYLOAD_VALID
					 ? PAYLOAD_GOOD
					 : PAYLOAD_BAD;
		return ERR_OK;
	}
	return drop(c, WHY_UNASKED);
}

/* SPEC consensus 2: what was built fits the parent that it was asked for. A
 * notarization of a view that was passed over may have come since. */
static enum err built_event(struct consensus *c,
			    const struct consensus_event *ev)
{
	uint64_t parent_view = c->build_on_view;
	struct hash parent = c->build_on;
	struct block_header h;

	if (ev->built.view != c->view || c->build != BUILD_ASKED)
		return drop(c, WHY_UNASKED);
	c->build = BUILD_NOTHING;
	if (ev->built.nothing)
		return ERR_OK;
	if (MUTANT(OTHER_PARENT) &&
	    !rules_find_parent(c, &parent_view, &parent))
		return drop(c, WHY_UNASKED);
	if (!rules_child(c, &h, parent_view, &parent, ev->built.time_ms))
		return drop(c, WHY_UNASKED);
	h.payload = ev->built.payload;
	h.evidence = ev->built.evidence;
	h.set_change = ev->built.set_change;
	if (!sign_proposal(c, views_slot(&c->views, c->view), &h))
		return ERR_SIGN_REFUSED;
	return ERR_OK;
}

static enum err imported_event(struct consensus *c,
			       const struct consensus_event *ev)
{
	const struct consensus_root *root = &ev->imported.root;

	if (root->height <= c->root.height || root->view <= c->root.view ||
	    c->root.seals)
		return drop(c, WHY_SETTLED);
	rules_set_root(c, root, ev->imported.certificate);
	for (uint32_t i = 0; i < c->voters.count; i++)
		c->seen[i] = c->view;
	return ERR_OK;
}

static enum err dispatch(struct consensus *c, const struct consensus_event *ev)
{
	switch (ev->kind) {
	case CONSENSUS_START:
		return start(c);
	case CONSENSUS_TIMER:
		return ERR_OK;
	case CONSENSUS_WORK:
		c->host_work = ev->work;
		if (ev->work && c->build == BUILD_NOTHING)
			c->build = BUILD_NONE;
		return ERR_OK;
	case CONSENSUS_PROPOSAL:
		return receive_proposal(c, ev);
	case CONSENSUS_VOTE:
		return receive_vote(c, &ev->vote);
	case CONSENSUS_CERTIFICATE:
		return receive_certificate(c, &ev->certificate);
	case CONSENSUS_REQUEST:
		return receive_request(c, ev);
	case CONSENSUS_BLOCK:
		return receive_block(c, &ev->block);
	case CONSENSUS_PAYLOAD:
		return payload_event(c, ev);
	case CONSENSUS_BUILT:
		return built_event(c, ev);
	case CONSENSUS_IMPORTED:
		return imported_event(c, ev);
	case CONSENSUS_SYNCING:
		c->syncing = ev->syncing;
		if (!ev->syncing)
			recall_again(c);
		return ERR_OK;
	case CONSENSUS_PEER:
		return recall_peer(c, ev);
	case CONSENSUS_RECALL:
		return recall_answer(c, ev);
	case CONSENSUS_RECORDS:
		return recall_take(c, ev);
	}
	return ERR_STALE;
}

enum err consensus_step(struct consensus *c, const struct consensus_event *ev,
			struct consensus_update *up)
{
	enum err err = ERR_NOT_READY;

	output_begin(c);
	reasons_begin(c, ev->explain);
	c->now_ms = ev->now_ms > c->now_ms ? ev->now_ms : c->now_ms;
	c->wall_ms = ev->wall_ms;
	if (c->started || ev->kind == CONSENSUS_START) {
		c->recall.is_confirmed = ev->is_confirmed;
		recall_set_paused(c, ev);
		err = dispatch(c, ev);
		rules_settle(c);
		sign_judge(c, ev->log_durable);
	} else {
		reasons_judge(c, MATTER_MESSAGE, c->view, WHY_NOT_STARTED);
	}
	reasons_end(c);
	output_end(c, up);
	return err;
}

const struct block_header *consensus_block(const struct consensus *c,
					   const struct hash *digest)
{
	for (uint64_t v = c->views.limit; v-- > c->views.low;) {
		const struct held_block *block =
			views_block(&c->views, v, digest);

		if (block)
			return &block->header;
	}
	return NULL;
}

const struct signature *consensus_block_signature(const struct consensus *c,
						  const struct hash *digest)
{
	for (uint64_t v = c->views.limit; v-- > c->views.low;) {
		const struct held_block *block =
			views_block(&c->views, v, digest);

		if (block)
			return block->is_signed ? &block->signature : NULL;
	}
	return NULL;
}

const struct certificate *consensus_certificate(const struct consensus *c,
						enum vote_kind kind,
						uint64_t view)
{
	if (kind == VOTE_PROPOSAL)
		return NULL;
	if (kind == VOTE_FINALIZE && view == c->root.view &&
	    c->has_root_certificate)
		return &c->root_certificate;
	return slot_certificate(views_peek(&c->views, view), kind);
}

const struct consensus_root *consensus_root(const struct consensus *c)
{
	return &c->root;
}

uint64_t consensus_view(const struct consensus *c)
{
	return c->view;
}

uint64_t consensus_last_own_finalize(const struct consensus *c)
{
	for (uint64_t v = c->views.limit - 1; v > c->root.view; v--) {
		const struct slot *s = views_peek(&c->views, v);

		if (s && slot_has_voted(s, c->config.me, VOTE_FINALIZE))
			return v;
	}
	return c->root.view;
}

const struct block_header *consensus_last_supported(const struct consensus *c)
{
	const uint32_t me = c->config.me;

	if (me == CONSENSUS_OBSERVER)
		return NULL;
	for (uint64_t v = c->view; v > c->root.view; v--) {
		const struct slot *s = views_peek(&c->views, v);
		const struct held_block *block =
			s && slot_has_voted(s, me, VOTE_NOTARIZE)
				? views_block(&c->views, v, &s->notarized[me])
				: NULL;

		if (block)
			return &block->header;
	}
	return NULL;
}

void consensus_status(const struct consensus *c, struct consensus_status *out)
{
	memset(out, 0, sizeof(*out));
	out->epoch = c->voters.epoch;
	out->view = c->view;
	out->leader = electorate_leader(&c->voters, c->view);
	out->finalised_view = c->root.view;
	out->finalised_height = c->root.height;
	out->delta_ms = timers_delta(c);
	out->working = c->clock_ms != CONSENSUS_NEVER;
	out->syncing = c->syncing;
	out->may_sign = sign_blocked(c) == WHY_NONE;
	out->recalling = c->recall.open || c->is_paused;
	out->log_is_old = c->from_view > c->view;
	recall_missing(c, &out->untold);
	for (uint32_t i = 0; i < c->voters.count; i++) {
		if (i == c->config.me || c->view <= c->seen[i] + SKIP_VIEWS)
			voter_set_add(&out->seen, i);
	}
}
