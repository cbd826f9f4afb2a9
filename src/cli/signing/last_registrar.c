#include "cli/signing/last_registrar.h"

#include "cli/core/network_rules.h"

static bool ends_seat(const struct payload *p)
{
	return p->kind == PAYLOAD_RESIGN ||
	       (p->kind == PAYLOAD_OFFICE && p->office.step == OFFICE_RESIGN &&
		office_kind_of(p->office.name) == OFFICE_REGISTRARS);
}

/* Whether the key has a seat in a row of office.list, and the other holders
 * cannot reach the threshold. */
static bool office_needs(const json_t *office, const struct public_key *key)
{
	const json_t *seat = NULL;
	size_t i = 0;
	uint64_t others = 0;
	bool is_holder = false;

	json_array_foreach (json_object_get(office, "holders"), i, seat) {
		struct public_key holder;

		if (!json_get_key(json_object_get(seat, "account"), &holder))
			continue;
		if (public_key_equal(&holder, key))
			is_holder = true;
		else
			others++;
	}
	return is_holder && others < json_get_number(office, "threshold");
}

static bool is_needed(struct cli *cli, const struct public_key *signer)
{
	json_auto_t *all = rules_lookup(cli, "office.list", NULL);
	const json_t *office = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(all, "offices"), i, office)
		if (office_kind_of(json_get_text(office, "office")) ==
		    OFFICE_REGISTRARS)
			return office_needs(office, signer);
	return false;
}

int last_registrar_confirm(struct cli *cli, const struct payload *payload,
			   const struct public_key *signer)
{
	if (!ends_seat(payload) || cli->offline || !is_needed(cli, signer))
		return CLI_EXIT_OK;
	cli_note(cli, "without you, too few registrars remain: nobody can add "
		      "members or give new links until a vote appoints others");
	if (cli->dry_run || cli_confirm(cli, "Resign anyway?"))
		return CLI_EXIT_OK;
	return cli_fail_with(
		cli, ERR_USAGE, "nothing was sent",
		"first let a vote appoint your successor, with the action "
		"`registrars`; to resign now, add --yes");
}
