#include "node/monitor/concerned.h"

#include "base/assert.h"
#include "governance/detectors/detect.h"
#include "node/api/diagnosis.h"
#include "node/monitor/internal.h"
#include "node/trustee/trustee.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define NAMED_MAX 4U
/* The ASCII punctuation that notifications defuse, and the dot. */
#define MARKUP "!\"#$%&'()*+./:;<=>@[\\]^_`{|}~"

static const char *const HEADINGS[RULE_COUNT] = {
	[RULE_NETWORK_HALTED] = "Offline",
	[RULE_QUORUM_AT_RISK] = "Offline",
	[RULE_VALIDATOR_DOWN] = "Offline",
	[RULE_DOUBLE_SIGN] = "Signed by",
	[RULE_STATE_DIFFERS] = "Signed by",
	[RULE_TRUSTEE_OVERDUE] = "Awaited",
	[RULE_TRUSTEE_BARRED] = "Barred",
	[RULE_NO_SPARE_TRUSTEE] = "Unavailable",
	[RULE_POWER_DISPUTED] = "Reported by",
};

void concerned_add(struct concerned *list, const struct public_key *key)
{
	for (uint32_t i = 0; i < list->count; i++)
		if (public_key_equal(&list->keys[i], key))
			return;
	if (list->count < LIMIT_VALIDATORS)
		list->keys[list->count++] = *key;
}

/* Returns NULL unless the rule counts events that other nodes cause. */
static struct concerned *records_of(struct monitor *m, enum rule_id id)
{
	if (id == RULE_DOUBLE_SIGN)
		return &m->double_signers;
	if (id == RULE_STATE_DIFFERS)
		return &m->mismatch_signers;
	if (id == RULE_TRUSTEE_BARRED)
		return &m->barred_trustees;
	return id == RULE_POWER_DISPUTED ? &m->disputed_reporters : NULL;
}

void concerned_note(struct node *n, enum rule_id id,
		    const struct public_key *key)
{
	struct concerned *records = records_of(n->monitor, id);

	assert(records);
	concerned_add(records, key);
}

void concerned_forget(struct node *n, enum rule_id id)
{
	struct concerned *records = records_of(n->monitor, id);

	if (records)
		records->count = 0;
}

const char *concerned_name(const struct node *n, const struct public_key *key)
{
	const char *founder = genesis_validator_name(n->genesis, key);
	/* The callback's context is not const, but it is only read. */
	const char *name = node_name_of((void *)(uintptr_t)n, key);

	return founder[0] || !strpbrk(name, MARKUP) ? name : "";
}

static void find_offline(struct concerned *out, const struct diagnosis *d)
{
	const struct electorate *voters = d->facts.voters;

	for (uint32_t v = 0; d->result.is_verified && v < voters->count; v++)
		if ((int)v != d->facts.seat &&
		    d->result.absences[v] != ABSENCE_NONE)
			concerned_add(out, &voters->voters[v].key);
}

static void find(struct concerned *out, const struct node *n, enum rule_id id)
{
	const struct concerned *records = records_of(n->monitor, id);
	struct diagnosis d;

	if (records) {
		*out = *records;
		return;
	}
	diagnosis_make(&d, n);
	if (id == RULE_TRUSTEE_OVERDUE)
		trustee_find_awaited(out, &d);
	else if (id == RULE_NO_SPARE_TRUSTEE)
		trustee_find_unavailable(out, &d);
	else
		find_offline(out, &d);
}

void concerned_append(char sentence[RULE_SENTENCE_BYTES], const struct node *n,
		      enum rule_id id)
{
	char names[NAMED_MAX * (NODE_LABEL_BYTES + 2)] = "";
	char more[sizeof(" and 4294967295 more")] = "";
	struct concerned list = {0};
	size_t used = 0;

	if (HEADINGS[id])
		find(&list, n, id);
	if (list.count == 0)
		return;
	for (uint32_t i = 0; i < list.count && i < NAMED_MAX; i++) {
		const struct public_key *key = &list.keys[i];
		char label[NODE_LABEL_BYTES];

		used += (size_t)snprintf(
			names + used, sizeof(names) - used, "%s%s",
			i > 0 ? ", " : "",
			node_label(label, concerned_name(n, key), key));
	}
	if (list.count > NAMED_MAX)
		snprintf(more, sizeof(more), " and %" PRIu32 " more",
			 list.count - NAMED_MAX);
	used = strlen(sentence);
	snprintf(sentence + used, RULE_SENTENCE_BYTES - used, " %s: %s%s.",
		 HEADINGS[id], names, more);
}

const char *concerned_detector_text(char out[RULE_SENTENCE_BYTES],
				    const struct node *n, const struct alert *a)
{
	char label[NODE_LABEL_BYTES];

	if (a->account_count == 0 ||
	    (a->kind != DETECT_MISCONDUCT && a->kind != DETECT_REMOVED &&
	     a->kind != DETECT_NEEDED))
		return detector_sentence(a->kind);

	const struct public_key *key =
		&governance_account(ledger_governance(n->ledger), a->account[0])
			 ->key;

	snprintf(out, RULE_SENTENCE_BYTES, "%s: %s", detector_sentence(a->kind),
		 node_label(label, concerned_name(n, key), key));
	return out;
}
