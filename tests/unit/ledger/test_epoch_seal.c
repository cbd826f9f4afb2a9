/* Tests of seals, the proofs that a consensus epoch has ended. */
#include "ledger/epoch_seal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define EPOCH  3u

static const struct hash GENESIS = {{7, 7}};

struct made {
	struct secret_key *keys[VOTERS];
	struct electorate voters;
	struct epoch_seal seal;
	struct signature signatures[VOTERS];
	uint8_t raw[4096];
	size_t size;
};

static bool verify(void *context, const struct public_key *key,
		   const void *bytes, size_t size,
		   const struct signature *signature)
{
	(void)context;
	return sign_verify(key, bytes, size, signature);
}

/* The finalization of the last header by three of four. */
static void certify(struct made *m)
{
	struct certificate *c = &m->seal.certificate;
	const struct block_header *last = &m->seal.headers[m->seal.count - 1];
	uint8_t bytes[STATEMENT_BYTES];

	memset(c, 0, sizeof(*c));
	c->what.kind = VOTE_FINALIZE;
	c->what.epoch = last->epoch;
	c->what.view = last->view;
	block_digest(&c->what.digest, &GENESIS, last);
	statement_bytes(bytes, &GENESIS, &c->what);
	for (uint32_t i = 0; i < 3; i++) {
		voter_set_add(&c->voters, i);
		sign_message(&m->signatures[c->count++], m->keys[i], bytes,
			     sizeof(bytes));
	}
	c->signatures = m->signatures;
}

/* Relink the headers and certify the last one. */
static void link_all(struct made *m)
{
	for (uint32_t i = 1; i < m->seal.count; i++)
		block_digest(&m->seal.headers[i].parent, &GENESIS,
			     &m->seal.headers[i - 1]);
	certify(m);
}

static void make(struct made *m, uint32_t count)
{
	struct voter list[VOTERS];

	memset(m, 0, sizeof(*m));
	assert_int_equal(crypto_init(), ERR_OK);
	for (uint32_t i = 0; i < VOTERS; i++) {
		const uint8_t seed[SEED_BYTES] = {(uint8_t)(i + 1)};

		m->keys[i] = secret_key_from_seed(seed);
		list[i].key = *secret_key_public(m->keys[i]);
		list[i].weight = 1;
	}
	assert_int_equal(electorate_init(&m->voters, EPOCH, list, VOTERS),
			 ERR_OK);
	m->seal.count = count;
	for (uint32_t i = 0; i < count; i++)
		m->seal.headers[i] = (struct block_header){
			.epoch = EPOCH,
			.view = 10 + 2 * i,
			.parent_view = 8 + 2 * i,
			.height = 5 + i,
			.set_change = {{9}},
		};
	/* The last block of an epoch may have any payload. */
	m->seal.headers[0].payload.b[0] = 1;
	link_all(m);
}

static void made_free(struct made *m)
{
	for (uint32_t i = 0; i < VOTERS; i++)
		secret_key_free(&m->keys[i]);
}

static enum err check(const struct made *m)
{
	return epoch_seal_verify(&m->seal, &m->voters, &GENESIS, verify, NULL);
}

static void write_it(struct made *m)
{
	struct writer w;

	writer_init(&w, m->raw, sizeof(m->raw));
	epoch_seal_write(&w, &m->seal);
	assert_false(w.bad);
	assert_int_equal(w.size, epoch_seal_size(&m->seal));
	m->size = w.size;
}

static bool holds(struct made *m)
{
	struct reader r;

	reader_init(&r, m->raw, m->size);
	epoch_seal_read(&r, &m->seal);
	return reader_done(&r) && check(m) == ERR_OK;
}

static void a_seal_changed_anywhere_is_refused(void **state)
{
	static struct made m;

	(void)state;
	for (uint32_t count = 1; count <= 3; count++) {
		make(&m, count);
		write_it(&m);
		assert_true(holds(&m));
		for (size_t i = 0; i < m.size; i++) {
			m.raw[i] ^= 1;
			assert_false(holds(&m));
			m.raw[i] ^= 1;
		}
		for (m.size--; m.size > 0; m.size--)
			assert_false(holds(&m));
		made_free(&m);
	}
}

/* Every header is correctly linked and signed. */
static void blocks_after_the_last_must_be_empty_and_agree(void **state)
{
	static struct made m;

	(void)state;
	for (int what = 0; what < 7; what++) {
		struct block_header *h;

		make(&m, 3);
		h = &m.seal.headers[1];
		switch (what) {
		case 0:
			h->payload.b[0] = 1;
			break;
		case 1:
			h->evidence.b[0] = 1;
			break;
		case 2:
			h->set_change.b[0]++;
			break;
		case 3:
			h->height++;
			break;
		case 4:
			h->parent_view--;
			break;
		case 5:
			h->epoch++;
			break;
		default:
			for (int i = 0; i < 3; i++)
				memset(&m.seal.headers[i].set_change, 0,
				       HASH_BYTES);
			break;
		}
		link_all(&m);
		assert_int_equal(check(&m), ERR_BAD_BLOCK);
		made_free(&m);
	}
}

static void only_its_own_validators_end_an_epoch(void **state)
{
	static struct made m;

	(void)state;
	make(&m, 2);
	m.voters.epoch++;
	assert_int_equal(check(&m), ERR_BAD_BLOCK);
	m.voters.epoch--;
	m.voters.voters[1].key = m.voters.voters[3].key;
	assert_int_equal(check(&m), ERR_BAD_CERTIFICATE);
	made_free(&m);
	make(&m, 2);
	m.seal.certificate.what.kind = VOTE_NOTARIZE;
	assert_int_equal(check(&m), ERR_BAD_CERTIFICATE);
	made_free(&m);
}

static void the_certificate_must_have_the_view_of_the_last_header(void **state)
{
	static struct made m;
	struct certificate *c = &m.seal.certificate;
	uint8_t bytes[STATEMENT_BYTES];

	(void)state;
	make(&m, 2);
	c->what.view++;
	statement_bytes(bytes, &GENESIS, &c->what);
	for (uint32_t i = 0; i < c->count; i++)
		sign_message(&m.signatures[i], m.keys[i], bytes, sizeof(bytes));
	assert_int_equal(
		certificate_verify(c, &m.voters, &GENESIS, verify, NULL),
		ERR_OK);
	assert_int_equal(check(&m), ERR_BAD_CERTIFICATE);
	made_free(&m);
}

TEST_SUITE(test_epoch_seal)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_seal_changed_anywhere_is_refused),
		cmocka_unit_test(blocks_after_the_last_must_be_empty_and_agree),
		cmocka_unit_test(only_its_own_validators_end_an_epoch),
		cmocka_unit_test(
			the_certificate_must_have_the_view_of_the_last_header),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
