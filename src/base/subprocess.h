/* Child processes that run alongside the event loop, with limits on time and
 * output.
 *
 * A child gets its own session, default signal handling and only the three
 * standard descriptors. When it ends, the rest of its process group is
 * killed. */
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
	bool exited; /* not killed; `code` is valid */
	int code;
	const char *how;    /* "exit code 3", "killed after 30.0 s" */
	const char *output; /* stdout and stderr; a NUL follows */
	size_t size;
};
typedef void subprocess_done(void *context, const struct subprocess_end *end);

struct subprocess;

/* `loop` must be libev's default loop. *slot points to the child while it runs,
 * and is reset to NULL before `done` is called. `done` is never called from
 * inside this function. A missing program ends with exit code 127. Returns
 * ERR_IO if no process can be started. */
enum err subprocess_start(struct subprocess **slot, struct ev_loop *loop,
			  const struct subprocess_order *order,
			  subprocess_done *done, void *context,
			  struct err_text *text) MUST_USE;
/* Kill the child without calling `done`. Accepts NULL. */
void subprocess_cancel(struct subprocess **slot);

#endif
