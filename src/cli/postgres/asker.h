/* Questions to the node, beside the stream of events, which has cli->client.
 *
 * A question that the node cannot answer yet is repeated until --timeout. */
#ifndef BCAI_CLI_POSTGRES_ASKER_H
#define BCAI_CLI_POSTGRES_ASKER_H

#include "cli/core/cli.h"

struct asker {
	struct cli *cli;
	struct admin_error *error;   /* Borrowed; of the last failure. */
	struct admin_client *client; /* NULL with --node */
};

/* Connect, and check the network that options or a pin name. */
enum err asker_open(struct asker *s) MUST_USE;
/* The stream, too. It may be opened again. */
void asker_close(struct asker *s);

/* `params` is borrowed and may be NULL; *result is the caller's. */
enum err asker_ask(struct asker *s, const char *method, json_t *params,
		   json_t **result) MUST_USE;

/* `result` is lent. */
typedef enum err asker_taker(void *context, size_t index, json_t *result);
/* Ask with each of `questions`, on the socket many at once. Answers are taken
 * in any order. An account that the node does not know gives none. */
enum err asker_ask_each(struct asker *s, const char *method,
			const json_t *questions, asker_taker *take,
			void *context) MUST_USE;

#endif
