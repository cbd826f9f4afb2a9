#include "config/config_owner.h"

#include "base/hex.h"

#include <string.h>

bool config_owner(const struct config *config, struct public_key *out)
{
	return hex_decode(out->b, PUBLIC_KEY_BYTES, config->owner,
			  strlen(config->owner)) &&
	       public_key_is_usable(out);
}

enum err config_check_owner(const struct config *config, struct err_text *text)
{
	struct public_key owner;

	if (!config->owner[0] || config_owner(config, &owner))
		return ERR_OK;
	return err_set(
		text, ERR_CONFIG,
		"owner: \"%.70s\" is not a valid public key; copy the 64 "
		"hex digits from \"bcai-gov key show\"",
		config->owner);
}
