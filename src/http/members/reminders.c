/* Handler for /reminders, the page behind the unsubscribe link of a mail. Only
 * POST changes the choice, because mail scanners fetch links (RFC 8058). */
#include "http/members/reminders.h"

#include "base/files.h"
#include "http/server.h"
#include "http/feeds/words.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

struct page_words {
	const char *tag, *is_on, *is_off, *turn_off, *turn_on, *others;
};

static const struct page_words LANGUAGES[] = {
	{"en", "Reminders by email are on", "Reminders by email are off",
	 "Turn off reminders", "Turn on reminders",
	 "You always receive notices of votes, results and warnings about your "
	 "account."},
	{"de", "Erinnerungen per E-Mail sind eingeschaltet",
	 "Erinnerungen per E-Mail sind ausgeschaltet",
	 "Erinnerungen ausschalten", "Erinnerungen einschalten",
	 "Mitteilungen über Abstimmungen, Ergebnisse und Warnungen zu Ihrem "
	 "Konto erhalten Sie immer."},
	{"es", "Los recordatorios por correo están activados",
	 "Los recordatorios por correo están desactivados",
	 "Desactivar los recordatorios", "Activar los recordatorios",
	 "Siempre recibirá los avisos de votaciones, los resultados y las "
	 "advertencias sobre su cuenta."},
	{"fr", "Les rappels par courriel sont activés",
	 "Les rappels par courriel sont désactivés", "Désactiver les rappels",
	 "Activer les rappels",
	 "Vous recevez toujours les avis de vote, les résultats et les alertes "
	 "concernant votre compte."},
};

static const char *argument(const struct request *r, const char *name)
{
	const char *value = request_argument(r, name);

	return value ? value : "";
}

static const struct page_words *find_words(const char *tag)
{
	for (size_t i = 0; i < sizeof(LANGUAGES) / sizeof(LANGUAGES[0]); i++) {
		if (strcmp(tag, LANGUAGES[i].tag) == 0)
			return &LANGUAGES[i];
	}
	return &LANGUAGES[0];
}

static void reply_page(struct request *r, const char *token, bool is_on)
{
	const struct page_words *w = find_words(argument(r, "lang"));
	const char *state = is_on ? w->is_on : w->is_off;
	struct buffer *page = buffer_new("", 0);

	buffer_print(page,
		     "<!doctype html>\n<html lang=\"%s\">\n"
		     "<meta name=\"viewport\" content=\"width=device-width\">\n"
		     "<title>%s</title>\n<h1>%s</h1>\n<p>%s</p>\n"
		     "<form method=\"post\" "
		     "action=\"?token=%s&amp;lang=%s&amp;turn=%s\">"
		     "<button>%s</button></form>\n</html>\n",
		     w->tag, state, state, w->others, token, w->tag,
		     is_on ? "off" : "on", is_on ? w->turn_off : w->turn_on);
	reply_body(r, MHD_HTTP_OK, "text/html; charset=utf-8", page);
	reply_header(r, "Referrer-Policy", "no-referrer");
	buffer_drop(&page);
}

static bool token_path(char out[FILE_PATH_BYTES], const char *dir,
		       const char *token, const char *suffix)
{
	return dir && strlen(token) == REMINDERS_TOKEN_DIGITS &&
	       strspn(token, "0123456789abcdef") == REMINDERS_TOKEN_DIGITS &&
	       snprintf(out, FILE_PATH_BYTES, "%s/" REMINDERS_DIRECTORY "/%s%s",
			dir, token, suffix) < FILE_PATH_BYTES;
}

enum err reminders_serve(struct request *r, struct err_text *text)
{
	const char *dir = r->connection->server->data_dir;
	const char *token = argument(r, "token");
	const bool wants_on = strcmp(argument(r, "turn"), "on") == 0;
	char on[FILE_PATH_BYTES], off[FILE_PATH_BYTES];

	if (!token_path(on, dir, token, REMINDERS_ON) ||
	    !token_path(off, dir, token, REMINDERS_OFF) ||
	    (access(on, F_OK) != 0 && access(off, F_OK) != 0))
		return err_set(text, ERR_NOT_FOUND,
			       "unknown link; use the link in the latest mail");
	if (strcmp(r->verb, "POST") == 0 &&
	    rename(wants_on ? off : on, wants_on ? on : off) != 0 &&
	    errno != ENOENT)
		return err_set(text, ERR_IO, "the choice could not be saved");
	reply_page(r, token, access(off, F_OK) != 0);
	return ERR_OK;
}
