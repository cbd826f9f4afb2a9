/* A backup as a running node sends it. SPEC backup 5. */
#ifndef BCAI_CLI_DATA_BACKUP_STREAM_H
#define BCAI_CLI_DATA_BACKUP_STREAM_H

#include "backup/format.h"
#include "cli/core/cli.h"

struct backup_stream;

/* Asks the node that cli->client is connected with. */
enum err backup_stream_open(struct backup_stream **out, struct cli *cli,
			    struct admin_error *error) MUST_USE;
void backup_stream_close(struct backup_stream **s);

/* As backup_source_about and backup_source_write; the configuration is lent
 * until the second is called. ERR_UNREACHABLE: the node broke off. ERR_TIMEOUT.
 */
enum err backup_stream_about(struct backup_stream *s, struct backup_about *out,
			     struct err_text *text) MUST_USE;
enum err backup_stream_write(struct backup_stream *s, backup_sink *sink,
			     void *context, struct err_text *text) MUST_USE;

#endif
