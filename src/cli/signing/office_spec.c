/* Parser of an office's rules. */
#include "cli/signing/office_spec.h"

#include "base/span.h"
#include "cli/core/cli.h"
#include "cli/signing/action_spec.h"
#include "counting/count.h"
#include "governance/params.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define TERM_DIGITS_MAX 4U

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

static bool read_flag(bool *out, const char *value, const char *on,
		      const char *off)
{
	*out = strcmp(value, on) == 0;
	return *out || strcmp(value, off) == 0;
}

/* Only terms take months and years, because other durations must be exact. A
 * month is a twelfth of a year, and the term is rounded up to whole days. */
static bool read_term(uint64_t *ms, const char *value)
{
	static const struct {
		const char *name;
		uint64_t months;
	} UNITS[] = {{"mo", 1}, {"month", 1}, {"months", 1},
		     {"y", 12}, {"year", 12}, {"years", 12}};
	const uint64_t year_days = OFFICE_SPEC_YEAR_MS / MS_DAY;
	const size_t digits = strspn(value, "0123456789");

	for (size_t i = 0; i < sizeof(UNITS) / sizeof(*UNITS); i++) {
		if (digits > TERM_DIGITS_MAX ||
		    strcasecmp(value + digits, UNITS[i].name) != 0)
			continue;

		const uint64_t months =
			strtoull(value, NULL, 10) * UNITS[i].months;

		*ms = (months * year_days + 11) / 12 * MS_DAY;
		return months > 0;
	}
	return span_parse(ms, value);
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
		return read_term(&r->term_ms, value);
	if (has_key(word, "nominations="))
		return span_parse(&r->nomination_ms, value);
	if (has_key(word, "vacancies="))
		return read_flag(&r->appoints, value, "appointment",
				 "election");
	if (has_key(word, "marks="))
		return read_flag(&r->limits_marks, value, "seats", "any");
	if (has_key(word, "majority="))
		return read_flag(&r->plurality, value, "no", "yes");
	if (has_key(word, "convenes="))
		return read_flag(&r->convenes, value, "yes", "no");
	if (!has_key(word, "method=") || !count_method_parse(&method, value))
		return false;
	r->method = method + 1;
	return true;
}

enum err office_spec_name(char out[OFFICE_NAME_BYTES + 1], const char *word,
			  struct err_text *text)
{
	struct bytes name = cli_bytes(word);

	if (name.size >= 2 && name.data[0] == '"' &&
	    name.data[name.size - 1] == '"')
		name = (struct bytes){name.data + 1, name.size - 2};
	if (!office_name_set(out, name))
		return err_set(text, ERR_USAGE,
			       "the name of an office has at most %u bytes",
			       OFFICE_NAME_BYTES);
	return ERR_OK;
}

enum err office_spec_read(struct office_rules *out, char *const *words,
			  int count, struct err_text *text)
{
	const bool removes = count == 2 && strcmp(words[1], "none") == 0;

	*out = removes ? (struct office_rules){0}
		       : (struct office_rules){.method = COUNT_APPROVAL + 1,
					       .groups = 1,
					       .nomination_ms = 7 * MS_DAY};
	if (office_spec_name(out->name, words[0], text))
		return ERR_USAGE;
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
				       ", with a TIME such as 14d or term=2y",
				       words[i]);
	if (!removes && out->seats == 0)
		return err_set(text, ERR_USAGE,
			       "an office needs seats=N, with N from 1");
	return office_rules_check(out, text) ? ERR_USAGE : ERR_OK;
}

enum err office_spec_parse(struct office_rules *out, const char *rules,
			   struct err_text *text)
{
	json_t *spec = json_format("office %s", rules);
	struct action action;
	struct arena arena;

	arena_init(&arena, ACTION_SPECS_ARENA_BYTES);

	const enum err err = action_spec_read(&action, &arena, "",
					      json_string_value(spec), text);

	if (!err)
		*out = action.office;
	arena_fini(&arena);
	json_decref(spec);
	return err;
}
