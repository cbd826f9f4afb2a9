/* A data directory for a network that runs: its genesis comes from a peer, and
 * its state from many (src/statesync). */
#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/log.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/anchor_search.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/grant_sites.h"
#include "cli/setup/join_reset.h"
#include "cli/setup/join_site.h"
#include "cli/setup/join_trust.h"
#include "cli/setup/network_file.h"
#include "cli/setup/setup.h"
#include "config/config_file.h"
#include "crypto/keystore.h"
#include "net/genesis.h"
#include "storage/datadir.h"
#include "storage/lastword.h"

#include <stdlib.h>
#include <string.h>

#define JOIN_TIMEOUT_MS 15000u
/* Enough for a handshake with a busy peer, even after two lost packets. */
#define HANDSHAKE_MS 4000u

struct joining {
	struct cli *cli;
	struct data_lock *lock;
	struct config_set *config; /* as it was found */
	bool set_up;		   /* before: it has keys, and lacks a store */
	struct genesis genesis;
	bool has_reset; /* which has downloaded the genesis */
	struct public_key node;
	char owner[DATA_DIR_OWNER_BYTES];
	bool made_key;
	struct secret_key *node_key;  /* once the peers are tried with it */
	bool is_unanswered;	      /* the last attempt reached no peer */
	struct fingerprint site;      /* zeros without --fingerprint */
	struct net_fetch_notes notes; /* of the last genesis request */
	struct network_file file;     /* zeros without --network */
	struct network_peers peers;   /* of the arguments and that file */
	const char *peer_texts[CONFIG_BOOTSTRAP_MAX];
	const char *hash_origin; /* for messages */
	struct join_chain chain;
	struct join_order order;
	struct join_result result;
	struct progress progress;
	struct err_text text;
};

/* ---- The key that peers see ---- */

static enum err open_node_key(struct joining *j, struct err_text *text)
{
	static const char PROMPT[] = "Passphrase for the node's key: ";
	const char *file = config_get(j->config)->passphrase_file;
	struct passphrase *passphrase = NULL;
	struct key_info info = {.encrypted = false};
	char keys[FILE_PATH_BYTES];
	enum err e = file_path(keys, j->cli->data_dir, "keys");

	if (!e)
		e = keystore_info(&info, keys, "node", text);
	if (!e && info.encrypted)
		e = file[0] && !cli_option(j->cli, "passphrase-file")
			    ? passphrase_from_file(&passphrase, file, text)
			    : input_passphrase(j->cli, &passphrase, PROMPT,
					       false, text);
	if (!e)
		e = keystore_open_node(&j->node_key, keys, passphrase, text);
	passphrase_free(&passphrase);
	return e;
}

/* Whether a peer's port is open, but no peer accepts a throwaway key. A peer
 * with `strangers: refuse` gives no other sign. */
static bool peers_refuse_strangers(const struct joining *j)
{
	/* No peer has this genesis, so nothing is downloaded. */
	static const struct hash NO_GENESIS;
	const struct net_genesis_order order = {
		.peers = j->order.peers,
		.peer_count = j->order.peer_count,
		.expected = &NO_GENESIS,
		.timeout_ms = HANDSHAKE_MS,
	};
	struct net_genesis_outcome outcome;
	struct err_text ignored;

	return net_fetch_genesis_first(&outcome, &order, &ignored) ==
		       ERR_TIMEOUT &&
	       outcome.notes.is_port_open;
}

static bool switch_to_node_key(struct joining *j)
{
	struct err_text why = {""};
	char hex[2 * sizeof(j->node.b) + 1];
	const enum err e = open_node_key(j, &why);

	if (e) {
		cli_note(j->cli, "cannot try again with the node key: %s: %s",
			 error_info(e)->sentence, why.text);
		return false;
	}
	hex_encode(hex, secret_key_public(j->node_key)->b, sizeof(j->node.b));
	cli_note(j->cli,
		 "no peer responded to a throwaway key; trying the node key %s",
		 hex);
	return true;
}

/* Run a step that contacts the peers. It prefers a throwaway key, because a
 * process on another machine may be running with the node key. It uses the node
 * key only if no peer completes a handshake, or if none responds. */
static enum err contact_peers(struct joining *j,
			      enum err (*step)(struct joining *j))
{
	enum err e;

	if (j->node_key || j->made_key ||
	    !file_is_there(j->cli->data_dir, "keys/node.key"))
		return step(j);
	if (!j->notes.is_connected && j->order.patience_ms > HANDSHAKE_MS &&
	    peers_refuse_strangers(j)) {
		switch_to_node_key(j);
		return step(j);
	}
	e = step(j);
	return j->is_unanswered && switch_to_node_key(j) ? step(j) : e;
}

static void show_note(void *context, const char *sentence)
{
	const struct joining *j = context;

	if (j->cli->progress)
		fputs("\r\033[K", stderr);
	cli_note(j->cli, "%s", sentence);
}

static void ignore_note(void *context, const char *sentence)
{
	(void)context;
	(void)sentence;
}

static enum err verify_genesis(void *context, const char *peer,
			       struct bytes file, struct err_text *why)
{
	struct joining *j = context;
	struct hash hash;
	enum err e;

	genesis_fini(&j->genesis);
	genesis_init(&j->genesis);
	e = genesis_json_parse(&j->genesis, file, peer, why);
	genesis_hash(&hash, &j->genesis);
	if (!e && !hash_equal(&hash, &j->order.genesis_hash))
		return err_set(why, ERR_CHECK_FAILED,
			       "%s sent a genesis that does not match %s", peer,
			       j->hash_origin);
	return e;
}

static enum err fetch_genesis(struct joining *j)
{
	const struct net_genesis_order order = {
		.peers = j->order.peers,
		.peer_count = j->order.peer_count,
		.expected = &j->order.genesis_hash,
		.key = j->node_key,
		.timeout_ms = j->order.patience_ms,
		.context = j,
		.take = verify_genesis,
		.report = show_note,
	};
	struct net_genesis_outcome outcome;
	const enum err e = net_fetch_genesis_first(&outcome, &order, &j->text);

	j->notes = outcome.notes;
	j->is_unanswered = e && outcome.has_timed_out;
	return e;
}

/* ---- The folder ---- */

static enum err check_setting(struct joining *j, const char *key,
			      const char *found)
{
	const char *given = cli_option(j->cli, key);

	if (!given || strcmp(given, found) == 0 ||
	    !data_dir_config_sets(j->cli, key))
		return ERR_OK;
	return err_set(&j->text, ERR_FILE_EXISTS,
		       "config.yaml already sets %s: %.100s; change it there, "
		       "or omit --%s",
		       key, found, key);
}

static enum err read_config(struct joining *j)
{
	const struct config *found = config_get(j->config);
	const char *sentry = getenv("BCAI_GOVD_SENTRIES");
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, j->cli->data_dir, "config.yaml");

	if (!e && (file_is_there(j->cli->data_dir, "config.yaml") ||
		   config_file_is_link(path)))
		e = config_load_file(j->config, path, &j->text);
	if (!e)
		e = check_setting(j, "listen", found->listen);
	if (!e)
		e = check_setting(j, "advertise", found->advertise);
	if (!e && sentry)
		e = config_set_value(j->config, "sentries", sentry,
				     CONFIG_ENVIRONMENT, &j->text);
	join_use_sentries(&j->order, found);
	if (!e && j->order.is_hidden)
		cli_note(j->cli, "this node has sentries, so no other peer "
				 "is contacted");
	return e;
}

/* A join keeps an existing store, so the node would stop at the same block. */
static enum err check_last_stop(struct joining *j)
{
	struct last_word word;

	if (!file_is_there(j->cli->data_dir, "db/CURRENT") ||
	    !last_word_read(&word, j->cli->data_dir) ||
	    word.code != ERR_INVALID_FINAL_TX)
		return ERR_OK;
	j->text = word.text;
	return word.code;
}

/* A new one, one that a join has left unfinished, or one behind `db wipe`. */
static enum err open_folder(struct joining *j)
{
	const char *dir = j->cli->data_dir;
	enum join_stage stage = JOIN_NO_STORE;
	struct join_base base;
	enum err e = check_last_stop(j);

	j->set_up = file_is_there(dir, "genesis.json");
	if (!e && !file_is_there(dir, JOIN_FOLDER))
		e = j->set_up
			    ? join_reset_refuse(j->cli, &j->order.genesis_hash,
						&j->text)
			    : data_dir_begin(j->cli, &j->text);
	if (!e)
		e = data_lock_take(&j->lock, dir, &j->text);
	if (!e)
		e = backup_check_restored(dir, &j->text);
	if (!e)
		e = join_look(&stage, dir, &j->text);
	/* It may not have been compared with this run's witnesses. */
	if (!e && stage == JOIN_INSTALLED)
		e = join_undo(dir, &j->text);
	/* A daemon has tried in vain since the wipe. */
	if (!e && stage == JOIN_HAS_STORE &&
	    join_store_has_no_block(&base, dir, &j->order.genesis_hash) &&
	    base.height == 0)
		stage = JOIN_WANTED;
	if (!e && stage == JOIN_HAS_STORE)
		cli_note(j->cli,
			 "keeping the existing database %s/db; it is not "
			 "verified against a trusted checkpoint",
			 dir);
	j->order.compare_only =
		stage == JOIN_HAS_STORE || cli_flag(j->cli, "full");
	j->order.needs_all_blocks =
		stage != JOIN_HAS_STORE && cli_flag(j->cli, "full");
	return e ? e : read_config(j);
}

static enum err take_genesis(struct joining *j)
{
	char path[FILE_PATH_BYTES];
	struct hash hash;
	enum err e;

	if (j->has_reset)
		return ERR_OK;
	if (!j->set_up)
		return contact_peers(j, fetch_genesis);
	e = file_path(path, j->cli->data_dir, "genesis.json");
	if (!e)
		e = genesis_json_read(&j->genesis, path, &j->text);
	if (e)
		return e;
	genesis_hash(&hash, &j->genesis);
	return hash_equal(&hash, &j->order.genesis_hash)
		       ? ERR_OK
		       : err_set(&j->text, ERR_DATA_OTHER_NETWORK,
				 "%.140s does not match %s; to follow a test "
				 "network that was reset, add --reset",
				 path, j->hash_origin);
}

/* The genesis comes last: without it no node starts there. */
static enum err finish(struct joining *j)
{
	struct cli *cli = j->cli;
	const char *listen = cli_option(cli, "listen");
	const char *sites = j->genesis.token.source && j->notes.grant_sites[0]
				    ? j->notes.grant_sites
				    : NULL;
	const struct data_dir_settings settings = {
		.grant_sites = sites,
		.owner = j->owner,
		.listen = listen || !j->site.peer[0] ? listen
						     : join_site_listen(),
		.advertise = cli_option(cli, "advertise"),
		.peers = j->order.peers,
		.peer_count = (int)j->order.peer_count,
		.keeps_peers = j->order.is_hidden,
		.replaces_peers =
			cli_flag(cli, "reset") && join_reset_is_unfinished(cli),
	};
	enum err e;

	if (sites)
		grant_sites_report(cli, sites);
	e = data_dir_config_merge(cli, &settings, &j->text);
	if (!e)
		e = join_keep_endpoint(&j->chain, cli, &j->text);
	if (!e)
		e = join_mark_full(cli->data_dir, cli_flag(cli, "full"),
				   &j->text);
	if (!e && !j->set_up)
		e = data_dir_finish(cli, &j->genesis, &j->node, &j->text);
	if (e)
		return e;
	j->made_key = false; /* It is a node's now. */
	return join_end(cli->data_dir, &j->text);
}

/* ---- The snapshot ---- */

static uint64_t kilo(uint64_t bytes)
{
	return (bytes + 999) / 1000;
}

static void show_progress(void *context, uint64_t had, uint64_t have,
			  uint64_t total)
{
	struct joining *j = context;
	struct progress *p = &j->progress;

	if (p->total != kilo(total) || p->had != kilo(had)) {
		progress_begin(p, j->cli, "snapshot", "kB", kilo(total));
		p->had = kilo(had);
	}
	if (have == total)
		progress_end(p, p->total);
	else
		progress_step(p, kilo(have));
}

static void tell_outcome(const struct joining *j)
{
	const struct checkpoint *c = &j->result.checkpoint;

	for (size_t i = 0; i < j->order.witness_count; i++)
		cli_note(j->cli, "the history matches %s at height %s",
			 j->order.witnesses[i].anchor
				 ? "the main chain's anchor"
				 : "the trusted hash",
			 show_count(j->order.witnesses[i].height));
	if (j->result.audit.is_done && j->result.audit.verdict != ANCHORS_MATCH)
		cli_note(j->cli, "warning: %s", j->result.audit.text.text);
	else if (j->result.audit.is_done)
		cli_note(j->cli, "%s", j->result.audit.text.text);
	else if (j->order.anchors)
		cli_note(j->cli, "warning: the older anchors were not checked, "
				 "because no peer has a state snapshot");
	if (c->height > 0)
		cli_note(j->cli,
			 "the node will start from the state snapshot at "
			 "height %s (%s)",
			 show_count(c->height), show_time(c->time_ms));
	else if (!j->order.compare_only)
		cli_note(j->cli, "no peer has a state snapshot yet; the node "
				 "will start from the genesis");
	if (c->height > 0 && j->order.witness_count == 0 &&
	    !j->result.audit.is_done)
		cli_note(j->cli, "warning: no trusted checkpoint was checked, "
				 "so former validators could have forged this "
				 "history; --anchor or --trust prevents that");
}

static enum err run_state_sync(struct joining *j)
{
	struct secret_key *throw_away = secret_key_new();
	enum err e;

	j->order.key = j->node_key ? j->node_key : throw_away;
	j->order.node = &j->node;
	j->order.yields = j->node_key != NULL;
	e = join_run(&j->result, &j->order, &j->text);
	j->is_unanswered = (e == ERR_NO_SOURCE || e == ERR_TIMEOUT) &&
			   !j->result.connected;
	secret_key_free(&throw_away);
	return e;
}

/* A restore may have lost the newest anchor, and only the peers' state can show
 * that. Keeps the error `first` unless the state has a better explanation. */
static enum err look_for_loss(struct joining *j, enum err first)
{
	const struct err_text text = j->text;
	const bool inconclusive = j->result.inconclusive;
	const struct join_audit *audit = &j->result.audit;
	const struct join_order order = j->order;
	enum err e;

	j->order.witness_count--;
	j->order.expects_loss = true;
	j->order.teller.note = ignore_note;
	e = run_state_sync(j);
	j->order.teller = order.teller;
	if (e && audit->is_done && audit->verdict >= ANCHORS_ACKNOWLEDGED)
		return e;
	j->order = order;
	j->text = text;
	j->result.inconclusive = inconclusive;
	return first;
}

static enum err ask_consent(struct joining *j)
{
	char question[2 * ERR_TEXT_BYTES];

	snprintf(question, sizeof(question),
		 "Verification failed: %s.\nJoin this history anyway?",
		 j->result.audit.text.text);
	if (!cli_confirm(j->cli, question))
		return ERR_CHECK_FAILED;
	j->order.accepts_loss = true;
	return run_state_sync(j);
}

static enum err sync_with_anchors(struct joining *j)
{
	const struct join_audit *audit = &j->result.audit;
	enum err e = contact_peers(j, run_state_sync);

	if (!j->order.anchors)
		return e;
	if (e == ERR_CHECK_FAILED && !audit->is_done)
		e = look_for_loss(j, e);
	if (e && audit->needs_consent)
		e = ask_consent(j);
	if (!e && !audit->is_done &&
	    (j->order.needs_all_anchors || j->order.expects_loss))
		return err_set(&j->text, ERR_NOT_PROVEN,
			       "no peer has a state snapshot to compare with "
			       "the anchors; any transaction triggers one");
	return e;
}

static enum err take_snapshot(struct joining *j)
{
	enum err e = log_set_level("error"); /* The teller says what matters. */

	if (e || (j->order.compare_only && j->order.witness_count == 0 &&
		  !j->order.anchors && !j->order.needs_all_blocks))
		return e;
	e = sync_with_anchors(j);
	if (!e && j->order.witness_count > 0 && !j->result.compared) {
		cli_note(j->cli,
			 "no peer's history could be compared with the anchor; "
			 "run \"anchor verify\" when the node is in sync");
		j->order.witness_count = 0;
	}
	if (!e)
		tell_outcome(j);
	return e;
}

/* ---- The result ---- */

static json_t *snapshot_value(const struct join_result *r)
{
	json_t *o;

	if (r->checkpoint.height == 0)
		return json_null();
	o = json_object();
	json_put(o, "height", json_u64(r->checkpoint.height));
	json_put(o, "epoch", json_u64(r->checkpoint.epoch));
	json_put(o, "time_ms", json_u64(r->checkpoint.time_ms));
	json_put(o, "state_root", json_hash(&r->checkpoint.state_root));
	json_put(o, "bytes", json_u64(r->bytes));
	json_put(o, "chunks", json_count(r->chunks));
	json_put(o, "resumed", json_count(r->resumed));
	return o;
}

static json_t *result_value(const struct joining *j)
{
	json_t *o = json_object(), *peers = json_array(),
	       *witnesses = json_array();

	for (size_t i = 0; i < j->result.peer_count; i++) {
		const struct join_peer *p = &j->result.peers[i];
		json_t *row = json_object();

		json_put(row, "node_id", json_key(&p->key));
		json_put(row, "chunks", json_count(p->chunks));
		json_put(row, "fault",
			 p->fault.text[0] ? json_cstring(p->fault.text)
					  : json_null());
		json_push(peers, row);
	}
	for (size_t i = 0; i < j->order.witness_count; i++) {
		const struct join_witness *w = &j->order.witnesses[i];
		json_t *row = json_object();

		json_put(row, "kind",
			 json_string(w->anchor ? "anchor" : "trust"));
		json_put(row, "height", json_u64(w->height));
		json_put(row, "hash", json_hash(&w->hash));
		json_push(witnesses, row);
	}
	json_put(o, "snapshot", snapshot_value(&j->result));
	json_put(o, "witnesses", witnesses);
	json_put(o, "peers", peers);
	json_put(o, "anchors",
		 j->result.audit.is_done ? json_string(anchor_verdict_name(
						   j->result.audit.verdict))
					 : json_null());
	return o;
}

/* ---- The network to join ---- */

static enum err take_arguments(struct joining *j)
{
	const char *given = cli_option(j->cli, "genesis-hash");

	j->hash_origin = "--genesis-hash";
	if (j->cli->word_count == 0 ||
	    (!given && !strchr(j->cli->words[0], '@')))
		return err_set(&j->text, ERR_USAGE,
			       "join needs --network FILE, or a peer as "
			       "PUBKEY@HOST:PORT and --genesis-hash, or a site "
			       "as https://HOST");
	if (!given || !hex_decode(j->order.genesis_hash.b, HASH_BYTES, given,
				  strlen(given)))
		return err_set(
			&j->text, ERR_USAGE,
			"--genesis-hash is required and takes 64 hex "
			"digits; the short hash is not enough, because peers "
			"accept a connection only with the full hash; "
			"\"bcai-gov doctor\" prints it on a node of someone "
			"you trust");
	return ERR_OK;
}

/* Peers in the arguments come first, and override the file's address of the
 * same key. */
static enum err merge_peers(struct joining *j)
{
	enum err e = ERR_OK;

	for (int i = 0; !e && i < j->cli->word_count; i++)
		e = network_peers_add(&j->peers, j->cli->words[i], &j->text);
	for (size_t i = 0; !e && i < j->file.peers.count; i++) {
		const struct network_peer *p = &j->file.peers.list[i];

		if (!network_peers_find(&j->peers, &p->key))
			e = network_peers_add(&j->peers, p->text, &j->text);
	}
	for (size_t i = 0; i < j->peers.count; i++)
		j->peer_texts[i] = j->peers.list[i].text;
	j->order.peers = j->peer_texts;
	j->order.peer_count = j->peers.count;
	return e;
}

static enum err take_network_file(struct joining *j, const char *path)
{
	const char *given = cli_option(j->cli, "genesis-hash");
	enum err e = network_file_read(&j->file, path, &j->text);

	j->hash_origin = "the network file";
	j->order.genesis_hash = j->file.genesis_hash;
	if (!e && given)
		e = setup_check_hash(given, &j->file.genesis_hash, &j->text);
	return e ? e : merge_peers(j);
}

static enum err check_name(struct joining *j)
{
	if (strcmp(j->file.chain_id, j->genesis.chain_id) == 0)
		return ERR_OK;
	return err_set(
		&j->text, ERR_CHECK_FAILED,
		"the network file has the name \"%s\", but its genesis hash "
		"belongs to \"%s\"; get a correct file from its publisher",
		j->file.chain_id, j->genesis.chain_id);
}

static enum err take_fingerprint(struct joining *j)
{
	const enum err e = join_site_begin(&j->site, j->cli, &j->text);

	j->hash_origin = "the fingerprint";
	j->order.genesis_hash = j->site.genesis;
	j->file.checkpoint = j->site.checkpoint;
	j->peer_texts[0] = j->site.peer;
	j->order.peers = j->peer_texts;
	return e;
}

/* The key stays after a failure, because an operator may be admitting it. */
static enum err keep_node_key(struct joining *j)
{
	bool made = false;

	return data_dir_key(j->cli, &j->node, &made, &j->text);
}

/* The first run with a URL. It stores the options, because the line that the
 * site's operator sends has none. */
static enum err prepare_request(struct joining *j)
{
	const struct data_dir_settings settings = {
		.listen = cli_option(j->cli, "listen"),
		.advertise = cli_option(j->cli, "advertise"),
		.owner = j->owner,
	};
	enum err e = join_site_begin(&j->site, j->cli, &j->text);

	if (!e)
		e = setup_folder(j->cli->data_dir, &j->text);
	if (!e)
		e = read_config(j);
	if (!e)
		e = keep_node_key(j);
	if (!e && (settings.listen || settings.advertise || j->owner[0]))
		e = data_dir_config_merge(j->cli, &settings, &j->text);
	return e;
}

/* Nothing is moved until a peer has supplied the new genesis. */
static enum err leave_old_network(struct joining *j)
{
	const char *const *peers = j->order.peers;
	const size_t peer_count = j->order.peer_count;
	enum err e = data_lock_take(&j->lock, j->cli->data_dir, &j->text);

	if (!e)
		e = read_config(j);
	if (!e)
		e = fetch_genesis(j);
	if (!e && cli_option(j->cli, "network"))
		e = check_name(j);
	if (!e)
		e = join_reset_set_aside(j->cli, &j->genesis, &j->text);
	j->has_reset = !e;
	data_lock_release(&j->lock);
	/* The peers may be sentries, which the configuration owns. */
	j->order.peers = peers;
	j->order.peer_count = peer_count;
	config_free(&j->config);
	j->config = config_new();
	return e;
}

static enum err join(struct joining *j)
{
	const char *path = cli_option(j->cli, "network");
	enum err e = cli_option(j->cli, "fingerprint") ? take_fingerprint(j)
		     : path ? take_network_file(j, path)
			    : take_arguments(j);

	if (!e && cli_flag(j->cli, "reset") &&
	    join_reset_is_other(j->cli, &j->order.genesis_hash))
		e = leave_old_network(j);
	if (!e)
		e = open_folder(j);
	if (!e && j->site.peer[0])
		e = keep_node_key(j);
	if (!e && j->site.refuses_strangers)
		e = open_node_key(j, &j->text);
	if (!e)
		e = join_take_trust_anchors(&j->order, &j->chain, j->cli,
					    config_get(j->config),
					    &j->file.checkpoint, &j->text);
	if (!e && j->set_up && !j->order.may_replay)
		e = join_mark_witnessed(j->cli->data_dir, &j->text);
	if (!e)
		e = take_genesis(j);
	if (!e && path)
		e = check_name(j);
	if (!e && j->notes.is_private)
		e = join_make_private(j->cli, &j->text);
	if (!e)
		e = data_dir_key(j->cli, &j->node, &j->made_key, &j->text);
	if (!e)
		e = take_snapshot(j);
	if (!e)
		e = finish(j);
	if (!e && cli_flag(j->cli, "full"))
		cli_note(j->cli, "no block is verified yet; the node will "
				 "verify every transaction signature as it "
				 "downloads the blocks, and log its progress");
	if (e && j->made_key)
		data_dir_drop_key(j->cli);
	return e;
}

#define TOKEN_HINT "for a key in a token, use the peer key, not the node ID"

/* The generic hints of these errors assume a running node or a connected peer.
 */
static int fail(const struct joining *j, enum err e)
{
	const char *hint = "run the command again, with more peers or a longer "
			   "--timeout";
	struct admin_error error;

	if (e == ERR_CHECK_FAILED && j->result.audit.needs_consent)
		return cli_fail_with(j->cli, e, j->text.text,
				     "confirm the loss with the network's "
				     "operators; to join this history, repeat "
				     "the command with --yes");
	if (e == ERR_NOT_PROVEN) {
		cli_error_set(&error, e, j->text.text);
		return cli_fail_with(
			j->cli, e, error.message,
			j->chain.log.incomplete.text[0]
				? ANCHOR_LOGS_HINT
				", or --trust instead of --anchor"
				: "try again later or with more peers, or use "
				  "--trust instead of --anchor");
	}
	if (e == ERR_CHECK_FAILED && j->result.inconclusive &&
	    j->order.anchors && j->order.witness_count == 1)
		return cli_fail_with(
			j->cli, e, j->text.text,
			"the peers may be behind, may have pruned that height, "
			"or may have rolled the network back; name more peers, "
			"or repeat the command after the next transaction");
	if (e == ERR_CHECK_FAILED && j->result.inconclusive)
		return cli_fail_with(
			j->cli, e, j->text.text,
			"the comparison is incomplete, and found no conflict; "
			"check the trusted checkpoint, use a more recent one, "
			"or name more peers; on an idle network, any "
			"transaction triggers a new snapshot");
	if (e == ERR_TIMEOUT && j->site.peer[0] && j->is_unanswered &&
	    !j->set_up && !j->order.is_hidden && !j->notes.is_connected)
		return join_site_fail(j->cli, &j->site, &j->notes);
	if (e != ERR_TIMEOUT && !(e == ERR_NO_SOURCE && j->is_unanswered))
		return cli_fail_code(j->cli, e, j->text.text);
	if (j->is_unanswered && j->node_key)
		hint = "check the peer's address; with `strangers: refuse`, "
		       "its operator must admit the node key with `bcai-gov "
		       "peer add`; a peer also refuses this key while another "
		       "process uses it; " TOKEN_HINT;
	else if (j->is_unanswered)
		hint = "check the peer's address; if it has `strangers: "
		       "refuse`, join through an observer, or have its "
		       "operator admit your node key (`bcai-gov key new node` "
		       "creates one) with `bcai-gov peer add`; " TOKEN_HINT;
	cli_error_set(&error, e, j->text.text);
	return cli_fail_with(j->cli, e, error.message, hint);
}

static int cmd_JOIN(struct cli *cli)
{
	struct joining *j = mem_alloc(sizeof(*j));
	const bool is_request =
		join_site_url(cli) && !cli_option(cli, "fingerprint");
	enum err e;
	int code;

	j->cli = cli;
	j->config = config_new();
	genesis_init(&j->genesis);
	j->order = (struct join_order){
		.data_dir = cli->data_dir,
		.genesis = &j->genesis,
		.peers = cli->words,
		.peer_count = (size_t)cli->word_count,
		.patience_ms =
			cli->timeout_given ? cli->timeout_ms : JOIN_TIMEOUT_MS,
		.teller = {j, show_note, show_progress},
	};
	e = data_dir_owner(cli, j->owner, &j->text);
	if (!e)
		e = is_request ? prepare_request(j) : join(j);
	data_lock_release(&j->lock);
	code = e	    ? fail(j, e)
	       : is_request ? join_site_request(cli)
			    : data_dir_emit(cli, &j->node, &j->genesis,
					    result_value(j));
	secret_key_free(&j->node_key);
	anchor_log_fini(&j->chain.log);
	genesis_fini(&j->genesis);
	config_free(&j->config);
	free(j);
	return code;
}

static const struct cli_option JOIN_OPTIONS[] = {
	{"fingerprint", "TEXT", false,
	 "Take the genesis hash, the peer and the trusted checkpoint from this "
	 "fingerprint, which \"peer admit\" prints for the URL"},
	{"network", "FILE", false,
	 "Take the genesis hash, peers and trusted checkpoint from this "
	 "network file, which \"network export\" writes"},
	{"genesis-hash", "HASH", false,
	 "Full hash of the network's genesis, from a source that you trust "
	 "(required with PUBKEY@HOST:PORT alone)"},
	{"anchor", "GATEWAY@ENDPOINT", false,
	 "Verify the history against every anchor of this gateway contract, "
	 "and keep the endpoint for the node's own checks (default: the main "
	 "chain in config.yaml, if any)"},
	{"trust", "HEIGHT:HASH", false,
	 "Verify the history against this trusted checkpoint or block"},
	{"full", NULL, false,
	 "Install no state snapshot; the node replays all blocks instead, "
	 "and verifies every transaction signature. Fails if the peers have "
	 "pruned a block"},
	{"reset", NULL, false,
	 "Follow a test network that has a new genesis under the same name. "
	 "Moves the stopped node's data and node key to before-reset in the "
	 "data directory"},
	{"listen", "HOST:PORT", false,
	 "Address to listen on for peers (default: 127.0.0.1:0; with a URL, "
	 "port 7946 on all interfaces)"},
	OPTION_ADVERTISE,
	OPTION_OWNER,
	OPTION_ENCRYPT,
	OPTIONS_END};

static const struct cli_field JOIN_OUTPUT[] = {
	OUT_GROUP("", DATA_DIR_OUTPUT),
	OUT("snapshot.height", HEIGHT),
	OUT("witnesses.height", HEIGHT),
	OUT("snapshot.epoch", ID),
	OUT("snapshot.state_root", ID),
	OUT("witnesses.hash", ID),
	OUT("snapshot.time_ms", TIME),
	OUT("snapshot.bytes", SIZE),
	OUT("snapshot.chunks", COUNT),
	OUT("snapshot.resumed", COUNT),
	OUT("peers.chunks", COUNT),
	OUT("peers.node_id", NODE),
	OUT("command", NONE),
	OUT_END,
};

const struct cli_command COMMAND_JOIN = {
	.words = "join",
	.group = CLI_GROUP_SETUP,
	.arguments_max = CLI_MANY,
	.arguments = "[URL | PUBKEY@HOST:PORT…]",
	.doc = "Set up a node for a running network",
	.details =
		"Downloads the genesis and a state snapshot from the given "
		"peers (state sync) and creates the data directory. Use "
		"--anchor or --trust to verify the history against a "
		"trusted checkpoint; without one, former validators could "
		"forge a history (a long-range attack). If no peer responds, "
		"tries again with the directory's existing node key, which a "
		"peer with \"strangers: refuse\" may admit. With a site's URL "
		"and no --fingerprint, only creates the node key, and prints "
		"the command with which the site's operator admits it. A node "
		"that joins a private network is configured as private.",
	.options = JOIN_OPTIONS,
	.no_dry_run = true,
	.output = JOIN_OUTPUT,
	.run = cmd_JOIN,
};
