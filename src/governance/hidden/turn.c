/* The proof and the messages of an honest trustee's turn. */
#include "governance/hidden/turn.h"

#include "base/arena.h"
#include "governance/hidden/internal.h"

#include <stdlib.h>

struct turn {
	uint32_t proposal;
	uint32_t round;
	uint32_t count;	 /* of inputs and of rows */
	uint8_t trustee; /* its number */
	struct public_key key;
	struct dkg dkg;
	struct vote_context vote;
	struct ciphertext *input; /* Owned. */
	union turn_head head;
	void *rows; /* Owned; NULL until it is proven. */
};

static bool takes_turns(const struct hidden_vote *v)
{
	return v->phase == HIDDEN_TURN || v->phase == HIDDEN_VERIFYING;
}

struct turn *turn_new(const struct governance *g, uint32_t number,
		      const struct trustee *t)
{
	const struct entry *e = entry_of(g, number);
	const struct hidden_vote *v = e ? e->hidden : NULL;

	if (!v || !takes_turns(v) || !secret_is_eligible(v, t))
		return NULL;

	struct turn *turn = mem_alloc(sizeof(*turn));

	turn->proposal = number;
	turn->round = secret_round(v);
	turn->count = v->mix.ballots;
	turn->trustee = t->number;
	turn->key = t->key;
	turn->dkg = v->dkg;
	turn->input = parts_input(e);
	vote_context_init(&turn->vote, &e->p.id, e->p.vote_key);
	return turn;
}

void turn_free(struct turn *turn)
{
	if (!turn)
		return;
	free(turn->input);
	free(turn->rows);
	free(turn);
}

bool turn_is_decryption(const struct turn *turn)
{
	return turn->round == turn->dkg.threshold;
}

void turn_list_hash(struct hash *out, const struct turn *turn)
{
	hash_bytes(out, "bcai-gov/list/1", turn->input,
		   turn->count * sizeof(*turn->input));
}

static size_t row_size(const struct turn *turn)
{
	return turn_is_decryption(turn) ? sizeof(struct decryption_row)
					: sizeof(struct shuffle_row);
}

static bool find_share(struct group_scalar *out, const struct turn *turn,
		       const struct group_seed *seed)
{
	const struct dkg *dkg = &turn->dkg;
	const struct dkg_commit own = dkg_make_commit(dkg, turn->trustee, seed);
	struct dkg_complaint complaint;
	const bool is_found =
		memcmp(&own, &dkg->commits[turn->trustee - 1], sizeof(own)) ==
			0 &&
		dkg_make_share(out, &complaint, dkg, turn->trustee, seed);

	group_wipe(&complaint, sizeof(complaint));
	return is_found;
}

static bool decrypt(struct turn *turn, struct group_scalar share,
		    const struct group_seed *fresh)
{
	const struct group_point share_key = point_base(share);
	struct decryption_row *rows = turn->rows;
	bool is_proven =
		decryption_prove(&turn->head.decryption, &turn->vote, share,
				 share_key, decryption_tie_base(), fresh);

	for (uint32_t i = 0; is_proven && i < turn->count; i++)
		is_proven =
			decryption_prove(&rows[i], &turn->vote, share,
					 share_key, turn->input[i].a, fresh);
	return is_proven;
}

enum err turn_prove(struct turn *turn, const struct group_seed *key_seed,
		    const struct group_seed *fresh, struct err_text *text)
{
	struct group_scalar share = {{0}};

	if (turn_is_decryption(turn) && !find_share(&share, turn, key_seed))
		return err_set(text, ERR_KEY_DAMAGED,
			       "the seed for proposal %u does not match the "
			       "trustee's commitment",
			       turn->proposal);
	turn->rows = mem_resize(turn->rows, turn->count * row_size(turn));

	const bool is_proven =
		turn_is_decryption(turn)
			? decrypt(turn, share, fresh)
			: shuffle_prove(&turn->head.shuffle, turn->rows,
					&turn->vote, turn->input, turn->count,
					fresh);

	group_wipe(&share, sizeof(share));
	return is_proven ? ERR_OK
			 : err_set(text, ERR_DATA_DAMAGED,
				   "a ballot of proposal %u has an invalid "
				   "point",
				   turn->proposal);
}

bool turn_is_useful(const struct turn *turn, const struct hidden_vote *v)
{
	const struct trustee *t = hidden_trustee(v, &turn->key);

	return t && takes_turns(v) && secret_round(v) == turn->round &&
	       secret_is_eligible(v, t);
}

static struct bytes head_of(const struct turn *turn)
{
	return (struct bytes){(const uint8_t *)&turn->head,
			      turn_is_decryption(turn)
				      ? sizeof(turn->head.decryption)
				      : sizeof(turn->head.shuffle)};
}

bool turn_is_accepted(const struct turn *turn, const struct hidden_vote *v)
{
	const struct bytes head = head_of(turn);

	return turn_is_useful(turn, v) &&
	       v->mix.steps[v->mix.step].trustee == turn->trustee &&
	       memcmp(&v->mix.steps[v->mix.step].head, head.data, head.size) ==
		       0;
}

uint64_t turn_due_parts(const struct turn *turn, const struct hidden_vote *v)
{
	if (!turn_is_accepted(turn, v))
		return 0;

	const uint64_t missing = secret_all_parts(v) & ~v->mix.received;

	for (uint32_t i = 0; i < v->count; i++)
		if (hidden_awaited_step(v, &v->trustees[i]) == TRUSTEE_HEAD)
			return missing & ~(missing - 1);
	return missing;
}

void turn_head(struct payload_trustee *out, const struct turn *turn)
{
	*out = (struct payload_trustee){.proposal = turn->proposal,
					.step = TRUSTEE_HEAD,
					.round = turn->round,
					.data = head_of(turn)};
}

void turn_part(struct payload_trustee *out, uint8_t room[TURN_PART_BYTES_MAX],
	       const struct turn *turn, uint32_t part)
{
	const size_t size =
		secret_rows_in_part(turn->count, part) * row_size(turn);
	const uint8_t *rows = turn->rows;
	struct hash head;

	assert(rows && size > 0);
	secret_head_hash(&head, head_of(turn));
	memcpy(room, head.b, HASH_BYTES);
	memcpy(room + HASH_BYTES,
	       rows + row_size(turn) * TRUSTEE_PART_ROWS * part, size);
	*out = (struct payload_trustee){.proposal = turn->proposal,
					.step = TRUSTEE_ROWS,
					.round = turn->round,
					.part = part,
					.data = {room, HASH_BYTES + size}};
}
