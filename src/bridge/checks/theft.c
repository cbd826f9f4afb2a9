#include "bridge/checks/theft.h"

#include "base/log.h"
#include "base/network_time.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/counters.h"
#include "bridge/checks/foreign.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/reading/log_range.h"
#include "bridge/mainchain.h"
#include "bridge/checks/observations.h"
#include "bridge/signing/rotations.h"

#include <inttypes.h>
#include <string.h>

/* The epoch and the hash of the signers are read in two calls, and rotations
 * can come between them. Such a pair must be read this often to count. */
#define MIXED_READINGS 3u
/* One block or one reorganisation can contain several rotations. */
#define MIXED_EPOCHS 32u

#define STORED_FILE "forged"

/* --- Whose keys --- */

bool signers_are_ours(const struct bridge_chain *c, uint64_t epoch,
		      const struct hash *signers)
{
	struct chain_member members[LIMIT_VALIDATORS];
	const uint32_t count = gateway_members(c, epoch, members, NULL, NULL);
	struct hash ours;

	chain_members_hash(&ours, members, count);
	return count > 0 && hash_equal(&ours, signers);
}

uint64_t gateway_signing_epoch(const struct bridge_chain *c)
{
	const uint64_t epoch = client_state(c)->epoch;

	return c->head.at.epoch != 0 && c->head.at.epoch < epoch
		       ? c->head.at.epoch
		       : epoch;
}

bool keys_still_count(const struct bridge_chain *c, uint64_t epoch)
{
	struct chain_member then[LIMIT_VALIDATORS], now[LIMIT_VALIDATORS];
	const uint32_t had = gateway_members(c, epoch, then, NULL, NULL);
	const uint32_t has =
		gateway_members(c, gateway_signing_epoch(c), now, NULL, NULL);
	uint64_t total = 0, kept = 0;

	for (uint32_t i = 0; i < has; i++) {
		total += now[i].weight;
		for (uint32_t k = 0; k < had; k++)
			if (evm_address_equal(&now[i].address,
					      &then[k].address))
				kept += now[i].weight;
	}
	return kept * 3 > total * 2;
}

/* --- Messages --- */

const char *theft_advice(const struct bridge_chain *c)
{
	if (c->head.safety.frozen_since_s != 0)
		return "the validators' \"chain\" keys are stolen; the freeze "
		       "must remain, and every validator must run \"key rotate "
		       "chain\"";
	if (c->head.version >= GATEWAY_WITH_FREEZE)
		return "the validators' \"chain\" keys are stolen; guards must "
		       "run \"chain freeze\", and every validator \"key rotate "
		       "chain\"";
	return "the validators' \"chain\" keys are stolen; guards must run "
	       "\"chain stop all\", and every validator \"key rotate chain\"";
}

static bool signers_problem(const struct bridge_chain *c, struct err_text *text)
{
	if (!c->theft.signers.foreign)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the gateway has signers (epoch %" PRIu64
		") that this network did not choose; unless the recovery set "
		"installed them, %s",
		c->theft.signers.epoch, theft_advice(c));
	return true;
}

static bool forgery_problem(const struct bridge_chain *c, struct err_text *text)
{
	static const char *const SUBJECTS[] = {
		[FORGED_BATCH] = "batch",
		[FORGED_ROTATION] = "a rotation to epoch",
		[FORGED_CANCELLATION] = "the cancellation of batch",
	};
	const struct forgery *f = &c->theft.forgery;

	if (f->epoch == 0 || !keys_still_count(c, f->epoch))
		return false;
	if (f->kind == FORGED_BATCH || f->kind == FORGED_CANCELLATION) {
		foreign_describe(c, SUBJECTS[f->kind], f->number, text);
		return true;
	}
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the gateway accepted %s %" PRIu64
		", which this network did not approve: %s",
		SUBJECTS[f->kind], f->number, theft_advice(c));
	return true;
}

bool theft_problem(const struct bridge_chain *c, struct err_text *text)
{
	return client_is_open(c) &&
	       (signers_problem(c, text) || forgery_problem(c, text) ||
		foreign_problem(c, text));
}

static void raise_alarm(const struct bridge_chain *c,
			const struct err_text *text)
{
	log_error(CHAIN, "ALARM: %s: %s", c->name, text->text);
	client_alert(c, "keys-stolen", 0);
}

/* --- The gateway's current signers --- */

void theft_note_signers(struct bridge_chain *c, uint64_t epoch,
			const struct hash *signers)
{
	struct theft_watch *w = &c->theft;

	if (epoch != w->signers.epoch ||
	    !hash_equal(signers, &w->signers.hash)) {
		w->signers.epoch = epoch;
		w->signers.hash = *signers;
		w->signers.seen_ms = network_time_ms();
		w->signers.readings = 0;
	}
	w->signers.readings++;
}

static bool may_be_mixed(const struct bridge_chain *c, uint64_t epoch,
			 const struct hash *signers)
{
	for (uint64_t i = 1; i <= MIXED_EPOCHS; i++)
		if ((i <= epoch && signers_are_ours(c, epoch - i, signers)) ||
		    signers_are_ours(c, epoch + i, signers))
			return true;
	return false;
}

static void check_signers(struct bridge_chain *c)
{
	struct theft_watch *w = &c->theft;
	const uint64_t epoch = w->signers.epoch;
	const struct hash *hash = &w->signers.hash;
	struct err_text text;

	if (w->signers.readings == 0)
		return;
	if (signers_are_ours(c, epoch, hash)) {
		if (w->signers.foreign)
			log_info(CHAIN,
				 "%s: the gateway has this network's signers "
				 "again",
				 c->name);
		w->signers.foreign = false;
		return;
	}
	if (w->signers.foreign || !foreign_is_sure(c, w->signers.seen_ms))
		return;
	if (w->signers.readings < MIXED_READINGS &&
	    may_be_mixed(c, epoch, hash))
		return;
	w->signers.foreign = true;
	if (signers_problem(c, &text))
		raise_alarm(c, &text);
}

/* --- Events --- */

/* A forgery is often noticed after that event, and a thief's own epochs must
 * not be confused with the state's epochs of the same number. */
uint64_t theft_epoch_before_rotation(const struct bridge_chain *c,
				     uint64_t epoch)
{
	const uint64_t next = c->theft.rotated.epoch;

	return next > client_state(c)->first_epoch && epoch >= next ? next - 1
								    : epoch;
}

uint64_t theft_epoch_of_batch(const struct bridge_chain *c, uint64_t nonce,
			      uint64_t epoch)
{
	return nonce < c->theft.rotated.used
		       ? theft_epoch_before_rotation(c, epoch)
		       : epoch;
}

static void date_forgery(const struct bridge_chain *c, struct forgery *f)
{
	if (f->block <= c->theft.rotated.block)
		f->epoch = theft_epoch_before_rotation(c, f->epoch);
}

void theft_note_settlement(struct bridge_chain *c, struct forgery f)
{
	struct theft_watch *w = &c->theft;

	/* Logs that are read again raise no second alarm. */
	if (w->forgery.epoch != 0 && f.block <= w->forgery.block)
		return;
	if (f.epoch > gateway_signing_epoch(c))
		f.epoch = gateway_signing_epoch(c);
	f.epoch =
		observation_limit(&w->stored, c, STORED_FILE, f.block, f.epoch);
	/* foreign.c may have raised the alarm for the same chain batch. */
	f.reported = f.kind == FORGED_BATCH && c->foreign.epoch != 0 &&
		     c->foreign.nonce >= f.number;
	w->forgery = f;
}

bool theft_was_found_in(struct bridge_chain *c, uint64_t block)
{
	observation_load(&c->theft.stored, c, STORED_FILE);
	return c->theft.stored.position == block;
}

static void on_rotation_held(struct bridge_chain *c,
			     const struct chain_log *log)
{
	struct theft_watch *w = &c->theft;
	struct forgery f = {
		.block = log->block,
		.seen_ms = network_time_ms(),
		.kind = FORGED_ROTATION,
		.number = log_topic_u64(log, 1),
	};

	if (log->block > w->held.block) {
		w->held.received++;
		w->held.last_block = log->block;
	}
	if (log->data.size < HASH_BYTES)
		return;
	memcpy(f.signers.b, log->data.data, HASH_BYTES);
	if (signers_are_ours(c, f.number, &f.signers))
		return;
	f.epoch = f.number - 1;
	/* Keep the earlier time, so that a stream of rotations cannot postpone
	 * the alarm. */
	if (w->suspect.epoch != 0)
		f.seen_ms = w->suspect.seen_ms;
	w->suspect = f;
	mainchain_look(c->main);
}

bool theft_on_log(struct bridge_chain *c, const struct chain_log *log)
{
	struct theft_watch *w = &c->theft;

	if (client_log_is(c, log, "RotationHeld(uint64,bytes32,uint64)", 2))
		on_rotation_held(c, log);
	if (!client_log_is(c, log, "Rotated(uint64,bytes32)", 2))
		return false;
	w->rotated.block = log->block;
	w->rotated.epoch = log_topic_u64(log, 1);
	w->rotated.used = c->foreign.used;
	date_forgery(c, &w->forgery);
	date_forgery(c, &w->suspect);
	c->foreign.epoch =
		theft_epoch_of_batch(c, c->foreign.nonce, c->foreign.epoch);
	return true;
}

bool theft_misses_events(struct bridge_chain *c,
			 const struct counter_reading *r)
{
	struct theft_watch *w = &c->theft;

	if (!r->has_safety || c->handed < r->block)
		return false;
	if (w->held.block != 0 &&
	    r->safety.rotations_held > w->held.count + w->held.received)
		return true;
	if (w->held.last_block <= r->block) {
		w->held.block = r->block;
		w->held.count = r->safety.rotations_held;
		w->held.received = 0;
	}
	return false;
}

uint64_t theft_first_block(const struct bridge_chain *c)
{
	const struct theft_watch *w = &c->theft;
	struct err_text text;

	if (forgery_problem(c, &text))
		return w->forgery.block;
	return w->suspect.epoch != 0 ? w->suspect.block : UINT64_MAX;
}

/* A node that lags may not know a genuine rotation yet. */
static void check_suspect(struct bridge_chain *c)
{
	struct theft_watch *w = &c->theft;

	if (w->suspect.epoch == 0 || !foreign_is_sure(c, w->suspect.seen_ms))
		return;
	if (!signers_are_ours(c, w->suspect.number, &w->suspect.signers) &&
	    (w->forgery.epoch == 0 || w->suspect.block > w->forgery.block))
		w->forgery = w->suspect;
	w->suspect = (struct forgery){0};
}

void theft_look(struct bridge_chain *c)
{
	struct forgery *f = &c->theft.forgery;
	struct err_text text;

	/* The advice and the judgement depend on the gateway's state. */
	if (!head_is_seen(c, 1))
		return;
	check_signers(c);
	if (!log_range_is_certain(c))
		return;
	check_suspect(c);
	observation_store(&c->theft.stored, c, STORED_FILE, f->block, f->epoch);
	/* Logs that are still unread may show that the keys were replaced. */
	if (f->reported || c->handed < c->aim || !forgery_problem(c, &text))
		return;
	f->reported = true;
	raise_alarm(c, &text);
}
