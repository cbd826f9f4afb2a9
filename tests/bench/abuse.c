/* Benchmark of the worst day that 1 and 1,000 accounts can cause.
 *
 * usage: abuse [--all]
 *
 * Without --all, the three slowest runs with 1,000 accounts are omitted. Their
 * bytes in blocks are 1,000 times those of one account.
 *
 * Plays each strategy against the ledger alone, in a process of its own, with
 * the default parameters and with the preset "members". Every transaction must
 * be accepted. Prints one "name value unit" line per figure; doc/spec/costs.md
 * has the rules, and doc/internals/performance.md the method. */
#include "ledger/ledger.h"

#include "base/libc.h"
#include "base/protocol.h"
#include "crypto/table_hash.h"
#include "governance/proposals/actions.h"
#include "proto/codec_tx.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define ACCOUNTS_MAX 1000u
/* Other accounts, which open the votes: three each. */
#define PROPOSERS ((LIMIT_PROPOSALS_OPEN + 2) / 3)
/* The abusers together spend at most this many tokens on new accounts. */
#define SPARE_TOKENS	1000000u
#define BLOCK_BYTES	(4u << 20)
#define BLOCK_BYTES_MAX ((uint64_t)LIMIT_BLOCK_BATCHES * LIMIT_BATCH_BYTES)
#define RECORD_SLOTS	(1u << 22)
#define BASELINE	8u /* the last protocol version without a budget */
/* The same slices as in the node. */
#define WORK_UNITS    1024u
#define FLUSH_RECORDS 512u
#define ROOT_HASHES   1024u

enum key_group { KEY_GENESIS = 1, KEY_NEW };

/* The latest size of a record that the ledger has given to its store. */
struct record {
	uint32_t size; /* of key and value; 0 after its removal */
	uint8_t key_size;
	uint8_t key[STATETREE_KEY_BYTES];
};

struct sizes {
	double stored, state, memory;
};

struct day {
	char name[64];
	uint32_t accounts; /* the abusers; they have the first indexes */
	struct genesis genesis;
	struct ledger *l;
	struct ledger_sink sink;
	struct record *records;
	uint32_t record_count, record_slots;
	struct arena arena;
	struct ledger_block block;
	uint64_t txs, bytes, block_start_bytes;
	uint32_t new_keys;
	bool timed; /* everything goes into one block */
	double total_s, longest_s;
};

static uint8_t filler[LIMIT_DESCRIPTION_BYTES];

static void must(enum err e)
{
	if (e == ERR_OK)
		return;
	fprintf(stderr, "abuse: %s\n", error_info(e)->sentence);
	exit(1);
}

/* ---- Measuring ---- */

static struct record *record_of(struct day *d, struct bytes key)
{
	uint32_t at = table_hash(key.data, key.size) % d->record_slots;
	struct record *r;

	while ((r = &d->records[at])->key_size > 0) {
		if (r->key_size == key.size &&
		    memcmp(r->key, key.data, key.size) == 0)
			return r;
		at = (at + 1) % d->record_slots;
	}
	must(++d->record_count < d->record_slots ? ERR_OK : ERR_NO_MEMORY);
	r->key_size = (uint8_t)key.size;
	memcpy(r->key, key.data, key.size);
	return r;
}

static void put_record(void *context, struct bytes key, struct bytes value)
{
	record_of(context, key)->size = (uint32_t)(key.size + value.size);
}

static void remove_record(void *context, struct bytes key)
{
	record_of(context, key)->size = 0;
}

static double resident_bytes(void)
{
	FILE *file = fopen("/proc/self/status", "r");
	char line[128];
	double kib = 0;

	must(file ? ERR_OK : ERR_IO);
	while (fgets(line, sizeof(line), file))
		if (strncmp(line, "RssAnon:", 8) == 0)
			kib = strtod(line + 8, NULL);
	fclose(file);
	return kib * 1024;
}

static struct sizes measure(const struct day *d)
{
	struct sizes s = {0};
	struct statetree_value value;

	for (uint32_t i = 0; i < d->record_slots; i++) {
		const struct record *r = &d->records[i];

		s.stored += r->size;
		if (r->size > 0 &&
		    statetree_get(ledger_tree(d->l), &value,
				  (struct bytes){r->key, r->key_size}))
			s.state += r->size;
	}
	libc_release_free_memory();
	s.memory = resident_bytes();
	return s;
}

static double cpu_s(void)
{
	struct timespec t;

	must(clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t) ? ERR_IO : ERR_OK);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static double step_begin(const struct day *d)
{
	return d->timed ? cpu_s() : 0;
}

/* End one uninterrupted step of the ledger, and begin the next. */
static double step_end(struct day *d, double began)
{
	double now = step_begin(d);

	d->total_s += now - began;
	if (now - began > d->longest_s)
		d->longest_s = now - began;
	return now;
}

static double verification_s(void)
{
	const unsigned rounds = 2000;
	struct secret_key *key = secret_key_new();
	struct signature signature;
	double began;

	sign_message(&signature, key, filler, HASH_BYTES);
	began = cpu_s();
	for (unsigned i = 0; i < rounds; i++)
		must(sign_verify(secret_key_public(key), filler, HASH_BYTES,
				 &signature)
			     ? ERR_OK
			     : ERR_BAD_SIGNATURE);
	secret_key_free(&key);
	return (cpu_s() - began) / rounds;
}

/* ---- The ledger ---- */

/* Keys ascend with their numbers, as lists of keys must. */
static struct public_key key_of(enum key_group group, uint32_t number)
{
	struct public_key key = {{0}};
	struct writer w;

	writer_init(&w, key.b, sizeof(key.b));
	write_u8(&w, (uint8_t)group);
	write_u32(&w, number);
	return key;
}

static void begin_block(struct day *d, uint64_t later_ms)
{
	d->block.height++;
	d->block.time_ms += later_ms;
	d->block_start_bytes = d->bytes;
	ledger_block_begin(d->l, &d->block);
}

static void end_block(struct day *d)
{
	struct ledger_update up;
	double at = step_begin(d);

	while (!ledger_block_flush_some(d->l, &d->sink, FLUSH_RECORDS))
		at = step_end(d, at);
	ledger_block_end(d->l, &up, &d->sink);
	at = step_end(d, at);
	while (d->timed && !ledger_root_some(d->l, ROOT_HASHES))
		at = step_end(d, at);
	step_end(d, at);
}

static void next_block(struct day *d, uint64_t later_ms)
{
	end_block(d);
	begin_block(d, later_ms);
}

static uint64_t param(const struct day *d, enum param_global which)
{
	return governance_param_global(&d->genesis.governance, which);
}

static bool has_budget(const struct day *d)
{
	return d->genesis.protocol >= PROTOCOL_BYTE_BUDGET;
}

/* Apply a transaction with its real size, but without a signature. Returns
 * false, and applies nothing, if the budget or the timed block is full. */
static bool send_tx(struct day *d, uint32_t account, struct payload payload)
{
	struct tx tx = {.account = key_of(KEY_GENESIS, account),
			.nonce = ledger_nonces(d->l, account).base,
			.valid_until_ms = d->block.time_ms + MS_HOUR,
			.payload = payload};
	enum err code;
	double at;

	arena_reset(&d->arena);
	must(codec_tx_encode_body(&tx.body, &d->arena, &payload, &tx.account,
				  tx.nonce, tx.valid_until_ms, NULL));
	tx.raw.size = tx.body.size + TX_ENVELOPE_BYTES -
		      (tx.body.size < 1u << 14) - (tx.body.size < 1u << 7);
	if (ledger_is_charged(d->l, account, &tx) &&
	    ledger_bytes_used(d->l, account, 0) + tx.raw.size >
		    param(d, PARAM_BYTES_PER_EPOCH))
		return false;
	if (d->timed && d->bytes + tx.raw.size > BLOCK_BYTES_MAX)
		return false;
	at = step_begin(d);
	must(ledger_apply_tx(d->l, &code, &tx, (struct tx_place){0, 0}, NULL));
	must(code);
	while (!ledger_work_some(d->l, WORK_UNITS))
		at = step_end(d, at);
	step_end(d, at);
	d->txs++;
	d->bytes += tx.raw.size;
	if (!d->timed && d->bytes - d->block_start_bytes > BLOCK_BYTES)
		next_block(d, 1);
	return true;
}

static void make_ledger(struct day *d, bool members, uint32_t protocol)
{
	struct genesis *g = &d->genesis;
	struct public_key key;

	genesis_init(g);
	g->protocol = protocol;
	g->time_ms = d->block.time_ms = UINT64_C(1767225600000);
	for (uint32_t i = 0; i <= d->accounts + PROPOSERS; i++) {
		key = key_of(KEY_GENESIS, i);
		must(genesis_add_account(g, &key, SPARE_TOKENS * TOKEN, 0, "",
					 NULL));
		if (members && i < d->accounts && i < LIMIT_REGISTRARS)
			g->registrars.members[g->registrars.count++] = key;
	}
	must(genesis_add_validator(g, &key, 1, "v", NULL));
	if (members) {
		g->registrars.threshold = 1;
		genesis_preset_members(g);
	}
	d->record_slots = d->accounts == 1 && has_budget(d) ? RECORD_SLOTS / 64
							    : RECORD_SLOTS;
	/* Resident from the start, so that it is not taken for the ledger's. */
	d->records = mem_map(d->record_slots * sizeof(*d->records));
	memset(d->records, 0, d->record_slots * sizeof(*d->records));
	d->sink = (struct ledger_sink){
		.put = put_record, .remove = remove_record, .context = d};
	arena_init(&d->arena, 2 * CODEC_TX_ARENA_BYTES);
	must(ledger_new(&d->l, g, &d->sink, NULL));
	begin_block(d, 1);
}

/* ---- Strategies ---- */

static struct bytes text(size_t size)
{
	return (struct bytes){filler, size};
}

static struct payload draft(size_t description, uint32_t action_count)
{
	static struct action actions[LIMIT_ACTIONS];

	for (uint32_t i = 0; i < action_count; i++)
		actions[i] = (struct action){
			.kind = ACTION_TEXT,
			.text = {text(LIMIT_ACTION_TEXT_BYTES)}};
	return (struct payload){.kind = PAYLOAD_SUBMIT,
				.submit = {.type = TYPE_STANDARD,
					   .draft = true,
					   .title = text(LIMIT_TITLE_BYTES),
					   .description = text(description),
					   .actions = {actions, action_count}}};
}

static uint32_t last_proposal(const struct day *d)
{
	return governance_proposal_count(ledger_governance(d->l));
}

static void open_votes(struct day *d)
{
	struct payload p = draft(0, 0);

	p.submit.draft = false;
	for (uint32_t i = 0; i < LIMIT_PROPOSALS_OPEN; i++)
		send_tx(d, d->accounts + i % PROPOSERS, p);
	next_block(d, MS_DAY);
}

static void create_one_draft_each(struct day *d)
{
	for (uint32_t a = 0; a < d->accounts; a++)
		send_tx(d, a, draft(0, 0));
}

/* Cast and change every ballot as often as the rules allow, each time in a
 * transaction of its own, and with the longest reason while the budget lasts.
 */
static void play_ballots(struct day *d)
{
	static bool exhausted[ACCOUNTS_MAX];
	struct ballot b = {.choice = CHOICE_FOR, .has_id = true};
	const struct payload p = {.kind = PAYLOAD_VOTE,
				  .vote = {.ballots = &b, .count = 1}};

	for (b.proposal = 1; b.proposal <= LIMIT_PROPOSALS_OPEN; b.proposal++) {
		b.id = governance_proposal(ledger_governance(d->l), b.proposal)
			       ->id;
		for (uint32_t a = 0; a < d->accounts; a++) {
			for (uint32_t i = 0; i <= LIMIT_BALLOT_CHANGES;) {
				b.reason = text(i > 0 && exhausted[a]
							? 0
							: LIMIT_REASON_BYTES);
				if (send_tx(d, a, p))
					i++;
				else
					exhausted[a] = true;
			}
		}
	}
}

/* A change without a reason deletes the earlier reason, so cast each ballot
 * only once. */
static void play_reasons(struct day *d)
{
	struct ballot b = {.choice = CHOICE_FOR,
			   .reason = text(LIMIT_REASON_BYTES)};
	const struct payload p = {.kind = PAYLOAD_VOTE,
				  .vote = {.ballots = &b, .count = 1}};

	for (b.proposal = 1; b.proposal <= LIMIT_PROPOSALS_OPEN; b.proposal++)
		for (uint32_t a = 0; a < d->accounts; a++)
			send_tx(d, a, p);
}

/* Create as many drafts as the quota allows, and cancel each of them. With a
 * budget, the drafts are small enough for all of them to fit. */
static void play_cancel(struct day *d)
{
	const uint64_t count = param(d, PARAM_PROPOSAL_MAX_PER_EPOCH);
	const uint64_t long_count =
		has_budget(d) ? 0 : param(d, PARAM_PROPOSAL_LONG_PER_EPOCH);
	struct payload cancel = {.kind = PAYLOAD_CANCEL,
				 .cancel.reason = text(LIMIT_REASON_BYTES)};

	for (uint32_t a = 0; a < d->accounts; a++) {
		for (uint64_t i = 0; i < count; i++) {
			send_tx(d, a,
				draft(i < long_count
					      ? LIMIT_DESCRIPTION_BYTES
					      : LIMIT_SHORT_DESCRIPTION_BYTES,
				      has_budget(d) ? 2 : LIMIT_ACTIONS));
			cancel.cancel.proposal = last_proposal(d);
			send_tx(d, a, cancel);
		}
	}
}

/* Keep as many drafts as the rules allow. Their actions stay in memory. */
static void play_drafts(struct day *d)
{
	const uint64_t count = param(d, PARAM_PROPOSAL_MAX_OPEN);
	const size_t size = count <= param(d, PARAM_PROPOSAL_LONG_PER_EPOCH)
				    ? LIMIT_DESCRIPTION_BYTES
				    : LIMIT_SHORT_DESCRIPTION_BYTES;

	for (uint32_t a = 0; a < d->accounts; a++)
		for (uint64_t i = 0; i < count; i++)
			send_tx(d, a, draft(size, LIMIT_ACTIONS));
}

static void invite_all(struct day *d, uint32_t registrar)
{
	static struct public_key keys[LIMIT_INVITATIONS];
	const struct payload p = {
		.kind = PAYLOAD_REGISTER_ACT,
		.register_act = {.kind = REGISTER_INVITE,
				 .keys = {keys, LIMIT_INVITATIONS}}};

	for (uint64_t left = param(d, PARAM_INVITATION_MAX_PER_EPOCH);
	     left >= LIMIT_INVITATIONS; left -= LIMIT_INVITATIONS) {
		for (uint32_t i = 0; i < LIMIT_INVITATIONS; i++)
			keys[i] = key_of(KEY_NEW, d->new_keys++);
		send_tx(d, registrar, p);
	}
}

static void fund_all(struct day *d, uint32_t account)
{
	struct payload p = {.kind = PAYLOAD_TRANSFER,
			    .transfer.amount =
				    param(d, PARAM_ACCOUNT_MIN_STAKE)};
	uint64_t left = SPARE_TOKENS * TOKEN / d->accounts / p.transfer.amount;

	do {
		crypto_core_ed25519_from_uniform(
			p.transfer.to.b, key_of(KEY_NEW, d->new_keys++).b);
	} while (send_tx(d, account, p) && --left > 0);
}

/* Create accounts: as registrars by invitation, and otherwise by transfer. */
static void play_accounts(struct day *d)
{
	for (uint32_t a = 0; a < d->genesis.registrars.count; a++)
		invite_all(d, a);
	for (uint32_t a = 0; !param(d, PARAM_MEMBERS_EQUAL) && a < d->accounts;
	     a++)
		fund_all(d, a);
}

/* One block with a full nonce window of full votes from every account. */
static void play_vote_block(struct day *d)
{
	struct ballot ballots[LIMIT_TX_BALLOTS];
	const struct payload p = {.kind = PAYLOAD_VOTE,
				  .vote = {ballots, LIMIT_TX_BALLOTS}};

	for (uint32_t tx = 0; tx < LIMIT_NONCE_WINDOW; tx++) {
		for (uint32_t i = 0; i < LIMIT_TX_BALLOTS; i++)
			ballots[i] = (struct ballot){
				.proposal = 1 + (tx * LIMIT_TX_BALLOTS + i) %
							LIMIT_PROPOSALS_OPEN,
				.choice = 1 + tx / 8 % CHOICES};
		for (uint32_t a = 0; a < d->accounts; a++)
			send_tx(d, a, p);
	}
}

/* One block of amendments, whose texts the payload detector reads. */
static void play_text_block(struct day *d)
{
	struct payload p = {
		.kind = PAYLOAD_AMEND,
		.amend = {.title = text(LIMIT_TITLE_BYTES),
			  .description = text(LIMIT_SHORT_DESCRIPTION_BYTES)}};

	for (uint32_t tx = 0; tx < LIMIT_NONCE_WINDOW; tx++) {
		for (uint32_t a = 0; a < d->accounts; a++) {
			p.amend.proposal = 1 + a;
			if (!send_tx(d, a, p))
				return;
		}
	}
}

static const struct strategy {
	const char *name;
	void (*prepare)(struct day *d); /* not measured; may be NULL */
	void (*play)(struct day *d);
	bool timed;
	bool is_slow; /* with 1,000 accounts, played only with --all */
	/* Also played under BASELINE, up to this number of accounts. */
	uint32_t baseline_accounts;
} STRATEGIES[] = {
	{"ballots", open_votes, play_ballots, false, true, 1},
	{"reasons", open_votes, play_reasons, false, false, 0},
	{"cancel", NULL, play_cancel, false, false, ACCOUNTS_MAX},
	{"drafts", NULL, play_drafts, false, false, 0},
	{"accounts", NULL, play_accounts, false, false, 1},
	{"vote_block", open_votes, play_vote_block, true, false, 0},
	{"text_block", create_one_draft_each, play_text_block, true, false, 0},
};

/* ---- Running ---- */

static void show(const struct day *d, const char *figure, double value,
		 const char *unit)
{
	printf("%s_%s %.0f %s\n", d->name, figure, value, unit);
}

static void play(struct day *d, const struct strategy *s)
{
	struct sizes before, after;
	struct hash root;

	if (s->prepare)
		s->prepare(d);
	end_block(d);
	ledger_root(d->l, &root);
	before = measure(d);
	d->txs = d->bytes = 0;
	begin_block(d, 1);
	d->timed = s->timed;
	s->play(d);
	end_block(d);
	show(d, "txs", (double)d->txs, "transactions");
	show(d, "block_bytes", (double)d->bytes, "bytes");
	if (s->timed) {
		const double one_s = verification_s();

		show(d, "cpu", d->total_s / one_s, "verifications");
		show(d, "longest_step", d->longest_s / one_s, "verifications");
		return;
	}
	after = measure(d);
	show(d, "stored_bytes", after.stored - before.stored, "bytes");
	show(d, "state_bytes", after.state - before.state, "bytes");
	show(d, "memory_bytes", after.memory - before.memory, "bytes");
}

/* A new process starts without memory that an earlier run has freed. */
static void run(const struct strategy *s, uint32_t accounts, bool members,
		uint32_t protocol)
{
	static struct day d;
	int status = 1;
	pid_t child = fork();

	if (child == 0) {
		d.accounts = accounts;
		snprintf(d.name, sizeof(d.name), "abuse_%s_%s_%u", s->name,
			 members		? "members"
			 : protocol == BASELINE ? "v8"
						: "default",
			 accounts);
		make_ledger(&d, members, protocol);
		play(&d, s);
		exit(0);
	}
	if (child < 0 || waitpid(child, &status, 0) != child || status != 0) {
		fprintf(stderr, "abuse: the strategy %s failed\n", s->name);
		exit(1);
	}
}

static void run_strategies(uint32_t accounts, bool all)
{
	for (size_t i = 0; i < sizeof(STRATEGIES) / sizeof(*STRATEGIES); i++) {
		const struct strategy *s = &STRATEGIES[i];

		if (s->is_slow && !all)
			continue;
		run(s, accounts, false, PROTOCOL_VERSION);
		run(s, accounts, true, PROTOCOL_VERSION);
		if (all && accounts <= s->baseline_accounts)
			run(s, accounts, false, BASELINE);
	}
}

int main(int argc, char **argv)
{
	static const char words[] = "The members decide on this motion. ";
	const bool all = argc == 2 && strcmp(argv[1], "--all") == 0;

	must(argc == 1 || all ? crypto_init() : ERR_USAGE);
	for (size_t i = 0; i < sizeof(filler); i++)
		filler[i] = (uint8_t)words[i % (sizeof(words) - 1)];
	run_strategies(1, true);
	run_strategies(ACCOUNTS_MAX, all);
	return 0;
}
