/* The reader's own list of members, and its comparison with the members whom a
 * record counts. SPEC proofs 6.19. */
#ifndef BCAI_CLI_REPORT_MEMBER_LIST_H
#define BCAI_CLI_REPORT_MEMBER_LIST_H

#include "base/sheet.h"
#include "cli/core/cli.h"

/* X(symbol, name, whether the vote is doubted, text) */
#define LISTINGS(X)                                                            \
	X(KEY, "key", false, "same key")                                       \
	X(NAME, "name", false, "name only")                                    \
	X(CHANGED_KEY, "changed-key", false, "changed key")                    \
	X(OTHER_KEY, "other-key", true, "LISTED WITH ANOTHER KEY")             \
	X(REPEATED, "repeated", true, "COUNTED MORE OFTEN THAN LISTED")        \
	X(NO, "no", true, "NOT ON THE LIST")

enum listing {
#define LISTING_ENUM(symbol, name, is_doubted, text) LISTING_##symbol,
	LISTINGS(LISTING_ENUM)
#undef LISTING_ENUM
};

struct member_list {
	struct sheet *sheet; /* Owned. */
	/* Owned; the row of each key or address, and the rows of each name. */
	json_t *keys;
	json_t *names;
};

/* Call member_list_fini after an error too. */
enum err member_list_read(struct cli *cli, struct member_list *out,
			  const char *path, struct err_text *text) MUST_USE;
void member_list_fini(struct member_list *list);

/* The `compare` of struct record_report. Adds `listed`, `list_line` and
 * `list_name` to each member. */
void member_list_compare(const void *list, json_t *members);

/* For a member who was compared. */
enum listing listing_of(const json_t *member);
const char *listing_text(enum listing listing);

#endif
