#include "tests/nodesim/clients.h"

#include "node/api/backend.h"
#include "node/state.h"
#include "proto/codec_tx.h"
#include "tests/nodesim/task.h"
#include "tests/nodesim/world.h"

#define SUBMISSIONS_MAX 20000u

const struct payload PROBE_PAYLOAD = {.kind = PAYLOAD_SET_NAME};
const struct payload MOTION_PAYLOAD = {
	.kind = PAYLOAD_SUBMIT,
	.submit = {.type = TYPE_STANDARD,
		   .title = {(const uint8_t *)"Motion", 6}},
};

static struct submission submissions[SUBMISSIONS_MAX], *end = submissions;
static uint64_t generation_interval, probe_nonce;

/* It is also the ticket. */
unsigned clients_number(const struct submission *s)
{
	return (unsigned)(s - submissions) + 1;
}

const struct submission *clients_next(const struct submission *s)
{
	s = s ? s + 1 : submissions;
	return s < end ? s : NULL;
}

/* The generator can sign the same bytes twice, if a node lags. */
static void inherit_result(struct submission *s)
{
	const struct submission *first = submissions;

	while (!hash_equal(&first->id, &s->id))
		first++;
	s->is_repetition |= first != s;
	s->height = first->height;
	s->code = first->code;
	s->proposal = first->proposal;
	s->account = first->account;
	s->order = first->order;
}

/* Call between host_enter and host_leave. */
static struct submission *submit(struct submission draft, const char *kind)
{
	struct submission *s = end++;

	REQUIRE(end < submissions + SUBMISSIONS_MAX,
		"set-up: too many transactions");
	*s = draft;
	s->host = sim.host;
	s->data_losses = sim.host->data_losses;
	s->raw.data = mem_copy(draft.raw.data, draft.raw.size);
	s->sent = sim.now;
	s->answered = 0;
	s->error = ERR_OK;
	inherit_result(s);
	sim_log("tx %u: submit %s", clients_number(s), kind);
	NODE_BACKEND.submit(sim.host->node, s->raw, s->wait, clients_number(s),
			    NULL);
	return s;
}

/* Probes are concurrent, and their nodes may lag, so they count nonces. */
static uint64_t next_nonce(const struct node *n, const struct secret_key *key)
{
	uint32_t account = 0;

	if (key == world.probe_key)
		return probe_nonce++;
	MUST(!governance_find_account(ledger_governance(n->ledger), &account,
				      secret_key_public(key)));
	return ledger_nonces(n->ledger, account).base;
}

static const struct submission *
sign_and_submit(const struct secret_key *key, const struct payload *payload,
		enum admin_wait wait, uint64_t validity, unsigned ahead)
{
	const struct codec_tx_request request = {
		key, &world.genesis_hash, payload,
		next_nonce(sim.host->node, key) + ahead,
		sim_wall_ms() + validity / MS};
	struct submission draft = {.wait = wait,
				   .is_probe = key == world.probe_key},
			  *s;
	struct arena arena;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	MUST(codec_tx_sign(&draft.raw, &draft.id, &arena, &request, NULL));
	s = submit(draft, payload == &PROBE_PAYLOAD
				  ? "probe"
				  : payload_kind_name(payload->kind));
	arena_fini(&arena);
	return s;
}

const struct submission *clients_send_entered(const struct secret_key *key,
					      const struct payload *payload,
					      enum admin_wait wait,
					      uint64_t validity)
{
	return sign_and_submit(key, payload, wait, validity, 0);
}

const struct submission *clients_send_ahead(const struct secret_key *key,
					    unsigned ahead)
{
	return sign_and_submit(key, &PROBE_PAYLOAD, ADMIN_WAIT_ACCEPTED, HOUR,
			       ahead);
}

const struct submission *clients_send(struct host *h,
				      const struct secret_key *key,
				      const struct payload *payload,
				      enum admin_wait wait, uint64_t validity)
{
	const struct submission *s;

	REQUIRE(host_enter(h), "running: %s does not respond", h->name);
	s = clients_send_entered(key, payload, wait, validity);
	host_leave();
	return s;
}

const struct submission *clients_probe(struct host *h)
{
	return clients_send(h, world.probe_key, &PROBE_PAYLOAD,
			    ADMIN_WAIT_FINALIZED, HOUR);
}

const struct submission *clients_repeat(const struct submission *s)
{
	struct submission draft = *s;

	REQUIRE(host_enter(s->host), "running: %s does not respond",
		s->host->name);
	draft.is_repetition = true;
	s = submit(draft, "repetition");
	host_leave();
	return s;
}

bool clients_is_confirmed(const struct submission *s)
{
	return s->answered && !s->error && s->height;
}

/* --- Generated load --- */

static bool is_refused(const struct submission *s)
{
	return s->error && !error_leaves_outcome_unknown(s->error);
}

/* A careful client sends the same bytes again, possibly to another node. */
static void repeat_recent(void)
{
	const uint64_t count = (uint64_t)(end - submissions);
	struct submission *s = end - 1 - sim_below(count < 20 ? count : 20);
	struct submission draft = *s;

	if (is_refused(s))
		return;
	draft.is_repetition = true;
	sim_log("tx %u: repeat", clients_number(s));
	submit(draft, "repetition");
}

static void submit_generated(const struct node *n)
{
	const uint64_t validity = sim_one_in(6) ? sim_delay(3 * SECOND) : HOUR;
	const enum admin_wait wait =
		sim_one_in(2) ? ADMIN_WAIT_ACCEPTED : ADMIN_WAIT_FINALIZED;
	struct generated_tx tx;

	if (generator_next(world.generator, &tx, n->ledger, &world.genesis_hash,
			   sim_wall_ms(), validity / MS))
		submit((struct submission){.wait = wait,
					   .raw = tx.raw,
					   .id = tx.id},
		       payload_kind_name(tx.kind));
}

static void *generate(void *unused)
{
	while (generation_interval > 0) {
		const struct node *n = host_enter(&hosts[sim_below(HOSTS)]);

		if (n && end > submissions && sim_one_in(12))
			repeat_recent();
		else if (n)
			submit_generated(n);
		if (n)
			host_leave();
		/* Bursts fill batches and blocks. */
		task_sleep(MS + sim_below(sim_one_in(4)
						  ? 8 * generation_interval
						  : 4 * MS));
	}
	return NULL;
}

void clients_generate(uint64_t interval)
{
	if (generation_interval == 0 && interval > 0)
		task_spawn(NULL, generate, NULL);
	generation_interval = interval;
}

/* --- Invariants --- */

/* A Byzantine node can refuse a copy, and then submit it like any client. */
void clients_on_forward(struct bytes raw)
{
	for (struct submission *s = submissions;
	     sim.host->is_byzantine && s < end; s++)
		s->reached_byzantine |=
			s->raw.size == raw.size &&
			memcmp(s->raw.data, raw.data, raw.size) == 0;
}

/* The body of TX_RELAY begins with a count of hops. */
WRAP(tx_relay_on_tx);
void wrap_tx_relay_on_tx(struct node *n, const struct public_key *peer,
			 struct bytes body)
{
	if (body.size > 0)
		clients_on_forward(
			(struct bytes){body.data + 1, body.size - 1});
	real_tx_relay_on_tx(n, peer, body);
}

/* A refusal covers only its own submission of the bytes. */
static bool are_all_refused(const struct hash *id)
{
	for (const struct submission *s = submissions; s < end; s++) {
		if (hash_equal(&s->id, id) &&
		    (!is_refused(s) || s->host->is_byzantine ||
		     s->reached_byzantine))
			return false;
	}
	return true;
}

/* A failed result counts too, because it uses the nonce. */
static void check_refusal(const struct submission *s)
{
	REQUIRE(!is_refused(s) || !s->height || !are_all_refused(&s->id),
		"outcome: %s refused tx %u with %s, but block %" PRIu64
		" executes it",
		s->host->name, clients_number(s), error_name(s->error),
		s->height);
}

WRAP(admin_submit_done);
void wrap_admin_submit_done(struct admin_server *server, uint64_t ticket,
			    const struct admin_submit_result *r)
{
	struct submission *s = &submissions[ticket - 1];

	sim_log("tx %u: response %s %s", clients_number(s),
		error_name(r->refused), r->refused && r->text ? r->text : "");
	REQUIRE(!s->answered, "outcome: tx %u got two responses",
		clients_number(s));
	s->answered = sim.now;
	s->error = r->refused;
	check_refusal(s);
	if (!r->refused && !s->host->is_forking &&
	    (r->height || s->wait == ADMIN_WAIT_FINALIZED))
		REQUIRE(s->height && r->height == s->height &&
				r->code == (uint32_t)s->code,
			"outcome: %s reported a false result of tx %u",
			s->host->name, clients_number(s));
}

void clients_on_result(uint64_t height, const struct ledger_result *result)
{
	static unsigned order;

	order++;
	for (struct submission *s = submissions; s < end; s++) {
		if (memcmp(s->id.b, result->id.b, HASH_BYTES) != 0)
			continue;
		sim_log("tx %u: result %s", clients_number(s),
			error_name(result->code));
		REQUIRE(!s->height, "outcome: tx %u ran twice",
			clients_number(s));
		s->height = height;
		s->code = result->code;
		s->proposal = result->proposal;
		s->account = result->account;
		s->order = order;
		check_refusal(s);
	}
}

void clients_on_rollback(uint64_t height)
{
	for (struct submission *s = submissions; s < end; s++) {
		if (s->height >= height) {
			s->height = 0;
			s->was_skipped = true;
		}
	}
}

void clients_repeat_lost_probes(struct host *h)
{
	for (const struct submission *s = submissions; s < end; s++) {
		struct submission lost = *s;

		lost.host = h;
		if (s->is_probe && s->was_skipped && !s->height &&
		    !s->is_repetition)
			clients_repeat(&lost);
	}
}

WRAP(ledger_apply_tx);
enum err wrap_ledger_apply_tx(struct ledger *l, enum err *code,
			      const struct tx *tx, struct tx_place place,
			      struct err_text *text)
{
	const enum err e = real_ledger_apply_tx(l, code, tx, place, text);

	for (struct submission *s = submissions; e && s < end; s++)
		s->was_skipped |= memcmp(s->id.b, tx->id.b, HASH_BYTES) == 0;
	return e;
}

static bool is_still_valid(const struct submission *s, const struct ledger *l)
{
	struct arena arena;
	struct tx tx;
	bool is_valid;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	MUST(codec_tx_decode_as(&tx, &arena, &world.genesis_hash, s->raw,
				PROTOCOL_VERSION, NULL));
	is_valid = ledger_admit(l, NULL, &tx, sim_wall_ms(), NULL) == ERR_OK;
	arena_fini(&arena);
	return is_valid;
}

const struct submission *clients_find_lost(void)
{
	const struct node *n = host_enter(hosts);
	const struct submission *lost = NULL;

	REQUIRE(n, "running: %s does not respond", hosts->name);
	for (const struct submission *s = submissions; s < end && !lost; s++) {
		if (s->answered && !s->error && !s->height && !s->was_skipped &&
		    !s->host->is_byzantine &&
		    s->data_losses == s->host->data_losses &&
		    is_still_valid(s, n->ledger))
			lost = s;
	}
	host_leave();
	return lost;
}

unsigned clients_finalised_count(void)
{
	unsigned count = 0;

	for (const struct submission *s = submissions; s < end; s++)
		count += s->height && !s->is_repetition;
	return count;
}
