/* The state of the bridge and of each configured chain, and the scheduling of
 * polls.
 *
 * Every poll derives the pending work from the replicated state and the chain's
 * responses, so none of this state has to survive a crash. */
#ifndef BCAI_BRIDGE_MAINCHAIN_H
#define BCAI_BRIDGE_MAINCHAIN_H

#include "base/error.h"
#include "base/files.h"
#include "base/lasting.h"
#include "bridge/checks/anchor_watch.h"
#include "bridge/checks/binding.h"
#include "bridge/checks/contract_check.h"
#include "bridge/reading/counters.h"
#include "bridge/preview/forecast.h"
#include "bridge/checks/foreign.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/host.h"
#include "bridge/reading/log_range.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/stops/module_check.h"
#include "bridge/power/routes.h"
#include "bridge/checks/safe_watch.h"
#include "bridge/reading/shared_reads.h"
#include "bridge/relay/spending.h"
#include "bridge/checks/theft.h"
#include "bridge/reading/token_units.h"
#include "bridge/vault/vault_check.h"
#include "chain/endpoint_watch.h"
#include "chain/follower.h"
#include "chain/rpc.h"
#include "chain/sender.h"
#include "config/config.h"
#include "config/config_chain.h"
#include "ledger/ledger.h"

struct bridge_chain {
	struct mainchain *main;
	char name[32]; /* "chain 1" */
	const struct config_chain *config;
	struct evm_key *payer; /* owned; NULL: this node sends nothing */
	struct chain_rpc *rpc;
	struct endpoint_watch *endpoints; /* NULL before the first poll */
	bool endpoint_warned;
	struct anchor_watch *anchors; /* NULL except on the open main chain */
	struct chain_sender *sender; /* these two once contract_check is good */
	struct chain_follower *follower; /* and the chain is open */
	struct err_text unsent; /* why there is no sender; empty: no problem */
	struct contract_check contract_check;
	struct chain_binding binding;
	struct gateway_head head;
	struct theft_watch theft;
	struct lost_deposits lost_deposits;
	struct log_range range;
	struct counter_reading reading;
	struct bygone bygone;
	struct foreign foreign;
	struct forecast forecast;
	struct vault_check vault;
	struct safe_watch safe_watch; /* outlives the contracts' closing */
	struct spending spending;
	struct module_check module_check;
	struct token_unit token_units[TOKEN_UNITS_KEPT];
	struct chain_task *tasks;
	struct chain_task *observed; /* see waiting.h */
	struct sighting *sightings;
	struct arrival *arrivals;
	struct shared_reads inquiries[SHARED_READ_KINDS];
	unsigned simulations; /* under way */
	uint64_t handed;      /* all events up to this final block are known */
	uint64_t aim, aim_ms; /* a block that was final then, and not handed */
	uint64_t mark; /* blocks below hold nothing that is not settled */
	uint64_t mark_ms;
	uint64_t whole; /* no event is missing up to this block; 0: not known */
	bool missing;	/* events after it are missing */
	uint64_t again_ms; /* when they may be read again */
	struct {
		uint64_t block, index;
	} read_back;	   /* effects are checked up to this log */
	uint64_t upgraded; /* the last block that may have replaced version 1 */
	uint64_t digests_from; /* a block with a later version; 0: none known */
	uint64_t certified_cancel; /* 1 + nonce of the last such event */
	uint64_t stop_vote;	   /* the same for a guard's Stopping event */
	/* The gateway in the last block whose counters were compared. */
	struct {
		uint64_t block, epoch, time_s;
		uint64_t delayed; /* 1 + a nonce to report as delayed, or 0 */
	} finalised;
	bool undone;	     /* the gateway has settled less than the state */
	bool lost;	     /* chain batches that were final are not there */
	uint64_t lost_nonce; /* the first of them */
	uint64_t trouble_ms; /* since when; 0: all is well */
	enum client_trouble { TROUBLE_NONE, TROUBLE_MONEY, TROUBLE_CHAIN } told;
	struct lasting lasting; /* limits repeated warnings */
};

struct mainchain {
	struct bridge_host host;
	struct evm_key *key;	 /* signs certificates; NULL: an observer */
	struct chain_keys *keys; /* retired keys; NULL without `key` */
	struct bridge_chain clients[CONFIG_CHAINS_MAX];
	unsigned count;
	struct power_work *power; /* NULL on a network without a token */
	struct power_routes routes;
	uint64_t look_ms; /* the time of the next poll */
};

/* Request a poll immediately, or no later than `mono_ms`. */
void mainchain_look(struct mainchain *m);
void mainchain_look_at(struct mainchain *m, uint64_t mono_ms);
const struct governance *client_governance(const struct bridge_chain *c);
/* NULL if the ledger has no record of the chain. */
const struct chain_state *client_state(const struct bridge_chain *c);
bool client_is_open(const struct bridge_chain *c);
bool client_is_main(const struct bridge_chain *c);
/* The version of the protocol that is in force. */
uint32_t mainchain_protocol(const struct mainchain *m);
/* Raise an alert. `proposal` is 0 if it concerns no proposal. */
void client_alert(const struct bridge_chain *c, const char *kind,
		  uint32_t proposal);
/* The validator index of `key`; UINT32_MAX if it is no validator. */
uint32_t validator_seat(const struct governance *g,
			const struct public_key *key);
/* This node's validator index; UINT32_MAX for an observer. */
uint32_t mainchain_seat(const struct mainchain *m);
/* Submit a payload that the state lacks. It can be submitted again after its
 * inclusion, because a validator set change discards signatures and reports. */
void mainchain_say(struct mainchain *m, const struct payload *p);
/* A file of this chain in the data directory: "chain-ID.NAME". */
void client_path(char out[FILE_PATH_BYTES], const struct bridge_chain *c,
		 const char *name);

#endif
