#include "cli/members/corrections.h"

#include "base/arena.h"
#include "cli/core/network_rules.h"
#include "cli/members/explain.h"
#include "cli/members/link.h"
#include "cli/members/register.h"
#include "cli/signing/payload.h"

#include <stdlib.h>
#include <string.h>

bool corrections_keep_accounts(struct cli *cli)
{
	uint64_t is_protected = 0;

	return rules_param(cli, "members.protection", &is_protected) &&
	       is_protected && explain_newest_rules(cli);
}

size_t corrections_count(const struct additions *added,
			 enum correction_step step)
{
	size_t count = 0;

	for (size_t i = 0; i < added->correction_count; i++)
		count += added->corrections[i].step == step;
	return count;
}

/* The caller frees the keys. */
static struct public_key *working_keys(const struct additions *added,
				       uint32_t *count)
{
	struct public_key *keys =
		mem_alloc((added->correction_count + 1) * sizeof(*keys));

	*count = 0;
	for (size_t i = 0; i < added->correction_count; i++)
		if (added->corrections[i].step == CORRECTION_VOID)
			keys[(*count)++] = added->corrections[i].key;
	return keys;
}

static void advance(struct additions *added, enum correction_step step)
{
	for (size_t i = 0; i < added->correction_count; i++)
		if (added->corrections[i].step == CORRECTION_VOID)
			added->corrections[i].step = step;
}

int corrections_withdraw(struct cli *cli, struct additions *added, json_t *acts)
{
	uint32_t count = 0;
	struct public_key *keys = working_keys(added, &count);
	const struct payload payload = {
		.kind = PAYLOAD_REGISTER_ACT,
		.register_act = {.kind = REGISTER_WITHDRAW,
				 .keys = payload_key_list(keys, count),
				 .ground =
					 cli_bytes(cli_option(cli, "reason"))},
	};
	json_auto_t *sent = NULL;
	const int failed = count > 0 ? register_transact(cli, &payload, &sent)
				     : CLI_EXIT_OK;
	json_t *act = json_object_get(sent, "register_act");

	if (act)
		json_array_append(acts, act);
	advance(added, strcmp(json_get_text(act, "state"), "done") == 0
			       ? CORRECTION_REPLACE
			       : CORRECTION_WAIT);
	free(keys);
	return failed;
}

int corrections_renew(struct cli *cli, struct additions *added, const char *url,
		      const struct hash *genesis, json_t *acts, json_t **links)
{
	uint32_t count = 0;
	struct public_key *keys = working_keys(added, &count);
	json_auto_t *sent = NULL;
	const int failed =
		count > 0 ? link_renew(cli, keys, count, url, genesis, &sent)
			  : CLI_EXIT_OK;

	if (json_object_get(sent, "register_act"))
		json_array_append(acts, json_object_get(sent, "register_act"));
	*links = json_incref(json_object_get(sent, "links"));
	if (!failed)
		advance(added, CORRECTION_RENEWED);
	free(keys);
	return failed;
}
