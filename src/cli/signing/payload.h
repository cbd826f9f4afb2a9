/* What a transaction carries, in words and as JSON: what people read before
 * they sign, and programs after.
 *
 * Pure but for the stream: no node is asked, so names of accounts and titles
 * of proposals are not known here. */
#ifndef BCAI_CLI_PAYLOAD_H
#define BCAI_CLI_PAYLOAD_H

#include "admin/json/json.h"
#include "base/arena.h"
#include "governance/payload.h"
#include "governance/types.h"

#include <stdio.h>

/* One line a deed, as it follows "NAME signs: ". `recipient` is the name that
 * the user gave for the target of a transfer or delegation, or NULL.
 * `voters` maps the account indexes of encrypted ballots to names. */
void payload_tell(FILE *out, const struct payload *p, const char *recipient,
		  const json_t *voters);
void payload_tell_actions(FILE *out, const struct action_list *actions);

/* Name of a kind of chain signature, such as "batch"; "?" if unknown. */
const char *payload_signed_name(uint32_t kind);

/* The members that say what it does: "kind", then what the kind has. */
void payload_put(json_t *o, const struct payload *p);

/* Sort the keys, as every list in a payload must be. */
struct key_list payload_key_list(struct public_key *keys, uint32_t count);

/* The actions of what proposal.get answered, from the layout that is hashed.
 * Parts live in the arena. */
enum err proposal_actions(const json_t *shown, struct action_list *out,
			  struct arena *arena, struct err_text *text) MUST_USE;

#endif
