#include "node/notify/notify.h"

#include "admin/json/json.h"
#include "admin/json/json_file.h"
#include "admin/methods/hidden_texts.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/span.h"
#include "config/alert_check.h"
#include "net/address.h"
#include "node/commit/commit.h"
#include "node/monitor/concerned.h"
#include "node/notify/channel.h"
#include "node/notify/collect.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

/* An unnamed node's alerts are identified by this prefix of its key. It is not
 * the label from the log, because receivers group alerts by this value. */
#define INSTANCE_KEY_BYTES 6u

#define DIARIES_FILE  "alerts.json"
#define DIARIES_BYTES (4u << 20)
/* After this many consecutive failures, a receiver counts as unreachable. */
#define FAILURES_LOST 3u
/* Delay of the first ping. A node in a crash loop does not run long enough for
 * any rule to fire, so it must not report that it is alive. */
#define FIRST_PING_MS 45000u

/* One receiver's part in `monitor test`. */
struct trial {
	struct notify *notify;
	struct alert_sender courier;
	json_t *result;
};

struct notify {
	struct node *n;
	struct chain_http *http;
	struct alert_origin from;
	struct collector *news;
	struct channel channels[LABEL_RECEIVER_COUNT];
	uint64_t ping_every_ms, ping_ms;
	struct err_text misconfigured;

	struct background_job *storing;
	char *stored; /* the text that `storing` writes */
	bool is_unstored;
	struct err_text store_trouble;

	struct trial trials[LABEL_RECEIVER_COUNT];
	uint32_t trials_out;
	uint64_t ticket;
};

static bool is_named(const struct channel *c)
{
	return c->courier.address[0] != '\0';
}

/* --- Stored delivery states --- */

static json_t *read_diaries(struct node *n)
{
	struct err_text text = {"not valid JSON"};
	json_t *all;
	enum err e = json_file_read(&all, node_path(n, DIARIES_FILE),
				    DIARIES_BYTES, &text);

	if (!all && e != ERR_NOT_FOUND)
		log_warn(NODE,
			 "cannot load the record of sent alerts, so some may "
			 "be sent again: %s: %s",
			 DIARIES_FILE, text.text);
	if (json_is_string(json_object_get(all, "genesis"))) {
		json_t *own = json_hash(&n->genesis_hash);

		if (!json_equal(own, json_object_get(all, "genesis")))
			json_object_clear(all);
		json_decref(own);
	}
	admin_hide_titles(n->admin, all);
	return all;
}

/* Serialise the delivery states. Returns false if the file is up to date. */
static bool dump_diaries(struct notify *t)
{
	json_t *all = json_object();
	bool changed = t->is_unstored;

	json_put(all, "genesis", json_hash(&t->n->genesis_hash));
	for (size_t i = 0; i < RECEIVER_PING; i++) {
		struct channel *c = &t->channels[i];

		if (!is_named(c))
			continue;
		json_put(all, c->name, json_incref(c->delivery.all));
		changed = changed || c->delivery.changed;
		c->delivery.changed = false;
	}
	if (changed) {
		free(t->stored);
		t->stored = json_dumps(all, JSON_COMPACT);
		assert(t->stored);
	}
	json_decref(all);
	return t->is_unstored = changed;
}

static enum err write_diaries(void *context, const atomic_bool *stop,
			      struct err_text *text)
{
	const struct notify *t = context;
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, t->n->config->data_dir, DIARIES_FILE);

	(void)stop;
	return e ? e
		 : file_replace(path, t->stored, strlen(t->stored), 0640, text);
}

static void on_written(void *context, enum err e, const char *text)
{
	struct notify *t = context;

	if (e && !t->store_trouble.text[0])
		log_warn(NODE,
			 "cannot save the record of sent alerts, so some may "
			 "be sent again after a restart: %s",
			 text);
	err_set(&t->store_trouble, e, "%s", e ? text : "");
	t->is_unstored = e != ERR_OK;
}

/* --- Opening and closing --- */

static void open_channel(struct notify *t, size_t i, const char *address,
			 json_t *diaries)
{
	const char *name = metric_label_value(LABEL_RECEIVER, i);
	const struct alert_sender how = {
		.loop = t->n->loop,
		.http = i == RECEIVER_COMMAND ? NULL : t->http,
		.address = address,
		.format = i == RECEIVER_WEBHOOK ? t->n->config->alerts.format
						: NULL,
		.timeout_ms = t->n->config->alerts.timeout_ms,
	};

	channel_init(&t->channels[i], name, &how,
		     json_object_get(diaries, name));
	t->trials[i] = (struct trial){.notify = t, .courier = how};
}

/* Other operators know a validator by its name in the genesis. An account's
 * name can change, so this is repeated once a second. */
static void name_sender(struct notify *t)
{
	const struct node *n = t->n;
	const struct public_key *key = secret_key_public(n->key);
	const char *founder = genesis_validator_name(n->genesis, key);
	const char *configured = n->config->node_name;
	const char *name = concerned_name(n, key);
	struct alert_origin *from = &t->from;

	if (founder[0] && configured[0] && strcmp(founder, configured) != 0)
		snprintf(from->sender, sizeof(from->sender), "%s/%s", founder,
			 configured);
	else if (founder[0])
		snprintf(from->sender, sizeof(from->sender), "%s", founder);
	else if (name[0] && !configured[0])
		node_label(from->sender, name, key);
	else
		snprintf(from->sender, sizeof(from->sender), "%s", from->node);
}

void notify_open(struct node *n)
{
	const struct alert_settings *s = &n->config->alerts;
	char key[2 * INSTANCE_KEY_BYTES + 1];
	struct err_text advice;
	struct notify *t;
	json_t *diaries;

	if (!s->command[0] && !s->webhook[0] && !s->ping[0])
		return;
	t = n->notify = mem_alloc(sizeof(*t));
	t->n = n;
	t->http = chain_http_new(n->loop, (uint32_t)s->timeout_ms);
	t->news = collector_new(n);
	t->from.network = n->genesis->chain_id;
	hex_encode(key, secret_key_public(n->key)->b, INSTANCE_KEY_BYTES);
	snprintf(t->from.node, sizeof(t->from.node), "%s",
		 n->config->node_name[0] ? n->config->node_name : key);
	name_sender(t);
	span_parse(&t->ping_every_ms, s->ping_every);
	t->ping_ms = clock_mono_ms() + (t->ping_every_ms < FIRST_PING_MS
						? t->ping_every_ms
						: FIRST_PING_MS);
	diaries = read_diaries(n);
	open_channel(t, RECEIVER_COMMAND, s->command, diaries);
	open_channel(t, RECEIVER_WEBHOOK, s->webhook, diaries);
	open_channel(t, RECEIVER_PING, s->ping, NULL);
	json_decref(diaries);
	if (alert_check(s, &t->misconfigured) != ERR_OK)
		log_warn(NODE, "%s", t->misconfigured.text);
	if (alert_format_advice(s, &advice))
		log_warn(NODE, "%s", advice.text);
}

void notify_close(struct node *n)
{
	struct notify *t = n->notify;
	struct err_text text = {""};

	if (!t)
		return;
	background_job_cancel(&t->storing);
	if (dump_diaries(t))
		on_written(t, write_diaries(t, NULL, &text), text.text);
	for (size_t i = 0; i < LABEL_RECEIVER_COUNT; i++) {
		channel_fini(&t->channels[i]);
		alert_sender_cancel(&t->trials[i].courier);
		json_decref(t->trials[i].result);
	}
	chain_http_free(&t->http);
	collector_free(&t->news);
	free(t->stored);
	free(t);
	n->notify = NULL;
}

/* --- Each second --- */

/* Returns true if every configured alert receiver is unreachable. The node then
 * stops pinging, so that the dead man's switch raises the alarm. */
static bool is_unheard(const struct notify *t)
{
	bool lost = false;

	for (size_t i = 0; i < RECEIVER_PING; i++) {
		const struct channel *c = &t->channels[i];

		if (is_named(c) && c->failures < FAILURES_LOST)
			return false;
		lost = lost || is_named(c);
	}
	return lost;
}

static json_t *ping_message(const struct notify *t)
{
	return json_pack("{ss so ss so}", "status", "alive", "instance",
			 json_cstring(t->from.node), "network", t->from.network,
			 "height", json_u64(commit_durable_height(t->n)));
}

static void ping(struct notify *t)
{
	struct channel *c = &t->channels[RECEIVER_PING];
	const uint64_t now_ms = clock_mono_ms();
	json_t *message;

	if (!is_named(c) || alert_sender_is_out(&c->courier) || is_unheard(t) ||
	    now_ms < c->quiet_until_ms ||
	    (now_ms < t->ping_ms && !(c->failures && now_ms >= c->retry_ms)))
		return;
	/* Allow half a second for jitter in the one-second timer. */
	t->ping_ms = now_ms + t->ping_every_ms - 500;
	message = ping_message(t);
	alert_sender_send(&c->courier, message);
	json_decref(message);
}

void notify_on_second(struct node *n)
{
	struct notify *t = n->notify;

	if (!t)
		return;
	name_sender(t);
	collector_look(t->news);
	for (size_t i = 0; i < RECEIVER_PING; i++) {
		if (!is_named(&t->channels[i]))
			continue;
		collector_enter(t->news, &t->channels[i].delivery);
		channel_turn(&t->channels[i], &t->from);
	}
	ping(t);
	if (!t->storing && dump_diaries(t))
		background_job_start(&t->storing, n->loop, write_diaries,
				     on_written, t);
}

/* --- Health and metrics --- */

bool notify_health(const struct node *n, struct admin_check *out)
{
	const struct notify *t = n->notify;
	size_t used = 0;

	if (!t)
		return false;
	*out = (struct admin_check){.name = "alerts"};
	for (size_t i = 0; i < LABEL_RECEIVER_COUNT; i++) {
		const struct channel *c = &t->channels[i];

		if (c->is_troubled) {
			snprintf(out->text, sizeof(out->text),
				 "%s delivery is failing, %zu queued: %.200s",
				 c->name, json_array_size(c->delivery.outbox),
				 c->trouble.text);
			return true;
		}
		if (is_named(c))
			used += (size_t)snprintf(
				out->text + used, sizeof(out->text) - used,
				"%s%s: %llu delivered", used ? ", " : "",
				c->name, (unsigned long long)c->delivered);
	}
	out->ok = !t->misconfigured.text[0];
	if (!out->ok)
		memcpy(out->text, t->misconfigured.text, sizeof(out->text));
	return true;
}

void notify_read(const struct node *n, struct readings *out)
{
	for (size_t i = 0; i < LABEL_RECEIVER_COUNT; i++) {
		const struct channel *c =
			n->notify ? &n->notify->channels[i] : NULL;

		readings_set_at(out, METRIC_NOTIFICATIONS, i,
				c ? (double)c->delivered : 0);
		readings_set_at(out, METRIC_NOTIFICATIONS_FAILED, i,
				c ? (double)c->failed : 0);
	}
}

/* --- monitor test --- */

static void end_trial(struct notify *t)
{
	json_t *list;

	if (--t->trials_out > 0)
		return;
	list = json_array();
	for (size_t i = 0; i < LABEL_RECEIVER_COUNT; i++) {
		if (t->trials[i].result)
			json_push(list, t->trials[i].result);
		t->trials[i].result = NULL;
	}
	admin_answer(t->n->admin, t->ticket, ERR_OK, NULL,
		     json_pack("{so}", "receivers", list));
}

static void on_tried(void *context, const struct delivery *d)
{
	struct trial *trial = context;
	struct notify *t = trial->notify;
	const size_t receiver = (size_t)(trial - t->trials);
	const struct alert_settings *s = &t->n->config->alerts;
	struct channel *c = &t->channels[receiver];
	struct err_text advice;
	json_t *text =
		receiver == RECEIVER_WEBHOOK && alert_format_advice(s, &advice)
			? json_format("%s; %s", d->text, advice.text)
			: json_cstring(d->text);

	trial->result = json_pack("{ss sb so}", "name", c->name, "ok", d->ok,
				  "text", text);
	if (d->ok)
		channel_works(c);
	/* The check reads the command's file, which would block the event loop
	 * on a hung mount. It is therefore repeated only when the command has
	 * just run. */
	if (d->ok && receiver == RECEIVER_COMMAND && t->misconfigured.text[0] &&
	    alert_check(s, NULL) == ERR_OK)
		t->misconfigured.text[0] = '\0';
	end_trial(t);
}

static json_t *test_message(const struct notify *t)
{
	json_t *notice =
		alert_message_new("Test", "info",
				  "This is a test notification sent by an "
				  "operator. No action is needed.",
				  network_time_ms());
	json_t *message = alert_message_body(notice, &t->from);

	json_decref(notice);
	return message;
}

void notify_test(void *node, uint64_t ticket)
{
	struct node *n = node;
	struct notify *t = n->notify;

	if (!t) {
		admin_answer(n->admin, ticket, ERR_OK, NULL,
			     json_pack("{s[]}", "receivers"));
		return;
	}
	if (t->trials_out > 0) {
		admin_answer(n->admin, ticket, ERR_BUSY,
			     "another notification test is in progress", NULL);
		return;
	}
	t->ticket = ticket;
	t->trials_out = 1; /* until all are sent */
	for (size_t i = 0; i < LABEL_RECEIVER_COUNT; i++) {
		struct alert_sender *courier = &t->trials[i].courier;
		json_t *message;

		if (!is_named(&t->channels[i]))
			continue;
		message =
			i == RECEIVER_PING ? ping_message(t) : test_message(t);
		courier->done = on_tried;
		courier->context = &t->trials[i];
		t->trials_out++;
		alert_sender_send(courier, message);
		json_decref(message);
	}
	end_trial(t);
}
