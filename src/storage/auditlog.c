/* A line's words, see linelog.h:
 *
 *   TIME_MS UID GID PID METHOD PARAMS CODE */
#include "storage/auditlog.h"

#include "base/hex.h"
#include "storage/linelog.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool method_valid(const char *method)
{
	static const char ALLOWED[] = "abcdefghijklmnopqrstuvwxyz"
				      "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789_.-";
	size_t size = strnlen(method, AUDIT_METHOD_BYTES);

	return size > 0 && size < AUDIT_METHOD_BYTES &&
	       strspn(method, ALLOWED) == size;
}

static void format_words(char out[LINELOG_WORDS_BYTES],
			 const struct audit_entry *e)
{
	char params[HASH_HEX_BYTES];

	hash_hex(params, &e->params);
	snprintf(out, LINELOG_WORDS_BYTES,
		 "%" PRIu64 " %" PRIu32 " %" PRIu32 " %" PRIu32
		 " %s %s %" PRId32,
		 e->time_ms, e->uid, e->gid, e->pid, e->method, params,
		 e->code);
}

/* Reading and writing again must give the same words. */
static bool parse_words(struct audit_entry *e, const char *words)
{
	char params[HASH_HEX_BYTES], again[LINELOG_WORDS_BYTES];

	memset(e, 0, sizeof(*e));
	if (sscanf(words,
		   "%" SCNu64 " %" SCNu32 " %" SCNu32 " %" SCNu32
		   " %63s %64s %" SCNd32,
		   &e->time_ms, &e->uid, &e->gid, &e->pid, e->method, params,
		   &e->code) != 7 ||
	    !method_valid(e->method) ||
	    !hex_decode(e->params.b, HASH_BYTES, params, strlen(params)))
		return false;
	format_words(again, e);
	return strcmp(again, words) == 0;
}

static bool is_record(const char *words)
{
	struct audit_entry e;

	return parse_words(&e, words);
}

static const struct linelog_kind KIND = {"bcai-gov audit 1 ",
					 "bcai-gov/audit/1", is_record};

/* There is no more to it than its lines. */
static struct linelog *lines(struct auditlog *log)
{
	return (struct linelog *)log;
}

enum err auditlog_open(struct auditlog **out, const char *path,
		       const struct hash *genesis, struct err_text *text)
{
	struct linelog *log;
	enum err e = linelog_open(&log, path, &KIND, genesis, text);

	*out = (struct auditlog *)log;
	return e;
}

enum err auditlog_check(const char *path, const struct hash *genesis,
			struct err_text *text)
{
	return linelog_check(path, &KIND, genesis, text);
}

void auditlog_close(struct auditlog **log)
{
	struct linelog *l = lines(*log);

	linelog_close(&l);
	*log = NULL;
}

enum err auditlog_append(struct auditlog *log, struct audit_entry *entry,
			 struct err_text *text)
{
	char words[LINELOG_WORDS_BYTES];
	struct linelog_line line = {.words = words};
	enum err e;

	if (!method_valid(entry->method))
		return err_set(text, ERR_RPC_PARAMS, "invalid method name");
	format_words(words, entry);
	e = linelog_append(lines(log), &line, text);
	entry->number = line.number;
	entry->hash = line.hash;
	return e;
}

enum err auditlog_sync(struct auditlog *log, struct err_text *text)
{
	return linelog_sync(lines(log), text);
}

struct visiting {
	void (*visit)(void *context, const struct audit_entry *entry);
	void *context;
};

static void visit_line(void *context, const struct linelog_line *line)
{
	const struct visiting *v = context;
	struct audit_entry entry;

	parse_words(&entry, line->words);
	entry.number = line->number;
	entry.hash = line->hash;
	v->visit(v->context, &entry);
}

enum err auditlog_tail(struct auditlog *log, size_t count,
		       void (*visit)(void *context,
				     const struct audit_entry *entry),
		       void *context, struct err_text *text)
{
	struct visiting v = {visit, context};

	return linelog_tail(lines(log), count, visit_line, &v, text);
}

enum err auditlog_verify(struct audit_summary *out, const char *path,
			 const struct hash *genesis, struct err_text *text)
{
	struct linelog_summary s;
	enum err e = linelog_verify(&s, path, &KIND, genesis, text);

	*out = (struct audit_summary){s.entries, s.broken, s.last, s.is_cut};
	return e;
}
