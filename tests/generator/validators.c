/* The validator set and the protocol version. */
#include "tests/generator/internal.h"

#include "consensus/evidence.h"

#define EVIDENCE_BYTES 1024U

static uint64_t planned_weight(const struct generator *gen,
			       const struct actor *node)
{
	return validator_plan_weight(&governance_settings(gen->g)->validators,
				     &node->key);
}

static bool may_remove(const struct generator *gen, const struct actor *node)
{
	return !gen->options.live_nodes ||
	       node >= &gen->actors[GENERATOR_KEPT_NODES];
}

static struct actor *node_owner(struct generator *gen)
{
	return gen_founder(gen, 0);
}

struct actor *gen_declare(struct generator *gen, struct payload *p)
{
	struct payload_declare *d = &p->declare;

	if (!governance_last_checkpoint(gen->g, &d->height, &d->checkpoint))
		return NULL;
	d->protocol =
		gen_one_in(gen, 10) ? gen->protocol : gen->options.protocol_max;
	if (gen_one_in(gen, 2))
		d->owner = node_owner(gen)->key;
	if (gen_one_in(gen, 2)) {
		d->host = gen_text("node.invalid");
		d->port = 1 + gen_roll(gen, UINT16_MAX);
	}
	return gen_node(gen);
}

struct actor *gen_leave(struct generator *gen, struct payload *p)
{
	struct actor *node = gen_node(gen);

	(void)p;
	return may_remove(gen, node) && gen_one_in(gen, 6) ? node : NULL;
}

struct actor *gen_replace(struct generator *gen, struct payload *p)
{
	struct payload_replace *r = &p->replace;
	struct actor *fresh = gen_node(gen);
	struct hash digest;

	r->old = gen_node(gen)->key;
	governance_replace_digest(&digest, gen->genesis, &r->old, &fresh->key,
				  &r->owner);
	gen_sign(&r->signature, node_owner(gen), digest.b, HASH_BYTES);
	return fresh;
}

/* A sponsored newcomer later sends transactions that only members may send. One
 * founder sponsors most nodes, in order to reach the limit. */
struct actor *gen_sponsor(struct generator *gen, struct payload *p)
{
	p->sponsor.node =
		(gen_one_in(gen, 2) ? gen_newcomer(gen) : gen_node(gen))->key;
	return gen_one_in(gen, 4) ? gen_member(gen) : node_owner(gen);
}

static struct bytes sign_statement(struct generator *gen, struct signature *out,
				   const struct actor *node,
				   const struct statement *statement)
{
	uint8_t *bytes = gen_alloc(gen, STATEMENT_BYTES);

	statement_bytes(bytes, gen->genesis, statement);
	gen_sign(out, node, bytes, STATEMENT_BYTES);
	return (struct bytes){bytes, STATEMENT_BYTES};
}

/* Two consensus votes for different blocks in one view. */
struct actor *gen_evidence(struct generator *gen, struct payload *p)
{
	const uint32_t epoch =
		gen_recent(gen, governance_running_epoch(gen->g) + 1) - 1;
	const struct validator_set *set = governance_validators(gen->g, epoch);
	const struct actor *offender = gen_node(gen);
	struct statement vote = {
		.kind = gen_one_in(gen, 2) ? VOTE_NOTARIZE : VOTE_FINALIZE,
		.epoch = epoch,
		.view = ledger_last_block(gen->ledger)->view + 1,
		.digest = {{1}},
	};
	struct evidence e = {
		.kind = vote.kind == VOTE_NOTARIZE ? EVIDENCE_TWO_NOTARIZE
						   : EVIDENCE_TWO_FINALIZE,
		.epoch = epoch,
		.view = vote.view,
		.signer = validator_set_find(set, &offender->key),
	};
	struct writer w;

	if (e.signer == set->count || !gen_one_in(gen, 4))
		return NULL;
	e.first = sign_statement(gen, &e.first_signature, offender, &vote);
	vote.digest.b[0]++;
	e.second = sign_statement(gen, &e.second_signature, offender, &vote);
	writer_init(&w, gen_alloc(gen, EVIDENCE_BYTES), EVIDENCE_BYTES);
	evidence_write(&w, &e);
	assert(!w.bad);
	p->evidence.raw = (struct bytes){w.data, w.size};
	return gen_node(gen);
}

bool gen_action_validators(struct generator *gen, struct action *a)
{
	const bool is_node = gen->options.live_nodes || !gen_one_in(gen, 16);
	const struct actor *node = is_node ? gen_node(gen) : gen_member(gen);
	const uint64_t current = planned_weight(gen, node);

	a->validators.key = node->key;
	a->validators.weight = gen_one_in(gen, 6) ? 2 : 1;
	/* A live node that may be faulty stays below a third of the weight. */
	if (gen->options.live_nodes && may_remove(gen, node))
		a->validators.weight = 1;
	if (current > 0 && may_remove(gen, node) && gen_one_in(gen, 2))
		a->validators.weight = 0;
	return a->validators.weight != current;
}

/* A height that the network reaches soon after a vote, at its pace so far. */
static uint64_t height_after_vote(struct generator *gen)
{
	const struct ledger_block *last = ledger_last_block(gen->ledger);
	const uint64_t age_ms =
		last->time_ms - gen->options.time_ms + MS_SECOND;
	const uint64_t ahead_ms = 8000 + gen_roll(gen, 10000);

	return last->height + last->height * ahead_ms / age_ms + 10 +
	       gen_roll(gen, 20);
}

bool gen_action_upgrade(struct generator *gen, struct action *a)
{
	const uint32_t supported = gen->options.protocol_max;

	a->upgrade.height = height_after_vote(gen);
	if (gen_one_in(gen, 10))
		a->upgrade.version = gen->protocol; /* cancels an upgrade */
	else if (gen->protocol < supported)
		a->upgrade.version =
			supported - gen_roll(gen, supported - gen->protocol);
	else if (!gen->options.live_nodes)
		a->upgrade.version = supported + 1; /* never activates */
	return a->upgrade.version > 0;
}
