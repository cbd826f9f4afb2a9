/* Email addresses in the cells of a table. src/web/lib/mail-addresses.js has
 * the same rules. Only the sender of mail validates an address. */
#ifndef BCAI_BASE_CELL_MAIL_H
#define BCAI_BASE_CELL_MAIL_H

#include <stdbool.h>
#include <stddef.h>

/* The first address in the text and its size, or NULL. */
const char *cell_find_mail(const char *text, size_t *size);

/* Whether the cell consists of addresses without any other text, or has the
 * form "Name <address>". */
bool cell_is_mail(const char *cell);

#endif
