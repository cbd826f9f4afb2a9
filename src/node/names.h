/* Names and labels of other nodes, for logs and health checks. See
 * governance/node_label.h for the format. */
#ifndef BCAI_NODE_NAMES_H
#define BCAI_NODE_NAMES_H

#include "governance/node_label.h"

struct node;
struct voter_set;

/* The validator's name in the genesis, else the name of the key's account, else
 * "". Both come from the ledger, so every node uses the same name. The string
 * is valid until the ledger changes. `context` is the node. */
const char *node_name_of(void *context, const struct public_key *key);

const char *label_of_key(char out[NODE_LABEL_BYTES], const struct node *n,
			 const struct public_key *key);
/* The label for a validator index in a consensus epoch. */
const char *label_of_voter(char out[NODE_LABEL_BYTES], const struct node *n,
			   uint32_t epoch, uint32_t voter);
/* The label for the origin number of a transaction batch. */
const char *label_of_origin(char out[NODE_LABEL_BYTES], const struct node *n,
			    uint32_t origin);

/* List validators of the current epoch, as "validators A, B and 3 more" if not
 * all labels fit. Writes "" for an empty set. `size` is at least 100. */
void label_voters(char *out, size_t size, const struct node *n,
		  const struct voter_set *who);

#endif
