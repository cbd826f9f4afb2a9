#define _GNU_SOURCE /* memrchr */
#include "storage/linelog.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "base/hex.h"
#include "base/log.h"
#include "base/open_file.h"
#include "storage/datadir.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEX_BYTES      (2u * HASH_BYTES)
#define TITLE_MAX      128u
#define LINE_BYTES_MAX (LINELOG_WORDS_BYTES + 24u + HEX_BYTES)
#define TAIL_MAX       10000u

struct linelog {
	const struct linelog_kind *kind;
	int fd;
	size_t first; /* Length of the first line, with its newline. */
	size_t size;  /* Up to the end of the last whole line. */
	uint64_t number;
	struct hash last;
	struct hash genesis;
	enum err error; /* Half a line could not be cut off. */
	char path[FILE_PATH_BYTES];
};

/* --- Lines --- */

/* The line up to the space before the hash. */
static size_t format_content(char out[LINE_BYTES_MAX], uint64_t number,
			     const char *words)
{
	int size =
		snprintf(out, LINE_BYTES_MAX, "%" PRIu64 " %s", number, words);

	assert(size > 0 && (size_t)size + 1 + HEX_BYTES < LINE_BYTES_MAX);
	return (size_t)size;
}

static void chain(struct hash *out, const struct linelog_kind *kind,
		  const struct hash *before, const char *content, size_t size)
{
	struct hasher h;

	hasher_init(&h, kind->domain);
	hasher_add(&h, before->b, HASH_BYTES);
	hasher_add(&h, content, size);
	hasher_final(&h, out);
}

struct parsed {
	struct linelog_line line; /* its words are below */
	size_t content;		  /* bytes in front of the hash's space */
	char copy[LINE_BYTES_MAX];
};

/* Parse a line without its newline: number and hash must be written as we
 * write them. */
static bool parse_line(struct parsed *p, const struct linelog_kind *kind,
		       const char *line, size_t size)
{
	char number[24], hash[HASH_HEX_BYTES];
	const char *digits;
	char *end;

	if (size >= LINE_BYTES_MAX || size < HEX_BYTES + 4 ||
	    memchr(line, 0, size) || line[size - HEX_BYTES - 1] != ' ')
		return false;
	memcpy(p->copy, line, size);
	p->copy[size] = '\0';
	p->content = size - HEX_BYTES - 1;
	digits = p->copy + p->content + 1;
	if (!hex_decode(p->line.hash.b, HASH_BYTES, digits, HEX_BYTES))
		return false;
	hash_hex(hash, &p->line.hash);
	if (memcmp(hash, digits, HEX_BYTES) != 0)
		return false;
	p->copy[p->content] = '\0';
	p->line.number = strtoull(p->copy, &end, 10);
	snprintf(number, sizeof(number), "%" PRIu64 " ", p->line.number);
	if (strncmp(p->copy, number, strlen(number)) != 0)
		return false;
	p->line.words = end + 1;
	return strlen(p->line.words) < LINELOG_WORDS_BYTES &&
	       kind->is_record(p->line.words);
}

static size_t format_title(char out[TITLE_MAX], const struct linelog_kind *kind,
			   const struct hash *genesis)
{
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, genesis);
	return (size_t)snprintf(out, TITLE_MAX, "%s%s\n", kind->title, hex);
}

static size_t title_size(const struct linelog_kind *kind)
{
	return strlen(kind->title) + HEX_BYTES + 1;
}

/* Check the first line; the chain starts from its hash. */
static enum err check_title(struct hash *start, const struct linelog_kind *kind,
			    const char *line, size_t size,
			    const struct hash *genesis, struct err_text *text)
{
	size_t words = strlen(kind->title);
	char ours[TITLE_MAX];
	struct hash found;

	if (size < title_size(kind) || memcmp(line, kind->title, words) != 0 ||
	    !hex_decode(found.b, HASH_BYTES, line + words, HEX_BYTES))
		return err_set(text, ERR_AUDIT_DAMAGED,
			       "the first line does not start with \"%s\"",
			       kind->title);
	format_title(ours, kind, &found);
	if (memcmp(line, ours, title_size(kind)) != 0)
		return err_set(text, ERR_AUDIT_DAMAGED,
			       "the first line is corrupt");
	if (genesis && !hash_equal(&found, genesis))
		return err_set(text, ERR_DATA_OTHER_NETWORK,
			       "the log belongs to a different network");
	hash_bytes(start, kind->domain, line, title_size(kind) - 1);
	return ERR_OK;
}

/* --- Opening --- */

static bool read_at(int fd, void *out, size_t size, size_t offset)
{
	uint8_t *at = out;

	while (size > 0) {
		ssize_t n = pread(fd, at, size, (off_t)offset);

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return false;
		at += n;
		size -= (size_t)n;
		offset += (size_t)n;
	}
	return true;
}

/* Take number and hash from the last whole line before `end`. */
static enum err read_last_line(struct linelog *log, const char *tail,
			       size_t size, struct err_text *text)
{
	const char *start = memrchr(tail, '\n', size - 1);
	struct parsed p;

	start = start ? start + 1 : tail;
	if (!parse_line(&p, log->kind, start,
			(size_t)(tail + size - 1 - start)))
		return err_set(text, ERR_AUDIT_DAMAGED,
			       "the last line of %s is not a valid record",
			       log->path);
	log->number = p.line.number;
	log->last = p.line.hash;
	return ERR_OK;
}

/* Find the end of the last complete line, and take the chain's end from it. */
static enum err find_end(struct linelog *log, const struct hash *genesis,
			 size_t size, struct err_text *text)
{
	char tail[2 * LINE_BYTES_MAX], first[TITLE_MAX];
	size_t take = size < sizeof(tail) ? size : sizeof(tail);
	struct err_text wrong = {""};
	const char *end;
	enum err e;

	if (size < log->first)
		return err_set(text, ERR_AUDIT_DAMAGED, "%s is too short",
			       log->path);
	if (!read_at(log->fd, first, log->first, 0) ||
	    !read_at(log->fd, tail, take, size - take))
		return file_fail(text, errno, "read", log->path);
	e = check_title(&log->last, log->kind, first, log->first, genesis,
			&wrong);
	if (e != ERR_OK)
		return err_set(text, e, "%s: %s", log->path, wrong.text);
	end = memrchr(tail, '\n', take);
	if (!end)
		return err_set(text, ERR_AUDIT_DAMAGED,
			       "%s does not end with a valid line", log->path);
	log->size = size - (size_t)(tail + take - end - 1);
	if (log->size == log->first)
		return ERR_OK;
	return read_last_line(log, tail, (size_t)(end + 1 - tail), text);
}

/* Remove an incomplete last line. */
static enum err recover(struct linelog *log, const struct hash *genesis,
			size_t size, struct err_text *text)
{
	const enum err e = find_end(log, genesis, size, text);

	if (!e && log->size < size && ftruncate(log->fd, (off_t)log->size) != 0)
		return file_fail(text, errno, "truncate", log->path);
	return e;
}

enum err linelog_check(const char *path, const struct linelog_kind *kind,
		       const struct hash *genesis, struct err_text *text)
{
	struct linelog log = {
		.kind = kind,
		.first = title_size(kind),
		.fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK),
	};
	struct stat st;
	enum err e;

	if (log.fd < 0)
		return file_fail(text, errno, "open", path);
	snprintf(log.path, sizeof(log.path), "%s", path);
	e = fstat(log.fd, &st) == 0
		    ? find_end(&log, genesis, (size_t)st.st_size, text)
		    : file_fail(text, errno, "stat", path);
	close(log.fd);
	return e;
}

static enum err open_or_create(struct linelog *log, const struct hash *genesis,
			       struct err_text *text)
{
	char title[TITLE_MAX];
	size_t size;
	enum err e;

	log->fd = open(log->path, O_RDWR | O_APPEND | O_CLOEXEC);
	if (log->fd < 0 && errno == ENOENT) {
		size = format_title(title, log->kind, genesis);
		e = file_create(log->path, title, size, 0640, text);
		if (e != ERR_OK)
			return e;
		log->fd = open(log->path, O_RDWR | O_APPEND | O_CLOEXEC);
	}
	return log->fd < 0 ? file_fail(text, errno, "open", log->path) : ERR_OK;
}

enum err linelog_open(struct linelog **out, const char *path,
		      const struct linelog_kind *kind,
		      const struct hash *genesis, struct err_text *text)
{
	struct linelog *log;
	struct stat st;
	enum err e;

	*out = NULL;
	assert(title_size(kind) < TITLE_MAX);
	if (strlen(path) >= FILE_PATH_BYTES)
		return err_set(text, ERR_IO, "path too long");
	if (store_check_link(path, text))
		return ERR_IO;
	log = mem_alloc(sizeof(*log));
	log->kind = kind;
	log->genesis = *genesis;
	log->first = title_size(kind);
	strcpy(log->path, path);
	e = open_or_create(log, genesis, text);
	if (e == ERR_OK && fstat(log->fd, &st) != 0)
		e = file_fail(text, errno, "stat", path);
	else if (e == ERR_OK && !S_ISREG(st.st_mode))
		e = err_set(text, ERR_CONFIG,
			    "%s is not a regular file; move it away, and the "
			    "node starts a new log",
			    path);
	else if (e == ERR_OK)
		e = recover(log, genesis, (size_t)st.st_size, text);
	if (e == ERR_OK)
		*out = log;
	else
		linelog_close(&log);
	return e;
}

void linelog_close(struct linelog **log)
{
	if (!*log)
		return;
	if ((*log)->fd >= 0)
		close((*log)->fd);
	free(*log);
	*log = NULL;
}

uint64_t linelog_count(const struct linelog *log)
{
	return log->number;
}

/* --- Writing --- */

/* If the file has lost its name, continue as a restart would. */
static enum err follow_name(struct linelog *log, struct err_text *text)
{
	const char *loss = open_file_loss(log->fd, log->path, log->size);
	struct linelog *next;
	enum err e;

	if (!loss)
		return ERR_OK;
	e = linelog_open(&next, log->path, log->kind, &log->genesis, text);
	if (!next)
		return e;
	log_warn(STORAGE,
		 "%s %s after record %" PRIu64
		 "; continuing with record %" PRIu64,
		 log->path, loss, log->number, next->number + 1);
	close(log->fd);
	*log = *next;
	free(next);
	return ERR_OK;
}

enum err linelog_append(struct linelog *log, struct linelog_line *entry,
			struct err_text *text)
{
	char line[LINE_BYTES_MAX];
	size_t size;
	enum err e;

	assert(log->kind->is_record(entry->words));
	if (log->error != ERR_OK)
		return err_set(text, log->error, "an earlier append failed");
	e = follow_name(log, text);
	if (e != ERR_OK)
		return e;
	entry->number = log->number + 1;
	size = format_content(line, entry->number, entry->words);
	chain(&entry->hash, log->kind, &log->last, line, size);
	line[size++] = ' ';
	hash_hex(line + size, &entry->hash);
	size += HEX_BYTES;
	line[size++] = '\n';
	if (!file_write_all(log->fd, line, size)) {
		e = file_fail(text, errno, "append to", log->path);
		if (ftruncate(log->fd, (off_t)log->size) != 0)
			log->error = e;
		return e;
	}
	log->size += size;
	log->number = entry->number;
	log->last = entry->hash;
	return ERR_OK;
}

enum err linelog_sync(struct linelog *log, struct err_text *text)
{
	return fdatasync(log->fd) == 0
		       ? ERR_OK
		       : file_fail(text, errno, "sync", log->path);
}

/* --- Reading --- */

/* The start of the last `count` lines of `data`, which ends in a newline. */
static const char *last_lines(const char *data, size_t size, size_t count)
{
	const char *at = data + size;

	while (count-- > 0) {
		const char *end = at - 1;

		at = end > data ? memrchr(data, '\n', (size_t)(end - data))
				: NULL;
		if (!at)
			return data;
		at++;
	}
	return at;
}

static enum err
visit_lines(const struct linelog *log, const char *at, const char *end,
	    void (*visit)(void *context, const struct linelog_line *line),
	    void *context, struct err_text *text)
{
	while (at < end) {
		const char *newline = memchr(at, '\n', (size_t)(end - at));
		struct parsed p;

		if (!newline ||
		    !parse_line(&p, log->kind, at, (size_t)(newline - at)))
			return err_set(text, ERR_AUDIT_DAMAGED,
				       "the log contains an invalid record");
		visit(context, &p.line);
		at = newline + 1;
	}
	return ERR_OK;
}

enum err linelog_tail(struct linelog *log, size_t count,
		      void (*visit)(void *context,
				    const struct linelog_line *line),
		      void *context, struct err_text *text)
{
	size_t take = log->size - log->first;
	enum err e;
	char *data;

	if (count > TAIL_MAX)
		count = TAIL_MAX;
	if (take > count * LINE_BYTES_MAX)
		take = count * LINE_BYTES_MAX;
	if (take == 0)
		return ERR_OK;
	data = mem_alloc(take);
	if (read_at(log->fd, data, take, log->size - take))
		e = visit_lines(log, last_lines(data, take, count), data + take,
				visit, context, text);
	else
		e = file_fail(text, errno, "read", log->path);
	free(data);
	return e;
}

/* Parse the first line that starts at or after `offset`, and set *end to the
 * offset after it. ERR_NOT_FOUND if there is no such line. */
static enum err line_from(const struct linelog *log, struct parsed *out,
			  size_t *end, size_t offset, struct err_text *text)
{
	char data[2 * LINE_BYTES_MAX + 2];
	const size_t from = offset - 1, left = log->size - from;
	const size_t take = left < sizeof(data) ? left : sizeof(data);
	const char *before, *after = NULL;

	if (!read_at(log->fd, data, take, from))
		return file_fail(text, errno, "read", log->path);
	before = memchr(data, '\n', take);
	if (before && (size_t)(before + 1 - data) == left)
		return ERR_NOT_FOUND;
	if (before)
		after = memchr(before + 1, '\n',
			       take - (size_t)(before + 1 - data));
	if (!after || !parse_line(out, log->kind, before + 1,
				  (size_t)(after - before - 1)))
		return err_set(text, ERR_AUDIT_DAMAGED,
			       "the log contains an invalid record");
	*end = from + (size_t)(after + 1 - data);
	return ERR_OK;
}

enum err linelog_range(struct linelog *log, uint64_t first, size_t count,
		       void (*visit)(void *context,
				     const struct linelog_line *line),
		       void *context, struct err_text *text)
{
	size_t low = log->first, high = log->size, end = 0;
	struct parsed p = {.content = 0};
	enum err e;

	/* Binary search: lines that start below `low` precede the range, and
	 * lines that start at or after `high` do not. */
	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		e = line_from(log, &p, &end, middle, text);
		if (e && e != ERR_NOT_FOUND)
			return e;
		if (!e && p.line.number < first)
			low = end;
		else
			high = middle;
	}
	for (size_t i = 0; i < count && low < log->size; i++) {
		e = line_from(log, &p, &low, low, text);
		if (e)
			return e;
		if (p.line.number != first + i)
			return err_set(text, ERR_AUDIT_DAMAGED,
				       "the log lacks record %" PRIu64,
				       first + i);
		visit(context, &p.line);
	}
	return ERR_OK;
}

/* Like fopen(), but does not wait for the writer of a FIFO. */
static FILE *open_to_read(const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	FILE *file = fd < 0 ? NULL : fdopen(fd, "r");

	if (fd >= 0 && !file)
		close(fd);
	return file;
}

enum err linelog_follow(const char *path, const struct linelog_kind *kind,
			uint64_t *offset,
			void (*visit)(void *context,
				      const struct linelog_line *line),
			void *context, struct err_text *text)
{
	FILE *file = open_to_read(path);
	char line[LINE_BYTES_MAX + 2];
	enum err e = ERR_OK;
	struct parsed p;

	if (!file)
		return file_fail(text, errno, "open", path);
	if (*offset == 0)
		*offset = title_size(kind);
	if (fseeko(file, (off_t)*offset, SEEK_SET) != 0)
		e = file_fail(text, errno, "read", path);
	while (!e && fgets(line, sizeof(line), file) && !feof(file)) {
		if (!parse_line(&p, kind, line, strcspn(line, "\n"))) {
			e = err_set(text, ERR_AUDIT_DAMAGED,
				    "%s contains an invalid record", path);
			break;
		}
		visit(context, &p.line);
		*offset += strlen(line);
	}
	if (!e && ferror(file))
		e = file_fail(text, errno, "read", path);
	fclose(file);
	return e;
}

/* Check the line after out->entries good ones. */
static bool line_follows(struct linelog_summary *out,
			 const struct linelog_kind *kind, const char *line,
			 size_t size)
{
	struct hash expected;
	struct parsed p;

	if (!parse_line(&p, kind, line, size) ||
	    p.line.number != out->entries + 1)
		return false;
	chain(&expected, kind, &out->last, line, p.content);
	if (!hash_equal(&expected, &p.line.hash))
		return false;
	out->last = p.line.hash;
	out->entries++;
	return true;
}

static enum err verify_file(struct linelog_summary *out, FILE *file,
			    const struct linelog_kind *kind,
			    const struct hash *genesis, struct err_text *text)
{
	char line[LINE_BYTES_MAX + 2];
	size_t size = fread(line, 1, title_size(kind), file);
	enum err e = check_title(&out->last, kind, line, size, genesis, text);

	while (e == ERR_OK && fgets(line, sizeof(line), file)) {
		size = strlen(line);
		/* A line being written, or one that a crash cut short. */
		out->is_cut = feof(file) != 0;
		if (out->is_cut)
			break;
		if (size > 0 && line[size - 1] == '\n' &&
		    line_follows(out, kind, line, size - 1))
			continue;
		out->broken = out->entries + 1;
		e = err_set(text, ERR_AUDIT_DAMAGED,
			    "record %" PRIu64 " breaks the hash chain",
			    out->broken);
	}
	if (e == ERR_OK && ferror(file))
		e = err_set(text, ERR_IO, "cannot read the log");
	return e;
}

enum err linelog_verify(struct linelog_summary *out, const char *path,
			const struct linelog_kind *kind,
			const struct hash *genesis, struct err_text *text)
{
	FILE *file = fopen(path, "re");
	enum err e;

	memset(out, 0, sizeof(*out));
	if (!file)
		return file_fail(text, errno, "open", path);
	e = verify_file(out, file, kind, genesis, text);
	fclose(file);
	return e;
}
