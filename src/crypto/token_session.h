/* PKCS#11 modules, sessions and logins, for the other token_*.c files.
 *
 * A module is initialised at its first use, and each URI keeps a session. Calls
 * to one module run one at a time, because a login applies to all sessions of a
 * token and C_Finalize to all tokens. Different modules run concurrently. */
#ifndef BCAI_CRYPTO_TOKEN_SESSION_H
#define BCAI_CRYPTO_TOKEN_SESSION_H

#include "crypto/token_uri.h"

#define TOKEN_OBJECTS_MAX 8

struct token_session {
	struct token_session *next;
	char *source; /* the URI as text */
	P11KitUri *uri;
	CK_FUNCTION_LIST *module;
	CK_SLOT_ID slot;
	CK_SESSION_HANDLE handle; /* CK_INVALID_HANDLE: closed */
	struct hash login;	  /* identifies the PIN of the login */
	CK_OBJECT_HANDLE key;	  /* the private key, once it is found */
	bool needs_pin_again;	  /* CKA_ALWAYS_AUTHENTICATE */

	/* Valid during an operation. */
	const struct passphrase *pin;
	struct err_text *text;
	bool is_refused; /* a new session would not change the failure */
};

struct token_operation {
	const char *uri;
	const struct passphrase *pin;
	/* Use an open session even if it was opened with another PIN. */
	bool keeps_login;
	/* Can be called up to three times, so it must be repeatable. */
	enum err (*run)(struct token_session *s, void *context);
	void *context;
};

struct token_objects {
	CK_OBJECT_HANDLE handles[TOKEN_OBJECTS_MAX];
	size_t count;
};

/* Run an operation in the URI's session, after a login.
 *
 * A session can time out, and a token can be reconnected. After ERR_TOKEN, the
 * operation is therefore repeated in a new session, and then in a newly
 * initialised module, because some modules read their tokens and keys only in
 * C_Initialize. A key that keeps failing interrupts the other keys of its
 * module at most once a minute. */
enum err token_session_run(const struct token_operation *operation,
			   struct err_text *text) MUST_USE;
/* Close all sessions and finalise all modules. */
void token_session_end_all(void);

/* Convert the result of a call into ERR_OK or ERR_TOKEN. */
enum err token_session_check(struct token_session *s, const char *call,
			     CK_RV rv) MUST_USE;
enum err token_session_log_in(struct token_session *s,
			      CK_USER_TYPE user) MUST_USE;

/* Find objects of a class by one attribute, or by the URI if `name` is NULL. */
enum err token_session_find(struct token_objects *out, struct token_session *s,
			    CK_OBJECT_CLASS class,
			    const CK_ATTRIBUTE *name) MUST_USE;
/* Set s->key to the only private key that matches the URI. */
enum err token_session_find_key(struct token_session *s) MUST_USE;
/* Read an attribute into its buffer. Its length becomes 0 if the object has no
 * such attribute, or if the value does not fit. */
enum err token_session_read(struct token_session *s, CK_OBJECT_HANDLE object,
			    CK_ATTRIBUTE *attribute) MUST_USE;

#endif
