/* Anchors: what the main chain is told of the state. SPEC main-chain 6. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/bridge/lost_releases.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

/* ---- For readers ---- */

uint32_t governance_anchor_count(const struct governance *g)
{
	return g->chains.anchor_count;
}

const struct chain_anchor *governance_anchor_at(const struct governance *g,
						uint32_t place)
{
	return place < g->chains.anchor_count ? &g->chains.anchors[place]->a
					      : NULL;
}

const struct chain_anchor *governance_anchor(const struct governance *g,
					     uint64_t height)
{
	const struct anchor_entry *a = anchor_of(g, height);

	return a ? &a->a : NULL;
}

uint32_t governance_anchor_leaves(const struct governance *g, uint64_t height)
{
	const struct anchor_entry *a = anchor_of(g, height);

	return a ? a->leaves : 0;
}

/* ---- Life ---- */

struct anchor_entry *anchor_of(const struct governance *g, uint64_t height)
{
	struct anchor_entry *const *list = g->chains.anchors;
	uint32_t low = 0, high = g->chains.anchor_count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (list[middle]->a.data.height < height)
			low = middle + 1;
		else
			high = middle;
	}
	return low < g->chains.anchor_count &&
			       list[low]->a.data.height == height
		       ? list[low]
		       : NULL;
}

struct anchor_entry *anchor_add(struct governance *g)
{
	struct chains *c = &g->chains;
	struct anchor_entry *a = mem_alloc(sizeof(*a));

	if (c->anchor_count == c->anchor_room) {
		c->anchor_room = c->anchor_room ? 2 * c->anchor_room : 16;
		c->anchors = mem_resize(c->anchors,
					c->anchor_room *
						sizeof(struct anchor_entry *));
	}
	c->anchors[c->anchor_count++] = a;
	return a;
}

void anchor_free(struct anchor_entry *a)
{
	signatures_drop(&a->a.signatures);
	reports_fini(&a->reports);
	free(a);
}

static void changed(struct governance *g, struct anchor_entry *a,
		    enum chain_step step)
{
	const struct governance_event event = {
		.kind = EVENT_ANCHOR,
		.account = NO_ACCOUNT,
		.from = step,
		.amount = a->a.data.height,
	};
	uint32_t place = g->chains.anchor_count;

	while (g->chains.anchors[place - 1] != a)
		place--;
	pending_chain(g, PENDING_ANCHOR, place, 0, &a->pending);
	if (step)
		event_add(g, &event);
}

/* Only the latest is signed. */
void anchors_skip_last(struct governance *g)
{
	struct chains *c = &g->chains;
	struct anchor_entry *last =
		c->anchor_count > 0 ? c->anchors[c->anchor_count - 1] : NULL;

	if (!last || last->a.settled.outcome != CHAIN_PENDING)
		return;
	last->a.settled.outcome = CHAIN_SKIPPED;
	signatures_drop(&last->a.signatures);
	changed(g, last, STEP_SKIPPED);
}

static void find_digest(const struct governance *g, struct hash *out,
			const struct chain_anchor_data *data)
{
	struct hash domain;

	governance_chain_domain(g, &domain, g->chains.main->s.id, data->epoch);
	chain_anchor_digest(out, &domain, data);
}

bool anchor_had_digest(const struct governance *g, const struct anchor_entry *a,
		       const struct hash *digest)
{
	struct chain_anchor_data data = a->a.data;
	struct hash before;

	data.epoch = governance_chain_epoch_at(g, g->chains.main->s.id,
					       a->a.made_height);
	for (; data.epoch < a->a.data.epoch; data.epoch++) {
		find_digest(g, &before, &data);
		if (hash_equal(&before, digest))
			return true;
	}
	return false;
}

/* One that was skipped may still be reported. */
void anchors_turn(struct governance *g)
{
	struct chains *c = &g->chains;

	for (uint32_t i = 0; i < c->anchor_count; i++) {
		struct anchor_entry *a = c->anchors[i];
		bool is_open = a->a.settled.outcome == CHAIN_PENDING;

		if (!is_open && a->reports.count == 0)
			continue;
		reports_fini(&a->reports);
		if (is_open) {
			signatures_restart(&a->a.signatures);
			a->a.certified = false;
			a->a.data.epoch = c->main->s.epoch;
			find_digest(g, &a->a.signatures.digest, &a->a.data);
		}
		changed(g, a, 0);
	}
}

static void make(struct governance *g)
{
	const struct chain_entry *main = g->chains.main;
	struct chain_anchor_data data = {
		.epoch = main->s.epoch,
		.height = g->chains.noted.height,
		.checkpoint = g->chains.noted.checkpoint,
		.state_root = g->chains.noted.state_root,
	};
	uint32_t leaves = g->chains.noted.leaves;
	struct anchor_entry *a;

	anchors_skip_last(g);
	a = anchor_add(g);
	outcomes_root(&g->chains.outcomes, &data.outcome_root, leaves);
	a->a.data = data;
	find_digest(g, &a->a.signatures.digest, &a->a.data);
	a->a.made_ms = g->advance.time_ms;
	a->a.made_height = g->advance.height;
	a->leaves = leaves;
	g->chains.checkpoints = 0;
	g->globals_pending = true;
	changed(g, a, STEP_MADE);
}

bool governance_wants_checkpoints(const struct governance *g)
{
	return g->chains.main || g->validators.begun;
}

/* An early checkpoint counts only where no checkpoint is on record, because an
 * idle network may not make a regular checkpoint for a day. */
static void note_checkpoint(struct governance *g, uint64_t height,
			    const struct hash *checkpoint,
			    const struct hash *state_root, bool early)
{
	struct chains *c = &g->chains;

	work_finish(g);
	if (!early || g->validators.checkpoints[0].height == 0)
		validators_note_checkpoint(g, height, checkpoint);
	if (!c->main)
		return;
	if (!early || c->checkpoints == 0)
		c->checkpoints++;
	c->noted.height = height;
	c->noted.checkpoint = *checkpoint;
	c->noted.state_root = *state_root;
	c->noted.leaves = c->outcomes.count;
	g->globals_pending = true;
}

void governance_note_checkpoint(struct governance *g, uint64_t height,
				const struct hash *checkpoint,
				const struct hash *state_root)
{
	note_checkpoint(g, height, checkpoint, state_root, false);
}

void governance_note_early_checkpoint(struct governance *g, uint64_t height,
				      const struct hash *checkpoint,
				      const struct hash *state_root)
{
	note_checkpoint(g, height, checkpoint, state_root, true);
}

/* Well within the shortest silence after which a recovery set may speak. */
#define SIGN_OF_LIFE_MS (7 * MS_DAY)

/* The latest gateway epoch for which the anchor provides a key proof. An anchor
 * that was pending during a rotation can be settled by a transaction of the old
 * signers, which drops its signatures while the rotation still needs them. */
static uint64_t proven_epoch(const struct governance *g,
			     const struct chain_anchor *a)
{
	if (a->settled.outcome == CHAIN_PENDING ||
	    governance_protocol(g, g->advance.height) <
		    PROTOCOL_INHERITED_ANCHORS)
		return a->data.epoch;
	return governance_chain_epoch_at(g, g->chains.main->s.id,
					 a->made_height);
}

/* Gateways wait for anything that new members sign, and take a long silence for
 * lost keys: a network with nothing to say has to speak, too. */
static bool is_awaited(const struct governance *g,
		       const struct anchor_entry *last)
{
	if (g->chains.checkpoints == 0 ||
	    governance_protocol(g, g->advance.height) < PROTOCOL_IDLE_ANCHORS)
		return false;
	if (g->chains.main->s.epoch > (last ? proven_epoch(g, &last->a) : 1) ||
	    lost_releases_need_anchor(g, last ? last->a.made_ms : 0))
		return true;
	return last && g->advance.time_ms - last->a.made_ms >= SIGN_OF_LIFE_MS;
}

/* Any free transaction causes a checkpoint, so their number alone must not
 * decide how often validators pay for an anchor. */
static bool has_enough_checkpoints(const struct governance *g,
				   const struct anchor_entry *last)
{
	const uint64_t count =
		governance_param_global(&g->params, PARAM_ANCHOR_CHECKPOINTS);

	if (g->chains.checkpoints < count)
		return false;
	return !last || !rule_applies(g, PROTOCOL_PACED_ANCHORS) ||
	       g->advance.time_ms - last->a.made_ms >=
		       count * governance_param_global(&g->params,
						       PARAM_ANCHOR_MS);
}

/* SPEC main-chain 6. All say that there is a checkpoint behind that of the
 * last anchor. */
static bool is_due(const struct governance *g)
{
	const struct chains *c = &g->chains;
	const struct anchor_entry *last =
		c->anchor_count > 0 ? c->anchors[c->anchor_count - 1] : NULL;

	if (has_enough_checkpoints(g, last) || is_awaited(g, last))
		return true;
	if (!last)
		return c->noted.leaves > 0;
	return c->noted.leaves > last->leaves &&
	       g->advance.time_ms - last->a.made_ms >=
		       governance_param_global(&g->params, PARAM_ANCHOR_MS);
}

void anchors_advance(struct governance *g)
{
	const struct chain_state *main = governance_main_chain(g);

	if (main && main->open && !main->closing && is_due(g))
		make(g);
}

void anchor_signed(struct governance *g, struct anchor_entry *a)
{
	bool before = a->a.certified;

	a->a.certified = is_quorum(&g->chains, a->a.signatures.weight, false);
	changed(g, a, a->a.certified && !before ? STEP_CERTIFIED : 0);
}

void anchor_settle(struct governance *g, struct anchor_entry *a)
{
	const struct said *said = reports_settled(&g->chains, &a->reports);

	if (said) {
		settled_from(&a->a.settled, said);
		signatures_drop(&a->a.signatures);
		reports_fini(&a->reports);
	}
	changed(g, a, said ? STEP_EXECUTED : 0);
}
