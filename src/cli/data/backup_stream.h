/* Client for the backup stream of a running node. SPEC backup 5. */
#ifndef BCAI_CLI_DATA_BACKUP_STREAM_H
#define BCAI_CLI_DATA_BACKUP_STREAM_H

#include "backup/format.h"
#include "cli/core/cli.h"

struct backup_stream;

/* Request a backup from the node that cli->client is connected to. */
enum err backup_stream_open(struct backup_stream **out, struct cli *cli,
			    struct admin_error *error) MUST_USE;
/* Whether the node runs with private settings, wherever they came from. */
bool backup_stream_is_private(const struct backup_stream *s);
void backup_stream_close(struct backup_stream **s);

/* Equivalents of backup_source_about and backup_source_write. The configuration
 * in *out is valid until backup_stream_write is called. Errors: ERR_UNREACHABLE
 * if the node aborts the backup, ERR_TIMEOUT. */
enum err backup_stream_about(struct backup_stream *s, struct backup_about *out,
			     struct err_text *text) MUST_USE;
enum err backup_stream_write(struct backup_stream *s, backup_sink *sink,
			     void *context, struct err_text *text) MUST_USE;

#endif
