#include "ledger/ledger.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/protocol.h"
#include "governance/authority/gap.h"
#include "governance/authority/roll.h"
#include "governance/records/inheritance.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/accounts/budget.h"
#include "governance/bridge/mainchain.h"
#include "governance/hidden/privacy.h"
#include "governance/members/members.h"
#include "governance/power/power.h"
#include "ledger/globals.h"
#include "ledger/judge.h"
#include "ledger/vote_cut.h"
#include "governance/offices/office.h"

#include <stdlib.h>
#include <string.h>

#define RESULT_DOMAIN	    "bcai-gov/result/1"
#define KEY_NONCES	    'N'
#define KEY_GLOBALS	    'L'
#define VOTER_RECORD_BYTES  24 /* a nonce window, and what it voted on */
#define BUDGET_RECORD_BYTES 32 /* both, and its use of the byte budget */

struct ledger {
	struct hash genesis;
	struct governance *governance; /* Owned. */
	struct statetree *tree;	       /* Owned. */
	struct globals globals;

	struct nonce_window *windows; /* Owned; by account. */
	struct budget_usage *usage;   /* Owned; by account. */
	bool *window_changed;	      /* Owned; by account. */
	uint32_t window_room;
	uint32_t *changed; /* Owned; accounts, as they changed. */
	uint32_t changed_count;
	uint32_t changed_room;

	bool voters_written; /* their windows' records say what they voted on */
	uint32_t next_voter; /* until then */
	struct vote_cut cut;
	uint64_t closing_records; /* that a block may visit */
	bool holds_ballots;

	bool in_block;
	struct ledger_block block;     /* while in it */
	struct ledger_result *results; /* Owned. */
	size_t result_count;
	size_t result_room;
	bool last_is_open; /* the last one's events may not be all there */
	struct merkle result_leaves;

	bool checkpoint_due; /* made due by a block, not handed out yet */
	bool checkpoint_rooted;
	struct hash checkpoint_state;

	uint8_t loaded[STATETREE_KEY_BYTES]; /* the last key, while loading */
	size_t loaded_size;
	bool has_globals;
};

size_t ledger_key_nonces(uint8_t out[LEDGER_KEY_BYTES], uint32_t account)
{
	struct writer w;

	writer_init(&w, out, LEDGER_KEY_BYTES);
	write_u8(&w, KEY_NONCES);
	write_u32(&w, account);
	return w.size;
}

size_t ledger_key_globals(uint8_t out[LEDGER_KEY_BYTES])
{
	out[0] = KEY_GLOBALS;
	return 1;
}

static struct ledger *make(const struct hash *genesis_hash,
			   const struct genesis *head)
{
	struct ledger *l = mem_alloc(sizeof(*l));
	struct governance_params params = head->governance;

	privacy_found(&params, head->protocol);
	l->genesis = *genesis_hash;
	l->governance = governance_new(genesis_hash, &params, head->time_ms);
	governance_set_network(l->governance, &head->network);
	governance_set_token(l->governance, &head->token);
	governance_set_judge(l->governance, &ledger_judge);
	l->tree = l->cut.tree = statetree_new();
	l->closing_records = UINT64_MAX;
	globals_init(&l->globals, genesis_hash, head->time_ms);
	return l;
}

/* SPEC members 2.4. */
static void add_names(struct governance *g, const struct genesis *genesis)
{
	for (uint32_t i = 0; i < genesis->account_count; i++)
		governance_found_name(g, i, genesis_account_name(genesis, i),
				      genesis->protocol >= PROTOCOL_NAMES);
}

struct ledger *ledger_open(const struct hash *genesis_hash,
			   const struct genesis *genesis)
{
	struct ledger *l = make(genesis_hash, genesis);

	for (uint32_t i = 0; i < genesis->validator_count; i++)
		governance_add_founder(l->governance,
				       &genesis->validators[i].key,
				       genesis->validators[i].weight);
	governance_founded_with(l->governance, genesis->protocol);
	if (genesis->protocol < PROTOCOL_NAMES)
		add_names(l->governance, genesis);
	return l;
}

void ledger_free(struct ledger **l)
{
	if (!*l)
		return;
	governance_free(&(*l)->governance);
	vote_cut_fini(&(*l)->cut);
	statetree_free(&(*l)->tree);
	free((*l)->windows);
	free((*l)->usage);
	free((*l)->window_changed);
	free((*l)->changed);
	free((*l)->results);
	free(*l);
	*l = NULL;
}

/* One for each account; transfers make new ones. */
static void make_windows(struct ledger *l)
{
	uint32_t count = governance_account_count(l->governance);
	uint32_t old = l->window_room;

	if (count <= old)
		return;
	l->window_room = count > old + old / 2 ? count : old + old / 2;
	l->windows =
		mem_resize(l->windows, l->window_room * sizeof(*l->windows));
	l->window_changed = mem_resize(
		l->window_changed, l->window_room * sizeof(*l->window_changed));
	l->usage = mem_resize(l->usage, l->window_room * sizeof(*l->usage));
	memset(l->usage + old, 0, (l->window_room - old) * sizeof(*l->usage));
	memset(l->windows + old, 0,
	       (l->window_room - old) * sizeof(*l->windows));
	memset(l->window_changed + old, 0,
	       (l->window_room - old) * sizeof(*l->window_changed));
}

/* ---- Records out ---- */

struct outlet {
	struct ledger *l;
	const struct ledger_sink *sink;
};

static void emit(void *context, struct bytes key, struct bytes value)
{
	const struct outlet *o = context;
	enum err err = vote_cut_put(&o->l->cut, key, value);

	assert(!err);
	o->sink->put(o->sink->context, key, value);
}

/* Returns false if the tree has no such record. */
static bool cut_record(struct statetree *tree, struct bytes key)
{
	uint32_t budget = UINT32_MAX;
	struct hash leaf;

	return statetree_cut(tree, key) &&
	       statetree_drop_some(tree, &leaf, &budget);
}

static void retire_record(void *context, struct bytes key)
{
	const struct outlet *o = context;

	(void)cut_record(o->l->tree, key);
}

static void store_record(void *context, struct bytes key, struct bytes value)
{
	const struct outlet *o = context;

	o->sink->put(o->sink->context, key, value);
}

static void remove_record(void *context, struct bytes key)
{
	const struct outlet *o = context;
	bool gone = cut_record(o->l->tree, key);

	assert(gone);
	if (o->sink->remove)
		o->sink->remove(o->sink->context, key);
}

static bool cut_vote(void *context, struct closed_vote *vote, uint32_t number,
		     uint32_t *budget)
{
	const struct outlet *o = context;

	return vote_cut_some(&o->l->cut, &vote->root, number,
			     vote->ballots + vote->carried, budget, o->sink);
}

static bool is_deferred(void *context, uint32_t number)
{
	const struct outlet *o = context;

	return ledger_is_deferred(o->l, number);
}

static bool close_votes(struct outlet *o, uint32_t budget)
{
	const struct closing_host host = {
		.put = emit,
		.remove = remove_record,
		.cut = cut_vote,
		.is_deferred = is_deferred,
		.retire = retire_record,
		.store = store_record,
		.context = o,
	};

	return governance_close_some(o->l->governance, &host, budget);
}

/* What closed ballots no longer tell of an account stands here, in the record
 * that each of its own ballots changes anyway. */
static void emit_window(struct outlet *o, uint32_t account)
{
	const struct governance *g = o->l->governance;
	const struct governance_account *a = governance_account(g, account);
	uint8_t key[LEDGER_KEY_BYTES];
	uint8_t record[BUDGET_RECORD_BYTES];
	bool has_usage = ledger_bytes_used(o->l, account, 0) > 0;
	struct writer w;

	writer_init(&w, record, sizeof(record));
	write_u64(&w, o->l->windows[account].base);
	write_u64(&w, o->l->windows[account].used);
	if (has_usage || (governance_closes(g) && a->voted > 0)) {
		write_u32(&w, a->voted);
		write_u32(&w, a->first_vote);
	}
	if (has_usage) {
		write_u32(&w, o->l->usage[account].epoch);
		write_u32(&w, o->l->usage[account].bytes);
	}
	emit(o, (struct bytes){key, ledger_key_nonces(key, account)},
	     (struct bytes){record, w.size});
}

/* The first block that closes votes writes the record of everybody who ever
 * voted; true when none is left. */
static bool emit_voters(struct ledger *l, struct outlet *o, uint32_t budget)
{
	const struct governance *g = l->governance;

	if (l->voters_written || !governance_closes(g))
		return true;
	for (; l->next_voter < governance_account_count(g); l->next_voter++) {
		if (budget == 0)
			return false;
		budget--;
		if (governance_account(g, l->next_voter)->voted > 0 &&
		    !l->window_changed[l->next_voter])
			emit_window(o, l->next_voter);
	}
	l->voters_written = true;
	return true;
}

/* The last ones first; true when none is left. */
static bool emit_windows(struct ledger *l, struct outlet *o, uint32_t budget)
{
	if (!emit_voters(l, o, budget))
		return false;
	for (; l->changed_count > 0 && budget > 0; budget--) {
		uint32_t account = l->changed[--l->changed_count];

		emit_window(o, account);
		l->window_changed[account] = false;
	}
	return l->changed_count == 0;
}

static void emit_all(struct ledger *l, const struct ledger_sink *sink)
{
	struct outlet o = {l, sink};
	uint8_t key[LEDGER_KEY_BYTES];
	uint8_t record[GLOBALS_BYTES_MAX];
	struct writer w;

	emit_windows(l, &o, UINT32_MAX);
	governance_flush(l->governance, emit, &o);
	while (!close_votes(&o, UINT32_MAX))
		continue;
	writer_init(&w, record, sizeof(record));
	globals_write(&w, &l->globals);
	assert(!w.bad);
	emit(&o, (struct bytes){key, ledger_key_globals(key)},
	     (struct bytes){record, w.size});
}

static enum err add_accounts(struct governance *g,
			     const struct genesis *genesis,
			     struct err_text *text)
{
	for (uint32_t i = 0; i < genesis->account_count; i++) {
		const struct genesis_account *a = &genesis->accounts[i];
		struct err_text why = {""};
		enum err err = governance_add_account(g, &a->key, a->stake,
						      a->reputation, &why);

		if (err)
			return err_set(text, err, "account %u: %.200s", i,
				       why.text);
		if (a->excluded)
			governance_exclude_account(g, i);
	}
	add_names(g, genesis);
	return ERR_OK;
}

/* What the genesis settles besides parameters. Validators without an account
 * get one, behind the others. */
static enum err add_settings(struct governance *g,
			     const struct genesis *genesis,
			     struct err_text *text)
{
	for (uint32_t i = 0; i < genesis->validator_count; i++) {
		const struct genesis_validator *v = &genesis->validators[i];
		enum err err =
			governance_add_validator(g, &v->key, v->weight, text);

		if (err)
			return err;
	}
	governance_set_protocol(g, genesis->protocol);
	governance_founded_with(g, genesis->protocol);
	return governance_set_council(g, &genesis->council, text);
}

static enum err inherit(struct governance *g, const struct genesis *genesis,
			struct err_text *text)
{
	const struct inheritance inheritance = {
		.records = {genesis->records, genesis->records_size},
		.registrars = &genesis->registrars,
		.from_ms = genesis->lineage.time_ms,
		.until_ms = genesis->time_ms,
	};
	enum err err = inheritance_import(g, &inheritance, text);

	for (uint32_t i = 0; !err && i < genesis->validator_count; i++)
		err = inheritance_check_node(g, &genesis->validators[i].key,
					     text);
	for (uint32_t i = 0; !err && i < genesis->trustees.count; i++)
		err = inheritance_check_node(g, &genesis->trustees.keys[i],
					     text);
	return err;
}

enum err ledger_new(struct ledger **out, const struct genesis *genesis,
		    const struct ledger_sink *sink, struct err_text *text)
{
	const bool is_successor = genesis->lineage.count > 0;
	struct ledger *l;
	struct hash hash;
	enum err err;

	genesis_hash(&hash, genesis);
	l = make(&hash, genesis);
	err = add_accounts(l->governance, genesis, text);
	if (!err && is_successor)
		err = inherit(l->governance, genesis, text);
	if (!err)
		err = add_settings(l->governance, genesis, text);
	if (!err && !is_successor)
		err = governance_found_registrars(l->governance,
						  &genesis->registrars, text);
	if (!err)
		err = governance_found_trustees(l->governance,
						&genesis->trustees, text);
	if (err) {
		ledger_free(&l);
		*out = NULL;
		return err;
	}
	for (uint32_t i = 0; i < genesis->office_count; i++)
		governance_found_office(l->governance, &genesis->offices[i]);
	if (!is_successor)
		roll_found(l->governance);
	make_windows(l);
	emit_all(l, sink);
	*out = l;
	return ERR_OK;
}

/* ---- Records in ---- */

static enum err load_window(struct ledger *l, struct bytes key,
			    struct bytes value, struct err_text *text)
{
	struct reader k;
	struct reader v;
	struct nonce_window window;
	uint32_t account, voted, first_vote;
	struct budget_usage usage = {0};
	bool has_usage = value.size == BUDGET_RECORD_BYTES;
	bool is_voter = has_usage || value.size == VOTER_RECORD_BYTES;

	make_windows(l);
	reader_init(&k, key.data + 1, key.size - 1);
	account = read_u32(&k);
	reader_init(&v, value.data, value.size);
	window.base = read_u64(&v);
	window.used = read_u64(&v);
	voted = is_voter ? read_u32(&v) : 0;
	first_vote = is_voter ? read_u32(&v) : 0;
	if (has_usage) {
		usage.epoch = read_u32(&v);
		usage.bytes = read_u32(&v);
		is_voter = voted > 0 || first_vote > 0;
		v.bad |= usage.bytes == 0;
	}
	if (!reader_done(&k) || !reader_done(&v) ||
	    account >= governance_account_count(l->governance) ||
	    (window.used & 1 && window.base < UINT64_MAX) ||
	    (is_voter &&
	     !governance_load_voter(l->governance, account, voted, first_vote)))
		return err_set(text, ERR_DATA_DAMAGED,
			       "a nonce window record is invalid");
	l->windows[account] = window;
	l->usage[account] = usage;
	return ERR_OK;
}

static enum err load_globals(struct ledger *l, struct bytes key,
			     struct bytes value, struct err_text *text)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	globals_read(&r, &l->globals);
	if (key.size != 1 || !reader_done(&r))
		return err_set(text, ERR_DATA_DAMAGED,
			       "the record of the last block is invalid");
	l->has_globals = true;
	return ERR_OK;
}

/* Is the key behind the one before? Remembers it. */
static bool is_ascending(struct ledger *l, struct bytes key)
{
	size_t least = key.size < l->loaded_size ? key.size : l->loaded_size;
	int order = memcmp(l->loaded, key.data, least);

	if (order > 0 || (order == 0 && l->loaded_size >= key.size))
		return false;
	memcpy(l->loaded, key.data, key.size);
	l->loaded_size = key.size;
	return true;
}

/* SPEC ledger 11.4. */
enum err ledger_check_version(struct bytes globals, struct bytes settings,
			      uint32_t spoken, struct err_text *text)
{
	uint64_t height;
	uint32_t version;
	struct reader r;

	reader_init(&r, globals.data, globals.size);
	read_u8(&r);
	height = read_u64(&r);
	version = r.bad ? 0 : settings_record_protocol(settings, height);
	if (version <= spoken)
		return ERR_OK;
	return err_set(text, ERR_DATA_NEWER,
		       "the state at height %llu uses protocol version %u; "
		       "this release supports up to version %u",
		       (unsigned long long)height, version, spoken);
}

enum err ledger_load(struct ledger *l, struct bytes key, struct bytes value,
		     struct err_text *text)
{
	if (key.size == 0 || key.size > STATETREE_KEY_BYTES ||
	    !is_ascending(l, key) || vote_cut_put(&l->cut, key, value))
		return err_set(text, ERR_DATA_DAMAGED,
			       "a record key is invalid or out of order");
	if (key.data[0] == KEY_NONCES)
		return load_window(l, key, value, text);
	if (key.data[0] == KEY_GLOBALS)
		return load_globals(l, key, value, text);
	return governance_load(l->governance, key, value, text);
}

static bool validators_fit(const struct ledger *l)
{
	const struct ledger_block *last = &l->globals.last;
	bool watched = last->height > 0 &&
		       governance_protocol(l->governance, last->height) >=
			       PROTOCOL_VALIDATOR_CHANGES;

	return last->epoch == governance_running_epoch(l->governance) &&
	       watched == (governance_validator_seen(l->governance, 0) > 0);
}

enum err ledger_load_finish(struct ledger *l, struct err_text *text)
{
	const struct globals *g = &l->globals;
	enum err err;

	if (!l->has_globals)
		return err_set(text, ERR_DATA_DAMAGED,
			       "the record of the last block is missing");
	err = governance_load_finish(l->governance, text);
	if (err)
		return err;
	if (!validators_fit(l))
		return err_set(text, ERR_DATA_DAMAGED,
			       "the record of the last block does not match "
			       "the validator records");
	governance_resume(l->governance, g->last.height, g->last.time_ms);
	if (!governance_resume_closing(l->governance))
		return err_set(text, ERR_DATA_DAMAGED,
			       "the records of ended votes do not match the "
			       "records of their voters or the protocol "
			       "version");
	l->voters_written = governance_closes(l->governance);
	make_windows(l);
	l->checkpoint_due =
		g->last.height > 0 && g->checkpoint_height == g->last.height;
	return ERR_OK;
}

/* ---- Admission ---- */

/* SPEC governance 18.1. */
static enum err check_budget(const struct ledger *l,
			     const struct governance_context *ctx,
			     const struct tx *tx, struct err_text *text)
{
	if (ctx->pending_key || !ledger_is_charged(l, ctx->account, tx))
		return ERR_OK;
	return budget_check(l->governance, ctx->account,
			    ledger_bytes_used(l, ctx->account, ctx->clock_ms),
			    budget_charge_of(&tx->payload, tx->raw.size), text);
}

/* Refuse a former key, and advise it if it casts only some of the ballots. */
static enum err refuse_former_key(const struct governance *g, uint32_t account,
				  const struct tx *tx, struct err_text *text)
{
	const struct payload_vote *v = &tx->payload.vote;

	for (uint32_t i = 0; tx->payload.kind == PAYLOAD_VOTE && i < v->count;
	     i++) {
		const struct proposal *p =
			governance_proposal(g, v->ballots[i].proposal);
		const struct public_key *key =
			p && p->state == STATE_VOTING
				? governance_voting_former_key(g, p, account)
				: NULL;

		if (key && public_key_equal(key, &tx->account))
			return err_set(text, ERR_KEY_REPLACED,
				       "it still casts the ballot on proposal "
				       "%u, which is a vote on the register; "
				       "send that ballot separately from your "
				       "other ballots",
				       p->number);
	}
	return err_set(text, ERR_KEY_REPLACED,
		       "the signing key was replaced, or belongs to an "
		       "invitation that was already accepted");
}

/* SPEC token-power 6. Admission has a lower limit on the validity. */
static enum err check_holder(const struct holder *holder,
			     const struct governance_context *ctx,
			     const struct tx *tx, struct err_text *text)
{
	const uint64_t now_ms =
		ctx->clock_ms > ctx->time_ms ? ctx->clock_ms : ctx->time_ms;

	if (tx->valid_until_ms - now_ms > HOLDER_RETIRED_MS)
		return err_set(text, ERR_VALIDITY_TOO_LONG,
			       "valid until %llu, block time %llu",
			       (unsigned long long)tx->valid_until_ms,
			       (unsigned long long)now_ms);
	return holder_check_key(holder, &tx->account, now_ms, text);
}

/* SPEC members 6.2. A former key's transaction that would be refused uses no
 * nonce either, because the nonces belong to the current key. */
static enum err check_key(const struct ledger *l,
			  struct governance_context *ctx, const struct tx *tx,
			  struct err_text *text)
{
	const struct governance *g = l->governance;
	const struct governance_account *a =
		governance_account(g, ctx->account);
	enum err err;

	if (a->holder)
		return check_holder(a->holder, ctx, tx, text);
	ctx->former_key = !public_key_equal(&a->key, &tx->account);
	if (!ctx->former_key)
		return ERR_OK;
	if (!governance_former_key_may_sign(g, ctx->account, &tx->account,
					    &tx->payload))
		return refuse_former_key(g, ctx->account, tx, text);
	err = check_budget(l, ctx, tx, text);
	if (!err)
		err = governance_check(g, ctx, &tx->payload, text);
	/* The voter used the right key, so admission reports the real cause. */
	if (!err || (ctx->admits && tx->payload.kind == PAYLOAD_VOTE))
		return err;
	return ERR_KEY_REPLACED;
}

static enum err check_nonce(const struct ledger *l, uint32_t account,
			    const struct tx *tx, struct err_text *text)
{
	enum err err = nonce_check(&l->windows[account], tx->nonce);

	if (err)
		return err_set(text, err,
			       "nonce %llu; the next free nonce is %llu",
			       (unsigned long long)tx->nonce,
			       (unsigned long long)l->windows[account].base);
	return ERR_OK;
}

/* SPEC members 4.7. Anybody can sign such a transaction, so it uses the
 * account's nonce only if it succeeds. */
static enum err find_recovered(const struct ledger *l,
			       struct governance_context *ctx,
			       const struct tx *tx, struct err_text *text)
{
	enum err err;

	if (!governance_find_account(l->governance, &ctx->account,
				     tx_payer(tx)))
		return err_set(text, ERR_UNKNOWN_ACCOUNT,
			       "the key to be replaced has no account");
	ctx->new_key = &tx->account;
	err = check_nonce(l, ctx->account, tx, text);
	return err ? err
		   : governance_check(l->governance, ctx, &tx->payload, text);
}

/* SPEC members 6.9. A pending key has no nonces. Only a first ballot can take
 * effect, and every refused transaction is skipped, so none can be replayed. */
static enum err find_pending(const struct ledger *l,
			     struct governance_context *ctx,
			     const struct tx *tx, struct err_text *text)
{
	if (!governance_find_pending_key(l->governance, &ctx->account,
					 &tx->account))
		return err_set(text, ERR_UNKNOWN_ACCOUNT,
			       "the signer has no account");
	ctx->pending_key = true;
	return governance_check(l->governance, ctx, &tx->payload, text);
}

/* These would undo a newer choice, or pay a second time. */
static bool is_unsafe_to_replay(enum payload_kind kind)
{
	return kind == PAYLOAD_DELEGATE || kind == PAYLOAD_UNDELEGATE ||
	       kind == PAYLOAD_GUARDIANS || kind == PAYLOAD_CONSENT ||
	       kind == PAYLOAD_TRANSFER || kind == PAYLOAD_WITHDRAW;
}

/* SPEC authority 4.1. A restore frees nonces, so only the expiry time shows
 * that a transaction is not from the lost history. */
static enum err check_after_gap(const struct governance *g, uint32_t signer,
				const struct tx *tx, struct err_text *text)
{
	const uint64_t restored_ms = gap_last(g).until_ms;

	if (restored_ms == 0 ||
	    tx->valid_until_ms >= restored_ms + LIMIT_VALIDITY_MS)
		return ERR_OK;
	if (is_unsafe_to_replay(tx->payload.kind))
		return err_set(
			text, ERR_EXPIRED,
			"it may be from before the restore; sign it "
			"again with a validity of 24 hours (--valid 86400)");
	if (tx->payload.kind != PAYLOAD_VOTE)
		return ERR_OK;
	for (uint32_t i = 0; i < tx->payload.vote.count; i++) {
		const struct ballot *b = &tx->payload.vote.ballots[i];
		const struct proposal *p = governance_proposal(g, b->proposal);
		const uint32_t voter = ballot_voter(b, signer);

		if (p && p->state == STATE_VOTING &&
		    voter < governance_account_count(g) &&
		    governance_ballot_of(g, b->proposal, voter, NULL))
			return err_set(
				text, ERR_EXPIRED,
				"the ballot may be from before the restore, so "
				"it cannot replace a ballot; sign it again "
				"with a validity of 24 hours (--valid 86400)");
	}
	return ERR_OK;
}

static enum err find_signer(const struct ledger *l,
			    struct governance_context *ctx, const struct tx *tx,
			    struct err_text *text)
{
	enum err err;

	if (tx->payload.kind == PAYLOAD_RECOVER)
		return find_recovered(l, ctx, tx, text);
	if (!governance_find_account(l->governance, &ctx->account,
				     &tx->account))
		return find_pending(l, ctx, tx, text);
	err = check_key(l, ctx, tx, text);
	if (!err)
		err = check_nonce(l, ctx->account, tx, text);
	return err ? err
		   : check_after_gap(l->governance, ctx->account, tx, text);
}

/* SPEC members 9: before version 6 a long description is above the bound of a
 * field that exists, and clients are told that. */
static enum err admit_version(const struct governance *g, uint64_t height,
			      const struct payload *payload,
			      struct err_text *text)
{
	if (payload_is_long(payload) &&
	    governance_protocol(g, height) < PROTOCOL_LONG_DESCRIPTIONS)
		return err_set(text, ERR_TOO_LARGE,
			       "a description of more than %u bytes requires "
			       "protocol version %u",
			       LIMIT_SHORT_DESCRIPTION_BYTES,
			       PROTOCOL_LONG_DESCRIPTIONS);
	return governance_check_version(g, height, payload, text);
}

bool ledger_is_charged(const struct ledger *l, uint32_t account,
		       const struct tx *tx)
{
	return budget_applies(l->governance) &&
	       !budget_exempts(l->governance, account, &tx->payload,
			       tx->raw.size);
}

uint32_t ledger_bytes_used(const struct ledger *l, uint32_t account,
			   uint64_t now_ms)
{
	return budget_used(l->governance, l->usage[account], now_ms);
}

/* SPEC transactions 5. */
enum err ledger_admit(const struct ledger *l, uint32_t *account,
		      const struct tx *tx, uint64_t now_ms,
		      struct err_text *text)
{
	const struct ledger_block *last = &l->globals.last;
	uint64_t later = now_ms > last->time_ms ? now_ms : last->time_ms;
	struct governance_context ctx = {
		.nonce = tx->nonce,
		.height = last->height,
		/* A genesis may have the time 0, which no block has. */
		.time_ms = last->time_ms ? last->time_ms : 1,
		.admits = true,
		.clock_ms = now_ms,
	};
	enum err err;

	if (tx->valid_until_ms < later)
		return err_set(text, ERR_EXPIRED, "valid until %llu, now %llu",
			       (unsigned long long)tx->valid_until_ms,
			       (unsigned long long)later);
	if (tx->valid_until_ms - later > LIMIT_VALIDITY_MS)
		return err_set(text, ERR_VALIDITY_TOO_LONG,
			       "valid until %llu, now %llu",
			       (unsigned long long)tx->valid_until_ms,
			       (unsigned long long)later);
	/* Before the nonce: a node may seal what seems to come again. */
	err = admit_version(l->governance, ctx.height, &tx->payload, text);
	if (!err)
		err = find_signer(l, &ctx, tx, text);
	if (err)
		return err;
	if (account)
		*account = ctx.account;
	err = check_budget(l, &ctx, tx, text);
	return err ? err
		   : governance_check(l->governance, &ctx, &tx->payload, text);
}

/* ---- Blocks ---- */

/* The last block made a checkpoint due: anchors are made of some. Says the same
 * whether this node ran when it did, or read the state since. */
static void note_checkpoint(struct ledger *l)
{
	struct checkpoint checkpoint;
	struct hash digest;

	if (l->globals.last.height == 0 ||
	    l->globals.checkpoint_height != l->globals.last.height ||
	    !governance_wants_checkpoints(l->governance))
		return;
	globals_checkpoint(&checkpoint, &l->globals);
	statetree_root(l->tree, &checkpoint.state_root);
	checkpoint_digest(&digest, &l->genesis, &checkpoint);
	if (globals_is_early(&l->globals))
		governance_note_early_checkpoint(l->governance,
						 checkpoint.height, &digest,
						 &checkpoint.state_root);
	else
		governance_note_checkpoint(l->governance, checkpoint.height,
					   &digest, &checkpoint.state_root);
}

enum err ledger_block_check(const struct ledger *l,
			    const struct ledger_block *block,
			    struct err_text *text)
{
	const struct ledger_block *last = &l->globals.last;

	if (block->height != last->height + 1)
		return err_set(text, ERR_BAD_BLOCK,
			       "its height is %llu and the last height is %llu",
			       (unsigned long long)block->height,
			       (unsigned long long)last->height);
	if (block->time_ms == 0 || block->time_ms < last->time_ms)
		return err_set(text, ERR_BAD_BLOCK,
			       "its time is %llu and the last time is %llu",
			       (unsigned long long)block->time_ms,
			       (unsigned long long)last->time_ms);
	if (!governance_takes_epoch(l->governance, block->epoch))
		return err_set(text, ERR_BAD_BLOCK,
			       "its consensus epoch %u is neither the current "
			       "one nor a prepared next one",
			       block->epoch);
	return ERR_OK;
}

void ledger_block_begin(struct ledger *l, const struct ledger_block *block)
{
	assert(!l->in_block);
	assert(ledger_block_check(l, block, NULL) == ERR_OK);
	if (l->checkpoint_due && !l->checkpoint_rooted) {
		statetree_root(l->tree, &l->checkpoint_state);
		l->checkpoint_rooted = true;
	}
	note_checkpoint(l);
	while (!l->holds_ballots && governance_release(l->governance))
		continue;
	l->in_block = true;
	l->block = *block;
	l->result_count = 0;
	merkle_init(&l->result_leaves);
	governance_note_block(l->governance, block->epoch, block->proposer);
	if (block->seals)
		governance_note_seal(l->governance);
	governance_note_gap(l->governance, l->globals.last.time_ms,
			    block->time_ms);
	if (block->follows_gap)
		gap_begin(l->governance,
			  (struct history_gap){l->globals.last.time_ms,
					       block->time_ms});
	governance_note_digest(l->governance, &block->digest);
	governance_advance(l->governance, block->height, block->time_ms);
	l->cut.height = block->height;
	l->cut.allowance = governance_protocol(l->governance, block->height) >=
					   PROTOCOL_DEFERRED_VOTES
				   ? l->closing_records
				   : UINT64_MAX;
}

bool ledger_work_some(struct ledger *l, uint32_t budget)
{
	bool done;

	assert(l->in_block);
	done = governance_work(l->governance, budget);
	make_windows(l);
	return done;
}

void ledger_result_leaf(struct hash *out, const struct hash *tx, enum err code)
{
	uint8_t input[HASH_BYTES + 4];
	struct writer w;

	writer_init(&w, input, sizeof(input));
	write_bytes(&w, tx->b, HASH_BYTES);
	write_u32(&w, (uint32_t)code);
	hash_bytes(out, RESULT_DOMAIN, input, w.size);
}

static void add_result(struct ledger *l, const struct ledger_result *result)
{
	struct hash leaf;

	if (l->result_count == l->result_room) {
		l->result_room = l->result_room * 2 + 64;
		l->results = mem_resize(l->results,
					l->result_room * sizeof(*result));
	}
	l->results[l->result_count++] = *result;
	l->last_is_open = true;
	ledger_result_leaf(&leaf, &result->id, result->code);
	merkle_add(&l->result_leaves, &leaf);
}

static void mark_window(struct ledger *l, uint32_t account)
{
	if (l->window_changed[account])
		return;
	l->window_changed[account] = true;
	if (l->changed_count == l->changed_room) {
		l->changed_room = l->changed_room * 2 + 64;
		l->changed = mem_resize(l->changed,
					l->changed_room * sizeof(uint32_t));
	}
	l->changed[l->changed_count++] = account;
}

static void use_nonce(struct ledger *l, uint32_t account, uint64_t nonce)
{
	nonce_use(&l->windows[account], nonce);
	mark_window(l, account);
}

/* A proxy's ballot changes the number of ballots in its member's record. */
static void mark_voters(struct ledger *l, uint32_t signer,
			const struct payload *p)
{
	for (uint32_t i = 0; p->kind == PAYLOAD_VOTE && i < p->vote.count; i++)
		if (ballot_voter(&p->vote.ballots[i], signer) != signer)
			mark_window(l,
				    ballot_voter(&p->vote.ballots[i], signer));
}

/* What the last transaction left to do is done, and its last event told. */
static void end_last(struct ledger *l)
{
	while (!ledger_work_some(l, UINT32_MAX))
		continue;
	if (l->last_is_open)
		governance_events(l->governance,
				  &l->results[l->result_count - 1].event_end);
	l->last_is_open = false;
}

/* A refused transaction also takes space in its block, so it is charged even if
 * its kind is exempt. */
static enum err apply_within_budget(struct ledger *l, uint32_t *proposal,
				    const struct governance_context *ctx,
				    const struct tx *tx, struct err_text *text)
{
	const bool charged =
		!ctx->pending_key && ledger_is_charged(l, ctx->account, tx);
	enum err err = charged ? check_budget(l, ctx, tx, text) : ERR_OK;

	if (!err)
		err = governance_apply(l->governance, proposal, ctx,
				       &tx->payload, text);
	if (!err)
		mark_voters(l, ctx->account, &tx->payload);
	if (charged || (err && budget_applies(l->governance)))
		budget_charge(l->governance, &l->usage[ctx->account],
			      budget_charge_of(&tx->payload, tx->raw.size));
	return err;
}

/* SPEC ledger 3.2. */
enum err ledger_apply_tx(struct ledger *l, enum err *code, const struct tx *tx,
			 struct tx_place place, struct err_text *text)
{
	struct governance_context ctx = {
		.nonce = tx->nonce,
		.height = l->block.height,
		.time_ms = l->block.time_ms,
	};
	struct ledger_result result = {
		.id = tx->id,
		.nonce = tx->nonce,
		.place = place,
	};
	enum err err;

	assert(l->in_block);
	end_last(l);
	if (tx->valid_until_ms < l->block.time_ms)
		return err_set(text, ERR_EXPIRED,
			       "valid until %llu, block time %llu",
			       (unsigned long long)tx->valid_until_ms,
			       (unsigned long long)l->block.time_ms);
	err = find_signer(l, &ctx, tx, text);
	if (err == ERR_REPLAY && !ctx.new_key && !ctx.pending_key)
		governance_note_replay(l->governance, ctx.account);
	if (err)
		return err;
	if (ctx.pending_key)
		mark_window(l, ctx.account); /* It counts the ballots, too. */
	else
		use_nonce(l, ctx.account, tx->nonce);
	governance_events(l->governance, &result.event_begin);
	result.account = ctx.account;
	result.code = apply_within_budget(l, &result.proposal, &ctx, tx, text);
	make_windows(l);
	if (result.code)
		result.proposal = 0;
	add_result(l, &result);
	if (code)
		*code = result.code;
	return ERR_OK;
}

bool ledger_block_flush_some(struct ledger *l, const struct ledger_sink *sink,
			     uint32_t budget)
{
	struct outlet o = {l, sink};

	assert(l->in_block);
	end_last(l);
	return emit_windows(l, &o, budget) &&
	       governance_flush_some(l->governance, emit, &o, budget) &&
	       close_votes(&o, budget);
}

void ledger_block_end(struct ledger *l, struct ledger_update *up,
		      const struct ledger_sink *sink)
{
	assert(l->in_block);
	end_last(l);
	governance_settle(l->governance);
	l->in_block = false;
	up->block = l->block;
	up->results = l->results;
	up->result_count = l->result_count;
	merkle_root(&up->results_root, &l->result_leaves);
	up->events = governance_events(l->governance, &up->event_count);
	globals_advance(&l->globals, ledger_params(l),
			governance_protocol(l->governance, l->block.height),
			up);
	up->checkpoint_due = l->globals.checkpoint_height == l->block.height;
	if (up->checkpoint_due) {
		l->checkpoint_due = true;
		l->checkpoint_rooted = false;
	}
	emit_all(l, sink);
}

void ledger_hold_ballots(struct ledger *l)
{
	l->holds_ballots = true;
}

void ledger_release_ballots(struct ledger *l)
{
	governance_release(l->governance);
}

void ledger_defer_votes(struct ledger *l, uint64_t records)
{
	l->closing_records = records;
}

bool ledger_is_deferred(const struct ledger *l, uint32_t number)
{
	return vote_cut_deferred(&l->cut, number) != NULL;
}

struct vote_cut *ledger_vote_cut(struct ledger *l)
{
	return &l->cut;
}

void ledger_release_deferred(struct ledger *l)
{
	governance_release_vote(l->governance, l->cut.deferred->number);
	vote_cut_release(&l->cut);
}

/* ---- State root and checkpoints ---- */

bool ledger_root_some(struct ledger *l, uint32_t budget)
{
	assert(!l->in_block);
	return statetree_hash_some(l->tree, budget);
}

void ledger_root(struct ledger *l, struct hash *out)
{
	assert(!l->in_block);
	statetree_root(l->tree, out);
}

bool ledger_is_in_block(const struct ledger *l)
{
	return l->in_block;
}

bool ledger_checkpoint_is_due(const struct ledger *l)
{
	return l->checkpoint_due;
}

bool ledger_checkpoint(struct ledger *l, struct checkpoint *out)
{
	if (!l->checkpoint_due)
		return false;
	globals_checkpoint(out, &l->globals);
	if (!l->checkpoint_rooted)
		statetree_root(l->tree, &l->checkpoint_state);
	out->state_root = l->checkpoint_state;
	l->checkpoint_due = false;
	l->checkpoint_rooted = false;
	return true;
}

enum err ledger_prove(struct ledger *l, struct statetree_proof *out,
		      struct arena *arena, struct bytes key)
{
	assert(!l->in_block);
	return statetree_prove(l->tree, out, arena, key);
}

/* ---- Queries ---- */

const struct hash *ledger_genesis_hash(const struct ledger *l)
{
	return &l->genesis;
}

const struct ledger_block *ledger_last_block(const struct ledger *l)
{
	return &l->globals.last;
}

const struct governance *ledger_governance(const struct ledger *l)
{
	return l->governance;
}

const struct network_params *ledger_params(const struct ledger *l)
{
	return &governance_settings(l->governance)->network;
}

struct nonce_window ledger_nonces(const struct ledger *l, uint32_t account)
{
	assert(account < governance_account_count(l->governance));
	return l->windows[account];
}

uint64_t ledger_checkpoint_height(const struct ledger *l)
{
	return l->globals.checkpoint_height;
}

bool ledger_checkpoint_is_early(const struct ledger *l)
{
	return globals_is_early(&l->globals);
}

uint64_t ledger_result_count(const struct ledger *l)
{
	return l->globals.result_count;
}

size_t ledger_memory(const struct ledger *l)
{
	return sizeof(*l) + statetree_memory(l->tree) +
	       l->window_room * (sizeof(*l->windows) + sizeof(*l->usage) +
				 sizeof(*l->window_changed)) +
	       l->changed_room * sizeof(*l->changed) +
	       l->result_room * sizeof(*l->results);
}

struct statetree *ledger_tree(struct ledger *l)
{
	return l->tree;
}

uint64_t ledger_checkpoint_deadline_ms(const struct ledger *l)
{
	return globals_deadline_ms(
		&l->globals, ledger_params(l),
		governance_protocol(l->governance, l->globals.last.height + 1));
}
