/* A faulty bcai-govd that serves incorrect state snapshots to a joining node.
 * It is linked with --wrap=net_send. The current contents of the file
 * $BCAI_BAD_SOURCE select the fault:
 *
 *   chunk, head, offer, epochs  flip a bit in responses of that type
 *   size                        list a wrong size for the first chunk
 *   silent, exit, none          after two good chunks: stop responding, exit,
 *                               or report that there is no snapshot
 *   outdated                    keep repeating the next offer
 *   empty                       offer no snapshot
 *   slow                        delay each chunk by 150 ms */
#include "base/clock.h"
#include "base/files.h"
#include "net/net.h"
#include "statesync/message.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GOOD_CHUNKS 2u
#define BODY_AT	    (SNAPSHOT_QUESTION_BYTES + 1)

typedef enum err sender(struct net *net, const struct public_key *peer,
			enum net_class class_, uint8_t kind, const void *data,
			size_t size);
sender real_send __asm__("__real_net_send");
sender bad_send __asm__("__wrap_net_send");

static const void *repeat_offer(const void *data, size_t *size)
{
	static struct bytes first;

	if (!first.data)
		first = (struct bytes){mem_copy(data, *size), *size};
	*size = first.size;
	return first.data;
}

/* Returns the new size of the response, or 0 to send nothing. */
static size_t spoil(const char *how, uint8_t *answer, size_t size)
{
	static const char *const TOPICS[] = {"", "offer", "epochs", "head",
					     "chunk"};
	static unsigned chunks;
	const uint8_t topic = answer[0];

	if (topic <= SNAPSHOT_CHUNK && strcmp(how, TOPICS[topic]) == 0)
		answer[topic == SNAPSHOT_HEAD ? BODY_AT + 20 : size - 1] ^= 1;
	if (topic == SNAPSHOT_HEAD && strcmp(how, "size") == 0)
		answer[BODY_AT + 9] ^= 1;
	if (topic == SNAPSHOT_OFFER && strcmp(how, "empty") == 0) {
		answer[SNAPSHOT_QUESTION_BYTES] = SNAPSHOT_NONE;
		return BODY_AT;
	}
	if (topic == SNAPSHOT_OFFER)
		chunks = 0;
	if (topic != SNAPSHOT_CHUNK)
		return size;
	if (strcmp(how, "slow") == 0)
		clock_sleep_ms(150);
	if (++chunks <= GOOD_CHUNKS)
		return size;
	if (strcmp(how, "exit") == 0)
		_exit(EXIT_FAILURE);
	if (strcmp(how, "none") == 0) {
		answer[SNAPSHOT_QUESTION_BYTES] = SNAPSHOT_NONE;
		return BODY_AT;
	}
	return strcmp(how, "silent") == 0 ? 0 : size;
}

enum err bad_send(struct net *net, const struct public_key *peer,
		  enum net_class class_, uint8_t kind, const void *data,
		  size_t size)
{
	uint8_t *how, *answer;
	size_t how_size;
	enum err e = ERR_OK;

	if (kind != WIRE_SNAPSHOT || size <= BODY_AT ||
	    file_read(&how, &how_size, getenv("BCAI_BAD_SOURCE"), 16, NULL))
		return real_send(net, peer, class_, kind, data, size);
	if (*(const uint8_t *)data == SNAPSHOT_OFFER &&
	    strcmp((const char *)how, "outdated") == 0)
		data = repeat_offer(data, &size);
	answer = mem_copy(data, size);
	size = spoil((const char *)how, answer, size);
	if (size > 0)
		e = real_send(net, peer, class_, kind, answer, size);
	free(answer);
	free(how);
	return e;
}
