/* The setting `owner`: the key that can replace this node's key. */
#ifndef BCAI_CONFIG_CONFIG_OWNER_H
#define BCAI_CONFIG_CONFIG_OWNER_H

#include "config/config.h"
#include "crypto/sign.h"

/* Returns false if the setting is empty. Loading has checked the key. */
bool config_owner(const struct config *config, struct public_key *out);
/* Returns ERR_CONFIG if the setting is neither empty nor a usable key. */
enum err config_check_owner(const struct config *config,
			    struct err_text *text) MUST_USE;
/* Empty the value of the setting in a YAML text, and keep everything else. */
void config_erase_owner(char *yaml);

#endif
