/* An association as `setup` founds it, and the everyday steps of its members.
 */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_CLUB_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_CLUB_H

#include "tests/generator/authority/world.h"

#define CLUB_PEOPLE_MAX 160U
#define CLUB_BOARD_NAME "Board"

/* The slots of the offices. */
enum { CLUB_COUNCIL, CLUB_REGISTRARS, CLUB_BOARD };

struct person {
	struct actor *link, *key; /* `key` is NULL before the acceptance */
	uint32_t account;
};

struct club {
	struct world w;
	struct person people[CLUB_PEOPLE_MAX]; /* the founder first */
	uint32_t count;
};

/* The options that a side supports in an election. */
struct slate {
	uint32_t count;
	uint32_t marks; /* on one ballot */
	uint32_t value; /* of a mark; 0: its rank */
	uint8_t options[OFFICE_SEATS_MAX];
};

/* Like world_init. The seed chooses --votes and the rules of the board. With
 * `is_old`, the genesis has protocol version 10. */
struct genesis *club_init(struct club *c, struct sequence *s, bool is_old);
/* Let the registrars invite further people. Returns false if they cannot. */
bool club_invite(struct club *c, uint32_t count, uint64_t expires_ms);
bool club_join(struct club *c, struct person *person);
/* Let all registrars approve an act. */
bool club_register(struct club *c, const struct payload *act);
/* Pass and activate the upgrade, and then pass members.protection. */
void club_upgrade(struct club *c);

void club_sort_keys(struct public_key *keys, uint32_t count);
/* The act that gives an account a new link. It borrows both arguments. */
struct payload club_new_link(const struct public_key *link,
			     const uint32_t *account);
/* `expires_ms` is 0 for a permanent proxy. */
bool club_delegate(struct world *w, const struct actor *principal,
		   const struct actor *proxy, uint64_t expires_ms);

struct action club_parameter(const char *name, uint64_t value);
/* The action that gives a built-in office to consecutive people. */
struct action club_appointment(struct club *c, uint32_t slot, uint32_t first,
			       uint32_t count);

/* These return the number of the proposal, or 0 if it is refused. */
uint32_t club_propose(struct world *w, const struct actor *proposer,
		      enum proposal_type type, const struct action *action);
uint32_t club_call_election(struct world *w, const struct actor *proposer,
			    uint32_t slot);
uint32_t club_appeal_result(struct world *w, const struct actor *proposer,
			    uint32_t number);

/* Stand in the office's latest election. */
bool club_stand(struct world *w, const struct actor *member, uint32_t slot);
bool club_endorse(struct world *w, const struct actor *member, uint32_t slot,
		  const struct actor *candidate);
/* Fill the seats with the first options of `wanted` that can be elected. NULL
 * means all options. */
struct slate club_slate(const struct world *w, uint32_t number,
			const struct option_set *wanted);
bool club_vote(struct world *w, const struct actor *voter, uint32_t number,
	       enum choice choice, const struct slate *slate);
/* The same for an account of which the signer is a pending key or, in a secret
 * vote, the proxy. */
bool club_vote_for(struct world *w, const struct actor *signer,
		   uint32_t account, uint32_t number, enum choice choice,
		   const struct slate *slate);
/* Wait for the opening, and let everybody vote for the proposal. */
void club_support(struct club *c, uint32_t number);
/* The same, and wait for the execution. A failure is a violation. */
void club_pass(struct club *c, uint32_t number);

#endif
