/* Readers for individual state records.
 *
 * The governance module can decode records `A` and `G` only into a complete
 * state, so their layouts (SPEC governance 9, SPEC members 10) are decoded here
 * as well. Fields that a later release appends are ignored. */
#include "admin/proven/internal.h"

#include "base/assert.h"
#include "base/hex.h"
#include "governance/authority/thresholds.h"
#include "governance/hidden/privacy.h"
#include "governance/proposals/slots.h"
#include "ledger/statetree.h"

#include <string.h>

#define KEY_HEX_BYTES (2 * STATETREE_KEY_BYTES + 1)
#define PARAMS_LAYOUT 1u
#define PARAM_BYTES   25u
#define FLAGS_OUT     15u /* by the genesis, or by its standing */

static const char *key_hex(char out[KEY_HEX_BYTES], struct bytes key)
{
	assert(key.size <= STATETREE_KEY_BYTES);
	hex_encode(out, key.data, key.size);
	return out;
}

void records_put(json_t *records, struct bytes key, struct bytes record)
{
	char hex[KEY_HEX_BYTES];

	json_put(records, key_hex(hex, key),
		 record.data ? json_stringn_nocheck((const char *)record.data,
						    record.size)
			     : json_null());
}

struct bytes records_get(const json_t *records, struct bytes key)
{
	char hex[KEY_HEX_BYTES];
	const json_t *record = json_object_get(records, key_hex(hex, key));

	return (struct bytes){(const uint8_t *)json_string_value(record),
			      json_string_length(record)};
}

bool records_has(const json_t *records, struct bytes key)
{
	char hex[KEY_HEX_BYTES];

	return json_object_get(records, key_hex(hex, key)) != NULL;
}

struct bytes record_at(struct proven *s, const struct governance_key *key)
{
	const struct bytes bytes = {key->data, key->size};
	char hex[KEY_HEX_BYTES];

	if (!json_object_get(s->records, key_hex(hex, bytes)))
		s->want(s->context, bytes);
	return records_get(s->records, bytes);
}

struct bytes record_single(struct proven *s, uint8_t kind)
{
	return record_at(s, &(struct governance_key){{kind}, 1});
}

struct bytes record_numbered(struct proven *s, uint8_t kind, uint64_t number)
{
	struct governance_key key;
	struct writer w;

	if (number >= UINT32_MAX) /* NO_ACCOUNT, too */
		return (struct bytes){NULL, 0};
	writer_init(&w, key.data, sizeof(key.data));
	write_u8(&w, kind);
	write_u32(&w, (uint32_t)number);
	key.size = w.size;
	return record_at(s, &key);
}

bool record_is_read(struct proven *s, bool good)
{
	s->unreadable = s->unreadable || !good;
	return good;
}

struct totals record_totals(struct proven *s)
{
	const struct bytes record = record_single(s, RECORD_GLOBALS);
	struct totals t = {0};
	struct reader r;

	if (!record.data)
		return t;
	reader_init(&r, record.data, record.size);
	read_lend(&r, 1 + HASH_BYTES); /* version, genesis */
	t.accounts = read_u32(&r);
	power_read(&r, &t.eligible.power);
	t.eligible.voters = read_u32(&r);
	read_u64(&r); /* all stake */
	t.treasury = read_u64(&r);
	t.epoch = read_u32(&r);
	read_lend(&r, 8 + 4 + 8 + 2 * HASH_BYTES + 4); /* its start; anchors */
	t.proposals = read_u32(&r);
	read_lend(&r, 3 * sizeof(uint32_t)); /* opened, principals, alerts */
	t.council_acts = read_u32(&r);
	read_lend(&r, 9 * sizeof(uint32_t)); /* vetoes; EVM chains */
	t.register_acts = reader_left(&r) ? read_u32(&r) : 0;
	return record_is_read(s, !r.bad) ? t : (struct totals){0};
}

static void read_param(struct reader *r, uint64_t *value,
		       struct param_change *change)
{
	*value = read_u64(r);
	change->changed_ms = read_u64(r);
	change->pending = read_u8(r) != 0;
	change->next = read_u64(r);
}

/* Skip the parameters of later releases, because every account depends on this
 * record. */
static bool read_params(struct governance_params *now,
			struct settings *settings, struct bytes record)
{
	struct reader r;
	size_t count;

	reader_init(&r, record.data, record.size);
	if (read_u8(&r) != PARAMS_LAYOUT)
		return false;
	count = read_u16(&r);
	for (size_t i = 0; i < count && !r.bad; i++) {
		if (i < PARAM_COUNT)
			read_param(&r, &now->value[i], &settings->change[i]);
		else
			read_lend(&r, PARAM_BYTES);
	}
	while (!r.bad && reader_left(&r) > 0) {
		const size_t i = read_u8(&r);

		if (i < NETWORK_PARAM_COUNT)
			read_param(&r, &settings->network.value[i],
				   &settings->network_change[i]);
		else
			read_lend(&r, PARAM_BYTES);
	}
	return !r.bad;
}

bool record_params(struct proven *s, struct governance_params *out,
		   struct settings *settings)
{
	const struct bytes record = record_single(s, RECORD_PARAMS);
	struct settings unused;

	if (!record.data || !s->head)
		return false;
	if (!settings)
		settings = &unused;
	memset(settings->change, 0, sizeof(settings->change));
	memset(settings->network_change, 0, sizeof(settings->network_change));
	settings->network = s->head->network;
	*out = s->head->governance;
	privacy_found(out, s->head->protocol);
	return record_is_read(s, read_params(out, settings, record));
}

bool record_params_supplement(struct proven *s, struct governance_params *now,
			      struct settings *settings)
{
	const struct bytes record = record_single(s, RECORD_SUPPLEMENT);
	struct reader r;

	reader_init(&r, record.data, record.size);
	while (!r.bad && reader_left(&r) > 0) {
		const size_t i = read_u16(&r);

		if (i < PARAM_COUNT)
			read_param(&r, &now->value[i], &settings->change[i]);
		else
			read_lend(&r, PARAM_BYTES);
	}
	return record_is_read(s, !r.bad);
}

bool record_proposal(struct proven *s, struct proposal *out, uint64_t number)
{
	const struct bytes record = record_numbered(s, RECORD_PROPOSAL, number);

	return record.data &&
	       record_is_read(
		       s, !proposal_record_read(out, (uint32_t)number, record));
}

void record_thresholds(struct proven *s, struct proposal *p)
{
	if (!thresholds_may_have_record(p))
		return;

	const struct bytes record =
		record_numbered(s, RECORD_THRESHOLDS, p->number);

	if (record.data)
		record_is_read(
			s, thresholds_record_read(&p->rules.further, record));
}

/* --- Accounts --- */

static void skip_varints(struct reader *r, uint64_t count)
{
	for (; count > 0 && !r->bad; count--)
		read_varint(r);
}

static void read_guardians(struct reader *r, struct guardian_set *set)
{
	set->count = read_u8(r);
	set->threshold = read_u8(r);
	r->bad = r->bad || set->count > LIMIT_GUARDIANS;
	for (uint32_t i = 0; i < set->count && !r->bad; i++)
		set->accounts[i] = (uint32_t)read_varint_max(r, UINT32_MAX);
}

static void read_profile(struct reader *r, struct member_profile *p)
{
	p->invited_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->removed_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->joined_ms = read_varint(r);
	read_guardians(r, &p->guardians);
	skip_varints(r, 1 + MEMBER_QUOTAS); /* the counters and their epoch */
}

static void read_member_parts(struct reader *r, struct account_view *a,
			      unsigned flags, uint64_t versions)
{
	if (flags & MEMBER_PART_NAME) {
		a->name.size = read_u8(r);
		a->name.data = read_lend(r, a->name.size);
	}
	a->former_count = flags & MEMBER_PART_KEYS ? read_u8(r) : 0;
	a->former = *r;
	for (uint32_t i = 0; i < a->former_count; i++) {
		read_lend(r, PUBLIC_KEY_BYTES);
		skip_varints(r, 2);
	}
	if (flags & MEMBER_PART_PROFILE)
		read_profile(r, &a->profile);
	if (flags & MEMBER_PART_TIMES) {
		a->profile.standing_ms = read_varint(r);
		a->profile.former_guardians_until_ms = read_varint(r);
		read_guardians(r, &a->profile.former_guardians);
		skip_varints(r, 2 * versions); /* standing and time */
	}
	if ((flags & MEMBER_PART_NAME) && reader_left(r) > 0)
		a->profile.named_ms = read_varint(r);
	if (reader_left(r) > 0)
		member_link_read(r, &a->profile);
}

bool record_account(struct proven *s, struct account_view *out, uint32_t index)
{
	const struct bytes record = record_numbered(s, RECORD_ACCOUNT, index);
	struct reader r;
	uint64_t versions;
	unsigned flags;

	*out = (struct account_view){.index = index};
	if (!record.data)
		return false;
	reader_init(&r, record.data, record.size);
	read_copy(&r, out->key.b, PUBLIC_KEY_BYTES);
	flags = read_u8(&r);
	out->excluded = flags & FLAGS_OUT;
	out->standing = (flags & FLAGS_OUT) >> 1;
	skip_varints(&r, 3); /* birth, funder, first snapshot */
	out->stake = read_varint_max(&r, LIMIT_STAKE_TOTAL);
	out->reputation = read_varint_max(&r, LIMIT_REPUTATION_TOTAL);
	out->reputation_epoch = read_varint(&r);
	out->lot_count = read_varint_max(&r, LIMIT_STAKE_LOTS);
	out->lots = r;
	skip_varints(&r, 2 * out->lot_count);
	versions = read_varint_max(&r, SLOTS_MAX);
	skip_varints(&r, 4 * versions);
	read_member_parts(&r, out, flags, versions);
	return record_is_read(s, !r.bad);
}

bool record_account_of(struct proven *s, struct account_view *out,
		       const json_t *key)
{
	struct governance_key at;
	struct public_key given;
	struct bytes record;
	struct reader r;

	if (!json_get_key(key, &given))
		return false;
	governance_key_public_key(&at, &given);
	record = record_at(s, &at);
	reader_init(&r, record.data, record.size);
	return record.data && record_account(s, out, read_u32(&r));
}

/* SPEC members 6.4. */
json_t *account_key_then(const struct account_view *a, uint32_t proposals)
{
	struct reader r = a->former;

	for (uint32_t i = 0; i < a->former_count; i++) {
		const uint8_t *key = read_lend(&r, PUBLIC_KEY_BYTES);

		read_varint(&r); /* the height that replaced it */
		if (read_varint(&r) >= proposals)
			return json_hex(key, PUBLIC_KEY_BYTES);
	}
	return json_key(&a->key);
}
