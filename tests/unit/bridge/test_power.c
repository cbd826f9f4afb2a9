/* Tests of the validators' work for voting power from a token. */
#include "tests/unit/bridge/power_network.h"

#include "base/clock.h"
#include "bridge/mainchain.h"
#include "bridge/power/routes.h"
#include "bridge/power/work.h"
#include "chain/abi.h"
#include "crypto/power_request.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define REPEAT_MS 250U

struct client {
	struct power_request request;
	struct evm_signature signature;
};

/* --- Helpers --- */

/* Holder `index` gets `tokens`. Each `device` has its own voting key. */
static void sign_up(struct client *v, uint32_t index, uint64_t tokens,
		    uint8_t device)
{
	const uint8_t seed[SEED_BYTES] = {1, (uint8_t)(index >> 8),
					  (uint8_t)index, device};
	const uint8_t secret[EVM_SECRET_BYTES] = {1, seed[1], seed[2]};
	struct secret_key *key = secret_key_from_seed(seed);
	struct evm_key *wallet = evm_key_from_secret(secret);
	struct power_request *r = &v->request;
	const struct grant_scope scope = {&net.world->hash, &net.token,
					  &r->entry.address};
	struct hash digest;

	*r = (struct power_request){
		.reading = governance_newest_reading(gov())->epoch,
		.key = *secret_key_public(key),
		.entry = {.address = *evm_key_address(wallet),
			  .has_grant = true,
			  .grant = {.key = *secret_key_public(key),
				    .issued_s = net.now_ms / 1000,
				    .signature = {v->signature.b,
						  EVM_SIGNATURE_BYTES}}}};
	grant_digest(&digest, &scope, &r->entry.grant);
	evm_sign(&v->signature, wallet, &digest);
	grant_proof_digest(&digest, &digest);
	sign_message(&r->entry.grant.proof, key, digest.b, HASH_BYTES);
	power_request_digest(&digest, &net.world->hash, r->reading,
			     &r->entry.address);
	sign_message(&r->signature, key, digest.b, HASH_BYTES);
	if (index < MOCK_HOLDERS) {
		chain.holders[index].address = r->entry.address;
		chain.holders[index].tokens = tokens;
	}
	secret_key_free(&key);
	evm_key_free(&wallet);
}

static struct power_progress request(unsigned node, const struct client *v)
{
	struct power_progress progress;

	mainchain_request_power(net.nodes[node].bridge, &progress, &v->request);
	return progress;
}

/* Repeat the request as a client does, until its state is final. */
static struct power_progress pursue(unsigned node, const struct client *v,
				    uint64_t seconds)
{
	const uint64_t end_ms = net.now_ms + seconds * MS_SECOND;
	struct power_progress p = request(node, v);

	while (net.now_ms < end_ms &&
	       (p.state == POWER_PENDING || p.state == POWER_UNAVAILABLE)) {
		network_run(REPEAT_MS);
		p = request(node, v);
	}
	return p;
}

static void expect_power(unsigned node, const struct client *v, uint64_t tokens,
			 uint64_t seconds)
{
	const struct power_progress p = pursue(node, v, seconds);

	if (p.state != POWER_ATTESTED)
		fail_msg("state %d: %s %s", p.state, error_name(p.reason),
			 p.text.text);
	assert_int_equal(p.power, tokens * TOKEN);
}

static void expect_failure(struct power_progress p, enum power_state state,
			   enum err reason)
{
	assert_string_equal(error_name(p.reason), error_name(reason));
	assert_int_equal(p.state, state);
}

static const struct admin_check *row(unsigned node, const char *name)
{
	static struct admin_check rows[8];
	const size_t count = mainchain_health(net.nodes[node].bridge, rows, 8);

	for (size_t i = 0; i < count; i++) {
		if (strcmp(rows[i].name, name) == 0)
			return &rows[i];
	}
	fail_msg("there is no row %s", name);
	return rows;
}

static void expect_text(const struct admin_check *check, const char *part)
{
	if (!strstr(check->text, part))
		fail_msg("\"%s\" lacks \"%s\"", check->text, part);
}

static void expect_healthy(unsigned node)
{
	struct admin_check rows[8];
	const size_t count = mainchain_health(net.nodes[node].bridge, rows, 8);

	for (size_t i = 0; i < count; i++) {
		if (!rows[i].ok || rows[i].is_warning)
			fail_msg("%s: %s", rows[i].name, rows[i].text);
	}
}

static void set_endpoints(unsigned from, enum endpoint_mode mode)
{
	for (unsigned i = from; i < VALIDATORS; i++)
		chain.mode[i] = mode;
}

static uint32_t holders(void)
{
	return governance_power_status(gov())->holders;
}

/* Validator 0 sends a page without any check. */
static void forge_page(enum page_kind kind, const struct writer *w)
{
	const struct payload p = {
		.kind = PAYLOAD_POWER_PAGE,
		.power_page = {.kind = kind, .data = {w->data, w->size}}};

	assert_int_equal(
		network_apply(&net.nodes[0].key, net.nodes[0].nonce++, p),
		ERR_OK);
}

/* --- Readings --- */

static void expect_reading(uint64_t timepoint_of_block)
{
	const struct reading *r = governance_newest_reading(gov());

	assert_non_null(r);
	assert_int_equal(r->point.timepoint, timepoint_of_block);
	assert_int_equal(r->point.base, MOCK_SUPPLY * TOKEN);
	for (unsigned i = 0; i < NODES; i++)
		expect_healthy(i);
}

static void a_reading_needs_one_page(void **state)
{
	(void)state;
	network_start();
	expect_reading(governance_newest_reading(gov())->point.block - 1);
	assert_int_equal(governance_power_status(gov())->last_page, 1);
}

static void a_timestamp_clock_is_read_at_a_depth(void **state)
{
	(void)state;
	chain.clock = net.token.clock = TOKEN_CLOCK_TIMESTAMP;
	net.chain_settings = ", finality_depth: 50";
	network_start();

	const uint64_t time_s =
		governance_newest_reading(gov())->point.block_time_s;

	expect_reading(time_s - 1);
	assert_in_range(time_s, START_MS / 1000 - 50, START_MS / 1000 - 45);
}

static void an_l1_clock_comes_from_the_header(void **state)
{
	(void)state;
	chain.clock = net.token.clock = TOKEN_CLOCK_L1_BLOCK;
	network_start();
	expect_reading(governance_newest_reading(gov())->point.block / 12 - 1);
}

static void a_compound_token_uses_the_configured_supply(void **state)
{
	struct client v;

	(void)state;
	chain.is_compound = true;
	net.token.source = TOKEN_SOURCE_COMPOUND;
	net.world->genesis.governance.value[PARAM_POWER_SUPPLY] = 100 * TOKEN;
	network_start();
	sign_up(&v, 0, 70, 0);
	expect_power(OBSERVER, &v, 70, 2);
	sign_up(&v, 1, 31, 0);
	expect_failure(pursue(OBSERVER, &v, 5), POWER_REFUSED,
		       ERR_ABOVE_SUPPLY);
	sign_up(&v, 2, 30, 0);
	expect_power(OBSERVER, &v, 30, 5);
	sign_up(&v, 3, 0, 0);
	expect_failure(pursue(OBSERVER, &v, 5), POWER_TOO_LITTLE,
		       ERR_BELOW_MINIMUM_STAKE);
}

static void expect_no_reading(const char *cause)
{
	network_run(20 * MS_SECOND);
	assert_null(governance_newest_reading(gov()));
	assert_false(row(1, "power")->ok);
	expect_text(row(1, "power"), cause);
}

static void an_unusable_token_gives_no_reading(void **state)
{
	(void)state;
	chain.clock = TOKEN_CLOCK_TIMESTAMP;
	network_start();
	expect_no_reading("does not match the clock \"block\"");
	expect_text(row(OBSERVER, "power"), "first reading");
	chain.clock = TOKEN_CLOCK_BLOCK;
	chain.supply = 0;
	expect_no_reading("no supply");
	chain.supply = UINT64_C(1) << 40;
	expect_no_reading("exceeds");
	set_endpoints(0, ENDPOINT_EMPTY);
	expect_no_reading("clock()");
	set_endpoints(0, ENDPOINT_REVERT);
	network_run(20 * MS_SECOND);
	expect_no_reading("the token's supply");
}

static void stalled_endpoints_give_no_reading(void **state)
{
	(void)state;
	set_endpoints(0, ENDPOINT_STALLED);
	set_endpoints(2, ENDPOINT_DOWN);
	network_start();
	expect_no_reading("stalled");
	assert_int_equal(governance_power_status(gov())->last_page, 0);
	expect_text(row(1, "chain 31337"), "cannot take a new reading");
	expect_text(row(2, "chain 31337"), "unreachable");
}

static void a_false_candidate_is_not_confirmed(void **state)
{
	(void)state;
	chain.mode[0] = ENDPOINT_DOUBLES;
	network_start();
	assert_int_equal(governance_newest_reading(gov())->point.base,
			 MOCK_SUPPLY * TOKEN);
	expect_text(row(2, "power"), "did not confirm a reading");
}

static void a_candidate_must_be_finalised_and_recent(void **state)
{
	uint8_t data[READING_POINT_BYTES];
	struct writer w;

	(void)state;
	set_endpoints(0, ENDPOINT_DOWN);
	network_start();
	for (uint64_t block = 99000; block <= 100100; block += 1100) {
		const struct reading_point point = {
			.block = block,
			.block_hash = abi_number_word(block),
			.block_time_s = START_MS / 1000 - 100000 + block,
			.timepoint = block - 1,
			.base = MOCK_SUPPLY * TOKEN};

		writer_init(&w, data, sizeof(data));
		reading_point_write(&w, &point);
		forge_page(PAGE_READING, &w);
	}
	/* The head is then 100100, but with this depth it is not final. */
	net.now_ms = START_MS + 100 * MS_SECOND;
	net.chain_settings = ", finality_depth: 50";
	set_endpoints(1, ENDPOINT_WORKS);
	for (unsigned i = 1; i < VALIDATORS; i++)
		network_restart(i, true);
	network_run(10 * MS_SECOND);
	assert_in_range(governance_newest_reading(gov())->point.block, 100050,
			100060);
}

#define EPOCH_MS      (200 * MS_SECOND)
#define GENESIS_BLOCK 100000U

static void start_short_epochs(void)
{
	net.world->genesis.governance.value[PARAM_EPOCH_MS] = EPOCH_MS;
	network_start();
}

static void a_sponsor_cannot_choose_the_block(void **state)
{
	const uint64_t last = GENESIS_BLOCK + EPOCH_MS / MS_SECOND - 1;
	uint8_t data[READING_POINT_BYTES];
	struct writer w;

	(void)state;
	net.chain_settings = ", finality_depth: 20";
	start_short_epochs();
	network_run(EPOCH_MS);
	assert_int_equal(governance_newest_reading(gov())->epoch, 0);
	expect_healthy(1);

	/* The false candidates are finalised when the endpoints return. */
	set_endpoints(0, ENDPOINT_DOWN);
	network_run(40 * MS_SECOND);
	for (uint64_t block = last - 1; block <= last + 1; block += 2) {
		const struct reading_point point = {
			.block = block,
			.block_hash = abi_number_word(block),
			.block_time_s = START_MS / 1000 - GENESIS_BLOCK + block,
			.timepoint = block - 1,
			.base = MOCK_SUPPLY * TOKEN};

		writer_init(&w, data, sizeof(data));
		reading_point_write(&w, &point);
		forge_page(PAGE_READING, &w);
	}
	set_endpoints(0, ENDPOINT_WORKS);
	chain.lost_block = last;
	network_run(40 * MS_SECOND);
	assert_int_equal(governance_newest_reading(gov())->epoch, 0);
	chain.lost_block = 0;
	network_run(40 * MS_SECOND);
	assert_int_equal(governance_newest_reading(gov())->point.block, last);
}

static void an_idle_chain_is_read_at_its_finalised_block(void **state)
{
	(void)state;
	chain.idle_ms = START_MS + EPOCH_MS - 50 * MS_SECOND;
	start_short_epochs();
	network_run(EPOCH_MS + 10 * MS_SECOND);
	assert_int_equal(governance_newest_reading(gov())->point.block,
			 GENESIS_BLOCK + 150 - MOCK_FINALITY);
}

/* --- Requests --- */

static void a_holder_is_attested_through_any_node(void **state)
{
	struct client v;

	(void)state;
	network_start();
	for (unsigned node = 0; node < NODES; node++) {
		sign_up(&v, node, 10 + node, 0);
		expect_power(node, &v, 10 + node, 2);
	}
	assert_int_equal(net.entries, NODES);
	assert_int_equal(chain.wallet_calls, 0);

	const struct client old = v;

	network_run(MS_SECOND);
	sign_up(&v, REMOTE, 15, 1);
	expect_power(OBSERVER, &v, 15, 2);
	expect_failure(request(OBSERVER, &old), POWER_REFUSED,
		       ERR_GRANT_OUTDATED);
}

static void a_known_holder_needs_no_grant_and_can_have_zero(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 10, 0);
	expect_power(OBSERVER, &v, 10, 2);
	net.now_ms += MS_DAY;
	network_run(10 * MS_SECOND);
	sign_up(&v, 0, 0, 0);
	assert_int_equal(v.request.reading, 1);
	v.request.entry.has_grant = false;
	expect_power(OBSERVER, &v, 0, 2);
	sign_up(&v, 0, 0, 1);
	v.request.entry.has_grant = false;
	expect_failure(request(OBSERVER, &v), POWER_REFUSED, ERR_KEY_REPLACED);
}

static void invalid_requests_cost_no_call(void **state)
{
	struct client v;

	(void)state;
	network_start();
	memset(chain.calls, 0, sizeof(chain.calls));
	sign_up(&v, 0, 10, 0);
	v.request.signature.b[0] ^= 1;
	expect_failure(request(0, &v), POWER_REFUSED, ERR_BAD_SIGNATURE);
	sign_up(&v, 0, 10, 0);
	v.request.entry.grant.proof.b[0] ^= 1;
	expect_failure(request(0, &v), POWER_REFUSED, ERR_BAD_GRANT);
	v.request.entry.has_grant = false;
	expect_failure(request(0, &v), POWER_REFUSED, ERR_POWER_UNKNOWN);
	v.request.reading = 7;
	expect_failure(request(0, &v), POWER_REFUSED, ERR_NO_READING);
	net.nodes[0].is_behind = true;
	expect_failure(request(0, &v), POWER_UNAVAILABLE, ERR_NOT_READY);
	network_run(MS_SECOND);
	assert_int_equal(chain.calls[0], 0);

	const struct bytes junk = {v.signature.b, 7};

	assert_false(mainchain_on_message(net.nodes[1].bridge, &v.request.key,
					  BRIDGE_POWER_REQUEST, junk));
	assert_false(mainchain_on_message(net.nodes[1].bridge, &v.request.key,
					  BRIDGE_POWER_RESULT, junk));
}

static void zero_is_cached_and_needs_two_validators(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 0, 0);

	struct power_progress p = pursue(OBSERVER, &v, 3);

	expect_failure(p, POWER_TOO_LITTLE, ERR_BELOW_MINIMUM_STAKE);
	assert_null(strstr(p.text.text, "not verified"));
	memset(chain.calls, 0, sizeof(chain.calls));
	network_run(10 * MS_SECOND);
	assert_int_equal(pursue(OBSERVER, &v, 3).state, POWER_TOO_LITTLE);
	for (unsigned i = 0; i < VALIDATORS; i++)
		assert_int_equal(chain.calls[i], 0);
	p = pursue(REMOTE, &v, 10);
	assert_int_equal(p.state, POWER_TOO_LITTLE);
	assert_non_null(strstr(p.text.text, "not verified"));
	assert_int_equal(net.entries, 0);
	net.nodes[OBSERVER].is_cut_off = true;
	sign_up(&v, 1, 5, 0);
	expect_failure(pursue(REMOTE, &v, 3), POWER_UNAVAILABLE, ERR_NOT_READY);
}

static void one_validator_cannot_keep_a_holder_out(void **state)
{
	struct client v;
	uint32_t index = 0;

	(void)state;
	network_start();
	for (enum conduct c = SILENT; c <= CLAIMS_ZERO; c++) {
		net.nodes[1].conduct = c;
		/* Validator 0 tries itself, and then the liar. The others must
		 * still confirm. */
		chain.mode[0] = ENDPOINT_ERROR;
		sign_up(&v, index++, 5, 0);
		expect_power(0, &v, 5, 9);
		chain.mode[0] = ENDPOINT_WORKS;
		sign_up(&v, index++, 5, 0);
		expect_power(OBSERVER, &v, 5, 9);
	}
}

static void one_validator_cannot_invent_power(void **state)
{
	static uint8_t data[PAGE_DATA_BYTES];
	struct client v[4];
	struct writer w;

	(void)state;
	network_start();
	writer_init(&w, data, sizeof(data));
	for (uint32_t i = 0; i < 4; i++) {
		sign_up(&v[i], i, 5, 0);
		v[i].request.entry.power = 5 * TOKEN;
	}
	v[0].request.entry.power++;
	v[1].request.entry.grant.proof.b[0] ^= 1;
	v[2].signature.b[0] ^= 1;
	for (uint32_t i = 0; i < 4; i++)
		power_entry_write(&w, &v[i].request.entry);
	forge_page(PAGE_ENTRIES, &w);
	network_run(5 * MS_SECOND);
	assert_int_equal(holders(), 1);
	assert_non_null(governance_find_holder(gov(), NULL,
					       &v[3].request.entry.address));
	assert_true(row(1, "power")->is_warning);
	expect_text(row(1, "power"), "did not confirm");
	chain.mode[0] = ENDPOINT_DOUBLES;
	sign_up(&v[0], 0, 5, 0);
	expect_power(0, &v[0], 5, 9);
}

static void one_validator_cannot_admit_a_foreign_site(void **state)
{
	static uint8_t data[POWER_ENTRY_BYTES_MAX];
	struct err_text text;
	struct client v;
	struct writer w;

	(void)state;
	network_start();
	for (unsigned i = 0; i < VALIDATORS; i++)
		assert_int_equal(config_load_text(net.nodes[i].config, "test",
						  "grant_sites: a.org", &text),
				 ERR_OK);
	writer_init(&w, data, sizeof(data));
	sign_up(&v, 0, 5, 0);
	v.request.entry.power = 5 * TOKEN;
	power_entry_write(&w, &v.request.entry);
	forge_page(PAGE_ENTRIES, &w);
	network_run(5 * MS_SECOND);
	assert_int_equal(holders(), 0);
}

static void a_failure_is_neither_zero_nor_power(void **state)
{
	struct client v;

	(void)state;
	network_start();
	for (enum endpoint_mode m = ENDPOINT_DOWN; m <= ENDPOINT_STALLED; m++) {
		const uint32_t before = holders();

		/* A new connection proves the chain ID again. */
		set_endpoints(0, m);
		for (unsigned i = 0; i < VALIDATORS; i++)
			network_restart(i, true);
		sign_up(&v, m, 5, 0);
		expect_failure(pursue(OBSERVER, &v, 8), POWER_UNAVAILABLE,
			       ERR_CHAIN_UNREACHABLE);
		assert_false(row(0, "power")->ok);
		/* Half of the validators are not enough. */
		chain.mode[0] = chain.mode[1] = ENDPOINT_WORKS;
		assert_int_not_equal(pursue(OBSERVER, &v, 30).state,
				     POWER_TOO_LITTLE);
		assert_int_equal(holders(), before);
		set_endpoints(0, ENDPOINT_WORKS);
		expect_power(OBSERVER, &v, 5, 30);
		network_run(20 * MS_SECOND);
		for (unsigned i = 0; i < VALIDATORS; i++)
			assert_true(row(i, "power")->ok);
	}
}

static void a_reorganised_reading_gives_no_power(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 5, 0);
	expect_power(OBSERVER, &v, 5, 2);
	set_endpoints(0, ENDPOINT_FORK);
	sign_up(&v, 1, 5, 0);
	expect_failure(pursue(OBSERVER, &v, 10), POWER_UNAVAILABLE,
		       ERR_CHAIN_UNREACHABLE);
	expect_text(row(0, "power"), "reorganised");
	assert_int_equal(holders(), 1);
}

/* After a state sync, a validator has nothing but the open pages. */
static void a_restarted_validator_confirms_open_pages(void **state)
{
	struct client v;

	(void)state;
	network_start();
	network_restart(2, false);
	net.nodes[3].is_behind = true;
	assert_false(row(2, "power")->ok);
	expect_text(row(2, "power"), "main_chain");
	sign_up(&v, 0, 5, 0);
	assert_int_equal(pursue(OBSERVER, &v, 40).state, POWER_PENDING);
	assert_int_equal(net.entries, 2);
	network_restart(2, true);
	network_run(3 * MS_SECOND);
	assert_int_equal(holders(), 1);
}

static void a_contract_wallet_decides_about_its_grant(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 5, 0);
	v.request.entry.grant.signature.size = 0;
	expect_failure(pursue(OBSERVER, &v, 5), POWER_REFUSED, ERR_BAD_GRANT);
	chain.wallet = v.request.entry.address;
	network_run(10 * MS_SECOND);
	expect_failure(pursue(OBSERVER, &v, 5), POWER_REFUSED, ERR_BAD_GRANT);
	chain.accepts[0] = true;
	network_run(10 * MS_SECOND);
	assert_int_equal(pursue(0, &v, 10).state, POWER_REFUSED);
	assert_int_equal(holders(), 0);
	memset(chain.accepts, true, sizeof(chain.accepts));
	network_run(10 * MS_SECOND);
	expect_power(1, &v, 5, 3);
	chain.wallet_calls = 0;
	sign_up(&v, 1, 0, 0);
	v.request.entry.grant.signature.size = 0;
	assert_int_equal(pursue(OBSERVER, &v, 5).state, POWER_TOO_LITTLE);
	assert_int_equal(chain.wallet_calls, 0);
}

/* Link a contract wallet, and prepare its request in the next reading. */
static void renew_wallet(struct client *v)
{
	network_start();
	sign_up(v, 0, 50000, 0);
	v->request.entry.grant.signature.size = 0;
	chain.wallet = v->request.entry.address;
	memset(chain.accepts, true, sizeof(chain.accepts));
	expect_power(OBSERVER, v, 50000, 3);

	const struct power_grant grant = v->request.entry.grant;

	net.now_ms += MS_DAY;
	network_run(10 * MS_SECOND);
	sign_up(v, 0, 50000, 0);
	assert_int_equal(v->request.reading, 1);
	v->request.entry.grant = grant;
}

static void a_contract_wallet_accepts_its_grant_in_each_reading(void **state)
{
	uint8_t data[POWER_ENTRY_BYTES_MAX];
	struct client v;
	struct writer w;

	(void)state;
	renew_wallet(&v);
	memset(chain.accepts, false, sizeof(chain.accepts));
	expect_failure(pursue(OBSERVER, &v, 5), POWER_REFUSED, ERR_BAD_GRANT);
	memset(chain.accepts, true, sizeof(chain.accepts));

	struct client bare = v;

	bare.request.entry = (struct power_entry){.address = chain.wallet};
	expect_failure(pursue(OBSERVER, &bare, 5), POWER_REFUSED,
		       ERR_BAD_GRANT);

	/* A sponsor omits the grant. */
	bare.request.entry.power = 50000 * TOKEN;
	writer_init(&w, data, sizeof(data));
	power_entry_write(&w, &bare.request.entry);
	assert_int_equal(
		network_apply(&net.nodes[0].key, net.nodes[0].nonce++,
			      (struct payload){
				      .kind = PAYLOAD_POWER_PAGE,
				      .power_page = {.kind = PAGE_ENTRIES,
						     .reading = 1,
						     .data = {data, w.size}}}),
		ERR_OK);
	network_run(10 * MS_SECOND);
	assert_int_equal(governance_reading(gov(), 1)->holders, 0);
	for (unsigned i = 0; i < VALIDATORS; i++) {
		assert_int_equal(net.nodes[i].bridge->power->disputes, 0);
		assert_int_equal(net.nodes[i].bridge->power->calls.withheld_ms,
				 0);
	}
	expect_power(OBSERVER, &v, 50000, 5);
}

/* --- Outages --- */

static void an_unread_wallet_is_an_outage(void **state)
{
	struct client v;

	(void)state;
	net.world->genesis.governance.value[PARAM_POWER_OUTAGE_MS] =
		300 * MS_SECOND;
	renew_wallet(&v);
	assert_int_equal(network_apply(&v.request.key, 0, submit()), ERR_OK);
	network_run(6 * MS_SECOND);

	const uint64_t end_ms = governance_proposal(gov(), 1)->voting_end_ms;

	network_run(end_ms - 5 * MS_SECOND - net.now_ms);
	chain.refuses_code = true;
	expect_failure(pursue(OBSERVER, &v, 3), POWER_UNAVAILABLE,
		       ERR_CHAIN_UNREACHABLE);
	chain.refuses_code = false;
	network_run(60 * MS_SECOND);
	assert_true(governance_proposal(gov(), 1)->voting_end_ms > net.now_ms);
	expect_power(OBSERVER, &v, 50000, 5);
}

static void an_outage_uses_no_voting_time(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 50000, 0);
	expect_power(OBSERVER, &v, 50000, 2);
	assert_int_equal(network_apply(&v.request.key, 0, submit()), ERR_OK);
	network_run(6 * MS_SECOND);

	const uint64_t end_ms = governance_proposal(gov(), 1)->voting_end_ms;

	chain.mode[0] = ENDPOINT_DOWN;
	network_run(30 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 1)->voting_end_ms, end_ms);
	chain.mode[1] = ENDPOINT_REVERT;
	network_run(120 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 1)->state, STATE_VOTING);
	expect_text(row(OBSERVER, "power"), "open votes are extended");
	set_endpoints(0, ENDPOINT_WORKS);
	network_run(10 * MS_SECOND);
	assert_false(governance_power_is_out(gov(), net.now_ms));
	assert_true(governance_proposal(gov(), 1)->voting_end_ms >=
		    end_ms + 120 * MS_SECOND);
	network_run(90 * MS_SECOND);
	assert_int_not_equal(governance_proposal(gov(), 1)->state,
			     STATE_VOTING);
}

/* Returns the end of the vote. */
static uint64_t open_vote(void)
{
	struct client v;

	sign_up(&v, 0, 50000, 0);
	expect_power(OBSERVER, &v, 50000, 2);
	assert_int_equal(network_apply(&v.request.key, 0, submit()), ERR_OK);
	network_run(6 * MS_SECOND);
	return governance_proposal(gov(), 1)->voting_end_ms;
}

/* The endpoints work again before the end, and no probe hits the outage. */
static void a_failed_request_extends_the_vote(void **state)
{
	struct client v;

	(void)state;
	net.world->genesis.governance.value[PARAM_POWER_OUTAGE_MS] =
		300 * MS_SECOND;
	network_start();

	const uint64_t end_ms = open_vote();

	network_run(end_ms - 5 * MS_SECOND - net.now_ms);
	set_endpoints(0, ENDPOINT_ERROR);
	sign_up(&v, 1, 5, 0);
	assert_int_not_equal(pursue(OBSERVER, &v, 3).state, POWER_ATTESTED);
	set_endpoints(0, ENDPOINT_WORKS);
	network_run(60 * MS_SECOND);
	assert_true(governance_proposal(gov(), 1)->voting_end_ms >
		    net.now_ms + 60 * MS_SECOND);
	expect_power(OBSERVER, &v, 5, 5);
}

/* The failure that paused the calls was for a reading without a vote. */
static void a_request_during_a_pause_extends_the_vote(void **state)
{
	struct client v;

	(void)state;
	net.world->genesis.governance.value[PARAM_POWER_OUTAGE_MS] =
		300 * MS_SECOND;
	network_start();

	const uint64_t end_ms = open_vote();

	network_run(end_ms - 5 * MS_SECOND - net.now_ms);
	for (unsigned i = 0; i < VALIDATORS; i++)
		net.nodes[i].bridge->power->calls.paused_ms =
			clock_mono_ms() + 5 * MS_SECOND;
	sign_up(&v, 1, 5, 0);
	assert_int_not_equal(pursue(OBSERVER, &v, 3).state, POWER_ATTESTED);
	network_run(60 * MS_SECOND);
	assert_true(governance_proposal(gov(), 1)->voting_end_ms >
		    net.now_ms + 60 * MS_SECOND);
}

/* The validators before it may be silent, and have little weight. */
static void every_turn_is_within_the_grace_period(void **state)
{
	const uint64_t grace_ms = 4 * MS_SECOND;

	(void)state;
	net.world->genesis.governance.value[PARAM_POWER_OUTAGE_MS] =
		6 * grace_ms;
	network_start();
	for (unsigned i = 0; i < VALIDATORS; i++)
		assert_in_range(power_turn_ms(net.nodes[i].bridge->power), 0,
				grace_ms / 2);
}

static void probes_cover_the_reading_of_the_vote(void **state)
{
	(void)state;
	net.world->genesis.governance.value[PARAM_EPOCH_MS] = 30 * MS_SECOND;
	network_start();

	const uint64_t end_ms = open_vote();

	chain.replaced_below = governance_reading(gov(), 0)->point.block + 1;
	network_run(end_ms + 10 * MS_SECOND - net.now_ms);
	assert_true(governance_newest_reading(gov())->epoch > 0);
	assert_true(governance_proposal(gov(), 1)->voting_end_ms > net.now_ms);
}

/* The last probes of the three votes are due shortly after each other. */
static void a_vote_without_an_outage_ends_on_time(void **state)
{
	struct client v;

	(void)state;
	network_start();
	sign_up(&v, 0, 50000, 0);
	expect_power(OBSERVER, &v, 50000, 2);
	for (uint32_t i = 0; i < 3; i++) {
		assert_int_equal(network_apply(&v.request.key, i, submit()),
				 ERR_OK);
		network_run(2500);
	}
	network_run(6 * MS_SECOND);

	const uint64_t end_ms = governance_proposal(gov(), 3)->voting_end_ms;

	network_run(end_ms + MS_SECOND - net.now_ms);
	assert_int_not_equal(governance_proposal(gov(), 3)->state,
			     STATE_VOTING);
	assert_int_equal(governance_power_status(gov())->held_ms, 0);
}

/* --- Costs --- */

static void a_crowd_costs_one_call_for_each_voter(void **state)
{
	static struct client v[MOCK_HOLDERS];

	(void)state;
	network_start();
	memset(chain.calls, 0, sizeof(chain.calls));
	for (uint32_t i = 0; i < MOCK_HOLDERS; i++) {
		sign_up(&v[i], i, 1 + i, 0);
		request(i % 2 ? OBSERVER : 0, &v[i]);
	}
	network_run(5 * MS_SECOND);
	assert_int_equal(holders(), MOCK_HOLDERS);
	assert_int_equal(net.entries, MOCK_HOLDERS);
	for (unsigned i = 0; i < VALIDATORS; i++)
		assert_in_range(chain.calls[i], MOCK_HOLDERS,
				MOCK_HOLDERS * 11 / 10);
}

static void a_slow_validator_keeps_its_allowance(void **state)
{
	struct client v;

	(void)state;
	net.chain_settings = ", calls_per_day: 100000";
	network_start();

	const struct bucket *bucket =
		&net.nodes[3].bridge->power->confirm.allowances[0].votes;

	sign_up(&v, 0, 5, 0);
	expect_power(0, &v, 5, 2);
	network_run(MS_SECOND);

	const uint64_t before = bucket->milli;

	assert_true(before > 0);
	chain.is_slow[3] = true;
	sign_up(&v, 1, 5, 0);
	expect_power(0, &v, 5, 3);
	chain.is_slow[3] = false;
	network_run(MS_SECOND);
	assert_true(bucket->milli >= before);
}

static void strangers_cannot_delay_known_holders(void **state)
{
	struct client v;

	(void)state;
	net.chain_settings = ", calls_per_day: 100000";
	chain.refuses_screens = true;
	network_start();
	sign_up(&v, 0, 5, 0);
	expect_power(0, &v, 5, 2);
	net.now_ms += MS_DAY;
	network_run(10 * MS_SECOND);
	for (unsigned i = 1; i < VALIDATORS; i++)
		net.nodes[i].is_cut_off = true;
	chain.calls[0] = 0;
	for (uint32_t i = 0; i < 1600; i++) {
		sign_up(&v, MOCK_HOLDERS + i, 0, 0);
		request(0, &v);
	}
	network_run(5 * MS_SECOND);
	assert_in_range(chain.calls[0], 1024, 1040);
	expect_failure(pursue(0, &v, 3), POWER_UNAVAILABLE, ERR_RATE_LIMITED);
	sign_up(&v, 0, 6, 0);
	expect_power(0, &v, 6, 2);
	assert_int_equal(chain.screens, 1);
}

/* Peers that share a hash slot share an allowance, so each gets its own. */
static struct public_key peer_in_slot(uint8_t slot)
{
	struct public_key key = {{slot}};

	for (uint32_t i = 0; power_peer_slot(&key) != slot; i++)
		memcpy(key.b + 1, &i, sizeof(i));
	return key;
}

/* Queue requests of a peer at validator 0, for addresses without votes or with
 * false grants for `wallet`. Returns the number that were accepted. The
 * signatures have been checked at this point, so the test needs none. */
static unsigned flood(uint8_t peer, unsigned count,
		      const struct evm_address *wallet)
{
	static uint64_t serial;
	const struct public_key source = peer_in_slot(peer);
	unsigned accepted = 0;

	for (unsigned i = 0; i < count; i++) {
		struct checked_request r = {
			.id = abi_number_word(++serial),
			.needs_wallet = wallet != NULL,
			.entry = {.has_grant = true,
				  .grant.issued_s = net.now_ms / 1000}};

		r.entry.address = wallet ? *wallet : abi_word_address(&r.id);
		memcpy(r.entry.grant.key.b, r.id.b, HASH_BYTES);
		r.entry.grant.key.b[0] = 1;
		accepted += !power_sponsor_add(net.nodes[0].bridge->power, &r,
					       &source);
	}
	return accepted;
}

/* Only validator 0 sponsors. `rate` requests arrive each second, and spend its
 * allowances before the client begins. */
static struct power_progress pursue_in_flood(const struct client *v,
					     unsigned rate,
					     const struct evm_address *wallet,
					     unsigned seconds)
{
	const unsigned lead = 4 * 4;
	struct power_progress p = {.state = POWER_PENDING};

	for (unsigned i = 1; i < VALIDATORS; i++)
		net.nodes[i].is_cut_off = true;
	for (unsigned i = 0;
	     i < lead + 4 * seconds &&
	     (p.state == POWER_PENDING || p.state == POWER_UNAVAILABLE);
	     i++) {
		for (uint8_t peer = 1; peer <= 10; peer++)
			(void)flood(peer, rate / 40, wallet);
		network_run(REPEAT_MS);
		if (i >= lead)
			p = request(0, v);
	}
	return p;
}

static void a_flood_keeps_no_new_holder_out(void **state)
{
	struct client v;

	(void)state;
	network_start();
	chain.calls[0] = 0;
	sign_up(&v, 0, 5, 0);
	assert_int_equal(pursue_in_flood(&v, 2000, NULL, 3).power, 5 * TOKEN);
	assert_int_equal(net.nodes[0].bridge->power->sponsor.limited, 0);
	assert_in_range(chain.calls[0], 2048, 2048 + 100);
	sign_up(&v, 1, 0, 0);
	expect_failure(pursue_in_flood(&v, 2000, NULL, 3), POWER_TOO_LITTLE,
		       ERR_BELOW_MINIMUM_STAKE);
}

static void a_flood_of_false_grants_keeps_no_wallet_out(void **state)
{
	struct client other;
	struct client v;

	(void)state;
	network_start();
	sign_up(&other, 1, 5, 0);
	sign_up(&v, 0, 5, 0);
	v.request.entry.grant.signature.size = 0;
	chain.wallet = v.request.entry.address;
	memset(chain.accepts, true, sizeof(chain.accepts));
	assert_int_equal(
		pursue_in_flood(&v, 400, &other.request.entry.address, 40)
			.power,
		5 * TOKEN);
	assert_in_range(chain.wallet_calls, 128, 128 + 80);

	/* A contract that accepts every grant gets few calls of its own. */
	network_run(30 * MS_SECOND);
	chain.wallet_calls = 0;
	(void)flood(1, 500, &chain.wallet);
	network_run(20 * MS_SECOND);
	assert_in_range(chain.wallet_calls, 64, 64 + 4 * 12 + 12);
}

static void a_full_queue_is_shared_between_peers(void **state)
{
	const struct power_sponsor *sponsor = NULL;

	(void)state;
	network_start();
	sponsor = &net.nodes[0].bridge->power->sponsor;
	assert_int_equal(flood(1, 2000, NULL), 1536);
	assert_int_equal(flood(2, 2000, NULL), 1536 / 2);
	assert_int_equal(flood(1, 10, NULL), 0);
	network_run(5 * MS_SECOND);
	assert_null(sponsor->by_id);
	assert_int_equal(flood(1, 2000, NULL), 1536);
}

static void a_holder_cannot_fill_blocks_with_grants(void **state)
{
	struct client v;

	(void)state;
	network_start();
	for (unsigned i = 0; i < 60; i++) {
		sign_up(&v, 0, 5, 0);
		(void)pursue(OBSERVER, &v, 2);
		network_run(MS_SECOND);
	}
	assert_int_equal(net.entries, 12 * VALIDATORS);
}

/* --- Balances, supply and history --- */

static void plan_source(enum token_source source)
{
	net.world->genesis.protocol = PROTOCOL_VERSION;
	net.token.source = source;
	chain.is_compound = source == TOKEN_SOURCE_COMPOUND;
}

static void a_balance_costs_one_call(void **state)
{
	plan_source(TOKEN_SOURCE_BALANCES);
	a_crowd_costs_one_call_for_each_voter(state);
	expect_reading(governance_newest_reading(gov())->point.block);
}

static void one_validator_cannot_invent_a_balance(void **state)
{
	plan_source(TOKEN_SOURCE_BALANCES);
	one_validator_cannot_invent_power(state);
}

static void a_wallet_is_screened_in_the_latest_state(void **state)
{
	plan_source(TOKEN_SOURCE_BALANCES);
	a_flood_of_false_grants_keeps_no_wallet_out(state);
}

static void missing_state_is_not_zero(void **state)
{
	struct client v;

	(void)state;
	plan_source(TOKEN_SOURCE_BALANCES);
	network_start();
	for (enum endpoint_mode m = ENDPOINT_NO_STATE; m <= ENDPOINT_ZEROS;
	     m++) {
		set_endpoints(0, m);
		sign_up(&v, m, 5, 0);
		expect_failure(pursue(OBSERVER, &v, 8), POWER_UNAVAILABLE,
			       ERR_CHAIN_UNREACHABLE);
		expect_text(row(0, "power"), "archive");
		set_endpoints(1, ENDPOINT_WORKS);
		expect_power(0, &v, 5, 30);
	}
}

static uint64_t next_base(void)
{
	const uint32_t before = governance_newest_reading(gov())->epoch;

	net.now_ms += MS_DAY;
	network_run(20 * MS_SECOND);
	assert_int_equal(governance_newest_reading(gov())->epoch, before + 1);
	return governance_newest_reading(gov())->point.base / TOKEN;
}

static void a_compound_supply_needs_no_old_state(void **state)
{
	(void)state;
	plan_source(TOKEN_SOURCE_COMPOUND);
	net.world->genesis.governance.value[PARAM_POWER_SUPPLY] = 100 * TOKEN;
	chain.minted = MOCK_SUPPLY;
	network_start();
	assert_int_equal(next_base(), MOCK_SUPPLY);
	set_endpoints(2, ENDPOINT_NO_STATE);
	assert_int_equal(next_base(), 2 * MOCK_SUPPLY);
	set_endpoints(0, ENDPOINT_ZEROS);
	assert_int_equal(next_base(), 2 * MOCK_SUPPLY);
	for (unsigned i = 0; i < VALIDATORS; i++)
		expect_healthy(i);
}

static void a_huge_supply_gets_a_larger_unit(void **state)
{
	const uint64_t trillion = UINT64_C(1000000000000);
	struct client v;

	(void)state;
	plan_source(TOKEN_SOURCE_BALANCES);
	network_start();
	chain.supply = trillion;
	assert_int_equal(next_base(), trillion / 100);
	assert_int_equal(governance_newest_reading(gov())->point.scale, 2);
	sign_up(&v, 0, trillion / 2, 0);
	expect_power(OBSERVER, &v, trillion / 200, 3);
}

static void pruned_headers_stop_nobody(void **state)
{
	struct client v;

	(void)state;
	network_start();

	const uint64_t end_ms = open_vote();

	chain.headers_from = governance_reading(gov(), 0)->point.block + 1;
	sign_up(&v, 1, 5, 0);
	expect_power(OBSERVER, &v, 5, 3);
	network_run(end_ms + 2 * MS_SECOND - net.now_ms);
	assert_int_equal(governance_proposal(gov(), 1)->state, STATE_REJECTED);
	expect_healthy(0);
}

static void pruning_does_not_hide_a_reorganisation(void **state)
{
	struct client v;

	a_reorganised_reading_gives_no_power(state);
	chain.headers_from = governance_reading(gov(), 0)->point.block + 1;
	sign_up(&v, 2, 5, 0);
	expect_failure(pursue(OBSERVER, &v, 10), POWER_UNAVAILABLE,
		       ERR_CHAIN_UNREACHABLE);
}

/* Open two votes on different readings. Returns the block after the first. */
static uint64_t open_two_votes(void)
{
	uint64_t *value = net.world->genesis.governance.value;
	struct client v;

	plan_source(TOKEN_SOURCE_BALANCES);
	value[PARAM_EPOCH_MS] = 30 * MS_SECOND;
	value[PARAM_POWER_HOLD_MAX_MS] = 1200 * MS_SECOND;
	network_start();
	(void)open_vote();
	network_run(20 * MS_SECOND);
	sign_up(&v, 0, 50000, 0);
	assert_int_equal(network_apply(&v.request.key, 1, submit()), ERR_OK);
	network_run(6 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 2)->snapshot_epoch, 1);
	return governance_reading(gov(), 0)->point.block + 1;
}

static void expect_first_vote_lost(void)
{
	network_run(150 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 1)->reason,
			 REASON_READING_LOST);
	assert_int_equal(governance_proposal(gov(), 2)->state, STATE_REJECTED);
	expect_healthy(0);
}

static void a_reorganisation_ends_only_its_own_votes(void **state)
{
	(void)state;
	chain.replaced_below = open_two_votes();
	expect_first_vote_lost();
}

static void missing_state_ends_only_its_own_votes(void **state)
{
	(void)state;
	chain.state_from = open_two_votes();
	network_run(30 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 1)->state, STATE_VOTING);
	expect_first_vote_lost();
}

static void neither_a_minority_nor_an_outage_loses_a_reading(void **state)
{
	(void)state;
	(void)open_two_votes();
	forge_page(PAGE_LOSS, &(struct writer){0});
	set_endpoints(0, ENDPOINT_NO_STATE);
	network_run(90 * MS_SECOND);
	set_endpoints(0, ENDPOINT_WORKS);
	set_endpoints(2, ENDPOINT_FORK);
	network_run(30 * MS_SECOND);
	set_endpoints(0, ENDPOINT_WORKS);
	network_run(90 * MS_SECOND);
	assert_int_equal(governance_proposal(gov(), 1)->state, STATE_REJECTED);
}

int main(void)
{
#define TEST(name)                                                             \
	cmocka_unit_test_setup_teardown(name, network_plan, network_end)
	const struct CMUnitTest tests[] = {
		TEST(a_reading_needs_one_page),
		TEST(a_timestamp_clock_is_read_at_a_depth),
		TEST(an_l1_clock_comes_from_the_header),
		TEST(a_compound_token_uses_the_configured_supply),
		TEST(an_unusable_token_gives_no_reading),
		TEST(stalled_endpoints_give_no_reading),
		TEST(a_false_candidate_is_not_confirmed),
		TEST(a_sponsor_cannot_choose_the_block),
		TEST(an_idle_chain_is_read_at_its_finalised_block),
		TEST(a_candidate_must_be_finalised_and_recent),
		TEST(a_holder_is_attested_through_any_node),
		TEST(a_known_holder_needs_no_grant_and_can_have_zero),
		TEST(invalid_requests_cost_no_call),
		TEST(zero_is_cached_and_needs_two_validators),
		TEST(one_validator_cannot_keep_a_holder_out),
		TEST(one_validator_cannot_invent_power),
		TEST(one_validator_cannot_admit_a_foreign_site),
		TEST(a_failure_is_neither_zero_nor_power),
		TEST(a_reorganised_reading_gives_no_power),
		TEST(a_restarted_validator_confirms_open_pages),
		TEST(a_contract_wallet_decides_about_its_grant),
		TEST(a_contract_wallet_accepts_its_grant_in_each_reading),
		TEST(an_unread_wallet_is_an_outage),
		TEST(an_outage_uses_no_voting_time),
		TEST(a_failed_request_extends_the_vote),
		TEST(a_request_during_a_pause_extends_the_vote),
		TEST(every_turn_is_within_the_grace_period),
		TEST(probes_cover_the_reading_of_the_vote),
		TEST(a_vote_without_an_outage_ends_on_time),
		TEST(a_crowd_costs_one_call_for_each_voter),
		TEST(a_slow_validator_keeps_its_allowance),
		TEST(strangers_cannot_delay_known_holders),
		TEST(a_flood_keeps_no_new_holder_out),
		TEST(a_flood_of_false_grants_keeps_no_wallet_out),
		TEST(a_full_queue_is_shared_between_peers),
		TEST(a_holder_cannot_fill_blocks_with_grants),
		TEST(a_balance_costs_one_call),
		TEST(one_validator_cannot_invent_a_balance),
		TEST(a_wallet_is_screened_in_the_latest_state),
		TEST(missing_state_is_not_zero),
		TEST(a_compound_supply_needs_no_old_state),
		TEST(a_huge_supply_gets_a_larger_unit),
		TEST(pruned_headers_stop_nobody),
		TEST(pruning_does_not_hide_a_reorganisation),
		TEST(a_reorganisation_ends_only_its_own_votes),
		TEST(missing_state_ends_only_its_own_votes),
		TEST(neither_a_minority_nor_an_outage_loses_a_reading),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
