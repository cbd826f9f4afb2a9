/* The privacy modes that a proposal may have, and the ballots that each mode
 * accepts. SPEC hidden-votes 4.1 and 4.4. */
#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/hidden/internal.h"

#include "governance/actions/descriptor.h"
#include "governance/authority/resolutions.h"
#include "governance/elections/definition.h"
#include "governance/hidden/ballot.h"
#include "governance/hidden/privacy.h"

void privacy_found(struct governance_params *p, uint32_t protocol)
{
	if (protocol >= PROTOCOL_HIDDEN_VOTES)
		return;
	for (size_t i = PARAM_STANDARD_PRIVACY; i <= PARAM_OFFICE_PRIVACY; i++)
		p->value[i] = 1U << PRIVACY_PUBLIC;
}

bool proposal_conceals_choices(const struct proposal *p)
{
	return proposal_is_hidden(p) &&
	       (p->state == STATE_DRAFT || proposal_is_open(p) ||
		p->tally.choice[CHOICE_HIDDEN - 1].voters > 0);
}

/* A network that has lost its trustees must be able to replace them. */
static bool is_repair(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_subject(&actions->list[i]) != ACTION_ON_TRUSTEES)
			return false;
	return actions->count > 0;
}

bool privacy_is_always_permitted(const struct action_list *actions)
{
	return appeal_of(actions) > 0 || is_repair(actions);
}

static enum err check_permitted(const struct governance *g, size_t parameter,
				uint32_t privacy, struct err_text *text)
{
	struct governance_param_info info;

	if (g->params.value[parameter] >> privacy & 1)
		return ERR_OK;
	governance_param_info(&info, parameter);
	return err_set(text, ERR_PRIVACY, "%s does not permit %s votes",
		       info.name, privacy_name(privacy));
}

/* As in a public election, the proposer leaves half of the places of an office
 * to nominations. */
static enum err check_options(const struct election_definition *d,
			      struct err_text *text)
{
	struct count_rules rules;

	election_count_rules(&rules, d);

	const uint32_t most = hidden_options_max(&rules);

	if (d->office != OFFICE_NONE && d->option_count > most / 2)
		return err_set(
			text, ERR_TOO_LARGE,
			"with hidden ballots and this method, a proposer "
			"can list at most %u of the %u candidates; others "
			"can use `office stand`",
			most / 2, most);
	if (d->option_count > most)
		return err_set(
			text, ERR_TOO_LARGE,
			"the election has %u options; with hidden ballots "
			"and this method, the limit is %u; list fewer, or "
			"propose a public vote",
			d->option_count, most);
	return ERR_OK;
}

bool privacy_is_too_large(uint32_t privacy, uint32_t members)
{
	return privacy == PRIVACY_SECRET && members > SECRET_MEMBERS_MAX;
}

static enum err check_members(const struct governance *g,
			      const struct action_list *actions,
			      struct err_text *text)
{
	const uint32_t members = g->accounts.total.voters;

	if (protection_applies(g)) {
		if (!roll_exceeds(g, actions, SECRET_MEMBERS_MAX))
			return ERR_OK;
		return err_set(
			text, ERR_TOO_LARGE,
			"too many members and invitations are eligible; the "
			"limit for a secret vote is %u; propose a sealed or "
			"public vote",
			SECRET_MEMBERS_MAX);
	}
	if (members > SECRET_MEMBERS_MAX)
		return err_set(
			text, ERR_TOO_LARGE,
			"%u members are eligible; the limit for a secret "
			"vote is %u; propose a sealed or public vote",
			members, SECRET_MEMBERS_MAX);
	/* An invitation has an account, so most networks need no count. */
	if (g->accounts.count <= SECRET_MEMBERS_MAX)
		return ERR_OK;

	const uint32_t invitations = electorate_invitations(g, actions);

	if (members + invitations > SECRET_MEMBERS_MAX)
		return err_set(
			text, ERR_TOO_LARGE,
			"%u members and %u open invitations are eligible "
			"(invitation.may_vote); the limit for a secret "
			"vote is %u; propose a sealed or public vote",
			members, invitations, SECRET_MEMBERS_MAX);
	return ERR_OK;
}

enum err privacy_check(const struct governance *g, uint32_t type,
		       uint32_t privacy, const struct action_list *actions,
		       struct err_text *text)
{
	const bool is_appeal = appeal_of(actions) > 0;
	enum err err = privacy_check_form(privacy, text);

	if (err ||
	    (privacy == PRIVACY_PUBLIC && privacy_is_always_permitted(actions)))
		return err;
	if (privacy == PRIVACY_SECRET && governance_token(g))
		return err_set(
			text, ERR_TOKEN_POWER,
			"a secret vote needs equal weights, because a ballot's "
			"weight would identify its voter; use a sealed vote");
	if (is_appeal)
		return err_set(text, ERR_PRIVACY, "an appeal is always public");
	if (privacy == PRIVACY_SECRET && !governance_counts_heads(g))
		return err_set(
			text, ERR_PRIVACY,
			"a secret vote needs one vote for each member "
			"(members.equal), because the totals of known "
			"weights would reveal choices; use a sealed vote");

	struct election_definition d;
	const bool is_election = election_of_actions(&d, actions);

	err = check_permitted(g,
			      is_election && d.office != OFFICE_NONE
				      ? PARAM_OFFICE_PRIVACY
				      : PARAM_STANDARD_PRIVACY + type - 1,
			      privacy, text);
	if (!err)
		err = resolution_check_privacy(g, type, actions, privacy, text);
	if (!err && is_election && privacy != PRIVACY_PUBLIC)
		err = check_options(&d, text);
	if (!err && privacy == PRIVACY_SECRET)
		err = check_members(g, actions, text);
	return err;
}

uint32_t privacy_options_max(const struct entry *e)
{
	return proposal_is_hidden(&e->p) ? hidden_options_max(e->count_rules)
					 : COUNT_OPTIONS_MAX;
}

enum err privacy_check_ballot(const struct proposal *p, uint32_t signer,
			      const struct ballot *b, struct err_text *text)
{
	struct hidden_field field;

	if (ballot_is_hidden(b) != proposal_is_hidden(p))
		return err_set(
			text, ERR_BALLOT_PRIVACY,
			"proposal %u is a %s vote, so its ballots must%s be "
			"encrypted",
			p->number, privacy_name(p->privacy),
			proposal_is_hidden(p) ? "" : " not");
	/* Without a key, voting has not opened, which the caller reports. */
	if (!proposal_has_key(p))
		return ERR_OK;
	if (!hidden_field_read(&field, b->hidden) ||
	    !point_equal(field.key, p->vote_key))
		return err_set(text, ERR_BALLOT_PRIVACY,
			       "the ballot is not encrypted for the key of "
			       "proposal %u",
			       p->number);
	if (field.voter != signer && p->privacy != PRIVACY_SECRET)
		return err_set(
			text, ERR_UNAUTHORISED,
			"the ballot on proposal %u is encrypted for account "
			"%u, but account %u signed it",
			p->number, field.voter, signer);
	return ERR_OK;
}
