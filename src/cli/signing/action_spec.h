/* --action SPEC: an action as people write it, in one word of the shell.
 *
 *	text WORDS…
 *	parameter KEY=VALUE
 *	reputation KEY|PUBKEY CONTRIBUTION POINTS
 *	validators add NODE WEIGHT | remove NODE
 *	council threshold=N [delayed=M] KEY,… | none
 *	registrars threshold=N KEY,… | none
 *	office NAME seats=N [RULE=VALUE…] | NAME none
 *	appeal ACT|all
 *	upgrade VERSION BUILD HEIGHT | cancel CURRENT_VERSION
 *	transfer CHAIN TOKEN|coin TO AMOUNT
 *	call|treasury-call CHAIN TARGET DATA [NAME=VALUE…]
 *	call|treasury-call CHAIN TARGET SIGNATURE [ARGUMENT…] [NAME=VALUE…]
 *	import FILE
 *	reconcile CHAIN TOKENS
 *	trustees NODE,NODE,… | trustees validators
 *	close-chain CHAIN [stake-to=ADDRESS]
 *	override NUMBER
 *
 * A name with blanks or commas stands in double quotes.
 * What it cannot read it explains, with the form that it would take. */
#ifndef BCAI_CLI_ACTION_SPEC_H
#define BCAI_CLI_ACTION_SPEC_H

#include "cli/core/cli.h"

#include "base/arena.h"
#include "governance/proposals/actions.h"

/* Parts of `out` live in the arena. Names of keys are looked up in `keys`.
 * No node is used, so a call needs gas= and code=.
 * ERR_USAGE, ERR_KEY_UNKNOWN and what the keystore says; ERR_NO_MEMORY. */
enum err action_spec_read(struct action *out, struct arena *arena,
			  const char *keys, const char *spec,
			  struct err_text *text) MUST_USE;

/* The values of an option ("action", "revert"), in order; the caller finishes
 * `arena`. ERR_TOO_LARGE above ACTIONS_MAX. Calls get the defaults of
 * call_defaults.h. */
#define ACTION_SPECS_ARENA_BYTES (8u << 20)
enum err action_specs_take(struct cli *cli, const char *option,
			   struct action_list *out, struct arena *arena,
			   struct err_text *text) MUST_USE;

/* The same for a list of strings. */
enum err action_specs_read(struct cli *cli, const json_t *specs,
			   struct action_list *out, struct arena *arena,
			   struct err_text *text) MUST_USE;

/* The version of an "upgrade cancel" that names no version. upgrades_check()
 * replaces it before signing. */
#define UPGRADE_VERSION_IN_FORCE UINT32_MAX

/* Returns ERR_USAGE, and suggests a similar name. */
enum err action_spec_unknown_parameter(const char *name, struct err_text *text);

#endif
