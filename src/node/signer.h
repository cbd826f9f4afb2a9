/* The signer for the node key.
 *
 * A key from a file signs immediately. A key in a token signs in a thread, and
 * the caller repeats its request after the `progress` callback. Each purpose
 * has one request at a time and the purposes take turns, so a slow token builds
 * up no backlog and no purpose can starve another. */
#ifndef BCAI_NODE_SIGNER_H
#define BCAI_NODE_SIGNER_H

#include "base/bytes.h"
#include "base/histogram.h"
#include "crypto/sign.h"
#include "crypto/token.h"

struct ev_loop;
struct signer;

enum signer_purpose {
	SIGNER_CONSENSUS,
	SIGNER_BATCH,
	SIGNER_CHECKPOINT,
	SIGNER_TRANSACTION,
	SIGNER_NOTICE,
	SIGNER_PROBE,
	SIGNER_PURPOSES
};

struct signer_config {
	struct ev_loop *loop;
	const struct secret_key *key; /* outlives the signer */
	const char *pin_file;
	/* Runs on the event loop when the token has returned a signature. */
	void (*progress)(void *context);
	void *context;
};

enum err signer_new(struct signer **out, const struct signer_config *config,
		    struct err_text *text) MUST_USE;
/* Waits only briefly for a token that does not respond. */
void signer_free(struct signer **signer);

/* Returns true if the signature is ready. It then stays ready at least until
 * the caller returns to the event loop. */
bool signer_sign(struct signer *s, struct signature *out,
		 enum signer_purpose purpose, struct bytes message) MUST_USE;
/* Unless the key can sign, `text` receives the cause. It may be NULL. */
enum token_state signer_state(const struct signer *s, struct err_text *text);
/* The durations of the token's signatures. The first after a start or a failure
 * is left out, because it includes the login. */
const struct histogram *signer_durations(const struct signer *s);

#endif
