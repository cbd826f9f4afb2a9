/* The machine on which `setup` runs: its names, ports and programs. */
#ifndef BCAI_CLI_SERVER_HOST_H
#define BCAI_CLI_SERVER_HOST_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

#define HOST_PROGRAM_BYTES 32

/* Resolve `name`, and set *is_local if one of its addresses belongs to this
 * machine. Behind NAT, none does. ERR_NOT_FOUND. */
enum err host_resolve(const char *name, bool *is_local,
		      struct err_text *text) MUST_USE;

/* Whether any TCP socket listens on `port`. If so, `program` is the name of its
 * process, or "" if this user cannot see that. */
bool host_port_is_used(uint16_t port, char program[HOST_PROGRAM_BYTES]);

/* Run `argv` to its end, as `user` unless that is NULL or has no account. If
 * `output` is not NULL, the caller frees *output, which is stdout and stderr.
 * ERR_NOT_FOUND if the program is missing, and ERR_CHECK_FAILED with its last
 * line of output if it fails. */
enum err host_run(const char *user, const char *const argv[], char **output,
		  struct err_text *text) MUST_USE;
/* host_run() for `systemctl VERB UNIT`. */
enum err host_systemctl(const char *verb, const char *unit,
			struct err_text *text) MUST_USE;
/* Add lines to the section [Service] of a unit, unless `setup` has done so. */
enum err host_add_drop_in(const char *unit, const char *lines,
			  struct err_text *text) MUST_USE;

#endif
