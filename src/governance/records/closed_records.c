/* Encoding and decoding of the state records of closed votes. SPEC governance
 * 17. */
#include "governance/internal.h"

#include "base/arena.h"

#include <string.h>

#define PAGE_WORDS (VOTERS_PAGE_ACCOUNTS / 64)

void closed_record_write(struct writer *w, const struct closed_vote *v)
{
	write_bytes(w, v->root.b, HASH_BYTES);
	write_u32(w, v->ballots);
	write_u32(w, v->carried);
	write_u8(w, (uint8_t)v->carrier_count);
	for (uint32_t i = 0; i < v->carrier_count; i++) {
		write_u32(w, v->carriers[i].account);
		write_u8(w, (uint8_t)v->carriers[i].choice);
		power_write(w, &v->carriers[i].power);
	}
}

enum err closed_record_read(struct closed_vote *out, struct bytes value)
{
	struct reader r;

	memset(out, 0, sizeof(*out));
	reader_init(&r, value.data, value.size);
	read_copy(&r, out->root.b, HASH_BYTES);
	out->ballots = read_u32(&r);
	out->carried = read_u32(&r);
	out->carrier_count = read_u8(&r);
	if (out->ballots == 0 || out->ballots > LIMIT_ACCOUNTS ||
	    out->carried > out->ballots || out->carrier_count > out->carried ||
	    out->carrier_count > CLOSED_CARRIERS)
		return ERR_DATA_DAMAGED;
	for (uint32_t i = 0; i < out->carrier_count; i++) {
		struct governance_carrier *c = &out->carriers[i];

		c->account = read_u32(&r);
		c->choice = (enum choice)read_u8(&r);
		power_read(&r, &c->power);
		r.bad |= !recorded_choice_name(c->choice);
	}
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}

bool closed_record_load(struct governance *g, struct entry *e,
			struct bytes value)
{
	struct closed_vote vote;

	if (closed_record_read(&vote, value) || e->ballots.count > 0 ||
	    proposal_needs_ballots(&e->p))
		return false;
	for (uint32_t i = 0; i < vote.carrier_count; i++)
		if (vote.carriers[i].account >= g->accounts.count)
			return false;
	e->closed = mem_alloc(sizeof(*e->closed));
	e->closed->vote = vote;
	g->ballots += vote.ballots;
	return true;
}

void voters_record_write(struct writer *w, const uint64_t *page)
{
	uint32_t words = PAGE_WORDS;

	while (page[words - 1] == 0)
		words--;
	for (uint32_t i = 0; i < words; i++)
		write_u64(w, page[i]);
}

bool voters_record_load(const struct governance *g, struct entry *e,
			uint32_t page, struct bytes value)
{
	uint64_t first = (uint64_t)page * VOTERS_PAGE_ACCOUNTS, word = 0;
	struct reader r;

	if (!e->closed || value.size / 8 > PAGE_WORDS)
		return false;
	reader_init(&r, value.data, value.size);
	for (size_t i = 0; i < value.size / 8; i++, first += 64) {
		word = read_u64(&r);
		for (uint64_t left = word; left != 0; left &= left - 1) {
			uint64_t account =
				first + (uint32_t)__builtin_ctzll(left);

			if (account >= g->accounts.count)
				return false;
			voters_add(&e->closed->voters, (uint32_t)account);
		}
	}
	return reader_done(&r) && word != 0;
}

bool closed_are_whole(const struct governance *g)
{
	for (uint32_t i = 0; i < g->entry_count; i++)
		if (governance_ballot_count(g, i + 1) !=
		    tally_voters(&g->entries[i].p.tally))
			return false;
	return true;
}

bool governance_load_voter(struct governance *g, uint32_t account,
			   uint32_t voted, uint32_t first_vote)
{
	struct governance_account *a = &g->accounts.list[account];

	if (voted == 0 || first_vote == 0 || voted < a->voted ||
	    (a->voted > 0 && first_vote > a->first_vote))
		return false;
	a->voted = voted;
	a->first_vote = first_vote;
	g->closing.loaded_votes += voted;
	return true;
}

static bool fits_version(const struct governance *g, const struct entry *e)
{
	if (!g->closing.begun)
		return !e->closed;
	if (!e->closed)
		return proposal_needs_ballots(&e->p) || e->ballots.count == 0;
	return voters_count(&e->closed->voters) ==
	       (watch_reaches(g, e) ? e->closed->vote.ballots : 0);
}

bool governance_resume_closing(struct governance *g)
{
	struct closing *c = &g->closing;

	c->begun = governance_closes(g);
	for (uint32_t i = 0; i < g->entry_count; i++)
		if (!fits_version(g, &g->entries[i]))
			return false;
	return c->loaded_votes == (c->begun ? g->ballots : 0) &&
	       retiring_resume(g);
}
