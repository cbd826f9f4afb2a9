#include "proto/codec_tx.h"

#include "base/assert.h"
#include "governance/hidden/form.h"
#include "governance/members/form.h"
#include "governance/prose.h"
#include "governance/voting/marks.h"
#include "proto/codec_action.h"
#include "proto/codec_chain.h"
#include "proto/codec_members.h"
#include "proto/codec_validators.h"
#include "proto/codec_vote.h"
#include "proto/data.h"
#include "governance/offices/office.h"
#include "governance/meetings/meeting.h"

#include <string.h>

/* What one message may unfold into, out of an arena that serves many. */
struct budget {
	struct arena *arena;
	size_t left;
	bool starved; /* the arena, not the budget, said no */
};

static void *budget_alloc(void *context, size_t size)
{
	struct budget *b = context;
	void *piece;

	if (size > b->left)
		return NULL;
	b->left -= size;
	piece = arena_alloc(b->arena, size);
	b->starved = b->starved || !piece;
	return piece;
}

static void budget_free(void *context, void *piece)
{
	(void)context;
	(void)piece;
}

static enum err check_title(struct bytes title, struct err_text *text)
{
	if (title.size > LIMIT_TITLE_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the title has %zu bytes; the limit is %u",
			       title.size, LIMIT_TITLE_BYTES);
	if (title.size == 0)
		return err_set(text, ERR_MALFORMED,
			       "the title must not be empty");
	if (!prose_is_line(title))
		return err_set(text, ERR_MALFORMED,
			       "the title must be a single line of UTF-8 text");
	return ERR_OK;
}

static enum err check_texts(struct bytes title, struct bytes description,
			    struct err_text *text)
{
	enum err err = check_title(title, text);

	if (err)
		return err;
	if (description.size > LIMIT_DESCRIPTION_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the description has %zu bytes; the limit is %u",
			       description.size, LIMIT_DESCRIPTION_BYTES);
	if (!prose_is_text(description))
		return err_set(text, ERR_MALFORMED,
			       "the description must be UTF-8 text");
	return ERR_OK;
}

static enum err check_contents(struct bytes title, struct bytes description,
			       const struct action_list *actions,
			       uint32_t privacy, struct err_text *text)
{
	enum err err = check_texts(title, description, text);

	if (!err)
		err = privacy_check_form(privacy, text);
	return err ? err : actions_check_form(actions, text);
}

static enum err check_reason(struct bytes reason, struct err_text *text)
{
	if (reason.size > LIMIT_REASON_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the reason has %zu bytes; the limit is %u",
			       reason.size, LIMIT_REASON_BYTES);
	if (!prose_is_text(reason))
		return err_set(text, ERR_MALFORMED,
			       "the reason must be UTF-8 text");
	return ERR_OK;
}

static enum err check_ballots(const struct payload_vote *vote,
			      struct err_text *text)
{
	if (vote->count == 0)
		return err_set(text, ERR_MALFORMED,
			       "vote: at least one ballot is required");
	if (vote->count > LIMIT_TX_BALLOTS)
		return err_set(
			text, ERR_TOO_LARGE,
			"vote: the transaction has %u ballots; the limit is %u",
			vote->count, LIMIT_TX_BALLOTS);
	for (uint32_t i = 0; i < vote->count; i++) {
		const bool is_hidden = ballot_is_hidden(&vote->ballots[i]);
		enum err err = is_hidden ? hidden_check_ballot_form(
						   &vote->ballots[i], text)
					 : ERR_OK;

		if (err)
			return err;
		if (!is_hidden && !choice_is_known(vote->ballots[i].choice))
			return err_set(text, ERR_MALFORMED,
				       "ballot %u: unknown choice %u", i,
				       vote->ballots[i].choice);
		if (vote->ballots[i].has_id && vote->has_ids_hash)
			return err_set(text, ERR_MALFORMED,
				       "ballot %u: a proposal id is not "
				       "allowed together with ids_hash",
				       i);
		err = check_reason(vote->ballots[i].reason, text);
		if (!err)
			err = marks_check_form(vote->ballots[i].choice,
					       vote->ballots[i].marks, text);
		if (err)
			return err;
	}
	return ERR_OK;
}

static enum err check_delegate(const struct payload_delegate *d,
			       struct err_text *text)
{
	bool conditional = d->kind == DELEGATION_CONDITIONAL;
	bool limited = d->kind == DELEGATION_LIMITED;

	if (!delegation_kind_name(d->kind))
		return err_set(text, ERR_MALFORMED,
			       "delegate: unknown delegation kind %u", d->kind);
	if (!d->has_target && !conditional)
		return err_set(text, ERR_MALFORMED,
			       "delegate: a delegate is required unless the "
			       "delegation is conditional");
	if (d->types > DELEGATION_TYPES_ALL || (d->types != 0) != conditional)
		return err_set(
			text, ERR_MALFORMED,
			"delegate: a conditional delegation requires valid "
			"proposal types, and other kinds must have none");
	if ((d->amount != 0) != limited)
		return err_set(text, ERR_MALFORMED,
			       "delegate: a limited delegation requires an "
			       "amount, and other kinds must have none");
	return ERR_OK;
}

static enum err check_undelegate(const struct payload_undelegate *u,
				 struct err_text *text)
{
	if (u->count > LIMIT_DELEGATIONS)
		return err_set(
			text, ERR_TOO_LARGE,
			"undelegate: %u serial numbers given; the limit is %u",
			u->count, LIMIT_DELEGATIONS);
	if (u->has_principal && u->count > 0)
		return err_set(text, ERR_MALFORMED,
			       "undelegate: give serial numbers or a "
			       "principal, not both");
	for (uint32_t i = 1; i < u->count; i++)
		if (u->serials[i] <= u->serials[i - 1])
			return err_set(text, ERR_MALFORMED,
				       "undelegate: the serial numbers must be "
				       "distinct and in ascending order");
	return ERR_OK;
}

static enum err check_transfer(const struct payload_transfer *t,
			       struct err_text *text)
{
	if (t->amount == 0)
		return err_set(
			text, ERR_MALFORMED,
			"transfer: the amount must be greater than zero");
	return ERR_OK;
}

/* Who stops what others decided says why. */
static enum err check_veto(const struct payload_veto *v, struct err_text *text)
{
	if (v->reason.size == 0)
		return err_set(text, ERR_MALFORMED,
			       "veto: a reason is required");
	return check_reason(v->reason, text);
}

static enum err check_some(const struct action_list *actions, const char *what,
			   struct err_text *text)
{
	if (actions->count == 0)
		return err_set(text, ERR_MALFORMED,
			       "council act: at least one %s is required",
			       what);
	return actions_check_form(actions, text);
}

static enum err check_council_act(const struct payload_council_act *act,
				  struct err_text *text)
{
	enum err err = check_title(act->title, text);

	if (!err)
		err = check_some(&act->actions, "action", text);
	return err ? err : check_some(&act->revert, "revert action", text);
}

static enum err check_meeting(const struct payload_meeting *m,
			      struct err_text *text)
{
	enum err err = meeting_check_form(m, text);

	for (uint32_t i = 0; !err && i < m->item_count; i++) {
		const struct payload_submit *s = &m->items[i];

		err = check_contents(s->title, s->description, &s->actions,
				     s->privacy, text);
	}
	return err;
}

enum err codec_tx_check_payload(const struct payload *payload,
				struct err_text *text)
{
	switch (payload->kind) {
	case PAYLOAD_SUBMIT:
		if (!proposal_type_name(payload->submit.type))
			return err_set(
				text, ERR_MALFORMED,
				"proposal submit: unknown proposal type %u",
				payload->submit.type);
		return check_contents(payload->submit.title,
				      payload->submit.description,
				      &payload->submit.actions,
				      payload->submit.privacy, text);
	case PAYLOAD_PUBLISH:
		return ERR_OK;
	case PAYLOAD_AMEND:
		return check_contents(
			payload->amend.title, payload->amend.description,
			&payload->amend.actions, payload->amend.privacy, text);
	case PAYLOAD_CANCEL:
		return check_reason(payload->cancel.reason, text);
	case PAYLOAD_VOTE:
		return check_ballots(&payload->vote, text);
	case PAYLOAD_DELEGATE:
		return check_delegate(&payload->delegate, text);
	case PAYLOAD_UNDELEGATE:
		return check_undelegate(&payload->undelegate, text);
	case PAYLOAD_TRANSFER:
		return check_transfer(&payload->transfer, text);
	case PAYLOAD_VETO:
		return check_veto(&payload->veto, text);
	case PAYLOAD_COUNCIL_ACT:
		return check_council_act(&payload->council_act, text);
	case PAYLOAD_OFFICE:
		return office_check_form(&payload->office, text);
	case PAYLOAD_MEETING:
		return check_meeting(&payload->meeting, text);
	case PAYLOAD_POWER_PAGE:
		return power_page_check_form(NULL, &payload->power_page, text);
	case PAYLOAD_POWER_CONFIRM:
		return power_confirm_check_form(&payload->power_confirm, text);
	case PAYLOAD_TRUSTEE:
		return trustee_check_form(&payload->trustee, text);
	case PAYLOAD_COUNCIL_APPROVE:
	case PAYLOAD_CONSENT:
		return ERR_OK;
	case PAYLOAD_LINK:
	case PAYLOAD_RECOVER:
	case PAYLOAD_CHAIN_WORD:
	case PAYLOAD_CHAIN_SIGN:
	case PAYLOAD_CHAIN_REPORT:
	case PAYLOAD_WITHDRAW:
		return codec_check_chain(payload, text);
	case PAYLOAD_DECLARE:
	case PAYLOAD_LEAVE:
	case PAYLOAD_REPLACE:
	case PAYLOAD_SPONSOR:
	case PAYLOAD_EVIDENCE:
		return codec_check_validators(payload, text);
	case PAYLOAD_SET_NAME:
	case PAYLOAD_ACCEPT:
	case PAYLOAD_GUARDIANS:
	case PAYLOAD_REGISTER_ACT:
	case PAYLOAD_REGISTER_APPROVE:
	case PAYLOAD_REGISTER_OBJECT:
	case PAYLOAD_RESIGN:
		return member_check_form(payload, text);
	}
	return err_set(text, ERR_MALFORMED,
		       "the transaction body has no payload");
}

/* From protobuf to our structs. */

static bool is_known(const ProtobufCMessage *message)
{
	return message->n_unknown_fields == 0;
}

static enum err take_ballots(struct payload *out, struct budget *b,
			     const Bcai__Tx__Vote *pb)
{
	struct ballot *ballots;

	if (pb->n_ballots > LIMIT_TX_BALLOTS)
		return ERR_TOO_LARGE;
	ballots = arena_alloc(b->arena, pb->n_ballots * sizeof(*ballots));
	if (!ballots)
		return ERR_NO_MEMORY;
	for (size_t i = 0; i < pb->n_ballots; i++) {
		const Bcai__Tx__Ballot *ballot = pb->ballots[i];

		if (!is_known(&ballot->base))
			return ERR_MALFORMED;
		ballots[i] = (struct ballot){
			.proposal = ballot->proposal,
			.choice = ballot->choice,
			.reason = data_text(ballot->reason),
			.has_id = ballot->id.len > 0,
			.marks = {ballot->marks.data, ballot->marks.len},
			.hidden = {ballot->hidden.data, ballot->hidden.len},
		};
		if (ballots[i].has_id &&
		    !data_take(ballots[i].id.b, HASH_BYTES, ballot->id))
			return ERR_MALFORMED;
	}
	out->vote = (struct payload_vote){
		.ballots = ballots,
		.count = (uint32_t)pb->n_ballots,
		.has_ids_hash = pb->ids_hash.len > 0,
	};
	if (out->vote.has_ids_hash &&
	    !data_take(out->vote.ids_hash.b, HASH_BYTES, pb->ids_hash))
		return ERR_MALFORMED;
	return ERR_OK;
}

static bool take_key(struct public_key *out, ProtobufCBinaryData data)
{
	if (data.len != PUBLIC_KEY_BYTES)
		return false;
	memcpy(out->b, data.data, PUBLIC_KEY_BYTES);
	return true;
}

/* Ascending, so that a set of types has one encoding. */
static enum err take_delegate(struct payload_delegate *out,
			      const Bcai__Tx__Delegate *pb)
{
	uint32_t last = 0;

	*out = (struct payload_delegate){
		.kind = pb->kind,
		.has_target = pb->target.len > 0,
		.amount = pb->amount,
		.expires_ms = pb->expires_ms,
	};
	if (out->has_target && !take_key(&out->target, pb->target))
		return ERR_MALFORMED;
	for (size_t i = 0; i < pb->n_types; i++) {
		if (pb->types[i] <= last || pb->types[i] > PROPOSAL_TYPES)
			return ERR_MALFORMED;
		last = pb->types[i];
		out->types |= 1u << (last - 1);
	}
	return ERR_OK;
}

static enum err take_undelegate(struct payload_undelegate *out,
				const Bcai__Tx__Undelegate *pb)
{
	if (pb->n_serials > LIMIT_DELEGATIONS)
		return ERR_TOO_LARGE;
	out->serials = pb->serials; /* in the arena, as all that was unpacked */
	out->count = (uint32_t)pb->n_serials;
	out->has_principal = pb->principal.len > 0;
	if (out->has_principal && !take_key(&out->principal, pb->principal))
		return ERR_MALFORMED;
	return ERR_OK;
}

static enum err take_transfer(struct payload_transfer *out,
			      const Bcai__Tx__Transfer *pb)
{
	out->amount = pb->amount;
	return take_key(&out->to, pb->to) ? ERR_OK : ERR_MALFORMED;
}

static enum err take_consent(struct payload_consent *out,
			     const Bcai__Tx__Consent *pb)
{
	out->proposal = pb->proposal;
	out->accept = pb->accept != 0;
	return data_take(out->id.b, HASH_BYTES, pb->id) ? ERR_OK
							: ERR_MALFORMED;
}

static bool has_account(const struct payload_office *p)
{
	return p->step == OFFICE_ENDORSE || p->step == OFFICE_APPOINT;
}

static enum err take_office(struct payload_office *out,
			    const Bcai__Tx__Office *pb)
{
	*out = (struct payload_office){.step = pb->step,
				       .proposal = pb->proposal,
				       .statement = data_text(pb->statement)};
	if (has_account(out) ? !take_key(&out->account, pb->account)
			     : pb->account.len > 0)
		return ERR_MALFORMED;
	if ((pb->rules != NULL) != (out->step == OFFICE_DEFINE) ||
	    (pb->rules && (pb->rules->base.n_unknown_fields > 0 ||
			   !codec_take_office(&out->rules, pb->rules))))
		return ERR_MALFORMED;
	return office_name_set(out->name, data_text(pb->name)) ? ERR_OK
							       : ERR_MALFORMED;
}

static enum err take_submit(struct payload_submit *out, struct arena *arena,
			    const Bcai__Tx__ProposalSubmit *pb)
{
	out->type = pb->type;
	out->draft = pb->draft != 0;
	out->title = data_text(pb->title);
	out->description = data_text(pb->description);
	out->starts_ms = pb->starts_ms;
	out->ends_ms = pb->ends_ms;
	out->privacy = pb->privacy;
	return codec_take_actions(&out->actions, arena, pb->actions,
				  pb->n_actions);
}

static enum err take_meeting(struct payload_meeting *out, struct arena *arena,
			     const Bcai__Tx__Meeting *pb)
{
	struct payload_submit *items;
	enum err err = ERR_OK;

	if (pb->n_items > MEETING_AGENDA_MAX)
		return ERR_TOO_LARGE;
	items = arena_alloc(arena, pb->n_items * sizeof(*items));
	if (!items)
		return ERR_NO_MEMORY;
	*out = (struct payload_meeting){
		.step = pb->step,
		.meeting = pb->meeting,
		.proposal = pb->proposal,
		.title = data_text(pb->title),
		.place = data_text(pb->place),
		.starts_ms = pb->starts_ms,
		.ends_ms = pb->ends_ms,
		.items = items,
		.item_count = (uint32_t)pb->n_items,
	};
	if (meeting_step_names_chair(pb->step)
		    ? !take_key(&out->chair, pb->chair)
		    : pb->chair.len > 0)
		return ERR_MALFORMED;
	for (size_t i = 0; !err && i < pb->n_items; i++)
		err = is_known(&pb->items[i]->base)
			      ? take_submit(&items[i], arena, pb->items[i])
			      : ERR_MALFORMED;
	return err;
}

static enum err take_council_act(struct payload_council_act *out,
				 struct arena *arena,
				 const Bcai__Tx__CouncilAct *pb)
{
	enum err err = codec_take_actions(&out->actions, arena, pb->actions,
					  pb->n_actions);

	out->title = data_text(pb->title);
	return err ? err
		   : codec_take_actions(&out->revert, arena, pb->revert,
					pb->n_revert);
}

/* Fails to compile unless tx.proto and PAYLOAD_KINDS have the same kinds with
 * the same numbers. */
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wswitch"
static enum payload_kind kind_of(const Bcai__Tx__TxBody *pb)
{
	switch (pb->payload_case) {
#define KIND_CASE(symbol, number, name, since, automatic)                      \
	case BCAI__TX__TX_BODY__PAYLOAD_##symbol: {                            \
		_Static_assert(BCAI__TX__TX_BODY__PAYLOAD_##symbol ==          \
				       (number),                               \
			       "tx.proto has another number for " name);       \
		return PAYLOAD_##symbol;                                       \
	}
		PAYLOAD_KINDS(KIND_CASE)
#undef KIND_CASE
	case BCAI__TX__TX_BODY__PAYLOAD__NOT_SET:
	case _BCAI__TX__TX_BODY__PAYLOAD__CASE_IS_INT_SIZE:
		break;
	}
	return 0;
}
#pragma GCC diagnostic pop

static enum err take_payload(struct payload *out, struct budget *b,
			     const Bcai__Tx__TxBody *pb)
{
	const ProtobufCMessage *part = NULL;
	enum err err = ERR_OK;

	out->kind = kind_of(pb);
	switch (pb->payload_case) {
	case BCAI__TX__TX_BODY__PAYLOAD_SUBMIT:
		part = &pb->submit->base;
		err = take_submit(&out->submit, b->arena, pb->submit);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_MEETING:
		part = &pb->meeting->base;
		err = take_meeting(&out->meeting, b->arena, pb->meeting);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_PUBLISH:
		part = &pb->publish->base;
		out->publish.proposal = pb->publish->proposal;
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_AMEND:
		part = &pb->amend->base;
		out->amend.proposal = pb->amend->proposal;
		out->amend.title = data_text(pb->amend->title);
		out->amend.description = data_text(pb->amend->description);
		out->amend.starts_ms = pb->amend->starts_ms;
		out->amend.ends_ms = pb->amend->ends_ms;
		out->amend.privacy = pb->amend->privacy;
		err = codec_take_actions(&out->amend.actions, b->arena,
					 pb->amend->actions,
					 pb->amend->n_actions);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_CANCEL:
		part = &pb->cancel->base;
		out->cancel.proposal = pb->cancel->proposal;
		out->cancel.reason = data_text(pb->cancel->reason);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_VOTE:
		part = &pb->vote->base;
		err = take_ballots(out, b, pb->vote);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_DELEGATE:
		part = &pb->delegate->base;
		err = take_delegate(&out->delegate, pb->delegate);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_UNDELEGATE:
		part = &pb->undelegate->base;
		err = take_undelegate(&out->undelegate, pb->undelegate);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_TRANSFER:
		part = &pb->transfer->base;
		err = take_transfer(&out->transfer, pb->transfer);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_VETO:
		part = &pb->veto->base;
		out->veto.proposal = pb->veto->proposal;
		out->veto.reason = data_text(pb->veto->reason);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_COUNCIL_ACT:
		part = &pb->council_act->base;
		err = take_council_act(&out->council_act, b->arena,
				       pb->council_act);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_COUNCIL_APPROVE:
		part = &pb->council_approve->base;
		out->council_approve.act = pb->council_approve->act;
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_OFFICE:
		part = &pb->office->base;
		err = take_office(&out->office, pb->office);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_TRUSTEE:
		part = &pb->trustee->base;
		out->trustee = (struct payload_trustee){
			.proposal = pb->trustee->proposal,
			.step = pb->trustee->step,
			.round = pb->trustee->round,
			.part = pb->trustee->part,
			.data = {pb->trustee->data.data, pb->trustee->data.len},
		};
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_POWER_PAGE:
		part = &pb->power_page->base;
		out->power_page = (struct payload_power_page){
			.kind = pb->power_page->kind,
			.reading = pb->power_page->reading,
			.data = {pb->power_page->data.data,
				 pb->power_page->data.len},
		};
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_POWER_CONFIRM:
		part = &pb->power_confirm->base;
		out->power_confirm.page = pb->power_confirm->page;
		if (!data_take(out->power_confirm.bits.b, PAGE_BITS_BYTES,
			       pb->power_confirm->bits))
			err = ERR_MALFORMED;
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_CONSENT:
		part = &pb->consent->base;
		err = take_consent(&out->consent, pb->consent);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_LINK:
	case BCAI__TX__TX_BODY__PAYLOAD_RECOVER:
	case BCAI__TX__TX_BODY__PAYLOAD_CHAIN_WORD:
	case BCAI__TX__TX_BODY__PAYLOAD_CHAIN_SIGN:
	case BCAI__TX__TX_BODY__PAYLOAD_CHAIN_REPORT:
	case BCAI__TX__TX_BODY__PAYLOAD_WITHDRAW:
		/* All members of the union begin with the message's base. */
		part = &pb->link->base;
		err = codec_take_chain(out, pb) ? ERR_OK : ERR_MALFORMED;
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_DECLARE:
	case BCAI__TX__TX_BODY__PAYLOAD_LEAVE:
	case BCAI__TX__TX_BODY__PAYLOAD_REPLACE:
	case BCAI__TX__TX_BODY__PAYLOAD_SPONSOR:
	case BCAI__TX__TX_BODY__PAYLOAD_EVIDENCE:
		part = &pb->declare->base; /* or another's, as above */
		err = codec_take_validators(out, pb) ? ERR_OK : ERR_MALFORMED;
		break;
	case BCAI__TX__TX_BODY__PAYLOAD_SET_NAME:
	case BCAI__TX__TX_BODY__PAYLOAD_ACCEPT:
	case BCAI__TX__TX_BODY__PAYLOAD_GUARDIANS:
	case BCAI__TX__TX_BODY__PAYLOAD_REGISTER_ACT:
	case BCAI__TX__TX_BODY__PAYLOAD_REGISTER_APPROVE:
	case BCAI__TX__TX_BODY__PAYLOAD_REGISTER_OBJECT:
	case BCAI__TX__TX_BODY__PAYLOAD_RESIGN:
		part = &pb->set_name->base; /* or another's, as above */
		err = codec_take_members(out, b->arena, pb);
		break;
	case BCAI__TX__TX_BODY__PAYLOAD__NOT_SET:
	case _BCAI__TX__TX_BODY__PAYLOAD__CASE_IS_INT_SIZE:
		return ERR_MALFORMED;
	}
	if (!err && !is_known(part))
		err = ERR_MALFORMED;
	return err;
}

/* Compares what is written to it with what was read. */
struct compare {
	ProtobufCBuffer base;
	struct bytes want;
	size_t offset;
	bool differs;
};

static void compare_append(ProtobufCBuffer *base, size_t size,
			   const uint8_t *data)
{
	struct compare *c = (struct compare *)(void *)base;

	if (c->differs || size > c->want.size - c->offset ||
	    memcmp(c->want.data + c->offset, data, size) != 0)
		c->differs = true;
	else
		c->offset += size;
}

/* SPEC transactions 3. */
static bool is_canonical(const Bcai__Tx__TxBody *pb, struct bytes body)
{
	struct compare c = {
		.base = {.append = compare_append},
		.want = body,
	};

	protobuf_c_message_pack_to_buffer(&pb->base, &c.base);
	return !c.differs && c.offset == body.size;
}

/* SPEC members 9. */
static size_t size_max(const struct payload *payload)
{
	return payload_is_long(payload) ? LIMIT_TX_BYTES : LIMIT_SHORT_TX_BYTES;
}

static enum err decode_body(struct tx *out, struct arena *arena,
			    uint32_t version, struct err_text *text)
{
	struct budget budget = {arena, LIMIT_DECODE_BYTES + out->body.size,
				false};
	ProtobufCAllocator allocator = {budget_alloc, budget_free, &budget};
	Bcai__Tx__TxBody *pb = bcai__tx__tx_body__unpack(
		&allocator, out->body.size, out->body.data);
	enum err err;

	if (budget.starved)
		return err_set(text, ERR_NO_MEMORY,
			       "not enough memory to process the transaction");
	if (!pb || !is_known(&pb->base))
		return err_set(text, ERR_MALFORMED,
			       "the transaction body is not a valid TxBody, or "
			       "has unknown fields");
	if (pb->account.len != PUBLIC_KEY_BYTES)
		return err_set(text, ERR_MALFORMED,
			       "the account key has %zu bytes; expected 32",
			       pb->account.len);
	memcpy(out->account.b, pb->account.data, PUBLIC_KEY_BYTES);
	out->nonce = pb->nonce;
	out->valid_until_ms = pb->valid_until_ms;
	err = take_payload(&out->payload, &budget, pb);
	if (err)
		return err_set(text, err,
			       "invalid transaction payload: it is missing, a "
			       "list is too long, a field has the wrong size, "
			       "or there are unknown fields");
	if (out->raw.size > size_max(&out->payload))
		return err_set(
			text, ERR_TOO_LARGE,
			"the transaction has %zu bytes; the limit is %zu",
			out->raw.size, size_max(&out->payload));
	if (!is_canonical(pb, out->body))
		return err_set(
			text, ERR_MALFORMED,
			"the transaction body is not in canonical encoding");
	if (payload_since(&out->payload) > version)
		return err_set(
			text, ERR_MALFORMED,
			"this \"%s\" transaction requires protocol version %u",
			payload_kind_name(out->payload.kind),
			payload_since(&out->payload));
	return codec_tx_check_payload(&out->payload, text);
}

/* Of a body that decode_body would take too. */
static bool take_good_vote(struct tx *out, struct arena *arena,
			   uint32_t version)
{
	return out->raw.size <= LIMIT_SHORT_TX_BYTES &&
	       codec_vote_read(out, arena) &&
	       payload_since(&out->payload) <= version &&
	       check_ballots(&out->payload.vote, NULL) == ERR_OK;
}

/* All but the id. */
static enum err decode(struct tx *out, struct arena *arena, struct bytes raw,
		       uint32_t version, struct err_text *text)
{
	enum err err = tx_split(&out->body, &out->signature, raw, text);

	if (err)
		return err;
	out->raw = raw;
	return take_good_vote(out, arena, version)
		       ? ERR_OK
		       : decode_body(out, arena, version, text);
}

enum err codec_tx_decode_as(struct tx *out, struct arena *arena,
			    const struct hash *genesis, struct bytes raw,
			    uint32_t version, struct err_text *text)
{
	enum err err = decode(out, arena, raw, version, text);

	if (!err)
		tx_compute_id(&out->id, genesis, out->body);
	return err;
}

enum err codec_tx_decode_known(struct tx *out, struct arena *arena,
			       const struct hash *id, struct bytes raw,
			       uint32_t version, struct err_text *text)
{
	out->id = *id;
	return decode(out, arena, raw, version, text);
}

/* From our structs to protobuf. */

/* The messages a body can need, so that none of them is allocated alone. */
struct parts {
	Bcai__Tx__TxBody body;
	union {
		Bcai__Tx__ProposalSubmit submit;
		Bcai__Tx__ProposalPublish publish;
		Bcai__Tx__ProposalAmend amend;
		Bcai__Tx__ProposalCancel cancel;
		Bcai__Tx__Vote vote;
		Bcai__Tx__Delegate delegate;
		Bcai__Tx__Undelegate undelegate;
		Bcai__Tx__Transfer transfer;
		Bcai__Tx__ProposalVeto veto;
		Bcai__Tx__CouncilAct council_act;
		Bcai__Tx__CouncilApprove council_approve;
		Bcai__Tx__Consent consent;
		Bcai__Tx__Office office;
		Bcai__Tx__Meeting meeting;
		Bcai__Tx__Trustee trustee;
		Bcai__Tx__PowerPage power_page;
		Bcai__Tx__PowerConfirm power_confirm;
		union codec_chain_part chain;
		union codec_validators_part validators;
		union codec_members_part members;
	};
	uint32_t types[PROPOSAL_TYPES];
};

static bool give_office(struct parts *p, struct arena *arena,
			const struct payload_office *office)
{
	bcai__tx__office__init(&p->office);
	p->office.step = office->step;
	p->office.name = codec_string(arena, data_text(office->name));
	p->office.proposal = office->proposal;
	if (has_account(office))
		p->office.account =
			data_lend(office->account.b, PUBLIC_KEY_BYTES);
	p->office.statement = codec_string(arena, office->statement);
	p->body.office = &p->office;
	if (office->step == OFFICE_DEFINE) {
		p->office.rules = arena_alloc(arena, sizeof(*p->office.rules));
		if (!p->office.rules ||
		    !codec_give_office(p->office.rules, arena, &office->rules))
			return false;
	}
	return p->office.name && p->office.statement;
}

static void give_trustee(struct parts *p, const struct payload_trustee *t)
{
	bcai__tx__trustee__init(&p->trustee);
	p->trustee.proposal = t->proposal;
	p->trustee.step = t->step;
	p->trustee.round = t->round;
	p->trustee.part = t->part;
	p->trustee.data = data_lend(t->data.data, t->data.size);
	p->body.trustee = &p->trustee;
}

static void give_power_page(struct parts *p,
			    const struct payload_power_page *page)
{
	bcai__tx__power_page__init(&p->power_page);
	p->power_page.kind = page->kind;
	p->power_page.reading = page->reading;
	p->power_page.data = data_lend(page->data.data, page->data.size);
	p->body.power_page = &p->power_page;
}

static void give_power_confirm(struct parts *p,
			       const struct payload_power_confirm *confirm)
{
	bcai__tx__power_confirm__init(&p->power_confirm);
	p->power_confirm.page = confirm->page;
	p->power_confirm.bits = data_lend(confirm->bits.b, PAGE_BITS_BYTES);
	p->body.power_confirm = &p->power_confirm;
}

static bool give_submit(Bcai__Tx__ProposalSubmit *pb, struct arena *arena,
			const struct payload_submit *submit)
{
	bcai__tx__proposal_submit__init(pb);
	pb->type = submit->type;
	pb->draft = submit->draft;
	pb->title = codec_string(arena, submit->title);
	pb->description = codec_string(arena, submit->description);
	pb->n_actions = submit->actions.count;
	pb->actions = codec_give_actions(arena, &submit->actions);
	pb->starts_ms = submit->starts_ms;
	pb->ends_ms = submit->ends_ms;
	pb->privacy = submit->privacy;
	return pb->title && pb->description && pb->actions;
}

static bool give_meeting(Bcai__Tx__Meeting *pb, struct arena *arena,
			 const struct payload_meeting *m)
{
	bcai__tx__meeting__init(pb);
	pb->step = m->step;
	pb->meeting = m->meeting;
	pb->proposal = m->proposal;
	pb->title = codec_string(arena, m->title);
	pb->place = codec_string(arena, m->place);
	if (meeting_step_names_chair(m->step))
		pb->chair = data_lend(m->chair.b, PUBLIC_KEY_BYTES);
	pb->starts_ms = m->starts_ms;
	pb->ends_ms = m->ends_ms;
	pb->n_items = m->item_count;
	pb->items = arena_alloc(arena, m->item_count * sizeof(*pb->items));
	for (uint32_t i = 0; pb->items && i < m->item_count; i++) {
		pb->items[i] = arena_alloc(arena, sizeof(**pb->items));
		if (!pb->items[i] ||
		    !give_submit(pb->items[i], arena, &m->items[i]))
			return false;
	}
	return pb->title && pb->place && pb->items;
}

static bool give_amend(struct parts *p, struct arena *arena,
		       const struct payload_amend *amend)
{
	bcai__tx__proposal_amend__init(&p->amend);
	p->amend.proposal = amend->proposal;
	p->amend.title = codec_string(arena, amend->title);
	p->amend.description = codec_string(arena, amend->description);
	p->amend.n_actions = amend->actions.count;
	p->amend.actions = codec_give_actions(arena, &amend->actions);
	p->amend.starts_ms = amend->starts_ms;
	p->amend.ends_ms = amend->ends_ms;
	p->amend.privacy = amend->privacy;
	p->body.amend = &p->amend;
	return p->amend.title && p->amend.description && p->amend.actions;
}

static bool give_vote(struct parts *p, struct arena *arena,
		      const struct payload_vote *vote)
{
	Bcai__Tx__Ballot *ballots;

	bcai__tx__vote__init(&p->vote);
	p->vote.n_ballots = vote->count;
	p->vote.ballots =
		arena_alloc(arena, vote->count * sizeof(*p->vote.ballots));
	ballots = arena_alloc(arena, vote->count * sizeof(*ballots));
	if (!p->vote.ballots || !ballots)
		return false;
	for (uint32_t i = 0; i < vote->count; i++) {
		bcai__tx__ballot__init(&ballots[i]);
		ballots[i].proposal = vote->ballots[i].proposal;
		ballots[i].choice = vote->ballots[i].choice;
		ballots[i].marks = data_lend(vote->ballots[i].marks.data,
					     vote->ballots[i].marks.size);
		ballots[i].hidden = data_lend(vote->ballots[i].hidden.data,
					      vote->ballots[i].hidden.size);
		if (vote->ballots[i].has_id)
			ballots[i].id =
				data_lend(vote->ballots[i].id.b, HASH_BYTES);
		ballots[i].reason =
			codec_string(arena, vote->ballots[i].reason);
		if (!ballots[i].reason)
			return false;
		p->vote.ballots[i] = &ballots[i];
	}
	if (vote->has_ids_hash)
		p->vote.ids_hash = data_lend(vote->ids_hash.b, HASH_BYTES);
	p->body.vote = &p->vote;
	return true;
}

static void give_delegate(struct parts *p, const struct payload_delegate *d)
{
	bcai__tx__delegate__init(&p->delegate);
	p->delegate.kind = d->kind;
	if (d->has_target)
		p->delegate.target = data_lend(d->target.b, PUBLIC_KEY_BYTES);
	p->delegate.types = p->types;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++)
		if (d->types & 1u << (t - 1))
			p->types[p->delegate.n_types++] = t;
	p->delegate.amount = d->amount;
	p->delegate.expires_ms = d->expires_ms;
	p->body.delegate = &p->delegate;
}

static bool give_council_act(struct parts *p, struct arena *arena,
			     const struct payload_council_act *act)
{
	Bcai__Tx__CouncilAct *pb = &p->council_act;

	bcai__tx__council_act__init(pb);
	pb->title = codec_string(arena, act->title);
	pb->n_actions = act->actions.count;
	pb->actions = codec_give_actions(arena, &act->actions);
	pb->n_revert = act->revert.count;
	pb->revert = codec_give_actions(arena, &act->revert);
	p->body.council_act = pb;
	return pb->title && pb->actions && pb->revert;
}

static bool give_payload(struct parts *p, struct arena *arena,
			 const struct payload *payload)
{
	p->body.payload_case =
		(Bcai__Tx__TxBody__PayloadCase)(int)payload->kind;
	switch (payload->kind) {
	case PAYLOAD_SUBMIT:
		p->body.submit = &p->submit;
		return give_submit(&p->submit, arena, &payload->submit);
	case PAYLOAD_MEETING:
		p->body.meeting = &p->meeting;
		return give_meeting(&p->meeting, arena, &payload->meeting);
	case PAYLOAD_PUBLISH:
		bcai__tx__proposal_publish__init(&p->publish);
		p->publish.proposal = payload->publish.proposal;
		p->body.publish = &p->publish;
		return true;
	case PAYLOAD_AMEND:
		return give_amend(p, arena, &payload->amend);
	case PAYLOAD_CANCEL:
		bcai__tx__proposal_cancel__init(&p->cancel);
		p->cancel.proposal = payload->cancel.proposal;
		p->cancel.reason = codec_string(arena, payload->cancel.reason);
		p->body.cancel = &p->cancel;
		return p->cancel.reason != NULL;
	case PAYLOAD_VOTE:
		return give_vote(p, arena, &payload->vote);
	case PAYLOAD_DELEGATE:
		give_delegate(p, &payload->delegate);
		return true;
	case PAYLOAD_UNDELEGATE:
		bcai__tx__undelegate__init(&p->undelegate);
		p->undelegate.n_serials = payload->undelegate.count;
		p->undelegate.serials =
			(uint32_t *)(uintptr_t)payload->undelegate.serials;
		if (payload->undelegate.has_principal)
			p->undelegate.principal =
				data_lend(payload->undelegate.principal.b,
					  PUBLIC_KEY_BYTES);
		p->body.undelegate = &p->undelegate;
		return true;
	case PAYLOAD_TRANSFER:
		bcai__tx__transfer__init(&p->transfer);
		p->transfer.to =
			data_lend(payload->transfer.to.b, PUBLIC_KEY_BYTES);
		p->transfer.amount = payload->transfer.amount;
		p->body.transfer = &p->transfer;
		return true;
	case PAYLOAD_VETO:
		bcai__tx__proposal_veto__init(&p->veto);
		p->veto.proposal = payload->veto.proposal;
		p->veto.reason = codec_string(arena, payload->veto.reason);
		p->body.veto = &p->veto;
		return p->veto.reason != NULL;
	case PAYLOAD_COUNCIL_ACT:
		return give_council_act(p, arena, &payload->council_act);
	case PAYLOAD_COUNCIL_APPROVE:
		bcai__tx__council_approve__init(&p->council_approve);
		p->council_approve.act = payload->council_approve.act;
		p->body.council_approve = &p->council_approve;
		return true;
	case PAYLOAD_OFFICE:
		return give_office(p, arena, &payload->office);
	case PAYLOAD_POWER_PAGE:
		give_power_page(p, &payload->power_page);
		return true;
	case PAYLOAD_POWER_CONFIRM:
		give_power_confirm(p, &payload->power_confirm);
		return true;
	case PAYLOAD_TRUSTEE:
		give_trustee(p, &payload->trustee);
		return true;
	case PAYLOAD_CONSENT:
		bcai__tx__consent__init(&p->consent);
		p->consent.proposal = payload->consent.proposal;
		p->consent.id = data_lend(payload->consent.id.b, HASH_BYTES);
		p->consent.accept = payload->consent.accept;
		p->body.consent = &p->consent;
		return true;
	case PAYLOAD_LINK:
	case PAYLOAD_RECOVER:
	case PAYLOAD_CHAIN_WORD:
	case PAYLOAD_CHAIN_SIGN:
	case PAYLOAD_CHAIN_REPORT:
	case PAYLOAD_WITHDRAW:
		codec_give_chain(&p->body, &p->chain, payload);
		return true;
	case PAYLOAD_DECLARE:
	case PAYLOAD_LEAVE:
	case PAYLOAD_REPLACE:
	case PAYLOAD_SPONSOR:
	case PAYLOAD_EVIDENCE:
		return codec_give_validators(&p->body, &p->validators, arena,
					     payload);
	case PAYLOAD_SET_NAME:
	case PAYLOAD_ACCEPT:
	case PAYLOAD_GUARDIANS:
	case PAYLOAD_REGISTER_ACT:
	case PAYLOAD_REGISTER_APPROVE:
	case PAYLOAD_REGISTER_OBJECT:
	case PAYLOAD_RESIGN:
		return codec_give_members(&p->body, &p->members, arena,
					  payload);
	}
	return false;
}

enum err codec_tx_encode_body(struct bytes *out, struct arena *arena,
			      const struct payload *payload,
			      const struct public_key *account, uint64_t nonce,
			      uint64_t valid_until_ms, struct err_text *text)
{
	struct public_key key = *account;
	struct parts p;
	uint8_t *data;
	enum err err = codec_tx_check_payload(payload, text);

	if (err)
		return err;
	bcai__tx__tx_body__init(&p.body);
	p.body.account.data = key.b;
	p.body.account.len = PUBLIC_KEY_BYTES;
	p.body.nonce = nonce;
	p.body.valid_until_ms = valid_until_ms;
	if (!give_payload(&p, arena, payload))
		return err_set(text, ERR_NO_MEMORY,
			       "not enough memory to process the transaction");
	out->size = bcai__tx__tx_body__get_packed_size(&p.body);
	if (out->size > size_max(payload) - TX_ENVELOPE_BYTES)
		return err_set(
			text, ERR_TOO_LARGE,
			"the transaction body has %zu bytes; the limit is %zu",
			out->size, size_max(payload) - TX_ENVELOPE_BYTES);
	data = arena_alloc(arena, out->size);
	if (!data)
		return err_set(text, ERR_NO_MEMORY,
			       "not enough memory to process the transaction");
	bcai__tx__tx_body__pack(&p.body, data);
	out->data = data;
	return ERR_OK;
}

enum err codec_tx_sign(struct bytes *raw, struct hash *id, struct arena *arena,
		       const struct codec_tx_request *request,
		       struct err_text *text)
{
	struct signature signature;
	struct bytes body;
	struct writer w;
	struct hash h;
	uint8_t *data;
	enum err err = codec_tx_encode_body(
		&body, arena, request->payload, secret_key_public(request->key),
		request->nonce, request->valid_until_ms, text);

	if (err)
		return err;
	tx_compute_id(&h, request->genesis, body);
	err = sign_digest(&signature, request->key, &h, text);
	if (err)
		return err;
	data = arena_alloc(arena, body.size + TX_ENVELOPE_BYTES);
	if (!data)
		return err_set(text, ERR_NO_MEMORY,
			       "not enough memory to process the transaction");
	writer_init(&w, data, body.size + TX_ENVELOPE_BYTES);
	tx_join(&w, body, &signature);
	assert(!w.bad);
	raw->data = w.data;
	raw->size = w.size;
	if (id)
		*id = h;
	return ERR_OK;
}
