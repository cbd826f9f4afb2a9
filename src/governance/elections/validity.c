/* The checks of an election's definition that need no state. SPEC elections
 * 1.2. */
#include "governance/elections/definition.h"

#include "governance/actions/descriptor.h"
#include "base/protocol.h"
#include "governance/prose.h"

#include <inttypes.h>

/* A cost of 2^60 times 10^18 fits into 120 bits. */
#define SCALE_DIGITS_MAX 18U
#define AMOUNT_BYTES_MAX 15U

_Static_assert(LIMIT_COUNCIL == LIMIT_REGISTRARS,
	       "both offices have the same limit");

static enum err check_office(const struct election_definition *d,
			     struct err_text *text)
{
	if (d->office != OFFICE_COUNCIL && d->threshold_delayed != 0)
		return err_set(
			text, ERR_MALFORMED,
			"a delayed threshold applies only to the council");
	if (d->office == OFFICE_NONE)
		return d->threshold == 0 ? ERR_OK
					 : err_set(text, ERR_MALFORMED,
						   "a threshold applies only "
						   "to an office");
	if (!election_office_title(d))
		return err_set(text, ERR_MALFORMED, "unknown office %u",
			       (unsigned)d->office);
	if (count_method_is_budget(d->method) || d->default_option != 0)
		return err_set(text, ERR_MALFORMED,
			       "an election to an office cannot have a budget "
			       "or a default option");
	if (d->seats > LIMIT_COUNCIL)
		return err_set(
			text, ERR_TOO_LARGE,
			"the office would have %u seats; the limit is %u",
			d->seats, LIMIT_COUNCIL);
	if (d->office == OFFICE_NAMED)
		return d->threshold == 0 && office_kind_of(d->office_name) ==
						    OFFICE_NAMED
			       ? office_check_name(d->office_name, text)
			       : err_set(text, ERR_MALFORMED,
					 "a named office has no threshold, and "
					 "cannot have the name of a built-in "
					 "office");
	if (d->threshold == 0 || d->threshold > d->seats)
		return err_set(
			text, ERR_MALFORMED,
			"the threshold must be from 1 to the %u seats, not %u",
			d->seats, d->threshold);
	if (d->office == OFFICE_COUNCIL &&
	    (d->threshold_delayed == 0 || d->threshold_delayed > d->threshold))
		return err_set(text, ERR_MALFORMED,
			       "the delayed threshold must be from 1 to the "
			       "threshold of %u, not %u",
			       d->threshold, d->threshold_delayed);
	return ERR_OK;
}

static enum err check_text(const char *name, struct bytes value, unsigned limit,
			   bool is_line, struct err_text *text)
{
	if (value.size > limit)
		return err_set(text, ERR_TOO_LARGE,
			       "the %s has %zu bytes; the limit is %u", name,
			       value.size, limit);
	if (value.size > 0 &&
	    !(is_line ? prose_is_line(value) : prose_is_text(value)))
		return err_set(text, ERR_MALFORMED,
			       "the %s must be %s UTF-8 text", name,
			       is_line ? "a single line of" : "plain");
	return ERR_OK;
}

static enum err check_rules(const struct election_definition *d,
			    struct err_text *text)
{
	struct count_rules rules;

	if (d->option_count > COUNT_OPTIONS_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "there are %u options; the limit is %u",
			       d->option_count, COUNT_OPTIONS_MAX);
	if (d->min_support_bp >= BP_ONE)
		return err_set(text, ERR_MALFORMED,
			       "the minimum support must be below 100%%");
	election_count_rules(&rules, d);
	/* Candidates can still nominate themselves. */
	if (d->office != OFFICE_NONE && d->option_count == 0)
		rules.options = 1;

	enum err err = count_check_rules(&rules, text);

	if (!err && d->unit.size > 0 && !count_method_is_budget(d->method))
		err = err_set(text, ERR_MALFORMED,
			      "a unit applies only to a budget");
	if (!err)
		err = check_text("unit", d->unit, ELECTION_UNIT_BYTES, true,
				 text);
	return err ? err : check_office(d, text);
}

static enum err check_identity(const struct election_definition *d,
			       uint32_t index, struct err_text *text)
{
	const struct election_option *o = &d->options[index];
	bool has_account =
		!public_key_equal(&o->account, &(struct public_key){{0}});

	if (o->label.size == 0)
		return err_set(text, ERR_MALFORMED, "the label is empty");
	if (has_account != (d->office != OFFICE_NONE))
		return err_set(text, ERR_MALFORMED,
			       has_account
				       ? "an account applies only to an office"
				       : "a candidate needs an account");
	for (uint32_t i = 0; i < index; i++) {
		const struct election_option *other = &d->options[i];

		if (other->label.size == o->label.size &&
		    memcmp(other->label.data, o->label.data, o->label.size) ==
			    0)
			return err_set(text, ERR_MALFORMED,
				       "option %u has the same label", i + 1);
		if (has_account &&
		    public_key_equal(&other->account, &o->account))
			return err_set(text, ERR_MALFORMED,
				       "option %u has the same account", i + 1);
	}
	return ERR_OK;
}

/* The kinds are checked before the form, so that the check never recurses into
 * a nested election. */
static enum err check_actions(const struct election_definition *d,
			      uint32_t index, const struct action_list *actions,
			      struct err_text *text)
{
	if (actions->count == 0)
		return err_set(text, ERR_MALFORMED,
			       "the actions have an invalid encoding");
	if (d->office != OFFICE_NONE || index + 1 == d->default_option)
		return err_set(
			text, ERR_MALFORMED,
			"a candidate or a default option cannot have actions");
	for (uint32_t i = 0; i < actions->count; i++) {
		enum action_kind kind = actions->list[i].kind;

		if (action_descriptor(kind)->options == ACTION_IN_NO_OPTION)
			return err_set(
				text, ERR_MALFORMED,
				"the action %s needs a proposal of its own",
				action_kind_name(kind));
	}
	if ((d->seats != 1 || !election_shows_approval(d)) &&
	    election_option_needs_approval(&d->options[index]))
		return err_set(
			text, ERR_MALFORMED,
			"actions other than transfer, text and reputation need "
			"one seat and the method single, approval, or schulze "
			"with a default option");

	enum err err = actions_check_form(actions, text);

	return err ? err : actions_admit(actions, text);
}

/* The actions of the options that have been checked so far. */
struct inventory {
	uint32_t actions;
	uint64_t executed[COUNT_OPTIONS_MAX]; /* without resolutions */
	struct action_transfer
		payment; /* the first; chain 0 if there is none */
	bool awards, has_other_chain, has_other_asset;
};

static void inventory_add(struct inventory *all, uint32_t index,
			  const struct action *a)
{
	all->actions++;
	all->executed[index] += a->kind != ACTION_TEXT;
	all->awards |= a->kind == ACTION_REPUTATION;
	if (a->kind != ACTION_TRANSFER)
		return;
	if (all->payment.chain == 0)
		all->payment = a->transfer;
	all->has_other_chain |= a->transfer.chain != all->payment.chain;
	all->has_other_asset |=
		a->transfer.has_token != all->payment.has_token ||
		!evm_address_equal(&a->transfer.token, &all->payment.token);
}

static enum err check_option(struct inventory *all,
			     const struct election_definition *d,
			     uint32_t index, struct err_text *text)
{
	const struct election_option *o = &d->options[index];
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(o, room);
	enum err err =
		check_text("label", o->label, ELECTION_LABEL_BYTES, true, text);

	if (!err)
		err = check_text("description", o->description,
				 ELECTION_DESCRIPTION_BYTES, false, text);
	if (!err)
		err = check_identity(d, index, text);
	if (!err && o->actions.size > 0)
		err = check_actions(d, index, &actions, text);
	for (uint32_t i = 0; !err && i < actions.count; i++)
		inventory_add(all, index, &room[i]);
	return err;
}

/* The winners' actions are executed atomically, in one chain batch or here. */
static enum err check_combinations(const struct election_definition *d,
				   const struct inventory *all,
				   struct err_text *text)
{
	uint64_t executed = election_winners_bound(d, all->executed);

	if (all->actions > ELECTION_ACTIONS_MAX)
		return err_set(
			text, ERR_TOO_LARGE,
			"the options have %u actions together; the limit is %u",
			all->actions, ELECTION_ACTIONS_MAX);
	if (executed > LIMIT_EXECUTED_ACTIONS)
		return err_set(text, ERR_TOO_LARGE,
			       "the winners could have %" PRIu64
			       " payments or awards together and the limit is "
			       "%u; split the election",
			       executed, LIMIT_EXECUTED_ACTIONS);
	if (d->seats != 1 &&
	    (all->has_other_chain || (all->awards && all->payment.chain != 0)))
		return err_set(
			text, ERR_MALFORMED,
			"options that can win together must pay on one chain, "
			"and cannot mix payments with reputation awards");
	return ERR_OK;
}

/* Whether the option pays nothing, or exactly cost x 10^digits. */
static bool pays_its_cost(const struct election_option *o, uint32_t digits)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions = election_option_actions(o, room);
	unsigned __int128 cost = o->cost;
	unsigned __int128 paid = 0;

	for (uint32_t i = 0; i < digits; i++)
		cost *= 10;
	for (uint32_t i = 0; i < actions.count; i++) {
		if (room[i].kind != ACTION_TRANSFER)
			continue;

		struct bytes bytes = u256_minimal(&room[i].transfer.amount);
		unsigned __int128 amount = 0;

		if (bytes.size > AMOUNT_BYTES_MAX)
			return false;
		for (size_t k = 0; k < bytes.size; k++)
			amount = amount << 8 | bytes.data[k];
		paid += amount;
	}
	return paid == 0 || paid == cost;
}

static enum err check_costs(const struct election_definition *d,
			    const struct inventory *all, struct err_text *text)
{
	if (!count_method_is_budget(d->method) || all->payment.chain == 0)
		return d->asset_decimals == 0
			       ? ERR_OK
			       : err_set(text, ERR_MALFORMED,
					 "asset_decimals applies only to a "
					 "budget with payments");
	if (all->has_other_asset)
		return err_set(
			text, ERR_MALFORMED,
			"all payments of a budget must be in the same asset");
	if (!all->payment.has_token && d->asset_decimals != U256_COIN_PLACES)
		return err_set(
			text, ERR_MALFORMED,
			"asset_decimals must be 18 for the native coin, not %u",
			d->asset_decimals);
	if (d->asset_decimals < d->decimals ||
	    d->asset_decimals > d->decimals + SCALE_DIGITS_MAX)
		return err_set(text, ERR_MALFORMED,
			       "asset_decimals must be from %u to %u, not %u",
			       d->decimals, d->decimals + SCALE_DIGITS_MAX,
			       d->asset_decimals);

	uint32_t digits = d->asset_decimals - d->decimals;

	for (uint32_t i = 0; i < d->option_count; i++)
		if (!pays_its_cost(&d->options[i], digits))
			return err_set(text, ERR_MALFORMED,
				       "option %u: the payments must add up to "
				       "the cost, which is %" PRIu64
				       "e%u base units",
				       i + 1, d->options[i].cost, digits);
	return ERR_OK;
}

enum err election_check(const struct election_definition *d,
			struct err_text *text)
{
	struct inventory all = {0};
	enum err err = check_rules(d, text);

	if (err)
		return err;
	for (uint32_t i = 0; i < d->option_count; i++) {
		struct err_text why = {""};

		err = check_option(&all, d, i, &why);
		if (err)
			return err_set(text, err, "option %u: %s", i + 1,
				       why.text);
	}
	err = check_combinations(d, &all, text);
	return err ? err : check_costs(d, &all, text);
}

enum err election_check_type(const struct election_definition *d,
			     enum proposal_type type, uint32_t protocol,
			     struct err_text *text)
{
	if (d->min_support_bp > 0 && protocol < PROTOCOL_WINNER_SUPPORT)
		return err_set(text, ERR_MALFORMED,
			       "a minimum support requires protocol version "
			       "%u, but the network runs version %u",
			       PROTOCOL_WINNER_SUPPORT, protocol);
	if (d->seats > d->option_count && protocol < PROTOCOL_SPARE_SEATS)
		return err_set(text, ERR_MALFORMED,
			       "more seats than options require protocol "
			       "version %u, but the network runs version %u",
			       PROTOCOL_SPARE_SEATS, protocol);
	if (d->office == OFFICE_NAMED && type != TYPE_STANDARD)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "an election of a named office needs a proposal "
			       "of type standard");
	if (election_office_name(d->office) && type != TYPE_CONSTITUTIONAL)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "an election of the %s needs a proposal of type "
			       "constitutional",
			       election_office_name(d->office));
	for (uint32_t i = 0; i < d->option_count; i++) {
		struct action room[ACTIONS_MAX];
		struct action_list actions =
			election_option_actions(&d->options[i], room);
		struct err_text why = {""};
		enum err err = actions_check(&actions, type, protocol, &why);

		if (!err)
			continue;
		err_set(text, err, "option %u: %s", i + 1, why.text);
		return err_advise(text, err, why.hint);
	}
	return ERR_OK;
}
