#include "tests/unit/bridge/recorded_chain.h"

#include "base/arena.h"
#include "base/files.h"
#include "chain/http.h"
#include "chain/values.h"
#include "crypto/evm.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

struct chain_post {
	json_t *request;
	chain_post_done *done;
	void *context;
	struct chain_post *next;
};

static json_t *recording, *stage;
static struct chain_post *pending;
static unsigned requests;

/* --- Responses --- */

static const char *text_at(const json_t *object, const char *name)
{
	const char *text = json_string_value(json_object_get(object, name));

	return text ? text : "";
}

/* A tag, such as "finalized", stands for the block of the stage. */
static uint64_t block_number(const json_t *value)
{
	uint64_t number;

	if (json_read_quantity(&number, value))
		return number;
	return (uint64_t)json_integer_value(json_object_get(stage, "block"));
}

static json_t *block_header(uint64_t number)
{
	struct hash hash;

	keccak256(&hash, &number, sizeof(number));
	return json_pack("{s:o,s:o,s:o}", "number", json_quantity(number),
			 "timestamp", json_quantity(number), "hash",
			 json_data(hash.b, HASH_BYTES));
}

static json_t *logs_in(const json_t *filter)
{
	const json_t *all = json_object_get(recording, "logs");
	json_t *found = json_array();

	for (size_t i = 0; i < json_array_size(all); i++) {
		json_t *log = json_array_get(all, i);
		uint64_t block =
			block_number(json_object_get(log, "blockNumber"));

		if (block >= block_number(
				     json_object_get(filter, "fromBlock")) &&
		    block <= block_number(json_object_get(filter, "toBlock")))
			json_array_append(found, log);
	}
	return found;
}

static bool has_code(const json_t *address)
{
	json_t *contracts = json_object_get(recording, "contracts");

	for (void *i = json_object_iter(contracts); i;
	     i = json_object_iter_next(contracts, i))
		if (json_equal(json_object_iter_value(i), address))
			return true;
	return false;
}

static json_t *call_result(const json_t *call)
{
	char key[256];

	if (!has_code(json_object_get(call, "to")))
		return json_string("0x");
	snprintf(key, sizeof(key), "%s %s", text_at(call, "to"),
		 text_at(call, "data"));
	return json_incref(
		json_object_get(json_object_get(stage, "calls"), key));
}

static json_t *result_of(const char *method, const json_t *argument)
{
	if (strcmp(method, "eth_call") == 0)
		return call_result(argument);
	if (strcmp(method, "eth_getLogs") == 0)
		return logs_in(argument);
	if (strcmp(method, "eth_getCode") == 0)
		return json_string(has_code(argument) ? "0xfe" : "0x");
	if (strcmp(method, "eth_getBlockByNumber") == 0)
		return block_header(block_number(argument));
	/* A stage makes no blocks, so its old head is no stall. */
	if (strcmp(method, "hardhat_getAutomine") == 0)
		return json_true();
	if (strcmp(method, "eth_blockNumber") == 0)
		return json_quantity(block_number(NULL));
	if (strcmp(method, "eth_getTransactionCount") == 0)
		return json_quantity(0);
	return json_incref(json_object_get(recording, method));
}

static json_t *response_to(const json_t *request)
{
	json_t *id = json_object_get(request, "id");
	json_t *result = result_of(
		text_at(request, "method"),
		json_array_get(json_object_get(request, "params"), 0));

	if (!result)
		fail_msg("not recorded (see record_bridge.py): %s",
			 json_dumps(request, 0));
	if (json_is_null(result))
		return json_pack("{s:s,s:O,s:{s:i,s:s}}", "jsonrpc", "2.0",
				 "id", id, "error", "code", 3, "message",
				 "execution reverted");
	return json_pack("{s:s,s:O,s:o}", "jsonrpc", "2.0", "id", id, "result",
			 result);
}

void recorded_chain_respond(void)
{
	struct chain_post *post = pending;
	json_t *response;
	char *body;

	if (!post)
		return;
	response = json_is_array(post->request) ? json_array()
						: response_to(post->request);
	for (size_t i = 0; i < json_array_size(post->request); i++)
		json_array_append_new(response, response_to(json_array_get(
							post->request, i)));
	body = json_dumps(response, 0);
	post->done(post->context, &(struct chain_reply){.status = 200,
							.body = body,
							.size = strlen(body)});
	chain_post_cancel(&post);
	json_decref(response);
	free(body);
}

/* --- The recording --- */

const json_t *recorded_chain_open(void)
{
	const char *top = getenv("srcdir");
	char path[FILE_PATH_BYTES];

	assert_int_equal(file_path(path, top ? top : ".",
				   "tests/unit/bridge/recording.json"),
			 ERR_OK);
	recording = json_load_file(path, 0, NULL);
	assert_non_null(recording);
	requests = 0;
	return recording;
}

void recorded_chain_close(void)
{
	assert_null(pending);
	json_decref(recording);
}

void recorded_chain_select(const char *stage_name)
{
	stage = json_object_get(json_object_get(recording, "stages"),
				stage_name);
	assert_non_null(stage);
}

unsigned recorded_chain_requests(void)
{
	return requests;
}

/* --- chain/http.h --- */

struct chain_http *chain_http_new(struct ev_loop *loop, uint32_t timeout_ms)
{
	(void)loop;
	(void)timeout_ms;
	return NULL;
}

void chain_http_free(struct chain_http **http)
{
	*http = NULL;
}

static struct chain_post **link_to(const struct chain_post *post)
{
	struct chain_post **link = &pending;

	while (*link && *link != post)
		link = &(*link)->next;
	return link;
}

struct chain_post *chain_http_post(struct chain_http *http, const char *url,
				   const char *body, size_t bytes_max,
				   chain_post_done *done, void *context)
{
	struct chain_post *post = mem_alloc(sizeof(*post));

	(void)http;
	(void)url;
	(void)bytes_max;
	post->request = json_loads(body, 0, NULL);
	post->done = done;
	post->context = context;
	*link_to(NULL) = post;
	requests++;
	return post;
}

void chain_post_cancel(struct chain_post **post)
{
	if (!*post)
		return;
	*link_to(*post) = (*post)->next;
	json_decref((*post)->request);
	free(*post);
	*post = NULL;
}
