#include "monitor/metrics_page.h"

#include "base/histogram.h"
#include "monitor/table.h"

static const char FRONT[] =
	"# Metrics\n"
	"\n"
	"Made by `make reference` from `src/monitor/table.h`; do not edit.\n"
	"\n"
	"A node exports these in the text format of Prometheus. A name "
	"that was released keeps its\n"
	"kind and meaning. No label names a voter, a peer or a "
	"proposal, so a node has fewer than\n"
	"500 series in a network of any size.\n"
	"\n"
	"## Reading them\n"
	"\n"
	"| where | who may |\n"
	"|---|---|\n"
	"| `bcai-gov monitor metrics`, method `node.metrics` | users "
	"of the node's sockets |\n"
	"| `/metrics` at `http.listen` | loopback clients that came "
	"through no proxy, and `metrics.allow` |\n"
	"| `/metrics` at `metrics.listen` | all who reach it; with "
	"`metrics.allow`, as above |\n"
	"\n"
	"```yaml\n"
	"metrics:\n"
	"  listen: 10.0.0.5:9464\n"
	"  allow: [10.0.0.0/24]\n"
	"```\n"
	"\n"
	"`metrics.listen` speaks plain HTTP and serves nothing else. "
	"The listeners answer from values\n"
	"that are taken once a second, so a scrape never waits for the "
	"node. While a node fetches a\n"
	"snapshot, they report only `bcai_build_*` and `bcai_joining`.\n"
	"\n"
	"Counters begin at 0 when the node starts. A series that does "
	"not apply is absent: those of a\n"
	"validator on an observer, those of a chain or a listener that "
	"is not configured.\n"
	"\n"
	"## The metrics\n"
	"\n"
	"| name | kind | label | meaning |\n"
	"|---|---|---|---|\n";

static const char DEFINITIONS[] =
	"\n"
	"## Signed or missed\n"
	"\n"
	"A certificate holds only the first quorum of votes, so a "
	"healthy validator is often not in it.\n"
	"A validator therefore judges each final block by what it did "
	"itself. The block is *signed* if\n"
	"both of these hold, and *missed* otherwise:\n"
	"\n"
	"- It voted to notarize or to finalize that block in time: "
	"within three times\n"
	"  `consensus.delta_ms` plus twice `consensus.drift_ms` of the "
	"block's time. While views fail in\n"
	"  a row, any vote is in time. So is the first late one: "
	"a leader may date its block back.\n"
	"- The others hear it. They do not if its last two turns as "
	"leader failed although it voted\n"
	"  for the blocks around them. A turn that failed in a row with "
	"that of another online validator\n"
	"  says nothing. It is heard again with its next final block.\n"
	"\n"
	"A validator further away than `consensus.delta_ms` may lose all its "
	"turns. Then it misses blocks\n"
	"although it votes: bring it nearer, or raise that parameter.\n"
	"\n"
	"Judging begins when a node that has started has caught up: with its "
	"next vote, or 10 s later.\n"
	"What it fetches before that counts as nothing. A validator that was "
	"frozen or\n"
	"cut off learns what it missed when it is back. "
	"`bcai_validator_missed_consecutive` is 0 while it\n"
	"catches up, and otherwise changes only with a block.\n"
	"\n"
	"## Online\n"
	"\n"
	"To a validator, another one is online if it is linked and "
	"votes. It counts as silent after 5 s\n"
	"without a vote in the last three views, or in the current one "
	"while finality is overdue. The\n"
	"node counts itself while it may sign, has caught up and is "
	"heard. An observer hears no votes\n"
	"and does not tell who is online.\n"
	"\n"
	"## Failed views\n"
	"\n"
	"| reason | meaning |\n"
	"|---|---|\n"
	"| `leader-offline` | no proposal came, and the leader was not "
	"online |\n"
	"| `no-proposal` | the leader was online, and no proposal came |\n"
	"| `no-quorum` | a proposal came and was not notarized: late, "
	"invalid, or its batches were missing |\n"
	"| `unseen` | this node fetched the next block from a peer and "
	"does not know why, as on observers |\n"
	"\n"
	"## Backups\n"
	"\n"
	"`bcai-gov backup create` tells the node when it has written "
	"and verified a backup. The node\n"
	"keeps the time in the file `backed-up` of its data directory. "
	"It cannot know whether the backup\n"
	"still exists, and copies made by other programs do not count.\n";

static void write_label(FILE *out, enum metric_label label)
{
	const char *value;

	if (label == LABEL_NONE)
		return;
	fprintf(out, "`%s`", metric_label_name(label));
	for (size_t i = 0; (value = metric_label_value(label, i)); i++)
		fprintf(out, "%s %s", i == 0 ? ":" : ",", value);
}

void metrics_page_write(FILE *out)
{
	fputs(FRONT, out);
	for (enum metric m = 0; m < METRIC_COUNT; m++) {
		const struct metric_info *info = metric_info(m);

		fprintf(out, "| `%s` | %s | ", info->name,
			metric_kind_name(info->kind));
		write_label(out, info->label);
		fprintf(out, " | %s |\n", info->help);
	}
	fputs("\n`chain` is the id of a configured chain. Buckets end at", out);
	for (unsigned i = 0; i < HISTOGRAM_BOUNDS; i++)
		fprintf(out, "%s %g", i == 0 ? "" : ",",
			(double)HISTOGRAM_BOUNDS_US[i] / 1e6);
	fputs(" s.\n", out);
	fputs(DEFINITIONS, out);
}
