/* An installed site: its settings, its user and its systemd units. */
#ifndef BCAI_CLI_SERVER_SITE_H
#define BCAI_CLI_SERVER_SITE_H

#include "admin/json/json.h"
#include "config/config.h"

/* These match the units in contrib/. */
#define SERVICE_USER  "bcai-gov"
#define SERVICE_DIR   "/var/lib/bcai-gov"
#define BACKUP_DIR    "/var/backups/bcai-gov"
#define NODE_UNIT     "bcai-govd.service"
#define BACKUP_UNIT   "bcai-gov-backup.service"
#define BACKUP_TIMER  "bcai-gov-backup.timer"
#define CHANGES_UNIT  "bcai-gov-backup-changes.service"
#define CHANGES_TIMER "bcai-gov-backup-changes.timer"
#define MAIL_UNIT     "bcai-gov-mail.service"
#define DOCTOR_TIMER  "bcai-gov-doctor.timer"

#define SITE_URL_FILE  "public-url.json"
#define SITE_URL_BYTES 272

/* The JSON object in dir/name, or an empty object if there is none. */
json_t *site_read_record(const char *dir, const char *name);
enum err site_write_record(const char *dir, const char *name,
			   const json_t *record,
			   struct err_text *text) MUST_USE;
/* The URL that `setup` recorded, or "". Returns its host name, or NULL for a
 * trial and for a node without a site. */
const char *site_url(char out[SITE_URL_BYTES], const char *data_dir);
bool site_url_has_host(const char *url, const char *host);
/* The settings in config.yaml, or the defaults if that file is invalid. The
 * caller frees them. */
struct config_set *site_config(const char *data_dir);
bool site_serves(const struct config *config, const char *host);

/* Whether systemd and the package's units run this data directory. */
bool site_has_units(const char *data_dir);
/* Print the command that starts this directory's node, and end the line. */
void site_print_start(const char *data_dir);

/* If root works on a service's directory, continue permanently as the service's
 * user. Checks then have the service's permissions, and that user's settings
 * cannot make root run a command or send a file. */
enum err site_become_owner(const char *data_dir,
			   struct err_text *text) MUST_USE;

#endif
