#include "governance/authority/conditions.h"

bool conditions_exist(const struct vote_conditions *c)
{
	bool exist = false;

#define CONDITION_TEST(tag, type, field, max) exist |= c->field != 0;
	VOTE_CONDITIONS(CONDITION_TEST)
#undef CONDITION_TEST
	return exist;
}

static void write_condition(struct writer *w, uint8_t tag, uint64_t value)
{
	if (value == 0)
		return;
	write_u8(w, tag);
	write_u64(w, value);
}

void conditions_write(struct writer *w, const struct vote_conditions *c)
{
#define CONDITION_WRITE(tag, type, field, max)                                 \
	write_condition(w, tag, c->field);
	VOTE_CONDITIONS(CONDITION_WRITE)
#undef CONDITION_WRITE
	write_u8(w, 0);
}

/* `next` is the tag that was read last. Returns 0 if it is not `tag`. */
static uint64_t read_condition(struct reader *r, uint8_t *next, uint8_t tag,
			       uint64_t max)
{
	if (*next != tag)
		return 0;

	const uint64_t value = read_u64(r);

	r->bad |= value == 0 || value > max;
	*next = read_u8(r);
	return value;
}

void conditions_read(struct reader *r, struct vote_conditions *out)
{
	uint8_t next = read_u8(r);

#define CONDITION_READ(tag, type, field, max)                                  \
	out->field = (type)read_condition(r, &next, tag, max);
	VOTE_CONDITIONS(CONDITION_READ)
#undef CONDITION_READ
	r->bad |= next != 0 || !conditions_exist(out);
}
