#include "node/monitor/overview.h"

#include "admin/methods/overview_text.h"
#include "base/arena.h"
#include "node/monitor/alerts.h"
#include "node/monitor/monitor.h"
#include "node/state.h"

#include <stdlib.h>
#include <string.h>

_Static_assert(STRIP_BLOCKS == OVERVIEW_STRIP_BLOCKS, "a letter a block");

static void take_strip(struct admin_overview *out, const struct node *n)
{
	static const char LETTERS[] = {[STRIP_SIGNED] = 's',
				       [STRIP_PROPOSED] = 'p',
				       [STRIP_MISSED] = 'm'};
	struct strip_block blocks[STRIP_BLOCKS];
	const size_t count = monitor_strip(n, blocks);

	for (size_t i = 0; i < count; i++)
		out->strip[i] = LETTERS[blocks[i].mark];
}

static void take_seats(struct admin_overview *out, const struct node *n)
{
	static const char *const WORDS[] = {
		[PRESENCE_UNKNOWN] = "unknown",
		[PRESENCE_ONLINE] = "online",
		[PRESENCE_SILENT] = "silent",
		[PRESENCE_UNLINKED] = "unlinked",
	};

	out->seat_count = n->voters.count;
	for (uint32_t i = 0; i < n->voters.count; i++)
		out->seats[i] = (struct overview_seat){
			n->voters.voters[i].key, WORDS[monitor_presence(n, i)]};
}

static void add_alert(struct admin_overview *out, const struct node_alert *from)
{
	struct overview_alert *to = &out->alerts[out->alert_count++];

	to->rule = from->rule;
	to->is_firing = from->state == RULE_FIRING;
	to->since_ms = from->since_ms;
	memcpy(to->sentence, from->sentence, sizeof(to->sentence));
}

static void take_alerts(struct admin_overview *out, const struct node *n)
{
	struct node_alert *all = mem_resize(NULL, ALERTS_MAX * sizeof(*all));
	const size_t count = alerts_list(n, all, ALERTS_MAX);

	for (enum severity s = SEVERITY_CRITICAL; s > SEVERITY_NONE; s--) {
		for (size_t i = 0; i < count; i++) {
			if (all[i].rule->severity == s &&
			    all[i].state != RULE_OK &&
			    out->alert_count < OVERVIEW_ALERTS_MAX)
				add_alert(out, &all[i]);
		}
	}
	free(all);
}

void monitor_overview(void *node, struct admin_overview *out)
{
	monitor_read(node, &out->readings);
	take_strip(out, node);
	take_seats(out, node);
	take_alerts(out, node);
}
