#include "node/state.h"

#include "node/api/diagnosis.h"
#include "node/epoch/later_epoch.h"
#include "node/monitor/facts.h"

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#define MORE_BYTES sizeof("; 999 more do not count")

void diagnosis_make(struct diagnosis *out, const struct node *n)
{
	out->node = n;
	facts_assess(&out->result, &out->facts, n);
}

void diagnosis_append(char text[ERR_TEXT_BYTES], const char *format, ...)
{
	const size_t used = strlen(text);
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(&text[used], ERR_TEXT_BYTES - used, format, arguments);
	va_end(arguments);
}

static bool is_missing(enum absence absence)
{
	return absence == ABSENCE_DISCONNECTED ||
	       absence == ABSENCE_UNRESPONSIVE;
}

static void count_rest(char text[ERR_TEXT_BYTES], const struct absentee *list,
		       size_t count)
{
	bool are_missing = true;

	for (size_t i = 0; i < count; i++)
		are_missing &= is_missing(list[i].absence);
	if (are_missing)
		diagnosis_append(text, "; %zu more %s missing", count,
				 count == 1 ? "is" : "are");
	else
		diagnosis_append(text, "; %zu more %s not count", count,
				 count == 1 ? "does" : "do");
}

void diagnosis_name(char text[ERR_TEXT_BYTES], const struct node *n,
		    const struct absentee *list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const size_t used = strlen(text);
		const size_t reserve = i + 1 < count ? MORE_BYTES : 2;
		char label[NODE_LABEL_BYTES];

		diagnosis_append(text, "; %s %s",
				 label_of_key(label, n, list[i].key),
				 absence_text(list[i].absence));
		if (strlen(text) + reserve <= ERR_TEXT_BYTES)
			continue;
		text[used] = '\0';
		count_rest(text, &list[i], count - i);
		return;
	}
}

/* The missing validators come first, because the others may only wait for them.
 * Validators with the absence `skipped` are not named. */
static void name_absent(char text[ERR_TEXT_BYTES], const struct diagnosis *d,
			enum absence skipped)
{
	const struct electorate *voters = d->facts.voters;
	struct absentee list[VOTERS_MAX];
	size_t count = 0;

	for (int pass = 0; pass < 2; pass++) {
		for (uint32_t v = 0; v < voters->count; v++) {
			const enum absence absence = d->result.absences[v];

			if (absence != ABSENCE_NONE && absence != skipped &&
			    is_missing(absence) == (pass == 0))
				list[count++] = (struct absentee){
					&voters->voters[v].key, absence};
		}
	}
	diagnosis_name(text, d->node, list, count);
}

void diagnosis_name_absent(char text[ERR_TEXT_BYTES], const struct diagnosis *d)
{
	name_absent(text, d, ABSENCE_NONE);
}

/* The guide's procedure abandons finalised blocks, so it is not offered while a
 * validator that may have them is unreachable. */
static void explain_missing(char *out, const struct diagnosis *d)
{
	const struct health_facts *f = &d->facts;
	struct absentee list[VOTERS_MAX];
	size_t count = 0;

	for (uint32_t v = 0; v < f->voters->count; v++) {
		const enum absence absence = d->result.absences[v];

		if ((int)v != f->seat && (!f->validators[v].is_linked ||
					  absence == ABSENCE_UNRESPONSIVE))
			list[count++] = (struct absentee){
				&f->voters->voters[v].key,
				f->validators[v].is_linked
					? absence
					: ABSENCE_DISCONNECTED};
	}
	diagnosis_append(
		out, "%s %" PRIu64 "; delete nothing, and %s",
		f->is_log_ahead
			? "the sign log is ahead of the data: no "
			  "connected node can serve block"
			: "no connected node can serve the finalised block",
		commit_durable_height(d->node) + 1,
		count > 0 ? "connect the nodes that may have it"
			  : "connect or restore a node with newer data, or see "
			    "\"bcai-gov validator resume\"");
	diagnosis_name(out, d->node, list, count);
}

static void explain_behind(char *out, const struct diagnosis *d)
{
	const struct node *n = d->node;
	const uint64_t height = commit_durable_height(n);

	diagnosis_append(out, "still syncing: this node is at height %" PRIu64,
			 height);
	if (n->sync.target > height && n->sync.target == later_epoch_height(n))
		diagnosis_append(
			out,
			", and has proof of height %" PRIu64
			"; after a rollback, see \"bcai-gov validator resume\"",
			n->sync.target);
	else if (n->sync.target > height)
		diagnosis_append(out, ", its peers at %" PRIu64,
				 n->sync.target);
	else if (d->facts.is_log_ahead)
		diagnosis_append(out, ", and its sign log refers to later "
				      "blocks");
	else
		diagnosis_append(out, ", and is applying the last blocks");
}

/* The validators of a new network sign only once enough of them are connected.
 * Until then, the waiting validators are not the cause. */
static void explain_no_quorum(char *out, const struct diagnosis *d)
{
	const struct electorate *voters = d->facts.voters;
	const uint64_t quorum = electorate_quorum(voters);
	uint64_t present = d->result.online_weight;

	for (uint32_t v = 0; v < voters->count; v++)
		if (d->result.absences[v] == ABSENCE_RECALLING)
			present += voters->voters[v].weight;

	const bool await_others =
		present > d->result.online_weight && present < quorum;

	diagnosis_append(
		out,
		"no quorum: validators with weight %" PRIu64 " of %" PRIu64
		" are %s, but %" PRIu64 " is needed",
		await_others ? present : d->result.online_weight, voters->total,
		await_others ? "reachable" : "reachable and voting", quorum);
	name_absent(out, d, await_others ? ABSENCE_RECALLING : ABSENCE_NONE);
}

void diagnosis_explain(char out[ERR_TEXT_BYTES], const struct diagnosis *d,
		       enum condition condition)
{
	struct err_text why;

	out[0] = '\0';
	switch (condition) {
	case CONDITION_READY:
		break;
	case CONDITION_DISK_STALLED:
		diagnosis_append(
			out,
			"the disk is stalled: a write has waited %" PRIu64
			" s; check the disk and the kernel log",
			d->facts.write_wait_ms / 1000);
		break;
	case CONDITION_DUPLICATE_KEY:
		peer_health_explain_duplicate(out, d->node);
		break;
	case CONDITION_STRANDED:
		sync_why_stranded(d->node, &why);
		diagnosis_append(out, "%s", why.text);
		break;
	case CONDITION_DATA_MISSING:
		explain_missing(out, d);
		break;
	case CONDITION_BEHIND:
		explain_behind(out, d);
		break;
	case CONDITION_CUT_OFF:
		if (d->facts.has_other_history) {
			diagnosis_append(
				out,
				"this node's blocks contradict the validators; "
				"see the row history of bcai-gov health");
			break;
		}
		diagnosis_append(out,
				 "this node reaches no validator, directly or "
				 "through a peer, so the state of the network "
				 "is unknown; see bcai-gov peers");
		break;
	case CONDITION_NO_QUORUM:
		if (!epoch_is_own_quorum(d->node, d->facts.voters) ||
		    !recovery_explain(d->node, out))
			explain_no_quorum(out, d);
		break;
	case CONDITION_HEIGHT_UNKNOWN:
		if (recovery_holds(d->node) && recovery_explain(d->node, out))
			break;
		diagnosis_append(out,
				 "unknown: at height %" PRIu64
				 ", and too few peers have reported their "
				 "height; see bcai-gov peers",
				 commit_durable_height(d->node));
		break;
	case CONDITION_NO_PATH:
		diagnosis_append(out,
				 "transactions cannot be delivered: no "
				 "validator is connected, and no peer offers "
				 "to relay them; see bcai-gov peers");
		break;
	case CONDITION_HALTED:
		if (clock_hold_explain(d->node, out))
			break;
		diagnosis_append(
			out,
			"the next finalised block is overdue by %" PRIu64
			" s; see bcai-gov validator status",
			d->result.overdue_ms / 1000);
		break;
	}
}
