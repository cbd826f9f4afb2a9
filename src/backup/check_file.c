#include "backup/check_file.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/files.h"

#include <stdlib.h>
#include <string.h>

#define FILE_BYTES_MAX (64U << 20)

static void ensure_object(json_t *record, const char *name)
{
	if (!json_is_object(json_object_get(record, name)))
		json_object_set_new(record, name, json_object());
}

json_t *backup_check_file_load(const char *data_dir)
{
	char path[FILE_PATH_BYTES];
	json_t *record = NULL;
	uint8_t *data = NULL;
	size_t size = 0;

	if (!file_path(path, data_dir, BACKUP_CHECK_FILE) &&
	    !file_read(&data, &size, path, FILE_BYTES_MAX, NULL))
		record = json_loadb((const char *)data, size, 0, NULL);
	free(data);
	if (!json_is_object(record)) {
		json_decref(record);
		record = json_object();
	}
	ensure_object(record, "later");
	ensure_object(record, "dismissed");
	return record;
}

enum err backup_check_file_save(const json_t *record, const char *data_dir,
				struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	char *data = json_dumps(record, JSON_INDENT(1));
	enum err e = file_path(path, data_dir, BACKUP_CHECK_FILE);

	assert(data);
	if (!e)
		e = file_replace(path, data, strlen(data), 0640, text);
	free(data);
	return e;
}

static void dismiss_unknown(json_t *record)
{
	/* Known backups are still compared from the height of their check. */
	if (json_object_size(json_object_get(record, "later")) == 0)
		json_object_del(record, "height");
	json_object_del(record, "first_new");
	json_object_set_new(record, "confirmed_ms",
			    json_integer((json_int_t)clock_wall_ms()));
}

void backup_check_file_confirm(json_t *record)
{
	json_t *later = json_object_get(record, "later");

	json_object_update(json_object_get(record, "dismissed"), later);
	json_object_clear(later);
	dismiss_unknown(record);
}

enum err backup_check_file_confirm_stopped(const char *data_dir,
					   const char *later,
					   struct err_text *text)
{
	json_auto_t *record = backup_check_file_load(data_dir);

	if (later[0])
		json_object_set_new(json_object_get(record, "later"), later,
				    json_true());
	dismiss_unknown(record);
	return backup_check_file_save(record, data_dir, text);
}
