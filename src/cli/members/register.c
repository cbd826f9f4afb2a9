#include "cli/members/register.h"

#include "base/arena.h"
#include "cli/core/names.h"
#include "cli/core/render.h"
#include "cli/members/explain.h"
#include "cli/setup/setup.h"
#include "cli/remote/remote.h"
#include "cli/signing/attestation.h"
#include "cli/signing/member_link.h"
#include "cli/validator/key.h"
#include "crypto/keystore.h"
#include "governance/members/departure.h"
#include "governance/members/members.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WORDS_BYTES (LIMIT_NAME_BYTES + 96)

/* --- The network --- */

int register_network(struct cli *cli, struct hash *genesis)
{
	json_t *network;
	int failed = cli_call(cli, "network.get", NULL, &network);

	if (failed)
		return failed;
	if (!json_get_hash(json_object_get(network, "genesis_hash"), genesis))
		failed = cli_fail_code(
			cli, ERR_RPC_PARSE,
			"the node's response has no genesis hash");
	else
		failed = attestation_refuse(cli,
					    "there is no membership register");
	json_decref(network);
	return failed;
}

int register_check_network(struct cli *cli, const struct hash *of_link)
{
	struct hash genesis;
	int failed = register_network(cli, &genesis);

	if (failed || hash_equal(&genesis, of_link))
		return failed;
	return cli_fail_code(
		cli, ERR_CHECK_FAILED,
		"the link and the node belong to different networks");
}

int register_url(struct cli *cli, const char **url)
{
	struct err_text text = {""};
	const char *given = cli_option(cli, "url");

	if (!given)
		given = cli_option(cli, "node");
	if (!given && cli->remote)
		given = getenv("BCAI_GOV_NODE");
	*url = given ? given : "";
	if (given && member_link_check_url(given, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return CLI_EXIT_OK;
}

/* --- A member's new key --- */

static enum err store_key(struct cli *cli, const char *name,
			  const struct secret_key *key, struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	/* On a member's own machine, the data directory may not exist yet. */
	enum err e = key_prepare_folder(cli, text);

	if (!e)
		e = setup_passphrase(cli, &passphrase,
				     "Passphrase for the new key: ", text);
	if (!e)
		e = keystore_create(cli->keys, name, key, passphrase,
				    KEY_COST_MODERATE, text);
	passphrase_free(&passphrase);
	return e;
}

int register_own_key(struct cli *cli, const char *name, struct secret_key **out)
{
	struct err_text text = {""};
	struct key_info info;
	enum err e;

	*out = NULL;
	if (strcmp(name, "node") == 0)
		return cli_fail_code(cli, ERR_USAGE,
				     "the key name \"node\" is reserved for "
				     "the node key; choose another name");
	if (keystore_info(&info, cli->keys, name, NULL) != ERR_KEY_UNKNOWN)
		return cli_open_key(cli, name, out);
	if (cli->dry_run) {
		e = err_set(&text, ERR_KEY_UNKNOWN,
			    "%s; --dry-run creates no key, so first run "
			    "`bcai-gov key new %s`",
			    name, name);
		return cli_fail_code(cli, e, text.text);
	}
	*out = secret_key_new();
	e = store_key(cli, name, *out, &text);
	if (e) {
		secret_key_free(out);
		return cli_fail_code(cli, e, text.text);
	}
	remote_offer_key(cli, name, *out);
	if (cli->format == FORMAT_TABLE)
		cli_note(cli, "created the key %s/%s.key; back it up",
			 cli->keys, name);
	return CLI_EXIT_OK;
}

int register_prove_key(struct cli *cli, struct signature *out,
		       const struct secret_key *fresh,
		       const struct hash *genesis, const struct public_key *old)
{
	struct hash digest;

	member_key_digest(&digest, genesis, old, secret_key_public(fresh));
	return cli_sign_digest(cli, out, fresh, &digest);
}

/* --- Human-readable output --- */

static int by_text(const void *a, const void *b)
{
	return strcasecmp(a, b);
}

static void show_sorted(struct cli *cli, const char *before, const json_t *list,
			bool with_seats)
{
	const size_t count = json_array_size(list);
	char(*names)[2 * WORDS_BYTES] = mem_alloc((count + 1) * sizeof(*names));
	const json_t *item;
	size_t i;

	json_array_foreach (list, i, item) {
		const char *key = json_is_string(item)
					  ? json_string_value(item)
					  : json_get_text(item, "account");
		const char *seat = with_seats ? explain_seat(cli, key) : "";

		snprintf(names[i], sizeof(names[i]), "%s%s%s",
			 show_account(cli, key), seat[0] ? ": " : "", seat);
	}
	qsort(names, count, sizeof(*names), by_text);
	for (i = 0; i < count; i++)
		printf("%s%s\n", before, names[i]);
	free(names);
}

void register_show_accounts(struct cli *cli, const char *before,
			    const json_t *list)
{
	show_sorted(cli, before, list, false);
}

void register_show_seats(struct cli *cli, const char *before,
			 const json_t *keys)
{
	show_sorted(cli, before, keys, true);
}

const char *register_act_words(struct cli *cli, const json_t *act)
{
	static char words[WORDS_BYTES];
	const char *kind = json_get_text(act, "kind");
	const char *who = show_account(cli, json_get_text(act, "account"));
	const char *cause = departure_cause(json_get_text(act, "ground"));
	uint64_t count = json_get_number(act, "count");

	if (json_get_flag(act, "own"))
		snprintf(words, sizeof(words), "%s replaces their own key",
			 who);
	else if (json_get_flag(act, "wallet"))
		snprintf(words, sizeof(words),
			 "the linked wallet replaces the key of %s", who);
	else if (strcmp(kind, "replace") == 0)
		snprintf(words, sizeof(words), "replace the key of %s%s", who,
			 json_get_flag(act, "contested") ? " (contested)" : "");
	else if (json_get_flag(act, "departure") && cause)
		snprintf(words, sizeof(words), "record the %s of %s", cause,
			 who);
	else if (strcmp(kind, "exclude") == 0)
		snprintf(words, sizeof(words), "exclude %s", who);
	else if (strcmp(kind, "link") == 0)
		snprintf(words, sizeof(words), "%s",
			 show_some(count, "new link"));
	else if (strcmp(kind, "leave") == 0)
		snprintf(words, sizeof(words), "%s leaves", who);
	else
		snprintf(words, sizeof(words), "%s%s",
			 strcmp(kind, "withdraw") == 0 ? "withdraw " : "",
			 show_some(count, "invitation"));
	return words;
}

static void add_support(char words[WORDS_BYTES], const json_t *act,
			const char *body)
{
	const json_t *support = json_object_get(act, body);
	size_t used = strlen(words);

	if (json_get_number(support, "needed") > 0)
		snprintf(words + used, WORDS_BYTES - used,
			 ", %" PRIu64 " of %" PRIu64 " %s",
			 json_get_number(support, "approved"),
			 json_get_number(support, "needed"), body);
}

const char *register_state_words(struct cli *cli, const json_t *act)
{
	static char words[WORDS_BYTES];
	const char *state = json_get_text(act, "state");
	const char *failure = json_get_text(act, "failure");
	const uint32_t appeal = cli_named(json_get_text(act, "appeal_state"),
					  proposal_state_name);
	const bool is_delayed = strcmp(state, "delayed") == 0;
	const bool is_done = strcmp(state, "done") == 0;
	const bool is_undecided =
		appeal == STATE_SUBMITTED || appeal == STATE_VOTING;

	(void)cli;
	snprintf(words, sizeof(words), "%s%s%s", state, failure[0] ? ": " : "",
		 failure);
	if (strcmp(state, "open") == 0) {
		add_support(words, act, "registrars");
		add_support(words, act, "guardians");
	} else if ((is_delayed || is_done) && appeal == STATE_QUEUED) {
		snprintf(words, sizeof(words),
			 "%s; appeal #%" PRIu64
			 " has passed and awaits execution",
			 is_done ? "done" : "suspended",
			 json_get_number(act, "appeal"));
	} else if (is_done && is_undecided) {
		snprintf(words, sizeof(words),
			 "done; appeal #%" PRIu64 " is not decided yet",
			 json_get_number(act, "appeal"));
	} else if (is_delayed && is_undecided) {
		snprintf(words, sizeof(words),
			 "suspended until the vote on appeal #%" PRIu64 " ends",
			 json_get_number(act, "appeal"));
	} else if (json_get_number(act, "general_appeal")) {
		snprintf(words, sizeof(words),
			 "%s; under general appeal #%" PRIu64,
			 is_done ? "done" : "suspended",
			 json_get_number(act, "general_appeal"));
	} else if (is_delayed) {
		snprintf(words, sizeof(words), "takes effect %s",
			 show_time(json_get_number(act, "due_ms")));
	}
	return words;
}

void register_tell_act(struct cli *cli, FILE *out, const json_t *act)
{
	names_learn(act);
	fprintf(out, "act #%" PRIu64 "  %s: %s\n", json_get_number(act, "act"),
		register_act_words(cli, act), register_state_words(cli, act));
}

/* --- Sending --- */

/* Find the act just proposed, by author and nonce, among the newest acts. After
 * an own replacement, the signing key is the act's old key. A wallet's act is
 * signed by its new key. */
static json_t *find_proposed(struct cli *cli, const char *name, uint64_t nonce,
			     struct admin_error *error)
{
	struct public_key author, key;
	json_t *page, *row, *found = NULL;
	size_t i;

	if (cli_find_key(&author, cli->keys, name, NULL) ||
	    cli_ask(cli, "register.acts", NULL, &page, error))
		return NULL;
	json_array_foreach (json_object_get(page, "acts"), i, row) {
		const char *signer =
			json_get_flag(row, "own") ? "old_key" : "author";

		if (json_get_flag(row, "wallet"))
			signer = "new_key";
		if (!found && json_get_number(row, "nonce") == nonce &&
		    json_get_key(json_object_get(row, signer), &key) &&
		    public_key_equal(&author, &key))
			found = json_incref(row);
	}
	json_decref(page);
	return found;
}

static json_t *find_numbered(struct cli *cli, uint32_t number)
{
	struct admin_error error;
	json_t *act;

	if (cli_ask(cli, "register.act", cli_params_number("act", number), &act,
		    &error))
		return NULL;
	json_object_del(act, "invitations");
	return act;
}

void register_add_act(struct cli *cli, const struct payload *payload,
		      json_t *sent)
{
	struct admin_error error = {.code = ERR_OK};
	json_t *act;

	if (!json_is_string(json_object_get(sent, "height")))
		return;
	json_object_del(sent, "proposal");
	if (payload->kind == PAYLOAD_REGISTER_APPROVE)
		act = find_numbered(cli, payload->register_approve.act);
	else if (payload->kind == PAYLOAD_REGISTER_OBJECT)
		act = find_numbered(cli, payload->register_object.act);
	else
		act = find_proposed(
			cli, cli->signer ? cli->signer : cli_option(cli, "as"),
			json_get_number(sent, "nonce"), &error);
	if (!act) {
		cli_note(cli, error.code == ERR_NO_ACCESS
				      ? "this key can no longer read the site"
				      : "cannot fetch the act from the node; "
					"find it with members acts");
		return;
	}
	json_object_set(sent, "act", json_object_get(act, "act"));
	json_put(sent, "register_act", act);
}

int register_transact(struct cli *cli, const struct payload *payload,
		      json_t **sent)
{
	int failed = cli_transact(cli, payload, sent);

	if (!failed)
		register_add_act(cli, payload, *sent);
	return failed;
}

static void show_sent(struct cli *cli, const json_t *sent)
{
	const json_t *act = json_object_get(sent, "register_act");

	if (act)
		register_tell_act(cli, stdout, act);
	explain_replacement(cli, stdout, "", act);
	if (strcmp(json_get_text(act, "kind"), "leave") == 0)
		puts("leaving applies to votes that open later, not to votes "
		     "that are already open");
	cli_show_sent(cli, sent);
}

int register_transact_show(struct cli *cli, const struct payload *payload)
{
	json_t *sent;
	int failed = register_transact(cli, payload, &sent);

	return failed || !sent ? failed : cli_emit(cli, sent, show_sent);
}
