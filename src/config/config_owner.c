#include "config/config_owner.h"

#include "base/arena.h"
#include "base/hex.h"
#include "config/config_outline.h"

#include <stdlib.h>
#include <string.h>

bool config_owner(const struct config *config, struct public_key *out)
{
	return hex_decode(out->b, PUBLIC_KEY_BYTES, config->owner,
			  strlen(config->owner));
}

enum err config_check_owner(const struct config *config, struct err_text *text)
{
	struct public_key owner;

	if (!config->owner[0] ||
	    (config_owner(config, &owner) && public_key_is_usable(&owner)))
		return ERR_OK;
	return err_set(
		text, ERR_CONFIG,
		"owner: \"%.70s\" is not a valid public key; copy the 64 "
		"hex digits from \"bcai-gov key show\"",
		config->owner);
}

void config_erase_owner(char *yaml)
{
	const size_t digits = (size_t)2 * PUBLIC_KEY_BYTES;
	struct outline *outline = mem_alloc(sizeof(*outline));
	struct err_text unused;
	const struct outline_key *key =
		outline_read(outline, yaml, &unused)
			? NULL
			: outline_find(outline, "owner");
	unsigned line = key && key->bytes == digits ? key->line : 0;
	char *at = line > 0 ? yaml : NULL;

	free(outline);
	for (; at && *at && line > 1; at++)
		line -= *at == '\n';
	for (at = at ? strstr(at, "owner") : NULL; at && *at; at++) {
		if (strspn(at, "0123456789abcdefABCDEF") == digits) {
			memmove(at, at + digits, strlen(at + digits) + 1);
			return;
		}
	}
}
