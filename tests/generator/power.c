/* Voting power from a token: a model of the token, honest validators that
 * attest it, and sponsors that lie. */
#include "tests/generator/internal.h"

#include "governance/offices/office.h"
#include "governance/power/power.h"

#include <stdio.h>

#define ADDRESSES   10U
#define UNDELEGATED (100000 * TOKEN)
#define ADDRESS_TAG 0xaaU

/* The addresses pass these amounts on in every epoch. */
static const uint64_t SHARES[ADDRESSES] = {
	90000 * TOKEN,	250000 * TOKEN,	   0,	      120000 * TOKEN,
	180000 * TOKEN, 60000 * TOKEN,	   TOKEN / 2, 140000 * TOKEN,
	75000 * TOKEN,	210000 * TOKEN + 1};

/* ---- The token ---- */

static struct evm_address address_at(uint32_t index)
{
	return (struct evm_address){{ADDRESS_TAG, (uint8_t)index}};
}

static uint64_t true_power(const struct evm_address *address, uint32_t reading)
{
	return SHARES[((uint64_t)address->b[1] + reading) % ADDRESSES];
}

static uint64_t true_base(void)
{
	uint64_t base = UNDELEGATED;

	for (uint32_t i = 0; i < ADDRESSES; i++)
		base += SHARES[i];
	return base;
}

/* Sometimes the token reports a supply below its votes. */
static uint64_t supply_at(uint64_t block)
{
	return block % 5 == 0 ? true_base() / 2 : true_base() + block % 1000;
}

static bool gets_lost(const struct reading *reading)
{
	return reading->point.block % 7 == 0;
}

void gen_found_token(struct generator *gen, struct genesis *out)
{
	static const struct power_token MODEL = {TOKEN_SOURCE_ERC5805,
						 TOKEN_CLOCK_BLOCK,
						 5,
						 {{1}},
						 18,
						 12,
						 "GOV"};

	genesis_set_token(out, &MODEL);
	if (out->protocol >= PROTOCOL_TOKEN_BALANCES && gen_one_in(gen, 2))
		out->token.source = TOKEN_SOURCE_BALANCES;
	if (out->token.source == TOKEN_SOURCE_BALANCES &&
	    out->protocol >= PROTOCOL_STATED_SUPPLY && gen_one_in(gen, 2))
		out->governance.value[PARAM_POWER_SUPPLY] = true_base();
	out->governance.value[PARAM_POWER_OUTAGE_MS] =
		3000 + gen_roll(gen, 20000);
	out->governance.value[PARAM_POWER_HOLD_MAX_MS] =
		1000 + gen_roll(gen, 60000);
	out->governance.value[PARAM_HOLDER_PER_EPOCH] = 1 + gen_roll(gen, 8);
	/* The founders' accounts belong to the first addresses. */
	for (uint32_t i = 0; i < GEN_FOUNDERS; i++) {
		const struct evm_address address = address_at(i);

		holder_account_key(&out->accounts[i].key, &address);
	}
}

struct public_key gen_identity(struct generator *gen, const struct actor *actor)
{
	const size_t index = (size_t)(actor - gen_founder(gen, 0));
	const uint32_t account =
		gen->g ? gen_account(gen, &actor->key) : NO_ACCOUNT;
	struct public_key key = actor->key;

	if (gen->options.token && account != NO_ACCOUNT)
		return governance_account(gen->g, account)->key;
	if (gen->options.token && index < GEN_FOUNDERS) {
		const struct evm_address address = address_at((uint32_t)index);

		holder_account_key(&key, &address);
	}
	return key;
}

/* ---- Pages ---- */

static const struct validator_set *running_set(const struct generator *gen)
{
	return governance_validators(gen->g, governance_running_epoch(gen->g));
}

/* Mostly a first key or a new key, and sometimes a grant that must fail. */
static void fill_grant(struct generator *gen, struct power_entry *entry)
{
	const uint32_t index = entry->address.b[1];
	const bool is_first =
		index < GEN_FOUNDERS &&
		!governance_find_holder(gen->g, NULL, &entry->address);

	entry->has_grant = true;
	entry->grant.issued_s = gen->now_ms / MS_SECOND;
	if (is_first)
		entry->grant.key = gen_founder(gen, index)->key;
	else if (gen_one_in(gen, 3))
		entry->grant.key = gen_member(gen)->key;
	else
		entry->grant.key = gen_newcomer(gen)->key;
	if (gen_one_in(gen, 10))
		entry->grant.issued_s -=
			gen_one_in(gen, 2) ? GRANT_LIFETIME_S : 60;
}

/* Founders keep their first keys, so that somebody can propose. */
static void name_site(struct generator *gen, struct power_entry *entry,
		      const struct holder *holder)
{
	struct power_grant *grant = &entry->grant;

	(void)snprintf(grant->site, sizeof(grant->site), "https://example.org");
	if ((!holder && entry->address.b[1] < GEN_FOUNDERS) ||
	    !gen_one_in(gen, 3))
		return;
	grant->kind = gen_one_in(gen, 2) ? GRANT_REVOCATION : GRANT_SURRENDER;
	if (holder && !holder_is_revoked(holder) && gen_one_in(gen, 2)) {
		grant->key = holder->key;
		grant->issued_s = holder->issued_s;
	}
}

static void write_entries(struct generator *gen, struct writer *w,
			  uint32_t reading, bool may_lie)
{
	for (uint32_t i = 0; i < ADDRESSES; i++) {
		struct power_entry entry = {.address = address_at(i)};
		const struct holder *holder =
			governance_find_holder(gen->g, NULL, &entry.address);
		uint64_t known;

		if (holder && holder_power_in(holder, reading, &known) &&
		    !gen_one_in(gen, 30))
			continue;
		entry.power = true_power(&entry.address, reading);
		if (may_lie && gen_one_in(gen, 3))
			entry.power = gen_one_in(gen, 2) ? entry.power + 1 : 0;
		if (!holder || holder_is_revoked(holder) || gen_one_in(gen, 6))
			fill_grant(gen, &entry);
		if (entry.has_grant && gen->protocol >= PROTOCOL_SITE_GRANTS &&
		    gen_one_in(gen, 2))
			name_site(gen, &entry, holder);
		power_entry_write(w, &entry);
	}
}

static uint32_t open_pages(const struct generator *gen)
{
	return governance_power_status(gen->g)->pages;
}

/* The endpoints fail for a part of every minute. */
static bool sends_probe(struct generator *gen)
{
	const uint64_t due_ms = governance_probe_due_ms(gen->g);

	return due_ms > 0 && due_ms <= gen->now_ms &&
	       gen->now_ms / MS_SECOND % 60 < 45 && gen_one_in(gen, 2);
}

/* Earlier protocol versions must refuse the claim. */
static bool claims_loss(struct generator *gen, const struct reading *reading,
			bool may_lie)
{
	return !reading->is_lost && (gets_lost(reading) || may_lie) &&
	       governance_reading_is_probed(gen->g, reading->epoch) &&
	       gen_one_in(gen, 4);
}

struct actor *gen_power_page(struct generator *gen, struct payload *p)
{
	const size_t room = (size_t)ADDRESSES * POWER_ENTRY_BYTES_MAX;
	const struct validator_set *set = running_set(gen);
	const uint32_t seat = gen_roll(gen, set->count);
	/* A sponsor with a quorum of the weight could settle a false page. */
	const bool may_lie =
		set->list[seat].weight < validator_set_quorum(set) &&
		gen_one_in(gen, 8);
	const struct reading *reading = governance_live_reading(
		gen->g, gen_one_in(gen, 3) ? gen_roll(gen, 4) : 0);
	struct payload_power_page *page = &p->power_page;
	struct writer w;

	writer_init(&w, gen_alloc(gen, room), room);
	page->kind = PAGE_PROBE;
	if (!governance_token(gen->g))
		return gen_one_in(gen, 100) ? gen_node(gen) : NULL;
	if (open_pages(gen) > 0 && !gen_one_in(gen, 4))
		return NULL;
	if (governance_reading_is_due(gen->g, gen->now_ms) &&
	    (!reading || gen_one_in(gen, 2))) {
		const struct reading_point point = {
			.block = gen->now_ms,
			.base = supply_at(gen->now_ms) + may_lie,
			.scale = gen_one_in(gen, 8)};

		page->kind = PAGE_READING;
		reading_candidate_write(&w, &point);
	} else if (reading && claims_loss(gen, reading, may_lie)) {
		page->kind = PAGE_LOSS;
		page->reading = reading->epoch;
	} else if (reading && sends_probe(gen)) {
		page->reading = reading->epoch;
	} else if (reading) {
		page->reading = reading->epoch;
		if (!gen_one_in(gen, 10))
			write_entries(gen, &w, reading->epoch, may_lie);
		if (w.size > 0)
			page->kind = PAGE_ENTRIES;
		else if (!gen_one_in(gen, 8))
			return NULL;
	}
	page->data = (struct bytes){w.data, w.size};
	return gen_find(gen, &set->list[seat].key);
}

/* Whether the next part of the page's data agrees with the token. */
static bool is_true(const struct governance *g, const struct power_page *page,
		    struct reader *r)
{
	struct reading_point point;
	struct power_entry entry;

	if (page->kind == PAGE_PROBE)
		return true;
	if (page->kind == PAGE_LOSS)
		return gets_lost(governance_reading(g, page->reading));
	if (page->kind == PAGE_READING) {
		reading_point_read(r, &point);
		return point.base == supply_at(point.block);
	}
	power_entry_read(r, &entry);
	return entry.power == true_power(&entry.address, page->reading);
}

struct actor *gen_power_confirm(struct generator *gen, struct payload *p)
{
	const struct validator_set *set = running_set(gen);
	const uint32_t seat = gen_roll(gen, set->count);
	struct page_bits wanted;
	struct reader r;

	if (!governance_token(gen->g)) {
		p->power_confirm = (struct payload_power_confirm){1, {{1}}};
		return gen_one_in(gen, 200) ? gen_node(gen) : NULL;
	}

	const struct power_page *page = governance_page_at(
		gen->g, gen_recent(gen, open_pages(gen)) - 1);

	if (!page || !page_unconfirmed(&wanted, page, seat))
		return NULL;
	p->power_confirm.page = page->number;
	reader_init(&r, page->data, page->size);
	/* Some calls fail, and a later confirmation adds their bits. */
	for (uint32_t i = 0; i < page->count; i++)
		if (is_true(gen->g, page, &r) && page_bits_has(&wanted, i) &&
		    !gen_one_in(gen, 40))
			page_bits_add(&p->power_confirm.bits, i);
	return gen_find(gen, &set->list[seat].key);
}

/* ---- The invariant ---- */

static bool base_is_true(const struct governance *g, const struct proposal *p)
{
	const struct reading *r = governance_reading(g, p->snapshot_epoch);
	const uint64_t supply = supply_at(r->point.block);
	const uint64_t base = r->attested > supply ? r->attested : supply;
	const uint64_t total = p->total.power.tokens;

	if ((r->is_lost && !gets_lost(r)) ||
	    p->conditions.power_scale != r->point.scale)
		return false;
	return p->state == STATE_VOTING ? total == base
					: total >= supply && total <= base;
}

static bool tally_is_true(const struct governance *g, const struct proposal *p)
{
	uint64_t sums[RECORDED_CHOICES] = {0};
	const struct governance_ballot *ballot;
	struct evm_address address;
	uint32_t voted = 0;

	for (uint32_t i = 0; (ballot = governance_ballot_at(g, p->number, i));
	     i++) {
		if (!holder_account_address(
			    &address,
			    &governance_account(g, ballot->account)->key) ||
		    (voted >> address.b[1] & 1U) != 0)
			return false;
		voted |= 1U << address.b[1];
		sums[ballot->choice - 1] +=
			true_power(&address, p->snapshot_epoch);
	}
	for (size_t i = 0; i < RECORDED_CHOICES; i++)
		if (sums[i] != p->tally.choice[i].power.tokens ||
		    !power_is_zero(&p->tally.carried[i]))
			return false;
	return base_is_true(g, p);
}

/* Every endorser has its true power in one live reading. */
static bool endorsements_are_true(const struct governance *g,
				  const struct office *o)
{
	const struct proposal *p = governance_proposal(g, o->election);

	if (!p || p->state != STATE_SUBMITTED)
		return true;
	for (uint32_t i = 0; i < o->endorsement_count; i++) {
		const uint32_t account = o->endorsements[i].endorser;
		struct evm_address address;
		uint64_t power = 0;

		if (!holder_account_address(
			    &address, &governance_account(g, account)->key) ||
		    !holder_power_in(governance_holder(g, account),
				     p->snapshot_epoch, &power) ||
		    power == 0 ||
		    power != true_power(&address, p->snapshot_epoch))
			return false;
	}
	return governance_reading_is_live(g, p->snapshot_epoch);
}

bool generator_power_is_true(const struct governance *g)
{
	const struct proposal *p;

	for (uint32_t n = 1; (p = governance_proposal(g, n)); n++)
		if (proposal_needs_ballots(p) && !tally_is_true(g, p))
			return false;
	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++)
		if (!endorsements_are_true(g, governance_office(g, slot)))
			return false;
	return true;
}
