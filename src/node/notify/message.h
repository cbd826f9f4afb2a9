/* One thing to tell, as it is kept, and as receivers get it.
 *
 * A notice is a JSON object: name, severity, summary, status (firing or
 * resolved), since_ms, and where they apply runbook, labels, until_ms and
 * repeat. That of a rule has a key, that of a detector its evidence. */
#ifndef BCAI_NODE_NOTIFY_MESSAGE_H
#define BCAI_NODE_NOTIFY_MESSAGE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#define ALERT_MESSAGE_FIRING   "firing"
#define ALERT_MESSAGE_RESOLVED "resolved"

struct alert_origin {
	char node[64];
	const char *network; /* borrowed */
};

json_t *alert_message_new(const char *name, const char *severity,
			  const char *summary, uint64_t since_ms);
bool alert_message_is_event(const json_t *notice);

/* What a command reads and a webhook is sent (doc/operations/notifications.md).
 * Voters' words are as they wrote them in `evidence`, and defused everywhere
 * else. */
json_t *alert_message_body(const json_t *notice,
			   const struct alert_origin *from);

/* A command's environment: BCAI_ALERT_* from that message, and of `own` what
 * finds programs, proxies and the locale. */
char **alert_message_environment(const json_t *message, char *const *own);
void alert_message_environment_free(char **environment);

#endif
