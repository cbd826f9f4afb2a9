#include "cli/server/site.h"

#include "base/files.h"
#include "base/owner.h"
#include "chain/url.h"
#include "config/privacy.h"
#include "storage/datadir.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

json_t *site_read_record(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	json_t *record = file_path(path, dir, name)
				 ? NULL
				 : json_load_file(path, 0, NULL);

	if (json_is_object(record))
		return record;
	json_decref(record);
	return json_object();
}

enum err site_write_record(const char *dir, const char *name,
			   const json_t *record, struct err_text *text)
{
	char path[FILE_PATH_BYTES], *data = json_dumps(record, 0);
	enum err e = data ? file_path(path, dir, name) : ERR_NO_MEMORY;

	if (!e)
		e = file_replace(path, data, strlen(data), 0640, text);
	free(data);
	return e;
}

const char *site_url(char out[SITE_URL_BYTES], const char *data_dir)
{
	static const char SCHEME[] = "https://", TRIAL[] = "https://localhost:";
	json_t *record = site_read_record(data_dir, SITE_URL_FILE);

	snprintf(out, SITE_URL_BYTES, "%s", json_get_text(record, "url"));
	json_decref(record);
	if (strncmp(out, TRIAL, strlen(TRIAL)) == 0)
		return NULL;
	return strncmp(out, SCHEME, strlen(SCHEME)) == 0 ? out + strlen(SCHEME)
							 : NULL;
}

bool site_url_has_host(const char *url, const char *host)
{
	struct url parts;

	return url_parse(&parts, url) && url_has_host(&parts, host);
}

struct config_set *site_config(const char *data_dir)
{
	struct config_set *set = config_new();
	char path[FILE_PATH_BYTES];
	struct err_text text;

	if (!file_path(path, data_dir, "config.yaml") &&
	    !config_load_file(set, path, &text) &&
	    !privacy_apply(set, data_dir, &text))
		return set;
	config_free(&set);
	return config_new();
}

bool site_serves(const struct config *config, const char *host)
{
	const char *hosts = config->http.hosts;

	while (*(hosts += strspn(hosts, ", "))) {
		const size_t size = strcspn(hosts, ", ");

		if (size == strlen(host) && strncasecmp(hosts, host, size) == 0)
			return config->http.listen[0];
		hosts += size;
	}
	return false;
}

static bool has_unit(const char *name)
{
	return file_is_there("/lib/systemd/system", name) ||
	       file_is_there("/etc/systemd/system", name);
}

bool site_has_units(const char *data_dir)
{
	struct stat given, service;

	return stat(data_dir, &given) == 0 &&
	       stat(SERVICE_DIR, &service) == 0 &&
	       given.st_dev == service.st_dev &&
	       given.st_ino == service.st_ino &&
	       file_is_there("/run/systemd", "system") && has_unit(NODE_UNIT) &&
	       has_unit(BACKUP_TIMER);
}

void site_print_start(const char *data_dir)
{
	if (site_has_units(data_dir))
		puts("systemctl start bcai-govd");
	else
		printf("bcai-govd --data-dir %s\n", data_dir);
}

enum err site_become_owner(const char *data_dir, struct err_text *text)
{
	const struct passwd *user;
	struct owner_ids ids;

	if (geteuid() != 0 || !data_dir_service_user(&ids, data_dir))
		return ERR_OK;
	user = getpwuid(ids.uid);
	if ((user ? initgroups(user->pw_name, ids.gid) : setgroups(0, NULL)) !=
		    0 ||
	    setgid(ids.gid) != 0 || setuid(ids.uid) != 0 ||
	    setenv("HOME", user ? user->pw_dir : data_dir, 1) != 0)
		return file_fail(text, errno, "switch to the owner of",
				 data_dir);
	return ERR_OK;
}
