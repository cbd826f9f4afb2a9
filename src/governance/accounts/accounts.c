#include "governance/accounts/accounts.h"

#include "base/arena.h"
#include "base/assert.h"
#include "crypto/table_hash.h"
#include "governance/accounts/stake.h"
#include "governance/members/members.h"
#include "governance/power/power.h"

#include <stdlib.h>
#include <string.h>

static uint64_t stake_of(const void *context, uint32_t account)
{
	const struct accounts *a = context;

	return a->list[account].power.tokens;
}

static uint64_t reputation_of(const void *context, uint32_t account)
{
	const struct accounts *a = context;

	return a->list[account].power.reputation;
}

void accounts_init(struct accounts *a)
{
	memset(a, 0, sizeof(*a));
	largest_init(&a->by_stake, stake_of, a);
	largest_init(&a->by_reputation, reputation_of, a);
}

void accounts_fini(struct accounts *a)
{
	for (uint32_t i = 0; i < a->count; i++) {
		free(a->list[i].history);
		free(a->list[i].lots);
		free(a->list[i].profile);
		if (a->list[i].holder)
			holder_fini(a->list[i].holder);
		free(a->list[i].holder);
	}
	free(a->list);
	free(a->slots);
	free(a->snapshots);
	free(a->formers);
	directory_fini(&a->names);
	free(a->changed);
	free(a->matured);
	deadlines_fini(&a->maturities);
	largest_fini(&a->by_stake);
	largest_fini(&a->by_reputation);
	memset(a, 0, sizeof(*a));
}

/* ---- The index ---- */

/* In a slot: the rest is 1 + the index of a former key, not of an account. */
#define SLOT_FORMER (1u << 31)

static const struct public_key *key_in(const struct accounts *a, uint32_t slot)
{
	return slot & SLOT_FORMER ? &a->formers[slot - SLOT_FORMER - 1].key
				  : &a->list[slot - 1].key;
}

/* The slot that holds the key, or the free one where it belongs. */
static uint32_t *seek(const struct accounts *a, const struct public_key *key)
{
	uint32_t at = table_hash(key->b, sizeof(key->b)) & (a->slot_count - 1);

	while (a->slots[at] != 0 &&
	       !public_key_equal(key_in(a, a->slots[at]), key))
		at = (at + 1) & (a->slot_count - 1);
	return &a->slots[at];
}

static void enter(struct accounts *a, uint32_t slot)
{
	uint32_t *at = seek(a, key_in(a, slot));

	a->key_count += *at == 0;
	*at = slot;
}

/* For one more key. One that came back has the slot of its latest use. */
static void make_slot(struct accounts *a)
{
	if (a->key_count + 1 <= a->slot_count / 4 * 3)
		return;
	free(a->slots);
	a->slot_count = a->slot_count ? 2 * a->slot_count : 128;
	a->slots = mem_alloc(a->slot_count * sizeof(*a->slots));
	a->key_count = 0;
	for (uint32_t i = 0; i < a->former_count; i++)
		enter(a, SLOT_FORMER + i + 1);
	for (uint32_t i = 0; i < a->count; i++)
		enter(a, i + 1);
}

static void make_room(struct accounts *a)
{
	if (a->count == a->capacity) {
		a->capacity = a->capacity ? 2 * a->capacity : 64;
		a->list = mem_resize(a->list, a->capacity * sizeof(*a->list));
	}
	make_slot(a);
}

uint32_t accounts_add(struct accounts *a,
		      const struct governance_account *account)
{
	uint32_t index;

	make_room(a);
	index = a->count++;
	a->list[index] = *account;
	if (account->funder < index &&
	    a->list[account->funder].funded < LIMIT_SPONSORED_NODES)
		a->list[account->funder].funded++;
	enter(a, index + 1);
	largest_add(&a->by_stake);
	largest_add(&a->by_reputation);
	return index;
}

bool accounts_find(const struct accounts *a, uint32_t *account,
		   const struct public_key *key)
{
	uint32_t held;

	if (a->slot_count == 0)
		return false;
	held = *seek(a, key);
	if (held == 0)
		return false;
	*account = held & SLOT_FORMER
			   ? a->formers[held - SLOT_FORMER - 1].account
			   : held - 1;
	return true;
}

uint32_t accounts_index(const struct accounts *a, const struct public_key *key)
{
	uint32_t account = NO_ACCOUNT;
	bool found = accounts_find(a, &account, key);

	assert(found);
	return account;
}

void accounts_mark(struct accounts *a, uint32_t account)
{
	if (a->list[account].changed)
		return;
	a->list[account].changed = true;
	if (a->changed_count == a->changed_room) {
		a->changed_room = a->changed_room ? 2 * a->changed_room : 64;
		a->changed = mem_resize(a->changed,
					a->changed_room * sizeof(uint32_t));
	}
	a->changed[a->changed_count++] = account;
}

/* ---- Former keys ---- */

static void add_former(struct accounts *a, const struct former_key *f)
{
	struct governance_account *x = &a->list[f->account];

	make_slot(a);
	if (a->former_count == a->former_room) {
		a->former_room = 2 * a->former_room + 64;
		a->formers =
			mem_resize(a->formers, a->former_room * sizeof(*f));
	}
	a->formers[a->former_count] = *f;
	a->formers[a->former_count].previous = x->former;
	x->former = ++a->former_count;
	enter(a, SLOT_FORMER + x->former);
}

void accounts_add_former(struct accounts *a, const struct former_key *f)
{
	add_former(a, f);
	enter(a, f->account + 1); /* It may be the present key again. */
}

void accounts_rekey(struct accounts *a, uint32_t account,
		    const struct public_key *key, uint64_t height,
		    uint32_t proposals)
{
	struct governance_account *x = &a->list[account];
	const struct former_key f = {x->key, height, proposals, account, 0};

	add_former(a, &f);
	x->key = *key;
	x->rekeyed = true;
	enter(a, account + 1);
	accounts_mark(a, account);
}

const struct former_key *accounts_former(const struct accounts *a,
					 uint32_t link)
{
	return link > 0 ? &a->formers[link - 1] : NULL;
}

uint32_t accounts_former_count(const struct accounts *a, uint32_t account)
{
	uint32_t count = 0;

	for (uint32_t at = a->list[account].former; at > 0; count++)
		at = a->formers[at - 1].previous;
	return count;
}

bool accounts_former_returned(const struct accounts *a,
			      const struct former_key *f)
{
	return key_in(a, *seek(a, &f->key)) != &f->key;
}

/* ---- Reputation ---- */

uint64_t reputation_decayed(const struct accounts *a, uint64_t reputation,
			    uint64_t epochs)
{
	if (a->kept_bp == BP_ONE)
		return reputation;
	for (; epochs > 0 && reputation > 0; epochs--)
		reputation = reputation * a->kept_bp / BP_ONE;
	return reputation;
}

/* With a token there is no reputation, and a snapshot's epoch is that of its
 * reading, which can be older than an account's record. */
static bool needs_old_epochs(const struct accounts *a)
{
	return a->snapshot_count > 0 && !a->has_token;
}

static uint32_t oldest_epoch(const struct accounts *a)
{
	return needs_old_epochs(a) ? a->snapshots[0].epoch : a->epoch;
}

static void settle_to(struct accounts *a, struct governance_account *x,
		      uint32_t epoch)
{
	if (x->base_epoch >= epoch)
		return;
	x->base = reputation_decayed(a, x->base, epoch - x->base_epoch);
	x->base_epoch = epoch;
}

/* ---- What was ---- */

/* Is there an open snapshot with from <= height < until, or may there be one
 * before the block's transactions? */
static bool is_needed(const struct accounts *a, uint64_t from, uint64_t until)
{
	uint32_t low = 0, high = a->snapshot_count;

	if (a->opening > 0 && from <= a->opening && a->opening < until)
		return true;
	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (a->snapshots[middle].height < from)
			low = middle + 1;
		else
			high = middle;
	}
	return low < a->snapshot_count && a->snapshots[low].height < until;
}

/* Forget the versions that no open vote needs. */
static void prune(const struct accounts *a, struct governance_account *x)
{
	struct account_history *h = x->history;
	uint32_t kept = 0;

	if (!h)
		return;
	for (uint32_t i = 0; i < h->count; i++) {
		uint64_t until =
			i + 1 < h->count ? h->list[i + 1].from : x->from;

		if (is_needed(a, h->list[i].from, until))
			h->list[kept++] = h->list[i];
	}
	h->count = kept;
	if (kept > 0)
		return;
	free(h);
	x->history = NULL;
}

void accounts_settle(struct accounts *a, struct governance_account *x)
{
	settle_to(a, x, oldest_epoch(a));
	prune(a, x);
}

/* Where a version was pruned, the one before seems to reach further; no
 * snapshot that anybody asks for lies there. */
static void keep_version(struct accounts *a, struct governance_account *x,
			 uint64_t from)
{
	const uint64_t standing_ms = x->standing ? x->profile->standing_ms : 0;
	const bool may_count = !x->standing || standing_ms > 0;
	const struct account_version v = {
		.from = x->from,
		.stake = may_count ? x->power.tokens : 0,
		.reputation = may_count ? x->base : 0,
		.epoch = x->base_epoch,
		.standing = may_count ? x->standing : 0,
		.standing_ms = standing_ms,
		.is_delisted = x->standing && x->profile->is_delisted,
	};
	struct account_history *h;
	uint32_t count;

	if (x->from == from || !is_needed(a, x->from, from))
		return;
	count = x->history ? x->history->count : 0;
	h = mem_resize(x->history,
		       sizeof(*h) + (count + 1) * sizeof(h->list[0]));
	h->list[count] = v;
	h->count = count + 1;
	x->history = h;
}

/* NULL when the account was not there, or when nobody needs that snapshot. */
static const struct account_version *
version_at(const struct governance_account *x, uint64_t height)
{
	const struct account_history *h = x->history;

	for (uint32_t i = h ? h->count : 0; i > 0; i--) {
		if (h->list[i - 1].from <= height)
			return &h->list[i - 1];
	}
	return NULL;
}

/* The time of the admission that puts the account on the roll; 0 if it has no
 * probation. A new link has one even before it is accepted. */
static uint64_t roll_time_ms(const struct accounts *a, uint32_t account)
{
	const struct member_profile *p = a->list[account].profile;

	if (!p || (account < a->founding_count && p->link_act == 0))
		return 0;
	return p->link_act > 0 && p->joined_ms == 0 ? UINT64_MAX - 1
						    : p->joined_ms;
}

bool accounts_is_newcomer(const struct accounts *a, uint32_t account,
			  uint64_t cutoff_ms)
{
	return cutoff_ms > 0 && roll_time_ms(a, account) >= cutoff_ms &&
	       a->list[account].profile->joined_ms > 0;
}

void accounts_freeze_roll_time(struct accounts *a, uint32_t account)
{
	struct account_history *h = a->list[account].history;

	for (uint32_t i = 0; h && i < h->count; i++)
		if (h->list[i].frozen_roll_ms == 0)
			h->list[i].frozen_roll_ms =
				1 + roll_time_ms(a, account);
}

bool accounts_is_outside_base(const struct accounts *a, uint32_t account,
			      const struct snapshot *s)
{
	return s->base_before_ms > 0 && account >= a->founding_count &&
	       a->list[account].profile &&
	       a->list[account].profile->invited_ms >= s->base_before_ms;
}

/* Whether the membership status allows the account to vote. SPEC members 5.4,
 * 7.4, SPEC authority 2.2. */
static bool is_in_electorate(const struct accounts *a, uint32_t account,
			     const struct account_version *v,
			     const struct snapshot *s)
{
	const struct governance_account *x = &a->list[account];
	uint8_t standing = v ? v->standing : x->standing;
	uint64_t standing_ms;

	if (s->electorate_ms > 0 &&
	    (v && v->frozen_roll_ms
		     ? v->frozen_roll_ms - 1
		     : roll_time_ms(a, account)) >= s->electorate_ms)
		return false;
	if (standing == MEMBER_ACTIVE)
		return true;
	standing_ms = v ? v->standing_ms : x->profile->standing_ms;
	if (standing == MEMBER_INVITED && s->is_list && s->invitations_vote)
		return standing_ms > a->listed_after_ms;
	if (standing == MEMBER_INVITED)
		return (s->invitations_vote ||
			(s->is_protected && account < a->founding_count)) &&
		       standing_ms > s->time_ms;
	if (s->is_list)
		return standing_ms > 0 &&
		       !(v ? v->is_delisted : x->profile->is_delisted);
	return s->electorate_ms > 0 && standing_ms >= s->electorate_ms;
}

/* The epoch of the snapshot identifies its reading. SPEC token-power 3. */
static bool holder_power_at(const struct governance_account *x,
			    const struct snapshot *s, struct power *out)
{
	uint64_t tokens;

	if (!x->holder || x->excluded ||
	    !holder_power_in(x->holder, s->epoch, &tokens) ||
	    tokens < s->vote_min_stake)
		return false;
	*out = (struct power){tokens, power_quadratic(tokens), 0};
	return true;
}

bool accounts_power_at(const struct accounts *a, uint32_t account,
		       const struct snapshot *s, struct power *out)
{
	const struct governance_account *x = &a->list[account];
	const bool is_current = x->from <= s->height;
	const struct account_version *v =
		is_current ? NULL : version_at(x, s->height);

	memset(out, 0, sizeof(*out));
	if (a->has_token)
		return holder_power_at(x, s, out);
	/* An exclusion by the genesis has no standing, and never ends. */
	if ((x->excluded && !x->standing) || (!is_current && !v) ||
	    !is_in_electorate(a, account, v, s))
		return false;
	if (s->counts_heads && (v ? v->standing : x->standing)) {
		*out = (struct power){1, power_quadratic(1), 0};
	} else if (v) {
		out->tokens = v->stake;
		out->quadratic = power_quadratic(v->stake);
		out->reputation = reputation_decayed(a, v->reputation,
						     s->epoch - v->epoch);
	} else {
		*out = x->power;
		if (s->epoch != a->epoch || a->turn.active)
			out->reputation = reputation_decayed(
				a, x->base, s->epoch - x->base_epoch);
	}
	if (out->reputation > 0 || out->tokens >= s->vote_min_stake)
		return true;
	memset(out, 0, sizeof(*out));
	return false;
}

bool accounts_power_in(const struct accounts *a, uint32_t account,
		       const struct proposal *p, struct power *out)
{
	struct snapshot s;

	proposal_snapshot(&s, p);
	return accounts_power_at(a, account, &s, out);
}

void accounts_keep(struct accounts *a, uint64_t height, uint32_t epoch)
{
	uint32_t at;

	if (a->snapshot_count == a->snapshot_room) {
		a->snapshot_room = a->snapshot_room ? 2 * a->snapshot_room : 16;
		a->snapshots = mem_resize(
			a->snapshots, a->snapshot_room * sizeof(*a->snapshots));
	}
	for (at = a->snapshot_count++;
	     at > 0 && a->snapshots[at - 1].height > height; at--)
		a->snapshots[at] = a->snapshots[at - 1];
	a->snapshots[at] = (struct open_snapshot){height, epoch};
}

void accounts_release(struct accounts *a, uint64_t height)
{
	uint32_t at = 0;

	while (at < a->snapshot_count && a->snapshots[at].height != height)
		at++;
	assert(at < a->snapshot_count);
	a->snapshot_count--;
	memmove(&a->snapshots[at], &a->snapshots[at + 1],
		(a->snapshot_count - at) * sizeof(*a->snapshots));
}

/* ---- Changes ---- */

static bool is_eligible(const struct accounts *a,
			const struct governance_account *x)
{
	return !x->excluded && (x->power.reputation > 0 ||
				x->power.tokens >= a->vote_min_stake);
}

static void join(struct power_sum *total, struct governance_account *x)
{
	if (!x->eligible)
		return;
	power_add(&total->power, &x->power);
	total->voters++;
}

void accounts_set(struct accounts *a, uint32_t account, uint64_t from,
		  uint64_t stake, uint64_t reputation)
{
	struct governance_account *x = &a->list[account];

	assert(!a->turn.active && from >= x->from);
	settle_to(a, x, oldest_epoch(a));
	keep_version(a, x, from);
	if (x->eligible) {
		power_subtract(&a->total.power, &x->power);
		a->total.voters--;
	}
	a->reputation += reputation - x->power.reputation;
	if (reputation != x->power.reputation) {
		x->base = reputation;
		x->base_epoch = a->epoch;
	}
	x->from = from;
	x->power.reputation = reputation;
	if (stake != x->power.tokens)
		x->power.quadratic = power_quadratic(stake);
	if (a->on_stake && stake != x->power.tokens)
		a->on_stake(a->context, account, x->power.tokens, stake);
	x->power.tokens = stake;
	x->eligible = is_eligible(a, x);
	join(&a->total, x);
	largest_changed(&a->by_stake, account);
	largest_changed(&a->by_reputation, account);
	prune(a, x);
	accounts_mark(a, account);
}

void accounts_set_standing(struct accounts *a, uint32_t account, uint64_t from,
			   uint8_t standing, uint64_t standing_ms,
			   uint64_t stake)
{
	struct governance_account *x = &a->list[account];

	/* First what open votes see is kept, under the standing that it had. */
	accounts_set(a, account, from, x->power.tokens, x->power.reputation);
	x->standing = standing;
	x->profile->standing_ms = standing_ms;
	x->excluded = standing != 0;
	accounts_set(a, account, from, stake, x->power.reputation);
}

/* ---- Epochs ---- */

void accounts_turn_begin(struct accounts *a, uint64_t steps)
{
	assert(!a->turn.active && steps > 0);
	memset(&a->turn, 0, sizeof(a->turn));
	a->turn.active = true;
	a->turn.steps = steps;
}

bool accounts_turn_some(struct accounts *a, uint32_t budget)
{
	/* Without an open vote nobody asks for an epoch before the new one. */
	uint64_t needed = needs_old_epochs(a) ? oldest_epoch(a)
					      : a->epoch + a->turn.steps;

	if (!a->turn.active)
		return true;
	for (; a->turn.next < a->count && budget > 0; budget--) {
		struct governance_account *x = &a->list[a->turn.next++];

		if (x->power.reputation > 0) {
			x->power.reputation = reputation_decayed(
				a, x->power.reputation, a->turn.steps);
			a->by_reputation.has_new_ties = true;
		}
		settle_to(a, x, (uint32_t)needed);
		prune(a, x);
		x->eligible = is_eligible(a, x);
		join(&a->turn.total, x);
		a->turn.reputation += x->power.reputation;
	}
	if (a->turn.next < a->count)
		return false;
	a->epoch += (uint32_t)a->turn.steps;
	a->total = a->turn.total;
	a->reputation = a->turn.reputation;
	a->turn.active = false;
	return true;
}

bool accounts_recount(struct accounts *a, uint64_t *stake)
{
	memset(&a->total, 0, sizeof(a->total));
	a->reputation = 0;
	*stake = 0;
	for (uint32_t i = 0; i < a->count; i++) {
		struct governance_account *x = &a->list[i];

		if (x->base_epoch > a->epoch)
			return false;
		x->power.reputation = reputation_decayed(
			a, x->base, a->epoch - x->base_epoch);
		largest_changed(&a->by_reputation, i);
		x->eligible = is_eligible(a, x);
		join(&a->total, x);
		a->reputation += x->power.reputation;
		*stake += stake_held(x);
		if (a->reputation > LIMIT_REPUTATION_TOTAL ||
		    *stake > LIMIT_STAKE_TOTAL)
			return false;
	}
	return true;
}
