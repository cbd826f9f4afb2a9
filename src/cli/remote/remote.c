#include "cli/remote/internal.h"

#include "admin/proven/compare.h"
#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/render.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define STALE_MS 60000u

/* --- For the other files --- */

bool remote_pause(const struct remote *r, uint64_t ms)
{
	if (clock_mono_ms() + ms > r->until_ms)
		return false;
	clock_sleep_ms(ms);
	return true;
}

enum err remote_refute(struct remote *r, const char *format, ...)
{
	char text[2 * ERR_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	admin_error_set(&r->error, ERR_CHECK_FAILED, text);
	snprintf(r->error.hint, sizeof(r->error.hint),
		 "do not trust this node; use another node and notify this "
		 "node's operator");
	r->caught = true;
	return ERR_CHECK_FAILED;
}

enum err remote_lacks(struct remote *r, const char *what)
{
	const bool may_pass =
		r->error.retry_after_ms > 0 || r->error.code == ERR_TIMEOUT;

	if (r->caught || r->error.code == ERR_UNREACHABLE)
		return r->error.code;
	remote_refute(r, "the node did not provide %s (%s)", what,
		      r->error.message);
	snprintf(r->error.hint, sizeof(r->error.hint),
		 "the node may be lagging, or the network may be halted; try "
		 "another node, or %s",
		 may_pass ? "wait longer with --timeout"
			  : "notify its operator");
	return ERR_CHECK_FAILED;
}

/* Report the oldest checkpoint, so that a recent proof cannot hide a stale one.
 * The exception is `wait`, which displays only its last response. */
void remote_proven(struct remote *r, const struct checkpoint *c)
{
	if (r->has_state && r->state_height <= c->height &&
	    r->cli->command != CLI_WAIT)
		return;
	r->has_state = true;
	r->state_height = c->height;
	r->state_ms = c->height ? c->time_ms : r->trust.head->time_ms;
}

void remote_unproven(struct remote *r, const char *method, const char *part)
{
	if (!part || !json_object_get(r->unproven, method))
		json_put(r->unproven, method,
			 part ? json_object() : json_true());
	if (json_is_object(json_object_get(r->unproven, method)))
		json_put(json_object_get(r->unproven, method), part,
			 json_true());
}

void remote_forget_lookups(struct remote *r)
{
	json_object_del(r->unproven, "network.get");
	json_object_del(r->unproven, "voter.get");
	json_object_del(r->unproven, "member.get");
	json_object_del(r->unproven, "proposal.get");
	json_object_del(r->unproven, "power.holder");
	json_object_del(r->unproven, "tally.get");
}

/* Record the keys of `members` as unproven fields. Takes ownership of
 * `members`. */
static void note_members(struct remote *r, const char *method, json_t *members)
{
	const char *name;
	json_t *unused;

	json_object_del(members, "cursor");
	json_object_foreach (members, name, unused)
		remote_unproven(r, method, name);
	json_decref(members);
}

void remote_settle(struct remote *r, const char *method, json_t **answer,
		   json_t *expected)
{
	json_t *unproven = json_object(), *said = *answer;

	*answer = answer_settle(said, expected, unproven);
	note_members(r, method, unproven);
	json_decref(expected);
	json_decref(said);
}

enum err remote_expect(struct remote *r, const char *method, json_t **answer,
		       json_t *expected)
{
	struct err_text text = {""};

	if (answer_differs(*answer, expected, &text)) {
		json_decref(expected);
		return remote_refute(r, "%s: %s", method, text.text);
	}
	remote_settle(r, method, answer, expected);
	return ERR_OK;
}

/* --- Requests --- */

static enum err needs_socket(struct admin_error *error, const char *what)
{
	admin_error_set(error, ERR_RPC_FORBIDDEN, NULL);
	snprintf(error->message, sizeof(error->message),
		 "%s needs the node's admin socket", what);
	snprintf(error->hint, sizeof(error->hint),
		 "run it on the node's machine, without --node and "
		 "BCAI_GOV_NODE");
	return ERR_RPC_FORBIDDEN;
}

/* Verify the genesis hash, because some commands sign for the network named in
 * the status. */
static enum err check_status(struct remote *r, const json_t *params,
			     json_t **answer)
{
	struct hash said;

	(void)params;
	remote_unproven(r, "node.status", NULL);
	if (json_get_hash(json_object_get(*answer, "genesis_hash"), &said) &&
	    hash_equal(&said, &r->trust.hash))
		return ERR_OK;
	return remote_refute(
		r, "node.status: genesis_hash belongs to a different network");
}

/* Always set `from_height`, so that a stream that breaks before its first event
 * can be resumed. */
static enum err subscribe(struct remote *r, json_t *params, json_t **result)
{
	enum err e = ERR_OK;

	if (!json_object_get(params, "from_height")) {
		json_t *status;

		e = remote_call(r, "node.status", NULL, &status);
		json_put(params, "from_height",
			 json_u64(json_get_number(status, "height") + 1));
		json_decref(status);
	}
	admin_client_close(&r->cli->client);
	if (e)
		return e;
	do
		e = transport_subscribe(r->transport, &r->cli->client, params,
					r->cli->timeout_ms + REMOTE_GRACE_MS,
					&r->error);
	while (remote_retries(r, e));
	if (e)
		return e;
	cli_note(r->cli,
		 "not proven: events are shown as the node reports them");
	*result = json_incref(params);
	return ERR_OK;
}

static enum err ask(struct remote *r, enum rpc_method_id id, json_t *params,
		    json_t **result)
{
	static remote_check *const CHECKS[RPC_METHOD_COUNT] = {
		[RPC_NODE_STATUS] = check_status,
		[RPC_CHAIN_STATUS] = state_chains,
		[RPC_TX_SUBMIT] = history_submitted,
		[RPC_TX_GET] = history_tx,
		[RPC_RECEIPT_GET] = history_receipt,
		[RPC_CHECKPOINT_GET] = history_checkpoint,
		[RPC_VALIDATOR_HISTORY] = history_epochs,
	};
	const char *method = rpc_method(id)->name;
	enum err e;

	if (proven_method(id))
		return state_ask(r, id, params, result);
	if (id == RPC_TX_SUBMIT)
		remote_forget_lookups(r);
	e = id == RPC_TX_SUBMIT ? remote_submit(r, params, result)
				: remote_call(r, method, params, result);
	/* A passed check is not reported, so there is nothing to prove. */
	if (!e && id == RPC_TX_CHECK)
		return e;
	/* The caller proves an attestation with power.holder. */
	if (!e && id == RPC_POWER_REQUEST &&
	    strcmp(json_get_text(*result, "state"), "no_power") != 0 &&
	    strcmp(json_get_text(*result, "state"), "refused") != 0)
		return e;
	if (!e && CHECKS[id])
		return CHECKS[id](r, params, result);
	if (e == ERR_RPC_FORBIDDEN)
		return needs_socket(&r->error, method);
	if (e != ERR_UNREACHABLE)
		remote_unproven(r, method,
				e && CHECKS[id] ? "the error it returned"
						: NULL);
	return e;
}

/* Record missing responses and fields as unproven, because commands may
 * continue without them. */
static void note_silence(struct remote *r, enum rpc_method_id id, enum err e,
			 const json_t *result)
{
	const char *method = rpc_method(id)->name;
	json_t *lacking = json_object();

	if (!e)
		answer_lacks(result, rpc_method(id)->result, lacking);
	else if (e == ERR_UNREACHABLE)
		remote_unproven(r, method, "no response");
	note_members(r, method, lacking);
}

/* A key without access can still send some transactions (SPEC http 11). Only an
 * appeal gives it access to the data that verifies the outcome. */
static enum err submit_without_access(struct remote *r, const json_t *params,
				      json_t **result)
{
	const enum err e = remote_submit(r, params, result);

	if (e)
		return e;
	if (!trust_begin(r))
		return history_submitted(r, params, result);
	remote_refute(r, "the node reports that it has taken the transaction, "
			 "but this key cannot read the site to verify that");
	snprintf(r->error.hint, sizeof(r->error.hint),
		 "a member can check the transaction");
	return ERR_CHECK_FAILED;
}

enum err remote_ask(struct remote *r, const char *method, json_t *params,
		    json_t **result, struct admin_error *error)
{
	const enum rpc_method_id id = rpc_method_find(method, strlen(method));
	enum err e;

	*result = NULL;
	if (!params)
		params = json_object();
	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	e = r->caught ? ERR_CHECK_FAILED : trust_begin(r);
	if (e == ERR_NO_ACCESS && id == RPC_TX_SUBMIT) {
		e = submit_without_access(r, params, result);
	} else if (!e && id == RPC_EVENTS_SUBSCRIBE) {
		e = subscribe(r, params, result);
	} else if (!e) {
		e = ask(r, id, params, result);
		note_silence(r, id, e, *result);
	}
	json_decref(params);
	if (e) {
		json_decref(*result);
		*result = NULL;
		*error = r->error;
	}
	return e;
}

enum err remote_ask_unproven(struct remote *r, const char *method,
			     json_t *params, json_t **result,
			     struct admin_error *error)
{
	enum err e;

	if (!params)
		params = json_object();
	if (proven_method(rpc_method_find(method, strlen(method))))
		json_put(params, "proof", json_false());
	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	e = remote_call(r, method, params, result);
	json_decref(params);
	remote_unproven(r, method, NULL);
	if (e)
		*error = r->error;
	return e;
}

enum err remote_ask_raw(struct remote *r, const char *method,
			const json_t *params, json_t **result,
			struct admin_error *error)
{
	enum err e;

	*result = NULL;
	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	e = r->caught ? ERR_CHECK_FAILED : trust_begin(r);
	if (!e)
		e = remote_call(r, method, params, result);
	if (e)
		*error = r->error;
	return e;
}

const struct genesis *remote_genesis_head(const struct remote *r)
{
	return r->trust.head;
}

json_t *remote_peek(struct remote *r, const char *method, json_t *params)
{
	json_t *result = NULL;

	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	if (!r->caught && remote_call(r, method, params, &result))
		result = NULL;
	json_decref(params);
	return result;
}

/* --- Read passes --- */

void remote_offer_key(const struct cli *cli, const char *name,
		      const struct secret_key *key)
{
	if (cli->remote)
		reader_add(cli->remote->keys, name, key);
}

struct secret_key *remote_opened_key(const struct cli *cli, const char *name)
{
	return cli->remote ? reader_copy(cli->remote->keys, name) : NULL;
}

bool remote_is_shut_out(struct remote *r)
{
	enum err e;

	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	e = trust_begin(r);
	return e == ERR_PASS_REQUIRED || e == ERR_NO_ACCESS;
}

enum err remote_make_pass(struct remote *r, struct remote_pass *pass,
			  struct admin_error *error)
{
	const struct transport_site *site;
	struct err_text text = {""};
	enum err e;

	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	if (trust_begin(r)) {
		*error = r->error;
		return error->code;
	}
	site = transport_private_site(r->transport);
	if (!site || !site->key)
		return cli_error_set(error, ERR_USAGE,
				     "this site is public, and needs no pass");
	pass->url = transport_url(r->transport);
	pass->key = *secret_key_public(site->key);
	pass->expires_ms =
		clock_wall_ms() + (uint64_t)site->ahead_ms + pass->lifetime_ms;
	e = read_pass_make(pass->chars, site->key, &site->site, pass->scope,
			   pass->expires_ms, &text);
	return e ? cli_error_set(error, e, text.text) : ERR_OK;
}

/* --- What was proven --- */

uint64_t remote_now_ms(const struct remote *r, uint64_t claimed_ms)
{
	const uint64_t now_ms = clock_wall_ms();

	if (!r->has_state || r->state_ms <= now_ms + STALE_MS)
		return now_ms;

	const uint64_t idle_ms = clock_span_ms(r->state_ms, claimed_ms);

	return r->state_ms + (idle_ms < MS_DAY ? idle_ms : MS_DAY);
}

/* SPEC proofs 4.5. */
static void tell_checkpoint(const struct remote *r)
{
	const uint64_t now = clock_wall_ms();
	const uint64_t age = now > r->state_ms ? now - r->state_ms : 0;

	cli_note(r->cli, "state proven as of %s%s, %s old%s%s",
		 r->state_height ? "height " : "the genesis",
		 r->state_height ? show_count(r->state_height) : "",
		 show_duration(age),
		 age > STALE_MS
			 ? "; it is not proven that nothing has changed since"
			 : "",
		 r->replaced ? "; the proven values are shown, and differ from "
			       "the node's live response"
			     : "");
}

static void tell_unproven(const struct remote *r)
{
	const char *method, *name, *before = "bcai-gov: not proven: ";
	json_t *parts, *unused;

	json_object_foreach (r->unproven, method, parts) {
		const char *joint = " (";

		fprintf(stderr, "%s%s", before, method);
		json_object_foreach (parts, name, unused) {
			fprintf(stderr, "%s%.*s", joint,
				(int)strcspn(name, "\n"), name);
			joint = ", ";
		}
		if (json_object_size(parts) > 0)
			fputc(')', stderr);
		before = "; ";
	}
	if (json_object_size(r->unproven) > 0)
		fputc('\n', stderr);
}

/* Whether the notes add nothing to an error: the command has shown no data, the
 * state is recent, and only the lookup of the network has unproven parts. */
static bool are_notes_needless(const struct remote *r, int code)
{
	const size_t lookups =
		json_object_get(r->unproven, "network.get") ? 1 : 0;

	return code != CLI_EXIT_OK && !r->cli->has_shown && r->has_state &&
	       !r->has_receipt && !r->replaced &&
	       clock_wall_ms() <= r->state_ms + STALE_MS &&
	       json_object_size(r->unproven) == lookups;
}

/* Exit with 6 after any failed verification, even if the command continued
 * without that response. */
static int report(const struct remote *r, int code)
{
	fflush(stdout);
	if (r->caught) {
		if (code != CLI_EXIT_CHECK_FAILED && code != CLI_EXIT_REFUSED)
			cli_note(r->cli, "%s", r->error.message);
		return CLI_EXIT_CHECK_FAILED;
	}
	if (are_notes_needless(r, code))
		return code;
	if (r->has_state)
		tell_checkpoint(r);
	if (r->has_receipt)
		cli_note(r->cli, "the transaction is proven by its receipt");
	tell_unproven(r);
	return code;
}

/* --- Start and end --- */

static enum err open_remote(struct cli *cli, const char *address,
			    struct err_text *text)
{
	const char *ca_file = cli_option(cli, "ca-file");
	struct transport *transport;
	enum err e = transport_new(
		&transport, address,
		ca_file ? ca_file : getenv("BCAI_GOV_CA_FILE"), text);

	if (e)
		return e;
	cli->remote = mem_alloc(sizeof(*cli->remote));
	cli->remote->cli = cli;
	cli->remote->transport = transport;
	cli->remote->keys = reader_new(cli);
	transport_use_keys(transport, reader_key, cli->remote->keys);
	cli->remote->closed = json_object();
	cli->remote->listed = json_object();
	cli->remote->unproven = json_object();
	return ERR_OK;
}

static void close_remote(struct cli *cli)
{
	struct remote *r = cli->remote;

	if (r->trust.head && r->trust.height > known_seen(r, "height"))
		known_keep(r);
	admin_client_close(&cli->client);
	transport_free(&r->transport);
	reader_free(&r->keys);
	trust_fini(&r->trust);
	json_decref(r->closed);
	json_decref(r->listed);
	json_decref(r->unproven);
	free(r);
	cli->remote = NULL;
}

const char *remote_url(const struct remote *r)
{
	return transport_url(r->transport);
}

enum err remote_use(struct cli *cli, const char *url,
		    const struct hash *genesis, struct err_text *text)
{
	cli->link_genesis = *genesis;
	if (cli->remote || !url || cli_option(cli, "socket"))
		return ERR_OK;
	return open_remote(cli, url, text);
}

static int begin(struct cli *cli)
{
	const char *address = cli_option(cli, "node");
	struct err_text text = {""};
	struct admin_error error;

	if (cli_option(cli, "socket"))
		return address ? cli_fail_code(
					 cli, ERR_USAGE,
					 "give --node or --socket, not both")
			       : CLI_EXIT_OK;
	if (!address)
		address = getenv("BCAI_GOV_NODE");
	if (!address || !address[0])
		return CLI_EXIT_OK;
	if (cli_command(cli->command)->is_local) {
		needs_socket(&error, cli_command(cli->command)->words);
		return cli_fail(cli, &error);
	}
	return open_remote(cli, address, &text)
		       ? cli_fail_code(cli, ERR_USAGE, text.text)
		       : CLI_EXIT_OK;
}

int remote_run(struct cli *cli, cli_handler *command)
{
	int code = begin(cli);

	if (code == CLI_EXIT_OK)
		code = command(cli);
	if (cli->remote) {
		code = report(cli->remote, code);
		close_remote(cli);
	}
	return code;
}
