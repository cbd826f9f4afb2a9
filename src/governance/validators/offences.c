#include "governance/validators/offences.h"

#include "base/arena.h"
#include "governance/internal.h"

#include <stdlib.h>
#include <string.h>

void offences_fini(struct offences *o)
{
	free(o->list);
}

/* The index of the first entry whose account is not below `account`. */
static uint32_t seek(const struct offences *o, uint32_t account)
{
	uint32_t at = 0;

	while (at < o->count && o->list[at].account < account)
		at++;
	return at;
}

struct offence *offence_of(const struct offences *o, uint32_t account)
{
	uint32_t at = seek(o, account);

	return at < o->count && o->list[at].account == account ? &o->list[at]
							       : NULL;
}

static struct offence *make(struct offences *o, uint32_t account)
{
	uint32_t at = seek(o, account);

	o->list = mem_grow(o->list, o->count * sizeof(*o->list),
			   (o->count + 1) * sizeof(*o->list));
	memmove(&o->list[at + 1], &o->list[at],
		(o->count - at) * sizeof(*o->list));
	o->count++;
	memset(&o->list[at], 0, sizeof(*o->list));
	o->list[at].account = account;
	return &o->list[at];
}

void governance_set_judge(struct governance *g, const struct judge *judge)
{
	g->offences.judge = judge;
}

/* ---- Questions ---- */

const struct offence *governance_offences(const struct governance *g,
					  uint32_t *count)
{
	*count = g->offences.count;
	return g->offences.list;
}

const struct offence *governance_offence(const struct governance *g,
					 const struct public_key *key)
{
	uint32_t account;

	return accounts_find(&g->accounts, &account, key)
		       ? offence_of(&g->offences, account)
		       : NULL;
}

/* Find the key's index in the current validator set. Returns false if it is not
 * in the set. */
static bool find_seat(const struct governance *g, const struct public_key *key,
		      uint32_t *place)
{
	const struct validator_set *now =
		governance_validators(g, g->validators.running);

	*place = now ? validator_set_find(now, key) : 0;
	return now && *place < now->count;
}

/* Whether the validator is in the set and is not scheduled to leave it. */
static bool is_to_stay(const struct governance *g, const struct public_key *key)
{
	const struct validators *v = &g->validators;
	const struct validator_set *last = &v->terms[v->count - 1]->set;

	return validator_set_find(last, key) < last->count &&
	       validator_plan_weight(&g->settings.validators, key) > 0;
}

bool offence_is_forgiven(const struct governance *g,
			 const struct public_key *key)
{
	const struct offence *o = governance_offence(g, key);

	return o && o->out > g->validators.running;
}

enum err governance_may_charge(const struct governance *g, uint32_t epoch,
			       uint32_t place, struct err_text *text)
{
	const struct validators *v = &g->validators;
	const struct validator_set *then = governance_validators(g, epoch);
	const struct offence *o;
	const struct public_key *key;
	uint32_t seat, since;

	if (!then || epoch > v->running || place >= then->count)
		return err_set(
			text, ERR_NOT_VALIDATOR,
			"consensus epoch %u had no validator with index %u",
			epoch, place);
	key = &then->list[place].key;
	if (!find_seat(g, key, &seat) || !is_to_stay(g, key))
		return err_set(text, ERR_NOT_VALIDATOR,
			       "the accused validator has already left the "
			       "validator set or is leaving it");
	o = governance_offence(g, key);
	since = o && o->out > v->since[seat] ? o->out : v->since[seat];
	if (epoch < since)
		return err_set(text, ERR_NOT_VALIDATOR,
			       "the evidence is too old: the accused validator "
			       "is accountable only from consensus epoch %u on",
			       since);
	if (o && o->out == 0)
		return err_set(
			text, ERR_WRONG_STATE,
			"evidence against this validator is already recorded");
	return ERR_OK;
}

/* ---- Evidence: SPEC governance 16.9 ---- */

enum err evidence_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_evidence *p, struct err_text *text)
{
	const struct judge *judge = g->offences.judge;
	const struct validator_set *set;
	char label[NODE_LABEL_BYTES];
	struct charge charge;
	uint32_t by;
	enum err err;

	if (!judge ||
	    !judge->read(&charge, p->raw, governance_protocol(g, ctx->height)))
		return err_set(text, ERR_MALFORMED,
			       "the data is not a kind of evidence that can "
			       "remove a validator");
	if (!find_seat(g, &g->accounts.list[ctx->account].key, &by))
		return err_set(text, ERR_NOT_VALIDATOR,
			       "only validators can submit evidence");
	err = governance_may_charge(g, charge.epoch, charge.place, text);
	if (err || ctx->admits)
		return err;
	if (g->offences.heard[by])
		return err_set(text, ERR_RATE_LIMITED,
			       "each validator can submit only one piece of "
			       "evidence per block");
	set = governance_validators(g, charge.epoch);
	if (judge->holds(&g->genesis, set, p->raw))
		return ERR_OK;
	return err_set(text, ERR_BAD_EVIDENCE,
		       "the evidence is not valid against validator %s of "
		       "consensus epoch %u",
		       node_label(label, NULL, &set->list[charge.place].key),
		       charge.epoch);
}

void evidence_heard(struct governance *g, uint32_t account)
{
	uint32_t by;

	if (find_seat(g, &g->accounts.list[account].key, &by))
		g->offences.heard[by] = true;
}

void evidence_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_evidence *p)
{
	struct offences *all = &g->offences;
	const struct public_key *key;
	struct charge charge;
	struct offence *o;
	uint32_t account;
	bool good = all->judge->read(&charge, p->raw,
				     governance_protocol(g, ctx->height));

	assert(good);
	key = &governance_validators(g, charge.epoch)->list[charge.place].key;
	good = accounts_find(&g->accounts, &account, key);
	assert(good);
	o = offence_of(all, account);
	if (!o)
		o = make(all, account);
	o->charge = charge;
	o->height = ctx->height;
	o->out = 0;
	all->waiting++;
	pending_offence(g, o);
}

/* ---- What comes of it ---- */

static void tell(struct governance *g, const struct offence *o)
{
	struct alert alert = {
		.kind = o->out ? DETECT_REMOVED : DETECT_NEEDED,
		.account_count = 1,
		.account = {o->account},
		.figure = {o->charge.epoch, o->charge.view, o->charge.kind,
			   o->out},
	};
	const struct governance_event event = {
		.kind = EVENT_VALIDATORS,
		.account = o->account,
		.from = VALIDATORS_OUT,
		.amount = o->out,
	};

	watch_raise(g, 0, &alert);
	if (o->out)
		event_add(g, &event);
}

/* Schedule the removal. Returns the first epoch without the validator, or 0 if
 * the quorum still needs it. */
static uint32_t take_out(struct governance *g, const struct public_key *key)
{
	const struct validators *v = &g->validators;
	const struct validator_set *last = &v->terms[v->count - 1]->set;
	struct validator_plan plan = g->settings.validators;

	/* It was voted out, and a set was made without it. */
	if (validator_set_find(last, key) == last->count)
		return last->epoch;
	if (v->count > v->running + 1 ||
	    validator_plan_set(&plan, key, 0, NULL) ||
	    validators_plan_works(g, &plan, NULL))
		return 0;
	g->settings.validators = plan;
	g->settings_pending = true;
	return v->count;
}

void offences_settle(struct governance *g)
{
	struct offences *all = &g->offences;

	memset(all->heard, 0, sizeof(all->heard));
	for (uint32_t i = 0; all->waiting > 0 && i < all->count; i++) {
		struct offence *o = &all->list[i];

		if (o->out > 0)
			continue;
		o->out = take_out(g, &g->accounts.list[o->account].key);
		if (o->out == 0 && o->height < g->advance.height)
			continue;
		all->waiting -= o->out > 0;
		pending_offence(g, o);
		tell(g, o);
	}
}

/* ---- Records: SPEC governance 16.4 ---- */

void offence_record_write(struct writer *w, const struct offence *o)
{
	write_u32(w, o->charge.epoch);
	write_u32(w, o->charge.place);
	write_u64(w, o->charge.view);
	write_u8(w, o->charge.kind);
	write_u64(w, o->height);
	write_u32(w, o->out);
}

/* Behind all sets. */
bool offence_record_load(struct governance *g, uint32_t account,
			 struct bytes value)
{
	struct offences *all = &g->offences;
	const struct public_key *key = &g->accounts.list[account].key;
	const struct validator_set *then;
	struct offence *o;
	struct reader r;
	uint32_t seat;

	if (account >= g->accounts.count ||
	    (all->count > 0 && all->list[all->count - 1].account >= account))
		return false;
	o = make(all, account);
	reader_init(&r, value.data, value.size);
	o->charge.epoch = read_u32(&r);
	o->charge.place = read_u32(&r);
	o->charge.view = read_u64(&r);
	o->charge.kind = read_u8(&r);
	o->height = read_u64(&r);
	o->out = read_u32(&r);
	all->waiting += o->out == 0;
	then = governance_validators(g, o->charge.epoch);
	return reader_done(&r) && o->height > 0 && then &&
	       o->charge.place < then->count &&
	       public_key_equal(&then->list[o->charge.place].key, key) &&
	       (o->out == 0 ? find_seat(g, key, &seat)
			    : (o->out > o->charge.epoch &&
			       o->out < g->validators.count +
						g->validators.vacant));
}
