#include "admin/json/json_file.h"

#include "base/files.h"
#include "base/json_bounds.h"
#include "base/text.h"

#include <stdlib.h>

enum err json_file_read(json_t **out, const char *path, size_t max,
			struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read(&data, &size, path, max, text);

	*out = NULL;
	if (e)
		return e;
	e = json_bounds_check((struct bytes){data, size}, JSON_BOUNDS_VALUES,
			      text_origin(path), text);
	if (!e)
		*out = json_loadb((const char *)data, size, 0, NULL);
	free(data);
	return e;
}
