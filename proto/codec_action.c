#include "proto/codec_action.h"

#include "governance/hidden/named_trustees.h"
#include "proto/data.h"

#include <string.h>

/* ---- From protobuf ---- */

static bool take_amount(struct u256 *out, ProtobufCBinaryData data)
{
	return u256_from_minimal(out, (struct bytes){data.data, data.len});
}

enum err codec_take_keys(struct key_list *out, struct arena *arena,
			 const ProtobufCBinaryData *list, size_t count,
			 size_t max)
{
	struct public_key *keys;

	if (count > max)
		return ERR_TOO_LARGE;
	keys = arena_alloc(arena, count * sizeof(*keys) + 1);
	if (!keys)
		return ERR_NO_MEMORY;
	for (size_t i = 0; i < count; i++)
		if (!data_take(keys[i].b, PUBLIC_KEY_BYTES, list[i]))
			return ERR_MALFORMED;
	*out = (struct key_list){keys, (uint32_t)count};
	return ERR_OK;
}

static enum err take_council(struct action_council *out, struct arena *arena,
			     const Bcai__Tx__CouncilAction *pb)
{
	struct key_list keys = {0};
	enum err err = codec_take_keys(&keys, arena, pb->members, pb->n_members,
				       LIMIT_COUNCIL);

	out->members = keys.list;
	out->count = keys.count;
	out->threshold = pb->threshold;
	out->threshold_delayed = pb->threshold_delayed;
	return err;
}

static enum err take_registrars(struct action_registrars *out,
				struct arena *arena,
				const Bcai__Tx__RegistrarsAction *pb)
{
	out->threshold = pb->threshold;
	return codec_take_keys(&out->members, arena, pb->members, pb->n_members,
			       LIMIT_REGISTRARS);
}

static bool take_transfer(struct action_transfer *out,
			  const Bcai__Tx__TransferAction *pb)
{
	out->chain = pb->chain;
	out->has_token = pb->token.len > 0;
	return (!out->has_token ||
		data_take(out->token.b, EVM_ADDRESS_BYTES, pb->token)) &&
	       data_take(out->to.b, EVM_ADDRESS_BYTES, pb->to) &&
	       take_amount(&out->amount, pb->amount);
}

/* None is written as no bytes, never as zeros. */
static bool take_optional_address(struct evm_address *out,
				  ProtobufCBinaryData data)
{
	return data.len == 0 || (data_take(out->b, EVM_ADDRESS_BYTES, data) &&
				 !evm_address_is_zero(out));
}

static bool take_call(struct action_call *out, const Bcai__Tx__CallAction *pb)
{
	out->chain = pb->chain;
	out->data = (struct bytes){pb->data.data, pb->data.len};
	out->gas = pb->gas;
	out->require_true = pb->require_true;
	out->signature = data_text(pb->signature);
	return data_take(out->target.b, EVM_ADDRESS_BYTES, pb->target) &&
	       take_amount(&out->value, pb->value) &&
	       data_take(out->code_hash.b, HASH_BYTES, pb->code_hash) &&
	       take_optional_address(&out->implementation, pb->implementation);
}

/* What native actions of fixed size hold. */
bool codec_take_office(struct office_rules *out,
		       const Bcai__Tx__OfficeAction *pb)
{
	out->seats = pb->seats;
	out->method = pb->method;
	out->groups = pb->groups;
	out->endorsers = pb->endorsers;
	out->appoints = pb->appoints;
	out->limits_marks = pb->limits_marks;
	out->plurality = pb->plurality;
	out->convenes = pb->convenes;
	out->term_ms = pb->term_ms;
	out->nomination_ms = pb->nomination_ms;
	return office_name_set(out->name, data_text(pb->name));
}

static bool take_native(struct action *out, const Bcai__Tx__Action *pb)
{
	switch (out->kind) {
	case ACTION_TEXT:
		out->text.text = data_text(pb->text->text);
		return true;
	case ACTION_PARAMETER:
		out->parameter.key = data_text(pb->parameter->key);
		out->parameter.value = pb->parameter->value;
		return true;
	case ACTION_REPUTATION:
		out->reputation.kind = pb->reputation->kind;
		out->reputation.points = pb->reputation->points;
		return data_take(out->reputation.account.b, PUBLIC_KEY_BYTES,
				 pb->reputation->account);
	case ACTION_VALIDATORS:
		out->validators.weight = pb->validators->weight;
		return data_take(out->validators.key.b, PUBLIC_KEY_BYTES,
				 pb->validators->key);
	case ACTION_UPGRADE:
		out->upgrade.version = pb->upgrade->version;
		out->upgrade.height = pb->upgrade->height;
		return data_take(out->upgrade.build.b, HASH_BYTES,
				 pb->upgrade->build);
	case ACTION_OVERRIDE:
		out->override.proposal = pb->override->proposal;
		return true;
	case ACTION_APPEAL_RESULT:
		out->appeal_result.proposal = pb->appeal_result->proposal;
		return true;
	case ACTION_APPEAL:
		out->appeal.act = pb->appeal->act;
		return true;
	case ACTION_RECONCILE:
		out->reconcile.chain = pb->reconcile->chain;
		out->reconcile.correction = pb->reconcile->correction;
		return true;
	case ACTION_CLOSE_CHAIN:
		out->close_chain.chain = pb->close_chain->chain;
		return take_optional_address(&out->close_chain.stake_to,
					     pb->close_chain->stake_to);
	case ACTION_OFFICE:
		return codec_take_office(&out->office, pb->office);
	case ACTION_DISMISS:
		return office_name_set(out->dismiss.name,
				       data_text(pb->dismiss->name)) &&
		       data_take(out->dismiss.account.b, PUBLIC_KEY_BYTES,
				 pb->dismiss->account);
	case ACTION_ELECTION:
		out->election.definition =
			(struct bytes){pb->election->definition.data,
				       pb->election->definition.len};
		return true;
	case ACTION_TRUSTEES:
	case ACTION_REGISTRARS:
	case ACTION_COUNCIL:
	case ACTION_TRANSFER:
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		break;
	}
	return false;
}

/* All members of the union begin with the message's base. */
static enum err take_action(struct action *out, struct arena *arena,
			    const Bcai__Tx__Action *pb)
{
	bool good;

	memset(out, 0, sizeof(*out));
	if (pb->kind_case == BCAI__TX__ACTION__KIND__NOT_SET ||
	    pb->base.n_unknown_fields > 0 ||
	    pb->text->base.n_unknown_fields > 0)
		return ERR_MALFORMED;
	out->kind = (enum action_kind)pb->kind_case;
	if (out->kind == ACTION_COUNCIL)
		return take_council(&out->council, arena, pb->council);
	if (out->kind == ACTION_REGISTRARS)
		return take_registrars(&out->registrars, arena, pb->registrars);
	if (out->kind == ACTION_TRUSTEES)
		return codec_take_keys(
			&out->trustees, arena, pb->trustees->members,
			pb->trustees->n_members, NAMED_TRUSTEES_MAX);
	if (out->kind == ACTION_TRANSFER)
		good = take_transfer(&out->transfer, pb->transfer);
	else if (action_is_call(out))
		good = take_call(&out->call, pb->call);
	else
		good = take_native(out, pb);
	return good ? ERR_OK : ERR_MALFORMED;
}

enum err codec_take_actions(struct action_list *out, struct arena *arena,
			    Bcai__Tx__Action *const *list, size_t count)
{
	struct action *actions;

	out->list = NULL;
	out->count = 0;
	if (count > ACTIONS_MAX)
		return ERR_TOO_LARGE;
	if (count == 0)
		return ERR_OK;
	actions = arena_alloc(arena, count * sizeof(*actions));
	if (!actions)
		return ERR_NO_MEMORY;
	for (size_t i = 0; i < count; i++) {
		enum err err = take_action(&actions[i], arena, list[i]);

		if (err)
			return err;
	}
	out->list = actions;
	out->count = (uint32_t)count;
	return ERR_OK;
}

/* ---- To protobuf ---- */

char *codec_string(struct arena *arena, struct bytes text)
{
	char *copy = arena_alloc(arena, text.size + 1);

	if (!copy)
		return NULL;
	if (text.size > 0)
		memcpy(copy, text.data, text.size);
	copy[text.size] = '\0';
	return copy;
}

ProtobufCBinaryData *codec_give_keys(struct arena *arena, struct key_list keys)
{
	ProtobufCBinaryData *list =
		arena_alloc(arena, keys.count * sizeof(*list) + 1);

	for (uint32_t i = 0; list && i < keys.count; i++)
		list[i] = data_lend(keys.list[i].b, PUBLIC_KEY_BYTES);
	return list;
}

static ProtobufCBinaryData amount_of(const struct u256 *amount)
{
	struct bytes minimal = u256_minimal(amount);

	return data_lend(minimal.data, minimal.size);
}

/* Any of the messages an action can need. */
union part {
	ProtobufCMessage base;
	Bcai__Tx__TextAction text;
	Bcai__Tx__ParameterAction parameter;
	Bcai__Tx__ReputationAction reputation;
	Bcai__Tx__ValidatorsAction validators;
	Bcai__Tx__CouncilAction council;
	Bcai__Tx__UpgradeAction upgrade;
	Bcai__Tx__TransferAction transfer;
	Bcai__Tx__CallAction call;
	Bcai__Tx__OverrideAction override;
	Bcai__Tx__AppealResultAction appeal_result;
	Bcai__Tx__RegistrarsAction registrars;
	Bcai__Tx__AppealAction appeal;
	Bcai__Tx__ReconcileAction reconcile;
	Bcai__Tx__CloseChainAction close_chain;
	Bcai__Tx__ElectionAction election;
	Bcai__Tx__OfficeAction office;
	Bcai__Tx__DismissAction dismiss;
	Bcai__Tx__TrusteesAction trustees;
};

bool codec_give_office(Bcai__Tx__OfficeAction *pb, struct arena *arena,
		       const struct office_rules *rules)
{
	bcai__tx__office_action__init(pb);
	pb->name = codec_string(arena, data_text(rules->name));
	pb->seats = rules->seats;
	pb->method = rules->method;
	pb->groups = rules->groups;
	pb->endorsers = rules->endorsers;
	pb->appoints = rules->appoints;
	pb->limits_marks = rules->limits_marks;
	pb->plurality = rules->plurality;
	pb->convenes = rules->convenes;
	pb->term_ms = rules->term_ms;
	pb->nomination_ms = rules->nomination_ms;
	return pb->name != NULL;
}

static bool give_council(Bcai__Tx__CouncilAction *pb, struct arena *arena,
			 const struct action_council *c)
{
	bcai__tx__council_action__init(pb);
	pb->n_members = c->count;
	pb->members =
		codec_give_keys(arena, (struct key_list){c->members, c->count});
	pb->threshold = c->threshold;
	pb->threshold_delayed = c->threshold_delayed;
	return pb->members != NULL;
}

static bool give_registrars(Bcai__Tx__RegistrarsAction *pb, struct arena *arena,
			    const struct action_registrars *all)
{
	bcai__tx__registrars_action__init(pb);
	pb->n_members = all->members.count;
	pb->members = codec_give_keys(arena, all->members);
	pb->threshold = all->threshold;
	return pb->members != NULL;
}

static void give_transfer(Bcai__Tx__TransferAction *pb,
			  const struct action_transfer *t)
{
	bcai__tx__transfer_action__init(pb);
	pb->chain = t->chain;
	if (t->has_token)
		pb->token = data_lend(t->token.b, EVM_ADDRESS_BYTES);
	pb->to = data_lend(t->to.b, EVM_ADDRESS_BYTES);
	pb->amount = amount_of(&t->amount);
}

static bool give_call(Bcai__Tx__CallAction *pb, struct arena *arena,
		      const struct action_call *c)
{
	bcai__tx__call_action__init(pb);
	pb->chain = c->chain;
	pb->target = data_lend(c->target.b, EVM_ADDRESS_BYTES);
	pb->value = amount_of(&c->value);
	pb->data = data_lend(c->data.data, c->data.size);
	pb->gas = c->gas;
	pb->require_true = c->require_true;
	pb->code_hash = data_lend(c->code_hash.b, HASH_BYTES);
	if (!evm_address_is_zero(&c->implementation))
		pb->implementation =
			data_lend(c->implementation.b, EVM_ADDRESS_BYTES);
	pb->signature = codec_string(arena, c->signature);
	return pb->signature != NULL;
}

static bool give_part(union part *p, struct arena *arena,
		      const struct action *a)
{
	switch (a->kind) {
	case ACTION_TEXT:
		bcai__tx__text_action__init(&p->text);
		p->text.text = codec_string(arena, a->text.text);
		return p->text.text != NULL;
	case ACTION_PARAMETER:
		bcai__tx__parameter_action__init(&p->parameter);
		p->parameter.key = codec_string(arena, a->parameter.key);
		p->parameter.value = a->parameter.value;
		return p->parameter.key != NULL;
	case ACTION_REPUTATION:
		bcai__tx__reputation_action__init(&p->reputation);
		p->reputation.account =
			data_lend(a->reputation.account.b, PUBLIC_KEY_BYTES);
		p->reputation.kind = a->reputation.kind;
		p->reputation.points = a->reputation.points;
		return true;
	case ACTION_VALIDATORS:
		bcai__tx__validators_action__init(&p->validators);
		p->validators.key =
			data_lend(a->validators.key.b, PUBLIC_KEY_BYTES);
		p->validators.weight = a->validators.weight;
		return true;
	case ACTION_COUNCIL:
		return give_council(&p->council, arena, &a->council);
	case ACTION_UPGRADE:
		bcai__tx__upgrade_action__init(&p->upgrade);
		p->upgrade.version = a->upgrade.version;
		p->upgrade.build = data_lend(a->upgrade.build.b, HASH_BYTES);
		p->upgrade.height = a->upgrade.height;
		return true;
	case ACTION_TRANSFER:
		give_transfer(&p->transfer, &a->transfer);
		return true;
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		return give_call(&p->call, arena, &a->call);
	case ACTION_OVERRIDE:
		bcai__tx__override_action__init(&p->override);
		p->override.proposal = a->override.proposal;
		return true;
	case ACTION_REGISTRARS:
		return give_registrars(&p->registrars, arena, &a->registrars);
	case ACTION_APPEAL_RESULT:
		bcai__tx__appeal_result_action__init(&p->appeal_result);
		p->appeal_result.proposal = a->appeal_result.proposal;
		return true;
	case ACTION_APPEAL:
		bcai__tx__appeal_action__init(&p->appeal);
		p->appeal.act = a->appeal.act;
		return true;
	case ACTION_RECONCILE:
		bcai__tx__reconcile_action__init(&p->reconcile);
		p->reconcile.chain = a->reconcile.chain;
		p->reconcile.correction = a->reconcile.correction;
		return true;
	case ACTION_OFFICE:
		return codec_give_office(&p->office, arena, &a->office);
	case ACTION_DISMISS:
		bcai__tx__dismiss_action__init(&p->dismiss);
		p->dismiss.name =
			codec_string(arena, data_text(a->dismiss.name));
		p->dismiss.account =
			data_lend(a->dismiss.account.b, PUBLIC_KEY_BYTES);
		return p->dismiss.name != NULL;
	case ACTION_TRUSTEES:
		bcai__tx__trustees_action__init(&p->trustees);
		p->trustees.n_members = a->trustees.count;
		p->trustees.members = codec_give_keys(arena, a->trustees);
		return p->trustees.members != NULL;
	case ACTION_ELECTION:
		bcai__tx__election_action__init(&p->election);
		p->election.definition = data_lend(a->election.definition.data,
						   a->election.definition.size);
		return true;
	case ACTION_CLOSE_CHAIN:
		bcai__tx__close_chain_action__init(&p->close_chain);
		p->close_chain.chain = a->close_chain.chain;
		if (!evm_address_is_zero(&a->close_chain.stake_to))
			p->close_chain.stake_to = data_lend(
				a->close_chain.stake_to.b, EVM_ADDRESS_BYTES);
		return true;
	}
	return false;
}

Bcai__Tx__Action **codec_give_actions(struct arena *arena,
				      const struct action_list *actions)
{
	size_t count = actions->count;
	Bcai__Tx__Action **list = arena_alloc(arena, count * sizeof(*list) + 1);
	Bcai__Tx__Action *pb = arena_alloc(arena, count * sizeof(*pb) + 1);
	union part *parts = arena_alloc(arena, count * sizeof(*parts) + 1);

	if (!list || !pb || !parts)
		return NULL;
	for (size_t i = 0; i < count; i++) {
		bcai__tx__action__init(&pb[i]);
		pb[i].kind_case =
			(Bcai__Tx__Action__KindCase)(int)actions->list[i].kind;
		if (!give_part(&parts[i], arena, &actions->list[i]))
			return NULL;
		pb[i].text = &parts[i].text;
		list[i] = &pb[i];
	}
	return list;
}
