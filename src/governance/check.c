#include "governance/authority/eligibility.h"
#include "governance/authority/resolutions.h"
#include "governance/authority/roll.h"
#include "governance/delegation/delegate.h"
#include "governance/token_text.h"
#include "governance/voting/marked.h"
#include "governance/elections/consent.h"
#include "governance/offices/offices.h"
#include "governance/validators/sponsor.h"
#include "governance/hidden/internal.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/meetings/meetings.h"
#include "governance/members/name_removal.h"
#include "governance/proposals/early_end.h"

#include <inttypes.h>

/* SPEC governance 8: Refusals. */

static enum err check_text(const char *what, struct bytes text, size_t max,
			   bool line, struct err_text *err)
{
	if (text.size > max)
		return err_set(err, ERR_TOO_LARGE,
			       "the %s has %zu bytes; the limit is %zu", what,
			       text.size, max);
	if (line ? !prose_is_line(text) : !prose_is_text(text))
		return err_set(err, ERR_MALFORMED,
			       "the %s must be plain UTF-8 text%s", what,
			       line ? " on one line" : "");
	return ERR_OK;
}

enum err check_title(struct bytes title, struct err_text *text)
{
	if (title.size == 0)
		return err_set(text, ERR_MALFORMED, "the title is empty");
	return check_text("title", title, LIMIT_TITLE_BYTES, true, text);
}

static enum err check_texts(const struct governance *g, uint32_t account,
			    struct bytes title, struct bytes description,
			    const struct action_list *actions,
			    struct err_text *text)
{
	uint64_t max = governance_param_global(&g->params,
					       PARAM_PROPOSAL_LONG_PER_EPOCH);
	enum err err = check_title(title, text);

	if (err == ERR_OK)
		err = check_text("description", description,
				 LIMIT_DESCRIPTION_BYTES, false, text);
	if (err == ERR_OK && payload_contents_are_long(description, actions))
		err = member_quota_check(g, account, QUOTA_LONG_TEXTS, 1, max,
					 text);
	return err;
}

enum err check_reason(struct bytes reason, struct err_text *text)
{
	return check_text("reason", reason, LIMIT_REASON_BYTES, false, text);
}

static enum err check_stake(const struct governance *g, uint32_t account,
			    struct err_text *text)
{
	uint64_t min =
		governance_param_global(&g->params, PARAM_PROPOSAL_MIN_STAKE);
	const struct governance_account *x = &g->accounts.list[account];
	uint64_t stake = x->power.tokens;
	char has[TOKEN_TEXT_BYTES], needs[TOKEN_TEXT_BYTES];

	if (governance_member_state(g, account) != MEMBER_ACTIVE &&
	    !roll_has(g, account))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "it is excluded from governance");
	if (governance_token(g))
		return power_check_current(g, account, min, text);
	if (stake >= min)
		return ERR_OK;
	return err_set(text, ERR_BELOW_MINIMUM_STAKE,
		       "the account has a mature stake of %s; a proposal "
		       "requires %s",
		       token_text(has, stake), token_text(needs, min));
}

/* A secretary can prepare a whole agenda as drafts. */
static uint64_t drafts_max(const struct governance *g)
{
	uint64_t max =
		governance_param_global(&g->params, PARAM_PROPOSAL_MAX_OPEN);

	if (!rule_applies(g, PROTOCOL_MORE_DRAFTS) ||
	    max < LIMIT_DRAFTS_PER_ACCOUNT)
		return LIMIT_DRAFTS_PER_ACCOUNT;
	return max < LIMIT_DRAFTS_MAX ? max : LIMIT_DRAFTS_MAX;
}

static enum err check_room(const struct governance *g, uint32_t account,
			   enum slot_kind kind, bool draft,
			   struct err_text *text)
{
	const struct governance_account *a = &g->accounts.list[account];
	uint64_t max =
		governance_param_global(&g->params, PARAM_PROPOSAL_MAX_OPEN);

	if (draft && a->drafts >= drafts_max(g))
		return err_set(text, ERR_TOO_MANY_OPEN,
			       "the account has reached its limit of %u drafts",
			       (unsigned)a->drafts);
	if (!draft && a->open >= max)
		return err_set(text, ERR_TOO_MANY_OPEN,
			       "the account has %u open proposals and has "
			       "reached its limit (proposal.max_open)",
			       (unsigned)a->open);
	return draft ? ERR_OK : slots_check(g, account, kind, false, text);
}

static enum err check_proposer(const struct governance *g, uint32_t account,
			       uint32_t type, struct err_text *text)
{
	if (type == TYPE_EMERGENCY &&
	    governance_param_global(&g->params, PARAM_EMERGENCY_COUNCIL_ONLY) &&
	    !council_has_member(g, account))
		return err_set(
			text, ERR_UNAUTHORISED,
			"only council members can submit emergency proposals "
			"(emergency.council_only)%s; choose another type",
			g->settings.council.count == 0
				? ", and the network has no council"
				: "");
	return check_stake(g, account, text);
}

/* What is made stays on record, also when it is cancelled at once. */
static enum err check_pace(const struct governance *g, uint32_t account,
			   struct err_text *text)
{
	uint64_t max = governance_param_global(&g->params,
					       PARAM_PROPOSAL_MAX_PER_EPOCH);
	const struct entry *e =
		entry_of(g, g->accounts.list[account].last_made);
	uint64_t made = 0;

	for (; e && e->p.created_ms >= g->epoch_start_ms && made < max; made++)
		e = entry_of(g, e->made_before);
	if (made < max)
		return ERR_OK;
	return err_set(
		text, ERR_PROPOSAL_RATE,
		"it has created %" PRIu64 " (see proposal.max_per_epoch)", max);
}

/* The proposer's own proposal `number`, in one of the states of the mask
 * (bit s for state s), with its deadline still ahead. */
static enum err check_own(const struct governance *g,
			  const struct governance_context *ctx, uint32_t number,
			  unsigned states, struct err_text *text)
{
	const struct entry *e = entry_of(g, number);

	if (!e)
		return err_set(text, ERR_UNKNOWN_PROPOSAL, "proposal %u",
			       number);
	if (e->p.proposer != ctx->account)
		return err_set(text, ERR_UNAUTHORISED,
			       "proposal %u belongs to another account",
			       number);
	if ((states & 1u << e->p.state) == 0)
		return err_set(text, ERR_WRONG_STATE, "proposal %u is %s",
			       number, proposal_state_name(e->p.state));
	if (ctx->time_ms >= proposal_deadline_ms(&e->p) &&
	    !slots_keep_waiting(g, &e->p))
		return err_set(text, ERR_WRONG_STATE, "proposal %u %s", number,
			       e->p.state == STATE_DRAFT
				       ? "is a draft that has expired"
				       : "is opening for voting, and its "
					 "proposer can no longer cancel it");
	return item_check_change(&e->p, text);
}

/* An older network cannot lower a decided version, so a mistyped one would
 * block every upgrade. This is node policy, and not a rule for blocks. */
static enum err admit_upgrades(const struct governance *g,
			       const struct action_list *actions,
			       struct err_text *text)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_UPGRADE &&
		    a->upgrade.version > PROTOCOL_VERSION + 1 &&
		    !rule_applies(g, PROTOCOL_UPGRADE_CORRECTION))
			return err_set(
				text, ERR_UPGRADE,
				"version %u looks mistyped, and this network "
				"could not correct it; upgrade to version %u "
				"first",
				a->upgrade.version,
				PROTOCOL_UPGRADE_CORRECTION);
	}
	return ERR_OK;
}

static enum err check_contents(const struct governance *g,
			       const struct governance_context *ctx,
			       const struct action_list *actions, uint32_t type,
			       struct err_text *text)
{
	enum err err = contents_check(g, ctx, actions, type, text);

	if (!err && ctx->admits)
		err = admit_upgrades(g, actions, text);
	return err ? err : electorate_check(g, ctx->time_ms, actions, text);
}

enum err check_question(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_submit *s, struct err_text *text)
{
	enum err err = check_texts(g, ctx->account, s->title, s->description,
				   &s->actions, text);

	if (err == ERR_OK)
		err = check_contents(g, ctx, &s->actions, s->type, text);
	if (err == ERR_OK)
		err = privacy_check(g, s->type, s->privacy, &s->actions, text);
	return err;
}

enum err check_author(const struct governance *g, uint32_t account,
		      struct err_text *text)
{
	const enum err err = check_stake(g, account, text);

	return err ? err : check_pace(g, account, text);
}

static enum err check_submit(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_submit *s,
			     struct err_text *text)
{
	const struct proposal p = {
		.type = (enum proposal_type)s->type,
		.starts_ms = s->starts_ms,
		.ends_ms = s->ends_ms,
		.privacy = (enum privacy)s->privacy,
		.appeals = appeal_of(&s->actions),
	};
	enum err err;

	if (!proposal_type_name(s->type))
		return err_set(text, ERR_MALFORMED, "unknown proposal type %u",
			       s->type);
	err = check_question(g, ctx, s, text);
	if (err == ERR_OK)
		err = appeal_check(g, ctx, s, text);
	if (err == ERR_OK && appeal_is_own(g, ctx, p.appeals))
		return slots_check(g, ctx->account, SLOT_APPEAL,
				   appeal_is_guaranteed(g, ctx, p.appeals),
				   text);
	if (err == ERR_OK)
		err = resolution_check_dates(g, s->type, &s->actions,
					     expected_ms(ctx), s->starts_ms,
					     s->ends_ms, text);
	if (err == ERR_OK && !s->draft)
		err = office_check_call(g, ctx, &p, &s->actions, text);
	if (err == ERR_OK)
		err = check_proposer(g, ctx->account, s->type, text);
	if (appeal_has_own_slot(p.appeals))
		return err;
	if (err == ERR_OK)
		err = check_room(g, ctx->account,
				 slots_choose(g, &p, &s->actions), s->draft,
				 text);
	if (err == ERR_OK)
		err = check_pace(g, ctx->account, text);
	if (err == ERR_OK && !s->draft)
		err = deposit_check(g, ctx->account, text);
	return err;
}

static enum err check_publish(const struct governance *g,
			      const struct governance_context *ctx,
			      const struct payload_publish *p,
			      struct err_text *text)
{
	enum err err = check_own(g, ctx, p->proposal, 1u << STATE_DRAFT, text);
	const struct entry *e = entry_of(g, p->proposal);
	struct action room[ACTIONS_MAX];
	struct action_list actions;

	if (err != ERR_OK)
		return err;
	contents_actions(e, &actions, room);
	err = check_contents(g, ctx, &actions, e->p.type, text);
	if (err == ERR_OK)
		err = privacy_check(g, e->p.type, e->p.privacy, &actions, text);
	if (err == ERR_OK)
		err = resolution_check_dates(g, e->p.type, &actions,
					     expected_ms(ctx), e->p.starts_ms,
					     e->p.ends_ms, text);
	if (err == ERR_OK)
		err = office_check_call(g, ctx, &e->p, &actions, text);
	if (err == ERR_OK)
		err = check_proposer(g, ctx->account, e->p.type, text);
	if (err == ERR_OK)
		err = check_room(g, ctx->account,
				 slots_choose(g, &e->p, &actions), false, text);
	if (err == ERR_OK)
		err = deposit_check(g, ctx->account, text);
	return err;
}

static enum err check_amend(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_amend *a,
			    struct err_text *text)
{
	enum err err = check_texts(g, ctx->account, a->title, a->description,
				   &a->actions, text);

	if (err == ERR_OK)
		err = actions_check_form(&a->actions, text);
	if (err == ERR_OK)
		err = check_own(g, ctx, a->proposal, 1u << STATE_DRAFT, text);
	if (err == ERR_OK)
		err = check_contents(g, ctx, &a->actions,
				     entry_of(g, a->proposal)->p.type, text);
	if (err == ERR_OK && appeal_of(&a->actions) > 0)
		err = err_set(text, ERR_ACTION_NOT_ALLOWED,
			      "an appeal cannot be a draft");
	if (err == ERR_OK)
		err = privacy_check(g, entry_of(g, a->proposal)->p.type,
				    a->privacy, &a->actions, text);
	/* An amendment that names no mode must not reveal a vote. */
	if (err == ERR_OK && a->privacy == PRIVACY_PUBLIC &&
	    proposal_is_hidden(&entry_of(g, a->proposal)->p))
		err = err_set(text, ERR_PRIVACY,
			      "an amendment cannot make the hidden draft %u "
			      "public; amend it with a client that keeps its "
			      "mode, or cancel it and submit a public proposal",
			      a->proposal);
	if (err == ERR_OK)
		err = resolution_check_dates(
			g, entry_of(g, a->proposal)->p.type, &a->actions,
			expected_ms(ctx), a->starts_ms, a->ends_ms, text);
	if (err == ERR_OK && rule_applies(g, PROTOCOL_AMEND_STANDING))
		err = check_stake(g, ctx->account, text);
	return err;
}

/* Anybody may end the proposal of an account that no longer holds what it
 * needed for it; a rule that rose since ends nothing. */
static enum err check_cancel_other(const struct governance *g,
				   const struct entry *e, struct err_text *text)
{
	uint64_t stake = g->accounts.list[e->p.proposer].power.tokens;

	if (governance_token(g))
		return err_set(text, ERR_UNAUTHORISED,
			       "only the proposer can cancel proposal %u",
			       e->p.number);
	if (stake >= e->p.least_stake)
		return err_set(
			text, ERR_UNAUTHORISED,
			"only the proposer can cancel proposal %u, because the "
			"proposer still has the required stake",
			e->p.number);
	if (!proposal_is_open(&e->p))
		return err_set(text, ERR_WRONG_STATE, "proposal %u is %s",
			       e->p.number, proposal_state_name(e->p.state));
	return ERR_OK;
}

static enum err check_cancel(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_cancel *c,
			     struct err_text *text)
{
	const struct entry *e = entry_of(g, c->proposal);
	enum err err = check_reason(c->reason, text);

	if (err == ERR_OK && e)
		err = item_check_change(&e->p, text);
	if (err == ERR_OK && e)
		err = office_check_cancel(g, e, text);
	if (err != ERR_OK)
		return err;
	if (e && e->p.ratifies > 0)
		return err_set(text, ERR_UNAUTHORISED,
			       "proposal %u ratifies a council act and cannot "
			       "be cancelled",
			       c->proposal);
	if (e && e->p.appeals > 0)
		return err_set(
			text, ERR_UNAUTHORISED,
			"proposal %u is an appeal and cannot be cancelled",
			c->proposal);
	if (e && e->p.proposer != ctx->account)
		return check_cancel_other(g, e, text);
	if (e && e->p.state == STATE_VOTING)
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u is voting, and its proposer can "
			       "cancel it only until voting opens",
			       c->proposal);
	if (e && e->p.state == STATE_SUBMITTED)
		err = roles_check(g, ctx->account, "proposer", text);
	if (err)
		return err;
	return check_own(g, ctx, c->proposal,
			 1u << STATE_DRAFT | 1u << STATE_SUBMITTED, text);
}

/* A proxy sends a hidden ballot for each member. */
static bool are_duplicates(const struct ballot *a, const struct ballot *b)
{
	return a->proposal == b->proposal &&
	       (!ballot_is_hidden(a) || !ballot_is_hidden(b) ||
		ballot_voter(a, 0) == ballot_voter(b, 0));
}

/* What can be said of a ballot paper without looking at the state. */
static enum err check_paper(const struct payload_vote *v, struct err_text *text)
{
	bool seen[4 * LIMIT_TX_BALLOTS] = {false}; /* numbers that end so */
	enum err err;

	if (v->count == 0)
		return err_set(text, ERR_MALFORMED,
			       "the transaction contains no ballot");
	if (v->count > LIMIT_TX_BALLOTS)
		return err_set(
			text, ERR_TOO_LARGE,
			"the transaction has %u ballots; the limit is %u",
			v->count, LIMIT_TX_BALLOTS);
	for (uint32_t i = 0; i < v->count; i++) {
		const struct ballot *b = &v->ballots[i];
		bool *may_repeat = &seen[b->proposal % sizeof(seen)];

		err = ballot_is_hidden(b) ? hidden_check_ballot_form(b, text)
					  : ERR_OK;
		if (err != ERR_OK)
			return err;
		if (!ballot_is_hidden(b) && !choice_is_known(b->choice))
			return err_set(text, ERR_MALFORMED,
				       "unknown ballot choice %u", b->choice);
		if (b->has_id && v->has_ids_hash)
			return err_set(
				text, ERR_MALFORMED,
				"a ballot cannot have a proposal id when the "
				"transaction has a hash of all ids");
		err = check_reason(b->reason, text);
		if (err == ERR_OK)
			err = marks_check_form(b->choice, b->marks, text);
		if (err != ERR_OK)
			return err;
		for (uint32_t k = 0; *may_repeat && k < i; k++)
			if (are_duplicates(&v->ballots[k], b))
				return err_set(text, ERR_DUPLICATE_BALLOT,
					       "proposal %u", b->proposal);
		*may_repeat = true;
	}
	return ERR_OK;
}

static enum err refuse_not_voting(const struct governance *g,
				  const struct proposal *p,
				  struct err_text *text)
{
	if (p->state == STATE_DRAFT)
		return err_set(text, ERR_NOT_VOTING,
			       "proposal #%u is still a draft", p->number);
	if (p->state == STATE_CANCELLED)
		return err_set(text, ERR_NOT_VOTING,
			       "proposal #%u was cancelled", p->number);
	if (p->state == STATE_EXPIRED)
		return err_set(text, ERR_NOT_VOTING, "proposal #%u has expired",
			       p->number);
	/* SPEC token-power 8. */
	if (p->state == STATE_VOTING && governance_token(g))
		return err_set(
			text, ERR_NOT_VOTING,
			"voting on proposal #%u has ended, but reopens "
			"shortly if the validators cannot read the token",
			p->number);
	if (early_end_has_occurred(p))
		return err_set(
			text, ERR_NOT_VOTING,
			"voting on proposal #%u has ended early, because the "
			"remaining voters could not change the outcome",
			p->number);
	return err_set(text, ERR_NOT_VOTING, "voting on proposal #%u has %s",
		       p->number,
		       p->state == STATE_SUBMITTED ? "not opened yet"
						   : "ended");
}

/* Whether the next block opens voting before it applies any transaction. A
 * proposal without a delay is in this state when its submission is final. */
static bool is_opening(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct proposal *p)
{
	return p->state == STATE_SUBMITTED && !proposal_awaits_key(p) &&
	       !p->conditions.awaits_chair &&
	       p->voting_start_ms <= ctx->time_ms &&
	       !slots_keep_waiting(g, p) && !outage_delays_opening(g, p);
}

static enum err check_ballot(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct ballot *b, struct err_text *text)
{
	const uint32_t number = b->proposal;
	const struct entry *e = entry_of(g, number);
	const uint32_t voter = ballot_voter(b, ctx->account);
	const struct governance_ballot *standing;
	enum err err;

	if (!e)
		return err_set(text, ERR_UNKNOWN_PROPOSAL, "proposal %u",
			       number);
	if (b->has_id && !hash_equal(&b->id, &e->p.id))
		return err_set(text, ERR_OTHER_PROPOSAL,
			       "the id of proposal %u does not match the id in "
			       "the ballot",
			       number);
	err = privacy_check_ballot(&e->p, ctx->account, b, text);
	if (err)
		return err;
	/* There is no snapshot yet, so the present state must do. Others are
	 * refused as too early, because the next block may admit them. */
	if (ctx->admits && voter == ctx->account && is_opening(g, ctx, &e->p) &&
	    eligibility_check(g, ctx, &e->p, NULL) == ERR_OK)
		return ERR_OK;
	if (e->p.state != STATE_VOTING || ctx->time_ms >= e->p.voting_end_ms)
		return refuse_not_voting(g, &e->p, text);
	err = eligibility_check(g, ctx, &e->p, text);
	if (!err && voter != ctx->account)
		err = proxy_check_ballot(g, &e->p, ctx->account, voter, text);
	if (err)
		return err;
	standing = ballots_find(&e->ballots, voter);
	/* A member's own ballot always replaces that of its proxy. */
	if (!standing || ballot_signer(e, standing) != ctx->account)
		return ERR_OK;
	if (voter != ctx->account)
		err = eligibility_check_proxy(g, ctx, &e->p, standing, text);
	if (err)
		return err;
	if (ctx->nonce <= standing->nonce &&
	    !ballot_is_by_pending_key(standing))
		return err_set(text, ERR_OLDER_BALLOT,
			       "its ballot on proposal %u has nonce %" PRIu64,
			       number, standing->nonce);
	if (standing->changes >= LIMIT_BALLOT_CHANGES)
		return err_set(text, ERR_TOO_MANY_CHANGES, "proposal %u",
			       number);
	return ERR_OK;
}

static void fetch_standing(const struct governance *g, uint32_t account,
			   const struct payload_vote *v)
{
	const struct ballots *each[LIMIT_TX_BALLOTS];
	uint32_t count = 0;

	for (uint32_t i = 0; i < v->count; i++) {
		const struct entry *e = entry_of(g, v->ballots[i].proposal);

		if (e && e->ballots.slots)
			each[count++] = &e->ballots;
	}
	if (count > 1)
		ballots_fetch(each, count, account);
}

static enum err check_vote(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload_vote *v, struct err_text *text)
{
	enum err err = check_paper(v, text);

	if (err != ERR_OK)
		return err;
	fetch_standing(g, ctx->account, v);
	if (v->has_ids_hash)
		err = ids_hash_check(g, v, text);
	for (uint32_t i = 0; err == ERR_OK && i < v->count; i++) {
		const struct ballot *b = &v->ballots[i];

		err = check_ballot(g, ctx, b, text);
		if (err == ERR_OK && b->marks.size > 0 && !b->has_id &&
		    !v->has_ids_hash)
			err = office_check_unbound_marks(g, b->proposal, text);
		if (err == ERR_OK)
			err = marked_check(entry_of(g, b->proposal), b->choice,
					   b->marks, text);
	}
	return err ? err : proxy_check_limits(g, ctx->account, v, text);
}

static enum err check_payload(const struct governance *g,
			      const struct governance_context *ctx,
			      const struct payload *payload,
			      struct err_text *text)
{
	switch (payload->kind) {
	case PAYLOAD_SUBMIT:
		return check_submit(g, ctx, &payload->submit, text);
	case PAYLOAD_PUBLISH:
		return check_publish(g, ctx, &payload->publish, text);
	case PAYLOAD_AMEND:
		return check_amend(g, ctx, &payload->amend, text);
	case PAYLOAD_CANCEL:
		return check_cancel(g, ctx, &payload->cancel, text);
	case PAYLOAD_VOTE:
		return check_vote(g, ctx, &payload->vote, text);
	case PAYLOAD_CONSENT:
		return consent_check(g, ctx, &payload->consent, text);
	case PAYLOAD_OFFICE:
		return office_tx_check(g, ctx, &payload->office, text);
	case PAYLOAD_MEETING:
		return meeting_tx_check(g, ctx, &payload->meeting, text);
	case PAYLOAD_TRUSTEE:
		return trustee_check(g, ctx->account, &payload->trustee, text);
	case PAYLOAD_POWER_PAGE:
		return power_page_check(g, ctx, &payload->power_page, text);
	case PAYLOAD_POWER_CONFIRM:
		return power_confirm_check(g, ctx, &payload->power_confirm,
					   text);
	case PAYLOAD_VETO:
		return veto_check(g, ctx, &payload->veto, text);
	case PAYLOAD_COUNCIL_ACT:
		return council_act_check(g, ctx, &payload->council_act, text);
	case PAYLOAD_COUNCIL_APPROVE:
		return council_approve_check(g, ctx, &payload->council_approve,
					     text);
	case PAYLOAD_TRANSFER:
		return transfer_check(g, ctx, &payload->transfer, text);
	case PAYLOAD_LINK:
		return link_check(g, ctx, &payload->link, text);
	case PAYLOAD_RECOVER:
		return wallet_recover_check(g, ctx, &payload->recover, text);
	case PAYLOAD_CHAIN_WORD:
		return chain_word_check(g, ctx, &payload->chain_word, text);
	case PAYLOAD_CHAIN_SIGN:
		return chain_sign_check(g, ctx, &payload->chain_sign, text);
	case PAYLOAD_CHAIN_REPORT:
		return chain_report_check(g, ctx, &payload->chain_report, text);
	case PAYLOAD_WITHDRAW:
		return withdraw_check(g, ctx, &payload->withdraw, text);
	case PAYLOAD_DELEGATE:
		return delegate_check(g, ctx, &payload->delegate, text);
	case PAYLOAD_UNDELEGATE:
		return undelegate_check(g, ctx, &payload->undelegate, text);
	case PAYLOAD_DECLARE:
		return declare_check(g, ctx, &payload->declare, text);
	case PAYLOAD_LEAVE:
		return leave_check(g, ctx, text);
	case PAYLOAD_REPLACE:
		return replace_check(g, ctx, &payload->replace, text);
	case PAYLOAD_SPONSOR:
		return sponsor_check(g, ctx->account, &payload->sponsor, text);
	case PAYLOAD_EVIDENCE:
		return evidence_check(g, ctx, &payload->evidence, text);
	case PAYLOAD_SET_NAME:
		if (payload->set_name.has_member)
			return name_removal_check(g, ctx->account,
						  &payload->set_name.member,
						  text);
		return naming_check(g, ctx->account, payload->set_name.name,
				    text);
	case PAYLOAD_ACCEPT:
		return accept_check(g, ctx->account, &payload->accept, text);
	case PAYLOAD_GUARDIANS:
		return guardians_check(g, ctx->account, &payload->guardians,
				       text);
	case PAYLOAD_REGISTER_ACT:
		return register_act_check(g, ctx, &payload->register_act, text);
	case PAYLOAD_REGISTER_APPROVE:
		return register_approve_check(
			g, ctx->account, payload->register_approve.act, text);
	case PAYLOAD_REGISTER_OBJECT:
		return register_object_check(
			g, ctx->account, payload->register_object.act, text);
	case PAYLOAD_RESIGN:
		return resign_check(g, ctx, text);
	}
	return err_set(text, ERR_MALFORMED, "unknown transaction kind %u",
		       (unsigned)payload->kind);
}

enum err governance_check_version(const struct governance *g, uint64_t height,
				  const struct payload *payload,
				  struct err_text *text)
{
	const char *name = payload_kind_name(payload->kind);

	if (payload_since(payload) <= governance_protocol(g, height))
		return ERR_OK;
	if (payload->kind == PAYLOAD_VOTE &&
	    payload_since(payload) == PROTOCOL_BALLOT_MARKS)
		return err_set(text, ERR_MALFORMED,
			       "a ballot with marks requires protocol version "
			       "%u, but the network runs version %u",
			       PROTOCOL_BALLOT_MARKS,
			       governance_protocol(g, height));
	if (!name)
		return err_set(text, ERR_MALFORMED,
			       "unknown transaction kind %u",
			       (unsigned)payload->kind);
	return err_set(text, ERR_MALFORMED,
		       "this \"%s\" transaction requires protocol version %u, "
		       "but the network runs version %u",
		       name, payload_since(payload),
		       governance_protocol(g, height));
}

enum err governance_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload *payload, struct err_text *text)
{
	enum err err;

	assert(ctx->account < g->accounts.count);
	assert(ctx->time_ms > 0);
	err = governance_check_version(g, ctx->height, payload, text);
	if (!err && ctx->pending_key)
		err = pending_key_check(g, ctx, payload, text);
	if (!err)
		err = power_check_sender(g, ctx->account, payload, text);
	if (!err)
		err = member_check_form(payload, text);
	if (!err)
		err = member_check_signer(g, ctx->account, payload, text);
	if (!err)
		err = sponsor_check_sender(g, ctx->account, payload, text);
	return err ? err : check_payload(g, ctx, payload, text);
}
