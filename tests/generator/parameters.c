/* Changes of parameters. The product's tables supply the names and bounds, so a
 * new parameter needs no code here. */
#include "tests/generator/internal.h"

#include "governance/authority/protection.h"
#include "governance/members/members.h"
#include "governance/power/thresholds.h"

static uint64_t clamp(uint64_t value, uint64_t min, uint64_t max)
{
	if (value < min)
		return min;
	return value > max ? max : value;
}

static void change_value(struct generator *gen, struct action *out,
			 const struct governance_param_info *info,
			 uint64_t current)
{
	const uint64_t extremes[] = {info->min, info->max, info->value_default};
	uint64_t value = gen_one_in(gen, 2) ? current / 2 : 2 * current + 1;

	if (!gen->options.live_nodes && gen_one_in(gen, 4))
		value = extremes[gen_roll(gen, sizeof(extremes) /
						       sizeof(*extremes))];
	if (info->step > 0)
		value = clamp(value,
			      current > info->step ? current - info->step : 0,
			      current + info->step);
	out->kind = ACTION_PARAMETER;
	out->parameter.key = gen_text(
		strcpy(gen_alloc(gen, sizeof(info->name)), info->name));
	out->parameter.value = clamp(value, info->min, info->max);
}

/* Live nodes need timeouts that can grow beyond the message delay, and a
 * heartbeat that is short compared with a run. */
static void change_timing(struct generator *gen, struct action *out)
{
	const size_t index = gen_roll(gen, NETWORK_PARAM_COUNT);
	struct governance_param_info info;

	network_param_info(&info, index);
	if (gen->options.live_nodes) {
		info.min = index == NETWORK_CONSENSUS_DELTA_MAX_MS
				   ? info.value_default
				   : info.value_default / 4;
		info.max = 2 * info.value_default;
	}
	change_value(gen, out, &info, ledger_params(gen->ledger)->value[index]);
}

/* Choose a governance parameter and return its current value. */
static uint64_t choose(struct generator *gen, struct governance_param_info *out)
{
	const size_t index = gen_roll(gen, PARAM_COUNT);

	governance_param_info(out, index);
	power_adapt_step(out, gen->g, index);
	return governance_params(gen->g)->value[index];
}

static bool can_enable_protection(const struct generator *gen)
{
	return governance_counts_heads(gen->g) && !protection_applies(gen->g) &&
	       governance_protocol(gen->g,
				   ledger_last_block(gen->ledger)->height) >=
		       PROTOCOL_MEMBER_PROTECTION;
}

bool gen_action_parameter(struct generator *gen, struct action *a)
{
	struct governance_param_info info;

	if (can_enable_protection(gen) && gen_one_in(gen, 3))
		*a = (struct action){
			ACTION_PARAMETER,
			.parameter = {gen_text("members.protection"), 1}};
	else if (gen_roll(gen, 4) < (gen->options.live_nodes ? 3U : 1U))
		change_timing(gen, a);
	else
		change_value(gen, a, &info, choose(gen, &info));
	return true;
}

void gen_emergency_change(struct generator *gen, struct action *change,
			  struct action *revert)
{
	struct governance_param_info info;
	uint64_t current;

	do
		current = choose(gen, &info);
	while (info.class != PARAM_EMERGENCY);
	change_value(gen, change, &info, current);
	*revert = *change;
	revert->parameter.value = current;
}
