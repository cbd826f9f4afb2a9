/* Handlers for /api/relay.open and /api/relay.exchange (SPEC http 12). */
#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "http/members/relay.h"
#include "http/server.h"

#include <string.h>

#define FULL_RETRY_MS 30000U

struct exchange {
	struct relay_id id;
	uint64_t index;
	struct relay_message message; /* empty if the request only reads */
};

static bool decode_exchange(struct exchange *out, const json_t *params)
{
	const char *id = json_get_text(params, "channel");
	const char *message = json_get_text(params, "message");
	const json_t *index = json_object_get(params, "index");
	const size_t size = strlen(message) / 2;

	if (!hex_decode(out->id.b, sizeof(out->id.b), id, strlen(id)))
		return false;
	if (!json_object_get(params, "message"))
		return true;
	out->index = (uint64_t)json_integer_value(index);
	out->message.size = (uint8_t)size;
	return json_is_integer(index) && out->index < RELAY_MESSAGES &&
	       size > 0 && size <= RELAY_MESSAGE_BYTES &&
	       hex_decode(out->message.b, size, message, strlen(message));
}

static enum err read_exchange(const struct request *r, struct exchange *out,
			      struct err_text *text)
{
	static const struct rpc_param NO_QUERY[] = {{.name = NULL}};
	json_t *params = NULL;
	enum err e = request_params(r, &params, NO_QUERY, text);

	if (!e && !decode_exchange(out, params))
		e = err_set(text, ERR_RPC_PARAMS,
			    "\"channel\" must be %u bytes in hex, \"message\" "
			    "1 to %u bytes in hex, and \"index\" below %u",
			    RELAY_ID_BYTES, RELAY_MESSAGE_BYTES,
			    RELAY_MESSAGES);
	json_decref(params);
	return e;
}

static void reply_messages(struct request *r,
			   const struct relay_channel *channel)
{
	struct buffer *body = buffer_new("", 0);
	char hex[2 * RELAY_MESSAGE_BYTES + 1];

	buffer_add_text(body, "{\"messages\":[");
	for (unsigned i = 0; i < channel->count; i++) {
		hex_encode(hex, channel->messages[i].b,
			   channel->messages[i].size);
		buffer_print(body, "%s\"%s\"", i ? "," : "", hex);
	}
	buffer_add_text(body, "]}");
	reply_body(r, MHD_HTTP_OK, TYPE_JSON, body);
	buffer_drop(&body);
}

enum err relay_open_serve(struct request *r, struct err_text *text)
{
	struct http_server *s = r->connection->server;
	struct exchange given = {0};
	const struct relay_channel *channel;
	const enum err e = read_exchange(r, &given, text);

	if (e)
		return e;
	if (!s->relay)
		s->relay = mem_alloc(sizeof(*s->relay));
	channel = relay_open(s->relay, &given.id, r->limits->prefix->key.ip,
			     clock_wall_ms());
	if (channel)
		reply_messages(r, channel);
	else
		reply_error(r, ERR_HTTP_LIMIT, "too many open channels",
			    FULL_RETRY_MS);
	return ERR_OK;
}

enum err relay_exchange_serve(struct request *r, struct err_text *text)
{
	struct relay *relay = r->connection->server->relay;
	struct exchange given = {0};
	struct relay_channel *channel;
	const enum err e = read_exchange(r, &given, text);

	if (e)
		return e;
	channel = relay ? relay_find(relay, &given.id, clock_wall_ms()) : NULL;
	if (!channel)
		return err_set(text, ERR_NOT_FOUND,
			       "the channel is unknown or has expired");
	if (given.message.size > 0)
		relay_put(channel, given.index, &given.message);
	reply_messages(r, channel);
	return ERR_OK;
}
