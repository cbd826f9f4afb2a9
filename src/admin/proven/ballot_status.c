#include "admin/proven/ballot_status.h"

#include "admin/methods/ballot_lookup.h"
#include "admin/proven/internal.h"
#include "admin/proven/recount_outcome.h"
#include "admin/proven/recount_signatures.h"
#include "governance/hidden/form.h"

#include <string.h>

struct status {
	const char *name;
	const char *explanation;
	bool is_unproven;
};

struct comparison {
	const struct cast_ballots *cast;
	const struct recorded_vote *record;
	uint32_t signer; /* NO_ACCOUNT if the record does not have the key */
	bool is_unidentified; /* The key may still be that of a voter. */
};

static const struct status UNIDENTIFIED = {
	"unknown", "the record does not identify the voter; save it with "
		   "`tally --save-record FILE --voter KEY`"};

static struct status not_counted(const char *explanation)
{
	return (struct status){"not-counted", explanation};
}

bool account_has_had_key(const struct account_view *a,
			 const struct public_key *key)
{
	struct reader r = a->former;
	struct public_key former;

	for (uint32_t i = 0; i < a->former_count; i++) {
		read_copy(&r, former.b, PUBLIC_KEY_BYTES);
		read_varint(&r);
		read_varint(&r);
		if (public_key_equal(&former, key))
			return true;
	}
	return public_key_equal(&a->key, key);
}

bool is_voting_key(const struct proven *s, uint32_t account,
		   const struct public_key *key)
{
	struct governance_key name;

	governance_key_vote(&name, RECORD_HOLDER, account);

	const struct bytes holder =
		records_get(s->records, (struct bytes){name.data, name.size});

	return holder.size >= PUBLIC_KEY_BYTES &&
	       memcmp(holder.data, key->b, PUBLIC_KEY_BYTES) == 0;
}

static void find_signer(struct comparison *c)
{
	const struct public_key *signer = &c->cast->facts->account;
	const json_t *voters = c->record->voters;
	struct proven *s = c->record->state;
	struct governance_key key;
	struct account_view a;
	bool lacks_keys = false;
	struct reader r;

	governance_key_public_key(&key, signer);

	const struct bytes index =
		records_get(s->records, (struct bytes){key.data, key.size});

	reader_init(&r, index.data, index.size);
	c->signer = index.data ? read_u32(&r) : NO_ACCOUNT;
	for (size_t i = 0;
	     c->signer == NO_ACCOUNT && i < json_array_size(voters); i++) {
		const uint32_t voter = (uint32_t)json_get_number(
			json_array_get(voters, i), "index");
		const bool is_known = record_account(s, &a, voter);

		if ((is_known && account_has_had_key(&a, signer)) ||
		    is_voting_key(s, voter, signer))
			c->signer = voter;
		/* A token holder's account record has no voting keys. */
		lacks_keys |= !is_known || s->head->token.source;
	}
	c->is_unidentified = c->signer == NO_ACCOUNT && lacks_keys;
}

static bool are_equal(struct bytes a, struct bytes b)
{
	return a.size == b.size &&
	       (a.size == 0 || memcmp(a.data, b.data, a.size) == 0);
}

bool ballot_has_contents(const struct ballot *b,
			 const struct ballot_record *held)
{
	struct hidden_field field;

	if (hidden_field_read(&field, b->hidden))
		return are_equal(
			held->encrypted,
			(struct bytes){(const uint8_t *)&field.encrypted,
				       sizeof(field.encrypted)});
	return held->choice == b->choice && are_equal(held->marks, b->marks) &&
	       are_equal(held->reason, b->reason);
}

/* A restore frees nonces and heights, so they do not identify a ballot. */
static bool is_same(const struct comparison *c, const struct ballot *b,
		    const struct ballot_record *held)
{
	return (ballot_is_hidden(b) || held->nonce == c->cast->nonce) &&
	       ballot_has_contents(b, held);
}

static const json_t *signature_of(const struct comparison *c, uint32_t voter)
{
	const struct index_name name = index_name(voter);

	return json_object_get(c->record->signed_ballots, name.text);
}

static bool is_later(const struct comparison *c, uint32_t voter,
		     const struct ballot_record *held)
{
	const uint64_t height = c->cast->facts->height;
	const bool is_own = c->signer == voter;
	const bool is_held_own =
		held->encrypted.size == 0 || held->signer == voter;

	if (!is_own && c->record->proposal->privacy != PRIVACY_SECRET)
		return false;
	/* The nonce of a pending key has no order, and its ballot is the first.
	 */
	if (held->nonce >= PENDING_NONCE_MIN)
		return false;
	if (is_own != is_held_own || c->cast->nonce >= PENDING_NONCE_MIN)
		return is_held_own && held->height >= height;
	if (!is_own && held->signer != c->signer)
		return false;
	return held->nonce >= c->cast->nonce || held->height > height;
}

/* The validators choose the height, so only signed fields prove the order. A
 * member's own ballot overrules that of a proxy or a pending key in any order.
 */
static bool has_signed_order(const struct comparison *c, uint32_t voter,
			     const struct ballot_record *held)
{
	const json_t *signature = signature_of(c, voter);

	if (ballot_record_signer(held, voter) != c->signer ||
	    c->cast->nonce >= PENDING_NONCE_MIN)
		return true;
	return held->nonce > c->cast->nonce ||
	       (held->nonce == c->cast->nonce &&
		json_get_number(signature, "valid_until_ms") >
			c->cast->valid_until_ms);
}

/* The validators could invent a former key without the member noticing. */
static struct status replaced(const struct comparison *c, uint32_t voter,
			      const struct ballot_record *held)
{
	const json_t *signature = signature_of(c, voter);
	struct public_key key;

	if (!json_get_key(json_object_get(signature, "key"), &key))
		return (struct status){"replaced",
				       "the validators certify a later ballot, "
				       "but the record lacks its signature",
				       true};
	if (!has_signed_order(c, voter, held))
		return (struct status){
			"replaced",
			"the counted ballot is signed, but its nonce is not "
			"greater: either the voter voted again after a "
			"restore, or an OLDER ballot was counted instead",
			true};
	if (public_key_equal(&key, &c->cast->facts->account))
		return (struct status){"replaced",
				       "a later ballot was counted instead, "
				       "signed with the same key"};
	if (json_get_flag(signature, "is_current"))
		return (struct status){
			"replaced",
			"a later ballot was counted instead (did you vote "
			"again with another device or key? If not, report it "
			"as forged), signed with another key that is certified "
			"for this voter"};
	return (struct status){"replaced",
			       "the validators certify a later ballot, but a "
			       "former key signed it",
			       true};
}

json_t *recorded_name(struct proven *s, const struct proposal *p,
		      uint32_t account)
{
	struct account_view a;

	if (!record_account(s, &a, account) || a.name.size == 0 ||
	    proposal_was_closed_at(p, a.profile.named_ms))
		return json_null();
	return json_text(a.name.data, a.name.size);
}

bool recorded_ballot(struct ballot_record *out,
		     const struct recorded_vote *record, uint32_t voter)
{
	struct governance_key key;

	governance_key_ballot(&key, record->proposal->number, voter);

	const struct bytes value =
		records_get(record->closed, (struct bytes){key.data, key.size});

	return value.data && !ballot_record_read(out, value);
}

bool recorded_carried(struct power *out, const struct recorded_vote *record,
		      uint32_t voter)
{
	struct governance_key key;

	governance_key_carried(&key, record->proposal->number, voter);

	const struct bytes value =
		records_get(record->closed, (struct bytes){key.data, key.size});

	if (value.data && !carried_record_read(out, value))
		return true;
	*out = (struct power){0};
	return false;
}

/* No record names a key that is pending, or whose replacement was stopped. Such
 * a key casts only its own account's ballot. */
static uint32_t find_pending_voter(const struct comparison *c,
				   const struct ballot *b)
{
	const json_t *voters = c->record->voters;
	struct hidden_field field;
	struct ballot_record held;

	if (hidden_field_read(&field, b->hidden))
		return field.voter;
	for (size_t i = 0; i < json_array_size(voters); i++) {
		const uint32_t voter = (uint32_t)json_get_number(
			json_array_get(voters, i), "index");

		if (recorded_ballot(&held, c->record, voter) &&
		    held.height == c->cast->facts->height &&
		    is_same(c, b, &held))
			return voter;
	}
	return NO_ACCOUNT;
}

static struct status status_of(const struct comparison *c,
			       const struct ballot *b, uint32_t voter)
{
	const struct receipt_facts *facts = c->cast->facts;
	const struct proposal *p = c->record->proposal;
	const bool was_open = p->voting_start_ms <= facts->time_ms;
	struct ballot_record held;

	if (facts->has_outcome && facts->code)
		return not_counted("the network refused it");
	if (c->record->time_ms < facts->time_ms)
		return (struct status){
			"unknown",
			c->record->is_live
				? "the node's state is older than the ballot; "
				  "the node is behind, or has lost the ballot"
				: "the record is older than the ballot; save "
				  "it again"};
	if (p->state == 0)
		return not_counted(
			"the vote is missing; a restore can cause this");
	if (b->has_id ? !hash_equal(&b->id, &p->id) : !was_open)
		return not_counted("this number now belongs to another vote");
	if (!outcome_was_decided(p))
		return not_counted("the vote ended without a result");
	if (voter == NO_ACCOUNT && c->cast->nonce >= PENDING_NONCE_MIN)
		return not_counted(
			"it was signed by a pending key, and the "
			"account's current key may have replaced it");
	if (voter == NO_ACCOUNT && c->is_unidentified)
		return UNIDENTIFIED;
	if (!recorded_ballot(&held, c->record, voter))
		return not_counted("the record has no ballot of this voter");
	if (is_same(c, b, &held))
		return (struct status){
			"counted",
			held.spoiled ? "it is spoiled, and thus an abstention"
			: c->record->is_live
				? "it is the voter's ballot in the certified "
				  "state"
				: "it is among the recounted ballots"};
	if (c->is_unidentified)
		return UNIDENTIFIED;
	if (was_open && is_later(c, voter, &held))
		return replaced(c, voter, &held);
	return not_counted(
		"the record has another ballot of this voter, "
		"which may be an earlier one; a restore can cause this");
}

static json_t *name_of(const json_t *voters, uint32_t index)
{
	for (size_t i = 0; i < json_array_size(voters); i++) {
		const json_t *row = json_array_get(voters, i);

		if (json_get_number(row, "index") == index)
			return json_incref(json_object_get(row, "name"));
	}
	return json_null();
}

json_t *ballot_statuses(const struct cast_ballots *cast,
			const struct recorded_vote *record)
{
	struct comparison c = {.cast = cast, .record = record};
	json_t *rows = json_array();

	find_signer(&c);
	for (uint32_t i = 0; i < cast->vote->count; i++) {
		const struct ballot *b = &cast->vote->ballots[i];
		struct hidden_field field;

		if (b->proposal != record->proposal->number)
			continue;
		if (c.signer == NO_ACCOUNT &&
		    cast->nonce >= PENDING_NONCE_MIN) {
			c.signer = find_pending_voter(&c, b);
			c.is_unidentified = false;
		}

		const uint32_t voter = hidden_field_read(&field, b->hidden)
					       ? field.voter
					       : c.signer;
		const struct status status = status_of(&c, b, voter);
		json_t *row = json_object();

		json_put(row, "proposal", json_count(b->proposal));
		json_put(row, "index",
			 voter == NO_ACCOUNT ? json_null() : json_count(voter));
		json_put(row, "name", name_of(record->voters, voter));
		json_put(row, "status", json_string(status.name));
		json_put(row, "explanation", json_string(status.explanation));
		json_put_flag(row, "unproven", status.is_unproven);
		json_push(rows, row);
	}
	return rows;
}
