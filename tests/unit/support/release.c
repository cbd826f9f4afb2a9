/* Minimal ledger program for test_releases.sh. It is compiled once with the
 * current parameters and once with those of a hypothetical future release.
 *
 * usage: release found GENESIS [NAME=VALUE]...  write a genesis
 *        release hash GENESIS                   print its hash
 *        release run GENESIS DATA BLOCKS        run; print height and root
 *        release get GENESIS DATA NAME          print a parameter in force
 *
 * Every network goes through the same sequence of proposals, PLAN. */
#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "tests/unit/support/ledger_fixture.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The protocol version of the future release. Every test network decides to
 * upgrade to it. */
#define COMING	      1000u
#define COMING_HEIGHT 40u
/* A longer gap between blocks would count as a halt, and extend the votes. */
#define GAP_MS (10 * MS_SECOND)

static struct err_text why;

/* The highest protocol version of this build. */
static uint32_t supported_version(void)
{
	return governance_param_find("later.sample") < PARAM_COUNT
		       ? COMING
		       : PROTOCOL_VERSION;
}

static int refuse(void)
{
	fprintf(stderr, "%s\n", why.text);
	return 1;
}

/* ---- Genesis ---- */

static int found(const char *path, char **settings)
{
	struct world *w = world_new();
	enum err err = ERR_OK;

	for (; !err && *settings; settings++) {
		char *equals = strchr(*settings, '=');

		*equals = '\0';
		err = genesis_param_set(&w->genesis, *settings,
					strtoull(equals + 1, NULL, 10), &why);
	}
	if (!err)
		err = genesis_json_write(&w->genesis, path, &why);
	world_free(w);
	return err ? refuse() : 0;
}

static struct world *read_genesis(const char *path)
{
	struct world *w = mem_alloc(sizeof(*w));

	genesis_init(&w->genesis);
	if (genesis_json_read(&w->genesis, path, &why))
		exit(refuse());
	return w;
}

static int print_hash(const char *path)
{
	struct world *w = read_genesis(path);
	char hex[HASH_HEX_BYTES];

	genesis_hash(&w->hash, &w->genesis);
	hash_hex(hex, &w->hash);
	puts(hex);
	world_free(w);
	return 0;
}

/* ---- Data file: key size, key, value size and value of each record ---- */

static struct bytes single(const struct world *w, uint8_t key)
{
	for (size_t i = 0; i < w->disk.count; i++)
		if (w->disk.records[i].key_size == 1 &&
		    w->disk.records[i].key[0] == key)
			return value_of(&w->disk.records[i]);
	return (struct bytes){NULL, 0};
}

static void check_version(const struct world *w)
{
	enum err err = ledger_check_version(single(w, 'L'), single(w, 'S'),
					    supported_version(), &why);

	if (!err)
		return;
	fprintf(stderr, "%s: ", error_info(err)->name);
	exit(refuse());
}

static struct world *open_data(const char *genesis, const char *path)
{
	struct world *w = read_genesis(genesis);
	FILE *in = fopen(path, "rb");
	int size;

	while (in && (size = getc(in)) != EOF) {
		struct record *r = &w->disk.records[w->disk.count++];
		uint32_t value;

		r->key_size = (size_t)size;
		if (fread(r->key, 1, r->key_size, in) != r->key_size ||
		    fread(&value, sizeof(value), 1, in) != 1)
			exit(2);
		r->value_size = value;
		r->value = mem_alloc(value + 1);
		if (fread(r->value, 1, value, in) != value)
			exit(2);
	}
	if (in)
		fclose(in);
	check_version(w);
	world_start(w);
	return w;
}

static void save_data(const struct world *w, const char *path)
{
	FILE *out = fopen(path, "wb");

	if (!out)
		exit(2);
	for (size_t i = 0; i < w->disk.count; i++) {
		const struct record *r = &w->disk.records[i];
		uint32_t value = (uint32_t)r->value_size;

		putc((int)r->key_size, out);
		fwrite(r->key, 1, r->key_size, out);
		fwrite(&value, sizeof(value), 1, out);
		fwrite(r->value, 1, value, out);
	}
	if (fclose(out) != 0)
		exit(2);
}

/* ---- Scenario ---- */

/* Each proposal is submitted, approved by all, executed and in force within
 * PHASES blocks. */
static const struct plan {
	enum proposal_type type;
	const char *description;
	const char *parameter; /* NULL: an upgrade to COMING */
	uint64_t value;
} PLAN[] = {
	{TYPE_PARAMETER, "", "proposal.max_open", 5},
	{TYPE_PARAMETER, "", "later.sample", 9},
	{TYPE_EMERGENCY, "", "later.sample", 9},
	{TYPE_PARAMETER, "Of later.sample I say nothing.", "proposal.max_open",
	 6},
	{TYPE_TECHNICAL, "", NULL, 0},
};
#define PHASES 6

static struct bytes bytes_of(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static struct action action_of(const struct plan *plan)
{
	struct action a = {.kind = ACTION_UPGRADE};

	if (plan->parameter) {
		a.kind = ACTION_PARAMETER;
		a.parameter.key = bytes_of(plan->parameter);
		a.parameter.value = plan->value;
	} else {
		a.upgrade.version = COMING;
		a.upgrade.height = COMING_HEIGHT;
	}
	return a;
}

static void submit_plan(struct world *w, const struct plan *plan)
{
	const struct action action = action_of(plan);
	struct payload p = submit();
	struct tx tx;

	p.submit.type = plan->type;
	p.submit.description = bytes_of(plan->description);
	p.submit.actions = (struct action_list){&action, 1};
	tx = tx_of(0, ledger_nonces(w->l, 0).base, p);
	printf("%s: %s\n", plan->parameter ? plan->parameter : "upgrade",
	       error_info(block_of(w, &tx))->name);
}

static void vote_for_last(struct world *w)
{
	const struct governance *g = ledger_governance(w->l);
	const struct ballot ballot = {
		.proposal = governance_proposal_count(g),
		.choice = CHOICE_FOR,
	};

	begin(w, 10);
	for (uint32_t i = 0; i < ACCOUNTS; i++) {
		struct tx tx =
			tx_of(i, ledger_nonces(w->l, i).base, vote(&ballot));

		if (apply(w, NULL, &tx))
			exit(2);
	}
	end(w);
}

static void next_block(struct world *w)
{
	uint64_t done = ledger_last_block(w->l)->height;
	size_t plan = done / PHASES % (sizeof(PLAN) / sizeof(PLAN[0]));

	switch (done % PHASES) {
	case 0:
		submit_plan(w, &PLAN[plan]);
		break;
	case 2:
		vote_for_last(w);
		break;
	default:
		idle(w, GAP_MS);
		break;
	}
}

static int run(const char *genesis, const char *data, const char *blocks)
{
	struct world *w = open_data(genesis, data);
	char hex[HASH_HEX_BYTES];
	struct hash root;

	for (unsigned long i = strtoul(blocks, NULL, 10); i > 0; i--)
		next_block(w);
	ledger_root(w->l, &root);
	hash_hex(hex, &root);
	printf("%" PRIu64 " %s\n", ledger_last_block(w->l)->height, hex);
	save_data(w, data);
	world_free(w);
	return 0;
}

static int get(const char *genesis, const char *data, const char *name)
{
	struct world *w = open_data(genesis, data);
	size_t index = governance_param_find(name);

	if (index < PARAM_COUNT)
		printf("%" PRIu64 "\n",
		       governance_params(ledger_governance(w->l))
			       ->value[index]);
	else if (network_param_find(name) < NETWORK_PARAM_COUNT)
		printf("%" PRIu64 "\n",
		       ledger_params(w->l)->value[network_param_find(name)]);
	world_free(w);
	return 0;
}

int main(int argc, char **argv)
{
	if (crypto_init())
		return 2;
	if (argc > 2 && strcmp(argv[1], "found") == 0)
		return found(argv[2], argv + 3);
	if (argc == 3 && strcmp(argv[1], "hash") == 0)
		return print_hash(argv[2]);
	if (argc == 5 && strcmp(argv[1], "run") == 0)
		return run(argv[2], argv[3], argv[4]);
	if (argc == 5 && strcmp(argv[1], "get") == 0)
		return get(argv[2], argv[3], argv[4]);
	return 2;
}
