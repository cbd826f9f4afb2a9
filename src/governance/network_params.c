#include "governance/network_params.h"

#include "base/assert.h"

#include <string.h>

static const struct row {
	const char *name;
	const char *unit;
	uint64_t min;
	uint64_t max;
	uint64_t value_default;
	const char *sentence;
} ROWS[NETWORK_PARAM_COUNT] = {
#define NETWORK_PARAM_ROW(symbol, name, unit, min, max, value, sentence)       \
	[NETWORK_##symbol] = {name, unit, min, max, value, sentence},
	NETWORK_PARAM_TABLE(NETWORK_PARAM_ROW)
		NETWORK_PARAM_LATER_TABLE(NETWORK_PARAM_ROW)
#undef NETWORK_PARAM_ROW
};

void network_params_default(struct network_params *p)
{
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++)
		p->value[i] = ROWS[i].value_default;
}

void network_param_info(struct governance_param_info *out, size_t index)
{
	const struct row *row;

	assert(index < NETWORK_PARAM_COUNT);
	row = &ROWS[index];
	assert(strlen(row->name) < sizeof(out->name));
	memcpy(out->name, row->name, strlen(row->name) + 1);
	out->type = 0;
	out->class = PARAM_FIXED;
	out->step = 0;
	out->since = 0;
	out->unit = row->unit;
	out->sentence = row->sentence;
	out->value_default = row->value_default;
	out->min = row->min;
	out->max = row->max;
}

/* The minimum block interval and the clock drift stay fixed. */
static bool is_changeable(size_t index, uint32_t protocol)
{
	return protocol >= PROTOCOL_TIMING_CHANGES &&
	       index <= NETWORK_CONSENSUS_HEARTBEAT_MS;
}

void network_param_info_in(struct governance_param_info *out, size_t index,
			   uint32_t protocol)
{
	network_param_info(out, index);
	if (is_changeable(index, protocol))
		out->class = PARAM_NORMAL;
}

size_t network_param_changeable(struct bytes name, uint32_t protocol)
{
	for (size_t i = 0; is_changeable(i, protocol); i++)
		if (name.size == strlen(ROWS[i].name) &&
		    memcmp(name.data, ROWS[i].name, name.size) == 0)
			return i;
	return NETWORK_PARAM_COUNT;
}

size_t network_param_find(const char *name)
{
	size_t i = 0;

	while (i < NETWORK_PARAM_COUNT && strcmp(ROWS[i].name, name) != 0)
		i++;
	return i;
}

enum err network_param_set(struct network_params *p, size_t index,
			   uint64_t value, struct err_text *text)
{
	const struct row *row;

	assert(index < NETWORK_PARAM_COUNT);
	row = &ROWS[index];
	if (value < row->min || value > row->max)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "%s is %llu; the allowed range is %llu to %llu",
			       row->name, (unsigned long long)value,
			       (unsigned long long)row->min,
			       (unsigned long long)row->max);
	p->value[index] = value;
	return ERR_OK;
}

/* SPEC governance 12: how many are written. */
static size_t written(const struct network_params *p)
{
	size_t count = NETWORK_PARAM_COUNT;

	while (count > NETWORK_PARAM_ALWAYS &&
	       p->value[count - 1] == ROWS[count - 1].value_default)
		count--;
	return count;
}

size_t network_params_size(const struct network_params *p)
{
	return 2 + 8 * written(p);
}

void network_params_write(struct writer *w, const struct network_params *p)
{
	size_t count = written(p);

	write_u16(w, (uint16_t)count);
	for (size_t i = 0; i < count; i++)
		write_u64(w, p->value[i]);
}

enum err network_params_read(struct network_params *p, struct reader *r,
			     struct err_text *text)
{
	uint16_t count = read_u16(r);

	if (!r->bad && count > NETWORK_PARAM_COUNT)
		return err_set(text, ERR_MALFORMED,
			       "found %u network parameters, but this release "
			       "supports only %u; install a newer release",
			       count, (unsigned int)NETWORK_PARAM_COUNT);
	if (r->bad || count < NETWORK_PARAM_ALWAYS)
		return err_set(text, ERR_MALFORMED,
			       "found %u network parameters, expected %u",
			       count, (unsigned int)NETWORK_PARAM_ALWAYS);
	network_params_default(p);
	for (size_t i = 0; i < count; i++) {
		uint64_t value = read_u64(r);
		enum err err;

		if (r->bad)
			return err_set(text, ERR_MALFORMED,
				       "the network parameters are truncated");
		err = network_param_set(p, i, value, text);
		if (err)
			return err;
	}
	return written(p) == count
		       ? ERR_OK
		       : err_set(text, ERR_MALFORMED,
				 "non-canonical encoding: the last parameter "
				 "has its default value and must be omitted");
}
