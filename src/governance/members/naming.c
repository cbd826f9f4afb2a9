/* Assignment and lookup of account names. SPEC members 2. */
#include "governance/internal.h"

#include <string.h>

/* An old genesis may give one name to any number of accounts. */
#define NAMESAKES_MAX 256
/* An abbreviated address begins with this many digits. */
#define ADDRESS_DIGITS_MIN 4U

const char *governance_name(const struct governance *g, uint32_t account)
{
	return directory_name(&g->accounts.names, account);
}

const char *account_label(char out[NODE_LABEL_BYTES],
			  const struct governance *g, uint32_t account)
{
	return node_label(out, governance_name(g, account),
			  &g->accounts.list[account].key);
}

static bool is_spelt(const char *held, struct bytes name)
{
	return strlen(held) == name.size &&
	       memcmp(held, name.data, name.size) == 0;
}

/* SPEC members 2.4. */
enum err governance_find_name(const struct governance *g, uint32_t *account,
			      struct bytes name)
{
	const struct directory *d = &g->accounts.names;
	uint32_t at = directory_first(d, name), count = 0, exact = 0;

	if (at == NO_ACCOUNT)
		return ERR_UNKNOWN_ACCOUNT;
	*account = at;
	for (; at != NO_ACCOUNT; at = directory_next(d, at)) {
		if (++count > NAMESAKES_MAX)
			return ERR_NAME_AMBIGUOUS;
		if (is_spelt(directory_name(d, at), name)) {
			*account = at;
			exact++;
		}
	}
	return count == 1 || exact == 1 ? ERR_OK : ERR_NAME_AMBIGUOUS;
}

void governance_found_name(struct governance *g, uint32_t account,
			   const char *name, bool stored)
{
	directory_set(&g->accounts.names, account,
		      (struct bytes){(const uint8_t *)name, strlen(name)});
	if (stored && *name)
		g->accounts.list[account].named = true;
}

enum err naming_check_free(const struct governance *g, uint32_t account,
			   struct bytes name, struct err_text *text)
{
	const struct directory *d = &g->accounts.names;
	enum err err = name_check(name, text);
	uint32_t holder;

	if (err)
		return err;
	holder = directory_first(d, name);
	if (holder == account)
		holder = directory_next(d, account);
	if (holder != NO_ACCOUNT)
		return err_set(text, ERR_NAME_TAKEN, "\"%s\" is taken",
			       directory_name(d, holder));
	return ERR_OK;
}

/* A name is displayed in place of its holder's address, so it must not pass for
 * another holder's. SPEC token-power 7. */
static bool imitates_address(struct bytes name)
{
	char folded[NAME_FOLDED_BYTES];

	if (!name_fold(folded, name))
		return false;
	for (const char *at = strstr(folded, "0x"); at;
	     at = strstr(at + 1, "0x"))
		if (strspn(at + 2, "0123456789abcdef") >= ADDRESS_DIGITS_MIN)
			return true;
	return false;
}

/* SPEC members 2.3. Removing a name is always allowed. */
enum err naming_check(const struct governance *g, uint32_t account,
		      struct bytes name, struct err_text *text)
{
	uint64_t max =
		governance_param_global(&g->params, PARAM_NAME_MAX_PER_EPOCH);
	enum err err;

	if (name.size == 0)
		return ERR_OK;
	if (governance_token(g) && imitates_address(name))
		return err_set(text, ERR_BAD_NAME,
			       "a name with \"0x\" and %u or more hexadecimal "
			       "digits could be mistaken for an address",
			       ADDRESS_DIGITS_MIN);
	err = member_check_standing(g, account, text);
	if (!err)
		err = naming_check_free(g, account, name, text);
	return err ? err
		   : member_quota_check(g, account, QUOTA_NAMES, 1, max, text);
}

void naming_apply(struct governance *g, uint32_t account, struct bytes name)
{
	directory_set(&g->accounts.names, account, name);
	g->accounts.list[account].named = true;
	accounts_mark(&g->accounts, account);
	if (name.size > 0)
		member_quota_use(g, account, QUOTA_NAMES, 1);
	member_tell(g, account, MEMBER_STEP_NAMED, 0);
}
