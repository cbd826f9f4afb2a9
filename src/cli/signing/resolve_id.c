#include "cli/signing/resolve_id.h"

#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/render.h"
#include "cli/signing/member_link.h"
#include "cli/signing/sign.h"
#include "cli/signing/submission.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DIGITS	 "0123456789abcdefABCDEF"
#define FEW	 4u    /* matches to collect; at most FEW - 1 are listed */
#define OLDER_MS 5000u /* for blocks that the node has to fetch */
/* A longer word that begins with 0x is taken for a mistyped address. */
#define ADDRESS_LIKE 36U

static const struct {
	const char *what;   /* expected form, for errors */
	const char *thing;  /* noun for "no … matches" */
	const char *method; /* RPC method that finds matches */
	const char *list;   /* array field of its result */
	const char *name;   /* id field of a row */
	enum err unknown;
} KINDS[] = {
	[ID_TX] = {"a transaction id", "finalised transaction", "tx.find",
		   "txs", "tx", ERR_NOT_FOUND},
	[ID_ACCOUNT] = {"an account's public key", "account", "voter.find",
			"voters", "account", ERR_UNKNOWN_ACCOUNT},
	[ID_PEER] = {"a peer's public key", "peer", "peer.list", "peers",
		     "node_id", ERR_PEER_UNKNOWN},
	[ID_BLOCK] = {"a height or a block hash", "recent block", "block.get",
		      NULL, "hash", ERR_NOT_FOUND},
};

/* --- Parsing --- */

/* Return the text after a leading ellipsis, or NULL if there is no ellipsis. */
static const char *behind_gap(const char *at)
{
	static const char ELLIPSIS[] = "…";
	size_t dots = strspn(at, ".");

	if (strncmp(at, ELLIPSIS, strlen(ELLIPSIS)) == 0)
		return at + strlen(ELLIPSIS);
	return dots > 1 ? at + dots : NULL;
}

enum err id_part_read(struct id_part *out, enum id_kind kind, const char *word,
		      struct err_text *text)
{
	size_t size = strspn(word, DIGITS);
	const char *end = word[size] ? behind_gap(word + size) : "";

	if (!end || strspn(end, DIGITS) != strlen(end) ||
	    size + strlen(end) >= HASH_HEX_BYTES)
		return err_set(
			text, ERR_USAGE,
			"\"%.70s\" is not %s: expected 64 hex digits, a prefix "
			"of them, or a short form such as 447e31…0180",
			word, KINDS[kind].what);
	if (size < ID_DIGITS_MIN)
		return err_set(text, ERR_USAGE,
			       "\"%.70s\" is too short: give at least the "
			       "first %u digits",
			       word, ID_DIGITS_MIN);
	snprintf(out->begins, sizeof(out->begins), "%.*s", (int)size, word);
	snprintf(out->ends, sizeof(out->ends), "%s", end);
	return ERR_OK;
}

bool id_is_shortened(const char *word)
{
	size_t size = strspn(word, DIGITS);

	return size > 0 && word[size] && behind_gap(word + size);
}

static bool is_whole(const struct id_part *part)
{
	return strlen(part->begins) == HASH_HEX_BYTES - 1;
}

/* --- Choosing a match --- */

static const char *id_at(const json_t *found, size_t i, enum id_kind kind)
{
	return json_get_text(json_array_get(found, i), KINDS[kind].name);
}

/* Number of digits that distinguish the matches, plus one. */
static int telling_digits(const json_t *found, enum id_kind kind)
{
	const char *first = id_at(found, 0, kind);
	size_t most = 0;

	for (size_t i = 1; i < json_array_size(found); i++) {
		const char *other = id_at(found, i, kind);
		size_t same = 0;

		while (first[same] && first[same] == other[same])
			same++;
		most = same > most ? same : most;
	}
	return (int)most + 2;
}

enum err id_choose(const json_t **row, enum id_kind kind, const char *word,
		   const json_t *found, struct err_text *text)
{
	size_t count = json_array_size(found), used = 0;
	char list[ERR_TEXT_BYTES] = "";

	*row = json_array_get(found, 0);
	if (count == 1)
		return ERR_OK;
	if (count == 0)
		return err_set(text, KINDS[kind].unknown, "no %s matches %.70s",
			       KINDS[kind].thing, word);
	for (size_t i = 0; i < count && i + 1 < FEW; i++) {
		int n = snprintf(list + used, sizeof(list) - used, "%s%.*s…",
				 i ? ", " : "", telling_digits(found, kind),
				 id_at(found, i, kind));

		used += n > 0 && (size_t)n < sizeof(list) - used ? (size_t)n
								 : 0;
	}
	return err_set(
		text, ERR_USAGE,
		"\"%.70s\" is ambiguous: it matches %s%s; give more digits",
		word, list, count < FEW ? "" : " and more");
}

/* --- Querying the node --- */

static void add_fitting(json_t *found, enum id_kind kind,
			const struct id_part *part, json_t *row)
{
	if (hex_fits(json_get_text(row, KINDS[kind].name), part->begins,
		     part->ends))
		json_array_append(found, row);
}

static enum err collect(struct cli *cli, enum id_kind kind,
			const struct id_part *part, json_t *found,
			uint64_t *searched_from, struct err_text *doubt,
			struct admin_error *error)
{
	json_t *params = json_object(), *page, *row, *cursor;
	bool more = true;
	enum err e = ERR_OK;
	size_t i;

	if (kind != ID_PEER) {
		json_put(params, "begins", json_cstring(part->begins));
		if (part->ends[0])
			json_put(params, "ends", json_cstring(part->ends));
	}
	while (more) {
		e = cli_ask(cli, KINDS[kind].method, json_copy(params), &page,
			    error);
		if (e)
			break;
		json_array_foreach (json_object_get(page, KINDS[kind].list), i,
				    row)
			add_fitting(found, kind, part, row);
		*searched_from = json_get_number(page, "searched_from");
		cursor = json_object_get(page, "cursor");
		more = json_is_string(cursor) && json_array_size(found) < FEW;
		if (more)
			json_object_set(params, "cursor", cursor);
		else if (json_object_get(page, "told_by"))
			err_set(doubt, ERR_NOT_FOUND,
				"older heights were searched by peer %s, whose "
				"response is not verified",
				show_node(page, "told_by"));
		json_decref(page);
	}
	json_decref(params);
	return e;
}

/* Height of the oldest block that the node stores, or 0 if unknown. */
static uint64_t first_height(struct cli *cli)
{
	struct admin_error error;
	uint64_t first;
	json_t *status;

	if (cli_ask(cli, "node.status", NULL, &status, &error))
		return 0;
	first = json_get_number(status, "first_height");
	json_decref(status);
	return first;
}

/* There is no index by block hash, so scan the newest blocks. Blocks that the
 * node must fetch from peers are slow, so those are scanned only until the
 * first match, and for at most OLDER_MS. */
static enum err collect_blocks(struct cli *cli, const struct id_part *part,
			       json_t *found, uint64_t *searched_from,
			       struct admin_error *error)
{
	const uint64_t first = first_height(cli);
	const uint64_t until_ms = clock_mono_ms() + OLDER_MS;
	uint64_t height = 0; /* the latest */
	enum err e = ERR_OK;

	for (uint32_t i = 0; i < ID_BLOCKS; i++) {
		json_t *block;

		e = cli_ask(cli, "block.get",
			    cli_params_number("height", height), &block, error);
		if (e)
			break;
		add_fitting(found, ID_BLOCK, part, block);
		height = json_get_number(block, "height");
		json_decref(block);
		if (--height == 0 || json_array_size(found) == FEW ||
		    (is_whole(part) && json_array_size(found) == 1))
			break;
		if (height < first && (json_array_size(found) > 0 ||
				       clock_mono_ms() >= until_ms)) {
			e = ERR_PRUNED;
			break;
		}
	}
	if (e == ERR_PRUNED)
		*searched_from = height ? height + 1 : first;
	/* The network has no blocks yet, or the node does not have older
	 * blocks. */
	return e == ERR_NOT_FOUND || e == ERR_PRUNED ? ERR_OK : e;
}

/* Add a note that the id may belong to a height below those searched. */
static void add_searched(struct err_text *text, enum id_kind kind,
			 uint64_t from)
{
	size_t used = strlen(text->text);

	snprintf(text->text + used, sizeof(text->text) - used,
		 "%sonly heights from %" PRIu64
		 " were searched; an older one needs %s",
		 used ? ": " : "", from,
		 kind == ID_BLOCK ? "its height"
				  : "a peer that stores it, or more digits");
}

static void add_doubt(struct err_text *text, const struct err_text *doubt)
{
	const struct err_text said = *text;

	err_set(text, ERR_NOT_FOUND, "%s: %s", said.text, doubt->text);
}

/* Like id_find(), but does not print errors. */
static enum err find(struct cli *cli, enum id_kind kind, const char *word,
		     json_t **row, struct admin_error *error)
{
	struct err_text text = {""}, doubt = {""};
	struct id_part part;
	const json_t *chosen;
	uint64_t from = 0;
	json_t *found;
	enum err e = id_part_read(&part, kind, word, &text);

	if (e)
		return cli_error_set(error, e, text.text);
	if (is_whole(&part) && kind != ID_BLOCK) {
		*row = cli_params_text(KINDS[kind].name, word);
		return ERR_OK;
	}
	found = json_array();
	e = kind == ID_BLOCK
		    ? collect_blocks(cli, &part, found, &from, error)
		    : collect(cli, kind, &part, found, &from, &doubt, error);
	if (!e) {
		e = id_choose(&chosen, kind, word, found, &text);
		if (from > 1 && e != ERR_USAGE)
			add_searched(&text, kind, from);
		if (doubt.text[0] && e == ERR_NOT_FOUND)
			add_doubt(&text, &doubt);
		if (from > 1 && !e && kind == ID_TX)
			cli_note(cli, "%s", text.text);
		if (e)
			cli_error_set(error, e, text.text);
		else
			*row = json_incref((json_t *)(uintptr_t)chosen);
		if (from > 1 && e == ERR_NOT_FOUND) {
			error->searched_from = from;
			snprintf(error->hint, sizeof(error->hint), "%s",
				 error_info(ERR_PRUNED)->hint);
		}
		if (e && kind == ID_TX)
			submission_explain_missing(error);
	}
	json_decref(found);
	return e;
}

int id_find(struct cli *cli, enum id_kind kind, const char *word, json_t **row)
{
	struct admin_error error;

	return find(cli, kind, word, row, &error) ? cli_fail(cli, &error)
						  : CLI_EXIT_OK;
}

json_t *id_params(struct cli *cli, enum id_kind kind, const char *word,
		  int *failed)
{
	const char *name = KINDS[kind].name;
	json_t *row = NULL, *params = NULL;

	*failed = id_find(cli, kind, word, &row);
	if (!*failed) {
		params = cli_params_text(name, json_get_text(row, name));
		json_decref(row);
	}
	return params;
}

/* --- Accounts by name --- */

static const char *behind(const char *word, const char *prefix)
{
	return strncmp(word, prefix, strlen(prefix)) == 0
		       ? word + strlen(prefix)
		       : NULL;
}

/* Get the current key of the member selected by `params`. Takes ownership of
 * `params`. */
static enum err ask_member(struct cli *cli, struct public_key *out,
			   json_t *params, struct err_text *text)
{
	struct admin_error error;
	json_t *member;
	enum err e = cli_ask(cli, "member.get", params, &member, &error);

	if (e) {
		/* Strip the generic sentence, which is added again when the
		 * error is printed. */
		const char *cause =
			behind(error.message, error_info(e)->sentence);

		return err_set(text, e, "%s",
			       cause ? cause + strspn(cause, ": ")
				     : error.message);
	}
	if (!json_get_key(json_object_get(member, "account"), out))
		e = err_set(text, ERR_RPC_PARSE,
			    "the node's response has no key for the member");
	json_decref(member);
	return e;
}

json_t *id_params_account(const struct public_key *key)
{
	json_t *params = json_object();

	json_put(params, "account", json_key(key));
	return params;
}

/* Fail if the local key and the member are different accounts. A key file from
 * before a key recovery still refers to the same member. */
static enum err check_clash(struct cli *cli, const struct public_key *local,
			    const struct public_key *member, const char *word,
			    struct err_text *text)
{
	struct public_key today;

	if (public_key_equal(local, member) ||
	    (!ask_member(cli, &today, id_params_account(local), NULL) &&
	     public_key_equal(&today, member)))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "\"%s\" is the name of both a local key and a different "
		       "member; write key:%s or member:%s",
		       word, word, word);
}

/* The node is unreachable or still syncing. */
static bool is_without_register(enum err e)
{
	return e == ERR_UNREACHABLE || e == ERR_NOT_READY;
}

static enum err resolve_name(struct cli *cli, struct public_key *out,
			     const char *word, struct err_text *text)
{
	struct err_text said = {""}, heard = {""};
	struct public_key local;
	enum err of_key = cli_find_key(&local, cli->keys, word, &said), e;

	if (of_key && of_key != ERR_KEY_UNKNOWN && of_key != ERR_KEY_NAME)
		return err_set(text, of_key, "%s", said.text);
	e = ask_member(cli, out, cli_params_text("name", word), &heard);
	if (!e)
		return of_key ? ERR_OK
			      : check_clash(cli, &local, out, word, text);
	if (of_key == ERR_KEY_NAME ||
	    (e != ERR_UNKNOWN_ACCOUNT && !is_without_register(e)))
		return err_set(text, e, "%s", heard.text);
	if (of_key)
		return err_set(text, of_key, "%s; %s", said.text,
			       e == ERR_UNKNOWN_ACCOUNT
				       ? "no member has that name either"
				       : "member names cannot be looked up at "
					 "the moment");
	*out = local;
	return ERR_OK;
}

static bool is_link(const char *word)
{
	return strstr(word, "/join/") || strstr(word, "://");
}

/* The secret in a link must not go to the node as a name. */
static enum err resolve_link(struct public_key *out, const char *link,
			     struct err_text *text)
{
	struct invitation invitation;
	char url[MEMBER_URL_BYTES];
	enum err e = invitation_read(&invitation, url, link, text);

	if (!e)
		*out = invitation_key(&invitation);
	return e;
}

static bool resembles_address(const char *word)
{
	return strncasecmp(word, "0x", 2) == 0 && strlen(word) > ADDRESS_LIKE;
}

enum err id_resolve(struct cli *cli, struct public_key *out, const char *word,
		    struct err_text *text)
{
	const char *key = behind(word, "key:"), *name = behind(word, "member:");
	struct evm_address address;

	if (hex_decode(out->b, PUBLIC_KEY_BYTES, word, strlen(word)))
		return ERR_OK;
	/* Without a token, no account has such a key. */
	if (evm_address_parse(&address, word) && cli_power_token(cli)) {
		holder_account_key(out, &address);
		return ERR_OK;
	}
	if (resembles_address(word) && cli_power_token(cli))
		return err_set(text, ERR_USAGE,
			       "\"%.50s\" is not an EVM address: expected 0x "
			       "and 40 hex digits, either with a valid "
			       "checksum or all in one case",
			       word);
	if (key)
		return cli_find_key(out, cli->keys, key, text);
	if (name)
		return ask_member(cli, out, cli_params_text("name", name),
				  text);
	if (is_link(word))
		return resolve_link(out, word, text);
	return resolve_name(cli, out, word, text);
}

/* A seat belongs to the holder's account, which outlasts its voting key. The
 * ledger refuses a voting key that this lookup has missed. */
static void follow_grant(struct cli *cli, struct public_key *key)
{
	struct evm_address address;
	struct admin_error error;
	json_t *holder = NULL;

	if (holder_account_address(NULL, key) || !cli_power_token(cli))
		return;

	json_t *params = json_object();

	json_put(params, "key", json_key(key));
	if (!cli_ask(cli, "power.holder", params, &holder, &error) &&
	    evm_address_parse(&address, json_get_text(holder, "address")))
		holder_account_key(key, &address);
	json_decref(holder);
}

enum err id_resolve_candidate(struct cli *cli, struct public_key *out,
			      const char *word, struct err_text *text)
{
	const enum err e = id_resolve(cli, out, word, text);

	if (!e)
		follow_grant(cli, out);
	return e;
}

int id_whole_account(struct cli *cli, const char *word, struct public_key *out)
{
	struct err_text text = {""};
	enum err e = id_resolve(cli, out, word, &text);

	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

int id_recipient(struct cli *cli, const char *word, struct public_key *out)
{
	/* A link may contain a secret, so it is never displayed. */
	if (!is_link(word) &&
	    !hex_decode(out->b, PUBLIC_KEY_BYTES, word, strlen(word)))
		cli->recipient = word;

	const int failed = id_whole_account(cli, word, out);

	if (!failed)
		follow_grant(cli, out);
	return failed;
}

int id_account(struct cli *cli, const char *word, struct public_key *out)
{
	struct err_text text = {""};
	struct admin_error error;
	struct id_part part;
	json_t *row = NULL;
	enum err e = id_resolve(cli, out, word, &text);

	if (!e)
		return CLI_EXIT_OK;
	if (id_part_read(&part, ID_ACCOUNT, word, NULL) ||
	    (e != ERR_KEY_UNKNOWN && !id_is_shortened(word)))
		return cli_fail_code(cli, e, text.text);
	if (!find(cli, ID_ACCOUNT, word, &row, &error)) {
		json_get_key(json_object_get(row, "account"), out);
		json_decref(row);
		return CLI_EXIT_OK;
	}
	/* A word such as "dada" is valid hex, but may be the name of a missing
	 * key. */
	if (!id_is_shortened(word) && error.code != ERR_USAGE)
		return cli_fail_code(cli, e, text.text);
	return cli_fail(cli, &error);
}

int id_put_account(struct cli *cli, json_t *params, const char *option,
		   const char *name)
{
	const char *value = cli_option(cli, option);
	struct public_key key;
	int failed = value ? id_account(cli, value, &key) : CLI_EXIT_OK;

	if (value && !failed)
		json_put(params, name, json_key(&key));
	return failed;
}
