#include "admin/proven/internal.h"

#include <stdio.h>
#include <string.h>

/* SPEC proofs 3. */
static const struct proven_method METHODS[RPC_METHOD_COUNT] = {
	[RPC_NETWORK_GET] = {expect_network, NULL, false},
	[RPC_PROPOSAL_GET] = {expect_proposal, NULL, false},
	[RPC_PROPOSAL_LIST] = {expect_proposal_row, "proposals", false},
	[RPC_PROPOSAL_PROXIES] = {expect_proxy_row, "proxies", false},
	[RPC_TALLY_GET] = {expect_tally, NULL, false},
	[RPC_ELECTION_GET] = {expect_election, NULL, false},
	[RPC_VOTE_GET] = {expect_ballot, NULL, false},
	[RPC_VOTE_LIST] = {expect_vote_row, "votes", false},
	[RPC_PLAINTEXT_LIST] = {expect_plaintexts, NULL, false},
	[RPC_VOTER_GET] = {expect_voter, NULL, false},
	[RPC_VOTER_POWER] = {expect_power, NULL, false},
	[RPC_VOTER_AGENDA] = {expect_proposal_row, "votes", false},
	[RPC_VOTER_BALLOTS] = {expect_cast_row, "ballots", false},
	[RPC_VOTER_LIST] = {expect_holder, "voters", false},
	[RPC_DELEGATION_LIST] = {expect_delegation, "delegations", true},
	[RPC_POWER_GET] = {expect_reading, NULL, false},
	[RPC_POWER_HOLDER] = {expect_token_holder, NULL, false},
	[RPC_PARAMS_LIST] = {expect_param, "params", false},
	[RPC_STATS_GET] = {expect_stats, NULL, false},
	[RPC_COUNCIL_GET] = {expect_council, NULL, false},
	[RPC_COUNCIL_ACT] = {expect_council_act, NULL, false},
	[RPC_COUNCIL_ACTS] = {expect_council_row, "acts", false},
	[RPC_OFFICE_LIST] = {expect_offices, NULL, false},
	[RPC_MEETING_GET] = {expect_meeting, NULL, false},
	[RPC_MEETING_LIST] = {expect_meeting_row, "meetings", false},
	[RPC_MEMBER_GET] = {expect_member, NULL, false},
	[RPC_MEMBER_LIST] = {expect_member_row, "members", false},
	[RPC_REGISTRARS_GET] = {expect_registrars, NULL, false},
	[RPC_REGISTER_ACT] = {expect_register_act, NULL, false},
	[RPC_REGISTER_ACTS] = {expect_register_row, "acts", false},
};

const struct proven_method PROVEN_CHAINS = {expect_chain, "chains", false};

const struct proven_method *proven_method(enum rpc_method_id method)
{
	return METHODS[method].expect ? &METHODS[method] : NULL;
}

void expect_absent(json_t *expected, const json_t *said,
		   const char *const *names)
{
	for (; *names; names++) {
		if (json_object_get(said, *names) &&
		    !json_object_get(expected, *names))
			json_put(expected, *names, json_null());
	}
}

/* Return the member name for a key, or the names for a list of keys. */
static json_t *names_of(struct proven *s, const json_t *keys)
{
	struct account_view a;
	const json_t *key;
	json_t *names;
	size_t i;

	if (!json_is_array(keys))
		return record_account_of(s, &a, keys) ? account_name(s, &a)
						      : json_null();
	names = json_array();
	json_array_foreach (keys, i, key)
		json_push(names, names_of(s, key));
	return names;
}

/* Add the expected name wherever the response has a name next to an expected
 * key. */
static void add_names(struct proven *s, json_t *expected, const json_t *said)
{
	json_t *names, *part;
	const char *field;
	size_t i;

	json_array_foreach (expected, i, part)
		add_names(s, part, json_array_get(said, i));
	if (!json_is_object(expected) || s->enough)
		return;
	names = json_object();
	json_object_foreach (expected, field, part) {
		char beside[80] = "name";

		if (strcmp(field, "account") != 0)
			strcpy(mempcpy(beside, field, strnlen(field, 64)),
			       json_is_array(part) ? "_names" : "_name");
		if (json_object_get(said, beside))
			json_put(names, beside, names_of(s, part));
		add_names(s, part, json_object_get(said, field));
	}
	json_object_update_new(expected, names);
}

void proven_names(struct proven *s, json_t *answer)
{
	add_names(s, answer, answer);
}

static json_t *expect_named(struct proven *s, const struct proven_method *m,
			    const json_t *params, const json_t *said)
{
	json_t *expected = m->expect(s, params, said);

	add_names(s, expected, said);
	return expected;
}

json_t *proven_answer(struct proven *s, const struct proven_method *m,
		      const json_t *params, const json_t *answer)
{
	const json_t *said;
	json_t *rows;

	s->torn = false;
	s->unreadable = false;
	if (!m->list)
		return expect_named(s, m, params, answer);
	said = json_object_get(answer, m->list);
	rows = json_array();
	for (size_t i = 0;
	     i < json_array_size(said) && !s->enough && !s->unreadable; i++) {
		json_t *row =
			expect_named(s, m, params, json_array_get(said, i));

		json_push(rows, row ? row : json_null());
	}
	return json_pack("{so}", m->list, rows);
}

static bool is_there(struct proven *s, const char *name, const json_t *value)
{
	struct account_view a;
	struct public_key key;
	uint64_t number = 0;

	if (strcmp(name, "proposal") == 0 || strcmp(name, "not_voted") == 0)
		return json_get_u64(value, &number) &&
		       record_numbered(s, RECORD_PROPOSAL, number).data;
	return !json_get_key(value, &key) || record_account_of(s, &a, value);
}

bool proven_exists(struct proven *s, const struct proven_method *m,
		   const json_t *params)
{
	const char *name;
	json_t *value;
	bool exists;

	json_object_foreach ((json_t *)(uintptr_t)params, name, value) {
		if (!is_there(s, name, value))
			return false;
	}
	if (m->list)
		return true;
	value = m->expect(s, params, NULL);
	exists = json_object_size(value) > 0;
	s->undecided = value && !exists;
	json_decref(value);
	return exists;
}
