/* Sealed votes in a ledger with four trustees. The fixture applies every block
 * to a reloaded ledger as well, so each test also compares the state roots
 * after a restart in each of its phases. */
#include "crypto/decryption.h"
#include "governance/accounts/budget.h"
#include "governance/elections/progress.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/privacy.h"
#include "governance/hidden/hidden.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/proposals/minutes.h"
#include "governance/query/voter_power.h"
#include "governance/offices/offices.h"
#include "governance/voting/closed.h"
#include "tests/unit/support/hidden_fixture.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

/* ---- Networks ---- */

static int with_tokens(void **state)
{
	(void)state;
	plan(TRUSTEES);
	world_start(club);
	return 0;
}

/* ---- Proposals and trustees ---- */

static struct payload sealed(struct payload p)
{
	p.submit.privacy = PRIVACY_SEALED;
	return p;
}

/* Submit a sealed vote, and begin its key generation. */
static uint32_t call(struct payload p)
{
	assert_does(0, sealed(p));
	club_wait(1);
	return latest();
}

static void act(uint32_t number, uint32_t index)
{
	assert_does(VALIDATOR + index, message_of(number, index));
}

/* Zeros are a point of order 4, and a wrong scalar. */
static void lie(uint32_t number, uint32_t index)
{
	const struct payload p = message_of(number, index);

	memset(message, 0, GROUP_BYTES);
	assert_does(VALIDATOR + index, p);
}

static void decrypt(uint32_t number, uint32_t absent)
{
	assert_int_equal(proposal_of(number)->state, STATE_DECRYPTING);
	round_without(number, absent);
	assert_int_equal(record_of(number)->phase, HIDDEN_OPENING);
	for (uint32_t i = 0; proposal_needs_ballots(proposal_of(number)); i++) {
		assert_true(i < 100);
		club_wait(2);
	}
}

/* ---- Twins ---- */

/* A chain to member 2, which exceeds a cap of 15%, and a part for member 1. */
static void delegate(void)
{
	struct payload limited = delegate_to(1);

	assert_does(8, delegate_to(7));
	assert_does(7, delegate_to(2));
	assert_does(5, delegate_to(2));
	limited.delegate.kind = DELEGATION_LIMITED;
	limited.delegate.amount = 12345 * TOKEN;
	assert_does(6, limited);
}

/* Returns the sealed twin; the public twin has the number before it. */
static uint32_t open_twins(struct payload p)
{
	club_begin(1);
	assert_int_equal(club_apply(0, p), ERR_OK);
	assert_int_equal(club_apply(0, sealed(p)), ERR_OK);
	club_end();
	club_wait(1);
	open_voting(latest());
	return latest();
}

static void vote_twice(uint32_t who, uint32_t twin, struct ballot b,
		       const struct count_rules *rules)
{
	b.proposal = twin - 1;
	assert_int_equal(club_apply(who, vote(&b)), ERR_OK);
	assert_int_equal(club_apply(who, encrypted(who, twin, b, rules)),
			 ERR_OK);
}

static void assert_same_sum(const struct tally *a, const struct tally *b,
			    uint32_t i)
{
	assert_int_equal(a->choice[i].voters, b->choice[i].voters);
	assert_true(power_is_same(&a->choice[i].power, &b->choice[i].power));
	assert_true(power_is_same(&a->carried[i], &b->carried[i]));
}

static void assert_only_turnout_is_known(uint32_t twin)
{
	struct tally_result open;
	struct tally_result closed;

	governance_evaluate(gov(), &open, proposal_of(twin - 1));
	governance_evaluate(gov(), &closed, proposal_of(twin));
	assert_int_equal(tally_turnout(&closed), tally_turnout(&open));
	for (uint32_t i = 0; i < CHOICES; i++)
		assert_same_sum(&proposal_of(twin)->tally, &(struct tally){0},
				i);
	for (uint32_t who = 0; who < 6; who++) {
		const struct ballot_record b = stored_ballot(twin, who);

		assert_true(b.choice == CHOICE_HIDDEN && b.marks.size == 0);
	}
}

static void finish_twins(uint32_t twin)
{
	assert_only_turnout_is_known(twin);
	end_voting(twin);
	assert_only_turnout_is_known(twin);
	decrypt(twin, twin % TRUSTEES);
	end_voting(twin - 1);
	while (proposal_needs_ballots(proposal_of(twin - 1)))
		club_wait(1);

	const struct proposal *a = proposal_of(twin - 1);
	const struct proposal *b = proposal_of(twin);

	assert_ended(twin, a->state, a->reason);
	assert_true(a->tally.carried[0].tokens + a->tally.carried[1].tokens >
		    0);
	for (uint32_t i = 0; i < RECORDED_CHOICES; i++)
		assert_same_sum(&a->tally, &b->tally, i);
	for (uint32_t who = 0; who < 6; who++) {
		const struct ballot_record x = stored_ballot(twin - 1, who);
		const struct ballot_record y = stored_ballot(twin, who);

		assert_true(x.choice == y.choice && x.changes == y.changes &&
			    x.tokens == y.tokens &&
			    x.marks.size == y.marks.size);
		assert_true(x.marks.size == 0 ||
			    memcmp(x.marks.data, y.marks.data, x.marks.size) ==
				    0);
		assert_true(y.encrypted.size > 0 && y.signer == index_of(who));
	}
	assert_int_equal(
		governance_closed(gov(), twin)->carriers[0].choice,
		governance_closed(gov(), twin - 1)->carriers[0].choice);
}

static void a_sealed_motion_equals_its_public_twin(void **state)
{
	static const char *const CHOSEN[] = {"121312", "212231"};
	uint32_t passed = 0;

	plan(TRUSTEES);
	for (uint32_t type = TYPE_STANDARD; type <= PROPOSAL_TYPES; type++) {
		uint64_t *own =
			&parameters()[PARAM_GLOBALS + (type - 1) * PARAM_TYPES];

		own[PARAM_TYPE_MECHANISM] = 1 + type % MECHANISM_HYBRID;
		own[PARAM_TYPE_CARRY_CAP_BP] = type < 5 ? 1500 : BP_ONE;
	}
	world_start(club);
	delegate();
	for (uint32_t i = 0; i < 2 * PROPOSAL_TYPES; i++) {
		struct payload p = submit();

		p.submit.type = 1 + i / 2;
		if (p.submit.type == TYPE_EMERGENCY)
			continue;

		const uint32_t twin = open_twins(p);

		club_begin(1);
		vote_twice(2, twin, (struct ballot){.choice = CHOICE_ABSTAIN},
			   NULL);
		for (uint32_t who = 0; who < 6; who++)
			vote_twice(
				who, twin,
				(struct ballot){
					.choice =
						(uint32_t)(CHOSEN[i % 2][who] -
							   '0')},
				NULL);
		club_end();
		finish_twins(twin);
		passed += proposal_of(twin)->state == STATE_PASSED;
	}
	assert_in_range(passed, 1, 11);
	(void)state;
}

static void a_sealed_election_equals_its_public_twin(void **state)
{
	(void)state;
	delegate();
	for (enum count_method m = 0; count_method_name(m); m++) {
		struct count_rules rules;
		const uint32_t twin = open_twins(election(m, 4, &rules));

		club_begin(1);
		vote_twice(3, twin, marked(&rules, 0), &rules);
		for (uint32_t who = 0; who < 5; who++)
			vote_twice(who, twin, marked(&rules, who), &rules);
		vote_twice(5, twin, (struct ballot){.choice = CHOICE_AGAINST},
			   &rules);
		club_end();
		finish_twins(twin);

		const struct election_progress *a =
			governance_election_progress(gov(), twin - 1);
		const struct election_progress *b =
			governance_election_progress(gov(), twin);

		assert_true(a->counted && a->winners.count > 0);
		assert_memory_equal(&a->winners, &b->winners,
				    sizeof(a->winners));
		assert_true(hash_equal(&a->result_hash, &b->result_hash));
	}
}

static void the_tie_order_comes_from_the_secret_key(void **state)
{
	struct count_rules rules;
	const uint32_t n = call(election(COUNT_APPROVAL, 232, &rules));
	struct election_progress drawn = {.options = 232};
	struct group_scalar secret;
	struct hash source;

	(void)state;
	open_voting(n);
	assert_does(8, encrypted(8, n, marked(&rules, 230), &rules));
	end_voting(n);

	const struct election_progress *p =
		governance_election_progress(gov(), n);

	assert_true(hash_is_zero(&p->terms.opening_block));
	assert_false(hidden_secret_key(&secret, record_of(n)));
	decrypt(n, 1);
	assert_true(hidden_secret_key(&secret, record_of(n)));
	assert_true(point_equal(point_base(secret), proposal_of(n)->vote_key));
	memcpy(source.b, decryption_tie_point(secret).b, HASH_BYTES);
	progress_draw_tie_order(&drawn, &proposal_of(n)->id, &source);
	assert_memory_equal(p->tie_order, drawn.tie_order, 232);
	assert_int_equal(p->winners.count, 2);
}

/* ---- Faults ---- */

static void one_trustee_can_fail_in_any_round(void **state)
{
	(void)state;
	for (uint32_t i = 0; i < 6; i++) {
		const uint32_t n = call(submit());
		const uint32_t faulty = i % TRUSTEES;
		const bool lies = i >= 3;
		char expected[] = "0000";

		run_until(n, HIDDEN_COMMIT + i % 3);
		if (lies) {
			lie(n, faulty);
		} else {
			round_without(n, faulty);
			assert_int_equal(governance_next_deadline_ms(gov()),
					 club->time_ms + ROUND_MS);
			club_wait(ROUND_MS - 1);
			assert_string_equal(faults(n), "0000");
			club_wait(1);
		}
		expected[faulty] = lies ? '2' : '1';
		assert_string_equal(faults(n), expected);

		const struct dkg *dkg = &record_of(n)->dkg;

		assert_true(dkg->attempt == 1 && dkg->count == 3 &&
			    dkg->threshold == 3);
		vote_and_end(n, 6);
		decrypt(n, NOBODY);
		assert_ended(n, STATE_PASSED, REASON_NONE);
	}
}

static void a_false_share_bars_its_trustee(void **state)
{
	const uint32_t n = call(submit());

	(void)state;
	vote_and_end(n, 6);

	const struct payload honest = message_of(n, 1);
	uint8_t share[GROUP_BYTES];

	memcpy(share, message, sizeof(share));
	lie(n, 1);
	memcpy(message, share, sizeof(share));
	assert_gets(VALIDATOR + 1, honest, ERR_WRONG_STATE);
	decrypt(n, NOBODY);
	assert_string_equal(faults(n), "0200");
	assert_ended(n, STATE_PASSED, REASON_NONE);
}

static void a_complaint_removes_the_dealer_or_its_sender(void **state)
{
	(void)state;
	for (uint32_t is_false = 0; is_false < 2; is_false++) {
		const uint32_t n = call(submit());
		struct payload p;

		run_until(n, HIDDEN_DEAL);
		p = message_of(n, 0);
		message[(size_t)(3 + 2) * GROUP_BYTES] ^= 1; /* for trustee 3 */
		assert_does(VALIDATOR, p);
		run_until(n, HIDDEN_CONFIRM);
		act(n, 1);
		p = message_of(n, 2);
		assert_int_equal(p.trustee.step, TRUSTEE_COMPLAIN);
		message[0] += (uint8_t)is_false;
		assert_does(VALIDATOR + 2, p);
		assert_string_equal(faults(n), is_false ? "0020" : "2000");
		vote_and_end(n, 6);
		decrypt(n, NOBODY);
		assert_ended(n, STATE_PASSED, REASON_NONE);
	}
}

static void assert_expired(uint32_t number, enum proposal_reason reason,
			   const char *expected)
{
	assert_ended(number, STATE_EXPIRED, reason);
	assert_string_equal(faults(number), expected);
	assert_int_equal(governance_account(gov(), index_of(0))->locked, 0);
	assert_int_equal(governance_treasury(gov()), 0);
	club_wait(1);
}

static void a_vote_without_enough_trustees_expires(void **state)
{
	uint32_t n = call(submit());

	(void)state;
	act(n, 0);
	act(n, 3);
	club_wait(WAIT_MS - 1);
	assert_gets(1, ballot(n, CHOICE_FOR), ERR_BALLOT_PRIVACY);
	assert_int_equal(proposal_of(n)->state, STATE_SUBMITTED);
	club_wait(1);
	assert_expired(n, REASON_NO_KEY, "0110");

	n = call(submit());
	lie(n, 0);
	run_until(n, HIDDEN_CONFIRM);
	lie(n, 2);
	assert_expired(n, REASON_NO_KEY, "2020");

	n = call(submit());
	vote_and_end(n, 6);
	lie(n, 3);
	lie(n, 2);
	assert_expired(n, REASON_NOT_DECRYPTED, "0022");
}

static void undecrypted_ballots_are_closed_as_hidden(void **state)
{
	struct count_rules rules;

	(void)state;
	delegate();

	const uint32_t n = call(election(COUNT_STV, 4, &rules));

	open_voting(n);
	assert_does(2, encrypted(2, n, marked(&rules, 2), &rules));
	end_voting(n);
	act(n, 0);
	club_wait(WAIT_MS - 100);
	act(n, 1);
	club_wait(WAIT_MS - 1);
	assert_null(governance_closed(gov(), n));
	club_wait(1);
	assert_expired(n, REASON_NOT_DECRYPTED, "0011");
	assert_int_equal(governance_closed(gov(), n)->carriers[0].choice,
			 CHOICE_HIDDEN);
	assert_int_equal(stored_ballot(n, 2).choice, CHOICE_HIDDEN);
}

static void a_vote_can_end_without_decryption(void **state)
{
	uint32_t n = call(submit());

	(void)state;
	vote_and_end(n, 0);
	assert_ended(n, STATE_REJECTED, REASON_BELOW_QUORUM);
	n = call(submit());
	run_until(n, HIDDEN_CONFIRM);
	act(n, 0);
	club_wait(2 * MS_SECOND);
	assert_does(0, ((struct payload){PAYLOAD_CANCEL, .cancel = {n}}));
	assert_ended(n, STATE_CANCELLED, REASON_BY_PROPOSER);
	assert_string_equal(faults(n), "0000");
	assert_int_equal(governance_next_deadline_ms(gov()), 0);
}

static void only_awaited_messages_are_accepted(void **state)
{
	const uint32_t n = call(submit());
	struct payload p = message_of(n, 0);
	const struct group_seed other = {{99}};
	struct payload_trustee unused;

	(void)state;
	assert_gets(1, p, ERR_UNAUTHORISED);
	p.trustee.proposal++;
	assert_gets(VALIDATOR, p, ERR_UNKNOWN_PROPOSAL);
	p.trustee.proposal--;
	p.trustee.round = 1;
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);
	p.trustee.round = 0;
	p.trustee.step = TRUSTEE_CONFIRM;
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);
	p.trustee.step = TRUSTEE_SHARE;
	assert_gets(VALIDATOR, p, ERR_MALFORMED);
	p.trustee.step = TRUSTEE_COMMIT;
	assert_does(VALIDATOR, p);
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);
	assert_int_equal(hidden_make_message(&unused, message, record_of(n), n,
					     trustee_of(n, 0), &other, NULL),
			 ERR_WRONG_STATE);
	run_until(n, HIDDEN_DEAL);
	assert_int_equal(hidden_make_message(&unused, message, record_of(n), n,
					     trustee_of(n, 0), &other, NULL),
			 ERR_KEY_DAMAGED);
	p = message_of(n, 0);
	p.trustee.data.size -= GROUP_BYTES;
	assert_gets(VALIDATOR, p, ERR_MALFORMED);
	open_voting(n);
	p.trustee.step = TRUSTEE_SHARE;
	p.trustee.data.size = GROUP_BYTES;
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);
	assert_string_equal(faults(n), "0000");
}

/* ---- Trustees ---- */

static void the_heaviest_seven_validators_are_trustees(void **state)
{
	static const uint32_t ORDER[] = {8, 7, 0, 1, 2, 3, 4};

	(void)state;
	plan(9);
	world_start(club);

	const struct hidden_vote *v = record_of(call(submit()));

	assert_true(v->count == 7 && v->dkg.threshold == 4);
	for (size_t i = 0; i < 7; i++)
		assert_true(
			is_key_of(&v->trustees[i].key, VALIDATOR + ORDER[i]));
	/* Only the first validator proposes blocks. */
	club_reload_interval = 1000;
	while (!governance_validator_is_away(gov(), 8))
		club_wait(0);
	club_reload_interval = 1;
	assert_true(is_key_of(&record_of(call(submit()))->trustees[0].key,
			      VALIDATOR));
}

static int with_heads(void **state)
{
	(void)state;
	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	world_start(club);
	return 0;
}

/* Ballots for the members whose numbers are the digits. */
static struct payload on_behalf(uint32_t number, const char *members)
{
	static uint8_t fields[MEMBERS][HIDDEN_FIELD_BYTES];
	static struct ballot ballots[MEMBERS];
	uint32_t count = 0;

	for (; members[count]; count++) {
		ballots[count] = *hidden((uint32_t)(members[count] - '0'),
					 number, CHOICE_FOR)
					  .vote.ballots;
		ballots[count].hidden.data =
			memcpy(fields[count], field, sizeof(field));
	}
	return (struct payload){PAYLOAD_VOTE,
				.vote = {.ballots = ballots, .count = count}};
}

/* A digit for each member whose ballot the proxy can cast. */
static const char *castable(uint32_t number, uint32_t proxy)
{
	static char text[MEMBERS + 1];
	uint32_t count = 0;
	size_t size = 0;
	struct proxy_member *list =
		governance_proxy_members(gov(), proposal_of(number),
					 index_of(proxy), KEY_CURRENT, &count);

	for (uint32_t i = 0; i < count; i++)
		if (list[i].can_cast)
			text[size++] = (char)('0' + list[i].account);
	text[size] = 0;
	free(list);
	return text;
}

/* Members 2 to 4 delegate to 1, and 5 to 2. A proxy can cast two ballots. */
static uint32_t open_with_proxies(enum privacy mode)
{
	struct payload p = submit();

	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	assert_int_equal(genesis_param_set(&club->genesis,
					   "standard.carry_cap_bp", 3000, NULL),
			 ERR_OK);
	parameters()[PARAM_DELEGATION_DEPTH] = 3;
	club->genesis.governance.value[PARAM_GLOBALS + PARAM_TYPE_VOTING_MS] =
		600000;
	world_start(club);
	for (uint32_t who = 2; who <= 5; who++)
		assert_does(who, delegate_to(who == 5 ? 2 : 1));
	p.submit.privacy = mode;
	assert_does(0, p);
	club_wait(1);
	assert_string_equal(castable(latest(), 1), "");
	open_voting(latest());
	return latest();
}

static void a_proxy_casts_a_ballot_for_each_member(void **state)
{
	const uint32_t number = open_with_proxies(PRIVACY_SECRET);
	const struct proposal *p = proposal_of(number);
	struct voter_power power;

	(void)state;
	assert_does(6, delegate_to(1));
	assert_string_equal(castable(number, 1), "23");
	assert_gets(1, on_behalf(number, "5"), ERR_NOT_PROXY);
	assert_gets(1, on_behalf(number, "6"), ERR_NOT_PROXY);
	assert_gets(1, on_behalf(number, "22"), ERR_DUPLICATE_BALLOT);
	assert_gets(1, on_behalf(number, "1234"), ERR_PROXY_BALLOT);
	assert_does(1, on_behalf(number, "134"));
	assert_int_equal(p->tally.choice[CHOICE_HIDDEN - 1].voters, 3);
	assert_true(power_is_zero(&p->tally.carried[CHOICE_HIDDEN - 1]));
	assert_int_equal(stored_ballot(number, 3).signer, index_of(1));
	assert_string_equal(castable(number, 1), "34");
	assert_gets(1, on_behalf(number, "2"), ERR_PROXY_BALLOT);
	assert_false(governance_is_represented(gov(), p, index_of(2)));
	governance_voter_power(gov(), &power, p, index_of(2));
	assert_int_equal(power.loans[0].carrier, NO_ACCOUNT);
	assert_int_equal(power.borrowed.tokens, 1);

	for (uint32_t i = 0; i < LIMIT_BALLOT_CHANGES; i++)
		assert_does(1, on_behalf(number, "3"));
	assert_gets(1, on_behalf(number, "3"), ERR_TOO_MANY_CHANGES);
	governance_voter_power(gov(), &power, p, index_of(3));
	assert_true(power.may_vote);
	/* The member's nonce is lower than the proxy's. */
	assert_does(3, on_behalf(number, "3"));
	assert_int_equal(stored_ballot(number, 3).changes, 0);
	assert_int_equal(stored_ballot(number, 3).signer, index_of(3));
	assert_int_equal(stored_ballot(number, 4).signer, index_of(1));
	assert_gets(1, on_behalf(number, "3"), ERR_PROXY_BALLOT);
	assert_string_equal(castable(number, 1), "24");
	assert_does(1, on_behalf(number, "24"));
	assert_does(2, on_behalf(number, "5"));
	assert_int_equal(p->tally.choice[CHOICE_HIDDEN - 1].voters, 5);
	end_voting(number);
	assert_int_equal(governance_minutes(gov(), number)->proxy_count, 3);
	assert_int_equal(governance_minutes(gov(), number)->proxies[2].holder,
			 index_of(2));
}

static void a_sealed_vote_has_no_proxy_ballots(void **state)
{
	const uint32_t number = open_with_proxies(PRIVACY_SEALED);

	(void)state;
	assert_string_equal(castable(number, 1), "");
	assert_gets(1, on_behalf(number, "12"), ERR_UNAUTHORISED);
}

static struct payload name_trustees(uint32_t first, uint32_t count)
{
	return propose(TYPE_CONSTITUTIONAL,
		       (struct action){ACTION_TRUSTEES,
				       .trustees = keys_of(first, count)});
}

static void the_genesis_can_name_trustees(void **state)
{
	uint8_t head[GENESIS_HEAD_BYTES_MAX];
	struct genesis *copy = malloc(sizeof(*copy));
	uint32_t accounts = 0;
	struct writer w;

	(void)state;
	plan(1);

	const struct key_list named = keys_of(VALIDATOR + 1, 3);

	club->genesis.trustees.count = named.count;
	memcpy(club->genesis.trustees.keys, named.list,
	       named.count * sizeof(*named.list));
	writer_init(&w, head, sizeof(head));
	genesis_write_head(&w, &club->genesis);
	assert_int_equal(w.size, genesis_head_size(&club->genesis));
	genesis_init(copy);
	assert_int_equal(genesis_read_head(copy, &accounts,
					   (struct bytes){head, w.size}, NULL),
			 ERR_OK);
	assert_memory_equal(&copy->trustees, &club->genesis.trustees,
			    sizeof(copy->trustees));
	copy->trustees.keys[1] = copy->trustees.keys[0];
	assert_int_equal(genesis_check(copy, NULL), ERR_GENESIS);
	genesis_fini(copy);
	free(copy);
	world_start(club);

	const uint32_t number = call(submit());

	assert_null(trustee_of(number, 0));
	assert_int_equal(record_of(number)->dkg.threshold, 2);
	for (uint32_t i = 0; i < 9; i++)
		act(number, 1 + i % 3);
	assert_int_equal(record_of(number)->phase, HIDDEN_KEYED);
}

static void a_proposal_can_name_trustees(void **state)
{
	struct payload both = name_trustees(VALIDATOR + 9, 1);
	const struct action actions[] = {
		both.submit.actions.list[0],
		{ACTION_VALIDATORS,
		 .validators = {account_key(VALIDATOR + 9), 1}}};
	const uint32_t earlier = call(submit());

	(void)state;
	both.submit.actions = (struct action_list){actions, 2};
	assert_int_equal(decide(open_vote(1, both), CHOICE_FOR),
			 STATE_EXECUTED);
	assert_int_equal(record_of(earlier)->count, TRUSTEES);
	assert_gets(0, name_trustees(200, 8), ERR_TOO_LARGE);
	assert_int_equal(decide(open_vote(1, name_trustees(5, 2)), CHOICE_FOR),
			 STATE_EXECUTED);
	assert_gets(0, replace(5, 200), ERR_KEY_FIXED);
	assert_int_equal(record_of(call(submit()))->count, 2);
	carry_through(replace(7, 201));
	assert_gets(1, name_trustees(201, 1), ERR_KEY_FIXED);
	assert_int_equal(decide(open_vote(1, name_trustees(0, 0)), CHOICE_FOR),
			 STATE_EXECUTED);
	assert_true(record_of(call(submit()))->count >= TRUSTEES);
}

static void a_single_validator_is_the_only_trustee(void **state)
{
	(void)state;
	plan(1);
	world_start(club);

	const uint32_t n = call(submit());

	vote_and_end(n, 6);
	decrypt(n, NOBODY);
	assert_ended(n, STATE_PASSED, REASON_NONE);
}

static void a_former_validator_completes_its_duty(void **state)
{
	const uint32_t n = call(submit());

	(void)state;
	assert_does(VALIDATOR + 3, (struct payload){PAYLOAD_LEAVE});
	club_begin(1);
	club_end();
	for (uint32_t i = 0; i < 2; i++) {
		const struct ledger_block block = {
			.height = ledger_last_block(club->l)->height + 1,
			.time_ms = ++club->time_ms,
			.epoch = club->epoch = i,
			.seals = i == 0};

		ledger_block_begin(club->l, &block);
		end(club);
	}
	assert_int_equal(governance_validators(gov(), 1)->count, 3);

	struct payload p = message_of(n, 3);

	assert_true(budget_exempts(gov(), index_of(VALIDATOR + 3), &p, 200));
	p.trustee.round++;
	assert_false(budget_exempts(gov(), index_of(VALIDATOR + 3), &p, 200));
	vote_and_end(n, 6);
	decrypt(n, 0);
	assert_ended(n, STATE_PASSED, REASON_NONE);
	assert_int_equal(trustee_of(n, 3)->sent, SENT_SHARE);
}

/* ---- Time ---- */

static void a_late_key_moves_a_chosen_end(void **state)
{
	struct payload p = submit();

	(void)state;
	p.submit.ends_ms = club->time_ms + 50 * MS_SECOND;

	const uint32_t n = call(p);
	const uint64_t period_ms =
		p.submit.ends_ms - proposal_of(n)->voting_start_ms;

	club_wait(55 * MS_SECOND);
	assert_true(proposal_awaits_key(proposal_of(n)));
	open_voting(n);
	assert_int_equal(proposal_of(n)->voting_end_ms,
			 club->time_ms + period_ms);
}

static void the_key_of_a_distant_vote_is_made_later(void **state)
{
	struct payload p = submit();

	(void)state;
	p.submit.starts_ms = club->time_ms + MS_HOUR;

	const uint32_t n = call(p);

	assert_int_equal(record_of(n)->count, 0);
	assert_int_equal(governance_next_deadline_ms(gov()),
			 p.submit.starts_ms - WAIT_MS);
	wait_until(p.submit.starts_ms - WAIT_MS);
	open_voting(n);
	assert_int_equal(club->time_ms, p.submit.starts_ms);
}

static void a_halt_moves_the_deadlines_of_trustees(void **state)
{
	(void)state;
	plan(TRUSTEES);
	parameters()[PARAM_HALT_MIN_MS] = MS_HOUR;
	world_start(club);

	const uint32_t n = call(submit());

	round_without(n, 2);
	club_wait(MS_DAY);
	assert_int_equal(record_of(n)->deadline_ms,
			 club->time_ms + ROUND_MS / 2);
	vote_and_end(n, 6);
	club_wait(MS_DAY);
	assert_int_equal(record_of(n)->deadline_ms,
			 club->time_ms + WAIT_MS - 5 * MS_SECOND);
	decrypt(n, NOBODY);
	assert_string_equal(faults(n), "0000");
	assert_ended(n, STATE_PASSED, REASON_NONE);
}

static void opening_is_metered_by_block_time(void **state)
{
	(void)state;
	plan(TRUSTEES);
	parameters()[PARAM_TRUSTEE_WORK] = 1;
	world_start(club);
	call(submit());
	call(submit());
	run_until(2, HIDDEN_KEYED);
	open_voting(1);
	wait_until(proposal_of(2)->voting_start_ms);
	for (uint32_t who = 0; who < 6; who++)
		assert_does(who, hidden(who, 1 + who % 2, CHOICE_FOR));
	end_voting(1);
	end_voting(2);
	round_without(2, NOBODY);
	round_without(1, NOBODY);
	assert_int_equal(record_of(2)->credit, 1);
	assert_int_equal(governance_next_deadline_ms(gov()),
			 club->time_ms + 75);
	club_wait(0);
	club_wait(3);
	assert_true(record_of(1)->opened == 1 && record_of(1)->credit == 1);
	assert_non_null(governance_hidden_ballot(gov(), 1, 2));
	assert_null(governance_hidden_ballot(gov(), 1, 3));
	club_wait(1);
	assert_true(record_of(1)->opened == 2 && record_of(2)->opened == 0);
	club_wait(3);
	assert_true(record_of(1)->opened == 3 && record_of(2)->opened == 1);
	assert_ended(1, STATE_PASSED, REASON_NONE);
	club_wait(MS_SECOND);
	assert_ended(2, STATE_PASSED, REASON_NONE);
}

static void late_ballots_neither_extend_voting_nor_raise_an_alert(void **state)
{
	const uint32_t twin = open_twins(submit());
	const uint64_t end_ms = proposal_of(twin)->voting_end_ms;

	(void)state;
	club_begin(end_ms - 1 - club->time_ms);
	vote_twice(8, twin, (struct ballot){.choice = CHOICE_FOR}, NULL);
	club_end();
	club_wait(1);
	assert_int_equal(proposal_of(twin - 1)->state, STATE_VOTING);
	decrypt(twin, NOBODY);
	end_voting(twin - 1);
	assert_true(governance_alert_count(gov()) > 0);
	for (uint32_t i = 1; governance_alert(gov(), i); i++)
		assert_int_equal(governance_alert(gov(), i)->proposal,
				 twin - 1);
}

static void the_council_can_veto_during_decryption(void **state)
{
	const uint32_t n = call(submit());

	(void)state;
	vote_and_end(n, 6);
	assert_does(3,
		    ((struct payload){PAYLOAD_VETO, .veto = {n, words("No")}}));
	decrypt(n, NOBODY);
	assert_ended(n, STATE_CANCELLED, REASON_VETOED);
}

/* ---- Modes and ballots ---- */

static void the_parameters_decide_the_mode(void **state)
{
	struct payload p = sealed(submit());
	struct count_rules rules;

	(void)state;
	plan(TRUSTEES);
	parameters()[PARAM_STANDARD_PRIVACY] = 7;
	parameters()[PARAM_TECHNICAL_PRIVACY] = 1;
	parameters()[PARAM_PARAMETER_PRIVACY] = 2;
	world_start(club);
	p.submit.type = TYPE_TECHNICAL;
	assert_gets(0, p, ERR_PRIVACY);
	p.submit.type = TYPE_EMERGENCY;
	assert_gets(0, p, ERR_PRIVACY);
	p.submit.type = TYPE_STANDARD;
	p.submit.privacy = PRIVACY_SECRET;
	assert_gets(0, p, ERR_PRIVACY);
	p.submit.privacy++;
	assert_gets(0, p, ERR_MALFORMED);
	assert_gets(0, set_parameter(TYPE_PARAMETER, "proposal.max_open", 4),
		    ERR_PRIVACY);
	assert_does(0, set_parameter(TYPE_PARAMETER, "parameter.privacy", 3));
	assert_gets(0, set_parameter(TYPE_PARAMETER, "office.privacy", 1),
		    ERR_ACTION_NOT_ALLOWED);
	assert_gets(0, sealed(election(COUNT_MEEK, 39, &rules)), ERR_TOO_LARGE);
	assert_does(0, sealed(election(COUNT_MEEK, 38, &rules)));
	assert_gets(0, sealed(election(COUNT_SCORE, 59, &rules)),
		    ERR_TOO_LARGE);
	assert_does(0, election(COUNT_SCORE, 59, &rules));
}

static void the_id_of_a_draft_covers_its_mode(void **state)
{
	struct payload p = submit();
	struct payload amend = {PAYLOAD_AMEND, .amend = {1, p.submit.title,
							 p.submit.description}};

	(void)state;
	p.submit.draft = true;
	assert_does(0, p);

	const struct hash id = proposal_of(1)->id;

	assert_does(0, amend);
	assert_true(hash_equal(&id, &proposal_of(1)->id));
	amend.amend.privacy = PRIVACY_SECRET;
	assert_gets(0, amend, ERR_PRIVACY);
	amend.amend.privacy = PRIVACY_SEALED;
	assert_does(0, amend);
	assert_false(hash_equal(&id, &proposal_of(1)->id));
	assert_null(record_of(1));
	amend.amend.privacy = PRIVACY_PUBLIC;
	assert_gets(0, amend, ERR_PRIVACY);
	assert_does(0, ((struct payload){PAYLOAD_PUBLISH, .publish = {1}}));
	assert_int_equal(record_of(1)->phase, HIDDEN_WAITING);
}

static void a_ballot_must_fit_the_mode_the_key_and_the_signer(void **state)
{
	const uint32_t twin = open_twins(submit());
	struct payload p = hidden(1, twin, CHOICE_FOR);
	struct ballot b = *p.vote.ballots;

	(void)state;
	assert_gets(2, p, ERR_UNAUTHORISED);
	field[0] ^= 1;
	assert_gets(1, p, ERR_BALLOT_PRIVACY);
	field[0] ^= 1;
	b.proposal = twin - 1;
	b.id = proposal_of(twin - 1)->id;
	assert_gets(1, vote(&b), ERR_BALLOT_PRIVACY);
	b.has_id = false;
	assert_gets(1, vote(&b), ERR_MALFORMED);
	assert_does(1, p);
	assert_gets(1, ballot(twin, CHOICE_FOR), ERR_BALLOT_PRIVACY);

	const struct group_seed seed = {{1}};

	b = (struct ballot){.choice = CHOICE_FOR};
	assert_int_equal(hidden_ballot_seal(&b, field, proposal_of(twin - 1),
					    NULL, 1, &seed, NULL),
			 ERR_BALLOT_PRIVACY);
	b.reason = words("Public");
	assert_int_equal(hidden_ballot_seal(&b, field, proposal_of(twin), NULL,
					    1, &seed, NULL),
			 ERR_BALLOT_PRIVACY);
}

static void a_spoiled_ballot_is_an_abstention(void **state)
{
	static const struct plaintext PLAINTEXTS[] = {
		{{0}},
		{{4}},
		{{1}},
		{{2, 1}},
		{{1, 1, 1}},
		{{1, 2}},
		{{1, 1, 0, 0, 0, 1}},
		{{3}},
		{{1, 2, 1}},
	};
	struct count_rules rules;
	const uint32_t n = call(election(COUNT_STV, 4, &rules));
	struct vote_context context;

	(void)state;
	open_voting(n);
	vote_context_init(&context, &proposal_of(n)->id,
			  proposal_of(n)->vote_key);
	for (uint32_t who = 0; who < MEMBERS; who++) {
		const struct payload p = hidden(who, n, CHOICE_ABSTAIN);
		struct hidden_field f = {context.key, index_of(who)};

		assert_true(ballot_encrypt(&f.encrypted, &context, f.voter,
					   &PLAINTEXTS[who],
					   &(struct group_seed){{1}}));
		hidden_field_write(field, &f);
		assert_does(who, p);
	}
	end_voting(n);
	decrypt(n, NOBODY);
	assert_int_equal(record_of(n)->spoiled, 7);
	assert_int_equal(
		proposal_of(n)->tally.choice[CHOICE_ABSTAIN - 1].voters, 8);
	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_int_equal(stored_ballot(n, who).spoiled, who < 7);
	assert_ended(n, STATE_PASSED, REASON_NONE);
}

static void a_client_makes_no_spoiled_or_distinctive_plaintext(void **state)
{
	static const uint8_t GAPS[] = {0, 90, 1, 7, 3, 90};
	const struct bytes marks = {GAPS, sizeof(GAPS)};
	const struct plaintext expected = {{1, 2, 1, 0, 2}};
	struct count_rules rules;
	struct plaintext p;

	(void)state;
	count_rules_init(&rules, COUNT_SCHULZE, 4);
	assert_int_equal(
		hidden_plaintext_make(&p, &rules, CHOICE_FOR, marks, NULL),
		ERR_OK);
	assert_memory_equal(&p, &expected, sizeof(p));
	assert_int_equal(
		hidden_plaintext_make(&p, NULL, CHOICE_FOR, marks, NULL),
		ERR_MALFORMED);
	count_rules_init(&rules, COUNT_SCHULZE, 39);
	assert_int_equal(
		hidden_plaintext_make(&p, &rules, CHOICE_FOR, marks, NULL),
		ERR_MALFORMED);
	count_rules_init(&rules, COUNT_STV, 4);
	assert_int_equal(
		hidden_plaintext_make(&p, &rules, CHOICE_FOR, marks, NULL),
		ERR_MALFORMED);
}

static void nominations_continue_during_key_generation(void **state)
{
	struct count_rules rules;

	(void)state;
	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	parameters()[PARAM_OFFICE_PRIVACY] = 2;
	world_start(club);
	assert_gets(0, council_election(0, &rules), ERR_PRIVACY);
	assert_gets(0, sealed(council_election(4, &rules)), ERR_TOO_LARGE);

	const uint32_t n = call(council_election(0, &rules));
	const struct payload stand = {PAYLOAD_OFFICE,
				      .office = {OFFICE_STAND, "council", n}};

	run_until(n, HIDDEN_DEAL);
	for (uint32_t who = 0; who < 7; who++)
		assert_does(who, stand);
	assert_false(hash_equal(&proposal_of(n)->id, &record_of(n)->dkg.id));
	open_voting(n);
	rules.options = 7;
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who, encrypted(who, n, marked(&rules, 6), &rules));
	end_voting(n);
	decrypt(n, NOBODY);
	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_true(
		is_key_of(&governance_settings(gov())->council.members[0], 6));
}

/* ---- Shortlists ---- */

#define FACTION 2000U /* its first member */

static const struct office *council(void)
{
	return governance_office(gov(), 0);
}

static struct payload stand_in(uint32_t n)
{
	return (struct payload){PAYLOAD_OFFICE,
				.office = {OFFICE_STAND, "council", n}};
}

static struct payload endorse(uint32_t n, uint32_t who)
{
	return (struct payload){
		PAYLOAD_OFFICE,
		.office = {OFFICE_ENDORSE, "council", n, account_key(who)}};
}

/* Whether the person is that option of the election. */
static bool is_option(uint32_t n, uint32_t option, uint32_t who)
{
	struct election_definition d;

	assert_true(contents_election(entry_of(gov(), n), &d));
	return is_key_of(&d.options[option].account, who);
}

static void add_faction(uint32_t size, uint64_t stake)
{
	for (uint32_t i = 0; i < size; i++) {
		const struct public_key key = account_key(FACTION + i);

		assert_int_equal(genesis_add_account(&club->genesis, &key,
						     stake, 0, "", NULL),
				 ERR_OK);
	}
}

/* All nine members stand for seven places, and the planned opening passes. */
static uint32_t overfill(struct payload p)
{
	const uint32_t n = call(p);

	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, stand_in(n));
	run_until(n, HIDDEN_KEYED);
	return n;
}

static void a_faction_of_39_cannot_block_or_exclude_a_rival(void **state)
{
	struct count_rules rules;

	(void)state;
	plan(TRUSTEES);
	add_faction(39, 1);
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	world_start(club);

	struct election_definition *d = definition_begin(COUNT_STV, 0);

	d->office = OFFICE_COUNCIL;
	d->threshold = d->threshold_delayed = 1;
	election_count_rules(&rules, d);

	struct payload p = propose(TYPE_CONSTITUTIONAL, definition_action());

	p.submit.privacy = PRIVACY_SECRET;
	assert_does(0, p);

	const uint32_t n = latest();

	club_begin(1);
	for (uint32_t i = 0; i < 39; i++)
		assert_int_equal(club_apply(FACTION + i, stand_in(n)), ERR_OK);
	club_end();
	assert_does(8, stand_in(n));
	assert_gets(0, endorse(n, 8), ERR_WRONG_STATE);
	run_until(n, HIDDEN_KEYED);
	wait_until(proposal_of(n)->voting_start_ms);
	assert_int_equal(proposal_of(n)->state, STATE_SUBMITTED);
	assert_int_equal(council()->shortlist, 38);
	assert_gets(7, stand_in(n), ERR_WRONG_STATE);
	assert_gets(8, endorse(n, 8), ERR_UNAUTHORISED);
	assert_gets(VALIDATOR, endorse(n, 8), ERR_NOT_ELIGIBLE);
	club_begin(1);
	for (uint32_t i = 0; i < 39; i++)
		assert_int_equal(club_apply(FACTION + i,
					    endorse(n, FACTION + (i + 1) % 39)),
				 ERR_OK);
	club_end();
	/* The fixture reloads the ledger before each of these blocks. */
	assert_gets(FACTION, endorse(n, FACTION + 5), ERR_WRONG_STATE);
	assert_does(0, endorse(n, 8));
	assert_does(1, endorse(n, 8));
	open_voting(n);
	assert_int_equal(proposal_of(n)->privacy, PRIVACY_SECRET);
	assert_int_equal(proposal_of(n)->election.options, 38);
	assert_true(is_option(n, 36, FACTION + 36) && is_option(n, 37, 8));
	assert_int_equal(council()->shortlist + council()->endorsement_count,
			 0);
	rules.options = 38;
	assert_does(0, encrypted(0, n, marked(&rules, 37), &rules));
}

static void shortlisting_moves_a_chosen_end_and_survives_a_halt(void **state)
{
	struct count_rules rules;

	(void)state;
	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	parameters()[PARAM_HALT_MIN_MS] = MS_HOUR;
	world_start(club);

	const struct governance_params *params = governance_params(gov());
	const uint64_t period_ms = governance_param_type(
		params, TYPE_CONSTITUTIONAL, PARAM_TYPE_VOTING_MS);
	struct payload p = council_election(0, &rules);

	p.submit.ends_ms = club->time_ms + WAIT_MS + period_ms +
			   governance_param_type(params, TYPE_CONSTITUTIONAL,
						 PARAM_TYPE_DELAY_MS);

	const uint32_t n = overfill(p);
	const uint64_t length_ms =
		proposal_of(n)->ends_ms - proposal_of(n)->voting_start_ms;

	wait_until(proposal_of(n)->voting_start_ms);
	assert_int_equal(proposal_of(n)->voting_start_ms,
			 club->time_ms + period_ms);
	club_wait(period_ms + MS_DAY);
	assert_int_equal(proposal_of(n)->state, STATE_SUBMITTED);
	assert_does(0, endorse(n, 8));
	assert_does(1, endorse(n, 0));
	assert_does(0,
		    ((struct payload){PAYLOAD_CONSENT,
				      .consent = {.proposal = n,
						  .id = proposal_of(n)->id}}));
	open_voting(n);
	assert_int_equal(proposal_of(n)->voting_end_ms,
			 club->time_ms + length_ms);
	assert_true(is_option(n, 0, 1) && is_option(n, 6, 8));
	rules.options = 7;
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who, encrypted(who, n, marked(&rules, 6), &rules));
	end_voting(n);
	decrypt(n, NOBODY);
	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_true(
		is_key_of(&governance_settings(gov())->council.members[0], 8));
}

static void a_shortlist_weighs_endorsements_by_tokens(void **state)
{
	struct count_rules rules;

	(void)state;

	const uint32_t n = overfill(council_election(0, &rules));

	wait_until(proposal_of(n)->voting_start_ms);
	for (uint32_t who = 0; who < 7; who++)
		assert_does(who + 1, endorse(n, who));
	assert_does(8, endorse(n, 7));
	open_voting(n);
	assert_true(is_option(n, 0, 1) && is_option(n, 6, 7));
}

static void a_full_record_keeps_the_heaviest_endorsements(void **state)
{
	struct count_rules rules;
	const uint32_t n = overfill(council_election(0, &rules));
	struct office o = *council();

	(void)state;
	assert_int_equal(o.election, n);
	o.endorsement_count = SHORTLIST_ENDORSEMENTS_MAX;
	o.endorsements =
		mem_take(o.endorsement_count * sizeof(*o.endorsements));
	for (uint32_t i = 0; i < o.endorsement_count; i++)
		o.endorsements[i] =
			(struct endorsement){0, index_of(i == 9 ? 3 : 8)};
	assert_int_equal(shortlist_check(gov(), &o, index_of(2), NULL),
			 ERR_TOO_LARGE);
	assert_int_equal(shortlist_check(gov(), &o, index_of(4), NULL), ERR_OK);
	shortlist_make_room(gov(), &o);
	assert_int_equal(o.endorsement_count, SHORTLIST_ENDORSEMENTS_MAX - 1);
	assert_int_equal(o.endorsements[9].endorser, index_of(8));
	office_fini(&o);
}

static void a_superseded_election_gets_no_shortlist(void **state)
{
	struct count_rules rules;

	(void)state;
	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	parameters()[PARAM_STANDARD_DELAY_MAX_MS +
		     (TYPE_CONSTITUTIONAL - 1) * PARAM_DATES] = 50 * MS_DAY;
	parameters()[PARAM_TRUSTEE_WAIT_MS] = 7 * MS_DAY;
	world_start(club);

	struct payload p = council_election(0, &rules);

	p.submit.starts_ms = club->time_ms + MS_DAY;

	const uint32_t n = overfill(p);
	const struct action replace = {
		ACTION_COUNCIL, .council = {.threshold = 1,
					    .threshold_delayed = 1,
					    .members = keys_of(4, 1).list,
					    .count = 1}};

	assert_int_equal(
		decide(open_vote(0, propose(TYPE_CONSTITUTIONAL, replace)),
		       CHOICE_FOR),
		STATE_EXECUTED);
	wait_until(proposal_of(n)->voting_start_ms);
	assert_ended(n, STATE_CANCELLED, REASON_TOO_MANY_CANDIDATES);
}

static void only_a_new_network_permits_sealed_votes_by_default(void **state)
{
	(void)state;
	club_plan(PROTOCOL_HIDDEN_VOTES - 1);
	world_start(club);
	assert_int_equal(governance_params(gov())->value[PARAM_OFFICE_PRIVACY],
			 1);

	struct governance_params p;

	governance_params_default(&p);
	privacy_found(&p, PROTOCOL_HIDDEN_VOTES);
	assert_int_equal(p.value[PARAM_STANDARD_PRIVACY], 3);
	assert_int_equal(p.value[PARAM_EMERGENCY_PRIVACY], 1);
}

static void an_appeal_is_public(void **state)
{
	(void)state;
	plan(TRUSTEES);
	genesis_preset_members(&club->genesis);
	parameters()[PARAM_STANDARD_PRIVACY] = 2;
	parameters()[PARAM_CONSTITUTIONAL_PRIVACY] = 2;
	world_start(club);

	const uint32_t exclusion = carry_through(exclude(5));

	assert_gets(5, sealed(appeal(exclusion)), ERR_PRIVACY);
	assert_does(5, appeal(exclusion));
}

/* ---- Corrupt records ---- */

static bool loads_without(const struct record *missing)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	enum err err = ERR_OK;

	for (size_t i = 0; !err && i < club->disk.count; i++) {
		const struct record *r = &club->disk.records[i];

		if (r != missing)
			err = ledger_load(l, key_of(r), value_of(r), NULL);
	}
	if (!err)
		err = ledger_load_finish(l, NULL);
	ledger_free(&l);
	return !err;
}

/* Every byte that steers the rules must be checked, except the deadline. */
static void assert_damage_is_found(uint32_t number)
{
	/* The opened and spoiled ballots, the count, the threshold, the
	 * attempt, and the account, key, number and messages of the first
	 * trustee. */
	static const size_t OFFSETS[] = {12, 16, 18, 19, 20, 56, 57, 89, 91};
	struct governance_key key;

	qsort(club->disk.records, club->disk.count, sizeof(struct record),
	      record_compare);
	governance_key_vote(&key, RECORD_TRUSTEES, number);

	struct record *r = stored(key);
	const uint8_t phase = r->value[0];

	assert_non_null(hidden_phase_name(phase));
	assert_true(loads_without(NULL));
	assert_false(loads_without(r));
	for (size_t i = 0; i < sizeof(OFFSETS) / sizeof(*OFFSETS); i++) {
		r->value[OFFSETS[i]] ^= 1;
		if (loads_without(NULL))
			fail_msg("phase %u, byte %zu", phase, OFFSETS[i]);
		r->value[OFFSETS[i]] ^= 1;
	}
	for (r->value[0] = 0; r->value[0] <= HIDDEN_ENDED + 1; r->value[0]++)
		assert_int_equal(loads_without(NULL), r->value[0] == phase);
	r->value[0] = phase;
}

static void a_corrupt_record_of_trustees_is_refused(void **state)
{
	const uint32_t n = call(submit());

	(void)state;
	for (enum hidden_phase p = HIDDEN_COMMIT; p <= HIDDEN_CONFIRM; p++) {
		act(n, 1);
		assert_damage_is_found(n);
		run_until(n, p + 1);
	}
	assert_damage_is_found(n);
	vote_and_end(n, 6);
	act(n, 1);
	assert_damage_is_found(n);
	round_without(n, NOBODY);
	club_wait(1);
	assert_int_equal(record_of(n)->opened, 2);
	assert_damage_is_found(n);
}

static void faults_and_events_have_names(void **state)
{
	(void)state;
	assert_null(trustee_fault_name(TRUSTEE_SOUND));
	assert_string_equal(trustee_fault_name(TRUSTEE_BARRED), "barred");
	assert_string_equal(trustee_event_name(TRUSTEE_EVENT_OPENING),
			    "opening ballots");
	assert_null(trustee_event_name(TRUSTEE_EVENT_LOST + 1));
	assert_string_equal(recorded_choice_name(CHOICE_HIDDEN), "hidden");
}

#define WITH_TOKENS(test)                                                      \
	cmocka_unit_test_setup_teardown(test, with_tokens, club_close)
#define WITH_OWN_PLAN(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_sealed_votes)
{
	const struct CMUnitTest tests[] = {
		WITH_OWN_PLAN(a_sealed_motion_equals_its_public_twin),
		WITH_TOKENS(a_sealed_election_equals_its_public_twin),
		WITH_TOKENS(the_tie_order_comes_from_the_secret_key),
		WITH_TOKENS(one_trustee_can_fail_in_any_round),
		WITH_TOKENS(a_false_share_bars_its_trustee),
		WITH_TOKENS(a_complaint_removes_the_dealer_or_its_sender),
		WITH_TOKENS(a_vote_without_enough_trustees_expires),
		WITH_TOKENS(undecrypted_ballots_are_closed_as_hidden),
		WITH_TOKENS(a_vote_can_end_without_decryption),
		WITH_TOKENS(only_awaited_messages_are_accepted),
		WITH_OWN_PLAN(the_heaviest_seven_validators_are_trustees),
		WITH_OWN_PLAN(a_proxy_casts_a_ballot_for_each_member),
		WITH_OWN_PLAN(a_sealed_vote_has_no_proxy_ballots),
		WITH_OWN_PLAN(the_genesis_can_name_trustees),
		cmocka_unit_test_setup_teardown(a_proposal_can_name_trustees,
						with_heads, club_close),
		WITH_OWN_PLAN(a_single_validator_is_the_only_trustee),
		WITH_TOKENS(a_former_validator_completes_its_duty),
		WITH_TOKENS(a_late_key_moves_a_chosen_end),
		WITH_TOKENS(the_key_of_a_distant_vote_is_made_later),
		WITH_OWN_PLAN(a_halt_moves_the_deadlines_of_trustees),
		WITH_OWN_PLAN(opening_is_metered_by_block_time),
		WITH_TOKENS(
			late_ballots_neither_extend_voting_nor_raise_an_alert),
		WITH_TOKENS(the_council_can_veto_during_decryption),
		WITH_OWN_PLAN(the_parameters_decide_the_mode),
		WITH_TOKENS(the_id_of_a_draft_covers_its_mode),
		WITH_TOKENS(a_ballot_must_fit_the_mode_the_key_and_the_signer),
		WITH_TOKENS(a_spoiled_ballot_is_an_abstention),
		cmocka_unit_test(
			a_client_makes_no_spoiled_or_distinctive_plaintext),
		WITH_OWN_PLAN(nominations_continue_during_key_generation),
		WITH_OWN_PLAN(a_faction_of_39_cannot_block_or_exclude_a_rival),
		WITH_OWN_PLAN(
			shortlisting_moves_a_chosen_end_and_survives_a_halt),
		WITH_TOKENS(a_shortlist_weighs_endorsements_by_tokens),
		WITH_TOKENS(a_full_record_keeps_the_heaviest_endorsements),
		WITH_OWN_PLAN(a_superseded_election_gets_no_shortlist),
		WITH_OWN_PLAN(
			only_a_new_network_permits_sealed_votes_by_default),
		WITH_OWN_PLAN(an_appeal_is_public),
		WITH_TOKENS(a_corrupt_record_of_trustees_is_refused),
		cmocka_unit_test(faults_and_events_have_names),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
