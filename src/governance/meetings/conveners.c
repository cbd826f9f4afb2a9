/* The conveners, and the steps on which they must agree. SPEC meetings 2.1. */
#include "governance/meetings/meetings.h"

#include "governance/offices/offices.h"

bool conveners_include(const struct conveners *c, uint32_t account)
{
	for (uint32_t i = 0; i < c->count; i++)
		if (c->accounts[i] == account)
			return true;
	return false;
}

static void add_holders(struct conveners *c, const struct governance *g,
			const struct office *o)
{
	for (uint32_t seat = 0; seat < OFFICE_SEATS_MAX; seat++) {
		const uint32_t holder = seat_holder(g, o, seat);

		if (holder != NO_ACCOUNT && c->count < MEETING_CONVENERS_MAX &&
		    !conveners_include(c, holder))
			c->accounts[c->count++] = holder;
	}
}

struct conveners governance_conveners(const struct governance *g)
{
	struct conveners c = {0};

	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++)
		if (g->offices[slot].rules.convenes)
			add_holders(&c, g, &g->offices[slot]);
	c.needed = c.count / 2 + 1;
	if (c.count == 0) {
		add_holders(&c, g, office_find(g, "registrars"));
		c.needed = g->settings.registrars.threshold;
		c.are_registrars = true;
	}
	return c;
}

enum err convener_check(const struct governance *g, uint32_t account,
			struct err_text *text)
{
	const struct conveners c = governance_conveners(g);

	if (conveners_include(&c, account))
		return ERR_OK;
	return err_set(text, ERR_UNAUTHORISED,
		       "only %s can call or change a meeting",
		       c.are_registrars ? "the registrars"
					: "the holders of a convening office");
}

enum err chair_check_candidate(const struct governance *g,
			       const struct public_key *key,
			       struct err_text *text)
{
	uint32_t account = NO_ACCOUNT;
	const enum err err = member_find_signing(g, &account, key, text);

	if (!err && governance_member_state(g, account) != MEMBER_ACTIVE)
		return err_set(text, ERR_NOT_MEMBER,
			       "the chair must be a member who has joined");
	return err;
}

static bool supports(const struct governance *g,
		     const struct meeting_position *position,
		     const struct payload_meeting *p)
{
	if (p->step == MEETING_CHAIR)
		return position->chair ==
		       accounts_index(&g->accounts, &p->chair);
	return p->step == MEETING_CANCEL ? position->cancels
					 : position->approves;
}

static bool withdraws_plan(const struct meeting *m, uint32_t sender,
			   uint32_t step)
{
	return step == MEETING_CANCEL && m->state == MEETING_PLANNED &&
	       sender == m->author;
}

/* Whether the step has enough support together with its sender's. */
static bool is_agreed(const struct governance *g, uint32_t sender,
		      const struct payload_meeting *p)
{
	const struct meeting *m = meeting_of(g, p->meeting);
	const struct conveners c = governance_conveners(g);
	uint32_t count = 1;

	for (uint32_t i = 0; i < m->position_count; i++) {
		const struct meeting_position *other = &m->positions[i];

		count += other->account != sender &&
			 conveners_include(&c, other->account) &&
			 supports(g, other, p);
	}
	return count >= c.needed;
}

static struct meeting_position *find_position(struct meeting *m,
					      uint32_t account)
{
	for (uint32_t i = 0; i < m->position_count; i++)
		if (m->positions[i].account == account)
			return &m->positions[i];
	return NULL;
}

static enum err check_state(const struct meeting *m,
			    const struct payload_meeting *p, uint64_t now_ms,
			    struct err_text *text)
{
	if (!meeting_is_pending(m) ||
	    (p->step == MEETING_APPROVE && m->state != MEETING_PLANNED))
		return err_set(text, ERR_WRONG_STATE,
			       "meeting %u is already %s", m->number,
			       meeting_state_name(m->state));
	if (p->step == MEETING_CANCEL && now_ms >= m->starts_ms)
		return err_set(text, ERR_WRONG_STATE,
			       "meeting %u has begun; its chair can end it",
			       m->number);
	return ERR_OK;
}

enum err position_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_meeting *p, struct err_text *text)
{
	struct meeting *m = meeting_of(g, p->meeting);
	const struct meeting_position *own = find_position(m, ctx->account);

	if (withdraws_plan(m, ctx->account, p->step))
		return ERR_OK;

	enum err err = convener_check(g, ctx->account, text);

	if (!err)
		err = check_state(m, p, expected_ms(ctx), text);
	if (!err && p->step == MEETING_CHAIR)
		err = chair_check_candidate(g, &p->chair, text);
	if (err)
		return err;
	if (p->step == MEETING_CHAIR &&
	    accounts_index(&g->accounts, &p->chair) == m->chair)
		return err_set(text, ERR_WRONG_STATE,
			       "that member already chairs meeting %u",
			       m->number);
	if (is_agreed(g, ctx->account, p))
		return p->step == MEETING_APPROVE
			       ? notice_check(g, ctx, m, text)
			       : ERR_OK;
	if (own && supports(g, own, p))
		return err_set(text, ERR_WRONG_STATE,
			       "the account has already taken this step; %u "
			       "conveners must agree",
			       governance_conveners(g).needed);
	return ERR_OK;
}

/* A full list lacks this convener, so it contains a former convener. */
static struct meeting_position *
add_position(const struct governance *g, struct meeting *m, uint32_t account)
{
	const struct conveners c = governance_conveners(g);
	uint32_t at = 0;

	if (m->position_count < MEETING_CONVENERS_MAX)
		at = m->position_count++;
	else
		while (at + 1 < m->position_count &&
		       conveners_include(&c, m->positions[at].account))
			at++;
	m->positions[at] = (struct meeting_position){.account = account,
						     .chair = NO_ACCOUNT};
	return &m->positions[at];
}

static void record_position(struct governance *g, uint32_t sender,
			    const struct payload_meeting *p)
{
	struct meeting *m = meeting_of(g, p->meeting);
	struct meeting_position *own = find_position(m, sender);

	if (!own)
		own = add_position(g, m, sender);
	if (p->step == MEETING_APPROVE) {
		own->approves = true;
		meeting_report(g, m, MEETING_EVENT_APPROVED, sender, 0);
	} else if (p->step == MEETING_CANCEL) {
		own->cancels = true;
		meeting_report(g, m, MEETING_EVENT_CANCEL_REQUESTED, sender, 0);
	} else {
		own->chair = accounts_index(&g->accounts, &p->chair);
		meeting_report(g, m, MEETING_EVENT_CHAIR_CHOSEN, sender, 0);
	}
}

static void replace_chair(struct governance *g, struct meeting *m,
			  uint32_t chair)
{
	m->chair = chair;
	for (uint32_t i = 0; i < m->position_count; i++)
		m->positions[i].chair = NO_ACCOUNT;
	meeting_report(g, m, MEETING_EVENT_CHAIR_CHANGED, chair, 0);
}

void position_apply(struct governance *g, uint32_t sender,
		    const struct payload_meeting *p)
{
	struct meeting *m = meeting_of(g, p->meeting);

	if (withdraws_plan(m, sender, p->step)) {
		meeting_cancel(g, m);
		return;
	}
	record_position(g, sender, p);
	if (!is_agreed(g, sender, p))
		return;
	if (p->step == MEETING_APPROVE)
		notice_give(g, m);
	else if (p->step == MEETING_CANCEL)
		meeting_cancel(g, m);
	else
		replace_chair(g, m, accounts_index(&g->accounts, &p->chair));
}
