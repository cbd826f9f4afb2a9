/* The `members invite` command: one invitation, or one for each row of a list.
 *
 * The links are written to a file first, and the keys to send are read back
 * from that file. An interrupted run can therefore be resumed by sending only
 * the invitations that the register does not have yet. */
#include "cli/members/register.h"

#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/people.h"
#include "cli/members/corrections.h"
#include "cli/members/explain.h"
#include "cli/core/render.h"
#include "cli/members/invitations.h"
#include "cli/members/site_check.h"
#include "cli/signing/payload.h"
#include "cli/signing/resolve_id.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct inviting {
	struct cli *cli;
	const char *url, *path, *review_path;
	char own_path[FILE_PATH_BYTES];
	uint64_t expires_ms;
	struct hash genesis;
	struct sheet *list; /* NULL: one invitation */
	bool is_resumed;
	struct invitations file;
	struct additions added; /* the new people of the list */
	size_t unsent;		/* count of unsent keys, first in file.keys */
	size_t lapsed; /* sent before, and expired or withdrawn since */
	json_t *acts;  /* proposed by this run, or still pending */
	json_t *links; /* new links after corrections, or NULL */
	struct secret_key *key; /* the registrar's, once it is needed */
};

/* --- Options --- */

static enum err choose_path(struct inviting *v, struct err_text *text)
{
	uint32_t tag;
	char name[32];

	v->path = cli_option(v->cli, "file");
	if (v->path && strcmp(v->path, "-") != 0) {
		v->is_resumed = access(v->path, F_OK) == 0;
		return ERR_OK;
	}
	if (v->path || cli_option(v->cli, "from"))
		return err_set(
			text, ERR_USAGE,
			"--file must name the file to write the links to; it "
			"is required with --from, and cannot be -");
	random_bytes(&tag, sizeof(tag));
	snprintf(name, sizeof(name), "invitation-%08" PRIx32 ".csv", tag);
	v->path = v->own_path;
	return file_path(v->own_path, v->cli->keys, name);
}

static int take_options(struct inviting *v)
{
	const char *from = cli_option(v->cli, "from");
	struct err_text text = {""};
	enum err e = choose_path(v, &text);

	if (!e && !cli_option(v->cli, "as"))
		e = err_set(&text, ERR_USAGE,
			    "--as is required: give a registrar's key");
	if (!e && !v->url[0] && !v->is_resumed)
		e = err_set(&text, ERR_USAGE,
			    "--url is required: give the address at which "
			    "members open the web app");
	v->review_path = cli_option(v->cli, "review-file");
	if (!e && v->review_path && strcmp(v->review_path, "-") == 0)
		e = err_set(&text, ERR_USAGE,
			    "--review-file must name a file, and cannot be -");
	v->expires_ms = cli_value(v->cli, "until", v->expires_ms);
	if (!e && from)
		e = invitations_read_list(v->cli, &v->list, from, &text);
	return e ? cli_fail_code(v->cli, e, text.text) : CLI_EXIT_OK;
}

/* Check this first, to avoid writing a file of links that can never work. */
static int check_registrar(struct cli *cli)
{
	struct public_key key;
	json_t *member = NULL;
	int failed = cli_public_key(cli, cli_option(cli, "as"), &key);

	if (!failed)
		failed = cli_call(cli, "member.get", id_params_account(&key),
				  &member);
	if (!failed && !json_get_flag(member, "registrar"))
		failed = cli_fail_code(cli, ERR_UNAUTHORISED,
				       "only a registrar can invite; members "
				       "show lists the registrars");
	json_decref(member);
	return failed;
}

static int open_key(struct inviting *v)
{
	struct cli *cli = v->cli;
	const int failed =
		v->key ? CLI_EXIT_OK
		       : cli_open_key(cli, cli_option(cli, "as"), &v->key);

	cli->signer_key = v->key;
	return failed;
}

static int compare_list(struct inviting *v)
{
	const int failed = v->url[0] ? open_key(v) : CLI_EXIT_OK;

	if (failed)
		return failed;
	json_auto_t *roster =
		site_read_roster(v->cli, v->url, v->key, &v->genesis);

	return additions_find(v->cli, &v->added, v->list,
			      v->is_resumed ? v->path : NULL, roster,
			      &v->genesis);
}

/* --- Unsent invitations --- */

/* The errors of creating a file, for --dry-run. */
static enum err check_creatable(const char *path, struct err_text *text)
{
	char copy[FILE_PATH_BYTES];
	struct stat st;

	snprintf(copy, sizeof(copy), "%s", path);
	if (lstat(path, &st) == 0)
		return err_set(text, ERR_USAGE,
			       "%s exists; give the new file another name",
			       path);
	return access(dirname(copy), W_OK | X_OK) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "create", path);
}

/* Stand-ins for the keys of the first act, for --dry-run. */
static void invent_keys(struct inviting *v, size_t count)
{
	size_t i = v->unsent;

	v->unsent += count;
	v->file.count += count;
	v->file.keys = mem_resize(v->file.keys,
				  (v->file.count + 1) * sizeof(*v->file.keys));
	for (; i < v->unsent && i < LIMIT_INVITATIONS; i++) {
		struct secret_key *key = secret_key_new();

		v->file.keys[i] = *secret_key_public(key);
		secret_key_free(&key);
	}
}

static int fail(const struct inviting *v, enum err e,
		const struct err_text *text)
{
	return e ? cli_fail_code(v->cli, e, text->text) : CLI_EXIT_OK;
}

static enum err check_update(const struct inviting *v, struct err_text *text)
{
	if (!v->url[0])
		return err_set(text, ERR_USAGE,
			       "--url is required, because the list has new "
			       "people or addresses");
	if (v->review_path && access(v->review_path, F_OK) == 0)
		return check_creatable(v->review_path, text);
	return invitations_check_columns(&v->file, v->list, text);
}

static int store(struct inviting *v, enum correction_step step)
{
	struct err_text text = {""};
	enum err e = invitations_update(v->cli, &v->file, v->list, &v->added,
					step, v->url, &v->genesis, &text);

	if (e)
		return fail(v, e, &text);
	invitations_fini(&v->file);
	e = invitations_read(v->cli, &v->file, v->path, &v->genesis, &text);
	return fail(v, e, &text);
}

static int update_file(struct inviting *v)
{
	struct err_text text = {""};
	int failed = fail(v, check_update(v, &text), &text);

	if (!failed)
		failed = site_check_url(v->cli, &v->genesis);
	if (failed || v->cli->dry_run)
		return failed;
	v->cli->finalized = true; /* The next step depends on the withdrawal. */
	if (!corrections_keep_accounts(v->cli))
		failed = corrections_withdraw(v->cli, &v->added, v->acts);
	return failed ? failed : store(v, CORRECTION_REPLACE);
}

/* This comes last, because no file has these links if a later step fails. */
static int renew_links(struct inviting *v)
{
	const int failed = corrections_renew(v->cli, &v->added, v->url,
					     &v->genesis, v->acts, &v->links);
	size_t at = 0;

	if (failed || !v->links)
		return failed;
	for (size_t i = 0; i < v->added.correction_count; i++) {
		const struct correction *c = &v->added.corrections[i];

		if (c->step == CORRECTION_RENEWED)
			json_put(json_array_get(v->links, at++), "email",
				 json_cstring(sheet_cell(v->list, c->row,
							 PEOPLE_MAIL)));
	}
	return store(v, CORRECTION_RENEWED);
}

static int open_file(struct inviting *v)
{
	struct err_text text = {""};
	enum err e = ERR_OK;

	if (!v->is_resumed && v->cli->dry_run) {
		invent_keys(v, v->list ? v->added.count : 1);
		e = check_creatable(v->path, &text);
		if (!e && v->review_path)
			e = check_creatable(v->review_path, &text);
		return fail(v, e, &text);
	}
	if (!v->is_resumed)
		e = invitations_create(v->cli, v->path, v->list, &v->added,
				       v->url, &v->genesis, &text);
	if (!e)
		e = invitations_read(v->cli, &v->file, v->path, &v->genesis,
				     &text);
	if (!e && v->is_resumed &&
	    v->added.count + v->added.correction_count > 0) {
		const int failed = update_file(v);

		if (failed)
			return failed;
	}
	if (!e && v->review_path && v->cli->dry_run &&
	    access(v->review_path, F_OK) != 0)
		e = check_creatable(v->review_path, &text);
	else if (!e && v->review_path) /* It never replaces a file. */
		e = invitations_create_review(v->cli, v->review_path, &v->file,
					      &text);
	v->unsent = v->file.count;
	return fail(v, e, &text);
}

/* Remove the invitations of `rows` from `unsent`. Returns true if any was
 * removed. */
static bool strike_out(json_t *unsent, const json_t *rows)
{
	const size_t before = json_object_size(unsent);
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row)
		json_object_del(unsent, json_get_text(row, "invitation"));
	return json_object_size(unsent) < before;
}

static int strike_out_pending(struct inviting *v, json_t *unsent)
{
	json_t *pending, *row, *act;
	size_t i;
	int failed = cli_call_pages(v->cli, "register.acts",
				    json_pack("{sb}", "pending", 1), "acts", 0,
				    &pending);

	json_array_foreach (pending, i, row) {
		if (failed || strcmp(json_get_text(row, "kind"), "invite") != 0)
			continue;
		failed = cli_call(
			v->cli, "register.act",
			cli_params_number("act", json_get_number(row, "act")),
			&act);
		if (strike_out(unsent, json_object_get(act, "invitations")))
			json_array_insert(v->acts, 0, row);
		json_decref(act);
	}
	json_decref(pending);
	return failed;
}

static size_t count_lapsed(const json_t *ours, const json_t *members)
{
	const json_t *row;
	size_t i, count = 0;

	json_array_foreach (members, i, row) {
		const char *state = json_get_text(row, "state");

		count += json_object_get(ours,
					 json_get_text(row, "invitation")) &&
			 (strcmp(state, "expired") == 0 ||
			  strcmp(state, "withdrawn") == 0);
	}
	return count;
}

/* Read pending acts before members. An act that is approved between the two
 * requests is then seen twice instead of being missed. */
static int find_unsent(struct inviting *v)
{
	json_t *unsent = json_object(), *members = NULL, *key;
	const char *digits;
	int failed;

	for (size_t i = 0; i < v->file.count; i++) {
		key = json_key(&v->file.keys[i]);
		json_put(unsent, json_string_value(key), key);
	}
	failed = strike_out_pending(v, unsent);
	if (!failed)
		failed = cli_call_pages(v->cli, "member.list", NULL, "members",
					0, &members);
	v->lapsed = count_lapsed(unsent, members);
	strike_out(unsent, members);
	v->unsent = 0;
	json_object_foreach (unsent, digits, key)
		json_get_key(key, &v->file.keys[v->unsent++]);
	json_decref(members);
	json_decref(unsent);
	return failed;
}

/* --- Sending --- */

/* The keys are sorted, which also hides the order of the list from the public
 * register. */
static struct payload act_of(const struct inviting *v, struct key_list keys)
{
	return (struct payload){
		.kind = PAYLOAD_REGISTER_ACT,
		.register_act = {.kind = REGISTER_INVITE,
				 .keys = keys,
				 .expires_ms = v->expires_ms,
				 .ground = cli_bytes(
					 cli_option(v->cli, "reason"))},
	};
}

static int check_acts(struct inviting *v)
{
	const struct payload first = act_of(
		v, payload_key_list(v->file.keys, v->unsent < LIMIT_INVITATIONS
							  ? (uint32_t)v->unsent
							  : LIMIT_INVITATIONS));

	return cli_check_invitations(v->cli, &first, v->unsent);
}

static int send_act(struct inviting *v, struct key_list keys)
{
	const struct payload payload = act_of(v, keys);
	json_t *sent;
	int failed = register_transact(v->cli, &payload, &sent);

	if (json_object_get(sent, "register_act"))
		json_array_append(v->acts,
				  json_object_get(sent, "register_act"));
	json_decref(sent);
	return failed;
}

static int send_acts(struct inviting *v)
{
	const struct key_list all =
		payload_key_list(v->file.keys, (uint32_t)v->unsent);
	struct cli *cli = v->cli;
	int failed = open_key(v);

	cli->finalized = true; /* Each act needs the nonce after the last. */
	for (uint32_t at = 0; !failed && at < all.count;
	     at += LIMIT_INVITATIONS) {
		uint32_t left = all.count - at;

		failed = send_act(
			v, (struct key_list){all.list + at,
					     left < LIMIT_INVITATIONS
						     ? left
						     : LIMIT_INVITATIONS});
	}
	if (failed)
		cli_note(cli,
			 "do not hand out the links yet; to resume, repeat the "
			 "command with --file %s",
			 v->path);
	return failed;
}

/* SPEC members 7.4. */
static void show_first_votes(struct cli *cli)
{
	uint64_t may_vote = 0;

	if (!explain_newest_rules(cli) ||
	    !rules_param(cli, "invitation.may_vote", &may_vote))
		return;
	puts(may_vote && cli_counts_heads(cli)
		     ? "an invitation counts in ordinary votes that open after "
		       "its approval, even if it is accepted later"
		     : "an invitation counts only in votes that open after it "
		       "is accepted");
}

static const char *renewal_advice(struct cli *cli)
{
	if (corrections_keep_accounts(cli))
		return "renew an expired link with members link; to invite "
		       "somebody again after a withdrawal, delete the row from "
		       "that file, and repeat this command";
	return "to renew a link, withdraw it if it has expired, delete its row "
	       "from that file, and repeat this command";
}

static void show_corrections(const json_t *o)
{
	const uint64_t waiting = json_get_number(o, "corrections_waiting");
	const uint64_t corrected = json_get_number(o, "corrected");
	const json_t *links = json_object_get(o, "links");
	const json_t *row = NULL;
	size_t i = 0;

	if (corrected > 0)
		printf("corrected addresses: %s; %s\n", show_count(corrected),
		       links ? "these new links void the old ones, and no file "
			       "has them"
			     : "their rows have new links, and the old ones no "
			       "longer work");
	json_array_foreach (links, i, row) {
		char address[FILE_PATH_BYTES];

		snprintf(address, sizeof(address), "%s",
			 json_get_text(row, "email"));
		make_harmless(address);
		printf("%s  %s\n", address, json_get_text(row, "link"));
	}
	if (waiting > 0)
		printf("addresses not corrected yet: %s; repeat this command "
		       "once the withdrawal of the old links is approved\n",
		       show_count(waiting));
}

static void show_invited(struct cli *cli, const json_t *o)
{
	const uint64_t count = json_get_number(o, "invitations");
	const uint64_t earlier = json_get_number(o, "earlier");
	const json_t *act;
	bool waits = false;
	size_t i;

	if (cli->dry_run) {
		if (json_get_number(o, "corrected") > 0)
			printf("would replace %s, because of new addresses\n",
			       show_some(json_get_number(o, "corrected"),
					 "link"));
		printf("would send %s; nothing was written\n",
		       show_some(count - earlier, "invitation"));
		return;
	}
	json_array_foreach (json_object_get(o, "acts"), i, act) {
		register_tell_act(cli, stdout, act);
		waits = waits || json_get_flag(act, "pending");
	}
	printf("%s in %s", show_some(count, "secret link"),
	       json_get_text(o, "file"));
	if (earlier)
		printf(", %s sent by an earlier run", show_count(earlier));
	puts(waits ? "; a link works once its act is approved" : "");
	if (earlier < count)
		show_first_votes(cli);
	if (json_get_number(o, "void"))
		printf("expired or withdrawn: %s; %s\n",
		       show_count(json_get_number(o, "void")),
		       renewal_advice(cli));
	show_corrections(o);
	if (json_get_text(o, "link")[0])
		puts(json_get_text(o, "link"));
}

static int emit_invited(const struct inviting *v)
{
	/* A link from an earlier run may already have been handed out. */
	const bool shows_link = !v->list && !v->cli->dry_run &&
				v->file.count == 1 && v->unsent == 1;
	const size_t waiting = corrections_count(&v->added, CORRECTION_WAIT);
	json_t *o = cli_params_text("file", v->path);

	json_put(o, "invitations", json_count(v->file.count));
	json_put(o, "earlier", json_count(v->file.count - v->unsent));
	json_put(o, "void", json_count(v->lapsed));
	json_object_set(o, "acts", v->acts);
	json_put(o, "link",
		 shows_link ? json_cstring(invitations_link(&v->file, 0))
			    : json_null());
	json_put(o, "corrected",
		 json_count(v->added.correction_count - waiting));
	json_put(o, "corrections_waiting", json_count(waiting));
	json_object_set(o, "links", v->links);
	return cli_emit(v->cli, o, show_invited);
}

static int cmd_MEMBERS_INVITE(struct cli *cli)
{
	struct inviting v = {.cli = cli, .acts = json_array()};
	int failed = register_url(cli, &v.url);

	if (!failed)
		failed = take_options(&v);
	if (!failed)
		failed = register_network(cli, &v.genesis);
	if (!failed)
		failed = check_registrar(cli);
	if (!failed && !v.is_resumed)
		failed = site_check_url(cli, &v.genesis);
	if (!failed && v.list)
		failed = compare_list(&v);
	if (!failed)
		failed = open_file(&v);
	if (!failed && v.is_resumed)
		failed = find_unsent(&v);
	if (!failed && cli->dry_run && v.is_resumed)
		invent_keys(&v, v.added.count);
	if (!failed && v.unsent > 0)
		failed = cli->dry_run ? check_acts(&v) : send_acts(&v);
	if (!failed && !cli->dry_run)
		failed = renew_links(&v);
	if (!failed)
		failed = emit_invited(&v);
	cli->signer_key = NULL;
	secret_key_free(&v.key);
	additions_fini(&v.added);
	json_decref(v.links);
	json_decref(v.acts);
	invitations_fini(&v.file);
	sheet_free(&v.list);
	return failed;
}

static const struct cli_option MEMBERS_INVITE_OPTIONS[] = {
	OPTION_AS,
	{"from", "LIST.csv", false,
	 "CSV list of people to invite, with a column of names; its contents "
	 "are not sent to the network"},
	{"file", "FILE.csv", false,
	 "File to write the links to; an existing file is resumed; required "
	 "with --from (default: a new file in the key directory)"},
	{"review-file", "FILE.csv", false,
	 "Also write the list without the secret links, for the registrars who "
	 "approve it"},
	{"invitations", "FILE.csv", true,
	 "Leave out the people in another registrar's review file or file of "
	 "links"},
	{"all-new", NULL, false,
	 "State that the people who are reported as new are not members and "
	 "were never invited; in a short list, this includes namesakes"},
	{"suggest-names", NULL, false,
	 "Put each person's name into their new link, so that the web app "
	 "offers it when they join"},
	{"url", "URL", false,
	 "Address at which members open the web app (default: the address of "
	 "--node)"},
	{"until", "DATE", false,
	 "When the links expire (default: the latest time that "
	 "invitation.expiry_ms allows)",
	 VALUE_END_DATE, 1},
	{"reason", "TEXT", false,
	 "Reference to record permanently, such as \"letter of 3 May\"; give "
	 "no personal details"},
	OPTION_VALID,
	OPTIONS_END};

static const struct cli_field MEMBERS_INVITE_OUTPUT[] = {
	OUT("invitations", COUNT),
	OUT("earlier", COUNT),
	OUT("void", COUNT),
	OUT("corrected", COUNT),
	OUT("corrections_waiting", COUNT),

	OUT_FROM("acts", "register.act"),
	OUT_GROUP("", TX_OUTPUT),
	OUT_END,
};

const struct cli_command COMMAND_MEMBERS_INVITE = {
	.words = "members invite",
	.group = CLI_GROUP_MEMBERS,
	.arguments = "",
	.doc = "Create one-time invitation links as a registrar",
	.details = "Creates one link, or one for each row of --from. The links "
		   "are secret, and the file they are written to is the only "
		   "copy. A link works once the registrars have approved its "
		   "act. To resume an interrupted run, repeat the command with "
		   "the same --file. A list is compared with that file, "
		   "--invitations, the site's list of people and the members' "
		   "names, and only its new people are invited. It is refused "
		   "if its rows cannot be told apart from earlier "
		   "invitations, founding members or namesakes. "
		   "A new address for an unused link in --file voids that "
		   "link, and gets a new one. The command prints who is new, "
		   "changed or missing from the list, but stores no other "
		   "change and removes nobody. It warns unless --url leads to "
		   "this network within 5 seconds.",
	.options = MEMBERS_INVITE_OPTIONS,
	.output = MEMBERS_INVITE_OUTPUT,
	.run = cmd_MEMBERS_INVITE,
};
