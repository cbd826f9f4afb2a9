#include "cli/remote/reader.h"

#include "base/arena.h"
#include "cli/core/input.h"
#include "crypto/keystore.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define KEYS_MAX 4U

struct reader_keys {
	struct cli *cli;
	pthread_mutex_t lock;
	struct {
		char name[KEY_NAME_BYTES];
		struct secret_key *key;
	} list[KEYS_MAX];
	unsigned count;
	bool is_quiet; /* a default key must need no passphrase */
};

struct reader_keys *reader_new(struct cli *cli)
{
	struct reader_keys *r = mem_alloc(sizeof(*r));

	r->cli = cli;
	pthread_mutex_init(&r->lock, NULL);
	return r;
}

void reader_free(struct reader_keys **r)
{
	for (unsigned i = 0; i < (*r)->count; i++)
		secret_key_free(&(*r)->list[i].key);
	pthread_mutex_destroy(&(*r)->lock);
	free(*r);
	*r = NULL;
}

static struct secret_key *copy_of(const struct secret_key *key)
{
	uint8_t seed[SEED_BYTES];
	struct secret_key *copy;

	if (!key || secret_key_token(key))
		return NULL;
	secret_key_seed(key, seed);
	copy = secret_key_from_seed(seed);
	secret_wipe(seed, sizeof(seed));
	return copy;
}

static const struct secret_key *find(const struct reader_keys *r,
				     const char *name)
{
	for (unsigned i = 0; name[0] && i < r->count; i++) {
		if (strcmp(r->list[i].name, name) == 0)
			return r->list[i].key;
	}
	return NULL;
}

/* Takes ownership of `key`. */
static void keep(struct reader_keys *r, const char *name,
		 struct secret_key *key)
{
	snprintf(r->list[r->count].name, KEY_NAME_BYTES, "%s", name);
	r->list[r->count++].key = key;
}

/* The last place is left for the key that open_named() opens. */
void reader_add(struct reader_keys *r, const char *name,
		const struct secret_key *key)
{
	name = name ? name : "";
	if (r->count + 1 < KEYS_MAX && !secret_key_token(key) && !find(r, name))
		keep(r, name, copy_of(key));
}

struct secret_key *reader_copy(const struct reader_keys *r, const char *name)
{
	return copy_of(find(r, name));
}

static enum err open_named(struct reader_keys *r, const char *name,
			   struct err_text *text)
{
	struct secret_key *key;
	enum err e;

	if (find(r, name) || r->count == KEYS_MAX)
		return ERR_OK;
	e = input_key(r->cli, name, &key, text);
	if (!e)
		keep(r, name, key);
	return e;
}

/* --- The choice of a key --- */

static const char *chosen_name(const struct cli *cli)
{
	const char *name = cli_option(cli, "read-as");

	if (!name)
		name = getenv("BCAI_GOV_READ_AS");
	return name && name[0] ? name : NULL;
}

struct personal_keys {
	struct key_info last;
	unsigned count;
};

static void count_personal(void *context, enum err outcome,
			   const struct key_info *info)
{
	struct personal_keys *p = context;

	if (outcome || info->kind != KEY_ED25519 ||
	    strcmp(info->name, "node") == 0)
		return;
	p->last = *info;
	p->count++;
}

/* With several personal keys there is no default, because a pass discloses its
 * key to the site. */
static bool find_default(const struct reader_keys *r, struct key_info *out)
{
	const struct cli *cli = r->cli;
	const char *as = cli_takes(cli, "as") ? cli_option(cli, "as") : NULL;
	struct personal_keys p = {.count = 0};

	if (as)
		return !keystore_info(out, cli->keys, as, NULL);
	if (keystore_list(cli->keys, count_personal, &p, NULL) || p.count > 1)
		return false;
	*out = p.last;
	if (p.count == 0 && keystore_info(out, cli->keys, "node", NULL))
		return false;
	return !r->is_quiet || (!out->encrypted && !out->token[0]);
}

enum err reader_open_early(struct reader_keys *r, struct err_text *text)
{
	const char *name = chosen_name(r->cli);

	r->is_quiet = true;
	return name ? open_named(r, name, text) : ERR_OK;
}

static enum err choose(struct reader_keys *r, unsigned attempt,
		       const struct secret_key **out, struct err_text *text)
{
	const char *name = chosen_name(r->cli);
	struct key_info info;
	enum err e = ERR_OK;

	if (name) {
		e = open_named(r, name, text);
		*out = attempt == 0 ? find(r, name) : NULL;
		return e;
	}
	if (attempt >= r->count && find_default(r, &info))
		e = open_named(r, info.name, text);
	*out = attempt < r->count ? r->list[attempt].key : NULL;
	return e;
}

enum err reader_key(void *context, unsigned attempt,
		    const struct secret_key **out, struct err_text *text)
{
	struct reader_keys *r = context;
	enum err e;

	pthread_mutex_lock(&r->lock);
	e = choose(r, attempt, out, text);
	pthread_mutex_unlock(&r->lock);
	return e;
}
