/* One receiver's part of alerts.json: whatever it holds can be told, emptied
 * and stored again. */
#include "admin/json/json.h"
#include "base/assert.h"
#include "node/notify/delivery_state.h"
#include "node/notify/message.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define NOW_MS	    UINT64_C(1800000000000)
#define INPUT_BYTES 4096u

static void tell(const json_t *notice)
{
	const struct notice_sender from = {"here", "net"};
	json_t *message = notice_message(notice, &from);
	char *body = json_dumps(message, JSON_COMPACT);

	assert(body);
	notice_environment_free(notice_environment(message, (char *[]){NULL}));
	free(body);
	json_decref(message);
}

static void live(struct diary *d)
{
	json_t *notice = notice_new("A", "warning", "It is so.", NOW_MS);
	json_t *before;
	const char *key;

	json_put(notice, "key", json_string("A/"));
	diary_fire(d, notice, 1000, NOW_MS);
	if (diary_next_event(d))
		diary_event(d, NULL, NOW_MS);
	before = json_copy(d->firing);
	json_object_foreach (before, key, notice)
		diary_clear(d, key, NOW_MS);
	json_decref(before);
	(void)diary_expire(d, NOW_MS);
	while ((notice = diary_next(d))) {
		tell(notice);
		diary_failed(notice);
		diary_delivered(d, notice);
	}
	assert(json_array_size(d->outbox) == 0 && !json_object_size(d->firing));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct diary d;
	json_t *stored;
	char *text;

	if (size > INPUT_BYTES)
		return 0;
	stored = json_loadb((const char *)data, size, 0, NULL);
	diary_init(&d, stored, NOW_MS);
	json_decref(stored);
	live(&d);
	text = json_dumps(d.all, JSON_COMPACT);
	assert(text);
	free(text);
	diary_fini(&d);
	return 0;
}
