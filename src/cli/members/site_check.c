#include "cli/members/site_check.h"

#include "cli/remote/transport.h"
#include "governance/prose.h"
#include "http/members/roster.h"

#include <stdlib.h>

#define WAIT_MS	       5000U
#define ROSTER_WAIT_MS 15000U

/* Get the genesis hash of the network that `t` serves. Returns false, with the
 * cause in error->message, if it serves none. */
static bool find_network(struct hash *served, struct transport *t,
			 struct admin_error *error)
{
	json_auto_t *params = json_object();
	json_auto_t *network = NULL;
	const enum err e = transport_call(t, "network.get", params, WAIT_MS,
					  &network, error);
	const struct transport_site *site =
		e == ERR_NO_ACCESS ? transport_private_site(t) : NULL;

	if (site) {
		*served = site->site.genesis;
		return true;
	}
	if (!e)
		snprintf(error->message, sizeof(error->message),
			 "its response names no network");
	if (e == ERR_HTTP_HOST)
		snprintf(error->message, sizeof(error->message),
			 "the node refuses its host name; add the name to "
			 "http.hosts");
	return !e &&
	       json_get_hash(json_object_get(network, "genesis_hash"), served);
}

static const char *ca_file_of(const struct cli *cli)
{
	const char *given = cli_option(cli, "ca-file");

	return given ? given : getenv("BCAI_GOV_CA_FILE");
}

int site_check_url(struct cli *cli, const struct hash *genesis)
{
	const char *url = cli_option(cli, "url");
	struct err_text text = {""};
	struct admin_error error;
	struct secret_key *key;
	struct transport *t;
	struct hash served;
	int failed = CLI_EXIT_OK;

	if (!url)
		return CLI_EXIT_OK;
	if (transport_new(&t, url, ca_file_of(cli), &text)) {
		cli_note(cli, "warning: --url was not checked: %s", text.text);
		return CLI_EXIT_OK;
	}
	/* The refusal of a new key shows that a private site verifies passes
	 * for this address, and needs no member's key. */
	key = secret_key_new();
	transport_use_key(t, key);
	if (!find_network(&served, t, &error)) {
		prose_fold(error.message);
		cli_note(cli,
			 "warning: --url does not lead to this network from "
			 "here (%s); "
			 "open it in a browser before you hand out a link",
			 error.message);
	} else if (!hash_equal(&served, genesis)) {
		failed = cli_fail_with(
			cli, ERR_USAGE,
			"--url serves another network, so the links would not "
			"work",
			"give the address of this network's site, or move the "
			"site to that address first");
	}
	transport_free(&t);
	secret_key_free(&key);
	return failed;
}

json_t *site_read_roster(struct cli *cli, const char *url,
			 const struct secret_key *registrar,
			 const struct hash *genesis)
{
	struct admin_error error = {.code = ERR_OK};
	struct err_text text = {""};
	struct transport *t = NULL;
	json_t *roster = NULL;

	if (!url[0])
		return NULL;
	enum err e = transport_new(&t, url, ca_file_of(cli), &text);

	if (e)
		admin_error_set(&error, e, text.text);
	else
		e = transport_get(t, ROSTER_ROUTE, registrar, genesis,
				  ROSTER_WAIT_MS, &roster, &error);
	transport_free(&t);
	if (e) {
		prose_fold(error.message);
		cli_note(cli, "the site's list of people was not read (%s)",
			 error.message);
	}
	return roster;
}
