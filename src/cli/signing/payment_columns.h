/* The check of a payment table's other columns, which must not contradict the
 * payment. src/web/calls/payment-columns.js has the same rules, and
 * tests/lib/payment_lists.json has the cases for both. */
#ifndef BCAI_CLI_SIGNING_PAYMENT_COLUMNS_H
#define BCAI_CLI_SIGNING_PAYMENT_COLUMNS_H

#include "base/sheet.h"

/* What the row would pay. */
struct payment_meaning {
	uint64_t chain;	    /* 0: not chosen yet */
	const char *symbol; /* of the asset; "" if it is unknown */
	const char *asset;  /* as the user names it: an address, or "coin" */
};

/* Refuse a row whose unused cells name another chain, currency or unit, or mark
 * it as not payable. */
enum err payment_columns_check(const struct sheet *s, size_t row,
			       const struct payment_meaning *meaning,
			       struct err_text *text) MUST_USE;

#endif
