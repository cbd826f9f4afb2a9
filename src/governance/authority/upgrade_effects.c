#include "governance/authority/upgrade_effects.h"

#include "governance/authority/eligibility.h"
#include "governance/authority/exposure.h"
#include "governance/authority/protection.h"
#include "governance/bridge/mainchain.h"
#include "governance/internal.h"
#include "governance/param_value.h"

#include <stdio.h>

/* ---- Rules that change ---- */

static bool has_registrars(const struct governance *g)
{
	return governance_registrars(g)->count > 0;
}

static bool has_chain(const struct governance *g)
{
	return governance_chain_count(g) > 0;
}

static bool has_token(const struct governance *g)
{
	return governance_token(g) != NULL;
}

static bool votes_by_stake(const struct governance *g)
{
	return !governance_counts_heads(g) && !has_token(g);
}

/* New features are omitted, because they change nothing until they are used.
 * The exception is a feature that is the whole content of its version. */
static const struct {
	struct upgrade_change change;
	bool (*concerns)(const struct governance *g); /* NULL: every network */
} CHANGES[] = {
	{{"closed_votes", PROTOCOL_CLOSED_VOTES,
	  "The ballots of ended votes leave the state. The first block closes "
	  "all such votes, and later blocks wait for it."},
	 NULL},
	{{"byte_budget", PROTOCOL_BYTE_BUDGET,
	  "Each account has a budget of transaction bytes."},
	 NULL},
	{{"halts", PROTOCOL_HALT_EXTENSION,
	  "A halt of the network extends running votes and deadlines."},
	 NULL},
	{{"probation", PROTOCOL_ELECTORATES,
	  "New members and recovered keys wait before they vote on the "
	  "register."},
	 has_registrars},
	{{"roles_end", PROTOCOL_ROLES_END,
	  "Former members lose their seats, their delegations and the unused "
	  "invitations that they issued."},
	 has_registrars},
	{{"winner_support", PROTOCOL_WINNER_SUPPORT,
	  "The winner of a payment or a seat needs a minimum support, also in "
	  "open elections."},
	 NULL},
	{{"withdrawal_rounds", PROTOCOL_WITHDRAWAL_ROUNDS,
	  "Withdrawals leave in hourly rounds, and an account can have three "
	  "pending. Anchors are less frequent."},
	 has_chain},
	{{"trustees", PROTOCOL_HIDDEN_VOTES,
	  "Validators can be trustees of sealed and secret votes, so copies of "
	  "their keys must omit keys/trustee-*."},
	 NULL},
	{{"thresholds", PROTOCOL_REQUIRED_THRESHOLDS,
	  "The effect of a proposal sets its thresholds. A payment must also "
	  "pass the treasury thresholds, a change of a type's rules those of "
	  "that type, and a change of a shared rule the constitutional ones."},
	 NULL},
	{{"gaps", PROTOCOL_HISTORY_GAPS,
	  "After a restore that loses blocks, running periods start again, and "
	  "proposals that could pay twice expire."},
	 NULL},
	{{"token_supply", PROTOCOL_READ_SUPPLY,
	  "Each reading takes the supply from the token, which can change the "
	  "quorum. The votes of a lost reading are cancelled."},
	 has_token},
	{{"list_votes", PROTOCOL_LIST_VOTES,
	  "Every listed member votes on resolutions and named offices, and "
	  "counts in their quorum, even if the invitation has expired."},
	 protection_applies},
	{{"waiting_results", PROTOCOL_WAITING_RESULTS,
	  "A resolution or the election of a named office can wait for "
	  "appeals. An uncontested candidate needs a majority."},
	 protection_applies},
	{{"meeting_elections", PROTOCOL_MEETING_ELECTIONS,
	  "A meeting can elect a named office at any time. With member "
	  "protection, a second meeting needs no quorum."},
	 governance_counts_heads},
	{{"early_end", PROTOCOL_EARLY_END,
	  "A constitutional proposal can set vote.early_end, with which a vote "
	  "ends as soon as the remaining voters cannot change its outcome."},
	 votes_by_stake},
};

#define CHANGE_COUNT (sizeof(CHANGES) / sizeof(CHANGES[0]))
_Static_assert(CHANGE_COUNT <= UPGRADE_CHANGES_MAX, "too many changes");

/* ---- Lockouts ---- */

static char *add_lockout(struct upgrade_effects *out,
			 struct upgrade_lockout lockout)
{
	assert(out->lockout_count < UPGRADE_LOCKOUTS_MAX);
	out->lockouts[out->lockout_count] = lockout;
	return out->lockouts[out->lockout_count++].text;
}

static void check_validators(struct upgrade_effects *out,
			     const struct governance *g)
{
	const struct upgrade_lockout lockout = {
		.id = "validators", .count = g->settings.validators.count};

	(void)snprintf(add_lockout(out, lockout), LOCKOUT_TEXT_BYTES,
		       "This version does not wait for the validators, so the "
		       "network halts at the height unless they run this "
		       "release. Install it on every validator first.");
}

static void check_seats(struct upgrade_effects *out, const struct governance *g,
			const char *body, const struct public_key *members,
			uint32_t seats, uint32_t threshold)
{
	struct upgrade_lockout lockout = {.id = body, .limit = threshold};

	for (uint32_t i = 0; i < seats; i++) {
		uint32_t account = 0;

		lockout.count +=
			!governance_find_account(g, &account, &members[i]) ||
			!governance_is_former_member(g, account);
	}
	if (lockout.count < seats && lockout.count < threshold)
		(void)snprintf(add_lockout(out, lockout), LOCKOUT_TEXT_BYTES,
			       "Former members lose their seats, so the %s "
			       "will have %u of the %u approvals that an act "
			       "needs. Replace those members first.",
			       body, lockout.count, threshold);
}

/* The tally if everybody who took part had voted in favour. */
static struct tally in_favour(const struct tally *t)
{
	struct tally all = {0};

	for (size_t c = 0; c < RECORDED_CHOICES; c++) {
		power_add(&all.choice[CHOICE_FOR - 1].power,
			  &t->choice[c].power);
		all.choice[CHOICE_FOR - 1].voters += t->choice[c].voters;
		power_add(&all.carried[CHOICE_FOR - 1], &t->carried[c]);
	}
	return all;
}

/* Otherwise `best_bp` is the highest turnout, as `rules` weigh it. */
static bool was_reached(const struct governance *g, const struct rules *rules,
			uint32_t *best_bp)
{
	for (uint32_t i = 0; i < g->entry_count && i < EXPOSURE_RECENT; i++) {
		const struct proposal *p = &entry_of(g, g->entry_count - i)->p;
		const struct tally all = in_favour(&p->tally);
		struct tally_result result;

		if (!proposal_was_opened(p))
			continue;
		tally_evaluate(&result, &all, rules, &p->total.power);
		if (result.would_pass)
			return true;

		const uint32_t bp =
			tally_turnout(&result) / (TURNOUT_UNIT / BP_ONE);

		*best_bp = bp > *best_bp ? bp : *best_bp;
	}
	return false;
}

static void check_quorum(struct upgrade_effects *out,
			 const struct governance *g, enum proposal_type type)
{
	struct upgrade_lockout lockout = {.id = "quorum", .type = type};
	struct rules upgrade;
	struct rules rules;

	rules_from_params(&upgrade, &g->params, TYPE_TECHNICAL);
	rules_from_params(&rules, &g->params, type);
	/* Only the turnout matters, and the upgrade's own vote proves one. */
	rules.approval_bp = 0;
	rules.approval_strict = false;
	if (rules_imply(&upgrade, &rules) ||
	    was_reached(g, &rules, &lockout.count))
		return;
	lockout.limit = rules.quorum_bp;
	(void)snprintf(add_lockout(out, lockout), LOCKOUT_TEXT_BYTES,
		       "No recent vote reached the %s quorum of %s%s; the best "
		       "turnout was %s. If it is out of reach, lower it first, "
		       "because that will need the quorum itself.",
		       proposal_type_name(type),
		       param_format(PARAM_UNIT_SHARE, lockout.limit,
				    TOKEN_UNIT_UNKNOWN)
			       .text,
		       rules.floor_bp > 0 ? " with its token floor" : "",
		       param_format(PARAM_UNIT_SHARE, lockout.count,
				    TOKEN_UNIT_UNKNOWN)
			       .text);
}

static void check_invitations(struct upgrade_effects *out,
			      const struct governance *g)
{
	struct upgrade_lockout lockout = {.id = LOCKOUT_EXPIRED_INVITATIONS};

	for (uint32_t i = 0; i < g->accounts.count; i++)
		lockout.count +=
			governance_member_state(g, i) == MEMBER_EXPIRED &&
			eligibility_is_listed(g, i);
	if (lockout.count > 0)
		(void)snprintf(
			add_lockout(out, lockout), LOCKOUT_TEXT_BYTES,
			"Expired invitations will count in the quorum of "
			"elections to named offices, and there are %u. First "
			"withdraw those of people who are not members "
			"(bcai-gov members list --state expired).",
			lockout.count);
}

void upgrade_effects_find(struct upgrade_effects *out,
			  const struct governance *g, uint32_t from)
{
	const struct council *council = &g->settings.council;
	const struct registrars *registrars = governance_registrars(g);

	out->change_count = out->lockout_count = 0;
	for (size_t i = 0; i < CHANGE_COUNT; i++)
		if (from < CHANGES[i].change.version &&
		    (!CHANGES[i].concerns || CHANGES[i].concerns(g)))
			out->changes[out->change_count++] = CHANGES[i].change;
	if (from < PROTOCOL_EPOCH_UPGRADES)
		check_validators(out, g);
	if (from < PROTOCOL_ROLES_END) {
		check_seats(out, g, "council", council->members, council->count,
			    council->threshold);
		check_seats(out, g, "registrars", registrars->members,
			    registrars->count, registrars->threshold);
	}
	for (uint32_t type = 1;
	     from < PROTOCOL_REQUIRED_THRESHOLDS && type <= PROPOSAL_TYPES;
	     type++)
		check_quorum(out, g, (enum proposal_type)type);
	if (from < PROTOCOL_LISTED_INVITATIONS && protection_applies(g))
		check_invitations(out, g);
}
