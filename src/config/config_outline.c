#include "config/config_outline.h"

#include "base/arena.h"

#include <fnmatch.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <yaml.h>

/* The schema has four levels, and libyaml needs quadratic time for depth. */
#define DEPTH_MAX   8U
#define ANCHORS_MAX 16U
#define NAME_BYTES  64

struct level {
	char path[OUTLINE_PATH_BYTES]; /* "" or ending in '/' */
	bool is_mapping;
	bool has_key; /* of a mapping: the next node is a value */
	unsigned items;
	struct outline_key
		*key; /* the key of the next value, or of this list */
};

struct walk {
	struct outline *out;
	struct level levels[DEPTH_MAX];
	unsigned depth, documents;
	unsigned document_line;
	char null_anchors[ANCHORS_MAX][NAME_BYTES];
	unsigned null_anchor_count;
	bool is_done;
	struct err_text *text;
};

const struct outline_key *outline_find(const struct outline *outline,
				       const char *format, ...)
{
	char path[OUTLINE_PATH_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(path, sizeof(path), format, args);
	va_end(args);
	for (unsigned i = 0; i < outline->count; i++) {
		if (strcmp(outline->keys[i].path, path) == 0)
			return &outline->keys[i];
	}
	return NULL;
}

const char *outline_name(const struct outline_key *key)
{
	const char *slash = strrchr(key->path, '/');

	return slash ? slash + 1 : key->path;
}

char *outline_value(const struct outline_key *key, char *value)
{
	return key && key->is_null ? NULL : value;
}

static bool is_null_scalar(const yaml_event_t *event)
{
	static const char *const NULLS[] = {"", "~", "null", "Null", "NULL"};
	const char *tag = (const char *)event->data.scalar.tag;

	if (tag)
		return strcmp(tag, YAML_NULL_TAG) == 0;
	for (size_t i = 0; i < sizeof(NULLS) / sizeof(NULLS[0]); i++) {
		if (strcmp((const char *)event->data.scalar.value, NULLS[i]) ==
		    0)
			return event->data.scalar.style ==
			       YAML_PLAIN_SCALAR_STYLE;
	}
	return false;
}

/* Also records the anchor of a null, for the aliases that follow. */
static bool is_null(struct walk *w, const yaml_event_t *event)
{
	if (event->type == YAML_ALIAS_EVENT) {
		for (unsigned i = 0; i < w->null_anchor_count; i++) {
			if (strcmp(w->null_anchors[i],
				   (const char *)event->data.alias.anchor) == 0)
				return true;
		}
	}
	if (event->type != YAML_SCALAR_EVENT || !is_null_scalar(event))
		return false;
	if (event->data.scalar.anchor && w->null_anchor_count < ANCHORS_MAX)
		snprintf(w->null_anchors[w->null_anchor_count++], NAME_BYTES,
			 "%s", (const char *)event->data.scalar.anchor);
	return true;
}

static enum err take_key(struct walk *w, struct level *mapping,
			 const yaml_event_t *event)
{
	const struct outline_key *first;
	struct outline_key *key;

	if (event->type != YAML_SCALAR_EVENT ||
	    w->out->count == OUTLINE_KEYS_MAX) {
		w->is_done = true;
		return ERR_OK;
	}
	key = &w->out->keys[w->out->count];
	*key = (struct outline_key){
		.line = (unsigned)event->start_mark.line + 1,
		.column = (unsigned)event->start_mark.column + 1};
	snprintf(key->path, sizeof(key->path), "%.40s%.48s", mapping->path,
		 (const char *)event->data.scalar.value);
	first = outline_find(w->out, "%s", key->path);
	if (first)
		return err_set(w->text, ERR_CONFIG,
			       "line %u, column %u: duplicate key \"%s\"; it "
			       "is already set in line %u",
			       key->line, key->column, outline_name(key),
			       first->line);
	w->out->count++;
	mapping->key = key;
	mapping->has_key = true;
	return ERR_OK;
}

static void descend(struct walk *w, const struct level *parent, bool is_mapping)
{
	struct level level = {.is_mapping = is_mapping};

	if (w->depth == DEPTH_MAX) {
		w->is_done = true;
		return;
	}
	if (parent && parent->is_mapping) {
		snprintf(level.path, sizeof(level.path), "%.80s/",
			 parent->key->path);
		level.key = parent->key;
	} else if (parent) {
		snprintf(level.path, sizeof(level.path), "%.80s%u/",
			 parent->path, parent->items);
	}
	w->levels[w->depth++] = level;
}

static enum err take_value(struct walk *w, struct level *parent,
			   const yaml_event_t *event)
{
	struct outline_key *key = parent->key;
	const bool is_unset = is_null(w, event);

	parent->has_key = false;
	parent->items++;
	if (!key)
		return ERR_OK;
	if (event->type == YAML_SCALAR_EVENT &&
	    event->data.scalar.length > key->bytes)
		key->bytes = event->data.scalar.length;
	if (parent->is_mapping) {
		key->is_null = is_unset;
		key->is_list = event->type == YAML_SEQUENCE_START_EVENT;
	} else {
		key->items = parent->items;
	}
	if (!is_unset || parent->is_mapping)
		return ERR_OK;
	return err_set(w->text, ERR_CONFIG,
		       "line %zu: %s: entry %u of the list is empty or null; "
		       "remove it",
		       event->start_mark.line + 1, outline_name(key),
		       parent->items);
}

static enum err second_document(const struct walk *w)
{
	return err_set(w->text, ERR_CONFIG,
		       "line %u: a second YAML document starts here; remove "
		       "the marker \"---\" or \"...\" to keep all settings in "
		       "one document",
		       w->document_line);
}

static enum err take_node(struct walk *w, const yaml_event_t *event)
{
	struct level *parent = w->depth ? &w->levels[w->depth - 1] : NULL;
	enum err e = ERR_OK;

	/* An empty document, as after a final "---", loses no setting. */
	if (!parent && is_null(w, event))
		return ERR_OK;
	if (w->documents > 1)
		return second_document(w);
	w->out->is_empty = false;
	if (parent && parent->is_mapping && !parent->has_key)
		return take_key(w, parent, event);
	if (parent)
		e = take_value(w, parent, event);
	if (event->type == YAML_MAPPING_START_EVENT ||
	    event->type == YAML_SEQUENCE_START_EVENT)
		descend(w, parent, event->type == YAML_MAPPING_START_EVENT);
	return e;
}

static enum err take_event(struct walk *w, const yaml_event_t *event)
{
	switch (event->type) {
	case YAML_DOCUMENT_START_EVENT:
	case YAML_DOCUMENT_END_EVENT:
		w->documents += event->type == YAML_DOCUMENT_END_EVENT ||
				w->documents == 0;
		w->document_line = (unsigned)event->start_mark.line + 1;
		return ERR_OK;
	case YAML_MAPPING_END_EVENT:
	case YAML_SEQUENCE_END_EVENT:
		w->depth--;
		return ERR_OK;
	case YAML_STREAM_START_EVENT:
		return ERR_OK;
	case YAML_NO_EVENT:
	case YAML_STREAM_END_EVENT:
		w->is_done = true;
		return ERR_OK;
	case YAML_ALIAS_EVENT:
	case YAML_SCALAR_EVENT:
	case YAML_SEQUENCE_START_EVENT:
	case YAML_MAPPING_START_EVENT:
		break;
	}
	return take_node(w, event);
}

static void copy_line(char *out, size_t size, const char *yaml, size_t line)
{
	for (size_t i = 0; i < line && strchr(yaml, '\n'); i++)
		yaml = strchr(yaml, '\n') + 1;
	snprintf(out, size, "%.*s", (int)strcspn(yaml, "\n"), yaml);
}

/* YAML reads the brackets of an unquoted [::1]:7946 as a list. */
static enum err check_brackets(const char *yaml, size_t line,
			       struct err_text *text)
{
	char start[256];

	copy_line(start, sizeof(start), yaml, line);
	if (fnmatch("*[-:] \\[*:*]:[0-9]*", start, 0) != 0)
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "line %zu: invalid YAML; put an IPv6 address in quotes, "
		       "as in \"[::1]:7946\"",
		       line + 1);
}

/* Text that is copied from a web page can have a no-break space, which YAML
 * takes for a letter. */
static enum err check_spaces(const char *yaml, size_t line,
			     struct err_text *text)
{
	char start[256];

	copy_line(start, sizeof(start), yaml, line);
	if (!strstr(start, ":\xc2\xa0"))
		return ERR_OK;
	return err_set(text, ERR_CONFIG,
		       "line %zu: invalid YAML; replace the no-break space "
		       "after the colon with an ordinary space",
		       line + 1);
}

enum err outline_read(struct outline *out, const char *yaml,
		      struct err_text *text)
{
	struct walk w = {.out = out, .text = text};
	yaml_parser_t parser;
	yaml_event_t event;
	enum err e = ERR_OK;

	out->count = 0;
	out->is_empty = true;
	if (!yaml_parser_initialize(&parser))
		mem_exhausted();
	yaml_parser_set_input_string(&parser, (const unsigned char *)yaml,
				     strlen(yaml));
	while (!e && !w.is_done) {
		if (!yaml_parser_parse(&parser, &event)) {
			out->is_empty = false;
			e = w.documents > 1
				    ? second_document(&w)
				    : check_brackets(yaml,
						     parser.problem_mark.line,
						     text);
			if (!e)
				e = check_spaces(yaml, parser.context_mark.line,
						 text);
			/* In the first line, the key begins a scalar. */
			if (!e && parser.problem_mark.line > 0)
				e = check_spaces(yaml,
						 parser.problem_mark.line - 1,
						 text);
			break;
		}
		e = take_event(&w, &event);
		yaml_event_delete(&event);
	}
	yaml_parser_delete(&parser);
	return e;
}
