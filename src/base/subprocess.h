/* A program run beside the loop, bounded in time and output.
 *
 * It gets a session of its own, default signals, and no descriptor but the
 * standard three. What is left of its process group ends with it. */
#ifndef BCAI_BASE_SUBPROCESS_H
#define BCAI_BASE_SUBPROCESS_H

#include "base/error.h"

#include <ev.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SUBPROCESS_WORDS_MAX 16u

struct subprocess_order {
	const char *const *words; /* the program first; NULL ends them */
	char *const *environment;
	const char *input;
	uint64_t timeout_ms;
	size_t output_max; /* It is killed when it prints more. */
};

/* Lent for the call. */
struct subprocess_end {
	bool exited; /* by itself; then `code` counts */
	int code;
	const char *how;    /* "exit code 3", "killed after 30.0 s" */
	const char *output; /* stdout and stderr; a NUL follows */
	size_t size;
};
typedef void subprocess_done(void *context, const struct subprocess_end *end);

struct subprocess;

/* `loop` is libev's default one. *slot holds the child while it runs, and is
 * NULL again when `done` is called, which is never from within. A program that
 * is missing ends with exit code 127. ERR_IO. */
enum err subprocess_start(struct subprocess **slot, struct ev_loop *loop,
			  const struct subprocess_order *order,
			  subprocess_done *done, void *context,
			  struct err_text *text) MUST_USE;
/* Kill it; `done` is not called. NULL is fine. */
void subprocess_cancel(struct subprocess **slot);

#endif
