#include "governance/network_params.h"

#include "base/assert.h"
#include "governance/param_value.h"

#include <string.h>

static const struct governance_param_info ROWS[NETWORK_PARAM_COUNT] = {
#define NETWORK_PARAM_ROW(symbol, key, in, least, most, value, kind, needs,    \
			  by, text)                                            \
	[NETWORK_##symbol] = {.name = {key},                                   \
			      .unit = PARAM_UNIT_##in,                         \
			      .min = (least),                                  \
			      .max = (most),                                   \
			      .value_default = (value),                        \
			      .class = PARAM_##kind,                           \
			      .thresholds = PARAM_##needs,                     \
			      .proposal_types = PARAM_##by,                    \
			      .sentence = (text)},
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
	assert(index < NETWORK_PARAM_COUNT);
	*out = ROWS[index];
	out->class = PARAM_FIXED;
}

static bool is_changeable(size_t index, uint32_t protocol)
{
	return protocol >= PROTOCOL_TIMING_CHANGES &&
	       ROWS[index].class != PARAM_FIXED;
}

void network_param_info_in(struct governance_param_info *out, size_t index,
			   uint32_t protocol)
{
	network_param_info(out, index);
	if (is_changeable(index, protocol))
		out->class = ROWS[index].class;
}

size_t network_param_changeable(struct bytes name, uint32_t protocol)
{
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++)
		if (is_changeable(i, protocol) &&
		    name.size == strlen(ROWS[i].name) &&
		    memcmp(name.data, ROWS[i].name, name.size) == 0)
			return i;
	return NETWORK_PARAM_COUNT;
}

bool governance_param_lookup(struct governance_param_info *out,
			     struct bytes name, uint32_t protocol)
{
	size_t index = governance_param_known(name, protocol);

	if (index < PARAM_COUNT) {
		governance_param_info_in(out, index, protocol);
		return true;
	}
	index = network_param_changeable(name, protocol);
	if (index < NETWORK_PARAM_COUNT) {
		network_param_info_in(out, index, protocol);
		return true;
	}
	*out = (struct governance_param_info){.unit = PARAM_UNIT_NUMBER,
					      .thresholds = PARAM_NEEDS_NONE,
					      .proposal_types =
						      PARAM_BY_PARAMETER};
	return false;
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
	assert(index < NETWORK_PARAM_COUNT);
	if (param_check_range(&ROWS[index], value, TOKEN_UNIT_UNKNOWN, text))
		return ERR_PARAMETER_BOUNDS;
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
