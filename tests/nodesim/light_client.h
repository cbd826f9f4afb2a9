/* A client that trusts only the genesis, and verifies a node's proofs with the
 * product's verifiers. An invalid proof fails the run. */
#ifndef BCAI_NODESIM_LIGHT_CLIENT_H
#define BCAI_NODESIM_LIGHT_CLIENT_H

#include "ledger/receipt.h"
#include "tests/nodesim/rpc_client.h"

/* Verify the node's response to receipt.get. */
struct receipt_facts light_client_verify_receipt(struct host *h,
						 const json_t *response);
/* Request and verify the state record of a ballot, as of a checkpoint that
 * covers `min_height`. Returns a new string with the record's bytes. */
json_t *light_client_prove_ballot(struct host *h, uint32_t proposal,
				  uint32_t account, uint64_t min_height);
/* The bytes of such a string. */
struct bytes light_client_bytes(const json_t *record);

#endif
