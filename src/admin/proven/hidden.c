/* Expected responses for hidden votes (SPEC proofs 3.8). */
#include "admin/proven/internal.h"

#include "admin/json/hidden_json.h"
#include "admin/proven/proof.h"
#include "base/arena.h"
#include "governance/elections/definition.h"
#include "governance/hidden/secret.h"
#include "governance/records/retired.h"

#include <stdlib.h>
#include <string.h>

void expect_privacy(json_t *o, const struct proposal *p, const json_t *said)
{
	hidden_put_privacy(o, p);
	expect_absent(o, said, (const char *const[]){"privacy", NULL});
}

/* A node has no genesis head here, and leaves the accounts to the client. */
static json_t *name_of(struct proven *s, const struct trustee *t)
{
	struct account_view account;

	if (!s->head)
		return json_null();
	for (uint32_t i = 0; i < s->head->validator_count; i++) {
		const struct genesis_validator *v = &s->head->validators[i];

		if (public_key_equal(&v->key, &t->key) && v->name[0])
			return json_text(v->name, strlen(v->name));
	}
	return record_account(s, &account, t->account)
		       ? account_name(s, &account)
		       : json_null();
}

static bool is_key_of(const struct hidden_vote *v, struct group_point key)
{
	for (uint32_t i = 0; i < v->count; i++)
		if (v->trustees[i].number > 0 &&
		    v->trustees[i].sent < SENT_CONFIRMATION)
			return false;

	const struct group_point derived = v->count > 0
						   ? dkg_public_key(&v->dkg, 0)
						   : (struct group_point){{0}};

	return memcmp(derived.b, key.b, GROUP_BYTES) == 0;
}

void expect_trustees(json_t *o, struct proven *s, const struct proposal *p,
		     const json_t *said)
{
	struct bytes record = {NULL, 0};
	struct hidden_vote v;

	if (proposal_is_hidden(p) && p->submitted_ms > 0)
		record = record_numbered(s, RECORD_TRUSTEES, p->number);

	const bool is_read = record.data &&
			     record_is_read(s, !hidden_record_read(&v, record));

	hidden_put_trustees(o, p, is_read ? &v : NULL);
	/* A key that the trustees' record contradicts proves no key. */
	if (s->head && proposal_has_key(p) &&
	    !(is_read && is_key_of(&v, p->vote_key)))
		json_put(o, "vote_key", json_null());
	for (uint32_t i = 0; is_read && i < v.count; i++)
		json_put(json_array_get(hidden_trustee_rows(o), i), "name",
			 name_of(s, &v.trustees[i]));
	expect_absent(o, said,
		      (const char *const[]){"vote_key", "trustees", NULL});
}

/* A part is in the state until its vote is closed. It is then taken from the
 * response, and verified by its hash. Returns NULL data for a false part. */
static struct bytes proven_part(struct proven *s, struct arena *arena,
				struct retired_id id, const json_t *said)
{
	const struct bytes summary =
		record_numbered(s, RECORD_PART_HASHES, id.number);
	struct governance_key key;
	struct hash expected;
	struct hash found;

	if (!summary.data) {
		retired_key(&key, id);
		return record_at(s, &key);
	}

	const struct bytes part = proof_bytes(arena, said, "part");

	secret_part_hash(&found, part);
	return secret_summary_find(&expected, summary, id.index) &&
			       hash_equal(&expected, &found)
		       ? part
		       : (struct bytes){NULL, 0};
}

static bool expect_rules(struct count_rules *out, json_t *o, struct proven *s,
			 const struct proposal *p, const json_t *said)
{
	struct election_definition d;

	expect_layout(o, s, p, said);

	uint8_t *memory = take_definition(&d, o);
	const bool is_known = memory != NULL;

	if (is_known)
		election_count_rules(out, &d);
	free(memory);
	return is_known;
}

json_t *expect_plaintexts(struct proven *s, const json_t *params,
			  const json_t *said)
{
	const uint64_t from = json_get_number(params, "cursor");
	const uint64_t limit = json_get_number(params, "limit");
	struct count_rules rules;
	struct hidden_vote v;
	struct proposal p;
	struct arena arena;

	if (!record_proposal(s, &p, json_get_number(params, "proposal")))
		return NULL;

	const struct bytes record =
		record_numbered(s, RECORD_TRUSTEES, p.number);

	if (!record.data ||
	    !record_is_read(s, !hidden_record_read(&v, record)) ||
	    !secret_is_decrypted(&v) || from >= v.mix.ballots)
		return NULL;
	arena_init(&arena, TRUSTEE_PART_ROWS * sizeof(struct plaintext) + 64);

	const struct retired_id id = {RECORD_PART, p.number,
				      hidden_page_index(&v, (uint32_t)from)};
	const struct plaintext_page page = {
		.proposal = p.number,
		.rules = proposal_is_election(&p) ? &rules : NULL,
		.part = proven_part(s, &arena, id, said),
		.from = (uint32_t)from,
		.limit = limit ? (uint32_t)limit : ADMIN_PAGE_DEFAULT,
		.total = v.mix.ballots};
	json_t *o = json_pack("{sn}", "ballots");

	if ((!page.rules || expect_rules(&rules, o, s, &p, said)) &&
	    page.part.data && s->head)
		hidden_put_plaintexts(o, &page);
	for (size_t i = 0; i < json_array_size(json_object_get(o, "ballots"));
	     i++)
		expect_absent(
			json_array_get(json_object_get(o, "ballots"), i),
			json_array_get(json_object_get(said, "ballots"), i),
			(const char *const[]){"marks", "spoiled", NULL});
	arena_fini(&arena);
	return o;
}
