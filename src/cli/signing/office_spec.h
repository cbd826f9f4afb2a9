/* The text form of an office's rules, for --office and --action. */
#ifndef BCAI_CLI_SIGNING_OFFICE_SPEC_H
#define BCAI_CLI_SIGNING_OFFICE_SPEC_H

#include "governance/offices/rules.h"

#define OFFICE_SPEC_FORM                                                       \
	"NAME seats=N [term=TIME] [groups=N] [method=NAME] "                   \
	"[nominations=TIME] [endorsers=N] [vacancies=appointment] "            \
	"[marks=seats] [majority=no] [convenes=yes]"

/* The length of a year in a term. */
#define OFFICE_SPEC_YEAR_MS (UINT64_C(365) * 86400000)

/* Read a name, which may be in double quotes. Fails with ERR_USAGE. */
MUST_USE enum err office_spec_name(char out[OFFICE_NAME_BYTES + 1],
				   const char *word, struct err_text *text);
/* Read the words of OFFICE_SPEC_FORM, or "NAME none". The name may be in double
 * quotes. Fails with ERR_USAGE. */
MUST_USE enum err office_spec_read(struct office_rules *out, char *const *words,
				   int count, struct err_text *text);
/* The same for one string with all words. */
MUST_USE enum err office_spec_parse(struct office_rules *out, const char *rules,
				    struct err_text *text);

#endif
