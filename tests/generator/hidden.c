/* Hidden votes: the mode of a proposal, encrypted ballots, and trustees that
 * are sometimes absent or send false messages. */
#include "tests/generator/internal.h"

#include "governance/hidden/ballot.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/hidden/turn.h"

#include <stdlib.h>

uint32_t gen_privacy(struct generator *gen)
{
	if (gen->protocol < PROTOCOL_HIDDEN_VOTES || !gen_one_in(gen, 6))
		return PRIVACY_PUBLIC;
	return gen_one_in(gen, governance_counts_heads(gen->g) ? 2 : 20)
		       ? PRIVACY_SECRET
		       : PRIVACY_SEALED;
}

static bool is_faulty(struct generator *gen, uint32_t one_in)
{
	return !gen->options.guide && gen_one_in(gen, one_in);
}

static struct group_seed roll_seed(struct dice *dice)
{
	struct group_seed seed;

	for (size_t i = 0; i < sizeof(seed.b); i++)
		seed.b[i] = (uint8_t)dice_roll(dice, 256);
	return seed;
}

/* The generator's values fit a byte, so the layout depends only on the number
 * of options. */
static bool pack(struct plaintext *out, const struct ballot *b,
		 uint32_t options)
{
	uint32_t values[COUNT_OPTIONS_MAX] = {0};
	struct plaintext_layout layout;
	struct marks marks;

	if (marks_decode(&marks, b->marks, NULL))
		return false;
	for (size_t i = 0; i < marks.count; i++)
		values[marks.list[i].option] = marks.list[i].value;
	return plaintext_layout_init(&layout, options, UINT8_MAX) &&
	       plaintext_pack(out, layout, (uint8_t)b->choice, values);
}

void gen_seal(struct generator *gen, struct ballot *b, const struct proposal *p,
	      uint32_t voter)
{
	const struct group_seed seed = roll_seed(&gen->dice);
	struct hidden_field field = {.key = p->vote_key, .voter = voter};
	struct plaintext plaintext;
	struct vote_context vote;

	if (!proposal_has_key(p) || is_faulty(gen, 50) ||
	    !pack(&plaintext, b, p->election.options))
		return;
	if (is_faulty(gen, 12))
		plaintext.b[gen_roll(gen, 8)] = (uint8_t)gen_roll(gen, 8);
	field.voter += is_faulty(gen, 50);
	vote_context_init(&vote, &p->id, p->vote_key);
	if (!ballot_encrypt(&field.encrypted, &vote, field.voter, &plaintext,
			    &seed))
		return;

	uint8_t *room = gen_alloc(gen, HIDDEN_FIELD_BYTES);

	hidden_field_write(room, &field);
	*b = (struct ballot){.proposal = p->number,
			     .choice = CHOICE_HIDDEN,
			     .has_id = true,
			     .id = p->id,
			     .hidden = {room, HIDDEN_FIELD_BYTES}};
}

bool gen_proxy_member(struct generator *gen, uint32_t *out,
		      const struct proposal *p, uint32_t proxy)
{
	uint32_t count = 0;
	struct proxy_member *list =
		governance_proxy_mandates(gen->g, p, proxy, &count);

	/* The member may have voted in person, or exceed the limit. */
	if (count > 0)
		*out = list[gen_roll(gen, count)].account;
	free(list);
	return count > 0;
}

bool gen_action_trustees(struct generator *gen, struct action *a)
{
	if (!gen_one_in(gen, 3))
		a->trustees = gen_keys(gen, 1 + gen_roll(gen, 4), gen_member);
	return true;
}

static bool awaits_trustees(const struct proposal *p)
{
	return proposal_awaits_key(p) || p->state == STATE_DECRYPTING;
}

/* A guided trustee is correct, so it repeats no part. */
static uint32_t choose_part(struct generator *gen, const struct hidden_vote *v)
{
	const uint32_t any = gen_roll(gen, secret_parts(v));

	for (uint32_t i = 0; gen->options.guide && i < secret_parts(v); i++)
		if (!(v->mix.received >> i & 1))
			return i;
	return any;
}

/* The generator stores no turn, so it proves the same turn again for its part.
 * A corrupted head is therefore replaced, like that of a restarted trustee. */
static bool make_turn(struct generator *gen, struct payload_trustee *out,
		      uint32_t number, const struct trustee *t,
		      const struct group_seed *seed)
{
	const struct hidden_vote *v = governance_hidden_vote(gen->g, number);
	struct turn *turn = turn_new(gen->g, number, t);
	const bool is_proven = turn && !turn_prove(turn, seed, seed, NULL);
	uint8_t room[TURN_PART_BYTES_MAX];

	if (is_proven) {
		if (turn_is_accepted(turn, v))
			turn_part(out, room, turn, choose_part(gen, v));
		else
			turn_head(out, turn);

		uint8_t *data = gen_alloc(gen, out->data.size);

		memcpy(data, out->data.data, out->data.size);
		if (is_faulty(gen, 20))
			data[gen_roll(gen, (uint32_t)out->data.size)] ^= 1;
		out->data.data = data;
	}
	turn_free(turn);
	return is_proven;
}

static bool needs_seeds(const struct proposal *p)
{
	return proposal_is_hidden(p) && p->ended_ms == 0;
}

/* Only some votes lose seeds, so that the others are still decrypted. */
static struct actor *lose_seed(struct generator *gen, struct payload *p)
{
	const struct proposal *target = gen_proposal(gen, needs_seeds);
	const struct hidden_vote *v =
		target ? governance_hidden_vote(gen->g, target->number) : NULL;

	if (!v || v->count == 0 || target->number % 3 != 0)
		return NULL;
	p->trustee = (struct payload_trustee){.proposal = target->number,
					      .step = TRUSTEE_LOST,
					      .round = v->dkg.attempt};
	p->trustee.round += is_faulty(gen, 10);
	return gen_find(gen, &v->trustees[gen_roll(gen, v->count)].key);
}

struct actor *gen_trustee(struct generator *gen, struct payload *p)
{
	if (gen->protocol >= PROTOCOL_LOST_SEEDS && is_faulty(gen, 12))
		return lose_seed(gen, p);
	return gen_trustee_of(gen, p, gen_proposal(gen, awaits_trustees));
}

struct actor *gen_trustee_of(struct generator *gen, struct payload *p,
			     const struct proposal *target)
{
	const struct hidden_vote *v =
		target ? governance_hidden_vote(gen->g, target->number) : NULL;

	if (!v || v->count == 0)
		return NULL;

	const uint32_t index = gen_roll(gen, v->count);
	const struct trustee *t = &v->trustees[index];
	struct dice own = gen_dice_for(gen, TOPIC_TRUSTEE,
				       (uint64_t)target->number * 8 + index);
	const struct group_seed seed = roll_seed(&own);
	uint8_t *room = gen_alloc(gen, TRUSTEE_MESSAGE_BYTES);
	const enum trustee_step step = hidden_awaited_step(v, t);

	/* Some trustees never send one of the steps. */
	if (!gen->options.guide && dice_roll(&own, 40) + 1 == step)
		return NULL;
	if (step >= TRUSTEE_HEAD)
		return make_turn(gen, &p->trustee, target->number, t, &seed)
			       ? gen_find(gen, &t->key)
			       : NULL;
	if (hidden_make_message(&p->trustee, room, v, target->number, t, &seed,
				NULL))
		return NULL;
	if (is_faulty(gen, 30))
		room[gen_roll(gen, (uint32_t)p->trustee.data.size)] ^= 1;
	return gen_find(gen, &t->key);
}
