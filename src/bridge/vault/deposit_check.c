#include "bridge/vault/deposit_check.h"

#include "base/protocol.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"
#include "bridge/checks/theft.h"
#include "bridge/vault/vault_check.h"
#include "governance/token_text.h"

bool unbacked_problem(const struct bridge_chain *c, struct err_text *text)
{
	char amount[TOKEN_TEXT_BYTES];
	uint64_t unbacked;

	if (!client_is_open(c) || !client_is_main(c) ||
	    c->contract_check.vault_closed ||
	    mainchain_protocol(c->main) >= PROTOCOL_BACKED_STAKE)
		return false;
	/* With one vote per member, nobody can withdraw stake. */
	if (governance_param_global(governance_params(client_governance(c)),
				    PARAM_MEMBERS_EQUAL))
		return false;
	unbacked = governance_unbacked(client_governance(c));
	if (unbacked == 0)
		return false;
	err_set(text, ERR_VAULT_SHORT,
		"stake of %s is not backed by the vault and can withdraw other "
		"members' deposits; fund the vault, or upgrade the protocol "
		"version",
		token_text(amount, unbacked));
	return true;
}

bool deposits_refused(const struct bridge_chain *c, struct err_text *text)
{
	const struct chain_state *state = client_state(c);

	if (!state || !client_is_main(c))
		return false;
	if (!state->open || state->closing) {
		err_set(text, ERR_NO_MAIN_CHAIN, "the main chain is %s",
			state->open ? "being closed" : "closed");
		return true;
	}
	if (c->contract_check.is_mismatch) {
		*text = c->contract_check.problem;
		return true;
	}
	return theft_problem(c, text) || reports_forged_anchor(c, text) ||
	       head_problem(c, text) || vault_is_short(c, text) ||
	       vault_problem(c, text) || unbacked_problem(c, text);
}
