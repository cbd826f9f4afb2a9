#include "node/epoch/epoch.h"

#include "base/protocol.h"
#include "node/driver/receive.h"
#include "node/state.h"

#include "base/arena.h"
#include "base/log.h"
#include "base/network_time.h"
#include "config/config_peers.h"
#include "node/commit/checkpoints.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/monitor.h"
#include "node/trustee/trustee.h"

#include <stdlib.h>
#include <string.h>

/* Leader slots that each validator gets before the others stop waiting for a
 * block from it. */
#define LACKS_ROUNDS 8u
#define STUCK_MS     UINT64_C(120000)

const struct electorate *epoch_voters(const struct node *n, uint32_t epoch,
				      struct electorate *room)
{
	if (epoch == n->voters.epoch)
		return &n->voters;
	return ledger_electorate(n->ledger, room, epoch) == ERR_OK ? room
								   : NULL;
}

bool epoch_key(const struct node *n, uint32_t epoch, uint32_t voter,
	       struct public_key *out)
{
	struct electorate room;
	const struct electorate *e = epoch_voters(n, epoch, &room);

	if (!e || voter >= e->count)
		return false;
	*out = e->voters[voter].key;
	return true;
}

static uint32_t find_me(const struct node *n, const struct electorate *e)
{
	int index = e && n->signlog
			    ? electorate_find(e, secret_key_public(n->key))
			    : -1;

	return index < 0 ? CONSENSUS_OBSERVER : (uint32_t)index;
}

uint32_t epoch_me(const struct node *n, uint32_t epoch)
{
	struct electorate room;

	return find_me(n, epoch_voters(n, epoch, &room));
}

bool epoch_is_own_quorum(const struct node *n, const struct electorate *set)
{
	const uint32_t me = find_me(n, set);

	return me != CONSENSUS_OBSERVER &&
	       set->voters[me].weight >= electorate_quorum(set);
}

/* --- Batches --- */

static const struct batch_origin *find_origin(const struct epoch_state *s,
					      uint32_t number, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		if (s->origins[i].number == number)
			return &s->origins[i];
	}
	return NULL;
}

static void add_origins(struct node *n, uint32_t epoch)
{
	struct epoch_state *s = &n->epoch;
	struct electorate room;
	const struct electorate *e = epoch_voters(n, epoch, &room);

	for (uint32_t i = 0; e && i < e->count; i++) {
		struct batch_origin o = {.key = e->voters[i].key,
					 .early = epoch > n->voters.epoch};

		if (ledger_origin_of(n->ledger, &o.key, &o.number) &&
		    !find_origin(s, o.number, s->origin_count))
			s->origins[s->origin_count++] = o;
	}
}

static void list_origins(struct node *n)
{
	struct epoch_state *s = &n->epoch;
	const struct validator_term *next = governance_term(
		ledger_governance(n->ledger), n->voters.epoch + 1);

	s->origin_count = 0;
	if (n->voters.epoch > 0)
		add_origins(n, n->voters.epoch - 1);
	add_origins(n, n->voters.epoch);
	s->listed_count = s->origin_count;
	if (next) {
		add_origins(n, n->voters.epoch + 1);
		s->listed_epoch = n->voters.epoch + 1;
		s->listed_height = next->made_height;
	}
}

static void add_neighbour(const struct node *n, struct public_key *list,
			  size_t *count, const struct public_key *key)
{
	if (electorate_find(&n->voters, key) >= 0)
		return;
	for (size_t i = 0; i < *count; i++) {
		if (public_key_equal(&list[i], key))
			return;
	}
	list[(*count)++] = *key;
}

/* A private node stops serving the previous validators as soon as the current
 * validators have certified a checkpoint, and so no longer need them. */
static bool admits_previous(const struct node *n)
{
	const struct validator_term *term =
		governance_term(ledger_governance(n->ledger), n->voters.epoch);

	return !config_is_private(n->config) || term->first_height == 0 ||
	       checkpoints_certified_height(n) < term->first_height;
}

static size_t list_neighbours(const struct node *n, struct public_key *list)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	const struct named_trustees *named = &governance_settings(g)->trustees;
	const uint32_t now = n->voters.epoch;
	size_t count = trustee_list_former(n, list, LIMIT_VALIDATORS);

	for (uint32_t i = 0; i < named->count; i++)
		add_neighbour(n, list, &count, &named->keys[i]);
	for (uint32_t epoch = now && admits_previous(n) ? now - 1 : now + 1;
	     epoch <= now + 1; epoch += 2) {
		const struct validator_set *s = governance_validators(g, epoch);

		for (uint32_t i = 0; s && i < s->count; i++)
			add_neighbour(n, list, &count, &s->list[i].key);
	}
	for (uint32_t i = 0; i < plan->count; i++)
		add_neighbour(n, list, &count, &plan->list[i].key);
	return count;
}

bool epoch_may_end(const struct node *n)
{
	return governance_protocol(ledger_governance(n->ledger),
				   ledger_last_block(n->ledger)->height + 1) >=
	       PROTOCOL_VALIDATOR_CHANGES;
}

void epoch_update_neighbours(struct node *n)
{
	const struct electorate *latest = later_epoch_validators(n);
	struct public_key list[5 * LIMIT_VALIDATORS + NAMED_TRUSTEES_MAX];
	size_t count, size;

	count = epoch_may_end(n) ? list_neighbours(n, list) : 0;
	for (uint32_t i = 0; latest != &n->voters && i < latest->count; i++)
		add_neighbour(n, list, &count, &latest->voters[i].key);
	size = count * sizeof(list[0]);
	if (count == n->epoch.neighbour_count &&
	    (count == 0 || memcmp(list, n->epoch.neighbours, size) == 0))
		return;
	free(n->epoch.neighbours);
	n->epoch.neighbours = count ? mem_copy(list, size) : NULL;
	n->epoch.neighbour_count = count;
	net_set_neighbours(n->net, list, count);
}

const struct public_key *epoch_origin(const struct node *n, uint32_t number)
{
	const struct batch_origin *o =
		find_origin(&n->epoch, number, n->epoch.listed_count);

	return o ? &o->key : NULL;
}

uint32_t epoch_voter_of(const struct node *n, uint32_t origin)
{
	const struct public_key *key = epoch_origin(n, origin);
	int index = key ? electorate_find(&n->voters, key) : -1;

	return index < 0 ? CONSENSUS_OBSERVER : (uint32_t)index;
}

/* --- The next epoch --- */

static uint32_t count_next(const struct node *n, const struct public_key *peer)
{
	const struct validator_set *next = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch + 1);

	return next && validator_set_find(next, peer) < next->count
		       ? next->count
		       : 0;
}

bool epoch_is_next(const struct node *n, const struct public_key *peer)
{
	return count_next(n, peer) > 0;
}

bool epoch_keeps(struct node *n, uint32_t epoch, const struct public_key *peer,
		 uint8_t kind, struct bytes body)
{
	uint32_t count = epoch == n->voters.epoch + 1 ? count_next(n, peer) : 0;

	if (count > 0 &&
	    !next_epoch_buffer_keep(&n->epoch.early, peer, kind, body, count))
		log_debug(NODE, "dropped a message for the next consensus "
				"epoch: the buffer is full");
	return count > 0;
}

/* A block after the end of an epoch only repeats the next set (SPEC consensus
 * 17). */
static bool is_behind_seal(const struct node *n, const struct block_header *h)
{
	const struct block_header *parent =
		consensus_block(n->consensus, &h->parent);

	return parent && block_seals(parent);
}

enum epoch_verdict epoch_judge(const struct node *n,
			       const struct block_header *h)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *next = governance_next_validators(g);
	struct hash named;
	bool late;

	if (!block_seals(h))
		return EPOCH_GOOD;
	if (governance_protocol(g, h->height) < PROTOCOL_VALIDATOR_CHANGES)
		return EPOCH_BAD;
	/* Until the first block of an epoch is applied, the state still lists
	 * that epoch's set as the next set. */
	if (!next || next->epoch != h->epoch + 1)
		return EPOCH_WAITS;
	validator_set_hash(&named, &n->genesis_hash, next);
	/* After this time the set has expired, and a later state decides. */
	late = h->time_ms >= governance_next_until_ms(g);
	if (!hash_equal(&named, &h->set_change))
		return late ? EPOCH_WAITS : EPOCH_BAD;
	return late && !is_behind_seal(n, h) ? EPOCH_WAITS : EPOCH_GOOD;
}

/* An observer may reach few validators itself, so it also uses its peers'
 * reports. */
static bool is_reachable(const struct node *n, const struct public_key *key)
{
	const int voter = electorate_find(&n->voters, key);

	return net_peer_is_up(n->net, key) ||
	       (voter >= 0 && !node_is_validator(n) &&
		monitor_presence(n, (uint32_t)voter) == PRESENCE_ONLINE);
}

/* Previews and drafts of a set are not checked, because their nodes may not
 * admit each other yet. */
static bool lacks_links(const struct node *n, const struct validator_set *s)
{
	return s == governance_validators(ledger_governance(n->ledger),
					  n->voters.epoch + 1) &&
	       seating_must_wait(n);
}

bool epoch_can_begin(const struct node *n, const struct validator_set *s)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *own = secret_key_public(n->key);
	uint64_t up = 0;

	for (uint32_t i = 0; i < s->count; i++) {
		const struct public_key *key = &s->list[i].key;

		if (governance_spoken(g, key) >= s->protocol &&
		    (public_key_equal(key, own) || is_reachable(n, key)))
			up += s->list[i].weight;
	}
	return s->count > 0 && up >= validator_set_quorum(s) &&
	       !lacks_links(n, s);
}

bool epoch_may_name(struct node *n, uint64_t time_ms, struct hash *set_change)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *next = governance_next_validators(g);

	if (!next || next->epoch != n->voters.epoch + 1 ||
	    time_ms >= governance_next_until_ms(g))
		return false;
	if (!epoch_can_begin(n, next) || seating_awaits_signatures(n))
		return false;
	if (set_change)
		validator_set_hash(set_change, &n->genesis_hash, next);
	return true;
}

const char *epoch_waits_for(const struct node *n)
{
	static const char UP[] = "more validators to come online";
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *next =
		governance_validators(g, n->voters.epoch + 1);

	if (next && lacks_links(n, next))
		return "more validators to come online and reach each other";
	if (next && !epoch_can_begin(n, next))
		return UP;
	switch (governance_validators_wait(g)) {
	case WAIT_NONE:
		break;
	case WAIT_JOINING:
		return "an elected node to declare that it is ready";
	case WAIT_SEEN:
		return UP;
	case WAIT_CHAIN:
		return "signatures for the main chain";
	}
	return NULL;
}

bool epoch_is_stuck(const struct node *n)
{
	const struct validator_term *next = governance_term(
		ledger_governance(n->ledger), n->voters.epoch + 1);

	if (!next || epoch_can_begin(n, &next->set))
		return false;

	const uint64_t since_ms =
		n->epoch.pending_ms ? n->epoch.pending_ms : next->made_ms;

	return network_time_ms() > since_ms + STUCK_MS;
}

/* True if the validator has an offence but was not removed yet because the set
 * needed it. */
static bool is_to_go(const struct governance *g, const struct public_key *key)
{
	const struct offence *o = governance_offence(g, key);

	return o && o->out == 0;
}

static bool is_one_to_go(const struct governance *g)
{
	uint32_t count;
	const struct offence *all = governance_offences(g, &count);

	while (count > 0 && all[count - 1].out > 0)
		count--;
	return count > 0;
}

static bool lacks_proposers(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	struct validator_set s = {.epoch = n->voters.epoch + 1};
	bool waits = governance_validators_wait(g) == WAIT_SEEN;

	if (governance_validators(g, s.epoch) || (!waits && !is_one_to_go(g)))
		return false;
	for (uint32_t i = 0; i < plan->count; i++) {
		if (electorate_find(&n->voters, &plan->list[i].key) < 0 ||
		    is_to_go(g, &plan->list[i].key))
			continue;
		s.list[s.count].key = plan->list[i].key;
		s.list[s.count++].weight = plan->list[i].weight;
	}
	return epoch_can_begin(n, &s);
}

void epoch_look(struct node *n)
{
	const struct validator_term *next = governance_term(
		ledger_governance(n->ledger), n->voters.epoch + 1);

	epoch_update_neighbours(n);
	net_set_epoch(n->net, n->voters.epoch,
		      ledger_last_block(n->ledger)->time_ms);
	if (!next || n->epoch.pending_ms == 0)
		n->epoch.pending_ms = next ? next->made_ms : 0;
	if (!lacks_proposers(n))
		n->epoch.lacks_from = ledger_last_block(n->ledger)->height;
	if (!next || (n->epoch.listed_epoch == next->set.epoch &&
		      n->epoch.listed_height == next->made_height))
		return;
	/* Free the buffer space used by messages of an expired set. */
	if (n->epoch.listed_epoch == next->set.epoch)
		next_epoch_buffer_forget(&n->epoch.early);
	list_origins(n);
	batchpool_set_origins(n->batches, n->epoch.origins,
			      n->epoch.origin_count);
}

/* The state creates no further set before the first block of an epoch. */
static bool waits_for_first_block(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_plan *plan = &governance_settings(g)->validators;

	if (n->voters.epoch <= governance_running_epoch(g))
		return false;
	for (uint32_t i = 0; i < plan->count; i++) {
		int at = electorate_find(&n->voters, &plan->list[i].key);

		if (plan->list[i].weight !=
		    (at < 0 ? 0 : n->voters.voters[at].weight))
			return true;
	}
	return plan->count < n->voters.count;
}

/* A connected validator that has not proposed within LACKS_ROUNDS rounds is
 * assumed not to be signing. */
bool epoch_wants_blocks(const struct node *n)
{
	if (waits_for_first_block(n))
		return true;
	return lacks_proposers(n) &&
	       ledger_last_block(n->ledger)->height <
		       n->epoch.lacks_from + LACKS_ROUNDS * n->voters.count;
}

void epoch_on_peer_up(struct node *n)
{
	n->epoch.lacks_from = ledger_last_block(n->ledger)->height;
}

/* --- Entering an epoch --- */

/* Set the status note if this node's key is in the set but cannot sign. */
static void note_silence(struct node *n)
{
	n->note = NULL;
	if (node_is_validator(n) ||
	    electorate_find(&n->voters, secret_key_public(n->key)) < 0)
		return;
	if (strcmp(n->config->role, "observer") == 0) {
		n->note = "configured as an observer";
		return;
	}
	n->note = "not signing because keys/sign.log is missing or corrupt and "
		  "earlier votes are unknown; if no other machine uses this "
		  "key, stop the node, run \"bcai-gov key recover-sign-log\" "
		  "and restart";
	log_warn(NODE, "OBSERVER: %s", n->note);
}

static void enter(struct node *n, const struct electorate *voters)
{
	n->voters = *voters;
	n->me = find_me(n, &n->voters);
	note_silence(n);
	if (!ledger_origin_of(n->ledger, secret_key_public(n->key),
			      &n->epoch.origin))
		n->epoch.origin = EPOCH_NO_ORIGIN;
	list_origins(n);
}

/* True if the set named by this last block of an epoch is the next set in the
 * state after that block. */
static bool are_named(const struct node *n, const struct block_header *h)
{
	const struct validator_set *next = governance_validators(
		ledger_governance(n->ledger), h->epoch + 1);
	struct hash named;

	if (!next)
		return false;
	validator_set_hash(&named, &n->genesis_hash, next);
	return hash_equal(&named, &h->set_change);
}

void epoch_is_over(struct node *n, const struct block_header *h)
{
	n->epoch.due = are_named(n, h);
	if (!n->epoch.due)
		node_fail(n, ERR_ROOT_DIVERGED,
			  "the next validator set in block %llu differs from "
			  "the set in this node's state; copy db for analysis, "
			  "then " NODE_RENEW_STORE,
			  (unsigned long long)h->height);
}

/* Find the epoch of the next block. A block that names a new validator set is
 * the last of its epoch. */
static enum err find_epoch(const struct node *n, uint32_t *epoch)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct block_header header;
	enum err e;

	*epoch = last->epoch;
	if (last->height == 0)
		return ERR_OK;
	e = blockstore_header(n->store, &header, last->height);
	if (e != ERR_OK)
		return e;
	if (block_seals(&header)) {
		++*epoch;
		if (!are_named(n, &header))
			e = ERR_DATA_DAMAGED;
	}
	return e;
}

enum err epoch_open(struct node *n, struct err_text *text)
{
	struct electorate voters;
	uint32_t epoch;
	enum err e = find_epoch(n, &epoch);

	if (e == ERR_OK)
		e = ledger_electorate(n->ledger, &voters, epoch);
	if (e != ERR_OK)
		return err_set(text, ERR_DATA_DAMAGED,
			       "cannot load the validator set of consensus "
			       "epoch %u; " NODE_RENEW_STORE,
			       epoch);
	enter(n, &voters);
	return ERR_OK;
}

bool epoch_enter_next(struct node *n)
{
	struct electorate voters;
	enum err e = ledger_electorate(n->ledger, &voters, n->voters.epoch + 1);

	n->epoch.due = false;
	if (e != ERR_OK) {
		node_fail(n, ERR_DATA_DAMAGED,
			  "the validator set of consensus epoch %u is missing "
			  "from the state",
			  n->voters.epoch + 1);
		return false;
	}
	enter(n, &voters);
	return true;
}

void epoch_close(struct node *n)
{
	next_epoch_buffer_forget(&n->epoch.early);
	free(n->epoch.neighbours);
}

void epoch_init(struct node *n)
{
	n->me = CONSENSUS_OBSERVER;
}

void epoch_set_note(struct node *n, const char *note)
{
	n->note = note;
}

void epoch_deliver_buffered(struct node *n)
{
	next_epoch_buffer_give(&n->epoch.early, receive_message, n);
}
