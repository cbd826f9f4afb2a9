#include "cli/operate/event_names.h"

#include "base/clock.h"
#include "cli/core/names.h"

#include <string.h>

/* Cache lifetime. It limits both memory use and how long a name can be
 * stale. */
#define REMEMBER_MS 10000u

static json_t *ask(struct event_names *n, struct cli *cli, const char *method,
		   json_t *params)
{
	struct admin_client *stream = cli->client;
	struct admin_error error;
	json_t *result;
	enum err e;

	cli->client = n->client;
	e = cli_ask(cli, method, params, &result, &error);
	if (e == ERR_UNREACHABLE || e == ERR_TIMEOUT || e == ERR_SHUTTING_DOWN)
		n->is_cut_off = true;
	n->client = cli->client;
	cli->client = stream;
	return result;
}

static void copy_field(json_t *to, const char *as, const json_t *from,
		       const char *field)
{
	json_t *value = json_object_get(from, field);

	if (value && !json_object_get(to, as))
		json_object_set(to, as, value);
}

static void add_name(struct event_names *n, struct cli *cli, json_t *event,
		     const char *field, const char *beside)
{
	const char *key = json_get_text(event, field);

	if (strlen(key) != 2 * (size_t)PUBLIC_KEY_BYTES)
		return;
	if (!json_object_get(n->known, key)) {
		json_t *member = ask(n, cli, "member.get",
				     cli_params_text("account", key));

		copy_field(n->known, key, member, "name");
		json_decref(member);
	}
	copy_field(event, beside, n->known, key);
}

/* Only tables name nodes, so the names are not added to the event. */
static void learn_nodes(struct event_names *n, struct cli *cli,
			const json_t *event)
{
	json_t *list;

	if (cli->format != FORMAT_TABLE || n->knows_nodes ||
	    (!json_object_get(event, "node_id") &&
	     !json_object_get(event, "signer") &&
	     !json_object_get(event, "told_by")))
		return;
	list = ask(n, cli, "validator.list", NULL);
	names_learn(list);
	n->knows_nodes = list != NULL;
	json_decref(list);
}

/* Of several upgrade actions, the last one remains in effect. */
static void add_upgrade(json_t *event, const json_t *proposal)
{
	json_t *action;
	size_t i;

	json_array_foreach (json_object_get(proposal, "actions"), i, action)
		if (strcmp(json_get_text(action, "kind"), "upgrade") == 0)
			copy_field(event, "action", action, "words");
}

static void add_end(json_t *event, const json_t *tally)
{
	const char *state = json_get_text(event, "state");

	if (strcmp(state, "voting") == 0) {
		copy_field(event, "closes_ms", tally, "voting_end_ms");
		copy_field(event, "may_end_early", tally, "may_end_early");
	} else if (strcmp(state, "passed") == 0 ||
		   strcmp(state, "rejected") == 0) {
		copy_field(event, "ended_early", tally, "ended_early");
	}
}

static void add_subject(struct event_names *n, struct cli *cli, json_t *event)
{
	const char *type = json_get_text(event, "type");
	json_t *o = NULL;

	if (strcmp(type, "proposal") == 0) {
		o = ask(n, cli, "tally.get",
			cli_params_number("proposal",
					  json_get_number(event, "proposal")));
		copy_field(event, "title", o, "title");
		add_end(event, o);
	} else if (strcmp(type, "setting") == 0 &&
		   json_object_get(event, "proposal")) {
		o = ask(n, cli, "proposal.get",
			cli_params_number("proposal",
					  json_get_number(event, "proposal")));
		add_upgrade(event, o);
	} else if (strcmp(type, "register") == 0) {
		o = ask(n, cli, "register.act",
			cli_params_number("act",
					  json_get_number(event, "act")));
		copy_field(event, "kind", o, "kind");
	}
	json_decref(o);
}

bool event_names_add(struct event_names *n, struct cli *cli, json_t *event)
{
	if (!n->known || clock_mono_ms() >= n->forget_ms ||
	    strcmp(json_get_text(event, "type"), "member") == 0) {
		json_decref(n->known);
		n->known = json_object();
		n->knows_nodes = false;
		n->forget_ms = clock_mono_ms() + REMEMBER_MS;
	}
	add_name(n, cli, event, "account", "name");
	add_name(n, cli, event, "to", "to_name");
	add_name(n, cli, event, "author", "author_name");
	learn_nodes(n, cli, event);
	add_subject(n, cli, event);
	return !n->is_cut_off;
}

void event_names_fini(struct event_names *n)
{
	admin_client_close(&n->client);
	json_decref(n->known);
	*n = (struct event_names){.known = NULL};
}
