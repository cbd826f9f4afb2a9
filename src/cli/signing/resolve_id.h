/* Resolution of ids and account names given on the command line.
 *
 * An id may be complete, a prefix, or abbreviated as in tables ("447e31…0180",
 * with … or dots). A prefix or abbreviation is looked up on the node; a
 * complete id is used as given. */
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

/* Minimum length of a prefix. A shorter prefix would match too many ids. */
#define ID_DIGITS_MIN 4u
#define ID_BLOCKS     1000u

/* The known hex digits of an id. */
struct id_part {
	char begins[HASH_HEX_BYTES];
	char ends[HASH_HEX_BYTES]; /* "" for a plain prefix */
};

/* Parse a possibly abbreviated id. ERR_USAGE describes the expected form. */
enum err id_part_read(struct id_part *out, enum id_kind kind, const char *word,
		      struct err_text *text) MUST_USE;
/* Whether `word` is hex digits followed by an ellipsis. */
bool id_is_shortened(const char *word);
/* Select the only row of `found`, the list of matches; *row is borrowed. With
 * several matches, ERR_USAGE lists a few of them. With no match, returns the
 * not-found error for `kind`. */
enum err id_choose(const json_t **row, enum id_kind kind, const char *word,
		   const json_t *found, struct err_text *text) MUST_USE;

/* Resolve `word` to an object with the complete id in "tx", "account",
 * "node_id" or "hash". A block also has its height. Prints any error and
 * returns the exit code. */
int id_find(struct cli *cli, enum id_kind kind, const char *word, json_t **row);
/* Like id_find(), but return RPC parameters that contain only the id. Returns
 * NULL after printing an error. */
json_t *id_params(struct cli *cli, enum id_kind kind, const char *word,
		  int *failed);

/* Resolve an account for use in a signed transaction. `word` is a complete
 * public key, an invitation link, the name of a local key, the name of a
 * member, or a holder's address. ERR_USAGE if a local key and a different
 * member have the same name; "key:NAME" and "member:NAME" select one of them.
 */
enum err id_resolve(struct cli *cli, struct public_key *out, const char *word,
		    struct err_text *text) MUST_USE;
/* Like id_resolve(), but replace a voting key by its token holder's account. */
enum err id_resolve_candidate(struct cli *cli, struct public_key *out,
			      const char *word, struct err_text *text) MUST_USE;
/* Like id_resolve(), but print any error and return the exit code. */
int id_whole_account(struct cli *cli, const char *word, struct public_key *out);
/* Like id_whole_account(). If `word` is a name, also set cli->recipient, so
 * that the name is shown next to the key before signing. */
int id_recipient(struct cli *cli, const char *word, struct public_key *out);
/* Like id_whole_account(), but also accept an abbreviated key. For queries
 * only. */
int id_account(struct cli *cli, const char *word, struct public_key *out);
/* If `option` is given, resolve it with id_account() and store it in `params`
 * as `name`. */
int id_put_account(struct cli *cli, json_t *params, const char *option,
		   const char *name);
/* {"account": key} */
json_t *id_params_account(const struct public_key *key);

#endif
