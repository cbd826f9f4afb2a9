/* A check of a backup file with a time limit, because its directory may be on a
 * mount that hangs. */
#ifndef BCAI_CLI_DATA_BACKUP_PROBE_H
#define BCAI_CLI_DATA_BACKUP_PROBE_H

#include <stdint.h>

struct backup_probe {
	int error; /* errno of stat(), or ETIMEDOUT; 0 on success */
	uint64_t size;
};

struct backup_probe backup_probe(const char *path, uint64_t timeout_ms);

#endif
