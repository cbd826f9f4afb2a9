#include "cli/members/explain.h"

#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/remote/remote.h"
#include "governance/members/key_limits.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <string.h>

#define CODE_GROUPS	  ((size_t)8)
#define CODE_GROUP_DIGITS ((size_t)4)
#define COUNCIL_SEAT_UNUSABLE                                                  \
	"seat unusable: the key was replaced; a proposal can name the "        \
	"current key"

static bool has(const json_t *o, const char *field, const char *text)
{
	return strcmp(json_get_text(o, field), text) == 0;
}

static bool lists(const json_t *body, const char *key)
{
	const json_t *item;
	size_t i;

	json_array_foreach (json_object_get(body, "members"), i, item) {
		if (json_is_string(item) &&
		    strcmp(json_string_value(item), key) == 0)
			return true;
	}
	return false;
}

/* The acts about the account that `o` names, or NULL. */
static json_t *acts_about(struct cli *cli, const json_t *o)
{
	json_t *params =
		cli_params_text("account", json_get_text(o, "account"));

	return rules_lookup_rows(cli, "register.acts", params, "acts");
}

bool explain_newest_rules(struct cli *cli)
{
	static bool is_noted;
	const uint64_t protocol = rules_protocol(cli);

	if (protocol >= PROTOCOL_VERSION_ADVISED)
		return true;
	if (protocol > 0 && !is_noted) {
		is_noted = true;
		cli_note(cli, "this network has earlier rules (see "
			      "doc/reference/protocol-versions.md); to change "
			      "that, " HINT_ACTIVATE_VERSION);
	}
	return false;
}

/* --- Replacements --- */

/* Whether a later act keeps a repetition of `act` from being contested. */
static bool is_superseded(struct cli *cli, const json_t *act)
{
	json_t *acts = acts_about(cli, act), *other;
	bool superseded = !acts;
	size_t i;

	json_array_foreach (acts, i, other) {
		if (json_get_number(other, "act") >
			    json_get_number(act, "act") &&
		    has(other, "new_key", json_get_text(act, "new_key")))
			superseded = true;
		if (json_get_flag(other, "contested") &&
		    has(other, "state", "done") &&
		    json_get_number(other, "due_ms") >=
			    json_get_number(act, "due_ms"))
			superseded = true;
	}
	json_decref(acts);
	return superseded;
}

static void explain_stopped(struct cli *cli, FILE *out, const char *indent,
			    const json_t *act)
{
	uint64_t window_ms;

	if (json_get_flag(act, "wallet")) {
		fprintf(out,
			"%sstopping this act turned recovery by the wallet "
			"off; \"key link --recovery\" turns it on\n",
			indent);
		return;
	}
	if (!explain_newest_rules(cli) || is_superseded(cli, act) ||
	    !rules_param(cli, "register.appeal_ms", &window_ms))
		return;
	fprintf(out,
		"%sguardians or registrars can insist until %s: run \"members "
		"recover\" again with the same request\n"
		"%sthe key then cannot object, only appeal\n",
		indent,
		show_time(json_get_number(act, "created_ms") + window_ms),
		indent);
}

static void explain_contested(struct cli *cli, FILE *out, const char *indent,
			      const json_t *act)
{
	uint64_t delay_ms;

	fprintf(out,
		"%sthe current key cannot object; only an appeal stops this "
		"act: members appeal %" PRIu64 "\n",
		indent, json_get_number(act, "act"));
	if (has(act, "state", "open") &&
	    rules_param(cli, "register.contested_delay_ms", &delay_ms))
		fprintf(out, "%sit takes effect %s after its approval\n",
			indent, show_duration(delay_ms));
}

void explain_replacement(struct cli *cli, FILE *out, const char *indent,
			 const json_t *act)
{
	if (!has(act, "kind", "replace") &&
	    !(json_get_flag(act, "departure") && json_get_flag(act, "pending")))
		return;
	if (has(act, "state", "objected") ||
	    has(act, "failure", "key_replaced"))
		explain_stopped(cli, out, indent, act);
	else if (json_get_flag(act, "pending") &&
		 json_get_flag(act, "contested"))
		explain_contested(cli, out, indent, act);
	else if (json_get_flag(act, "pending"))
		fprintf(out,
			"%sthe current key can stop this act: members object "
			"%" PRIu64 "\n",
			indent, json_get_number(act, "act"));
}

const char *explain_key_code(const char *key)
{
	static char code[CODE_GROUPS * (CODE_GROUP_DIGITS + 1)];
	size_t used = 0;

	for (size_t i = 0; i < CODE_GROUPS * CODE_GROUP_DIGITS && key[i]; i++) {
		if (i > 0 && i % CODE_GROUP_DIGITS == 0)
			code[used++] = ' ';
		code[used++] = key[i];
	}
	code[used] = '\0';
	return code;
}

void explain_request(struct cli *cli, const json_t *member, const char *new_key)
{
	cli_note(
		cli,
		"anyone can create such a request; approve it only if %s reads "
		"out this code to you: %s",
		show_account(cli, json_get_text(member, "account")),
		explain_key_code(new_key));
	explain_risks(cli, member, false);
}

/* --- Seats --- */

/* Whether the body's list has a key that the member had before. */
static bool lists_former_key(struct cli *cli, const json_t *body,
			     const json_t *member)
{
	json_t *acts, *act;
	bool is_listed = false;
	size_t i;

	if (json_array_size(json_object_get(body, "members")) == 0 ||
	    lists(body, json_get_text(member, "account")))
		return false;
	acts = acts_about(cli, member);
	json_array_foreach (acts, i, act) {
		if (lists(body, json_get_text(act, "old_key")) ||
		    lists(body, json_get_text(act, "new_key")))
			is_listed = true;
	}
	json_decref(acts);
	return is_listed;
}

static void warn_registrar(struct cli *cli, const char *key)
{
	const uint64_t protocol = rules_protocol(cli);

	if (protocol >= PROTOCOL_SEATS_FOLLOW)
		cli_note(cli,
			 "%s is a registrar; unless the guardians approve, the "
			 "seat follows the new key only after the appeal "
			 "period",
			 show_account(cli, key));
	else if (protocol > 0)
		cli_note(cli,
			 "warning: %s is a registrar, and on this network "
			 "the seat does not follow a new key; only a "
			 "constitutional proposal restores it, so check that "
			 "enough registrars remain (members show)",
			 show_account(cli, key));
}

/* A recovery keeps the guardians only if the guardians who were in charge when
 * it was proposed are still the list that the member named last. */
static void warn_guardians(struct cli *cli, const json_t *member)
{
	const char *key = json_get_text(member, "account");
	const uint64_t from_ms = explain_guardians_from_ms(cli, member);

	cli_note(cli,
		 "a recovery removes the guardians if a registrar proposes it, "
		 "if it is contested, or if other guardians take over or are "
		 "named while it is pending; %s must then name them again",
		 show_account(cli, key));
	if (from_ms > 0)
		cli_note(
			cli,
			"%s changed guardians recently; the previous guardians "
			"decide on a recovery that is proposed before %s",
			show_account(cli, key), show_time(from_ms));
}

void explain_wallet_limit(struct cli *cli, const json_t *voter, uint32_t more)
{
	const uint64_t used = json_get_number(voter, "key_changes") + more;
	const uint64_t near = OWN_REPLACEMENTS_MAX - KEY_CHANGES_SHOWN_FROM;

	if (!json_get_flag(voter, "wallet_recovery") ||
	    used < KEY_CHANGES_SHOWN_FROM)
		return;

	const uint64_t protocol = rules_protocol(cli);
	const uint64_t most = wallet_replacements_max(protocol);

	if (protocol != 0 && used + near >= most)
		cli_note(cli,
			 "warning: wallet recovery ends after %" PRIu64
			 " key changes, and the account has %" PRIu64
			 " left; move the stake to a new account while you "
			 "have the key",
			 most, used < most ? most - used : 0);
	else if (used + near >= WALLET_PACED_FROM)
		cli_note(
			cli,
			"warning: after %u key changes, the wallet can replace "
			"the key only once in %u days",
			WALLET_PACED_FROM, WALLET_PACE_DAYS);
}

/* A thief of the old key may have linked the wallet. */
static void warn_wallet(struct cli *cli, const char *key)
{
	json_t *voter = rules_lookup(cli, "voter.get",
				     json_pack("{ss}", "account", key));

	if (json_get_flag(voter, "wallet_recovery"))
		cli_note(cli,
			 "warning: the wallet %s can also replace the new key; "
			 "if it is not yours, link another address with \"key "
			 "link\"",
			 json_get_text(voter, "eth_address"));
	explain_wallet_limit(cli, voter, 1);
	json_decref(voter);
}

void explain_risks(struct cli *cli, const json_t *member, bool is_own)
{
	const char *key = json_get_text(member, "account");
	json_t *council = rules_lookup(cli, "council.get", NULL);

	if (lists(council, key)) {
		const char *exception =
			explain_newest_rules(cli)
				? ", unless the guardians recover it"
				: "";

		cli_note(cli,
			 "warning: %s is on the council, and that seat does "
			 "not follow a new key; a proposal must name the new "
			 "key%s",
			 show_account(cli, key), exception);
	} else if (lists_former_key(cli, council, member)) {
		cli_note(cli,
			 "warning: the council seat of %s has a former key and "
			 "cannot be used; a proposal must name the new key",
			 show_account(cli, key));
	}
	json_decref(council);
	if (is_own)
		warn_wallet(cli, key);
	else
		explain_recovery_waits(cli);
	if (!is_own && json_get_flag(member, "registrar"))
		warn_registrar(cli, key);
	if (!is_own && json_get_number(member, "guardians_threshold") > 0 &&
	    explain_newest_rules(cli))
		warn_guardians(cli, member);
}

/* Every recovery on the way to the current key must release the seat, so the
 * latest appeal period counts. A pending recovery can hold the seat again. */
static const char *held_seat(struct cli *cli, const json_t *member)
{
	static char text[192];
	json_t *acts = acts_about(cli, member), *act;
	uint64_t number = 0, until_ms = 0, pending = 0;
	char later[64] = "";
	size_t i;

	if (!acts)
		return "seat unusable: the list has a former key";
	json_array_foreach (acts, i, act) {
		if (has(act, "kind", "replace") &&
		    json_get_flag(act, "pending"))
			pending = json_get_number(act, "act");
		if (!json_get_flag(act, "holds_seat") ||
		    json_get_number(act, "appeal_until_ms") <= until_ms)
			continue;
		number = json_get_number(act, "act");
		until_ms = json_get_number(act, "appeal_until_ms");
	}
	json_decref(acts);
	if (number == 0)
		return "seat unusable: the list has a former key; a "
		       "constitutional proposal can name the current key";
	if (pending > 0)
		snprintf(later, sizeof(later),
			 "; pending act #%" PRIu64 " can hold it back longer",
			 pending);
	snprintf(text, sizeof(text),
		 "seat held back by act #%" PRIu64
		 " until %s, and during an appeal%s",
		 number, show_time(until_ms), later);
	return text;
}

const char *explain_seat(struct cli *cli, const char *key)
{
	json_t *member = rules_lookup(cli, "member.get",
				      cli_params_text("account", key));
	const char *text = json_get_flag(member, "former_key")
				   ? held_seat(cli, member)
				   : "";

	json_decref(member);
	return text;
}

const char *explain_former_seat(struct cli *cli, const json_t *member)
{
	json_t *registrars = rules_lookup(cli, "registrars.get", NULL);
	const bool is_listed = lists_former_key(cli, registrars, member);

	json_decref(registrars);
	return is_listed ? held_seat(cli, member) : "";
}

const char *explain_council_seat(struct cli *cli, const char *key)
{
	json_t *member = rules_lookup(cli, "member.get",
				      cli_params_text("account", key));
	const bool is_former = json_get_flag(member, "former_key");

	json_decref(member);
	return is_former ? COUNCIL_SEAT_UNUSABLE : "";
}

const char *explain_former_council_seat(struct cli *cli, const json_t *member)
{
	json_t *council = rules_lookup(cli, "council.get", NULL);
	const bool is_listed = lists_former_key(cli, council, member);

	json_decref(council);
	return is_listed ? COUNCIL_SEAT_UNUSABLE : "";
}

/* --- Guardians --- */

bool explain_guardians_at_stake(struct cli *cli, const json_t *member)
{
	json_t *acts = acts_about(cli, member), *act;
	bool found = false;
	size_t i;

	/* Only an act that was done from version 9 on has an appeal period. */
	json_array_foreach (acts, i, act) {
		if (has(act, "kind", "replace") &&
		    (has(act, "state", "overturned") ||
		     (!json_get_flag(act, "own") &&
		      !json_get_flag(act, "wallet") &&
		      json_get_number(act, "appeal_until_ms") > 0)))
			found = true;
	}
	json_decref(acts);
	return found;
}

uint64_t explain_guardians_from_ms(struct cli *cli, const json_t *member)
{
	const uint64_t from_ms = json_get_number(member, "guardians_from_ms");
	uint64_t now_ms;

	return from_ms > 0 && !cli_network_now(cli, &now_ms) && now_ms < from_ms
		       ? from_ms
		       : 0;
}

/* Takes ownership of `params`. */
static json_t *lookup_unproven(struct cli *cli, const char *method,
			       json_t *params)
{
	return cli->remote ? remote_peek(cli->remote, method, params)
			   : rules_lookup(cli, method, params);
}

/* The subjects of the votes in which probation applies. */
static const char *roll_subjects(struct cli *cli, bool is_protected)
{
	if (!is_protected)
		return "the register and appeals";
	return explain_newest_rules(cli)
		       ? "registrars, dismissals, payments, rules and appeals"
		       : "some subjects";
}

void explain_recovery_waits(struct cli *cli)
{
	json_auto_t *rules = rules_lookup(cli, "params.list", NULL);
	const bool is_protected =
		rules_listed_param(rules, "members.protection");
	const uint64_t probation_ms =
		rules_listed_param(rules, "register.probation_ms");

	if (!rules || !explain_newest_rules(cli))
		return;
	if (is_protected)
		cli_note(cli,
			 "once approved, the new key can read, and vote on "
			 "resolutions and named offices");
	cli_note(cli, "it replaces the old key %s after the approval",
		 show_duration(rules_listed_param(
			 rules, "register.replace_delay_ms")));
	if (probation_ms > 0)
		cli_note(cli,
			 "after a recovery by the registrars, it needs another "
			 "%s for votes on %s",
			 show_duration(probation_ms),
			 roll_subjects(cli, is_protected));
}

void explain_recovered_proxy(struct cli *cli)
{
	const char *signer = cli_option(cli, "as");
	struct public_key key;

	if (cli->format != FORMAT_TABLE || !signer || cli_signs_offline(cli) ||
	    cli_find_key(&key, cli->keys, signer, NULL))
		return;

	json_auto_t *member =
		lookup_unproven(cli, "member.get",
				json_pack("{sosb}", "account", json_key(&key),
					  "probation", true));
	const uint64_t key_ms = json_get_number(member, "key_wait_end_ms");
	const uint64_t joined_ms = json_get_number(member, "probation_end_ms");

	if (key_ms == 0 && joined_ms == 0)
		return;

	json_auto_t *rules = lookup_unproven(cli, "params.list", json_object());

	cli_note(cli,
		 "warning: %s, so this proxy does not count in votes on %s "
		 "that open before %s",
		 key_ms > joined_ms ? "your key was recovered recently"
				    : "you joined recently",
		 roll_subjects(cli,
			       rules_listed_param(rules, "members.protection")),
		 show_time(key_ms > joined_ms ? key_ms : joined_ms));
}

/* The key of the author of a member's latest link. `authors` is a cache. */
static const json_t *link_author(struct cli *cli, json_t *authors,
				 const json_t *member)
{
	const uint64_t number = json_get_number(member, "link_act");
	char name[sizeof("18446744073709551615")];

	if (number == 0)
		return json_object_get(member, "invited_by");
	snprintf(name, sizeof(name), "%" PRIu64, number);
	if (!json_object_get(authors, name)) {
		json_auto_t *act = rules_lookup(
			cli, "register.act", cli_params_number("act", number));

		json_object_set(authors, name, json_object_get(act, "author"));
	}
	return json_object_get(authors, name);
}

void explain_inviter_leaves(struct cli *cli)
{
	const char *signer = cli_option(cli, "as");
	struct public_key key, inviter;
	uint64_t is_protected = 0;
	size_t count = 0;

	if (!signer || cli_signs_offline(cli) ||
	    cli_find_key(&key, cli->keys, signer, NULL))
		return;

	json_auto_t *rows = rules_lookup_rows(
		cli, "member.list", cli_params_text("state", "invited"),
		"members");
	json_auto_t *authors = json_object();

	for (size_t i = 0; i < json_array_size(rows); i++)
		count += json_get_key(link_author(cli, authors,
						  json_array_get(rows, i)),
				      &inviter) &&
			 public_key_equal(&inviter, &key);
	if (count == 0 || !explain_newest_rules(cli) ||
	    !rules_param(cli, "members.protection", &is_protected))
		return;
	cli_note(cli, "warning: leaving %s %s that you issued%s",
		 is_protected ? "voids" : "withdraws",
		 show_some(count,
			   is_protected ? "unused link" : "unused invitation"),
		 is_protected ? "; those members stay listed, and need new "
				"links from another registrar (members link)"
			      : "");
}

void explain_probation(struct cli *cli, const char *account)
{
	json_auto_t *member = lookup_unproven(
		cli, "member.get",
		json_pack("{sssb}", "account", account, "probation", true));
	const uint64_t end_ms = json_get_number(member, "probation_end_ms");

	if (end_ms == 0)
		return;

	json_auto_t *rules = lookup_unproven(cli, "params.list", json_object());

	printf("probation  until %s for votes on %s%s\n", show_time(end_ms),
	       roll_subjects(cli,
			     rules_listed_param(rules, "members.protection")),
	       cli->remote ? " (reported by the node, without a proof)" : "");
}
