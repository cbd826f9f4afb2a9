/* The records that carry the membership register and the offices into the
 * genesis of a successor network. Accounts and acts keep their numbers, so the
 * rules on probation, appeals and former keys apply without exceptions.
 * SPEC successors 2. */
#ifndef BCAI_GOVERNANCE_RECORDS_INHERITANCE_H
#define BCAI_GOVERNANCE_RECORDS_INHERITANCE_H

#include "governance/governance.h"

struct inheritance {
	struct bytes records; /* each as a blob */
	const struct registrars *registrars;
	uint64_t from_ms;  /* of the predecessor's last block */
	uint64_t until_ms; /* of the genesis */
};

/* The record is borrowed for the call. */
typedef void inheritance_sink(void *context, struct bytes record);

/* Emit the records in ascending order. Call it between two blocks. */
void inheritance_export(const struct governance *g, inheritance_sink *sink,
			void *context);

/* At genesis, after the accounts and before the validators. After ERR_GENESIS,
 * the governance may only be freed. */
MUST_USE enum err inheritance_import(struct governance *g,
				     const struct inheritance *in,
				     struct err_text *text);
/* The treasury's stake in these records, in micro-tokens. */
uint64_t inheritance_treasury(struct bytes records);
/* ERR_GENESIS if the inherited register forbids this key for a node. */
MUST_USE enum err inheritance_check_node(const struct governance *g,
					 const struct public_key *key,
					 struct err_text *text);

#endif
