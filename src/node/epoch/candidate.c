/* A node that the network wants as a validator says that it is there, until it
 * has its seat, and a validator which version its program has: SPEC governance
 * 16.6. */
#include "node/state.h"

#include "node/epoch/candidate.h"
#include "base/log.h"
#include "base/protocol.h"
#include "net/address.h"
#include "node/driver/clocks.h"
#include "node/mempool/own_txs.h"
#include "node/sync/sync.h"

#include <stdio.h>
#include <string.h>

/* Well within the time that a declaration holds. */
#define AGAIN_MS (CANDIDATE_FRESH_MS / 3)

static bool has_seat(const struct governance *g, const struct public_key *key)
{
	uint32_t epoch = governance_running_epoch(g);
	const struct validator_set *sets[] = {
		governance_validators(g, epoch),
		governance_validators(g, epoch + 1),
	};

	for (size_t i = 0; i < 2; i++)
		if (sets[i] &&
		    validator_set_find(sets[i], key) < sets[i]->count)
			return true;
	return false;
}

/* What this node declared last; NULL: nothing. */
static const struct candidate *own_candidate(const struct node *n)
{
	return governance_candidate(ledger_governance(n->ledger),
				    secret_key_public(n->key));
}

/* Was its key voted in, without a seat so far? */
static bool is_wanted(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *key = secret_key_public(n->key);

	return epoch_may_end(n) &&
	       validator_plan_weight(&governance_settings(g)->validators, key) >
		       0 &&
	       !has_seat(g, key);
}

/* A validator's, that the others do not know of. */
static bool has_other_program(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *key = secret_key_public(n->key);

	return epoch_may_end(n) && has_seat(g, key) &&
	       governance_spoken(g, key) != protocol_version_supported();
}

static bool said_lately(struct node *n)
{
	const struct candidate *x = own_candidate(n);

	return x && clocks_now_ms(n) < x->declared_ms + AGAIN_MS;
}

/* ---- Where validators are ---- */

static void tell_address(struct node *n, const struct public_key *key)
{
	const struct candidate *x =
		governance_candidate(ledger_governance(n->ledger), key);

	if (x)
		net_set_declared(n->net, key, x->host, x->port);
}

/* Peers tell each other; who knows none that is still there finds them by what
 * they declared. */
static void tell_addresses(struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++)
		tell_address(n, &n->voters.voters[i].key);
	for (size_t i = 0; i < n->epoch.neighbour_count; i++)
		tell_address(n, n->epoch.neighbours + i);
}

/* ---- This one ---- */

/* What its configuration says; else what was declared before, perhaps by hand;
 * else where peers see it. */
static void put_address(const struct node *n, struct payload_declare *d,
			char host[ADDRESS_HOST_BYTES])
{
	const struct candidate *x = own_candidate(n);
	char own[NET_ADDRESS_BYTES];
	uint16_t port = 0;

	host[0] = '\0';
	if (!n->config->advertise[0] && x && x->host[0]) {
		snprintf(host, ADDRESS_HOST_BYTES, "%s", x->host);
		port = x->port;
	} else if (net_own_address(n->net, own) &&
		   address_split(host, &port, own) != ERR_OK) {
		host[0] = '\0';
	}
	d->host = (struct bytes){(const uint8_t *)host, strlen(host)};
	d->port = host[0] ? port : 0;
}

static bool is_retired(const struct node *n)
{
	const struct candidate *x = own_candidate(n);

	return x && x->successor > 0;
}

/* Voted in, and not able to: its status says why, as long as that is so. And
 * that it never can be, when its owner gave its place another key. */
static void note_hindrance(struct node *n, bool wanted)
{
	static const char RETIRED[] =
		"another key took this one's place, for good: give this node a "
		"new one, or stop it";
	static const char OBSERVER[] =
		"voted in as a validator, and configured as an observer: take "
		"\"role\" out of config.yaml and start it again";
	static const char NO_LOG[] =
		"voted in as a validator, and keys/sign.log is missing, or "
		"damaged: when no other machine uses the key, stop the node, "
		"\"bcai-gov key recall\", start it";
	const char *why = node_is_validator(n)			     ? NULL
			  : is_retired(n)			     ? RETIRED
			  : !wanted || n->signlog		     ? NULL
			  : strcmp(n->config->role, "observer") == 0 ? OBSERVER
								     : NO_LOG;

	if (why == n->note ||
	    (!why && n->note != OBSERVER && n->note != NO_LOG))
		return;
	epoch_set_note(n, why);
	if (why)
		log_warn(NODE, "OBSERVER: %s", why);
}

void candidate_turned(const struct node *n, bool observed)
{
	if (observed && node_is_validator(n))
		log_info(NODE, "this node is a validator from now on");
	if (!observed && !node_is_validator(n))
		log_info(NODE, "this node validates no more and goes on as an "
			       "observer; it may be stopped");
}

void candidate_look(struct node *n)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	char host[ADDRESS_HOST_BYTES];
	bool wanted = is_wanted(n);

	tell_addresses(n);
	note_hindrance(n, wanted);
	if (!n->signlog || (!wanted && !has_other_program(n)) ||
	    !sync_is_current(n) || said_lately(n) ||
	    !governance_last_checkpoint(ledger_governance(n->ledger),
					&p.declare.height,
					&p.declare.checkpoint))
		return;
	p.declare.protocol = protocol_version_supported();
	put_address(n, &p.declare, host);
	/* What was said before is too old by now. */
	if (own_txs_say(n->own_txs, &p))
		own_txs_take_back(n->own_txs, &p);
}
