#include "bridge/signing/backup_wait.h"

#include "admin/json/json.h"
#include "base/files.h"
#include "base/log.h"
#include "base/protocol.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "governance/authority/gap.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define RECORD_BYTES_MAX 65536U
/* An unsigned round blocks all later payments. */
#define RELEASE_WAIT_MS MS_HOUR

/* The caller owns the result. Returns NULL if there is no valid record. */
static json_t *read_record(const struct mainchain *m)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;

	if (file_path(path, m->host.config->data_dir, "backup-state.json") ||
	    file_read(&data, &size, path, RECORD_BYTES_MAX, NULL))
		return NULL;

	json_t *record = json_loadb((const char *)data, size, 0, NULL);

	free(data);
	return record;
}

bool backup_lacks_key(const struct mainchain *m)
{
	json_t *record = read_record(m);
	struct evm_address saved;
	const char *copied = json_get_text(record, "copied");
	const bool lacks =
		evm_address_parse(&saved, json_get_text(record, "chain_key")) &&
		(!evm_address_equal(&saved, evm_key_address(m->key)) ||
		 (copied[0] &&
		  strcmp(copied, json_get_text(record, "file")) != 0));

	json_decref(record);
	return lacks;
}

/* A restore reuses the numbers of lost withdrawals, so only the restored backup
 * and those after the gap count. */
static uint64_t saved_withdrawals(const struct governance *g,
				  const json_t *saved)
{
	const struct history_gap gap = gap_last(g);
	const uint64_t time_ms = json_get_number(saved, "time_ms");

	return time_ms == gap.from_ms || time_ms >= gap.until_ms
		       ? json_get_number(saved, "withdrawals")
		       : 0;
}

/* The number of the last withdrawal that may be paid. */
static uint64_t last_payable(const struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);

	if (mainchain_protocol(c->main) < PROTOCOL_HISTORY_GAPS ||
	    governance_seat_count(g) != 1 ||
	    governance_withdrawal_count(g) == 0)
		return UINT64_MAX;

	json_t *record = read_record(c->main);
	const uint64_t saved =
		json_object_get(record, "written")
			? saved_withdrawals(g, json_object_get(record, "saved"))
			: UINT64_MAX;

	json_decref(record);
	return saved;
}

static bool backup_lacks_withdrawal(const struct chain_task *t)
{
	const struct governance *g = client_governance(t->client);
	const uint64_t saved = last_payable(t->client);

	for (uint32_t n = governance_withdrawal_count(g); n > saved; n--) {
		const struct chain_withdrawal *x = governance_withdrawal(g, n);

		/* A closing chain does not retry a release for no account. */
		if (x->state == WITHDRAWAL_LEAVING && x->nonce == t->number &&
		    (x->account != NO_ACCOUNT ||
		     !client_state(t->client)->closing))
			return true;
	}
	return false;
}

bool release_awaits_backup(struct chain_task *t)
{
	const struct bridge_chain *c = t->client;
	const struct chain_batch *b = task_batch(t);
	const uint64_t now_ms =
		ledger_last_block(c->main->host.ledger)->time_ms;

	if (b->proposal != 0 || b->closed || !backup_lacks_withdrawal(t))
		return false;
	err_set(&t->problem, ERR_NOT_READY,
		"not signed: waiting for \"backup rotate\" to save and copy "
		"the withdrawals");
	if (!t->objects && now_ms >= b->made_ms + RELEASE_WAIT_MS) {
		log_warn(CHAIN,
			 "%s: cancelling batch %" PRIu64
			 ": the last backup or its copy lacks the withdrawals; "
			 "check \"backup rotate\"",
			 c->name, t->number);
		t->objects = true;
	}
	return true;
}

bool backup_wait_problem(const struct bridge_chain *c, struct err_text *text)
{
	if (!client_is_open(c) || !client_is_main(c) ||
	    client_state(c)->closing || mainchain_seat(c->main) == UINT32_MAX)
		return false;

	const struct governance *g = client_governance(c);
	const uint64_t saved = last_payable(c);

	for (uint32_t n = governance_withdrawal_count(g); n > saved; n--) {
		const struct chain_withdrawal *x = governance_withdrawal(g, n);

		if (x->state != WITHDRAWAL_LEAVING &&
		    x->state != WITHDRAWAL_RETURNED)
			continue;
		err_set(text, ERR_NOT_READY,
			"withdrawals are not paid until they are in a backup "
			"and its copy; run \"backup rotate\" as the node's "
			"user, or delete backup-state.json if you no longer "
			"use that command");
		return true;
	}
	return false;
}
