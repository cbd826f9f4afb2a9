#include "chain/answer.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/json_bounds.h"
#include "chain/describe.h"
#include "chain/rpc.h"
#include "chain/url.h"
#include "chain/values.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* Ten thousand logs have fewer. */
#define VALUES_MAX 200000u

#define CODE_REVERTED  3
#define CODE_PRUNED    4444 /* EIP-4444 */
#define CODE_NO_METHOD (-32601)
#define CODE_INTERNAL  (-32603)

/* The member that marks a failed question. It is not UTF-8, so no result that
 * was parsed has it. */
#define FAILED "\xff"

/* ---- questions */

static json_t *question_json(size_t id, const char *method, json_t *params)
{
	return json_pack("{sssisssO}", "jsonrpc", "2.0", "id", (int)id,
			 "method", method, "params", params);
}

unsigned chain_request_calls(const struct chain_request *r)
{
	return r->count + r->proves;
}

char *chain_request_write(const struct chain_request *r,
			  const json_t *questions)
{
	json_t *all = json_array(), *none = json_array();
	char *text;

	assert(!r->bare || chain_request_calls(r) == 1);
	if (r->proves)
		json_array_append_new(all,
				      question_json(0, "eth_chainId", none));
	for (unsigned i = 0; i < r->count; i++) {
		const json_t *one = json_array_get(questions, r->first + i);
		const char *method = json_string_value(json_array_get(one, 0));

		assert(method && json_is_array(json_array_get(one, 1)));
		json_array_append_new(
			all,
			question_json(i + 1, method, json_array_get(one, 1)));
	}
	text = json_dumps(r->bare ? json_array_get(all, 0) : all, JSON_COMPACT);
	assert(text);
	json_decref(none);
	json_decref(all);
	return text;
}

/* ---- errors */

/* NULL when the answer has none. Some providers omit the JSON-RPC envelope, and
 * send the error itself. */
static const json_t *error_of(const json_t *answer)
{
	const json_t *error = json_object_get(answer, "error");

	if (json_is_object(error) || json_is_string(error))
		return error;
	return !json_object_get(answer, "result") &&
			       (json_object_get(answer, "message") ||
				json_object_get(answer, "code"))
		       ? answer
		       : NULL;
}

static json_int_t code_of(const json_t *error)
{
	return json_integer_value(json_object_get(error, "code"));
}

static const char *words_of(const json_t *error)
{
	const char *words = json_string_value(
		json_is_object(error) ? json_object_get(error, "message")
				      : error);

	return words ? words : "";
}

/* Nodes put revert data into error.data, or into a member of it. */
static json_t *data_of(const json_t *error)
{
	json_t *data = json_object_get(error, "data");

	return json_is_object(data) ? json_object_get(data, "data") : data;
}

/* The text after a prefix in either case; NULL if `text` lacks the prefix. */
static const char *after(const char *text, const char *prefix)
{
	size_t size = strlen(prefix);

	return text && strncasecmp(text, prefix, size) == 0 ? text + size
							    : NULL;
}

/* The revert data as "0x…", or NULL. OpenEthereum and older versions of
 * Nethermind write "Reverted 0x…". */
static const char *revert_data_of(const json_t *error)
{
	const char *data = json_string_value(data_of(error));
	const char *rest = after(data, "reverted ");

	if (!data)
		rest = after(words_of(error), "reverted ");
	if (rest)
		data = rest;
	return data && strncmp(data, "0x", 2) == 0 ? data : NULL;
}

/* A revert may come without data. Older versions of Nethermind then put
 * "revert" or "revert: REASON" in the place of the data. */
static bool is_revert(const json_t *error)
{
	return code_of(error) == CODE_REVERTED || revert_data_of(error) ||
	       after(json_string_value(data_of(error)), "revert") ||
	       after(words_of(error), "execution reverted");
}

static bool says(const json_t *error, const char *const *phrases)
{
	const char *words = words_of(error);

	for (; *phrases; phrases++)
		for (size_t i = 0; i < ERR_TEXT_BYTES && words[i]; i++)
			if (after(words + i, *phrases))
				return true;
	return false;
}

/* Whether the endpoint lacks blocks, receipts or state that another endpoint
 * may have. A false match only costs one more request. */
static bool is_missing_history(const json_t *error)
{
	static const char *const PHRASES[] = {
		"pruned", /* "pruned history unavailable" */
		"pruning",
		"archive", /* providers that sell old data separately */
		"historical",
		"missing trie node",
		"state available",
		"available state",
		"failed to get logs for block", /* ethereum/go-ethereum#31939 */
		"indexing is in progress",
		"receipt not available", /* NethermindEth/nethermind#12089 */
		"data before txnum",	 /* erigontech/erigon#13198 */
		"data is not available",
		"data not available",
		"height is not available",
		"header not found",
		"block not found",
		"transaction not found",
		"could not find block",
		"unknown block",
		NULL,
	};

	return !is_revert(error) &&
	       (code_of(error) == CODE_PRUNED || says(error, PHRASES));
}

/* Others' words in our messages: printable, on one line, without secrets. */
static void tell(struct err_text *out, const struct chain_request *r,
		 unsigned status, const char *words)
{
	if (chain_url_leaks(r->url, words))
		words = "(message hidden because it contains credentials)";
	if (status != 200)
		err_set(out, ERR_CHAIN_REFUSED, "HTTP status %u%s%s", status,
			*words ? ": " : "", words);
	else
		err_set(out, ERR_CHAIN_REFUSED, "%s",
			*words ? words : "an error without a message");
	for (char *c = out->text; *c != '\0'; c++)
		if ((unsigned char)*c < ' ' || *c == 0x7f)
			*c = ' ';
}

/* With the contract's reason in words, where it gives one. */
static json_t *marker_new(const struct chain_request *r, unsigned status,
			  const json_t *error)
{
	const char *words = words_of(error);
	const char *stated =
		after(json_string_value(data_of(error)), "revert: ");
	const char *hex = revert_data_of(error);
	json_t *marker = json_object(), *data = hex ? json_string(hex) : NULL;
	struct err_text reason, text;
	struct bytes raw;

	if (stated)
		words = stated;
	if (json_read_bytes(&raw, data)) {
		json_object_set(marker, "revert", data);
		if (raw.size > 0) {
			chain_revert_describe(reason.text, sizeof(reason.text),
					      raw);
			words = reason.text;
		}
		free((void *)(uintptr_t)raw.data);
	}
	json_decref(data);
	if (is_missing_history(error))
		json_object_set_new(marker, "history", json_true());
	tell(&text, r, *words ? 200 : status, words);
	json_object_set_new_nocheck(marker, FAILED,
				    json_boolean(is_revert(error)));
	json_object_set_new(marker, "words", json_string_nocheck(text.text));
	return marker;
}

enum err chain_result_error(const json_t *item, struct err_text *text)
{
	const json_t *reverted = json_object_get(item, FAILED);

	if (!item)
		return err_set(text, ERR_CHAIN_ANSWER, "a response is missing");
	if (!reverted)
		return ERR_OK;
	return err_set(text,
		       json_is_true(reverted) ? ERR_CHAIN_REVERTED
					      : ERR_CHAIN_REFUSED,
		       "%s", json_string_value(json_object_get(item, "words")));
}

const char *chain_result_data(const json_t *item)
{
	return json_object_get(item, FAILED)
		       ? json_string_value(json_object_get(item, "revert"))
		       : NULL;
}

/* Whether the request is for one transaction, or for a block by its number. The
 * result is null if the endpoint does not have it. */
static bool is_lookup(const json_t *question)
{
	const char *method = json_string_value(json_array_get(question, 0));
	const json_t *first = json_array_get(json_array_get(question, 1), 0);

	return strcmp(method, "eth_getTransactionReceipt") == 0 ||
	       strcmp(method, "eth_getTransactionByHash") == 0 ||
	       (strcmp(method, "eth_getBlockByNumber") == 0 &&
		after(json_string_value(first), "0x"));
}

enum chain_gap chain_result_gap(const json_t *question, const json_t *item)
{
	if (json_is_null(item))
		return is_lookup(question) ? CHAIN_GAP_NULL : CHAIN_GAP_NONE;
	if (!json_is_false(json_object_get(item, FAILED)))
		return CHAIN_GAP_NONE;
	return json_object_get(item, "history") ? CHAIN_GAP_HISTORY
						: CHAIN_GAP_REFUSED;
}

/* ---- what a refusal means
 *
 * Codes do not tell: -32005 stands for too many calls and for too many logs. */

static const char *const QUOTA[] = {"quota", "daily", "monthly",
				    "payment required", NULL};
static const char *const RATE[] = {
	"rate limit",	     "rate-limit", "ratelimit", "rate exceeded",
	"too many requests", "per second", "/second",	NULL};
static const char *const BATCH[] = {"batch", NULL};
static const char *const RANGE[] = {"range", NULL};
static const char *const CONTENT[] = {"logs", "method", NULL};

/* CHAIN_ANSWERED: it is about its question, not about the end point. */
static enum chain_verdict judge_error(const json_t *error, unsigned calls)
{
	if (is_revert(error))
		return CHAIN_ANSWERED;
	if (calls > 1 && says(error, BATCH))
		return CHAIN_TOO_MANY;
	if (code_of(error) == 402 || says(error, QUOTA))
		return says(error, RATE) ? CHAIN_BUSY : CHAIN_UNUSABLE;
	return code_of(error) == 429 || says(error, RATE) ? CHAIN_BUSY
							  : CHAIN_ANSWERED;
}

/* Of a request that was refused as a whole; `error` may be NULL. The status
 * decides only if the content is not clear, because providers send the same
 * refusal with any status. */
static enum chain_verdict judge_request(unsigned status, const json_t *error,
					unsigned calls)
{
	const enum chain_verdict of_one_call =
		calls > 1 ? CHAIN_ONE_OF_THEM : CHAIN_ANSWERED;
	enum chain_verdict verdict = judge_error(error, calls);

	if (verdict != CHAIN_ANSWERED)
		return verdict;
	if (is_revert(error) || is_missing_history(error) ||
	    code_of(error) == CODE_NO_METHOD ||
	    (code_of(error) != 0 && says(error, RANGE)))
		return of_one_call;
	if (status == 401 || status == 402)
		return CHAIN_UNUSABLE;
	if (status == 429)
		return CHAIN_BUSY;
	if (status == 408 || status > 501)
		return CHAIN_FLAKY;
	if (code_of(error) != 0 && says(error, CONTENT))
		return of_one_call;
	if (status != 200 && status != 400 && status != 413 && status != 500)
		return CHAIN_UNUSABLE;
	if (calls > 1)
		return CHAIN_UNCLEAR;
	if (status == 500 &&
	    (code_of(error) == 0 || code_of(error) == CODE_INTERNAL))
		return CHAIN_FLAKY;
	return error || status == 413 ? CHAIN_ANSWERED : CHAIN_UNUSABLE;
}

/* ---- answers */

static const json_t *find(const json_t *answers, unsigned id)
{
	const json_t *one;
	size_t i;

	json_array_foreach (answers, i, one) {
		const json_t *its = json_object_get(one, "id");

		if (json_is_integer(its) && json_integer_value(its) == id)
			return one;
	}
	return NULL;
}

static void nonsense(struct chain_answer *out, const char *what)
{
	out->verdict = CHAIN_UNUSABLE;
	out->error = err_set(&out->text, ERR_CHAIN_ANSWER, "%s", what);
}

static void take_missing(struct chain_answer *out,
			 const struct chain_request *r, const char *what)
{
	nonsense(out, what);
	if (chain_request_calls(r) > 1)
		out->verdict = CHAIN_INCOMPLETE;
}

static void take_refusal(struct chain_answer *out,
			 const struct chain_request *r, unsigned status,
			 const json_t *error)
{
	out->verdict = judge_request(status, error, chain_request_calls(r));
	if (out->verdict == CHAIN_ANSWERED && !r->proves) {
		json_array_append_new(out->results,
				      marker_new(r, status, error));
		return;
	}
	tell(&out->text, r, status, words_of(error));
	out->error = ERR_CHAIN_UNREACHABLE;
	if (out->verdict == CHAIN_ANSWERED) { /* It refuses eth_chainId. */
		out->verdict = CHAIN_UNUSABLE;
		out->error = ERR_CHAIN_ANSWER;
	}
}

static void take_proof(struct chain_answer *out, const struct chain_request *r,
		       const json_t *answer)
{
	if (!json_read_quantity(&out->seen_id,
				json_object_get(answer, "result"))) {
		take_missing(out, r, "no chain ID in the response");
	} else if (out->seen_id != r->chain) {
		out->verdict = CHAIN_UNUSABLE;
		out->error = err_set(&out->text, ERR_CHAIN_WRONG_ID,
				     "chain ID %" PRIu64 ", expected %" PRIu64,
				     out->seen_id, r->chain);
	}
}

static void take_results(struct chain_answer *out,
			 const struct chain_request *r, const json_t *list)
{
	if (r->proves)
		take_proof(out, r, find(list, 0));
	for (unsigned i = 1; i <= r->count && out->error == ERR_OK; i++) {
		const json_t *one = find(list, i);
		json_t *result = json_object_get(one, "result");

		if (error_of(one))
			json_array_append_new(
				out->results,
				marker_new(r, 200, error_of(one)));
		else if (result)
			json_array_append(out->results, result);
		else
			take_missing(out, r, "a response is missing");
	}
}

/* Providers answer refused questions with 400, too. */
static void take_list(struct chain_answer *out, const struct chain_request *r,
		      unsigned status, const json_t *list)
{
	bool answers = status == 200 || status == 400;
	const json_t *one;
	size_t i;

	json_array_foreach (list, i, one) {
		const json_t *error = error_of(one);
		/* Else it is of eth_chainId, or of the request. */
		bool of_question =
			json_integer_value(json_object_get(one, "id")) > 0;

		if (error && (!answers || !of_question ||
			      judge_error(error, chain_request_calls(r)) !=
				      CHAIN_ANSWERED)) {
			take_refusal(out, r, status, error);
			return;
		}
	}
	if (answers)
		take_results(out, r, list);
	else
		take_refusal(out, r, status, NULL);
}

/* Gateways refuse with {"message": …} or a line of text; pages are not told. */
static void take_other(struct chain_answer *out, const struct chain_request *r,
		       unsigned status, const json_t *root, const char *text,
		       size_t size)
{
	json_t *line = NULL;

	if (!root && size > 0 && size < ERR_TEXT_BYTES &&
	    !memchr(text, '<', size))
		line = json_stringn(text, size - (text[size - 1] == '\n'));
	take_refusal(out, r, status, root ? root : line);
	json_decref(line);
}

/* A response in no known form, such as a web page, may still report a rate
 * limit. */
static void find_rate_limit(struct chain_answer *a, const char *text,
			    size_t size)
{
	json_t *start = json_stringn_nocheck(
		text, size < ERR_TEXT_BYTES ? size : ERR_TEXT_BYTES);

	if (says(start, RATE) && !says(start, QUOTA)) {
		a->verdict = CHAIN_BUSY;
		a->error = err_set(&a->text, ERR_CHAIN_UNREACHABLE,
				   "the provider's rate limit was exceeded");
	}
	json_decref(start);
}

void chain_answer_read(struct chain_answer *out, const struct chain_request *r,
		       unsigned status, const char *text, size_t size)
{
	const struct json_extent extent = json_bounds_measure(
		(struct bytes){(const uint8_t *)text, size});
	json_t *root;

	memset(out, 0, sizeof(*out));
	out->results = json_array();
	out->values = r->values + extent.values;
	if (out->values > VALUES_MAX) {
		out->verdict = CHAIN_UNUSABLE;
		out->error =
			err_set(&out->text, ERR_CHAIN_ANSWER,
				"the response has more than %u JSON values",
				VALUES_MAX);
		return;
	}
	root = size && extent.depth <= JSON_BOUNDS_DEPTH
		       ? json_loadb(text, size, JSON_ALLOW_NUL, NULL)
		       : NULL;
	if (chain_request_calls(r) == 1 && json_object_get(root, "result"))
		root = json_pack("[o]", root);
	if (json_is_array(root))
		take_list(out, r, status, root);
	else if (error_of(root))
		take_refusal(out, r, status, error_of(root));
	else if (status != 200)
		take_other(out, r, status, root, text, size);
	else if (root && chain_request_calls(r) > 1)
		take_refusal(out, r, status, NULL);
	else
		nonsense(out, root ? "a response is missing"
				   : "the response is not valid JSON");
	if (out->verdict == CHAIN_UNUSABLE && size > 0)
		find_rate_limit(out, text, size);
	json_decref(root);
}

void chain_answer_free(struct chain_answer *a)
{
	json_decref(a->results);
}

/* ---- URLs */

void chain_url_redact(char *out, size_t size, const char *url)
{
	struct url parts;

	if (url_parse(&parts, url))
		url_origin(out, size, &parts);
	else
		snprintf(out, size, "(no URL)");
}

#define SECRET_BYTES_MIN 5

bool chain_url_leaks(const char *url, const char *words)
{
	char shown[256], *copy = mem_copy(url, strlen(url) + 1), *rest = NULL;
	bool leaks = false;

	chain_url_redact(shown, sizeof(shown), url);
	for (char *part = strtok_r(copy, "/:@?&=", &rest); part && !leaks;
	     part = strtok_r(NULL, "/:@?&=", &rest))
		leaks = strlen(part) >= SECRET_BYTES_MIN &&
			!strstr(shown, part) && strstr(words, part);
	free(copy);
	return leaks;
}
