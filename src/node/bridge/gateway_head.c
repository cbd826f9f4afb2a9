/* Poller for the gateway's state at the latest block.
 *
 * RPC calls cost money, so the polling interval grows while nothing changes. */
#include "node/bridge/mainchain.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <inttypes.h>
#include <string.h>

#define STANDING_WORDS 7u
#define IDLE_TURNS     8u /* times stagger_ms between polls, at most */

/* --- Request and response --- */

void standing_ask(json_t *questions, const struct chain_client *c,
		  const uint64_t *block)
{
	static const char *const FUNCTIONS[] = {"standing()", "nextNonce()",
						"lastAnchor()", "epoch()"};
	/* An earlier block may have the code of the first release. */
	unsigned count = !c->head.at.has_terms ? 4 : block ? 2 : 1;

	for (unsigned i = 0; i < count; i++)
		json_array_append_new(
			questions,
			client_question_of(&c->config->contracts.gateway,
					   FUNCTIONS[i], block));
}

static bool read_first_release(struct gateway_standing *out,
			       const json_t *answers, size_t at)
{
	if (!answer_u64(&out->next_nonce, json_array_get(answers, at + 1)))
		return false;
	out->settled = out->next_nonce;
	if (json_array_size(answers) == at + 2)
		return chain_result_error(json_array_get(answers, at), NULL) ==
		       ERR_CHAIN_REVERTED;
	return answer_u64(&out->last_anchor, json_array_get(answers, at + 2)) &&
	       answer_u64(&out->epoch, json_array_get(answers, at + 3));
}

bool standing_read(struct gateway_standing *out, const json_t *answers,
		   size_t at)
{
	uint64_t word[STANDING_WORDS];

	memset(out, 0, sizeof(*out));
	if (!answer_words(word, STANDING_WORDS, json_array_get(answers, at)))
		return read_first_release(out, answers, at);
	*out = (struct gateway_standing){
		.has_terms = true,
		.next_nonce = word[0],
		.last_anchor = word[1],
		.epoch = word[2],
		.settled = word[3],
		.held = word[4],
		.recovery_s = word[5],
		.time_s = word[6],
	};
	return true;
}

/* --- State changes --- */

const char *head_time_left(char out[SPAN_BYTES], const struct chain_client *c,
			   uint64_t until_s)
{
	return span_text(
		out, clock_span_ms(c->head.at.time_s * 1000, until_s * 1000));
}

bool head_recovery_problem(const struct chain_client *c, struct err_text *text)
{
	char span[SPAN_BYTES];

	if (c->head.at.recovery_s == 0)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the recovery set has nominated new signers, who can take over "
		"the gateway in %s; any chain batch or anchor accepted before "
		"then cancels the recovery",
		head_time_left(span, c, c->head.at.recovery_s));
	return true;
}

static void take(struct chain_client *c, const struct gateway_standing *now)
{
	const struct gateway_standing before = c->head.at;
	struct err_text text;

	c->head.at = *now;
	c->head.seen_ms = clock_mono_ms();
	if (now->next_nonce != before.next_nonce ||
	    now->epoch != before.epoch || now->settled != before.settled ||
	    now->held != before.held)
		head_stir(c);
	/* The signers have changed: check them immediately. */
	if (before.epoch != 0 && now->epoch != before.epoch)
		c->contract_check.again_ms = 0;
	if (now->recovery_s != before.recovery_s &&
	    head_recovery_problem(c, &text)) {
		log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
		client_alert(c, "recovery-begun", 0);
	}
	mainchain_look(c->main);
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	struct chain_client *c = context;
	struct gateway_standing now;

	(void)data;
	c->head.asking = false;
	if (e == ERR_OK && standing_read(&now, answers, 0)) {
		c->head.failures.count = 0;
		take(c, &now);
		return;
	}
	failures_note(&c->head.failures, e, answers, text);
	/* The block that upgraded the gateway has been reverted. */
	if (e == ERR_OK && chain_result_error(json_array_get(answers, 0),
					      NULL) == ERR_CHAIN_REVERTED)
		c->head.at.has_terms = false;
}

/* --- Scheduling --- */

static void ask_after(struct chain_client *c, uint64_t interval_ms)
{
	json_t *questions;

	if (c->head.asking)
		return;
	if (c->head.asked_ms != 0 &&
	    clock_mono_ms() < c->head.asked_ms + interval_ms) {
		mainchain_look_at(c->main, c->head.asked_ms + interval_ms);
		return;
	}
	c->head.asking = true;
	c->head.asked_ms = clock_mono_ms();
	questions = json_array();
	standing_ask(questions, c, NULL);
	chain_rpc_each(c->rpc, questions, on_answers, c);
}

void head_stir(struct chain_client *c)
{
	c->head.stirred_ms = clock_mono_ms();
}

void head_look(struct chain_client *c)
{
	uint64_t most_ms = IDLE_TURNS * c->config->stagger_ms;

	if (c->head.stirred_ms == 0)
		head_stir(c);
	if (c->tasks || c->head.seen_ms == 0 || c->head.failures.count > 0)
		ask_after(c, client_interval_ms(c, c->head.stirred_ms,
						client_poll_ms(c), most_ms));
	else
		ask_after(c, chain_rpc_pace(c->rpc, most_ms));
}

bool head_is_seen(struct chain_client *c, uint64_t since_ms)
{
	if (c->head.seen_ms >= since_ms)
		return true;
	if (c->head.asked_ms < since_ms)
		ask_after(c, 0);
	return false;
}
