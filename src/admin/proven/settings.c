/* Expected responses for network-wide data: protocol version, parameters,
 * totals and the council. */
#include "admin/proven/internal.h"

/* The protocol version increases at a given height without any record changing.
 * The state therefore proves only a lower bound, which is all that signing
 * depends on. */
static void expect_named_trustees(json_t *o, struct proven *s)
{
	const struct bytes record = record_single(s, RECORD_NAMED);
	struct named_trustees named = {0};
	struct reader r;

	reader_init(&r, record.data, record.size);
	if (record.data)
		record_is_read(s, named_trustees_read(&named, &r));
	json_put(o, "trustees", keys_value(named_trustees_keys(&named)));
}

json_t *expect_network(struct proven *s, const json_t *params,
		       const json_t *said)
{
	const struct bytes record = record_single(s, RECORD_SETTINGS);
	const uint32_t least =
		record.data ? settings_record_protocol(record, s->height + 1)
			    : 0;
	const uint64_t protocol = json_get_number(said, "protocol");
	json_t *o = json_object();

	(void)params;
	json_put(o, "protocol",
		 json_count(protocol > least && protocol <= UINT32_MAX
				    ? protocol
				    : least));
	if (json_object_get(said, "trustees"))
		expect_named_trustees(o, s);
	if (s->head) {
		json_put(o, "genesis_hash", json_hash(&s->genesis_hash));
		json_put(o, "chain_id", json_string(s->head->chain_id));
	}
	expect_token(o, s, said);
	return o;
}

json_t *expect_param(struct proven *s, const json_t *params, const json_t *said)
{
	const char *name = json_get_text(said, "name");
	struct governance_param_info info;
	struct param_change change;
	struct governance_params now;
	struct settings settings;
	size_t index, ours;
	json_t *o = json_object();

	(void)params;
	if (!record_params(s, &now, &settings) ||
	    !record_params_supplement(s, &now, &settings))
		return o;
	index = genesis_param_find(name);
	if (!record_is_read(s, index < GENESIS_PARAM_COUNT))
		return o;
	genesis_param_info(&info, index);
	ours = governance_param_find(name);
	change = ours < PARAM_COUNT ? settings.change[ours]
				    : settings.network_change[index];
	json_put(o, "name", json_string(info.name));
	json_put(o, "value",
		 json_u64(ours < PARAM_COUNT ? now.value[ours]
					     : settings.network.value[index]));
	json_put(o, "pending",
		 change.pending ? json_u64(change.next) : json_null());
	json_put(o, "changed_ms", json_time(change.changed_ms));
	return o;
}

json_t *expect_stats(struct proven *s, const json_t *params, const json_t *said)
{
	struct totals t = record_totals(s);
	json_t *o = json_object();

	(void)params;
	(void)said;
	t.eligible = record_eligible(s);
	json_put(o, "epoch", json_count(t.epoch));
	json_put(o, "accounts", json_count(t.accounts));
	json_put(o, "voters", json_eligible(&t.eligible));
	json_put(o, "stake", json_u64(t.eligible.power.tokens));
	json_put(o, "quadratic", json_u64(t.eligible.power.quadratic));
	json_put(o, "reputation", json_u64(t.eligible.power.reputation));
	json_put(o, "treasury", json_u64(t.treasury));
	json_put(o, "proposals", json_count(t.proposals));
	return o;
}

/* --- EVM chains --- */

static json_t *read_contracts(struct reader *r)
{
	struct chain_contracts c;

	read_copy(r, c.gateway.b, EVM_ADDRESS_BYTES);
	read_copy(r, c.treasury.b, EVM_ADDRESS_BYTES);
	read_copy(r, c.vault.b, EVM_ADDRESS_BYTES);
	read_copy(r, c.parameters.b, EVM_ADDRESS_BYTES);
	read_copy(r, c.token.b, EVM_ADDRESS_BYTES);
	return json_contracts(&c);
}

/* Record `H`. The first chain that opened is the main one. */
json_t *expect_chain(struct proven *s, const json_t *params, const json_t *said)
{
	const uint64_t id = json_get_number(said, "chain");
	struct governance_key key;
	struct bytes record;
	struct reader r;
	uint64_t opened;
	json_t *o;

	(void)params;
	if (id == 0) /* That key belongs to a different record. */
		return NULL;
	governance_key_chain(&key, id);
	record = record_at(s, &key);
	reader_init(&r, record.data, record.size);
	read_varint(&r); /* its place */
	opened = read_varint(&r);
	o = json_pack("{sosbsb}", "chain", json_u64(id), "open", opened > 0,
		      "main", opened == 1);
	if (opened > 0)
		json_put(o, "contracts", read_contracts(&r));
	record_is_read(s, !record.data || !r.bad);
	return o;
}

/* --- The council --- */

json_t *expect_council(struct proven *s, const json_t *params,
		       const json_t *said)
{
	const struct bytes record = record_single(s, RECORD_SETTINGS);
	const struct totals t = record_totals(s);
	struct settings settings = {0};
	const struct council *c = &settings.council;
	json_t *o;

	(void)params;
	(void)said;
	if (!record.data ||
	    !record_is_read(s, settings_record_read(&settings, record)))
		return NULL;
	o = json_object();
	json_put(o, "members",
		 keys_value((struct key_list){c->members, c->count}));
	json_put(o, "threshold", json_count(c->threshold));
	json_put(o, "threshold_delayed", json_count(c->threshold_delayed));
	json_put(o, "acts", json_count(t.council_acts));
	return o;
}

static json_t *read_account(struct proven *s, struct reader *r)
{
	return current_key(s, (uint32_t)read_varint_max(r, UINT32_MAX));
}

static json_t *read_actions(const struct proven *s, struct reader *r)
{
	struct action room[ACTIONS_MAX];
	struct action_list list;

	if (actions_read(&list, room, read_blob(r, ACTIONS_BYTES_MAX)))
		return actions_value(&list, proven_token_unit(s));
	r->bad = true;
	return json_null();
}

/* SPEC governance 15, record `Q`. */
static json_t *act_of(struct proven *s, uint64_t number, bool with_actions)
{
	const struct bytes record = record_numbered(s, RECORD_ACT, number);
	json_t *o, *approvals;
	const char *state;
	struct bytes title;
	struct reader r;
	int failure;

	if (!record.data)
		return NULL;
	reader_init(&r, record.data, record.size);
	o = json_object();
	json_put(o, "act", json_count(number));
	state = act_state_name(read_u8(&r));
	json_put(o, "state", json_word(state));
	json_put(o, "author", read_account(s, &r));
	json_put(o, "nonce", json_u64(read_varint(&r)));
	json_put(o, "created_ms", json_time(read_varint(&r)));
	json_put(o, "due_ms", json_time(read_varint(&r)));
	failure = (int)read_varint_max(&r, INT16_MAX);
	json_put(o, "failure",
		 failure ? json_string(error_name(error_from_number(failure)))
			 : json_null());
	json_put(o, "ratification",
		 json_ordinal((uint32_t)read_varint_max(&r, UINT32_MAX)));
	approvals = json_array();
	for (uint8_t left = read_u8(&r); left > 0; left--)
		json_push(approvals, read_account(s, &r));
	json_put(o, "approvals", approvals);
	title = read_blob(&r, LIMIT_TITLE_BYTES);
	json_put(o, "title", json_text(title.data, title.size));
	if (with_actions) {
		json_put(o, "actions", read_actions(s, &r));
		json_put(o, "revert", read_actions(s, &r));
	}
	record_is_read(s, state && !r.bad);
	return o;
}

json_t *expect_council_act(struct proven *s, const json_t *params,
			   const json_t *said)
{
	(void)said;
	return act_of(s, json_get_number(params, "act"), true);
}

json_t *expect_council_row(struct proven *s, const json_t *params,
			   const json_t *said)
{
	(void)params;
	return act_of(s, json_get_number(said, "act"), false);
}
