/* Self-nomination and endorsement. A nomination rewrites the election's
 * definition, so the proposal's id always covers the list. SPEC offices 3. */
#include "governance/authority/roll.h"
#include "governance/offices/offices.h"

#include "base/hex.h"
#include "governance/accounts/stake.h"
#include "governance/hidden/internal.h"

#include <stdio.h>
#include <string.h>

/* A name, and a number that distinguishes it from other labels. */
#define LABEL_BYTES (LIMIT_NAME_BYTES + 16U)
/* The layout of a nomination without its statement, at most. */
#define NOMINATION_BYTES (52U + LABEL_BYTES)
#define NO_OPTION	 UINT32_MAX
#define LABEL_KEY_BYTES	 8U

/* Whether the definition leaves room for every further candidate's name. */
static bool fits(size_t size, uint32_t options)
{
	return options <= COUNT_OPTIONS_MAX &&
	       size + (size_t)(COUNT_OPTIONS_MAX - options) *
				       NOMINATION_BYTES <=
		       LIMIT_ELECTION_BYTES;
}

static void read_definition(struct election_definition *out,
			    const struct entry *e)
{
	const bool is_election = contents_election(e, out);

	assert(is_election);
}

static uint32_t option_of(const struct governance *g,
			  const struct election_definition *d, uint32_t account)
{
	for (uint32_t i = 0; i < d->option_count; i++)
		if (accounts_index(&g->accounts, &d->options[i].account) ==
		    account)
			return i;
	return NO_OPTION;
}

static uint32_t endorsers_of(const struct office *o, uint32_t candidate)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < o->endorsement_count; i++)
		count += o->endorsements[i].candidate == candidate;
	return count;
}

enum err office_check_candidate(const struct governance *g,
				const struct office *o, uint32_t account,
				uint64_t called_ms, struct err_text *text)
{
	const enum member_state state = governance_member_state(g, account);
	const uint32_t seat = seat_find(g, o, account);
	char label[NODE_LABEL_BYTES];

	/* Registrars could otherwise exclude a rival before the nominations. */
	if (state != MEMBER_ACTIVE &&
	    (state != MEMBER_EXCLUDED || member_has_departed(g, account)))
		return err_set(text, ERR_NOT_MEMBER, "%s cannot hold an office",
			       account_label(label, g, account));
	if (office_kind_of(o->rules.name) == OFFICE_NAMED && seat != NO_SEAT &&
	    office_seat_due_ms(o, seat) > called_ms)
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"%s holds a seat that this election does not fill",
			account_label(label, g, account));
	return ERR_OK;
}

/* A candidate who was carried over may stand again, without any effect. */
static bool is_carried_over(const struct proposal *p, uint32_t option)
{
	return option < p->conditions.qualified_options &&
	       option_set_has(&p->election.consented, option);
}

static enum err check_stand(const struct governance *g, const struct office *o,
			    uint32_t sender, struct bytes statement,
			    struct err_text *text)
{
	const struct entry *e = entry_of(g, o->election);
	const struct election_summary *s = &e->p.election;
	struct election_definition d;

	read_definition(&d, e);

	const uint32_t option = option_of(g, &d, sender);
	const uint32_t options = d.option_count + (option == NO_OPTION);
	const uint32_t places = privacy_options_max(e);

	if (o->shortlist > 0)
		return err_set(
			text, ERR_WRONG_STATE,
			"nominations for election %u have closed; voters are "
			"endorsing candidates for its shortlist",
			e->p.number);
	if (is_carried_over(&e->p, option) && statement.size == 0)
		return ERR_OK;
	if (option != NO_OPTION && (option_set_has(&s->consented, option) ||
				    option_set_has(&s->declined, option)))
		return err_set(text, ERR_WRONG_STATE,
			       "the account is already listed in election %u; "
			       "`election consent` changes its answer",
			       e->p.number);
	if (option == NO_OPTION && governance_token(g)) {
		const enum err err = power_check_nominating(
			g, sender, &e->p, e->p.least_stake, text);

		if (err)
			return err;
	} else if (option == NO_OPTION &&
		   g->accounts.list[sender].power.tokens < e->p.least_stake)
		return err_set(text, ERR_BELOW_MINIMUM_STAKE,
			       "a candidate needs the same stake as a "
			       "proposer, until voting opens");
	/* Registrars can create any number of new members. */
	if (option == NO_OPTION && options > places / 2 &&
	    member_is_new(g, sender))
		return err_set(
			text, ERR_TOO_LARGE,
			"the remaining places in election %u are reserved "
			"for members who are not on probation",
			e->p.number);
	if (!fits(e->actions_size + NOMINATION_BYTES + statement.size, options))
		return err_set(text, ERR_TOO_LARGE,
			       "election %u has no room for %s", e->p.number,
			       options > COUNT_OPTIONS_MAX
				       ? "another candidate"
				       : "this statement; shorten or omit it");
	return office_check_candidate(g, o, sender, scope_due_by_ms(g, &e->p),
				      text);
}

static enum err check_endorse(const struct governance *g,
			      const struct office *o, uint32_t sender,
			      const struct public_key *key,
			      struct err_text *text)
{
	struct election_definition d;
	uint32_t candidate = NO_ACCOUNT;

	read_definition(&d, entry_of(g, o->election));
	if (governance_token(g)) {
		const enum err err = power_check_nominating(
			g, sender, &entry_of(g, o->election)->p,
			g->params.value[PARAM_VOTE_MIN_STAKE], text);

		if (err)
			return err;
	} else if (!g->accounts.list[sender].eligible && !roll_has(g, sender))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "only voters can endorse a candidate");
	if (!accounts_find(&g->accounts, &candidate, key) ||
	    candidate == sender || option_of(g, &d, candidate) == NO_OPTION)
		return err_set(text, ERR_UNAUTHORISED,
			       "an endorsement must name another account that "
			       "is a candidate in election %u",
			       o->election);
	if (o->shortlist > 0)
		return shortlist_check(g, o, sender, text);
	if (endorsers_of(o, candidate) >= o->rules.endorsers)
		return err_set(text, ERR_WRONG_STATE,
			       "the candidate needs no further endorsement");
	for (uint32_t i = 0; i < o->endorsement_count; i++)
		if (o->endorsements[i].candidate == candidate &&
		    o->endorsements[i].endorser == sender)
			return err_set(text, ERR_WRONG_STATE,
				       "the account has already endorsed this "
				       "candidate");
	return ERR_OK;
}

enum err nomination_check(const struct governance *g, const struct office *o,
			  uint32_t sender, const struct payload_office *p,
			  struct err_text *text)
{
	if (p->proposal != o->election ||
	    !office_takes_nominations(g, governance_proposal(g, o->election)))
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u is not open for nominations to the "
			       "office \"%s\"",
			       p->proposal, p->name);
	return p->step == OFFICE_STAND
		       ? check_stand(g, o, sender, p->statement, text)
		       : check_endorse(g, o, sender, &p->account, text);
}

static bool has_label(const struct election_definition *d, struct bytes label)
{
	for (uint32_t i = 0; i < d->option_count; i++)
		if (d->options[i].label.size == label.size &&
		    memcmp(d->options[i].label.data, label.data, label.size) ==
			    0)
			return true;
	return false;
}

static struct bytes make_label(char room[LABEL_BYTES],
			       const struct governance *g,
			       const struct election_definition *d,
			       uint32_t account)
{
	const char *name = governance_name(g, account);
	struct bytes label = {(const uint8_t *)room, 0};
	const struct public_key *key = &g->accounts.list[account].key;
	char digits[EVM_ADDRESS_TEXT_BYTES];
	struct evm_address address;

	if (governance_token(g) && holder_account_address(&address, key))
		evm_address_format(digits, &address);
	else
		hex_encode(digits, key->b, LABEL_KEY_BYTES);
	if (!*name)
		name = digits;
	label.size = (size_t)snprintf(room, LABEL_BYTES, "%s", name);
	for (uint32_t n = 2; has_label(d, label); n++)
		label.size =
			(size_t)snprintf(room, LABEL_BYTES, "%s (%u)", name, n);
	return label;
}

static void stand(struct governance *g, struct entry *e, uint32_t account,
		  struct bytes statement)
{
	struct election_definition d;
	char label[LABEL_BYTES];

	read_definition(&d, e);

	uint32_t option = option_of(g, &d, account);

	if (is_carried_over(&e->p, option))
		return;
	if (option == NO_OPTION)
		option = d.option_count++;
	d.options[option] = (struct election_option){
		.label = {(const uint8_t *)label, 0},
		.description = statement,
		.account = g->accounts.list[account].key,
	};
	d.options[option].label = make_label(label, g, &d, account);
	option_set_put(&e->p.election.consented, option, true);
	contents_set_candidates(g, e, &d);
}

void nomination_apply(struct governance *g, struct office *o, uint32_t sender,
		      const struct payload_office *p)
{
	if (p->step == OFFICE_STAND) {
		stand(g, entry_of(g, o->election), sender, p->statement);
		office_report(g, o, OFFICE_NOMINATED, sender);
		return;
	}

	const uint32_t candidate = accounts_index(&g->accounts, &p->account);

	shortlist_make_room(g, o);
	o->endorsements =
		mem_resize(o->endorsements, (o->endorsement_count + 1) *
						    sizeof(*o->endorsements));

	uint32_t at = o->endorsement_count++;

	for (; at > 0 && o->endorsements[at - 1].candidate > candidate; at--)
		o->endorsements[at] = o->endorsements[at - 1];
	o->endorsements[at] = (struct endorsement){candidate, sender};
	office_report(g, o, OFFICE_ENDORSED, candidate);
}

/* One stake could otherwise move from candidate to candidate. A register act
 * that suspends a rival's voting power must not remove the rival. */
static bool lacks_stake(const struct governance *g, const struct entry *e,
			uint32_t account)
{
	const struct governance_account *a = &g->accounts.list[account];

	return !governance_token(g) &&
	       governance_member_state(g, account) == MEMBER_ACTIVE &&
	       a->power.tokens < e->p.least_stake &&
	       stake_held(a) < e->p.least_stake;
}

/* Such a candidate can come from an earlier election of all seats. */
static bool keeps_seat(const struct governance *g, const struct office *o,
		       const struct proposal *p, uint32_t account)
{
	const uint32_t seat = seat_find(g, o, account);

	return rule_applies(g, PROTOCOL_MEETING_ELECTIONS) &&
	       p->election.office == OFFICE_NAMED && seat != NO_SEAT &&
	       office_seat_due_ms(o, seat) > scope_due_by_ms(g, p);
}

/* A shortlist would move the election out of its meeting, so options that
 * nobody has accepted are removed first. */
static bool is_crowded_item(const struct governance *g, const struct entry *e)
{
	return rule_applies(g, PROTOCOL_MEETING_ELECTIONS) &&
	       e->p.conditions.meeting > 0 &&
	       e->p.election.options > privacy_options_max(e);
}

static struct option_set select_qualified(const struct governance *g,
					  const struct office *o,
					  const struct election_definition *d)
{
	const struct entry *e = entry_of(g, o->election);
	const bool is_crowded = is_crowded_item(g, e);
	struct option_set kept = {0};

	for (uint32_t i = 0; i < d->option_count; i++) {
		const uint32_t account =
			accounts_index(&g->accounts, &d->options[i].account);

		if (keeps_seat(g, o, &e->p, account) ||
		    (is_crowded && election_is_withdrawn(&e->p.election, i)))
			continue;
		option_set_put(&kept, i,
			       i < e->p.conditions.qualified_options ||
				       (endorsers_of(o, account) >=
						o->rules.endorsers &&
					(i < o->listed ||
					 !lacks_stake(g, e, account))));
	}
	return kept;
}

static struct option_set select_kept(const struct governance *g,
				     const struct office *o,
				     const struct election_definition *d)
{
	return o->shortlist > 0 ? shortlist_select(g, o, d)
				: select_qualified(g, o, d);
}

uint32_t nominations_count(const struct governance *g, const struct entry *e)
{
	const struct office *o = office_of_proposal(g, e->p.number);
	struct election_definition d;
	uint32_t count = 0;

	if (!o || e->p.conditions.run_off_of > 0)
		return e->p.election.options;
	read_definition(&d, e);

	const struct option_set kept = select_kept(g, o, &d);

	for (uint32_t i = 0; i < d.option_count; i++)
		count += option_set_has(&kept, i);
	return count;
}

static void drop_unqualified(struct governance *g, struct office *o,
			     struct entry *e)
{
	const struct election_summary before = e->p.election;
	struct election_summary *s = &e->p.election;
	struct election_definition d;

	read_definition(&d, e);

	const struct option_set kept = select_kept(g, o, &d);

	s->consented = s->declined = (struct option_set){0};
	d.option_count = 0;
	for (uint32_t i = 0; i < before.options; i++) {
		const uint32_t account =
			accounts_index(&g->accounts, &d.options[i].account);

		if (!option_set_has(&kept, i)) {
			office_report(g, o, OFFICE_UNENDORSED, account);
			continue;
		}
		option_set_put(&s->consented, d.option_count,
			       option_set_has(&before.consented, i));
		option_set_put(&s->declined, d.option_count,
			       option_set_has(&before.declined, i));
		d.options[d.option_count++] = d.options[i];
	}
	o->was_shortened = d.option_count < before.options;
	if (o->was_shortened)
		contents_set_candidates(g, e, &d);
	office_fini(o);
	office_touch(g, o);
}

/* A definition cannot allow more marks than it has options, so the limit enters
 * it with the final list. */
static void limit_marks(struct governance *g, struct entry *e)
{
	struct election_definition d;

	read_definition(&d, e);
	if (d.option_count <= d.seats)
		return;
	d.max_choices = d.seats;
	contents_set_candidates(g, e, &d);
}

enum proposal_reason nominations_close(struct governance *g, struct entry *e)
{
	struct office *o = office_of_proposal(g, e->p.number);

	if (e->p.conditions.run_off_of > 0)
		return REASON_NONE;
	if (scope_is_empty(g, &e->p))
		return REASON_NO_WINNER;
	if (o) {
		scope_fix(g, o, e);
		drop_unqualified(g, o, e);
	}
	if (e->p.election.office == OFFICE_NONE)
		return REASON_NONE;
	if (e->p.election.options == 0)
		return REASON_NO_WINNER;
	if (e->p.election.options <= privacy_options_max(e)) {
		if (o && o->rules.limits_marks)
			limit_marks(g, e);
		return REASON_NONE;
	}
	/* A superseded election takes no endorsements, and cannot take effect.
	 */
	if (!o)
		return REASON_TOO_MANY_CANDIDATES;
	shortlist_begin(g, o, e);
	return REASON_NONE;
}

/* A mark keeps its meaning only in a list that has never lost an option. */
enum err office_check_unbound_marks(const struct governance *g, uint32_t number,
				    struct err_text *text)
{
	const struct office *o = office_of_proposal(g, number);

	if (o && (o->rules.endorsers > 0 || o->was_shortened))
		return err_set(
			text, ERR_OTHER_PROPOSAL,
			"a ballot in election %u must name the proposal's id, "
			"which covers the final list of candidates",
			number);
	return ERR_OK;
}
