#include "admin/methods/old_key_values.h"

#include "admin/methods/ballot_lookup.h"
#include "governance/query/old_key.h"

#include <stdlib.h>

static const char *const KINDS[] = {
	[OLD_KEY_BALLOT] = "ballot",
	[OLD_KEY_PROXY_BALLOT] = "proxy_ballot",
	[OLD_KEY_PROPOSAL] = "proposal",
	[OLD_KEY_APPEAL] = "appeal",
	[OLD_KEY_DELEGATION] = "delegation",
	[OLD_KEY_REGISTER_ACT] = "register_act",
};

static const char *const REMEDIES[] = {
	[REMEDY_NONE] = "none",
	[REMEDY_VOTE] = "vote",
	[REMEDY_USE_OLD_KEY] = "use_old_key",
	[REMEDY_ASK_MEMBERS] = "ask_members",
	[REMEDY_APPEAL_RESULT] = "appeal_result",
	[REMEDY_CANCEL] = "cancel",
	[REMEDY_UNDELEGATE] = "undelegate",
	[REMEDY_RETRACT] = "retract",
	[REMEDY_APPEAL_ACT] = "appeal_act",
	[REMEDY_WAIT] = "wait",
};

struct reading {
	struct rpc_call *call;
	enum err error; /* the first */
};

static bool read_closed(void *context, struct governance_ballot *out,
			uint32_t proposal, uint32_t voter, uint32_t signer)
{
	struct reading *r = context;
	struct admin_bytes raw = {NULL, 0};
	struct ballot_record b;
	const enum err e =
		r->error ? r->error
			 : call_ballot(r->call, &b, &raw, proposal, voter);
	const bool is_found = !e && ballot_record_signer(&b, voter) == signer;

	if (is_found)
		*out = (struct governance_ballot){.nonce = b.nonce,
						  .height = b.height};
	if (e != ERR_NOT_FOUND)
		r->error = e;
	free(raw.data);
	return is_found;
}

static json_t *act_value(struct rpc_call *call, const struct old_key_act *a)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();

	json_put(o, "kind", json_word(KINDS[a->kind]));
	json_put(o, "number", json_count(a->number));
	json_put(o, "proposal",
		 a->kind == OLD_KEY_DELEGATION ||
				 a->kind == OLD_KEY_REGISTER_ACT
			 ? json_null()
			 : proposal_value(call,
					  governance_proposal(g, a->number)));
	put_account(o, "account", g, a->account);
	json_put(o, "height", a->height ? json_u64(a->height) : json_null());
	json_put(o, "remedy", json_word(REMEDIES[a->remedy]));
	return o;
}

enum err call_put_old_key_acts(struct rpc_call *call, uint32_t account,
			       enum signing_key key)
{
	struct reading reading = {call, ERR_OK};
	const struct closed_ballots closed = {read_closed, &reading};
	struct old_key_acts acts;

	old_key_list(call_governance(call), &acts, account, key, &closed);
	if (reading.error || acts.count == 0)
		return reading.error;

	json_t *list = json_array();

	for (uint32_t i = 0; i < acts.count; i++)
		json_push(list, act_value(call, &acts.list[i]));
	json_put(call->result, "old_key_acts", list);
	return ERR_OK;
}
