#include "governance/proposals/actions.h"

#include "base/assert.h"
#include "base/protocol.h"
#include "governance/hidden/named_trustees.h"
#include "governance/members/form.h"
#include "governance/prose.h"
#include "governance/elections/definition.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char *const kind_names[] = {
	[ACTION_TEXT] = "text",
	[ACTION_PARAMETER] = "parameter",
	[ACTION_REPUTATION] = "reputation",
	[ACTION_VALIDATORS] = "validators",
	[ACTION_COUNCIL] = "council",
	[ACTION_UPGRADE] = "upgrade",
	[ACTION_TRANSFER] = "transfer",
	[ACTION_CALL] = "call",
	[ACTION_OVERRIDE] = "override",
	[ACTION_REGISTRARS] = "registrars",
	[ACTION_APPEAL] = "appeal",
	[ACTION_RECONCILE] = "reconcile",
	[ACTION_CLOSE_CHAIN] = "close-chain",
	[ACTION_ELECTION] = "election",
	[ACTION_OFFICE] = "office",
	[ACTION_TRUSTEES] = "trustees",
};

static const char *const contribution_names[] = {
	[CONTRIBUTION_CODE_COMMIT] = "code_commit",
	[CONTRIBUTION_BUG_REPORT] = "bug_report",
	[CONTRIBUTION_SECURITY_AUDIT] = "security_audit",
	[CONTRIBUTION_DOCUMENTATION] = "documentation",
	[CONTRIBUTION_COMMUNITY_SUPPORT] = "community_support",
	[CONTRIBUTION_RESEARCH] = "research",
	[CONTRIBUTION_GOVERNANCE_PROPOSAL] = "governance_proposal",
};

const char *action_kind_name(uint32_t kind)
{
	return kind <= ACTION_KINDS ? kind_names[kind] : NULL;
}

uint32_t action_kind_from_name(const char *name)
{
	for (uint32_t i = 1; i <= ACTION_KINDS; i++)
		if (strcmp(kind_names[i], name) == 0)
			return i;
	return 0;
}

const char *contribution_name(uint32_t contribution)
{
	return contribution <= CONTRIBUTIONS ? contribution_names[contribution]
					     : NULL;
}

uint32_t contribution_from_name(const char *name)
{
	for (uint32_t i = 1; i <= CONTRIBUTIONS; i++)
		if (strcmp(contribution_names[i], name) == 0)
			return i;
	return 0;
}

/* ---- Which type may contain what ---- */

#define OF(type) (1u << (TYPE_##type))
#define DECISIONS                                                              \
	(OF(STANDARD) | OF(TECHNICAL) | OF(CONSTITUTIONAL) | OF(TREASURY) |    \
	 OF(PARAMETER) | OF(CROSSCHAIN))

/* These apply to votes of every type, including constitutional votes. */
static bool is_rule_of_all_votes(size_t index)
{
	return index == PARAM_HALT_MIN_MS || index == PARAM_VOTE_FIXED_END ||
	       index == PARAM_VOTE_IGNORE_UNOPPOSED ||
	       index == PARAM_ELECTION_WORK ||
	       index == PARAM_COUNCIL_VETO_SUCCESSORS ||
	       index == PARAM_ELECTION_MIN_SUPPORT ||
	       (index >= PARAM_POWER_SUPPLY &&
		index <= PARAM_HOLDER_PER_EPOCH) ||
	       (index >= PARAM_OFFICE_PRIVACY && index <= PARAM_TRUSTEE_WORK);
}

/* The rules of constitutional proposals are changed by those alone: a lower
 * bar must not lower the higher one. */
static unsigned parameter_types(const struct action_parameter *p,
				uint32_t protocol)
{
	struct governance_param_info info;
	size_t index = governance_param_known(p->key, protocol);

	if (index == PARAM_COUNT)
		return OF(PARAMETER);
	governance_param_info(&info, index);
	if (info.type == TYPE_CONSTITUTIONAL || is_rule_of_all_votes(index) ||
	    governance_param_binds_registrars(index))
		return OF(CONSTITUTIONAL);
	if (info.type)
		return OF(CONSTITUTIONAL) | OF(PARAMETER);
	return info.class == PARAM_EMERGENCY ? OF(PARAMETER) | OF(EMERGENCY)
					     : OF(PARAMETER);
}

bool action_call_moves_assets(const struct action_call *call)
{
	/* Precomputed, because a short `publish` can check 512 calls. */
	static const uint32_t selectors[] = {
		0xa9059cbb, /* transfer(address,uint256) */
		0x23b872dd, /* transferFrom(address,address,uint256) */
		0x095ea7b3, /* approve(address,uint256) */
		0x39509351, /* increaseAllowance(address,uint256) */
		0x42842e0e, /* safeTransferFrom(address,address,uint256) */
		/* safeTransferFrom(address,address,uint256,bytes) */
		0xb88d4fde,
		/* safeTransferFrom(address,address,uint256,uint256,bytes) */
		0xf242432a,
		/* safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)
		 */
		0x2eb2c2d6, 0xa22cb465, /* setApprovalForAll(address,bool) */
		0xd73dd623,		/* increaseApproval(address,uint256) */
		0x42966c68,		/* burn(uint256) */
		0x9bd9bbc6,		/* send(address,uint256,bytes) */
		0x959b8c3f,		/* authorizeOperator(address) */
		0x1296ee62,		/* transferAndCall(address,uint256) */
		0x4000aea0, /* transferAndCall(address,uint256,bytes) */
		0x3177029f, /* approveAndCall(address,uint256) */
		0xcae9ca51, /* approveAndCall(address,uint256,bytes) */
		0xb460af94, /* withdraw(uint256,address,address) */
		0xba087652, /* redeem(uint256,address,address) */
		0x87517c45, /* approve(address,address,uint160,uint48) */
	};
	struct reader r;

	reader_init(&r, call->data.data, call->data.size);

	const uint32_t selector = read_u32(&r);

	for (size_t i = 0; !r.bad && i < sizeof(selectors) / sizeof(*selectors);
	     i++)
		if (selector == selectors[i])
			return true;
	return false;
}

/* Calls in constitutional ones came with the rule that some are for those
 * alone. */
static unsigned call_types(const struct action_call *c, uint32_t protocol)
{
	unsigned types = OF(TREASURY) | OF(CROSSCHAIN);

	if (u256_is_zero(&c->value) &&
	    !(protocol >= PROTOCOL_ASSET_CALLS && action_call_moves_assets(c)))
		types |= OF(TECHNICAL) | OF(EMERGENCY);
	if (protocol >= PROTOCOL_OWN_CONTRACTS)
		types |= OF(CONSTITUTIONAL);
	return types;
}

static unsigned types_of(const struct action *a, uint32_t protocol)
{
	switch (a->kind) {
	case ACTION_TEXT:
	case ACTION_REPUTATION:
	case ACTION_ELECTION:
		return DECISIONS;
	case ACTION_PARAMETER:
		return parameter_types(&a->parameter, protocol);
	case ACTION_VALIDATORS:
	case ACTION_COUNCIL:
	case ACTION_REGISTRARS:
	case ACTION_RECONCILE:
	case ACTION_OFFICE:
	case ACTION_CLOSE_CHAIN:
	case ACTION_TRUSTEES:
	case ACTION_OVERRIDE:
		return OF(CONSTITUTIONAL);
	case ACTION_APPEAL:
		return OF(STANDARD);
	case ACTION_UPGRADE:
		return OF(TECHNICAL);
	case ACTION_TRANSFER:
		return OF(TREASURY) | OF(CROSSCHAIN);
	case ACTION_CALL:
		return call_types(&a->call, protocol);
	}
	return 0;
}

bool action_is_allowed(enum proposal_type type, const struct action *action,
		       uint32_t protocol)
{
	return (types_of(action, protocol) & 1u << type) != 0;
}

void action_allowed_types(char out[ACTION_TYPES_BYTES],
			  const struct action *action, uint32_t protocol)
{
	unsigned types = types_of(action, protocol);
	size_t size = 0;

	out[0] = '\0';
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		if (!(types & 1u << t))
			continue;
		types &= ~(1u << t);
		size += (size_t)snprintf(
			out + size, ACTION_TYPES_BYTES - size, "%s%s",
			size == 0 ? "" : (types ? ", " : " or "),
			proposal_type_name(t));
		assert(size < ACTION_TYPES_BYTES);
	}
}

/* ---- Form ---- */

static bool is_key(struct bytes key)
{
	if (key.size == 0 || key.size >= PARAM_NAME_BYTES)
		return false;
	for (size_t i = 0; i < key.size; i++)
		if (!strchr("abcdefghijklmnopqrstuvwxyz0123456789._",
			    key.data[i]) ||
		    key.data[i] == '\0')
			return false;
	return true;
}

static enum err check_text(const struct action_text *a, struct err_text *text)
{
	if (a->text.size > LIMIT_ACTION_TEXT_BYTES)
		return err_set(
			text, ERR_TOO_LARGE,
			"an action's text has %zu bytes; the limit is %u",
			a->text.size, LIMIT_ACTION_TEXT_BYTES);
	if (a->text.size == 0 || !prose_is_text(a->text))
		return err_set(
			text, ERR_MALFORMED,
			"an action's text is empty or is not plain UTF-8 text");
	return ERR_OK;
}

/* Members ascend, so that a council has one layout and none twice. */
static enum err check_council(const struct action_council *c,
			      struct err_text *text)
{
	if (c->count > LIMIT_COUNCIL)
		return err_set(
			text, ERR_TOO_LARGE,
			"the council would have %u members; the limit is %u",
			c->count, LIMIT_COUNCIL);
	for (uint32_t i = 1; i < c->count; i++)
		if (memcmp(c->members[i].b, c->members[i - 1].b,
			   PUBLIC_KEY_BYTES) <= 0)
			return err_set(text, ERR_MALFORMED,
				       "the council members' keys must be "
				       "unique and in ascending order");
	if (c->count == 0 && c->threshold == 0 && c->threshold_delayed == 0)
		return ERR_OK;
	if (c->threshold > c->count || c->threshold_delayed > c->threshold ||
	    c->threshold_delayed == 0)
		return err_set(text, ERR_MALFORMED,
			       "council thresholds of %u (immediate) and %u "
			       "(delayed) are not valid for %u members",
			       c->threshold, c->threshold_delayed, c->count);
	return ERR_OK;
}

static enum err check_call(const struct action_call *c, struct err_text *text)
{
	if (c->data.size > LIMIT_CALL_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "a call has %zu bytes of data; the limit is %u",
			       c->data.size, LIMIT_CALL_BYTES);
	if (c->chain == 0 || c->gas == 0)
		return err_set(text, ERR_MALFORMED,
			       "a call requires a chain ID and a gas limit");
	return ERR_OK;
}

static enum err check_upgrade(const struct action_upgrade *u,
			      struct err_text *text)
{
	if (u->version == 0 || u->height == 0)
		return err_set(text, ERR_MALFORMED,
			       "an upgrade requires a version and a height");
	return ERR_OK;
}

static enum err check_reconcile(const struct action_reconcile *r,
				struct err_text *text)
{
	if (r->chain == 0)
		return err_set(text, ERR_MALFORMED,
			       "reconcile requires a chain ID");
	if (r->correction > RECONCILE_MAX || r->correction < -RECONCILE_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "a correction must not exceed %" PRId64
			       " micro-tokens in either direction",
			       RECONCILE_MAX);
	return ERR_OK;
}

static enum err check_election(struct bytes layout, struct err_text *text)
{
	struct election_definition d;

	if (layout.size > LIMIT_ELECTION_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the election has %zu bytes; the limit is %u",
			       layout.size, LIMIT_ELECTION_BYTES);
	if (!election_read(&d, layout))
		return err_set(text, ERR_MALFORMED,
			       "the election has an invalid encoding");
	return election_check(&d, text);
}

static enum err check_one(const struct action *a, struct err_text *text)
{
	switch (a->kind) {
	case ACTION_TEXT:
		return check_text(&a->text, text);
	case ACTION_PARAMETER:
		if (!is_key(a->parameter.key))
			return err_set(text, ERR_MALFORMED,
				       "a parameter action has an invalid "
				       "parameter name");
		return ERR_OK;
	case ACTION_REPUTATION:
		if (!contribution_name(a->reputation.kind) ||
		    a->reputation.points == 0)
			return err_set(
				text, ERR_MALFORMED,
				"a reputation award requires a known "
				"contribution kind and more than 0 points");
		return ERR_OK;
	case ACTION_VALIDATORS:
		if (a->validators.weight > LIMIT_VALIDATOR_WEIGHT)
			return err_set(
				text, ERR_TOO_LARGE,
				"a validator's weight must not exceed 2^32");
		return ERR_OK;
	case ACTION_COUNCIL:
		return check_council(&a->council, text);
	case ACTION_UPGRADE:
		return check_upgrade(&a->upgrade, text);
	case ACTION_TRANSFER:
		if (a->transfer.chain == 0 || u256_is_zero(&a->transfer.amount))
			return err_set(text, ERR_MALFORMED,
				       "a transfer requires a chain ID and a "
				       "non-zero amount");
		return ERR_OK;
	case ACTION_CALL:
		return check_call(&a->call, text);
	case ACTION_REGISTRARS:
		return member_check_body("registrars", &a->registrars.members,
					 LIMIT_REGISTRARS,
					 a->registrars.threshold, text);
	case ACTION_RECONCILE:
		return check_reconcile(&a->reconcile, text);
	case ACTION_OFFICE:
		return office_rules_check(&a->office, text);
	case ACTION_TRUSTEES:
		return named_trustees_check(a->trustees, text);
	case ACTION_CLOSE_CHAIN:
		if (a->close_chain.chain == 0)
			return err_set(text, ERR_MALFORMED,
				       "close-chain requires a chain ID");
		return ERR_OK;
	case ACTION_ELECTION:
		return check_election(a->election.definition, text);
	case ACTION_APPEAL:
	case ACTION_OVERRIDE:
		return ERR_OK;
	}
	return err_set(text, ERR_MALFORMED, "unknown action kind");
}

/* Two that set one thing contradict each other. */
static bool is_same_thing(const struct action *a, const struct action *b)
{
	if (a->kind != b->kind)
		return false;
	switch (a->kind) {
	case ACTION_PARAMETER:
		return a->parameter.key.size == b->parameter.key.size &&
		       memcmp(a->parameter.key.data, b->parameter.key.data,
			      a->parameter.key.size) == 0;
	case ACTION_VALIDATORS:
		return public_key_equal(&a->validators.key, &b->validators.key);
	case ACTION_COUNCIL:
	case ACTION_REGISTRARS:
	case ACTION_RECONCILE:
	case ACTION_TRUSTEES:
	case ACTION_UPGRADE:
		return true;
	case ACTION_OFFICE:
		return office_names_match(a->office.name, b->office.name);
	case ACTION_CLOSE_CHAIN:
		return a->close_chain.chain == b->close_chain.chain;
	case ACTION_OVERRIDE:
		return a->override.proposal == b->override.proposal;
	case ACTION_TEXT:
	case ACTION_REPUTATION:
	case ACTION_TRANSFER:
	case ACTION_APPEAL:
	case ACTION_ELECTION:
	case ACTION_CALL:
		break;
	}
	return false;
}

enum err actions_check_form(const struct action_list *actions,
			    struct err_text *text)
{
	if (actions->count > LIMIT_ACTIONS)
		return err_set(text, ERR_TOO_LARGE,
			       "there are %u actions; the limit is %u",
			       actions->count, LIMIT_ACTIONS);
	for (uint32_t i = 0; i < actions->count; i++) {
		enum err err = check_one(&actions->list[i], text);

		if (err)
			return err;
		if (actions->list[i].kind == ACTION_ELECTION &&
		    actions->count > 1)
			return err_set(
				text, ERR_MALFORMED,
				"an election must be the only action of its "
				"proposal; attach actions to its options");
		for (uint32_t k = 0; k < i; k++)
			if (is_same_thing(&actions->list[k], &actions->list[i]))
				return err_set(text, ERR_MALFORMED,
					       "actions %u and %u change the "
					       "same setting",
					       k + 1, i + 1);
	}
	return ERR_OK;
}

static bool names_implementation(const struct action *a)
{
	return a->kind == ACTION_CALL &&
	       !evm_address_is_zero(&a->call.implementation);
}

static bool requires_true(const struct action *a)
{
	return a->kind == ACTION_CALL && a->call.require_true;
}

/* No default, so that the compiler asks for the version of a new kind. */
static uint32_t kind_since(enum action_kind kind)
{
	switch (kind) {
	case ACTION_TEXT:
	case ACTION_PARAMETER:
	case ACTION_REPUTATION:
	case ACTION_VALIDATORS:
	case ACTION_COUNCIL:
	case ACTION_UPGRADE:
	case ACTION_TRANSFER:
	case ACTION_CALL:
	case ACTION_OVERRIDE:
		break;
	case ACTION_REGISTRARS:
	case ACTION_APPEAL:
		return PROTOCOL_MEMBERS;
	/* NOLINTNEXTLINE(bugprone-branch-clone): each rule has its version. */
	case ACTION_RECONCILE:
		return PROTOCOL_RECONCILE;
	case ACTION_CLOSE_CHAIN:
		return PROTOCOL_CLOSE_CHAIN;
	case ACTION_ELECTION:
		return PROTOCOL_ELECTIONS;
	case ACTION_OFFICE:
		return PROTOCOL_OFFICES;
	case ACTION_TRUSTEES:
		return PROTOCOL_HIDDEN_VOTES;
	}
	return PROTOCOL_VERSION_FIRST;
}

uint32_t actions_since(const struct action_list *actions)
{
	uint32_t since = PROTOCOL_VERSION_FIRST;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		uint32_t needed = names_implementation(a)
					  ? PROTOCOL_PROXY_BINDING
					  : kind_since(a->kind);

		if (requires_true(a))
			needed = PROTOCOL_TRUE_RESULTS;
		if (a->kind == ACTION_ELECTION)
			needed = election_since(a->election.definition);
		if (needed > since)
			since = needed;
	}
	return since;
}

enum err actions_admit(const struct action_list *actions, struct err_text *text)
{
	size_t size = 0;

	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == ACTION_CALL)
			size += actions->list[i].call.data.size;
	if (size > LIMIT_CALLS_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the calls have %zu bytes of data together and "
			       "the limit is %u; split them over several "
			       "proposals",
			       size, LIMIT_CALLS_BYTES);
	return ERR_OK;
}

enum err actions_check(const struct action_list *actions,
		       enum proposal_type type, uint32_t protocol,
		       struct err_text *text)
{
	struct election_definition election;
	enum err err = actions_check_form(actions, text);

	for (uint32_t i = 0; !err && i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		char types[ACTION_TYPES_BYTES];

		if (names_implementation(a) &&
		    protocol < PROTOCOL_PROXY_BINDING)
			return err_set(
				text, ERR_MALFORMED,
				"action %u specifies a proxy implementation, "
				"which requires protocol version %u, but the "
				"network runs version %u",
				i + 1, PROTOCOL_PROXY_BINDING, protocol);
		if (requires_true(a) && protocol < PROTOCOL_TRUE_RESULTS)
			return err_set(
				text, ERR_MALFORMED,
				"action %u requires a true result, which needs "
				"protocol version %u, but the network runs "
				"version %u",
				i + 1, PROTOCOL_TRUE_RESULTS, protocol);
		if (protocol < kind_since(a->kind))
			return err_set(
				text, ERR_MALFORMED,
				"action %u (%s) requires protocol version %u, "
				"but the network runs version %u",
				i + 1, action_kind_name(a->kind),
				kind_since(a->kind), protocol);
		if (a->kind == ACTION_APPEAL && actions->count > 1)
			return err_set(text, ERR_ACTION_NOT_ALLOWED,
				       "an appeal must be the only action of "
				       "its proposal");
		if (action_is_allowed(type, a, protocol))
			continue;
		action_allowed_types(types, a, protocol);
		err = err_set(text, ERR_ACTION_NOT_ALLOWED,
			      "action %u (%s) is not allowed in a proposal of "
			      "type %s; use type %s",
			      i + 1, action_kind_name(a->kind),
			      proposal_type_name(type), types);
	}
	if (!err && election_of_actions(&election, actions))
		err = election_check_type(&election, type, protocol, text);
	return err;
}

/* ---- Layout ---- */

/* Flags that are added to the kind of a call. A call without them has the same
 * layout, and so the same hash, in every version. */
#define LAYOUT_PROXY 0x80u /* it ends with an implementation */
#define LAYOUT_TRUE  0x40u /* it requires a true result */

static void write_council(struct writer *w, const struct action_council *c)
{
	write_u8(w, (uint8_t)c->count);
	for (uint32_t i = 0; i < c->count; i++)
		write_bytes(w, c->members[i].b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)c->threshold);
	write_u8(w, (uint8_t)c->threshold_delayed);
}

static void write_registrars(struct writer *w,
			     const struct action_registrars *all)
{
	write_u8(w, (uint8_t)all->members.count);
	for (uint32_t i = 0; i < all->members.count; i++)
		write_bytes(w, all->members.list[i].b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)all->threshold);
}

static void write_transfer(struct writer *w, const struct action_transfer *t)
{
	write_u64(w, t->chain);
	write_u8(w, t->has_token);
	if (t->has_token)
		write_bytes(w, t->token.b, EVM_ADDRESS_BYTES);
	write_bytes(w, t->to.b, EVM_ADDRESS_BYTES);
	write_bytes(w, t->amount.b, U256_BYTES);
}

static void write_call(struct writer *w, const struct action_call *c)
{
	write_u64(w, c->chain);
	write_bytes(w, c->target.b, EVM_ADDRESS_BYTES);
	write_bytes(w, c->value.b, U256_BYTES);
	write_blob(w, c->data.data, c->data.size);
	write_u64(w, c->gas);
	write_bytes(w, c->code_hash.b, HASH_BYTES);
	if (!evm_address_is_zero(&c->implementation))
		write_bytes(w, c->implementation.b, EVM_ADDRESS_BYTES);
}

/* The end of an action's layout, which write_one() leaves out because it can
 * exceed ACTION_BYTES_MAX. */
static struct bytes tail_of(const struct action *a)
{
	return a->kind == ACTION_ELECTION
		       ? a->election.definition
		       : (struct bytes){(const uint8_t *)"", 0};
}

static void write_one(struct writer *w, const struct action *a)
{
	write_u8(w, (uint8_t)(a->kind |
			      (names_implementation(a) ? LAYOUT_PROXY : 0) |
			      (requires_true(a) ? LAYOUT_TRUE : 0)));
	switch (a->kind) {
	case ACTION_TEXT:
		write_blob(w, a->text.text.data, a->text.text.size);
		break;
	case ACTION_PARAMETER:
		write_blob(w, a->parameter.key.data, a->parameter.key.size);
		write_u64(w, a->parameter.value);
		break;
	case ACTION_REPUTATION:
		write_bytes(w, a->reputation.account.b, PUBLIC_KEY_BYTES);
		write_u8(w, (uint8_t)a->reputation.kind);
		write_u64(w, a->reputation.points);
		break;
	case ACTION_VALIDATORS:
		write_bytes(w, a->validators.key.b, PUBLIC_KEY_BYTES);
		write_u64(w, a->validators.weight);
		break;
	case ACTION_COUNCIL:
		write_council(w, &a->council);
		break;
	case ACTION_UPGRADE:
		write_u32(w, a->upgrade.version);
		write_bytes(w, a->upgrade.build.b, HASH_BYTES);
		write_u64(w, a->upgrade.height);
		break;
	case ACTION_TRANSFER:
		write_transfer(w, &a->transfer);
		break;
	case ACTION_CALL:
		write_call(w, &a->call);
		break;
	case ACTION_OVERRIDE:
		write_u32(w, a->override.proposal);
		break;
	case ACTION_REGISTRARS:
		write_registrars(w, &a->registrars);
		break;
	case ACTION_ELECTION:
		write_u32(w, (uint32_t)a->election.definition.size);
		break;
	case ACTION_APPEAL:
		write_u32(w, a->appeal.act);
		break;
	case ACTION_RECONCILE:
		write_u64(w, a->reconcile.chain);
		write_u64(w, (uint64_t)a->reconcile.correction);
		break;
	case ACTION_OFFICE:
		office_rules_write(w, &a->office);
		break;
	case ACTION_TRUSTEES:
		named_trustees_write(w, a->trustees);
		break;
	case ACTION_CLOSE_CHAIN:
		write_u64(w, a->close_chain.chain);
		write_bytes(w, a->close_chain.stake_to.b, EVM_ADDRESS_BYTES);
		break;
	}
}

void actions_write(struct writer *w, const struct action_list *actions)
{
	write_u8(w, (uint8_t)actions->count);
	for (uint32_t i = 0; i < actions->count; i++) {
		struct bytes tail = tail_of(&actions->list[i]);

		write_one(w, &actions->list[i]);
		write_bytes(w, tail.data, tail.size);
	}
}

/* A council of 32 is the longest but for a call's data. */
_Static_assert(4 + LIMIT_COUNCIL * PUBLIC_KEY_BYTES <= ACTION_BYTES_MAX &&
		       8 + LIMIT_ACTION_TEXT_BYTES <= ACTION_BYTES_MAX &&
		       128 + LIMIT_CALL_BYTES <= ACTION_BYTES_MAX,
	       "every action fits");
_Static_assert(6 + LIMIT_ELECTION_BYTES <= ACTIONS_BYTES_MAX,
	       "an election fits");

size_t actions_size(const struct action_list *actions)
{
	size_t size = 1;

	for (uint32_t i = 0; i < actions->count; i++) {
		uint8_t bytes[ACTION_BYTES_MAX];
		struct writer w;

		writer_init(&w, bytes, sizeof(bytes));
		write_one(&w, &actions->list[i]);
		assert(!w.bad);
		size += w.size + tail_of(&actions->list[i]).size;
	}
	return size;
}

void actions_hash(struct hash *out, const struct action_list *actions)
{
	const uint8_t count = (uint8_t)actions->count;
	struct hasher h;

	hasher_init(&h, "bcai-gov/actions/1");
	hasher_add(&h, &count, sizeof(count));
	for (uint32_t i = 0; i < actions->count; i++) {
		struct bytes tail = tail_of(&actions->list[i]);
		uint8_t bytes[ACTION_BYTES_MAX];
		struct writer w;

		writer_init(&w, bytes, sizeof(bytes));
		write_one(&w, &actions->list[i]);
		assert(!w.bad);
		hasher_add(&h, bytes, w.size);
		hasher_add(&h, tail.data, tail.size);
	}
	hasher_final(&h, out);
}

static void read_council(struct reader *r, struct action_council *c)
{
	c->count = read_u8(r);
	c->members = (const struct public_key *)(const void *)read_lend(
		r, (size_t)c->count * PUBLIC_KEY_BYTES);
	c->threshold = read_u8(r);
	c->threshold_delayed = read_u8(r);
}

static void read_registrars(struct reader *r, struct action_registrars *all)
{
	all->members.count = read_u8(r);
	all->members.list = (const void *)read_lend(
		r, (size_t)all->members.count * PUBLIC_KEY_BYTES);
	all->threshold = read_u8(r);
}

static void read_transfer(struct reader *r, struct action_transfer *t)
{
	uint8_t has_token;

	t->chain = read_u64(r);
	has_token = read_u8(r);
	t->has_token = has_token == 1;
	if (has_token > 1)
		r->bad = true;
	if (t->has_token)
		read_copy(r, t->token.b, EVM_ADDRESS_BYTES);
	read_copy(r, t->to.b, EVM_ADDRESS_BYTES);
	read_copy(r, t->amount.b, U256_BYTES);
}

static void read_call(struct reader *r, struct action_call *c)
{
	c->chain = read_u64(r);
	read_copy(r, c->target.b, EVM_ADDRESS_BYTES);
	read_copy(r, c->value.b, U256_BYTES);
	c->data = read_blob(r, LIMIT_CALL_BYTES);
	c->gas = read_u64(r);
	read_copy(r, c->code_hash.b, HASH_BYTES);
}

static void read_implementation(struct reader *r, struct action_call *c)
{
	read_copy(r, c->implementation.b, EVM_ADDRESS_BYTES);
	if (evm_address_is_zero(&c->implementation))
		r->bad = true;
}

static void read_one(struct reader *r, struct action *a)
{
	uint8_t kind = read_u8(r);

	memset(a, 0, sizeof(*a));
	a->kind = (kind & ~(LAYOUT_PROXY | LAYOUT_TRUE)) == ACTION_CALL
			  ? ACTION_CALL
			  : (enum action_kind)kind;
	switch (a->kind) {
	case ACTION_TEXT:
		a->text.text = read_blob(r, LIMIT_ACTION_TEXT_BYTES);
		return;
	case ACTION_PARAMETER:
		a->parameter.key = read_blob(r, PARAM_NAME_BYTES);
		a->parameter.value = read_u64(r);
		return;
	case ACTION_REPUTATION:
		read_copy(r, a->reputation.account.b, PUBLIC_KEY_BYTES);
		a->reputation.kind = read_u8(r);
		a->reputation.points = read_u64(r);
		return;
	case ACTION_VALIDATORS:
		read_copy(r, a->validators.key.b, PUBLIC_KEY_BYTES);
		a->validators.weight = read_u64(r);
		return;
	case ACTION_COUNCIL:
		read_council(r, &a->council);
		return;
	case ACTION_UPGRADE:
		a->upgrade.version = read_u32(r);
		read_copy(r, a->upgrade.build.b, HASH_BYTES);
		a->upgrade.height = read_u64(r);
		return;
	case ACTION_TRANSFER:
		read_transfer(r, &a->transfer);
		return;
	case ACTION_CALL:
		read_call(r, &a->call);
		a->call.require_true = (kind & LAYOUT_TRUE) != 0;
		if ((kind & LAYOUT_PROXY) != 0)
			read_implementation(r, &a->call);
		return;
	case ACTION_OVERRIDE:
		a->override.proposal = read_u32(r);
		return;
	case ACTION_REGISTRARS:
		read_registrars(r, &a->registrars);
		return;
	case ACTION_ELECTION:
		a->election.definition = read_blob(r, LIMIT_ELECTION_BYTES);
		return;
	case ACTION_APPEAL:
		a->appeal.act = read_u32(r);
		return;
	case ACTION_RECONCILE:
		a->reconcile.chain = read_u64(r);
		a->reconcile.correction = (int64_t)read_u64(r);
		return;
	case ACTION_OFFICE:
		office_rules_read(r, &a->office);
		return;
	case ACTION_TRUSTEES:
		a->trustees.count = read_u8(r);
		a->trustees.list = (const void *)read_lend(
			r, (size_t)a->trustees.count * PUBLIC_KEY_BYTES);
		return;
	case ACTION_CLOSE_CHAIN:
		a->close_chain.chain = read_u64(r);
		read_copy(r, a->close_chain.stake_to.b, EVM_ADDRESS_BYTES);
		return;
	}
	r->bad = true;
}

bool actions_decode(struct action_list *out, struct action room[LIMIT_ACTIONS],
		    struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	out->list = room;
	out->count = read_u8(&r);
	if (out->count > LIMIT_ACTIONS)
		return false;
	for (uint32_t i = 0; i < out->count && !r.bad; i++)
		read_one(&r, &room[i]);
	return reader_done(&r);
}

bool actions_read(struct action_list *out, struct action room[LIMIT_ACTIONS],
		  struct bytes raw)
{
	return actions_decode(out, room, raw) &&
	       actions_check_form(out, NULL) == ERR_OK;
}
