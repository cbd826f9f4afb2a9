/* The directories into which `db wipe` and `restore` have moved old data. No
 * command deletes them, because they may be the only copy, so the commands that
 * concern disk space list them. */
#ifndef BCAI_CLI_DATA_SET_ASIDE_H
#define BCAI_CLI_DATA_SET_ASIDE_H

#include <jansson.h>

/* The name of the first wipe's directory. Later wipes append "-2", "-3", … */
#define SET_ASIDE_NAME "before-wipe"

/* Add the field `set_aside`, a list of {path, bytes}, unless it is empty. */
void set_aside_put(json_t *result, const char *data_dir);
/* Print that field, if present, and how to free the space. */
void set_aside_show(const json_t *result);

#endif
