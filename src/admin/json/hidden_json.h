/* The JSON fields of hidden votes, which a node and a verifying client derive
 * from the same records. A public vote gets none of them. */
#ifndef BCAI_ADMIN_JSON_HIDDEN_JSON_H
#define BCAI_ADMIN_JSON_HIDDEN_JSON_H

#include "admin/json/json.h"
#include "governance/hidden/hidden.h"
#include "governance/proposals/proposal.h"

/* Add "privacy". */
void hidden_put_privacy(json_t *o, const struct proposal *p);

/* Add "vote_key" and "trustees". `v` is NULL for a draft. The caller sets the
 * name of each row of hidden_trustee_rows(). */
void hidden_put_trustees(json_t *o, const struct proposal *p,
			 const struct hidden_vote *v);
/* Borrowed from a value that has "trustees"; otherwise NULL. */
json_t *hidden_trustee_rows(const json_t *o);

/* Whether a tally, or the tally of a proposal, has no totals of the choices. */
bool hidden_tally_conceals(const json_t *o);

#endif
