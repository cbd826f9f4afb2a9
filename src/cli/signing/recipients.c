#include "cli/signing/recipients.h"

#include "admin/json/json.h"
#include "chain/abi.h"
#include "chain/call_result.h"
#include "cli/core/network_rules.h"
#include "cli/signing/assets.h"
#include "cli/signing/sign.h"
#include "cli/signing/stranded.h"
#include "cli/signing/verified_proposal.h"
#include "governance/elections/definition.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/* Ethereum's precompiled contracts have the addresses 0x1 to 0x11 and 0x100.
 * Other chains use the addresses in between. */
#define PRECOMPILE_LAST 0x100u

static bool is_precompile(const struct evm_address *address)
{
	unsigned number = 0;

	for (size_t i = 0; i < EVM_ADDRESS_BYTES; i++) {
		number = number << 8 | address->b[i];
		if (number > PRECOMPILE_LAST)
			return false;
	}
	return number != 0;
}

/* Addresses that are known to have no owner. They often have coins, so they
 * look used. A payment may burn funds on purpose, with --accept-loss. */
bool recipient_is_ownerless(const struct evm_address *address)
{
	static const char *const PREFIXES[] = {
		/* 0x...dEaD, and the system contracts of several chains */
		"000000000000000000000000000000000000",
		"00000000000000000000000000000000deadbeef",
		"dead0000000000000000",
		/* The predeployed contracts of the OP Stack */
		"420000000000000000000000000000000000",
		/* Placeholders, for example for the native coin */
		"eeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee",
		"ffffffffffffffffffffffffffffffffffff",
	};
	char text[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(text, address);
	for (size_t i = 0; i < sizeof(PREFIXES) / sizeof(PREFIXES[0]); i++)
		if (!strncasecmp(text + 2, PREFIXES[i], strlen(PREFIXES[i])))
			return true;
	return false;
}

/* `token` is NULL for the native coin. */
static const char *payment_problem(const struct evm_address *to,
				   const struct evm_address *token,
				   const struct chain_contracts *ours)
{
	if (evm_address_is_zero(to))
		return "the address zero";
	if (is_precompile(to))
		return "an address reserved for precompiled contracts";
	if (token && evm_address_equal(to, token))
		return "the token's own contract";
	if (token && ours && evm_address_equal(to, &ours->token))
		return "the contract of the network's token";
	if (ours && evm_address_equal(to, &ours->vault))
		return "the stake vault";
	if (ours && evm_address_equal(to, &ours->parameters))
		return "the parameters contract";
	return NULL;
}

/* ---- Finding recipients ---- */

enum payment_kind { PAYS_TRANSFER, PAYS_CALL, PAYS_VAULT, PAYS_WITHDRAWAL };

struct payment {
	enum payment_kind kind;
	uint64_t chain; /* 0: the main chain */
	struct evm_address to;
	bool has_token;
	struct evm_address token; /* zeros: the network's token */
	struct u256 amount;
	bool may_burn; /* a call that --accept-loss can allow */
};

/* The well-known functions that pay, with the positions of their arguments. */
enum { TOKEN_IS_TARGET = -1, TOKEN_IS_COIN = -2, TOKEN_IS_STAKE = -3 };
static const struct {
	const char *signature;
	int token, to;
	bool may_burn;
} PAYING[] = {
	{"sendNative(address,uint256)", TOKEN_IS_COIN, 0, false},
	{"sendToken(address,address,uint256)", 0, 1, false},
	{"sendERC721(address,address,uint256)", 0, 1, false},
	{"transfer(address,uint256)", TOKEN_IS_TARGET, 0, false},
	{"sweep(address,address,uint256)", 0, 1, true},
	{"release(address,uint64)", TOKEN_IS_STAKE, 0, true},
	{"transferFrom(address,address,uint256)", TOKEN_IS_TARGET, 1, true},
	{"safeTransferFrom(address,address,uint256)", TOKEN_IS_TARGET, 1, true},
};

/* The argument after the recipient, in base units. An NFT counts as 1. */
static struct u256 read_amount(struct reader *r, const char *signature)
{
	struct u256 amount = {{0}};

	if (strstr(signature, "uint64"))
		return loss_of_stake(word_read_u64(r)).amount;
	if (!strstr(signature, "ERC721") && !strstr(signature, "safeTransfer"))
		read_copy(r, amount.b, U256_BYTES);
	/* In transferFrom, 0 can be the id of an NFT. */
	if (u256_is_zero(&amount))
		amount.b[U256_BYTES - 1] = 1;
	return amount;
}

static bool payment_of_call(struct payment *p, const struct action_call *action)
{
	const struct chain_call outer = {.target = action->target,
					 .data = action->data};
	const struct chain_call call = call_unwrap(&outer);
	const bool is_burnt = evm_address_is_zero(&action->target);

	*p = (struct payment){.kind = PAYS_CALL,
			      .chain = action->chain,
			      .to = action->target,
			      .amount = action->value,
			      .may_burn = !is_burnt};
	if (!u256_is_zero(&action->value) && is_burnt)
		return true;
	for (size_t i = 0; i < sizeof(PAYING) / sizeof(PAYING[0]); i++) {
		struct evm_address argument[2] = {{{0}}};
		struct reader r;

		if (!abi_begin(&r, call.data, PAYING[i].signature))
			continue;
		for (int k = 0; k <= PAYING[i].to; k++)
			word_read_address(&r, &argument[k]);
		p->to = argument[PAYING[i].to];
		p->may_burn = PAYING[i].may_burn;
		p->has_token = PAYING[i].token != TOKEN_IS_COIN;
		if (PAYING[i].token == TOKEN_IS_TARGET)
			p->token = call.target;
		else if (PAYING[i].token == 0)
			p->token = argument[0];
		if (r.bad)
			return false;
		p->amount = read_amount(&r, PAYING[i].signature);
		return true;
	}
	return !u256_is_zero(&action->value) && action->data.size == 0;
}

/* Returns false if the action names no recipient. */
static bool payment_of(struct payment *p, const struct action *a)
{
	if (action_is_call(a))
		return payment_of_call(p, &a->call);
	if (a->kind == ACTION_TRANSFER) {
		*p = (struct payment){.kind = PAYS_TRANSFER,
				      .chain = a->transfer.chain,
				      .to = a->transfer.to,
				      .has_token = a->transfer.has_token,
				      .token = a->transfer.token,
				      .amount = a->transfer.amount};
		return true;
	}
	if (a->kind != ACTION_CLOSE_CHAIN)
		return false;
	*p = (struct payment){.kind = PAYS_VAULT,
			      .chain = a->close_chain.chain,
			      .to = a->close_chain.stake_to,
			      .has_token = true};
	return !evm_address_is_zero(&p->to);
}

static const char *problem_of(const struct payment *p,
			      const struct chain_contracts *ours)
{
	if (p->kind == PAYS_VAULT && ours &&
	    (evm_address_equal(&p->to, &ours->gateway) ||
	     evm_address_equal(&p->to, &ours->treasury)))
		return "a contract that is being closed";
	/* A call may replace tokens that the vault has lost. */
	if (p->kind == PAYS_CALL && ours &&
	    evm_address_equal(&p->to, &ours->vault))
		return NULL;
	return payment_problem(&p->to, p->has_token ? &p->token : NULL, ours);
}

const char *recipient_problem(const struct action *action,
			      const struct chain_contracts *ours)
{
	struct payment p;

	return payment_of(&p, action) ? problem_of(&p, ours) : NULL;
}

/* ---- Checking with the node ---- */

/* The contracts of a chain, and its Safe or zeros. If *chain is 0, it is set to
 * the main chain.
 * Returns false if the node does not report the contracts. */
static bool find_contracts(struct cli *cli, struct chain_contracts *out,
			   struct evm_address *safe, uint64_t *chain)
{
	json_t *chains = cli_signs_offline(cli)
				 ? NULL
				 : rules_lookup(cli, "chain.status", NULL);
	const json_t *row;
	bool found = false;
	size_t i;

	json_array_foreach (chains, i, row) {
		const json_t *c = json_object_get(row, "contracts");

		if (*chain ? json_get_number(row, "chain") != *chain
			   : !json_get_flag(row, "main"))
			continue;
		*chain = json_get_number(row, "chain");
		found = json_get_contracts(c, out);
		if (!evm_address_parse(safe, json_get_text(row, "safe")))
			*safe = (struct evm_address){{0}};
	}
	json_decref(chains);
	return found;
}

/* Funds at these addresses are not lost, because a proposal can move them, but
 * the sender has probably made a mistake. Returns NULL for other addresses. */
static const char *own_recipient(const struct evm_address *to,
				 const struct chain_contracts *ours,
				 const struct evm_address *safe)
{
	const bool has_safe = !evm_address_is_zero(safe);

	if (evm_address_equal(to, &ours->gateway))
		return "the gateway, where only a proposal with a call can "
		       "move the funds";
	if (evm_address_equal(to, &ours->treasury))
		return has_safe ? "the treasury contract, where tokens remain "
				  "until somebody calls forward(token) to move "
				  "them to the Safe"
				: "the network's own treasury";
	if (has_safe && evm_address_equal(to, safe))
		return "the Safe that is the network's own treasury";
	return NULL;
}

struct check {
	struct cli *cli;
	struct assets assets;
	/* The chain that was looked up last. */
	bool is_requested, is_known;
	uint64_t chain;
	struct chain_contracts ours;
	struct evm_address safe;
	bool has_failed; /* a request, which is reported once and not repeated
			  */
	/* The actions were checked as a draft, so repeat no warning. */
	bool is_quiet;
	struct losses losses;
	struct err_text text;
};

static void warn_unchecked(struct check *c, const char *missing)
{
	if (!c->has_failed && !c->is_quiet)
		cli_note(c->cli,
			 "warning: recipients are not fully checked, because "
			 "no node reports %s",
			 missing);
	c->has_failed = true;
}

static void look_up_chain(struct check *c, uint64_t chain)
{
	if (c->is_requested && chain == c->chain)
		return;
	c->is_requested = true;
	c->chain = chain;
	c->is_known = find_contracts(c->cli, &c->ours, &c->safe, &c->chain);
}

/* The native coin is exempt, because a wrapped coin accepts it as a deposit. */
static bool is_paid_to_token(struct check *c, const struct payment *p)
{
	if (!p->has_token)
		return false;
	if (assets_has_token(&c->assets, c->cli, c->chain, &p->to))
		return true;
	if (!assets_are_listed(&c->assets, c->cli, c->chain))
		warn_unchecked(c, "the treasury's tokens");
	return false;
}

static bool is_unused(struct check *c, const struct evm_address *to)
{
	json_t *account = NULL;
	bool unused;

	if (!c->has_failed)
		account = rules_lookup(c->cli, "chain.account",
				       json_pack("{soso}", "chain",
						 json_u64(c->chain), "address",
						 json_address(to)));
	if (!account)
		warn_unchecked(c, "whether an address is in use");
	unused = account && !json_get_flag(account, "has_code") &&
		 !json_get_number(account, "nonce") &&
		 strcmp(json_get_text(account, "balance_wei"), "0") == 0;
	json_decref(account);
	return unused;
}

/* Returns NULL for an ordinary recipient. */
static const char *doubt_of(struct check *c, const struct payment *p)
{
	const char *own = own_recipient(&p->to, &c->ours, &c->safe);

	/* The Safe outlives the contracts, so it can take the vault's tokens.
	 */
	if (own)
		return p->kind == PAYS_VAULT ? NULL : own;
	return is_unused(c, &p->to)
		       ? "an address without code, coins or transactions on "
			 "this chain; if it is a Safe on another chain, the "
			 "funds can be lost"
		       : NULL;
}

static enum err refuse(struct check *c, const struct payment *p,
		       const char *subject, const char *problem)
{
	if (p->kind != PAYS_WITHDRAWAL)
		return err_set(&c->text, ERR_UNUSABLE_RECIPIENT,
			       "%s to %s, where nobody could use the funds",
			       subject, problem);
	if (c->is_known && (evm_address_equal(&p->to, &c->ours.vault) ||
			    evm_address_equal(&p->to, &c->ours.token)))
		return err_set(&c->text, ERR_MALFORMED,
			       "cannot withdraw to the vault or the token "
			       "contract, because the tokens would be lost");
	return err_set(&c->text, ERR_UNUSABLE_RECIPIENT,
		       "cannot withdraw to %s, because the tokens would be "
		       "lost",
		       problem);
}

static void add_loss(struct check *c, const struct payment *p,
		     const char *subject, const char *problem)
{
	struct loss loss = {
		.kind = LOSS_TOKEN, .token = p->token, .amount = p->amount};
	char cause[ERR_TEXT_BYTES];

	if (!p->has_token)
		loss.kind = LOSS_COIN;
	else if (evm_address_is_zero(&p->token) ||
		 (c->is_known && evm_address_equal(&p->token, &c->ours.token)))
		loss.kind = LOSS_STAKE;
	snprintf(cause, sizeof(cause), "%s to %s", subject, problem);
	losses_add(&c->losses, loss, cause, "correct the recipient");
}

/* `subject` begins a sentence, as in "action 1 pays". A call is the way to make
 * an unusual payment on purpose, so most of its problems count as losses, which
 * the user can accept. */
static enum err check_payment(struct check *c, const struct payment *p,
			      const char *subject)
{
	const char *problem = problem_of(p, NULL);

	if (problem && !p->may_burn)
		return refuse(c, p, subject, problem);
	look_up_chain(c, p->chain);
	if (!c->is_known)
		warn_unchecked(c, "the network's contracts on the chain");
	else if (!problem)
		problem = problem_of(p, &c->ours);
	if (!problem && c->is_known && is_paid_to_token(c, p))
		problem = "another token's contract";
	if (problem && p->kind != PAYS_CALL)
		return refuse(c, p, subject, problem);
	if (!problem && recipient_is_ownerless(&p->to))
		problem = "a burn or system address";
	if (problem) {
		add_loss(c, p, subject, problem);
		return ERR_OK;
	}
	if (c->is_known && !c->is_quiet)
		problem = doubt_of(c, p);
	if (problem)
		cli_note(c->cli, "warning: %s to %s", subject, problem);
	return ERR_OK;
}

static enum err check_actions(struct check *c, const char *prefix,
			      const struct action_list *actions)
{
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < actions->count; i++) {
		struct payment p;
		char subject[64];

		snprintf(subject, sizeof(subject), "%saction %u pays", prefix,
			 i + 1);
		if (payment_of(&p, &actions->list[i]))
			e = check_payment(c, &p, subject);
		if (!e && actions->list[i].kind == ACTION_CLOSE_CHAIN)
			stranded_add(&c->losses, c->cli,
				     &actions->list[i].close_chain);
	}
	return e;
}

static enum err check_proposal(struct check *c,
			       const struct action_list *actions)
{
	struct election_definition d;
	enum err e = ERR_OK;

	if (!election_of_actions(&d, actions))
		return check_actions(c, "", actions);
	for (uint32_t i = 0; !e && i < d.option_count; i++) {
		struct action room[ACTIONS_MAX];
		const struct action_list own =
			election_option_actions(&d.options[i], room);
		char prefix[32];

		snprintf(prefix, sizeof(prefix), "option %u: ", i + 1);
		e = check_actions(c, prefix, &own);
	}
	return e;
}

/* If the draft cannot be read, the node refuses its publication. */
static enum err check_draft(struct check *c, uint32_t number)
{
	struct verified_proposal draft;
	enum err e = ERR_OK;

	verified_proposal_init(&draft, number);
	if (!cli_signs_offline(c->cli) &&
	    verified_proposal_lookup(&draft, c->cli))
		e = check_proposal(c, &draft.actions);
	verified_proposal_fini(&draft);
	return e;
}

static enum err check_payload(struct check *c, const struct payload *payload,
			      const struct action_list *actions)
{
	enum err e = ERR_OK;

	if (payload->kind == PAYLOAD_WITHDRAW) {
		const struct payment p = {
			.kind = PAYS_WITHDRAWAL,
			.to = payload->withdraw.to,
			.has_token = true,
			.amount =
				loss_of_stake(payload->withdraw.amount).amount};

		return check_payment(c, &p, "the withdrawal goes");
	}
	if (payload->kind == PAYLOAD_TRANSFER &&
	    !public_key_is_usable(&payload->transfer.to))
		return err_set(&c->text, ERR_UNUSABLE_RECIPIENT,
			       "the recipient is not a valid public key, so "
			       "the stake would be lost; an EVM address cannot "
			       "receive stake");
	if (payload->kind == PAYLOAD_COUNCIL_ACT)
		e = check_actions(c, "revert ", &payload->council_act.revert);
	return e ? e : check_proposal(c, actions);
}

/* Balances can change between saving a draft and putting it to the vote. */
static enum err check_drafts(struct check *c, const struct payload *payload)
{
	enum err e = ERR_OK;

	c->is_quiet = true;
	if (payload->kind == PAYLOAD_PUBLISH)
		return check_draft(c, payload->publish.proposal);
	for (uint32_t i = 0; !e && payload->kind == PAYLOAD_MEETING &&
			     i < payload->meeting.item_count;
	     i++)
		e = check_proposal(c, &payload->meeting.items[i].actions);
	return e;
}

int recipients_check(struct cli *cli, const struct payload *payload,
		     const struct action_list *actions)
{
	/* A draft loses nothing until it is published. */
	const bool can_lose =
		cli_takes(cli, "accept-loss") &&
		!(payload->kind == PAYLOAD_SUBMIT && payload->submit.draft);
	struct check c = {.cli = cli};
	enum err e = check_payload(&c, payload, actions);

	if (!e && can_lose)
		e = check_drafts(&c, payload);
	assets_fini(&c.assets);
	if (e)
		return cli_fail_code(cli, e, c.text.text);
	return can_lose ? losses_refuse(cli, &c.losses) : CLI_EXIT_OK;
}
