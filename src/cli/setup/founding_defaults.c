#include "cli/setup/founding_defaults.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "cli/power/founding.h"
#include "cli/setup/setup.h"
#include "governance/proposals/early_end.h"
#include "ledger/preset.h"

#include <stdlib.h>

enum way {
	WAY_STAKE,
	WAY_DEPOSITS,
	WAY_TOKEN,
	WAY_MEMBERS,
	WAY_ASSOCIATION,
	WAY_DAYS,
	WAY_MEETINGS,
	WAY_LEDGER,
	WAY_COUNT
};

static const struct {
	const char *name;
	const char *doc;
	enum preset preset;
} WAYS[WAY_COUNT] = {
	[WAY_STAKE] = {"stake",
		       "more than 30 staked accounts, with a low quorum",
		       PRESET_NONE},
	[WAY_DEPOSITS] = {"tokens",
			  "the preset tokens, with a low quorum and stake that "
			  "anybody can deposit",
			  PRESET_TOKENS},
	[WAY_TOKEN] = {"token", "an existing token", PRESET_NONE},
	[WAY_MEMBERS] = {"members", "the preset members", PRESET_MEMBERS},
	[WAY_ASSOCIATION] = {"association", "the preset association",
			     PRESET_ASSOCIATION},
	[WAY_DAYS] = {"days", "an association's site whose votes last days",
		      PRESET_NONE},
	[WAY_MEETINGS] = {"meetings",
			  "an association's site that votes in meetings",
			  PRESET_NONE},
	[WAY_LEDGER] =
		{"none",
		 "none; the ledger's own defaults apply, with a low quorum",
		 PRESET_NONE},
};

static bool is_possible(enum way way, const struct genesis *g)
{
	if (way == WAY_LEDGER)
		return true;
	if (g->protocol < PROTOCOL_VERSION_ADVISED)
		return false;
	if (g->token.source)
		return way == WAY_TOKEN;
	return setup_counts_heads(g) ? way >= WAY_MEMBERS : way <= WAY_DEPOSITS;
}

/* Give the empty `model` the parameters with which `way` would found `g`. */
static void found(struct genesis *model, enum way way, const struct genesis *g)
{
	model->protocol = g->protocol;
	preset_apply(model, WAYS[way].preset);
	if (way == WAY_DAYS || way == WAY_MEETINGS)
		preset_apply_setup(model, way == WAY_MEETINGS);
	/* The supply is unknown, so the values that depend on it will differ.
	 */
	if (way == WAY_TOKEN)
		founding_apply(model, &(struct token_facts){.token = g->token});
	if (way == WAY_LEDGER)
		return;
	/* The accounts are borrowed, and only counted. */
	model->accounts = g->accounts;
	model->account_count = g->account_count;
	preset_apply_founding(model, WAYS[way].preset);
	model->accounts = NULL;
	model->account_count = 0;
}

static void take(struct founding_defaults *out, enum way way,
		 const struct genesis *model)
{
	out->name = WAYS[way].name;
	out->doc = WAYS[way].doc;
	if (governance_param_type(&model->governance, TYPE_STANDARD,
				  PARAM_TYPE_QUORUM_BP) == PRESET_MAJORITY_BP) {
		out->name = "majority";
		out->doc = early_end_is_enabled(&model->governance)
				   ? "a majority decides, and a settled vote "
				     "ends early"
				   : "a majority decides, and votes run for "
				     "their full period";
	}
	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++)
		out->value[i] = genesis_param_get(model, i);
}

void founding_defaults_find(struct founding_defaults *out,
			    const struct genesis *genesis)
{
	struct genesis *model = mem_alloc(sizeof(*model));
	size_t least = SIZE_MAX;

	for (enum way way = 0; way < WAY_COUNT; way++) {
		size_t differences = 0;

		if (!is_possible(way, genesis))
			continue;
		genesis_init(model);
		found(model, way, genesis);
		for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++)
			differences += genesis_param_get(model, i) !=
				       genesis_param_get(genesis, i);
		if (differences < least) {
			least = differences;
			take(out, way, model);
		}
		genesis_fini(model);
	}
	free(model);
}
