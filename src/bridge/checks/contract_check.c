/* Before this validator vouches for a chain, it sees for itself: contracts
 * where the configuration has them, bound to each other, and a gateway that
 * counts on the validators of this network. */
#include "bridge/checks/contract_check.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/protocol.h"
#include "bridge/checks/binding.h"
#include "bridge/signing/chain_keys.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"
#include "bridge/checks/theft.h"
#include "chain/abi.h"
#include "chain/values.h"
#include "governance/proposals/actions.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define ASK_AGAIN_MS 5000u
#define IDLE_TURNS   40u /* times stagger_ms, while nothing changes */
#define OUTAGE_TURNS 4u	 /* the same, while no endpoint responds */

static bool same_contracts(const struct chain_contracts *a,
			   const struct chain_contracts *b)
{
	return memcmp(a, b, sizeof(*a)) == 0;
}

/* --- What this validator says of it --- */

static bool is_linked(const struct mainchain *m)
{
	const struct evm_address *linked = chain_keys_linked(m);

	return linked && evm_address_equal(linked, evm_key_address(m->key));
}

bool mainchain_is_late(const struct mainchain *m)
{
	const struct governance *g = ledger_governance(m->host.ledger);
	uint32_t seat = mainchain_seat(m);

	return seat != UINT32_MAX && governance_members_fixed(g, NULL) &&
	       (!chain_keys_linked(m) ||
		(is_linked(m) && !chain_keys_can_sign(m)));
}

/* Does it sign, or is it to? Its address comes with the next members, from the
 * version on that has such. */
static bool may_link(const struct mainchain *m)
{
	const struct governance *g = ledger_governance(m->host.ledger);
	const struct validator_plan *plan = &governance_settings(g)->validators;
	const struct public_key *own = &m->host.node_key;
	bool turns = mainchain_protocol(m) >= PROTOCOL_VALIDATOR_CHANGES;

	if (!m->key || is_linked(m) || chain_keys_is_replaced(m) ||
	    chain_keys_awaits_backup(m))
		return false;
	for (uint32_t i = 0; turns && i < plan->count; i++)
		if (public_key_equal(&plan->list[i].key, own))
			return true;
	return mainchain_seat(m) != UINT32_MAX && !mainchain_is_late(m);
}

static void say_link(struct mainchain *m)
{
	struct payload p = {.kind = PAYLOAD_LINK};
	char words[CHAIN_LINK_TEXT_BYTES];
	struct hash digest;
	size_t size = chain_link_text(words, &m->host.genesis_hash,
				      &m->host.node_key);

	p.link.address = *evm_key_address(m->key);
	evm_personal_digest(&digest, words, size);
	if (chain_keys_sign_with(&p.link.signature, m, m->key, &digest))
		m->host.submit(m->host.context, &p);
}

/* A validator's address is fixed once contracts count on it, and has one
 * account. */
static enum err check_key(const struct mainchain *m, struct err_text *text)
{
	const struct payload link = {.kind = PAYLOAD_LINK};
	enum err e = m->key && !is_linked(m)
			     ? m->host.rejection(m->host.context, &link)
			     : ERR_OK;
	const struct evm_address *linked = chain_keys_linked(m);
	char ours[EVM_ADDRESS_TEXT_BYTES], theirs[EVM_ADDRESS_TEXT_BYTES];

	if (mainchain_is_late(m) ||
	    (e == ERR_WRONG_STATE && linked && chain_keys_find(m, linked)) ||
	    (e != ERR_ADDRESS_TAKEN && (e != ERR_WRONG_STATE || !linked)))
		return ERR_OK;
	evm_address_format(ours, evm_key_address(m->key));
	if (e == ERR_ADDRESS_TAKEN)
		return err_set(text, e,
			       "the \"chain\" key has address %s; check "
			       "whether another node uses the same key",
			       ours);
	evm_address_format(theirs, linked);
	return err_set(text, ERR_NOT_LINKED,
		       "the \"chain\" key has address %s, but this validator "
		       "is linked to %s",
		       ours, theirs);
}

static void say_word(struct bridge_chain *c, uint32_t seat)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	const struct payload_chain_word *said =
		governance_chain_attestation(g, c->config->chain_id, seat);
	struct payload p = {.kind = PAYLOAD_CHAIN_WORD};

	/* The first that opens is the main chain: the first configured. */
	if (c != &c->main->clients[0] && !governance_main_chain(g))
		return;
	if ((state && state->open) ||
	    (said && same_contracts(&said->contracts, &c->config->contracts) &&
	     said->salted == c->binding.salted &&
	     said->first_sequence == c->binding.first_sequence &&
	     said->first_total == c->binding.first_total))
		return;
	p.chain_word.chain = c->config->chain_id;
	p.chain_word.contracts = c->config->contracts;
	p.chain_word.salted = c->binding.salted;
	p.chain_word.first_sequence = c->binding.first_sequence;
	p.chain_word.first_total = c->binding.first_total;
	mainchain_say(c->main, &p);
}

static void report_treasury(struct bridge_chain *c, uint32_t seat)
{
	const struct chain_state *state = client_state(c);

	if (!client_is_open(c) || state->treasury_calls ||
	    !c->contract_check.treasury_calls ||
	    !same_contracts(&state->contracts, &c->config->contracts) ||
	    governance_chain_reported(client_governance(c), state->id,
				      SEEN_TREASURY, state->epoch, seat))
		return;

	const struct payload report = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = state->id,
				 .kind = SEEN_TREASURY,
				 .number = state->epoch,
				 .address = c->contract_check.safe},
	};

	reports_say(c, &report);
}

/* --- What the contracts say --- */

/* What is asked, in this order; the first five are code. */
enum {
	ASK_CODE = 0,
	ASK_MEMBERS = 5,
	ASK_EPOCH,
	ASK_TREASURY,
	ASK_VAULT,
	ASK_PARAMETERS,
	ASK_TOKEN,
	ASK_BINDING, /* reverts before gateway version 3 */
	/* Then, as far as they apply: the payer's code, the treasury's Safe
	 * or whether the gateway is its module, and the gateway's next nonce
	 * and last anchor. */
	ASK_OPTIONAL,
};

static const char *const NAMES[] = {"gateway", "treasury", "vault",
				    "parameters", "token"};

static const struct evm_address *contract(const struct chain_contracts *c,
					  unsigned i)
{
	const struct evm_address *const list[] = {&c->gateway, &c->treasury,
						  &c->vault, &c->parameters,
						  &c->token};

	return list[i];
}

static json_t *code_question(const struct evm_address *address)
{
	return json_pack("[s,[o,s]]", "eth_getCode",
			 json_data(address->b, EVM_ADDRESS_BYTES), "latest");
}

static bool has_safe(const struct bridge_chain *c)
{
	return !evm_address_is_zero(&c->contract_check.safe);
}

static json_t *questions(const struct bridge_chain *client)
{
	const struct chain_contracts *c = &client->config->contracts;
	json_t *list = json_array();

	for (unsigned i = 0; i < ASK_MEMBERS; i++)
		json_array_append_new(list, code_question(contract(c, i)));
	json_array_append_new(list,
			      view_request(&c->gateway, "membersHash()", NULL));
	json_array_append_new(list, view_request(&c->gateway, "epoch()", NULL));
	json_array_append_new(list,
			      view_request(&c->gateway, "treasury()", NULL));
	json_array_append_new(list, view_request(&c->gateway, "vault()", NULL));
	json_array_append_new(list,
			      view_request(&c->gateway, "parameters()", NULL));
	json_array_append_new(list, view_request(&c->vault, "token()", NULL));
	json_array_append_new(list,
			      view_request(&c->gateway, "binding()", NULL));
	if (client->payer)
		json_array_append_new(
			list, code_question(evm_key_address(client->payer)));
	if (!client->contract_check.safe_known)
		json_array_append_new(
			list, view_request(&c->treasury, "safe()", NULL));
	if (has_safe(client))
		json_array_append_new(
			list, view_request_about(&client->contract_check.safe,
						 "isModuleEnabled(address)",
						 &c->gateway, NULL));
	if (!client_is_open(client)) {
		json_array_append_new(
			list, view_request(&c->gateway, "nextNonce()", NULL));
		json_array_append_new(
			list, view_request(&c->gateway, "lastAnchor()", NULL));
	}
	return list;
}

/* Return the first error in the response. From ASK_BINDING on, a revert only
 * shows that an older contract lacks the function. */
static enum err first_error(const json_t *answers, struct err_text *text)
{
	for (size_t i = 0; i < json_array_size(answers); i++) {
		struct err_text why;
		enum err e =
			chain_result_error(json_array_get(answers, i), &why);

		if (e != ERR_OK &&
		    (i < ASK_BINDING || e != ERR_CHAIN_REVERTED)) {
			*text = why;
			return e;
		}
	}
	return ERR_OK;
}

/* The treasury and the vault are no proxies, so their code contains the
 * selector of each function and error. */
static bool has_selector(const json_t *contract_code, const char *signature)
{
	uint8_t push[1 + ABI_SELECTOR_BYTES] = {0x63}; /* PUSH4 */
	struct bytes code;
	bool found;

	if (!json_read_bytes(&code, contract_code))
		return false;
	abi_selector(push + 1, signature);
	found = memmem(code.data, code.size, push, sizeof(push)) != NULL;
	free((void *)code.data);
	return found;
}

/* Read the payer's code, and the treasury's Safe or its module. Returns the
 * position of the next result. */
static size_t read_optional(struct bridge_chain *c, const json_t *answers)
{
	struct contract_check *check = &c->contract_check;
	uint8_t word[EVM_WORD_BYTES];
	size_t at = ASK_OPTIONAL;

	if (c->payer) {
		const json_t *code = json_array_get(answers, at++);

		check->payer_has_code = json_string_length(code) > strlen("0x");
	}
	if (has_safe(c)) {
		uint64_t enabled;

		if (view_number(&enabled, json_array_get(answers, at)))
			check->gateway_is_module = enabled != 0;
		return at + 1;
	}
	if (check->safe_known)
		return at;

	const bool makes_calls = has_selector(
		json_array_get(answers, ASK_CODE + 1), TREASURY_PERFORM);

	/* Only an older treasury lacks safe(). Otherwise it is requested again.
	 */
	check->safe_known = !makes_calls;
	if (json_read_data(word, sizeof(word), json_array_get(answers, at))) {
		memcpy(check->safe.b, word + sizeof(word) - EVM_ADDRESS_BYTES,
		       EVM_ADDRESS_BYTES);
		check->safe_known = true;
		check->treasury_calls = makes_calls;
	}
	return at + 1;
}

static enum err check_binding(struct bridge_chain *c, const json_t *answers,
			      struct err_text *text)
{
	if (!view_binding(&c->binding, json_array_get(answers, ASK_BINDING)))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "gateway: invalid binding in the response");
	return binding_check(c, text);
}

static enum err check_unused(const struct bridge_chain *c,
			     const json_t *answers, size_t at,
			     struct err_text *text)
{
	uint64_t next_nonce, last_anchor;

	if (!view_number(&next_nonce, json_array_get(answers, at)) ||
	    !view_number(&last_anchor, json_array_get(answers, at + 1)))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "gateway: invalid counters in the response");
	return binding_check_unused(c, c->contract_check.epoch, next_nonce,
				    last_anchor, text);
}

static enum err check_code(const struct chain_contracts *c,
			   const json_t *answers, struct err_text *text)
{
	char address[EVM_ADDRESS_TEXT_BYTES];

	for (unsigned i = 0; i < ASK_MEMBERS; i++) {
		const char *code = json_string_value(
			json_array_get(answers, ASK_CODE + i));

		if (code && strlen(code) > 2)
			continue;
		evm_address_format(address, contract(c, i));
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "%s: there is no contract at %s", NAMES[i],
			       address);
	}
	return ERR_OK;
}

static enum err check_bound(const struct chain_contracts *c,
			    const json_t *answers, struct err_text *text)
{
	for (unsigned i = 1; i < ASK_MEMBERS; i++) {
		const json_t *word =
			json_array_get(answers, ASK_TREASURY + i - 1);
		uint8_t bytes[EVM_WORD_BYTES];
		struct evm_address found;
		struct reader r;

		if (!json_read_data(bytes, sizeof(bytes), word))
			return err_set(
				text, ERR_CHAIN_CONTRACTS,
				"gateway: invalid %s address in the response",
				NAMES[i]);
		reader_init(&r, bytes, sizeof(bytes));
		word_read_address(&r, &found);
		if (r.bad || !evm_address_equal(&found, contract(c, i)))
			return err_set(text, ERR_CHAIN_CONTRACTS,
				       "%s: the configured address does not "
				       "match the contracts on the chain",
				       NAMES[i]);
	}
	return ERR_OK;
}

/* One is enough to go and ask. */
static enum err say_unlinked(const struct bridge_chain *c,
			     struct err_text *text)
{
	const struct governance *g = client_governance(c);
	char key[NODE_LABEL_BYTES] = "";
	uint32_t account, count = 0;
	uint64_t weight;

	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		const struct public_key *k = governance_seat_key(g, i, &weight);

		if (governance_find_account(g, &account, k) &&
		    governance_address(g, account))
			continue;
		if (count++ == 0)
			c->main->host.label(c->main->host.context, key, k);
	}
	return err_set(text, ERR_NOT_READY,
		       "%" PRIu32 " of the validators have not linked an EVM "
		       "address yet, including %s",
		       count, key);
}

static enum err compare_signers(const struct bridge_chain *c,
				struct err_text *text)
{
	const struct contract_check *check = &c->contract_check;

	if (signers_are_ours(c, check->epoch, &check->signers))
		return ERR_OK;
	return err_set(text, ERR_CHAIN_CONTRACTS,
		       "gateway: its signers of epoch %" PRIu64
		       " differ from this network's validator set",
		       check->epoch);
}

static enum err check_members(struct bridge_chain *c, const json_t *answers,
			      struct err_text *text)
{
	struct hash signers;
	uint64_t epoch;

	if (!governance_members_fixed(client_governance(c), NULL))
		return say_unlinked(c, text);
	if (!view_number(&epoch, json_array_get(answers, ASK_EPOCH)) ||
	    !json_read_data(signers.b, HASH_BYTES,
			    json_array_get(answers, ASK_MEMBERS)))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "gateway: invalid signers in the response");
	c->contract_check.epoch = epoch;
	c->contract_check.signers = signers;
	/* An open chain stays in use whoever its signers are, because guards
	 * and members must learn what happens at the gateway after a theft. */
	if (client_is_open(c)) {
		theft_note_signers(c, epoch, &signers);
		return ERR_OK;
	}
	return compare_signers(c, text);
}

/* --- Contact --- */

/* Without it this node signs and reports all the same. */
static void open_sender(struct bridge_chain *c)
{
	char journal[FILE_PATH_BYTES], name[EVM_ADDRESS_TEXT_BYTES + 8];
	char address[EVM_ADDRESS_TEXT_BYTES];
	struct err_text text;
	enum err e;
	const struct chain_sender_config config = {
		.chain = c->config->chain_id,
		.payer = c->payer,
		.journal = journal,
		.fee_cap_gwei = c->config->fee_cap_gwei,
		.resend_ms = (uint32_t)c->config->resend_ms,
		.on_receipt = spending_on_receipt,
		.context = &c->spending,
	};

	if (c->sender || !c->payer)
		return;
	/* Each payer has its own. */
	evm_address_format(address, evm_key_address(c->payer));
	snprintf(name, sizeof(name), "%.10s.journal", address);
	client_path(journal, c, name);
	e = chain_sender_open(&c->sender, c->main->host.loop, c->rpc, &config,
			      &text);
	c->unsent.text[0] = '\0';
	if (e != ERR_OK)
		err_set(&c->unsent, e, "relaying is disabled: %s", text.text);
}

static void look_later(struct bridge_chain *c, enum err problem)
{
	const bool soon = problem != ERR_OK;
	uint64_t most_ms =
		(problem == ERR_CHAIN_UNREACHABLE ? OUTAGE_TURNS : IDLE_TURNS) *
		c->config->stagger_ms;

	c->contract_check.again_ms =
		clock_mono_ms() +
		client_interval_ms(c, c->contract_check.changed_ms,
				   soon || most_ms < ASK_AGAIN_MS ? ASK_AGAIN_MS
								  : most_ms,
				   most_ms);
}

static void note(struct bridge_chain *c, enum err e,
		 const struct err_text *text)
{
	struct contract_check *contract_check = &c->contract_check;
	bool same = strcmp(contract_check->problem.text, text->text) == 0;

	if (e == ERR_OK && !contract_check->good)
		log_info(CHAIN, "chain %" PRIu64 ": contracts verified",
			 c->config->chain_id);
	else if (e == ERR_NOT_READY && !same)
		log_info(CHAIN, "chain %" PRIu64 ": %s", c->config->chain_id,
			 text->text);
	else if (e != ERR_OK && !same)
		log_error(CHAIN, "chain %" PRIu64 " is not used: %s: %s",
			  c->config->chain_id, error_info(e)->sentence,
			  text->text);
	contract_check->good = e == ERR_OK;
	contract_check->problem = e ? *text : (struct err_text){""};
	if (!same)
		contract_check->changed_ms = clock_mono_ms();
	contract_check->is_mismatch = e == ERR_CHAIN_CONTRACTS;
	look_later(c, e);
	/* Unknown signers are read again soon, to confirm them. */
	if (e == ERR_OK && client_is_open(c) && !c->theft.signers.foreign &&
	    !signers_are_ours(c, c->theft.signers.epoch,
			      &c->theft.signers.hash))
		contract_check->again_ms = clock_mono_ms() + ASK_AGAIN_MS;
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *said)
{
	struct bridge_chain *c = context;
	struct err_text text = {""};
	const bool had_safe = has_safe(c);
	size_t counters_at = 0;

	(void)data;
	c->contract_check.asking = false;
	if (e == ERR_SHUTTING_DOWN)
		return;
	/* The request does not fit a chain that has opened or closed since. */
	if (c->contract_check.asked_open != client_is_open(c)) {
		mainchain_look(c->main);
		return;
	}
	if (e == ERR_OK)
		e = first_error(answers, &text);
	else
		text = *said;
	/* A moment's trouble takes nothing back of what was seen. */
	if (e != ERR_OK && e != ERR_CHAIN_WRONG_ID && c->contract_check.good) {
		look_later(c, ERR_OK);
		return;
	}
	if (e == ERR_OK)
		e = check_code(&c->config->contracts, answers, &text);
	if (e == ERR_OK)
		e = check_bound(&c->config->contracts, answers, &text);
	if (e == ERR_OK) {
		c->contract_check.vault_closed =
			has_selector(json_array_get(answers, ASK_CODE + 2),
				     "NoStakeOnThisChain()");
		counters_at = read_optional(c, answers);
		e = check_binding(c, answers, &text);
	}
	if (e == ERR_OK)
		e = check_key(c->main, &text);
	if (e == ERR_OK)
		e = check_members(c, answers, &text);
	if (e == ERR_OK && !client_is_open(c))
		e = check_unused(c, answers, counters_at, &text);
	if (e == ERR_OK)
		open_sender(c);
	note(c, e, &text);
	/* The module can be requested only once the Safe is known. */
	if (!had_safe && has_safe(c))
		c->contract_check.again_ms = 0;
	mainchain_look(c->main);
}

static bool fits_state(struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);
	struct err_text text = {""};

	if (!state || !state->open || anchor_watch_is_only_use(c) ||
	    same_contracts(&state->contracts, &c->config->contracts))
		return true;
	note(c,
	     err_set(&text, ERR_CHAIN_CONTRACTS,
		     "the configured contracts differ from those that the "
		     "network uses; remove the entry from main_chain, and run "
		     "\"chain adopt\" with the network's gateway"),
	     &text);
	return false;
}

/* What was missing may be there as soon as another one has linked. */
static void note_links(struct bridge_chain *c)
{
	struct chain_member members[LIMIT_VALIDATORS];
	uint32_t count =
		governance_chain_members(client_governance(c), members);

	if (count != c->contract_check.members)
		c->contract_check.again_ms = 0;
	c->contract_check.members = count;
}

/* A gateway gets no rotations until its chain is open, so a change of the
 * validator set invalidates an earlier verification. */
static void recheck_signers(struct bridge_chain *c)
{
	struct err_text text;

	if (c->contract_check.good && !client_is_open(c) &&
	    compare_signers(c, &text) != ERR_OK)
		note(c, ERR_CHAIN_CONTRACTS, &text);
}

void contract_check_look(struct bridge_chain *c)
{
	struct mainchain *m = c->main;
	uint32_t seat = mainchain_seat(m);

	recheck_signers(c);
	note_links(c);
	/* A node that was behind may have rejected the gateway as used, and the
	 * chain may have opened with other contracts than the configured ones.
	 */
	if (client_is_open(c) && !c->contract_check.was_open && fits_state(c) &&
	    !c->contract_check.good)
		c->contract_check.again_ms = 0;
	c->contract_check.was_open = client_is_open(c);
	if (may_link(m))
		say_link(m);
	if (!c->contract_check.asking &&
	    clock_mono_ms() >= c->contract_check.again_ms && fits_state(c) &&
	    config_chain_has_contracts(c->config)) {
		c->contract_check.asking = true;
		c->contract_check.asked_open = client_is_open(c);
		chain_rpc_doubt(c->rpc);
		chain_rpc_each(c->rpc, questions(c), on_answers, c);
	}
	if (c->contract_check.good && seat != UINT32_MAX) {
		say_word(c, seat);
		report_treasury(c, seat);
	}
}
