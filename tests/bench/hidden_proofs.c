/* Benchmark of the proofs of hidden ballots, compared with a signature check.
 *
 * usage: hidden-proofs BALLOTS TRUSTEES
 *
 * Prints one "name value unit" line per figure. All times are CPU times. */
#include "crypto/sign.h"
#include "governance/hidden/ballot.h"
#include "tests/unit/support/secret_sample.h"

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

/* Signatures are checked between the ballots, under the same machine load. */
struct meter {
	struct public_key key;
	struct signature signature;
	double began_us, signatures_us;
	uint32_t signatures;
};

static void must(bool good, const char *otherwise)
{
	if (good)
		return;
	fprintf(stderr, "hidden-proofs: %s\n", otherwise);
	exit(1);
}

static double cpu_us(void)
{
	struct timespec t = {0};

	must(!clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t), "no CPU clock");
	return (double)t.tv_sec * 1e6 + (double)t.tv_nsec / 1e3;
}

static void begin(struct meter *m)
{
	struct secret_key *key = secret_key_new();

	*m = (struct meter){.key = *secret_key_public(key)};
	sign_message(&m->signature, key, &m->key, sizeof(m->key));
	secret_key_free(&key);
	m->began_us = cpu_us();
}

static void check_signature(struct meter *m)
{
	const double began_us = cpu_us();

	must(sign_verify(&m->key, &m->key, sizeof(m->key), &m->signature),
	     "a signature is false");
	m->signatures_us += cpu_us() - began_us;
	m->signatures++;
}

static void end(const struct meter *m, const char *name, uint32_t ballots)
{
	const double us = (cpu_us() - m->began_us - m->signatures_us) / ballots;

	printf("%s_us %.1f us\n", name, us);
	printf("%s_ratio %.2f signatures\n", name,
	       us * m->signatures / m->signatures_us);
}

/* As a node does for a transaction, which includes the vote's fingerprint. */
static void verify_cast(const struct bulletin *b)
{
	uint8_t room[HIDDEN_FIELD_BYTES];
	const struct ballot ballot = {.choice = CHOICE_HIDDEN,
				      .has_id = true,
				      .id = b->vote.id,
				      .hidden = {room, sizeof(room)}};
	const struct payload payload = {
		.kind = PAYLOAD_VOTE, .vote = {.ballots = &ballot, .count = 1}};
	struct meter m;

	begin(&m);
	for (uint32_t i = 0; i < b->count; i++) {
		const struct hidden_field field = {b->vote.key,
						   b->ballots[i].voter,
						   b->ballots[i].encrypted};

		hidden_field_write(room, &field);
		must(payload_ballots_are_proven(&payload), "a proof is false");
		check_signature(&m);
	}
	end(&m, "hidden_ballot", b->count);
}

static void open_sealed(const struct bulletin *b)
{
	static const uint8_t FIRST[DKG_THRESHOLD_MAX] = {1, 2, 3, 4};
	const struct group_scalar secret =
		dkg_secret_key(FIRST, b->shares, b->dkg.threshold);
	struct opened_ballot opened;
	struct meter m;

	begin(&m);
	for (uint32_t i = 0; i < b->count; i++) {
		const struct plaintext plaintext = ballot_open(
			&b->ballots[i].encrypted.ciphertext, secret);

		hidden_plaintext_read(&opened, NULL, &plaintext);
		must(!opened.spoiled, "a ballot is spoiled");
		check_signature(&m);
	}
	end(&m, "sealed_opening", b->count);
}

static void between_rows(void *meter, const char *stage, uint32_t done,
			 uint32_t count)
{
	(void)stage;
	(void)done;
	(void)count;
	check_signature(meter);
}

static void verify_secret(struct bulletin *b)
{
	struct err_text text = {""};
	struct meter m;

	b->progress = between_rows;
	b->context = &m;
	begin(&m);
	must(!bulletin_verify(b, &text), text.text);
	end(&m, "secret_vote", b->count);
	b->progress = NULL;
	b->context = NULL;
}

int main(int argc, char **argv)
{
	struct bulletin b;

	must(argc == 3, "usage: hidden-proofs BALLOTS TRUSTEES");

	const unsigned long ballots = strtoul(argv[1], NULL, 10);
	const unsigned long trustees = strtoul(argv[2], NULL, 10);

	must(ballots > 0 && ballots <= LIMIT_ACCOUNTS && trustees > 0 &&
		     trustees <= DKG_TRUSTEES_MAX,
	     "a number is out of range");
	must(!crypto_init(), "cannot initialise libsodium");
	secret_sample(&b, (uint8_t)trustees, (uint32_t)ballots);
	verify_cast(&b);
	open_sealed(&b);
	verify_secret(&b);
	bulletin_fini(&b);
	return 0;
}
