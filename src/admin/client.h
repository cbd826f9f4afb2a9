/* The other end of the admin socket: for the command line and the tests.
 *
 * Either one call at a time, waiting for its answer, or many requests in
 * flight whose answers are taken as lines when they come. One thread a
 * client. */
#ifndef BCAI_ADMIN_CLIENT_H
#define BCAI_ADMIN_CLIENT_H

#include "base/bytes.h"
#include "base/error.h"
#include "base/refusal_cause.h"

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct admin_client;

/* What a node answered instead of a result, or what kept it from answering. */
struct admin_error {
	enum err code;
	int number; /* as sent; a newer node may know more than `code` */
	char name[64];
	char message[2 * ERR_TEXT_BYTES];
	char hint[ERR_TEXT_BYTES];
	uint32_t retry_after_ms;
	uint64_t from_height; /* of a slow reader's error; else 0 */
	/* With ERR_NOT_FOUND: lower heights were not searched; otherwise 0. */
	uint64_t searched_from;
	enum refusal_cause cause;
};

/* Fill in an error of our own making; `context` may be NULL. Returns `code`. */
enum err admin_error_set(struct admin_error *error, enum err code,
			 const char *context);
/* The error object of an answer. Returns its code. */
enum err admin_error_take(struct admin_error *error, const json_t *object);

/* The message without the general sentence of its code; the complete message if
 * it has no other part. */
const char *admin_error_context(const struct admin_error *error);

/* ERR_UNREACHABLE when nobody answers at `path` or access is denied
 * (ERR_RPC_FORBIDDEN). */
enum err admin_client_open(struct admin_client **out, const char *path,
			   struct err_text *text) MUST_USE;
/* Describe a node that has stopped responding on this socket, with the next
 * step. Returns ERR_TIMEOUT. */
enum err admin_client_hang_error(const struct admin_client *client,
				 struct admin_error *error);
/* Close and null. */
void admin_client_close(struct admin_client **client);

/* Call and wait. `params` is stolen and may be NULL; *result is the caller's,
 * NULL on failure. ERR_TIMEOUT, ERR_UNREACHABLE when the connection breaks,
 * ERR_RPC_PARSE for an answer that makes no sense, or what the node said. */
enum err admin_client_call(struct admin_client *client, const char *method,
			   json_t *params, uint64_t timeout_ms, json_t **result,
			   struct admin_error *error) MUST_USE;

/* The next notification of a subscription: its params, the caller's. Errors
 * as of a call; an error line without an id ends the stream. */
enum err admin_client_next(struct admin_client *client, uint64_t timeout_ms,
			   json_t **params, struct admin_error *error) MUST_USE;

/* Events that come another way than by the socket. */
struct admin_stream {
	void *context;
	enum err (*next)(void *context, uint64_t timeout_ms, json_t **params,
			 struct admin_error *error);
	void (*close)(void *context);
};

/* A client for admin_client_next and admin_client_close alone. */
struct admin_client *admin_client_of_stream(const struct admin_stream *stream);

/* --- Many at once --- */

int admin_client_fd(const struct admin_client *client);
/* Queue one line (with its newline). */
void admin_client_queue(struct admin_client *client, const char *line,
			size_t size);
/* Queue a request. Takes ownership of `params`, which may be NULL. */
void admin_client_request(struct admin_client *client, uint64_t id,
			  const char *method, json_t *params);
/* Send queued bytes without blocking or reading. Returns ERR_UNREACHABLE if the
 * connection is closed. */
enum err admin_client_flush(struct admin_client *client) MUST_USE;
/* Bytes queued and not yet taken by the system. */
size_t admin_client_unsent(const struct admin_client *client);
/* Write and read what goes without waiting. ERR_UNREACHABLE: it is over. */
enum err admin_client_pump(struct admin_client *client) MUST_USE;
/* Lend the next whole line, without its newline, until the next call into the
 * client. False when there is none. */
bool admin_client_line(struct admin_client *client, struct bytes *line);

/* The start of a request or response, up to its id. */
#define ADMIN_LINE_HEAD "{\"jsonrpc\":\"2.0\",\"id\":"
/* The bytes a tx.submit line takes at most for a transaction of that size. */
#define ADMIN_SUBMIT_LINE_BYTES(size) (2 * (size) + 192)
/* Write one in the words the server knows fastest. Returns its length. */
size_t admin_submit_line(char *out, size_t capacity, uint64_t id,
			 struct bytes raw, bool finalized, uint64_t timeout_ms);
/* Replace such a line, which must be on the heap, with a copy that has another
 * id. Returns the new length. */
size_t admin_request_renumber(char **line, size_t size, uint64_t id);

#endif
