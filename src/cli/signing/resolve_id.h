/* Ids as people have them: whole, or shortened as they are shown, "447e31…0180"
 * with … or dots, or as a beginning alone. The node is asked which one it is;
 * a whole id is taken as it stands. */
#ifndef BCAI_CLI_SIGNING_RESOLVE_ID_H
#define BCAI_CLI_SIGNING_RESOLVE_ID_H

#include "cli/core/cli.h"

#include "crypto/hash.h"
#include "crypto/sign.h"

enum id_kind {
	ID_TX,
	ID_ACCOUNT,
	ID_PEER,
	ID_BLOCK, /* among the newest ID_BLOCKS */
};

/* With fewer digits than that at its beginning an id is anybody's. */
#define ID_DIGITS_MIN 4u
#define ID_BLOCKS     1000u

/* What is known of an id, in hex digits. */
struct id_part {
	char begins[HASH_HEX_BYTES];
	char ends[HASH_HEX_BYTES]; /* "" when only the beginning is */
};

/* ERR_USAGE says what the word should have been. */
enum err id_part_read(struct id_part *out, enum id_kind kind, const char *word,
		      struct err_text *text) MUST_USE;
/* Whether dots stand for what is left out of its middle or end. */
bool id_is_shortened(const char *word);
/* Which of `found` it is: a list of rows that all fit. ERR_USAGE names a few
 * when there are several, and what is unknown of that kind when there is none.
 * The row is borrowed. */
enum err id_choose(const json_t **row, enum id_kind kind, const char *word,
		   const json_t *found, struct err_text *text) MUST_USE;

/* {"tx"|"account"|"node_id"|"hash": the whole id}, a block's with its height.
 * The error was told; the return is the exit code. */
int id_find(struct cli *cli, enum id_kind kind, const char *word, json_t **row);
/* The same as a parameter of that name. NULL when the error was told. */
json_t *id_params(struct cli *cli, enum id_kind kind, const char *word,
		  int *failed);

/* An account in what is signed: a whole public key, an invitation's link, a
 * key's name or a member's. ERR_USAGE when a key and another member share the
 * name; "key:NAME" and "member:NAME" say which is meant. */
enum err id_resolve(struct cli *cli, struct public_key *out, const char *word,
		    struct err_text *text) MUST_USE;
/* The same. The error was told; the return is the exit code. */
int id_whole_account(struct cli *cli, const char *word, struct public_key *out);
/* An account that is only looked at may be shortened, too. */
int id_account(struct cli *cli, const char *word, struct public_key *out);
/* The same for an option, if it is given, as the parameter `name`. */
int id_put_account(struct cli *cli, json_t *params, const char *option,
		   const char *name);
/* {"account": key} */
json_t *id_params_account(const struct public_key *key);

#endif
