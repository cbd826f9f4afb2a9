#include "cli/mail/settings.h"

#include "admin/json/json.h"
#include "base/text.h"
#include "cli/mail/phrases.h"
#include "cli/mail/smtp.h"
#include "cli/server/site.h"

#include <cyaml/cyaml.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define PER_HOUR_DEFAULT 500u
#define PER_HOUR_MAX	 100000u
#define ZONES		 "/usr/share/zoneinfo"

struct file {
	char server[MAIL_TEXT_BYTES], user[MAIL_TEXT_BYTES];
	char password_file[FILE_PATH_BYTES], ca_file[FILE_PATH_BYTES];
	char tls[MAIL_TEXT_BYTES], from[MAIL_TEXT_BYTES];
	char reply_to[MAIL_TEXT_BYTES], name[MAIL_TEXT_BYTES];
	char url[MEMBER_URL_BYTES], language[MAIL_TEXT_BYTES];
	char time_zone[MAIL_TEXT_BYTES], per_hour[MAIL_TEXT_BYTES];
	char admin[MAIL_TEXT_BYTES];
};

#define SETTING(key)                                                           \
	CYAML_FIELD_STRING(#key, CYAML_FLAG_OPTIONAL, struct file, key, 0)

static const cyaml_schema_field_t FIELDS[] = {
	SETTING(server),   SETTING(user),     SETTING(password_file),
	SETTING(ca_file),  SETTING(tls),      SETTING(from),
	SETTING(reply_to), SETTING(name),     SETTING(url),
	SETTING(language), SETTING(per_hour), SETTING(time_zone),
	SETTING(admin),	   CYAML_FIELD_END};

static const cyaml_schema_value_t SCHEMA = {
	CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct file, FIELDS)};

/* Keep the library's first message, which names the cause. */
__attribute__((format(printf, 3, 0))) static void
keep_cause(cyaml_log_t level, void *context, const char *format, va_list args)
{
	struct err_text *cause = context;

	(void)level;
	if (cause->text[0])
		return;
	vsnprintf(cause->text, sizeof(cause->text), format, args);
	cause->text[strcspn(cause->text, "\n")] = '\0';
}

static bool resolve(char out[FILE_PATH_BYTES], const char *dir,
		    const char *path)
{
	if (path[0] && path[0] != '/')
		return file_path(out, dir, path) == ERR_OK;
	snprintf(out, FILE_PATH_BYTES, "%s", path);
	return true;
}

/* Each function returns the problem, or NULL. */
static const char *take_server(struct mail_settings *s, const struct file *f)
{
	s->is_cleartext = strcmp(f->tls, "none") == 0;
	if (f->tls[0] && !s->is_cleartext && strcmp(f->tls, "required") != 0)
		return "tls must be required or none";
	if (!resolve(s->password_file, s->dir,
		     f->password_file[0] ? f->password_file : "password") ||
	    !resolve(s->ca_file, s->dir, f->ca_file))
		return "the path in password_file or ca_file is too long";
	memcpy(s->server, f->server, sizeof(s->server));
	memcpy(s->user, f->user, sizeof(s->user));
	return smtp_check_server(s->server, s->is_cleartext);
}

static const char *take_site(struct mail_settings *s, const struct file *f)
{
	size_t size = strlen(f->url);
	struct err_text unused;

	for (size_t i = 0; i < size; i++) {
		if (f->url[i] <= ' ' || f->url[i] > '~')
			return "url must be ASCII without spaces; write a "
			       "domain in its xn-- form";
	}
	size -= size > 0 && f->url[size - 1] == '/';
	if (f->url[0])
		snprintf(s->url, sizeof(s->url), "%.*s", (int)size, f->url);
	if (member_link_check_url(s->url, &unused))
		return "url must be the address of the web app, such as "
		       "https://vote.example.org";
	if (f->name[0] || !s->name[0])
		snprintf(s->name, sizeof(s->name), "%.255s",
			 f->name[0] ? f->name : strstr(s->url, "//") + 2);
	if (!mail_address_parse(s->from, f->from))
		return "from must be one email address";
	if (f->reply_to[0] && !mail_address_parse(s->reply_to, f->reply_to))
		return "reply_to must be one email address";
	if (f->admin[0] && !mail_address_parse(s->admin, f->admin))
		return "admin must be one email address";
	return NULL;
}

static bool is_zone(const char *name)
{
	char path[FILE_PATH_BYTES];
	struct stat st;

	return strchr(name, '/') && !file_path(path, ZONES, name) &&
	       stat(path, &st) == 0 && S_ISREG(st.st_mode);
}

static const char *take_rest(struct mail_settings *s, const struct file *f)
{
	s->words = mail_language_find(f->language);
	if (!s->words)
		return "language must be en, de, es or fr";
	s->per_hour = PER_HOUR_DEFAULT;
	if (f->per_hour[0] && (!parse_u64(f->per_hour, &s->per_hour) ||
			       s->per_hour == 0 || s->per_hour > PER_HOUR_MAX))
		return "per_hour must be a number from 1 to 100000";
	if (f->time_zone[0] && strcmp(f->time_zone, "UTC") != 0 &&
	    !is_zone(f->time_zone))
		return "time_zone must be a zone in " ZONES
		       ", such as Europe/Berlin";
	memcpy(s->time_zone, f->time_zone, sizeof(s->time_zone));
	return NULL;
}

enum err mail_settings_parse(struct mail_settings *out, const char *yaml,
			     struct err_text *text)
{
	struct err_text cause = {""};
	const cyaml_config_t how = {.log_fn = keep_cause,
				    .log_ctx = &cause,
				    .log_level = CYAML_LOG_ERROR,
				    .mem_fn = cyaml_mem};
	struct file *file = NULL;
	const char *problem = "the file is empty";
	const cyaml_err_t failed =
		cyaml_load_data((const uint8_t *)yaml, strlen(yaml), &how,
				&SCHEMA, (cyaml_data_t **)&file, NULL);

	if (failed == CYAML_ERR_LIBYAML_PARSER) {
		problem =
			"invalid YAML; write one `setting: value` per line, "
			"without indentation, and put a value in double quotes "
			"if it has a colon before a space or at its end";
	} else if (failed != CYAML_OK) {
		problem = cause.text[0] ? cause.text : cyaml_strerror(failed);
	} else if (file) {
		problem = take_server(out, file);
		problem = problem ? problem : take_site(out, file);
		problem = problem ? problem : take_rest(out, file);
		cyaml_free(&how, &SCHEMA, file, 0);
	}
	return problem ? err_set(text, ERR_CONFIG, "%s/config.yaml: %s",
				 text_origin(out->dir), problem)
		       : ERR_OK;
}

enum err mail_settings_init(struct mail_settings *out, const char *data_dir,
			    struct err_text *text)
{
	struct config_set *set = site_config(data_dir);
	json_auto_t *site = site_read_record(data_dir, SITE_URL_FILE);

	memset(out, 0, sizeof(*out));
	snprintf(out->url, sizeof(out->url), "%s", json_get_text(site, "url"));
	snprintf(out->former_url, sizeof(out->former_url), "%s",
		 json_get_text(site, "former_url"));
	out->moved_ms = json_get_number(site, "moved_ms");
	snprintf(out->name, sizeof(out->name), "%s",
		 config_get(set)->http.site.name);
	config_free(&set);
	return file_path(out->dir, data_dir, "mail")
		       ? err_set(text, ERR_USAGE, "--data-dir is too long")
		       : ERR_OK;
}

enum err mail_settings_read(struct mail_settings *out, const char *data_dir,
			    struct err_text *text)
{
	char path[FILE_PATH_BYTES], *yaml = NULL;
	enum err e;

	if (mail_settings_init(out, data_dir, text) ||
	    file_path(path, out->dir, "config.yaml"))
		return err_set(text, ERR_USAGE, "--data-dir is too long");
	e = text_read(&yaml, path, MAIL_SETTINGS_BYTES_MAX, text);
	if (e == ERR_NOT_FOUND)
		return err_set(text, e,
			       "%s is missing; run `mail setup`, as "
			       "doc/operations/mail.md describes",
			       text_origin(path));
	if (!e)
		e = mail_settings_parse(out, yaml, text);
	free(yaml);
	if (!e && out->time_zone[0])
		setenv("TZ", out->time_zone, 1);
	tzset();
	return e;
}
