/* Whatever comes in on the admin socket: the real server, its own socket, and
 * a backend that knows one small ledger and nothing else.
 *
 * The bytes are written as one connection's input and the answers are read
 * until the server has let go of it. Every line answered must be a JSON
 * object. */
#include "admin/admin.h"
#include "admin/methods/overview_text.h"
#include "base/arena.h"
#include "base/assert.h"
#include "ledger/genesis.h"
#include "ledger/ledger.h"
#include "monitor/readings.h"

#include <errno.h>
#include <ev.h>
#include <fcntl.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define FUZZ_LATE 64

struct fuzz_world {
	struct ev_loop *loop;
	struct ledger *ledger;
	struct admin_server *server;
	uint64_t late[FUZZ_LATE]; /* submissions answered at the end */
	unsigned late_count;
	char folder[64];
	struct sockaddr_un address;
};

static struct fuzz_world world;

static void back_status(void *ctx, struct admin_status *out)
{
	(void)ctx;
	memset(out, 0, sizeof(*out));
	out->version = "fuzz";
	out->chain_id = "fuzz-1";
	out->role = "observer";
}

static const struct ledger *back_ledger(void *ctx)
{
	(void)ctx;
	return world.ledger;
}

static size_t back_peers(void *ctx, struct admin_peer *out, size_t max)
{
	(void)ctx;
	(void)out;
	(void)max;
	return 0;
}

static enum err back_peer_add(void *ctx, const char *address,
			      struct err_text *text)
{
	(void)ctx;
	return err_set(text, ERR_PEER_ADDRESS, "%s", address);
}

static enum err back_peer(void *ctx, const struct public_key *id,
			  struct err_text *text)
{
	(void)ctx;
	(void)id;
	(void)text;
	return ERR_PEER_UNKNOWN;
}

static enum err back_peer_ban(void *ctx, const struct public_key *id,
			      uint64_t ban_ms, struct err_text *text)
{
	(void)ban_ms;
	return back_peer(ctx, id, text);
}

static void back_can_stop(void *ctx, uint64_t max_age_ms,
			  struct admin_stop *out)
{
	(void)ctx;
	(void)max_age_ms;
	out->missing[out->missing_count++].absence = "syncing";
}

static size_t back_validators(void *ctx, struct admin_validator *out,
			      size_t max, struct admin_quorum *quorum)
{
	quorum->is_verified = true;
	(void)ctx;
	assert(max > 0);
	memset(out, 0, sizeof(*out));
	return 1;
}

static size_t back_evidence(void *ctx, struct admin_evidence *out, size_t max)
{
	(void)ctx;
	(void)out;
	(void)max;
	return 0;
}

static void back_submit(void *ctx, struct bytes raw, enum admin_wait wait,
			uint64_t ticket, struct bucket *source)
{
	struct admin_submit_result result = {.refused = ERR_MALFORMED};

	(void)ctx;
	(void)wait;
	(void)source;
	if (raw.size % 2 == 0 || world.late_count == FUZZ_LATE)
		admin_submit_done(world.server, ticket, &result);
	else
		world.late[world.late_count++] = ticket;
}

static enum err back_matured(void *ctx, uint32_t account,
			     struct matured_lots *out)
{
	(void)ctx;
	*out = (struct matured_lots){account % 2, {{1, UINT64_MAX}}};
	return ERR_OK;
}

static enum err back_record(void *ctx, struct bytes key,
			    struct admin_bytes *out)
{
	(void)ctx;
	(void)key;
	(void)out;
	return ERR_NOT_FOUND;
}

static const struct admin_genesis *back_genesis(void *ctx)
{
	static const struct admin_genesis GENESIS = {
		.chain_id = "test",
		.head = {(const uint8_t *)"head", 4},
		.file = {(const uint8_t *)"{}", 2}};

	(void)ctx;
	return &GENESIS;
}

static enum err back_certified(void *ctx, struct admin_certified *out,
			       struct err_text *text)
{
	(void)ctx;
	(void)text;
	*out = (struct admin_certified){.current = true};
	return ERR_OK;
}

static enum err back_proof(void *ctx, uint64_t height,
			   struct admin_bytes *record,
			   struct statetree_proof *path, struct arena *arena,
			   struct bytes key)
{
	(void)height;
	if (back_record(ctx, key, record))
		*record = (struct admin_bytes){NULL, 0};
	return ledger_prove(world.ledger, path, arena, key);
}

static enum err back_block(void *ctx, uint64_t height, struct admin_block *out)
{
	(void)ctx;
	(void)height;
	(void)out;
	return ERR_NOT_FOUND;
}

/* Whatever is asked for, there are two. */
static enum err back_ids(void *ctx, const struct hash *from,
			 admin_id_sink *sink, void *arg)
{
	(void)ctx;
	if (sink(arg, from))
		sink(arg, from);
	return ERR_OK;
}

static enum err back_location(void *ctx, const struct hash *id,
			      struct admin_location *out)
{
	(void)ctx;
	(void)id;
	(void)out;
	return ERR_NOT_FOUND;
}

static enum err back_bytes(void *ctx, const struct hash *id,
			   struct admin_bytes *out)
{
	(void)ctx;
	(void)id;
	(void)out;
	return ERR_NOT_FOUND;
}

static bool back_reaches(void *ctx, const struct public_key *node,
			 uint64_t *height)
{
	(void)ctx;
	*height = 7;
	return node->b[0] % 2 == 0;
}

static enum err back_epoch_proof(void *ctx, uint32_t epoch,
				 struct admin_bytes *out)
{
	(void)epoch;
	return back_bytes(ctx, NULL, out);
}

static enum err back_checkpoint(void *ctx, uint64_t height,
				struct admin_checkpoint *out)
{
	(void)ctx;
	(void)height;
	(void)out;
	return ERR_NOT_FOUND;
}

static void back_overview(void *ctx, struct admin_overview *out)
{
	(void)ctx;
	readings_init(&out->readings);
}

static size_t back_health(void *ctx, struct admin_check *out, size_t max)
{
	(void)ctx;
	assert(max > 0);
	*out = (struct admin_check){.name = "fuzz", .ok = true};
	return 1;
}

static size_t back_verdicts(void *ctx, struct admin_verdict *out, size_t max)
{
	(void)ctx;
	assert(max > 0);
	*out = (struct admin_verdict){"Fuzz", "firing", "info", "", .value = 1};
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

static enum err back_ready(void *ctx, struct err_text *text)
{
	(void)ctx;
	return err_set(text, ERR_NOT_READY, "a fuzzer is never ready");
}

static size_t back_stats(void *ctx, struct admin_figure *out, size_t max)
{
	(void)ctx;
	assert(max > 0);
	*out = (struct admin_figure){.name = "one", .value = 1};
	return 1;
}

static void back_test_alerts(void *ctx, uint64_t ticket)
{
	(void)ctx;
	admin_answer(world.server, ticket, ERR_BUSY, "under way", NULL);
}

static void back_availability(void *ctx,
			      const struct availability_request *request,
			      uint64_t ticket)
{
	(void)request;
	back_test_alerts(ctx, ticket);
}

static enum err back_log_level(void *ctx, const char *spec,
			       struct err_text *text)
{
	(void)ctx;
	return err_set(text, ERR_CONFIG, "%s", spec);
}

static void back_why_late(void *ctx, struct err_text *text)
{
	(void)ctx;
	(void)err_set(text, ERR_TIMEOUT, "late");
}

static void back_metrics(void *ctx, struct readings *out)
{
	(void)ctx;
	readings_init(out);
	readings_set_at(out, METRIC_PEERS, DIRECTION_IN, 3);
}

static enum err back_backup(void *ctx, int fd, bool *is_private,
			    struct err_text *text)
{
	*is_private = false;
	(void)ctx;
	(void)fd;
	(void)text;
	return ERR_BUSY;
}

static void back_stop(void *ctx)
{
	(void)ctx;
}

static void back_audit(void *ctx, const struct admin_audit *entry)
{
	(void)ctx;
	assert(entry->method && entry->params);
}

static enum err back_audit_tail(void *ctx, uint32_t count,
				struct admin_bytes *out)
{
	(void)ctx;
	(void)count;
	*out = (struct admin_bytes){NULL, 0};
	return ERR_OK;
}

static enum err back_events_at(void *ctx, uint64_t height,
			       admin_event_sink *sink, void *arg)
{
	(void)ctx;
	(void)height;
	(void)sink;
	(void)arg;
	return ERR_NOT_FOUND;
}

static const struct admin_backend BACKEND = {
	.status = back_status,
	.ledger = back_ledger,
	.peers = back_peers,
	.peer_add = back_peer_add,
	.peer_remove = back_peer,
	.peer_ban = back_peer_ban,
	.peer_unban = back_peer,
	.validators = back_validators,
	.can_stop = back_can_stop,
	.evidence = back_evidence,
	.submit = back_submit,
	.why_late = back_why_late,
	.state_record = back_record,
	.matured = back_matured,
	.genesis = back_genesis,
	.certified = back_certified,
	.prove = back_proof,
	.block = back_block,
	.tx_location = back_location,
	.tx_raw = back_bytes,
	.each_tx = back_ids,
	.each_account = back_ids,
	.receipt = back_bytes,
	.epoch_proof = back_epoch_proof,
	.reaches = back_reaches,
	.checkpoint = back_checkpoint,
	.overview = back_overview,
	.health = back_health,
	.verdicts = back_verdicts,
	.ready = back_ready,
	.whole = back_ready,
	.db_stats = back_stats,
	.db_compact = back_stop,
	.log_level = back_log_level,
	.backup = back_backup,
	.backup_verified = back_ready,
	.clock_confirm = confirm_clock,
	.metrics = back_metrics,
	.test_alerts = back_test_alerts,
	.availability = back_availability,
	.stop = back_stop,
	.audit = back_audit,
	.audit_tail = back_audit_tail,
	.events_at = back_events_at,
};

static void forget_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

static struct ledger *make_ledger(void)
{
	static struct genesis genesis;
	const struct ledger_sink sink = {.put = forget_record};
	struct ledger *ledger = NULL;
	enum err e = crypto_init();

	assert(e == ERR_OK);
	genesis_init(&genesis);
	strcpy(genesis.chain_id, "fuzz-1");
	for (uint8_t i = 1; e == ERR_OK && i <= 3; i++) {
		uint8_t seed[SEED_BYTES] = {i};
		struct secret_key *key = secret_key_from_seed(seed);

		if (i == 1)
			e = genesis_add_validator(
				&genesis, secret_key_public(key), 1, "", NULL);
		else
			e = genesis_add_account(&genesis,
						secret_key_public(key),
						100 * TOKEN, POINT, "", NULL);
		secret_key_free(&key);
	}
	assert(e == ERR_OK);
	e = ledger_new(&ledger, &genesis, &sink, NULL);
	assert(e == ERR_OK);
	genesis_fini(&genesis);
	return ledger;
}

static void end_world(void)
{
	admin_server_free(&world.server);
	ledger_free(&world.ledger);
	rmdir(world.folder);
}

static void make_world(void)
{
	struct admin_config config = {.socket = world.address.sun_path};
	enum err e;

	world.loop = ev_default_loop(EVFLAG_AUTO);
	world.ledger = make_ledger();
	strcpy(world.folder, "/tmp/bcai-fuzz.XXXXXX");
	if (!mkdtemp(world.folder)) {
		perror(world.folder);
		exit(2);
	}
	world.address.sun_family = AF_UNIX;
	snprintf(world.address.sun_path, sizeof(world.address.sun_path), "%s/s",
		 world.folder);
	e = admin_server_new(&world.server, world.loop, &config, &BACKEND, NULL,
			     NULL);
	assert(e == ERR_OK);
	atexit(end_world);
}

/* The answers so far; each whole line is looked at and dropped. */
struct answers {
	char *text;
	size_t size, capacity;
};

static void look_at_lines(struct answers *a)
{
	char *end;

	while ((end = memchr(a->text, '\n', a->size))) {
		size_t line = (size_t)(end - a->text);
		json_t *value = json_loadb(a->text, line, 0, NULL);

		assert(json_is_object(value));
		json_decref(value);
		a->size -= line + 1;
		memmove(a->text, end + 1, a->size);
	}
}

/* False when nothing more can come. */
static bool read_answers(struct answers *a, int fd)
{
	ssize_t n;

	do {
		if (a->capacity - a->size < 65536) {
			a->capacity = a->size + (1u << 17);
			a->text = mem_resize(a->text, a->capacity);
		}
		n = read(fd, a->text + a->size, a->capacity - a->size);
		if (n > 0) {
			a->size += (size_t)n;
			look_at_lines(a);
		}
	} while (n > 0);
	return n < 0 && errno == EAGAIN;
}

/* Nobody reads any more: late answers and an event of each type make the
 * server see it. */
static void turn_until_gone(void)
{
	struct admin_submit_result result = {.code = ERR_OK, .height = 1};
	struct admin_counters counters;

	while (world.late_count > 0)
		admin_submit_done(world.server, world.late[--world.late_count],
				  &result);
	for (int i = 0; i < ADMIN_EVENT_TYPES; i++) {
		struct admin_event event = {.type = (enum admin_event_type)i};

		admin_publish(world.server, &event);
	}
	do {
		ev_run(world.loop, EVRUN_NOWAIT);
		admin_server_counters(world.server, &counters);
	} while (counters.connections > 0);
	assert(counters.pending == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct answers answers = {NULL, 0, 0};
	size_t sent = 0;
	int fd;

	if (!world.server)
		make_world();
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
	if (fd < 0 || connect(fd, (struct sockaddr *)&world.address,
			      sizeof(world.address)) != 0) {
		perror("fuzz_jsonrpc: connect");
		exit(2);
	}
	while (sent < size) {
		ssize_t n = send(fd, data + sent, size - sent, MSG_NOSIGNAL);

		if (n > 0)
			sent += (size_t)n;
		else if (errno != EAGAIN)
			break;
		ev_run(world.loop, EVRUN_NOWAIT);
		read_answers(&answers, fd);
	}
	shutdown(fd, SHUT_WR);
	/* What waits for an answer or for events keeps its connection open. */
	for (int i = 0; i < 20 && read_answers(&answers, fd); i++)
		ev_run(world.loop, EVRUN_NOWAIT);
	close(fd);
	turn_until_gone();
	free(answers.text);
	return 0;
}
