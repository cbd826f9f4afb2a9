/* The people whom the register already has or awaits, with their names and
 * addresses from files of links, the site's roster and the public names. */
#ifndef BCAI_CLI_MEMBERS_KNOWN_PEOPLE_H
#define BCAI_CLI_MEMBERS_KNOWN_PEOPLE_H

#include "cli/core/cli.h"

#include "base/sheet.h"

/* The ways to compare two people, from the most to the least certain. */
enum likeness { SAME_CELLS, SAME_PERSON, SAME_NAME, SAME_MAIL, LIKENESSES };

enum known_source { KNOWN_OWN_FILE, KNOWN_FILE, KNOWN_ROSTER, KNOWN_NAME };

/* A row of a list, or one source's record of a person. */
struct person {
	char *name;		/* Owned. */
	char *address;		/* Owned. */
	char *keys[LIKENESSES]; /* Owned; equal if alike, and NULL if unknown */
};

struct known_person {
	struct person person;
	enum known_source source;
	char *origin; /* Owned; such as "line 3 of links.csv" */
	char *id;     /* Owned; the invitation's key, or else the account's */
	size_t row;   /* of a file */
	/* Borrowed: the row of member.list, or NULL without an account. */
	const json_t *member;
	/* Whether this source's link works, and may be at this address. */
	bool is_sent;
};

struct known_people {
	struct known_person *all; /* Owned; a person can have several. */
	size_t count;
	json_t *members; /* Owned; the rows of member.list, by id. */
	/* Owned; "invite" or "withdraw", by each key of such a pending act. */
	json_t *pending;
};

void person_of_row(struct person *out, const struct sheet *s, size_t row);
void person_fini(struct person *p);

/* Read the register, the file at `path` unless that is NULL, the files of
 * --invitations, and the rows of `roster`, which may be NULL. Returns an exit
 * code. Call known_people_fini() even after an error. */
int known_people_read(struct cli *cli, struct known_people *out,
		      const char *path, const json_t *roster,
		      const struct hash *genesis);
void known_people_fini(struct known_people *known);

/* Whether a row of member.list, which may be NULL, has this state. */
bool member_has_state(const json_t *member, const char *state);

#endif
