/* Handler for /api/openapi.json, an OpenAPI 3.1 document generated from the
 * tables of methods and results. */
#include <config.h>

#include "http/server.h"

#include "admin/json/json.h"
#include "http/events/event.h"
#include "http/api/schema.h"

static const struct rpc_field REFUSAL[] = {
	{"error.code", "number", UNIT_ID,
	 "Error number, as listed in doc/reference/errors.md"},
	{"error.message", "string", UNIT_NONE, ""},
	{"error.data.name", "string", UNIT_TEXT, ""},
	{"error.data.hint", "string", UNIT_NONE, "Suggested next step"},
	{"error.data.retry_after_ms", "number", UNIT_DURATION,
	 "Time to wait before retrying, in milliseconds; 0 if unknown"},
	{"error.data.searched_from", "decimal or absent", UNIT_HEIGHT,
	 "With `not_found`: blocks below this height are pruned and were not "
	 "searched, so they may contain the transaction"},
	{"error.data.cause", "string or absent", UNIT_TEXT,
	 "For a refused transaction: nonce_pending, finalized or not_searched; "
	 "see doc/reference/errors.md"},
	{"error.data.lost_from_ms", "time or absent", UNIT_TIME,
	 "With `not_a_member`, for 30 days after a restore: the start of the "
	 "lost history"},
	FIELDS_END};

static const char *stream_event_name(uint32_t type)
{
	return type == ADMIN_EVENT_PEER ? NULL : event_type_name(type);
}

static const struct rpc_enum EVENT_TYPE = {"event_type", stream_event_name,
					   NULL};

static json_t *content(const char *doc, const char *type, json_t *schema)
{
	return json_pack("{s:s, s:{s:{s:o}}}", "description", doc, "content",
			 type, "schema", schema);
}

static json_t *refusal(const char *doc)
{
	return content(doc, TYPE_JSON, schema_of_word("refusal"));
}

static json_t *operation(const char *id, const char *doc, const char *type,
			 json_t *schema)
{
	return json_pack("{s:s, s:s, s:{s:o, s:o, s:o}}", "operationId", id,
			 "summary", doc, "responses", "200",
			 content("Successful response", type, schema), "429",
			 refusal(error_name(ERR_HTTP_LIMIT)), "default",
			 refusal("Any other error"));
}

static void add_errors(json_t *op, const enum err *errors)
{
	json_t *responses = json_object_get(op, "responses");

	for (; *errors != ERR_OK; errors++) {
		const char *before;
		char status[16];
		json_t *names;

		snprintf(status, sizeof(status), "%u", reply_status(*errors));
		before = json_get_text(json_object_get(responses, status),
				       "description");
		names = json_sprintf("%s%s%s", before, before[0] ? ", " : "",
				     error_name(*errors));
		json_put(responses, status, refusal(json_string_value(names)));
		json_decref(names);
	}
}

static json_t *query_schema(const struct rpc_param *p)
{
	json_t *schema = schema_of_param(p);

	if (p == STREAM_PARAMS) /* `types` */
		json_put(schema, "items", schema_of_word(EVENT_TYPE.name));
	return schema;
}

/* `p` may be NULL. */
static json_t *get_path(json_t *op, const struct rpc_param *p)
{
	json_t *list = json_array();

	for (; p && p->name; p++)
		json_push(list, json_pack("{s:s, s:s, s:b, s:b, s:o}", "name",
					  p->name, "in", "query", "required",
					  p->required, "explode", false,
					  "schema", query_schema(p)));
	json_put(op, "parameters", list);
	return json_pack("{s:o}", "get", op);
}

static json_t *post_path(json_t *op, const struct rpc_param *p)
{
	json_t *properties = json_object(), *required = json_array(), *body;

	for (; p->name; p++) {
		json_put(properties, p->name, schema_of_param(p));
		if (p->required)
			json_push(required, json_string(p->name));
	}
	body = content("Parameters of the method", TYPE_JSON,
		       json_pack("{s:s, s:o, s:o}", "type", "object",
				 "properties", properties, "required",
				 required));
	json_put(body, "required", json_true());
	json_put(op, "requestBody", body);
	return json_pack("{s:o}", "post", op);
}

static void add_method(json_t *paths, enum rpc_method_id id)
{
	const struct rpc_method *m = rpc_method(id);
	json_t *op = operation(m->name, m->doc, TYPE_JSON,
			       schema_of_fields(rpc_method(id)->result));
	char path[64];

	add_errors(op, m->errors);
	snprintf(path, sizeof(path), "/api/%s", m->name);
	json_put(paths, path,
		 id == RPC_TX_SUBMIT ? post_path(op, m->params)
				     : get_path(op, m->params));
}

static json_t *paths_value(void)
{
	static const struct {
		const char *path, *type, *word, *doc;
		const struct rpc_param *params;
	} OWN[] = {
		{"/api/events", TYPE_EVENTS, "stream_event",
		 "Stream server-sent events. The schema describes the data of "
		 "one event. Send the Last-Event-ID header to resume a stream.",
		 STREAM_PARAMS},
		{"/api/calendar.ics", "text/calendar", "string",
		 "Get the deadlines of open and upcoming votes as an iCalendar "
		 "file.",
		 CALENDAR_PARAMS},
		{"/api/feed.atom", "application/atom+xml", "string",
		 "Get an Atom feed of votes that have opened or been decided, "
		 "optionally with entries for one account.",
		 NEWS_PARAMS},
		{"/api/openapi.json", TYPE_JSON, "object",
		 "Get this OpenAPI document.", NULL},
		{"/live", TYPE_JSON, "object",
		 "Liveness check for process managers. Returns 200 unless the "
		 "node's event loop hangs, and 503 otherwise.",
		 NULL},
		{"/ready", TYPE_JSON, "object",
		 "Readiness check for load balancers. Returns 200 if the node "
		 "can serve requests, and 503 otherwise.",
		 NULL},
	};
	json_t *paths = json_object();

	for (enum rpc_method_id id = 0; id < RPC_METHOD_COUNT; id++) {
		if (public_may_call(id))
			add_method(paths, id);
	}
	for (size_t i = 0; i < sizeof(OWN) / sizeof(OWN[0]); i++) {
		json_t *op =
			operation(strrchr(OWN[i].path, '/') + 1, OWN[i].doc,
				  OWN[i].type, schema_of_word(OWN[i].word));

		json_put(paths, OWN[i].path, get_path(op, OWN[i].params));
	}
	return paths;
}

static json_t *event_schema(uint32_t type)
{
	json_t *schema = schema_of_fields(event_fields(type));

	json_put(json_object_get(schema, "properties"), "type",
		 json_pack("{s:s, s:s}", "type", "string", "const",
			   stream_event_name(type)));
	json_put(schema, "description",
		 json_sprintf("Sent when %s", event_doc(type)));
	return schema;
}

/* Add the schema of each event type, and their union. */
static void add_events(json_t *schemas)
{
	json_t *variants = json_array(), *mapping = json_object();

	for (uint32_t type = 0; type < EVENT_TYPES; type++) {
		const char *word = stream_event_name(type);
		json_t *variant;
		char name[64];

		if (!word)
			continue;
		snprintf(name, sizeof(name), "event.%s", word);
		json_put(schemas, name, event_schema(type));
		variant = schema_of_word(name);
		json_object_set(mapping, word,
				json_object_get(variant, "$ref"));
		json_push(variants, variant);
	}
	json_put(schemas, EVENT_TYPE.name, schema_of_enum(&EVENT_TYPE));
	json_put(schemas, "stream_event",
		 json_pack("{s:o, s:{s:s, s:o}}", "oneOf", variants,
			   "discriminator", "propertyName", "type", "mapping",
			   mapping));
}

static json_t *schemas_value(void)
{
	json_t *schemas = json_object();

	for (const struct rpc_object *o = rpc_objects(); o->name; o++)
		json_put(schemas, o->name, schema_of_fields(o->fields));
	for (const struct rpc_enum *e = rpc_enums(); e->name; e++)
		json_put(schemas, e->name, schema_of_enum(e));
	add_events(schemas);
	json_put(schemas, "refusal", schema_of_fields(REFUSAL));
	return schemas;
}

static void require_pass(json_t *all)
{
	static const char *const OPEN[] = {"/live", "/ready"};
	const json_t *paths = json_object_get(all, "paths");

	json_put(json_object_get(all, "components"), "securitySchemes",
		 json_pack("{s:{s:s, s:s, s:s}}", "pass", "type", "apiKey",
			   "in", "header", "name", READ_PASS_HEADER));
	json_put(all, "security", json_pack("[{s:[]}]", "pass"));
	for (size_t i = 0; i < sizeof(OPEN) / sizeof(OPEN[0]); i++)
		json_put(
			json_object_get(json_object_get(paths, OPEN[i]), "get"),
			"security", json_array());
}

static struct buffer *document(bool is_private)
{
	struct buffer *text = buffer_new("", 0);
	json_t *info = json_pack(
		"{s:s, s:s, s:s, s:{s:s, s:s}}", "title", "bcai-gov", "version",
		PACKAGE_VERSION, "description",
		"The public API of a BCAI governance node. Each RPC method "
		"also accepts POST with its parameters as a JSON object. Later "
		"releases may add fields, event types and enumeration values.",
		"license", "name", "Apache License 2.0", "identifier",
		"Apache-2.0");
	/* The server's URL is relative to this document, so that it includes a
	 * proxy's path prefix. */
	json_t *all = json_pack("{s:s, s:o, s:[{s:s}], s:[], s:o, s:{s:o}}",
				"openapi", "3.1.0", "info", info, "servers",
				"url", "..", "security", "paths", paths_value(),
				"components", "schemas", schemas_value());

	if (is_private)
		require_pass(all);
	buffer_add_json(text, all);
	json_decref(all);
	return text;
}

enum err openapi_serve(struct request *r, struct err_text *text)
{
	struct http_server *s = r->connection->server;

	(void)text;
	if (!s->openapi)
		s->openapi = document(s->gate.is_private);
	reply_body(r, MHD_HTTP_OK, TYPE_JSON, s->openapi);
	return ERR_OK;
}
