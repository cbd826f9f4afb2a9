/* Encoding of the trailing parts of an account record: name, former keys,
 * profile, times and access. */
#include "base/arena.h"
#include "governance/accounts/accounts.h"
#include "governance/members/key_limits.h"
#include "governance/members/records.h"

#include <string.h>

/* Each replacement can be taken back once. */
#define FORMER_KEYS_MAX (2 * RECOVERIES_MAX)
_Static_assert(FORMER_KEYS_MAX <= UINT8_MAX, "their number is stored as a u8");

static bool has_stored_fields(const struct member_profile *p)
{
	uint32_t any = p->invited_by | p->removed_by | p->guardians.count;

	for (size_t i = 0; i < MEMBER_QUOTAS; i++)
		any |= p->used[i];
	return any != 0;
}

static bool has_times(const struct governance_account *x)
{
	for (uint32_t i = 0; x->history && i < x->history->count; i++)
		if (x->history->list[i].standing_ms > 0)
			return true;
	return x->profile && (x->profile->standing_ms > 0 ||
			      x->profile->former_guardians_until_ms > 0);
}

void guardian_set_write(struct writer *w, const struct guardian_set *set)
{
	write_u8(w, set->count);
	write_u8(w, set->threshold);
	for (uint32_t i = 0; i < set->count; i++)
		write_varint(w, set->accounts[i]);
}

void guardian_set_read(struct reader *r, struct guardian_set *set)
{
	set->count = read_u8(r);
	set->threshold = read_u8(r);
	r->bad |= set->count > LIMIT_GUARDIANS || set->threshold > set->count ||
		  (set->threshold == 0 && set->count > 0);
	for (uint32_t i = 0; i < set->count && !r->bad; i++)
		set->accounts[i] =
			(uint32_t)read_varint_max(r, LIMIT_ACCOUNTS - 1);
}

unsigned member_parts_of(const struct governance_account *x)
{
	return (x->named ? MEMBER_PART_NAME : 0) |
	       (x->former ? MEMBER_PART_KEYS : 0) |
	       (has_times(x) ? MEMBER_PART_TIMES : 0) |
	       (x->profile && has_stored_fields(x->profile)
			? MEMBER_PART_PROFILE
			: 0);
}

static void write_keys(struct writer *w, const struct accounts *a,
		       uint32_t account)
{
	const struct former_key *all[FORMER_KEYS_MAX];
	const struct former_key *f =
		accounts_former(a, a->list[account].former);
	uint8_t count = 0;

	for (; f && count < FORMER_KEYS_MAX;
	     f = accounts_former(a, f->previous))
		all[count++] = f;
	w->bad |= f != NULL;
	write_u8(w, count);
	while (count > 0) {
		f = all[--count];
		write_bytes(w, f->key.b, PUBLIC_KEY_BYTES);
		write_varint(w, f->height);
		write_varint(w, f->proposals);
	}
}

static void write_profile(struct writer *w, const struct member_profile *p)
{
	write_varint(w, p->invited_by);
	write_varint(w, p->removed_by);
	write_varint(w, p->joined_ms);
	guardian_set_write(w, &p->guardians);
	write_varint(w, p->quota_epoch);
	for (size_t i = 0; i < MEMBER_QUOTAS; i++)
		write_varint(w, p->used[i]);
}

static void write_times(struct writer *w, const struct governance_account *x)
{
	write_varint(w, x->profile->standing_ms);
	write_varint(w, x->profile->former_guardians_until_ms);
	guardian_set_write(w, &x->profile->former_guardians);
	for (uint32_t i = 0; x->history && i < x->history->count; i++) {
		write_u8(w, x->history->list[i].standing);
		write_varint(w, x->history->list[i].standing_ms);
	}
}

static bool has_access_fields(const struct member_profile *p)
{
	return p && (p->link_until_ms > 0 || p->is_delisted);
}

static bool has_access_part(const struct governance_account *x)
{
	for (uint32_t i = 0; x->history && i < x->history->count; i++)
		if (x->history->list[i].is_delisted ||
		    x->history->list[i].frozen_roll_ms > 0)
			return true;
	return has_access_fields(x->profile);
}

void member_link_write(struct writer *w, const struct member_profile *p)
{
	write_varint(w, p->link_act);
	write_varint(w, p->link_count);
	write_varint(w, p->link_until_ms);
}

void member_link_read(struct reader *r, struct member_profile *p)
{
	p->link_act = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->link_count = (uint32_t)read_varint_max(r, LINKS_MAX);
	p->link_until_ms = read_varint(r);
	r->bad |= (p->link_act > 0) != (p->link_count > 0) ||
		  (p->link_act > 0 && p->link_until_ms == 0);
}

static void write_access(struct writer *w, const struct governance_account *x)
{
	member_link_write(w, x->profile);
	write_u8(w, x->profile->is_delisted);
	for (uint32_t i = 0; x->history && i < x->history->count; i++) {
		write_u8(w, x->history->list[i].is_delisted);
		write_varint(w, x->history->list[i].frozen_roll_ms);
	}
}

static void read_access(struct reader *r, struct governance_account *x)
{
	member_link_read(r, x->profile);
	x->profile->is_delisted = read_varint_max(r, 1);
	for (uint32_t i = 0; x->history && i < x->history->count; i++) {
		x->history->list[i].is_delisted = read_varint_max(r, 1);
		x->history->list[i].frozen_roll_ms = read_varint(r);
	}
	r->bad |= !has_access_part(x);
}

void member_parts_write(struct writer *w, const struct accounts *a,
			uint32_t account)
{
	unsigned parts = member_parts_of(&a->list[account]);
	const struct member_profile *profile = a->list[account].profile;
	const bool has_access = has_access_part(&a->list[account]);

	if (parts & MEMBER_PART_NAME) {
		const char *name = directory_name(&a->names, account);

		write_u8(w, (uint8_t)strlen(name));
		write_bytes(w, name, strlen(name));
	}
	if (parts & MEMBER_PART_KEYS)
		write_keys(w, a, account);
	if (parts & MEMBER_PART_PROFILE)
		write_profile(w, a->list[account].profile);
	if (parts & MEMBER_PART_TIMES)
		write_times(w, &a->list[account]);
	if (profile && profile->stores_named_ms)
		write_varint(w, profile->named_ms);
	else if (has_access && (parts & MEMBER_PART_NAME))
		write_varint(w, 0);
	if (has_access)
		write_access(w, &a->list[account]);
}

static void read_name(struct reader *r, struct accounts *a, uint32_t account)
{
	struct bytes name;

	name.size = read_u8(r);
	name.data = read_lend(r, name.size);
	r->bad = r->bad || (name.size > 0 && name_check(name, NULL));
	if (r->bad)
		return;
	directory_set(&a->names, account, name);
	a->list[account].named = true;
}

static void read_keys(struct reader *r, struct accounts *a, uint32_t account)
{
	struct former_key last = {0};
	uint8_t count = read_u8(r);

	r->bad |= count > FORMER_KEYS_MAX;
	for (uint8_t i = 0; i < count && !r->bad; i++) {
		struct former_key f = {.account = account};
		uint32_t holder;

		read_copy(r, f.key.b, PUBLIC_KEY_BYTES);
		f.height = read_varint(r);
		f.proposals = (uint32_t)read_varint_max(r, UINT32_MAX);
		r->bad |= f.height < last.height ||
			  f.proposals < last.proposals ||
			  (accounts_find(a, &holder, &f.key) &&
			   holder != account);
		if (!r->bad)
			accounts_add_former(a, &f);
		last = f;
	}
}

static void read_profile(struct reader *r, struct member_profile *p)
{
	p->invited_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->removed_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->joined_ms = read_varint(r);
	guardian_set_read(r, &p->guardians);
	p->quota_epoch = (uint32_t)read_varint_max(r, UINT32_MAX);
	for (size_t i = 0; i < MEMBER_QUOTAS; i++)
		p->used[i] = (uint32_t)read_varint_max(r, UINT32_MAX);
}

static bool may_have_time(uint8_t standing)
{
	return standing == MEMBER_INVITED || standing == MEMBER_EXCLUDED ||
	       standing == MEMBER_LEFT;
}

static void read_times(struct reader *r, struct governance_account *x)
{
	struct member_profile *p = x->profile;

	p->standing_ms = read_varint(r);
	p->former_guardians_until_ms = read_varint(r);
	guardian_set_read(r, &p->former_guardians);
	r->bad |= (p->standing_ms > 0 && !may_have_time(x->standing)) ||
		  (p->former_guardians_until_ms > 0) !=
			  (p->former_guardians.count > 0);
	for (uint32_t i = 0; x->history && i < x->history->count; i++) {
		struct account_version *v = &x->history->list[i];

		v->standing = read_u8(r);
		v->standing_ms = read_varint(r);
		r->bad |= v->standing_ms > 0 ? !may_have_time(v->standing)
					     : v->standing != MEMBER_ACTIVE;
	}
}

void member_parts_read(struct reader *r, struct accounts *a, uint32_t account,
		       unsigned parts)
{
	struct governance_account *x = &a->list[account];

	if (parts & MEMBER_PART_NAME)
		read_name(r, a, account);
	if (parts & MEMBER_PART_KEYS)
		read_keys(r, a, account);
	if (parts & (MEMBER_PART_PROFILE | MEMBER_PART_TIMES))
		x->profile = mem_alloc(sizeof(*x->profile));
	if (parts & MEMBER_PART_PROFILE)
		read_profile(r, x->profile);
	if (parts & MEMBER_PART_TIMES)
		read_times(r, x);
	if (x->named && x->profile && reader_left(r) > 0) {
		x->profile->named_ms = read_varint(r);
		x->profile->stores_named_ms = x->profile->named_ms > 0;
		r->bad |= x->profile->named_ms == 0 && reader_left(r) == 0;
	}
	if (x->profile && reader_left(r) > 0)
		read_access(r, x);
	r->bad |= parts != member_parts_of(x) || (x->standing && !x->profile);
}
