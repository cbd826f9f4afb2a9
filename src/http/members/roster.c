#include "http/members/roster.h"

#include "base/clock.h"
#include "base/files.h"
#include "base/hex.h"
#include "base/span.h"
#include "http/buffer.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define LOCK_TRIES     200U
#define LOCK_PAUSE_MS  5U
#define TEXT_BYTES_MAX 254U
/* The deliveries also have replies, and rows that the roster has lost. */
#define FILE_BYTES_MAX (256U << 20)

/* --- Files --- */

enum err roster_read(json_t **out, const char *dir, const char *name,
		     struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e = file_path(path, dir, name);

	if (!e)
		e = file_read(&data, &size, path, FILE_BYTES_MAX, text);
	*out = e == ERR_NOT_FOUND ? json_object() : NULL;
	if (e)
		return *out ? ERR_OK : e;
	json_auto_t *value = json_loadb((const char *)data, size, 0, NULL);

	free(data);
	if (!json_is_object(value))
		return err_set(text, ERR_DATA_DAMAGED,
			       ROSTER_DIRECTORY
			       "/%s is corrupt; restore it from a backup",
			       name);
	*out = json_incref(value);
	return ERR_OK;
}

enum err roster_write(const json_t *value, const char *dir, const char *name,
		      struct err_text *text)
{
	struct buffer *content = buffer_new("", 0);
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, name);

	buffer_add_json(content, value);
	if (content->size > ROSTER_BYTES_MAX && strcmp(name, ROSTER_FILE) == 0)
		e = err_set(text, ERR_TOO_LARGE,
			    "the list of people would exceed %u MiB",
			    ROSTER_BYTES_MAX >> 20);
	if (!e)
		e = file_replace(path, content->data, content->size, 0600,
				 text);
	buffer_drop(&content);
	return e;
}

enum err roster_lock(int *fd, const char *dir, struct err_text *text)
{
	*fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	for (unsigned i = 0; i < LOCK_TRIES; i++) {
		if (*fd < 0 || flock(*fd, LOCK_EX | LOCK_NB) == 0 ||
		    errno != EWOULDBLOCK)
			return ERR_OK;
		clock_sleep_ms(LOCK_PAUSE_MS);
	}
	close(*fd);
	*fd = -1;
	return err_set(text, ERR_BUSY, "the list of people is being changed");
}

bool roster_has_sender(const char *dir)
{
	struct flock found = {.l_type = F_WRLCK};
	char path[FILE_PATH_BYTES];
	const int fd = file_path(path, dir, ROSTER_JOURNAL_FILE)
			       ? -1
			       : open(path, O_RDONLY | O_CLOEXEC);
	const bool is_locked = fd >= 0 && fcntl(fd, F_OFD_GETLK, &found) == 0 &&
			       found.l_type != F_UNLCK;

	if (fd >= 0)
		close(fd);
	return is_locked;
}

/* --- The rate limit --- */

static json_t *section(json_t *roster, const char *name)
{
	if (!json_is_object(json_object_get(roster, name)))
		json_put(roster, name, json_object());
	return json_object_get(roster, name);
}

static void renew_day(json_t *roster, uint64_t now_ms)
{
	const uint64_t start_ms = json_get_number(roster, "day_ms");

	if ((start_ms < now_ms ? now_ms - start_ms : start_ms - now_ms) <
	    MS_DAY)
		return;
	json_put(roster, "day_ms", json_u64(now_ms));
	json_object_del(roster, "counts");
}

static uint64_t increment(json_t *counts, const char *name)
{
	const uint64_t count = json_get_number(counts, name) + 1;

	json_object_set_new(counts, name, json_count(count));
	return count;
}

/* The count outlasts its row, so it is stored under a hash of the address. */
static enum err charge(json_t *counts, const char *address,
		       struct err_text *text)
{
	char lower[TEXT_BYTES_MAX];
	char name[HASH_HEX_BYTES];
	struct hash digest;
	size_t size = 0;

	for (; address[size]; size++)
		lower[size] = (char)tolower((unsigned char)address[size]);
	hash_plain(&digest, lower, size);
	hash_hex(name, &digest);
	if (increment(counts, "all") > ROSTER_MAILS_PER_DAY)
		return err_set(text, ERR_RATE_LIMITED,
			       "the site mails at most %u invitations a day",
			       ROSTER_MAILS_PER_DAY);
	if (increment(counts, name) > ROSTER_MAILS_PER_ADDRESS)
		return err_set(text, ERR_RATE_LIMITED,
			       "%.100s gets at most %u invitations a day",
			       address, ROSTER_MAILS_PER_ADDRESS);
	return ERR_OK;
}

/* --- Changes --- */

const char *roster_link_key(const json_t *row, const char *key)
{
	return json_object_get(row, "link") ? json_get_text(row, "link") : key;
}

static bool is_key(const char *digits)
{
	const size_t size = strspn(digits, "0123456789abcdef");

	return size == 2 * sizeof(struct public_key) && !digits[size];
}

static bool is_seed_of(const char *digits, const char *key_digits)
{
	uint8_t seed[SEED_BYTES];
	struct public_key key;

	if (!hex_decode(seed, sizeof(seed), digits, strlen(digits)) ||
	    !is_key(key_digits) ||
	    !hex_decode(key.b, sizeof(key.b), key_digits, strlen(key_digits)))
		return false;
	struct secret_key *secret = secret_key_from_seed(seed);
	const bool fits = public_key_equal(secret_key_public(secret), &key);

	secret_key_free(&secret);
	return fits;
}

/* An address has no display name, which would evade its limit. */
static bool is_row(json_t *change)
{
	const char *name = "";
	const char *address = "";
	const char *language = "";
	const char *seed = "";
	const char *link = "";
	json_int_t index = 0;
	int sends = 0;

	return json_unpack(change, "{s:s, s:s, s?s, s?s, s?b, s?I, s?s !}",
			   "name", &name, "address", &address, "language",
			   &language, "seed", &seed, "send", &sends, "index",
			   &index, "link", &link) == 0 &&
	       index >= 0 && strlen(name) <= TEXT_BYTES_MAX &&
	       strlen(address) <= TEXT_BYTES_MAX && strlen(language) <= 2 &&
	       !strpbrk(address, " \t\r\n<>,;:\"()") &&
	       (sends ? address[0] != '\0' : !seed[0] && !link[0]);
}

/* A stored secret goes only to its stored address, because another registrar
 * could otherwise take over the invitation. */
static json_t *changed_row(json_t *old, json_t *change)
{
	json_t *row = old && json_equal(json_object_get(old, "address"),
					json_object_get(change, "address"))
			      ? json_copy(old)
			      : json_object();

	json_object_set(row, "index", json_object_get(old, "index"));
	if (json_object_get(change, "seed"))
		json_object_del(row, "link");
	json_object_update(row, change);
	json_object_del(row, "send");
	return row;
}

static enum err change_row(json_t *roster, const char *digits, json_t *change,
			   uint64_t now_ms, struct err_text *text)
{
	json_t *people = section(roster, "people");

	if (!is_key(digits))
		return err_set(text, ERR_RPC_PARAMS,
			       "the key of a row must have 64 lower-case "
			       "hexadecimal digits");
	if (json_is_null(change)) {
		json_object_del(people, digits);
		return ERR_OK;
	}
	if (!is_row(change))
		return err_set(text, ERR_RPC_PARAMS,
			       "the row of %s has an unknown, missing or "
			       "invalid field",
			       digits);
	json_t *row = changed_row(json_object_get(people, digits), change);

	json_object_set_new(people, digits, row);
	if (!json_get_flag(change, "send"))
		return ERR_OK;
	if (!is_seed_of(json_get_text(row, "seed"),
			roster_link_key(row, digits)))
		return err_set(
			text, ERR_RPC_PARAMS,
			"mail to a new address needs the seed of invitation %s",
			digits);
	json_put(row, "requested_ms", json_u64(now_ms));
	return charge(section(roster, "counts"), json_get_text(row, "address"),
		      text);
}

enum err roster_change(json_t *roster, json_t *changes, uint64_t now_ms,
		       struct err_text *text)
{
	const char *key = NULL;
	json_t *change = NULL;

	if (!json_is_object(changes) ||
	    json_object_size(changes) > ROSTER_CHANGES_MAX)
		return err_set(
			text, ERR_RPC_PARAMS,
			"the body must be a JSON object with at most %u rows",
			ROSTER_CHANGES_MAX);
	renew_day(roster, now_ms);
	json_object_foreach (changes, key, change) {
		const enum err e =
			change_row(roster, key, change, now_ms, text);

		if (e)
			return e;
	}
	return ERR_OK;
}

json_t *roster_view(const json_t *roster, const json_t *deliveries)
{
	json_t *view = json_object();
	const char *key = NULL;
	json_t *row = NULL;

	json_object_foreach (json_object_get(roster, "people"), key, row) {
		const json_t *requested = json_object_get(row, "requested_ms");
		const json_t *delivery = json_object_get(deliveries, key);
		json_t *shown = json_pack("{s:s, s:s}", "name",
					  json_get_text(row, "name"), "address",
					  json_get_text(row, "address"));

		json_object_set(shown, "language",
				json_object_get(row, "language"));
		json_object_set(shown, "link", json_object_get(row, "link"));
		json_object_set(shown, "index", json_object_get(row, "index"));
		if (json_equal(json_object_get(row, "address"),
			       json_object_get(delivery, "address")))
			json_object_set(shown, "problem",
					json_object_get(delivery, "problem"));
		if (requested)
			json_put(shown, "mail", json_string("queued"));
		if (json_equal(requested,
			       json_object_get(delivery, "requested_ms"))) {
			json_object_set(shown, "mail",
					json_object_get(delivery, "mail"));
			json_object_set(shown, "reply",
					json_object_get(delivery, "reply"));
		}
		json_object_set_new(view, key, shown);
	}
	return view;
}
