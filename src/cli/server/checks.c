#include "cli/server/checks.h"

#include "base/clock.h"
#include "cli/core/render.h"
#include "cli/data/backup_access.h"
#include "cli/data/backup_copy.h"
#include "cli/data/backup_probe.h"
#include "cli/data/backup_state.h"
#include "cli/mail/service.h"
#include "cli/server/direct.h"
#include "cli/server/host.h"
#include "cli/server/server.h"
#include "cli/server/standby.h"
#include "crypto/passphrase.h"
#include "storage/backupmark.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

/* A day, with a margin for the timer's random delay and for summer time. */
#define BACKUP_AGE_MAX_MS (UINT64_C(27) * 3600000)

static void check_name(json_t *findings, const char *host,
		       const struct config *config)
{
	struct err_text text;
	bool is_local;

	if (host_resolve(host, &is_local, &text))
		add_finding(findings, "name", false,
			    "%s; check its DNS record and registration",
			    text.text);
	else if (config->http.hosts[0] && !site_serves(config, host))
		add_finding(findings, "name", false,
			    "the site was set up for %s, but http.hosts lacks "
			    "that name; run setup with the current name",
			    host);
	else
		add_finding(findings, "name", true, "%s resolves to %s", host,
			    is_local
				    ? "this machine"
				    : "another address, as it does behind NAT");
}

/* `enabled_by` is the unit that starts `unit` at boot. */
static bool check_unit(json_t *findings, const char *row, const char *unit,
		       const char *enabled_by)
{
	struct err_text text;

	if (host_systemctl("is-active", unit, &text))
		add_finding(findings, row, false,
			    "%s is not active; run: systemctl start %s", unit,
			    unit);
	else if (host_systemctl("is-enabled", enabled_by, &text))
		add_finding(
			findings, row, false,
			"%s does not start at boot; run: systemctl enable %s",
			unit, enabled_by);
	else
		return true;
	return false;
}

void site_check_direct(json_t *findings, const char *host)
{
	struct err_text text;

	if (access(PROXY_SITE_FILE, F_OK) == 0 &&
	    !host_systemctl("is-enabled", "caddy.service", &text))
		add_finding(findings, "proxy", false,
			    "Caddy would take port 443 from the node at boot; "
			    "run: systemctl disable --now caddy");
	if (!direct_has_renewal(host))
		add_finding_warning(
			findings, "renewal",
			"certbot is not set up to renew and install the "
			"certificate of %s; see " DIRECT_GUIDE,
			host);
	else if (check_unit(findings, "renewal", RENEWAL_TIMER, RENEWAL_TIMER))
		add_finding(findings, "renewal", true,
			    RENEWAL_TIMER
			    " is active, and certbot has settings for %s",
			    host);
}

static void check_units(json_t *findings, const char *dir, const char *host,
			const struct config *config)
{
	check_unit(findings, "service", NODE_UNIT, NODE_UNIT);
	if (direct_is_configured(config))
		site_check_direct(findings, host);
	else if (access(PROXY_SITE_FILE, F_OK) == 0 &&
		 check_unit(findings, "proxy", "caddy.service",
			    "caddy.service"))
		add_finding(findings, "proxy", true,
			    "Caddy is running, and starts at boot");
	if (check_unit(findings, "backup", BACKUP_TIMER, BACKUP_TIMER))
		check_unit(findings, "backup", CHANGES_TIMER, BACKUP_TIMER);
	if (file_is_there(dir, MAIL_SETTINGS_FILE))
		check_unit(findings, "mail", MAIL_UNIT, MAIL_UNIT);
}

static void check_passphrase(json_t *findings, const char *dir)
{
	struct passphrase *passphrase = NULL;
	struct err_text text = {""};
	char path[FILE_PATH_BYTES];

	if (file_path(path, dir, BACKUP_PASSPHRASE_FILE) ||
	    passphrase_from_file(&passphrase, path, &text))
		add_finding(findings, "backup", false,
			    "backups need their passphrase: %s; put your copy "
			    "there, for the node's user with mode 600",
			    text.text);
	passphrase_free(&passphrase);
}

/* Returns false, with the cause. The units are checked too, because a run that
 * is killed or cannot start records nothing. */
static bool backups_work(const struct cli *cli, uint64_t age_ms,
			 struct err_text *why)
{
	const char *dir = cli->data_dir;
	json_t *state = site_read_record(dir, BACKUP_STATE_FILE);
	const char *file = json_get_text(state, "file"),
		   *error = json_get_text(state, "error");
	const int failure =
		file[0] ? backup_probe(file, cli->timeout_ms).error : 0;
	enum err e = ERR_OK;

	/* Another account may be unable to enter the directory. */
	if (failure && failure != ENOENT && failure != EACCES)
		e = err_set(why, ERR_IO,
			    "cannot reach the last backup, %s: %s; check the "
			    "mount of its directory",
			    file, strerror(failure));
	else if (error[0])
		e = err_set(why, ERR_IO, "the last attempt failed: %s", error);
	else if (age_ms > BACKUP_AGE_MAX_MS)
		e = err_set(why, ERR_IO, "the last backup is %s old",
			    show_duration(age_ms));
	else if (failure == ENOENT)
		e = err_set(why, ERR_IO, "the last backup, %s, is missing",
			    file);
	else if (!json_get_text(state, "copy_error")[0] &&
		 site_has_units(dir) &&
		 !host_systemctl("is-failed", CHANGES_UNIT, why))
		e = err_set(why, ERR_IO, CHANGES_UNIT " has failed");
	json_decref(state);
	return !e;
}

/* Other nodes may have another schedule, so they only get a warning. */
static void check_backups(const struct cli *cli, json_t *findings, bool is_site)
{
	const char *dir = cli->data_dir;
	const uint64_t made_ms = backup_mark_read(dir);
	const uint64_t age_ms =
		made_ms ? clock_span_ms(made_ms, clock_wall_ms()) : 0;
	struct err_text why;
	const bool work = backups_work(cli, age_ms, &why);

	if (!work && is_site)
		add_finding(findings, "backup", false, "%s%s", why.text,
			    site_has_units(dir)
				    ? "; see journalctl -u 'bcai-gov-backup*'"
				    : "");
	else if (!work)
		add_finding_warning(findings, "backup", "%s", why.text);
	else if (is_site && made_ms && !backup_state_has_keys(dir))
		add_finding(
			findings, "backup", false,
			"no recorded backup includes the keys, so none can "
			"restore the site; run backup create FILE --with-keys");
	else if (is_site && made_ms)
		add_finding(findings, "backup", true,
			    "the last backup was verified at %s",
			    show_time(made_ms));
}

static bool is_listed(const struct cli *cli, const json_t *list,
		      const char *path)
{
	const json_t *size = json_object_get(list, basename(path));

	if (!size || json_is_null(size))
		return size != NULL;

	const struct backup_probe local = backup_probe(path, cli->timeout_ms);

	return local.error ||
	       json_get_number(list, basename(path)) == local.size;
}

/* A timer may replace the copy while the list is made. */
static void check_destination(const struct cli *cli, json_t *findings,
			      const struct config *config, const char *copied)
{
	struct err_text text = {""};
	json_auto_t *list = NULL;
	const enum err e = backup_copy_list(cli, config, &list, &text);
	json_auto_t *state = site_read_record(cli->data_dir, BACKUP_STATE_FILE);
	const char *later = backup_copy_find_unknown(state, list);

	if (e)
		add_finding(findings, "copy", false, "backup_list failed: %s",
			    text.text);
	else if (later)
		add_finding(findings, "copy", false,
			    "the destination has a later backup that this "
			    "server has no record of, %s; ballots may be lost, "
			    "or a second server runs; see \"After a provider's "
			    "snapshot\" in operations/site.md",
			    later);
	else if (strcmp(json_get_text(state, "file"), copied) != 0)
		add_finding_warning(
			findings, "copy",
			"not verified, because a new backup is being copied");
	else if (!is_listed(cli, list, copied))
		add_finding(findings, "copy", false,
			    "%s is missing at the destination, or has another "
			    "size; check the storage, and make a new backup",
			    basename(copied));
	else
		add_finding(
			findings, "copy", true,
			"backup_copy succeeded, and the destination lists %s",
			basename(copied));
}

void site_check_copy(const struct cli *cli, json_t *findings)
{
	struct config_set *set = site_config(cli->data_dir);
	json_t *state = site_read_record(cli->data_dir, BACKUP_STATE_FILE);
	const char *error = json_get_text(state, "copy_error");

	if (!config_get(set)->backup_copy[0])
		add_finding_warning(
			findings, "copy",
			"set backup_copy, so that the backups survive the loss "
			"of this server; see operations/site.md");
	else if (error[0])
		add_finding(findings, "copy", false, "backup_copy failed: %s",
			    error);
	else if (!json_equal(json_object_get(state, "file"),
			     json_object_get(state, "copied")))
		add_finding_warning(findings, "copy",
				    "the last backup has not been copied yet");
	else if (!config_get(set)->backup_list[0])
		add_finding_warning(
			findings, "copy",
			"backup_copy succeeded for %s, but the copy is not "
			"verified; set backup_list, as in operations/site.md",
			json_get_text(state, "copied"));
	else
		check_destination(cli, findings, config_get(set),
				  json_get_text(state, "copied"));
	json_decref(state);
	config_free(&set);
}

static void check_alerts(json_t *findings, const char *dir, bool is_wanted)
{
	struct mail_settings settings;
	struct err_text text;

	if (mail_settings_read(&settings, dir, &text) || !settings.admin[0]) {
		if (is_wanted)
			add_finding_warning(
				findings, "alerts",
				"failures are mailed to nobody; run mail setup "
				"with admin=ADDRESS");
	} else if (site_has_units(dir) &&
		   check_unit(findings, "alerts", DOCTOR_TIMER, DOCTOR_TIMER)) {
		add_finding(findings, "alerts", true,
			    DOCTOR_TIMER " is active; the recipient is %s",
			    settings.admin);
	}
}

void site_check(struct cli *cli, json_t *findings, bool notifies)
{
	const char *dir = cli->data_dir;
	char url[SITE_URL_BYTES];
	const char *host = site_url(url, dir);
	struct config_set *set;
	struct err_text text;

	if (site_become_owner(dir, &text))
		add_finding_warning(findings, "site", "checked as root: %s",
				    text.text);
	set = site_config(dir);
	standby_report(dir, findings);
	if (host)
		check_name(findings, host, config_get(set));
	if (host && site_has_units(dir))
		check_units(findings, dir, host, config_get(set));
	if (host)
		check_passphrase(findings, dir);
	check_backups(cli, findings, host != NULL);
	if (host || config_get(set)->backup_copy[0])
		site_check_copy(cli, findings);
	mail_service_check(cli, findings, !notifies);
	check_alerts(findings, dir, host || notifies);
	config_free(&set);
}
