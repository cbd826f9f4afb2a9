/* Checks for rows of a list that are not entries: totals, units, and the
 * headers of a transposed table. Private to sheet.c. */
#ifndef BCAI_BASE_SHEET_CHECKS_H
#define BCAI_BASE_SHEET_CHECKS_H

#include "base/sheet.h"

/* Refuse such a row, or pass a note if it may be an entry. */
enum err sheet_check_rows(const struct sheet *s, const struct sheet_format *f,
			  struct err_text *text) MUST_USE;

#endif
