#include "governance/validators/candidates.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define RECORD_FIRST   1u /* version of the layout */
#define REPLACE_DOMAIN "bcai-gov/replace/1"

void candidates_fini(struct candidates *c)
{
	for (uint32_t i = 0; i < c->count; i++) {
		free(c->list[i]->host);
		free(c->list[i]);
	}
	free(c->list);
}

/* The index of the first entry whose account is not below `account`. */
static uint32_t seek(const struct candidates *c, uint32_t account)
{
	uint32_t low = 0, high = c->count;

	while (low < high) {
		uint32_t middle = low + (high - low) / 2;

		if (c->list[middle]->account < account)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

struct candidate *candidate_of(const struct candidates *c, uint32_t account)
{
	uint32_t at = seek(c, account);

	return at < c->count && c->list[at]->account == account ? c->list[at]
								: NULL;
}

static struct candidate *make(struct candidates *c, uint32_t account)
{
	struct candidate *x = mem_alloc(sizeof(*x));
	uint32_t at = seek(c, account);

	if (c->count == c->room) {
		c->room = 2 * c->room + 8;
		c->list = mem_resize(c->list, c->room * sizeof(void *));
	}
	memmove(&c->list[at + 1], &c->list[at],
		(c->count - at) * sizeof(void *));
	c->list[at] = x;
	c->count++;
	x->account = account;
	return x;
}

static void set_host(struct candidate *x, struct bytes host)
{
	free(x->host);
	x->host = mem_alloc(host.size + 1);
	if (host.size > 0)
		memcpy(x->host, host.data, host.size);
}

/* ---- Questions ---- */

const struct candidate *const *governance_candidates(const struct governance *g,
						     uint32_t *count)
{
	*count = g->candidates.count;
	return (const struct candidate *const *)g->candidates.list;
}

const struct candidate *governance_candidate(const struct governance *g,
					     const struct public_key *key)
{
	uint32_t account;

	return accounts_find(&g->accounts, &account, key)
		       ? candidate_of(&g->candidates, account)
		       : NULL;
}

bool governance_last_checkpoint(const struct governance *g, uint64_t *height,
				struct hash *digest)
{
	*height = g->validators.checkpoints[0].height;
	*digest = g->validators.checkpoints[0].digest;
	return *height > 0;
}

bool candidate_is_retired(const struct governance *g,
			  const struct public_key *key)
{
	const struct candidate *x = governance_candidate(g, key);

	return x && x->successor > 0;
}

const struct public_key *candidate_holder(const struct governance *g,
					  const struct public_key *key)
{
	/* Bound the loop, because a corrupt record could contain a cycle. */
	for (uint32_t i = 0; i < g->candidates.count; i++) {
		const struct candidate *x = governance_candidate(g, key);

		if (!x || x->successor == 0)
			break;
		key = &g->accounts.list[x->successor - 1].key;
	}
	return key;
}

bool candidate_is_there(const struct governance *g,
			const struct public_key *key, uint32_t protocol)
{
	const struct candidate *x = governance_candidate(g, key);

	return x && x->successor == 0 && x->protocol >= protocol &&
	       g->advance.time_ms - x->declared_ms <= CANDIDATE_FRESH_MS;
}

/* ---- Declaration: SPEC governance 16.6 ---- */

static bool is_level(const struct governance *g,
		     const struct payload_declare *d)
{
	for (uint32_t i = 0; i < 2; i++)
		if (d->height > 0 &&
		    d->height == g->validators.checkpoints[i].height &&
		    hash_equal(&d->checkpoint,
			       &g->validators.checkpoints[i].digest))
			return true;
	return false;
}

static bool is_nobody(const struct public_key *key)
{
	static const struct public_key NOBODY;

	return public_key_equal(key, &NOBODY);
}

static bool has_seat(const struct governance *g, const struct public_key *key)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);

	return now && validator_set_find(now, key) < now->count;
}

enum err declare_check(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct payload_declare *d, struct err_text *text)
{
	const struct candidate *x = candidate_of(&g->candidates, ctx->account);
	const struct public_key *key = &g->accounts.list[ctx->account].key;

	if (x && x->successor > 0)
		return err_set(text, ERR_KEY_RETIRED,
			       "this key can no longer validate");
	if (governance_main_chain(g) && !governance_address(g, ctx->account) &&
	    !has_seat(g, key))
		return err_set(
			text, ERR_NOT_LINKED,
			"a new validator must link an address first, because "
			"validators also sign for the main chain");
	if (!is_level(g, d))
		return err_set(text, ERR_NOT_LEVEL,
			       "it refers to height %" PRIu64
			       "; the last checkpoint is at height %" PRIu64,
			       d->height, g->validators.checkpoints[0].height);
	if (x && !is_nobody(&x->owner) && !is_nobody(&d->owner) &&
	    !public_key_equal(&x->owner, &d->owner))
		return err_set(text, ERR_UNAUTHORISED,
			       "the node already has a different owner, which "
			       "only a replacement of the node key changes");
	return ERR_OK;
}

void declare_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_declare *d)
{
	struct candidate *x = candidate_of(&g->candidates, ctx->account);

	if (!x)
		x = make(&g->candidates, ctx->account);
	x->protocol = d->protocol;
	x->declared_ms = ctx->time_ms;
	if (!is_nobody(&d->owner))
		x->owner = d->owner;
	x->port = (uint16_t)d->port;
	set_host(x, d->host);
	pending_candidate(g, x);
}

/* ---- Departure: SPEC governance 16.7 ---- */

enum err leave_check(const struct governance *g,
		     const struct governance_context *ctx,
		     struct err_text *text)
{
	const struct public_key *key = &g->accounts.list[ctx->account].key;
	struct validator_plan plan = g->settings.validators;

	if (validator_plan_weight(&plan, key) == 0)
		return err_set(text, ERR_NOT_VALIDATOR,
			       "the node has no weight to give up");
	return validator_plan_set(&plan, key, 0, text)
		       ? ERR_BAD_ELECTORATE
		       : validators_plan_works(g, &plan, text);
}

void leave_apply(struct governance *g, const struct governance_context *ctx)
{
	const struct governance_event event = {
		.kind = EVENT_SETTING,
		.account = ctx->account,
		.from = ACTION_VALIDATORS,
	};
	enum err e = validator_plan_set(&g->settings.validators,
					&g->accounts.list[ctx->account].key, 0,
					NULL);

	assert(e == ERR_OK);
	g->settings_pending = true;
	event_add(g, &event);
}

/* ---- Key replacement: SPEC governance 16.8 ---- */

void governance_replace_digest(struct hash *out, const struct hash *genesis,
			       const struct public_key *old,
			       const struct public_key *fresh,
			       const struct public_key *owner)
{
	uint8_t input[HASH_BYTES + 3 * PUBLIC_KEY_BYTES];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, genesis->b, HASH_BYTES);
	write_bytes(&w, old->b, PUBLIC_KEY_BYTES);
	write_bytes(&w, fresh->b, PUBLIC_KEY_BYTES);
	write_bytes(&w, owner->b, PUBLIC_KEY_BYTES);
	assert(!w.bad);
	hash_bytes(out, REPLACE_DOMAIN, input, w.size);
}

static enum err check_owner(const struct governance *g,
			    const struct payload_replace *r,
			    const struct public_key *fresh,
			    const struct public_key *owner,
			    struct err_text *text)
{
	struct hash digest;

	governance_replace_digest(&digest, &g->genesis, &r->old, fresh,
				  &r->owner);
	return sign_verify(owner, digest.b, HASH_BYTES, &r->signature)
		       ? ERR_OK
		       : err_set(text, ERR_BAD_SIGNATURE,
				 "it is not the owner's signature for this "
				 "pair of old and new keys");
}

/* Whether replacing this key would cause another rotation too soon. */
static bool is_too_new_for_gateways(const struct governance *g,
				    const struct candidate *x)
{
	const uint64_t epochs =
		ROTATION_LIMIT_MS /
		governance_param_global(&g->params, PARAM_EPOCH_MS);

	return x->took_epoch > 0 &&
	       g->accounts.epoch + 1 - x->took_epoch < epochs &&
	       any_open_chain(g) && rule_applies(g, PROTOCOL_ROTATION_LIMITS);
}

enum err replace_check(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct payload_replace *r, struct err_text *text)
{
	const struct public_key *fresh = &g->accounts.list[ctx->account].key;
	const struct validator_plan *plan = &g->settings.validators;
	const struct candidate *x = governance_candidate(g, &r->old);

	if (validator_plan_weight(plan, &r->old) == 0)
		return err_set(text, ERR_NOT_VALIDATOR,
			       "the old key is not a validator");
	if (validator_plan_weight(plan, fresh) > 0)
		return err_set(text, ERR_BAD_ELECTORATE,
			       "the new key is already a validator");
	if (!candidate_is_there(g, fresh, governance_protocol(g, ctx->height)))
		return ERR_NOT_DECLARED;
	if (!x || is_nobody(&x->owner))
		return ERR_NO_OWNER;
	if (x->took_epoch == g->accounts.epoch + 1)
		return err_set(text, ERR_REPLACE_RATE,
			       "the old key itself replaced another key in "
			       "this epoch");
	if (is_too_new_for_gateways(g, x))
		return err_set(text, ERR_REPLACE_RATE,
			       "the old key itself replaced another key in "
			       "the last 30 days, and an EVM chain is open");
	return ctx->admits ? ERR_OK : check_owner(g, r, fresh, &x->owner, text);
}

void replace_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_replace *r)
{
	const struct governance_event event = {
		.kind = EVENT_SETTING,
		.account = ctx->account,
		.from = ACTION_VALIDATORS,
	};
	struct candidate *fresh = candidate_of(&g->candidates, ctx->account);
	struct validator_plan *plan = &g->settings.validators;
	struct candidate *old;
	uint32_t account, i = 0;

	if (!accounts_find(&g->accounts, &account, &r->old))
		assert(!"a validator without an account");
	old = candidate_of(&g->candidates, account);
	while (!public_key_equal(&plan->list[i].key, &r->old))
		i++;
	plan->list[i].key = g->accounts.list[ctx->account].key;
	g->settings_pending = true;
	fresh->owner = is_nobody(&r->owner) ? old->owner : r->owner;
	fresh->took_epoch = g->accounts.epoch + 1;
	old->successor = ctx->account + 1;
	pending_candidate(g, fresh);
	pending_candidate(g, old);
	event_add(g, &event);
}

/* ---- Records: SPEC governance 16.4 ---- */

void candidate_record_write(struct writer *w, const struct candidate *x)
{
	write_u8(w, RECORD_FIRST);
	write_varint(w, x->protocol);
	write_varint(w, x->declared_ms);
	write_bytes(w, x->owner.b, PUBLIC_KEY_BYTES);
	write_u16(w, x->port);
	write_blob(w, x->host, strlen(x->host));
	write_varint(w, x->took_epoch);
	write_varint(w, x->successor);
}

bool candidate_record_load(struct governance *g, uint32_t account,
			   struct bytes value)
{
	struct candidates *c = &g->candidates;
	struct candidate *x;
	struct bytes host;
	struct reader r;

	if (account >= g->accounts.count ||
	    (c->count > 0 && c->list[c->count - 1]->account >= account))
		return false;
	x = make(c, account);
	reader_init(&r, value.data, value.size);
	if (read_u8(&r) != RECORD_FIRST)
		r.bad = true;
	x->protocol = (uint32_t)read_varint_max(&r, UINT32_MAX);
	x->declared_ms = read_varint(&r);
	read_copy(&r, x->owner.b, PUBLIC_KEY_BYTES);
	x->port = read_u16(&r);
	host = read_blob(&r, LIMIT_HOST_BYTES);
	set_host(x, host);
	x->took_epoch = (uint32_t)read_varint_max(&r, UINT32_MAX);
	x->successor = (uint32_t)read_varint_max(&r, g->accounts.count);
	return reader_done(&r) && x->protocol > 0 && x->declared_ms > 0 &&
	       x->successor != account + 1 && (host.size > 0) == (x->port > 0);
}
