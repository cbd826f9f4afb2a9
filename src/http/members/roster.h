/* The roster: the registrars' list of names and addresses, which stays off the
 * ledger (SPEC http 13).
 *
 * The listener writes the roster, from which the node deletes spent
 * secrets. Only `bcai-gov mail` writes the deliveries. Each file is one JSON
 * object that is replaced atomically, so readers need no lock. */
#ifndef BCAI_HTTP_MEMBERS_ROSTER_H
#define BCAI_HTTP_MEMBERS_ROSTER_H

#include "admin/json/json.h"

#define ROSTER_ROUTE	       "/people"
#define ROSTER_DIRECTORY       "mail" /* in the data directory */
#define ROSTER_FILE	       "people.json"
#define ROSTER_DELIVERIES_FILE "deliveries.json"
#define ROSTER_JOURNAL_FILE    "journal.ndjson" /* locked by the sender */

#define ROSTER_BYTES_MAX	 (8U << 20)
#define ROSTER_CHANGES_MAX	 1000U
#define ROSTER_MAILS_PER_DAY	 5000U
#define ROSTER_MAILS_PER_ADDRESS 8U

/* Read one of the two files. A missing file gives an empty object. The caller
 * releases *out, which is NULL after an error. */
enum err roster_read(json_t **out, const char *dir, const char *name,
		     struct err_text *text) MUST_USE;
enum err roster_write(const json_t *value, const char *dir, const char *name,
		      struct err_text *text) MUST_USE;

/* Exclude other writers while the roster is read and written back. Close
 * *fd to unlock; it is -1 if `dir` does not exist. ERR_BUSY after a second. */
enum err roster_lock(int *fd, const char *dir, struct err_text *text) MUST_USE;

/* Apply a request's rows, by key. Discard `roster` after an error.
 */
enum err roster_change(json_t *roster, json_t *changes, uint64_t now_ms,
		       struct err_text *text) MUST_USE;

/* The key of the link whose seed the row at `key` has. */
const char *roster_link_key(const json_t *row, const char *key);

/* The rows without their secrets, and with the state of their mail. */
json_t *roster_view(const json_t *roster, const json_t *deliveries);

/* Whether `bcai-gov mail` is running on this directory. */
bool roster_has_sender(const char *dir);

#endif
