/* Lookup of the newest anchor directly on the main chain, without any peer. */
#include "statesync/join.h"

#include "chain/blocking.h"
#include "chain/contracts.h"
#include "chain/values.h"
#include "crypto/evm_word.h"

struct reading {
	struct chain_blocking link;
	const struct evm_address *gateway;
	struct hash words[3];
	struct err_text *text;
};

/* The answer must have `count` words. */
static enum err ask(struct reading *r, const char *signature,
		    const struct hash *argument, size_t count)
{
	struct err_text said;
	struct arena arena;
	struct bytes call;
	json_t *result;
	enum err e;

	arena_init(&arena, 4096);
	call = chain_encode_call(&arena, signature, argument, argument != NULL);
	e = chain_ask(&r->link, &result, "eth_call",
		      json_pack("[{soso}s]", "to",
				json_data(r->gateway, sizeof(*r->gateway)),
				"data", json_data(call.data, call.size),
				"latest"),
		      &said);
	arena_fini(&arena);
	if (e)
		e = err_set(
			r->text, e,
			"cannot read the anchor from the main chain: %.200s",
			said.text);
	else if (!json_read_data(r->words, count * HASH_BYTES, result))
		e = err_set(r->text, ERR_CHAIN_CONTRACTS,
			    "no gateway contract was found at the configured "
			    "address");
	json_decref(result);
	return e;
}

static enum err read_anchor(struct reading *r, struct join_witness *out)
{
	enum err e = ask(r, "lastAnchor()", NULL, 1);
	const struct hash height = r->words[0];
	struct reader word;

	if (e)
		return e;
	if (hash_is_zero(&height))
		return err_set(r->text, ERR_NOT_FOUND,
			       "the gateway has no anchor yet");
	e = ask(r, "anchored(uint64)", &height, 3);
	reader_init(&word, height.b, HASH_BYTES);
	*out = (struct join_witness){word_read_u64(&word), r->words[0], true};
	if (!e && (word.bad || hash_is_zero(&out->hash)))
		e = err_set(r->text, ERR_CHAIN_ANSWER,
			    "the gateway did not return the anchor that it "
			    "reports as its latest");
	return e;
}

enum err join_ask_anchor(struct join_witness *out,
			 const struct config_chain *chain,
			 struct err_text *text)
{
	struct chain_rpc_config config = {.chain = chain->chain_id,
					  .url_count = chain->endpoint_count};
	struct reading r = {.link.loop = ev_loop_new(EVFLAG_AUTO),
			    .gateway = &chain->contracts.gateway,
			    .text = text};
	enum err e;

	for (unsigned i = 0; i < chain->endpoint_count; i++)
		config.url[i] = chain->endpoints[i];
	r.link.rpc = chain_rpc_new(r.link.loop, &config);
	e = read_anchor(&r, out);
	chain_rpc_free(&r.link.rpc);
	ev_loop_destroy(r.link.loop);
	return e;
}
