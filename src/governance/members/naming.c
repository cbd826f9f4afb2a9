/* Assignment and lookup of account names. SPEC members 2. */
#include "governance/internal.h"

#include <string.h>
#include <utf8proc.h>

/* An old genesis may give one name to any number of accounts. */
#define NAMESAKES_MAX 256
/* An abbreviated address begins with this many digits. */
#define ADDRESS_DIGITS_MIN 4U

const char *governance_name(const struct governance *g, uint32_t account)
{
	return directory_name(&g->accounts.names, account);
}

/* Without a stored time, the quota can still show the governance epoch. */
static uint64_t earliest_naming_ms(const struct governance *g, uint32_t account)
{
	const struct member_profile *m = governance_profile(g, account);

	if (m->named_ms > 0 || m->used[QUOTA_NAMES] == 0)
		return m->named_ms;

	const uint64_t length_ms =
		governance_param_global(&g->params, PARAM_EPOCH_MS);
	const uint64_t epochs = g->accounts.epoch - m->quota_epoch;

	return epochs < g->epoch_start_ms / length_ms
		       ? g->epoch_start_ms - epochs * length_ms
		       : 0;
}

bool governance_name_is_later(const struct governance *g, uint32_t account,
			      const struct proposal *p)
{
	return proposal_was_closed_at(p, earliest_naming_ms(g, account));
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

#define ASCII_END   0x80
#define MARKS_FIRST 0x300
#define MARKS_LAST  0x36f

/* x, and its look-alikes that folding keeps. */
static bool resembles_x(int32_t point)
{
	static const int32_t TWINS[] = {
		'x',	0xd7,	0x3c7,	0x445,	0x4b3,	0x4fd,	0x4ff,
		0x1541, 0x157d, 0x166d, 0x166e, 0x16b7, 0x2573, 0x2715,
		0x292b, 0x292c, 0x2a2f, 0x2cad, 0x2d5d, 0xa4eb, 0xab53};

	for (size_t i = 0; i < sizeof(TWINS) / sizeof(*TWINS); i++)
		if (TWINS[i] == point)
			return true;
	return false;
}

static bool is_digit(int32_t point)
{
	return point >= '0' && point <= '9';
}

/* Too many scripts have look-alikes of digits for a table, so every character
 * outside ASCII counts as one. In place of the zero, a letter counts only at
 * the start of a word and before a real digit, so that ordinary words pass. */
static bool begins_address(const int32_t *at, bool begins_word)
{
	bool has_digit = false;

	if (!resembles_x(at[1]))
		return false;
	for (uint32_t i = 2; i < 2 + ADDRESS_DIGITS_MIN; i++) {
		if (!is_digit(at[i]) && (at[i] < 'a' || at[i] > 'f') &&
		    at[i] < ASCII_END)
			return false;
		has_digit |= is_digit(at[i]);
	}
	return at[0] == '0' || (begins_word && has_digit &&
				(at[0] == 'o' || at[0] >= ASCII_END));
}

/* A name is displayed in place of its holder's address, so it must not pass for
 * another holder's. SPEC token-power 7. */
static bool imitates_address(struct bytes name)
{
	char folded[NAME_FOLDED_BYTES];
	int32_t points[NAME_FOLDED_BYTES];
	size_t count = 0;

	if (!name_fold(folded, name))
		return false;
	for (const uint8_t *at = (const uint8_t *)folded; *at;) {
		const utf8proc_ssize_t size =
			utf8proc_iterate(at, -1, &points[count]);

		assert(size > 0);
		at += size;
		count += points[count] < MARKS_FIRST ||
			 points[count] > MARKS_LAST;
	}
	for (size_t i = 0; i + 2 + ADDRESS_DIGITS_MIN <= count; i++)
		if (begins_address(&points[i], i == 0 || points[i - 1] < 'a'))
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
	if (name.size > 0 && !is_spelt(governance_name(g, account), name)) {
		struct member_profile *m = member_profile(g, account);

		m->named_ms = g->advance.time_ms;
		m->stores_named_ms = rule_applies(g, PROTOCOL_DATED_NAMES);
	}
	directory_set(&g->accounts.names, account, name);
	g->accounts.list[account].named = true;
	accounts_mark(&g->accounts, account);
	if (name.size > 0)
		member_quota_use(g, account, QUOTA_NAMES, 1);
	member_tell(g, account, MEMBER_STEP_NAMED, 0);
}
