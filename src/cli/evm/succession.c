#include "cli/evm/succession.h"

#include "admin/json/genesis_json.h"
#include "admin/json/json.h"
#include "base/arena.h"
#include "chain/values.h"
#include "cli/core/render.h"
#include "cli/evm/gateway.h"
#include "cli/evm/log_search.h"
#include "governance/records/inheritance.h"
#include "governance/token_text.h"

#include <stdlib.h>

#define DEPOSITED "Deposited(uint64,bytes32,address,uint64)"
#define RELEASED  "Released(address,uint64)"

struct genesis_summary {
	uint64_t time_ms;
	uint64_t stake; /* of the accounts and the treasury, in micro-tokens */
};

static bool read_genesis(struct genesis_summary *out,
			 const struct succession *s)
{
	struct genesis *g = mem_alloc(sizeof(*g));
	struct err_text unused;
	struct hash hash = {{0}};

	genesis_init(g);
	if (!genesis_json_read(g, s->genesis, &unused))
		genesis_hash(&hash, g);
	*out = (struct genesis_summary){.time_ms = g->lineage.count > 0
							   ? g->lineage.time_ms
							   : g->time_ms};
	out->stake = inheritance_treasury(
		(struct bytes){g->records, g->records_size});
	for (uint32_t i = 0; i < g->account_count; i++)
		out->stake += g->accounts[i].stake;
	genesis_fini(g);
	free(g);
	return hash_equal(&hash, &s->network);
}

uint64_t succession_genesis_stake(const struct hash *network, const char *file)
{
	const struct succession s = {.network = *network, .genesis = file};
	struct genesis_summary genesis;

	return read_genesis(&genesis, &s) ? genesis.stake : 0;
}

/* The successor credits later deposits itself. */
static bool is_earlier_deposit(const struct chain_log *log,
			       const struct succession *s)
{
	return chain_log_is(log, DEPOSITED) &&
	       abi_word_number(&log->topic[1]) < s->first_sequence;
}

/* A deposit without an account only backs existing stake. */
static bool moves_stake(const struct chain_log *log, const struct succession *s)
{
	return chain_log_is(log, RELEASED) ||
	       (is_earlier_deposit(log, s) && !hash_is_zero(&log->topic[2]));
}

/* The search ends at a deposit, because its sequence number reveals omitted
 * logs. Nothing precedes deposit 0. */
static bool ends_search(const struct chain_log *log, const void *succession)
{
	return is_earlier_deposit(log, succession) &&
	       (moves_stake(log, succession) || hash_is_zero(&log->topic[1]));
}

/* The block of the last deposit or release, or 0. Returns false if the RPC
 * endpoint does not return the vault's logs. */
static bool last_movement(uint64_t *block, struct chain_client *client,
			  const struct succession *s)
{
	const struct log_query query = {
		.contract = s->vault,
		.event = {DEPOSITED, RELEASED},
		.is_last = ends_search,
		.context = s,
	};
	uint64_t sequence = s->first_sequence;
	struct log_list logs;
	bool complete = log_search(&logs, client, &query);

	*block = 0;
	for (size_t i = 0; i < logs.count; i++) {
		const struct chain_log *log = &logs.log[i];

		if (is_earlier_deposit(log, s))
			complete &=
				abi_word_number(&log->topic[1]) == --sequence;
		if (*block == 0 && moves_stake(log, s))
			*block = log->block;
	}
	log_list_fini(&logs);
	return complete;
}

static bool block_time(uint64_t *time_s, struct chain_client *client,
		       uint64_t block)
{
	struct err_text unused;
	json_t *header = NULL;
	const bool known =
		!chain_client_ask(client, &header, "eth_getBlockByNumber",
				  json_pack("[ob]", json_quantity(block), 0),
				  &unused) &&
		json_read_quantity(time_s,
				   json_object_get(header, "timestamp"));

	json_decref(header);
	return known;
}

static void check_movement(json_t *warnings, struct chain_client *client,
			   const struct succession *s, uint64_t genesis_ms)
{
	uint64_t block, time_s = 0;

	if (!last_movement(&block, client, s) ||
	    (block != 0 && !block_time(&time_s, client, block)))
		json_push(warnings,
			  json_string("the endpoint does not return all of the "
				      "vault's logs, so stake may have moved "
				      "since the successor's genesis"));
	else if (time_s > genesis_ms / 1000)
		json_push(warnings,
			  json_sprintf("stake was deposited or withdrawn at "
				       "%s, after the time of the successor's "
				       "genesis or of its backup; unless the "
				       "genesis reflects "
				       "that, the stake is lost or paid twice",
				       show_time(time_s * 1000)));
}

void succession_check(json_t *warnings, struct chain_client *client,
		      const struct succession *s)
{
	char stake[TOKEN_TEXT_BYTES], total[TOKEN_TEXT_BYTES];
	struct genesis_summary genesis;

	if (s->first_sequence == 0)
		return;
	if (!read_genesis(&genesis, s)) {
		json_push(warnings,
			  json_string("the successor's stake was not compared "
				      "with the vault; give its genesis file"));
		return;
	}
	if (genesis.stake != s->total)
		json_push(warnings,
			  json_sprintf("the successor's genesis has a stake of "
				       "%s, but the vault has %s",
				       token_text(stake, genesis.stake),
				       token_text(total, s->total)));
	check_movement(warnings, client, s, genesis.time_ms);
}

enum err succession_check_planned(json_t *result, struct chain_client *client,
				  const struct evm_address *vault,
				  const struct hash *network, const char *word,
				  struct err_text *text)
{
	struct succession s = {
		.vault = *vault, .network = *network, .genesis = word};
	struct hash total, sequence;
	json_t *warnings;
	bool takes_none;
	enum err e = gateway_vault_is_closed(&takes_none, client, vault, text);

	if (!e)
		e = chain_client_word(client, &total, vault, "total()", text);
	if (!e)
		e = chain_client_word(client, &sequence, vault,
				      "nextSequence()", text);
	if (e || takes_none)
		return e;
	s.total = abi_word_number(&total);
	s.first_sequence = abi_word_number(&sequence);
	warnings = json_pack(
		"[s]", "deposits and withdrawals of stake must stop when the "
		       "successor's genesis is written: a later withdrawal is "
		       "paid by both networks, and a later deposit is lost. "
		       "The vault rejects deposits at most during the notice "
		       "period, and never rejects withdrawals");
	succession_check(warnings, client, &s);
	json_put(result, "warnings", warnings);
	return ERR_OK;
}
