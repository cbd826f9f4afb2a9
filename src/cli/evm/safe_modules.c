#include "cli/evm/safe_modules.h"

#include "chain/abi.h"
#include "chain/views.h"
#include "cli/evm/known_code.h"

#include <string.h>

/* The result of getModulesPaginated() starts with these EVM words. */
enum { WORD_OFFSET, WORD_NEXT, WORD_COUNT, WORD_FIRST };

/* The head of a Safe's linked list of modules. */
static const struct evm_address SENTINEL = {.b[EVM_ADDRESS_BYTES - 1] = 1};

/* One page is read, because Safe 1.3.0 skips a module between two pages. */
static enum err read_list(struct safe_modules *m, struct chain_client *c,
			  struct err_text *text)
{
	const struct hash arguments[] = {abi_address_word(&SENTINEL),
					 abi_number_word(SAFE_MODULES_MAX + 1)};
	struct hash words[WORD_FIRST + SAFE_MODULES_MAX];
	uint64_t count = UINT64_MAX;
	json_t *result;
	enum err e = chain_client_read(
		c, &result,
		view_request_with(&m->safe,
				  "getModulesPaginated(address,uint256)",
				  arguments, 2, NULL),
		text);

	if (!e && view_words(words, WORD_FIRST, result))
		count = abi_word_number(&words[WORD_COUNT]);
	if (count <= SAFE_MODULES_MAX &&
	    view_words(words, WORD_FIRST + count, result))
		for (; m->count < count; m->count++)
			m->list[m->count] =
				abi_word_address(&words[WORD_FIRST + m->count]);
	else if (!e || e == ERR_CHAIN_REVERTED)
		e = err_set(text, ERR_CHAIN_CONTRACTS,
			    "the Safe does not list its modules, or has more "
			    "than %u",
			    SAFE_MODULES_MAX);
	json_decref(result);
	return e;
}

/* A module is recognised by its code, because a thief who controls a gateway
 * can change what its functions return. */
enum err safe_modules_read(struct safe_modules *out, struct chain_client *c,
			   const struct evm_address *safe,
			   const struct chain_contracts *ours,
			   struct err_text *text)
{
	enum err e;

	memset(out, 0, sizeof(*out));
	out->safe = *safe;
	e = read_list(out, c, text);
	for (unsigned i = 0; !e && i < out->count; i++) {
		enum known_code code;

		if (evm_address_equal(&out->list[i], &ours->treasury) ||
		    evm_address_equal(&out->list[i], &ours->gateway))
			continue;
		e = known_code_at(&code, c, &out->list[i], text);
		out->is_stray[i] = code != CODE_UNKNOWN;
	}
	return e;
}

enum err safe_modules_check(const struct safe_modules *m, unsigned index,
			    struct err_text *text)
{
	char module[EVM_ADDRESS_TEXT_BYTES], previous[EVM_ADDRESS_TEXT_BYTES];

	if (!m->is_stray[index])
		return ERR_OK;
	evm_address_format(module, &m->list[index]);
	evm_address_format(previous, index ? &m->list[index - 1] : &SENTINEL);
	return err_set(
		text, ERR_CHECK_FAILED,
		"a treasury or gateway of another deployment is a module of "
		"the Safe, so its signers can spend the funds; the owners must "
		"call disableModule(%s,%s)",
		previous, module);
}
