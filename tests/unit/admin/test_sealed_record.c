/* Offline verification of hidden votes. The records come from a ledger, and the
 * test certifies them after altering them, as a dishonest quorum could. */
#include "admin/json/json.h"
#include "admin/proven/ballot_form.h"
#include "admin/proven/recount.h"
#include "governance/elections/progress.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/turn.h"
#include "governance/voting/closed.h"
#include "ledger/checkpoint.h"
#include "tests/unit/support/definition_fixture.h"
#include "tests/unit/support/members_fixture.h"

#include <stdlib.h>

#include "tests/unit/support/suite.h"

/* Above every block of these tests. */
#define CHECKPOINT_HEIGHT 1000000

#define TRUSTEES 4U
#define VOTERS	 4U
#define WAIT_MS	 60000U
#define ROOM	 4096U
#define LETTERS	 "PblmknXYRx"
#define STEPS	 7U /* of a secret vote, with its plaintexts */

/* ---- A vote in the ledger ---- */

static const struct hidden_vote *trustees(void)
{
	return governance_hidden_vote(gov(), 1);
}

static void act(uint32_t index)
{
	const struct public_key key = account_key(VALIDATOR + index);
	uint8_t room[TRUSTEE_MESSAGE_BYTES];
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	assert_int_equal(hidden_make_message(
				 &p.trustee, room, trustees(), 1,
				 hidden_trustee(trustees(), &key),
				 &(struct group_seed){{(uint8_t)index}}, NULL),
			 ERR_OK);
	assert_does(VALIDATOR + index, p);
}

static void wait_until(uint64_t time_ms)
{
	club_wait(time_ms - club->time_ms);
}

/* The trustees before `first` are absent, and are removed. */
static void open_hidden(struct payload p, uint32_t first, enum privacy privacy)
{
	club_plan(PROTOCOL_HIDDEN_VOTES);
	for (uint32_t i = 1; i < TRUSTEES; i++) {
		const struct public_key key = account_key(VALIDATOR + i);
		const char name[] = {'v', (char)('a' + i), 0};

		assert_int_equal(genesis_add_validator(&club->genesis, &key, 1,
						       name, NULL),
				 ERR_OK);
	}
	club->genesis.governance.value[PARAM_TRUSTEE_WAIT_MS] = WAIT_MS;
	if (privacy == PRIVACY_SECRET)
		genesis_preset_members(&club->genesis);
	governance_params_permit_hidden(&club->genesis.governance);
	world_start(club);
	assert_does(8, delegate_to(0));
	p.submit.privacy = privacy;
	assert_does(0, p);
	club_wait(1);
	while (trustees()->phase < HIDDEN_KEYED) {
		for (uint32_t i = first; i < TRUSTEES; i++)
			act(i);
		if (trustees()->phase == HIDDEN_COMMIT)
			wait_until(trustees()->deadline_ms);
	}
	wait_until(proposal_of(1)->voting_start_ms);
}

static void open_sealed(struct payload p, uint32_t first)
{
	open_hidden(p, first, PRIVACY_SEALED);
}

/* The last ballot is spoiled, in a motion and in an election. */
static void cast(bool is_election)
{
	static const struct plaintext PLAINTEXTS[2][VOTERS] = {
		{{{1}}, {{1}}, {{2}}, {{9}}},
		{{{1, 1, 2}}, {{1, 2, 1, 3}}, {{2}}, {{1, 1, 1}}},
	};
	const struct proposal *p = proposal_of(1);
	uint8_t room[HIDDEN_FIELD_BYTES];
	const struct ballot b = {.proposal = 1,
				 .choice = CHOICE_HIDDEN,
				 .has_id = true,
				 .id = p->id,
				 .hidden = {room, sizeof(room)}};
	struct vote_context context;

	vote_context_init(&context, &p->id, p->vote_key);
	for (uint32_t who = 0; who < VOTERS; who++) {
		struct hidden_field f = {context.key, index_of(who)};

		assert_true(ballot_encrypt(&f.encrypted, &context, f.voter,
					   &PLAINTEXTS[is_election][who],
					   &(struct group_seed){{1}}));
		hidden_field_write(room, &f);
		assert_does(who, vote(&b));
	}
}

/* The last `shares` trustees publish their shares. */
static void finish(uint32_t shares)
{
	while (proposal_of(1)->state == STATE_VOTING)
		wait_until(proposal_of(1)->voting_end_ms);
	for (uint32_t i = TRUSTEES - shares; i < TRUSTEES; i++)
		act(i);
	while (proposal_needs_ballots(proposal_of(1)))
		club_wait(WAIT_MS);
}

static void take_turn(uint32_t index)
{
	static uint8_t room[TURN_PART_BYTES_MAX];
	static struct group_seed fresh;
	const struct public_key key = account_key(VALIDATOR + index);
	struct turn *turn =
		turn_new(gov(), 1, hidden_trustee(trustees(), &key));
	struct payload p = {.kind = PAYLOAD_TRUSTEE};

	fresh.b[0]++;
	assert_int_equal(turn_prove(turn,
				    &(struct group_seed){{(uint8_t)index}},
				    &fresh, NULL),
			 ERR_OK);
	turn_head(&p.trustee, turn);
	assert_does(VALIDATOR + index, p);
	turn_part(&p.trustee, room, turn, 0);
	assert_does(VALIDATOR + index, p);
	turn_free(turn);
	while (trustees()->phase == HIDDEN_VERIFYING)
		club_wait(100);
}

/* The trustees of a secret vote complete so many steps. */
static void finish_turns(uint32_t steps)
{
	while (proposal_of(1)->state == STATE_VOTING)
		wait_until(proposal_of(1)->voting_end_ms);
	for (uint32_t i = 0; i < steps; i++)
		take_turn(i % TRUSTEES);
	while (proposal_needs_ballots(proposal_of(1)))
		club_wait(WAIT_MS);
}

/* ---- Its records, decoded for alteration ---- */

struct records {
	struct proposal p;
	struct hidden_vote v;
	struct election_progress progress;
	uint32_t count;
	struct ballot_record b[VOTERS];
	struct encrypted_ballot encrypted[VOTERS];
	uint8_t parts[STEPS][VOTERS * sizeof(struct shuffle_row)];
	bool keeps_hashes; /* those of the honest parts */
	char omitted;	   /* the letter of a record that the file lacks */
};

static struct records honest, altered;

static struct bytes stored(struct governance_key key)
{
	for (size_t i = 0; i < club->disk.count; i++) {
		const struct record *r = &club->disk.records[i];

		if (r->key_size == key.size &&
		    memcmp(r->key, key.data, key.size) == 0)
			return value_of(r);
	}
	return (struct bytes){NULL, 0};
}

static uint32_t steps_of(const struct records *r)
{
	return r->p.privacy == PRIVACY_SECRET ? secret_complete_steps(&r->v)
					      : 0;
}

static struct bytes part_of(const struct records *r, uint32_t step)
{
	return (struct bytes){
		r->parts[step],
		secret_part_size(&r->v, secret_part_index(step, 0))};
}

static void take_records(void)
{
	struct governance_key key;

	honest = (struct records){.p = *proposal_of(1), .v = *trustees()};
	if (proposal_is_election(&honest.p))
		honest.progress = *governance_election_progress(gov(), 1);
	honest.count = (uint32_t)tally_voters(&honest.p.tally);
	for (uint32_t i = 0; i < honest.count; i++) {
		governance_key_ballot(&key, 1, index_of(i));
		assert_int_equal(ballot_record_read(&honest.b[i], stored(key)),
				 ERR_OK);
		memcpy(&honest.encrypted[i], honest.b[i].encrypted.data,
		       sizeof(honest.encrypted[i]));
	}
	for (uint32_t step = 0; step < steps_of(&honest); step++) {
		governance_key_part(&key, 1, secret_part_index(step, 0));

		const struct bytes part = stored(key);

		if (part.data)
			memcpy(honest.parts[step], part.data, part.size);
	}
	altered = honest;
}

/* ---- The certified file ---- */

static json_t *written(const struct writer *w)
{
	assert_false(w->bad);
	return json_hex(w->data, w->size);
}

static void add_row(json_t *rows, struct statetree *tree,
		    struct governance_key key, struct bytes record)
{
	json_push(rows,
		  json_pack("{soso}", "key", json_hex(key.data, key.size),
			    "value",
			    record.data ? json_hex(record.data, record.size)
					: json_null()));
	if (record.data)
		assert_int_equal(
			statetree_put(tree, (struct bytes){key.data, key.size},
				      record),
			ERR_OK);
}

static json_t *closed_rows(struct hash *root)
{
	struct statetree *tree = statetree_new();
	json_t *rows = json_array();
	struct governance_key key;
	uint8_t room[ROOM];
	struct writer w;

	for (uint32_t i = 0; i < altered.count; i++) {
		struct ballot_record b = altered.b[i];

		b.encrypted.data = (const uint8_t *)&altered.encrypted[i];
		writer_init(&w, room, sizeof(room));
		ballot_record_write(&w, &b);
		governance_key_ballot(&key, 1, index_of(i));
		add_row(rows, tree, key, (struct bytes){room, w.size});
	}
	governance_key_carried(&key, 1, index_of(0));
	if (stored(key).data)
		add_row(rows, tree, key, stored(key));
	statetree_root(tree, root);
	statetree_free(&tree);
	return rows;
}

static struct bytes state_record(struct writer *w, struct governance_key key,
				 const struct hash *closed_root)
{
	const struct bytes original = stored(key);
	const uint8_t letter = key.data[0];

	if (!original.data || letter == RECORD_TEXTS_SUMMARY)
		return (struct bytes){NULL, 0};
	if (letter == RECORD_PROPOSAL) {
		proposal_record_write(w, &altered.p);
	} else if (letter == RECORD_TRUSTEES) {
		hidden_record_write(w, &altered.v);
	} else if (letter == RECORD_PROGRESS) {
		progress_record_write(w, &altered.progress);
	} else if (letter == RECORD_COUNT_TERMS) {
		count_terms_write(w, &altered.progress.terms);
	} else if (letter == RECORD_PART_HASHES && !altered.keeps_hashes) {
		write_u8(w, 1);
		for (uint32_t step = 0; step < steps_of(&altered); step++) {
			struct hash hash;

			secret_part_hash(&hash, part_of(&altered, step));
			write_bytes(w, hash.b, sizeof(hash.b));
		}
	} else if (letter == RECORD_CLOSED) {
		struct closed_vote closed = *governance_closed(gov(), 1);

		closed.root = *closed_root;
		closed.ballots = altered.count;
		closed_record_write(w, &closed);
	} else {
		return original;
	}
	return (struct bytes){w->data, w->size};
}

static json_t *path_of(struct statetree *tree, struct governance_key key)
{
	struct statetree_proof path;
	struct arena arena;
	uint8_t room[ROOM];
	struct writer w;

	arena_init(&arena, 1U << 20);
	assert_int_equal(statetree_prove(tree, &path, &arena,
					 (struct bytes){key.data, key.size}),
			 ERR_OK);
	writer_init(&w, room, sizeof(room));
	statetree_proof_write(&w, &path);
	arena_fini(&arena);
	return written(&w);
}

static json_t *state_rows(struct hash *root, const struct hash *closed_root)
{
	struct governance_key keys[sizeof(LETTERS)];
	struct statetree *tree = statetree_new();
	json_t *rows = json_array();
	uint8_t room[ROOM];
	size_t count = 0;
	struct writer w;

	for (const char *letter = LETTERS; *letter; letter++) {
		if (*letter == altered.omitted)
			continue;
		keys[count] = (struct governance_key){
			{(uint8_t)*letter, 0, 0, 0, 1}, 5};
		writer_init(&w, room, sizeof(room));
		add_row(rows, tree, keys[count],
			state_record(&w, keys[count], closed_root));
		count++;
	}
	for (size_t i = 0; i < count; i++)
		json_put(json_array_get(rows, i), "proof",
			 path_of(tree, keys[i]));
	statetree_root(tree, root);
	statetree_free(&tree);
	return rows;
}

/* The fixture's validators have no secret keys, so the file names another. */
static json_t *network_of(struct hash *hash, const struct secret_key *key)
{
	static struct genesis g;
	struct hash accounts;
	uint8_t room[2 * ROOM];
	struct writer w;

	g = club->genesis;
	g.validators[0].key = *secret_key_public(key);
	g.validator_count = 1;
	genesis_hash(hash, &g);
	genesis_accounts_hash(&accounts, &g);
	writer_init(&w, room, sizeof(room));
	genesis_write_head(&w, &g);
	return json_pack("{soso}", "head", written(&w), "accounts_hash",
			 json_hash(&accounts));
}

static json_t *certified_file(struct hash *genesis)
{
	struct secret_key *key = secret_key_from_seed((uint8_t[SEED_BYTES]){1});
	struct checkpoint_vote signed_vote;
	struct checkpoint_certificate c = {
		.checkpoint = {.height = CHECKPOINT_HEIGHT,
			       .time_ms = club->time_ms},
		.voters = {{1}},
		.count = 1,
		.signatures = &signed_vote.signature};
	json_t *file = network_of(genesis, key);
	struct hash closed_root;
	uint8_t room[ROOM];
	struct writer w;

	json_put(file, "closed", closed_rows(&closed_root));

	json_t *parts = json_array();

	for (uint32_t step = 0; step < steps_of(&altered); step++)
		json_push(parts, json_hex(altered.parts[step],
					  part_of(&altered, step).size));
	json_put(file, "parts", parts);

	json_t *rows = state_rows(&c.checkpoint.state_root, &closed_root);

	checkpoint_vote_sign(&signed_vote, key, 0, genesis, &c.checkpoint);
	secret_key_free(&key);
	writer_init(&w, room, sizeof(room));
	checkpoint_certificate_write(&w, &c);
	json_put(file, "proofs",
		 json_pack("[{sisoso}]", "height", CHECKPOINT_HEIGHT,
			   "certificate", written(&w), "records", rows));
	return file;
}

/* Verify the altered records, and undo the alteration. The outcome is the text
 * of the error, or else the field `verified`. */
static const char *outcome(void)
{
	static struct err_text text;
	struct bulletin bulletin = {0};
	struct hash genesis;
	json_t *file = certified_file(&genesis);
	json_t *tally = NULL;
	const enum err e = recount_record(
		&tally, &bulletin, file, &(struct epoch_proofs){0},
		&(struct recount_subject){&genesis, 1, NULL}, &text);

	if (!e)
		text.text[json_dumpb(json_object_get(tally, "verified"),
				     text.text, sizeof(text.text) - 1,
				     JSON_COMPACT)] = '\0';
	assert_true(e == ERR_OK || e == ERR_CHECK_FAILED);
	bulletin_fini(&bulletin);
	json_decref(tally);
	json_decref(file);
	altered = honest;
	return text.text;
}

#define assert_outcome(part)                                                   \
	do {                                                                   \
		const char *found = outcome();                                 \
		if (!strstr(found, part))                                      \
			fail_msg("expected \"%s\" in: %s", part, found);       \
	} while (0)

/* ---- A decided election ---- */

static int with_election(void **state)
{
	(void)state;
	definition_begin(COUNT_STV, 3);
	open_sealed(propose(TYPE_STANDARD, definition_action()), 0);
	cast(true);
	finish(3);
	take_records();
	return honest.p.state != STATE_PASSED;
}

static void an_honest_election_is_verified(void **state)
{
	(void)state;
	assert_outcome("{\"trustees\":4,\"threshold\":3,\"ballot_proofs\":4,"
		       "\"shares\":3,\"openings\":4,\"spoiled\":1,"
		       "\"tie_order\":true}");
}

static void an_incomplete_record_is_refused(void **state)
{
	(void)state;
	altered.omitted = RECORD_TRUSTEES;
	assert_outcome("the vote record lacks");
	altered.v.phase = HIDDEN_WAITING;
	altered.v.count = 0;
	assert_outcome("lacks the messages of the trustees");
	altered.omitted = RECORD_COUNT_TERMS;
	assert_outcome("lacks the election's tie point");
	altered.p.state = STATE_DECRYPTING;
	assert_outcome("not for a completed vote");
}

static void a_false_key_generation_is_refused(void **state)
{
	(void)state;
	altered.v.dkg.commits[1].encryption_key = GROUP_IDENTITY;
	assert_outcome("the encryption key of trustee 2 is invalid");
	altered.v.dkg.deals[2].coefficients[1] = point_base(scalar_of(5));
	assert_outcome("coefficients of trustee 3 do not match its commitment");
	altered.v.trustees[3].confirmation = honest.v.trustees[0].confirmation;
	assert_outcome("the confirmation of trustee 4 is false");
	altered.v.trustees[0].sent = SENT_DEAL;
	assert_outcome("trustee 1 has not confirmed the key");
	altered.p.vote_key = point_base(scalar_of(5));
	assert_outcome("the vote's key does not follow");
}

static void a_ballot_form_with_a_false_key_is_refused(void **state)
{
	struct ballot_form_subject subject = {.proposal = 1, .id = honest.p.id};
	struct err_text text = {""};
	json_t *facts = NULL;

	(void)state;
	altered.p.vote_key = point_base(scalar_of(5));

	json_t *form = certified_file(&subject.genesis);

	altered = honest;
	assert_int_equal(ballot_form_verify(&facts, form,
					    &(struct epoch_proofs){0}, &subject,
					    &text),
			 ERR_CHECK_FAILED);
	assert_non_null(strstr(text.text, "its trustees did not generate"));
	json_decref(form);
}

static void an_ineligible_ballot_is_refused(void **state)
{
	(void)state;
	altered.b[1].signer = 0;
	assert_outcome("the ballot of account 1 has another signer");
	altered.b[1].height = honest.p.snapshot_height - 1;
	assert_outcome("a ballot was cast before voting opened");
	altered.b[2].tokens = honest.p.rules.vote_min_stake - 1;
	altered.b[2].reputation = 0;
	assert_outcome("an account lacks the stake or the reputation");
	altered.b[2].tokens = honest.p.total.power.tokens;
	assert_outcome("the voters exceed");
	altered.b[2].reputation = honest.p.total.power.reputation;
	assert_outcome("the voters exceed");
	altered.p.total.voters = VOTERS - 1;
	assert_outcome("the voters exceed");
}

static void a_false_ballot_is_refused(void **state)
{
	(void)state;
	altered.b[2].encrypted.size = 0;
	assert_outcome("account 2 has no encrypted ballot");
	altered.encrypted[1] = honest.encrypted[0];
	assert_outcome("the ballot of account 1 has a false proof");
	altered.encrypted[3].ciphertext.b = honest.encrypted[0].ciphertext.b;
	assert_outcome("the ballot of account 3 has a false proof");
}

static void a_false_opening_is_refused(void **state)
{
	(void)state;
	altered.v.trustees[2].share = honest.v.trustees[1].share;
	assert_outcome("the key share of trustee 3 is false");
	altered.v.trustees[2].sent = SENT_CONFIRMATION;
	assert_outcome("opened with too few key shares");
	altered.b[2].choice = CHOICE_HIDDEN;
	assert_outcome("decided with unopened ballots");
	altered.v.spoiled = 0;
	assert_outcome("numbers of opened and spoiled ballots");
	altered.v.opened++;
	assert_outcome("numbers of opened and spoiled ballots");
	altered.b[2].choice = CHOICE_ABSTAIN;
	assert_outcome("choice of account 2 differs from its decrypted ballot");
	altered.b[0].marks = (struct bytes){(const uint8_t[]){0, 2, 1, 1}, 4};
	assert_outcome("choice of account 0 differs from its decrypted ballot");
	altered.b[3].spoiled = false;
	altered.v.spoiled = 0;
	assert_outcome("choice of account 3 differs from its decrypted ballot");
}

static void a_false_tie_order_or_count_is_refused(void **state)
{
	struct election_progress *progress = &altered.progress;

	(void)state;
	progress->terms.opening_block.b[0] ^= 1;
	progress_draw_tie_order(progress, &honest.p.id,
				&progress->terms.opening_block);
	assert_outcome("the tie point does not follow from the vote's key");
	progress->terms.opening_block = (struct hash){0};
	assert_outcome("the tie point does not follow from the vote's key");
	progress->tie_order[0] = honest.progress.tie_order[1];
	progress->tie_order[1] = honest.progress.tie_order[0];
	assert_outcome("the tie order does not follow from the tie point");
	altered.p.tally.choice[CHOICE_AGAINST - 1].power.tokens++;
	assert_outcome("do not add up to the certified tally");
	progress->result_hash.b[0] ^= 1;
	assert_outcome("do not give the certified result");
}

static void a_false_outcome_is_refused(void **state)
{
	(void)state;
	altered.p.state = STATE_REJECTED;
	altered.p.reason = REASON_NO_MAJORITY;
	altered.p.election.winners = (struct option_set){{0}};
	altered.progress.winners.count = 0;
	assert_outcome("they pass it");
	altered.p.state = STATE_EXPIRED;
	altered.p.reason = REASON_NOT_DECRYPTED;
	assert_outcome("must have a result");
	altered.p.conditions.continuation_ms = MS_DAY;
	altered.p.conditions.own_ballots = UINT32_MAX;
	altered.p.conditions.is_on_authority = true;
	assert_outcome("too few members attended");
}

/* ---- Other ends ---- */

static void a_motion_without_one_trustee_is_verified(void **state)
{
	(void)state;
	open_sealed(submit(), 1);
	cast(false);
	finish(3);
	take_records();
	assert_outcome("{\"trustees\":3,\"threshold\":3,\"ballot_proofs\":4,"
		       "\"shares\":3,\"openings\":4,\"spoiled\":1,"
		       "\"tie_order\":false}");
	altered.p.state = STATE_PASSED;
	altered.p.rules.quorum_bp = BP_ONE;
	assert_outcome("they reject it with: quorum");
	altered.p.rules.quorum_bp = BP_ONE;
	altered.p.state = STATE_REJECTED;
	altered.p.reason = REASON_NOT_APPROVED;
	assert_outcome("they reject it with: quorum");
}

static void an_expired_election_has_no_openings(void **state)
{
	(void)state;
	definition_begin(COUNT_STV, 3);
	open_sealed(propose(TYPE_STANDARD, definition_action()), 0);
	cast(true);
	finish(2);
	take_records();
	assert_int_equal(honest.p.state, STATE_EXPIRED);
	assert_outcome("\"ballot_proofs\":4,\"shares\":2,\"openings\":0,"
		       "\"spoiled\":0,\"tie_order\":false}");
	altered.p.state = STATE_REJECTED;
	assert_outcome("decided with unopened ballots");
}

static void a_vote_without_ballots_has_only_a_key(void **state)
{
	(void)state;
	open_sealed(submit(), 0);
	finish(0);
	take_records();
	assert_outcome("\"ballot_proofs\":0,\"shares\":0,\"openings\":0,");
}

/* ---- Secret votes ---- */

static int with_secret_election(void **state)
{
	(void)state;
	definition_begin(COUNT_STV, 3);
	open_hidden(propose(TYPE_STANDARD, definition_action()), 0,
		    PRIVACY_SECRET);
	cast(true);
	finish_turns(6);
	take_records();
	return honest.p.state != STATE_PASSED;
}

static void an_honest_secret_election_is_verified(void **state)
{
	(void)state;
	assert_outcome("\"ballot_proofs\":4,\"shares\":0,\"proxy_ballots\":0,"
		       "\"shuffles\":3,\"decryptions\":3,\"openings\":4,"
		       "\"spoiled\":1,\"tie_order\":true}");
	altered.b[1].signer = 0;
	assert_outcome("\"proxy_ballots\":1,");
}

static void a_false_turn_is_refused(void **state)
{
	(void)state;
	altered.parts[1][0] ^= 1;
	altered.keeps_hashes = true;
	assert_outcome("part 0 of step 1 is missing, or does not match");
	altered.omitted = RECORD_PART_HASHES;
	assert_outcome("part 0 of step 0 is missing");
	memcpy(altered.parts[1], honest.parts[0], sizeof(struct ciphertext));
	assert_outcome("the shuffle of trustee 2 is false");
	memcpy(altered.parts[4], honest.parts[3], GROUP_BYTES);
	assert_outcome("the decryption of trustee 1 is false");
	altered.v.mix.steps[5].head = honest.v.mix.steps[4].head;
	assert_outcome("the decryption of trustee 2 is false");
	altered.count--;
	assert_outcome("3 ballots were cast, but 4 were shuffled");
}

static void a_false_secret_result_is_refused(void **state)
{
	(void)state;
	altered.parts[6][0] ^= 2;
	assert_outcome("the recorded ballots differ from the decrypted");
	altered.b[0].choice = CHOICE_FOR;
	assert_outcome("the secret ballot of account 0 has a choice");
	altered.b[0].tokens = 2;
	assert_outcome("contains an invalid ballot");
	altered.v.spoiled = 0;
	assert_outcome("numbers of opened and spoiled ballots");
	altered.p.tally.choice[CHOICE_AGAINST - 1].power.tokens++;
	assert_outcome("do not add up to the certified tally");
	altered.progress.result_hash.b[0] ^= 1;
	assert_outcome("do not give the certified result");
}

static void the_turns_of_an_expired_vote_are_verified(void **state)
{
	(void)state;
	open_hidden(submit(), 0, PRIVACY_SECRET);
	cast(false);
	finish_turns(4);
	take_records();
	assert_int_equal(honest.p.state, STATE_EXPIRED);
	assert_outcome("\"shuffles\":3,\"decryptions\":1,\"openings\":0,");
	memcpy(altered.parts[3], honest.parts[2], GROUP_BYTES);
	assert_outcome("the decryption of trustee 4 is false");
	altered.p.state = STATE_REJECTED;
	assert_outcome("decided with unopened ballots");
	altered.p.state = STATE_REJECTED;
	altered.p.rules.quorum_bp = 9000;
	altered.p.reason = REASON_BELOW_QUORUM;
	assert_outcome("\"openings\":0,");
}

static void a_secret_vote_without_ballots_has_only_a_key(void **state)
{
	(void)state;
	open_hidden(submit(), 0, PRIVACY_SECRET);
	finish_turns(0);
	take_records();
	assert_outcome("\"shuffles\":0,\"decryptions\":0,\"openings\":0,");
}

TEST_SUITE(test_sealed_record)
{
	const struct CMUnitTest election[] = {
		cmocka_unit_test(an_honest_election_is_verified),
		cmocka_unit_test(an_incomplete_record_is_refused),
		cmocka_unit_test(a_false_key_generation_is_refused),
		cmocka_unit_test(an_ineligible_ballot_is_refused),
		cmocka_unit_test(a_false_ballot_is_refused),
		cmocka_unit_test(a_ballot_form_with_a_false_key_is_refused),
		cmocka_unit_test(a_false_opening_is_refused),
		cmocka_unit_test(a_false_outcome_is_refused),
		cmocka_unit_test(a_false_tie_order_or_count_is_refused),
	};
	const struct CMUnitTest secret[] = {
		cmocka_unit_test(an_honest_secret_election_is_verified),
		cmocka_unit_test(a_false_turn_is_refused),
		cmocka_unit_test(a_false_secret_result_is_refused),
	};
	const struct CMUnitTest others[] = {
		cmocka_unit_test_teardown(
			the_turns_of_an_expired_vote_are_verified, club_close),
		cmocka_unit_test_teardown(
			a_secret_vote_without_ballots_has_only_a_key,
			club_close),
		cmocka_unit_test_teardown(
			a_motion_without_one_trustee_is_verified, club_close),
		cmocka_unit_test_teardown(an_expired_election_has_no_openings,
					  club_close),
		cmocka_unit_test_teardown(a_vote_without_ballots_has_only_a_key,
					  club_close),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(election, with_election, club_close) +
	       cmocka_run_group_tests(secret, with_secret_election,
				      club_close) +
	       cmocka_run_group_tests(others, NULL, NULL);
}
