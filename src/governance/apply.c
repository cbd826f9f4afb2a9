#include "governance/delegation/delegate.h"
#include "governance/voting/cast.h"
#include "governance/elections/consent.h"
#include "governance/offices/offices.h"
#include "governance/validators/sponsor.h"
#include "governance/hidden/internal.h"
#include "governance/meetings/meetings.h"
#include "governance/members/name_removal.h"

struct entry *entry_create(struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload_submit *s)
{
	struct entry *e = entry_add(g);

	g->globals_pending = true;
	e->p.proposer = ctx->account;
	e->p.nonce = ctx->nonce;
	e->p.type = (enum proposal_type)s->type;
	e->p.created_ms = ctx->time_ms;
	e->p.starts_ms = s->starts_ms;
	e->p.ends_ms = s->ends_ms;
	e->p.privacy = (enum privacy)s->privacy;
	entry_made(g, e);
	contents_set(g, e, s->title, s->description, &s->actions);
	return e;
}

static uint32_t apply_submit(struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_submit *s)
{
	struct entry *e = entry_create(g, ctx, s);

	if (e->p.appeals > 0)
		appeal_lodge(g, ctx, &e->p);
	if (!s->draft) {
		plan_voting(g, e, ctx->time_ms);
		return e->p.number;
	}
	rules_from_params(&e->p.rules, &g->params, e->p.type);
	e->p.expires_ms = later(
		ctx->time_ms,
		governance_param_global(&g->params, PARAM_DRAFT_EXPIRY_MS));
	set_state(g, e, STATE_DRAFT);
	return e->p.number;
}

static void apply_amend(struct governance *g, const struct payload_amend *a)
{
	struct entry *e = entry_of(g, a->proposal);
	const struct governance_event event = {
		.kind = EVENT_AMENDED,
		.proposal = e->p.number,
		.account = e->p.proposer,
		.state = e->p.state,
	};

	e->p.starts_ms = a->starts_ms;
	e->p.ends_ms = a->ends_ms;
	e->p.privacy = (enum privacy)a->privacy;
	contents_set(g, e, a->title, a->description, &a->actions);
	pending_proposal(g, e);
	event_add(g, &event);
}

static void apply_cancel(struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_cancel *c)
{
	struct entry *e = entry_of(g, c->proposal);

	deposit_return(g, e);
	end_proposal(g, e, STATE_CANCELLED,
		     ctx->account == e->p.proposer ? REASON_BY_PROPOSER
						   : REASON_BELOW_STAKE,
		     ctx->time_ms);
	if (e->minutes)
		e->minutes->cancelled_by = ctx->account;
	if (c->reason.size > 0)
		pending_reason(g, e, c->reason);
}

static uint32_t apply_checked(struct governance *g,
			      const struct governance_context *ctx,
			      const struct payload *payload)
{
	switch (payload->kind) {
	case PAYLOAD_SUBMIT:
		return apply_submit(g, ctx, &payload->submit);
	case PAYLOAD_PUBLISH:
		plan_voting(g, entry_of(g, payload->publish.proposal),
			    ctx->time_ms);
		return payload->publish.proposal;
	case PAYLOAD_AMEND:
		apply_amend(g, &payload->amend);
		return payload->amend.proposal;
	case PAYLOAD_CANCEL:
		apply_cancel(g, ctx, &payload->cancel);
		return payload->cancel.proposal;
	case PAYLOAD_VOTE:
		ids_hash_cache_remember(&g->last_paper, &payload->vote);
		for (uint32_t i = 0; i < payload->vote.count; i++)
			cast_ballot(g, ctx, &payload->vote.ballots[i]);
		break;
	case PAYLOAD_CONSENT:
		consent_apply(g, ctx, &payload->consent);
		return payload->consent.proposal;
	case PAYLOAD_OFFICE:
		office_tx_apply(g, ctx, &payload->office);
		return payload->office.proposal;
	case PAYLOAD_MEETING:
		return meeting_tx_apply(g, ctx, &payload->meeting);
	case PAYLOAD_TRUSTEE:
		trustee_apply(g, ctx->account, &payload->trustee);
		return payload->trustee.proposal;
	case PAYLOAD_POWER_PAGE:
		power_page_apply(g, ctx, &payload->power_page);
		break;
	case PAYLOAD_POWER_CONFIRM:
		power_confirm_apply(g, ctx, &payload->power_confirm);
		break;
	case PAYLOAD_VETO:
		veto_apply(g, ctx, &payload->veto);
		return payload->veto.proposal;
	case PAYLOAD_COUNCIL_ACT:
		council_act_apply(g, ctx, &payload->council_act);
		break;
	case PAYLOAD_COUNCIL_APPROVE:
		council_approve_apply(g, ctx, &payload->council_approve);
		break;
	case PAYLOAD_TRANSFER:
		transfer_apply(g, ctx, &payload->transfer);
		break;
	case PAYLOAD_LINK:
		link_apply(g, ctx, &payload->link);
		break;
	case PAYLOAD_RECOVER:
		wallet_recover_apply(g, ctx, &payload->recover);
		break;
	case PAYLOAD_CHAIN_WORD:
		chain_word_apply(g, ctx, &payload->chain_word);
		break;
	case PAYLOAD_CHAIN_SIGN:
		chain_sign_apply(g, ctx, &payload->chain_sign);
		break;
	case PAYLOAD_CHAIN_REPORT:
		chain_report_apply(g, ctx, &payload->chain_report);
		break;
	case PAYLOAD_WITHDRAW:
		withdraw_apply(g, ctx, &payload->withdraw);
		break;
	case PAYLOAD_DELEGATE:
		delegate_apply(g, ctx, &payload->delegate);
		break;
	case PAYLOAD_UNDELEGATE:
		undelegate_apply(g, ctx, &payload->undelegate);
		break;
	case PAYLOAD_DECLARE:
		declare_apply(g, ctx, &payload->declare);
		break;
	case PAYLOAD_LEAVE:
		leave_apply(g, ctx);
		break;
	case PAYLOAD_REPLACE:
		replace_apply(g, ctx, &payload->replace);
		break;
	case PAYLOAD_SPONSOR:
		sponsor_apply(g, ctx, &payload->sponsor);
		break;
	case PAYLOAD_EVIDENCE:
		evidence_apply(g, ctx, &payload->evidence);
		break;
	case PAYLOAD_SET_NAME:
		if (payload->set_name.has_member)
			name_removal_apply(g, &payload->set_name.member);
		else
			naming_apply(g, ctx->account, payload->set_name.name);
		break;
	case PAYLOAD_ACCEPT:
		accept_apply(g, ctx->account, &payload->accept);
		break;
	case PAYLOAD_GUARDIANS:
		guardians_apply(g, ctx->account, &payload->guardians);
		break;
	case PAYLOAD_REGISTER_ACT:
		register_act_apply(g, ctx, &payload->register_act);
		break;
	case PAYLOAD_REGISTER_APPROVE:
		register_approve_apply(g, ctx->account,
				       payload->register_approve.act);
		break;
	case PAYLOAD_REGISTER_OBJECT:
		register_object_apply(g, ctx->account,
				      payload->register_object.act);
		break;
	case PAYLOAD_RESIGN:
		resign_apply(g, ctx);
		offices_end_roles(g);
		break;
	}
	return 0;
}

enum err governance_apply(struct governance *g, uint32_t *number,
			  const struct governance_context *ctx,
			  const struct payload *payload, struct err_text *text)
{
	uint32_t touched;
	enum err err;

	work_finish(g);
	err = governance_check(g, ctx, payload, text);
	if (payload->kind == PAYLOAD_EVIDENCE)
		evidence_heard(g, ctx->account);
	if (err != ERR_OK)
		return err;
	if (payload_is_long(payload))
		member_quota_use(g, ctx->account, QUOTA_LONG_TEXTS, 1);
	touched = apply_checked(g, ctx, payload);
	if (number)
		*number = touched;
	return ERR_OK;
}
