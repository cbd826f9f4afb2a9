/* Secret votes in a ledger. The fixture applies every block to a reloaded
 * ledger as well, so each test also compares the state roots after a restart at
 * every point of a turn. */
#include "base/arena.h"
#include "crypto/bulletin.h"
#include "db/retired_records.h"
#include "db/stored_state.h"
#include "governance/accounts/budget.h"
#include "governance/elections/progress.h"
#include "governance/hidden/privacy.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/hidden/turn.h"
#include "governance/offices/office.h"
#include "tests/unit/support/hidden_fixture.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

#define TURN_MS (ROUND_MS + 2000U) /* of a first turn with one part */
#define STEPS	6U		   /* with 3 of 4 trustees */

/* ---- Networks ---- */

static void plan_club(uint32_t validators, uint32_t members)
{
	plan(validators);
	for (uint32_t i = MEMBERS; i < members; i++) {
		const struct public_key key = account_key(2 * VALIDATOR + i);

		assert_int_equal(genesis_add_account(&club->genesis, &key, 1, 0,
						     "", NULL),
				 ERR_OK);
	}
	genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
}

static int with_members(void **state)
{
	(void)state;
	plan_club(TRUSTEES, MEMBERS);
	world_start(club);
	return 0;
}

static struct payload secret(struct payload p)
{
	p.submit.privacy = PRIVACY_SECRET;
	return p;
}

static uint32_t call(struct payload p)
{
	assert_does(0, secret(p));
	club_wait(1);
	return latest();
}

/* A motion that six members have supported, at its first step. */
static uint32_t ended_motion(void)
{
	vote_and_end(call(submit()), 6);
	assert_int_equal(record_of(latest())->phase, HIDDEN_TURN);
	return latest();
}

/* ---- Turns ---- */

static struct turn *prove(uint32_t number, uint32_t index)
{
	static struct group_seed fresh;
	const struct group_seed seed = {{(uint8_t)index}};
	struct turn *turn = turn_new(gov(), number, trustee_of(number, index));

	fresh.b[0]++;
	assert_non_null(turn);
	assert_int_equal(turn_prove(turn, &seed, &fresh, NULL), ERR_OK);
	return turn;
}

static uint8_t room[TURN_PART_BYTES_MAX];

/* This and the next payload borrow `room`. */
static struct payload head_of(const struct turn *turn)
{
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	turn_head(&p.trustee, turn);
	p.trustee.data.data =
		memcpy(room, p.trustee.data.data, p.trustee.data.size);
	return p;
}

static struct payload part_of(const struct turn *turn, uint32_t part)
{
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	turn_part(&p.trustee, room, turn, part);
	return p;
}

static void send_head(uint32_t number, uint32_t index)
{
	struct turn *turn = prove(number, index);

	assert_does(VALIDATOR + index, head_of(turn));
	turn_free(turn);
}

enum lie { TRUTH, FALSE_HEAD, FALSE_ROW };

static void send_turn(uint32_t number, uint32_t index, enum lie lie)
{
	struct turn *turn = prove(number, index);
	struct payload p = head_of(turn);
	struct hash hash;

	room[0] ^= lie == FALSE_HEAD;
	secret_head_hash(&hash, p.trustee.data);
	assert_does(VALIDATOR + index, p);
	assert_int_equal(turn_is_accepted(turn, record_of(number)),
			 lie != FALSE_HEAD);
	for (uint32_t i = secret_parts(record_of(number)); i-- > 0;) {
		p = part_of(turn, i);
		memcpy(room, hash.b, HASH_BYTES);
		room[p.trustee.data.size - GROUP_BYTES] ^= lie == FALSE_ROW;
		assert_does(VALIDATOR + index, p);
	}
	assert_int_equal(record_of(number)->phase, HIDDEN_VERIFYING);
	turn_free(turn);
}

/* A block verifies about half of a small turn. */
static void work_through(uint32_t number, enum hidden_phase phase)
{
	const uint64_t gap_ms = record_of(number)->mix.ballots > 20 ? 100 : 11;

	for (uint32_t i = 0; record_of(number)->phase == phase; i++) {
		assert_true(i < 100);
		club_wait(gap_ms);
	}
}

static void take_turn(uint32_t number, uint32_t index, enum lie lie)
{
	send_turn(number, index, lie);
	work_through(number, HIDDEN_VERIFYING);
}

static uint32_t next_trustee(uint32_t number, uint32_t absent)
{
	uint32_t i = 0;

	while (i == absent ||
	       !secret_is_eligible(record_of(number), trustee_of(number, i)))
		i++;
	return i;
}

static void run_to_step(uint32_t number, uint32_t step, uint32_t absent)
{
	for (uint32_t i = record_of(number)->mix.step; i < step; i++)
		take_turn(number, next_trustee(number, absent), TRUTH);
	assert_int_equal(record_of(number)->mix.step, step);
}

static void decrypt(uint32_t number, uint32_t absent)
{
	run_to_step(number, secret_steps(record_of(number)), absent);
	work_through(number, HIDDEN_OPENING);
	for (uint32_t i = 0; proposal_needs_ballots(proposal_of(number)); i++) {
		assert_true(i < 100);
		club_wait(1);
	}
}

static uint32_t votes(uint32_t number, enum choice choice)
{
	return proposal_of(number)->tally.choice[choice - 1].voters;
}

/* ---- Records ---- */

static struct record *stored_part(uint32_t number, uint32_t step)
{
	struct governance_key key;

	governance_key_part(&key, number, secret_part_index(step, 0));
	return stored(key);
}

static struct record *stored_vote(enum governance_record kind, uint32_t number)
{
	struct governance_key key;

	governance_key_vote(&key, kind, number);
	return stored(key);
}

static struct store *store_without(const struct record *missing)
{
	struct store *s = store_new_memory();
	struct store_batch batch;
	const struct store_batch *list[] = {&batch};

	store_batch_init(&batch);
	for (size_t i = 0; i < club->disk.count; i++) {
		const struct record *r = &club->disk.records[i];
		const struct store_key key = key_state(key_of(r));

		if (r != missing)
			blockstore_put(&batch, &key, r->value, r->value_size);
	}
	assert_int_equal(store_write(s, list, 1, false, NULL), ERR_OK);
	store_batch_fini(&batch);
	return s;
}

static bool loads_without(const struct record *missing)
{
	struct ledger *l = ledger_open(&club->hash, &club->genesis);
	struct store *s = store_without(missing);
	const enum err err = stored_state_load(s, l, NULL);

	ledger_free(&l);
	store_close(&s);
	return !err;
}

/* The number of retired parts, which the state's hashes have verified. */
static uint32_t retired_parts(uint32_t number)
{
	struct retired_id id = {RECORD_PART, number, 0};
	struct store *s = store_without(NULL);
	struct retired_count all;
	uint32_t count = 0;

	do {
		uint8_t *data = NULL;
		size_t size = 0;

		count += !retired_get(s, &data, &size, id) &&
			 size == secret_part_size(record_of(number), id.index);
		free(data);
	} while (retired_next_part(s, &id));
	assert_int_equal(retired_check(&all, s, NULL), ERR_OK);
	assert_true(all.verified > count && all.lacking == 0);
	store_close(&s);
	assert_true(loads_without(NULL));
	return count;
}

static void *copy_part(uint32_t number, uint32_t step)
{
	const struct record *r = stored_part(number, step);

	return mem_copy(r->value, r->value_size);
}

/* Verify a closed vote of the first members from its stored records alone. */
static void verify_records(struct bulletin *b, uint32_t number)
{
	struct hidden_vote v;

	assert_int_equal(
		hidden_record_read(
			&v, value_of(stored_vote(RECORD_TRUSTEES, number))),
		ERR_OK);
	*b = (struct bulletin){
		.is_secret = true, .dkg = v.dkg, .count = v.mix.ballots};
	vote_context_init(&b->vote, &proposal_of(number)->id,
			  proposal_of(number)->vote_key);
	b->ballots = mem_alloc(b->count * sizeof(*b->ballots));
	for (uint32_t who = 0; who < b->count; who++) {
		const struct ballot_record r = stored_ballot(number, who);

		assert_true(r.choice == CHOICE_HIDDEN && r.marks.size == 0 &&
			    !r.spoiled);
		b->ballots[who].voter = index_of(who);
		memcpy(&b->ballots[who].encrypted, r.encrypted.data,
		       r.encrypted.size);
	}
	for (uint32_t i = 0; i < v.count; i++)
		b->confirmations[i] = v.trustees[i].confirmation;
	b->shufflers.count = b->decrypters.count = v.dkg.threshold;
	for (uint32_t i = 0, k = v.dkg.threshold; i < v.dkg.threshold;
	     i++, k++) {
		b->shufflers.trustees[i] = v.mix.steps[i].trustee;
		b->shuffles[i].head = v.mix.steps[i].head.shuffle;
		b->shuffles[i].rows = copy_part(number, i);
		b->decrypters.trustees[i] = v.mix.steps[k].trustee;
		b->decryptions[i].head = v.mix.steps[k].head.decryption;
		b->decryptions[i].rows = copy_part(number, k);
	}
	assert_int_equal(bulletin_verify(b, NULL), ERR_OK);
	assert_memory_equal(b->plaintexts, stored_part(number, STEPS)->value,
			    b->count * sizeof(struct plaintext));
}

/* ---- Results ---- */

static void a_motion_is_counted_without_its_voters(void **state)
{
	static const char CHOSEN[] = "111112230";
	const uint32_t n = call(submit());
	struct vote_context context;
	struct bulletin b;
	bool is_moved = false;

	(void)state;
	open_voting(n);
	vote_context_init(&context, &proposal_of(n)->id,
			  proposal_of(n)->vote_key);
	for (uint32_t who = 0; who < MEMBERS; who++) {
		const struct plaintext chosen = {
			{(uint8_t)(CHOSEN[who] - '0')}};
		const struct payload p = hidden(who, n, CHOICE_AGAINST);
		struct hidden_field f = {context.key, index_of(who)};

		assert_does(who, p);
		assert_true(ballot_encrypt(&f.encrypted, &context, f.voter,
					   &chosen, &(struct group_seed){{1}}));
		hidden_field_write(field, &f);
		assert_does(who, p);
	}
	end_voting(n);
	run_to_step(n, STEPS, 1);
	while (record_of(n)->phase == HIDDEN_OPENING) {
		assert_true(proposal_conceals_choices(proposal_of(n)));
		assert_int_equal(votes(n, CHOICE_HIDDEN), MEMBERS);
		assert_null(
			governance_plaintext(gov(), n, record_of(n)->opened));
		club_wait(2);
	}
	assert_ended(n, STATE_PASSED, REASON_NONE);
	assert_true(votes(n, CHOICE_FOR) == 5 && votes(n, CHOICE_AGAINST) == 2);
	assert_true(votes(n, CHOICE_ABSTAIN) == 2 &&
		    record_of(n)->spoiled == 1);
	assert_false(proposal_conceals_choices(proposal_of(n)));
	assert_int_equal(retired_parts(n), STEPS + 1);
	verify_records(&b, n);
	for (uint32_t i = 0; i < MEMBERS; i++)
		is_moved |= b.plaintexts[i].b[0] != CHOSEN[i] - '0';
	assert_true(is_moved);
	bulletin_fini(&b);
	assert_int_equal(governance_alert_count(gov()), 0);
	while (governance_release((struct governance *)gov()))
		continue;
	assert_null(governance_plaintext(gov(), n, 0));
}

static void reputation_does_not_identify_a_ballot(void **state)
{
	(void)state;
	plan_club(1, MEMBERS);
	club->genesis.accounts[2].reputation = 7 * POINT;
	world_start(club);

	const uint32_t n = ended_motion();

	decrypt(n, NOBODY);
	assert_int_equal(proposal_of(n)->tally.choice[0].power.tokens, 6);
	assert_int_equal(proposal_of(n)->tally.choice[0].power.reputation, 0);
}

static void vote_twice(uint32_t who, uint32_t twin, struct ballot b,
		       const struct count_rules *rules)
{
	b.proposal = twin - 1;
	assert_int_equal(club_apply(who, vote(&b)), ERR_OK);
	assert_int_equal(club_apply(who, encrypted(who, twin, b, rules)),
			 ERR_OK);
}

static void an_election_equals_its_public_twin(void **state)
{
	static const uint32_t PATTERNS[] = {2, 2, 2, 2, 2, 1, 1, 3};

	(void)state;
	plan_club(1, MEMBERS);
	parameters()[PARAM_ELECTION_WORK] = 2000; /* counts span blocks */
	world_start(club);
	for (enum count_method m = 0; count_method_name(m); m++) {
		struct count_rules rules;
		const struct payload p = election(m, 4, &rules);

		assert_does(1, p);

		const uint32_t n = call(p);

		open_voting(n);
		club_begin(1);
		for (uint32_t who = 0; who < 8; who++)
			vote_twice(who, n, marked(&rules, PATTERNS[who]),
				   &rules);
		vote_twice(8, n, (struct ballot){.choice = CHOICE_AGAINST},
			   &rules);
		club_end();
		end_voting(n);
		decrypt(n, NOBODY);
		assert_ended(n, proposal_of(n - 1)->state, REASON_NONE);
		assert_true(tally_is_same(&proposal_of(n)->tally,
					  &proposal_of(n - 1)->tally));
		assert_memory_equal(&proposal_of(n)->election.winners,
				    &proposal_of(n - 1)->election.winners,
				    sizeof(struct option_set));
	}
}

static void an_office_is_filled_with_the_tie_point_of_the_key(void **state)
{
	struct count_rules rules;
	const uint32_t n = call(council_election(0, &rules));
	const struct payload stand = {PAYLOAD_OFFICE,
				      .office = {OFFICE_STAND, "council", n}};
	struct group_scalar shares[3];
	struct dkg_complaint complaint;
	struct bulletin b;
	uint8_t numbers[3];

	(void)state;
	for (uint32_t who = 0; who < 7; who++)
		assert_does(who, stand);
	open_voting(n);
	for (uint32_t i = 0; i < 3; i++) {
		numbers[i] = trustee_of(n, i)->number;
		assert_true(dkg_make_share(&shares[i], &complaint,
					   &record_of(n)->dkg, numbers[i],
					   &(struct group_seed){{(uint8_t)i}}));
	}
	rules.options = 7;
	for (uint32_t who = 0; who < 5; who++)
		assert_does(who, encrypted(who, n, marked(&rules, 6), &rules));
	end_voting(n);
	run_to_step(n, STEPS - 1, 0);

	const struct hash *source =
		&governance_election_progress(gov(), n)->terms.opening_block;

	assert_true(hash_is_zero(source));
	decrypt(n, 0);
	verify_records(&b, n);
	assert_memory_equal(source->b, b.tie_point.b, GROUP_BYTES);
	assert_true(point_equal(
		b.tie_point,
		decryption_tie_point(dkg_secret_key(numbers, shares, 3))));
	bulletin_fini(&b);
	assert_int_equal(see_out(n), STATE_EXECUTED);
	assert_true(
		is_key_of(&governance_settings(gov())->council.members[0], 6));
}

/* The accepted turn has two parts, and the vote has one trustee. */
static void assert_parts_wait_for_a_rival(const struct turn *turn,
					  struct hidden_vote v)
{
	v.trustees[v.count++] = (struct trustee){.number = 2};
	assert_int_equal(turn_due_parts(turn, &v), 3);
	v.trustees[0].abandoned = 1;
	assert_int_equal(turn_due_parts(turn, &v), 1);
	v.mix.received = 1;
	assert_int_equal(turn_due_parts(turn, &v), 2);
}

static void a_large_turn_arrives_in_parts(void **state)
{
	const uint32_t members = TRUSTEE_PART_ROWS + 3;

	(void)state;
	plan_club(1, members);
	parameters()[PARAM_TRUSTEE_WORK] = 16;
	world_start(club);

	const uint32_t n = call(submit());

	open_voting(n);
	club_begin(1);
	for (uint32_t i = 0; i < members; i++) {
		const uint32_t who = i < MEMBERS ? i : 2 * VALIDATOR + i;

		assert_int_equal(
			club_apply(who,
				   hidden(who, n,
					  i % 4 ? CHOICE_FOR : CHOICE_AGAINST)),
			ERR_OK);
	}
	club_end();
	end_voting(n);

	struct turn *turn = prove(n, 0);

	assert_does(VALIDATOR, head_of(turn));
	assert_parts_wait_for_a_rival(turn, *record_of(n));
	assert_does(VALIDATOR, part_of(turn, 1));
	assert_gets(VALIDATOR, part_of(turn, 1), ERR_WRONG_STATE);
	assert_false(loads_without(stored((struct governance_key){
		{RECORD_PART, 0, 0, 0, 1, 0, 0, 0, 1}, 9})));
	wait_until(record_of(n)->deadline_ms);
	assert_gets(VALIDATOR, part_of(turn, 0), ERR_WRONG_STATE);
	assert_int_equal(turn_due_parts(turn, record_of(n)), 0);
	turn_free(turn);
	decrypt(n, NOBODY);
	assert_true(votes(n, CHOICE_FOR) == 194 &&
		    votes(n, CHOICE_AGAINST) == 65);
	assert_int_equal(retired_parts(n), 3 * 2);
}

/* ---- Faults ---- */

static void a_false_turn_bars_its_trustee(void **state)
{
	static const uint32_t AT[] = {0, 2, 3, 5};

	(void)state;
	for (uint32_t i = 0; i < 4; i++) {
		const uint32_t n = ended_motion();
		const uint32_t liar = i < 2 ? 3 : 0;
		char expected[] = "0000";

		run_to_step(n, AT[i], liar);
		take_turn(n, liar, i % 2 ? FALSE_ROW : FALSE_HEAD);
		expected[liar] = '2';
		assert_string_equal(faults(n), expected);
		assert_int_equal(record_of(n)->mix.step, AT[i]);
		assert_null(turn_new(gov(), n, trustee_of(n, liar)));
		decrypt(n, NOBODY);
		assert_ended(n, STATE_PASSED, REASON_NONE);
		assert_int_equal(votes(n, CHOICE_FOR), 6);
	}
}

static void two_false_turns_end_in_expiry(void **state)
{
	(void)state;
	for (uint32_t step = 0; step < 2; step++) {
		const uint32_t n = ended_motion();

		run_to_step(n, step, NOBODY);
		take_turn(n, 2, FALSE_ROW);
		take_turn(n, 3, FALSE_HEAD);
		assert_ended(n, STATE_EXPIRED, REASON_NOT_DECRYPTED);
		assert_int_equal(retired_parts(n), step);
	}
}

static void two_lost_seeds_end_in_expiry(void **state)
{
	const uint32_t n = ended_motion();
	const struct group_seed wrong = {{9}};

	(void)state;
	run_to_step(n, STEPS - 1, NOBODY);

	struct turn *turn = turn_new(gov(), n, trustee_of(n, 2));

	assert_int_equal(turn_prove(turn, &wrong, &wrong, NULL),
			 ERR_KEY_DAMAGED);
	turn_free(turn);
	assert_int_equal(record_of(n)->deadline_ms, club->time_ms + WAIT_MS);
	club_wait(WAIT_MS);
	assert_ended(n, STATE_EXPIRED, REASON_NOT_DECRYPTED);
	assert_string_equal(faults(n), "0011");
	assert_int_equal(votes(n, CHOICE_HIDDEN), 6);
	assert_int_equal(retired_parts(n), STEPS - 1);
}

static void a_trustee_that_abandons_turns_cannot_stall(void **state)
{
	const uint32_t n = ended_motion();
	struct turn *honest = prove(n, 0);

	(void)state;
	send_head(n, 3);
	assert_gets(VALIDATOR, head_of(honest), ERR_WRONG_STATE);
	assert_true(turn_is_useful(honest, record_of(n)));
	turn_free(honest);
	assert_int_equal(governance_next_deadline_ms(gov()),
			 club->time_ms + TURN_MS);
	club_wait(TURN_MS);
	assert_int_equal(trustee_of(n, 3)->abandoned, 1);

	const uint64_t start_ms = club->time_ms;

	for (uint32_t step = 0; step < STEPS; step++) {
		send_head(n, 3);
		assert_int_equal(record_of(n)->deadline_ms,
				 club->time_ms + 2 * (uint64_t)TURN_MS);
		run_to_step(n, step + 1, 3);
	}
	decrypt(n, 3);
	assert_ended(n, STATE_PASSED, REASON_NONE);
	assert_true(club->time_ms < start_ms + MS_SECOND);
	assert_string_equal(faults(n), "0000");
}

static void a_trustee_can_replace_its_turn_only_so_often(void **state)
{
	const uint32_t n = ended_motion();

	(void)state;
	for (uint32_t i = 0; i < SECRET_ABANDONED_MAX; i++) {
		send_head(n, 1);
		assert_int_equal(trustee_of(n, 1)->abandoned, i);
	}
	send_head(n, 1);
	assert_string_equal(faults(n), "0100");
	assert_null(secret_step_trustee(record_of(n), 0));
	send_head(n, 0);
	decrypt(n, NOBODY);
	assert_ended(n, STATE_PASSED, REASON_NONE);
}

static void only_awaited_turns_are_accepted(void **state)
{
	const uint32_t n = ended_motion();
	struct turn *late = prove(n, 1);
	struct turn *turn = prove(n, 0);
	struct payload p = head_of(turn);

	(void)state;
	assert_int_equal(hidden_make_message(&p.trustee, message, record_of(n),
					     n, trustee_of(n, 0),
					     &(struct group_seed){{0}}, NULL),
			 ERR_WRONG_STATE);
	/* A share, and a decryption of unshuffled ballots. */
	p.trustee.step = TRUSTEE_SHARE;
	p.trustee.data.size = GROUP_BYTES;
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);
	p.trustee.step = TRUSTEE_HEAD;
	p.trustee.data.size = sizeof(struct decryption_row);
	assert_gets(VALIDATOR, p, ERR_MALFORMED);
	p.trustee.round = 3;
	assert_gets(VALIDATOR, p, ERR_WRONG_STATE);

	assert_gets(VALIDATOR, part_of(turn, 0), ERR_WRONG_STATE);
	assert_gets(0, head_of(turn), ERR_UNAUTHORISED);
	assert_does(VALIDATOR, head_of(turn));
	assert_gets(VALIDATOR, head_of(turn), ERR_WRONG_STATE);
	assert_gets(VALIDATOR, part_of(late, 0), ERR_WRONG_STATE);
	assert_gets(VALIDATOR + 1, part_of(turn, 0), ERR_WRONG_STATE);
	p = part_of(turn, 0);
	p.trustee.part = 1;
	assert_gets(VALIDATOR, p, ERR_MALFORMED);
	assert_does(VALIDATOR, part_of(turn, 0));
	assert_gets(VALIDATOR + 1, head_of(late), ERR_WRONG_STATE);
	work_through(n, HIDDEN_VERIFYING);

	/* A shuffle of the earlier input, and a second shuffle. */
	assert_false(turn_is_useful(late, record_of(n)));
	assert_gets(VALIDATOR + 1, head_of(late), ERR_WRONG_STATE);
	turn_free(late);
	late = prove(n, 1);
	assert_gets(VALIDATOR, head_of(late), ERR_WRONG_STATE);
	turn_free(late);
	turn_free(turn);
	assert_string_equal(faults(n), "0000");
}

static void a_decryption_fits_any_later_step(void **state)
{
	const uint32_t n = ended_motion();
	struct turn *shuffle = prove(n, 3);
	struct hash lists[3];

	(void)state;
	run_to_step(n, 3, NOBODY);

	struct turn *early = prove(n, 3);

	take_turn(n, 0, TRUTH);

	struct turn *other = prove(n, 1);

	turn_list_hash(&lists[0], shuffle);
	turn_list_hash(&lists[1], early);
	turn_list_hash(&lists[2], other);
	assert_false(hash_equal(&lists[0], &lists[1]));
	assert_true(hash_equal(&lists[1], &lists[2]));
	assert_gets(VALIDATOR, head_of(other), ERR_WRONG_STATE);
	assert_does(VALIDATOR + 3, head_of(early));
	assert_does(VALIDATOR + 3, part_of(early, 0));
	work_through(n, HIDDEN_VERIFYING);
	assert_int_equal(record_of(n)->mix.step, 5);
	assert_false(turn_is_useful(early, record_of(n)));
	turn_free(shuffle);
	turn_free(early);
	turn_free(other);
}

static void awaited_parts_are_exempt_from_the_budget(void **state)
{
	const uint32_t n = ended_motion();
	const uint32_t account = index_of(VALIDATOR);
	struct turn *turn = prove(n, 0);

	(void)state;
	assert_does(VALIDATOR, head_of(turn));

	const struct payload p = part_of(turn, 0);

	assert_true(budget_exempts(gov(), account, &p, TURN_PART_BYTES_MAX));
	assert_does(VALIDATOR, p);
	assert_int_equal(ledger_bytes_used(club->l, account, 0), 0);
	turn_free(turn);
}

/* ---- Time and limits ---- */

static void verification_is_metered_by_block_time(void **state)
{
	const uint32_t n = ended_motion();
	const struct hidden_vote *v = record_of(n);

	(void)state;
	send_turn(n, 0, TRUTH);
	assert_int_equal(governance_next_deadline_ms(gov()),
			 club->time_ms + 75);
	club_wait(4);
	assert_true(v->mix.verified == 0 && v->credit == 16);
	club_wait(MS_SECOND);
	assert_true(v->mix.verified == 1 && v->credit == 0);
	club_wait(10);
	assert_true(v->mix.verified == 3 && v->credit == 4);
	work_through(n, HIDDEN_VERIFYING);
	run_to_step(n, 3, NOBODY);
	send_turn(n, 0, TRUTH);
	club_wait(4);
	assert_true(v->mix.verified == 2 && v->credit == 2);
}

static void assert_cannot_be_cancelled(uint32_t number)
{
	assert_gets(0,
		    ((struct payload){PAYLOAD_CANCEL,
				      .cancel = {.proposal = number}}),
		    ERR_WRONG_STATE);
}

static void halts_vetoes_and_cancellations_leave_turns_intact(void **state)
{
	(void)state;
	plan_club(TRUSTEES, MEMBERS);
	parameters()[PARAM_HALT_MIN_MS] = MS_HOUR;
	world_start(club);

	const uint32_t n = ended_motion();

	for (uint32_t step = 0; step < STEPS; step++) {
		struct turn *turn = prove(n, step % 3);

		club_wait(MS_DAY);
		assert_cannot_be_cancelled(n);
		assert_does(VALIDATOR + step % 3, head_of(turn));
		club_wait(MS_DAY);
		assert_int_equal(record_of(n)->deadline_ms,
				 club->time_ms + TURN_MS / 2);
		assert_does(VALIDATOR + step % 3, part_of(turn, 0));
		turn_free(turn);
		assert_cannot_be_cancelled(n);
		if (step == 1)
			assert_does(3, ((struct payload){
					       PAYLOAD_VETO,
					       .veto = {n, words("No")}}));
		club_wait(MS_DAY);
		work_through(n, HIDDEN_VERIFYING);
	}
	decrypt(n, NOBODY);
	assert_string_equal(faults(n), "0000");
	assert_ended(n, STATE_CANCELLED, REASON_VETOED);
	assert_int_equal(retired_parts(n), STEPS + 1);
}

static void a_vote_below_the_quorum_is_not_decrypted(void **state)
{
	(void)state;
	plan_club(1, MEMBERS);
	parameters()[PARAM_GLOBALS + PARAM_TYPE_QUORUM_BP] = 5000;
	world_start(club);
	vote_and_end(call(submit()), 4);
	assert_ended(1, STATE_REJECTED, REASON_BELOW_QUORUM);
	assert_true(proposal_conceals_choices(proposal_of(1)));
	assert_int_equal(retired_parts(1), 0);
	vote_and_end(call(submit()), 5);
	assert_int_equal(proposal_of(2)->state, STATE_DECRYPTING);
}

static void only_sixteen_votes_run_at_a_time(void **state)
{
	const uint32_t last = SECRET_RUNNING_MAX + 2;

	(void)state;
	plan_club(1, MEMBERS);
	parameters()[PARAM_GLOBALS + PARAM_TYPE_QUORUM_BP] = 1000;
	world_start(club);
	for (uint32_t i = 0; i < last; i++)
		assert_does(i % MEMBERS, secret(submit()));
	club_wait(1);
	for (uint32_t n = 1; n <= last; n++)
		run_until(n, HIDDEN_KEYED);
	wait_until(proposal_of(last)->voting_start_ms);
	for (uint32_t n = 1; n <= last; n++)
		assert_does(0, hidden(0, n, CHOICE_FOR));
	end_voting(last);
	assert_int_equal(record_of(last - 2)->phase, HIDDEN_TURN);
	assert_int_equal(record_of(last - 1)->phase, HIDDEN_QUEUED);
	assert_null(turn_new(gov(), last, trustee_of(last, 0)));

	/* A vote that a transaction ends must cause another block. */
	for (uint32_t i = 0; i <= SECRET_ABANDONED_MAX; i++)
		send_head(3, 0);
	assert_ended(3, STATE_EXPIRED, REASON_NOT_DECRYPTED);
	wait_until(club->time_ms + 75);
	assert_int_equal(record_of(last - 1)->phase, HIDDEN_TURN);
	assert_int_equal(record_of(last)->phase, HIDDEN_QUEUED);
	club_wait(WAIT_MS);
	assert_ended(last - 2, STATE_EXPIRED, REASON_NOT_DECRYPTED);
	decrypt(last, NOBODY);
	assert_ended(last, STATE_PASSED, REASON_NONE);
}

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

/* The fixture's disk is too small for the following test. */
static enum err send_alone(uint32_t who, struct payload p, struct err_text *why)
{
	struct tx tx = tx_of(who, 0, p);
	enum err code = ERR_OK;
	uint32_t account = 0;

	if (governance_find_account(gov(), &account, tx_payer(&tx)))
		tx.nonce = ledger_nonces(club->l, account).base;
	begin(club, 1);
	tx.valid_until_ms = club->time_ms;

	const enum err err =
		ledger_apply_tx(club->l, &code, &tx, (struct tx_place){0}, why);

	end(club);
	return err ? err : code;
}

static void newcomers_cannot_prevent_a_secret_vote_on_authority(void **state)
{
	struct err_text why = {""};

	(void)state;
	plan_club(1, SECRET_MEMBERS_MAX);
	club->genesis.protocol = PROTOCOL_MEMBER_PROTECTION;
	club->genesis.governance.value[PARAM_MEMBERS_PROTECTION] = 1;
	club->sink = (struct ledger_sink){.put = discard};
	assert_int_equal(
		ledger_new(&club->l, &club->genesis, &club->sink, NULL),
		ERR_OK);
	club->time_ms = START_MS;
	assert_int_equal(send_alone(0, invite(100, 1), &why), ERR_OK);
	assert_int_equal(send_alone(1, approve(1), &why), ERR_OK);
	assert_int_equal(send_alone(100, accept_as(101, "new"), &why), ERR_OK);
	assert_int_equal(send_alone(0, secret(submit()), &why), ERR_TOO_LARGE);
	assert_int_equal(send_alone(0, secret(elect(0, 3, 2)), &why), ERR_OK);
}

static void too_many_members_are_refused_with_the_limit(void **state)
{
	struct err_text why = {""};

	(void)state;
	plan_club(1, SECRET_MEMBERS_MAX);
	club->sink = (struct ledger_sink){.put = discard};
	assert_int_equal(
		ledger_new(&club->l, &club->genesis, &club->sink, NULL),
		ERR_OK);
	club->time_ms = START_MS;
	assert_int_equal(send_alone(0, secret(submit()), &why), ERR_OK);
	assert_int_equal(send_alone(0, invite(100, 1), &why), ERR_OK);
	assert_int_equal(send_alone(1, approve(1), &why), ERR_OK);
	assert_int_equal(send_alone(0, secret(submit()), &why), ERR_TOO_LARGE);
	assert_non_null(strstr(why.text, "16384 members and 1 open"));
	/* Invitations do not vote on the register. */
	assert_int_equal(send_alone(0, secret(elect(0, 3, 2)), &why), ERR_OK);
	assert_int_equal(send_alone(0, invite(102, 1), &why), ERR_OK);
	assert_int_equal(send_alone(1, approve(2), &why), ERR_OK);
	assert_int_equal(send_alone(0, withdraw(102, 1), &why), ERR_OK);
	assert_int_equal(send_alone(1, approve(3), &why), ERR_OK);
	assert_int_equal(send_alone(0, secret(submit()), &why), ERR_TOO_LARGE);
	assert_non_null(strstr(why.text, "and 1 open"));
	assert_int_equal(send_alone(100, accept_as(101, "new"), &why), ERR_OK);
	assert_int_equal(send_alone(0, secret(submit()), &why), ERR_TOO_LARGE);
	assert_non_null(strstr(why.text, "16385 members"));
	assert_non_null(strstr(why.text, "16384"));
	while (record_of(1)->phase != HIDDEN_KEYED)
		assert_int_equal(send_alone(VALIDATOR, message_of(1, 0), &why),
				 ERR_OK);
	idle(club, proposal_of(1)->voting_start_ms - club->time_ms);
	assert_ended(1, STATE_EXPIRED, REASON_TOO_MANY_MEMBERS);
}

/* ---- Proxies and keys ---- */

#define PROXY	4U
#define NEW_KEY 200U

/* An open vote in which PROXY has cast the ballots of members 8 and 7. */
static uint32_t vote_with_proxy(void)
{
	struct payload long_vote = submit();

	assert_does(7, delegate_to(PROXY));
	assert_does(8, delegate_to(PROXY));
	long_vote.submit.ends_ms = club->time_ms + MS_DAY;
	open_voting(call(long_vote));
	assert_does(PROXY, hidden(8, latest(), CHOICE_FOR));
	assert_does(PROXY, hidden(7, latest(), CHOICE_FOR));
	return latest();
}

/* The guardians 5 and 6 give the member NEW_KEY. */
static void recover(uint32_t who)
{
	assert_does(5, replace(who, NEW_KEY));

	const uint32_t act = governance_register_count(gov());

	assert_does(6, approve(act));
	wait_until(act_of(act)->due_ms);
	assert_int_equal(act_of(act)->state, REGISTER_DONE);
}

static void a_recovered_member_can_replace_the_proxy_ballot(void **state)
{
	(void)state;
	assert_does(7, guardians(5, 2, 2));

	const uint32_t n = vote_with_proxy();

	recover(7);
	assert_does(NEW_KEY, hidden(7, n, CHOICE_AGAINST));
	assert_int_equal(stored_ballot(n, 7).signer, index_of(7));
	assert_int_equal(tally_voters(&proposal_of(n)->tally), 2);
}

static void guardians_cannot_overwrite_the_ballots_of_a_proxy(void **state)
{
	(void)state;
	assert_does(PROXY, guardians(5, 2, 2));
	assert_does(3, delegate_to(PROXY));

	const uint32_t n = vote_with_proxy();

	recover(PROXY);
	assert_gets(NEW_KEY, hidden(7, n, CHOICE_AGAINST), ERR_KEY_TOO_NEW);

	uint32_t count = 0;
	struct proxy_member *list = governance_proxy_members(
		gov(), proposal_of(n), index_of(PROXY), KEY_CURRENT, &count);

	assert_int_equal(count, 3);
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(list[i].can_cast,
				 list[i].account == index_of(3));
	free(list);
	/* The new key can cast, and change, ballots that the old key did not.
	 */
	assert_does(NEW_KEY, hidden(3, n, CHOICE_AGAINST));
	assert_does(NEW_KEY, hidden(3, n, CHOICE_FOR));
}

static void a_trustee_keeps_its_key_until_the_vote_ends(void **state)
{
	struct payload long_vote = submit();

	(void)state;
	plan_club(TRUSTEES, MEMBERS);
	club->genesis.trustees =
		(struct named_trustees){.count = 1, .keys = {account_key(8)}};
	world_start(club);
	long_vote.submit.ends_ms = club->time_ms + MS_DAY;

	const uint32_t n = call(long_vote);

	while (record_of(n)->phase != HIDDEN_KEYED) {
		const struct hidden_vote *v = record_of(n);
		const struct group_seed seed = {{1}};
		struct payload p = {.kind = PAYLOAD_TRUSTEE};

		assert_int_equal(hidden_make_message(&p.trustee, message, v, n,
						     v->trustees, &seed, NULL),
				 ERR_OK);
		assert_does(8, p);
	}

	const uint32_t dismissal =
		open_vote(0, propose(TYPE_CONSTITUTIONAL,
				     (struct action){.kind = ACTION_TRUSTEES}));

	for (uint32_t who = 0; who < MEMBERS; who++)
		assert_does(who, ballot(dismissal, CHOICE_FOR));
	assert_int_equal(see_out(dismissal), STATE_EXECUTED);
	assert_int_equal(proposal_of(n)->state, STATE_VOTING);
	assert_gets(0, replace(8, NEW_KEY), ERR_KEY_FIXED);
	end_voting(n);
	assert_does(0, replace(8, NEW_KEY));
}

/* ---- Corrupt records ---- */

static void assert_flip_is_found(struct record *r, size_t at)
{
	r->value[at] ^= 0x10;
	if (loads_without(NULL))
		fail_msg("record %c, byte %zu", r->key[0], at);
	r->value[at] ^= 0x10;
}

static void assert_is_required(struct record *r)
{
	assert_false(loads_without(r));
	r->value_size--;
	assert_false(loads_without(NULL));
	r->value_size++;
}

static void assert_damage_is_found(uint32_t number)
{
	/* Of the ballots, the step, the parts, the verified rows, the abandoned
	 * turns and the first step's trustee. */
	static const size_t OFFSETS[] = {0, 3, 4, 12, 16, 17, 21};
	struct record *r = stored_vote(RECORD_TRUSTEES, number);
	struct hidden_vote before = *record_of(number);
	const uint8_t phase = r->value[0];
	struct writer w;

	before.mix.ballots = 0;
	writer_init(&w, room, sizeof(room));
	hidden_record_write(&w, &before);
	assert_true(loads_without(NULL));
	assert_is_required(r);
	for (size_t i = 0; i < sizeof(OFFSETS) / sizeof(*OFFSETS); i++)
		assert_flip_is_found(r, w.size + OFFSETS[i]);
	for (r->value[0] = 0; r->value[0] <= HIDDEN_VERIFYING + 1;
	     r->value[0]++)
		assert_int_equal(loads_without(NULL), r->value[0] == phase);
	r->value[0] = phase;

	const size_t size = r->value_size;

	r->value_size = w.size;
	assert_false(loads_without(NULL));
	r->value_size = size;
}

static void corrupt_records_are_refused(void **state)
{
	struct count_rules rules;

	(void)state;
	plan_club(TRUSTEES, MEMBERS);
	parameters()[PARAM_ELECTION_WORK] = 2000;
	world_start(club);

	const uint32_t n = call(election(COUNT_APPROVAL, 4, &rules));

	open_voting(n);
	for (uint32_t who = 0; who < 6; who++)
		assert_does(who, encrypted(who, n, marked(&rules, 2), &rules));
	end_voting(n);
	assert_damage_is_found(n);
	take_turn(n, 0, TRUTH);
	send_turn(n, 1, TRUTH);
	club_wait(5);
	assert_damage_is_found(n);
	assert_is_required(stored_part(n, 0));
	assert_is_required(stored_part(n, 1));
	work_through(n, HIDDEN_VERIFYING);
	run_to_step(n, STEPS, NOBODY);
	club_wait(2);
	assert_damage_is_found(n);
	assert_is_required(stored_part(n, STEPS));
	work_through(n, HIDDEN_OPENING);
	assert_int_equal(proposal_of(n)->state, STATE_COUNTING);
	assert_flip_is_found(stored_part(n, STEPS), 0);
	decrypt(n, NOBODY);
	assert_damage_is_found(n);
	assert_is_required(stored_vote(RECORD_PART_HASHES, n));
	assert_flip_is_found(stored_vote(RECORD_PART_HASHES, n), 0);
}

/* As after state sync. */
static void a_retired_part_is_verified_by_its_hash(void **state)
{
	const uint32_t n = ended_motion();
	const struct retired_id id = {RECORD_PART, n, secret_part_index(4, 0)};
	struct retired_id decoded;
	uint8_t *data = NULL;
	size_t size = 0;

	(void)state;
	decrypt(n, NOBODY);

	const struct record *r = stored_part(n, 4);
	struct store *s = store_without(r);

	assert_true(loads_without(r));
	assert_true(retired_key_read(&decoded, key_of(r)));
	assert_int_equal(decoded.index, id.index);
	assert_int_equal(retired_get(s, &data, &size, id), ERR_NOT_READY);
	assert_int_equal(retired_verify(s, id, value_of(r)), ERR_OK);
	assert_int_equal(retired_verify(s, id, value_of(stored_part(n, 3))),
			 ERR_CHECK_FAILED);
	decoded.index = secret_part_index(STEPS + 1, 0);
	assert_int_equal(retired_verify(s, decoded, value_of(r)),
			 ERR_NOT_FOUND);
	assert_int_equal(secret_part_size(record_of(n), decoded.index), 0);
	assert_non_null(strstr(retired_name(id), "shuffle"));
	store_close(&s);
}

/* ---- Lost seeds ---- */

static void start_with_reports(void)
{
	plan_club(TRUSTEES, MEMBERS);
	club->genesis.protocol = PROTOCOL_LOST_SEEDS;
	world_start(club);
}

static void lose_key(uint32_t n)
{
	assert_does(VALIDATOR + 3, seed_lost(n));
	assert_gets(VALIDATOR + 3, seed_lost(n), ERR_WRONG_STATE);
	assert_int_equal(proposal_of(n)->ended_ms, 0);
	assert_does(VALIDATOR + 2, seed_lost(n));
	assert_ended(n, STATE_EXPIRED, REASON_KEY_LOST);
	assert_gets(VALIDATOR + 1, seed_lost(n), ERR_WRONG_STATE);
}

static void a_vote_below_the_threshold_expires_immediately(void **state)
{
	(void)state;
	start_with_reports();
	open_voting(call(submit()));
	assert_does(0, hidden(0, 1, CHOICE_FOR));
	assert_gets(0, seed_lost(1), ERR_UNAUTHORISED);

	const struct payload late = hidden(1, 1, CHOICE_FOR);

	lose_key(1);
	assert_gets(1, late, ERR_NOT_VOTING);
	send_head(ended_motion(), 0);
	lose_key(2);
	send_turn(ended_motion(), 0, TRUTH);
	assert_gets(VALIDATOR, seed_lost(3), ERR_WRONG_STATE);
	lose_key(3);
}

static void a_spare_trustee_replaces_a_lost_seed(void **state)
{
	(void)state;
	start_with_reports();
	send_head(ended_motion(), 3);
	assert_does(VALIDATOR + 3, seed_lost(1));
	run_to_step(1, STEPS - 1, NOBODY);
	assert_gets(VALIDATOR, seed_lost(1), ERR_WRONG_STATE);
	decrypt(1, NOBODY);
	assert_ended(1, STATE_PASSED, REASON_NONE);
	run_until(call(submit()), HIDDEN_DEAL);

	const struct payload outdated = seed_lost(2);

	assert_does(VALIDATOR, outdated);
	run_until(2, HIDDEN_KEYED);
	assert_gets(VALIDATOR + 1, outdated, ERR_WRONG_STATE);
	assert_string_equal(faults(2), "1000");
}

#define WITH_MEMBERS(test)                                                     \
	cmocka_unit_test_setup_teardown(test, with_members, club_close)
#define WITH_OWN_PLAN(test) cmocka_unit_test_teardown(test, club_close)

TEST_SUITE(test_secret_votes)
{
	const struct CMUnitTest tests[] = {
		WITH_MEMBERS(a_motion_is_counted_without_its_voters),
		WITH_OWN_PLAN(reputation_does_not_identify_a_ballot),
		WITH_OWN_PLAN(an_election_equals_its_public_twin),
		WITH_MEMBERS(an_office_is_filled_with_the_tie_point_of_the_key),
		WITH_OWN_PLAN(a_large_turn_arrives_in_parts),
		WITH_MEMBERS(a_false_turn_bars_its_trustee),
		WITH_MEMBERS(two_false_turns_end_in_expiry),
		WITH_MEMBERS(two_lost_seeds_end_in_expiry),
		WITH_MEMBERS(a_trustee_that_abandons_turns_cannot_stall),
		WITH_MEMBERS(a_trustee_can_replace_its_turn_only_so_often),
		WITH_MEMBERS(only_awaited_turns_are_accepted),
		WITH_MEMBERS(a_decryption_fits_any_later_step),
		WITH_MEMBERS(awaited_parts_are_exempt_from_the_budget),
		WITH_MEMBERS(verification_is_metered_by_block_time),
		WITH_OWN_PLAN(
			halts_vetoes_and_cancellations_leave_turns_intact),
		WITH_OWN_PLAN(a_vote_below_the_quorum_is_not_decrypted),
		WITH_OWN_PLAN(only_sixteen_votes_run_at_a_time),
		WITH_OWN_PLAN(
			newcomers_cannot_prevent_a_secret_vote_on_authority),
		WITH_OWN_PLAN(too_many_members_are_refused_with_the_limit),
		WITH_MEMBERS(a_recovered_member_can_replace_the_proxy_ballot),
		WITH_MEMBERS(guardians_cannot_overwrite_the_ballots_of_a_proxy),
		WITH_OWN_PLAN(a_trustee_keeps_its_key_until_the_vote_ends),
		WITH_OWN_PLAN(a_vote_below_the_threshold_expires_immediately),
		WITH_OWN_PLAN(a_spare_trustee_replaces_a_lost_seed),
		WITH_OWN_PLAN(corrupt_records_are_refused),
		WITH_MEMBERS(a_retired_part_is_verified_by_its_hash),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
