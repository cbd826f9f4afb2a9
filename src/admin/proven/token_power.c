/* Expected responses for voting power from a token. SPEC token-power 9. */
#include "admin/proven/internal.h"

#include "admin/methods/power_methods.h"

/* How many records the search for the newest reading requests at a time. */
#define SEARCH_STEP 4U

static bool record_reading(struct proven *s, struct reading *out,
			   uint64_t epoch)
{
	const struct bytes record = record_numbered(s, RECORD_READING, epoch);

	return record.data &&
	       record_is_read(
		       s, !reading_record_read(out, (uint32_t)epoch, record));
}

static struct power_status record_status(struct proven *s)
{
	const struct bytes record = record_single(s, RECORD_POWER_STATUS);
	struct power_status status = {0};

	if (record.data &&
	    !record_is_read(s, !power_status_record_read(&status, record)))
		return (struct power_status){0};
	return status;
}

/* The last reading up to `epoch`. The epochs between are proven to have no
 * reading. */
static bool record_latest(struct proven *s, struct reading *out, uint32_t epoch)
{
	uint32_t missing = 0;

	do {
		struct governance_key key;

		if (record_reading(s, out, epoch))
			return true;
		governance_key_reading(&key, epoch);
		missing += !records_has(s->records,
					(struct bytes){key.data, key.size});
	} while (epoch-- > 0 && missing < SEARCH_STEP && !s->enough);
	return false;
}

static bool record_newest(struct proven *s, struct reading *out)
{
	const uint32_t epoch = record_totals(s).epoch;

	return record_status(s).readings > 0 && record_latest(s, out, epoch);
}

static bool record_current_power(struct proven *s, uint64_t *out,
				 struct reading *reading,
				 const struct holder *holder)
{
	if (!record_newest(s, reading))
		return false;
	if (holder_power_in(holder, reading->epoch, out))
		return true;
	return reading->epoch > 0 && record_status(s).readings > 1 &&
	       record_latest(s, reading, reading->epoch - 1) &&
	       holder_power_in(holder, reading->epoch, out);
}

/* NULL data unless the account is a holder's. */
static struct bytes holder_record(struct proven *s,
				  const struct account_view *a)
{
	struct evm_address unused;

	return holder_account_address(&unused, &a->key)
		       ? record_numbered(s, RECORD_HOLDER, a->index)
		       : (struct bytes){NULL, 0};
}

static bool find_stake(struct proven *s, uint64_t *out, struct reading *reading,
		       const struct account_view *a)
{
	const struct bytes record = holder_record(s, a);
	struct holder holder;

	*out = a->stake;
	if (!record.data ||
	    !record_is_read(s, !holder_record_read(&holder, record)))
		return true;

	const bool is_known = record_current_power(s, out, reading, &holder);

	holder_fini(&holder);
	return is_known;
}

bool record_stake(struct proven *s, uint64_t *out, const struct account_view *a)
{
	struct reading unused;

	return find_stake(s, out, &unused, a);
}

uint8_t record_stake_scale(struct proven *s, const struct account_view *a)
{
	struct reading reading = {0};
	uint64_t unused;

	return find_stake(s, &unused, &reading, a) ? reading.point.scale : 0;
}

static bool is_on_council(struct proven *s, const struct public_key *key)
{
	const struct bytes record = record_single(s, RECORD_SETTINGS);
	struct settings settings = {0};

	if (!record.data ||
	    !record_is_read(s, settings_record_read(&settings, record)))
		return false;
	for (uint32_t i = 0; i < settings.council.count; i++) {
		if (public_key_equal(&settings.council.members[i], key))
			return true;
	}
	return false;
}

uint64_t record_byte_limit(struct proven *s, const struct account_view *a,
			   const struct governance_params *params)
{
	const uint64_t limit =
		governance_param_global(params, PARAM_BYTES_PER_EPOCH);
	const uint64_t needed =
		governance_param_global(params, PARAM_PROPOSAL_MIN_STAKE);
	uint64_t power = 0;

	(void)record_stake(s, &power, a);
	if (limit <= HOLDER_BYTES_PER_EPOCH || !holder_record(s, a).data ||
	    (power > 0 && power >= needed) || is_on_council(s, &a->key))
		return limit;
	return HOLDER_BYTES_PER_EPOCH;
}

/* The reading that the request selects. */
static bool select_reading(struct proven *s, struct reading *out,
			   const json_t *params)
{
	struct proposal p;
	uint64_t number;

	if (record_proposal(s, &p, json_get_number(params, "proposal")) &&
	    proposal_has_reading(&p))
		return record_reading(s, out, p.snapshot_epoch);
	if (json_get_u64(json_object_get(params, "reading"), &number))
		return record_reading(s, out, number);
	return record_newest(s, out);
}

struct power_sum record_eligible(struct proven *s)
{
	struct power_sum total = record_totals(s).eligible;
	struct reading newest;

	if (s->head && s->head->token.source && record_newest(s, &newest))
		total.power.tokens = newest.point.base;
	return total;
}

void expect_token(json_t *o, const struct proven *s, const json_t *said)
{
	if (s->head && s->head->token.source)
		json_put(o, "token", voting_token_value(&s->head->token));
	expect_absent(o, said, (const char *const[]){"token", NULL});
}

json_t *expect_reading(struct proven *s, const json_t *params,
		       const json_t *said)
{
	json_t *o = json_object();
	struct reading reading;

	expect_token(o, s, said);
	json_put(o, "holders", json_count(record_status(s).holders));
	json_put(o, "reading",
		 select_reading(s, &reading, params) ? reading_value(&reading)
						     : json_null());
	if (json_is_object(json_object_get(o, "reading")))
		expect_absent(json_object_get(o, "reading"),
			      json_object_get(said, "reading"),
			      (const char *const[]){"scale", "lost", NULL});
	return o;
}

/* Returns false if the request names a key that belongs to no holder. */
static bool find_holder(struct proven *s, struct evm_address *address,
			struct bytes *record, const json_t *params)
{
	const bool has_address =
		evm_address_parse(address, json_get_text(params, "address"));
	json_t *key = json_incref(json_object_get(params, "key"));
	struct public_key account;
	struct account_view a;

	if (has_address) {
		holder_account_key(&account, address);
		json_decref(key);
		key = json_key(&account);
	}

	const bool has_account = record_account_of(s, &a, key) &&
				 holder_account_address(address, &a.key);

	json_decref(key);
	*record = has_account ? record_numbered(s, RECORD_HOLDER, a.index)
			      : (struct bytes){NULL, 0};
	return has_address || has_account;
}

json_t *expect_token_holder(struct proven *s, const json_t *params,
			    const json_t *said)
{
	struct reading reading;
	const bool has_reading = select_reading(s, &reading, params);
	struct evm_address address;
	struct holder holder;
	struct bytes record;

	if (!find_holder(s, &address, &record, params))
		return NULL;

	const bool is_linked =
		record.data &&
		record_is_read(s, !holder_record_read(&holder, record));
	json_t *o = token_holder_value(&address, is_linked ? &holder : NULL,
				       has_reading ? &reading : NULL);

	expect_absent(o, said, (const char *const[]){"revoked", "scale", NULL});
	if (is_linked)
		holder_fini(&holder);
	return o;
}
