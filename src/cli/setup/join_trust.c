#include "cli/setup/join_trust.h"

#include "base/hex.h"
#include "cli/evm/anchor_search.h"
#include "cli/evm/chain_config.h"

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

/* Try the endpoints in turn, until one returns all logs. */
static enum err read_anchors(struct anchor_log *log, const struct cli *cli,
			     const struct config_chain *config,
			     struct err_text *text)
{
	bool has_read = false;
	enum err e = ERR_OK;

	log->gateway = config->contracts.gateway;
	log->finality_depth = config->finality_depth;
	for (unsigned i = 0; i < config->endpoint_count &&
			     (!has_read || log->incomplete.text[0]);
	     i++) {
		struct chain_client *client;

		e = chain_client_open(&client, config->endpoints[i],
				      config->chain_id, text);
		(void)anchor_log_set_source(log, config->endpoints[i]);
		if (!e)
			e = anchor_search(log, client, cli, text);
		has_read |= !e;
		chain_client_close(&client);
	}
	return has_read ? ERR_OK : e;
}

static struct join_witness newest_logged(const struct anchor_log *log)
{
	for (size_t i = log->count; i-- > 0;) {
		const struct logged_anchor *a = &log->anchor[i];

		if (a->dropped_block == 0)
			return (struct join_witness){a->height,
						     a->roots.checkpoint, true};
	}
	return (struct join_witness){.height = 0};
}

static enum err take_chain(struct join_witness *out, struct join_chain *chain,
			   const struct cli *cli,
			   const struct config_chain *config,
			   struct err_text *text)
{
	enum err e = join_ask_anchor(out, config, text);

	if (e == ERR_NOT_FOUND && config_chain_has_contracts(config))
		e = ERR_OK;
	if (!e)
		e = read_anchors(&chain->log, cli, config, text);
	if (e)
		return e;
	if (chain->log.is_foreign && chain->log.count == 0 &&
	    !chain->log.incomplete.text[0])
		return err_set(text, ERR_CHECK_FAILED,
			       "the gateway belongs to another network; check "
			       "its address and the genesis hash");
	/* A handover or dropAnchor resets the gateway's newest height. */
	if (out->height == 0 || chain->log.is_foreign)
		*out = newest_logged(&chain->log);
	return out->height > 0 ? ERR_OK : ERR_NOT_FOUND;
}

static enum err take_anchor(struct join_witness *out, struct join_chain *chain,
			    const struct cli *cli, struct err_text *text)
{
	struct config_chain config = {.endpoint_count = 1};
	struct chain_client *client;
	char gateway[FRONT_BYTES];
	const char *url = split(gateway, cli_option(cli, "anchor"), '@');
	enum err e;

	if (!url || !evm_address_parse(&config.contracts.gateway, gateway))
		return err_set(text, ERR_USAGE,
			       "--anchor takes GATEWAY@ENDPOINT: the address "
			       "of the gateway contract and the URL of an RPC "
			       "endpoint of its chain");
	e = chain_client_open(&client, url, 0, text);
	if (e)
		return e;
	chain->id = config.chain_id = chain_client_id(client);
	chain->endpoint = url;
	config.endpoints[0] = (char *)url;
	chain_client_close(&client);
	e = take_chain(out, chain, cli, &config, text);
	return e == ERR_NOT_FOUND
		       ? err_set(text, ERR_NOT_PROVEN,
				 "the network is not yet anchored in this "
				 "gateway")
		       : e;
}

enum err join_take_trust_anchors(struct join_order *order,
				 struct join_chain *chain, struct cli *cli,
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
	chain->log.genesis = order->genesis_hash;
	if (!e && (anchor || config->main_chain_count > 0)) {
		e = anchor ? take_anchor(next, chain, cli, text)
			   : take_chain(next, chain, cli, config->main_chain[0],
					text);
		order->anchors = e ? NULL : &chain->log;
		order->needs_all_anchors = anchor != NULL;
		if (!e)
			next++;
	}
	if (e == ERR_NOT_FOUND) {
		cli_note(cli, "the main chain has no anchor yet to verify the "
			      "history against");
		e = ERR_OK;
	}
	order->may_replay = !trust && !anchor && published->height == 0;
	order->witness_count = (size_t)(next - order->witnesses);
	return e;
}

enum err join_keep_endpoint(const struct join_chain *chain,
			    const struct cli *cli, struct err_text *text)
{
	const struct chain_section section = {.chain = chain->id,
					      .end_point = chain->endpoint};
	char path[FILE_PATH_BYTES];
	struct config_set *set;
	bool added = false;
	enum err e = file_path(path, cli->data_dir, "config.yaml");

	if (e || !chain->endpoint)
		return e;
	set = config_new();
	if (!chain_config_read(set, path, chain->id))
		e = chain_config_add(path, &section, &added, text);
	config_free(&set);
	if (added)
		cli_note(cli, "added the RPC endpoint to config.yaml, so that "
			      "the node keeps verifying the anchors");
	return e;
}
