/* Many voters at once: how many transactions a network finalises, and how long
 * each takes. Arrivals follow the clock, not the answers, and latency counts
 * from the moment a transaction was due, so a network that stalls cannot hide
 * it. */
#include "cli/core/render.h"
#include "cli/signing/privacy.h"
#include "cli/load/bulk.h"
#include "cli/load/http_groups.h"
#include "cli/load/lab.h"
#include "cli/load/limit.h"
#include "cli/load/load_http.h"
#include "cli/setup/setup.h"
#include "cli/signing/ballot_id.h"

#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/options.h"
#include "crypto/keystore.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CHAIN_ID  "load-1"
#define VOTING_MS (30 * MS_DAY)
#define VALID_MS  (6 * MS_HOUR)
#define ANSWER_MS 60000u
#define STAKE	  (1000 * TOKEN)
#define CHANGES	  (1u + LIMIT_BALLOT_CHANGES)
/* Without a rate: transactions of one ballot a second to sign ahead for, and
 * how many more ballots cost a node about as much as a transaction does. */
#define RATE_UNLIMITED 24000u
#define BALLOTS_A_TX   24u

struct load {
	struct cli *cli;
	struct lab lab;
	struct bulk bulk;
	uint64_t clients, rate, seconds, ballots, in_flight;
	bool http;
	uint32_t privacy;
	uint32_t voter; /* the account of the latest next_nonce() */
	uint64_t slow_readers, arrivals;
	uint64_t bystanders, delegating; /* of these, who delegate first */
	struct public_key *keys;	 /* owned; of a started network */
	uint64_t total;			 /* transactions */
	uint32_t *proposals;
	uint32_t proposal_count;
	char (*names)[KEY_NAME_BYTES]; /* of a running network's keys */
	uint64_t name_count, name_room;
	uint64_t cpu_us;     /* of all nodes, for the load alone */
	double verify_per_s; /* 0: not measured */
	struct err_text text;
};

static enum err take_http_options(struct load *l)
{
	static const char *const OTHERS[] = {"rate", "txs", "ballots-per-tx",
					     "in-flight", "limit"};
	static const char *const SITE[] = {"private",  "observers", "proxy",
					   "upstream", "arrivals",  NULL};
	struct cli *cli = l->cli;

	if (!l->http && (cli_flag(cli, "tls") || cli_flag(cli, "slow-readers")))
		return err_set(&l->text, ERR_USAGE,
			       "--tls and --slow-readers require --http");
	for (const char *const *name = SITE; !l->http && *name; name++)
		if (cli_flag(cli, *name))
			return err_set(&l->text, ERR_USAGE,
				       "--%s requires --http", *name);
	if (!l->http)
		return ERR_OK;
	for (size_t i = 0; i < sizeof(OTHERS) / sizeof(OTHERS[0]); i++)
		if (cli_flag(cli, OTHERS[i]))
			return err_set(&l->text, ERR_USAGE,
				       "--%s cannot be used with --http, where "
				       "each simulated user votes at most once",
				       OTHERS[i]);
	l->arrivals = cli_value(cli, "arrivals", 0);
	if (l->arrivals > l->clients)
		return err_set(&l->text, ERR_USAGE,
			       "--arrivals must not exceed --clients, which is "
			       "%" PRIu64,
			       l->clients);
	l->total = l->arrivals ? l->arrivals : l->clients;
	l->slow_readers = cli_value(cli, "slow-readers", 0);
	return load_http_prepare(cli, l->clients, l->slow_readers, &l->text);
}

/* At a fixed rate, clients are scattered over the validators. In round-robin
 * order they would move in step with the leader, which distorts the latency. */
static uint32_t lane_of(const struct load *l, uint64_t client)
{
	return (uint32_t)(l->rate ? client * client * 2654435761u >> 16
				  : client);
}

static uint64_t rate_to_sign_for(const struct load *l)
{
	return l->rate ? l->rate
		       : RATE_UNLIMITED * BALLOTS_A_TX /
				 (BALLOTS_A_TX + l->ballots - 1);
}

static enum err take_options(struct load *l)
{
	struct cli *cli = l->cli;
	struct err_text *text = &l->text;
	enum err e;

	l->http = cli_flag(cli, "http");
	l->clients = cli_value(cli, "clients", l->http ? 10000 : 500);
	l->rate = cli_value(cli, "rate", 0);
	l->seconds = cli_value(cli, "seconds", l->http ? 60 : 10);
	l->ballots = cli_value(cli, "ballots-per-tx", 1);
	l->in_flight = cli_value(cli, "in-flight", 4096);
	l->bystanders = cli_value(cli, "bystanders", 0);
	l->delegating = cli_value(cli, "delegating", 0);
	e = privacy_read_option(cli, &l->privacy, text);
	if (!e && l->delegating > l->bystanders)
		e = err_set(text, ERR_USAGE,
			    "--delegating must not exceed --bystanders, which "
			    "is %" PRIu64,
			    l->bystanders);
	if (!e && l->bystanders > 0 && cli_option(cli, "network"))
		e = err_set(
			text, ERR_USAGE,
			"--bystanders cannot be used with --network: accounts "
			"are only created for a newly started network");
	if (!e && l->privacy == PRIVACY_SECRET &&
	    (l->http || !cli_option(cli, "network")))
		e = err_set(text, ERR_USAGE,
			    "--privacy secret requires --network with one vote "
			    "per member, and therefore excludes --http");
	l->total = cli_value(cli, "txs", rate_to_sign_for(l) * l->seconds);
	return e ? e : take_http_options(l);
}

/* --- Accounts --- */

static struct secret_key *derived_key(uint64_t client)
{
	char name[48];

	snprintf(name, sizeof(name), "load/%" PRIu64, client);
	return bulk_key(name);
}

static enum err take_key(const struct load *l, uint64_t client,
			 struct secret_key **out, struct err_text *text)
{
	if (l->names)
		return keystore_open(out, l->lab.net->keys, l->names[client],
				     NULL, text);
	*out = derived_key(client);
	return ERR_OK;
}

static enum err add_accounts(struct load *l, struct genesis *genesis)
{
	uint64_t all = l->clients + l->bystanders;
	struct progress progress;
	enum err e = ERR_OK;

	l->keys = mem_alloc(all * sizeof(*l->keys));
	progress_begin(&progress, l->cli, "accounts", "", all);
	for (uint64_t i = 0; !e && i < all; i++) {
		struct secret_key *key;

		e = take_key(l, i, &key, &l->text);
		if (e)
			return e;
		l->keys[i] = *secret_key_public(key);
		secret_key_free(&key);
		e = genesis_add_account(genesis, &l->keys[i], STAKE, 0, "",
					&l->text);
		progress_step(&progress, i);
	}
	progress_end(&progress, all);
	return e;
}

static enum err make_genesis(struct load *l, struct genesis *genesis)
{
	enum err e = setup_genesis(genesis, CHAIN_ID, false, &l->text);

	if (!e)
		e = genesis_param_set(genesis, "standard.delay_ms", 0,
				      &l->text);
	if (!e)
		e = genesis_param_set(genesis, "standard.voting_ms", VOTING_MS,
				      &l->text);
	if (!e)
		e = genesis_param_set(genesis, "proposal.min_stake", 0,
				      &l->text);
	if (!e)
		e = genesis_param_set(genesis, "proposal.deposit", 0, &l->text);
	if (!e)
		e = genesis_param_set(genesis, "proposal.max_open",
				      LIMIT_PROPOSALS_OPEN, &l->text);
	if (!e)
		e = genesis_param_set(genesis, "proposal.max_per_epoch",
				      LIMIT_PROPOSALS_OPEN, &l->text);
	if (!e)
		e = genesis_param_set(genesis, "account.bytes_per_epoch",
				      UINT32_MAX, &l->text);
	if (!e)
		e = genesis_param_set(genesis, "halt.min_ms",
				      LAB_NEVER_A_HALT_MS, &l->text);
	return e ? e : add_accounts(l, genesis);
}

static void add_name(void *context, enum err outcome,
		     const struct key_info *info)
{
	struct load *l = context;

	if (outcome || info->encrypted || info->token[0])
		return;
	if (l->name_count == l->name_room) {
		l->name_room = l->name_room ? 2 * l->name_room : 64;
		l->names =
			mem_resize(l->names, l->name_room * sizeof(*l->names));
	}
	memcpy(l->names[l->name_count++], info->name, KEY_NAME_BYTES);
}

/* Keep those that may vote: the others' nonces would never be used. */
static enum err keep_voters(struct load *l)
{
	uint64_t kept = 0;

	for (uint64_t i = 0; i < l->name_count; i++) {
		struct key_info info;
		struct err_text unused;
		json_t *voter, *params = json_object();
		enum err e = keystore_info(&info, l->lab.net->keys, l->names[i],
					   &l->text);

		if (e) {
			json_decref(params);
			return e;
		}
		json_put(params, "account", json_key(&info.public_key));
		e = lab_call(&l->lab, 0, "voter.get", params, &voter, &unused);
		if (!e && json_get_flag(voter, "eligible"))
			memmove(l->names[kept++], l->names[i], KEY_NAME_BYTES);
		json_decref(voter);
		if (e && e != ERR_UNKNOWN_ACCOUNT)
			return err_set(&l->text, e, "%s", unused.text);
	}
	l->name_count = kept;
	return ERR_OK;
}

/* Prepare --http on a running network. */
static enum err derive_users(struct load *l)
{
	const struct network *net = l->lab.net;

	if (strcmp(net->chain_id, CHAIN_ID) != 0)
		return err_set(&l->text, ERR_USAGE,
			       "with --http, --network must have been created "
			       "by load --dir");
	if (cli_flag(l->cli, "tls") && !net->certificate[0])
		return err_set(&l->text, ERR_USAGE,
			       "the network was created without --tls");
	l->keys = mem_alloc(l->clients * sizeof(*l->keys));
	for (uint64_t i = 0; i < l->clients; i++) {
		struct secret_key *key = derived_key(i);

		l->keys[i] = *secret_key_public(key);
		secret_key_free(&key);
	}
	return ERR_OK;
}

static enum err open_lab(struct load *l)
{
	const char *network = cli_option(l->cli, "network");
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	enum err e = ERR_OK;

	genesis_init(genesis);
	if (!network)
		e = make_genesis(l, genesis);
	if (!e)
		e = lab_open(&l->lab, l->cli, network,
			     cli_option(l->cli, "dir"), genesis, &l->text);
	genesis_fini(genesis);
	free(genesis);
	if (!e && network && l->http)
		e = derive_users(l);
	/* One that an earlier run has left has keys that follow from names. */
	if (!e && network && strcmp(l->lab.net->chain_id, CHAIN_ID) != 0) {
		e = keystore_list(l->lab.net->keys, add_name, l, &l->text);
		if (!e)
			e = keep_voters(l);
		if (!e && l->name_count == 0)
			e = err_set(&l->text, ERR_KEY_UNKNOWN,
				    "%s contains no unencrypted key of an "
				    "account that is eligible to vote",
				    l->lab.net->keys);
		if (l->clients > l->name_count)
			l->clients = l->name_count;
	}
	if (!e)
		bulk_init(&l->bulk, &l->lab.genesis, l->lab.now_ms + VALID_MS);
	return e;
}

static enum err next_nonce(struct load *l, const struct secret_key *key,
			   uint64_t *nonce)
{
	json_t *voter, *params;
	enum err e;

	*nonce = 0;
	if (l->lab.own && l->privacy == PRIVACY_PUBLIC)
		return ERR_OK;
	params = json_object();
	json_put(params, "account", json_key(secret_key_public(key)));
	e = lab_call(&l->lab, 0, "voter.get", params, &voter, &l->text);
	*nonce = json_get_number(voter, "nonce");
	l->voter = (uint32_t)json_get_number(voter, "index");
	json_decref(voter);
	return e;
}

/* --- Proposals to vote on: enough that no ballot is changed too often --- */

static enum err count_proposals(struct load *l)
{
	uint64_t each = (l->total + l->clients - 1) / l->clients;
	uint64_t ballots = each * l->ballots;
	uint64_t needed = (ballots + CHANGES - 1) / CHANGES;

	/* A transaction's ballots go to as many proposals, and rounds of
	 * unequal length must not meet one too often. */
	needed = needed + (needed > l->ballots ? l->ballots : 0);
	if (needed < l->ballots)
		needed = l->ballots;
	if (needed > LIMIT_PROPOSALS_OPEN)
		return err_set(&l->text, ERR_USAGE,
			       "%" PRIu64 " voters would exceed the limit on "
			       "ballot changes; increase --clients",
			       l->clients);
	l->proposal_count = (uint32_t)needed;
	l->proposals = mem_alloc(needed * sizeof(*l->proposals));
	return ERR_OK;
}

static enum err send(struct load *l, struct bulk_run *run)
{
	run->net = l->lab.net;
	run->cli = l->cli;
	run->timeout_ms = ANSWER_MS;
	return bulk_send(&l->bulk, run, &l->text);
}

#define PROPOSALS_AT_ONCE 32u

/* A refused proposal leaves its nonce unused, so later ones would time out. */
static enum err propose_some(struct load *l, const struct secret_key *key,
			     uint64_t nonce, uint32_t from)
{
	static const char TITLE[] = "A question for the load";
	struct bulk_run run = {.what = "proposals",
			       .in_flight = PROPOSALS_AT_ONCE};
	const uint32_t left = l->proposal_count - from;
	const uint32_t count =
		left < PROPOSALS_AT_ONCE ? left : PROPOSALS_AT_ONCE;
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < count; i++) {
		struct payload payload = {.kind = PAYLOAD_SUBMIT};

		payload.submit.type = TYPE_STANDARD;
		payload.submit.privacy = l->privacy;
		payload.submit.title = (struct bytes){(const uint8_t *)TITLE,
						      sizeof(TITLE) - 1};
		e = bulk_add(&l->bulk, key, nonce + i, &payload, &l->text);
	}
	if (!e)
		e = send(l, &run);
	if (!e && run.unknown > 0)
		e = err_set(&l->text, ERR_TIMEOUT,
			    "the outcome of some proposals is unknown");
	for (uint32_t i = 0; !e && i < count; i++) {
		l->proposals[from + i] = l->bulk.items[i].proposal;
		if (l->bulk.items[i].code == ERR_BYTE_BUDGET)
			e = err_set(&l->text, ERR_BYTE_BUDGET,
				    LAB_BUDGET_ADVICE);
		else if (l->bulk.items[i].code == ERR_PRIVACY)
			e = err_set(&l->text, ERR_PRIVACY,
				    "standard.privacy does not permit %s votes",
				    privacy_name(l->privacy));
		else if (l->bulk.items[i].code)
			e = err_set(
				&l->text,
				error_from_number(l->bulk.items[i].code),
				"the load test needs %" PRIu32
				" proposals open at the same time; start the "
				"network with --param proposal.max_open=1024",
				l->proposal_count);
	}
	bulk_clear(&l->bulk);
	return e;
}

static enum err make_proposals(struct load *l)
{
	struct secret_key *key;
	uint64_t nonce;
	enum err e = count_proposals(l);

	if (!e)
		e = take_key(l, 0, &key, &l->text);
	if (e)
		return e;
	e = next_nonce(l, key, &nonce);
	for (uint32_t i = 0; !e && i < l->proposal_count;
	     i += PROPOSALS_AT_ONCE)
		e = propose_some(l, key, nonce + i, i);
	secret_key_free(&key);
	return e ? e
		 : lab_wait_voting(&l->lab, l->proposals, l->proposal_count,
				   &l->text);
}

/* --- Delegations: of bystanders to one in fifty of those that sign --- */

#define DELEGATIONS_AT_ONCE 50000u
#define CLIENTS_A_DELEGATE  50u

static enum err delegate_some(struct load *l, uint64_t from, uint64_t to)
{
	struct bulk_run run = {.what = "delegations",
			       .in_flight = (uint32_t)l->in_flight};
	uint64_t delegates = (l->clients - 1) / CLIENTS_A_DELEGATE + 1;
	enum err e = ERR_OK;

	for (uint64_t i = from; !e && i < to; i++) {
		struct payload payload = {.kind = PAYLOAD_DELEGATE};
		struct secret_key *key;

		payload.delegate.kind = DELEGATION_FULL;
		payload.delegate.has_target = true;
		payload.delegate.target = l->keys[i % delegates];
		e = take_key(l, l->clients + i, &key, &l->text);
		if (e)
			return e;
		e = bulk_add(&l->bulk, key, 0, &payload, &l->text);
		secret_key_free(&key);
	}
	if (!e)
		e = send(l, &run);
	if (!e && run.unknown > 0)
		e = err_set(&l->text, ERR_TIMEOUT,
			    "the outcome of some delegations is unknown");
	if (!e && run.refused > 0)
		e = err_set(&l->text, ERR_CHECK_FAILED,
			    "%" PRIu32 " delegations were rejected",
			    run.refused);
	bulk_clear(&l->bulk);
	return e;
}

static enum err delegate_all(struct load *l)
{
	enum err e = ERR_OK;

	for (uint64_t at = 0; !e && at < l->delegating;
	     at += DELEGATIONS_AT_ONCE) {
		uint64_t to = at + DELEGATIONS_AT_ONCE;

		e = delegate_some(l, at,
				  to < l->delegating ? to : l->delegating);
	}
	return e;
}

/* --- Ballots --- */

/* The n-th transaction of a client: the next `ballots` proposals, round and
 * round. */
static enum err sign_one(struct load *l, const struct secret_key *key,
			 uint64_t client, uint64_t nonce, uint64_t n)
{
	struct ballot ballots[LIMIT_TX_BALLOTS];
	uint8_t fields[LIMIT_TX_BALLOTS][HIDDEN_FIELD_BYTES];
	struct payload payload = {.kind = PAYLOAD_VOTE};
	uint64_t first = n * l->ballots;

	for (uint64_t i = 0; i < l->ballots; i++) {
		uint64_t at = (first + i) % l->proposal_count;

		ballots[i] =
			lab_ballot(&l->lab, l->proposals[at],
				   CHOICE_FOR + (uint32_t)((n + i) % CHOICES));
	}
	if (l->http)
		ballots[0].choice = load_http_choice(client);
	for (uint64_t i = 0; l->privacy && i < l->ballots; i++) {
		const enum err e = lab_seal(&l->lab, &ballots[i], fields[i],
					    NULL, l->voter, &l->text);

		if (e)
			return e;
	}
	payload.vote =
		ballots_paper(ballots, (uint32_t)l->ballots, l->lab.protocol);
	return bulk_add(&l->bulk, key, nonce + n, &payload, &l->text);
}

static int by_number(const void *a, const void *b)
{
	const struct bulk_item *x = a, *y = b;

	return (x->height > y->height) - (x->height < y->height);
}

/* Sign client by client (its key is in guarded memory only for that long),
 * then put them in the order in which they are sent: one of each client, then
 * the next of each. `height` carries that place until an answer overwrites
 * it. */
static enum err sign_all(struct load *l)
{
	struct progress progress;
	enum err e = ERR_OK;

	progress_begin(&progress, l->cli, "signing", "tx", l->total);
	for (uint64_t c = 0; !e && c < l->clients && c < l->total; c++) {
		struct secret_key *key;
		uint64_t nonce = 0;

		e = take_key(l, c, &key, &l->text);
		if (e)
			return e;
		/* The first client's proposals took nonces before. */
		e = next_nonce(l, key, &nonce);
		if (l->lab.own && c == 0)
			nonce = l->proposal_count;
		for (uint64_t n = 0; !e && n * l->clients + c < l->total; n++) {
			struct bulk_item *item;

			e = sign_one(l, key, c, nonce, n);
			if (e)
				break;
			item = &l->bulk.items[l->bulk.count - 1];
			item->height = n * l->clients + c;
			item->lane = lane_of(l, c);
		}
		secret_key_free(&key);
		progress_step(&progress, l->bulk.count);
	}
	if (!e)
		progress_end(&progress, l->bulk.count);
	return e;
}

/* Ids are places: after sorting, each line must carry its new one. */
static void renumber(struct load *l)
{
	qsort(l->bulk.items, l->bulk.count, sizeof(*l->bulk.items), by_number);
	for (uint32_t i = 0; i < l->bulk.count; i++) {
		struct bulk_item *item = &l->bulk.items[i];

		item->size = (uint32_t)admin_request_renumber(&item->line,
							      item->size, i);
		item->height = 0;
	}
}

/* --- Figures --- */

static json_t *latency_value(const struct bulk *b)
{
	struct latencies all = {.us = NULL};

	for (uint32_t i = 0; i < b->count; i++)
		if (b->items[i].state == BULK_FINAL)
			latencies_add(&all, b->items[i].due_us,
				      b->items[i].done_us);
	return latencies_take(&all);
}

static double real(const json_t *o, const char *name)
{
	return json_number_value(json_object_get(o, name));
}

static double per_second(uint64_t n, uint64_t us)
{
	return us ? (double)n * 1e6 / (double)us : 0;
}

static json_t *refusals_value(const struct bulk *b)
{
	json_t *o = json_object();

	for (uint32_t i = 0; i < b->count; i++) {
		const char *name;

		if (b->items[i].code == 0 || b->items[i].state == BULK_UNKNOWN)
			continue;
		name = error_name(error_from_number(b->items[i].code));
		json_put(o, name,
			 json_integer(1 + json_integer_value(
						  json_object_get(o, name))));
	}
	return o;
}

/* The number of validators times what was finalised, against what this machine
 * verifies: 1 is the most if each of them checks every signature. */
static void put_limit(const struct load *l, json_t *o)
{
	uint32_t validators = 0;
	double done;

	for (uint32_t i = 0; i < l->lab.net->count; i++)
		validators += !l->lab.net->nodes[i].observer;
	done = real(o, "finalised_per_s") * validators;
	json_put(o, "verify_per_s", json_real(l->verify_per_s));
	json_put(o, "limit_ratio", json_real(done / l->verify_per_s));
}

/* What a process that ended had used is not known. */
static void put_usage(const struct load *l, json_t *o, bool known,
		      uint32_t good)
{
	double us = (double)l->cpu_us;
	double rss = (double)network_rss_bytes(l->lab.net) / 1048576.0;

	json_put(o, "cpu_s", known ? json_real(us / 1e6) : json_null());
	json_put(o, "cpu_us_per_tx",
		 known ? json_real(good ? us / good : 0) : json_null());
	json_put(o, "rss_mb",
		 known ? json_real(rss / l->lab.net->count) : json_null());
}

/* A short burst only fills the send buffers, so its duration does not show how
 * fast the nodes accept transactions. Use the entire run then. */
static uint64_t sending_us(const struct bulk_run *run)
{
	const bool is_burst = run->sent_us < run->started_us + 1000000;

	return (is_burst ? run->ended_us : run->sent_us) - run->started_us;
}

static json_t *figures(const struct load *l, const struct bulk_run *run)
{
	uint64_t sending = sending_us(run);
	uint64_t all = run->ended_us - run->started_us;
	uint32_t good = 0;
	json_t *o = json_object();

	for (uint32_t i = 0; i < l->bulk.count; i++)
		good += l->bulk.items[i].state == BULK_FINAL &&
			l->bulk.items[i].code == 0;
	json_put(o, "submitted", json_count(l->bulk.count));
	json_put(o, "finalised", json_count(good));
	json_put(o, "refused", json_count(l->bulk.count - good - run->unknown));
	json_put(o, "refusals", refusals_value(&l->bulk));
	json_put(o, "seconds", json_real((double)all / 1e6));
	json_put(o, "submitted_per_s",
		 json_real(per_second(l->bulk.count, sending)));
	json_put(o, "finalised_per_s", json_real(per_second(good, all)));
	json_put(o, "refused_per_s",
		 json_real(
			 per_second(l->bulk.count - good - run->unknown, all)));
	json_put(o, "ballots_per_s",
		 json_real(per_second(good * l->ballots, all)));
	json_put(o, "latency_ms", latency_value(&l->bulk));
	json_put(o, "nodes_lost", json_count(run->lost));
	put_usage(l, o, run->lost == 0, good);
	if (l->verify_per_s > 0)
		put_limit(l, o);
	json_put(o, "nodes", json_count(l->lab.net->count));
	json_put(o, "clients", json_count(l->clients));
	json_put(o, "ballots_per_tx", json_count(l->ballots));
	json_put(o, "unknown", json_count(run->unknown));
	return o;
}

static void show_figures(struct cli *cli, const json_t *o)
{
	const json_t *ms = json_object_get(o, "latency_ms"), *count;
	const char *name;

	(void)cli;
	printf("submitted  %10.0f tx/s   %s in %.1f s\n",
	       real(o, "submitted_per_s"),
	       show_count(json_get_number(o, "submitted")), real(o, "seconds"));
	printf("finalised  %10.0f tx/s   %s\n", real(o, "finalised_per_s"),
	       show_count(json_get_number(o, "finalised")));
	printf("ballots    %10.0f /s\n", real(o, "ballots_per_s"));
	printf("refused    %10.0f tx/s   %s", real(o, "refused_per_s"),
	       show_count(json_get_number(o, "refused")));
	json_object_foreach (json_object_get(o, "refusals"), name, count) {
		printf("  %s %lld", name, (long long)json_integer_value(count));
	}
	putchar('\n');
	latencies_show("latency", ms);
	if (json_get_number(o, "nodes_lost") > 0) {
		printf("nodes      %" PRIu64
		       " disconnect(s) during the run; unanswered transactions "
		       "were resent through other nodes\n",
		       json_get_number(o, "nodes_lost"));
	} else {
		printf("cpu        %.2f s for all nodes, %.0f us per finalised "
		       "transaction\n",
		       real(o, "cpu_s"), real(o, "cpu_us_per_tx"));
		printf("memory     %.0f MiB per node\n", real(o, "rss_mb"));
	}
	if (json_object_get(o, "limit_ratio"))
		printf("limit      this machine verifies %.0f signatures/s; "
		       "the run reached %.2f of that\n",
		       real(o, "verify_per_s"), real(o, "limit_ratio"));
}

/* Before the run and after it. The better one counts: whatever disturbs the
 * loop would flatter the nodes. */
static enum err measure_limit(struct load *l)
{
	double per_s = 0;
	enum err e = cli_flag(l->cli, "limit")
			     ? limit_measure(&per_s, &l->bulk, &l->text)
			     : ERR_OK;

	if (per_s > l->verify_per_s)
		l->verify_per_s = per_s;
	return e;
}

static enum err run_crowd(struct load *l, json_t **out)
{
	struct http_users_plan plan = {.cli = l->cli,
				       .clients = (uint32_t)l->clients,
				       .arrivals = (uint32_t)l->arrivals,
				       .proposal = l->proposals[0],
				       .ballots = &l->bulk,
				       .keys = l->keys,
				       .slow_readers =
					       (uint32_t)l->slow_readers,
				       .seconds = l->seconds};

	plan.genesis = &l->lab.genesis;
	plan.open_key = cli_flag(l->cli, "private") ? derived_key : NULL;
	return load_http_run(out, &l->lab, plan, &l->text);
}

/* The figures are told also when something is missing. */
static int emit_crowd(struct cli *cli, json_t *value)
{
	bool complete = json_get_flag(value, "complete");
	int failed = cli_emit(cli, value, load_http_show);

	return failed || complete ? failed : (int)cli_exit_of(ERR_CHECK_FAILED);
}

static enum err run_load(struct load *l, json_t **out)
{
	struct bulk_run run = {.what = "votes",
			       .rate = l->rate,
			       .limit_ms = l->seconds * 1000,
			       .in_flight = (uint32_t)l->in_flight};
	enum err e = open_lab(l);

	/* A nonce beyond a client's window is refused, and the client's next
	 * ballot could overtake its repetition. The network's keys limit the
	 * number of clients. */
	run.span = LIMIT_NONCE_WINDOW * l->clients;
	if (!e)
		e = delegate_all(l);
	if (!e)
		e = make_proposals(l);
	if (!e)
		e = sign_all(l);
	if (e)
		return e;
	if (l->http)
		return run_crowd(l, out);
	renumber(l);
	e = measure_limit(l);
	if (e)
		return e;
	l->cpu_us = network_cpu_us(l->lab.net);
	e = send(l, &run);
	l->cpu_us = network_cpu_us(l->lab.net) - l->cpu_us;
	if (!e && !l->rate && !cli_option(l->cli, "txs") &&
	    l->bulk.count == l->total)
		cli_note(l->cli, "all pre-signed transactions were sent before "
				 "the time limit; use --txs to sign more");
	if (!e)
		e = measure_limit(l);
	if (!e)
		*out = figures(l, &run);
	return e;
}

static int cmd_LOAD(struct cli *cli)
{
	struct load l = {.cli = cli};
	json_t *value = NULL;
	enum err e = take_options(&l);

	if (!e)
		e = run_load(&l, &value);
	if (l.bulk.arena)
		bulk_fini(&l.bulk);
	if (l.lab.net)
		lab_close(&l.lab);
	free(l.proposals);
	free(l.names);
	free(l.keys);
	if (e == ERR_UNREACHABLE && cli_flag(cli, "proxy"))
		return cli_fail_with(cli, e, l.text.text,
				     "check that the proxy listens at --proxy, "
				     "offers TLS 1.3, forwards to --upstream, "
				     "and keeps the port in the Host header");
	if (e)
		return cli_fail_code(cli, e, l.text.text);
	return l.http ? emit_crowd(cli, value)
		      : cli_emit(cli, value, show_figures);
}

static const struct cli_option LOAD_OPTIONS[] = {
	{"network", "DIR", false,
	 "Use the running network in DIR, created by testnet up or load "
	 "(default: start a new network)"},
	{"validators", "N", false,
	 "Number of validators in the new network (default: 4)", VALUE_NUMBER,
	 0, LIMIT_VALIDATORS},
	{"dir", "DIR", false,
	 "Start the network in DIR and leave it running (default: a temporary "
	 "directory, removed at the end; an interrupt only stops the nodes)"},
	{"clients", "C", false,
	 "Number of accounts that send transactions (default: 500, or 10000 "
	 "with --http)",
	 VALUE_NUMBER, 1, 1000000},
	{"bystanders", "N", false,
	 "Number of additional accounts in the new network that do not vote "
	 "(default: 0)",
	 VALUE_NUMBER, 0, LIMIT_ACCOUNTS},
	{"delegating", "N", false,
	 "Number of bystanders that delegate; one in fifty clients is a "
	 "delegate (default: 0)",
	 VALUE_NUMBER, 0, LIMIT_ACCOUNTS},
	{"rate", "R", false,
	 "Transactions to send per second, or 0 for as fast as possible "
	 "(default: 0)",
	 VALUE_NUMBER, 0, 1000000},
	{"seconds", "SECONDS", false,
	 "Duration of the run in seconds (default: 10, or 60 with --http)",
	 VALUE_SECONDS, 1, 86400},
	{"txs", "N", false,
	 "Maximum number of transactions (default: rate times seconds; without "
	 "a rate, up to 24000 per second)",
	 VALUE_NUMBER, 0, 100000000},
	{"ballots-per-tx", "K", false,
	 "Ballots per transaction, from 1 to 128 (default: 1)", VALUE_NUMBER, 1,
	 LIMIT_TX_BALLOTS},
	OPTION_PRIVACY("public"),
	{"http", NULL, false,
	 "Simulate web app users on an observer; each follows the event "
	 "stream, reads a proposal and votes once"},
	{"arrivals", "N", false,
	 "With --http, run at real pace: N of the clients load the app and "
	 "vote within --seconds, while the others keep a page open",
	 VALUE_NUMBER, 1, 1000000},
	{"tls", NULL, false,
	 "With --http, connect over TLS, with HTTP/2 if the site offers it"},
	{"private", NULL, false,
	 "With --http, use a members-only site, to which each user sends a "
	 "read pass"},
	{"observers", "N", false,
	 "With --http, divide the users among 1 to 16 observers, and report "
	 "their total CPU time and memory (default: 1)",
	 VALUE_NUMBER, 1, HTTP_GROUPS_MAX},
	{"proxy", "URL", false,
	 "With --http, connect through your reverse proxy at "
	 "https://127.0.0.1:PORT, which must offer TLS 1.3, or at "
	 "http://127.0.0.1:PORT. The first validator then serves the users, as "
	 "after setup"},
	{"upstream", "ADDRESS", false,
	 "With --proxy, listen for the proxy's requests at 127.0.0.1:PORT"},
	{"slow-readers", "N", false,
	 "With --http, number of additional streams that subscribe to all "
	 "events but never read them (default: 0)",
	 VALUE_NUMBER, 0, 40000},
	{"in-flight", "N", false,
	 "Maximum number of transactions awaiting a response (default: 4096)",
	 VALUE_NUMBER, 1, 60000},
	{"limit", NULL, false,
	 "Also measure how fast this machine verifies the same signatures when "
	 "otherwise idle"},
	OPTIONS_END};

static const struct cli_field LOAD_OUTPUT[] = {
	OUT("submitted", COUNT),
	OUT("finalised", COUNT),
	OUT("refused", COUNT),
	OUT("refusals{}", COUNT),
	OUT("unknown", COUNT),
	OUT("nodes", COUNT),
	OUT("nodes_lost", COUNT),
	OUT("clients", COUNT),
	OUT("ballots_per_tx", COUNT),
	OUT("receipts", COUNT),
	OUT("heard", COUNT),
	OUT("tallies", COUNT),
	OUT("requests", COUNT),
	OUT("lost", COUNT),
	OUT("streams_lost", COUNT),
	OUT("counted", COUNT),
	OUT("slow_readers", COUNT),
	OUT("arrivals", COUNT),
	OUT("handshakes", COUNT),
	OUT("blocks", COUNT),
	OUT("observer_cores", VARIES),
	OUT("latency_ms{}", DURATION),
	OUT("read_ms{}", DURATION),
	OUT("page_ms{}", DURATION),
	OUT("receipt_ms{}", DURATION),
	OUT("cpu_us_per_tx", MICROSECONDS),
	OUT("seconds", VARIES),
	OUT("submitted_per_s", VARIES),
	OUT("finalised_per_s", VARIES),
	OUT("refused_per_s", VARIES),
	OUT("ballots_per_s", VARIES),
	OUT("verify_per_s", VARIES),
	OUT("limit_ratio", VARIES),
	OUT("cpu_s", VARIES),
	OUT("cpu_s_of{}", VARIES),
	OUT("rss_mb", VARIES),
	OUT("peak_rss_mb", VARIES),
	OUT("start_rss_mb", VARIES),
	OUT_END,
};

const struct cli_command COMMAND_LOAD = {
	.words = "load",
	.group = CLI_GROUP_MEASURE,
	.arguments = "",
	.doc = "Measure throughput and time to finality under load",
	.details =
		"Starts a local test network, or uses the one given with "
		"--network. Creates proposals, sends pre-signed ballots, and "
		"reports throughput, latency, CPU time and memory. Latency is "
		"measured from the time at which a transaction was due to be "
		"sent. With --http, one hour of user activity is compressed "
		"into --seconds unless --arrivals is given, "
		"and the command exits with 6 if a request was "
		"lost or refused or a ballot is missing from the tally. Its "
		"report times one read request, all requests of a proposal's "
		"page, and the delay from the click to finality and to a "
		"receipt. With --http, --network needs a network from load "
		"--http --dir, and the same options for the site.",
	.options = LOAD_OPTIONS,
	.no_dry_run = true,
	.output = LOAD_OUTPUT,
	.run = cmd_LOAD,
};
