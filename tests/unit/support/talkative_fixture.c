#include "tests/unit/support/talkative_fixture.h"

#include "admin/availability_report.h"
#include "admin/recovery_report.h"
#include "base/protocol.h"
#include "tests/unit/support/ledger_fixture.h"

#include "admin/methods/overview_text.h"
#include "governance/bridge/mainchain.h"
#include "monitor/readings.h"

#include <string.h>
#include <unistd.h>

#define CHAIN TALKATIVE_CHAIN

/* --- A node with data for every request --- */

static struct world *the_world;

static const struct ledger *get_ledger(void *ctx)
{
	(void)ctx;
	return the_world->l;
}

static enum err get_record(void *ctx, struct bytes key, struct admin_bytes *out)
{
	const struct disk *d = &the_world->disk;

	(void)ctx;
	for (size_t i = 0; i < d->count; i++) {
		const struct record *r = &d->records[i];

		if (r->key_size != key.size ||
		    memcmp(r->key, key.data, key.size) != 0)
			continue;
		out->data = mem_copy(r->value, r->value_size);
		out->size = r->value_size;
		return ERR_OK;
	}
	return ERR_NOT_FOUND;
}

static const struct admin_genesis *get_genesis(void *ctx)
{
	static const struct admin_genesis GENESIS = {
		.chain_id = "test",
		.head = {(const uint8_t *)"head", 4},
		.file = {(const uint8_t *)"{}", 2}};

	(void)ctx;
	return &GENESIS;
}

static enum err get_certified(void *ctx, struct admin_certified *out,
			      struct err_text *text)
{
	(void)ctx;
	(void)text;
	*out = (struct admin_certified){.current = true};
	return ERR_OK;
}

static enum err get_proof(void *ctx, uint64_t height,
			  struct admin_bytes *record,
			  struct statetree_proof *path, struct arena *arena,
			  struct bytes key)
{
	(void)height;
	if (get_record(ctx, key, record))
		*record = (struct admin_bytes){NULL, 0};
	return ledger_prove(the_world->l, path, arena, key);
}

static void get_status(void *ctx, struct admin_status *out)
{
	(void)ctx;
	out->version = "1";
	out->chain_id = "test";
	out->transport.time_ms[0] = 1;
	out->role = "validator";
	out->protocol = 1;
	out->protocol_needed = 2;
	out->protocol_height = 9;
	out->protocol_urgency = "near";
	out->condition = CONDITION_BEHIND;
	out->quorum.is_verified = true;
}

static size_t get_peers(void *ctx, struct admin_peer *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_peer){.address = "h:1", .role = "observer"};
	return 1;
}

static void get_recovery(void *ctx, struct recovery_report *out)
{
	(void)ctx;
	*out = (struct recovery_report){.evidence = DOUBT_SIGN_LOG,
					.risk = RISK_ROLLBACK,
					.obstacle = "no quorum",
					.silent_count = 1};
}

static enum err resume(void *ctx, struct err_text *text)
{
	(void)ctx;
	(void)text;
	return ERR_OK;
}

static void get_can_stop(void *ctx, uint64_t max_age_ms, struct admin_stop *out)
{
	(void)ctx;
	(void)max_age_ms;
	out->is_observer = true;
	out->can_restart = true;
	strcpy(out->trustee, "proposal 1 (keyed) needs 3 of 4 trustees");
	out->missing[out->missing_count++].absence = "syncing";
}

static size_t get_validators(void *ctx, struct admin_validator *out, size_t max,
			     struct admin_quorum *quorum)
{
	quorum->is_verified = true;
	quorum->has_duplicate = true;
	(void)ctx;
	(void)max;
	out[0] = (struct admin_validator){.node_id = account_key(1000),
					  .absence = "syncing"};
	return 1;
}

static bool reaches(void *ctx, const struct public_key *node, uint64_t *height)
{
	(void)ctx;
	(void)node;
	*height = 7;
	return true;
}

static bool are_up(void *ctx, const struct validator_set *set)
{
	(void)ctx;
	(void)set;
	return true;
}

static size_t get_evidence(void *ctx, struct admin_evidence *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_evidence){.kind = "two_notarize"};
	return 1;
}

static enum err get_block(void *ctx, uint64_t height, struct admin_block *out)
{
	(void)ctx;
	*out = (struct admin_block){
		.height = height, .tx_count = 1, .signature_count = 1};
	out->txs = mem_alloc(sizeof(*out->txs));
	out->txs->account = 2; /* the first voter */
	out->signatures = mem_alloc(sizeof(*out->signatures));
	return ERR_OK;
}

static enum err fetch(void *ctx, struct admin_fetched *out,
		      const struct admin_need *need, struct err_text *text)
{
	(void)ctx;
	(void)need;
	(void)text;
	*out = (struct admin_fetched){.is_told = true, .searched_from = 2};
	return ERR_OK;
}

static enum err get_location(void *ctx, const struct hash *id,
			     struct admin_location *out)
{
	(void)ctx;
	(void)id;
	*out = (struct admin_location){.height = 1, .proposal = 1};
	return ERR_OK;
}

static enum err get_bytes(void *ctx, const struct hash *id,
			  struct admin_bytes *out)
{
	(void)ctx;
	(void)id;
	*out = (struct admin_bytes){mem_copy("ab", 2), 2};
	return ERR_OK;
}

static enum err get_epoch_proof(void *ctx, uint32_t epoch,
				struct admin_bytes *out)
{
	(void)epoch;
	return get_bytes(ctx, NULL, out);
}

static enum err get_checkpoint(void *ctx, uint64_t height,
			       struct admin_checkpoint *out)
{
	(void)ctx;
	*out = (struct admin_checkpoint){.height = height,
					 .signature_count = 1};
	out->signatures = mem_alloc(sizeof(*out->signatures));
	return ERR_OK;
}

static void get_overview(void *ctx, struct admin_overview *out)
{
	(void)ctx;
	readings_init(&out->readings);
	out->seats[out->seat_count++].presence = "online";
	out->alerts[out->alert_count++] = (struct overview_alert){
		.rule = rule_get(RULE_CLOCK_OFF), .is_firing = true};
}

static size_t get_health(void *ctx, struct admin_check *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_check){
		.name = "disk", .ok = true, .is_warning = true};
	return 1;
}

static size_t get_verdicts(void *ctx, struct admin_verdict *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_verdict){"ClockOff", "firing", "warning",
					"bcai-gov health", .value = 2.5};
	out[1] = (struct admin_verdict){"DiskSlow",    "ok",
					"warning",     "bcai-gov db stats",
					.is_ok = true, .is_skipped = true};
	return 2;
}

static size_t get_control_proposals(void *ctx,
				    struct admin_control_proposal *out,
				    size_t max, size_t *total)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_control_proposal){
		5, "validators", "Proposal 5 changes the validators."};
	*total = 1;
	return 1;
}

static enum err confirm_clock(void *ctx, uint64_t time_ms,
			      struct err_text *text)
{
	(void)ctx;
	(void)time_ms;
	(void)text;
	return ERR_OK;
}

static enum err get_ready(void *ctx, struct err_text *text)
{
	(void)ctx;
	(void)text;
	return ERR_OK;
}

static size_t get_figures(void *ctx, struct admin_figure *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_figure){"store_bytes", 7};
	return 1;
}

static void test_alerts(void *ctx, uint64_t ticket)
{
	admin_answer(((struct fake *)ctx)->server, ticket, ERR_OK, NULL,
		     json_pack("{s[{ss sb ss}]}", "receivers", "name",
			       "command", "ok", 1, "text", "exit code 0"));
}

static void get_availability(void *ctx,
			     const struct availability_request *request,
			     uint64_t ticket)
{
	static const struct availability_report REPORT = {
		.from_ms = 1000,
		.to_ms = 2000,
		.rows = {{{{1}}, 900, 100}, {{{2}}, 0, 0}},
		.count = 2,
	};

	(void)request;
	admin_answer_availability(((struct fake *)ctx)->server, ticket,
				  &REPORT);
}

static enum err set_level(void *ctx, const char *spec, struct err_text *text)
{
	(void)ctx;
	(void)spec;
	(void)text;
	return ERR_OK;
}

static enum err change_peer(void *ctx, const char *address,
			    struct err_text *text)
{
	(void)ctx;
	(void)address;
	(void)text;
	return ERR_OK;
}

static enum err forget_peer(void *ctx, const struct public_key *id,
			    struct err_text *text)
{
	(void)ctx;
	(void)id;
	(void)text;
	return ERR_OK;
}

static enum err ban_peer(void *ctx, const struct public_key *id,
			 uint64_t ban_ms, struct err_text *text)
{
	(void)ban_ms;
	return forget_peer(ctx, id, text);
}

static void get_metrics(void *ctx, struct readings *out)
{
	(void)ctx;
	readings_init(out);
	readings_set_at(out, METRIC_PEERS, DIRECTION_IN, 3);
}

static enum err backup(void *ctx, int fd, bool *is_private,
		       struct err_text *text)
{
	*is_private = false;
	(void)ctx;
	(void)text;
	close(fd);
	return ERR_OK;
}

static void stop(void *ctx)
{
	(void)ctx;
}

static void audit(void *ctx, const struct admin_audit *entry)
{
	(void)ctx;
	(void)entry;
}

static void submit_now(void *ctx, struct bytes raw, enum admin_wait wait,
		       uint64_t ticket, struct bucket *source)
{
	const struct admin_submit_result result = {.height = 1, .proposal = 1};

	(void)raw;
	(void)wait;
	(void)source;
	admin_submit_done(((struct fake *)ctx)->server, ticket, &result);
}

static size_t get_chains(void *ctx, struct admin_chain *out, size_t max)
{
	(void)ctx;
	(void)max;
	out[0] = (struct admin_chain){
		.chain = CHAIN,
		.epoch = 1,
		.has_keys = true,
		.vault_known = true,
		.budget = 1,
		.gateway_version = 3,
		.network = {{1}},
		.salted = true,
		.frozen_since_s = 1,
		.rotation_from_s = 1,
		.handover_from_s = 1,
		.safe = {{1}},
		.module_disabled = true,
		.retired_module = {{2}},
		.retired_safe = {{1}},
		.keys_stolen = true,
		.payer_has_code = true,
		.vault_closed = true,
		.vault_tokens_known = true,
		.reconcile = "reconcile 1 -1.000000",
		.endpoint_warning = "RPC endpoint 2 is behind",
		.deposits_refused = "the gateway is frozen"};
	return 1;
}

static bool get_relay(void *ctx, uint64_t chain, enum chain_kind kind,
		      uint64_t number, struct admin_relay *out)
{
	(void)ctx;
	(void)chain;
	(void)kind;
	(void)number;
	*out = (struct admin_relay){.state = "done",
				    .sent = true,
				    .tried = true,
				    .held_until_s = 1};
	return true;
}

static enum err relay_now(void *ctx, uint64_t chain, uint64_t nonce,
			  struct err_text *text)
{
	(void)ctx;
	(void)chain;
	(void)nonce;
	(void)text;
	return ERR_OK;
}

static void describe_call(void *ctx, char *out, size_t size,
			  const struct chain_call *call,
			  const struct chain_contracts *ours)
{
	(void)ctx;
	(void)call;
	(void)ours;
	snprintf(out, size, "a call");
}

static void describe_refusal(void *ctx, char *out, size_t size,
			     struct bytes data)
{
	(void)ctx;
	(void)data;
	snprintf(out, size, "no");
}

static json_t *decode_call(const struct evm_address *target, struct bytes data,
			   const struct chain_contracts *ours)
{
	(void)data;
	(void)ours;
	return json_pack("{s:s,s:s,s:[{s:s,s:o},{s:s,s:s}]}", "contract",
			 "treasury", "function", "sendNative", "arguments",
			 "type", "address", "value", json_address(target),
			 "type", "uint256", "value", "1");
}

static enum err get_balance(void *ctx, json_t **out, uint64_t chain,
			    const struct evm_address *token, uint64_t since_ms,
			    bool is_local)
{
	(void)since_ms;
	(void)is_local;
	(void)ctx;
	(void)chain;
	(void)token;
	*out = json_pack("{s:s,s:i,s:n,s:s,s:s,s:b}", "amount", "1", "decimals",
			 18, "symbol", "read_ms", "1", "safe",
			 "0x0000000000000000000000000000000000005afe",
			 "module_enabled", 1);
	return ERR_OK;
}

static enum err get_evm_account(void *ctx, json_t **out, uint64_t chain,
				const struct evm_address *address)
{
	(void)ctx;
	(void)chain;
	(void)address;
	*out = json_pack("{s:b,s:s,s:s,s:s}", "has_code", 0, "balance_wei", "1",
			 "nonce", "0", "read_ms", "1");
	return ERR_OK;
}

static size_t get_local_anchors(void *ctx, uint64_t skip,
				struct admin_local_anchor *out, size_t max)
{
	(void)ctx;
	(void)skip;
	(void)max;
	out[0] = (struct admin_local_anchor){.height = 3};
	return 1;
}

static enum err each_id(void *ctx, const struct hash *from, admin_id_sink *sink,
			void *arg)
{
	(void)ctx;
	(void)sink(arg, from);
	return ERR_OK;
}

static enum err get_matured(void *ctx, uint32_t account,
			    struct matured_lots *out)
{
	(void)ctx;
	(void)account;
	*out = (struct matured_lots){1, {{UINT64_C(1700000000000), 5}}};
	return ERR_OK;
}

const struct admin_backend TALKATIVE = {
	.fetch = fetch,
	.each_tx = each_id,
	.each_account = each_id,
	.status = get_status,
	.ledger = get_ledger,
	.peers = get_peers,
	.peer_add = change_peer,
	.peer_remove = forget_peer,
	.peer_ban = ban_peer,
	.peer_unban = forget_peer,
	.validators = get_validators,
	.can_stop = get_can_stop,
	.recovery = get_recovery,
	.resume = resume,
	.reaches = reaches,
	.are_up = are_up,
	.evidence = get_evidence,
	.submit = submit_now,
	.state_record = get_record,
	.matured = get_matured,
	.genesis = get_genesis,
	.certified = get_certified,
	.prove = get_proof,
	.block = get_block,
	.tx_location = get_location,
	.tx_raw = get_bytes,
	.receipt = get_bytes,
	.epoch_proof = get_epoch_proof,
	.checkpoint = get_checkpoint,
	.overview = get_overview,
	.health = get_health,
	.verdicts = get_verdicts,
	.control_proposals = get_control_proposals,
	.ready = get_ready,
	.whole = get_ready,
	.db_stats = get_figures,
	.db_compact = stop,
	.log_level = set_level,
	.backup = backup,
	.backup_verified = get_ready,
	.clock_confirm = confirm_clock,
	.metrics = get_metrics,
	.test_alerts = test_alerts,
	.availability = get_availability,
	.stop = stop,
	.audit = audit,
	.chains = get_chains,
	.relay = get_relay,
	.relay_now = relay_now,
	.object = relay_now,
	.describe_call = describe_call,
	.describe_refusal = describe_refusal,
	.decode_call = decode_call,
	.balance = get_balance,
	.account = get_evm_account,
	.local_anchors = get_local_anchors,
};

struct fake *talkative_open(void)
{
	struct admin_config config = {.height = 1};
	struct fake *f = mem_alloc(sizeof(*f));
	struct err_text text = {""};

	f->loop = ev_loop_new(0);
	snprintf(f->dir, sizeof(f->dir), "/tmp/test-admin.XXXXXX");
	assert_non_null(mkdtemp(f->dir));
	snprintf(f->path, sizeof(f->path), "%s/a.sock", f->dir);
	config.socket = f->path;
	assert_int_equal(admin_server_new(&f->server, f->loop, &config,
					  &TALKATIVE, f, &text),
			 ERR_OK);
	return f;
}

void talkative_close(struct fake *f)
{
	admin_server_free(&f->server);
	ev_loop_destroy(f->loop);
	rmdir(f->dir);
	free(f);
}

/* --- A history that covers every feature --- */

static uint64_t nonces[1001];

static void act(uint32_t account, struct payload payload)
{
	struct tx tx = tx_of(account, nonces[account]++, payload);

	assert_int_equal(block_of(the_world, &tx), ERR_OK);
}

/* Sent as the network's only validator. */
static void say_of_chain(struct payload payload)
{
	act(1000, payload);
}

static struct bytes words(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static uint32_t propose(uint32_t type, const struct action *actions,
			uint32_t count)
{
	struct payload p = submit();

	p.submit.type = type;
	p.submit.actions = (struct action_list){actions, count};
	act(0, p);
	return governance_proposal_count(ledger_governance(the_world->l));
}

static void open_vote(void)
{
	idle(the_world, 5000);
}

static uint32_t decide(uint32_t type, const struct action *actions,
		       uint32_t count)
{
	const struct ballot yes = {.proposal = propose(type, actions, count),
				   .choice = CHOICE_FOR,
				   .reason = words("yes")};

	open_vote();
	for (uint32_t i = 0; i < 15; i++)
		act(i, vote(&yes));
	idle(the_world, 25000);
	idle(the_world, 2000);
	return yes.proposal;
}

static struct evm_key *evm_key_of_one(void)
{
	uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};

	return evm_key_from_secret(secret);
}

static void open_chain(void)
{
	struct evm_key *key = evm_key_of_one();
	struct payload p = {.kind = PAYLOAD_LINK};
	const struct public_key validator = account_key(1000);
	char text[CHAIN_LINK_TEXT_BYTES];
	size_t size = chain_link_text(text, &the_world->hash, &validator);
	struct hash digest;

	evm_personal_digest(&digest, text, size);
	evm_sign(&p.link.signature, key, &digest);
	p.link.address = *evm_key_address(key);
	say_of_chain(p);
	p = (struct payload){.kind = PAYLOAD_CHAIN_WORD};
	p.chain_word.chain = CHAIN;
	memset(&p.chain_word.contracts, 7, sizeof(p.chain_word.contracts));
	say_of_chain(p);
	evm_key_free(&key);
}

static void sign(enum chain_kind kind, uint64_t number,
		 const struct hash *digest)
{
	struct evm_key *key = evm_key_of_one();
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN};

	p.chain_sign.chain = CHAIN;
	p.chain_sign.kind = kind;
	p.chain_sign.number = number;
	p.chain_sign.digest = *digest;
	evm_sign(&p.chain_sign.signature, key, digest);
	say_of_chain(p);
	evm_key_free(&key);
}

static void sign_batch(uint64_t nonce)
{
	sign(CHAIN_BATCH, nonce,
	     &governance_batch(ledger_governance(the_world->l), CHAIN, nonce)
		      ->signatures.digest);
}

static void report(enum chain_seen kind, uint64_t number)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_REPORT};

	p.chain_report.chain = CHAIN;
	p.chain_report.kind = kind;
	p.chain_report.number = number;
	p.chain_report.block = 9;
	memset(&p.chain_report.tx, 7, sizeof(p.chain_report.tx));
	memset(&p.chain_report.address, 7, sizeof(p.chain_report.address));
	if (kind == SEEN_BATCH)
		p.chain_report.outcome = CHAIN_EXECUTED;
	if (kind == SEEN_DEPOSIT) {
		p.chain_report.amount = 100 * TOKEN;
		p.chain_report.account = account_key(3);
	} else {
		p.chain_report.fee.b[31] = 1;
	}
	say_of_chain(p);
}

static struct action pay(void)
{
	struct action a = {.kind = ACTION_TRANSFER};

	a.transfer.chain = CHAIN;
	memset(&a.transfer.to, 9, sizeof(a.transfer.to));
	a.transfer.amount.b[31] = 1;
	return a;
}

/* A delegation to nobody, a full delegation, and a partial one to another
 * account. */
static void delegate_all_ways(void)
{
	struct payload p = {.kind = PAYLOAD_DELEGATE};

	p.delegate.kind = DELEGATION_CONDITIONAL;
	p.delegate.types = 1u << (TYPE_TREASURY - 1);
	act(16, p);
	p.delegate = (struct payload_delegate){.kind = DELEGATION_FULL,
					       .has_target = true,
					       .target = account_key(2)};
	act(16, p);
	p.delegate.kind = DELEGATION_LIMITED;
	p.delegate.amount = TOKEN;
	p.delegate.expires_ms = the_world->time_ms + MS_DAY;
	act(16, p);
}

static void move_stake(void)
{
	struct payload p = {.kind = PAYLOAD_WITHDRAW};

	report(SEEN_DEPOSIT, 0);
	memset(&p.withdraw.to, 9, sizeof(p.withdraw.to));
	p.withdraw.amount = 2 * TOKEN;
	act(4, p);
	p = (struct payload){.kind = PAYLOAD_TRANSFER};
	p.transfer.to = account_key(4);
	p.transfer.amount = TOKEN;
	act(5, p);
}

/* One act is executed and one fails, because both set the same parameter. */
static void act_as_council(void)
{
	static const char KEY[] = "proposal.max_open";
	struct action set = {.kind = ACTION_PARAMETER}, back = set;
	struct payload p = {.kind = PAYLOAD_COUNCIL_ACT};
	const struct payload_council_approve first = {1}, second = {2};

	set.parameter.key = back.parameter.key = words(KEY);
	set.parameter.value = 4;
	back.parameter.value = 3;
	p.council_act.title = words("Act");
	p.council_act.actions = (struct action_list){&set, 1};
	p.council_act.revert = (struct action_list){&back, 1};
	act(1, p);
	act(2, p);
	p = (struct payload){.kind = PAYLOAD_COUNCIL_APPROVE};
	p.council_approve = first;
	act(2, p);
	p.council_approve = second;
	act(1, p);
}

static void found_world(void)
{
	struct world *w = the_world = world_new();
	struct council *c = &w->genesis.council;
	struct public_key a = account_key(1), b = account_key(2);
	bool in_order = memcmp(&a, &b, sizeof(a)) < 0;

	memset(nonces, 0, sizeof(nonces));
	ledger_free(&w->l);
	c->count = c->threshold = 2;
	c->threshold_delayed = 1;
	c->members[0] = in_order ? a : b;
	c->members[1] = in_order ? b : a;
	w->genesis.protocol = PROTOCOL_VALIDATOR_CHANGES;
	genesis_hash(&w->hash, &w->genesis);
	assert_int_equal(ledger_new(&w->l, &w->genesis, &w->sink, NULL),
			 ERR_OK);
}

static void vote_and_veto(void)
{
	const struct ballot yes = {
		.proposal = 1, .choice = CHOICE_FOR, .reason = words("yes")};
	struct payload p = {.kind = PAYLOAD_VETO};

	propose(TYPE_STANDARD, NULL, 0);
	open_vote();
	act(2, vote(&yes));
	p.veto.proposal = 1;
	p.veto.reason = words("no");
	act(1, p);
}

static void settle_what_the_chain_did(void)
{
	const struct action payment = pay();
	struct action call = {.kind = ACTION_CALL};

	decide(TYPE_TREASURY, &payment, 1);
	sign_batch(0);
	report(SEEN_BATCH, 0);
	decide(TYPE_TREASURY, &payment, 1);
	sign_batch(1);
	/* Call data for a target without a code hash raises an alert. */
	call.call.chain = CHAIN;
	call.call.gas = 1;
	call.call.data = words("selector");
	memset(&call.call.target, 9, sizeof(call.call.target));
	propose(TYPE_TREASURY, &call, 1);
}

/* Confirm the latest anchor, which covers more than one outcome. */
static void confirm_an_anchor(void)
{
	const struct governance *g = ledger_governance(the_world->l);

	for (uint32_t i = 0; i < 4; i++)
		idle(the_world, 60000);
	report(SEEN_ANCHOR,
	       governance_anchor_at(g, governance_anchor_count(g) - 1)
		       ->data.height);
}

/* The gateway must follow the new set, and no validator has signed the rotation
 * yet. */
static void change_validators(void)
{
	const struct action weigh = {.kind = ACTION_VALIDATORS,
				     .validators = {account_key(1000), 2}};

	decide(TYPE_CONSTITUTIONAL, &weigh, 1);
}

static bool read_charge(struct charge *out, struct bytes evidence,
			uint32_t protocol)
{
	(void)evidence;
	(void)protocol;
	*out = (struct charge){.view = 7, .kind = 2};
	return true;
}

static bool is_proven(const struct hash *genesis,
		      const struct validator_set *set, struct bytes evidence)
{
	(void)genesis;
	(void)set;
	(void)evidence;
	return true;
}

/* The only validator has equivocated, but stays because there is no other. */
static void accuse(void)
{
	static const struct judge JUDGE = {read_charge, is_proven};
	const struct payload p = {.kind = PAYLOAD_EVIDENCE,
				  .evidence.raw = words("votes")};

	governance_set_judge(
		(struct governance *)(uintptr_t)ledger_governance(the_world->l),
		&JUDGE);
	act(1000, p);
}

void history_begin(void)
{
	found_world();
	delegate_all_ways();
	vote_and_veto();
}

void history_go_on(void)
{
	idle(the_world, 25000);
	open_chain();
	settle_what_the_chain_did();
	confirm_an_anchor();
	accuse();
	change_validators();
	act_as_council();
	move_stake();
}

void history_turn(void)
{
	sign(CHAIN_ROTATE, 2,
	     &governance_rotation(ledger_governance(the_world->l), CHAIN, 2)
		      ->signatures.digest);
	the_world->epoch++;
	idle(the_world, 10);
}

void history_of_members(void)
{
	const struct public_key registrar = account_key(1),
				invited = account_key(77);
	struct payload p = {.kind = PAYLOAD_GUARDIANS,
			    .guardians = {{&registrar, 1}, 1}};
	struct world *w;

	history_end();
	w = the_world = world_new();
	memset(nonces, 0, sizeof(nonces));
	ledger_free(&w->l);
	w->genesis.protocol = PROTOCOL_MEMBERS;
	w->genesis.registrars = (struct registrars){1, {registrar}, 1};
	genesis_hash(&w->hash, &w->genesis);
	assert_int_equal(ledger_new(&w->l, &w->genesis, &w->sink, NULL),
			 ERR_OK);
	act(2, p);
	p.kind = PAYLOAD_REGISTER_ACT;
	p.register_act = (struct payload_register_act){.kind = REGISTER_INVITE,
						       .keys = {&invited, 1}};
	act(1, p);
	p.register_act = (struct payload_register_act){.kind = REGISTER_EXCLUDE,
						       .member = account_key(2),
						       .ground = words("Dues")};
	act(1, p);
	act(2, (struct payload){.kind = PAYLOAD_SET_NAME,
				.set_name = {words("Two")}});
}

void history_end(void)
{
	world_free(the_world);
	the_world = NULL;
}
