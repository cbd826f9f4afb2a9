/* Baseline for finality latency: three signed and synced phases between four
 * processes on loopback, over ZeroMQ with CURVE. There is no queue, client or
 * ledger, and each process has one thread in addition to ZeroMQ's.
 *
 * The leader signs a proposal. Each process signs NOTARIZE for it, and FINALIZE
 * once it has a quorum of NOTARIZE. A quorum of FINALIZE ends the round. Each
 * signed message is appended to the signer's file and synced before it is sent.
 * A process does only the necessary work: it verifies no votes beyond a quorum,
 * and signs nothing more for a round that has ended.
 *
 * usage: floor DIR ROUNDS PAUSE_MS
 *
 * Prints the median round time in milliseconds, from the leader's start to the
 * end of the round in the first process. The leader rotates, and waits PAUSE_MS
 * before it starts a round. */
#include "base/arena.h"
#include "base/clock.h"
#include "base/files.h"
#include "crypto/sign.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <zmq.h>

#define MEMBERS 4u
#define QUORUM	3u
/* Warm-up rounds, which run without a pause while the connections are
 * established and are not measured. */
#define WARM_ROUNDS  (2 * MEMBERS)
#define ROUNDS_MAX   10000u
#define PAUSE_MS_MAX 10000u
#define SILENCE_MS   120000

enum phase { PROPOSE, NOTARIZE, FINALIZE, PHASES };

struct message {
	struct {
		uint64_t began_us; /* substitutes for the block */
		uint32_t round;
		uint16_t phase;
		uint16_t from;
	} said;
	struct signature signature;
};

/* The messages that a process has received for one phase of one round. */
struct tally {
	struct message heard[MEMBERS - 1];
	uint32_t count;
	uint32_t verified; /* length of the verified prefix */
	bool own;
};

/* In memory that all processes share. */
struct meeting {
	pthread_barrier_t all;
	struct public_key keys[MEMBERS];
	char addresses[MEMBERS][64];
	uint64_t took_us[WARM_ROUNDS + ROUNDS_MAX];
};

struct plan {
	const char *folder;
	uint32_t rounds; /* including the warm-up rounds */
	uint32_t pause_ms;
	struct meeting *meeting;
};

struct member {
	const struct plan *plan;
	uint16_t me;
	struct secret_key *key;
	int file;
	void *context, *router, *dealers[MEMBERS - 1];
	struct tally (*tallies)[PHASES]; /* by round */
};

static void must(bool good, const char *what)
{
	if (good)
		return;
	fprintf(stderr, "floor: cannot %s: %s\n", what, zmq_strerror(errno));
	_exit(1);
}

/* --- A round --- */

static void say(struct member *m, uint32_t round, enum phase phase,
		uint64_t began_us)
{
	struct message out = {.said = {began_us, round, phase, m->me}};

	sign_message(&out.signature, m->key, &out.said, sizeof(out.said));
	must(file_write_all(m->file, &out, sizeof(out)) &&
		     fdatasync(m->file) == 0,
	     "append");
	for (size_t i = 0; i < MEMBERS - 1; i++)
		must(zmq_send(m->dealers[i], &out, sizeof(out), 0) >= 0,
		     "send");
	m->tallies[round][phase].own = true;
}

static bool hear(struct member *m, int flags)
{
	struct message in;
	struct tally *t;

	if (zmq_recv(m->router, &in, 0, flags) < 0) /* The sender's id. */
		return false;
	must(zmq_recv(m->router, &in, sizeof(in), 0) == (int)sizeof(in) &&
		     in.said.round < m->plan->rounds &&
		     in.said.phase < PHASES && in.said.from < MEMBERS,
	     "read a message");
	t = &m->tallies[in.said.round][in.said.phase];
	must(t->count < MEMBERS - 1, "keep a message");
	t->heard[t->count++] = in;
	return true;
}

/* Verify received votes until there are `needed`, including this process's own
 * vote. */
static bool has(const struct member *m, struct tally *t, uint32_t needed)
{
	while (t->own + t->verified < needed && t->verified < t->count) {
		const struct message *in = &t->heard[t->verified++];

		must(sign_verify(&m->plan->meeting->keys[in->said.from],
				 &in->said, sizeof(in->said), &in->signature),
		     "verify");
	}
	return t->own + t->verified >= needed;
}

/* Run one round and return the time at which its leader started it. */
static uint64_t play(struct member *m, uint32_t round)
{
	struct tally *t = m->tallies[round];
	uint64_t began_us = 0;

	if (round % MEMBERS == m->me) {
		if (round >= WARM_ROUNDS && m->plan->pause_ms > 0)
			clock_sleep_ms(m->plan->pause_ms);
		began_us = clock_mono_us();
		say(m, round, PROPOSE, began_us);
	}
	while (!has(m, &t[FINALIZE], QUORUM)) {
		if (t[PROPOSE].count > 0)
			began_us = t[PROPOSE].heard[0].said.began_us;
		if (!t[FINALIZE].own && has(m, &t[NOTARIZE], QUORUM))
			say(m, round, FINALIZE,
			    t[NOTARIZE].heard[0].said.began_us);
		else if (!t[FINALIZE].own && !t[NOTARIZE].own &&
			 has(m, &t[PROPOSE], 1))
			say(m, round, NOTARIZE, began_us);
		else
			must(hear(m, 0), "hear the others");
		while (hear(m, ZMQ_DONTWAIT))
			continue;
	}
	return t[FINALIZE].heard[0].said.began_us;
}

/* --- A member --- */

static void set(void *socket, int option, const void *value, size_t size)
{
	must(zmq_setsockopt(socket, option, value, size) == 0, "set an option");
}

static void *open_socket(const struct member *m, int type)
{
	const int linger_ms = 0, silence_ms = SILENCE_MS;
	void *socket = zmq_socket(m->context, type);
	uint8_t secret[CURVE_KEY_BYTES];

	must(socket, "open a socket");
	curve_secret_from_sign(secret, m->key);
	set(socket, ZMQ_CURVE_SECRETKEY, secret, sizeof(secret));
	set(socket, ZMQ_LINGER, &linger_ms, sizeof(linger_ms));
	set(socket, ZMQ_RCVTIMEO, &silence_ms, sizeof(silence_ms));
	return socket;
}

static void set_key(void *socket, int option, const struct public_key *key)
{
	uint8_t curve[CURVE_KEY_BYTES];

	must(curve_public_from_sign(curve, key), "derive a key");
	set(socket, option, curve, sizeof(curve));
}

static void meet(struct member *m)
{
	struct meeting *at = m->plan->meeting;
	size_t size = sizeof(at->addresses[0]);
	const int yes = 1;

	at->keys[m->me] = *secret_key_public(m->key);
	m->router = open_socket(m, ZMQ_ROUTER);
	set(m->router, ZMQ_CURVE_SERVER, &yes, sizeof(yes));
	must(zmq_bind(m->router, "tcp://127.0.0.1:*") == 0 &&
		     zmq_getsockopt(m->router, ZMQ_LAST_ENDPOINT,
				    at->addresses[m->me], &size) == 0,
	     "listen");
	pthread_barrier_wait(&at->all);
	for (size_t i = 0; i < MEMBERS - 1; i++) {
		size_t other = (m->me + 1 + i) % MEMBERS;

		m->dealers[i] = open_socket(m, ZMQ_DEALER);
		set_key(m->dealers[i], ZMQ_CURVE_PUBLICKEY, &at->keys[m->me]);
		set_key(m->dealers[i], ZMQ_CURVE_SERVERKEY, &at->keys[other]);
		must(zmq_connect(m->dealers[i], at->addresses[other]) == 0,
		     "connect");
	}
}

/* The main function of one process. Exiting frees its resources. */
static void take_part(const struct plan *plan, uint16_t me)
{
	struct member m = {.plan = plan, .me = me};
	char path[FILE_PATH_BYTES];

	must(prctl(PR_SET_PDEATHSIG, SIGKILL) == 0, "end with the parent");
	must(file_path(path, plan->folder, "floor.XXXXXX") == ERR_OK,
	     "name a file");
	m.file = mkstemp(path);
	must(m.file >= 0, "make a file");
	m.key = secret_key_new();
	m.context = zmq_ctx_new();
	m.tallies = mem_alloc(plan->rounds * sizeof(*m.tallies));
	meet(&m);
	for (uint32_t round = 0; round < plan->rounds; round++) {
		uint64_t began_us = play(&m, round);

		if (me == 0)
			plan->meeting->took_us[round] =
				clock_mono_us() - began_us;
	}
	/* Other processes may still be waiting for this process's messages. */
	pthread_barrier_wait(&plan->meeting->all);
	must(unlink(path) == 0, "remove a file");
	_exit(0);
}

/* --- All four --- */

static struct meeting *meeting_new(void)
{
	struct meeting *at = mmap(NULL, sizeof(*at), PROT_READ | PROT_WRITE,
				  MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pthread_barrierattr_t shared;

	must(at != MAP_FAILED, "share memory");
	pthread_barrierattr_init(&shared);
	pthread_barrierattr_setpshared(&shared, PTHREAD_PROCESS_SHARED);
	must(pthread_barrier_init(&at->all, &shared, MEMBERS) == 0,
	     "make a barrier");
	return at;
}

static bool run_all(const struct plan *plan)
{
	int status = 0;

	for (uint16_t i = 0; i < MEMBERS; i++) {
		pid_t pid = fork();

		must(pid >= 0, "fork");
		if (pid == 0)
			take_part(plan, i);
	}
	for (size_t i = 0; status == 0 && i < MEMBERS; i++)
		must(wait(&status) > 0, "wait");
	return status == 0;
}

static int by_size(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static bool take_number(uint32_t *out, const char *word, uint32_t most)
{
	char *end;
	unsigned long number = strtoul(word, &end, 10);

	*out = (uint32_t)number;
	return end != word && *end == '\0' && number <= most;
}

int main(int argc, char **argv)
{
	struct plan plan = {.folder = NULL};
	uint32_t counted = 0;
	uint64_t *took_us, median_us;

	if (argc != 4 || !take_number(&counted, argv[2], ROUNDS_MAX) ||
	    counted == 0 ||
	    !take_number(&plan.pause_ms, argv[3], PAUSE_MS_MAX)) {
		fputs("usage: floor DIR ROUNDS PAUSE_MS\n", stderr);
		return 2;
	}
	must(crypto_init() == ERR_OK, "start libsodium");
	plan.folder = argv[1];
	plan.rounds = WARM_ROUNDS + counted;
	plan.meeting = meeting_new();
	if (!run_all(&plan))
		return 1;
	took_us = plan.meeting->took_us + WARM_ROUNDS;
	qsort(took_us, counted, sizeof(*took_us), by_size);
	median_us = took_us[counted / 2];
	printf("%.3f\n", (double)median_us / 1000);
	return 0;
}
