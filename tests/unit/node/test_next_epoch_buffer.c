/* Tests of the buffer for messages of a consensus epoch that has not begun on
 * this node. */
#include "node/epoch/next_epoch_buffer.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SENDERS 4u

static uint8_t body[NEXT_EPOCH_BUFFER_BYTES_MAX + 1];

static struct public_key peer(uint8_t i)
{
	return (struct public_key){{i}};
}

static bool keep(struct next_epoch_buffer *e, uint8_t from, uint8_t kind,
		 size_t size)
{
	const struct public_key key = peer(from);

	return next_epoch_buffer_keep(e, &key, kind, (struct bytes){body, size},
				      SENDERS);
}

struct taken {
	struct next_epoch_buffer *early;
	uint8_t kinds[8];
	unsigned int count;
};

static void take(void *context, const struct public_key *from, uint8_t kind,
		 struct bytes message)
{
	struct taken *t = context;

	assert_int_equal(message.size, 10 * kind);
	assert_int_equal(from->b[0], kind % 2);
	t->kinds[t->count++] = kind;
	if (kind == 1) /* This message is for an even later epoch. */
		assert_true(keep(t->early, 1, 9, 90));
}

static void messages_are_delivered_once_in_arrival_order(void **state)
{
	struct next_epoch_buffer e = {0};
	struct taken t = {.early = &e};

	(void)state;
	assert_true(keep(&e, 1, 3, 30));
	assert_true(keep(&e, 1, 1, 10));
	assert_true(keep(&e, 0, 2, 20));
	next_epoch_buffer_give(&e, take, &t);
	assert_int_equal(t.count, 3);
	assert_memory_equal(t.kinds, "\3\1\2", 3);
	next_epoch_buffer_give(&e, take, &t);
	assert_int_equal(t.count, 4);
	assert_int_equal(e.count, 0);
	assert_int_equal(e.bytes, 0);
}

static void no_sender_can_use_anothers_share(void **state)
{
	struct next_epoch_buffer e = {0};
	unsigned int kept = 0;

	(void)state;
	while (keep(&e, 1, 1, 1))
		kept++;
	assert_int_equal(kept, NEXT_EPOCH_BUFFER_MESSAGES_MAX / SENDERS);
	assert_true(keep(&e, 2, 1, NEXT_EPOCH_BUFFER_BYTES_MAX / SENDERS));
	assert_false(keep(&e, 2, 1, 1));
	/* A single message may be larger than a share. */
	assert_true(keep(&e, 3, 1, NEXT_EPOCH_BUFFER_BYTES_MAX / 2));
	assert_false(keep(&e, 4, 1, NEXT_EPOCH_BUFFER_BYTES_MAX / 2));
	assert_true(keep(&e, 4, 1, 100));
	next_epoch_buffer_forget(&e);
	assert_int_equal(e.bytes, 0);
	assert_false(keep(&e, 1, 1, NEXT_EPOCH_BUFFER_BYTES_MAX + 1));
}

static void the_total_size_is_bounded(void **state)
{
	struct next_epoch_buffer e = {0};
	unsigned int kept = 0;

	(void)state;
	for (unsigned int from = 0; from < 100; from++) {
		for (unsigned int i = 0; i < 10; i++)
			kept += keep(&e, (uint8_t)from, 1, 1);
	}
	assert_int_equal(kept, NEXT_EPOCH_BUFFER_MESSAGES_MAX);
	next_epoch_buffer_forget(&e);
}

TEST_SUITE(test_next_epoch_buffer)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(messages_are_delivered_once_in_arrival_order),
		cmocka_unit_test(no_sender_can_use_anothers_share),
		cmocka_unit_test(the_total_size_is_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
