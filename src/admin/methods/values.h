/* What the answers about governance share. */
#ifndef BCAI_ADMIN_VALUES_H
#define BCAI_ADMIN_VALUES_H

#include "admin/json/json.h"
#include "admin/server/server.h"
#include "governance/bridge/mainchain.h"
#include "governance/members/members.h"
#include "governance/proposals/execute.h"
#include "governance/elections/enact.h"

static inline const struct ledger *call_ledger(const struct rpc_call *call)
{
	return call->server->backend->ledger(call->server->ctx);
}

const struct governance *call_governance(const struct rpc_call *call);

static inline json_t *json_word(const char *text)
{
	return json_string(text ? text : "unknown");
}

/* A time that is not set yet is null. */
static inline json_t *json_time(uint64_t ms)
{
	return ms ? json_u64(ms) : json_null();
}

/* What counts from 1; 0 is null. */
static inline json_t *json_ordinal(uint32_t number)
{
	return number ? json_count(number) : json_null();
}

/* The number of eligible voters. A token's supply has no voters to count. */
static inline json_t *json_eligible(const struct power_sum *total)
{
	return total->voters == 0 && total->power.tokens > 0
		       ? json_null()
		       : json_count(total->voters);
}

/* --- member_names.c ---
 * Beside the key `account` stands `name`, beside another key X stands X_name,
 * and beside a list of keys X_names. NO_ACCOUNT gives nulls. */
json_t *name_value(const struct governance *g, uint32_t account);
void put_account(json_t *o, const char *field, const struct governance *g,
		 uint32_t account);
void put_accounts(json_t *o, const char *field, const struct governance *g,
		  const uint32_t *accounts, uint32_t count);
/* For a key or a list of keys that `o` may have already. */
void put_name(json_t *o, const char *field, const struct governance *g);
/* The same for the key, or list of keys, of a node, whose name may also come
 * from the genesis. */
void put_node_name(json_t *o, const char *field, const struct rpc_call *call);
/* Call put_node_name() for each object of a list, which may be NULL. */
void put_node_names(const json_t *rows, const char *field,
		    const struct rpc_call *call);
json_t *named_actions_value(const struct governance *g,
			    const struct action_list *actions);

/* --- member_methods.c, register_methods.c --- */
/* The key of the invitation that made the account, or null. */
json_t *invitation_key_value(const struct governance *g, uint32_t account);
/* Add `link_act` and `link_expires_ms`, if they apply. */
void put_member_link(json_t *o, const struct member_profile *p);
json_t *register_act_value(const struct governance *g,
			   const struct register_act *a);
/* The parts of that which the act's record alone settles. Its accounts stand
 * between them, and the order is that of the columns in CSV. */
void put_act_status(json_t *o, const struct register_act *a);
void put_act_terms(json_t *o, const struct register_act *a);
void put_act_timing(json_t *o, const struct register_act *a);
void put_act_outcome(json_t *o, const struct register_act *a);

/* --- titles.c --- */
/* Add "title", or the placeholder of a hidden text. */
void put_title(struct rpc_call *call, json_t *o, const struct proposal *p);
/* Add the texts even if they are hidden. */
void put_stored_title(struct rpc_call *call, json_t *o,
		      const struct proposal *p, bool with_description);

/* --- governance_methods.c --- */
/* The parameter `proposal`. ERR_UNKNOWN_PROPOSAL. */
enum err call_proposal(struct rpc_call *call,
		       const struct proposal **out) MUST_USE;
/* Add "reason", the explanation of the proposal's final state. */
void put_proposal_reason(struct rpc_call *call, json_t *o,
			 const struct proposal *p);
/* A row of proposal.list. */
json_t *proposal_value(struct rpc_call *call, const struct proposal *p);
json_t *tally_value(const struct governance *g, const struct proposal *p);
/* The same from the proposal's record alone. */
json_t *tally_value_of(const struct proposal *p, const struct power_sum *total);
/* Add "delegated", the part of a voter's delegated power that counts, unless it
 * is 0. */
void put_delegated(json_t *o, const struct proposal *p,
		   const struct power *delegated);
/* Add "extended_ms" and "halted_ms" if the record shows such an extension. */
void put_extension(json_t *o, const struct proposal *p);

/* --- list_methods.c --- */
/* Return ERR_UNKNOWN_ACCOUNT or ERR_UNKNOWN_PROPOSAL, and name the subject in
 * the error text. */
enum err call_unknown_account(struct rpc_call *call,
			      const struct public_key *key);
enum err call_unknown_proposal(struct rpc_call *call, uint64_t number);
/* The account a parameter names; *given says whether there is one. */
enum err call_account(struct rpc_call *call, const char *name,
		      uint32_t *account, bool *given) MUST_USE;
/* The parameter `cursor` of a list of proposals, and the way back. */
enum err call_place(struct rpc_call *call, struct index_place *place) MUST_USE;
json_t *place_value(const struct index_place *place);
/* Whether the account could still cast its first ballot. */
bool vote_waits_for(const struct governance *g, uint32_t number,
		    uint32_t account);
/* For another row: a page has one at least, and ends when it takes long. */
bool page_has_room(const struct rpc_call *call, const json_t *list,
		   uint32_t limit);

/* --- account_methods.c --- */
json_t *lot_list_value(const struct stake_lot *lots, uint32_t count);
json_t *lots_value(const struct governance *g, uint32_t account);
json_t *participation_value(const struct governance *g,
			    const struct governance_account *a);

/* --- council_methods.c --- */
/* Who vetoed the proposal, and why, and which act it ratifies. */
void put_council(struct rpc_call *call, json_t *o, const struct proposal *p);

/* --- action_methods.c --- */
struct preview {
	uint8_t *layout; /* Owned. */
	struct action room[ACTIONS_MAX];
	struct action_list actions;
	struct execution x;
	/* The same actions, except that the winners replace a counted election.
	 */
	struct enactment enacted;
	enum err failure; /* of that replacement */
};
/* The actions that a call with the parameters of proposal.preview means;
 * p->layout is the caller's, also after an error. */
enum err take_preview(struct rpc_call *call, struct preview *p) MUST_USE;
/* Set `repeats` if the actions repeat a payment or call, of their own or of
 * another proposal (repeated_payments.c). */
void put_repeats(struct rpc_call *call, json_t *o, const struct preview *p);
/* The layout of a proposal's actions; the caller frees its data. */
enum err stored_actions(struct rpc_call *call, uint32_t proposal,
			struct admin_bytes *out) MUST_USE;

/* --- validator_methods.c --- */
/* The address that a key's account has linked, or null. */
json_t *linked_value(const struct governance *g, const struct public_key *key);
/* What these actions would make of the validators, or null. */
json_t *outlook_value(struct rpc_call *call, const struct action_list *actions);
/* Add "concentration" if valid actions give one validator a third of the
 * weight.
 */
void put_concentration(struct rpc_call *call, json_t *o,
		       const struct action_list *actions);
/* What a proposal with these actions makes, or made, of them, or null. */
json_t *upshot_value(struct rpc_call *call, const struct proposal *p,
		     const struct action_list *actions);

/* --- chain_methods.c --- */
/* "0x…", as EVM chains write bytes. */
json_t *data_value(const void *data, size_t size);
/* {weight, needed, validators}: of those whom the chain's gateway counts on in
 * that epoch of its. */
json_t *signed_value(const struct governance *g, uint64_t chain, uint64_t epoch,
		     const struct chain_signatures *s, bool emergency);
/* Why the chain refused the batch, in words as far as they are known. */
void refusal_words(struct rpc_call *call, char out[ERR_TEXT_BYTES],
		   const struct chain_batch *b);
/* block, tx, relayer and fee_wei; nulls before it stands there. */
void put_settled(json_t *o, const struct chain_settled *s);

/* --- delegation_methods.c --- */
/* Those that the account made. */
json_t *delegations_value(const struct rpc_call *call, uint32_t account);
/* How many lead to it, and the stake of those who made them. */
json_t *received_value(const struct rpc_call *call, uint32_t account);

/* Add "minutes" if the proposal has any. */
void put_minutes(json_t *result, const struct governance *g,
		 const struct proposal *p);
/* Add "ended_roles" if a delegate or guardian is no longer a member. */
void put_ended_roles(const struct rpc_call *call, json_t *o, uint32_t account);
/* Add "castable" and "castable_min". Returns the delegated stake before the
 * cap, which has only direct delegations if those fields are null. */
uint64_t put_castable(const struct rpc_call *call, json_t *o, uint32_t account);

#endif
