#include "base/error.h"

#include <stdarg.h>
#include <stdio.h>

static const struct error_info TABLE[] = {
#define ERROR_ROW(symbol, number, name, sentence, hint)                        \
	{ERR_##symbol, "ERR_" #symbol, name, sentence, hint},
	ERROR_TABLE(ERROR_ROW)
#undef ERROR_ROW
};

#define TABLE_ROWS (sizeof(TABLE) / sizeof(TABLE[0]))

static const struct error_info *find(int number)
{
	for (size_t i = 0; i < TABLE_ROWS; i++) {
		if ((int)TABLE[i].code == number)
			return &TABLE[i];
	}
	return NULL;
}

const struct error_info *error_info(enum err code)
{
	const struct error_info *row = find((int)code);

	return row ? row : find((int)ERR_RPC_INTERNAL);
}

const char *error_name(enum err code)
{
	return error_info(code)->name;
}

enum err error_from_number(int number)
{
	const struct error_info *row = find(number);

	return row ? row->code : ERR_RPC_INTERNAL;
}

bool error_leaves_outcome_unknown(enum err code)
{
	static const enum err CODES[] = {
		/* The node stopped waiting, or failed. */
		ERR_TIMEOUT,
		ERR_SHUTTING_DOWN,
		ERR_ALREADY_KNOWN,
		ERR_RPC_INTERNAL,
		ERR_NO_MEMORY,
		ERR_IO,
		ERR_DISK_FULL,
		ERR_DATA_DAMAGED,
		/* The client received no valid response. */
		ERR_UNREACHABLE,
		ERR_RPC_PARSE,
		ERR_RPC_SLOW_READER,
		ERR_CHECK_FAILED,
	};

	for (size_t i = 0; i < sizeof(CODES) / sizeof(CODES[0]); i++) {
		if (CODES[i] == code)
			return true;
	}
	return false;
}

const struct error_info *error_table(size_t *count)
{
	*count = TABLE_ROWS;
	return TABLE;
}

enum err err_set(struct err_text *text, enum err code, const char *format, ...)
{
	va_list args;

	if (!text)
		return code;
	va_start(args, format);
	vsnprintf(text->text, sizeof(text->text), format, args);
	va_end(args);
	text->hint = NULL;
	return code;
}

enum err err_advise(struct err_text *text, enum err code, const char *hint)
{
	if (text)
		text->hint = hint;
	return code;
}
