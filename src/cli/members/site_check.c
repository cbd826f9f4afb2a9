#include "cli/members/site_check.h"

#include "cli/remote/transport.h"
#include "governance/prose.h"
#include "http/members/roster.h"

#include <stdlib.h>

#define WAIT_MS	       5000U
#define ROSTER_WAIT_MS 15000U

/* Returns false, with the cause in error->message, unless `t` serves the
 * network. */
static bool serves(struct transport *t, const struct hash *genesis,
		   struct admin_error *error)
{
	json_t *params = json_object();
	json_t *network = NULL;
	struct hash served;
	const enum err e = transport_call(t, "network.get", params, WAIT_MS,
					  &network, error);
	const struct transport_site *site =
		e == ERR_NO_ACCESS ? transport_private_site(t) : NULL;
	const bool is_same =
		site ? hash_equal(&site->site.genesis, genesis)
		     : !e &&
				json_get_hash(json_object_get(network,
							      "genesis_hash"),
					      &served) &&
				hash_equal(&served, genesis);

	if (!e || site)
		snprintf(error->message, sizeof(error->message),
			 "it serves another network");
	if (e == ERR_HTTP_HOST)
		snprintf(error->message, sizeof(error->message),
			 "the node refuses its host name; add the name to "
			 "http.hosts");
	json_decref(network);
	json_decref(params);
	return is_same;
}

static const char *ca_file_of(const struct cli *cli)
{
	const char *given = cli_option(cli, "ca-file");

	return given ? given : getenv("BCAI_GOV_CA_FILE");
}

void site_check_url(struct cli *cli, const struct hash *genesis)
{
	const char *url = cli_option(cli, "url");
	struct err_text text = {""};
	struct admin_error error;
	struct secret_key *key;
	struct transport *t;

	if (!url)
		return;
	if (transport_new(&t, url, ca_file_of(cli), &text)) {
		cli_note(cli, "warning: --url was not checked: %s", text.text);
		return;
	}
	/* The refusal of a new key shows that a private site verifies passes
	 * for this address, and needs no member's key. */
	key = secret_key_new();
	transport_use_key(t, key);
	if (!serves(t, genesis, &error)) {
		prose_fold(error.message);
		cli_note(cli,
			 "warning: --url does not lead to this network from "
			 "here (%s); "
			 "open it in a browser before you hand out a link",
			 error.message);
	}
	transport_free(&t);
	secret_key_free(&key);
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
