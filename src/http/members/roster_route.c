/* Handler for /people, through which registrars read and change the roster
 * (SPEC http 13). A body is parsed only after its sender is authenticated. */
#include "base/files.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "http/members/roster.h"
#include "http/server.h"

#include <string.h>
#include <unistd.h>

#define SIGNATURE_DOMAIN "bcai-gov/roster/1"

static bool take_argument(const struct request *r, const char *name, void *out,
			  size_t size)
{
	const char *digits = request_argument(r, name);

	return digits && hex_decode(out, size, digits, strlen(digits));
}

/* A valid signature uses up the challenge, even if its change is refused. */
static enum err authorise(const struct request *r, struct err_text *text)
{
	struct http_server *s = r->connection->server;
	const struct buffer *body = r->held;
	struct signature signature;
	struct hash challenge;
	struct hash digest;
	struct hasher h;

	if (!body || !take_argument(r, "challenge", challenge.b, HASH_BYTES) ||
	    !take_argument(r, "signature", signature.b, SIGNATURE_BYTES))
		return err_set(
			text, ERR_RPC_PARAMS,
			"a change needs a body, a challenge and a signature");
	hasher_init(&h, SIGNATURE_DOMAIN);
	hasher_add(&h, s->gate.genesis.b, HASH_BYTES);
	hasher_add(&h, challenge.b, HASH_BYTES);
	hasher_add(&h, body->data, body->size);
	hasher_final(&h, &digest);
	if (!sign_verify(&r->ticket.pass.key, digest.b, HASH_BYTES, &signature))
		return ERR_BAD_SIGNATURE;
	if (!hash_equal(&challenge, &s->roster_challenge))
		return err_set(text, ERR_REPLAY,
			       "the challenge is used up; read the list again");
	random_bytes(s->roster_challenge.b, HASH_BYTES);
	return ERR_OK;
}

static const char *sender_state(const char *dir)
{
	if (!file_is_there(dir, "config.yaml"))
		return "none";
	return roster_has_sender(dir) ? "running" : "stopped";
}

static enum err change(const struct request *r, json_t *roster,
		       struct err_text *text)
{
	const struct buffer *body = r->held;
	char dir[FILE_PATH_BYTES];
	enum err e = authorise(r, text);

	if (e)
		return e;
	json_auto_t *changes = json_loadb(body->data, body->size,
					  JSON_REJECT_DUPLICATES, NULL);

	e = roster_change(roster, changes, network_time_ms(), text);
	if (!e)
		e = file_make_folder(dir, r->connection->server->data_dir,
				     ROSTER_DIRECTORY, text);
	return e ? e : roster_write(roster, dir, ROSTER_FILE, text);
}

static enum err serve_registrar(struct request *r, struct err_text *text)
{
	struct http_server *s = r->connection->server;
	json_auto_t *deliveries = NULL;
	json_auto_t *roster = NULL;
	char dir[FILE_PATH_BYTES];
	enum err e = file_path(dir, s->data_dir, ROSTER_DIRECTORY);

	if (hash_is_zero(&s->roster_challenge))
		random_bytes(s->roster_challenge.b, HASH_BYTES);
	if (!e)
		e = roster_read(&roster, dir, ROSTER_FILE, text);
	if (!e)
		e = roster_read(&deliveries, dir, ROSTER_DELIVERIES_FILE, text);
	if (e)
		return e;
	text->text[0] = '\0';
	e = strcmp(r->verb, "POST") == 0 ? change(r, roster, text) : ERR_OK;
	if (e)
		return e;
	json_auto_t *result = json_pack("{s:o, s:s, s:o}", "challenge",
					json_hash(&s->roster_challenge),
					"sender", sender_state(dir), "people",
					roster_view(roster, deliveries));
	struct buffer *body = buffer_new("", 0);

	buffer_add_json(body, result);
	reply_body(r, MHD_HTTP_OK, TYPE_JSON, body);
	reply_header(r, "Cache-Control", "private, no-store");
	buffer_drop(&body);
	return ERR_OK;
}

static enum err serve_locked(struct request *r, struct err_text *text)
{
	char dir[FILE_PATH_BYTES];
	int lock = -1;
	enum err e = file_path(dir, r->connection->server->data_dir,
			       ROSTER_DIRECTORY);

	if (!e && strcmp(r->verb, "POST") == 0)
		e = roster_lock(&lock, dir, text);
	if (!e)
		e = serve_registrar(r, text);
	if (lock >= 0)
		close(lock);
	return e;
}

static void on_member(void *arg, const struct answer *answer)
{
	json_auto_t *member = answer_result(answer);
	struct err_text text = {""};
	struct request *r = arg;

	if (r->is_dropped)
		return;
	if (answer->code && answer->code != ERR_UNKNOWN_ACCOUNT) {
		reply_answer(r, answer);
		return;
	}
	const enum err e = json_get_flag(member, "registrar") &&
					   !json_get_flag(member, "former_key")
				   ? serve_locked(r, &text)
				   : err_set(&text, ERR_UNAUTHORISED,
					     "only a registrar can use the "
					     "list of people");

	if (e)
		reply_error(r, e, text.text, 0);
}

enum err roster_serve(struct request *r, struct err_text *text)
{
	const enum err e = r->connection->server->data_dir
				   ? gate_identify(r, text)
				   : ERR_NOT_FOUND;

	if (!e)
		request_ask(r, RPC_MEMBER_GET,
			    json_pack("{s:o}", "account",
				      json_key(&r->ticket.pass.key)),
			    on_member);
	return e;
}
