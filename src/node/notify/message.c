#include "node/notify/message.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/installed.h"
#include "monitor/rules.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <utf8proc.h>

/* Offset from an ASCII character to its full-width form. */
#define FULL_WIDTH	  0xfee0
#define FINGERPRINT_BYTES 8u

json_t *alert_message_new(const char *name, const char *severity,
			  const char *summary, uint64_t since_ms)
{
	json_t *o = json_object();

	json_put(o, "name", json_string(name));
	json_put(o, "severity", json_string(severity));
	json_put(o, "summary", json_text(summary, strlen(summary)));
	json_put(o, "status", json_string(ALERT_MESSAGE_FIRING));
	json_put(o, "since_ms", json_u64(since_ms));
	return o;
}

json_t *alert_message_of_rule(const struct rule *rule, const char *name,
			      const char *summary, uint64_t since_ms)
{
	json_t *o = alert_message_new(name, severity_name(rule->severity),
				      summary, since_ms);
	char path[FILE_PATH_BYTES], anchor[RULE_ANCHOR_BYTES];

	json_put(o, "runbook",
		 json_format("%s#%s", installed_path(path, RUNBOOK_PATH),
			     rule_anchor(anchor, rule)));
	return o;
}

bool alert_message_is_event(const json_t *notice)
{
	return json_object_get(notice, "evidence") != NULL;
}

static bool is_resolved(const json_t *notice)
{
	return strcmp(json_get_text(notice, "status"),
		      ALERT_MESSAGE_RESOLVED) == 0;
}

/* --- Text --- */

/* Chat services differ in their markup and its escaping, but no service
 * interprets full-width punctuation. A dot is kept where it cannot form a
 * link. */
static utf8proc_int32_t defused(utf8proc_int32_t c, char next)
{
	const utf8proc_category_t kind = utf8proc_category(c);

	if (kind == UTF8PROC_CATEGORY_CC || kind == UTF8PROC_CATEGORY_CF ||
	    kind == UTF8PROC_CATEGORY_ZL || kind == UTF8PROC_CATEGORY_ZP)
		return ' ';
	if (c == 0x201c || c == 0x201d) /* They would end the quotation. */
		return '"' + FULL_WIDTH;
	if (c > '~' || kind == UTF8PROC_CATEGORY_LL ||
	    kind == UTF8PROC_CATEGORY_LU || kind == UTF8PROC_CATEGORY_ND ||
	    strchr(" ,-?", c) || (c == '.' && (next == ' ' || !next)))
		return c;
	return c + FULL_WIDTH;
}

static void put_defused(FILE *out, const char *text)
{
	utf8proc_uint8_t bytes[4];
	utf8proc_ssize_t size;
	utf8proc_int32_t c;

	fputs("“", out);
	while (*text &&
	       (size = utf8proc_iterate((const uint8_t *)text, -1, &c)) > 0) {
		text += size;
		size = utf8proc_encode_char(defused(c, *text), bytes);
		fwrite(bytes, 1, (size_t)size, out);
	}
	fputs("”", out);
}

static void put_quoted(FILE *out, const char *label, const char *text)
{
	if (!text[0])
		return;
	fprintf(out, " | %s: ", label);
	put_defused(out, text);
}

static void put_evidence(FILE *out, const json_t *evidence)
{
	const uint64_t proposal = json_get_number(evidence, "proposal");

	if (proposal) {
		fprintf(out, "; proposal %llu ", (unsigned long long)proposal);
		put_defused(out, json_get_text(evidence, "title"));
	}
	fprintf(out, "; see alert %llu in bcai-gov alerts",
		(unsigned long long)json_get_number(evidence, "alert"));
}

static json_t *description_value(const json_t *notice)
{
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);
	json_t *value;

	assert(out);
	fputs(json_get_text(notice, "summary"), out);
	put_quoted(out, "Title", json_get_text(notice, "title"));
	put_quoted(out, "Cause", json_get_text(notice, "cause"));
	if (alert_message_is_event(notice))
		put_evidence(out, json_object_get(notice, "evidence"));
	fclose(out);
	value = json_text(text, size);
	free(text);
	return value;
}

static json_t *text_value(const json_t *notice, const char *description,
			  const struct alert_origin *from)
{
	const char *name = json_get_text(notice, "name");
	const char *outcome = json_get_text(notice, "outcome");

	if (is_resolved(notice))
		return json_format("resolved: %s on %s (network %s). %s%sThe "
				   "alert was: %s",
				   name, from->sender, from->network, outcome,
				   outcome[0] ? " " : "", description);
	return json_format("%s%s: %s on %s (network %s): %s",
			   json_get_flag(notice, "repeat") ? "still " : "",
			   json_get_text(notice, "severity"), name,
			   from->sender, from->network, description);
}

/* --- Alertmanager's webhook, version 4 --- */

/* Alertmanager uses the year 1 for a time that is not set. */
static json_t *time_value(uint64_t ms)
{
	const time_t seconds = (time_t)(ms / 1000);
	char text[64] = "0001-01-01T00:00:00Z";
	struct tm utc;

	if (ms && gmtime_r(&seconds, &utc))
		strftime(text, sizeof(text), "%Y-%m-%dT%H:%M:%SZ", &utc);
	return json_string(text);
}

static json_t *labels_value(const json_t *notice,
			    const struct alert_origin *from)
{
	json_t *o = json_object();

	json_put(o, "alertname", json_string(json_get_text(notice, "name")));
	json_put(o, "severity", json_string(json_get_text(notice, "severity")));
	json_put(o, "instance", json_cstring(from->node));
	json_put(o, "network", json_cstring(from->network));
	json_object_update_missing(o, json_object_get(notice, "labels"));
	return o;
}

static json_t *annotations_value(const json_t *notice,
				 const struct alert_origin *from)
{
	const char *runbook = json_get_text(notice, "runbook");
	json_t *o = json_object();

	json_put(o, "summary", json_string(json_get_text(notice, "summary")));
	json_put(o, "description", description_value(notice));
	json_put(o, "sender", json_cstring(from->sender));
	if (runbook[0])
		json_put(o, "runbook", json_string(runbook));
	return o;
}

static json_t *fingerprint_value(const json_t *labels)
{
	char *text = json_dumps(labels, JSON_COMPACT);
	struct hash h;

	assert(text);
	hash_bytes(&h, "bcai-gov/alert-labels/1", text, strlen(text));
	free(text);
	return json_hex(&h, FINGERPRINT_BYTES);
}

json_t *alert_message_body(const json_t *notice,
			   const struct alert_origin *from)
{
	const char *status = json_get_text(notice, "status");
	json_t *labels = labels_value(notice, from);
	json_t *annotations = annotations_value(notice, from);
	json_t *print = fingerprint_value(labels);
	json_t *alert = json_pack(
		"{ss sO sO so so ss sO}", "status", status, "labels", labels,
		"annotations", annotations, "startsAt",
		time_value(json_get_number(notice, "since_ms")), "endsAt",
		time_value(json_get_number(notice, "until_ms")), "generatorURL",
		"", "fingerprint", print);
	json_t *message = json_pack(
		"{so ss ss ss so si sO so so ss s[o] sb sO?}", "text",
		text_value(notice, json_get_text(annotations, "description"),
			   from),
		"status", status, "version", "4", "receiver", "bcai-govd",
		"groupKey", print, "truncatedAlerts", 0, "groupLabels", labels,
		"commonLabels", labels, "commonAnnotations", annotations,
		"externalURL", "", "alerts", alert, "repeat",
		json_get_flag(notice, "repeat"), "evidence",
		json_object_get(notice, "evidence"));

	assert(message);
	return message;
}

/* --- The environment --- */

static const char *const PASSED_ON[] = {
	"PATH=",       "HOME=",		"USER=",	"LOGNAME=",
	"LANG=",       "LC_ALL=",	"TZ=",		"TMPDIR=",
	"http_proxy=", "https_proxy=",	"HTTPS_PROXY=", "no_proxy=",
	"NO_PROXY=",   "SSL_CERT_FILE="};
#define PASSED_COUNT (sizeof(PASSED_ON) / sizeof(PASSED_ON[0]))

char **alert_message_environment(const json_t *message, char *const *own)
{
	const json_t *labels = json_object_get(message, "commonLabels");
	const char *const values[][2] = {
		{"NAME", json_get_text(labels, "alertname")},
		{"SEVERITY", json_get_text(labels, "severity")},
		{"NODE", json_get_text(labels, "instance")},
		{"NETWORK", json_get_text(labels, "network")},
		{"STATUS", json_get_text(message, "status")},
		{"REPEAT", json_get_flag(message, "repeat") ? "yes" : "no"},
		{"TEXT", json_get_text(message, "text")},
	};
	const size_t count = sizeof(values) / sizeof(values[0]);
	char **all = mem_alloc((count + PASSED_COUNT + 1) * sizeof(*all));
	char **to = all;

	for (size_t i = 0; i < count; i++) {
		const int size = asprintf(to++, "BCAI_ALERT_%s=%s",
					  values[i][0], values[i][1]);

		assert(size > 0);
	}
	for (size_t i = 0; i < PASSED_COUNT; i++) {
		char *const *at = own;

		while (*at &&
		       strncmp(*at, PASSED_ON[i], strlen(PASSED_ON[i])) != 0)
			at++;
		if (*at)
			*to++ = mem_copy(*at, strlen(*at) + 1);
	}
	return all;
}

void alert_message_environment_free(char **environment)
{
	for (char **at = environment; *at; at++)
		free(*at);
	free(environment);
}
