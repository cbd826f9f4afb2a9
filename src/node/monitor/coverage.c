#include "node/monitor/coverage.h"

#include <fnmatch.h>
#include <stdio.h>

#define RULE(name) (UINT64_C(1) << RULE_##name)
#define CUT_OFF	   (RULE(NODE_ISOLATED) | RULE(DUPLICATE_KEY))
#define STUCK                                                                  \
	(CUT_OFF | RULE(NODE_CUT_OFF) | RULE(NETWORK_HALTED) |                 \
	 RULE(NODE_BEHIND))

_Static_assert(RULE_COUNT <= 64, "a bit for each rule");

static const struct {
	const char *row; /* a shell pattern */
	uint64_t rules;
} COVERS[] = {
	{"disk", RULE(DISK_ALMOST_FULL)},
	{"quorum", STUCK | RULE(QUORUM_AT_RISK)},
	{"synced", STUCK},
	{"finality", STUCK},
	{"signing", CUT_OFF | RULE(SIGNING_REFUSED) | RULE(NOT_SIGNING)},
	{"upgrade", RULE(UPGRADE_NEEDED)},
	{"peers", CUT_OFF},
	{"sentries", CUT_OFF},
	{"relay", RULE(NODE_CUT_OFF)},
	{"identity", RULE(DUPLICATE_KEY)},
	{"evidence", RULE(DOUBLE_SIGN)},
	{"trustees", RULE(TRUSTEE_SEED_MISSING)},
	{"clock", RULE(CLOCK_OFF)},
	{"anchors", RULE(ANCHOR_CONTRADICTED) | RULE(ANCHOR_OVERDUE)},
	{"chain [0-9]*", RULE(CHAIN_UNREACHABLE) | RULE(CHAIN_UNUSABLE) |
				 RULE(PAYER_POOR) | RULE(DEPOSITS_UNSAFE)},
};

static uint64_t active_rules(const struct evaluator *e)
{
	uint64_t rules = 0;

	for (enum rule_id id = 0; id < RULE_COUNT; id++) {
		for (size_t s = 0; s < RULE_SERIES_MAX; s++) {
			if (e->verdicts[id][s].state != RULE_OK)
				rules |= UINT64_C(1) << id;
		}
	}
	return rules;
}

static uint64_t rules_for(const struct admin_check *row)
{
	if (row->is_token)
		return RULE(HARDWARE_KEY_FAILING);
	for (size_t i = 0; i < sizeof(COVERS) / sizeof(COVERS[0]); i++) {
		if (fnmatch(COVERS[i].row, row->name, 0) == 0)
			return COVERS[i].rules;
	}
	return 0;
}

void coverage_read(struct readings *out, const struct admin_check *rows,
		   size_t count, const struct evaluator *e)
{
	const uint64_t active = active_rules(e);
	unsigned failing = 0;

	out->failing[0] = '\0';
	for (size_t i = 0; i < count; i++) {
		if (rows[i].ok || (rules_for(&rows[i]) & active))
			continue;
		if (failing++ == 0)
			snprintf(out->failing, sizeof(out->failing),
				 "[%.32s] %s", rows[i].name, rows[i].text);
	}
	readings_set(out, METRIC_CHECKS_FAILING, failing);
}
