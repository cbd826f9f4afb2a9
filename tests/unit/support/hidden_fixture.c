#include "tests/unit/support/hidden_fixture.h"

#include "governance/offices/office.h"

#include <stdlib.h>

uint8_t message[TRUSTEE_MESSAGE_BYTES];
uint8_t field[HIDDEN_FIELD_BYTES];

uint64_t *parameters(void)
{
	return club->genesis.governance.value;
}

void plan(uint32_t validators)
{
	club_plan(PROTOCOL_HIDDEN_VOTES);
	for (uint32_t i = 1; i < validators; i++) {
		const struct public_key key = account_key(VALIDATOR + i);
		const char name[] = {'v', (char)('a' + i), 0};

		assert_int_equal(genesis_add_validator(&club->genesis, &key,
						       i < 7 ? 1 : i, name,
						       NULL),
				 ERR_OK);
	}
	for (uint32_t i = 0; i < MEMBERS; i++) {
		club->genesis.accounts[i].stake += (1000 * TOKEN) << i;
		club->genesis.accounts[i].reputation += i * POINT;
	}
	parameters()[PARAM_PROPOSAL_DEPOSIT] = TOKEN;
	parameters()[PARAM_TRUSTEE_ROUND_MS] = ROUND_MS;
	parameters()[PARAM_TRUSTEE_WAIT_MS] = WAIT_MS;
	governance_params_permit_hidden(&club->genesis.governance);
}

uint32_t latest(void)
{
	return governance_proposal_count(gov());
}

const struct hidden_vote *record_of(uint32_t number)
{
	return governance_hidden_vote(gov(), number);
}

const struct trustee *trustee_of(uint32_t number, uint32_t index)
{
	const struct public_key key = account_key(VALIDATOR + index);

	return hidden_trustee(record_of(number), &key);
}

struct payload message_of(uint32_t number, uint32_t index)
{
	const struct group_seed seed = {{(uint8_t)index}};
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	assert_int_equal(hidden_make_message(
				 &p.trustee, message, record_of(number), number,
				 trustee_of(number, index), &seed, NULL),
			 ERR_OK);
	return p;
}

struct payload seed_lost(uint32_t number)
{
	return (struct payload){
		PAYLOAD_TRUSTEE,
		.trustee = {.proposal = number,
			    .step = TRUSTEE_LOST,
			    .round = record_of(number)->dkg.attempt}};
}

void round_without(uint32_t number, uint32_t absent)
{
	const enum hidden_phase phase = record_of(number)->phase;

	club_begin(1);
	for (uint32_t i = 0; i < record_of(number)->count; i++)
		if (i != absent && record_of(number)->phase == phase &&
		    hidden_awaited_step(record_of(number),
					trustee_of(number, i)))
			assert_int_equal(club_apply(VALIDATOR + i,
						    message_of(number, i)),
					 ERR_OK);
	club_end();
}

void run_until(uint32_t number, enum hidden_phase phase)
{
	for (uint32_t i = 0; record_of(number)->phase < phase; i++) {
		assert_true(i < 3);
		round_without(number, NOBODY);
	}
	assert_int_equal(record_of(number)->phase, phase);
}

void wait_until(uint64_t time_ms)
{
	assert_true(time_ms >= club->time_ms);
	club_wait(time_ms - club->time_ms);
}

void open_voting(uint32_t number)
{
	run_until(number, HIDDEN_KEYED);
	wait_until(proposal_of(number)->voting_start_ms);
	assert_int_equal(proposal_of(number)->state, STATE_VOTING);
}

void end_voting(uint32_t number)
{
	while (proposal_of(number)->state == STATE_VOTING)
		wait_until(proposal_of(number)->voting_end_ms);
}

void assert_ended(uint32_t number, enum proposal_state state,
		  enum proposal_reason reason)
{
	assert_int_equal(proposal_of(number)->state, state);
	assert_int_equal(proposal_of(number)->reason, reason);
	assert_int_equal(record_of(number)->phase, HIDDEN_ENDED);
}

const char *faults(uint32_t number)
{
	static char text[TRUSTEES + 1];

	for (uint32_t i = 0; i < TRUSTEES; i++)
		text[i] = (char)('0' + trustee_of(number, i)->fault);
	return text;
}

struct payload encrypted(uint32_t who, uint32_t number, struct ballot plain,
			 const struct count_rules *rules)
{
	static struct group_seed seed;
	static struct ballot b;

	b = plain;
	seed.b[0]++;
	assert_int_equal(hidden_ballot_seal(&b, field, proposal_of(number),
					    rules, index_of(who), &seed, NULL),
			 ERR_OK);
	return vote(&b);
}

struct payload hidden(uint32_t who, uint32_t number, enum choice choice)
{
	return encrypted(who, number, (struct ballot){.choice = choice}, NULL);
}

void vote_and_end(uint32_t number, uint32_t voters)
{
	open_voting(number);
	club_begin(1);
	for (uint32_t who = 0; who < voters; who++)
		assert_int_equal(
			club_apply(who, hidden(who, number, CHOICE_FOR)),
			ERR_OK);
	club_end();
	end_voting(number);
}

struct record *stored(struct governance_key key)
{
	for (size_t i = 0; i < club->disk.count; i++) {
		struct record *r = &club->disk.records[i];

		if (r->key_size == key.size &&
		    memcmp(r->key, key.data, key.size) == 0)
			return r;
	}
	fail_msg("a record is missing");
	abort();
}

struct ballot_record stored_ballot(uint32_t number, uint32_t who)
{
	struct governance_key key;
	struct ballot_record b;

	governance_key_ballot(&key, number, index_of(who));
	assert_int_equal(ballot_record_read(&b, value_of(stored(key))), ERR_OK);
	return b;
}

struct payload election(enum count_method method, uint32_t options,
			struct count_rules *rules)
{
	struct election_definition *d = definition_begin(method, options);

	d->seats = method == COUNT_IRV ? 1 : d->seats * 2;
	d->budget /= 2;
	d->max_score = method == COUNT_SCORE ? 10 : 0;
	d->points = method == COUNT_POINTS ? 1000 : 0;
	election_count_rules(rules, d);
	return propose(TYPE_STANDARD, definition_action());
}

struct ballot marked(const struct count_rules *rules, uint32_t who)
{
	static uint8_t room[MARKS_BYTES_MAX];
	const uint32_t count = rules->method == COUNT_SINGLE ? 1 : 1 + who % 3;
	struct ballot b = {.choice = CHOICE_FOR};
	struct count_mark list[3];

	for (uint32_t i = 0; i < count; i++) {
		list[i] = (struct count_mark){(who + i) % rules->options, 1};
		if (count_method_is_ranked(rules->method))
			list[i].value = i + 1;
		if (rules->max_score + rules->points > 0)
			list[i].value =
				(rules->max_score + rules->points) / (3 + i);
	}
	assert_int_equal(marks_encode(&b.marks, room, list, count, NULL),
			 ERR_OK);
	return b;
}

struct payload council_election(uint32_t listed, struct count_rules *rules)
{
	struct election_definition *d = definition_begin(COUNT_POINTS, listed);

	d->points = UINT32_MAX;
	d->office = OFFICE_COUNCIL;
	d->threshold = d->threshold_delayed = 1;
	for (uint32_t i = 0; i < listed; i++)
		d->options[i].account = account_key(i);
	election_count_rules(rules, d);
	return propose(TYPE_CONSTITUTIONAL, definition_action());
}
