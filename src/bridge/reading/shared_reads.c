#include "bridge/reading/shared_reads.h"

#include "base/clock.h"
#include "bridge/mainchain.h"

#define FRESH_MS  60000u
#define FAILED_MS 10000u
/* Public reads get 1/PUBLIC_PART of the daily call budget, or of ASSUMED_BUDGET
 * if no budget is configured. */
#define PUBLIC_PART    10u
#define ASSUMED_BUDGET 300000u
/* How far in advance the allowance may be spent. Refreshes get less, so that
 * one popular page leaves some allowance for new requests. */
#define ADVANCE_NEW_MS	 (2 * MS_HOUR)
#define ADVANCE_AGAIN_MS MS_HOUR

static bool is_for(const struct shared_read *q, const struct hash *key)
{
	return q->client && hash_equal(&q->key, key);
}

/* Return the entry for `key`, or else the oldest idle entry. Returns NULL if
 * every entry has a read in progress. */
static struct shared_read *find_place(struct shared_reads *all,
				      const struct hash *key)
{
	struct shared_read *oldest = NULL;

	for (unsigned i = 0; i < SHARED_READS_KEPT; i++) {
		struct shared_read *q = &all->kept[i];

		if (is_for(q, key))
			return q;
		if (!q->asking && (!oldest || q->ended_ms < oldest->ended_ms))
			oldest = q;
	}
	return oldest;
}

static bool spend(struct bridge_chain *c, enum shared_read_kind kind,
		  const struct shared_read_request *request,
		  uint64_t advance_ms)
{
	uint64_t *paid_ms = &c->inquiries[kind].paid_ms;
	uint64_t now_ms = clock_mono_ms(), budget = c->config->calls_per_day;

	if (request->is_exempt)
		return true;
	if (*paid_ms > now_ms + advance_ms)
		return false;
	if (*paid_ms < now_ms)
		*paid_ms = now_ms;
	*paid_ms += (uint64_t)request->calls * MS_DAY * PUBLIC_PART *
		    SHARED_READ_KINDS / (budget ? budget : ASSUMED_BUDGET);
	return true;
}

static bool is_fresh(const struct shared_read *q, uint64_t for_ms)
{
	return q->ended_ms > 0 && clock_mono_ms() - q->ended_ms < for_ms &&
	       q->settled == client_state(q->client)->settled;
}

static uint64_t lifetime_ms(const struct shared_read *q,
			    const struct shared_read_request *request)
{
	if (request->keep_ms && (!q->code || q->code == ERR_CHAIN_ANSWER))
		return request->keep_ms;
	return q->code ? FAILED_MS : FRESH_MS;
}

static void begin(struct shared_read *q,
		  const struct shared_read_request *request)
{
	uint64_t settled = client_state(q->client)->settled;

	if (q->settled != settled)
		q->ended_ms = 0;
	q->settled = settled;
	q->asking = true;
	request->begin(q, request->subject);
}

enum err shared_read_get(struct bridge_chain *c, json_t **result,
			 const struct shared_read_request *request,
			 struct err_text *text)
{
	struct shared_read *q =
		find_place(&c->inquiries[request->kind], &request->key);
	const bool is_new = !q || !is_for(q, &request->key);

	*result = NULL;
	if (is_new || (!q->asking && q->ended_ms < request->since_ms)) {
		/* Anybody can force reads without limit, so they must not use
		 * the allowance that keeps the cached results current. */
		const enum shared_read_kind kind =
			is_new ? request->kind : INQUIRY_ACTIONS;

		if (!q || !spend(c, kind, request, ADVANCE_NEW_MS))
			return err_set(
				text, ERR_RATE_LIMITED,
				"public requests have used up their share of "
				"the RPC calls to %s; try again later",
				c->name);
		if (is_new) {
			json_decref(q->result);
			*q = (struct shared_read){.client = c,
						  .key = request->key};
		}
		begin(q, request);
	} else if (!q->asking && !is_fresh(q, lifetime_ms(q, request)) &&
		   spend(c, request->kind, request, ADVANCE_AGAIN_MS)) {
		begin(q, request);
	}
	/* Keep serving a recent result while it is being refreshed. */
	if (q->asking &&
	    (q->ended_ms < request->since_ms || !is_fresh(q, 2 * FRESH_MS)))
		return ERR_BUSY;
	/* Omit the endpoint's error message, because it may identify the
	 * endpoint. */
	if (q->code)
		return err_set(text, q->code, "cannot read from %s", c->name);
	*result = json_deep_copy(q->result);
	return ERR_OK;
}

void shared_read_end(struct shared_read *q, enum err code, json_t *result)
{
	json_decref(q->result);
	q->result = result;
	q->code = code;
	q->asking = false;
	q->ended_ms = clock_mono_ms();
	if (code != ERR_SHUTTING_DOWN)
		q->client->main->host.resume(q->client->main->host.context);
}

void shared_reads_fini(struct bridge_chain *c)
{
	for (unsigned kind = 0; kind < SHARED_READ_KINDS; kind++)
		for (unsigned i = 0; i < SHARED_READS_KEPT; i++)
			json_decref(c->inquiries[kind].kept[i].result);
}
