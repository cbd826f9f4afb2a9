/* What a chain batch would do now, without doing it: the gateway is asked to
 * call itself, as it does when it settles the batch. */
#include "bridge/preview/dry_run.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/contracts.h"
#include "chain/describe.h"
#include "chain/values.h"

#include <stdlib.h>
#include <string.h>

#define CALL_BYTES (512u * 1024u)

/* The reason inside `ActionFailed(bytes reason)`, as the gateway reverts. */
static struct bytes reason_of(struct bytes data)
{
	struct bytes reason;
	struct reader r;

	if (!abi_begin(&r, data, "ActionFailed(bytes)"))
		return data;
	reason = abi_read_bytes(&r);
	return r.bad ? data : reason;
}

/* The caller frees what it returns. */
static struct bytes revert_data(const char *data)
{
	json_t *value = json_string(data ? data : "0x");
	struct bytes raw;

	if (!json_read_bytes(&raw, value))
		raw = (struct bytes){NULL, 0};
	json_decref(value);
	return raw;
}

void dry_run_describe(struct err_text *out, const char *data)
{
	struct bytes raw = revert_data(data);

	chain_revert_describe(out->text, sizeof(out->text), reason_of(raw));
	free((void *)raw.data);
}

bool dry_run_is_action_failure(const char *data)
{
	struct bytes raw = revert_data(data);
	struct reader r;
	const bool is = abi_begin(&r, raw, "ActionFailed(bytes)");

	free((void *)raw.data);
	return is;
}

bool dry_run_is_still_tried(struct dry_run *out, uint64_t *until_s,
			    const char *data)
{
	struct bytes raw = revert_data(data);
	struct reader r;
	bool is = abi_begin(&r, raw, "StillTried(uint64,bytes)");

	if (is) {
		*until_s = word_read_u64(&r);
		out->state = DRY_RUN_BAD;
		out->is_known = out->fails = true;
		out->held = false;
		chain_revert_describe(out->reason.text,
				      sizeof(out->reason.text),
				      abi_read_bytes(&r));
	}
	free((void *)raw.data);
	return is;
}

/* Some endpoints apply EIP-3607 to eth_call, and so refuse every dry run. */
static bool refuses_contract_sender(enum err e, const struct err_text *text)
{
	return e == ERR_CHAIN_REFUSED &&
	       (strcasestr(text->text, " eoa") ||
		strcasestr(text->text, "deployed code") ||
		strcasestr(text->text, "eip-3607"));
}

void dry_run_judge(struct dry_run *out, enum err e, const char *data,
		   const struct err_text *text)
{
	struct bytes raw = revert_data(e == ERR_CHAIN_REVERTED ? data : NULL);
	struct reader r;

	const bool held = abi_begin(&r, raw, "BeyondLimit()");

	free((void *)raw.data);
	out->is_unsupported =
		!out->has_completed && refuses_contract_sender(e, text);
	if (e == ERR_OK || held) {
		out->state = DRY_RUN_GOOD;
	} else if (e == ERR_CHAIN_REVERTED) {
		out->state = DRY_RUN_BAD;
		dry_run_describe(&out->reason, data);
	} else {
		out->state = DRY_RUN_UNKNOWN;
		if (!out->fails)
			out->reason = *text;
		return;
	}
	out->is_known = out->has_completed = true;
	out->held = held;
	out->fails = out->state == DRY_RUN_BAD;
}

struct err_text dry_run_reason(const struct dry_run *run, size_t size)
{
	static const char MORE[] = "...";
	struct err_text out = run->reason;

	if (strlen(out.text) <= size)
		return out;
	size -= strlen(MORE);
	out.text[size] = '\0';

	char *space = strrchr(out.text, ' ');

	memcpy(space ? space + 1 : out.text + size, MORE, sizeof(MORE));
	return out;
}

bool dry_run_is_interrupted(const struct dry_run *run)
{
	return run->state == DRY_RUN_UNKNOWN && !run->is_unsupported;
}

static void on_answer(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct chain_task *t = context;

	(void)result;
	if (e == ERR_SHUTTING_DOWN)
		return;
	dry_run_judge(&t->dry_run, e, data, text);
	mainchain_look(t->client->main);
}

json_t *dry_run_question(const struct chain_batch_data *batch,
			 const struct evm_address *gateway)
{
	struct arena arena;
	struct bytes data;
	json_t *question;

	arena_init(&arena, CALL_BYTES);
	data = chain_encode_run(&arena, batch);
	question = view_call(gateway, gateway, data, NULL);
	arena_fini(&arena);
	return question;
}

void dry_run_ask(struct chain_task *t)
{
	struct bridge_chain *c = t->client;
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;

	if (t->dry_run.state == DRY_RUN_ASKING)
		return;
	t->dry_run.state = DRY_RUN_ASKING;
	t->dry_run.started_ms = clock_mono_ms();
	task_batch_data(&batch, calls, &memory, t);
	client_ask(c, dry_run_question(&batch, &c->config->contracts.gateway),
		   on_answer, t);
	free(memory);
}
