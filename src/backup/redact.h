/* A configuration without the credentials in its URLs. */
#ifndef BCAI_BACKUP_REDACT_H
#define BCAI_BACKUP_REDACT_H

#include "backup/format.h"

/* Of each URL, whatever its scheme and also in comments, scheme, host and port
 * stay; all other text stays as it is. Returns how many lost something. */
uint32_t backup_redact(struct writer *w, const char *config);
/* The same as a string, which is the caller's. */
char *backup_redact_text(const char *text);

/* The same of a file, into about->config, whose data is the caller's to free.
 * Those of file_read. */
enum err backup_redact_file(struct backup_about *about, const char *path,
			    struct err_text *text) MUST_USE;

#endif
