#include "tests/unit/support/members_fixture.h"

#include "base/arena.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct world *club;
uint32_t club_reload_interval = 1;
static struct ledger *twin;
static bool seals_epoch, follows_gap; /* the next block */

/* ---- The club ---- */

static void disk_remove(void *context, struct bytes key)
{
	struct disk *d = context;
	size_t i = 0;

	while (memcmp(d->records[i].key, key.data, key.size) != 0)
		i++;
	free(d->records[i].value);
	d->records[i] = d->records[--d->count];
}

void club_plan(uint32_t protocol)
{
	const struct action_registrars registrars = {keys_of(0, 3), 2};
	struct public_key key = account_key(VALIDATOR);
	struct genesis *g;

	club = mem_alloc(sizeof(*club));
	club->sink.remove = disk_remove;
	g = &club->genesis;
	genesis_init(g);
	memcpy(g->chain_id, "club", 5);
	g->time_ms = START_MS;
	g->protocol = protocol;
	genesis_params_fast(g);
	g->governance.value[PARAM_EPOCH_MS] = MS_DAY;
	/* A long wait must not look like a halt of the network. */
	if (protocol >= PROTOCOL_HALT_EXTENSION)
		g->governance.value[PARAM_HALT_MIN_MS] = 365 * MS_DAY;
	else
		g->network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] = 0;
	g->council = (struct council){1, {account_key(3)}, 1, 1};
	assert_int_equal(genesis_add_validator(g, &key, 1, "v", NULL), ERR_OK);
	for (uint32_t i = 0; i < MEMBERS; i++) {
		char name[32];

		snprintf(name, sizeof(name), "member-%u", i);
		key = account_key(i);
		assert_int_equal(genesis_add_account(g, &key, 50000 * TOKEN,
						     POINT, name, NULL),
				 ERR_OK);
	}
	if (protocol < PROTOCOL_MEMBERS)
		return;
	genesis_register_fast(g);
	registrars_set(&g->registrars, &registrars);
}

int club_of_heads(void **state)
{
	club_plan(*(const uint32_t *)*state);
	genesis_preset_members(&club->genesis);
	world_start(club);
	return (int)genesis_check(&club->genesis, NULL);
}

int club_of_tokens(void **state)
{
	club_plan(*(const uint32_t *)*state);
	world_start(club);
	return 0;
}

int club_close(void **state)
{
	(void)state;
	ledger_free(&twin);
	world_free(club);
	return 0;
}

const struct governance *gov(void)
{
	return ledger_governance(club->l);
}

bool club_runs_version_9(void)
{
	return governance_protocol(gov(), ledger_last_block(club->l)->height) >=
	       9;
}

uint32_t index_of(uint32_t who)
{
	const struct public_key key = account_key(who);
	uint32_t account;

	return governance_find_account(gov(), &account, &key) ? account
							      : NO_ACCOUNT;
}

enum member_state state_of(uint32_t who)
{
	return governance_member_state(gov(), index_of(who));
}

const struct proposal *proposal_of(uint32_t number)
{
	return governance_proposal(gov(), number);
}

const struct register_act *act_of(uint32_t number)
{
	return governance_register_act(gov(), number);
}

struct bytes words(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

bool is_key_of(const struct public_key *key, uint32_t who)
{
	const struct public_key want = account_key(who);

	return public_key_equal(key, &want);
}

/* ---- Blocks ---- */

void club_begin(uint64_t later_ms)
{
	const struct ledger_block block = {
		.height = ledger_last_block(club->l)->height + 1,
		.time_ms = club->time_ms += later_ms,
		.epoch = club->epoch,
		.seals = seals_epoch,
		.follows_gap = follows_gap,
	};

	seals_epoch = follows_gap = false;
	if (!twin)
		twin = reload(club);
	ledger_block_begin(club->l, &block);
	ledger_block_begin(twin, &block);
	assert_true(ledger_work_some(club->l, UINT32_MAX));
}

static enum err apply_to(struct ledger *l, const struct tx *tx)
{
	struct err_text why;
	enum err code = ERR_OK;
	enum err err =
		ledger_apply_tx(l, &code, tx, (struct tx_place){0}, &why);

	return err ? err : code;
}

enum err club_apply(uint32_t who, struct payload payload)
{
	struct tx tx = tx_of(who, 0, payload);
	uint32_t account;
	enum err err;

	if (governance_find_account(gov(), &account, tx_payer(&tx)))
		tx.nonce = ledger_nonces(club->l, account).base;
	else if (governance_find_pending_key(gov(), &account, &tx.account))
		tx.nonce =
			PENDING_NONCE_MIN + ledger_last_block(club->l)->height;
	tx.valid_until_ms = club->time_ms;
	err = apply_to(club->l, &tx);
	assert_int_equal(apply_to(twin, &tx), err);
	return err;
}

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

void club_end(void)
{
	const struct ledger_sink nowhere = {.put = discard};
	struct ledger_update up;
	struct hash root, other;

	end(club);
	ledger_block_end(twin, &up, &nowhere);
	assert_int_equal(up.event_count, club->up.event_count);
	ledger_root(club->l, &root);
	ledger_root(twin, &other);
	assert_memory_equal(&root, &other, sizeof(root));
	if (up.block.height % club_reload_interval == 0)
		ledger_free(&twin);
}

void club_restore(uint64_t ms)
{
	follows_gap = true;
	club_wait(ms);
}

void club_wait(uint64_t ms)
{
	club_begin(ms);
	club_end();
}

enum err club_send(uint32_t who, struct payload payload)
{
	enum err err;

	club_begin(0);
	err = club_apply(who, payload);
	club_end();
	return err;
}

/* ---- Payloads ---- */

static int by_bytes(const void *a, const void *b)
{
	return memcmp(a, b, PUBLIC_KEY_BYTES);
}

struct key_list keys_of(uint32_t first, uint32_t count)
{
	static struct public_key keys[LIMIT_INVITATIONS + 1];

	for (uint32_t i = 0; i < count; i++)
		keys[i] = account_key(first + i);
	qsort(keys, count, sizeof(keys[0]), by_bytes);
	return (struct key_list){keys, count};
}

struct payload name_is(const char *name)
{
	return (struct payload){PAYLOAD_SET_NAME, .set_name = {words(name)}};
}

struct payload accept_as(uint32_t who, const char *name)
{
	return (struct payload){
		PAYLOAD_ACCEPT,
		.accept = {.key = account_key(who), .name = words(name)}};
}

struct payload guardians(uint32_t first, uint32_t count, uint32_t threshold)
{
	return (struct payload){
		PAYLOAD_GUARDIANS,
		.guardians = {keys_of(first, count), threshold}};
}

struct payload invite(uint32_t first, uint32_t count)
{
	return (struct payload){
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_INVITE, keys_of(first, count)}};
}

struct payload withdraw(uint32_t first, uint32_t count)
{
	return (struct payload){
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_WITHDRAW, keys_of(first, count)}};
}

struct payload replace(uint32_t who, uint32_t by)
{
	return (struct payload){PAYLOAD_REGISTER_ACT,
				.register_act = {REGISTER_REPLACE,
						 .member = account_key(who),
						 .key = account_key(by)}};
}

struct payload link_wallet(uint32_t wallet, bool recovery)
{
	return (struct payload){PAYLOAD_LINK, .link = {{{1, (uint8_t)wallet}},
						       .recovery = recovery}};
}

struct payload recover_by_wallet(uint32_t who, uint32_t wallet)
{
	return (struct payload){PAYLOAD_RECOVER,
				.recover = {account_key(who),
					    .address = {{1, (uint8_t)wallet}}}};
}

struct payload exclude(uint32_t who)
{
	return (struct payload){
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_EXCLUDE, .member = account_key(who),
				 .ground = words("Moved away")}};
}

struct payload approve(uint32_t act)
{
	return (struct payload){PAYLOAD_REGISTER_APPROVE,
				.register_approve = {act}};
}

struct payload object(uint32_t act)
{
	return (struct payload){PAYLOAD_REGISTER_OBJECT,
				.register_object = {act}};
}

struct payload resign(void)
{
	return (struct payload){.kind = PAYLOAD_RESIGN};
}

struct payload propose(enum proposal_type type, struct action action)
{
	static struct action kept;
	struct payload p = submit();

	kept = action;
	p.submit.type = type;
	p.submit.actions = (struct action_list){&kept, 1};
	return p;
}

struct payload set_parameter(enum proposal_type type, const char *key,
			     uint64_t value)
{
	return propose(type, (struct action){ACTION_PARAMETER,
					     .parameter = {words(key), value}});
}

struct payload appeal(uint32_t act)
{
	return propose(TYPE_STANDARD,
		       (struct action){ACTION_APPEAL, .appeal = {act}});
}

struct payload elect(uint32_t first, uint32_t count, uint32_t threshold)
{
	return propose(TYPE_CONSTITUTIONAL,
		       (struct action){ACTION_REGISTRARS,
				       .registrars = {keys_of(first, count),
						      threshold}});
}

struct payload ballot(uint32_t proposal, enum choice choice)
{
	static struct ballot kept;

	kept = (struct ballot){.proposal = proposal, .choice = choice};
	return vote(&kept);
}

struct payload delegate_to(uint32_t who)
{
	return (struct payload){
		PAYLOAD_DELEGATE,
		.delegate = {DELEGATION_FULL, true, account_key(who)}};
}

struct payload pay(uint32_t who, uint64_t amount)
{
	return (struct payload){PAYLOAD_TRANSFER,
				.transfer = {account_key(who), amount}};
}

/* ---- Several steps ---- */

uint32_t enact(struct payload act)
{
	assert_does(0, act);
	assert_does(1, approve(governance_register_count(gov())));
	return governance_register_count(gov());
}

uint32_t open_vote(uint32_t who, struct payload proposal)
{
	assert_does(who, proposal);
	club_wait(MS_SECOND);
	return governance_proposal_count(gov());
}

enum proposal_state see_out(uint32_t number)
{
	while (proposal_of(number)->ended_ms == 0) {
		const struct proposal *p = proposal_of(number);

		club_wait(p->state == STATE_COUNTING
				  ? 1
				  : proposal_deadline_ms(p) - club->time_ms);
	}
	return proposal_of(number)->state;
}

enum proposal_state decide(uint32_t number, enum choice choice)
{
	for (uint32_t who = 0; who < 3; who++)
		assert_does(who, ballot(number, choice));
	return see_out(number);
}

uint32_t carry_through(struct payload act)
{
	uint32_t number = enact(act);

	club_wait(DELAY_MS);
	assert_int_equal(act_of(number)->state, REGISTER_DONE);
	return number;
}

void overturn(uint32_t who, uint32_t act)
{
	assert_int_equal(decide(open_vote(who, appeal(act)), CHOICE_FOR),
			 STATE_EXECUTED);
	assert_int_equal(act_of(act)->state, REGISTER_OVERTURNED);
}

static uint32_t next_version(void)
{
	return governance_protocol(gov(), ledger_last_block(club->l)->height) +
	       1;
}

void club_schedule_upgrade(void)
{
	const struct action upgrade = {
		ACTION_UPGRADE,
		.upgrade = {next_version(),
			    .height = ledger_last_block(club->l)->height + 9}};

	assert_int_equal(decide(open_vote(0, propose(TYPE_TECHNICAL, upgrade)),
				CHOICE_FOR),
			 STATE_EXECUTED);
}

void club_upgrade(void)
{
	struct payload declare = {PAYLOAD_DECLARE,
				  .declare = {.protocol = next_version()}};
	struct checkpoint checkpoint;

	assert_does(VALIDATOR, name_is(""));
	club_wait(MS_SECOND);
	assert_true(ledger_checkpoint(club->l, &checkpoint));
	declare.declare.height = checkpoint.height;
	checkpoint_digest(&declare.declare.checkpoint, &club->hash,
			  &checkpoint);
	assert_does(VALIDATOR, declare);
	club_wait(0);
	seals_epoch = true;
	club_wait(0);
	club->epoch++;
	club_wait(0);
	assert_true(club_runs_version_9());
}
