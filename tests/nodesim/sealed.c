#include "tests/nodesim/sealed.h"

#include "governance/hidden/ballot.h"
#include "governance/hidden/turn.h"
#include "node/state.h"
#include "node/trustee/task.h"
#include "storage/trustee_seed.h"
#include "tests/nodesim/clients.h"
#include "tests/nodesim/keys.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/oracle.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#include <stdio.h>

struct sealed_trustee sealed_trustees[HOSTS];

const struct payload SEALED_MOTION = {
	.kind = PAYLOAD_SUBMIT,
	.submit = {.type = TYPE_STANDARD,
		   .title = {(const uint8_t *)"Sealed", 6},
		   .privacy = PRIVACY_SEALED},
};

const struct payload SECRET_MOTION = {
	.kind = PAYLOAD_SUBMIT,
	.submit = {.type = TYPE_STANDARD,
		   .title = {(const uint8_t *)"Secret", 6},
		   .privacy = PRIVACY_SECRET},
};

static struct sealed_vote votes[ORACLE_PROPOSALS_MAX];
static uint32_t last_vote;
static struct secret_key *voter;
static bool is_generating;

const struct sealed_vote *sealed_vote(uint32_t proposal)
{
	return &votes[proposal];
}

/* --- The voter --- */

const struct secret_key *sealed_add_voter(void)
{
	struct genesis *g = &world.genesis;

	voter = keys_make(HOSTS + 1);
	MUST(genesis_add_account(g, secret_key_public(voter),
				 g->accounts[0].stake, 0, "", NULL));
	return voter;
}

static uint32_t voter_account(const struct governance *g)
{
	uint32_t account = NO_ACCOUNT;

	if (voter)
		MUST(!governance_find_account(g, &account,
					      secret_key_public(voter)));
	return account;
}

static enum choice choice_in(uint32_t proposal)
{
	return (enum choice)(1 + proposal % CHOICES);
}

void sealed_cast_as(const struct secret_key *key, uint32_t proposal,
		    enum choice choice)
{
	const struct governance *g = ledger_governance(sim.host->node->ledger);
	struct ballot ballot = {proposal, choice};
	uint8_t room[HIDDEN_FIELD_BYTES];
	struct group_seed seed;
	uint32_t account = 0;

	MUST(!governance_find_account(g, &account, secret_key_public(key)));
	random_bytes(&seed, sizeof(seed));
	MUST(hidden_ballot_seal(&ballot, room, &votes[proposal].proposal, NULL,
				account, &seed, NULL));
	clients_send_entered(
		key,
		&(struct payload){.kind = PAYLOAD_VOTE, .vote = {&ballot, 1}},
		ADMIN_WAIT_FINALIZED, HOUR);
}

void sealed_cast(uint32_t proposal)
{
	sealed_cast_as(voter, proposal, choice_in(proposal));
}

static const struct payload *next_motion(const struct governance *g)
{
	return governance_param_global(governance_params(g),
				       PARAM_MEMBERS_EQUAL) &&
			       !sim_one_in(4)
		       ? &SECRET_MOTION
		       : &SEALED_MOTION;
}

static void act_as_voter(const struct governance *g)
{
	uint32_t number = last_vote;

	while (number > 0 &&
	       (!votes[number].trustees.phase ||
		votes[number].proposal.proposer != voter_account(g)))
		number--;
	if (number == 0 || votes[number].trustees.phase == HIDDEN_ENDED)
		clients_send_entered(voter, next_motion(g),
				     ADMIN_WAIT_FINALIZED, HOUR);
	else if (votes[number].proposal.state == STATE_VOTING &&
		 votes[number].ballots == 0)
		sealed_cast(number);
}

static void *generate(void *unused)
{
	while (is_generating) {
		const struct node *n = host_enter(&hosts[sim_below(HOSTS)]);

		if (n) {
			act_as_voter(ledger_governance(n->ledger));
			host_leave();
		}
		task_sleep(sim_below(2 * SECOND));
	}
	return NULL;
}

void sealed_generate(bool is_on)
{
	if (is_on && !is_generating)
		task_spawn(NULL, generate, NULL);
	is_generating = is_on;
}

/* --- Trustees --- */

static struct sealed_trustee *trustee_on(const struct host *h)
{
	return &sealed_trustees[h - hosts];
}

/* Twins commit to different seeds, and a node whose ledger was rolled back may
 * look for a seed that it has rightly erased. */
static bool may_lack_seed(const struct host *h)
{
	return h->is_byzantine || h->data_losses > 0 ||
	       trustee_on(h)->has_lied || trustee_on(h)->may_lack_seed;
}

static void check_list_is_recorded(const struct trustee_task *task)
{
	struct trustee_seed seed;
	struct hash list;

	turn_list_hash(&list, task->turn);
	REQUIRE(!trustee_seed_load(&seed, task->keys, task->proposal, NULL) &&
			hash_equal(&seed.list, &list),
		"sealed: %s decrypted a list without recording it",
		sim.host->name);
}

WRAP(trustee_task_run);
enum err wrap_trustee_task_run(struct trustee_task *task, struct err_text *text)
{
	const struct sealed_vote *vote = &votes[task->proposal];
	const struct node *n = sim.host->node;

	REQUIRE(!task->turn || !n ||
			vote->trustees.mix.step != task->vote.mix.step ||
			vote->step_height <= commit_durable_height(n),
		"sealed: %s began a turn in vote %u before its input was "
		"durable",
		sim.host->name, task->proposal);

	const enum err e = real_trustee_task_run(task, text);

	trustee_on(sim.host)->proofs += !e && task->turn;
	if (!e && task->turn && turn_is_decryption(task->turn))
		check_list_is_recorded(task);
	REQUIRE(!e || e == ERR_DISK_FULL || may_lack_seed(sim.host),
		"sealed: %s cannot use its seed: %s", sim.host->name,
		text->text);
	return e;
}

/* A false commit or a false dealt share is exposed in a later round. */
static void falsify(struct payload_trustee *out, uint8_t *room)
{
	sim_log("lies in the step %s", trustee_step_name(out->step));
	trustee_on(sim.host)->has_lied = true;
	if (out->step == TRUSTEE_CONFIRM && sim_one_in(2)) {
		out->step = TRUSTEE_COMPLAIN;
		out->data.size = sizeof(struct dkg_complaint);
		room[0] = (uint8_t)(1 + sim_below(FOUNDERS));
	} else if (out->step == TRUSTEE_ROWS) {
		room[HASH_BYTES + sim_below(out->data.size - HASH_BYTES)] ^= 1;
	} else {
		room[sim_below(out->data.size)] ^= 1;
	}
}

static void misbehave(struct payload_trustee *out, uint8_t *room)
{
	struct sealed_trustee *self = trustee_on(sim.host);
	const enum trustee_conduct conduct = self->conduct;

	if ((self->step && self->step != out->step) ||
	    (self->mix_step &&
	     self->mix_step != votes[out->proposal].trustees.mix.step + 1U))
		return;
	if (conduct == CONDUCT_HANGS) {
		self->is_hanging = true;
		task_wait(NULL, NEVER);
	}
	if (conduct == CONDUCT_LIES_FIRST)
		EACH_HOST (h)
			trustee_on(h)->conduct = CONDUCT_CORRECT;
	if (conduct == CONDUCT_LIES || conduct == CONDUCT_LIES_FIRST ||
	    (conduct == CONDUCT_LIES_SOMETIMES && sim_one_in(6)))
		falsify(out, room);
}

WRAP(turn_part);
void wrap_turn_part(struct payload_trustee *out,
		    uint8_t room[TURN_PART_BYTES_MAX], const struct turn *turn,
		    uint32_t part)
{
	real_turn_part(out, room, turn, part);
	misbehave(out, room);
}

/* The ledger refuses a head for another round. */
WRAP(turn_head);
void wrap_turn_head(struct payload_trustee *out, const struct turn *turn)
{
	const uint32_t slow_step = trustee_on(sim.host)->slow_step;

	real_turn_head(out, turn);
	out->round += slow_step &&
		      slow_step == votes[out->proposal].trustees.mix.step;
}

WRAP(hidden_make_message);
enum err wrap_hidden_make_message(struct payload_trustee *out,
				  uint8_t room[TRUSTEE_MESSAGE_BYTES],
				  const struct hidden_vote *v, uint32_t number,
				  const struct trustee *t,
				  const struct group_seed *seed,
				  struct err_text *text)
{
	const enum err e =
		real_hidden_make_message(out, room, v, number, t, seed, text);
	const uint64_t height = votes[number].phase_heights[v->phase];
	const struct node *n = sim.host->node;
	struct sealed_trustee *self = trustee_on(sim.host);

	if (e)
		return e;
	REQUIRE(height > 0 && (!n || height <= commit_durable_height(n)),
		"sealed: %s made its %s for vote %u before that phase was "
		"durable",
		sim.host->name, trustee_step_name(out->step), number);
	self->shares += out->step == TRUSTEE_SHARE;
	misbehave(out, room);
	return e;
}

/* --- Safety --- */

/* The ballots of an ended vote are read only in its last block, because nodes
 * release them later. */
static void check_ballots(const struct governance *g,
			  const struct sealed_vote *vote)
{
	const uint32_t number = vote->proposal.number;
	const uint32_t opened = vote->proposal.privacy == PRIVACY_SEALED
					? vote->trustees.opened
					: 0;

	for (uint32_t i = 0; i < vote->ballots; i++) {
		const struct governance_ballot *b =
			governance_ballot_at(g, number, i);

		if (!b)
			continue;
		REQUIRE((b->choice != CHOICE_HIDDEN) == (i < opened),
			"sealed: ballot %u of vote %u is open out of turn", i,
			number);
		REQUIRE(b->choice == CHOICE_HIDDEN ||
				b->account != voter_account(g) ||
				b->choice == choice_in(number),
			"sealed: vote %u opened a false choice", number);
		REQUIRE(!secret_is_decrypted(&vote->trustees) ||
				b->account != voter_account(g) ||
				governance_hidden_ballot(g, number, i)
						->signer != b->account ||
				vote->proposal.tally
						.choice[choice_in(number) - 1]
						.voters > 0,
			"sealed: the secret vote %u lost a choice", number);
	}
}

static void check_trustees(const struct sealed_vote *vote, uint64_t time_ms)
{
	const struct hidden_vote *v = &vote->trustees;
	const struct proposal *p = &vote->proposal;
	const bool is_lost =
		p->reason == REASON_NO_KEY || p->reason == REASON_NOT_DECRYPTED;
	unsigned removed = 0;
	unsigned seedless = 0;
	unsigned shares = 0;

	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];
		const struct host *h = host_with_key(&t->key);

		REQUIRE(t->fault != TRUSTEE_BARRED || !h ||
				trustee_on(h)->has_lied,
			"sealed: vote %u barred %s, which is correct",
			p->number, h->name);
		seedless += !h || may_lack_seed(h);
		removed += t->fault == TRUSTEE_BARRED ||
			   t->abandoned == SECRET_ABANDONED_MAX;
		shares += t->sent == SENT_SHARE;
	}
	REQUIRE(shares == 0 || (p->state != STATE_VOTING &&
				time_ms >= p->voting_end_ms),
		"sealed: vote %u has a share before its end", p->number);
	REQUIRE(shares == 0 || p->privacy == PRIVACY_SEALED,
		"sealed: the secret vote %u has a share", p->number);
	REQUIRE(v->opened == 0 || shares >= v->dkg.threshold ||
			v->mix.step == secret_steps(v),
		"sealed: vote %u opened with too few shares", p->number);
	REQUIRE(p->reason != REASON_KEY_LOST ||
			(seedless > 0 &&
			 hidden_sound_trustees(v) < v->dkg.threshold),
		"sealed: vote %u expired with enough seeds", p->number);
	REQUIRE(!is_lost || vote->had_short_wait ||
			(removed > 0 &&
			 hidden_sound_trustees(v) < v->dkg.threshold),
		"sealed: vote %u expired with enough trustees", p->number);
}

void sealed_on_block(const struct governance *g,
		     const struct ledger_block *block)
{
	const uint64_t wait_ms = governance_param_global(governance_params(g),
							 PARAM_TRUSTEE_WAIT_MS);

	for (uint32_t i = 1; i <= governance_proposal_count(g); i++) {
		const struct hidden_vote *v = governance_hidden_vote(g, i);
		struct sealed_vote *vote = &votes[i];

		if (!v || vote->trustees.phase == HIDDEN_ENDED)
			continue;
		if (v->phase != vote->trustees.phase)
			sim_log("vote %u: %s", i, hidden_phase_name(v->phase));
		if (!vote->phase_heights[v->phase])
			vote->phase_heights[v->phase] = block->height;
		if (v->mix.step != vote->trustees.mix.step ||
		    v->mix.ballots != vote->trustees.mix.ballots)
			vote->step_height = block->height;
		vote->proposal = *governance_proposal(g, i);
		vote->trustees = *v;
		vote->ballots = governance_ballot_count(g, i);
		vote->had_short_wait |= wait_ms < SEALED_LONG_WAIT_MS / 8;
		last_vote = i > last_vote ? i : last_vote;
		check_trustees(vote, block->time_ms);
		check_ballots(g, vote);
	}
}

void sealed_on_rollback(uint64_t height)
{
	for (uint32_t i = 1; i <= last_vote; i++) {
		uint64_t *heights = votes[i].phase_heights;

		for (size_t k = 0; k < COUNT(votes[i].phase_heights); k++)
			heights[k] = heights[k] < height ? heights[k] : 0;
		if (heights[HIDDEN_ENDED] != 0)
			continue;

		struct hidden_vote kept = {0};

		/* A step that began before the loss does not begin again. */
		if (votes[i].step_height < height)
			kept.mix = votes[i].trustees.mix;
		votes[i].trustees = kept;
	}
}

/* --- Liveness --- */

bool sealed_has_seed(const struct host *h, uint32_t proposal)
{
	char name[32];

	snprintf(name, sizeof(name), "keys/" TRUSTEE_SEED_NAME, proposal);
	return file_is_there(h->name, name);
}

static bool is_running(const struct hidden_vote *v)
{
	return v->phase >= HIDDEN_COMMIT && v->phase != HIDDEN_ENDED;
}

/* An upgraded network gives 14 days' notice, which outlasts a run. */
static bool awaits_meeting(const struct sealed_vote *vote)
{
	return vote->trustees.phase == HIDDEN_KEYED &&
	       vote->proposal.conditions.meeting &&
	       vote->proposal.voting_start_ms > sim_wall_ms() + HOUR / MS;
}

bool sealed_is_running(void)
{
	for (uint32_t i = 1; i <= last_vote; i++) {
		if (is_running(&votes[i].trustees))
			return true;
	}
	return false;
}

/* A wipe or a restore keeps the seeds, so such a node still counts. A new
 * machine lacks the seeds of earlier votes. */
static bool has_enough_trustees(const struct sealed_vote *vote)
{
	const struct hidden_vote *v = &vote->trustees;
	unsigned count = 0;

	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];
		const struct host *h = host_with_key(&t->key);

		count += t->sent == SENT_SHARE ||
			 (!t->fault && h && h->is_enabled && !h->is_byzantine &&
			  !trustee_on(h)->has_lied &&
			  h->keys_lost_height <
				  vote->phase_heights[HIDDEN_COMMIT]);
	}
	return count >= v->dkg.threshold;
}

void sealed_check_liveness(void)
{
	for (uint32_t i = 1; i <= last_vote; i++) {
		const struct hidden_vote *v = &votes[i].trustees;

		REQUIRE(AWAIT(!is_running(v) || awaits_meeting(&votes[i]) ||
				      !has_enough_trustees(&votes[i]) ||
				      !oracle_is_quorum(
					      liveness_enabled_hosts()),
			      LIVENESS_LIMIT),
			"sealed: vote %u has enough trustees, but stays in "
			"the phase %s",
			i, hidden_phase_name(v->phase));
		EACH_NODE (h)
			REQUIRE(!h->is_enabled || v->phase != HIDDEN_ENDED ||
					AWAIT(!sealed_has_seed(h, i),
					      LIVENESS_LIMIT),
				"sealed: %s keeps the seed of the ended vote "
				"%u",
				h->name, i);
	}
}

unsigned sealed_opened_count(enum privacy privacy)
{
	unsigned count = 0;

	for (uint32_t i = 1; i <= last_vote; i++)
		count += votes[i].trustees.opened > 0 &&
			 votes[i].proposal.privacy == privacy;
	return count;
}
