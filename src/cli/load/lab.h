/* The network that replay and load work on: their own, or one that runs. */
#ifndef BCAI_CLI_LAB_H
#define BCAI_CLI_LAB_H

#include "cli/testnet/network.h"

#include "crypto/hash.h"
#include "governance/hidden/form.h"

/* halt.min_ms of a network that is started here. A stall under load must not
 * extend its votes. */
#define LAB_NEVER_A_HALT_MS (365 * MS_DAY)

/* For a running network whose byte budget refuses a transaction. */
#define LAB_BUDGET_ADVICE                                                      \
	"start the network with --param account.bytes_per_epoch=4294967295"

struct count_rules;

struct lab_proposal {
	bool has_id;
	struct hash id;
	struct group_point vote_key; /* of a hidden vote */
};

struct lab {
	struct cli *cli;
	struct network *net;
	bool own;	/* started here */
	bool temporary; /* its folder goes with it */
	struct hash genesis;
	uint64_t now_ms;		/* the network's time at the start */
	struct lab_proposal *proposals; /* Owned; by number. */
	uint32_t proposal_room;
	uint32_t protocol; /* since proposals were waited for; 0: unknown */
};

/* Use the network in folder `running`, or else start one with `genesis`
 * (which gets the validators) in `dir`, or NULL for a folder that is removed
 * at the end. With --http, load_http_describe() selects its observers. */
enum err lab_open(struct lab *lab, struct cli *cli, const char *running,
		  const char *dir, struct genesis *genesis,
		  struct err_text *text) MUST_USE;
/* Stop what was started for the time being. */
void lab_close(struct lab *lab);

/* One call to node `index`; *result is the caller's. `params` is stolen. */
enum err lab_call(const struct lab *lab, uint32_t index, const char *method,
		  json_t *params, json_t **result,
		  struct err_text *text) MUST_USE;
/* Wait until every running node has applied the block at `height`. */
enum err lab_wait_height(const struct lab *lab, uint64_t height,
			 struct err_text *text) MUST_USE;
/* Wait until proposals 1 … count of `numbers` are open for votes. */
enum err lab_wait_voting(struct lab *lab, const uint32_t *numbers,
			 uint32_t count, struct err_text *text) MUST_USE;
/* On a proposal that was waited for: with its id, where the network takes one.
 */
struct ballot lab_ballot(const struct lab *lab, uint32_t number,
			 uint32_t choice);
/* Encrypt such a ballot; it then borrows `room`. `rules` is NULL for a motion.
 */
enum err lab_seal(const struct lab *lab, struct ballot *ballot,
		  uint8_t room[HIDDEN_FIELD_BYTES],
		  const struct count_rules *rules, uint32_t voter,
		  struct err_text *text) MUST_USE;

/* Wait, for at most `timeout_ms`, until the vote on the proposal is over. */
enum err lab_wait_ended(const struct lab *lab, uint32_t number,
			uint64_t timeout_ms, struct err_text *text) MUST_USE;

#endif
