#include "tests/unit/governance/power/fixture.h"

#include "base/arena.h"

#include <stdlib.h>

const struct power_token SAMPLE_TOKEN = {TOKEN_SOURCE_ERC5805,
					 TOKEN_CLOCK_BLOCK,
					 31337,
					 {{0xab, 0xcd}},
					 18,
					 12,
					 "GOV"};

struct network *net;

static uint8_t page_data[PAGE_DATA_BYTES];

const struct governance *gov(void)
{
	return ledger_governance(net->twins.running.ledger);
}

uint64_t *parameters(void)
{
	return net->genesis.governance.value;
}

uint64_t now_ms(void)
{
	return net->block.time_ms;
}

uint32_t newest_epoch(void)
{
	return governance_newest_reading(gov())->epoch;
}

struct public_key key_of(uint32_t index)
{
	struct public_key key;
	struct hash hash;

	hash_bytes(&hash, "test/key", &index, sizeof(index));
	memcpy(key.b, hash.b, PUBLIC_KEY_BYTES);
	while (index < VOTER && !public_key_is_usable(&key))
		key.b[1]++;
	return key;
}

struct evm_address address_of(uint32_t index)
{
	return (struct evm_address){{1, (uint8_t)(index >> 8), (uint8_t)index}};
}

struct public_key account_key_of(uint32_t index)
{
	const struct evm_address address = address_of(index);
	struct public_key key;

	holder_account_key(&key, &address);
	return key;
}

const struct holder *holder_of(uint32_t index)
{
	const struct evm_address address = address_of(index);
	uint32_t account;

	return governance_find_holder(gov(), &account, &address);
}

uint64_t power_of(uint32_t index, uint32_t reading)
{
	uint64_t power;

	return holder_of(index) && holder_power_in(holder_of(index), reading,
						   &power)
		       ? power
		       : UINT64_MAX;
}

/* ---- The network ---- */

int network_plan(void **state)
{
	(void)state;
	net = mem_alloc(sizeof(*net));

	struct genesis *g = &net->genesis;

	genesis_init(g);
	memcpy(g->chain_id, "test", sizeof("test"));
	g->time_ms = net->block.time_ms = START_MS;
	g->protocol = PROTOCOL_TOKEN_POWER;
	genesis_params_fast(g);
	g->network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] = 0;
	for (uint32_t i = 0; i <= SPARE_NODE; i++) {
		const struct public_key key = key_of(i);

		assert_int_equal(
			i < SEATS ? genesis_add_validator(g, &key, 1, "", NULL)
				  : genesis_add_account(g, &key, TOKEN, 1, "",
							NULL),
			ERR_OK);
	}
	genesis_set_token(g, &SAMPLE_TOKEN);
	parameters()[PARAM_EPOCH_MS] = MS_HOUR;
	parameters()[PARAM_HALT_MIN_MS] = MS_DAY;
	for (size_t type = 0; type < PROPOSAL_TYPES; type++) {
		uint64_t *row =
			&parameters()[PARAM_GLOBALS + type * PARAM_TYPES];

		row[PARAM_TYPE_VOTING_MS] = VOTING_MS;
		row[PARAM_TYPE_LATE_WINDOW_BP] = 0;
		row[PARAM_TYPE_QUORUM_BP] = 400;
	}
	net->valid_ms = MS_HOUR;
	return 0;
}

void network_start_unread(void)
{
	struct err_text why = {""};

	if (genesis_check(&net->genesis, &why))
		fail_msg("%s", why.text);
	twins_init(&net->twins, &net->genesis, 1, NULL);
}

void network_start(void)
{
	network_start_unread();
	settle(reading_page(BASE), 1);
}

int network_free(void **state)
{
	(void)state;
	twins_fini(&net->twins);
	genesis_fini(&net->genesis);
	free(net);
	return 0;
}

/* ---- Blocks ---- */

void block_begin(uint64_t later_ms)
{
	struct ledger_block *b = &net->block;

	b->view = ++b->height;
	b->time_ms += later_ms;
	b->proposer = (uint32_t)(b->height %
				 governance_validators(gov(), b->epoch)->count);
	hash_bytes(&b->digest, "test/block", &b->height, sizeof(b->height));
	twins_begin(&net->twins, b);
}

void block_end(void)
{
	twins_end(&net->twins);
}

void pass_time(uint64_t later_ms)
{
	block_begin(later_ms);
	block_end();
}

static struct tx tx_of(uint32_t key, struct payload payload, uint64_t time_ms)
{
	struct tx tx = {.account = key_of(key),
			.valid_until_ms = time_ms + net->valid_ms,
			.raw = {page_data, 100},
			.payload = payload};
	uint32_t account;

	if (payload.kind == PAYLOAD_SUBMIT)
		tx.raw.size += payload.submit.description.size;
	if (governance_find_account(gov(), &account, &tx.account))
		tx.nonce =
			ledger_nonces(net->twins.running.ledger, account).base;
	return tx;
}

enum err apply_tx(uint32_t key, struct payload payload)
{
	const struct tx tx = tx_of(key, payload, now_ms());

	return twins_apply(&net->twins, &tx);
}

enum err send_tx(uint32_t key, struct payload payload)
{
	block_begin(1);

	const enum err err = apply_tx(key, payload);

	block_end();
	return err;
}

enum err admit_tx(uint32_t key, struct payload payload, uint64_t clock_ms)
{
	const struct tx tx = tx_of(key, payload, clock_ms);

	return ledger_admit(net->twins.running.ledger, NULL, &tx, clock_ms,
			    NULL);
}

struct err_text refusal_of(uint32_t key, struct payload payload)
{
	const struct tx tx = tx_of(key, payload, now_ms());
	struct err_text text = {""};

	assert_int_not_equal(ledger_admit(net->twins.running.ledger, NULL, &tx,
					  now_ms(), &text),
			     ERR_OK);
	return text;
}

/* ---- Pages ---- */

static struct payload page_of(enum page_kind kind, uint32_t reading,
			      size_t size)
{
	return (struct payload){
		.kind = PAYLOAD_POWER_PAGE,
		.power_page = {kind, reading, {page_data, size}}};
}

struct payload reading_page(uint64_t base)
{
	const struct reading_point point = {
		10, {{7}}, now_ms() / MS_SECOND, 9, base};
	struct writer w;

	writer_init(&w, page_data, sizeof(page_data));
	reading_point_write(&w, &point);
	return page_of(PAGE_READING, 0, w.size);
}

struct payload entries_page(uint32_t reading, const struct power_entry *entries,
			    uint32_t count)
{
	struct writer w;

	writer_init(&w, page_data, sizeof(page_data));
	for (uint32_t i = 0; i < count; i++)
		power_entry_write(&w, &entries[i]);
	return page_of(PAGE_ENTRIES, reading, w.size);
}

struct payload probe_page(void)
{
	return page_of(PAGE_PROBE, newest_epoch(), 0);
}

struct payload confirmation(uint64_t page, uint8_t bits)
{
	return (struct payload){.kind = PAYLOAD_POWER_CONFIRM,
				.power_confirm = {page, {{bits}}}};
}

uint64_t last_page(void)
{
	return governance_power_status(gov())->last_page;
}

void settle(struct payload page, uint8_t bits)
{
	block_begin(1);
	assert_int_equal(apply_tx(0, page), ERR_OK);
	assert_int_equal(apply_tx(1, confirmation(last_page(), bits)), ERR_OK);
	assert_int_equal(apply_tx(2, confirmation(last_page(), bits)), ERR_OK);
	block_end();
}

struct power_entry granted(uint32_t address, uint64_t power, uint32_t key)
{
	return (struct power_entry){address_of(address),
				    power,
				    true,
				    {key_of(key), now_ms() / MS_SECOND}};
}

void attest(uint32_t reading, struct power_entry entry)
{
	settle(entries_page(reading, &entry, 1), 1);
}

void join(uint32_t address, uint64_t power)
{
	attest(newest_epoch(), granted(address, power, VOTER + address));
}

void read_again(void)
{
	uint64_t ends_ms;

	governance_epoch(gov(), &ends_ms);
	pass_time(ends_ms - now_ms());
	settle(reading_page(BASE), 1);
}

/* ---- Proposals ---- */

struct payload motion(const struct action *action)
{
	return (struct payload){
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = action ? TYPE_CONSTITUTIONAL : TYPE_STANDARD,
			   .title = {(const uint8_t *)"Motion", 6},
			   .actions = {action, action != NULL}}};
}

uint32_t open_vote(struct payload payload)
{
	assert_int_equal(send_tx(VOTER, payload), ERR_OK);
	pass_time(MS_SECOND);

	const uint32_t number = governance_proposal_count(gov());

	assert_int_equal(governance_proposal(gov(), number)->state,
			 STATE_VOTING);
	return number;
}

struct payload ballot(uint32_t number, enum choice choice)
{
	static struct ballot one;

	one = (struct ballot){.proposal = number, .choice = choice};
	return (struct payload){.kind = PAYLOAD_VOTE, .vote = {&one, 1}};
}
