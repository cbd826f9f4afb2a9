#include "cli/mail/admin_alerts.h"

#include "base/clock.h"
#include "cli/core/render.h"
#include "cli/mail/service.h"
#include "cli/server/site.h"
#include "cli/server/standby.h"
#include "config/alert_check.h"
#include "monitor/rules.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

/* Backups omit names with a leading dot. */
#define STATE_FILE  ".alerts.json"
#define STATE_BYTES 8192u
#define REPEAT_MS   UINT64_C(86400000)
#define CONTROL_MS  UINT64_C(3600000)

struct alerting {
	struct mail_settings settings;
	/* failed and mailed, two sets of names; control; sent_ms; probed_ms;
	 * error */
	json_t *state;
	json_t *names; /* the set of current problems */
	/* The alerts about changes of control, which are not in `names`: a hash
	 * of the text, by rule and kind. */
	json_t *control;
	struct buffer *body;
};

/* The file is overwritten in place at a fixed size, which also works on most
 * full disks. */
static enum err save(const struct alerting *a, struct err_text *text)
{
	char path[FILE_PATH_BYTES], data[STATE_BYTES];
	enum err e = file_path(path, a->settings.dir, STATE_FILE);
	const int fd =
		e ? -1
		  : open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW,
			 0600);

	memset(data, ' ', sizeof(data));
	json_dumpb(a->state, data, sizeof(data), JSON_COMPACT);
	if (fd < 0 || !file_write_all(fd, data, sizeof(data)))
		e = file_fail(text, errno, "write", "mail/" STATE_FILE);
	if (fd >= 0)
		close(fd);
	return e;
}

static void add_control_alert(struct alerting *a, const json_t *row)
{
	const char *text = json_get_text(row, "text");
	json_t *key = json_format("%s/%s", json_get_text(row, "name"),
				  json_get_text(row, "label"));
	struct hash hash;

	hash_bytes(&hash, "bcai-gov/mailed-alert/1", text, strlen(text));
	json_put(a->control, json_string_value(key), json_hash(&hash));
	json_decref(key);
}

static void add_problem(struct alerting *a, const json_t *row)
{
	if (rule_is_about_control(json_get_text(row, "name")))
		add_control_alert(a, row);
	else
		json_put(a->names, json_get_text(row, "name"), json_true());
	buffer_print(a->body, "%s: ", json_get_text(row, "name"));
	mail_add_line(a->body, json_get_text(row, "text"));
	buffer_print(a->body, "\n\n");
}

/* A check must fail in two consecutive runs, so that a restart sends no mail.
 * Returns whether all checks pass. */
static bool add_failed_checks(struct alerting *a, const json_t *findings)
{
	const bool remembers = save(a, NULL) == ERR_OK;
	json_t *failed = json_object(), *row;
	size_t i;

	json_array_foreach (findings, i, row) {
		const char *name = json_get_text(row, "name");

		if (json_get_flag(row, "ok"))
			continue;
		json_put(failed, name, json_true());
		if (!remembers ||
		    json_get_flag(json_object_get(a->state, "failed"), name))
			add_problem(a, row);
	}
	json_put(a->state, "failed", failed);
	return json_object_size(failed) == 0;
}

static enum severity severity_of(const char *name)
{
	enum severity s = SEVERITY_CRITICAL;

	while (s > SEVERITY_NONE && strcmp(name, severity_name(s)) != 0)
		s--;
	return s;
}

static void add_node_alerts(struct alerting *a, struct cli *cli)
{
	const struct alert_settings *wanted;
	struct admin_error error;
	struct config_set *set;
	json_t *result, *row;
	size_t i;

	if (cli_ask(cli, "node.alerts", NULL, &result, &error))
		return;
	set = site_config(cli->data_dir);
	wanted = &config_get(set)->alerts;
	json_array_foreach (json_object_get(result, "alerts"), i, row) {
		const char *label = json_get_text(row, "label");

		if (strcmp(json_get_text(row, "state"), "firing") == 0 &&
		    severity_of(json_get_text(row, "severity")) >=
			    severity_of(wanted->severity) &&
		    !alert_settings_omit(wanted, json_get_text(row, "name")) &&
		    !(label[0] && alert_settings_omit(wanted, label)))
			add_problem(a, row);
	}
	config_free(&set);
	json_decref(result);
}

/* The difference is also large if the clock was set back. */
static uint64_t since_last_mail_ms(const struct alerting *a)
{
	return clock_wall_ms() - json_get_number(a->state, "sent_ms");
}

/* A new kind of change is mailed immediately. Further proposals of that kind
 * wait for an hour, because any member can submit them. */
static bool has_control_news(const struct alerting *a)
{
	const json_t *mailed = json_object_get(a->state, "control"), *hash;
	const char *key;

	json_object_foreach (a->control, key, hash) {
		const json_t *known = json_object_get(mailed, key);

		if (!known || (!json_equal(known, hash) &&
			       since_last_mail_ms(a) >= CONTROL_MS))
			return true;
	}
	return false;
}

static void record_control_alerts(struct alerting *a)
{
	/* A kind that ends and returns within the hour is not new. */
	if (since_last_mail_ms(a) < CONTROL_MS)
		json_object_update_missing(
			a->control, json_object_get(a->state, "control"));
	json_object_set(a->state, "control", a->control);
}

static bool is_due(const struct alerting *a, bool checks_pass)
{
	const json_t *mailed = json_object_get(a->state, "mailed");
	const bool has_failed = json_object_get(a->state, "error") != NULL;

	if (has_control_news(a))
		return true;
	if (json_object_size(a->names) == 0)
		return checks_pass &&
		       (has_failed || json_object_size(mailed) > 0);
	return has_failed || !json_equal(a->names, mailed) ||
	       since_last_mail_ms(a) >= REPEAT_MS;
}

static const char *subject_of(const struct alerting *a)
{
	if (json_object_size(a->names) > 0)
		return "The voting server needs attention";
	return has_control_news(a)
		       ? "A proposal changes the control of the network"
		       : "The voting server passes its checks again";
}

static enum err deliver(struct alerting *a, struct err_text *text)
{
	const struct mail_settings *s = &a->settings;
	const char *summary = subject_of(a);
	struct smtp *smtp;
	enum err e = smtp_new(&smtp, s, text);
	json_t *letter;

	if (e)
		return e;
	buffer_print(a->body,
		     "For the current state of %s, run \"bcai-gov doctor\" and "
		     "\"bcai-gov monitor alerts\" on its server.\n",
		     s->url);
	letter = cli_params_text("address", s->admin);
	json_put(letter, "language", json_string("en"));
	json_put(letter, "subject", json_format("%s: %s", summary, s->name));
	json_put(letter, "body", json_text(a->body->data, a->body->size));
	if (mail_send_letter(smtp, s, letter, text)) {
		json_object_del(a->state, "error");
		json_object_set(a->state, "mailed", a->names);
		record_control_alerts(a);
		json_put(a->state, "sent_ms", json_u64(clock_wall_ms()));
	} else {
		e = ERR_IO;
	}
	smtp_free(&smtp);
	return e;
}

/* A daily login finds a dead account before a message is due. */
static enum err probe(struct alerting *a, struct err_text *text)
{
	struct smtp *smtp = NULL;

	if (clock_wall_ms() - json_get_number(a->state, "probed_ms") <
	    REPEAT_MS)
		return ERR_OK;
	json_put(a->state, "probed_ms", json_u64(clock_wall_ms()));

	const bool works =
		!smtp_new(&smtp, &a->settings, text) && smtp_probe(smtp, text);

	smtp_free(&smtp);
	return works ? ERR_OK : ERR_IO;
}

void admin_alerts_check(json_t *findings, const char *mail_dir)
{
	json_t *state = site_read_record(mail_dir, STATE_FILE);

	if (json_object_get(state, "error"))
		add_finding(findings, "mail", false,
			    "the last mail to the administrator failed: %s; "
			    "doctor --notify tries again",
			    json_get_text(state, "error"));
	json_decref(state);
}

enum err admin_alerts_send(struct cli *cli, const json_t *findings,
			   struct err_text *text)
{
	struct alerting a;
	enum err e = mail_settings_read(&a.settings, cli->data_dir, text),
		 unsaved;
	bool checks_pass;

	if (e || !a.settings.admin[0] || standby_is_on(cli->data_dir))
		return e;
	a.state = site_read_record(a.settings.dir, STATE_FILE);
	a.names = json_object();
	a.control = json_object();
	a.body = buffer_new("", 0);
	checks_pass = add_failed_checks(&a, findings);
	add_node_alerts(&a, cli);
	e = is_due(&a, checks_pass) ? deliver(&a, text) : probe(&a, text);
	if (e)
		json_put(a.state, "error", json_cstring(text->text));
	unsaved = save(&a, e ? NULL : text);
	buffer_drop(&a.body);
	json_decref(a.names);
	json_decref(a.control);
	json_decref(a.state);
	return e ? e : unsaved;
}
