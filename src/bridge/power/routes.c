#include "bridge/power/routes.h"

#include "admin/power_request.h"
#include "base/arena.h"
#include "base/clock.h"
#include "bridge/bridge.h"
#include "bridge/mainchain.h"
#include "bridge/power/sites.h"
#include "bridge/power/wire.h"
#include "bridge/power/work.h"
#include "crypto/keyed_uthash.h"
#include "crypto/power_request.h"

#include <stdlib.h>
#include <string.h>

#define ROUTES_MAX  8192U
#define FORGET_MS   30000U
#define SILENT_MS   2000U /* a validator has not responded */
#define ACCEPTED_MS 6000U /* it has, but the entry has not settled */
#define RELAY_MS    1000U
#define PAUSE_MS    1000U /* between rounds */
#define VERDICT_MS  5000U /* a wallet can approve a grant later */
#define PEER_RATE   1000U /* requests per second */

/* The peers that have returned the same result in a round. */
struct agreement {
	enum err code;
	uint64_t power;
	uint64_t weight;
	uint32_t peers;
};

/* One attempt at each validator, and then at each relay if necessary. */
struct round {
	uint32_t epoch; /* of consensus */
	uint32_t step;
	uint32_t contacted;
	uint64_t reached;	   /* the weight of the contacted validators */
	bool is_accepted;	   /* by any peer */
	enum err trouble;	   /* that enough validators have reported */
	struct agreement *results; /* owned */
	uint32_t result_count;
};

struct power_route {
	struct checked_request request; /* its grant points into `message` */
	uint32_t first;			/* validator */
	struct round round;
	struct public_key peer; /* of the current attempt */
	uint64_t weight;	/* of that peer; 0 for a relay */
	bool awaits_peer, has_accepted;
	uint64_t due_ms, used_ms;
	enum err trouble;
	struct agreement verdict; /* valid until due_ms if it has a code */
	uint8_t hops;		  /* relays that it may still pass */
	UT_hash_handle hh;
	size_t size;
	uint8_t message[];
};

/* --- Requests --- */

static struct hash id_of(struct bytes message)
{
	struct hash id;

	hash_bytes(&id, "bcai-gov/power-route/1", message.data + 1,
		   message.size - 1);
	return id;
}

static bool has_grant(const struct holder *holder,
		      const struct power_entry *entry)
{
	if (holder && entry->grant.kind != GRANT_LINK)
		return holder_is_revoked(holder) &&
		       holder->issued_s >= entry->grant.issued_s;
	return holder && (!entry->has_grant ||
			  (public_key_equal(&holder->key, &entry->grant.key) &&
			   holder->issued_s >= entry->grant.issued_s));
}

/* In a lost reading, only the grant can take effect. */
static bool is_grant_only(const struct power_work *w, uint32_t epoch,
			  const struct power_entry *entry)
{
	const struct reading *reading =
		governance_reading(power_governance(w), epoch);

	return entry->has_grant && reading && reading->is_lost;
}

bool power_entry_is_renewal(const struct power_work *w,
			    const struct power_entry *entry)
{
	return entry->grant.kind == GRANT_LINK &&
	       has_grant(governance_find_holder(power_governance(w), NULL,
						&entry->address),
			 entry);
}

bool power_entry_has_settled(const struct power_work *w, uint32_t reading,
			     const struct power_entry *entry)
{
	const struct holder *holder = governance_find_holder(
		power_governance(w), NULL, &entry->address);
	uint64_t power = 0;

	return has_grant(holder, entry) &&
	       (holder_power_in(holder, reading, &power) ||
		is_grant_only(w, reading, entry));
}

/* Check the request against the state, and remove an outdated grant of the
 * current key.
 * Returns ERR_ALREADY_KNOWN, and sets *power, if nothing remains to be done. */
static enum err check_state(const struct power_work *w, uint64_t *power,
			    struct power_request *r, struct err_text *text)
{
	const struct governance *g = power_governance(w);
	const uint64_t now_ms = power_now_ms(w);
	const struct holder *holder =
		governance_find_holder(g, NULL, &r->entry.address);

	if (r->entry.grant.site[0] &&
	    mainchain_protocol(w->main) < PROTOCOL_SITE_GRANTS) {
		err_set(text, ERR_MALFORMED,
			"a revocation or a grant with a site requires a newer "
			"protocol version");
		return err_advise(text, ERR_MALFORMED, HINT_ACTIVATE_VERSION);
	}
	if (r->entry.grant.kind != GRANT_LINK && has_grant(holder, &r->entry))
		return ERR_ALREADY_KNOWN;
	if (has_grant(holder, &r->entry)) {
		const enum err e =
			holder_check_key(holder, &r->key, now_ms, text);

		if (e)
			return e;
		if (holder_power_in(holder, r->reading, power) ||
		    is_grant_only(w, r->reading, &r->entry))
			return ERR_ALREADY_KNOWN;
		if (r->entry.grant.issued_s < holder->issued_s)
			r->entry = (struct power_entry){
				.address = r->entry.address};
	}

	struct power_entry least = r->entry;

	if (holder)
		(void)holder_power_in(holder, r->reading, &least.power);
	else
		least.power = governance_holder_minimum(g, now_ms);

	const enum err e =
		governance_check_entry(g, r->reading, &least, now_ms, text);

	/* The address may have no power, which only the token can show. */
	return e == ERR_ABOVE_SUPPLY ? ERR_OK : e;
}

static enum err check_signatures(const struct power_work *w,
				 struct checked_request *out,
				 const struct power_request *r,
				 struct err_text *text)
{
	const struct power_entry *entry = &r->entry;
	struct hash digest;

	power_request_digest(&digest, &w->main->host.genesis_hash, r->reading,
			     &entry->address);
	if (!sign_verify(&r->key, digest.b, HASH_BYTES, &r->signature))
		return err_set(text, ERR_BAD_SIGNATURE,
			       "the voting key has not signed this request");
	out->is_renewal = power_entry_is_renewal(w, entry);
	if (entry->has_grant) {
		if (!out->is_renewal &&
		    power_check_site(w->main->host.config, &entry->grant, text))
			return ERR_BAD_GRANT;
		power_grant_digest(&digest, w, entry);
		if (!grant_is_proven(&entry->grant, &digest))
			return err_set(text, ERR_BAD_GRANT,
				       "the voting key has not signed this "
				       "grant");
		out->needs_wallet = !grant_is_signed(&entry->grant, &digest,
						     &entry->address);
	}
	out->reading = r->reading;
	out->entry = *entry;
	out->is_holder = (out->is_renewal || !out->needs_wallet) &&
			 governance_find_holder(power_governance(w), NULL,
						&entry->address);
	return ERR_OK;
}

/* --- The table --- */

static struct power_route *find(const struct power_routes *all,
				const struct hash *id)
{
	struct power_route *route = NULL;

	HASH_FIND(hh, all->by_id, id, sizeof(*id), route);
	return route;
}

static void unlink_route(struct power_routes *all, struct power_route *route)
{
	HASH_DEL(all->by_id, route);
}

static void link_route(struct power_routes *all, struct power_route *route)
{
	route->used_ms = clock_mono_ms();
	HASH_ADD(hh, all->by_id, request.id, sizeof(struct hash), route);
}

static void release(struct power_route *route)
{
	free(route->round.results);
	free(route);
}

static void drop(struct power_routes *all, struct power_route *route)
{
	unlink_route(all, route);
	release(route);
}

void power_routes_fini(struct power_routes *routes)
{
	TABLE_FREE(routes->by_id, release);
}

static enum err add(struct mainchain *m, struct power_route **out,
		    struct bytes message, struct err_text *text)
{
	struct power_routes *all = &m->routes;
	struct power_route *route = mem_alloc(sizeof(*route) + message.size);
	struct power_request r;
	uint64_t unused = 0;

	memcpy(route->message, message.data, message.size);
	route->size = message.size;
	route->request.id = id_of(message);
	(void)power_request_read(&r,
				 (struct bytes){route->message, message.size});

	enum err e = check_state(m->power, &unused, &r, text);

	if (!e)
		e = check_signatures(m->power, &route->request, &r, text);
	if (e) {
		free(route);
		return e;
	}
	/* A flood displaces only requests that their clients do not repeat. */
	while (all->by_id &&
	       (HASH_COUNT(all->by_id) >= ROUTES_MAX ||
		all->by_id->used_ms + FORGET_MS < clock_mono_ms()))
		drop(all, all->by_id);
	/* A validator begins with itself. */
	route->first = power_seat(m->power);
	if (route->first == POWER_NO_SEAT)
		random_bytes(&route->first, sizeof(route->first));
	link_route(all, route);
	*out = route;
	return ERR_OK;
}

/* --- Rounds --- */

static bool is_verdict(enum err code)
{
	return code == ERR_BELOW_MINIMUM_STAKE || code == ERR_BAD_GRANT ||
	       code == ERR_ABOVE_SUPPLY;
}

static uint64_t total_weight(const struct validator_set *set)
{
	uint64_t total = 0;

	for (uint32_t i = 0; i < set->count; i++)
		total += set->list[i].weight;
	return total;
}

/* Whether an honest validator is among those with this weight. */
static bool includes_honest(const struct mainchain *m, uint64_t weight)
{
	return weight > (total_weight(power_validators(m->power)) - 1) / 3;
}

static void reset_round(struct power_route *route, uint64_t wait_ms)
{
	free(route->round.results);
	route->round = (struct round){0};
	route->awaits_peer = false;
	route->due_ms = clock_mono_ms() + wait_ms;
}

/* If every reachable peer gives the same verdict, there is no better source. */
static void end_round(struct power_route *route)
{
	const struct round *round = &route->round;
	const struct agreement *only =
		round->result_count == 1 ? round->results : NULL;

	if (only && is_verdict(only->code) && only->peers == round->contacted) {
		route->verdict = *only;
		reset_round(route, VERDICT_MS);
		return;
	}
	route->trouble = round->trouble;
	if (!route->trouble && !round->is_accepted)
		route->trouble = only && !is_verdict(only->code)
					 ? only->code
					 : ERR_NOT_READY;
	reset_round(route, PAUSE_MS);
}

static struct agreement *agreement_on(struct round *round, enum err code,
				      uint64_t power)
{
	for (uint32_t i = 0; i < round->result_count; i++) {
		if (round->results[i].code == code &&
		    round->results[i].power == power)
			return &round->results[i];
	}
	round->results =
		mem_resize(round->results, (round->result_count + 1) *
						   sizeof(struct agreement));
	round->results[round->result_count] =
		(struct agreement){.code = code, .power = power};
	return &round->results[round->result_count++];
}

/* Count the result of the current attempt. */
static void count_result(struct mainchain *m, struct power_route *route,
			 enum err code, uint64_t power)
{
	if (code == ERR_OK) {
		if (!route->has_accepted && route->weight > 0)
			route->due_ms = clock_mono_ms() + ACCEPTED_MS;
		route->has_accepted = true;
		return;
	}
	if (!is_verdict(code) && code != ERR_CHAIN_UNREACHABLE &&
	    code != ERR_RATE_LIMITED)
		code = ERR_NOT_READY;

	struct agreement *a =
		agreement_on(&route->round, code,
			     code == ERR_BELOW_MINIMUM_STAKE ? power : 0);

	a->weight += route->weight;
	a->peers++;
	route->awaits_peer = route->has_accepted = false;
	route->due_ms = 0;
	if (!includes_honest(m, a->weight))
		return;
	if (is_verdict(code)) {
		route->verdict = *a;
		reset_round(route, VERDICT_MS);
	} else {
		route->trouble = route->round.trouble = code;
	}
}

static void try_peer(struct mainchain *m, struct power_route *route,
		     const struct public_key *peer, uint64_t weight)
{
	const bool is_own = public_key_equal(peer, &m->host.node_key);

	route->message[0] = weight > 0 ? 0 : route->hops;
	if (!is_own &&
	    !m->host.send(m->host.context, peer, BRIDGE_POWER_REQUEST,
			  (struct bytes){route->message, route->size}))
		return;
	route->peer = *peer;
	route->weight = weight;
	route->awaits_peer = true;
	route->due_ms = clock_mono_ms() + (weight > 0 ? SILENT_MS : RELAY_MS);
	route->round.contacted++;
	route->round.reached += weight;
	if (is_own)
		count_result(m, route,
			     power_seat(m->power) == POWER_NO_SEAT
				     ? ERR_NOT_READY
				     : power_sponsor_add(m->power,
							 &route->request, peer),
			     0);
}

static void take_step(struct mainchain *m, struct power_route *route)
{
	const struct validator_set *set = power_validators(m->power);
	const uint32_t epoch =
		governance_running_epoch(power_governance(m->power));
	struct round *round = &route->round;
	struct public_key relay;

	/* Another set could have the same validator at a later index. */
	if (round->epoch != epoch)
		reset_round(route, 0);
	round->epoch = epoch;
	round->is_accepted |= route->has_accepted;
	route->awaits_peer = route->has_accepted = false;

	const uint32_t step = round->step++;

	if (step < set->count) {
		const uint64_t at =
			((uint64_t)route->first + step) % set->count;

		try_peer(m, route, &set->list[at].key, set->list[at].weight);
	} else if (route->hops > 0 &&
		   round->reached <= total_weight(set) / 3 * 2 &&
		   m->host.relay(m->host.context, &relay, step - set->count)) {
		try_peer(m, route, &relay, 0);
	} else {
		end_round(route);
	}
}

static void advance(struct mainchain *m, struct power_route *route)
{
	while (clock_mono_ms() >= route->due_ms) {
		route->verdict.code = ERR_OK;
		take_step(m, route);
	}
}

/* --- Clients --- */

static void set_failure(struct power_progress *out, enum err e)
{
	out->reason = e;
	if (e == ERR_BELOW_MINIMUM_STAKE)
		out->state = POWER_TOO_LITTLE;
	else if (e == ERR_CHAIN_UNREACHABLE || e == ERR_RATE_LIMITED ||
		 e == ERR_NOT_READY)
		out->state = POWER_UNAVAILABLE;
	else
		out->state = POWER_REFUSED;
}

static const char *explanation(enum err e, const struct checked_request *r)
{
	if (e == ERR_BAD_GRANT && r->is_renewal)
		return r->entry.has_grant
			       ? "the contract wallet does not accept this "
				 "key's grant "
				 "(ERC-1271); its owners may have changed"
			       : "a contract wallet needs its grant in each "
				 "reading, "
				 "and this request lacks the current grant; "
				 "link the key again";
	if (e == ERR_BELOW_MINIMUM_STAKE)
		return "the address had too little voting power at the reading";
	if (e == ERR_BAD_GRANT)
		return "the wallet's signature is not by this address, and "
		       "no contract there accepts it (ERC-1271), or the "
		       "validators' grant_sites exclude the site";
	if (e == ERR_ABOVE_SUPPLY)
		return "the attested power would exceed the reading's base";
	if (e == ERR_CHAIN_UNREACHABLE)
		return "the validators cannot read the token or the wallet";
	return e == ERR_RATE_LIMITED ? "there are too many requests"
				     : "no validator has accepted the request";
}

static void describe(struct power_progress *out, const struct mainchain *m,
		     const struct power_route *route)
{
	const struct agreement *verdict = &route->verdict;
	const enum err e = verdict->code ? verdict->code : route->trouble;

	if (!e)
		return;
	set_failure(out, e);
	out->power = verdict->power;
	err_set(&out->text, e, "%s%s", explanation(e, &route->request),
		verdict->code && !includes_honest(m, verdict->weight)
			? " (not verified: this node reaches too few "
			  "validators)"
			: "");
}

/* `message` is well-formed, and `hops` is the number of relays that it may
 * pass. */
static void route_request(struct mainchain *m, struct power_progress *out,
			  struct bytes message, uint8_t hops)
{
	const struct hash id = id_of(message);
	struct power_route *route = find(&m->routes, &id);
	struct power_request r;

	*out = (struct power_progress){.state = POWER_PENDING};
	(void)power_request_read(&r, message);

	enum err e = check_state(m->power, &out->power, &r, &out->text);

	if (e == ERR_ALREADY_KNOWN) {
		out->state = POWER_ATTESTED;
		if (route)
			drop(&m->routes, route);
		return;
	}
	if (!m->host.is_in_sync(m->host.context))
		e = err_set(&out->text, ERR_NOT_READY,
			    "the node is not in sync");
	if (!e && !route)
		e = add(m, &route, message, &out->text);
	if (e) {
		set_failure(out, e);
		return;
	}
	unlink_route(&m->routes, route);
	link_route(&m->routes, route);
	route->hops = hops;
	advance(m, route);
	describe(out, m, route);
}

void mainchain_request_power(struct mainchain *m, struct power_progress *out,
			     const struct power_request *request)
{
	uint8_t message[POWER_REQUEST_BYTES_MAX];
	struct writer w;

	writer_init(&w, message, sizeof(message));
	power_request_write(&w, request);
	route_request(m, out, (struct bytes){message, w.size}, POWER_HOPS_MAX);
}

/* --- Peers --- */

static void take_result(struct mainchain *m, const struct public_key *peer,
			const struct hash *id, enum err code, uint64_t power)
{
	struct power_route *route = find(&m->routes, id);

	if (!route || !route->awaits_peer ||
	    !public_key_equal(peer, &route->peer))
		return;
	count_result(m, route, code, power);
	/* The next round, which can begin with this node, needs a repetition.
	 */
	if (code != ERR_OK)
		advance(m, route);
}

static void send_result(struct mainchain *m, const struct public_key *peer,
			const struct hash *id, enum err code, uint64_t power)
{
	uint8_t message[POWER_RESULT_BYTES];
	struct writer w;

	writer_init(&w, message, sizeof(message));
	power_result_write(&w, &(struct power_result){*id, code, power});
	(void)m->host.send(m->host.context, peer, BRIDGE_POWER_RESULT,
			   (struct bytes){message, w.size});
}

void power_routes_report(struct mainchain *m, const struct public_key *peer,
			 const struct checked_request *request, enum err code)
{
	const uint64_t power =
		code == ERR_BELOW_MINIMUM_STAKE ? request->entry.power : 0;

	if (public_key_equal(peer, &m->host.node_key))
		take_result(m, peer, &request->id, code, power);
	else
		send_result(m, peer, &request->id, code, power);
}

static enum err sponsor(struct mainchain *m, const struct public_key *peer,
			struct power_request *r, const struct hash *id)
{
	struct checked_request checked = {.id = *id};
	struct err_text unused;
	uint64_t power = 0;

	if (!m->host.is_in_sync(m->host.context))
		return ERR_NOT_READY;

	enum err e = check_state(m->power, &power, r, &unused);

	if (!e)
		e = check_signatures(m->power, &checked, r, &unused);
	if (!e)
		e = power_sponsor_add(m->power, &checked, peer);
	return e == ERR_ALREADY_KNOWN ? ERR_OK : e;
}

static bool on_request(struct mainchain *m, const struct public_key *peer,
		       struct bytes message)
{
	struct power_progress progress = {.reason = ERR_NOT_READY};
	struct power_request r;

	if (!power_request_read(&r, message))
		return false;

	const struct hash id = id_of(message);
	const uint8_t hops = message.data[0];

	if (!bucket_take(&m->routes.peers[power_peer_slot(peer)],
			 clock_mono_ms(), 1, PEER_RATE, PEER_RATE))
		progress.reason = ERR_RATE_LIMITED;
	else if (power_seat(m->power) != POWER_NO_SEAT)
		progress.reason = sponsor(m, peer, &r, &id);
	else if (hops > 0)
		route_request(m, &progress, message, (uint8_t)(hops - 1));
	send_result(m, peer, &id, progress.reason, progress.power);
	return true;
}

bool mainchain_on_message(struct mainchain *m, const struct public_key *peer,
			  enum bridge_message kind, struct bytes message)
{
	struct power_result result;

	if (!m->power)
		return false;
	if (kind == BRIDGE_POWER_REQUEST)
		return on_request(m, peer, message);
	if (!power_result_read(&result, message))
		return false;
	take_result(m, peer, &result.id, result.code, result.power);
	return true;
}
