#include "bridge/signing/token_signer.h"

#include "base/arena.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/host.h"
#include "bridge/mainchain.h"
#include "crypto/token.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PROBE_MS    30000u
#define RETRY_MS    2000u
#define STALLED_MS  10000u
#define SHUTDOWN_MS 2000u
#define RETAIN_MS   60000u /* of a signature that is no longer requested */

/* Times in this file are monotonic. */
struct key_status {
	struct key_status *next;
	struct key_info key;
	enum token_state state;
	struct err_text problem;
	uint64_t ended_ms; /* of the last request */
};

struct signed_digest {
	struct evm_address signer;
	struct hash digest;
	struct evm_signature signature;
	uint64_t used_ms;
};

/* The only data that the job's thread uses. */
struct request {
	struct key_status *status;
	char pin_file[FILE_PATH_BYTES];
	bool is_probe;
	struct signed_digest result;
	uint64_t started_ms;
};

struct token_signer {
	struct mainchain *main;
	struct key_status *keys;
	struct signed_digest *ready;
	size_t ready_count;
	struct background_job *job;
	struct request request;
};

static struct key_status *find_status(const struct token_signer *s,
				      const struct key_info *key)
{
	for (struct key_status *k = s->keys; k; k = k->next)
		if (evm_address_equal(&k->key.address, &key->address) &&
		    strcmp(k->key.token, key->token) == 0)
			return k;
	return NULL;
}

static struct key_status *ensure_status(struct token_signer *s,
					const struct key_info *key)
{
	struct key_status *k = find_status(s, key);

	if (k)
		return k;
	k = mem_alloc(sizeof(*k));
	*k = (struct key_status){
		.next = s->keys, .key = *key, .state = TOKEN_UNTESTED};
	s->keys = k;
	return k;
}

/* The PIN file is read each time, so that correcting it needs no restart. */
static enum err call_token(void *context, const atomic_bool *stop,
			   struct err_text *text)
{
	struct request *r = &((struct token_signer *)context)->request;
	struct passphrase *pin = NULL;
	enum err e;

	(void)stop;
	e = token_read_pin(&pin, r->pin_file, text);
	if (e)
		return e;
	e = r->is_probe ? token_check(&r->status->key, pin, text)
			: token_sign_evm(&r->result.signature, &r->status->key,
					 pin, &r->result.digest, text);
	passphrase_free(&pin);
	return e;
}

/* Store the signature of the finished request, and drop unused signatures. */
static void retain_result(struct token_signer *s, uint64_t now)
{
	size_t kept = 0;

	for (size_t i = 0; i < s->ready_count; i++)
		if (now - s->ready[i].used_ms < RETAIN_MS)
			s->ready[kept++] = s->ready[i];
	s->ready = mem_resize(s->ready, (kept + 1) * sizeof(s->ready[0]));
	s->ready[kept] = s->request.result;
	s->ready[kept].used_ms = now;
	s->ready_count = kept + 1;
}

static void on_done(void *context, enum err e, const char *text)
{
	struct token_signer *s = context;
	struct key_status *k = s->request.status;
	char hex[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(hex, &k->key.address);
	if (e && strcmp(k->problem.text, text) != 0)
		log_error(CHAIN, "the token of chain key %s failed: %s", hex,
			  text);
	if (!e && k->state != TOKEN_WORKS)
		log_info(CHAIN, "the token of chain key %s is signing", hex);
	k->state = e ? TOKEN_FAILS : TOKEN_WORKS;
	k->ended_ms = clock_mono_ms();
	err_set(&k->problem, e, "%s", e ? text : "");
	if (!e && !s->request.is_probe)
		retain_result(s, k->ended_ms);
	mainchain_look(s->main);
}

/* `digest` is NULL for a probe. */
static void start_if_due(struct token_signer *s, const struct key_info *key,
			 const struct hash *digest)
{
	const struct bridge_host *host = &s->main->host;
	struct key_status *k = ensure_status(s, key);
	const uint64_t now = clock_mono_ms();
	struct request *r = &s->request;

	if (s->job ||
	    (k->state == TOKEN_FAILS && now < k->ended_ms + RETRY_MS) ||
	    (k->state == TOKEN_WORKS && !digest &&
	     now < k->ended_ms + PROBE_MS))
		return;
	*r = (struct request){.status = k,
			      .is_probe = !digest,
			      .result.signer = key->address,
			      .started_ms = now};
	if (digest)
		r->result.digest = *digest;
	snprintf(r->pin_file, sizeof(r->pin_file), "%s",
		 host->config->token_pin_file);
	background_job_start(&s->job, host->loop, call_token, on_done, s);
}

bool token_signer_sign(struct token_signer *s, struct evm_signature *out,
		       const struct key_info *key, const struct hash *digest)
{
	for (size_t i = 0; i < s->ready_count; i++) {
		struct signed_digest *d = &s->ready[i];

		if (!hash_equal(&d->digest, digest) ||
		    !evm_address_equal(&d->signer, &key->address))
			continue;
		d->used_ms = clock_mono_ms();
		*out = d->signature;
		return true;
	}
	start_if_due(s, key, digest);
	return false;
}

void token_signer_probe(struct token_signer *s, const struct key_info *key)
{
	start_if_due(s, key, NULL);
}

enum token_state token_signer_state(const struct token_signer *s,
				    const struct key_info *key,
				    struct err_text *text)
{
	const struct key_status *k = find_status(s, key);
	const uint64_t now = clock_mono_ms();
	char hex[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(hex, &key->address);
	if (s->job && now - s->request.started_ms >= STALLED_MS) {
		err_set(text, ERR_TOKEN,
			"cannot sign as %s: a token has not responded for "
			"%" PRIu64 " s",
			hex, (now - s->request.started_ms) / 1000);
		return TOKEN_FAILS;
	}
	if (!k || k->state == TOKEN_UNTESTED) {
		err_set(text, ERR_TOKEN,
			"waiting for the first signature from the token of %s",
			hex);
		return TOKEN_UNTESTED;
	}
	if (k->state == TOKEN_FAILS)
		err_set(text, ERR_TOKEN, "cannot sign as %s: %s", hex,
			k->problem.text);
	else
		err_set(text, ERR_OK,
			"the token signed as %s %" PRIu64 " s ago", hex,
			(now - k->ended_ms) / 1000);
	return k->state;
}

struct token_signer *token_signer_new(struct mainchain *m)
{
	struct token_signer *s = mem_alloc(sizeof(*s));

	s->main = m;
	return s;
}

static enum err log_out(void *context, const atomic_bool *stop,
			struct err_text *text)
{
	(void)context;
	(void)stop;
	(void)text;
	token_log_out();
	return ERR_OK;
}

/* Logging out is a job too, because it can block like any call to a token. */
static bool stop_jobs(struct token_signer *s)
{
	if (!background_job_cancel_within(&s->job, SHUTDOWN_MS))
		return false;
	if (s->keys)
		background_job_start(&s->job, s->main->host.loop, log_out,
				     on_done, s);
	return background_job_cancel_within(&s->job, SHUTDOWN_MS);
}

void token_signer_free(struct token_signer **signer)
{
	struct token_signer *s = *signer;

	*signer = NULL;
	if (!stop_jobs(s)) {
		log_warn(CHAIN, "stopping without the response of a token");
		return; /* The thread still uses *s. */
	}
	while (s->keys) {
		struct key_status *k = s->keys;

		s->keys = k->next;
		free(k);
	}
	free(s->ready);
	free(s);
}
