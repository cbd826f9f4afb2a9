/* Tests of the ledger's rules for voting power from a token. */
#include "tests/unit/governance/power/fixture.h"

#include "base/arena.h"
#include "governance/elections/definition.h"
#include "governance/offices/offices.h"
#include "governance/validators/sponsor.h"

#include <stdio.h>
#include <stdlib.h>

#include "tests/unit/support/suite.h"

#define NONE	  UINT64_MAX
#define MINUTE_MS (60 * MS_SECOND)

static const struct proposal *proposal(uint32_t number)
{
	return governance_proposal(gov(), number);
}

static uint64_t votes(uint32_t number, enum choice choice)
{
	return proposal(number)->tally.choice[choice - 1].power.tokens;
}

static enum err check_entry(struct power_entry entry)
{
	return governance_check_entry(gov(), newest_epoch(), &entry, now_ms(),
				      NULL);
}

static struct power_entry plain(uint32_t address, uint64_t power)
{
	return (struct power_entry){address_of(address), power};
}

static void set(const char *name, uint64_t value)
{
	assert_int_equal(genesis_param_set(&net->genesis, name, value, NULL),
			 ERR_OK);
}

static struct action parameter(const char *name, uint64_t value)
{
	return (struct action){
		.kind = ACTION_PARAMETER,
		.parameter = {{(const uint8_t *)name, strlen(name)}, value}};
}

/* ---- Readings and pages ---- */

static void test_the_first_candidate_with_a_quorum_is_the_reading(void **state)
{
	(void)state;
	set("proposal.min_stake", 0);
	network_start_unread();
	assert_true(governance_reading_is_due(gov(), START_MS));
	assert_int_equal(send_tx(0, motion(NULL)), ERR_NO_READING);
	assert_int_equal(send_tx(SPARE_NODE, reading_page(BASE)),
			 ERR_UNAUTHORISED);
	assert_int_equal(send_tx(3, reading_page(1)), ERR_OK);
	assert_int_equal(send_tx(0, reading_page(BASE)), ERR_OK);
	assert_int_equal(send_tx(1, confirmation(2, 1)), ERR_OK);
	assert_int_equal(send_tx(1, confirmation(2, 1)), ERR_OK);
	assert_null(governance_newest_reading(gov()));
	assert_int_equal(send_tx(2, confirmation(2, 3)), ERR_MALFORMED);
	assert_int_equal(send_tx(2, confirmation(2, 1)), ERR_OK);
	assert_int_equal(governance_reading(gov(), 0)->point.base, BASE);
	assert_null(governance_page_at(gov(), 0));

	/* Latecomers are refused at admission, and have no effect in a block.
	 */
	assert_int_equal(admit_tx(3, confirmation(2, 1), now_ms()),
			 ERR_UNKNOWN_PAGE);
	assert_int_equal(send_tx(3, confirmation(2, 1)), ERR_OK);
	assert_int_equal(send_tx(3, confirmation(3, 1)), ERR_UNKNOWN_PAGE);
	assert_int_equal(admit_tx(3, reading_page(1), now_ms()),
			 ERR_NO_READING);
	assert_int_equal(send_tx(3, reading_page(1)), ERR_OK);
	assert_int_equal(last_page(), 2);

	/* An idle network has not made the next epoch's first block yet. */
	assert_int_equal(admit_tx(3, reading_page(1), START_MS + MS_HOUR),
			 ERR_OK);
	assert_int_equal(send_tx(0, motion(NULL)), ERR_OK);
}

static void test_a_false_entry_blocks_no_other(void **state)
{
	(void)state;
	network_start();

	const struct power_entry entries[] = {granted(0, 0, VOTER + 9),
					      granted(1, RICH, VOTER + 1),
					      granted(2, BASE, VOTER + 2)};
	struct page_bits left;

	settle(entries_page(0, entries, 3), 2);
	assert_null(holder_of(0));
	assert_int_equal(power_of(1, 0), RICH);
	assert_null(holder_of(2));

	const struct power_page *page = governance_page(gov(), last_page());

	assert_true(page_unconfirmed(&left, page, 3));
	assert_int_equal(left.b[0], 5);
	assert_false(page_unconfirmed(&left, page, 0));
	join(0, RICH);
	assert_int_equal(power_of(0, 0), RICH);
	assert_int_equal(governance_reading(gov(), 0)->attested, 2 * RICH);
	pass_time(PAGE_LIFETIME_MS);
	assert_null(governance_page_at(gov(), 0));
}

static void test_a_sponsor_fills_only_its_own_slots(void **state)
{
	(void)state;
	network_start();
	assert_int_equal(send_tx(0, probe_page()), ERR_OK);
	block_begin(1);
	for (uint32_t i = 0; i < 20; i++)
		assert_int_equal(apply_tx(3, probe_page()), ERR_OK);
	block_end();
	assert_int_equal(governance_power_status(gov())->pages,
			 1 + PAGES_PER_SEAT);
	assert_int_equal(governance_page_at(gov(), 0)->sponsor, 0);
	assert_int_equal(governance_page_at(gov(), 1)->number,
			 last_page() - PAGES_PER_SEAT + 1);
	join(0, RICH);
	assert_int_equal(power_of(0, 0), RICH);
}

static void test_a_change_of_validators_closes_open_pages(void **state)
{
	(void)state;
	network_start();
	join(0, RICH);

	const struct power_entry entry = granted(1, RICH, VOTER + 1);

	assert_int_equal(send_tx(3, entries_page(0, &entry, 1)), ERR_OK);
	assert_int_equal(send_tx(0, confirmation(last_page(), 1)), ERR_OK);
	assert_int_equal(send_tx(0, (struct payload){.kind = PAYLOAD_LEAVE}),
			 ERR_OK);
	assert_non_null(governance_next_validators(gov()));
	net->block.seals = true;
	pass_time(1);
	net->block.seals = false;
	net->block.epoch++;
	assert_int_equal(send_tx(1, confirmation(last_page(), 1)), ERR_OK);
	assert_null(governance_page_at(gov(), 0));
	assert_null(holder_of(1));
	assert_int_equal(send_tx(0, probe_page()), ERR_UNAUTHORISED);
}

/* ---- Votes ---- */

static void test_a_vote_uses_one_reading(void **state)
{
	(void)state;
	set("standard.voting_ms", 5 * MS_HOUR);
	set("power.outage_ms", MS_DAY);
	network_start();
	join(0, RICH);

	const uint32_t number = open_vote(motion(NULL));

	assert_int_equal(proposal(number)->total.power.tokens, BASE);
	assert_int_equal(send_tx(VOTER, ballot(number, CHOICE_FOR)), ERR_OK);
	assert_int_equal(send_tx(0, ballot(number, CHOICE_FOR)),
			 ERR_NOT_ELIGIBLE);

	/* The tokens move to address 1. */
	for (uint32_t i = 0; i < 3; i++)
		read_again();
	join(1, RICH);
	assert_int_equal(send_tx(VOTER + 1, ballot(number, CHOICE_FOR)),
			 ERR_POWER_UNKNOWN);
	attest(0, plain(1, 0));
	attest(0, plain(1, RICH));
	assert_int_equal(send_tx(VOTER + 1, ballot(number, CHOICE_FOR)),
			 ERR_NOT_ELIGIBLE);
	assert_int_equal(votes(number, CHOICE_FOR), RICH);

	assert_int_equal(governance_live_reading(gov(), 1)->epoch, 2);
	assert_int_equal(governance_live_reading(gov(), 2)->epoch, 0);
	assert_null(governance_live_reading(gov(), 3));

	const struct power_entry late = plain(1, 1);

	assert_int_equal(send_tx(0, entries_page(1, &late, 1)), ERR_NO_READING);
	assert_int_equal(
		governance_check_entry(gov(), 1, &late, now_ms(), NULL),
		ERR_NO_READING);
	pass_time(proposal(number)->voting_end_ms - now_ms());
	settle(probe_page(), 1);
	pass_time(1);
	assert_int_equal(proposal(number)->state, STATE_PASSED);
	assert_null(governance_live_reading(gov(), 2));
	attest(3, plain(1, RICH));
	assert_int_equal(holder_of(1)->power_count, 1);
}

/* GovernorCountingSimple: for + abstain >= quorum, and for > against. */
static void test_outcomes_equal_those_of_a_governor(void **state)
{
	static const struct {
		uint64_t power[CHOICES];
		enum proposal_state end;
	} CASES[] = {
		{{BASE / 25, 0, 0}, STATE_PASSED},
		{{BASE / 25 - 1, 0, 0}, STATE_REJECTED},
		{{1, 0, BASE / 25 - 1}, STATE_PASSED},
		{{BASE / 25 - 1, BASE / 50, 0}, STATE_REJECTED},
		{{RICH, RICH, 0}, STATE_REJECTED},
		{{RICH + 1, RICH, 0}, STATE_PASSED},
		{{0, 0, RICH}, STATE_REJECTED},
	};

	(void)state;
	set("vote.min_stake", 1);
	network_start();
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		read_again();
		join(0, RICH);

		const uint32_t number = open_vote(motion(NULL));

		for (uint32_t choice = 1; choice <= CHOICES; choice++) {
			const uint64_t power = CASES[i].power[choice - 1];

			join(choice, power);
			assert_int_equal(send_tx(VOTER + choice,
						 ballot(number, choice)) ==
						 ERR_OK,
					 power > 0);
		}
		pass_time(VOTING_MS);
		assert_int_equal(proposal(number)->state, CASES[i].end);
	}
}

static void test_a_proposer_needs_current_power(void **state)
{
	const struct payload name = {.kind = PAYLOAD_SET_NAME,
				     .set_name = {{(const uint8_t *)"Ada", 3}}};
	const struct payload cancel = {.kind = PAYLOAD_CANCEL,
				       .cancel.proposal = 1};
	uint32_t account;

	(void)state;
	network_start();
	join(0, RICH);
	join(1, TOKEN);
	assert_int_equal(send_tx(VOTER + 1, motion(NULL)),
			 ERR_BELOW_MINIMUM_STAKE);
	assert_int_equal(send_tx(0, motion(NULL)), ERR_NOT_ELIGIBLE);
	assert_int_equal(send_tx(VOTER + 1, name), ERR_OK);
	read_again();
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
	assert_true(
		governance_find_account(gov(), &account, &holder_of(0)->key));
	assert_int_equal(governance_ballot_weight(gov(), proposal(1), account),
			 RICH);
	attest(1, plain(0, 0));
	assert_int_equal(send_tx(VOTER + 1, cancel), ERR_UNAUTHORISED);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_BELOW_MINIMUM_STAKE);
	read_again();
	assert_int_equal(send_tx(VOTER + 1, name), ERR_POWER_UNKNOWN);
}

static void test_small_holders_have_a_small_byte_budget(void **state)
{
	static uint8_t text[HOLDER_BYTES_PER_EPOCH];
	struct payload large = motion(NULL);

	(void)state;
	large.submit.description =
		(struct bytes){memset(text, 'x', sizeof(text)), sizeof(text)};
	network_start();
	join(0, RICH);
	join(1, TOKEN);
	assert_int_equal(send_tx(VOTER + 1, large), ERR_BYTE_BUDGET);
	assert_int_equal(send_tx(VOTER, large), ERR_OK);
}

/* ---- Accounts and keys ---- */

static void test_new_accounts_are_bounded(void **state)
{
	(void)state;
	set("holder.per_epoch", 2);
	net->genesis.council = (struct council){
		.count = 1, .threshold = 1, .threshold_delayed = 1};
	net->genesis.council.members[0] = account_key_of(9);
	network_start();
	assert_int_equal(check_entry(plain(0, RICH)), ERR_POWER_UNKNOWN);
	assert_int_equal(check_entry(granted(0, TOKEN - 1, VOTER)),
			 ERR_BELOW_MINIMUM_STAKE);
	assert_int_equal(check_entry(granted(0, BASE + 1, VOTER)),
			 ERR_ABOVE_SUPPLY);
	for (uint32_t i = 0; i < 5; i++)
		join(i, 2 * TOKEN);
	assert_null(holder_of(4));
	assert_int_equal(governance_holder_minimum(gov(), now_ms()), 4 * TOKEN);
	assert_int_equal(governance_holder_minimum(gov(), now_ms() + MS_HOUR),
			 TOKEN);
	join(9, 0);
	assert_int_equal(power_of(9, 0), 0);
	join(5, BASE - 8 * TOKEN + 1);
	assert_null(holder_of(5));
	join(5, BASE - 8 * TOKEN);
	assert_int_equal(governance_reading(gov(), 0)->attested, BASE);
	read_again();
	join(4, TOKEN);
	assert_int_equal(governance_power_status(gov())->new_holders, 1);
}

static void test_a_new_key_changes_the_same_ballot(void **state)
{
	(void)state;
	network_start();

	const struct power_entry first = granted(0, RICH, VOTER);

	attest(0, first);

	const uint32_t number = open_vote(motion(NULL));

	assert_int_equal(send_tx(VOTER, ballot(number, CHOICE_FOR)), ERR_OK);
	attest(0, granted(0, RICH, VOTER + 50));
	assert_int_equal(check_entry(first), ERR_GRANT_OUTDATED);
	attest(0, first);
	assert_int_equal(send_tx(VOTER, ballot(number, CHOICE_FOR)),
			 ERR_KEY_REPLACED);
	assert_int_equal(send_tx(VOTER + 50, ballot(number, CHOICE_AGAINST)),
			 ERR_OK);
	assert_int_equal(votes(number, CHOICE_FOR), 0);
	assert_int_equal(votes(number, CHOICE_AGAINST), RICH);

	/* A key serves one account, and a replaced key can return. */
	assert_int_equal(check_entry(granted(1, RICH, VOTER)), ERR_KEY_IN_USE);
	assert_int_equal(check_entry(granted(1, RICH, 0)), ERR_KEY_IN_USE);
	attest(0, granted(1, RICH, VOTER + 50));
	assert_null(holder_of(1));
	pass_time(MS_SECOND);
	attest(0, granted(0, RICH, VOTER));
	assert_int_equal(holder_of(0)->retired_count, 1);
	assert_int_equal(send_tx(VOTER, ballot(number, CHOICE_FOR)), ERR_OK);
}

static void test_grants_expire(void **state)
{
	(void)state;
	network_start();

	struct power_entry entry = granted(0, RICH, VOTER);

	entry.grant.issued_s += GRANT_SKEW_S + 1;
	assert_int_equal(check_entry(entry), ERR_GRANT_EXPIRED);
	entry.grant.issued_s = now_ms() / MS_SECOND - GRANT_LIFETIME_S;
	attest(0, entry);
	assert_null(holder_of(0));
	entry.grant.issued_s++;
	attest(0, entry);
	assert_int_equal(check_entry(entry), ERR_OK);
	assert_int_equal(admit_tx(VOTER, motion(NULL), now_ms()), ERR_OK);
	pass_time(MS_SECOND);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_GRANT_EXPIRED);
	join(0, RICH);
	net->valid_ms = HOLDER_RETIRED_MS + 1;
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_VALIDITY_TOO_LONG);
	net->valid_ms--;
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
}

static size_t stored_records(void)
{
	return net->twins.running.records.count;
}

static void test_replaced_keys_take_bounded_space(void **state)
{
	const uint32_t holders = 7;
	const uint32_t rounds = HOLDER_RETIRED_KEYS + 1;
	struct power_entry entries[7];

	(void)state;
	set("epoch.length_ms", 365 * MS_DAY);
	network_start();
	for (uint32_t round = 0; round < 3 * rounds; round++) {
		const size_t before = stored_records();

		pass_time(MS_SECOND);
		for (uint32_t i = 0; i < holders; i++)
			entries[i] =
				granted(i, TOKEN, VOTER + holders * round + i);
		if (round == rounds) {
			assert_int_equal(check_entry(entries[0]), ERR_KEY_RATE);
			settle(entries_page(0, entries, holders), 0x7f);
			assert_false(public_key_equal(&holder_of(0)->key,
						      &entries[0].grant.key));
		}
		if (round >= rounds)
			pass_time(HOLDER_RETIRED_MS);
		settle(entries_page(0, entries, holders), 0x7f);
		assert_true(public_key_equal(&holder_of(0)->key,
					     &entries[0].grant.key));
		assert_true(round < rounds || stored_records() == before);
	}
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_UNKNOWN_ACCOUNT);

	/* One page drops a key and gives it to another address. */
	pass_time(HOLDER_RETIRED_MS);
	entries[0] = granted(0, TOKEN, VOTER);
	entries[1] = granted(9, TOKEN, 0);
	entries[1].grant.key = holder_of(0)->retired[0].key;
	settle(entries_page(0, entries, 2), 3);
	assert_non_null(holder_of(9));
}

static struct power_entry revocation(uint32_t address, uint32_t key,
				     enum grant_kind kind)
{
	struct power_entry entry = granted(address, RICH, key);

	entry.grant.kind = kind;
	(void)snprintf(entry.grant.site, GRANT_SITE_BYTES, "https://a.org");
	return entry;
}

static void test_a_wallet_revokes_without_the_key(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_SITE_GRANTS;
	network_start();

	const struct power_entry used = granted(0, RICH, VOTER);
	const struct power_entry withheld = granted(1, RICH, VOTER + 1);

	attest(0, used);
	pass_time(MS_SECOND);

	const struct power_entry end =
		revocation(0, VOTER + 5, GRANT_REVOCATION);

	attest(0, end);
	attest(0, revocation(1, VOTER + 5, GRANT_REVOCATION));
	attest(0, used);
	assert_int_equal(check_entry(withheld), ERR_GRANT_OUTDATED);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_KEY_REPLACED);
	assert_int_equal(send_tx(VOTER + 5, motion(NULL)), ERR_UNKNOWN_ACCOUNT);
	assert_int_equal(holder_check_key(holder_of(0), &holder_of(0)->key,
					  now_ms(), NULL),
			 ERR_KEY_REPLACED);
	pass_time(MS_SECOND);
	join(0, RICH);
	attest(0, end);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
}

static void test_a_key_surrenders_only_its_own_grant(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_SITE_GRANTS;
	network_start();

	const struct power_entry own = revocation(0, VOTER, GRANT_SURRENDER);
	const struct power_entry foreign =
		revocation(0, VOTER + 1, GRANT_SURRENDER);

	assert_int_equal(check_entry(own), ERR_KEY_REPLACED);
	join(0, RICH);
	assert_int_equal(check_entry(foreign), ERR_KEY_REPLACED);
	attest(0, own);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_KEY_REPLACED);
	pass_time(MS_SECOND);
	join(0, RICH);
	attest(0, own);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
}

static void test_the_rate_of_keys_prevents_no_revocation(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_SITE_GRANTS;
	set("epoch.length_ms", 365 * MS_DAY);
	network_start();
	for (uint32_t i = 0; i <= HOLDER_RETIRED_KEYS; i++) {
		attest(0, granted(0, RICH, VOTER + i));
		attest(0, revocation(0, VOTER, GRANT_REVOCATION));
		assert_int_equal(send_tx(VOTER + i, motion(NULL)),
				 ERR_KEY_REPLACED);
		pass_time(MS_SECOND);
	}
	assert_int_equal(check_entry(granted(0, RICH, VOTER + 20)),
			 ERR_KEY_RATE);
	pass_time(HOLDER_RETIRED_MS);
	attest(0, granted(0, RICH, VOTER + 20));
	assert_int_equal(send_tx(VOTER + 20, motion(NULL)), ERR_OK);
	attest(0, revocation(0, VOTER, GRANT_REVOCATION));
	assert_int_equal(holder_of(0)->retired_count, HOLDER_RETIRED_KEYS);
}

static void test_a_site_is_an_origin_and_needs_version_11(void **state)
{
	static const struct {
		const char *site;
		bool is_valid;
	} CASES[] = {
		{"https://vote.example.org", true},
		{"http://[::1]:8080", true},
		{"example.org", false},
		{"https://", false},
		{"https://a.org/", false},
		{"https://A.org", false},
		{"https://a.org:", false},
		{"https://a.org:123456", false},
		{"https://a.org@b.org", false},
		{"https://a.org\nURI", false},
		{"http://[::1", false},
	};
	struct power_entry entries[] = {granted(0, RICH, VOTER),
					granted(1, RICH, VOTER + 1)};
	struct payload page = entries_page(0, entries, 2);

	(void)state;
	assert_int_equal(payload_since(&page), PROTOCOL_TOKEN_POWER);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(*CASES); i++) {
		(void)snprintf(entries[1].grant.site, GRANT_SITE_BYTES, "%s",
			       CASES[i].site);
		page = entries_page(0, entries, 2);
		assert_int_equal(
			power_page_check_form(NULL, &page.power_page, NULL),
			CASES[i].is_valid ? ERR_OK : ERR_MALFORMED);
		assert_int_equal(payload_since(&page), PROTOCOL_SITE_GRANTS);
	}
}

static void test_features_of_stake_and_members_are_refused(void **state)
{
	const struct public_key voter = key_of(VOTER);
	const struct payload refused[] = {
		{.kind = PAYLOAD_TRANSFER},
		{.kind = PAYLOAD_WITHDRAW},
		{.kind = PAYLOAD_DELEGATE},
		{.kind = PAYLOAD_UNDELEGATE},
		{.kind = PAYLOAD_RESIGN},
		{.kind = PAYLOAD_GUARDIANS},
		{.kind = PAYLOAD_LINK},
		{.kind = PAYLOAD_DECLARE},
		{.kind = PAYLOAD_LINK, .link.recovery = true},
	};
	const struct {
		struct action action;
		uint32_t type;
		enum err err;
	} actions[] = {
		{{ACTION_REPUTATION, .reputation = {voter, 1, 1}},
		 TYPE_TECHNICAL,
		 ERR_TOKEN_POWER},
		{{ACTION_REGISTRARS, .registrars = {{&voter, 1}, 1}},
		 TYPE_CONSTITUTIONAL,
		 ERR_TOKEN_POWER},
		{{ACTION_COUNCIL, .council = {&voter, 1, 1, 1}},
		 TYPE_CONSTITUTIONAL,
		 ERR_TOKEN_POWER},
		{{ACTION_VALIDATORS, .validators = {voter, 1}},
		 TYPE_CONSTITUTIONAL,
		 ERR_KEY_FIXED},
		{parameter("proposal.deposit", 1), TYPE_PARAMETER,
		 ERR_PARAMETER_BOUNDS},
		{parameter("standard.mechanism", 2), TYPE_PARAMETER,
		 ERR_PARAMETER_BOUNDS},
		{parameter("power.supply", 1), TYPE_CONSTITUTIONAL,
		 ERR_PARAMETER_BOUNDS},
	};
	struct payload secret = motion(NULL);

	(void)state;
	network_start();
	join(0, RICH);
	for (size_t i = 0; i < sizeof(refused) / sizeof(*refused); i++)
		assert_int_equal(admit_tx(VOTER, refused[i], now_ms()),
				 ERR_TOKEN_POWER);
	for (size_t i = 0; i < sizeof(actions) / sizeof(*actions); i++) {
		struct payload p = motion(&actions[i].action);

		p.submit.type = actions[i].type;
		assert_int_equal(admit_tx(VOTER, p, now_ms()), actions[i].err);
	}
	secret.submit.privacy = PRIVACY_SECRET;
	assert_int_equal(send_tx(VOTER, secret), ERR_TOKEN_POWER);
}

static enum err propose_change(const char *name, uint64_t value)
{
	const struct action action = parameter(name, value);
	struct payload p = motion(&action);

	p.submit.type = TYPE_PARAMETER;
	return admit_tx(VOTER, p, now_ms());
}

static void test_steps_of_the_minimums_follow_the_supply(void **state)
{
	(void)state;
	set("proposal.min_stake", TOKEN);
	network_start();
	join(0, RICH);
	assert_int_equal(propose_change("proposal.min_stake", 5001 * TOKEN),
			 ERR_OK);
	assert_int_equal(propose_change("proposal.min_stake", 5001 * TOKEN + 1),
			 ERR_PARAMETER_BOUNDS);
	assert_int_equal(propose_change("vote.min_stake", 11 * TOKEN), ERR_OK);
	assert_int_equal(propose_change("vote.min_stake", 11 * TOKEN + 1),
			 ERR_PARAMETER_BOUNDS);
}

static void test_a_small_holder_cannot_occupy_every_slot(void **state)
{
	struct payload reserved = motion(NULL);
	uint32_t open = 0;

	(void)state;
	set("proposal.min_stake", TOKEN);
	set("proposal.max_open", LIMIT_PROPOSALS_OPEN);
	set("proposal.max_per_epoch", 10000);
	network_start();
	join(0, 2 * TOKEN);
	join(1, 4 * TOKEN);
	block_begin(1);
	while (apply_tx(VOTER, motion(NULL)) == ERR_OK)
		open++;
	block_end();
	assert_int_equal(open, 512 + 32);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_TOO_MANY_OPEN);
	reserved.submit.type = TYPE_CONSTITUTIONAL;
	assert_int_equal(send_tx(VOTER, reserved), ERR_OK);
	assert_int_equal(send_tx(VOTER + 1, motion(NULL)), ERR_OK);
}

static void test_registrars_cannot_be_elected(void **state)
{
	static struct election_definition d = {.seats = 1,
					       .office = OFFICE_REGISTRARS,
					       .threshold = 1,
					       .option_count = 2};
	struct action a = {ACTION_OFFICE, .office = {"registrars"}};
	uint8_t layout[512];
	struct writer w;

	(void)state;
	network_start();
	join(0, RICH);
	assert_int_equal(admit_tx(VOTER, motion(&a), now_ms()),
			 ERR_TOKEN_POWER);
	d.method = COUNT_APPROVAL;
	d.options[0].label = (struct bytes){(const uint8_t *)"A", 1};
	d.options[1].label = (struct bytes){(const uint8_t *)"B", 1};
	d.options[0].account = account_key_of(0);
	d.options[1].account = key_of(0);
	writer_init(&w, layout, sizeof(layout));
	election_write(&w, &d);
	a = (struct action){ACTION_ELECTION, .election = {{layout, w.size}}};
	assert_int_equal(admit_tx(VOTER, motion(&a), now_ms()),
			 ERR_TOKEN_POWER);
}

static struct payload office_step(enum office_step step, uint32_t candidate)
{
	struct payload p = {PAYLOAD_OFFICE, .office = {step, "board", 1}};

	if (step == OFFICE_ENDORSE)
		p.office.account = account_key_of(candidate);
	return p;
}

/* Start a network with three holders, and call an election. */
static void call_election(void)
{
	static struct election_definition d = {.seats = 1,
					       .method = COUNT_APPROVAL,
					       .office = OFFICE_NAMED,
					       .office_name = "board"};
	uint8_t layout[512];
	struct writer w;

	net->genesis.offices[net->genesis.office_count++] =
		(struct office_rules){"board",
				      .seats = 1,
				      .method = 1 + COUNT_APPROVAL,
				      .groups = 1,
				      .endorsers = 2,
				      .nomination_ms = 5 * MS_HOUR};
	network_start();
	read_again();
	for (uint32_t i = 0; i < 3; i++)
		join(i, RICH);
	writer_init(&w, layout, sizeof(layout));
	election_write(&w, &d);

	const struct action a = {ACTION_ELECTION,
				 .election = {{layout, w.size}}};
	struct payload call = motion(&a);

	call.submit.type = TYPE_STANDARD;
	assert_int_equal(send_tx(VOTER, call), ERR_OK);
}

static void test_an_outage_extends_nominations(void **state)
{
	(void)state;
	call_election();

	const uint64_t start_ms = proposal(1)->voting_start_ms;

	assert_true(governance_reading_is_probed(gov(), 1));
	assert_int_equal(governance_probe_due_ms(gov()),
			 now_ms() + 2 * MINUTE_MS);
	pass_time(2 * MINUTE_MS);
	settle(probe_page(), 1);
	assert_int_equal(proposal(1)->voting_start_ms, start_ms);

	/* The endpoints return just after the period would have ended. */
	const uint64_t left_ms = start_ms - now_ms();

	pass_time(left_ms);
	settle(reading_page(BASE), 1);
	settle(probe_page(), 1);
	pass_time(2 * MINUTE_MS);
	assert_true(proposal(1)->voting_start_ms >= now_ms() + left_ms);
	assert_int_equal(send_tx(VOTER, office_step(OFFICE_STAND, 0)), ERR_OK);
}

/* Call that election, and settle a probe one second before nominations end. */
static uint64_t approach_end_of_nominations(void)
{
	call_election();

	const uint64_t end_ms = proposal(1)->voting_start_ms;

	while (end_ms - now_ms() > 2 * MINUTE_MS + MS_SECOND) {
		pass_time(2 * MINUTE_MS);
		settle(probe_page(), 1);
	}
	settle(reading_page(BASE), 1);
	pass_time(end_ms - MS_SECOND - 1 - now_ms());
	settle(probe_page(), 1);
	assert_int_equal(governance_probe_due_ms(gov()), end_ms);
	return end_ms;
}

static void test_nominations_close_after_a_probe_from_their_end(void **state)
{
	const uint64_t end_ms = approach_end_of_nominations();

	(void)state;
	assert_int_equal(governance_passed_end_ms(gov(), end_ms), end_ms);
	pass_time(30 * MS_SECOND);
	assert_int_equal(proposal(1)->state, STATE_SUBMITTED);
	settle(probe_page(), 1);
	pass_time(1);
	assert_int_equal(proposal(1)->reason, REASON_NO_WINNER);
}

static void test_an_outage_in_the_last_second_extends_nominations(void **state)
{
	const uint64_t end_ms = approach_end_of_nominations();

	(void)state;
	pass_time(end_ms + MINUTE_MS - now_ms());
	assert_int_equal(proposal(1)->voting_start_ms,
			 now_ms() + 6 * MINUTE_MS + MS_SECOND);
	assert_int_equal(send_tx(VOTER, office_step(OFFICE_STAND, 0)), ERR_OK);
}

static struct payload loss_page(uint32_t reading)
{
	return (struct payload){PAYLOAD_POWER_PAGE,
				.power_page = {PAGE_LOSS, reading}};
}

static void test_a_lost_reading_cancels_its_nominations(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_LOST_READINGS;
	call_election();
	settle(loss_page(0), 1);
	pass_time(1);
	assert_int_equal(proposal(1)->state, STATE_SUBMITTED);
	settle(loss_page(1), 1);
	pass_time(1);
	assert_int_equal(proposal(1)->reason, REASON_READING_LOST);
}

static void test_no_vote_passes_or_opens_on_a_lost_reading(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_LOST_READINGS;
	network_start();
	join(0, RICH);
	open_vote(motion(NULL));
	assert_int_equal(send_tx(VOTER, ballot(1, CHOICE_FOR)), ERR_OK);
	assert_int_equal(send_tx(0, loss_page(0)), ERR_OK);
	assert_int_equal(send_tx(1, confirmation(last_page(), 1)), ERR_OK);
	pass_time(proposal(1)->voting_end_ms - 2 - now_ms());
	assert_int_equal(proposal(1)->state, STATE_VOTING);
	assert_int_equal(send_tx(2, confirmation(last_page(), 1)), ERR_OK);
	pass_time(MS_SECOND);
	assert_int_equal(proposal(1)->state, STATE_CANCELLED);
	assert_int_equal(check_entry(granted(1, RICH, VOTER + 1)),
			 ERR_NO_READING);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
	pass_time(5 * MINUTE_MS);
	assert_int_equal(proposal(2)->state, STATE_SUBMITTED);
	read_again();
	pass_time(MINUTE_MS);
	assert_int_equal(proposal(2)->state, STATE_VOTING);
	assert_int_equal(proposal(2)->snapshot_epoch, 1);
}

static void test_a_lost_ratification_reverts_its_act(void **state)
{
	const struct action does = parameter("proposal.max_open", 1);
	const struct action undoes = parameter("proposal.max_open", 3);
	const struct payload act = {PAYLOAD_COUNCIL_ACT,
				    .council_act = {{(const uint8_t *)"Act", 3},
						    {&does, 1},
						    {&undoes, 1}}};

	(void)state;
	net->genesis.protocol = PROTOCOL_LOST_READINGS;
	net->genesis.council = (struct council){
		.count = 1, .threshold = 1, .threshold_delayed = 1};
	net->genesis.council.members[0] = account_key_of(0);
	network_start();
	join(0, RICH);
	open_vote(act);
	assert_int_equal(
		governance_params(gov())->value[PARAM_PROPOSAL_MAX_OPEN], 1);
	settle(loss_page(0), 1);
	pass_time(1);
	assert_int_equal(proposal(1)->reason, REASON_READING_LOST);
	assert_int_equal(
		governance_params(gov())->value[PARAM_PROPOSAL_MAX_OPEN], 3);
}

/* The holder's only value is in a reading that is no longer live. */
static void test_grants_settle_in_a_lost_reading(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_LOST_READINGS;
	network_start();
	join(0, RICH);
	read_again();
	read_again();
	settle(loss_page(2), 1);
	attest(2, revocation(0, VOTER + 5, GRANT_REVOCATION));
	assert_true(holder_is_revoked(holder_of(0)));
	pass_time(MS_SECOND);
	attest(2, granted(0, RICH, VOTER + 1));
	assert_false(holder_is_revoked(holder_of(0)));
	assert_int_equal(power_of(0, 2), NONE);
	assert_int_equal(check_entry(plain(0, RICH)), ERR_NO_READING);
	join(1, RICH);
	assert_null(holder_of(1));
}

static void test_version_10_knows_no_loss(void **state)
{
	(void)state;
	network_start();
	assert_int_not_equal(admit_tx(0, loss_page(0), now_ms()), ERR_OK);
}

/* The first ballot meets the quorum only of the reported supply. */
static void test_attested_power_raises_the_base(void **state)
{
	(void)state;
	net->genesis.protocol = PROTOCOL_READ_SUPPLY;
	network_start();
	join(0, RICH);
	open_vote(motion(NULL));
	pass_time(VOTING_MS);
	open_vote(motion(NULL));
	assert_int_equal(send_tx(VOTER, ballot(2, CHOICE_FOR)), ERR_OK);
	join(1, 3 * BASE);
	assert_int_equal(proposal(1)->total.power.tokens, BASE);
	assert_int_equal(proposal(2)->total.power.tokens, 3 * BASE + RICH);
	assert_int_equal(send_tx(VOTER + 1, ballot(2, CHOICE_AGAINST)), ERR_OK);
	assert_int_equal(votes(2, CHOICE_AGAINST), 3 * BASE);
	assert_int_equal(check_entry(granted(2, LIMIT_STAKE_TOTAL, VOTER + 2)),
			 ERR_ABOVE_SUPPLY);
}

static void test_nominations_use_one_reading(void **state)
{
	(void)state;
	set("power.outage_ms", MS_DAY); /* so that probes are rare */
	call_election();
	assert_int_equal(send_tx(VOTER, office_step(OFFICE_STAND, 0)), ERR_OK);
	assert_int_equal(send_tx(VOTER + 1, office_step(OFFICE_ENDORSE, 0)),
			 ERR_OK);

	/* The tokens of address 1 move to address 3. */
	for (uint32_t i = 0; i < 3; i++)
		read_again();
	attest(4, plain(1, 0));
	join(3, RICH);
	assert_int_equal(governance_live_reading(gov(), 2)->epoch, 1);
	assert_null(governance_live_reading(gov(), 3));
	assert_int_equal(send_tx(VOTER + 3, office_step(OFFICE_ENDORSE, 0)),
			 ERR_POWER_UNKNOWN);
	attest(1, plain(3, 0));
	assert_int_equal(send_tx(VOTER + 3, office_step(OFFICE_ENDORSE, 0)),
			 ERR_BELOW_MINIMUM_STAKE);
	assert_int_equal(send_tx(VOTER + 3, office_step(OFFICE_STAND, 0)),
			 ERR_BELOW_MINIMUM_STAKE);
	assert_int_equal(send_tx(0, office_step(OFFICE_ENDORSE, 0)),
			 ERR_NOT_ELIGIBLE);
	assert_int_equal(send_tx(VOTER + 2, office_step(OFFICE_ENDORSE, 0)),
			 ERR_OK);

	/* In a shortlist, these endorsements would outweigh an earlier option.
	 */
	struct office o = *governance_office(gov(), OFFICES_BUILT_IN);
	static struct election_definition two = {.option_count = 2};

	o.shortlist = 1;
	two.options[0].account = account_key_of(3);
	two.options[1].account = account_key_of(0);

	const struct option_set kept = shortlist_select(gov(), &o, &two);

	assert_true(option_set_has(&kept, 1) && !option_set_has(&kept, 0));
	pass_time(proposal(1)->voting_start_ms - now_ms() - MS_HOUR / 2);
	settle(reading_page(BASE), 1);
	pass_time(proposal(1)->voting_start_ms - now_ms());
	assert_int_equal(admit_tx(VOTER, ballot(1, CHOICE_ABSTAIN), now_ms()),
			 ERR_NOT_VOTING);
	settle(probe_page(), 1);
	pass_time(1);
	assert_int_equal(proposal(1)->state, STATE_VOTING);
	assert_int_equal(proposal(1)->snapshot_epoch, 5);
	assert_false(governance_reading_is_live(gov(), 1));
}

static enum err admit_name(const char *name)
{
	const struct payload p = {
		PAYLOAD_SET_NAME,
		.set_name = {{(const uint8_t *)name, strlen(name)}}};

	return admit_tx(VOTER, p, now_ms());
}

static void test_a_name_cannot_imitate_an_address(void **state)
{
	static const char *const REFUSED[] = {"0xAa89…b192",
					      "0x\u0410\u043089",
					      "0\u0445\u0441\u0435\u0430\u0417",
					      "０ｘ１２３４",
					      "Ada (0×1234)",
					      "OxAa89",
					      "\u041e\u0425Aa89",
					      "0\u03a7\u0392\u039512",
					      "0xá1b2",
					      "0x\u13aa\u13f412"};
	static const char *const ACCEPTED[] = {
		"0xMaki",  "0xAlice", "0xabc",	  "Foxface",	   "Max1990",
		"Rox1990", "Охотник", "Алех1990", "2020年東京大会"};

	(void)state;
	network_start();
	join(0, RICH);
	for (size_t i = 0; i < sizeof(REFUSED) / sizeof(*REFUSED); i++)
		if (admit_name(REFUSED[i]) != ERR_BAD_NAME)
			fail_msg("\"%s\" is accepted", REFUSED[i]);
	for (size_t i = 0; i < sizeof(ACCEPTED) / sizeof(*ACCEPTED); i++)
		if (admit_name(ACCEPTED[i]) != ERR_OK)
			fail_msg("\"%s\" is refused", ACCEPTED[i]);
}

static void test_a_council_names_addresses(void **state)
{
	const struct public_key member = account_key_of(0);
	const struct action a = {ACTION_COUNCIL, .council = {&member, 1, 1, 1}};

	(void)state;
	network_start();
	join(0, RICH);
	assert_int_equal(send_tx(VOTER, motion(&a)), ERR_OK);
}

static void test_a_holder_without_power_cannot_propose(void **state)
{
	(void)state;
	set("proposal.min_stake", 0);
	network_start();
	join(0, TOKEN);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
	read_again();
	attest(1, plain(0, 0));
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_BELOW_MINIMUM_STAKE);
}

static void test_an_excluded_address_cannot_vote(void **state)
{
	(void)state;
	net->genesis.accounts[0].key = account_key_of(1);
	genesis_exclude_account(&net->genesis, 0);
	network_start();
	join(0, RICH);
	join(1, RICH);
	assert_int_equal(power_of(1, 0), RICH);
	assert_int_equal(
		send_tx(VOTER + 1, ballot(open_vote(motion(NULL)), CHOICE_FOR)),
		ERR_NOT_ELIGIBLE);
}

static struct payload proven_sponsor(const struct hash *genesis, uint8_t seed)
{
	struct secret_key *key =
		secret_key_from_seed((const uint8_t[SEED_BYTES]){seed});
	struct payload p = {.kind = PAYLOAD_SPONSOR,
			    .sponsor.node = *secret_key_public(key)};
	struct hash digest;

	sponsor_proof_digest(&digest, genesis, &p.sponsor.node);
	sign_message(&p.sponsor.proof, key, digest.b, HASH_BYTES);
	secret_key_free(&key);
	return p;
}

static void test_a_validator_cannot_occupy_a_voting_key(void **state)
{
	(void)state;
	network_start();
	join(0, RICH);

	const struct hash *genesis =
		ledger_genesis_hash(net->twins.running.ledger);
	const struct payload node = proven_sponsor(genesis, 1);
	struct payload theft = proven_sponsor(&(const struct hash){{1}}, 2);
	struct power_entry entry = granted(1, RICH, 0);

	entry.grant.key = theft.sponsor.node;
	assert_int_equal(send_tx(3, theft), ERR_BAD_SIGNATURE);
	theft.sponsor.proof = node.sponsor.proof;
	assert_int_equal(send_tx(3, theft), ERR_BAD_SIGNATURE);
	theft.sponsor.proof = entry.grant.proof;
	assert_int_equal(send_tx(3, theft), ERR_BAD_SIGNATURE);
	attest(0, entry);
	assert_int_equal(power_of(1, 0), RICH);
	assert_int_equal(send_tx(3, proven_sponsor(genesis, 2)),
			 ERR_KEY_IN_USE);
	assert_int_equal(send_tx(VOTER, node), ERR_CANNOT_SPONSOR);
	assert_int_equal(send_tx(0, node), ERR_OK);
}

/* ---- Outages ---- */

static void test_an_outage_uses_no_voting_time(void **state)
{
	(void)state;
	set("standard.voting_ms", 10 * MINUTE_MS);
	set("power.hold_max_ms", 3 * MS_HOUR);
	network_start();
	join(0, RICH);
	assert_int_equal(governance_probe_due_ms(gov()), 0);
	pass_time(30 * MINUTE_MS);
	open_vote(motion(NULL));
	assert_int_equal(governance_probe_due_ms(gov()),
			 now_ms() + 2 * MINUTE_MS);
	pass_time(2 * MINUTE_MS);
	settle(probe_page(), 1);

	const uint64_t alive_ms = now_ms(), end_ms = proposal(1)->voting_end_ms;

	/* Pages without a quorum show nothing. */
	assert_int_equal(send_tx(3, probe_page()), ERR_OK);
	pass_time(7 * MINUTE_MS - 1);
	assert_true(governance_power_is_out(gov(), now_ms()));
	assert_int_equal(proposal(1)->voting_end_ms, end_ms + 13 * MINUTE_MS);
	open_vote(motion(NULL));
	assert_int_equal(proposal(2)->voting_end_ms, alive_ms + 23 * MINUTE_MS);
	while (now_ms() < alive_ms + 2 * MS_HOUR) {
		pass_time(4 * MINUTE_MS);
		assert_true(proposal(1)->voting_end_ms - now_ms() >=
			    end_ms - alive_ms);
	}
	pass_time(alive_ms + 3 * MS_HOUR - now_ms());
	pass_time(1);
	assert_int_equal(proposal(1)->voting_end_ms, end_ms + 3 * MS_HOUR);
	pass_time(8 * MINUTE_MS);
	assert_int_equal(proposal(1)->state, STATE_REJECTED);
}

/* The only attested holder votes, and no probe settles for almost 3 hours. */
static void approach_hold_limit(void)
{
	net->genesis.protocol = PROTOCOL_LOST_READINGS;
	set("standard.voting_ms", 10 * MINUTE_MS);
	set("power.hold_max_ms", 3 * MS_HOUR);
	network_start();
	join(0, RICH);
	open_vote(motion(NULL));
	assert_int_equal(send_tx(VOTER, ballot(1, CHOICE_FOR)), ERR_OK);
	pass_time(3 * MS_HOUR - MS_SECOND);
	assert_int_equal(proposal(1)->state, STATE_VOTING);
}

static void test_an_endless_outage_decides_nothing(void **state)
{
	(void)state;
	approach_hold_limit();
	pass_time(MS_HOUR);
	assert_int_equal(proposal(1)->state, STATE_CANCELLED);
	assert_int_equal(proposal(1)->reason, REASON_READING_LOST);
	read_again();
	join(0, RICH);
	open_vote(motion(NULL));
}

static void test_a_probe_before_the_limit_saves_the_vote(void **state)
{
	(void)state;
	approach_hold_limit();
	settle(probe_page(), 1);
	for (unsigned i = 0; i < 12; i++) {
		pass_time(MINUTE_MS);
		settle(probe_page(), 1);
	}
	assert_int_equal(proposal(1)->state, STATE_PASSED);
}

/* Open a vote of five minutes, and return its end. */
static uint64_t open_short_vote(void)
{
	set("standard.voting_ms", 5 * MINUTE_MS);
	network_start();
	join(0, RICH);
	return proposal(open_vote(motion(NULL)))->voting_end_ms;
}

static void probe_when_due(void)
{
	pass_time(governance_probe_due_ms(gov()) - now_ms());
	settle(probe_page(), 1);
}

/* Open that vote, and settle a probe one second before its end. */
static uint64_t approach_end(void)
{
	const uint64_t end_ms = open_short_vote();

	probe_when_due();
	probe_when_due();
	pass_time(end_ms - MS_SECOND - 1 - now_ms());
	settle(probe_page(), 1);
	return end_ms;
}

static void test_a_vote_closes_after_a_probe_from_its_end(void **state)
{
	const uint64_t end_ms = approach_end();

	(void)state;
	assert_int_equal(governance_probe_due_ms(gov()), end_ms);
	assert_int_equal(governance_next_deadline_ms(gov()),
			 end_ms + MINUTE_MS);
	assert_int_equal(governance_passed_end_ms(gov(), end_ms - 1), 0);
	assert_int_equal(governance_passed_end_ms(gov(), end_ms), end_ms);

	/* A single validator can delay the result, but not the end. */
	pass_time(50 * MS_SECOND);
	assert_int_equal(send_tx(3, probe_page()), ERR_OK);
	assert_int_equal(proposal(1)->state, STATE_VOTING);
	assert_int_not_equal(send_tx(VOTER, ballot(1, CHOICE_FOR)), ERR_OK);

	const struct err_text why = refusal_of(VOTER, ballot(1, CHOICE_FOR));

	assert_string_equal(why.text,
			    "voting on proposal #1 has ended, but reopens "
			    "shortly if the validators cannot read the token");
	settle(probe_page(), 1);
	assert_int_equal(governance_next_deadline_ms(gov()), end_ms);
	pass_time(1);
	assert_int_equal(proposal(1)->state, STATE_REJECTED);
	assert_int_equal(proposal(1)->voting_end_ms, end_ms);
}

static void test_an_outage_in_the_last_second_reopens_a_vote(void **state)
{
	const uint64_t end_ms = approach_end();

	(void)state;
	pass_time(end_ms + MINUTE_MS - now_ms());
	assert_int_equal(proposal(1)->voting_end_ms,
			 now_ms() + 6 * MINUTE_MS + MS_SECOND);
	assert_int_equal(send_tx(VOTER, ballot(1, CHOICE_FOR)), ERR_OK);
}

static void test_a_halt_does_not_replace_the_last_probe(void **state)
{
	(void)state;
	set("halt.min_ms", MINUTE_MS);
	approach_end();
	pass_time(2 * MS_SECOND);
	pass_time(MS_HOUR);
	assert_int_equal(send_tx(VOTER, ballot(1, CHOICE_FOR)), ERR_OK);
}

static void test_a_vote_does_not_open_on_an_old_reading(void **state)
{
	(void)state;
	set("power.hold_max_ms", 3 * MS_HOUR);
	network_start();
	join(0, RICH);
	pass_time(2 * MS_HOUR);
	assert_int_equal(send_tx(VOTER, motion(NULL)), ERR_OK);
	pass_time(MS_SECOND);
	assert_int_equal(proposal(1)->state, STATE_SUBMITTED);
	assert_int_equal(proposal(1)->voting_start_ms, now_ms() + MINUTE_MS);
	settle(reading_page(BASE), 1);
	pass_time(MINUTE_MS);
	assert_int_equal(proposal(1)->state, STATE_VOTING);
	assert_int_equal(proposal(1)->snapshot_epoch, 2);
	assert_int_equal(proposal(1)->voting_end_ms, now_ms() + VOTING_MS);

	/* The token's chain is gone. */
	pass_time(5 * MS_HOUR);
	assert_int_equal(proposal(open_vote(motion(NULL)))->snapshot_epoch, 2);
}

static void test_an_outage_at_the_end_of_a_vote_is_credited(void **state)
{
	const uint64_t end_ms = open_short_vote();

	(void)state;
	probe_when_due();

	const uint64_t left_ms = end_ms - now_ms();

	pass_time(left_ms + MINUTE_MS);
	assert_int_equal(proposal(1)->state, STATE_VOTING);
	assert_int_equal(proposal(1)->voting_end_ms,
			 end_ms + left_ms + 7 * MINUTE_MS);

	/* An idle network makes its next block only at the new end. */
	for (uint32_t i = 0; i < 5; i++) {
		pass_time(proposal(1)->voting_end_ms - now_ms());
		assert_int_equal(proposal(1)->state, STATE_VOTING);
		assert_true(proposal(1)->voting_end_ms - now_ms() >= left_ms);
	}
}

static void test_a_late_probe_credits_a_short_outage(void **state)
{
	const uint64_t end_ms = open_short_vote();

	(void)state;
	pass_time(4 * MINUTE_MS - 1);
	settle(probe_page(), 1);
	assert_int_equal(proposal(1)->voting_end_ms, end_ms + 4 * MINUTE_MS);
	probe_when_due();
	assert_int_equal(proposal(1)->voting_end_ms, end_ms + 4 * MINUTE_MS);
}

static void test_cached_entries_do_not_hide_an_outage(void **state)
{
	const uint64_t end_ms = open_short_vote();

	(void)state;
	while (now_ms() < end_ms) {
		attest(0, plain(0, RICH));
		pass_time(30 * MS_SECOND);
	}
	assert_int_equal(proposal(1)->state, STATE_VOTING);
}

static void test_a_halt_is_no_outage(void **state)
{
	(void)state;
	set("halt.min_ms", MINUTE_MS);
	network_start();
	join(0, RICH);
	open_vote(motion(NULL));
	pass_time(MS_DAY);
	assert_int_equal(proposal(1)->voting_end_ms,
			 now_ms() + VOTING_MS - 5 * MS_SECOND);
}

static void test_a_settled_emergency_vote_ends_in_an_outage(void **state)
{
	struct payload p = motion(NULL);

	(void)state;
	p.submit.type = TYPE_EMERGENCY;
	network_start();
	join(0, 7 * RICH);
	assert_int_equal(send_tx(VOTER, ballot(open_vote(p), CHOICE_FOR)),
			 ERR_OK);
	pass_time(MS_HOUR);
	assert_int_equal(proposal(1)->state, STATE_PASSED);
}

/* ---- Loading ---- */

/* A change of one record: a byte of its key or value, its size, or its loss. */
struct damage {
	struct records copy;
	size_t record, seen;
	size_t at;
	bool was_applied;
};

static void copy_with_damage(struct damage *d, struct bytes key,
			     struct bytes value)
{
	const struct ledger_sink sink = records_sink(&d->copy);
	uint8_t *bytes = mem_alloc(value.size + 2);
	const bool is_target =
		strchr("Kfisu", key.data[0]) && d->seen++ == d->record;

	memcpy(bytes, value.data, value.size);
	value.data = bytes;
	d->was_applied |= is_target && d->at <= value.size + 2;
	if (is_target && d->at > 2 && d->at <= value.size + 2)
		bytes[d->at - 3] ^= 0x81;
	if (is_target && (d->at == 1 || d->at == 2))
		value.size += d->at == 1 ? 1 : (size_t)-1;
	if (!is_target || d->at != 0)
		sink.put(sink.context, key, value);
	free(bytes);
}

static enum err load_damaged(struct damage *d)
{
	const struct records *all = &net->twins.running.records;
	struct ledger *l = ledger_open(
		ledger_genesis_hash(net->twins.running.ledger), &net->genesis);

	for (size_t i = 0; i < all->count; i++)
		copy_with_damage(d, records_key(all, i), records_value(all, i));

	const enum err err = records_load(&d->copy, l, NULL);

	records_fini(&d->copy);
	ledger_free(&l);
	return err;
}

static void test_damaged_records_are_refused(void **state)
{
	uint32_t refused = 0, total = 0;

	(void)state;
	network_start();
	join(0, RICH);
	assert_int_equal(
		send_tx(VOTER, ballot(open_vote(motion(NULL)), CHOICE_FOR)),
		ERR_OK);
	attest(0, granted(0, RICH, VOTER + 50));

	const struct power_entry entries[] = {plain(1, 1), plain(0, RICH)};

	settle(entries_page(0, entries, 2), 2);
	for (size_t record = 0, at = 0;; at++) {
		struct damage d = {.record = record, .at = at};
		const enum err err = load_damaged(&d);

		if (!d.was_applied && at == 0)
			break;
		if (!d.was_applied) {
			record++;
			at = (size_t)-1;
			continue;
		}
		/* Only the state root protects hashes and times. */
		assert_true(err == ERR_DATA_DAMAGED || (at > 2 && !err));
		refused += err != ERR_OK;
		total++;
	}
	assert_true(2 * refused > total);
}

#define TEST(name)                                                             \
	cmocka_unit_test_setup_teardown(name, network_plan, network_free)

TEST_SUITE(test_token_power)
{
	const struct CMUnitTest tests[] = {
		TEST(test_the_first_candidate_with_a_quorum_is_the_reading),
		TEST(test_a_false_entry_blocks_no_other),
		TEST(test_a_sponsor_fills_only_its_own_slots),
		TEST(test_a_change_of_validators_closes_open_pages),
		TEST(test_a_vote_uses_one_reading),
		TEST(test_outcomes_equal_those_of_a_governor),
		TEST(test_a_proposer_needs_current_power),
		TEST(test_small_holders_have_a_small_byte_budget),
		TEST(test_new_accounts_are_bounded),
		TEST(test_a_new_key_changes_the_same_ballot),
		TEST(test_grants_expire),
		TEST(test_a_wallet_revokes_without_the_key),
		TEST(test_a_key_surrenders_only_its_own_grant),
		TEST(test_the_rate_of_keys_prevents_no_revocation),
		TEST(test_a_site_is_an_origin_and_needs_version_11),
		TEST(test_replaced_keys_take_bounded_space),
		TEST(test_features_of_stake_and_members_are_refused),
		TEST(test_steps_of_the_minimums_follow_the_supply),
		TEST(test_a_small_holder_cannot_occupy_every_slot),
		TEST(test_registrars_cannot_be_elected),
		TEST(test_an_outage_extends_nominations),
		TEST(test_nominations_close_after_a_probe_from_their_end),
		TEST(test_an_outage_in_the_last_second_extends_nominations),
		TEST(test_nominations_use_one_reading),
		TEST(test_a_name_cannot_imitate_an_address),
		TEST(test_a_council_names_addresses),
		TEST(test_a_lost_reading_cancels_its_nominations),
		TEST(test_no_vote_passes_or_opens_on_a_lost_reading),
		TEST(test_a_lost_ratification_reverts_its_act),
		TEST(test_version_10_knows_no_loss),
		TEST(test_grants_settle_in_a_lost_reading),
		TEST(test_an_endless_outage_decides_nothing),
		TEST(test_a_probe_before_the_limit_saves_the_vote),
		TEST(test_attested_power_raises_the_base),
		TEST(test_a_holder_without_power_cannot_propose),
		TEST(test_an_excluded_address_cannot_vote),
		TEST(test_a_validator_cannot_occupy_a_voting_key),
		TEST(test_an_outage_uses_no_voting_time),
		TEST(test_a_vote_closes_after_a_probe_from_its_end),
		TEST(test_an_outage_in_the_last_second_reopens_a_vote),
		TEST(test_a_halt_does_not_replace_the_last_probe),
		TEST(test_a_vote_does_not_open_on_an_old_reading),
		TEST(test_an_outage_at_the_end_of_a_vote_is_credited),
		TEST(test_a_late_probe_credits_a_short_outage),
		TEST(test_cached_entries_do_not_hide_an_outage),
		TEST(test_a_halt_is_no_outage),
		TEST(test_a_settled_emergency_vote_ends_in_an_outage),
		TEST(test_damaged_records_are_refused),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
