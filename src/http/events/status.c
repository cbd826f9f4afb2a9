#include "http/events/status.h"

#include "admin/json/json.h"
#include "base/arena.h"

#include <stdlib.h>

#define POLL_S 1.
/* A node that misses this many polls is reported as not ready. */
#define MISSED_MAX 10U

struct status {
	struct ev_loop *loop;
	struct calls *calls;
	status_changed *changed;
	void *arg;
	struct waiter waiter;
	ev_timer poll;
	json_t *value; /* NULL until the first response */
	struct event event;
	uint64_t changes, missed;
};

/* Each JSON boolean has a single instance. */
static bool flag_differs(const json_t *a, const json_t *b, const char *name)
{
	return json_object_get(a, name) != json_object_get(b, name);
}

/* Steals `value`. */
static void publish(struct status *s, json_t *value)
{
	const bool is_change =
		flag_differs(value, s->value, "ready") ||
		flag_differs(value, s->value, "quorum") ||
		flag_differs(value, s->value, "meeting_in_session");

	json_decref(s->value);
	s->value = value;
	buffer_drop(&s->event.text);
	event_init(&s->event, value);
	if (!is_change)
		return;
	s->changes++;
	s->changed(s->arg, &s->event);
}

static void on_status(void *arg, const struct answer *answer)
{
	json_t *result = answer_result(answer);
	struct status *s = arg;
	json_t *value;

	if (!result)
		return;
	value = json_pack("{s:s}", "type", event_type_name(EVENT_STATUS));
	for (const struct rpc_field *f = event_fields(EVENT_STATUS); f->name;
	     f++) {
		json_t *field = json_object_get(result, f->name);

		if (field)
			json_put(value, f->name, json_incref(field));
	}
	json_put(value, "protocol_supported",
		 json_incref(json_object_get(
			 json_object_get(result, "protocol"), "version")));
	json_decref(result);
	s->missed = 0;
	publish(s, value);
}

static void on_poll(struct ev_loop *loop, ev_timer *w, int events)
{
	struct question q = {.method = "node.status"};
	struct status *s = w->data;

	(void)loop;
	(void)events;
	if (s->missed++ == MISSED_MAX && s->value) {
		json_t *value = json_copy(s->value);

		json_put(value, "ready", json_false());
		json_object_del(value, "quorum");
		publish(s, value);
	}
	if (s->waiter.call)
		return;
	q.params = json_object();
	calls_ask(s->calls, &s->waiter, &q);
}

void status_read(const struct status *status, struct buffer *out,
		 uint64_t *seen)
{
	const struct buffer *text = status->event.text;

	if (*seen != status->changes)
		buffer_add(out, text->data, text->size);
	*seen = status->changes;
}

bool status_has_meeting(const struct status *status)
{
	return json_get_flag(status->value, "meeting_in_session");
}

struct status *status_new(struct ev_loop *loop, struct calls *calls,
			  status_changed *changed, void *arg)
{
	struct status *s = mem_alloc(sizeof(*s));

	s->loop = loop;
	s->calls = calls;
	s->changed = changed;
	s->arg = arg;
	s->waiter = (struct waiter){.done = on_status, .arg = s};
	ev_timer_init(&s->poll, on_poll, 0., POLL_S);
	s->poll.data = s;
	ev_timer_start(loop, &s->poll);
	return s;
}

void status_free(struct status **status)
{
	struct status *s = *status;

	if (!s)
		return;
	ev_timer_stop(s->loop, &s->poll);
	calls_cancel(s->calls, &s->waiter);
	buffer_drop(&s->event.text);
	json_decref(s->value);
	free(s);
	*status = NULL;
}
