/* The ballots of a vote, as the simulated voters have signed them. */
#include "governance/hidden/form.h"
#include "governance/voting/marks.h"
#include "proto/codec_tx.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/recount/poll.h"

#include <string.h>

/* Every encryption of the run, the latest first. */
static struct encryption {
	struct ciphertext ciphertext;
	struct plaintext plaintext;
	const struct encryption *next;
} * encryptions;

WRAP(ballot_encrypt);
bool wrap_ballot_encrypt(struct encrypted_ballot *out,
			 const struct vote_context *vote, uint32_t voter,
			 const struct plaintext *plaintext,
			 const struct group_seed *seed)
{
	if (!real_ballot_encrypt(out, vote, voter, plaintext, seed))
		return false;

	const struct encryption e = {out->ciphertext, *plaintext, encryptions};

	encryptions = mem_copy(&e, sizeof(e));
	return true;
}

static const struct plaintext *plaintext_of(const struct ciphertext *c)
{
	for (const struct encryption *e = encryptions; e; e = e->next) {
		if (memcmp(&e->ciphertext, c, sizeof(*c)) == 0)
			return &e->plaintext;
	}
	sim_fail("set-up: a hidden ballot has no known plaintext");
}

static uint32_t largest_mark(const struct count_rules *rules)
{
	if (count_method_is_ranked(rules->method))
		return rules->options;
	if (rules->max_score > 0)
		return rules->max_score;
	return rules->points > 0 ? rules->points : 1;
}

/* SPEC counting 2 and elections 2.2. */
static bool is_valid(const struct poll_account *a,
		     const struct count_rules *rules)
{
	const uint32_t limit = rules->method == COUNT_SCHULZE
				       ? COUNT_OPTIONS_MAX
				       : largest_mark(rules);
	const uint32_t choices =
		rules->method == COUNT_SINGLE ? 1 : rules->max_choices;
	uint64_t count = 0;
	uint64_t sum = 0;
	uint64_t ranks = 1;

	for (uint32_t i = 0; i < rules->options; i++) {
		if (a->marks[i] > limit)
			return false;
		count += a->marks[i] > 0;
		sum += a->marks[i];
		ranks |= UINT64_C(1) << a->marks[i] % 64;
	}
	if ((choices > 0 && count > choices) ||
	    (rules->points > 0 && sum > rules->points) ||
	    (count_method_is_transferable(rules->method) &&
	     ranks + 1 != UINT64_C(2) << count))
		return false;
	return choice_is_known(a->choice) &&
	       (count > 0) == (rules->options > 0 && a->choice == CHOICE_FOR);
}

/* SPEC hidden-votes 2.1. A spoiled ballot is an abstention. */
static void read_plaintext(struct poll_account *a,
			   const struct count_rules *rules,
			   const struct plaintext *plaintext)
{
	uint32_t width = rules->options < PLAINTEXT_BYTES ? 8 : 1;
	bool has_unused_bit = false;

	while ((uint64_t)largest_mark(rules) >> width)
		width++;
	a->choice = plaintext->b[0];
	for (uint32_t i = 0; i < 8 * (PLAINTEXT_BYTES - 1); i++) {
		const uint32_t bit = plaintext->b[1 + i / 8] >> (7 - i % 8) & 1;

		if (i / width < rules->options)
			a->marks[i / width] = 2 * a->marks[i / width] + bit;
		else
			has_unused_bit |= bit;
	}
	if (has_unused_bit || !is_valid(a, rules))
		a->choice = CHOICE_ABSTAIN;
}

static void take_ballot(struct poll *poll, const struct submission *s,
			const struct ballot *ballot, bool is_decrypted)
{
	struct hidden_field field = {.voter = s->account};
	struct marks marks;

	if (ballot_is_hidden(ballot))
		MUST(!hidden_field_read(&field, ballot->hidden));
	REQUIRE(field.voter < poll->count &&
			poll->accounts[field.voter].is_eligible,
		"recount: tx %u votes for an ineligible account",
		clients_number(s));

	struct poll_account *a = &poll->accounts[field.voter];

	if (a->order > s->order)
		return;
	a->order = s->order;
	a->choice = ballot->choice;
	memset(a->marks, 0, sizeof(a->marks));
	MUST(marks_decode(&marks, ballot->marks, NULL));
	for (size_t i = 0; i < marks.count; i++)
		a->marks[marks.list[i].option] = marks.list[i].value;
	if (is_decrypted)
		read_plaintext(a, &poll->rules,
			       plaintext_of(&field.encrypted.ciphertext));
}

void poll_collect_ballots(struct poll *poll, bool is_decrypted)
{
	struct arena arena;
	struct tx tx;

	/* After a rollback, a vote can end for the second time. */
	EACH_ACCOUNT (a, poll)
		a->order = a->choice = 0;
	arena_init(&arena, LIMIT_DECODE_BYTES);
	for (const struct submission *s = clients_next(NULL); s;
	     s = clients_next(s)) {
		if (s->height < poll->proposal.snapshot_height || s->code)
			continue;
		arena_reset(&arena);
		MUST(codec_tx_decode_known(&tx, &arena, &s->id, s->raw,
					   PROTOCOL_VERSION, NULL));
		if (tx.payload.kind != PAYLOAD_VOTE)
			continue;
		for (uint32_t i = 0; i < tx.payload.vote.count; i++) {
			const struct ballot *b = &tx.payload.vote.ballots[i];

			if (b->proposal == poll->proposal.number)
				take_ballot(poll, s, b, is_decrypted);
		}
	}
	arena_fini(&arena);
}
