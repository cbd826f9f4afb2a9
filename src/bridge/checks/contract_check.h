/* Verification of the configured contracts, and this validator's address link
 * and contract attestation. */
#ifndef BCAI_BRIDGE_CHECKS_CONTRACT_CHECK_H
#define BCAI_BRIDGE_CHECKS_CONTRACT_CHECK_H

#include "base/error.h"
#include "crypto/evm.h"

struct bridge_chain;
struct mainchain;

/* Whether the contracts on the chain match the configuration. */
struct contract_check {
	bool asking;
	bool good;
	uint64_t again_ms;
	uint64_t changed_ms;	 /* last change of `good` or `problem` */
	uint64_t epoch;		 /* the gateway's; 0: not read yet */
	struct hash signers;	 /* the gateway's, in that epoch */
	uint32_t members;	 /* number of signers at the last poll */
	struct err_text problem; /* empty: none is known */
	bool is_mismatch; /* `problem` is about the contracts themselves */
	bool was_open;	  /* the chain, at the last pass */
	bool asked_open;  /* the chain, when the request was sent */
	bool payer_has_code;
	bool safe_known;
	struct evm_address safe; /* zeros: an ordinary treasury */
	bool gateway_is_module;	 /* of that Safe */
	bool treasury_calls;	 /* the treasury's code has TREASURY_PERFORM */
	bool vault_closed;	 /* the vault's code rejects every deposit */
};

void contract_check_look(struct bridge_chain *c);
/* Whether the signers were fixed without this validator's address. It then
 * reports and relays, but does not sign. */
bool mainchain_is_late(const struct mainchain *m);

#endif
