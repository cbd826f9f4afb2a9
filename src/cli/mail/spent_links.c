#include "cli/mail/spent_links.h"

#include "http/members/roster.h"

#include <string.h>
#include <unistd.h>

/* A registrar may have stored a new link since `spent` was collected. */
static enum err delete_seeds(const char *dir, json_t *spent,
			     struct err_text *text)
{
	json_auto_t *roster = NULL;
	const char *key = NULL;
	json_t *seed = NULL;
	int lock = -1;
	enum err e = roster_lock(&lock, dir, text);

	if (!e)
		e = roster_read(&roster, dir, ROSTER_FILE, text);
	json_object_foreach (spent, key, seed) {
		json_t *row =
			json_object_get(json_object_get(roster, "people"), key);

		if (json_equal(json_object_get(row, "seed"), seed))
			json_object_del(row, "seed");
	}
	if (!e)
		e = roster_write(roster, dir, ROSTER_FILE, text);
	if (lock >= 0)
		close(lock);
	return e;
}

enum err mail_delete_spent_links(struct mail_sender *s, json_t *people)
{
	json_auto_t *spent = json_object();
	struct err_text text = {""};
	const char *key = NULL;
	json_t *row = NULL;

	json_object_foreach (people, key, row) {
		json_t *seed = json_object_get(row, "seed");
		json_auto_t *member = NULL;

		if (!seed)
			continue;

		const enum err e = mail_node_member(
			&s->node, roster_link_key(row, key), &member);

		/* An unknown link may still be approved. */
		if (e && e != ERR_UNKNOWN_ACCOUNT)
			return e;
		if (!e &&
		    (json_get_flag(member, "former_key") ||
		     strcmp(json_get_text(member, "state"), "invited") != 0))
			json_object_set(spent, key, seed);
	}
	if (json_object_size(spent) > 0 &&
	    delete_seeds(s->settings.dir, spent, &text))
		json_push(s->problems, json_cstring(text.text));
	return ERR_OK;
}
