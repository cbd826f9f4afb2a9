#include "node/notify/channel.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"

#define PAUSE_DOUBLINGS	  6u /* to 64 s */
#define RETRY_AFTER_MAX_S 300u

static uint64_t least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static void note_failure(struct channel *c, const struct delivery *d)
{
	const uint64_t now_ms = clock_mono_ms();

	c->failed++;
	c->retry_ms = now_ms + (1000u << least(c->failures++, PAUSE_DOUBLINGS));
	c->quiet_until_ms =
		now_ms + 1000 * least(d->retry_after_s, RETRY_AFTER_MAX_S);
	err_set(&c->trouble, ERR_IO, "%s", d->text);
	if (!c->is_troubled)
		log_warn(NODE, "alerts.%s: delivery failed, will retry: %s",
			 c->name, d->text);
	c->is_troubled = true;
	if (c->under_way)
		delivery_state_failed(c->under_way);
}

void channel_works(struct channel *c)
{
	const json_t *next = delivery_state_next(&c->delivery);

	c->failures = 0;
	c->retry_ms = 0;
	if (!c->is_troubled || (next && delivery_state_was_tried(next)))
		return;
	log_info(NODE, "alerts.%s: delivery works again", c->name);
	c->is_troubled = false;
}

static void on_done(void *context, const struct delivery *d)
{
	struct channel *c = context;

	if (d->ok) {
		c->delivered++;
		delivery_state_delivered(&c->delivery, c->under_way);
		channel_works(c);
	} else {
		note_failure(c, d);
	}
	json_decref(c->under_way);
	c->under_way = NULL;
}

void channel_init(struct channel *c, const char *name,
		  const struct alert_sender *how, json_t *stored)
{
	*c = (struct channel){.name = name, .courier = *how};
	c->courier.done = on_done;
	c->courier.context = c;
	delivery_state_init(&c->delivery, stored, network_time_ms());
}

void channel_fini(struct channel *c)
{
	alert_sender_cancel(&c->courier);
	json_decref(c->under_way);
	delivery_state_fini(&c->delivery);
}

void channel_turn(struct channel *c, const struct alert_origin *from)
{
	const uint64_t now_ms = clock_mono_ms();
	const uint32_t old =
		delivery_state_expire(&c->delivery, network_time_ms());
	json_t *notice = delivery_state_next(&c->delivery), *message;

	if (old)
		log_error(NODE,
			  "alerts.%s: dropped %u notification(s) that could "
			  "not be delivered within a day",
			  c->name, old);
	/* The retry delay applies only to a notice that has failed before, not
	 * to a new notice. */
	if (!notice || alert_sender_is_out(&c->courier) ||
	    now_ms < c->quiet_until_ms ||
	    (delivery_state_was_tried(notice) && now_ms < c->retry_ms))
		return;
	c->under_way = json_incref(notice);
	message = alert_message_body(notice, from);
	alert_sender_send(&c->courier, message);
	json_decref(message);
}
