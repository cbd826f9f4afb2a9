/* Expected responses for members, their names and the membership register. */
#include "admin/proven/internal.h"

#include <string.h>
#include <strings.h>

/* If this returns true, the caller must release `out`. */
static bool record_act(struct proven *s, struct register_act *out,
		       uint64_t number)
{
	struct bytes record = {NULL, 0};

	if (number > 0)
		record = record_numbered(s, RECORD_REGISTER_ACT, number);
	if (!record.data ||
	    !record_is_read(s, !register_act_record_read(out, record)))
		return false;
	out->number = (uint32_t)number;
	return true;
}

struct registrars record_registrars(struct proven *s)
{
	const struct bytes record = record_single(s, RECORD_REGISTRARS);
	struct registrars all = {0};
	struct reader r;

	reader_init(&r, record.data, record.size);
	if (record.data && !record_is_read(s, registrars_read(&r, &all)))
		all.count = 0;
	return all;
}

/* Whether an invitation has expired depends on the node's time, not on a
 * record. */
void put_member_state(json_t *o, struct proven *s, const struct account_view *a,
		      const json_t *said)
{
	enum member_state state = a->standing;

	if (!record_is_read(s, state <= MEMBER_WITHDRAWN))
		return;
	if (state == MEMBER_INVITED &&
	    strcmp(json_get_text(said, "state"),
		   member_state_name(MEMBER_EXPIRED)) == 0)
		return;
	if (state == MEMBER_ACTIVE &&
	    (a->excluded || (counts_heads(s) && a->stake == 0)))
		state = MEMBER_OUTSIDE;
	json_put(o, "state", json_word(member_state_name(state)));
}

/* --- Acts --- */

static json_t *act_value(struct proven *s, const struct register_act *a,
			 const json_t *said)
{
	static const char *const OPTIONAL[] = {
		"own",	      "contested",	 "wallet",
		"holds_seat", "appeal_until_ms", "departure",
		NULL};
	json_t *o = json_object();

	put_act_status(o, a);
	json_put(o, "account", current_key(s, a->member));
	put_act_terms(o, a);
	json_put(o, "author", current_key(s, a->author));
	put_act_timing(o, a);
	json_put(o, "approvals",
		 current_keys(s, a->approvals, a->approval_count));
	put_act_outcome(o, a);
	expect_absent(o, said, OPTIONAL);
	return o;
}

static json_t *invitation_value(struct proven *s,
				const struct register_act *act, uint32_t place,
				const json_t *said)
{
	json_t *key = act->keys ? json_key(&act->keys[place]) : NULL;
	json_t *o = json_pack("{snsn}", "account", "state");
	struct account_view a;

	if (key ? record_account_of(s, &a, key)
		: record_account(s, &a, act->first_account + place)) {
		json_put(o, "account", json_key(&a.key));
		json_object_del(o, "state");
		put_member_state(o, s, &a, said);
		key = key ? key : account_key_then(&a, 0);
	}
	json_put(o, "invitation", key ? key : json_null());
	return o;
}

json_t *expect_register_act(struct proven *s, const json_t *params,
			    const json_t *said)
{
	const json_t *rows = json_object_get(said, "invitations");
	struct register_act a;
	json_t *o, *list;

	if (!record_act(s, &a, json_get_number(params, "act")))
		return NULL;
	o = act_value(s, &a, said);
	list = json_array();
	for (uint32_t i = 0; i < a.count && !s->enough &&
			     (a.keys || a.first_account != NO_ACCOUNT);
	     i++)
		json_push(list,
			  invitation_value(s, &a, i, json_array_get(rows, i)));
	json_put(o, "invitations", list);
	register_act_fini(&a);
	return o;
}

json_t *expect_register_row(struct proven *s, const json_t *params,
			    const json_t *said)
{
	struct register_act a;
	json_t *o;

	(void)params;
	if (!record_act(s, &a, json_get_number(said, "act")))
		return NULL;
	o = act_value(s, &a, said);
	register_act_fini(&a);
	return o;
}

json_t *expect_registrars(struct proven *s, const json_t *params,
			  const json_t *said)
{
	const struct registrars all = record_registrars(s);
	json_t *o = json_object();

	(void)params;
	(void)said;
	json_put(o, "members",
		 keys_value((struct key_list){all.members, all.count}));
	json_put(o, "threshold", json_count(all.threshold));
	json_put(o, "acts", json_count(record_totals(s).register_acts));
	json_put(o, "one_member_one_vote", json_boolean(counts_heads(s)));
	return o;
}

/* --- Members --- */

static json_t *member_value(struct proven *s, const struct account_view *a,
			    const json_t *said)
{
	const struct member_profile *p = &a->profile;
	struct register_act act;
	const bool invited = record_act(s, &act, p->invited_by);
	json_t *o = json_object();

	json_put(o, "account", json_key(&a->key));
	json_put(o, "name", account_name(s, a));
	json_put(o, "index", json_count(a->index));
	put_member_state(o, s, a, said);
	json_put(o, "eligible", json_boolean(account_is_eligible(s, a)));
	json_put(o, "invitation",
		 invited ? account_key_then(a, 0) : json_null());
	json_put(o, "invited_by",
		 current_key(s, invited ? act.author : NO_ACCOUNT));
	json_put(o, "invited_act", json_ordinal(p->invited_by));
	json_put(o, "expires_ms",
		 json_time(invited && !p->joined_ms ? act.expires_ms : 0));
	json_put(o, "joined_ms", json_time(p->joined_ms));
	json_put(o, "removed_act", json_ordinal(p->removed_by));
	put_member_link(o, p);
	expect_absent(
		o, said,
		(const char *const[]){"link_act", "link_expires_ms", NULL});
	if (invited)
		register_act_fini(&act);
	return o;
}

json_t *expect_member_row(struct proven *s, const json_t *params,
			  const json_t *said)
{
	struct account_view a;

	(void)params;
	return record_account_of(s, &a, json_object_get(said, "account"))
		       ? member_value(s, &a, said)
		       : NULL;
}

static bool fold(char out[NAME_FOLDED_BYTES], const char *name)
{
	return name && name_fold(out, (struct bytes){(const uint8_t *)name,
						     strlen(name)});
}

/* SPEC members 2.4. Names of such a genesis are ASCII. */
static bool has_namesake(struct proven *s, const struct account_view *a,
			 const char *name, const char *asked)
{
	const struct genesis *g = s->whole_genesis(s->context);
	struct account_view other;

	for (uint32_t i = 0; g && i < g->account_count; i++) {
		const char *theirs = genesis_account_name(g, i);

		if (i != a->index && strcasecmp(theirs, name) == 0 &&
		    (strcmp(name, asked) != 0 || strcmp(theirs, asked) == 0) &&
		    record_account(s, &other, i) && !other.name.data)
			return true;
	}
	return false;
}

/* Names are unique, so proving that one account has the name is sufficient. */
static bool is_named(struct proven *s, const struct account_view *a,
		     const char *asked)
{
	char ours[NAME_FOLDED_BYTES], theirs[NAME_FOLDED_BYTES];
	json_t *name = account_name(s, a);
	bool same = fold(ours, asked) &&
		    fold(theirs, json_string_value(name)) &&
		    strcmp(ours, theirs) == 0 &&
		    (a->name.data ||
		     !has_namesake(s, a, json_string_value(name), asked));

	json_decref(name);
	return same;
}

/* An address is linked to at most one account. */
static bool has_linked(struct proven *s, const struct account_view *a,
		       const char *asked)
{
	json_t *address = linked_address(s, a->index);
	bool same = json_is_string(address) &&
		    strcasecmp(json_string_value(address), asked) == 0;

	json_decref(address);
	return same;
}

static bool is_registrar(struct proven *s, const struct account_view *a)
{
	const struct registrars all = record_registrars(s);

	for (uint32_t i = 0; i < all.count; i++) {
		if (public_key_equal(&all.members[i], &a->key))
			return true;
	}
	return false;
}

/* These acts must be proven, because a guardian approves an act by its
 * number. */
static json_t *acts_about(struct proven *s, uint32_t member, const json_t *rows)
{
	json_t *list = json_array();

	for (size_t i = 0; i < json_array_size(rows) && !s->unreadable; i++) {
		const json_t *said = json_array_get(rows, i);
		struct register_act a;
		json_t *row = NULL;

		if (record_act(s, &a, json_get_number(said, "act"))) {
			if (a.member == member)
				row = act_value(s, &a, said);
			register_act_fini(&a);
		}
		if (row)
			json_push(list, row);
	}
	return list;
}

/* Whether one of these proven acts will give its member the key. */
static bool awaits_key(const json_t *acts, const json_t *key)
{
	struct public_key asked, fresh;

	for (size_t i = 0; i < json_array_size(acts); i++) {
		const json_t *act = json_array_get(acts, i);

		if (strcmp(json_get_text(act, "state"), "delayed") == 0 &&
		    json_get_key(key, &asked) &&
		    json_get_key(json_object_get(act, "new_key"), &fresh) &&
		    public_key_equal(&asked, &fresh))
			return true;
	}
	return false;
}

static json_t *guardians_value(struct proven *s, const struct guardian_set *set)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < set->count; i++)
		json_push(list, json_pack("{so}", "account",
					  current_key(s, set->accounts[i])));
	return list;
}

json_t *expect_member(struct proven *s, const json_t *params,
		      const json_t *said)
{
	const char *name = json_string_value(json_object_get(params, "name"));
	const char *address =
		json_string_value(json_object_get(params, "address"));
	const json_t *pending = json_object_get(params, "pending_key");
	struct account_view a;
	struct public_key asked;
	json_t *o;

	if (!record_account_of(
		    s, &a,
		    json_object_get(name || address || pending ? said : params,
				    "account")) ||
	    (name && !is_named(s, &a, name)) ||
	    (address && !has_linked(s, &a, address)))
		return NULL;
	o = member_value(s, &a, said);
	json_put(o, "former_key",
		 json_boolean(json_get_key(json_object_get(params, "account"),
					   &asked) &&
			      !public_key_equal(&asked, &a.key)));
	json_put(o, "registrar", json_boolean(is_registrar(s, &a)));
	json_put(o, "acts",
		 acts_about(s, a.index, json_object_get(said, "acts")));
	if (pending && !awaits_key(json_object_get(o, "acts"), pending)) {
		json_decref(o);
		return NULL;
	}
	json_put(o, "guardians", guardians_value(s, &a.profile.guardians));
	json_put(o, "guardians_threshold",
		 json_count(a.profile.guardians.threshold));
	if (a.profile.former_guardians_until_ms > 0) {
		json_put(o, "guardians_from_ms",
			 json_u64(a.profile.former_guardians_until_ms));
		json_put(o, "previous_guardians",
			 guardians_value(s, &a.profile.former_guardians));
		json_put(o, "previous_threshold",
			 json_count(a.profile.former_guardians.threshold));
	}
	expect_absent(o, said,
		      (const char *const[]){"guardians_from_ms",
					    "previous_guardians",
					    "previous_threshold", NULL});
	return o;
}
