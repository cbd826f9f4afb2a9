#include "tests/unit/support/validators_fixture.h"

#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#define FIRST 1000u /* of the validators' keys */

struct public_key validator_key_of(uint32_t validator)
{
	struct public_key key;

	test_key(&key, FIRST + validator);
	return key;
}

void net_init(struct net *t, uint32_t validators, uint32_t protocol)
{
	memset(t, 0, sizeof(*t));
	gov_init_five(&t->n);
	for (uint32_t i = 0; i < validators; i++) {
		struct public_key key = validator_key_of(i);

		assert_int_equal(
			governance_add_validator(t->n.g, &key, 100, NULL),
			ERR_OK);
	}
	governance_set_protocol(t->n.g, protocol);
	map_flush(&t->map, t->n.g);
}

void net_fini(struct net *t)
{
	map_fini(&t->map);
	gov_fini(&t->n);
}

void net_begin(struct net *t, uint32_t proposer)
{
	governance_note_block(t->n.g, t->epoch, proposer);
	gov_sleep(&t->n, 10);
}

void net_end(struct net *t)
{
	governance_settle(t->n.g);
	map_flush(&t->map, t->n.g);
}

void net_rounds(struct net *t, uint32_t count, uint32_t down)
{
	uint32_t validators = governance_validators(t->n.g, t->epoch)->count;

	for (uint32_t i = 0; i < count * validators; i++) {
		if (i % validators == down)
			continue;
		net_begin(t, i % validators);
		net_end(t);
	}
}

enum err net_try_weigh(struct net *t, uint32_t validator, uint64_t weight)
{
	const struct action action = {
		.kind = ACTION_VALIDATORS,
		.validators = {.key = validator_key_of(validator),
			       .weight = weight},
	};
	const struct action_list one = {&action, 1};
	const struct execution x = {
		.type = TYPE_CONSTITUTIONAL,
		.height = t->n.height,
		.time_ms = t->n.time_ms,
	};

	return execute_actions(t->n.g, &x, &one, &t->n.text);
}

void net_weigh(struct net *t, uint32_t validator, uint64_t weight)
{
	assert_int_equal(net_try_weigh(t, validator, weight), ERR_OK);
}

void net_decide(struct net *t, uint32_t validator, uint64_t weight)
{
	net_begin(t, NOBODY);
	net_weigh(t, validator, weight);
	net_end(t);
}

uint64_t next_weight(const struct net *t, uint32_t validator)
{
	const struct validator_set *next = governance_next_validators(t->n.g);
	struct public_key key = validator_key_of(validator);
	uint32_t at = next ? validator_set_find(next, &key) : 0;

	return next && at < next->count ? next->list[at].weight : 0;
}
