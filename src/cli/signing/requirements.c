#include "cli/signing/requirements.h"

#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/call_defaults.h"
#include "cli/signing/early_end_notes.h"
#include "cli/signing/overlaps.h"
#include "cli/signing/sign.h"
#include "governance/actions/descriptor.h"
#include "governance/proposals/contents.h"
#include "governance/voting/tally.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint32_t PREFERRED_TYPES[] = {
	TYPE_STANDARD, TYPE_PARAMETER,	TYPE_TECHNICAL,
	TYPE_TREASURY, TYPE_CROSSCHAIN, TYPE_CONSTITUTIONAL};

/* Takes ownership of `params`. The caller owns the result, which may be NULL.
 */
static json_t *preview(struct cli *cli, json_t *params,
		       const struct action_list *actions)
{
	if (actions) {
		size_t size;
		uint8_t *layout = contents_pack(actions, &size);

		json_put(params, "actions", json_hex(layout, size));
		free(layout);
	}
	return rules_lookup(cli, "proposal.preview", params);
}

static json_t *type_params(uint32_t type)
{
	return cli_params_text("type", proposal_type_name(type));
}

/* --- Type --- */

static bool has_kind(const struct action_list *actions, enum action_kind kind)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == kind)
			return true;
	return false;
}

/* Only the node knows the main chain and the network's own contracts. All
 * payments of an election are on one chain, so the first is enough. */
static bool node_refuses(struct cli *cli, uint32_t type,
			 const struct action_list *lists, uint32_t count)
{
	bool is_chain_known = false;
	bool refuses = false;

	for (uint32_t i = 0; !refuses && i < count; i++) {
		if (!has_kind(&lists[i], ACTION_CALL) &&
		    !has_kind(&lists[i], ACTION_TREASURY_CALL) &&
		    (is_chain_known || !has_kind(&lists[i], ACTION_TRANSFER)))
			continue;

		json_t *result = preview(cli, type_params(type), &lists[i]);

		refuses = json_get_number(json_object_get(result, "error"),
					  "code") == ERR_ACTION_NOT_ALLOWED ||
			  call_targets_check(cli, type, &lists[i], NULL);
		is_chain_known = true;
		json_decref(result);
	}
	return refuses;
}

static bool permits(uint32_t type, const struct action_list *lists,
		    uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		if (actions_check(&lists[i], (enum proposal_type)type,
				  PROTOCOL_VERSION, NULL))
			return false;
	return true;
}

static unsigned common_types(const struct action_list *lists, uint32_t count)
{
	unsigned types = TYPES_DECIDING;

	for (uint32_t i = 0; i < count; i++)
		for (uint32_t k = 0; k < lists[i].count; k++)
			types &= action_traits(&lists[i].list[k],
					       PROTOCOL_VERSION)
					 .types;
	return types;
}

/* If every type fails for another reason, the later checks report that reason.
 */
enum err requirements_derive_type(struct cli *cli, uint32_t *type,
				  const struct action_list *lists,
				  uint32_t count, struct err_text *text)
{
	const unsigned common = common_types(lists, count);

	*type = 0;
	for (size_t i = 0;
	     i < sizeof(PREFERRED_TYPES) / sizeof(*PREFERRED_TYPES); i++) {
		const uint32_t each = PREFERRED_TYPES[i];

		if (*type == 0 && (common >> each & 1))
			*type = each;
		if (permits(each, lists, count) &&
		    (cli_signs_offline(cli) ||
		     !node_refuses(cli, each, lists, count))) {
			*type = each;
			break;
		}
	}
	return *type ? ERR_OK
		     : err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "no proposal type permits these actions "
			       "together; submit them as separate proposals");
}

/* --- Thresholds --- */

static const char *counted_ballots(const json_t *set)
{
	const bool abstain = json_get_flag(set, "counts_abstain");

	if (json_get_flag(set, "counts_against"))
		return abstain ? "every ballot" : "for+against";
	return abstain ? "for+abstain" : "only for";
}

static void show_set(const char *lead, const json_t *set)
{
	const char *mechanism = mechanism_name(
		cli_named(json_get_text(set, "mechanism"), mechanism_name));
	const uint64_t approval = json_get_number(set, "approval_bp");
	const uint64_t floor = json_get_number(set, "floor_bp");

	fprintf(stderr, "%s quorum %s (%s), approval %s%s", lead,
		show_bp(json_get_number(set, "quorum_bp")),
		counted_ballots(set),
		json_get_flag(set, "strict") && approval < BP_ONE ? ">" : "≥",
		approval == BP_TWO_THIRDS &&
				mechanism == mechanism_name(MECHANISM_HEADS)
			? "2/3"
			: show_bp(approval));
	if (floor > 0)
		fprintf(stderr, ", token floor %s", show_bp(floor));
	fprintf(stderr, ", %s\n", mechanism ? mechanism : "unknown mechanism");
}

static json_t *preview_of(struct cli *cli, const struct payload *p)
{
	if (p->kind == PAYLOAD_SUBMIT)
		return preview(cli, type_params(p->submit.type),
			       &p->submit.actions);
	if (p->kind == PAYLOAD_AMEND)
		return preview(cli,
			       cli_params_number("proposal", p->amend.proposal),
			       &p->amend.actions);
	if (p->kind == PAYLOAD_PUBLISH)
		return preview(
			cli, cli_params_number("proposal", p->publish.proposal),
			NULL);
	return NULL;
}

/* Returns 0 for an unknown type. */
static uint32_t type_of(const json_t *name)
{
	return json_is_string(name)
		       ? proposal_type_from_name(json_string_value(name))
		       : 0;
}

static void show_item_overlaps(struct cli *cli,
			       const struct payload_submit *item)
{
	json_auto_t *result =
		item->actions.count > 0
			? preview(cli, type_params(item->type), &item->actions)
			: NULL;

	overlaps_show(cli, result);
}

void requirements_show(struct cli *cli, const struct payload *payload)
{
	json_t *result = preview_of(cli, payload);
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(result, "thresholds"), i, row)
		show_set(i == 0 ? "the vote needs" : "      and also", row);
	early_end_note_proposal(cli, payload, result);
	json_array_foreach (json_object_get(result, "overridden_types"), i, row)
		if (type_of(row))
			cli_note(cli,
				 "warning: with member protection, %s votes "
				 "must also meet standard.quorum_bp and "
				 "standard.approval_bp; a lower value has no "
				 "effect until they are lowered too",
				 proposal_type_name(type_of(row)));
	json_array_foreach (json_object_get(result, "raised_types"), i, row) {
		const uint32_t type = type_of(row);

		if (type)
			cli_note(cli,
				 "warning: this vote need not meet the new %s "
				 "thresholds, but every later change of them "
				 "must; if voters cannot reach them, they are "
				 "permanent",
				 proposal_type_name(type));
	}
	overlaps_show(cli, result);
	json_decref(result);
	for (uint32_t k = 0; payload->kind == PAYLOAD_MEETING &&
			     k < payload->meeting.item_count;
	     k++)
		show_item_overlaps(cli, &payload->meeting.items[k]);
}
