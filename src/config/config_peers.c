#include "config/config_peers.h"

#include "net/net.h"

#include <string.h>

typedef enum err parse_entry(struct public_key *key, const char *entry,
			     struct err_text *why);

static enum err parse_address(struct public_key *key, const char *entry,
			      struct err_text *why)
{
	char address[NET_ADDRESS_BYTES];

	return net_address_parse(key, address, entry, why);
}

static enum err parse_key(struct public_key *key, const char *entry,
			  struct err_text *why)
{
	uint8_t curve[CURVE_KEY_BYTES];
	struct transport_cert cert;

	if (!strchr(entry, '@') && peer_key_parse(key, &cert, entry) &&
	    curve_public_from_sign(curve, key))
		return ERR_OK;
	return err_set(why, ERR_CONFIG,
		       "\"%.100s\" is not a node's public key; give its 64 hex "
		       "digits, without an address, or the complete peer key "
		       "of a node with a token",
		       entry);
}

static enum err check_nodes(const char *name, const struct config_list *list,
			    parse_entry *parse, const struct public_key *own,
			    struct err_text *text)
{
	struct public_key keys[NET_SENTRIES_MAX];
	struct err_text why;

	if (list->count > NET_SENTRIES_MAX)
		return err_set(text, ERR_CONFIG, "%s: more than %u nodes", name,
			       NET_SENTRIES_MAX);
	for (unsigned i = 0; i < list->count; i++) {
		if (parse(&keys[i], list->items[i], &why))
			return err_set(text, ERR_CONFIG, "%s: %s", name,
				       why.text);
		if (own && public_key_equal(&keys[i], own))
			return err_set(text, ERR_CONFIG,
				       "%s: entry %u has this node's own key; "
				       "use the key of the other node",
				       name, i + 1);
		for (unsigned k = 0; k < i; k++) {
			if (public_key_equal(&keys[k], &keys[i]))
				return err_set(text, ERR_CONFIG,
					       "%s: entries %u and %u have the "
					       "same key",
					       name, k + 1, i + 1);
		}
	}
	return ERR_OK;
}

enum err config_check_peers(const struct config *c,
			    const struct public_key *own, struct err_text *text)
{
	struct public_key key;
	struct err_text why;
	enum err e;

	for (unsigned i = 0; i < c->bootstrap.count; i++) {
		if (parse_address(&key, c->bootstrap.items[i], &why))
			return err_set(text, ERR_CONFIG, "bootstrap: %s",
				       why.text);
	}
	if (c->sentries.count > 0 && c->sentry_for.count > 0)
		return err_set(
			text, ERR_CONFIG,
			"sentries and sentry_for are both set; set sentries on "
			"the validator, and sentry_for on its sentries");
	e = check_nodes("sentries", &c->sentries, parse_address, own, text);
	return e ? e
		 : check_nodes("sentry_for", &c->sentry_for, parse_key, own,
			       text);
}

bool config_is_private(const struct config *c)
{
	return http_is_private(&c->http);
}

bool config_serves_strangers(const struct config *c)
{
	return strcmp(c->strangers, "allow") == 0 && c->sentries.count == 0;
}
