/* Progress indicator on standard error. */
#include "cli/core/render.h"

#include "base/clock.h"

#include <inttypes.h>
#include <stdio.h>

#define PROGRESS_MS	  100u
#define PROGRESS_PLAIN_MS 5000u

void progress_begin(struct progress *p, const struct cli *cli, const char *what,
		    const char *unit, uint64_t total)
{
	*p = (struct progress){.cli = cli,
			       .what = what,
			       .unit = unit,
			       .total = total,
			       .started_ms = clock_mono_ms()};
	p->shown_ms = p->started_ms;
}

static void progress_show(struct progress *p, uint64_t done, uint64_t now)
{
	uint64_t spent = now - p->started_ms;
	/* A shorter time is too imprecise for a rate. */
	bool has_rate = spent >= PROGRESS_MS && done >= p->had;
	uint64_t rate = has_rate ? (done - p->had) * 1000 / spent : 0;
	char part[24], whole[24], speed[64] = "", left[48] = "";

	snprintf(part, sizeof(part), "%" PRIu64, done);
	snprintf(whole, sizeof(whole), "%" PRIu64, p->total);
	if (rate && p->total > done)
		snprintf(left, sizeof(left), "  %s left",
			 show_duration((p->total - done) * 1000 / rate));
	if (has_rate)
		snprintf(speed, sizeof(speed), "  %s %s/s", show_count(rate),
			 p->unit);
	if (p->total == 0)
		fprintf(stderr, "%s%s  %s %s%s%s", p->cli->progress ? "\r" : "",
			p->what, show_thousands(part), p->unit, speed,
			p->cli->progress ? "\033[K" : "\n");
	else if (!p->cli->progress)
		fprintf(stderr, "%s %s / %s%s%s\n", p->what,
			show_thousands(part), show_thousands(whole), speed,
			left);
	else
		fprintf(stderr, "\r%s  %s  %s / %s%s%s\033[K", p->what,
			show_bar(part, whole), show_thousands(part),
			show_thousands(whole), speed, left);
}

void progress_step(struct progress *p, uint64_t done)
{
	uint64_t now = clock_mono_ms();
	uint64_t pause = p->cli->progress ? PROGRESS_MS : PROGRESS_PLAIN_MS;

	if (now - p->shown_ms < pause)
		return;
	p->shown_ms = now;
	p->shown = done;
	progress_show(p, done, now);
}

void progress_end(struct progress *p, uint64_t done)
{
	progress_show(p, done, clock_mono_ms());
	if (p->cli->progress)
		fputc('\n', stderr);
}
