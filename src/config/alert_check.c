#include "config/alert_check.h"

#include "base/nearest.h"
#include "chain/url.h"
#include "governance/detectors/detect.h"
#include "monitor/rules.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define SEPARATORS ", \t"

bool alert_settings_omit(const struct alert_settings *s, const char *name)
{
	for (const char *at = s->omit; *(at += strspn(at, SEPARATORS));) {
		const size_t size = strcspn(at, SEPARATORS);

		if (size == strlen(name) && strncasecmp(at, name, size) == 0)
			return true;
		at += size;
	}
	return false;
}

/* Names of the rules, of the notifications about decisions, and of the
 * detectors. Returns NULL after the last name. */
static const char *alert_name(unsigned i)
{
	static const char *const DECISIONS[] = {ALERT_DECISION_DELAYED,
						ALERT_DECISION_FAILING};
	const unsigned count = sizeof(DECISIONS) / sizeof(DECISIONS[0]);

	if (i < RULE_COUNT)
		return rule_get((enum rule_id)i)->name;
	i -= RULE_COUNT;
	return i < count ? DECISIONS[i] : detector_name(i - count + 1);
}

static enum err check_name(const char *word, struct err_text *text)
{
	const char *best = alert_name(0), *name;

	for (unsigned i = 0; (name = alert_name(i)); i++) {
		if (strcasecmp(word, name) == 0)
			return ERR_OK;
		if (nearest_distance(word, name) < nearest_distance(word, best))
			best = name;
	}
	return err_set(
		text, ERR_CONFIG,
		"alerts.omit: unknown alert \"%s\"; did you mean \"%s\"?", word,
		best);
}

/* Check a script's interpreter. If it is missing, exec reports misleadingly
 * that the script does not exist. */
static enum err check_interpreter(const char *path, struct err_text *text)
{
	char line[256] = "", *program = line + 2;
	FILE *f = fopen(path, "re");
	const bool is_script =
		f && fgets(line, sizeof(line), f) && strstr(line, "#!");

	if (f)
		fclose(f);
	if (!is_script)
		return ERR_OK;
	if (strncmp(line, "\xef\xbb\xbf#!", 5) == 0 ||
	    (line[0] == '#' && strchr(line, '\r')))
		return err_set(text, ERR_CONFIG,
			       "alerts.command: %.120s is in Windows text "
			       "format; save it with LF line endings and "
			       "without a byte order mark",
			       path);
	program += strspn(program, " \t");
	program[strcspn(program, " \t\n")] = '\0';
	if (strncmp(line, "#!", 2) != 0 || access(program, X_OK) == 0)
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "alerts.command: %.120s needs the interpreter %.60s: %s",
		       path, program, strerror(errno));
}

static enum err check_command(const char *path, struct err_text *text)
{
	struct stat st;
	const bool there = stat(path, &st) == 0;

	/* Do not print the arguments, which may contain a secret. */
	if (!there && strchr(path, ' '))
		return err_set(text, ERR_CONFIG,
			       "alerts.command: %.*s …: %s; arguments are not "
			       "supported, so put the command into a script",
			       (int)strcspn(path, " "), path, strerror(errno));
	if (!there)
		return err_set(text, ERR_CONFIG, "alerts.command: %.150s: %s",
			       path, strerror(errno));
	if (!S_ISREG(st.st_mode) || access(path, X_OK) != 0)
		return err_set(text, ERR_CONFIG, "alerts.command: %.150s is %s",
			       path,
			       S_ISREG(st.st_mode) ? "not executable"
						   : "not a regular file");
	return check_interpreter(path, text);
}

/* --- The webhook's format --- */

#define MATRIX_API  "/_matrix/client/"
#define MATRIX_SEND "/send/m.room.message"

/* A final slash is ignored. */
static bool path_ends_with(const char *text, const char *end)
{
	struct url url;
	size_t size;

	if (!url_parse(&url, text))
		return false;
	size = strlen(url.path);
	size -= url.path[size - 1] == '/';
	return size >= strlen(end) &&
	       memcmp(url.path + size - strlen(end), end, strlen(end)) == 0;
}

/* The format that a well-known service needs, or NULL. Slack's format, at
 * Discord too, and ntfy's templates also work with the default. */
static const char *needed_format(const char *url)
{
	struct url parts;

	if (!url_parse(&parts, url))
		return NULL;
	if (url_has_host(&parts, "discord.com") ||
	    url_has_host(&parts, "discordapp.com"))
		return path_ends_with(url, "/slack") ? NULL : "discord";
	if (url_has_host(&parts, "chat.googleapis.com"))
		return "google-chat";
	if (url_has_host(&parts, "ntfy.sh"))
		return strstr(url, "tpl=") || strstr(url, "template=") ? NULL
								       : "ntfy";
	return strstr(url, MATRIX_API) ? "matrix" : NULL;
}

bool alert_format_advice(const struct alert_settings *s, struct err_text *text)
{
	const char *needed = s->webhook[0] ? needed_format(s->webhook) : NULL;

	if (!needed || strcmp(needed, s->format) == 0)
		return false;
	err_set(text, ERR_CONFIG,
		"alerts.format is %s, but the URL in alerts.webhook suggests "
		"%s; set alerts.format to %s",
		s->format, needed, needed);
	return true;
}

static enum err check_webhook(const struct alert_settings *s,
			      struct err_text *text)
{
	if (!s->webhook[0] || strcmp(s->format, "matrix") != 0 ||
	    (path_ends_with(s->webhook, MATRIX_SEND) &&
	     strstr(s->webhook, "access_token=")))
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "alerts.webhook: the format matrix needs a URL of the "
		       "form https://HOST" MATRIX_API
		       "v3/rooms/ROOM" MATRIX_SEND
		       "?access_token=TOKEN; for a webhook of the Hookshot "
		       "bridge, set alerts.format to hookshot");
}

enum err alert_check(const struct alert_settings *s, struct err_text *text)
{
	enum err e = s->command[0] ? check_command(s->command, text) : ERR_OK;

	for (const char *at = s->omit; !e && *(at += strspn(at, SEPARATORS));) {
		const size_t size = strcspn(at, SEPARATORS);
		char word[64];

		snprintf(word, sizeof(word), "%.*s", (int)size, at);
		e = check_name(word, text);
		at += size;
	}
	return e ? e : check_webhook(s, text);
}
