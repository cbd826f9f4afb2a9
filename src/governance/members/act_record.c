/* Encoding and decoding of the stored record of a register act. */
#include "base/arena.h"
#include "governance/members/form.h"
#include "governance/members/records.h"
#include "governance/prose.h"

#include <stdlib.h>
#include <string.h>

#define ERROR_NUMBER_MAX 999

#define FLAG_GUARDIANS	1u
#define FLAG_OWN	2u
#define FLAG_CONTESTED	4u
#define FLAG_HOLDS_SEAT 8u
#define FLAG_WALLET	16u
#define FLAG_DEPARTURE	32u
#define FLAGS_ALL	63u

void register_act_keep(struct register_act *a, struct bytes ground,
		       const struct public_key *keys)
{
	a->ground = mem_alloc(ground.size + 1);
	if (ground.size > 0)
		memcpy(a->ground, ground.data, ground.size);
	if (keys && a->count > 0)
		a->keys = mem_copy(keys, a->count * sizeof(*keys));
}

void register_act_fini(struct register_act *a)
{
	free(a->ground);
	free(a->keys);
	free(a->accounts);
}

static void write_subject(struct writer *w, const struct register_act *a)
{
	if (a->kind == REGISTER_INVITE) {
		write_varint(w, a->expires_ms);
		write_varint(w, (uint32_t)(a->first_account + 1));
	} else if (a->kind == REGISTER_LINK) {
		write_varint(w, a->expires_ms);
	}
	write_varint(w, register_kind_has_keys(a->kind) ? a->count : a->member);
	if (a->keys)
		write_bytes(w, a->keys, a->count * sizeof(*a->keys));
	for (uint32_t i = 0; a->accounts && i < a->count; i++)
		write_varint(w, a->accounts[i]);
	if (a->kind == REGISTER_REPLACE) {
		write_bytes(w, a->old_key.b, PUBLIC_KEY_BYTES);
		write_bytes(w, a->new_key.b, PUBLIC_KEY_BYTES);
	}
}

static bool has_tail(const struct register_act *a)
{
	return a->has_guardians || a->is_departure || a->not_registrars > 0 ||
	       a->appeal_until_ms > 0;
}

static void write_tail(struct writer *w, const struct register_act *a)
{
	write_varint(w, (a->has_guardians ? FLAG_GUARDIANS : 0) |
				(a->is_own ? FLAG_OWN : 0) |
				(a->is_departure ? FLAG_DEPARTURE : 0) |
				(a->by_wallet ? FLAG_WALLET : 0) |
				(a->is_contested ? FLAG_CONTESTED : 0) |
				(a->holds_seat ? FLAG_HOLDS_SEAT : 0));
	write_varint(w, a->not_registrars);
	write_varint(w, a->appeal_until_ms);
	if (a->has_guardians)
		guardian_set_write(w, &a->guardians);
}

void register_act_record_write(struct writer *w, const struct register_act *a)
{
	write_u8(w, (uint8_t)a->kind);
	write_u8(w, (uint8_t)a->state);
	write_varint(w, a->author);
	write_varint(w, a->nonce);
	write_varint(w, a->created_ms);
	write_varint(w, a->due_ms);
	write_varint(w, (uint64_t)a->failure);
	write_varint(w, a->appeal);
	write_varint(w, a->own_appeal);
	write_u8(w, a->approval_count);
	for (uint32_t i = 0; i < a->approval_count; i++)
		write_varint(w, a->approvals[i]);
	write_blob(w, a->ground, strlen(a->ground));
	write_subject(w, a);
	if (has_tail(a))
		write_tail(w, a);
}

static uint32_t read_account(struct reader *r)
{
	return (uint32_t)read_varint_max(r, LIMIT_ACCOUNTS - 1);
}

static void read_approvals(struct reader *r, struct register_act *a)
{
	a->approval_count = read_u8(r);
	r->bad |= a->approval_count == 0 ||
		  a->approval_count > REGISTER_APPROVALS;
	for (uint32_t i = 0; i < a->approval_count && !r->bad; i++) {
		a->approvals[i] = read_account(r);
		for (uint32_t k = 0; k < i; k++)
			r->bad |= a->approvals[k] == a->approvals[i];
	}
}

/* Returns the keys, lent; NULL when the record has none. */
static const struct public_key *read_invitations(struct reader *r,
						 struct register_act *a)
{
	struct key_list keys;

	if (a->kind == REGISTER_INVITE) {
		a->expires_ms = read_varint(r);
		a->first_account =
			(uint32_t)read_varint_max(r, LIMIT_ACCOUNTS) - 1;
	} else if (a->kind == REGISTER_LINK) {
		a->expires_ms = read_varint(r);
	}
	a->count = (uint32_t)read_varint_max(r, LIMIT_INVITATIONS);
	if (a->kind == REGISTER_INVITE && !register_act_is_pending(a))
		return NULL;
	keys.count = a->count;
	keys.list = (const void *)read_lend(r, a->count * sizeof(*keys.list));
	r->bad = r->bad ||
		 member_check_body("", &keys, LIMIT_INVITATIONS, 1, NULL);
	return keys.list;
}

static void read_tail(struct reader *r, struct register_act *a)
{
	uint64_t flags = read_varint_max(r, FLAGS_ALL);

	a->has_guardians = (flags & FLAG_GUARDIANS) != 0;
	a->is_own = (flags & FLAG_OWN) != 0;
	a->is_contested = (flags & FLAG_CONTESTED) != 0;
	a->holds_seat = (flags & FLAG_HOLDS_SEAT) != 0;
	a->by_wallet = (flags & FLAG_WALLET) != 0;
	a->is_departure = (flags & FLAG_DEPARTURE) != 0;
	a->not_registrars = read_varint(r);
	a->appeal_until_ms = read_varint(r);
	if (a->has_guardians)
		guardian_set_read(r, &a->guardians);
	r->bad = r->bad || !has_tail(a) ||
		 a->not_registrars >> a->approval_count > 0 ||
		 (a->is_departure && a->kind != REGISTER_EXCLUDE) ||
		 ((flags & ~FLAG_DEPARTURE) > 0 &&
		  (!a->has_guardians || a->kind != REGISTER_REPLACE)) ||
		 (a->is_own && register_act_is_pending(a)) ||
		 (a->holds_seat &&
		  (a->state != REGISTER_DONE || a->appeal_until_ms == 0));
}

static bool is_possible(const struct register_act *a)
{
	bool made = a->first_account != NO_ACCOUNT;

	if (a->kind == REGISTER_INVITE && a->state != REGISTER_OVERTURNED &&
	    made != (a->state == REGISTER_DONE))
		return false;
	if (a->by_wallet &&
	    (a->is_own || a->is_contested || a->author != a->member ||
	     a->state == REGISTER_OPEN))
		return false;
	return register_kind_name(a->kind) && register_state_name(a->state) &&
	       a->approvals[0] == a->author &&
	       (a->state == REGISTER_FAILED) == (a->failure != ERR_OK);
}

enum err register_act_record_read(struct register_act *out, struct bytes value)
{
	const struct public_key *keys = NULL;
	uint32_t accounts[LIMIT_INVITATIONS];
	struct bytes ground;
	struct reader r;

	*out = (struct register_act){.first_account = NO_ACCOUNT,
				     .member = NO_ACCOUNT};
	reader_init(&r, value.data, value.size);
	out->kind = (enum register_kind)read_u8(&r);
	out->state = (enum register_state)read_u8(&r);
	out->author = read_account(&r);
	out->nonce = read_varint(&r);
	out->created_ms = read_varint(&r);
	out->due_ms = read_varint(&r);
	out->failure = (enum err)read_varint_max(&r, ERROR_NUMBER_MAX);
	out->appeal = (uint32_t)read_varint_max(&r, UINT32_MAX);
	out->own_appeal = (uint32_t)read_varint_max(&r, UINT32_MAX);
	read_approvals(&r, out);
	ground = read_blob(&r, LIMIT_REASON_BYTES);
	if (register_kind_has_keys(out->kind))
		keys = read_invitations(&r, out);
	else
		out->member = read_account(&r);
	for (uint32_t i = 0; out->kind == REGISTER_LINK && i < out->count; i++)
		accounts[i] = read_account(&r);
	if (out->kind == REGISTER_REPLACE) {
		read_copy(&r, out->old_key.b, PUBLIC_KEY_BYTES);
		read_copy(&r, out->new_key.b, PUBLIC_KEY_BYTES);
	}
	if (reader_left(&r) > 0)
		read_tail(&r, out);
	if (!reader_done(&r) || !is_possible(out) || !prose_is_text(ground))
		return ERR_DATA_DAMAGED;
	register_act_keep(out, ground, keys);
	if (out->kind == REGISTER_LINK)
		out->accounts =
			mem_copy(accounts, out->count * sizeof(*accounts));
	return ERR_OK;
}
