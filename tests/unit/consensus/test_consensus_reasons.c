/* Tests of the reasons that the consensus core reports when it signs, waits or
 * refuses. Each situation lists all of its reasons, and every reason must occur
 * in some situation. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Voter sets as bit masks. The leader of a view is view mod 4. */
#define NOBODY 0x0u
#define ALL    0xfu
#define NOT_0  0xeu

/* Like bench_start(), but with pending work and no reasons recorded. */
static void begin(struct bench *b)
{
	bench_start(b);
	bench_work(b, true);
	b->said_count = 0;
}

/* Notarize a block in view 1. This node has either the block or only its
 * certificate. */
static struct block_header notarize_first(struct bench *b, bool held)
{
	struct block_header h = bench_block(b, 1, NULL, 1);
	struct hash d = bench_digest(b, &h);

	if (held)
		bench_good_block(b, &h);
	bench_certificate(b, ALL & ~(1u << b->config.me), VOTE_NOTARIZE, 1, &d);
	return h;
}

static void nullify_views(struct bench *b, uint64_t first, uint64_t last)
{
	for (uint64_t v = first; v <= last; v++)
		bench_certificate(b, NOT_0, VOTE_NULLIFY, v, NULL);
}

static void wait_100(struct bench *b)
{
	begin(b);
	bench_wait(b, 100);
}

/* --- The node as a whole --- */

static void be_idle(struct bench *b)
{
	bench_start(b);
	for (int k = 0; k < 100; k++)
		bench_wait(b, 1000);
}

static void finalise_three(struct bench *b)
{
	struct block_header h, parent;

	begin(b);
	for (uint64_t v = 1; v <= 3; v++) {
		struct hash d;

		h = bench_block(b, v, v > 1 ? &parent : NULL, 1);
		d = bench_digest(b, &h);
		bench_wait(b, 30);
		bench_good_block(b, &h);
		bench_wait(b, 30);
		bench_votes(b, 6, VOTE_NOTARIZE, v, &d);
		bench_votes(b, 6, VOTE_FINALIZE, v, &d);
		parent = h;
	}
	bench_work(b, false);
}

static void observe(struct bench *b)
{
	bench_start(b);
	bench_work(b, true);
	bench_wait(b, 1000);
}

static void import(struct bench *b)
{
	begin(b);
	bench_sync(b, true);
	bench_wait(b, 1000);
	bench_sync(b, false);
}

static void hear_own_key(struct bench *b)
{
	struct hash d = {{5}};

	begin(b);
	bench_vote(b, 0, VOTE_NOTARIZE, 1, &d);
	bench_wait(b, 1000);
}

static void go_back_an_epoch(struct bench *b)
{
	struct voter voters[4];

	memcpy(voters, b->voters.voters, sizeof(voters));
	assert_int_equal(electorate_init(&b->voters, 3, voters, 4), ERR_OK);
	begin(b);
	bench_wait(b, 200);
	assert_int_equal(electorate_init(&b->voters, 2, voters, 4), ERR_OK);
	b->said_count = 0;
	bench_restart(b);
}

static void go_back_a_store(struct bench *b)
{
	struct consensus_event ev = {.kind = CONSENSUS_IMPORTED};

	b->config.root.view = 100;
	b->config.root.height = 50;
	begin(b);
	bench_wait(b, 200);
	b->config.root.view = 3;
	b->config.root.height = 2;
	b->said_count = 0;
	bench_restart(b);
	ev.imported.root.view = 100;
	ev.imported.root.height = 50;
	bench_step(b, &ev);
	nullify_views(b, 101, 101);
}

static void be_told_nothing(struct bench *b)
{
	b->config.recalls = true;
	bench_start(b);
}

static void lose_the_log(struct bench *b)
{
	consensus_lost_record(b->log[0].data);
	b->log[0].size = CONSENSUS_LOST_BYTES;
	b->log_count = 1;
	be_told_nothing(b);
}

static void get_stuck_disk(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);

	begin(b);
	b->log_stuck = true;
	bench_good_block(b, &h);
	bench_wait(b, 99);
	assert_int_equal(b->said_count, 0);
	bench_wait(b, 1);
	b->log_stuck = false;
	bench_wait(b, 1);
}

static void await_token(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);

	bench_delay(b, ~0u);
	begin(b);
	bench_good_block(b, &h);
	bench_wait(b, 100);
}

/* --- Propose --- */

static void build_nothing(struct bench *b)
{
	struct consensus_event nothing = {.kind = CONSENSUS_BUILT};

	begin(b);
	nothing.built.view = 1;
	nothing.built.nothing = true;
	bench_step(b, &nothing);
	bench_wait(b, 50);
	bench_step(b, &nothing);
	bench_wait(b, 50);
}

static void keep_distance(struct bench *b)
{
	b->config.interval_ms = 150;
	begin(b);
	notarize_first(b, true);
	bench_wait(b, 100);
}

static void lead_from_afar(struct bench *b)
{
	begin(b);
	bench_certificate(b, 7, VOTE_NULLIFY, 2, NULL);
}

static void lead_without_parent(struct bench *b)
{
	begin(b);
	notarize_first(b, false);
}

/* --- Notarize and nullify --- */

static void get_no_proposal(struct bench *b)
{
	begin(b);
	bench_wait(b, 150);
	bench_wait(b, 50);
	bench_wait(b, 200);
	bench_wait(b, 400);
}

static void get_late_payload(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);

	begin(b);
	bench_propose(b, &h);
	bench_wait(b, 150);
	bench_verdict(b, &h, PAYLOAD_VALID);
	bench_wait(b, 150);
}

static void get_bad_payload(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);

	begin(b);
	bench_propose(b, &h);
	bench_verdict(b, &h, PAYLOAD_INVALID);
}

static void propose_changed(struct bench *b, struct block_header h)
{
	begin(b);
	bench_propose(b, &h);
}

static void get_bad_height(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 0);

	h.height++;
	propose_changed(b, h);
}

static void get_bad_time(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 0);

	h.time_ms = b->config.root.time_ms;
	propose_changed(b, h);
}

static struct block_header end_epoch(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);
	struct hash d;

	h.set_change.b[0] = 5;
	d = bench_digest(b, &h);
	begin(b);
	bench_good_block(b, &h);
	b->said_count = 0;
	bench_certificate(b, 0xf & ~(1u << b->config.me), VOTE_NOTARIZE, 1, &d);
	return h;
}

static void get_content_behind_seal(struct bench *b)
{
	struct block_header end = end_epoch(b);
	struct block_header h = bench_block(b, 2, &end, 1);

	bench_propose(b, &h);
}

static void lead_behind_seal(struct bench *b)
{
	(void)end_epoch(b);
}

static void finish_epoch(struct bench *b)
{
	struct block_header end = end_epoch(b);
	struct hash d = bench_digest(b, &end);

	bench_certificate(b, NOT_0, VOTE_FINALIZE, 1, &d);
}

static void get_future_time(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 0);

	h.time_ms = b->wall_ms + 500 + 30;
	propose_changed(b, h);
	bench_wait(b, 30);
}

static void get_other_parent(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 0);

	h.parent.b[3] ^= 1;
	propose_changed(b, h);
}

static void get_own_parent(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 0);

	h.parent_view = 1;
	propose_changed(b, h);
}

static void get_old_parent(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);
	struct hash d = bench_digest(b, &h);

	begin(b);
	bench_good_block(b, &h);
	bench_votes(b, 6, VOTE_NOTARIZE, 1, &d);
	bench_votes(b, 6, VOTE_FINALIZE, 1, &d);
	h = bench_block(b, 2, NULL, 1);
	bench_propose(b, &h);
}

static void get_final_skipped(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);
	struct hash d = bench_digest(b, &h);

	begin(b);
	bench_certificate(b, NOT_0, VOTE_FINALIZE, 1, &d);
	h = bench_block(b, 2, NULL, 1);
	bench_propose(b, &h);
	bench_wait(b, 500);
}

static void get_open_parent(struct bench *b)
{
	struct block_header h1 = bench_block(b, 1, NULL, 1);
	struct block_header h2 = bench_block(b, 2, &h1, 0);
	struct hash d1 = bench_digest(b, &h1);

	begin(b);
	bench_good_block(b, &h1);
	nullify_views(b, 1, 1);
	bench_propose(b, &h2);
	bench_wait(b, 100);
	bench_certificate(b, NOT_0, VOTE_NOTARIZE, 1, &d1);
}

static void get_open_skip(struct bench *b)
{
	struct block_header h = bench_block(b, 3, NULL, 0);

	begin(b);
	nullify_views(b, 2, 2);
	bench_propose(b, &h);
	bench_wait(b, 100);
	nullify_views(b, 1, 1);
}

static void get_unknown_parent(struct bench *b)
{
	struct block_header h;

	begin(b);
	h = notarize_first(b, false);
	h = bench_block(b, 2, &h, 1);
	bench_propose(b, &h);
	bench_wait(b, 100);
}

static void lose_leader(struct bench *b)
{
	begin(b);
	for (uint64_t v = 1; v < 7; v++) {
		b->said_count = 0;
		bench_votes(b, 6, VOTE_NULLIFY, v, NULL);
		bench_wait(b, 1000);
	}
}

static void hear_leader_nullify(struct bench *b)
{
	begin(b);
	bench_vote(b, 1, VOTE_NULLIFY, 1, NULL);
}

static void back_off(struct bench *b)
{
	struct block_header h;

	begin(b);
	nullify_views(b, 1, 12);
	b->said_count = 0;
	h = bench_block(b, 13, NULL, 1);
	h.height += 5;
	bench_propose(b, &h);
	bench_wait(b, 10);
	bench_wait(b, 790);
}

/* The last view of the window is notarized; then the window moves. */
static void make_room(struct bench *b)
{
	struct block_header h10 = bench_block(b, 10, NULL, 1);
	struct block_header h31 = bench_block(b, 31, &h10, 1);
	struct hash d10 = bench_digest(b, &h10), d31 = bench_digest(b, &h31);

	begin(b);
	nullify_views(b, 1, 9);
	bench_good_block(b, &h10);
	bench_certificate(b, NOT_0, VOTE_NOTARIZE, 10, &d10);
	nullify_views(b, 11, 30);
	bench_good_block(b, &h31);
	bench_certificate(b, NOT_0, VOTE_NOTARIZE, 31, &d31);
	bench_wait(b, 10000);
	b->said_count = 0;
	bench_certificate(b, NOT_0, VOTE_FINALIZE, 10, &d10);
}

/* The node leads after a block that is notarized but not finalised. */
static void lead_late_in_window(struct bench *b)
{
	struct block_header h = bench_block(b, 15, NULL, 1);
	struct hash d = bench_digest(b, &h);

	begin(b);
	nullify_views(b, 1, 14);
	bench_good_block(b, &h);
	b->said_count = 0;
	bench_certificate(b, NOT_0, VOTE_NOTARIZE, 15, &d);
}

static void fill_window(struct bench *b)
{
	begin(b);
	nullify_views(b, 1, 30);
	b->said_count = 0;
	bench_wait(b, 100000);
}

/* --- Finalize, leave, commit --- */

static void notarize_the_nullified(struct bench *b)
{
	begin(b);
	bench_wait(b, 200);
	notarize_first(b, true);
}

static void notarize_the_passed(struct bench *b)
{
	begin(b);
	bench_wait(b, 200);
	nullify_views(b, 1, 2);
	b->said_count = 0;
	notarize_first(b, true);
}

static void restart_after_notarization(struct bench *b)
{
	begin(b);
	bench_sync(b, true);
	notarize_first(b, true);
	b->said_count = 0;
	bench_restart(b);
}

static void restart_after_nullify(struct bench *b)
{
	struct block_header h = bench_block(b, 1, NULL, 1);

	begin(b);
	bench_good_block(b, &h);
	bench_wait(b, 300);
	b->said_count = 0;
	bench_restart(b);
	bench_work(b, true);
	bench_wait(b, 100);
}

static void hear_of_last_view(struct bench *b)
{
	struct hash d = {{1}};

	begin(b);
	bench_certificate(b, NOT_0, VOTE_NOTARIZE, 31, &d);
}

static void pass_a_view(struct bench *b)
{
	begin(b);
	nullify_views(b, 1, 1);
	bench_wait(b, 100);
}

static void lack_finalize(struct bench *b)
{
	struct hash d;
	struct block_header h;

	begin(b);
	h = notarize_first(b, true);
	d = bench_digest(b, &h);
	bench_vote(b, 2, VOTE_FINALIZE, 1, &d);
	bench_wait(b, 500);
}

static void lack_all(struct bench *b)
{
	begin(b);
	bench_wait(b, 500);
}

/* --- Messages --- */

static void hear_too_early(struct bench *b)
{
	b->core = consensus_new(&b->config);
	bench_work(b, true);
}

static void hear_what_is_refused(struct bench *b)
{
	struct hash d1 = {{1}}, d2 = {{2}};
	struct block_header h;
	struct vote v = {.what = {VOTE_NOTARIZE, 3, 1, {{1}}}, .voter = 2};

	begin(b);
	assert_false(consensus_wants_vote(b->core, &v));
	bench_wait(b, 0);
	v.what.epoch = 2;
	v.voter = 9;
	assert_false(consensus_wants_vote(b->core, &v));
	bench_wait(b, 0);
	h = bench_block(b, 1, NULL, 1);
	h.proposer = 2;
	bench_propose(b, &h);
	bench_certificate(b, 6, VOTE_NULLIFY, 1, NULL);
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d1);
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d2);
	bench_vote(b, 3, VOTE_NOTARIZE, 32, &d1);
	/* The reason is reported once per view. */
	bench_vote(b, 2, VOTE_NOTARIZE, 32, &d1);
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d2);
}

static void hear_what_is_old(struct bench *b)
{
	struct consensus_event request = {.kind = CONSENSUS_REQUEST, .from = 2};
	struct consensus_event ev = {.kind = CONSENSUS_PAYLOAD};
	struct hash d = {{1}};

	begin(b);
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d);
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d);
	bench_step(b, &ev);
	bench_vote(b, 3, VOTE_NOTARIZE, 0, &d);
	request.request.epoch = 2;
	bench_step(b, &request);
	bench_step(b, &request);
	assert_int_equal(b->said_count, 0);
	/* Nothing is reported unless the view takes too long. */
	bench_wait(b, 100);
	b->said_count = 0;
	bench_vote(b, 3, VOTE_NOTARIZE, 1, &d);
	bench_step(b, &ev);
	bench_vote(b, 3, VOTE_NOTARIZE, 0, &d);
	bench_step(b, &request);
	bench_step(b, &request);
}

#define SAID_MAX 8

/* View, subject, reason and the set of validators concerned. */
#define SAID(view, matter, reason, who)                                        \
	{                                                                      \
		view, MATTER_##matter, WHY_##reason, who                       \
	}
#define SITUATION(name, me, play, ...)                                         \
	{                                                                      \
		name, me, play,                                                \
		{                                                              \
			__VA_ARGS__                                            \
		}                                                              \
	}

static const struct situation {
	const char *name;
	uint32_t me;
	void (*play)(struct bench *b);
	struct {
		uint64_t view;
		enum consensus_matter matter;
		enum consensus_reason reason;
		unsigned int who;
	} said[SAID_MAX]; /* All expected reasons, in order. */
} SITUATIONS[] = {
	SITUATION("an idle node says once that it is idle", 0, be_idle,
		  SAID(1, NULLIFY, NO_WORK, 0)),
	SITUATION("blocks on time are not worth a word", 0, finalise_three,
		  SAID(0, SIGN, NONE, 0)),
	SITUATION("an observer signs nothing", CONSENSUS_OBSERVER, observe,
		  SAID(1, SIGN, OBSERVER, 0),
		  SAID(1, COMMIT, NONE_NOTARIZED, 0)),
	SITUATION("a node that imports signs nothing", 0, import,
		  SAID(1, SIGN, IMPORTING, 0), SAID(1, SIGN, FREE, 0)),
	SITUATION("a node whose key is used elsewhere stops", 0, hear_own_key,
		  SAID(1, SIGN, KEY_ELSEWHERE, 0),
		  SAID(1, MESSAGE, CONTRADICTION, 0x1),
		  SAID(1, COMMIT, NONE_NOTARIZED, 0)),
	SITUATION("an older epoch has nothing to sign", 0, go_back_an_epoch,
		  SAID(1, SIGN, LATER_EPOCH, 0)),
	SITUATION("an older store waits to catch up", 0, go_back_a_store,
		  SAID(4, SIGN, LOG_AHEAD, 0), SAID(101, SIGN, FREE, 0),
		  SAID(102, NULLIFY, NO_WORK, 0)),
	SITUATION("nobody has told what the key signed", 0, be_told_nothing,
		  SAID(1, SIGN, UNTOLD, 0xe)),
	SITUATION("the sign log was lost", 0, lose_the_log,
		  SAID(1, SIGN, LOG_OLD, 0xe)),
	SITUATION("a stuck disk holds back what is signed", 0, get_stuck_disk,
		  SAID(1, SEND, LOG_SLOW, 0), SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, SIGNED, 0), SAID(1, NULLIFY, QUORUM_DUE, 0),
		  SAID(1, SEND, FREE, 0)),
	SITUATION("the token is slow", 0, await_token,
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, SIGNER, 0),
		  SAID(1, NULLIFY, QUORUM_DUE, 0)),
	SITUATION("another leads", 0, wait_100,
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, NO_PROPOSAL, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_DUE, 0)),
	SITUATION("the host is slow to build", 1, wait_100,
		  SAID(1, PROPOSE, BUILDING, 0),
		  SAID(1, NULLIFY, PROPOSAL_DUE, 0)),
	SITUATION("the host has nothing to put in", 1, build_nothing,
		  SAID(1, PROPOSE, EMPTY, 0),
		  SAID(1, NULLIFY, PROPOSAL_DUE, 0)),
	SITUATION("blocks keep a distance", 2, keep_distance,
		  SAID(2, PROPOSE, TOO_SOON, 0),
		  SAID(2, NULLIFY, PROPOSAL_DUE, 0),
		  SAID(1, FINALIZE, SIGNED, 0)),
	SITUATION("the block to build on is not final, late in the window", 0,
		  lead_late_in_window, SAID(16, PROPOSE, PARENT_NOT_FINAL, 0)),
	SITUATION("a leader knows nothing of a view before", 3, lead_from_afar,
		  SAID(3, PROPOSE, VIEW_OPEN, 0),
		  SAID(3, NULLIFY, NO_PARENT, 0)),
	SITUATION("a leader has not got the parent", 2, lead_without_parent,
		  SAID(2, PROPOSE, CHAIN_OPEN, 0)),
	SITUATION("no proposal comes", 0, get_no_proposal,
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, NO_PROPOSAL, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_DUE, 0),
		  SAID(1, NULLIFY, PROPOSAL_LATE, 0x2),
		  SAID(1, LEAVE, NO_NULLIFICATION, 0xe),
		  SAID(1, COMMIT, NONE_NOTARIZED, 0)),
	SITUATION("a payload comes late", 0, get_late_payload,
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, PAYLOAD_AWAITED, 0x2),
		  SAID(1, NULLIFY, QUORUM_DUE, 0), SAID(1, NOTARIZE, SIGNED, 0),
		  SAID(1, NULLIFY, QUORUM_LATE, 0xe)),
	SITUATION("a payload is invalid", 0, get_bad_payload,
		  SAID(1, NOTARIZE, PAYLOAD_INVALID, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_BAD, 0x2)),
	SITUATION("a height is not the next", 0, get_bad_height,
		  SAID(1, NOTARIZE, BAD_HEIGHT, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_BAD, 0x2)),
	SITUATION("a time is not after the parent's", 0, get_bad_time,
		  SAID(1, NOTARIZE, BAD_TIME, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_BAD, 0x2)),
	SITUATION("a time is ahead of the clock", 0, get_future_time,
		  SAID(1, NOTARIZE, TIME_AHEAD, 0x2),
		  SAID(1, NOTARIZE, SIGNED, 0)),
	SITUATION("a parent is not the notarized block", 0, get_other_parent,
		  SAID(1, NOTARIZE, PARENT_OTHER, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_BAD, 0x2)),
	SITUATION("a parent is of the block's own view", 0, get_own_parent,
		  SAID(1, NOTARIZE, PARENT_NEW, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_BAD, 0x2)),
	SITUATION("a parent is older than the final block", 0, get_old_parent,
		  SAID(2, NOTARIZE, PARENT_OLD, 0x4),
		  SAID(2, NULLIFY, PROPOSAL_BAD, 0x4)),
	SITUATION("a final block is passed over", 0, get_final_skipped,
		  SAID(2, NOTARIZE, SKIPS_FINAL, 0x4),
		  SAID(2, NULLIFY, PROPOSAL_BAD, 0x4),
		  SAID(1, COMMIT, CHAIN_OPEN, 0),
		  SAID(2, PROPOSE, NOT_LEADER, 0x4),
		  SAID(1, FINALIZE, NOT_NOTARIZED, 0)),
	SITUATION("a parent is not notarized here", 0, get_open_parent,
		  SAID(2, PROPOSE, NOT_LEADER, 0x4),
		  SAID(2, NOTARIZE, PARENT_OPEN, 0x4),
		  SAID(2, NULLIFY, QUORUM_DUE, 0),
		  SAID(1, FINALIZE, NOT_NOTARIZED, 0),
		  SAID(2, NOTARIZE, SIGNED, 0), SAID(1, FINALIZE, SIGNED, 0)),
	SITUATION("a view passed over is not nullified here", 0, get_open_skip,
		  SAID(3, PROPOSE, NOT_LEADER, 0x8),
		  SAID(3, NOTARIZE, SKIP_OPEN, 0x8),
		  SAID(3, NULLIFY, QUORUM_DUE, 0),
		  SAID(2, FINALIZE, NOT_NOTARIZED, 0),
		  SAID(3, NOTARIZE, SIGNED, 0)),
	SITUATION("a parent is not here", 0, get_unknown_parent,
		  SAID(2, PROPOSE, NOT_LEADER, 0x4),
		  SAID(2, NOTARIZE, PARENT_AWAITED, 0x4),
		  SAID(2, NULLIFY, QUORUM_DUE, 0),
		  SAID(1, FINALIZE, SIGNED, 0)),
	SITUATION("a leader has been silent", 0, lose_leader,
		  SAID(7, NULLIFY, LEADER_GONE, 0x8),
		  SAID(7, COMMIT, NONE_NOTARIZED, 0),
		  SAID(7, PROPOSE, NOT_LEADER, 0x8),
		  SAID(7, NOTARIZE, NO_PROPOSAL, 0x8),
		  SAID(6, FINALIZE, NOT_NOTARIZED, 0),
		  SAID(7, LEAVE, NO_NULLIFICATION, 0xe)),
	SITUATION("a leader gives up", 0, hear_leader_nullify,
		  SAID(1, NULLIFY, LEADER_NULLIFIES, 0x2)),
	SITUATION("long without a final block, haste has to wait", 0, back_off,
		  SAID(13, NOTARIZE, BAD_HEIGHT, 0x2),
		  SAID(13, NULLIFY, BACKING_OFF, 0),
		  SAID(13, COMMIT, NONE_NOTARIZED, 0),
		  SAID(13, PROPOSE, NOT_LEADER, 0x2),
		  SAID(13, NULLIFY, PROPOSAL_BAD, 0x2),
		  SAID(12, FINALIZE, NOT_NOTARIZED, 0)),
	SITUATION("a block has content behind the end of the epoch", 0,
		  get_content_behind_seal, SAID(2, NOTARIZE, BEHIND_SEAL, 0x4),
		  SAID(2, NULLIFY, PROPOSAL_BAD, 0x4)),
	SITUATION("it leads behind the end of the epoch", 2, lead_behind_seal,
		  SAID(2, PROPOSE, SEAL_OPEN, 0)),
	SITUATION("the epoch ends", 0, finish_epoch, SAID(2, SIGN, SEALED, 0)),
	SITUATION("the window is full", 0, fill_window,
		  SAID(31, COMMIT, NONE_NOTARIZED, 0),
		  SAID(31, PROPOSE, NOT_LEADER, 0x8),
		  SAID(31, NOTARIZE, NO_PROPOSAL, 0x8),
		  SAID(31, NULLIFY, LAST_VIEW, 0),
		  SAID(30, FINALIZE, NOT_NOTARIZED, 0)),
	SITUATION("the window moves on", 0, make_room,
		  SAID(10, COMMIT, FREE, 0),
		  SAID(32, PROPOSE, PARENT_NOT_FINAL, 0)),
	SITUATION("what was nullified is notarized", 0, notarize_the_nullified,
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, NO_PROPOSAL, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_LATE, 0x2),
		  SAID(1, NOTARIZE, PAYLOAD_AWAITED, 0x2),
		  SAID(1, NOTARIZE, SIGNED, 0), SAID(1, FINALIZE, OPPOSED, 0)),
	SITUATION("what was passed long ago is notarized", 0,
		  notarize_the_passed, SAID(1, FINALIZE, OPPOSED, 0)),
	SITUATION("what is older than a restart is not finalized", 0,
		  restart_after_notarization, SAID(1, FINALIZE, RESUMED, 0)),
	SITUATION("a restart forgets nothing that was signed", 0,
		  restart_after_nullify, SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, SIGNED, 0), SAID(1, NULLIFY, SIGNED, 0)),
	SITUATION("a view far ahead is notarized", 0, hear_of_last_view,
		  SAID(31, FINALIZE, NOT_ENTERED, 0)),
	SITUATION("a view was passed without a block", 0, pass_a_view,
		  SAID(2, PROPOSE, NOT_LEADER, 0x4),
		  SAID(2, NOTARIZE, NO_PROPOSAL, 0x4),
		  SAID(2, NULLIFY, PROPOSAL_DUE, 0),
		  SAID(1, FINALIZE, NOT_NOTARIZED, 0)),
	SITUATION("no quorum finalizes", 0, lack_finalize,
		  SAID(1, COMMIT, NO_FINALIZATION, 0xa),
		  SAID(2, PROPOSE, NOT_LEADER, 0x4),
		  SAID(2, NOTARIZE, NO_PROPOSAL, 0x4),
		  SAID(2, NULLIFY, PROPOSAL_LATE, 0x4),
		  SAID(1, FINALIZE, SIGNED, 0)),
	SITUATION("no quorum does anything", 0, lack_all,
		  SAID(1, COMMIT, NONE_NOTARIZED, 0),
		  SAID(1, PROPOSE, NOT_LEADER, 0x2),
		  SAID(1, NOTARIZE, NO_PROPOSAL, 0x2),
		  SAID(1, NULLIFY, PROPOSAL_LATE, 0x2)),
	SITUATION("a message comes before the start", 0, hear_too_early,
		  SAID(1, MESSAGE, NOT_STARTED, 0)),
	SITUATION("messages are refused", 0, hear_what_is_refused,
		  SAID(1, MESSAGE, OTHER_EPOCH, 0),
		  SAID(1, MESSAGE, NO_VALIDATOR, 0),
		  SAID(1, MESSAGE, WRONG_BLOCK, 0x4),
		  SAID(1, MESSAGE, NO_QUORUM, 0),
		  SAID(1, MESSAGE, CONTRADICTION, 0x8),
		  SAID(1, MESSAGE, BEYOND_WINDOW, 0x8)),
	SITUATION("messages come late", 0, hear_what_is_old,
		  SAID(1, MESSAGE, REPEATED, 0x8), SAID(1, MESSAGE, UNASKED, 0),
		  SAID(1, MESSAGE, SETTLED, 0x8),
		  SAID(1, MESSAGE, TOO_OFTEN, 0x4)),
};
#define SITUATIONS_COUNT (sizeof(SITUATIONS) / sizeof(SITUATIONS[0]))

static void play(struct bench *b, const struct situation *s)
{
	bench_init(b, s->me);
	if (s->me == CONSENSUS_OBSERVER)
		b->config.sign = NULL;
	s->play(b);
	bench_fini(b);
}

static void each_situation_reports_exactly_its_reasons(void **state)
{
	(void)state;
	for (size_t i = 0; i < SITUATIONS_COUNT; i++) {
		const struct situation *s = &SITUATIONS[i];
		char text[CONSENSUS_JUDGEMENT_TEXT];
		struct bench b;

		print_message("%s\n", s->name);
		play(&b, s);
		assert_in_range(b.said_count, 0, SAID_MAX - 1);
		for (size_t k = 0; k < b.said_count; k++) {
			struct voter_set who = {{(uint8_t)s->said[k].who}};

			consensus_judgement_text(text, &b.said[k]);
			print_message("   %s\n", text);
			assert_int_equal(b.said[k].reason, s->said[k].reason);
			assert_int_equal(b.said[k].matter, s->said[k].matter);
			assert_int_equal(b.said[k].view, s->said[k].view);
			assert_memory_equal(&b.said[k].who, &who, sizeof(who));
		}
		assert_int_equal(s->said[b.said_count].reason, WHY_NONE);
	}
}

static void there_is_a_situation_for_every_reason(void **state)
{
	bool heard[CONSENSUS_REASONS] = {false};

	(void)state;
	for (size_t i = 0; i < SITUATIONS_COUNT; i++) {
		struct bench b;

		play(&b, &SITUATIONS[i]);
		for (size_t k = 0; k < b.said_count; k++)
			heard[b.said[k].reason] = true;
	}
	for (int r = WHY_NONE + 1; r < CONSENSUS_REASONS; r++) {
		if (!heard[r])
			fail_msg("reason %d is said in no situation", r);
	}
}

/* An operator who enables explanations in a stalled network needs the current
 * reasons, not only later changes. */
static void enabling_explanations_reports_current_reasons(void **state)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};
	struct consensus_update up;
	struct bench b;
	size_t said;

	(void)state;
	bench_init(&b, 0);
	get_no_proposal(&b);
	bench_wait(&b, 0);
	assert_int_equal(b.up.judgement_count, 0);
	ev.now_ms = b.now_ms;
	ev.log_durable = b.log_count;
	assert_int_equal(consensus_step(b.core, &ev, &up), ERR_OK);
	assert_int_equal(up.judgement_count, 0);
	ev.explain = true;
	assert_int_equal(consensus_step(b.core, &ev, &up), ERR_OK);
	said = up.judgement_count;
	assert_int_equal(said, 5);
	assert_int_equal(up.judgements[0].reason, WHY_NONE_NOTARIZED);
	assert_int_equal(up.judgements[1].reason, WHY_NOT_LEADER);
	assert_int_equal(up.judgements[2].reason, WHY_NO_PROPOSAL);
	assert_int_equal(up.judgements[3].reason, WHY_PROPOSAL_LATE);
	assert_int_equal(up.judgements[4].reason, WHY_NO_NULLIFICATION);
	bench_fini(&b);
}

static void a_reason_is_formatted_as_a_sentence(void **state)
{
	struct consensus_judgement j = {
		.view = 7,
		.matter = MATTER_NOTARIZE,
		.reason = WHY_PARENT_AWAITED,
	};
	char text[CONSENSUS_JUDGEMENT_TEXT];

	(void)state;
	consensus_judgement_text(text, &j);
	assert_string_equal(text, "view 7: notarize waits: the proposal's "
				  "parent block is missing (SPEC consensus 3)");
	voter_set_add(&j.who, 3);
	consensus_judgement_text(text, &j);
	assert_string_equal(text,
			    "view 7: notarize waits: the proposal's parent "
			    "block is missing (validator 3; SPEC consensus 3)");
	j.matter = MATTER_MESSAGE;
	j.reason = WHY_REPEATED;
	voter_set_add(&j.who, 12);
	consensus_judgement_text(text, &j);
	assert_string_equal(text, "view 7: message refused: the message "
				  "contains nothing new (validators 3 12)");
	memset(&j.who, 0, sizeof(j.who));
	consensus_judgement_text(text, &j);
	assert_string_equal(
		text,
		"view 7: message refused: the message contains nothing new");
	/* The buffer fits all validators with any reason. */
	memset(&j.who, 0xff, sizeof(j.who));
	j.view = UINT64_MAX;
	for (int r = WHY_NONE + 1; r < CONSENSUS_REASONS; r++) {
		j.reason = (enum consensus_reason)r;
		consensus_judgement_text(text, &j);
		assert_non_null(strstr(text, " 127"));
	}
}

TEST_SUITE(test_consensus_reasons)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_situation_reports_exactly_its_reasons),
		cmocka_unit_test(there_is_a_situation_for_every_reason),
		cmocka_unit_test(enabling_explanations_reports_current_reasons),
		cmocka_unit_test(a_reason_is_formatted_as_a_sentence),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
