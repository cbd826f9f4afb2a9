/* Look-ups of offices for commands. */
#ifndef BCAI_CLI_OFFICES_OFFICES_H
#define BCAI_CLI_OFFICES_OFFICES_H

#include "cli/core/cli.h"

struct arena;
struct election_definition;

/* Fetch the row of office.list with this name. Prints any error
 * and returns the exit code. */
int office_fetch(struct cli *cli, json_t **out, const char *name);

enum seat_choice { SEATS_USUAL, SEATS_ALL, SEATS_DUE };

/* The election of an office at a meeting. */
struct election_request {
	const char *office;
	enum seat_choice seats;
	uint64_t starts_ms;
};

/* Set the type and the action of the office's routine election. `s` borrows
 * `election`, whose data is in the arena. Returns the exit code. */
int office_plan_election(struct cli *cli, struct payload_submit *s,
			 struct action *election, struct arena *arena,
			 const struct election_request *request);
/* Set the method and the seats, if the office of `d` has its own rules. Prints
 * any error and returns the exit code. */
int office_apply_rules(struct cli *cli, struct election_definition *d,
		       uint64_t now_ms);
/* The number of occupied seats in a row of office.list. */
uint64_t office_count_holders(const json_t *office);
/* Print the candidates of the office's pending election. */
void office_show_candidates(struct cli *cli, const json_t *office);
/* Print whether an account has a seat after a choice for a vacancy. */
void office_show_appointment(struct cli *cli, const struct public_key *chosen);
/* Warn of the seats and candidacies that the signer loses by leaving. */
void offices_warn_of_leaving(struct cli *cli);

#endif
