/* Descriptions shared by the manual pages (manual.h) and the Markdown
 * references (markdown.h). All text is plain, without markup. */
#ifndef BCAI_CLI_DOCGEN_TABLES_H
#define BCAI_CLI_DOCGEN_TABLES_H

#include "base/data_files.h"

#include <stdbool.h>
#include <stddef.h>

/* One entry of a definition list. An entry with a NULL term ends the list. */
struct doc_entry {
	const char *term;
	const char *text;
};

struct doc_setting {
	const char *key; /* NULL ends a list */
	const char *text;
	/* The effective default of a setting that is empty, otherwise NULL. */
	const char *unset;
};

struct doc_section {
	const char *title;	  /* NULL ends the list */
	const char *introduction; /* or NULL */
	const struct doc_setting *settings;
};

extern const char DOC_CLI_DESCRIPTION[];
extern const char DOC_CLI_ACTIONS[];
extern const struct doc_entry DOC_CLI_EXITS[];
extern const struct doc_entry DOC_CLI_ENVIRONMENT[];

extern const char DOC_DAEMON_DESCRIPTION[];
extern const struct doc_entry DOC_DAEMON_OPTIONS[];
extern const struct doc_entry DOC_DAEMON_SIGNALS[];
extern const struct doc_entry DOC_DAEMON_EXITS[];
extern const struct doc_entry DOC_DAEMON_ENVIRONMENT[];
/* The introduction to the rows of DATA_FILES that have each scope. */
extern const char *const DOC_DATA_SCOPES[DATA_SCOPES];
extern const struct doc_section DOC_SETTINGS[];

#define DOC_VALUE_BYTES 96

/* A setting's default and valid range, from the tables that the daemon uses. */
struct doc_values {
	const char *preset; /* NULL if the setting is required */
	bool is_literal;    /* `preset` is a value, not a description */
	char range[DOC_VALUE_BYTES]; /* "0 to 256", or "" if not a number */
};
struct doc_values doc_values_of(const struct doc_setting *setting);

#endif
