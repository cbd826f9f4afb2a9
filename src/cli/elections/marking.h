/* The marks of a ballot as a voter types and reads them. */
#ifndef BCAI_CLI_ELECTIONS_MARKING_H
#define BCAI_CLI_ELECTIONS_MARKING_H

#include "governance/elections/definition.h"
#include "governance/voting/marks.h"

#include <jansson.h>

/* Find the index of an option by its number or label. A word that could mean
 * two options is refused, and "#N" is always a number. ERR_USAGE. */
MUST_USE enum err marking_find_option(uint32_t *out,
				      const struct election_definition *d,
				      const char *word, struct err_text *text);

/* Read a valid ballot, with its marks in the order of `words`. ERR_USAGE. */
MUST_USE enum err marking_read(struct marks *out,
			       const struct election_definition *d,
			       const char *const *words, int count,
			       struct err_text *text);

/* Read the `marks` of a response. Returns false unless they name options of
 * `d`. */
bool marking_from_json(struct marks *out, const struct election_definition *d,
		       const json_t *list);

/* The arguments that `election vote` takes after the proposal's number. */
const char *marking_usage(const struct election_definition *d);

/* Sort by rank or by descending score, then by option. */
void marking_sort(struct marks *marks, enum count_method method);
/* Print `Cy (3) > Ann (1)` or `Ann (1): 5, Cy (3): 2`, without a newline. The
 * marks must name options of `d`. */
void marking_print(FILE *out, const struct election_definition *d,
		   const struct marks *marks);

#endif
