/* Automatic declarations (SPEC governance 16.6). An elected node declares that
 * it is ready until it joins the validator set, if its links permit that
 * (seating.h). A validator declares which protocol version its release
 * supports. A node with the setting `owner` declares that key. */
#include "node/state.h"

#include "node/epoch/candidate.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "governance/members/members.h"
#include "net/address.h"
#include "node/driver/clocks.h"
#include "node/epoch/owner.h"
#include "node/mempool/own_txs.h"
#include "node/sync/sync.h"
#include "node/trustee/trustee.h"

#include <stdio.h>
#include <string.h>

/* Repeat well before a declaration expires. */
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

/* This node's last declaration, or NULL. */
static const struct candidate *own_candidate(const struct node *n)
{
	return governance_candidate(ledger_governance(n->ledger),
				    secret_key_public(n->key));
}

/* True if this node is elected but not yet in the current or next set. */
static bool is_wanted(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *key = secret_key_public(n->key);

	return epoch_may_end(n) &&
	       validator_plan_weight(&governance_settings(g)->validators, key) >
		       0 &&
	       !has_seat(g, key);
}

/* True if this validator supports a different protocol version than the ledger
 * has on record. */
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

/* The next set may wait for a new declaration before its rotations are created
 * (SPEC main-chain 9), however recent the last declaration is. */
static bool has_reason_to_declare(struct node *n, bool wanted)
{
	return governance_next_awaits(ledger_governance(n->ledger),
				      secret_key_public(n->key)) ||
	       ((wanted || has_other_program(n)) && !said_lately(n));
}

/* ---- Validator addresses ---- */

static void tell_address(struct node *n, const struct public_key *key)
{
	const struct candidate *x =
		governance_candidate(ledger_governance(n->ledger), key);

	if (x)
		net_set_declared(n->net, key, x->host, x->port);
}

/* Addresses normally spread by gossip. Declared addresses are the fallback for
 * a node whose known peers are all gone. */
static void tell_addresses(struct node *n)
{
	for (uint32_t i = 0; i < n->voters.count; i++)
		tell_address(n, &n->voters.voters[i].key);
	for (size_t i = 0; i < n->epoch.neighbour_count; i++)
		tell_address(n, n->epoch.neighbours + i);
}

/* ---- This node ---- */

/* Choose the address to declare: the configured address, else the previously
 * declared address (possibly set manually), else the address that peers
 * report. */
static void put_address(const struct node *n, struct payload_declare *d,
			char host[ADDRESS_HOST_BYTES])
{
	const struct candidate *x = own_candidate(n);
	char own[NET_ADDRESS_BYTES];
	uint16_t port = 0;

	host[0] = '\0';
	if (!net_is_hidden(n->net) && !n->config->advertise[0] && x &&
	    x->host[0]) {
		snprintf(host, ADDRESS_HOST_BYTES, "%s", x->host);
		port = x->port;
	} else if (net_own_address(n->net, own) &&
		   address_split(host, &port, own) != ERR_OK) {
		host[0] = '\0';
	}
	d->host = (struct bytes){(const uint8_t *)host, strlen(host)};
	d->port = host[0] ? port : 0;
}

/* Naming an owner is no reason to publish an address permanently. */
static void keep_address(const struct node *n, struct payload_declare *d)
{
	const struct candidate *x = own_candidate(n);
	const char *host = x ? x->host : "";

	d->host = (struct bytes){(const uint8_t *)host, strlen(host)};
	d->port = x ? x->port : 0;
}

static bool is_retired(const struct node *n)
{
	const struct candidate *x = own_candidate(n);

	return x && x->successor > 0;
}

/* Set the status note while this node is elected but unable to validate, or if
 * its owner has permanently replaced its key. */
static void note_hindrance(struct node *n, bool wanted)
{
	static const char RETIRED[] =
		"this node's key was permanently replaced by another validator "
		"key; give the node a new key, or stop it, once \"bcai-gov "
		"validator can-stop\" succeeds";
	static const char OBSERVER[] =
		"elected as a validator but configured as an observer; remove "
		"\"role\" from config.yaml and restart the node";
	static const char NO_LOG[] =
		"elected as a validator, but keys/sign.log is missing or "
		"corrupt; if no other machine uses this key, stop the node, "
		"run \"bcai-gov key recover-sign-log\" and restart";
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

static const char *advice_after_leaving(const struct node *n)
{
	if (trustee_has_duty(n))
		return "keep it running until the hidden votes end of which it "
		       "is a trustee";
	return txpool_count(n->txpool) > 0
		       ? "keep it running until its mempool is empty, because "
			 "it may have the only copy of those transactions"
		       : "it can be stopped";
}

void candidate_turned(const struct node *n, bool observed)
{
	if (observed && node_is_validator(n))
		log_info(NODE, "this node has joined the validator set");
	if (!observed && !node_is_validator(n))
		log_info(NODE,
			 "this node has left the validator set and continues "
			 "as an observer; %s",
			 advice_after_leaving(n));
}

/* A declaration must refer to a checkpoint, and a network makes none before its
 * first transaction. Any account may set the name that it has already. */
static void cause_first_checkpoint(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct payload p = {.kind = PAYLOAD_SET_NAME};
	uint32_t account = 0;

	if (!governance_find_account(g, &account, secret_key_public(n->key)))
		return;

	const char *name = governance_name(g, account);

	p.set_name.name = (struct bytes){(const uint8_t *)name, strlen(name)};
	own_txs_say(n->own_txs, &p);
}

static void log_owner_conflict(struct node *n)
{
	char text[ERR_TEXT_BYTES];

	if (owner_explain_conflict(n, text) &&
	    lasting_is_due(&n->owner_log, clock_mono_ms()))
		log_warn(NODE, "%s", text);
}

void candidate_look(struct node *n)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	char host[ADDRESS_HOST_BYTES];
	const bool wanted = is_wanted(n);
	const bool is_linked = seating_may_declare(n);
	const bool is_due = is_linked && has_reason_to_declare(n, wanted);
	/* An elected node gets its seat by any declaration, so its owner must
	 * wait for the links too. */
	const bool is_elected = wanted || has_seat(ledger_governance(n->ledger),
						   secret_key_public(n->key));
	const bool names_owner = (is_linked || !is_elected) &&
				 owner_to_declare(n, &p.declare.owner);

	tell_addresses(n);
	note_hindrance(n, wanted);
	log_owner_conflict(n);
	if (!n->signlog || is_retired(n) || !(is_due || names_owner) ||
	    !sync_is_current(n))
		return;
	if (!governance_last_checkpoint(ledger_governance(n->ledger),
					&p.declare.height,
					&p.declare.checkpoint)) {
		if (names_owner)
			cause_first_checkpoint(n);
		return;
	}
	p.declare.protocol = protocol_version_supported();
	if (is_due)
		put_address(n, &p.declare, host);
	else
		keep_address(n, &p.declare);
	/* The declaration in the ledger is out of date: replace it. */
	if (own_txs_say(n->own_txs, &p))
		own_txs_take_back(n->own_txs, &p);
}
