/* Expected responses for accounts and their delegations. */
#include "admin/proven/internal.h"

#include "admin/methods/power_methods.h"
#include "base/protocol.h"
#include "governance/accounts/accounts.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

json_t *current_key(struct proven *s, uint32_t index)
{
	struct account_view a;

	return record_account(s, &a, index) ? json_key(&a.key) : json_null();
}

json_t *current_keys(struct proven *s, const uint32_t *list, uint32_t count)
{
	json_t *keys = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(keys, current_key(s, list[i]));
	return keys;
}

/* SPEC members 2.4. */
json_t *account_name(struct proven *s, const struct account_view *a)
{
	const struct genesis *g;
	const char *name;

	if (a->name.data || !s->head || s->head->protocol >= PROTOCOL_NAMES)
		return a->name.size ? json_text(a->name.data, a->name.size)
				    : json_null();
	g = s->whole_genesis(s->context);
	name = g && a->index < g->account_count
		       ? genesis_account_name(g, a->index)
		       : "";
	return name[0] ? json_text(name, strlen(name)) : json_null();
}

bool counts_heads(const struct proven *s)
{
	return s->head && governance_param_global(&s->head->governance,
						  PARAM_MEMBERS_EQUAL);
}

static uint64_t reputation_of(struct proven *s, const struct account_view *a)
{
	const uint32_t epoch = a->reputation ? record_totals(s).epoch : 0;
	struct accounts rules = {0};

	if (!s->head || epoch <= a->reputation_epoch)
		return a->reputation;
	rules.kept_bp = governance_param_global(&s->head->governance,
						PARAM_REPUTATION_KEPT_BP);
	return reputation_decayed(&rules, a->reputation,
				  epoch - a->reputation_epoch);
}

/* SPEC governance 3. */
bool account_is_eligible(struct proven *s, const struct account_view *a)
{
	struct governance_params params;
	uint64_t stake;

	return !a->excluded && record_stake(s, &stake, a) &&
	       (reputation_of(s, a) > 0 ||
		(record_params(s, &params, NULL) &&
		 stake >= governance_param_global(&params,
						  PARAM_VOTE_MIN_STAKE)));
}

/* --- Delegations --- */

static json_t *edge_value(struct proven *s,
			  const struct account_view *principal,
			  const struct edge *e)
{
	json_t *o = json_object(), *types = json_array();

	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		if (e->types >> (t - 1) & 1)
			json_push(types, json_word(proposal_type_name(t)));
	}
	json_put(o, "serial", json_count(e->serial));
	json_put(o, "kind", json_word(delegation_kind_name(e->kind)));
	json_put(o, "principal", json_key(&principal->key));
	json_put(o, "target", current_key(s, e->target));
	json_put(o, "types", types);
	json_put(o, "amount", e->amount ? json_u64(e->amount) : json_null());
	json_put(o, "expires_ms",
		 json_time(e->expires_ms == EDGE_FOREVER ? 0 : e->expires_ms));
	json_put(o, "from_height", json_u64(e->from));
	return o;
}

static json_t *delegations_of(struct proven *s, const struct account_view *a)
{
	const struct bytes record = record_numbered(s, RECORD_EDGES, a->index);
	json_t *list = json_array();
	struct edges_record *edges;

	if (!record.data)
		return list;
	edges = mem_alloc(sizeof(*edges));
	if (!record_is_read(s, !edges_record_read(edges, record)))
		edges->count = 0;
	for (uint32_t i = 0; i < edges->count; i++) {
		if (edge_is_alive(&edges->edge[i]))
			json_push(list, edge_value(s, a, &edges->edge[i]));
	}
	free(edges);
	return list;
}

json_t *expect_delegation(struct proven *s, const json_t *params,
			  const json_t *said)
{
	const char *end =
		json_get_flag(params, "received") ? "target" : "principal";
	struct account_view asked, principal;
	json_t *all, *key, *row, *found = NULL;
	size_t i;

	if (!record_account_of(s, &asked, json_object_get(params, "account")) ||
	    !record_account_of(s, &principal,
			       json_object_get(said, "principal")))
		return NULL;
	all = delegations_of(s, &principal);
	key = json_key(&asked.key);
	json_array_foreach (all, i, row) {
		if (json_get_number(row, "serial") ==
			    json_get_number(said, "serial") &&
		    json_equal(json_object_get(row, end), key))
			found = row;
	}
	json_incref(found);
	json_decref(key);
	json_decref(all);
	return found;
}

/* --- Holdings --- */

static json_t *holder_value(struct proven *s, const struct account_view *a,
			    const json_t *said)
{
	json_t *o = json_object();
	uint64_t stake;

	json_put_flag(o, "power_unknown", !record_stake(s, &stake, a));
	json_put_scale(o, record_stake_scale(s, a));
	expect_absent(o, said,
		      (const char *const[]){"power_unknown", "scale", NULL});
	json_put(o, "account", json_key(&a->key));
	json_put(o, "stake", json_u64(stake));
	json_put(o, "reputation", json_u64(reputation_of(s, a)));
	json_put(o, "eligible", json_boolean(account_is_eligible(s, a)));
	return o;
}

/* Returns the sum of the lots. */
static uint64_t put_lots(json_t *o, const char *name,
			 const struct account_view *a)
{
	json_t *list = json_array();
	struct reader r = a->lots;
	uint64_t sum = 0;

	for (uint64_t i = 0; i < a->lot_count; i++) {
		const uint64_t mature_ms = read_varint(&r),
			       amount = read_varint(&r);

		json_push(list, json_pack("{soso}", "amount", json_u64(amount),
					  "mature_ms", json_u64(mature_ms)));
		sum += amount;
	}
	json_put(o, name, list);
	return sum;
}

/* `r` is positioned after the nonce window of record `N`. */
static void put_budget(json_t *o, struct proven *s,
		       const struct account_view *a, struct reader *r)
{
	struct governance_params params;
	uint32_t epoch, bytes;

	read_lend(r, 2 * sizeof(uint32_t)); /* the account's votes */
	epoch = read_u32(r);
	bytes = read_u32(r);
	json_put(o, "bytes_used",
		 json_u64(epoch == record_totals(s).epoch ? bytes : 0));
	if (record_params(s, &params, NULL))
		json_put(o, "bytes_limit",
			 json_u64(record_byte_limit(s, a, &params)));
}

/* SPEC ledger 4. An absent record or field means that its values are zero. Only
 * a network of version 9 or later reports a budget. */
static void put_nonces(json_t *o, struct proven *s,
		       const struct account_view *a, const json_t *said)
{
	struct governance_key key;
	struct bytes record;
	struct reader r;

	key.size = ledger_key_nonces(key.data, a->index);
	record = record_at(s, &key);
	reader_init(&r, record.data, record.size);
	json_put(o, "nonce", json_u64(read_u64(&r)));
	json_put(o, "nonces_used", json_u64(read_u64(&r)));
	if (json_object_get(said, "bytes_limit"))
		put_budget(o, s, a, &r);
}

json_t *linked_address(struct proven *s, uint32_t account)
{
	const struct bytes record = record_numbered(s, RECORD_LINK, account);
	struct evm_address address;

	if (!record.data ||
	    !record_is_read(s, record.size >= sizeof(address.b)))
		return json_null();
	memcpy(address.b, record.data, sizeof(address.b));
	return json_address(&address);
}

json_t *expect_holder(struct proven *s, const json_t *params,
		      const json_t *said)
{
	struct account_view a;
	uint64_t maturing;
	json_t *o;

	(void)params;
	if (!record_account_of(s, &a, json_object_get(said, "account")))
		return NULL;
	o = holder_value(s, &a, said);
	maturing = put_lots(o, "lots", &a);
	json_object_del(o, "lots");
	if (maturing > 0 || json_object_get(said, "stake_maturing"))
		json_put(o, "stake_maturing", json_u64(maturing));
	return o;
}

json_t *expect_power(struct proven *s, const json_t *params, const json_t *said)
{
	struct account_view a;
	json_t *o;

	if (!record_account_of(s, &a, json_object_get(params, "account")))
		return NULL;
	o = holder_value(s, &a, said);
	put_lots(o, "maturing", &a);
	json_put(o, "lent", delegations_of(s, &a));
	return o;
}

json_t *expect_voter(struct proven *s, const json_t *params, const json_t *said)
{
	struct account_view a;
	json_t *o;

	if (!record_account_of(s, &a, json_object_get(params, "account")))
		return NULL;
	o = holder_value(s, &a, said);

	const uint64_t stake = json_get_number(o, "stake");

	json_put(o, "index", json_count(a.index));
	json_put(o, "stake", json_u64(stake + put_lots(o, "lots", &a)));
	json_put(o, "stake_mature", json_u64(stake));
	json_put(o, "quadratic", json_u64(power_quadratic(stake)));
	json_put(o, "excluded", json_boolean(a.excluded));
	json_put(o, "one_member_one_vote", json_boolean(counts_heads(s)));
	put_member_state(o, s, &a, said);
	put_nonces(o, s, &a, said);
	json_put(o, "eth_address", linked_address(s, a.index));
	json_put_flag(o, "wallet_recovery",
		      record_numbered(s, RECORD_LINK, a.index).size >
			      EVM_ADDRESS_BYTES);
	/* A node reports only an unusually high number. */
	if (json_object_get(said, "key_changes"))
		json_put(o, "key_changes", json_count(a.former_count));
	expect_absent(o, said, (const char *const[]){"wallet_recovery", NULL});
	json_put(o, "delegations", delegations_of(s, &a));
	return o;
}
