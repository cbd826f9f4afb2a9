/* The generator function and the frequency of each transaction and action kind.
 */
#include "tests/generator/internal.h"

#include <stdlib.h>

struct weights {
	uint32_t normal;
	uint32_t live; /* with live_nodes; 0 if the kind is not safe there */
};

struct payload_rule {
	gen_payload_fn *generate;
	struct weights weights;
};

struct action_rule {
	gen_action_fn *generate;
	struct weights weights;
};

static struct payload_rule payload_rule(enum payload_kind kind)
{
	switch (kind) {
	case PAYLOAD_SUBMIT:
		return (struct payload_rule){gen_submit, {16, 24}};
	case PAYLOAD_PUBLISH:
		return (struct payload_rule){gen_publish, {4, 4}};
	case PAYLOAD_AMEND:
		return (struct payload_rule){gen_amend, {2, 2}};
	case PAYLOAD_CANCEL:
		return (struct payload_rule){gen_cancel, {1, 1}};
	case PAYLOAD_VOTE:
		return (struct payload_rule){gen_vote, {100, 150}};
	case PAYLOAD_DELEGATE:
		return (struct payload_rule){gen_delegate, {3, 2}};
	case PAYLOAD_UNDELEGATE:
		return (struct payload_rule){gen_undelegate, {2, 1}};
	case PAYLOAD_TRANSFER:
		return (struct payload_rule){gen_transfer, {3, 2}};
	case PAYLOAD_VETO:
		return (struct payload_rule){gen_veto, {3, 1}};
	case PAYLOAD_COUNCIL_ACT:
		return (struct payload_rule){gen_council_act, {1, 1}};
	case PAYLOAD_COUNCIL_APPROVE:
		return (struct payload_rule){gen_council_approve, {4, 3}};
	case PAYLOAD_LINK:
		return (struct payload_rule){gen_link, {5, 2}};
	case PAYLOAD_CHAIN_WORD:
		return (struct payload_rule){gen_chain_word, {20, 0}};
	case PAYLOAD_CHAIN_SIGN:
		return (struct payload_rule){gen_chain_sign, {40, 0}};
	case PAYLOAD_CHAIN_REPORT:
		return (struct payload_rule){gen_chain_report, {20, 0}};
	case PAYLOAD_WITHDRAW:
		return (struct payload_rule){gen_withdraw, {2, 0}};
	case PAYLOAD_DECLARE:
		return (struct payload_rule){gen_declare, {8, 0}};
	case PAYLOAD_LEAVE:
		return (struct payload_rule){gen_leave, {1, 1}};
	case PAYLOAD_REPLACE:
		return (struct payload_rule){gen_replace, {1, 0}};
	case PAYLOAD_SPONSOR:
		return (struct payload_rule){gen_sponsor, {2, 1}};
	case PAYLOAD_EVIDENCE:
		return (struct payload_rule){gen_evidence, {1, 0}};
	case PAYLOAD_SET_NAME:
		return (struct payload_rule){gen_set_name, {1, 1}};
	case PAYLOAD_ACCEPT:
		return (struct payload_rule){gen_accept, {4, 3}};
	case PAYLOAD_GUARDIANS:
		return (struct payload_rule){gen_guardians, {2, 1}};
	case PAYLOAD_REGISTER_ACT:
		return (struct payload_rule){gen_register_act, {6, 4}};
	case PAYLOAD_REGISTER_APPROVE:
		return (struct payload_rule){gen_register_approve, {8, 6}};
	case PAYLOAD_REGISTER_OBJECT:
		return (struct payload_rule){gen_register_object, {1, 1}};
	case PAYLOAD_RESIGN:
		return (struct payload_rule){gen_resign, {1, 1}};
	case PAYLOAD_RECOVER:
		return (struct payload_rule){gen_recover, {1, 2}};
	case PAYLOAD_OFFICE:
		return (struct payload_rule){gen_office, {30, 12}};
	case PAYLOAD_MEETING:
		return (struct payload_rule){gen_meeting, {24, 60}};
	case PAYLOAD_TRUSTEE: /* Live nodes send their own. */
		return (struct payload_rule){gen_trustee, {150, 0}};
	case PAYLOAD_POWER_PAGE:
		return (struct payload_rule){gen_power_page, {60, 0}};
	case PAYLOAD_POWER_CONFIRM:
		return (struct payload_rule){gen_power_confirm, {200, 0}};
	case PAYLOAD_CONSENT:
		return (struct payload_rule){gen_consent, {20, 12}};
	}
	abort();
}

static struct action_rule action_rule(enum action_kind kind)
{
	switch (kind) {
	case ACTION_TEXT:
		return (struct action_rule){gen_action_text, {1, 1}};
	case ACTION_PARAMETER:
		return (struct action_rule){gen_action_parameter, {6, 10}};
	case ACTION_REPUTATION:
		return (struct action_rule){gen_action_reputation, {2, 1}};
	case ACTION_VALIDATORS:
		return (struct action_rule){gen_action_validators, {4, 10}};
	case ACTION_COUNCIL:
		return (struct action_rule){gen_action_council, {1, 1}};
	case ACTION_UPGRADE:
		return (struct action_rule){gen_action_upgrade, {2, 10}};
	case ACTION_TRANSFER:
		return (struct action_rule){gen_action_transfer, {4, 0}};
	case ACTION_CALL:
		return (struct action_rule){gen_action_call, {4, 0}};
	case ACTION_TREASURY_CALL:
		return (struct action_rule){gen_action_treasury_call, {4, 0}};
	case ACTION_OVERRIDE:
		return (struct action_rule){gen_action_override, {4, 2}};
	case ACTION_REGISTRARS:
		return (struct action_rule){gen_action_registrars, {1, 1}};
	case ACTION_APPEAL:
		return (struct action_rule){gen_action_appeal, {3, 2}};
	case ACTION_APPEAL_RESULT:
		return (struct action_rule){gen_action_appeal_result, {4, 2}};
	case ACTION_RECONCILE:
		return (struct action_rule){gen_action_reconcile, {2, 0}};
	case ACTION_CLOSE_CHAIN:
		return (struct action_rule){gen_action_close_chain, {1, 0}};
	case ACTION_OFFICE:
		return (struct action_rule){gen_action_office, {2, 1}};
	case ACTION_DISMISS:
		return (struct action_rule){gen_action_dismiss, {2, 1}};
	case ACTION_TRUSTEES: /* Live actors run no nodes. */
		return (struct action_rule){gen_action_trustees, {1, 0}};
	case ACTION_ELECTION:
		return (struct action_rule){gen_action_election, {8, 4}};
	}
	abort();
}

/* One step of a weighted choice: whether this kind replaces the choice so far.
 * Each seed favours some kinds, to reach states that an even mix does not. */
static bool takes_over(struct generator *gen, uint32_t *total,
		       struct weights weights, struct dice bias)
{
	uint32_t weight =
		gen->options.live_nodes ? weights.live : weights.normal;

	if (dice_one_in(&bias, 4))
		weight *= 3;
	*total += weight;
	return gen_roll(gen, *total) < weight;
}

enum payload_kind gen_payload_kind(struct generator *gen)
{
#define KIND(symbol, ...) PAYLOAD_##symbol,
	static const enum payload_kind KINDS[] = {PAYLOAD_KINDS(KIND)};
#undef KIND
	enum payload_kind chosen = KINDS[0];
	uint32_t total = 0;

	if (gen->options.lost_releases && gen_one_in(gen, 2))
		return PAYLOAD_CHAIN_REPORT;
	for (size_t i = 0; i < sizeof(KINDS) / sizeof(*KINDS); i++)
		if (takes_over(gen, &total, payload_rule(KINDS[i]).weights,
			       gen_dice_for(gen, TOPIC_PAYLOAD, KINDS[i])))
			chosen = KINDS[i];
	return chosen;
}

enum action_kind gen_action_kind(struct generator *gen)
{
	enum action_kind chosen = ACTION_TEXT;
	uint32_t total = 0;

	if (gen->options.guide)
		return gen->options.guide->action(gen->options.guide->context);
	for (enum action_kind kind = 1; kind <= ACTION_KINDS; kind++)
		if (takes_over(gen, &total, action_rule(kind).weights,
			       gen_dice_for(gen, TOPIC_ACTION, kind)))
			chosen = kind;
	return chosen;
}

struct actor *gen_payload(struct generator *gen, struct payload *out,
			  enum payload_kind kind)
{
	memset(out, 0, sizeof(*out));
	out->kind = kind;
	return payload_rule(kind).generate(gen, out);
}

bool gen_action(struct generator *gen, struct action *out,
		enum action_kind kind)
{
	memset(out, 0, sizeof(*out));
	out->kind = kind;
	return action_rule(kind).generate(gen, out);
}
