/* The newest anchor, asked of the main chain without any peer's help. */
#include "node/join/join.h"

#include "chain/contracts.h"
#include "chain/rpc.h"
#include "chain/values.h"
#include "crypto/evm_word.h"

struct reading {
	struct ev_loop *loop;
	struct chain_rpc *rpc;
	const struct evm_address *gateway;
	struct hash words[3];
	size_t count; /* of those that the answer must have */
	bool done;
	enum err error;
	struct err_text *text;
};

static void on_answer(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct reading *r = context;

	(void)data;
	r->done = true;
	if (e)
		r->error = err_set(r->text, e, "asked for the anchor: %.200s",
				   text->text);
	else if (!json_read_data(r->words, r->count * HASH_BYTES, result))
		r->error = err_set(r->text, ERR_CHAIN_CONTRACTS,
				   "there is no gateway at that address");
}

static enum err ask(struct reading *r, const char *signature,
		    const struct hash *argument, size_t count)
{
	struct arena arena;
	struct bytes call;

	arena_init(&arena, 4096);
	call = chain_encode_call(&arena, signature, argument, argument != NULL);
	r->count = count;
	r->done = false;
	chain_rpc_call(r->rpc, "eth_call",
		       json_pack("[{soso}s]", "to",
				 json_data(r->gateway, sizeof(*r->gateway)),
				 "data", json_data(call.data, call.size),
				 "latest"),
		       on_answer, r);
	arena_fini(&arena);
	while (!r->done)
		ev_run(r->loop, EVRUN_ONCE);
	return r->error;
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
		e = err_set(
			r->text, ERR_CHAIN_ANSWER,
			"the gateway lacks the anchor that it calls its last");
	return e;
}

enum err join_ask_anchor(struct join_witness *out,
			 const struct config_chain *chain,
			 struct err_text *text)
{
	struct chain_rpc_config config = {.chain = chain->chain_id,
					  .url_count = chain->endpoint_count};
	struct reading r = {.loop = ev_loop_new(EVFLAG_AUTO),
			    .gateway = &chain->contracts.gateway,
			    .text = text};
	enum err e;

	for (unsigned i = 0; i < chain->endpoint_count; i++)
		config.url[i] = chain->endpoints[i];
	r.rpc = chain_rpc_new(r.loop, &config);
	e = read_anchor(&r, out);
	chain_rpc_free(&r.rpc);
	ev_loop_destroy(r.loop);
	return e;
}
