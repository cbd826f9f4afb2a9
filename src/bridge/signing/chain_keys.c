#include "bridge/signing/chain_keys.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "bridge/signing/backup_wait.h"
#include "bridge/mainchain.h"
#include "bridge/signing/token_signer.h"
#include "crypto/chain_keystore.h"
#include "monitor/readings.h"

#include <dirent.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define POLL_MS	 500u
#define RETRY_MS 60000u /* after a failure, if no key file has changed */

/* A failing backup must not keep a stolen key in force. */
#define BACKUP_WAIT_MS 600000U

struct old_key {
	struct evm_key *key; /* Owned. */
	bool has_file;
};

/* The state of the key directory, for detecting changes. The inode and the
 * count are needed because two changes can get the same modification time. */
struct stamp {
	struct timespec modified;
	ino_t current_inode;
	size_t retired_files;
};

/* One pass over the key files. It runs in a background job, because decrypting
 * a key takes most of a second, and only reads the loaded keys. */
struct scan {
	bool may_prompt;
	struct passphrase *passphrase; /* NULL until it is needed */
	struct evm_key *current;       /* NULL: unchanged */
	struct evm_key **opened;       /* retired keys that were not loaded */
	size_t opened_count;
	struct evm_address *stored; /* of all retired key files */
	size_t stored_count;
	struct err_text problem; /* the first failure */
};

struct chain_keys {
	char dir[FILE_PATH_BYTES];
	struct old_key *retired;
	size_t count;
	struct stamp stamp;
	uint64_t poll_ms, retry_ms; /* monotonic */
	struct background_job *job;
	struct scan scan;
	struct err_text problem;  /* of the last scan */
	uint64_t backup_until_ms; /* monotonic; 0: the link has not waited */
	bool logged_missing;
	bool was_encrypted; /* the loaded key's file; only scans use this */
	struct token_signer *tokens;
};

/* --- Choosing a key --- */

const struct evm_key *chain_keys_find(const struct mainchain *m,
				      const struct evm_address *address)
{
	if (m->key && evm_address_equal(evm_key_address(m->key), address))
		return m->key;
	for (size_t i = 0; m->keys && i < m->keys->count; i++) {
		const struct evm_key *key = m->keys->retired[i].key;

		if (evm_address_equal(evm_key_address(key), address))
			return key;
	}
	return NULL;
}

static const struct governance *governance_of(const struct mainchain *m)
{
	return ledger_governance(m->host.ledger);
}

/* Find this validator among the signers of a gateway epoch. Returns its index
 * and sets *address, or returns UINT32_MAX. */
static uint32_t find_signer(struct evm_address *address,
			    const struct mainchain *m, uint64_t chain,
			    uint64_t epoch)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count =
		governance_chain_signers(governance_of(m), chain, epoch, list);

	for (uint32_t i = 0; i < count; i++) {
		if (!public_key_equal(&list[i].key, &m->host.node_key))
			continue;
		*address = list[i].member.address;
		return i;
	}
	return UINT32_MAX;
}

static bool is_current_signer(const struct mainchain *m,
			      const struct evm_address *address)
{
	return governance_seat_signs_as(governance_of(m), mainchain_seat(m),
					address);
}

bool chain_keys_can_sign(const struct mainchain *m)
{
	for (size_t i = 0; m->keys && i < m->keys->count; i++)
		if (is_current_signer(m,
				      evm_key_address(m->keys->retired[i].key)))
			return true;
	return m->key && is_current_signer(m, evm_key_address(m->key));
}

const struct evm_address *chain_keys_linked(const struct mainchain *m)
{
	const struct governance *g = governance_of(m);
	uint32_t account;

	return governance_find_account(g, &account, &m->host.node_key)
		       ? governance_address(g, account)
		       : NULL;
}

bool chain_keys_is_replaced(const struct mainchain *m)
{
	const struct governance *g = governance_of(m);
	const struct evm_address *linked = chain_keys_linked(m);
	const struct evm_address *own = evm_key_address(m->key);
	struct evm_address signer;

	if (!linked || evm_address_equal(linked, own))
		return false;
	for (uint32_t i = 0; i < governance_chain_count(g); i++) {
		const struct chain_state *state = governance_chain_at(g, i);

		for (uint64_t epoch = state->epoch + 1; epoch > 0; epoch--)
			if (find_signer(&signer, m, state->id, epoch) !=
				    UINT32_MAX &&
			    evm_address_equal(&signer, own))
				return true;
	}
	return is_current_signer(m, own);
}

bool chain_keys_awaits_backup(const struct mainchain *m)
{
	struct chain_keys *k = m->keys;

	if (governance_seat_count(governance_of(m)) != 1 ||
	    !backup_lacks_key(m))
		return false;
	if (k->backup_until_ms == 0) {
		k->backup_until_ms = clock_mono_ms() + BACKUP_WAIT_MS;
		log_info(CHAIN, "the new chain key is linked after the next "
				"backup, or in 10 minutes");
	}
	return clock_mono_ms() < k->backup_until_ms;
}

uint32_t chain_keys_place(const struct bridge_chain *c, uint64_t epoch)
{
	struct evm_address address;
	uint32_t place =
		find_signer(&address, c->main, c->config->chain_id, epoch);

	return place != UINT32_MAX && chain_keys_find(c->main, &address)
		       ? place
		       : UINT32_MAX;
}

bool chain_keys_sign_with(struct evm_signature *out, const struct mainchain *m,
			  const struct evm_key *key, const struct hash *digest)
{
	if (evm_key_token(key))
		return token_signer_sign(m->keys->tokens, out,
					 evm_key_token(key), digest);
	evm_sign(out, key, digest);
	return true;
}

bool chain_keys_sign(struct evm_signature *out, const struct bridge_chain *c,
		     uint64_t epoch, const struct hash *digest)
{
	const struct evm_key *key = NULL;
	struct evm_address address;

	if (find_signer(&address, c->main, c->config->chain_id, epoch) !=
	    UINT32_MAX)
		key = chain_keys_find(c->main, &address);
	assert(key);
	return chain_keys_sign_with(out, c->main, key, digest);
}

/* --- Reading the key files --- */

static void note_failure(struct scan *s, const char *name, enum err e)
{
	if (!s->problem.text[0])
		err_set(&s->problem, e, "failed to load key %s: %s; %s", name,
			error_info(e)->sentence,
			e == ERR_KEY_NO_PASSPHRASE || e == ERR_KEY_PASSPHRASE
				? "restart the node with the key's passphrase"
				: error_info(e)->hint);
}

static enum err obtain_passphrase(const struct mainchain *m, struct scan *s)
{
	const char *file = m->host.config->passphrase_file;
	const char *variable = getenv(PASSPHRASE_ENVIRONMENT);

	if (s->passphrase)
		return ERR_OK;
	if (!s->may_prompt && !file[0] && !(variable && variable[0]))
		return ERR_KEY_NO_PASSPHRASE;
	return passphrase_obtain(
		&s->passphrase, file[0] ? file : NULL,
		"Passphrase for the retired chain keys: ", false, NULL);
}

/* Returns NULL on failure. */
static struct evm_key *open_key(const struct mainchain *m,
				const struct key_info *info)
{
	struct scan *s = &m->keys->scan;
	struct evm_key *key = NULL;
	enum err e = info->encrypted ? obtain_passphrase(m, s) : ERR_OK;

	if (!e)
		e = chain_keystore_open(&key, m->keys->dir, info->name,
					s->passphrase, NULL);
	if (e)
		note_failure(s, info->name, e);
	return key;
}

/* Make sure that the key which the node is about to retire has a file. It has
 * none if chain.key was deleted and created again instead of being rotated, and
 * then the node's memory contains the only copy. */
static enum err save_replaced_key(const struct mainchain *m, bool encrypt)
{
	struct scan *s = &m->keys->scan;
	char name[KEY_NAME_BYTES];
	struct key_info info;
	enum err e;

	chain_keystore_retired_name(name, evm_key_address(m->key));
	e = keystore_info_evm(&info, m->keys->dir, name, NULL);
	if (e == ERR_KEY_UNKNOWN && encrypt && obtain_passphrase(m, s))
		return err_set(
			&s->problem, ERR_KEY_NO_PASSPHRASE,
			"cannot save the previous chain key without its "
			"passphrase; keep the node running, restore "
			"keys/chain.key and use \"bcai-gov key rotate chain\"");
	if (e == ERR_KEY_UNKNOWN && evm_key_token(m->key))
		e = keystore_create_token(m->keys->dir, name,
					  evm_key_token(m->key), NULL);
	else if (e == ERR_KEY_UNKNOWN)
		e = keystore_create_evm(m->keys->dir, name, m->key,
					encrypt ? s->passphrase : NULL,
					KEY_COST_MODERATE, NULL);
	if (e)
		note_failure(s, name, e);
	return e;
}

static void check_location(struct scan *s, const struct evm_key *key,
			   const struct key_info *file)
{
	const struct key_info *loaded = evm_key_token(key);

	if (strcmp(file->token, loaded ? loaded->token : "") != 0)
		err_set(&s->problem, ERR_KEY_IN_TOKEN,
			"keys/%s.key has the same key in another location; "
			"restart the node to use it",
			file->name);
}

static void scan_current(const struct mainchain *m)
{
	struct scan *s = &m->keys->scan;
	struct key_info info;
	bool encrypt;
	enum err e =
		keystore_info_evm(&info, m->keys->dir, CHAIN_KEY_NAME, NULL);

	if (e) {
		note_failure(s, CHAIN_KEY_NAME, e);
		return;
	}
	if (evm_address_equal(&info.address, evm_key_address(m->key))) {
		m->keys->was_encrypted = info.encrypted;
		check_location(s, m->key, &info);
		return;
	}
	s->current = open_key(m, &info);
	encrypt = info.token[0] ? m->keys->was_encrypted : info.encrypted;
	if (s->current && save_replaced_key(m, encrypt) != ERR_OK)
		evm_key_free(&s->current);
	if (s->current)
		m->keys->was_encrypted = info.encrypted;
}

static void scan_retired(void *context, enum err outcome,
			 const struct key_info *info)
{
	const struct mainchain *m = context;
	struct scan *s = &m->keys->scan;
	const struct evm_key *loaded;
	struct evm_key *key;

	if (outcome) {
		note_failure(s, info->name, outcome);
		return;
	}
	s->stored = mem_resize(s->stored,
			       (s->stored_count + 1) * sizeof(s->stored[0]));
	s->stored[s->stored_count++] = info->address;
	loaded = chain_keys_find(m, &info->address);
	if (loaded && loaded != m->key)
		check_location(s, loaded, info);
	key = loaded ? NULL : open_key(m, info);
	if (!key)
		return;
	s->opened = mem_resize(s->opened, (s->opened_count + 1) *
						  sizeof(struct evm_key *));
	s->opened[s->opened_count++] = key;
}

static enum err scan_files(void *context, const atomic_bool *stop,
			   struct err_text *text)
{
	struct mainchain *m = context;

	scan_current(m);
	return atomic_load(stop) ? ERR_SHUTTING_DOWN
				 : chain_keystore_list(m->keys->dir,
						       scan_retired, m, text);
}

static void scan_clear(struct scan *s)
{
	for (size_t i = 0; i < s->opened_count; i++)
		evm_key_free(&s->opened[i]);
	evm_key_free(&s->current);
	passphrase_free(&s->passphrase);
	free(s->opened);
	free(s->stored);
	memset(s, 0, sizeof(*s));
}

static bool is_stored(const struct scan *s, const struct evm_key *key)
{
	for (size_t i = 0; i < s->stored_count; i++)
		if (evm_address_equal(&s->stored[i], evm_key_address(key)))
			return true;
	return false;
}

/* --- Applying a scan --- */

/* Takes *key, unless it is loaded already. */
static void add_retired(struct mainchain *m, struct evm_key **key)
{
	struct chain_keys *k = m->keys;

	if (chain_keys_find(m, evm_key_address(*key)))
		return;
	k->retired =
		mem_resize(k->retired, (k->count + 1) * sizeof(k->retired[0]));
	k->retired[k->count++] = (struct old_key){.key = *key};
	*key = NULL;
}

/* Exchange the current key with *key, and retire the previous key. */
static void switch_current(struct mainchain *m, struct evm_key **key)
{
	static const struct payload LINK = {.kind = PAYLOAD_LINK};
	char before[EVM_ADDRESS_TEXT_BYTES], after[EVM_ADDRESS_TEXT_BYTES];
	struct evm_key *previous = m->key;

	m->key = *key;
	*key = previous;
	evm_address_format(before, evm_key_address(previous));
	evm_address_format(after, evm_key_address(m->key));
	log_info(CHAIN, "loaded the new chain key %s; %s is retired", after,
		 before);
	add_retired(m, key);
	m->keys->backup_until_ms = 0;
	m->host.forget(m->host.context, &LINK);
	mainchain_look(m);
}

static void apply_scan(void *context, enum err e, const char *text)
{
	struct mainchain *m = context;
	struct chain_keys *k = m->keys;
	struct scan *s = &k->scan;

	if (e)
		err_set(&s->problem, e, "failed to load the chain keys: %s",
			text);
	if (s->current)
		switch_current(m, &s->current);
	for (size_t i = 0; i < s->opened_count; i++)
		add_retired(m, &s->opened[i]);
	for (size_t i = 0; i < k->count; i++)
		k->retired[i].has_file = is_stored(s, k->retired[i].key);
	if (s->problem.text[0] && strcmp(s->problem.text, k->problem.text) != 0)
		log_error(CHAIN, "%s", s->problem.text);
	k->problem = s->problem;
	k->retry_ms =
		k->problem.text[0] ? clock_mono_ms() + RETRY_MS : UINT64_MAX;
	scan_clear(s);
}

static size_t count_retired_files(const char *dir)
{
	DIR *entries = opendir(dir);
	const struct dirent *entry;
	size_t count = 0;

	if (!entries)
		return 0;
	while ((entry = readdir(entries)))
		count += fnmatch(CHAIN_KEY_RETIRED "*.key", entry->d_name, 0) ==
			 0;
	closedir(entries);
	return count;
}

/* Update the stamp. Returns true if it has changed. */
static bool update_stamp(struct chain_keys *k)
{
	const struct stamp before = k->stamp;
	char path[FILE_PATH_BYTES];
	struct stat st;

	k->stamp = (struct stamp){.retired_files = count_retired_files(k->dir)};
	if (stat(k->dir, &st) == 0)
		k->stamp.modified = st.st_mtim;
	if (!keystore_path(path, k->dir, CHAIN_KEY_NAME) &&
	    stat(path, &st) == 0)
		k->stamp.current_inode = st.st_ino;
	return before.modified.tv_sec != k->stamp.modified.tv_sec ||
	       before.modified.tv_nsec != k->stamp.modified.tv_nsec ||
	       before.current_inode != k->stamp.current_inode ||
	       before.retired_files != k->stamp.retired_files;
}

/* --- Health --- */

/* The epoch of a gateway as this node last read it, or else its first epoch. */
static uint64_t seen_epoch(const struct mainchain *m,
			   const struct chain_state *state)
{
	for (unsigned i = 0; i < m->count; i++) {
		const struct bridge_chain *c = &m->clients[i];

		if (c->config->chain_id == state->id &&
		    c->head.at.epoch > state->first_epoch)
			return c->head.at.epoch;
	}
	return state->first_epoch;
}

/* Whether a gateway knows this validator by the address, or will do so. */
static bool is_needed(const struct mainchain *m,
		      const struct evm_address *address)
{
	const struct governance *g = governance_of(m);
	const struct evm_address *linked = chain_keys_linked(m);
	struct evm_address signer;

	for (uint32_t i = 0; i < governance_chain_count(g); i++) {
		const struct chain_state *state = governance_chain_at(g, i);
		uint64_t from = seen_epoch(m, state);

		/* After a recovery, the gateway can be ahead of the state. */
		for (uint64_t epoch = from < state->epoch ? from : state->epoch;
		     state->open && epoch <= state->epoch + 1; epoch++)
			if (find_signer(&signer, m, state->id, epoch) !=
				    UINT32_MAX &&
			    evm_address_equal(&signer, address))
				return true;
	}
	return is_current_signer(m, address) ||
	       (linked && evm_address_equal(linked, address));
}

/* Whether the current signers include a key of this validator that the node
 * does not have. A placeholder address does not count, because nobody has its
 * key. */
static bool lacks_key(const struct mainchain *m, struct err_text *text)
{
	const struct chain_state *state =
		governance_main_chain(governance_of(m));
	char hex[EVM_ADDRESS_TEXT_BYTES];
	struct evm_address address;

	if (!state || !m->host.is_in_sync(m->host.context) ||
	    find_signer(&address, m, state->id, state->epoch) == UINT32_MAX ||
	    !is_current_signer(m, &address) || chain_keys_find(m, &address))
		return false;
	evm_address_format(hex, &address);
	err_set(text, ERR_KEY_UNKNOWN,
		"the gateways need the chain key %s, which this node lacks; "
		"restore it with \"key import " CHAIN_KEY_RETIRED " FILE\"",
		hex);
	return true;
}

static bool has_replaced_key(const struct mainchain *m, struct err_text *text)
{
	char hex[EVM_ADDRESS_TEXT_BYTES];

	if (!m->host.is_in_sync(m->host.context) || !chain_keys_is_replaced(m))
		return false;
	evm_address_format(hex, chain_keys_linked(m));
	err_set(text, ERR_KEY_UNKNOWN,
		"keys/chain.key has been replaced by %s and may be stolen, so "
		"it is not linked again; restore the newer key, or run \"key "
		"rotate chain\"",
		hex);
	return true;
}

static bool lacks_file(const struct mainchain *m, struct err_text *text)
{
	char name[KEY_NAME_BYTES];

	for (size_t i = 0; i < m->keys->count; i++) {
		const struct old_key *r = &m->keys->retired[i];

		if (r->has_file || !is_needed(m, evm_key_address(r->key)))
			continue;
		chain_keystore_retired_name(name, evm_key_address(r->key));
		err_set(text, ERR_KEY_UNKNOWN,
			"keys/%s.key was deleted, but a gateway still needs "
			"it; restore it, or keep the node running until the "
			"gateways have rotated",
			name);
		return true;
	}
	return false;
}

static void describe_retired(const struct mainchain *m, size_t *stored,
			     struct err_text *text)
{
	size_t needed = 0;

	for (size_t i = 0; i < m->keys->count; i++) {
		const struct old_key *r = &m->keys->retired[i];

		if (!r->has_file)
			continue;
		++*stored;
		needed += is_needed(m, evm_key_address(r->key));
	}
	if (!m->host.is_in_sync(m->host.context))
		err_set(text, ERR_OK,
			"%zu retired; keep them, because the node is not in "
			"sync",
			*stored);
	else if (needed > 0)
		err_set(text, ERR_OK,
			"%zu retired, %zu still needed until the gateways have "
			"rotated; keep them",
			*stored, needed);
	else
		err_set(text, ERR_OK,
			"%zu retired, which no gateway needs any more; you may "
			"delete keys/" CHAIN_KEY_RETIRED "*",
			*stored);
}

/* Key number `i`, if it is in a token and the node must be able to sign with
 * it. Number 0 is the current key, and the retired keys follow. */
static const struct key_info *needed_token(const struct mainchain *m, size_t i)
{
	const struct evm_key *key = i ? m->keys->retired[i - 1].key : m->key;
	const struct key_info *token = evm_key_token(key);

	return token && (i == 0 || is_needed(m, &token->address)) ? token
								  : NULL;
}

static enum token_state worst_token(const struct mainchain *m,
				    struct err_text *text)
{
	enum token_state worst = TOKEN_UNUSED;

	for (size_t i = 0; i <= m->keys->count; i++) {
		const struct key_info *key = needed_token(m, i);
		enum token_state state;
		struct err_text found;

		if (!key)
			continue;
		state = token_signer_state(m->keys->tokens, key, &found);
		if (state > worst) {
			worst = state;
			*text = found;
		}
	}
	return worst;
}

void chain_keys_measure(const struct mainchain *m, struct readings *out)
{
	struct err_text text;
	const enum token_state state =
		m && m->keys ? worst_token(m, &text) : TOKEN_UNUSED;

	if (state == TOKEN_WORKS || state == TOKEN_FAILS)
		readings_set(out, METRIC_HARDWARE_KEY_FAILING,
			     state == TOKEN_FAILS);
}

bool chain_keys_health(const struct mainchain *m, struct admin_check *out)
{
	struct err_text text, of_token = {""};
	enum token_state token;
	size_t stored = 0;

	if (!m || !m->keys)
		return false;
	token = worst_token(m, &of_token);
	text = m->keys->problem;
	out->name = "chain keys";
	out->ok = !text.text[0] && !has_replaced_key(m, &text) &&
		  !lacks_key(m, &text) && !lacks_file(m, &text);
	out->is_token = out->ok && token > TOKEN_WORKS;
	if (out->is_token) {
		out->ok = false;
		text = of_token;
	}
	if (out->ok)
		describe_retired(m, &stored, &text);
	if (out->ok && token == TOKEN_WORKS)
		snprintf(out->text, sizeof(out->text), "%.100s%s%.150s",
			 of_token.text, stored ? "; " : "",
			 stored ? text.text : "");
	else
		memcpy(out->text, text.text, sizeof(out->text));
	return !out->ok || stored > 0 || token != TOKEN_UNUSED;
}

/* --- Life cycle --- */

void chain_keys_open(struct mainchain *m)
{
	const atomic_bool stop = false;
	struct err_text text = {""};
	enum err e;

	if (!m->key)
		return;
	m->keys = mem_alloc(sizeof(*m->keys));
	m->keys->tokens = token_signer_new(m);
	e = file_path(m->keys->dir, m->host.config->data_dir, "keys");
	assert(!e); /* The current key was opened in that directory. */
	update_stamp(m->keys);
	m->keys->scan.may_prompt = true;
	e = scan_files(m, &stop, &text);
	apply_scan(m, e, text.text);
}

void chain_keys_poll(struct mainchain *m)
{
	struct chain_keys *k = m->keys;
	uint64_t now = clock_mono_ms();
	struct err_text text;
	bool missing;

	if (!k || k->job || now < k->poll_ms)
		return;
	k->poll_ms = now + POLL_MS;
	for (size_t i = 0; i <= k->count; i++) {
		const struct key_info *key = needed_token(m, i);

		if (key)
			token_signer_probe(k->tokens, key);
	}
	missing = has_replaced_key(m, &text) || lacks_key(m, &text);
	if (missing && !k->logged_missing)
		log_error(CHAIN, "%s", text.text);
	k->logged_missing = missing;
	if (update_stamp(k) || now >= k->retry_ms)
		background_job_start(&k->job, m->host.loop, scan_files,
				     apply_scan, m);
}

void chain_keys_free(struct mainchain *m)
{
	struct chain_keys *k = m->keys;

	if (!k)
		return;
	background_job_cancel(&k->job);
	token_signer_free(&k->tokens);
	scan_clear(&k->scan);
	for (size_t i = 0; i < k->count; i++)
		evm_key_free(&k->retired[i].key);
	free(k->retired);
	free(k);
	m->keys = NULL;
}
