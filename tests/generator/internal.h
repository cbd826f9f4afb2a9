/* The state and the functions that the generator's files share. */
#ifndef BCAI_TESTS_GENERATOR_INTERNAL_H
#define BCAI_TESTS_GENERATOR_INTERNAL_H

#include "base/arena.h"
#include "base/assert.h"
#include "governance/bridge/mainchain.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"
#include "governance/offices/office.h"
#include "tests/generator/dice.h"
#include "tests/generator/generator.h"

#include <string.h>

/* A kind without a case must fail the build, with or without -Werror. */
#pragma GCC diagnostic error "-Wswitch"
#pragma GCC diagnostic error "-Wswitch-enum"

#define GEN_FOUNDERS	 8U
#define GEN_ACTORS_MAX	 2048U
#define GEN_WALLETS	 2U /* per actor */
#define GEN_RESERVATIONS 256U

/* Subjects of the choices that stay the same throughout a run. */
enum gen_topic {
	TOPIC_PAYLOAD = 1,
	TOPIC_ACTION,
	TOPIC_PROPOSAL,
	TOPIC_DEPOSIT,
	TOPIC_BATCH,
	TOPIC_ROLLBACK,
	TOPIC_TRUSTEE,
};

/* A key with which the generator can sign. */
struct actor {
	struct public_key key;
	struct secret_key *secret;	      /* Owned, except for a node. */
	struct evm_key *wallets[GEN_WALLETS]; /* Owned; created on demand. */
};

enum gen_role { ROLE_MEMBER, ROLE_INVITEE, ROLE_NEWCOMER, ROLE_LEAVER };

/* A caller that applies payloads directly to the governance state, and chooses
 * the people and actions in them. Keys then have no secrets, options.nodes is
 * unused, and neither trustees nor encrypted ballots are faulty. */
struct gen_guide {
	struct actor *(*actor)(void *context, enum gen_role role);
	enum action_kind (*action)(void *context);
	void *context;
};

/* The nonce of a transaction that may still enter a block. */
struct reservation {
	uint32_t account;
	uint64_t nonce;
	uint64_t until_ms;
};

struct generator {
	struct generator_options options;
	struct dice dice;
	struct arena arena;
	struct actor actors[GEN_ACTORS_MAX]; /* nodes, founders, newcomers */
	uint32_t actor_count;
	struct reservation reservations[GEN_RESERVATIONS]; /* a ring */
	size_t signed_count;

	/* Valid during generator_next. */
	const struct ledger *ledger;
	const struct governance *g;
	const struct hash *genesis;
	uint32_t protocol;
	uint64_t now_ms;
};

static inline uint32_t gen_roll(struct generator *gen, uint32_t sides)
{
	return dice_roll(&gen->dice, sides);
}

static inline bool gen_one_in(struct generator *gen, uint32_t n)
{
	return dice_one_in(&gen->dice, n);
}

static inline struct bytes gen_text(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

/* ---- generator.c ---- */

/* Cleared memory that lasts as long as the transaction. */
void *gen_alloc(struct generator *gen, size_t size);
/* Dice that depend only on the seed and the arguments. */
struct dice gen_dice_for(const struct generator *gen, enum gen_topic topic,
			 uint64_t number);
/* A number from 1 to `count`, usually among the last; 1 if `count` is 0. */
uint32_t gen_recent(struct generator *gen, uint32_t count);
/* The last value of an enumeration that starts at 1, from its name function. */
uint32_t gen_count_names(const char *(*name)(uint32_t value));
/* The nonce of the account's next transaction. */
uint64_t gen_nonce(const struct generator *gen, uint32_t account);

/* ---- actors.c ---- */

void gen_actors_init(struct generator *gen);
void gen_actors_fini(struct generator *gen);
struct actor *gen_add_person(struct generator *gen);
/* Leaves `out` unchanged if the key has no secret. */
void gen_sign(struct signature *out, const struct actor *actor,
	      const uint8_t *message, size_t size);
/* The guide's choice. */
struct actor *gen_guided(struct generator *gen, enum gen_role role);
/* NO_ACCOUNT if the key has no account. */
uint32_t gen_account(const struct generator *gen, const struct public_key *key);
const struct evm_key *gen_wallet(struct generator *gen, struct actor *actor,
				 uint32_t index);
const struct evm_key *gen_find_wallet(const struct generator *gen,
				      const struct evm_address *address);

/* These return NULL if the generator has no such key. */
struct actor *gen_find(struct generator *gen, const struct public_key *key);
struct actor *gen_owner(struct generator *gen, uint32_t account);
struct actor *gen_among(struct generator *gen, const struct public_key *keys,
			uint32_t count);

/* These never return NULL. */
struct actor *gen_founder(struct generator *gen, uint32_t index);
struct actor *gen_node(struct generator *gen);
struct actor *gen_member(struct generator *gen);   /* usually active */
struct actor *gen_invitee(struct generator *gen);  /* if there is any */
struct actor *gen_newcomer(struct generator *gen); /* usually no account */
/* Up to `max` different keys, in ascending order. */
struct key_list gen_keys(struct generator *gen, uint32_t max,
			 struct actor *(*choose)(struct generator *gen));

/* ---- kinds.c ---- */

/* Fill a cleared payload whose kind is set. Returns the signer, or NULL if the
 * state offers no occasion. The payload need not be valid, but must respect
 * `live_nodes`. */
typedef struct actor *gen_payload_fn(struct generator *gen, struct payload *p);
/* The same for an action. */
typedef bool gen_action_fn(struct generator *gen, struct action *a);

enum payload_kind gen_payload_kind(struct generator *gen);
enum action_kind gen_action_kind(struct generator *gen);
struct actor *gen_payload(struct generator *gen, struct payload *out,
			  enum payload_kind kind);
bool gen_action(struct generator *gen, struct action *out,
		enum action_kind kind);

/* ---- proposals.c ---- */

gen_payload_fn gen_submit, gen_publish, gen_amend, gen_cancel, gen_vote;
gen_action_fn gen_action_text;
/* A recent proposal of the generator that passes the filter, or NULL. */
const struct proposal *gen_proposal(struct generator *gen,
				    bool (*filter)(const struct proposal *p));

/* ---- elections.c ---- */

gen_payload_fn gen_consent;
gen_action_fn gen_action_election;
struct bytes gen_marks(struct generator *gen, const struct proposal *p);

/* ---- hidden.c ---- */

bool gen_action_trustees(struct generator *gen, struct action *a);
/* Choose a member that has this proxy in a secret vote, if there is one. */
bool gen_proxy_member(struct generator *gen, uint32_t *out,
		      const struct proposal *p, uint32_t proxy);

gen_payload_fn gen_trustee;
struct actor *gen_trustee_of(struct generator *gen, struct payload *p,
			     const struct proposal *target);
uint32_t gen_privacy(struct generator *gen);
/* Encrypt a filled ballot for the hidden vote `p`, if that has a key. */
void gen_seal(struct generator *gen, struct ballot *b, const struct proposal *p,
	      uint32_t voter);

/* ---- power.c ---- */

gen_payload_fn gen_power_page, gen_power_confirm;
/* Make the genesis that of a token network. Call it after adding the founders.
 */
void gen_found_token(struct generator *gen, struct genesis *out);
/* The key that names the actor in a council or an election. */
struct public_key gen_identity(struct generator *gen,
			       const struct actor *actor);

/* ---- offices.c ---- */

gen_payload_fn gen_office;
gen_action_fn gen_action_dismiss, gen_action_office, gen_office_election;
void gen_office_rules(struct generator *gen, struct office_rules *out,
		      const char *name);

/* ---- meetings.c ---- */

gen_payload_fn gen_meeting;
struct actor *gen_chair_step(struct generator *gen, struct payload_meeting *p,
			     const struct meeting *m);

/* ---- stake.c ---- */

gen_payload_fn gen_transfer, gen_delegate, gen_undelegate;
gen_action_fn gen_action_reputation;

/* ---- council.c ---- */

gen_payload_fn gen_veto, gen_council_act, gen_council_approve;
gen_action_fn gen_action_council, gen_action_override;
gen_action_fn gen_action_appeal_result;

/* ---- parameters.c ---- */

gen_action_fn gen_action_parameter;
void gen_emergency_change(struct generator *gen, struct action *change,
			  struct action *revert);

/* ---- members.c ---- */

gen_payload_fn gen_set_name, gen_accept, gen_guardians, gen_resign, gen_link,
	gen_recover;
/* The consent of the key `fresh` to replace `old`. */
void gen_prove_key(const struct generator *gen, struct signature *out,
		   const struct public_key *old, const struct actor *fresh);
/* A member who may resign or be excluded, or NULL. */
struct actor *gen_leaver(struct generator *gen);

/* ---- register.c ---- */

gen_payload_fn gen_register_act, gen_register_approve, gen_register_object;
gen_action_fn gen_action_registrars, gen_action_appeal;
/* The member whom the act concerns, or NULL. */
struct actor *gen_appellant(struct generator *gen, uint32_t number);
/* Sometimes the new key of a pending replacement, approved or not, and its
 * account. Otherwise NULL. */
struct actor *gen_pending_key(struct generator *gen, uint32_t *account);

/* ---- validators.c ---- */

gen_payload_fn gen_declare, gen_leave, gen_replace, gen_sponsor, gen_evidence;
gen_action_fn gen_action_validators, gen_action_upgrade;

/* ---- chains.c ---- */

gen_payload_fn gen_chain_word, gen_chain_sign, gen_chain_report, gen_withdraw;
gen_action_fn gen_action_transfer, gen_action_call, gen_action_treasury_call,
	gen_action_reconcile, gen_action_close_chain;

/* To reach the shortlist rule, some elections have few places, hidden ballots
 * and a rush of nominations. The office of such an election, or NULL. */
const struct office *gen_crowded_office(const struct generator *gen);
bool gen_has_few_places(const struct action_list *actions);

#endif
