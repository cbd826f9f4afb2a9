/* Fuzz target for one receiver's delivery state in alerts.json. Any state that
 * is loaded can be delivered, drained and stored again. */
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
	const struct alert_origin from = {"here", "net", "here"};
	json_t *message = alert_message_body(notice, &from);
	char *body = json_dumps(message, JSON_COMPACT);

	assert(body);
	alert_message_environment_free(
		alert_message_environment(message, (char *[]){NULL}));
	free(body);
	json_decref(message);
}

static void live(struct delivery_state *d)
{
	json_t *notice = alert_message_new("A", "warning", "It is so.", NOW_MS);
	json_t *before;
	const char *key;

	json_put(notice, "key", json_string("A/"));
	delivery_state_fire(d, notice, 1000, NOW_MS);
	if (delivery_state_next_event(d))
		delivery_state_event(d, NULL, NOW_MS);
	before = json_copy(d->firing);
	json_object_foreach (before, key, notice)
		delivery_state_clear(d, key, NOW_MS);
	json_decref(before);
	(void)delivery_state_expire(d, NOW_MS);
	while ((notice = delivery_state_next(d))) {
		tell(notice);
		delivery_state_failed(notice);
		delivery_state_delivered(d, notice);
	}
	assert(json_array_size(d->outbox) == 0 && !json_object_size(d->firing));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct delivery_state d;
	json_t *stored;
	char *text;

	if (size > INPUT_BYTES)
		return 0;
	stored = json_loadb((const char *)data, size, 0, NULL);
	delivery_state_init(&d, stored, NOW_MS);
	json_decref(stored);
	live(&d);
	text = json_dumps(d.all, JSON_COMPACT);
	assert(text);
	free(text);
	delivery_state_fini(&d);
	return 0;
}
