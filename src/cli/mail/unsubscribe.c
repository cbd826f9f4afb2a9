#include "cli/mail/unsubscribe.h"

#include "base/hex.h"
#include "http/members/reminders.h"

#include <dirent.h>
#include <fnmatch.h>
#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_BYTES (REMINDERS_TOKEN_DIGITS + sizeof(REMINDERS_OFF))

/* A new secret would silently discard the choices of these files. */
static bool has_tokens(const char *dir)
{
	DIR *d = opendir(dir);
	bool has = false;

	if (!d)
		return false;
	for (struct dirent *f = readdir(d); f && !has; f = readdir(d))
		has = fnmatch("*" REMINDERS_ON, f->d_name, 0) == 0 ||
		      fnmatch("*" REMINDERS_OFF, f->d_name, 0) == 0;
	closedir(d);
	return has;
}

enum err unsubscribe_open(struct unsubscribe *u, const char *data_dir,
			  bool is_writer, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e = is_writer
			     ? file_make_folder(u->dir, data_dir,
						REMINDERS_DIRECTORY, text)
			     : file_path(u->dir, data_dir, REMINDERS_DIRECTORY);

	u->is_writer = is_writer;
	if (!e)
		e = file_path(path, u->dir, "secret");
	if (!e)
		e = file_read(&data, &size, path, sizeof(u->secret), text);
	if (e == ERR_NOT_FOUND && has_tokens(u->dir))
		return err_set(text, e,
			       "mail/reminders/secret is missing; restore it "
			       "from a backup, or delete its directory, which "
			       "turns all reminders on again");
	if (e == ERR_NOT_FOUND) {
		random_bytes(u->secret, sizeof(u->secret));
		return is_writer ? file_create(path, u->secret,
					       sizeof(u->secret), 0600, text)
				 : ERR_OK;
	}
	if (!e && size != sizeof(u->secret))
		e = err_set(text, ERR_DATA_DAMAGED, "%s is truncated", path);
	if (!e)
		memcpy(u->secret, data, size);
	free(data);
	return e;
}

static const char *file_name(char out[NAME_BYTES], const struct unsubscribe *u,
			     uint64_t recipient, const char *suffix)
{
	const uint64_t index = htobe64(recipient);
	struct hasher h;
	struct hash token;

	hasher_init(&h, "bcai-gov/mail-reminders/1");
	hasher_add(&h, u->secret, sizeof(u->secret));
	hasher_add(&h, &index, sizeof(index));
	hasher_final(&h, &token);
	hex_encode(out, token.b, REMINDERS_TOKEN_DIGITS / 2);
	snprintf(out + REMINDERS_TOKEN_DIGITS,
		 NAME_BYTES - REMINDERS_TOKEN_DIGITS, "%s", suffix);
	return out;
}

bool unsubscribe_is_chosen(const struct unsubscribe *u, uint64_t recipient)
{
	char name[NAME_BYTES];

	return file_is_there(u->dir,
			     file_name(name, u, recipient, REMINDERS_OFF));
}

enum err unsubscribe_link(const struct unsubscribe *u, uint64_t recipient,
			  const char *site, const char *language,
			  char out[UNSUBSCRIBE_URL_BYTES],
			  struct err_text *text)
{
	char name[NAME_BYTES], path[FILE_PATH_BYTES];
	enum err e;

	file_name(name, u, recipient, REMINDERS_ON);
	snprintf(out, UNSUBSCRIBE_URL_BYTES,
		 "%s" REMINDERS_ROUTE "?token=%.*s&lang=%s", site,
		 REMINDERS_TOKEN_DIGITS, name, language);
	if (!u->is_writer || file_is_there(u->dir, name) ||
	    unsubscribe_is_chosen(u, recipient))
		return ERR_OK;
	e = file_path(path, u->dir, name);
	return e ? e : file_create(path, "", 0, 0600, text);
}
