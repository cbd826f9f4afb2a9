#include "crypto/token_session.h"

#include "base/arena.h"
#include "base/clock.h"

#include <p11-kit/p11-kit.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define LOGIN_DOMAIN "bcai-gov/token-login/1"
#define RESTART_MS   60000u

/* Modules and sessions are never freed: there is one for each name or URI. */
struct module {
	struct module *next;
	CK_FUNCTION_LIST *functions;
	pthread_mutex_t lock; /* over all calls, and the fields below */
	bool is_initialised;
	uint64_t next_restart_ms; /* monotonic */
	struct token_session *sessions;
};

/* The lock is never held during a call to a token. */
static struct {
	pthread_mutex_t lock;
	CK_FUNCTION_LIST **registered;
	struct module *modules;
	struct hash *rejected; /* see login_id */
	size_t rejected_count;
} shared = {.lock = PTHREAD_MUTEX_INITIALIZER};

enum err token_session_check(struct token_session *s, const char *call,
			     CK_RV rv)
{
	if (rv == CKR_OK)
		return ERR_OK;
	s->is_refused = rv == CKR_FUNCTION_CANCELED ||
			rv == CKR_FUNCTION_REJECTED ||
			rv == CKR_MECHANISM_INVALID;
	return err_set(s->text, ERR_TOKEN, "%s failed: %s (0x%lx)%s", call,
		       p11_kit_strerror(rv), rv,
		       rv == CKR_MECHANISM_INVALID
			       ? "; the module needs CKM_EDDSA for Ed25519, "
				 "and CKM_ECDSA for secp256k1"
			       : "");
}

/* --- Logins --- */

/* An identifier of the combination of a token and a PIN. */
static void login_id(struct hash *out, const CK_TOKEN_INFO *token,
		     const struct passphrase *pin)
{
	size_t size;
	const char *bytes = passphrase_bytes(pin, &size);
	struct hash parts[3];

	hash_bytes(&parts[0], LOGIN_DOMAIN, bytes, size);
	hash_bytes(&parts[1], LOGIN_DOMAIN, token->label, sizeof(token->label));
	hash_bytes(&parts[2], LOGIN_DOMAIN, token->serialNumber,
		   sizeof(token->serialNumber));
	hash_bytes(out, LOGIN_DOMAIN, parts, sizeof(parts));
	secret_wipe(parts, sizeof(parts));
}

static bool was_rejected(const CK_TOKEN_INFO *token,
			 const struct passphrase *pin)
{
	bool found = false;
	struct hash id;

	login_id(&id, token, pin);
	pthread_mutex_lock(&shared.lock);
	for (size_t i = 0; i < shared.rejected_count; i++)
		found = found || hash_equal(&shared.rejected[i], &id);
	pthread_mutex_unlock(&shared.lock);
	secret_wipe(&id, sizeof(id));
	return found;
}

static void note_rejection(const CK_TOKEN_INFO *token,
			   const struct passphrase *pin)
{
	pthread_mutex_lock(&shared.lock);
	shared.rejected =
		mem_resize(shared.rejected,
			   (shared.rejected_count + 1) * sizeof(struct hash));
	login_id(&shared.rejected[shared.rejected_count++], token, pin);
	pthread_mutex_unlock(&shared.lock);
}

static enum err check_login(struct token_session *s, const CK_TOKEN_INFO *token,
			    CK_RV rv)
{
	switch (rv) {
	case CKR_USER_ALREADY_LOGGED_IN:
		return ERR_OK;
	case CKR_USER_PIN_NOT_INITIALIZED:
	case CKR_FUNCTION_NOT_SUPPORTED:
		if (token->flags & CKF_LOGIN_REQUIRED)
			break;
		return ERR_OK;
	case CKR_PIN_LOCKED:
		return err_set(s->text, ERR_TOKEN_PIN, "the token is locked");
	case CKR_PIN_EXPIRED:
		return err_set(s->text, ERR_TOKEN_PIN, "the PIN has expired");
	case CKR_PIN_INCORRECT:
	case CKR_PIN_INVALID:
	case CKR_PIN_LEN_RANGE:
	case CKR_ARGUMENTS_BAD: /* YubiHSM 2, for a PIN of the wrong length */
		note_rejection(token, s->pin);
		return err_set(s->text, ERR_TOKEN_PIN,
			       "the token rejected the PIN");
	default:
		break;
	}
	return token_session_check(s, "C_Login", rv);
}

/* The flags are read each time, because other processes use up attempts too. */
enum err token_session_log_in(struct token_session *s, CK_USER_TYPE user)
{
	size_t size;
	const char *pin = passphrase_bytes(s->pin, &size);
	CK_TOKEN_INFO token;
	const enum err e =
		token_session_check(s, "C_GetTokenInfo",
				    s->module->C_GetTokenInfo(s->slot, &token));

	if (e)
		return e;
	if (token.flags & CKF_USER_PIN_LOCKED)
		return err_set(s->text, ERR_TOKEN_PIN, "the token is locked");
	if (token.flags & CKF_USER_PIN_FINAL_TRY)
		return err_set(s->text, ERR_TOKEN_PIN,
			       "the PIN was not tried, because one more "
			       "failure would lock the token; log in once with "
			       "the token's own tool");
	if (was_rejected(&token, s->pin))
		return err_set(s->text, ERR_TOKEN_PIN,
			       "the token rejected this PIN earlier, so it is "
			       "not tried again");
	return check_login(
		s, &token,
		s->module->C_Login(s->handle, user, (CK_UTF8CHAR *)pin, size));
}

/* --- Sessions --- */

static bool is_open(const struct token_session *s)
{
	return s->handle != CK_INVALID_HANDLE;
}

/* Closing the last session of a token also ends the login. */
static void close_session(struct token_session *s)
{
	if (is_open(s))
		s->module->C_CloseSession(s->handle);
	s->handle = s->key = CK_INVALID_HANDLE;
	secret_wipe(&s->login, sizeof(s->login));
}

/* Close the sessions of a slot, except those whose login is `kept`. */
static void close_slot(const struct module *m, CK_SLOT_ID slot,
		       const struct hash *kept)
{
	for (struct token_session *s = m->sessions; s; s = s->next)
		if (s->slot == slot && !(kept && hash_equal(&s->login, kept)))
			close_session(s);
}

static void finalise(struct module *m)
{
	for (struct token_session *s = m->sessions; s; s = s->next)
		close_session(s);
	if (m->is_initialised)
		p11_kit_module_finalize(m->functions);
	m->is_initialised = false;
}

static enum err find_token(struct token_session *s)
{
	CK_ULONG count = 0, found = 0;
	CK_SLOT_ID *slots;
	CK_RV rv = s->module->C_GetSlotList(CK_TRUE, NULL, &count);

	if (rv != CKR_OK)
		return token_session_check(s, "C_GetSlotList", rv);
	slots = mem_alloc((count + 1) * sizeof(*slots));
	rv = s->module->C_GetSlotList(CK_TRUE, slots, &count);
	for (CK_ULONG i = 0; rv == CKR_OK && i < count; i++) {
		CK_TOKEN_INFO token;

		if (s->module->C_GetTokenInfo(slots[i], &token) != CKR_OK ||
		    !p11_kit_uri_match_token_info(s->uri, &token))
			continue;
		s->slot = slots[i];
		found++;
	}
	free(slots);
	if (rv != CKR_OK || found == 1)
		return token_session_check(s, "C_GetSlotList", rv);
	return err_set(s->text, ERR_TOKEN, "%s",
		       found ? "several tokens match the URI; add serial"
			     : "the token is not present");
}

static CK_RV open_handle(struct token_session *s)
{
	CK_SESSION_HANDLE handle;
	const CK_RV rv = s->module->C_OpenSession(s->slot, CKF_SERIAL_SESSION,
						  NULL, NULL, &handle);

	if (rv == CKR_OK)
		s->handle = handle;
	return rv;
}

static enum err open_session(struct module *m, struct token_session *s,
			     const struct hash *login)
{
	enum err e = ERR_OK;
	CK_RV rv;

	if (!m->is_initialised)
		e = token_session_check(s, "C_Initialize",
					p11_kit_module_initialize(s->module));
	m->is_initialised = !e;
	if (!e)
		e = find_token(s);
	if (e)
		return e;
	/* A token does not check a PIN while it is logged in. */
	close_slot(m, s->slot, login);
	rv = open_handle(s);
	if (rv == CKR_SESSION_COUNT) {
		close_slot(m, s->slot, NULL);
		rv = open_handle(s);
	}
	s->login = *login;
	e = token_session_check(s, "C_OpenSession", rv);
	return e ? e : token_session_log_in(s, CKU_USER);
}

static enum err attempt(struct module *m, struct token_session *s,
			const struct token_operation *operation)
{
	size_t size;
	const char *pin = passphrase_bytes(s->pin, &size);
	struct hash login;
	enum err e = ERR_OK;

	hash_bytes(&login, LOGIN_DOMAIN, pin, size);
	if (!operation->keeps_login && !hash_equal(&s->login, &login))
		close_session(s);
	s->is_refused = false;
	if (!is_open(s))
		e = open_session(m, s, &login);
	secret_wipe(&login, sizeof(login));
	if (!e)
		e = operation->run(s, operation->context);
	if (e)
		close_session(s);
	return e;
}

static bool has_open_session(const struct module *m)
{
	for (const struct token_session *s = m->sessions; s; s = s->next)
		if (is_open(s))
			return true;
	return false;
}

static enum err run_locked(struct module *m, struct token_session *s,
			   const struct token_operation *operation)
{
	const bool was_open = is_open(s), was_initialised = m->is_initialised;
	enum err e = attempt(m, s, operation);

	if (e == ERR_TOKEN && !s->is_refused && was_open)
		e = attempt(m, s, operation);
	if (e == ERR_TOKEN && !s->is_refused && was_initialised &&
	    (was_open || clock_mono_ms() >= m->next_restart_ms)) {
		finalise(m);
		e = attempt(m, s, operation);
		if (e)
			m->next_restart_ms = clock_mono_ms() + RESTART_MS;
	}
	if (!has_open_session(m))
		finalise(m);
	return e;
}

/* Returns NULL unless the module is registered and loaded. */
static struct module *ensure_module(const char *name)
{
	CK_FUNCTION_LIST *functions = NULL;
	struct module *m;

	pthread_mutex_lock(&shared.lock);
	if (!shared.registered) {
		p11_kit_be_quiet();
		shared.registered = p11_kit_modules_load(NULL, 0);
	}
	if (shared.registered)
		functions = p11_kit_module_for_name(shared.registered, name);
	for (m = shared.modules; m && m->functions != functions;)
		m = m->next;
	if (functions && !m) {
		m = mem_alloc(sizeof(*m));
		m->functions = functions;
		pthread_mutex_init(&m->lock, NULL);
		m->next = shared.modules;
		shared.modules = m;
	}
	pthread_mutex_unlock(&shared.lock);
	return m;
}

/* A new session takes *uri. */
static struct token_session *ensure_session(struct module *m,
					    const char *source, P11KitUri **uri)
{
	const size_t size = strlen(source) + 1;
	struct token_session *s;

	for (s = m->sessions; s; s = s->next)
		if (strcmp(s->source, source) == 0)
			return s;
	s = mem_alloc(sizeof(*s));
	s->source = memcpy(mem_alloc(size), source, size);
	s->uri = *uri;
	*uri = NULL;
	s->module = m->functions;
	s->next = m->sessions;
	m->sessions = s;
	return s;
}

enum err token_session_run(const struct token_operation *operation,
			   struct err_text *text)
{
	P11KitUri *uri;
	enum err e = token_uri_parse(&uri, operation->uri, text);
	struct module *m =
		e ? NULL : ensure_module(p11_kit_uri_get_module_name(uri));

	if (m) {
		struct token_session *s;

		pthread_mutex_lock(&m->lock);
		s = ensure_session(m, operation->uri, &uri);
		s->pin = operation->pin;
		s->text = text;
		e = run_locked(m, s, operation);
		s->pin = NULL;
		s->text = NULL;
		pthread_mutex_unlock(&m->lock);
	} else if (!e) {
		e = err_set(text, ERR_TOKEN,
			    "the module \"%s\" is not registered with "
			    "p11-kit, or failed to load",
			    p11_kit_uri_get_module_name(uri));
	}
	p11_kit_uri_free(uri);
	return e;
}

void token_session_end_all(void)
{
	struct module *m;

	pthread_mutex_lock(&shared.lock);
	m = shared.modules;
	pthread_mutex_unlock(&shared.lock);
	for (; m; m = m->next) {
		pthread_mutex_lock(&m->lock);
		finalise(m);
		m->next_restart_ms = 0;
		pthread_mutex_unlock(&m->lock);
	}
}

/* --- Objects --- */

enum err token_session_find(struct token_objects *out, struct token_session *s,
			    CK_OBJECT_CLASS class, const CK_ATTRIBUTE *name)
{
	const CK_ATTRIBUTE *names[] = {
		name ? name : p11_kit_uri_get_attribute(s->uri, CKA_ID),
		name ? NULL : p11_kit_uri_get_attribute(s->uri, CKA_LABEL)};
	CK_ATTRIBUTE wanted[3] = {{CKA_CLASS, &class, sizeof(class)}};
	CK_ULONG count = 1;
	CK_RV rv;

	for (size_t i = 0; i < 2; i++)
		if (names[i])
			wanted[count++] = *names[i];
	out->count = 0;
	rv = s->module->C_FindObjectsInit(s->handle, wanted, count);
	if (rv != CKR_OK)
		return token_session_check(s, "C_FindObjectsInit", rv);
	/* Only a count of 0 ends a search: a call may return fewer objects than
	 * were requested. */
	while (rv == CKR_OK && count > 0 && out->count < TOKEN_OBJECTS_MAX) {
		rv = s->module->C_FindObjects(
			s->handle, &out->handles[out->count], 1, &count);
		out->count += rv == CKR_OK && count > 0;
	}
	s->module->C_FindObjectsFinal(s->handle);
	return token_session_check(s, "C_FindObjects", rv);
}

enum err token_session_read(struct token_session *s, CK_OBJECT_HANDLE object,
			    CK_ATTRIBUTE *attribute)
{
	const CK_ULONG capacity = attribute->ulValueLen;
	const CK_RV rv =
		s->module->C_GetAttributeValue(s->handle, object, attribute, 1);

	if (rv != CKR_OK || attribute->ulValueLen > capacity)
		attribute->ulValueLen = 0;
	if (rv == CKR_ATTRIBUTE_TYPE_INVALID || rv == CKR_ATTRIBUTE_SENSITIVE ||
	    rv == CKR_BUFFER_TOO_SMALL)
		return ERR_OK;
	return token_session_check(s, "C_GetAttributeValue", rv);
}

enum err token_session_find_key(struct token_session *s)
{
	CK_BBOOL always = CK_FALSE;
	CK_ATTRIBUTE a = {CKA_ALWAYS_AUTHENTICATE, &always, sizeof(always)};
	struct token_objects found;
	enum err e;

	if (s->key != CK_INVALID_HANDLE)
		return ERR_OK;
	e = token_session_find(&found, s, CKO_PRIVATE_KEY, NULL);
	if (e)
		return e;
	if (found.count != 1)
		return err_set(s->text, ERR_TOKEN,
			       "%s private key in the token matches the URI",
			       found.count ? "more than one" : "no");
	s->key = found.handles[0];
	s->needs_pin_again = !token_session_read(s, s->key, &a) &&
			     a.ulValueLen > 0 && always;
	return ERR_OK;
}
