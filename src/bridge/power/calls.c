#include "bridge/power/calls.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/reading/endpoint_check.h"
#include "bridge/mainchain.h"
#include "bridge/power/routes.h"
#include "bridge/power/work.h"
#include "chain/token_votes.h"
#include "crypto/keyed_uthash.h"

#include <stdlib.h>
#include <utlist.h>

#define GATHER_MS     250U /* between batches, for each call of their check */
#define FAILED_MS     3000U
#define PAUSE_MIN_MS  1000U
#define PAUSE_MAX_MS  16000U
#define WALLET_MS     60000U /* its owners can change, or approve a message */
#define PROBE_WINDOWS 12U    /* in power.outage_ms */
/* Probes are withheld for this fraction of power.outage_ms after a failure. It
 * exceeds the time for which a vote waits for its last probe, so a vote is
 * extended if a holder's request failed shortly before its end. */
#define WITHHOLD_DIVISOR 4U

/* In place of a probe's window, it selects the code of the address. */
#define CODE_WINDOW UINT64_MAX
/* A contract can have 64 KiB of code, and a response is limited to 8 MiB. */
#define BATCH_CODES 32U

/* Buckets count in units of 1/86,400 of a call, so that their rate per second
 * is the number of calls per day. */
#define CALL		 (MS_DAY / MS_SECOND)
#define VOTES_BURST	 1024U
#define WALLETS_BURST	 64U
#define BUDGET_PART	 20U	 /* of calls_per_day, for each bucket */
#define UNBUDGETED_CALLS 200000U /* the same without a budget */
#define ENTRY		 (MS_HOUR / MS_SECOND) /* one an hour */
#define ENTRIES_BURST	 12U

struct power_call {
	struct hash id;
	enum err result;   /* ERR_BUSY while queued or in progress */
	uint64_t until_ms; /* when the result expires */
	uint64_t power;
	uint32_t reading;
	bool is_probe;
	bool is_code, is_contract;
	json_t *request;	  /* owned, until it has a result */
	struct power_payer payer; /* zeros once it is refunded */
	struct bucket entries;
	struct power_call *prev, *next; /* in its queue */
	UT_hash_handle hh;
};

/* --- Allowances --- */

static bool take(const struct power_work *w, struct bucket *bucket,
		 uint64_t calls, uint64_t divisor, uint64_t burst)
{
	const uint64_t budget = w->chain->config->calls_per_day;
	const uint64_t rate = budget ? budget / BUDGET_PART : UNBUDGETED_CALLS;

	return bucket_take(bucket, clock_mono_ms(), calls * CALL,
			   1 + rate / divisor, burst * CALL);
}

static bool charge(const struct power_work *w, const struct power_payer *payer,
		   unsigned calls, bool is_wallet)
{
	const uint64_t burst = is_wallet ? WALLETS_BURST : VOTES_BURST;
	struct power_allowance *group = payer->group;
	struct bucket *own =
		is_wallet ? &payer->own->wallets : &payer->own->votes;

	if (!take(w, own, calls, payer->divisor, burst))
		return false;
	if (!group || take(w, is_wallet ? &group->wallets : &group->votes,
			   calls, 1, 2 * burst))
		return true;
	bucket_give_back(own, calls * CALL, burst * CALL);
	return false;
}

bool power_calls_charge(const struct power_work *w,
			const struct power_payer *payer, unsigned calls)
{
	return charge(w, payer, calls, false);
}

static void refund(struct power_call *call)
{
	if (call->payer.own)
		bucket_give_back(&call->payer.own->votes, CALL,
				 VOTES_BURST * CALL);
	if (call->payer.group)
		bucket_give_back(&call->payer.group->votes, CALL,
				 VOTES_BURST * CALL * 2);
	call->payer = (struct power_payer){0};
}

/* --- The cache --- */

static struct power_call *find(const struct power_calls *all,
			       const struct hash *id)
{
	struct power_call *call = NULL;

	HASH_FIND(hh, all->by_id, id, sizeof(*id), call);
	return call;
}

static void release(struct power_call *call)
{
	json_decref(call->request);
	free(call);
}

static void drop(struct power_calls *all, struct power_call *call)
{
	HASH_DEL(all->by_id, call);
	release(call);
}

void power_calls_fini(struct power_calls *calls)
{
	TABLE_FREE(calls->by_id, release);
}

static bool make_room(struct power_calls *all)
{
	struct power_call *oldest = all->by_id;

	if (HASH_COUNT(all->by_id) < POWER_CALLS_CACHED)
		return true;
	while (oldest && oldest->result == ERR_BUSY)
		oldest = oldest->hh.next;
	if (oldest)
		drop(all, oldest);
	return oldest != NULL;
}

static bool is_current(const struct power_call *call)
{
	return call &&
	       (call->result == ERR_BUSY || clock_mono_ms() < call->until_ms);
}

/* Create the call, or reuse its expired entry. A NULL `payer` is not charged.
 */
static enum err begin(struct power_work *w, struct power_call **out,
		      const struct hash *id, const struct power_payer *payer,
		      bool is_wallet)
{
	struct power_calls *all = &w->calls;

	if (clock_mono_ms() < all->paused_ms)
		return ERR_CHAIN_UNREACHABLE;
	if ((payer && !charge(w, payer, 1, is_wallet)) ||
	    (!*out && !make_room(all)))
		return ERR_RATE_LIMITED;
	if (!*out) {
		*out = mem_alloc(sizeof(**out));
		(*out)->id = *id;
		HASH_ADD(hh, all->by_id, id, sizeof(*id), *out);
	}
	(*out)->result = ERR_BUSY;
	if (payer)
		(*out)->payer = *payer;
	return ERR_OK;
}

static void finish(struct power_call *call, enum err result, uint64_t for_ms)
{
	json_decref(call->request);
	call->request = NULL;
	call->result = result;
	call->until_ms = for_ms ? clock_mono_ms() + for_ms : UINT64_MAX;
}

/* --- Votes --- */

/* `window` is 0 for a holder's votes. */
static struct hash votes_id(const struct reading *reading,
			    const struct evm_address *address, uint64_t window)
{
	struct hash id = {{0}};
	struct writer w;

	writer_init(&w, id.b, sizeof(id.b));
	write_u32(&w, reading->epoch);
	write_bytes(&w, address->b, EVM_ADDRESS_BYTES);
	write_u64(&w, window);
	return id;
}

static uint64_t outage_ms(const struct power_work *w)
{
	return governance_param_global(governance_params(power_governance(w)),
				       PARAM_POWER_OUTAGE_MS);
}

/* Only a failure that can keep a holder out of an open vote or of nominations
 * counts. */
static void withhold_probes(struct power_work *w, uint32_t reading)
{
	if (governance_reading_is_probed(power_governance(w), reading))
		w->calls.withheld_ms =
			clock_mono_ms() + outage_ms(w) / WITHHOLD_DIVISOR;
}

static enum err look_up(struct power_work *w, uint64_t *out,
			const struct reading *reading,
			const struct evm_address *address, uint64_t window,
			const struct power_payer *payer)
{
	const struct hash id = votes_id(reading, address, window);
	struct power_calls *all = &w->calls;
	struct power_call *call = find(all, &id);
	const bool is_code = window == CODE_WINDOW;
	const bool is_probe = window > 0 && !is_code;

	if (is_current(call)) {
		*out = call->power;
		return call->result;
	}
	if (power_history_is_paused(w, reading->epoch))
		return ERR_CHAIN_UNREACHABLE;

	const enum err e = begin(w, &call, &id, payer, false);

	/* A call for another reading can have caused the pause. */
	if (e == ERR_CHAIN_UNREACHABLE && !is_probe)
		withhold_probes(w, reading->epoch);
	if (e)
		return e;
	/* The cache entry limits the rate of the address's grants. */
	if (reading->is_lost) {
		finish(call, ERR_OK, 0);
		*out = call->power;
		return ERR_OK;
	}
	call->reading = reading->epoch;
	call->is_probe = is_probe;
	call->is_code = is_code;
	call->request = is_code ? token_request_code(address)
				: token_request_votes(w->token, address,
						      reading->point.timepoint);
	DL_APPEND(all->votes_queue, call);
	return ERR_BUSY;
}

enum err power_call_votes(struct power_work *w, uint64_t *out,
			  const struct reading *reading,
			  const struct evm_address *address,
			  const struct power_payer *payer)
{
	return look_up(w, out, reading, address, 0, payer);
}

/* The charge for the votes covers the first call for the code. */
enum err power_call_holder(struct power_work *w, uint64_t *power,
			   bool *is_contract, const struct reading *reading,
			   const struct evm_address *address,
			   const struct power_payer *payer)
{
	const enum err votes =
		power_call_votes(w, power, reading, address, payer);

	if (votes != ERR_OK && votes != ERR_BUSY)
		return votes;

	const struct hash id = votes_id(reading, address, CODE_WINDOW);
	uint64_t unused = 0;
	const enum err code = look_up(w, &unused, reading, address, CODE_WINDOW,
				      find(&w->calls, &id) ? payer : NULL);

	if (votes || code)
		return votes ? votes : code;
	*is_contract = find(&w->calls, &id)->is_contract;
	return ERR_OK;
}

/* Probes share their calls within a window. The end of a vote begins a new
 * window. */
static uint64_t probe_window(const struct power_work *w, uint64_t time_ms)
{
	const uint64_t start_ms =
		time_ms - time_ms % (1 + outage_ms(w) / PROBE_WINDOWS);
	const uint64_t end_ms =
		governance_passed_end_ms(power_governance(w), time_ms);

	return 1 + (end_ms > start_ms ? end_ms : start_ms);
}

enum err power_call_reading(struct power_work *w, const struct reading *reading,
			    uint64_t time_ms)
{
	uint64_t unused = 0;

	return reading->is_lost
		       ? ERR_OK
		       : look_up(w, &unused, reading, &w->token->address,
				 probe_window(w, time_ms), NULL);
}

enum err power_call_probe(struct power_work *w, uint64_t time_ms)
{
	const struct governance *g = power_governance(w);
	const bool has_votes = governance_probe_due_ms(g) > 0;
	enum err result = ERR_OK;

	for (uint32_t i = 0; governance_live_reading(g, i); i++) {
		const struct reading *r = governance_live_reading(g, i);

		if (has_votes ? !governance_reading_is_probed(g, r->epoch)
			      : i > 0)
			continue;

		const enum err e = power_call_reading(w, r, time_ms);

		result = result ? result : e;
	}
	if (result || clock_mono_ms() >= w->calls.withheld_ms)
		return result;
	mainchain_look_at(w->main, w->calls.withheld_ms);
	return ERR_CHAIN_UNREACHABLE;
}

void power_call_refund(struct power_work *w, const struct reading *reading,
		       const struct evm_address *address)
{
	const struct hash id = votes_id(reading, address, 0);
	struct power_call *call = find(&w->calls, &id);

	if (call)
		refund(call);
}

bool power_call_count_entry(struct power_work *w, const struct reading *reading,
			    const struct evm_address *address)
{
	const struct hash id = votes_id(reading, address, 0);
	struct power_call *call = find(&w->calls, &id);

	return !call || bucket_take(&call->entries, clock_mono_ms(), ENTRY, 1,
				    ENTRIES_BURST * ENTRY);
}

static void pause_calls(struct power_calls *all, const struct err_text *why)
{
	all->problem = *why;
	all->pause_ms = all->pause_ms ? 2 * all->pause_ms : PAUSE_MIN_MS;
	if (all->pause_ms > PAUSE_MAX_MS)
		all->pause_ms = PAUSE_MAX_MS;
	all->paused_ms = clock_mono_ms() + all->pause_ms;
}

static void take_votes(struct power_work *w, struct power_call *call,
		       const json_t *result)
{
	struct err_text why = {"the result is not an amount of votes"};
	const struct power_token token = power_token_scaled(
		w->token, w->calls.check.reading.point.scale);
	struct u256 votes;
	const bool is_amount = token_amount(&votes, result);

	if (is_amount && power_from_votes(&call->power, &token, &votes)) {
		power_history_note_success(w, call->reading);
		finish(call, ERR_OK, 0);
		return;
	}

	const bool has_reverted =
		chain_result_error(result, &why) == ERR_CHAIN_REVERTED;

	/* A token can refuse one address, which must not extend votes. */
	if (call->is_probe || (!is_amount && !has_reverted))
		withhold_probes(w, call->reading);
	if (call->is_probe)
		power_history_note_failure(w, call->reading, &why);
	w->calls.problem = why;
	finish(call, ERR_CHAIN_UNREACHABLE, FAILED_MS);
}

static void take_code(struct power_work *w, struct power_call *call,
		      const json_t *result)
{
	struct err_text why = {"the result of eth_getCode is invalid"};

	if (token_is_contract(&call->is_contract, result)) {
		finish(call, ERR_OK, 0);
		return;
	}
	(void)chain_result_error(result, &why);
	withhold_probes(w, call->reading);
	w->calls.problem = why;
	finish(call, ERR_CHAIN_UNREACHABLE, FAILED_MS);
}

static void repeat_batch(struct power_calls *all)
{
	while (all->batch_count > 0) {
		struct power_call *call = all->batch[--all->batch_count];

		DL_PREPEND(all->votes_queue, call);
	}
	all->next_batch_ms = 0;
}

static void on_batch(void *context, enum err e, const json_t *results,
		     const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	struct power_calls *all = &w->calls;

	(void)data;
	all->problem.text[0] = '\0';
	if (e)
		pause_calls(all, text);
	else
		all->pause_ms = 0;

	const enum err verdict =
		e ? e
		  : power_history_verify(w, &all->check, results,
					 &all->problem);
	const bool is_valid = verdict == ERR_OK;

	if (!e && verdict == ERR_BUSY)
		repeat_batch(all);
	for (size_t i = 0; i < all->batch_count; i++) {
		if (is_valid && all->batch[i]->is_code)
			take_code(w, all->batch[i], json_array_get(results, i));
		else if (is_valid)
			take_votes(w, all->batch[i],
				   json_array_get(results, i));
		else
			finish(all->batch[i], ERR_CHAIN_UNREACHABLE,
			       PAUSE_MIN_MS);
		if (!is_valid)
			withhold_probes(w, all->batch[i]->reading);
		/* The pause bounds these calls. */
		if (e)
			refund(all->batch[i]);
	}
	all->batch_count = 0;
	mainchain_look(w->main);
}

static void add_to_batch(struct power_calls *all, json_t *requests,
			 struct power_call *call)
{
	DL_DELETE(all->votes_queue, call);
	json_array_append(requests, call->request);
	all->batch[all->batch_count++] = call;
}

static void send_batch(struct power_work *w)
{
	struct power_calls *all = &w->calls;
	const struct reading *reading = governance_reading(
		power_governance(w), all->votes_queue->reading);
	json_t *requests = json_array();
	struct power_call *next = all->votes_queue;
	unsigned codes = 0;

	while (next && all->batch_count < POWER_BATCH_CALLS &&
	       codes < BATCH_CODES) {
		struct power_call *call = next;

		next = call->next;
		if (call->reading != reading->epoch)
			continue;
		codes += call->is_code;
		add_to_batch(all, requests, call);
	}
	power_history_request(w, &all->check, reading->epoch, requests);

	const size_t overhead = json_array_size(requests) - all->batch_count;

	all->sent += json_array_size(requests);
	all->next_batch_ms =
		all->votes_queue ? 0 : clock_mono_ms() + overhead * GATHER_MS;
	chain_rpc_each(w->chain->rpc, requests, on_batch, w);
}

/* --- Wallets --- */

void power_grant_digest(struct hash *out, const struct power_work *w,
			const struct power_entry *entry)
{
	const struct grant_scope scope = {&w->main->host.genesis_hash, w->token,
					  &entry->address};

	grant_digest(out, &scope, &entry->grant);
}

enum err power_call_wallet(struct power_work *w, const struct reading *reading,
			   const struct power_entry *entry,
			   const struct power_payer *payer)
{
	const struct bytes signature = entry->grant.signature;
	const struct hash scope = votes_id(reading, &entry->address, 0);
	struct hash digest;
	struct hash id;

	power_grant_digest(&digest, w, entry);
	keccak256(&id, signature.data, signature.size);
	keccak256_pair(&id, &digest, &id);
	keccak256_pair(&id, &scope, &id);

	struct power_call *call = find(&w->calls, &id);
	struct err_text unused;

	if (is_current(call))
		return call->result;

	/* A stalled endpoint's state may show the wallet's former owners. */
	const enum err e = endpoint_check_problem(w->chain, &unused)
				   ? ERR_CHAIN_UNREACHABLE
				   : begin(w, &call, &id, payer, true);

	if (e == ERR_CHAIN_UNREACHABLE && power_entry_is_renewal(w, entry))
		withhold_probes(w, reading->epoch);
	if (e)
		return e;
	call->reading = reading->epoch;
	call->request =
		token_request_signature(&entry->address, &digest, signature);
	DL_APPEND(w->calls.wallet_queue, call);
	return ERR_BUSY;
}

static void on_wallet(void *context, enum err e, const json_t *results,
		      const char *data, const struct err_text *text)
{
	struct power_work *w = context;
	const enum token_verdict verdict =
		e ? TOKEN_SIGNATURE_UNKNOWN
		  : token_signature_verdict(json_array_get(results, 0));

	(void)data;
	(void)text;
	if (verdict == TOKEN_SIGNATURE_VALID)
		finish(w->calls.wallet, ERR_OK, WALLET_MS);
	else
		finish(w->calls.wallet,
		       verdict == TOKEN_SIGNATURE_INVALID
			       ? ERR_BAD_GRANT
			       : ERR_CHAIN_UNREACHABLE,
		       FAILED_MS);
	/* A contract can make its own call fail, so a call to the token decides
	 * whether this is an outage. */
	if (verdict == TOKEN_SIGNATURE_UNKNOWN)
		(void)power_call_reading(
			w,
			governance_reading(power_governance(w),
					   w->calls.wallet->reading),
			power_now_ms(w));
	w->calls.wallet = NULL;
	mainchain_look(w->main);
}

/* A stranger chooses the code, so each call has its own request, and its
 * failure pauses no other call. */
static void send_wallet(struct power_work *w)
{
	struct power_calls *all = &w->calls;
	struct power_call *call = all->wallet_queue;

	DL_DELETE(all->wallet_queue, call);
	all->wallet = call;
	all->sent++;
	chain_rpc_each(w->chain->rpc, json_pack("[o]", call->request),
		       on_wallet, w);
	call->request = NULL;
}

void power_calls_send(struct power_work *w)
{
	struct power_calls *all = &w->calls;
	const uint64_t due_ms = all->paused_ms > all->next_batch_ms
					? all->paused_ms
					: all->next_batch_ms;

	if (all->wallet_queue && !all->wallet)
		send_wallet(w);
	if (!all->votes_queue || all->batch_count > 0)
		return;
	if (clock_mono_ms() >= due_ms)
		send_batch(w);
	else
		mainchain_look_at(w->main, due_ms);
}
