/* Tests of state snapshots: cutting the state into chunks, and verifying the
 * chunks against the state root. */
#include "ledger/snapshot.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define CHUNK_BYTES 400u
#define ROOM	    65536u

static const struct hash GENESIS = {{7}};

struct made {
	uint8_t chunks[ROOM], raw[ROOM];
	struct bytes head;
	size_t bytes;
};

/* Keys of several kinds, with gaps; records both shorter and longer than 32
 * bytes. */
static void add_records(struct snapshot_cutter *c, struct statetree *tree,
			struct writer *to, uint32_t count)
{
	for (uint32_t i = 0; i < count; i++) {
		uint8_t key[5], record[70];
		const struct bytes k = {key, sizeof(key)};
		const struct bytes r = {record,
					(size_t)i * 13 % sizeof(record)};
		struct writer w;

		writer_init(&w, key, sizeof(key));
		write_u8(&w, (uint8_t)('A' + i / 90));
		write_u32(&w, i * i * count);
		memset(record, (int)i, sizeof(record));
		assert_int_equal(statetree_put(tree, k, r), ERR_OK);
		assert_true(snapshot_cutter_add(c, to, k, r));
	}
}

/* The root in its checkpoint is that of the tree in memory. */
static struct made *make_cut(uint32_t count, size_t chunk_bytes)
{
	static const struct signature SIGNATURE;
	const struct block_header header = {.height = 5, .view = 5};
	struct checkpoint_certificate c = {
		.checkpoint.height = 5, .count = 1, .signatures = &SIGNATURE};
	struct snapshot_cutter *cutter = snapshot_cutter_new(chunk_bytes);
	struct statetree *tree = statetree_new();
	struct made *m = mem_alloc(sizeof(*m));
	uint8_t certificate[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct writer w, head;

	writer_init(&w, m->chunks, ROOM);
	add_records(cutter, tree, &w, count);
	m->bytes = w.size;
	statetree_root(tree, &c.checkpoint.state_root);
	block_digest(&c.checkpoint.block, &GENESIS, &header);
	voter_set_add(&c.voters, 0);
	writer_init(&w, certificate, sizeof(certificate));
	checkpoint_certificate_write(&w, &c);
	writer_init(&head, m->raw, ROOM);
	snapshot_cutter_head(cutter, &head, &header,
			     (struct bytes){certificate, w.size});
	m->head = (struct bytes){m->raw, head.size};
	snapshot_cutter_free(&cutter);
	statetree_free(&tree);
	return m;
}

static struct made *make(uint32_t count)
{
	return make_cut(count, CHUNK_BYTES);
}

static bool is_whole(const struct made *m)
{
	struct snapshot_head *h;
	bool good = snapshot_head_read(&h, &GENESIS, m->head, NULL) == ERR_OK &&
		    h->bytes == m->bytes;

	for (uint32_t i = 0; good && i < h->count; i++) {
		const struct subtree *c = &h->chunks[i];

		good = c->size <= CHUNK_BYTES &&
		       snapshot_chunk_holds(
			       c,
			       (struct bytes){m->chunks + c->offset, c->size});
	}
	snapshot_head_free(&h);
	return good;
}

static void chunks_reproduce_the_root_of_the_tree(void **state)
{
	(void)state;
	for (uint32_t count = 1; count < 400; count++) {
		struct made *m = make(count);

		assert_true(is_whole(m));
		free(m);
	}
}

static void assert_each_byte_counts(struct made *m, uint8_t *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++) {
		bytes[i] ^= (uint8_t)(1u << i % 8);
		assert_false(is_whole(m));
		bytes[i] ^= (uint8_t)(1u << i % 8);
	}
}

static void a_snapshot_changed_anywhere_is_refused(void **state)
{
	struct made *m = make(60);
	struct snapshot_head *h;

	(void)state;
	assert_int_equal(snapshot_head_read(&h, &GENESIS, m->head, NULL),
			 ERR_OK);
	assert_true(h->count > 5);
	assert_each_byte_counts(m, m->chunks, m->bytes);
	assert_each_byte_counts(m, m->raw, h->size - h->certificate_raw.size);
	while (m->head.size-- > 0)
		assert_false(is_whole(m));
	snapshot_head_free(&h);
	free(m);
}

static bool add(struct treestream *t, const char *key)
{
	const struct bytes k = {(const uint8_t *)key, strlen(key)};

	return treestream_add(t, k, k, 0);
}

static void keys_that_no_tree_can_contain_are_refused(void **state)
{
	static const char *const BEHIND_BB[] = {
		"",
		"b",
		"bb",
		"bbb",
		"ba",
		"a",
		"c2345678901234567890123456789012345678901"};
	struct treestream t = {0};

	(void)state;
	assert_true(add(&t, "bb"));
	for (size_t i = 0; i < sizeof(BEHIND_BB) / sizeof(BEHIND_BB[0]); i++)
		assert_false(add(&t, BEHIND_BB[i]));
	assert_true(add(&t, "bc"));
}

static void the_deepest_tree_fits_and_no_deeper_one(void **state)
{
	struct treestream t = {0};
	struct subtree next = {.bit = 0};

	(void)state;
	assert_true(treestream_add_subtree(&t, &next));
	for (; next.bit < STATETREE_DEPTH_MAX; next.bit++) {
		assert_true(treestream_add_subtree(&t, &next));
		assert_false(treestream_add_subtree(&t, &next));
	}
	assert_false(treestream_add_subtree(&t, &next));
}

static void a_record_above_the_cut_is_a_chunk_by_itself(void **state)
{
	(void)state;
	for (uint32_t cut = 1; cut < 80; cut++) {
		struct made *m = make_cut(3 * cut - 2, cut);

		assert_true(is_whole(m));
		free(m);
	}
}

/* A head in which each of `count` records is a chunk. */
static struct snapshot_head *make_head(uint32_t count)
{
	static const struct signature SIGNATURE;
	const struct block_header header = {.height = 5, .view = 5};
	struct checkpoint_certificate c = {
		.checkpoint.height = 5, .count = 1, .signatures = &SIGNATURE};
	struct snapshot_cutter *cutter = snapshot_cutter_new(1);
	uint8_t certificate[CHECKPOINT_CERTIFICATE_BYTES_MAX];
	struct treestream tree = {0};
	struct snapshot_head *head;
	struct writer w, raw;
	size_t room;

	for (uint32_t i = 0; i < count; i++) {
		uint8_t key[4], chunk[16];
		const struct bytes k = {key, sizeof(key)};

		writer_init(&w, key, sizeof(key));
		write_u32(&w, i);
		writer_init(&w, chunk, sizeof(chunk));
		assert_true(snapshot_cutter_add(cutter, &w, k, k));
		assert_true(treestream_add(&tree, k, k, 0));
	}
	treestream_root(&tree, &c.checkpoint.state_root);
	block_digest(&c.checkpoint.block, &GENESIS, &header);
	voter_set_add(&c.voters, 0);
	writer_init(&w, certificate, sizeof(certificate));
	checkpoint_certificate_write(&w, &c);
	room = snapshot_cutter_head_bytes(cutter);
	writer_init(&raw, mem_alloc(room), room);
	snapshot_cutter_head(cutter, &raw, &header,
			     (struct bytes){certificate, w.size});
	assert_int_equal(snapshot_head_read(&head, &GENESIS,
					    (struct bytes){raw.data, raw.size},
					    NULL),
			 ERR_OK);
	assert_int_equal(head->count, count);
	snapshot_cutter_free(&cutter);
	free(raw.data);
	return head;
}

/* Earlier releases send and expect a head of 27,000 chunks in one message. */
static void a_long_head_is_sent_in_parts(void **state)
{
	static const struct {
		uint32_t chunks, parts;
	} CASES[] = {{1, 1}, {27000, 1}, {27001, 2}, {54001, 3}};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct snapshot_head *head = make_head(CASES[i].chunks);
		struct snapshot_parts parts = {0};
		struct bytes part;

		do {
			part = snapshot_head_part(head, parts.count);
			assert_in_range(
				part.size, 1,
				SNAPSHOT_HEAD_BYTES(SNAPSHOT_PART_CHUNKS));
		} while (snapshot_parts_add(&parts, part));
		assert_int_equal(parts.count, CASES[i].parts);
		assert_int_equal(parts.size, head->size);
		assert_memory_equal(parts.data, head->raw, head->size);
		assert_int_equal(snapshot_head_part(head, parts.count).size, 0);
		assert_int_equal(snapshot_head_part(head, UINT32_MAX).size, 0);
		snapshot_parts_clear(&parts);
		snapshot_head_free(&head);
	}
}

static void a_peer_cannot_send_parts_without_end(void **state)
{
	const size_t size = 4 + SNAPSHOT_PART_CHUNKS * SNAPSHOT_ENTRY_BYTES;
	uint8_t *first = mem_alloc(size);
	struct snapshot_parts parts = {0};
	struct writer w;

	(void)state;
	writer_init(&w, first, size);
	write_u32(&w, SNAPSHOT_CHUNKS_MAX + 1);
	assert_false(snapshot_parts_add(&parts, (struct bytes){first, size}));
	snapshot_parts_clear(&parts);
	writer_init(&w, first, size);
	write_u32(&w, SNAPSHOT_CHUNKS_MAX);
	assert_true(snapshot_parts_add(&parts, (struct bytes){first, size}));
	assert_false(snapshot_parts_add(&parts, (struct bytes){first, 1}));
	snapshot_parts_clear(&parts);
	free(first);
}

TEST_SUITE(test_snapshot)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_record_above_the_cut_is_a_chunk_by_itself),
		cmocka_unit_test(a_long_head_is_sent_in_parts),
		cmocka_unit_test(a_peer_cannot_send_parts_without_end),
		cmocka_unit_test(chunks_reproduce_the_root_of_the_tree),
		cmocka_unit_test(a_snapshot_changed_anywhere_is_refused),
		cmocka_unit_test(keys_that_no_tree_can_contain_are_refused),
		cmocka_unit_test(the_deepest_tree_fits_and_no_deeper_one),
	};

	return crypto_init() || cmocka_run_group_tests(tests, NULL, NULL);
}
