/* Driver and report of `load --http`, which runs simulated users against the
 * observers of a local network. */
#ifndef BCAI_CLI_LOAD_LOAD_HTTP_H
#define BCAI_CLI_LOAD_LOAD_HTTP_H

#include "cli/load/http_users.h"
#include "cli/load/lab.h"

#define LOAD_HTTP_SETTINGS_BYTES 160U

/* Add the observers and settings that the options select to `spec`, which may
 * then borrow `settings`. Returns ERR_USAGE for invalid options. */
enum err load_http_describe(struct network_spec *spec,
			    char settings[LOAD_HTTP_SETTINGS_BYTES],
			    const struct cli *cli,
			    struct err_text *text) MUST_USE;
/* Raise the open file limit; call this before starting the network. Returns
 * ERR_USAGE if the hard limit is too low for this many users. */
enum err load_http_prepare(const struct cli *cli, uint64_t people,
			   uint64_t slow_readers,
			   struct err_text *text) MUST_USE;
/* Returns the choice that user `number` votes for. */
uint32_t load_http_choice(uint64_t number);
/* Run the simulation. The caller owns *figures. Its
 * field `complete` is true if nothing was lost or refused and the tally
 * contains every ballot. */
enum err load_http_run(json_t **figures, const struct lab *lab,
		       struct http_users_plan plan,
		       struct err_text *text) MUST_USE;
void load_http_show(struct cli *cli, const json_t *figures);

#endif
