#include "governance/proposals/actions.h"

#include "base/assert.h"
#include "governance/actions/descriptor.h"
#include "governance/elections/definition.h"
#include "governance/network_params.h"

#include <stdio.h>
#include <string.h>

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
	const struct action_descriptor *d = action_descriptor(kind);

	return d ? d->name : NULL;
}

uint32_t action_kind_from_name(const char *name)
{
	for (uint32_t i = 1; i <= ACTION_KINDS; i++)
		if (strcmp(action_kind_name(i), name) == 0)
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

bool action_is_allowed(enum proposal_type type, const struct action *action,
		       uint32_t protocol)
{
	return (action_traits(action, protocol).types & 1u << type) != 0;
}

void action_allowed_types(char out[ACTION_TYPES_BYTES],
			  const struct action *action, uint32_t protocol)
{
	unsigned types = action_traits(action, protocol).types;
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

static enum err check_one(const struct action *a, struct err_text *text)
{
	const struct action_descriptor *d = action_descriptor(a->kind);

	if (!d)
		return err_set(text, ERR_MALFORMED, "unknown action kind");
	return d->check ? d->check(a, text) : ERR_OK;
}

static bool are_in_conflict(const struct action *a, const struct action *b)
{
	const struct action_descriptor *d = action_descriptor(a->kind);

	return a->kind == b->kind && d->conflict && d->conflict(a, b);
}

static uint32_t most_actions(const struct action_list *actions)
{
	uint32_t most = LIMIT_ACTIONS, texts = 0;

	for (uint32_t i = 0; i < actions->count; i++) {
		if (action_chain(&actions->list[i]) != 0)
			most = ACTIONS_MAX;
		else if (actions->list[i].kind != ACTION_TEXT ||
			 ++texts > LIMIT_ACTIONS)
			return LIMIT_ACTIONS;
	}
	return most;
}

enum err actions_check_form(const struct action_list *actions,
			    struct err_text *text)
{
	if (actions->count > most_actions(actions))
		return err_set(text, ERR_TOO_LARGE,
			       "there are %u actions; the limit is %u",
			       actions->count, most_actions(actions));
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
			if (are_in_conflict(&actions->list[k],
					    &actions->list[i]))
				return err_set(text, ERR_MALFORMED,
					       "actions %u and %u change the "
					       "same setting",
					       k + 1, i + 1);
	}
	if (actions_size(actions) > ACTIONS_BYTES_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "the actions have %zu bytes; the limit is %u",
			       actions_size(actions), ACTIONS_BYTES_MAX);
	return ERR_OK;
}

static bool names_implementation(const struct action *a)
{
	return action_is_call(a) &&
	       !evm_address_is_zero(&a->call.implementation);
}

static bool requires_true(const struct action *a)
{
	return action_is_call(a) && a->call.require_true;
}

static bool has_signature(const struct action *a)
{
	return action_is_call(a) && a->call.signature.size > 0;
}

static uint32_t kind_since(enum action_kind kind)
{
	const struct action_descriptor *d = action_descriptor(kind);

	return d ? d->since : PROTOCOL_VERSION_FIRST;
}

uint32_t actions_since(const struct action_list *actions)
{
	uint32_t since = actions->count > LIMIT_ACTIONS
				 ? PROTOCOL_PAYMENT_LISTS
				 : PROTOCOL_VERSION_FIRST;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		uint32_t needed = names_implementation(a)
					  ? PROTOCOL_PROXY_BINDING
					  : kind_since(a->kind);

		if (requires_true(a))
			needed = PROTOCOL_TRUE_RESULTS;
		if (has_signature(a))
			needed = PROTOCOL_CALL_SIGNATURES;
		if (needed < kind_since(a->kind))
			needed = kind_since(a->kind);
		if (a->kind == ACTION_ELECTION)
			needed = election_since(a->election.definition);
		if (a->kind == ACTION_OFFICE)
			needed = office_rules_since(&a->office);
		if (needed > since)
			since = needed;
	}
	return since;
}

enum err actions_admit(const struct action_list *actions, struct err_text *text)
{
	size_t size = 0;

	for (uint32_t i = 0; i < actions->count; i++)
		if (action_is_call(&actions->list[i]))
			size += actions->list[i].call.data.size;
	if (size > LIMIT_CALLS_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the calls have %zu bytes of data together and "
			       "the limit is %u; split them over several "
			       "proposals",
			       size, LIMIT_CALLS_BYTES);
	return ERR_OK;
}

/* The first version from `protocol` on in which a proposal can set the action's
 * parameter. Returns 0 if there is no such version or parameter. */
static uint32_t parameter_since(const struct action *a, uint32_t protocol)
{
	struct governance_param_info info;

	for (; a->kind == ACTION_PARAMETER && protocol <= PROTOCOL_VERSION;
	     protocol++)
		if (governance_param_lookup(&info, a->parameter.key, protocol))
			return protocol;
	return 0;
}

enum err actions_check(const struct action_list *actions,
		       enum proposal_type type, uint32_t protocol,
		       struct err_text *text)
{
	struct election_definition election;
	enum err err = actions_check_form(actions, text);

	if (!err && actions->count > LIMIT_ACTIONS &&
	    protocol < PROTOCOL_PAYMENT_LISTS)
		return err_set(text, ERR_TOO_LARGE,
			       "there are %u actions; the limit is %u before "
			       "protocol version %u",
			       actions->count, LIMIT_ACTIONS,
			       PROTOCOL_PAYMENT_LISTS);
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
		if (has_signature(a) && protocol < PROTOCOL_CALL_SIGNATURES)
			return err_set(text, ERR_MALFORMED,
				       "action %u has a function signature, "
				       "which needs protocol version %u, but "
				       "the network runs version %u",
				       i + 1, PROTOCOL_CALL_SIGNATURES,
				       protocol);
		if (action_is_appeal(a) && actions->count > 1)
			return err_set(text, ERR_ACTION_NOT_ALLOWED,
				       "an appeal must be the only action of "
				       "its proposal");
		if (action_is_allowed(type, a, protocol))
			continue;
		if (parameter_since(a, protocol) > protocol) {
			err_set(text, ERR_ACTION_NOT_ALLOWED,
				"%.*s requires protocol version %u, but "
				"the network runs version %u",
				(int)a->parameter.key.size,
				(const char *)a->parameter.key.data,
				parameter_since(a, protocol), protocol);
			return err_advise(text, ERR_ACTION_NOT_ALLOWED,
					  HINT_ACTIVATE_VERSION);
		}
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
#define LAYOUT_PROXY	 0x80u /* an implementation follows */
#define LAYOUT_TRUE	 0x40u /* it requires a true result */
#define LAYOUT_SIGNATURE 0x20u /* it ends with a signature */
#define LAYOUT_FLAGS	 (LAYOUT_PROXY | LAYOUT_TRUE | LAYOUT_SIGNATURE)
_Static_assert(ACTION_KINDS < LAYOUT_SIGNATURE, "no kind contains a flag");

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
	const struct action_descriptor *d = action_descriptor(a->kind);

	write_u8(w, (uint8_t)(a->kind |
			      (names_implementation(a) ? LAYOUT_PROXY : 0) |
			      (has_signature(a) ? LAYOUT_SIGNATURE : 0) |
			      (requires_true(a) ? LAYOUT_TRUE : 0)));
	if (d)
		d->write(w, a);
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
		       160 + LIMIT_CALL_BYTES + CALL_SIGNATURE_BYTES <=
			       ACTION_BYTES_MAX,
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

static void read_implementation(struct reader *r, struct action_call *c)
{
	read_copy(r, c->implementation.b, EVM_ADDRESS_BYTES);
	if (evm_address_is_zero(&c->implementation))
		r->bad = true;
}

static void read_one(struct reader *r, struct action *a)
{
	const uint8_t byte = read_u8(r);

	memset(a, 0, sizeof(*a));
	a->kind = (enum action_kind)(byte & ~LAYOUT_FLAGS);
	if (!action_descriptor(a->kind) ||
	    ((byte & LAYOUT_FLAGS) != 0 && !action_is_call(a))) {
		r->bad = true;
		return;
	}
	action_descriptor(a->kind)->read(r, a);
	if ((byte & LAYOUT_TRUE) != 0)
		a->call.require_true = true;
	if ((byte & LAYOUT_PROXY) != 0)
		read_implementation(r, &a->call);
	if ((byte & LAYOUT_SIGNATURE) != 0) {
		a->call.signature = read_blob(r, CALL_SIGNATURE_BYTES);
		r->bad |= a->call.signature.size == 0;
	}
}

bool actions_decode(struct action_list *out, struct action room[ACTIONS_MAX],
		    struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	out->list = room;
	out->count = read_u8(&r);
	if (out->count > ACTIONS_MAX)
		return false;
	for (uint32_t i = 0; i < out->count && !r.bad; i++)
		read_one(&r, &room[i]);
	return reader_done(&r);
}

bool actions_read(struct action_list *out, struct action room[ACTIONS_MAX],
		  struct bytes raw)
{
	return actions_decode(out, room, raw) &&
	       actions_check_form(out, NULL) == ERR_OK;
}
