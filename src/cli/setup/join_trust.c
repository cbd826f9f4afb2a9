#include "cli/setup/join_trust.h"

#include "base/hex.h"
#include "cli/evm/chain_client.h"

#include <string.h>
#include <strings.h>

#define FRONT_BYTES 64

/* Split at the first `mark`: copy the first part to `front` and return the
 * second. Returns NULL if there is no such split. */
static const char *split(char front[FRONT_BYTES], const char *given, char mark)
{
	const char *at = strchr(given, mark);

	if (!at || at - given >= FRONT_BYTES || !at[1])
		return NULL;
	snprintf(front, FRONT_BYTES, "%.*s", (int)(at - given), given);
	return at + 1;
}

static enum err take_trust(struct join_witness *out, const char *given,
			   struct err_text *text)
{
	char height[FRONT_BYTES];
	const char *digits = split(height, given, ':');

	/* Block explorers of the main chain show hashes with a 0x prefix. */
	if (digits && strncasecmp(digits, "0x", 2) == 0)
		digits += 2;
	if (!digits || !cli_shown_number(height, &out->height) ||
	    out->height == 0 ||
	    !hex_decode(out->hash.b, HASH_BYTES, digits, strlen(digits)))
		return err_set(
			text, ERR_USAGE,
			"--trust takes HEIGHT:HASH (a height of at least 1, "
			"and 64 hex digits); run \"bcai-gov checkpoint\" on a "
			"node that you trust to get them");
	return ERR_OK;
}

static enum err take_anchor(struct join_witness *out, const char *given,
			    struct err_text *text)
{
	struct config_chain chain = {.endpoint_count = 1};
	struct chain_client *client;
	char gateway[FRONT_BYTES];
	const char *url = split(gateway, given, '@');
	enum err e;

	if (!url || !evm_address_parse(&chain.contracts.gateway, gateway))
		return err_set(text, ERR_USAGE,
			       "--anchor takes GATEWAY@ENDPOINT: the address "
			       "of the gateway contract and the URL of an RPC "
			       "endpoint of its chain");
	e = chain_client_open(&client, url, 0, text);
	if (e)
		return e;
	chain.chain_id = chain_client_id(client);
	chain.endpoints[0] = (char *)url;
	chain_client_close(&client);
	e = join_ask_anchor(out, &chain, text);
	return e == ERR_NOT_FOUND ? ERR_CHECK_FAILED : e;
}

enum err join_take_trust_anchors(struct join_order *order, struct cli *cli,
				 const struct config *config,
				 const struct join_witness *published,
				 struct err_text *text)
{
	const char *trust = cli_option(cli, "trust");
	const char *anchor = cli_option(cli, "anchor");
	struct join_witness *next = order->witnesses;
	enum err e = trust ? take_trust(next++, trust, text) : ERR_OK;

	if (!trust && published->height > 0)
		*next++ = *published;
	else if (!e && published->height > 0)
		cli_note(cli, "--trust replaces the checkpoint of the %s",
			 cli_option(cli, "network") ? "network file"
						    : "fingerprint");
	if (!e && anchor)
		e = take_anchor(next++, anchor, text);
	else if (!e && config->main_chain_count > 0)
		e = join_ask_anchor(next++, config->main_chain[0], text);
	if (e == ERR_NOT_FOUND) {
		cli_note(cli, "the main chain has no anchor yet to verify the "
			      "history against");
		next--;
		e = ERR_OK;
	}
	order->may_replay = !trust && !anchor && published->height == 0;
	order->witness_count = (size_t)(next - order->witnesses);
	return e;
}
