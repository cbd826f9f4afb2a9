#include "governance/payload.h"

#include "governance/hidden/form.h"
#include "governance/proposals/actions.h"

struct kind {
	const char *name;
	uint32_t since;
	bool automatic;
};

static const struct kind *kind_of(enum payload_kind kind)
{
	static const struct kind KINDS[] = {
#define KIND_ROW(symbol, number, name, since, automatic)                       \
	[number] = {name, since, automatic},
		PAYLOAD_KINDS(KIND_ROW)
#undef KIND_ROW
	};
	static const struct kind UNKNOWN = {NULL, UINT32_MAX, false};

	return (size_t)kind < sizeof(KINDS) / sizeof(*KINDS) && KINDS[kind].name
		       ? &KINDS[kind]
		       : &UNKNOWN;
}

const char *payload_kind_name(enum payload_kind kind)
{
	return kind_of(kind)->name;
}

bool payload_kind_is_automatic(enum payload_kind kind)
{
	return kind_of(kind)->automatic;
}

bool payload_contents_are_long(struct bytes description,
			       const struct action_list *actions)
{
	return description.size > LIMIT_SHORT_DESCRIPTION_BYTES ||
	       (actions_are_election(actions) &&
		actions->list[0].election.definition.size >
			LIMIT_SHORT_ELECTION_BYTES);
}

bool payload_is_long(const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return payload_contents_are_long(p->submit.description,
						 &p->submit.actions);
	return p->kind == PAYLOAD_AMEND &&
	       payload_contents_are_long(p->amend.description,
					 &p->amend.actions);
}

static bool has_dates(const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return p->submit.starts_ms > 0 || p->submit.ends_ms > 0;
	return p->kind == PAYLOAD_AMEND &&
	       (p->amend.starts_ms > 0 || p->amend.ends_ms > 0);
}

static bool has_ballot_id(const struct payload *p)
{
	if (p->kind != PAYLOAD_VOTE || p->vote.count > LIMIT_TX_BALLOTS)
		return false;
	for (uint32_t i = 0; i < p->vote.count; i++)
		if (p->vote.ballots[i].has_id)
			return true;
	return false;
}

static bool has_marks(const struct payload *p)
{
	if (p->kind != PAYLOAD_VOTE || p->vote.count > LIMIT_TX_BALLOTS)
		return false;
	for (uint32_t i = 0; i < p->vote.count; i++)
		if (p->vote.ballots[i].marks.size > 0)
			return true;
	return false;
}

static bool uses_privacy(const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return p->submit.privacy != PRIVACY_PUBLIC;
	if (p->kind == PAYLOAD_AMEND)
		return p->amend.privacy != PRIVACY_PUBLIC;
	return payload_hidden_ballots(p) > 0;
}

static bool reports_foreign_batch(const struct payload *p)
{
	return p->kind == PAYLOAD_CHAIN_REPORT &&
	       (p->chain_report.kind == SEEN_TAKEN ||
		(p->chain_report.kind == SEEN_BATCH &&
		 p->chain_report.amount > 0));
}

static bool attests_binding(const struct payload *p)
{
	return p->kind == PAYLOAD_CHAIN_WORD &&
	       (p->chain_word.salted || p->chain_word.first_sequence > 0 ||
		p->chain_word.first_total > 0);
}

static void require(uint32_t *since, uint32_t version)
{
	if (version > *since)
		*since = version;
}

uint32_t payload_since(const struct payload *p)
{
	uint32_t since = kind_of(p->kind)->since;

	if (p->kind == PAYLOAD_SUBMIT)
		require(&since, actions_since(&p->submit.actions));
	if (p->kind == PAYLOAD_AMEND)
		require(&since, actions_since(&p->amend.actions));
	for (uint32_t i = 0;
	     p->kind == PAYLOAD_MEETING && i < p->meeting.item_count; i++)
		require(&since, actions_since(&p->meeting.items[i].actions));
	if (p->kind == PAYLOAD_MEETING &&
	    (p->meeting.step == MEETING_WITHDRAW ||
	     p->meeting.step == MEETING_AMEND))
		require(&since, PROTOCOL_AMENDMENTS);
	if (p->kind == PAYLOAD_COUNCIL_ACT) {
		require(&since, actions_since(&p->council_act.actions));
		require(&since, actions_since(&p->council_act.revert));
	}
	if (p->kind == PAYLOAD_CHAIN_SIGN && p->chain_sign.kind == CHAIN_ROTATE)
		require(&since, PROTOCOL_GATEWAY_ROTATION);
	if (p->kind == PAYLOAD_CHAIN_REPORT &&
	    p->chain_report.releases.size > 0)
		require(&since, PROTOCOL_HISTORY_GAPS);
	if (reports_foreign_batch(p))
		require(&since, PROTOCOL_FOREIGN_BATCHES);
	if (p->kind == PAYLOAD_CHAIN_SIGN && p->chain_sign.lost)
		require(&since, PROTOCOL_LOST_BATCHES);
	if (p->kind == PAYLOAD_POWER_PAGE && p->power_page.kind == PAGE_LOSS)
		require(&since, PROTOCOL_LOST_READINGS);
	if (p->kind == PAYLOAD_POWER_PAGE &&
	    p->power_page.kind == PAGE_READING &&
	    p->power_page.data.size > READING_POINT_BYTES)
		require(&since, PROTOCOL_READ_SUPPLY);
	if (p->kind == PAYLOAD_LINK && p->link.recovery)
		require(&since, PROTOCOL_WALLET_RECOVERY);
	if (p->kind == PAYLOAD_UNDELEGATE && p->undelegate.has_principal)
		require(&since, PROTOCOL_DECLINED_PROXIES);
	if (p->kind == PAYLOAD_SET_NAME && p->set_name.has_member)
		require(&since, PROTOCOL_NAME_REMOVAL);
	if (p->kind == PAYLOAD_REGISTER_ACT &&
	    p->register_act.kind == REGISTER_LINK)
		require(&since, PROTOCOL_NEW_LINKS);
	if (attests_binding(p))
		require(&since, PROTOCOL_BOUND_GATEWAYS);
	if (p->kind == PAYLOAD_CHAIN_REPORT &&
	    p->chain_report.kind == SEEN_LOST)
		require(&since, PROTOCOL_LOST_DEPOSITS);
	if (p->kind == PAYLOAD_CHAIN_REPORT &&
	    p->chain_report.kind == SEEN_FROZEN)
		require(&since, PROTOCOL_POSTPONED_BATCHES);
	if (p->kind == PAYLOAD_CHAIN_REPORT &&
	    p->chain_report.kind == SEEN_TREASURY)
		require(&since, PROTOCOL_TREASURY_CALLS);
	if (p->kind == PAYLOAD_CHAIN_REPORT &&
	    p->chain_report.kind == SEEN_DELAYED)
		require(&since, PROTOCOL_DELAY_REPORTS);
	if (payload_is_long(p))
		require(&since, PROTOCOL_LONG_DESCRIPTIONS);
	if (has_dates(p))
		require(&since, PROTOCOL_VOTE_DATES);
	if (has_ballot_id(p))
		require(&since, PROTOCOL_BALLOT_IDS);
	if (p->kind == PAYLOAD_POWER_PAGE &&
	    power_page_names_site(&p->power_page))
		require(&since, PROTOCOL_SITE_GRANTS);
	if (has_marks(p))
		require(&since, PROTOCOL_BALLOT_MARKS);
	if (p->kind == PAYLOAD_VOTE && p->vote.has_ids_hash)
		require(&since, PROTOCOL_IDS_HASH);
	if (p->kind == PAYLOAD_OFFICE && p->office.step == OFFICE_DEFINE)
		require(&since, PROTOCOL_MEMBER_PROTECTION);
	if (p->kind == PAYLOAD_TRUSTEE && p->trustee.step == TRUSTEE_LOST)
		require(&since, PROTOCOL_LOST_SEEDS);
	if (uses_privacy(p))
		require(&since, PROTOCOL_HIDDEN_VOTES);
	return since;
}
