#include "cli/data/set_aside.h"

#include "backup/unpack.h"
#include "cli/core/cli.h"
#include "cli/core/render.h"
#include "db/snapshot_file.h"
#include "storage/datadir.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int is_set_aside(const struct dirent *f)
{
	const char *name = f->d_name;

	return strncmp(name, SET_ASIDE_NAME, strlen(SET_ASIDE_NAME)) == 0 ||
	       strncmp(name, UNPACK_OLD_FOLDER, strlen(UNPACK_OLD_FOLDER)) == 0;
}

static void add_part(json_t *list, const char *data_dir, const char *part)
{
	char parent[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	struct dirent **found;
	const int count =
		file_path(parent, data_dir, part)
			? -1
			: scandir(parent, &found, is_set_aside, versionsort);

	if (count < 0)
		return;
	for (int i = 0; i < count; i++) {
		const char *name = found[i]->d_name;

		if (!file_path(path, parent, name)) {
			json_t *row = json_object();

			json_put(row, "path", json_cstring(path));
			json_put(row, "bytes",
				 json_u64(data_dir_bytes(parent, name)));
			json_push(list, row);
		}
		free(found[i]);
	}
	free(found);
}

void set_aside_put(json_t *result, const char *data_dir)
{
	json_t *list = json_array();

	add_part(list, data_dir, "db");
	add_part(list, data_dir, SNAPSHOT_FOLDER);
	if (json_array_size(list) > 0)
		json_put(result, "set_aside", list);
	else
		json_decref(list);
}

void set_aside_show(const json_t *result)
{
	const json_t *list = json_object_get(result, "set_aside"), *row;
	size_t i;

	if (!list)
		return;
	puts("\ndata that \"db wipe\" or \"restore\" has moved aside still "
	     "uses disk space:");
	json_array_foreach (list, i, row)
		printf("%12s  %s\n", show_bytes(json_get_number(row, "bytes")),
		       json_get_text(row, "path"));
	puts("delete these directories with \"rm -r\" only if another node or "
	     "a backup has the blocks that you need");
}
