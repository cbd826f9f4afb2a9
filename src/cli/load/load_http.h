/* `load --http`: a crowd on the observer of a network made for it, and what
 * came of that. */
#ifndef BCAI_CLI_LOAD_LOAD_HTTP_H
#define BCAI_CLI_LOAD_LOAD_HTTP_H

#include "cli/load/http_users.h"
#include "cli/load/lab.h"

/* Before anything starts: raise the limit of open files. ERR_USAGE when it is
 * too low for so many. */
enum err load_http_prepare(uint64_t people, uint64_t slow_readers,
			   struct err_text *text) MUST_USE;
/* How person `number` votes. */
uint32_t load_http_choice(uint64_t number);
/* Sets the plan's URL. *figures is the caller's; its `complete` says whether
 * nothing was lost or refused and the tally has every ballot. */
enum err load_http_run(json_t **figures, const struct lab *lab,
		       struct http_users_plan *plan,
		       struct err_text *text) MUST_USE;
void load_http_show(struct cli *cli, const json_t *figures);

#endif
