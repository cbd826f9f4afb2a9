/* The JSON fields of hidden votes, which a node and a verifying client derive
 * from the same records. A public vote gets none of them. */
#ifndef BCAI_ADMIN_JSON_HIDDEN_JSON_H
#define BCAI_ADMIN_JSON_HIDDEN_JSON_H

#include "admin/json/json.h"
#include "counting/count.h"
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

/* A page of a secret vote's plaintexts, which ends with its part at the latest.
 */
struct plaintext_page {
	uint32_t proposal;
	const struct count_rules *rules; /* NULL for a motion */
	struct bytes part; /* the record that contains the row `from` */
	uint32_t from, limit, total;
};

/* The index of the part that contains the plaintext at position `from`. */
uint32_t hidden_page_index(const struct hidden_vote *v, uint32_t from);
/* Add the fields of plaintext.list, except for "actions_layout". */
void hidden_put_plaintexts(json_t *o, const struct plaintext_page *page);

#endif
