#include "admin/proven/recount_relations.h"

#include "admin/methods/ballot_lookup.h"
#include "admin/proven/ballot_status.h"
#include "admin/proven/internal.h"
#include "admin/proven/recount_signatures.h"
#include "base/hex.h"

#include <stdlib.h>
#include <string.h>

#define INVALID_BALLOT "the vote record contains an invalid ballot"
#define TOO_MANY_VOTES                                                         \
	"the voters exceed the number or the voting power of the eligible "    \
	"accounts"
#define WRONG_PROXIES "the certified list of proxies contradicts the ballots"

/* Each check returns the contradiction that it finds, or NULL. */
struct relations {
	struct recorded_vote vote;
	struct power left; /* of the base, after the records so far */
	uint32_t ballots;
	uint32_t carriers;
	uint64_t delegated; /* proxies' ballots, and stake in C records */
};

static const char *check_proposal(const struct proven *s,
				  const struct proposal *p)
{
	const struct power_sum *total = &p->total;

	if (counts_heads(s) ? total->power.tokens != total->voters
			    : p->rules.outside_base > 0)
		return "the base of the quorum contradicts the number of the "
		       "eligible accounts";
	if (p->snapshot_height > s->height)
		return "voting opened above the height of the checkpoint";
	return NULL;
}

/* Subtraction cannot overflow, unlike a sum of forged amounts. A token's
 * quadratic total is unknown. */
static bool take_power(struct relations *r, const struct power *power)
{
	const uint64_t quadratic =
		r->vote.state->head->token.source ? 0 : power->quadratic;
	const struct power part = {power->tokens, quadratic, power->reputation};

	if (part.tokens > r->left.tokens ||
	    part.quadratic > r->left.quadratic ||
	    part.reputation > r->left.reputation)
		return false;
	power_subtract(&r->left, &part);
	return true;
}

static const char *check_ballot(struct relations *r, uint32_t voter)
{
	const struct proposal *p = r->vote.proposal;
	struct ballot_record b;

	if (!recorded_ballot(&b, &r->vote, voter))
		return INVALID_BALLOT;
	if (b.height < p->snapshot_height)
		return "a ballot was cast before voting opened";
	if (b.height > r->vote.state->height)
		return "a ballot was cast above the height of the checkpoint";
	if (b.tokens < p->rules.vote_min_stake && b.reputation == 0)
		return "an account lacks the stake or the reputation that a "
		       "voter needs";
	r->ballots++;
	r->delegated += ballot_record_signer(&b, voter) != voter;
	return take_power(r,
			  &(struct power){b.tokens, power_quadratic(b.tokens),
					  b.reputation})
		       ? NULL
		       : TOO_MANY_VOTES;
}

static const char *check_carried(struct relations *r, uint32_t voter)
{
	const struct proposal *p = r->vote.proposal;
	struct ballot_record b;
	struct power carried;

	if (!recorded_carried(&carried, &r->vote, voter))
		return INVALID_BALLOT;
	if (!recorded_ballot(&b, &r->vote, voter))
		return "an account carries delegated votes, but has no ballot";
	if (p->privacy == PRIVACY_SECRET)
		return "a secret ballot carries delegated votes";
	r->carriers++;
	r->delegated += carried.tokens;
	return take_power(r, &carried) ? NULL : TOO_MANY_VOTES;
}

static const char *check_closed_record(struct relations *r, const char *hex)
{
	uint8_t key[1 + 2 * sizeof(uint32_t)];
	struct reader in;

	if (!hex_decode(key, sizeof(key), hex, strlen(hex)))
		return INVALID_BALLOT;
	reader_init(&in, key, sizeof(key));

	const uint8_t letter = read_u8(&in);

	if (read_u32(&in) != r->vote.proposal->number)
		return INVALID_BALLOT;
	return letter == RECORD_CARRIED ? check_carried(r, read_u32(&in))
					: check_ballot(r, read_u32(&in));
}

static const char *check_counts(const struct relations *r)
{
	const struct proposal *p = r->vote.proposal;
	const struct bytes record =
		record_numbered(r->vote.state, RECORD_CLOSED, p->number);
	struct closed_vote counts = {0};

	if ((record.data && closed_record_read(&counts, record)) ||
	    counts.ballots != r->ballots || counts.carried != r->carriers)
		return "the certified numbers of ballots and delegates "
		       "contradict the ballots";
	/* The number of a token's holders is unknown. */
	if (!r->vote.state->head->token.source && r->ballots > p->total.voters)
		return TOO_MANY_VOTES;
	return NULL;
}

/* `listed` counts the principals of each holder. */
static bool fits_ballots(const struct relations *r, const struct proxy *proxy,
			 json_t *listed)
{
	const struct index_name name = index_name(proxy->holder);
	const uint64_t count = json_get_number(listed, name.text) + 1;
	struct ballot_record b;
	struct power carried;

	if (recorded_ballot(&b, &r->vote, proxy->principal))
		return ballot_record_signer(&b, proxy->principal) ==
		       proxy->holder;
	json_put(listed, name.text, json_count(count));
	return recorded_carried(&carried, &r->vote, proxy->holder) &&
	       count <= carried.tokens;
}

/* A file may omit the record, and older votes have none. */
static const char *check_proxies(const struct relations *r)
{
	struct governance_key key;

	governance_key_vote(&key, RECORD_MINUTES, r->vote.proposal->number);

	const struct bytes record = records_get(
		r->vote.state->records, (struct bytes){key.data, key.size});

	if (!record.data || !counts_heads(r->vote.state))
		return NULL;

	struct minutes *m = minutes_record_read(record, LIMIT_ACCOUNTS);
	json_auto_t *listed = json_object();
	bool fits = m && (!m->lists_proxies || m->proxy_count == r->delegated);

	for (uint32_t i = 0; fits && i < m->proxy_count; i++)
		fits = fits_ballots(r, &m->proxies[i], listed);
	free(m);
	return fits ? NULL : WRONG_PROXIES;
}

enum err recount_check_relations(struct proven *s, const struct proposal *p,
				 json_t *closed, struct err_text *text)
{
	struct relations r = {.vote = {s, p, closed}, .left = p->total.power};
	const char *problem = check_proposal(s, p);
	const char *key = NULL;
	json_t *unused = NULL;

	r.left.tokens -= p->rules.outside_base;
	json_object_foreach (closed, key, unused) {
		if (!problem)
			problem = check_closed_record(&r, key);
	}
	if (!problem)
		problem = check_counts(&r);
	if (!problem)
		problem = check_proxies(&r);
	return problem ? err_set(text, ERR_CHECK_FAILED, "%s", problem)
		       : ERR_OK;
}
