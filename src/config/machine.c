#include "config/machine.h"

#include "base/files.h"
#include "base/log.h"
#include "base/text.h"

#include <stdlib.h>
#include <string.h>

/* Written at every boot, before network-online.target. */
#define INSTANCE_FILE "/run/cloud-init/.instance-id"
#define ID_BYTES_MAX  1024U
/* The ID of any machine that could not reach its metadata service at boot. */
#define FALLBACK_ID "iid-datasource-none"

/* NULL if the file is missing or names no machine. The caller frees the ID. */
static char *read_id(const char *path)
{
	char *id = NULL;

	if (!text_read(&id, path, ID_BYTES_MAX, NULL) && id[0] &&
	    strncmp(id, FALLBACK_ID, strlen(FALLBACK_ID)) != 0)
		return id;
	free(id);
	return NULL;
}

/* The error does not name `key recover-sign-log`, because that command alone
 * would dismiss the later backups of a sole validator. */
static enum err compare_or_record(const char *path, const char *id,
				  struct err_text *text)
{
	char *recorded = read_id(path);
	struct err_text why = {""};
	enum err e = ERR_OK;

	if (recorded && strcmp(recorded, id) != 0)
		e = err_set(text, ERR_KEY_ELSEWHERE,
			    "this data comes from another machine; stop the "
			    "node there, and follow \"A node has returned to "
			    "old data\" in doc/operations/recovery.md; on an "
			    "observer, or if the disk "
			    "was moved and is no copy, only delete the file "
			    "\"" MACHINE_MARK "\" in the data directory");
	else if (!recorded && file_replace(path, id, strlen(id), 0640, &why))
		log_warn(NODE, "cannot record this machine: %s", why.text);
	free(recorded);
	return e;
}

enum err machine_claim(const struct config *config, struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (strcmp(config->role, "observer") == 0 ||
	    !file_is_there(config->data_dir, "genesis.json") ||
	    file_path(path, config->data_dir, MACHINE_MARK))
		return ERR_OK;

	char *id = read_id(INSTANCE_FILE);
	const enum err e = id ? compare_or_record(path, id, text) : ERR_OK;

	free(id);
	return e;
}
