/* Automatic state sync. The daemon uses it only where no block can be lost:
 * after `db wipe`, and when it has no blocks yet and its peers have pruned the
 * block that it needs. */
#include "statesync/steps.h"

#include "node/sync/state_sync.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"
#include "node/commit/commit.h"
#include "node/state.h"
#include "node/sync/sync.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PATIENCE_MS 10000u
#define TELL_MS	    5000u
/* Delay after a failed attempt, because the node serves no requests during
 * state sync. */
#define AGAIN_MS 60000u

struct pace {
	uint64_t began_ms, told_ms;
};

static void log_note(void *context, const char *sentence)
{
	(void)context;
	log_warn(NODE, "state sync: %s", sentence);
}

static void log_progress(void *context, uint64_t had, uint64_t have,
			 uint64_t total)
{
	struct pace *p = context;
	uint64_t now = clock_mono_ms(), rate;
	char left[SPAN_BYTES];

	if (p->began_ms == 0)
		p->began_ms = p->told_ms = now;
	if (now < p->told_ms + TELL_MS)
		return;
	p->told_ms = now;
	rate = 1 + (have - had) / (1 + now - p->began_ms);
	log_info(NODE,
		 "state sync: downloaded %" PRIu64 " of %" PRIu64
		 " kB, %" PRIu64 " kB/s, %s left",
		 have / 1000, total / 1000, rate,
		 span_text(left, (total - have) / rate));
}

static enum err add_anchor(struct join_order *order, const struct config *c,
			   struct err_text *text)
{
	enum err e = ERR_NOT_FOUND;

	if (c->main_chain_count > 0)
		e = join_ask_anchor(order->witnesses, c->main_chain[0], text);
	order->witness_count = e == ERR_OK;
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

static enum err run(struct node *n, const struct join_base *base,
		    struct err_text *text)
{
	struct join_result *result = mem_alloc(sizeof(*result));
	struct pace pace = {0, 0};
	struct join_order order = {
		.data_dir = n->config->data_dir,
		.genesis = n->genesis,
		.genesis_hash = n->genesis_hash,
		.key = n->key,
		.node = secret_key_public(n->key),
		.peers = (const char *const *)n->config->bootstrap.items,
		.peer_count = n->config->bootstrap.count,
		.book_path = node_path(n, "peers.json"),
		.may_replay = true,
		.no_strangers = strcmp(n->config->strangers, "allow") != 0,
		.base = *base,
		.patience_ms = PATIENCE_MS,
		.teller = {&pace, log_note, log_progress},
	};
	enum err e = add_anchor(&order, n->config, text);

	join_use_sentries(&order, n->config);
	log_info(NODE, "state sync: requesting a state snapshot from peers");
	if (!e)
		e = join_run(result, &order, text);
	if (!e && result->checkpoint.height > 0) {
		log_info(
			NODE,
			"state sync: installed the state snapshot at height "
			"%" PRIu64 "%s",
			result->checkpoint.height,
			order.witness_count
				? "; verified against the anchor on the main "
				  "chain"
				: "; not checked against a trusted checkpoint");
	} else if (!e || (e == ERR_NO_SOURCE &&
			  !file_is_there(order.data_dir, JOIN_SNAPSHOT))) {
		/* All peers may be offline, or reachable only when they connect
		 * to this node. */
		log_warn(NODE, "state sync: no connected peer offers a state "
			       "snapshot; "
			       "falling back to block sync");
		n->join_again_ms = clock_mono_ms() + AGAIN_MS;
		e = ERR_OK;
	}
	free(result);
	return e;
}

enum err state_sync_at_start(struct node *n, struct err_text *text)
{
	const char *dir = n->config->data_dir;
	enum join_stage stage;
	struct join_base base = {.height = 0};
	enum err e = join_look(&stage, dir, text);

	if (e || !file_is_there(dir, JOIN_FOLDER))
		return e;
	if (stage != JOIN_INSTALLED && file_is_there(dir, JOIN_WITNESSED))
		return err_set(text, ERR_CONFIG,
			       "\"bcai-gov join\" with --anchor or --trust did "
			       "not finish; run it again, or run \"bcai-gov db "
			       "wipe\" to sync without that check");
	if (!file_is_there(dir, JOIN_FULL_MARK) &&
	    (stage == JOIN_WANTED ||
	     (stage == JOIN_HAS_STORE &&
	      join_store_has_no_block(&base, dir, &n->genesis_hash))))
		e = run(n, &base, text);
	/* The next start tries again, unless blocks have come by then. */
	return e || n->join_again_ms > 0 ? e : join_end(dir, text);
}

void state_sync_on_second(struct node *n)
{
	const char *dir = n->config->data_dir;
	char path[FILE_PATH_BYTES];

	if (ledger_last_block(n->ledger)->height > commit_base(n) ||
	    !sync_is_stranded(n) || clock_mono_ms() < n->join_again_ms ||
	    file_is_there(dir, JOIN_FULL_MARK) ||
	    file_make_folder(path, dir, JOIN_FOLDER, NULL) != ERR_OK)
		return;
	log_info(NODE,
		 "no peer has block %" PRIu64
		 " any more; restarting with state sync",
		 commit_base(n) + 1);
	node_start_over(n);
}
