#include "crypto/passphrase.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "base/text.h"
#include "crypto/sign.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>
#include <utf8proc.h>

#define CONTROL_C 3

struct passphrase {
	size_t size;
	char *guarded;		 /* PASSPHRASE_BYTES_MAX, sodium_malloc */
	struct passphrase *next; /* Owned. */
};

static struct passphrase *passphrase_new(void)
{
	struct passphrase *p = mem_alloc(sizeof(*p));

	p->guarded = sodium_malloc(PASSPHRASE_BYTES_MAX);
	assert(p->guarded);
	return p;
}

void passphrase_free(struct passphrase **passphrase)
{
	if (!*passphrase)
		return;
	passphrase_free(&(*passphrase)->next);
	sodium_free((*passphrase)->guarded);
	free(*passphrase);
	*passphrase = NULL;
}

const char *passphrase_bytes(const struct passphrase *passphrase, size_t *size)
{
	*size = passphrase->size;
	return passphrase->guarded;
}

const struct passphrase *passphrase_next(const struct passphrase *passphrase)
{
	return passphrase->next;
}

/* Unless it is there already, or cannot be a passphrase. */
static void add_spelling(struct passphrase **list, const void *bytes,
			 size_t size)
{
	if (size == 0 || size > PASSPHRASE_BYTES_MAX)
		return;
	for (; *list; list = &(*list)->next) {
		if ((*list)->size == size &&
		    secret_equal((*list)->guarded, bytes, size))
			return;
	}
	*list = passphrase_new();
	memcpy((*list)->guarded, bytes, size);
	(*list)->size = size;
}

/* In room of our own: utf8proc_map would leave copies on the heap. */
static void add_normalised(struct passphrase **list, const void *bytes,
			   size_t size, utf8proc_option_t form)
{
	const utf8proc_ssize_t room = 2 * PASSPHRASE_BYTES_MAX;
	utf8proc_int32_t *codes =
		sodium_allocarray((size_t)room, sizeof(*codes));
	utf8proc_ssize_t n;

	assert(codes);
	form |= UTF8PROC_STABLE;
	n = utf8proc_decompose(bytes, (utf8proc_ssize_t)size, codes, room,
			       form);
	n = n > 0 && n < room ? utf8proc_reencode(codes, n, form) : 0;
	if (n > 0)
		add_spelling(list, codes, (size_t)n);
	sodium_free(codes);
}

static void add_text(struct passphrase **list, const void *bytes, size_t size)
{
	add_normalised(list, bytes, size, UTF8PROC_COMPOSE);
	add_spelling(list, bytes, size);
	add_normalised(list, bytes, size, UTF8PROC_DECOMPOSE);
}

struct passphrase *passphrase_copy(const struct passphrase *passphrase)
{
	struct passphrase *copy = NULL;

	for (; passphrase; passphrase = passphrase->next)
		add_spelling(&copy, passphrase->guarded, passphrase->size);
	return copy;
}

enum err passphrase_from_bytes(struct passphrase **out, const void *bytes,
			       size_t size)
{
	if (size == 0 || size > PASSPHRASE_BYTES_MAX)
		return ERR_KEY_NO_PASSPHRASE;
	*out = NULL;
	add_text(out, bytes, size);
	return ERR_OK;
}

/* Keys are sealed under files in these encodings without a byte order mark,
 * which text_decode() refuses. */
static const char *const UNMARKED[] = {"UTF-16LE", "UTF-16BE", "UTF-32LE",
				       "UTF-32BE", "UTF-8"};
#define UNMARKED_COUNT (sizeof(UNMARKED) / sizeof(UNMARKED[0]))

/* Add the first line of `plain`; then `raw`; then the line without the blanks
 * that echo or an editor may have added. Wipes and frees `plain`, and returns
 * whether the line is empty. */
static bool add_line(struct passphrase **list, char *plain, struct bytes raw)
{
	const size_t whole = strlen(plain), size = strcspn(plain, "\n");

	plain[size] = '\0';
	if (size == 0) {
		add_spelling(list, raw.data, raw.size);
	} else if (size <= PASSPHRASE_BYTES_MAX) {
		const char *bare;

		add_text(list, plain, size);
		add_spelling(list, raw.data, raw.size);
		bare = text_trim(plain);
		add_normalised(list, bare, strlen(bare), UTF8PROC_COMPOSE);
	}
	secret_wipe(plain, whole);
	free(plain);
	return size == 0;
}

/* Add the spellings of the file's first line, if the file is text. `raw` is the
 * line as it is stored. Returns whether the line is empty. */
static bool add_file(struct passphrase **list, struct bytes file,
		     struct bytes raw)
{
	struct text_fault fault;
	bool is_empty = false;
	char *plain;

	if (text_decode(&plain, file, "", NULL, NULL) == ERR_OK)
		return add_line(list, plain, raw);
	for (size_t i = 0; i < UNMARKED_COUNT; i++) {
		if (text_convert(&plain, file, UNMARKED[i], 1, &fault))
			continue;
		/* Random bytes and the wrong byte order decode too, but grow by
		 * half. They must not become the spelling that seals. */
		if (4 * strlen(plain) <= 5 * file.size) {
			is_empty |= add_line(list, plain, raw);
		} else {
			secret_wipe(plain, strlen(plain));
			free(plain);
		}
	}
	return is_empty;
}

static enum err from_first_line(struct passphrase **out, struct bytes file)
{
	const uint8_t *end = memchr(file.data, '\n', file.size);
	const struct bytes raw = {file.data,
				  end ? (size_t)(end - file.data) : file.size};

	*out = NULL;
	add_file(out, file, raw);
	if (!*out)
		return passphrase_from_bytes(out, raw.data, raw.size);
	add_normalised(out, raw.data, raw.size, UTF8PROC_COMPOSE);
	return ERR_OK;
}

bool passphrase_is_blank(const struct passphrase *passphrase)
{
	const struct bytes bytes = {(const uint8_t *)passphrase->guarded,
				    passphrase->size};
	struct passphrase *unused = NULL;
	const bool is_blank = add_file(&unused, bytes, bytes);

	passphrase_free(&unused);
	return is_blank;
}

static enum err from_file(struct passphrase **out, const char *path,
			  enum err (*read_all)(uint8_t **, size_t *,
					       const char *, size_t,
					       struct err_text *),
			  struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e =
		read_all(&data, &size, path, 2 * PASSPHRASE_BYTES_MAX, text);

	if (e == ERR_TOO_LARGE)
		return ERR_KEY_NO_PASSPHRASE;
	if (e != ERR_OK)
		return e;
	e = from_first_line(out, (struct bytes){data, size});
	if (e != ERR_OK)
		err_set(text, e, "the first line of %s is empty or too long",
			path);
	secret_wipe(data, size);
	free(data);
	return e;
}

enum err passphrase_from_file(struct passphrase **out, const char *path,
			      struct err_text *text)
{
	return from_file(out, path, file_read_private, text);
}

enum err passphrase_from_pipe(struct passphrase **out, const char *path,
			      struct err_text *text)
{
	return from_file(out, path, file_read_private_once, text);
}

/* One line into `p`, its end dropped. Ctrl-C and a closed terminal give up. */
static enum err read_line(struct passphrase *p, int fd)
{
	p->size = 0;
	for (;;) {
		char c;
		ssize_t n = read(fd, &c, 1);

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0 || c == CONTROL_C)
			return ERR_KEY_NO_PASSPHRASE;
		if (c == '\n')
			return p->size > 0 ? ERR_OK : ERR_KEY_NO_PASSPHRASE;
		if (p->size == PASSPHRASE_BYTES_MAX)
			return ERR_KEY_NO_PASSPHRASE;
		p->guarded[p->size++] = c;
	}
}

/* The terminal of the current prompt and its settings before the prompt. */
static int prompt_fd;
static struct termios prompt_settings;

static const int FATAL[] = {SIGHUP, SIGINT, SIGQUIT, SIGTERM};
#define FATAL_COUNT (sizeof(FATAL) / sizeof(FATAL[0]))
static struct sigaction previous_actions[FATAL_COUNT];

static void restore_handlers(void)
{
	for (size_t i = 0; i < FATAL_COUNT; i++)
		sigaction(FATAL[i], &previous_actions[i], NULL);
}

static void restore_and_raise(int number)
{
	/* In a background job, the call would stop the process with SIGTTOU. */
	if (tcgetpgrp(prompt_fd) == getpgrp())
		tcsetattr(prompt_fd, TCSAFLUSH, &prompt_settings);
	restore_handlers();
	raise(number);
}

/* A one-shot handler (SA_RESETHAND) is expected to end the process, like the
 * default action. Other handlers stay, because the prompt outlives them. */
static void replace_handlers(void)
{
	for (size_t i = 0; i < FATAL_COUNT; i++)
		sigaction(FATAL[i], NULL, &previous_actions[i]);
	for (size_t i = 0; i < FATAL_COUNT; i++) {
		if (previous_actions[i].sa_handler == SIG_DFL ||
		    ((unsigned)previous_actions[i].sa_flags & SA_RESETHAND))
			signal(FATAL[i], restore_and_raise);
	}
}

static enum err ask_once(struct passphrase *p, int fd, const char *prompt)
{
	struct termios silent;
	enum err e = ERR_KEY_NO_PASSPHRASE;

	if (tcgetattr(fd, &prompt_settings) != 0)
		return e;
	prompt_fd = fd;
	silent = prompt_settings;
	/* Ctrl-C ends the line, not the process, so that the caller cleans up.
	 */
	silent.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
	silent.c_lflag |= ICANON;
	silent.c_cc[VEOL] = CONTROL_C;
	replace_handlers();
	if (tcsetattr(fd, TCSAFLUSH, &silent) == 0 &&
	    file_write_all(fd, prompt, strlen(prompt)))
		e = read_line(p, fd);
	if (!file_write_all(fd, "\n", 1))
		e = ERR_KEY_NO_PASSPHRASE;
	tcsetattr(fd, TCSAFLUSH, &prompt_settings);
	restore_handlers();
	return e;
}

static enum err ask_again(const struct passphrase *first, int fd,
			  struct err_text *text)
{
	struct passphrase *second = passphrase_new();
	enum err e = ask_once(second, fd, "Repeat the passphrase: ");

	if (e == ERR_OK &&
	    (first->size != second->size ||
	     !secret_equal(first->guarded, second->guarded, first->size)))
		e = err_set(text, ERR_KEY_NO_PASSPHRASE,
			    "the two passphrases do not match");
	passphrase_free(&second);
	return e;
}

enum err passphrase_from_terminal(struct passphrase **out, const char *prompt,
				  bool confirm, struct err_text *text)
{
	int fd = open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY);
	struct passphrase *p;
	enum err e;

	if (fd < 0)
		return err_set(
			text, ERR_KEY_NO_PASSPHRASE,
			"cannot prompt for the passphrase without a terminal");
	p = passphrase_new();
	err_set(text, ERR_OK, "no passphrase was entered");
	e = ask_once(p, fd, prompt);
	if (e == ERR_OK && confirm)
		e = ask_again(p, fd, text);
	close(fd);
	if (e == ERR_OK)
		e = passphrase_from_bytes(out, p->guarded, p->size);
	passphrase_free(&p);
	return e;
}

enum err passphrase_obtain(struct passphrase **out, const char *file,
			   const char *prompt, bool confirm,
			   struct err_text *text)
{
	const char *variable;

	if (file)
		return passphrase_from_file(out, file, text);
	variable = getenv(PASSPHRASE_ENVIRONMENT);
	if (!variable)
		return passphrase_from_terminal(out, prompt, confirm, text);
	if (passphrase_from_bytes(out, variable, strlen(variable)) != ERR_OK)
		return err_set(text, ERR_KEY_NO_PASSPHRASE,
			       PASSPHRASE_ENVIRONMENT " is empty or too long");
	return ERR_OK;
}
