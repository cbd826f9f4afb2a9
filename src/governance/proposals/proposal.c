#include "governance/proposals/proposal.h"

static const char *const reason_texts[] = {
	[REASON_NONE] = "",
	[REASON_NO_POWER] = "no account has voting power under this mechanism",
	[REASON_BELOW_QUORUM] = "quorum not met",
	[REASON_BELOW_FLOOR] = "token floor not met",
	[REASON_NOT_APPROVED] = "approval threshold not met",
	[REASON_BY_PROPOSER] = "cancelled by its proposer",
	[REASON_DRAFT_EXPIRED] = "draft not published in time",
	[REASON_VETOED] = "vetoed by the council",
	[REASON_EXECUTION] = "its actions could not be executed",
	[REASON_NOT_CARRIED_OUT] = "it was not executed on its chain",
	[REASON_ABANDONED] = "its chain was closed, and the result is unknown",
	[REASON_BELOW_STAKE] = "its proposer no longer has the minimum stake",
	[REASON_NO_WINNER] = "no option won",
	[REASON_REPLACED] = "replaced by an earlier or more private election",
	[REASON_NO_MAJORITY] = "no candidate won a majority",
	[REASON_MEETING_CANCELLED] = "its meeting was cancelled",
	[REASON_WITHDRAWN] = "amended or withdrawn by the chair",
	[REASON_READING_LOST] = "its reading of the token was lost",
	[REASON_MAY_HAVE_RUN] = "it may have been executed before a restore",
	[REASON_APPEALED] = "its result was overturned on appeal",
	[REASON_NO_KEY] = "its trustees did not generate a key",
	[REASON_KEY_LOST] = "its trustees have lost the key",
	[REASON_NOT_DECRYPTED] = "its trustees did not decrypt the ballots",
	[REASON_TOO_MANY_CANDIDATES] =
		"more candidates qualified than a hidden ballot can list",
	"more members are eligible than a secret vote can have",
	[REASON_ROLL_DOUBLED] =
		"the voting membership more than doubled during the vote",
};

enum proposal_reason proposal_reason_of(enum tally_verdict verdict)
{
	switch (verdict) {
	case TALLY_PASSES:
		return REASON_NONE;
	case TALLY_NO_POWER:
		return REASON_NO_POWER;
	case TALLY_BELOW_QUORUM:
		return REASON_BELOW_QUORUM;
	case TALLY_BELOW_FLOOR:
		return REASON_BELOW_FLOOR;
	case TALLY_NOT_APPROVED:
		break;
	}
	return REASON_NOT_APPROVED;
}

const char *proposal_reason_text(uint32_t reason)
{
	if (reason >= sizeof(reason_texts) / sizeof(reason_texts[0]))
		return NULL;
	return reason_texts[reason];
}

static void add_blob(struct hasher *h, struct bytes blob)
{
	uint8_t size[4];
	struct writer w;

	writer_init(&w, size, sizeof(size));
	write_u32(&w, (uint32_t)blob.size);
	hasher_add(h, size, sizeof(size));
	hasher_add(h, blob.data, blob.size);
}

void proposal_text_hash(struct hash *out, struct bytes title,
			struct bytes description)
{
	struct hasher h;

	hasher_init(&h, "bcai-gov/text/1");
	add_blob(&h, title);
	add_blob(&h, description);
	hasher_final(&h, out);
}

void proposal_compute_id(struct hash *out, const struct hash *genesis,
			 const struct public_key *proposer,
			 const struct proposal *p)
{
	uint8_t bytes[3 * HASH_BYTES + PUBLIC_KEY_BYTES + 10];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_bytes(&w, genesis->b, sizeof(genesis->b));
	write_bytes(&w, proposer->b, sizeof(proposer->b));
	write_u64(&w, p->nonce);
	write_u8(&w, (uint8_t)p->type);
	write_bytes(&w, p->actions_hash.b, sizeof(p->actions_hash.b));
	write_bytes(&w, p->text_hash.b, sizeof(p->text_hash.b));
	if (proposal_is_hidden(p))
		write_u8(&w, (uint8_t)p->privacy);
	hash_bytes(out, "bcai-gov/proposal/1", bytes, w.size);
}

void proposal_ids_hash(struct hash *out, const struct hash *ids, uint32_t count)
{
	_Static_assert(sizeof(*ids) == HASH_BYTES, "nothing lies between ids");
	hash_bytes(out, "bcai-gov/proposal-ids/1", ids, count * sizeof(*ids));
}

void proposal_snapshot(struct snapshot *out, const struct proposal *p)
{
	out->height = p->snapshot_height;
	out->time_ms = p->voting_start_ms;
	out->vote_min_stake = p->rules.vote_min_stake;
	out->epoch = p->snapshot_epoch;
	out->electorate_ms = p->electorate_ms;
	out->is_protected = p->conditions.is_protected;
	out->is_list = proposal_is_list_vote(p);
	out->base_before_ms = p->conditions.base_before_ms;
	out->counts_heads = p->rules.mechanism == MECHANISM_HEADS;
	out->invitations_vote =
		p->rules.invitations_vote && p->electorate_ms == 0;
}

bool proposal_has_fixed_end(const struct proposal *p)
{
	return p->rules.fixed_end && p->ends_ms > 0;
}

bool proposal_is_open(const struct proposal *p)
{
	return p->state == STATE_SUBMITTED || p->state == STATE_VOTING;
}

bool proposal_needs_ballots(const struct proposal *p)
{
	return p->state == STATE_VOTING || p->state == STATE_DECRYPTING ||
	       p->state == STATE_COUNTING;
}

bool proposal_has_key(const struct proposal *p)
{
	static const struct group_point NONE;

	return memcmp(p->vote_key.b, NONE.b, GROUP_BYTES) != 0;
}

bool proposal_awaits_key(const struct proposal *p)
{
	return p->state == STATE_SUBMITTED && proposal_is_hidden(p) &&
	       !proposal_has_key(p);
}

bool proposal_was_opened(const struct proposal *p)
{
	return p->state != STATE_DRAFT && p->state != STATE_SUBMITTED &&
	       p->snapshot_height > 0;
}

bool proposal_was_closed_at(const struct proposal *p, uint64_t time_ms)
{
	return (p->ended_ms > 0 && time_ms >= p->ended_ms) ||
	       (proposal_was_opened(p) && p->state != STATE_VOTING &&
		time_ms >= p->voting_end_ms);
}

uint64_t proposal_deadline_ms(const struct proposal *p)
{
	switch (p->state) {
	case STATE_DRAFT:
		return p->expires_ms;
	case STATE_SUBMITTED:
		return proposal_awaits_key(p) || p->conditions.awaits_chair
			       ? UINT64_MAX
			       : p->voting_start_ms;
	case STATE_VOTING:
		return p->voting_end_ms;
	case STATE_QUEUED:
		return p->on_chain ? 0 : p->execute_after_ms;
	case STATE_DECRYPTING:
	case STATE_COUNTING:
	case STATE_EXECUTED:
	case STATE_EXECUTION_FAILED:
	case STATE_PASSED:
	case STATE_REJECTED:
	case STATE_CANCELLED:
	case STATE_EXPIRED:
		break;
	}
	return 0;
}

bool proposal_needs_actions(const struct proposal *p)
{
	switch (p->state) {
	case STATE_DRAFT:
	case STATE_SUBMITTED:
	case STATE_VOTING:
	case STATE_DECRYPTING:
	case STATE_COUNTING:
	case STATE_QUEUED:
		return p->action_count > 0;
	case STATE_PASSED: /* An election that ends here has nothing to execute.
			    */
		return p->action_count > 0 &&
		       !(proposal_is_election(p) && p->ended_ms > 0);
	case STATE_CANCELLED: /* A veto may be overridden. */
		return p->action_count > 0 && p->reason == REASON_VETOED;
	case STATE_EXPIRED:
		return p->reason == REASON_KEY_LOST &&
		       p->election.office != OFFICE_NONE;
	case STATE_REJECTED: /* A second call takes over the candidates. */
		return p->reason == REASON_BELOW_QUORUM &&
		       p->conditions.call_subject > 0 &&
		       p->election.office != OFFICE_NONE;
	case STATE_EXECUTED:
	case STATE_EXECUTION_FAILED:
		break;
	}
	return false;
}

#define TO(state) (1u << (state))

/* SPEC governance 7: Life of a proposal. */
static const unsigned may_become[] = {
	[0] = TO(STATE_DRAFT) | TO(STATE_SUBMITTED),
	[STATE_DRAFT] =
		TO(STATE_SUBMITTED) | TO(STATE_CANCELLED) | TO(STATE_EXPIRED),
	[STATE_SUBMITTED] =
		TO(STATE_VOTING) | TO(STATE_CANCELLED) | TO(STATE_EXPIRED),
	[STATE_VOTING] = TO(STATE_PASSED) | TO(STATE_REJECTED) |
			 TO(STATE_CANCELLED) | TO(STATE_COUNTING) |
			 TO(STATE_DECRYPTING) | TO(STATE_EXPIRED) |
			 TO(STATE_QUEUED),
	[STATE_DECRYPTING] = TO(STATE_PASSED) | TO(STATE_REJECTED) |
			     TO(STATE_COUNTING) | TO(STATE_EXPIRED) |
			     TO(STATE_QUEUED),
	[STATE_COUNTING] =
		TO(STATE_PASSED) | TO(STATE_REJECTED) | TO(STATE_QUEUED),
	[STATE_PASSED] = TO(STATE_QUEUED) | TO(STATE_CANCELLED),
	[STATE_QUEUED] = TO(STATE_EXECUTED) | TO(STATE_EXECUTION_FAILED) |
			 TO(STATE_CANCELLED) | TO(STATE_EXPIRED) |
			 TO(STATE_PASSED),
	/* When its chain has lost its chain batch. */
	[STATE_EXECUTED] = TO(STATE_EXPIRED),
	[STATE_EXECUTION_FAILED] = TO(STATE_EXECUTED),
	[STATE_EXPIRED] = TO(STATE_EXECUTED) | TO(STATE_EXECUTION_FAILED),
	[STATE_REJECTED] = 0,
	/* When a veto is overridden. */
	[STATE_CANCELLED] = TO(STATE_PASSED) | TO(STATE_QUEUED),
};

bool proposal_may_become(uint32_t from, enum proposal_state to)
{
	return from < sizeof(may_become) / sizeof(may_become[0]) &&
	       (may_become[from] & TO(to)) != 0;
}
