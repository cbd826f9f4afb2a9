#include "cli/server/standby.h"

#include "base/files.h"
#include "base/owner.h"
#include "cli/core/render.h"
#include "cli/server/site.h"

#include <errno.h>
#include <string.h>

enum err standby_begin(const char *data_dir, const char *host, bool is_drill,
		       struct err_text *text)
{
	json_auto_t *record =
		json_pack("{s:s, s:b}", "host", host, "drill", is_drill);

	return site_write_record(data_dir, STANDBY_FILE, record, text);
}

bool standby_is_on(const char *data_dir)
{
	return file_is_there(data_dir, STANDBY_FILE);
}

bool standby_is_drill(const char *data_dir)
{
	json_auto_t *record = site_read_record(data_dir, STANDBY_FILE);

	return json_get_flag(record, "drill");
}

bool standby_awaits(const char *data_dir, const char *url)
{
	json_auto_t *record = site_read_record(data_dir, STANDBY_FILE);

	return site_url_has_host(url, json_get_text(record, "host"));
}

void standby_end(const char *data_dir, json_t *findings)
{
	char path[FILE_PATH_BYTES];

	if (!standby_is_on(data_dir))
		return;
	if (standby_is_drill(data_dir))
		add_finding(
			findings, "standby", false,
			"a drill cannot become the site; restore the backup "
			"into another directory, with the site's host name");
	else if (file_path(path, data_dir, STANDBY_FILE) ||
		 (owner_unlink(path) != 0 && errno != ENOENT))
		add_finding(findings, "standby", false,
			    "cannot delete " STANDBY_FILE
			    ": %s; repeat this command as the node's user",
			    strerror(errno));
	else
		add_finding(findings, "standby", true,
			    "ended; this server may now send mail and copy "
			    "backups");
}

void standby_report(const char *data_dir, json_t *findings)
{
	char url[SITE_URL_BYTES];
	const char *host = site_url(url, data_dir);

	if (standby_is_drill(data_dir))
		add_finding_warning(
			findings, "standby",
			"this is a drill, so it sends no mail and copies no "
			"backup; delete its directory afterwards");
	else if (standby_is_on(data_dir))
		add_finding_warning(
			findings, "standby",
			STANDBY_NOTE
			"%s; if it has replaced the old server, you can "
			"confirm with: bcai-gov setup %s --activate "
			"--data-dir %s",
			standby_awaits(data_dir, url)
				? " until its URL leads here"
				: ", because the backup has another host name",
			host ? host : "localhost", data_dir);
}
