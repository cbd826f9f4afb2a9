#include "cli/evm/group_check.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "chain/abi.h"
#include "chain/values.h"
#include "chain/views.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* About the gas of a vote that freezes the gateway. */
#define VOTE_GAS 150000u
/* The code of an account with an EIP-7702 delegation, whose key still works. */
#define DELEGATION_PREFIX "0xef0100"

enum { READ_CODE, READ_BALANCE, READ_NONCE };
enum { READ_THRESHOLD, READ_OWNERS, READ_SUPPLY };
/* The result of getOwners() starts with these EVM words. */
enum { WORD_OFFSET, WORD_COUNT, WORD_FIRST };
enum { GUARDS, RECOVERY, GROUPS };

struct group {
	const struct chain_group *members;
	const char *role; /* of one member */
	const char *name;
	struct chain_group owners[CHAIN_GROUP_MAX]; /* of each Safe */
	uint32_t ready;
};

struct check {
	json_t *warnings;
	struct chain_client *client;
	unsigned __int128 fee_wei; /* of one vote */
	struct group group[GROUPS];
	struct err_text text;
};

static void warn_of_member(struct check *c, const struct group *g, uint32_t i,
			   const char *problem)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(shown, &g->members->member[i]);
	json_push(c->warnings,
		  json_sprintf("%s %s %s", g->role, shown, problem));
}

/* ---- Members ---- */

static bool covers(const struct u256 *balance, unsigned __int128 wei)
{
	struct u256 fee = {{0}};

	for (size_t i = U256_BYTES; wei; wei >>= 8)
		fee.b[--i] = (uint8_t)wei;
	return !u256_is_zero(balance) &&
	       memcmp(balance->b, fee.b, U256_BYTES) >= 0;
}

/* Returns the number of owners, of which `out` takes as many as fit. */
static uint64_t read_owners(struct chain_group *out, const json_t *result)
{
	struct hash words[WORD_FIRST + CHAIN_GROUP_MAX];
	uint64_t count, taken;

	if (!view_words(words, WORD_FIRST, result))
		return 0;
	count = abi_word_number(&words[WORD_COUNT]);
	taken = count < CHAIN_GROUP_MAX ? count : CHAIN_GROUP_MAX;
	if (!view_words(words, WORD_FIRST + taken, result))
		return 0;
	for (; out->count < taken; out->count++)
		out->member[out->count] =
			abi_word_address(&words[WORD_FIRST + out->count]);
	return count;
}

static enum err check_contract(struct check *c, struct group *g, uint32_t i)
{
	const struct evm_address *at = &g->members->member[i];
	uint64_t threshold = 0, owners = 0;
	struct hash supply;
	json_t *results;
	const enum err e = chain_client_read_each(
		c->client, &results,
		json_pack("[ooo]", view_request(at, "getThreshold()", NULL),
			  view_request(at, "getOwners()", NULL),
			  view_request(at, "totalSupply()", NULL)),
		&c->text);

	if (e)
		return e;
	if (view_number(&threshold, json_array_get(results, READ_THRESHOLD)))
		owners = read_owners(&g->owners[i],
				     json_array_get(results, READ_OWNERS));
	if (threshold && owners >= threshold)
		g->ready++;
	else if (view_words(&supply, 1, json_array_get(results, READ_SUPPLY)))
		warn_of_member(c, g, i,
			       "is a token's contract, which cannot act");
	else
		warn_of_member(c, g, i,
			       "is a contract but no Safe; make sure that it "
			       "can call the gateway");
	if (owners > g->owners[i].count)
		warn_of_member(c, g, i,
			       "has too many owners to compare all of them "
			       "with the other group");
	json_decref(results);
	return ERR_OK;
}

static json_t *account_request(const char *method, const struct evm_address *at)
{
	return json_pack("[s[os]]", method, json_data(at->b, EVM_ADDRESS_BYTES),
			 "latest");
}

static enum err check_member(struct check *c, struct group *g, uint32_t i)
{
	const struct evm_address *at = &g->members->member[i];
	struct u256 balance;
	uint64_t nonce;
	const char *code;
	json_t *results;
	enum err e = chain_client_read_each(
		c->client, &results,
		json_pack("[ooo]", account_request("eth_getCode", at),
			  account_request("eth_getBalance", at),
			  account_request("eth_getTransactionCount", at)),
		&c->text);

	if (e)
		return e;
	code = json_string_value(json_array_get(results, READ_CODE));
	if (!code ||
	    !json_read_u256(&balance, json_array_get(results, READ_BALANCE)) ||
	    !json_read_quantity(&nonce, json_array_get(results, READ_NONCE)))
		e = err_set(&c->text, ERR_CHAIN_ANSWER,
			    "the endpoint did not return an account's state");
	else if (strlen(code) > strlen("0x") &&
		 strncmp(code, DELEGATION_PREFIX, strlen(DELEGATION_PREFIX)) !=
			 0)
		e = check_contract(c, g, i);
	else if (covers(&balance, c->fee_wei))
		g->ready++;
	else if (nonce == 0 && u256_is_zero(&balance))
		warn_of_member(c, g, i,
			       "has no code, coins or transactions on this "
			       "chain; a key needs coins for gas, and a Safe "
			       "must be deployed here");
	else
		warn_of_member(c, g, i, "has too few coins for gas");
	json_decref(results);
	return e;
}

static enum err check_group(struct check *c, struct group *g)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < g->members->count; i++)
		e = check_member(c, g, i);
	if (!e && g->ready < g->members->needed)
		json_push(c->warnings,
			  json_sprintf("%s could not act now: the threshold is "
				       "%u, and %u of %u members are known to "
				       "be able to send a transaction",
				       g->name, g->members->needed, g->ready,
				       g->members->count));
	return e;
}

/* ---- Shared keys ---- */

static bool owns_a_member(const struct group *g, const struct evm_address *key)
{
	for (uint32_t i = 0; i < g->members->count; i++)
		if (terms_group_has(&g->owners[i], key))
			return true;
	return false;
}

static void warn_of_shared_key(struct check *c, const struct evm_address *key)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(shown, key);
	json_push(c->warnings,
		  json_sprintf("%s belongs to both the guards and the recovery "
			       "set, as the owner of a Safe; together the "
			       "groups can take all funds, so choose different "
			       "people",
			       shown));
}

/* terms_check_disjoint() reports an address that is directly in both groups. */
static void check_overlap(struct check *c)
{
	const struct group *guards = &c->group[GUARDS];
	const struct group *recovery = &c->group[RECOVERY];

	for (uint32_t i = 0; i < guards->members->count; i++) {
		const struct chain_group *owners = &guards->owners[i];

		if (owns_a_member(recovery, &guards->members->member[i]))
			warn_of_shared_key(c, &guards->members->member[i]);
		for (uint32_t k = 0; k < owners->count; k++)
			if (terms_group_has(recovery->members,
					    &owners->member[k]) ||
			    owns_a_member(recovery, &owners->member[k]))
				warn_of_shared_key(c, &owners->member[k]);
	}
}

static void check_owners(struct check *c, struct cli *cli, unsigned group,
			 const struct members *signers)
{
	const struct group *g = &c->group[group];

	for (uint32_t i = 0; i < g->members->count; i++) {
		struct chain_terms t = {.retry_s = 0};

		*(group == GUARDS ? &t.guards : &t.recovery) = g->owners[i];
		if (g->owners[i].count &&
		    terms_check_node_keys(cli, &t, signers->list,
					  signers->count, &c->text))
			json_push(c->warnings,
				  json_sprintf("as the owner of a Safe, %s",
					       c->text.text));
	}
}

struct group_readiness group_check(json_t *warnings, struct cli *cli,
				   struct chain_client *client,
				   const struct chain_terms *t,
				   const struct members *signers)
{
	struct group_readiness r = {.known = false};
	struct check *c;
	enum err e;

	if (!t->guards.count && !t->recovery.count)
		return r;
	c = mem_alloc(sizeof(*c));
	c->warnings = warnings;
	c->client = client;
	c->group[GUARDS] = (struct group){
		.members = &t->guards, .role = "guard", .name = "the guards"};
	c->group[RECOVERY] = (struct group){.members = &t->recovery,
					    .role = "recovery set member",
					    .name = "the recovery set"};
	e = chain_client_reckon(client, &c->fee_wei, VOTE_GAS,
				(struct bytes){NULL, 0}, &c->text);
	for (unsigned i = 0; !e && i < GROUPS; i++)
		e = check_group(c, &c->group[i]);
	if (e)
		json_push(warnings,
			  json_sprintf("the guards and the recovery set were "
				       "not checked: %s",
				       c->text.text));
	check_overlap(c);
	for (unsigned i = 0; signers && i < GROUPS; i++)
		check_owners(c, cli, i, signers);
	r = (struct group_readiness){!e, c->group[GUARDS].ready,
				     c->group[RECOVERY].ready};
	free(c);
	return r;
}

void group_check_note(struct cli *cli, struct chain_client *c,
		      const struct chain_terms *t,
		      const struct members *signers)
{
	json_t *warnings = json_array(), *warning;
	size_t i;

	group_check(warnings, cli, c, t, signers);
	json_array_foreach (warnings, i, warning)
		cli_note(cli, "warning: %s", json_string_value(warning));
	json_decref(warnings);
}

/* ---- Output ---- */

bool group_readiness_suffices(const struct group_readiness *r,
			      const struct chain_terms *t)
{
	return r->known && r->guards >= t->guards.needed &&
	       r->recovery >= t->recovery.needed;
}

void group_readiness_put(json_t *result, const struct group_readiness *r)
{
	if (!r->known)
		return;
	json_put(result, "guards_ready", json_count(r->guards));
	json_put(result, "recovery_ready", json_count(r->recovery));
}

void group_readiness_show(const json_t *result)
{
	if (json_object_get(result, "guards_ready"))
		printf("ready       %" PRIu64 " of the guards and %" PRIu64
		       " of the recovery set could act now\n",
		       json_get_number(result, "guards_ready"),
		       json_get_number(result, "recovery_ready"));
}
