/* Actions from JSON. SPEC elections 1.7. */
#include "admin/json/action_parse.h"

#include "base/assert.h"
#include "base/hex.h"
#include "governance/elections/definition.h"

#include <stdlib.h>

#define FIELDS_MAX 24

/* A reader of one object. It keeps the first error, and the names of the fields
 * that were requested. A missing optional field reads as 0 or as empty. */
struct fields {
	const json_t *object;
	struct arena *arena;
	struct err_text *text;
	enum err err;
	const char *known[FIELDS_MAX];
	size_t known_count;
};

enum presence { OPTIONAL, REQUIRED };

static void refuse(struct fields *f, const char *name, const char *expected)
{
	if (!f->err)
		f->err = err_set(f->text, ERR_MALFORMED, "\"%s\" must be %s",
				 name, expected);
}

static bool has(const struct fields *f, const char *name)
{
	const json_t *value = json_object_get(f->object, name);

	return value && !json_is_null(value);
}

static const json_t *take(struct fields *f, const char *name,
			  enum presence presence)
{
	assert(f->known_count < FIELDS_MAX);
	f->known[f->known_count++] = name;
	if (has(f, name))
		return json_object_get(f->object, name);
	if (presence == REQUIRED)
		refuse(f, name, "present");
	return NULL;
}

/* Responses add the fields that are ignored here, for display. */
static enum err finish(struct fields *f)
{
	json_t *rest = json_object();

	json_object_update(rest, (json_t *)(uintptr_t)f->object);
	take(f, "words", OPTIONAL);
	take(f, "name", OPTIONAL);
	take(f, "members_names", OPTIONAL);
	for (size_t i = 0; i < f->known_count; i++)
		json_object_del(rest, f->known[i]);
	if (!f->err && json_object_size(rest) > 0)
		f->err = err_set(f->text, ERR_MALFORMED, "unknown field \"%s\"",
				 json_object_iter_key(json_object_iter(rest)));
	json_decref(rest);
	return f->err;
}

static void *allocate(struct fields *f, size_t size)
{
	void *memory = f->err ? NULL : arena_alloc(f->arena, size + 1);

	if (!memory && !f->err)
		f->err = err_set(f->text, ERR_NO_MEMORY,
				 "the action is too large");
	return memory;
}

static uint64_t take_u64(struct fields *f, const char *name,
			 enum presence presence)
{
	const json_t *value = take(f, name, presence);
	uint64_t number = 0;

	if (value && !json_get_u64(value, &number))
		refuse(f, name, "a non-negative integer");
	return number;
}

static uint32_t take_u32(struct fields *f, const char *name,
			 enum presence presence)
{
	uint64_t number = take_u64(f, name, presence);

	if (number > UINT32_MAX)
		refuse(f, name, "less than 2^32");
	return (uint32_t)number;
}

static bool take_flag(struct fields *f, const char *name)
{
	const json_t *value = take(f, name, OPTIONAL);

	if (value && !json_is_boolean(value))
		refuse(f, name, "true or false");
	return json_is_true(value);
}

static const char *take_string(struct fields *f, const char *name,
			       enum presence presence)
{
	const json_t *value = take(f, name, presence);
	const char *string = json_string_value(value);

	if (value && (!string || strlen(string) != json_string_length(value)))
		refuse(f, name, "a string");
	return string ? string : "";
}

static struct bytes take_text(struct fields *f, const char *name,
			      enum presence presence)
{
	const char *string = take_string(f, name, presence);
	size_t size = strlen(string);
	uint8_t *copy = allocate(f, size);

	if (copy)
		memcpy(copy, string, size + 1);
	return (struct bytes){copy, size};
}

static const json_t *take_list(struct fields *f, const char *name,
			       enum presence presence, size_t limit)
{
	const json_t *value = take(f, name, presence);

	if (value && !json_is_array(value))
		refuse(f, name, "a list");
	if (!f->err && json_array_size(value) > limit)
		f->err = err_set(f->text, ERR_TOO_LARGE,
				 "there are %zu %s; the limit is %zu",
				 json_array_size(value), name, limit);
	return f->err ? NULL : value;
}

/* A key or a hash. */
static void take_hex32(struct fields *f, uint8_t out[HASH_BYTES],
		       const char *name, enum presence presence)
{
	const char *digits = take_string(f, name, presence);

	if (has(f, name) &&
	    !hex_decode(out, HASH_BYTES, digits, strlen(digits)))
		refuse(f, name, "64 hex digits");
}

static struct evm_address take_address(struct fields *f, const char *name,
				       enum presence presence)
{
	const char *digits = take_string(f, name, presence);
	struct evm_address address = {0};

	if (has(f, name) && !evm_address_parse(&address, digits))
		refuse(f, name, "an EVM address with a valid checksum");
	return address;
}

static struct u256 take_amount(struct fields *f, const char *name)
{
	struct u256 amount = {0};

	if (!u256_parse(&amount, take_string(f, name, REQUIRED)))
		refuse(f, name, "a decimal string of base units");
	return amount;
}

static struct key_list take_members(struct fields *f)
{
	const json_t *list = take_list(f, "members", REQUIRED, LIMIT_COUNCIL);
	size_t count = json_array_size(list);
	struct public_key *keys = allocate(f, count * sizeof(*keys));

	for (size_t i = 0; keys && i < count; i++)
		if (!json_get_key(json_array_get(list, i), &keys[i]))
			refuse(f, "members", "a list of keys in hex");
	return (struct key_list){keys, (uint32_t)count};
}

static void take_council(struct fields *f, struct action_council *c)
{
	struct key_list members = take_members(f);

	c->members = members.list;
	c->count = members.count;
	c->threshold = take_u32(f, "threshold", REQUIRED);
	c->threshold_delayed = take_u32(f, "threshold_delayed", REQUIRED);
}

static void take_reputation(struct fields *f, struct action_reputation *r)
{
	take_hex32(f, r->account.b, "account", REQUIRED);
	r->kind = contribution_from_name(
		take_string(f, "contribution", REQUIRED));
	r->points = take_u64(f, "points", REQUIRED);
}

static void take_transfer(struct fields *f, struct action_transfer *t)
{
	t->chain = take_u64(f, "chain", REQUIRED);
	t->has_token = has(f, "token");
	t->token = take_address(f, "token", OPTIONAL);
	t->to = take_address(f, "to", REQUIRED);
	t->amount = take_amount(f, "amount");
}

static void take_call(struct fields *f, struct action_call *c)
{
	const char *digits = take_string(f, "data", REQUIRED);
	size_t size = strlen(digits) / 2;
	uint8_t *data = allocate(f, size);

	if (data && !hex_decode(data, size, digits, strlen(digits)))
		refuse(f, "data", "hex digits");
	c->data = (struct bytes){data, size};
	c->chain = take_u64(f, "chain", REQUIRED);
	c->target = take_address(f, "target", REQUIRED);
	c->value = take_amount(f, "value");
	c->gas = take_u64(f, "gas", REQUIRED);
	take_hex32(f, c->code_hash.b, "code_hash", REQUIRED);
	c->implementation = take_address(f, "implementation", OPTIONAL);
	c->require_true = take_flag(f, "require_true");
}

static void take_reconcile(struct fields *f, struct action_reconcile *r)
{
	const char *digits = take_string(f, "correction", REQUIRED);
	bool is_negative = digits[0] == '-';
	uint64_t size = 0;

	r->chain = take_u64(f, "chain", REQUIRED);
	if (parse_u64(digits + is_negative, &size) && size <= INT64_MAX)
		r->correction = is_negative ? -(int64_t)size : (int64_t)size;
	else
		refuse(f, "correction", "a decimal string of micro-tokens");
}

/* Any kind but an election. */
static enum err take_action(struct fields *f, struct action *a)
{
	memset(a, 0, sizeof(*a));
	a->kind = action_kind_from_name(take_string(f, "kind", REQUIRED));
	if (!action_kind_name(a->kind))
		refuse(f, "kind", "the name of an action kind");
	switch (a->kind) {
	case ACTION_TEXT:
		a->text.text = take_text(f, "text", REQUIRED);
		break;
	case ACTION_PARAMETER:
		a->parameter.key = take_text(f, "key", REQUIRED);
		a->parameter.value = take_u64(f, "value", REQUIRED);
		break;
	case ACTION_REPUTATION:
		take_reputation(f, &a->reputation);
		break;
	case ACTION_VALIDATORS:
		take_hex32(f, a->validators.key.b, "node_id", REQUIRED);
		a->validators.weight = take_u64(f, "weight", REQUIRED);
		break;
	case ACTION_COUNCIL:
		take_council(f, &a->council);
		break;
	case ACTION_UPGRADE:
		a->upgrade.version = take_u32(f, "version", REQUIRED);
		take_hex32(f, a->upgrade.build.b, "build", REQUIRED);
		a->upgrade.height = take_u64(f, "height", REQUIRED);
		break;
	case ACTION_TRANSFER:
		take_transfer(f, &a->transfer);
		break;
	case ACTION_CALL:
		take_call(f, &a->call);
		break;
	case ACTION_REGISTRARS:
		a->registrars.members = take_members(f);
		a->registrars.threshold = take_u32(f, "threshold", REQUIRED);
		break;
	case ACTION_RECONCILE:
		take_reconcile(f, &a->reconcile);
		break;
	case ACTION_CLOSE_CHAIN:
		a->close_chain.chain = take_u64(f, "chain", REQUIRED);
		a->close_chain.stake_to = take_address(f, "stake_to", OPTIONAL);
		break;
	case ACTION_OVERRIDE:
	case ACTION_APPEAL:
	case ACTION_ELECTION:
		refuse(f, "kind", "an action that an option can have");
		break;
	}
	return finish(f);
}

/* The assets that the options pay. */
struct assets {
	bool has_coin, has_token;
};

static enum err take_option(struct fields *f, struct election_option *o,
			    struct assets *paid)
{
	struct action room[LIMIT_ACTIONS];
	const json_t *list = take_list(f, "actions", OPTIONAL, LIMIT_ACTIONS);
	const struct action_list actions = {room,
					    (uint32_t)json_array_size(list)};

	o->label = take_text(f, "label", REQUIRED);
	o->description = take_text(f, "description", OPTIONAL);
	o->cost = take_u64(f, "cost", OPTIONAL);
	take_hex32(f, o->account.b, "account", OPTIONAL);
	if (finish(f))
		return f->err;
	for (uint32_t i = 0; i < actions.count; i++) {
		struct err_text why = {""};
		struct fields own = {.object = json_array_get(list, i),
				     .arena = f->arena,
				     .text = &why};

		if (take_action(&own, &room[i]))
			return err_set(f->text, own.err, "action %u: %s", i + 1,
				       why.text);
		if (room[i].kind == ACTION_TRANSFER) {
			paid->has_coin |= !room[i].transfer.has_token;
			paid->has_token |= room[i].transfer.has_token;
		}
	}
	return election_pack_actions(o, f->arena, &actions, f->text);
}

static enum election_office take_office(struct fields *f)
{
	const char *name = take_string(f, "office", OPTIONAL);

	for (uint32_t office = 1; election_office_name(office); office++)
		if (strcmp(name, election_office_name(office)) == 0)
			return office;
	if (has(f, "office"))
		refuse(f, "office", "council or registrars");
	return OFFICE_NONE;
}

static void take_rules(struct fields *f, struct election_definition *d)
{
	take(f, "kind", REQUIRED);
	if (!count_method_parse(&d->method, take_string(f, "method", REQUIRED)))
		refuse(f, "method", "the name of a counting method");
	d->seats = take_u32(f, "seats", OPTIONAL);
	if (!has(f, "seats") && !count_method_is_budget(d->method))
		d->seats = 1;
	d->max_choices = take_u32(f, "max_choices", OPTIONAL);
	d->max_score = take_u32(f, "max_score", OPTIONAL);
	d->points = take_u32(f, "points", OPTIONAL);
	d->default_option = take_u32(f, "default_option", OPTIONAL);
	if (has(f, "default_option") && d->default_option == 0)
		refuse(f, "default_option", "an option's number, from 1");
	d->budget = take_u64(f, "budget", OPTIONAL);
	d->decimals = take_u32(f, "decimals", OPTIONAL);
	d->asset_decimals = take_u32(f, "asset_decimals", OPTIONAL);
	d->unit = take_text(f, "unit", OPTIONAL);
	d->stop_at_first_misfit = take_flag(f, "stop_at_first_misfit");
	d->office = take_office(f);
	d->threshold = take_u32(f, "threshold", OPTIONAL);
	d->threshold_delayed = take_u32(f, "threshold_delayed", OPTIONAL);
}

static enum err take_election(struct fields *f, struct action *out)
{
	struct election_definition d = {0};
	struct assets paid = {0};
	const json_t *list =
		take_list(f, "options", REQUIRED, COUNT_OPTIONS_MAX);

	take_rules(f, &d);
	if (finish(f))
		return f->err;
	d.option_count = (uint32_t)json_array_size(list);
	for (uint32_t i = 0; i < d.option_count; i++) {
		struct err_text why = {""};
		struct fields own = {.object = json_array_get(list, i),
				     .arena = f->arena,
				     .text = &why};
		enum err err = take_option(&own, &d.options[i], &paid);

		if (err)
			return err_set(f->text, err, "option %u: %s", i + 1,
				       why.text);
	}
	if (count_method_is_budget(d.method) && !has(f, "asset_decimals")) {
		if (paid.has_token)
			refuse(f, "asset_decimals",
			       "set to the decimals of the token that the "
			       "budget pays");
		d.asset_decimals = paid.has_coin ? U256_COIN_PLACES : 0;
	}
	return f->err ? f->err : election_pack(out, f->arena, &d, f->text);
}

enum err action_from_json(struct action *out, struct arena *arena,
			  const json_t *value, struct err_text *text)
{
	struct fields f = {.object = value, .arena = arena, .text = text};

	if (action_kind_from_name(json_get_text(value, "kind")) ==
	    ACTION_ELECTION)
		return take_election(&f, out);
	if (take_action(&f, out))
		return f.err;
	return actions_check_form(&(struct action_list){out, 1}, text);
}
