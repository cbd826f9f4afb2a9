#include "governance/members/form.h"

#include "governance/prose.h"

#include <string.h>

bool register_kind_has_keys(uint32_t kind)
{
	return kind == REGISTER_INVITE || kind == REGISTER_WITHDRAW ||
	       kind == REGISTER_LINK;
}

/* Keys must ascend, so that a set has a single encoding and no duplicates. */
static enum err check_keys(const char *what, const struct key_list *keys,
			   uint32_t max, struct err_text *text)
{
	if (keys->count > max)
		return err_set(text, ERR_TOO_LARGE,
			       "the list has %u %s; the limit is %u",
			       keys->count, what, max);
	for (uint32_t i = 1; i < keys->count; i++)
		if (memcmp(keys->list[i].b, keys->list[i - 1].b,
			   PUBLIC_KEY_BYTES) <= 0)
			return err_set(text, ERR_MALFORMED,
				       "%s: the keys must be unique and in "
				       "ascending order",
				       what);
	return ERR_OK;
}

enum err member_check_body(const char *what, const struct key_list *keys,
			   uint32_t max, uint32_t threshold,
			   struct err_text *text)
{
	enum err err = check_keys(what, keys, max, text);

	if (!err &&
	    (threshold > keys->count || (threshold == 0 && keys->count > 0)))
		return err_set(text, ERR_MALFORMED,
			       "a threshold of %u is not valid for %u %s",
			       threshold, keys->count, what);
	return err;
}

static enum err check_text(const char *what, struct bytes words, size_t max,
			   struct err_text *text)
{
	if (words.size > max)
		return err_set(text, ERR_TOO_LARGE,
			       "the %s has %zu bytes; the limit is %zu", what,
			       words.size, max);
	if (!prose_is_text(words))
		return err_set(text, ERR_MALFORMED,
			       "the %s must be plain UTF-8 text", what);
	return ERR_OK;
}

/* Call after the number of keys has been bounded. */
static enum err check_accounts(const struct payload_register_act *a,
			       struct err_text *text)
{
	if (a->account_count != (a->kind == REGISTER_LINK ? a->keys.count : 0))
		return err_set(text, ERR_MALFORMED,
			       "an act with new links must list an account for "
			       "each key, and other acts must list none");
	for (uint32_t i = 1; i < a->account_count; i++)
		for (uint32_t k = 0; k < i; k++)
			if (a->accounts[k] == a->accounts[i])
				return err_set(text, ERR_MALFORMED,
					       "account %u is listed twice",
					       a->accounts[i]);
	return ERR_OK;
}

static enum err check_act(const struct payload_register_act *a,
			  struct err_text *text)
{
	enum err err;

	if (a->kind < REGISTER_INVITE || a->kind > REGISTER_LINK ||
	    a->kind == REGISTER_LEAVE)
		return err_set(text, ERR_MALFORMED, "unknown act kind %u",
			       a->kind);
	if (register_kind_has_keys(a->kind) != (a->keys.count > 0))
		return err_set(text, ERR_MALFORMED,
			       "an act that creates or withdraws invitations "
			       "must list them, and other acts must list none");
	if (a->expires_ms > 0 && a->kind != REGISTER_INVITE &&
	    a->kind != REGISTER_LINK)
		return err_set(text, ERR_MALFORMED,
			       "only an act that creates invitations can have "
			       "an expiry time");
	if (a->kind == REGISTER_EXCLUDE && a->ground.size == 0)
		return err_set(text, ERR_MALFORMED,
			       "an exclusion must state a reason");
	err = check_keys("invitations", &a->keys, LIMIT_INVITATIONS, text);
	if (!err)
		err = check_accounts(a, text);
	return err ? err
		   : check_text("ground", a->ground, LIMIT_REASON_BYTES, text);
}

enum err member_check_form(const struct payload *p, struct err_text *text)
{
	if (p->kind == PAYLOAD_SET_NAME && p->set_name.has_member &&
	    p->set_name.name.size > 0)
		return err_set(text, ERR_MALFORMED,
			       "another account's name can only be removed");
	if (p->kind == PAYLOAD_SET_NAME)
		return check_text("name", p->set_name.name, LIMIT_NAME_BYTES,
				  text);
	if (p->kind == PAYLOAD_ACCEPT)
		return check_text("name", p->accept.name, LIMIT_NAME_BYTES,
				  text);
	if (p->kind == PAYLOAD_GUARDIANS)
		return member_check_body("guardians", &p->guardians.keys,
					 LIMIT_GUARDIANS,
					 p->guardians.threshold, text);
	if (p->kind == PAYLOAD_REGISTER_ACT)
		return check_act(&p->register_act, text);
	return ERR_OK;
}
