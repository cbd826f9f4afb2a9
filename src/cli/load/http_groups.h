/* Simulated users who are divided among several sites.
 *
 * Each group runs in its own process, because the limit on open files applies
 * to a process. */
#ifndef BCAI_CLI_LOAD_HTTP_GROUPS_H
#define BCAI_CLI_LOAD_HTTP_GROUPS_H

#include "cli/load/http_users.h"

#define HTTP_GROUPS_MAX 16U

/* Run http_users_run() concurrently for an equal share of the plan's users at
 * each URL, and add up the reports. The first group has the slow readers. */
enum err http_groups_run(struct http_users_report *out,
			 const struct http_users_plan *plan,
			 const char *const *urls, uint32_t count,
			 struct err_text *text) MUST_USE;

#endif
