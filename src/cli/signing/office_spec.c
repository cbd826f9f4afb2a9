/* Parser of an office's rules. */
#include "cli/signing/office_spec.h"

#include "base/span.h"
#include "cli/core/cli.h"
#include "counting/count.h"
#include "governance/params.h"

#include <string.h>

static bool read_count(uint32_t *out, const char *value)
{
	uint64_t number = 0;
	const bool is_valid = parse_u64(value, &number) && number <= UINT32_MAX;

	*out = (uint32_t)number;
	return is_valid;
}

static bool has_key(const char *word, const char *key)
{
	return strncmp(word, key, strlen(key)) == 0;
}

static bool read_rule(struct office_rules *r, const char *word)
{
	const char *value = strchr(word, '=');
	enum count_method method = COUNT_APPROVAL;

	if (!value)
		return false;
	value++;
	if (has_key(word, "seats="))
		return read_count(&r->seats, value);
	if (has_key(word, "groups="))
		return read_count(&r->groups, value);
	if (has_key(word, "endorsers="))
		return read_count(&r->endorsers, value);
	if (has_key(word, "term="))
		return span_parse(&r->term_ms, value);
	if (has_key(word, "nominations="))
		return span_parse(&r->nomination_ms, value);
	if (has_key(word, "vacancies=")) {
		r->appoints = strcmp(value, "appointment") == 0;
		return r->appoints || strcmp(value, "election") == 0;
	}
	if (!has_key(word, "method=") || !count_method_parse(&method, value))
		return false;
	r->method = method + 1;
	return true;
}

enum err office_spec_read(struct office_rules *out, char *const *words,
			  int count, struct err_text *text)
{
	const bool removes = count == 2 && strcmp(words[1], "none") == 0;
	struct bytes name = cli_bytes(words[0]);

	*out = removes ? (struct office_rules){0}
		       : (struct office_rules){.method = COUNT_APPROVAL + 1,
					       .groups = 1,
					       .nomination_ms = 7 * MS_DAY};
	if (name.size >= 2 && name.data[0] == '"' &&
	    name.data[name.size - 1] == '"')
		name = (struct bytes){name.data + 1, name.size - 2};
	if (!office_name_set(out->name, name))
		return err_set(text, ERR_USAGE,
			       "the name of an office has at most %u bytes",
			       OFFICE_NAME_BYTES);
	if (!removes && count > 2 && !strchr(words[1], '=') &&
	    strcmp(words[1], "none") != 0)
		return err_set(
			text, ERR_USAGE,
			"invalid office rule \"%.30s\"; write RULE=VALUE, and "
			"put a name with spaces in double quotes",
			words[1]);
	for (int i = 1; !removes && i < count; i++)
		if (!read_rule(out, words[i]))
			return err_set(text, ERR_USAGE,
				       "invalid office rule \"%.30s\"; "
				       "expected " OFFICE_SPEC_FORM
				       ", with a TIME such as 730d",
				       words[i]);
	if (!removes && out->seats == 0)
		return err_set(text, ERR_USAGE,
			       "an office needs seats=N, with N from 1");
	return office_rules_check(out, text) ? ERR_USAGE : ERR_OK;
}
