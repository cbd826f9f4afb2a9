/* Removal of credentials from the URLs in a configuration. */
#ifndef BCAI_BACKUP_REDACT_H
#define BCAI_BACKUP_REDACT_H

#include "backup/format.h"

/* Reduce every URL to its scheme, host and port. This applies to all schemes
 * and to comments; other text is unchanged. Returns the number of changed
 * URLs. */
uint32_t backup_redact(struct writer *w, const char *config);
/* Like backup_redact; returns a string that the caller frees. */
char *backup_redact_text(const char *text);

/* Like backup_redact, from a file into about->config. The caller frees its
 * data. Errors of file_read. */
enum err backup_redact_file(struct backup_about *about, const char *path,
			    struct err_text *text) MUST_USE;

#endif
