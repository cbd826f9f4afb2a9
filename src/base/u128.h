/* Decimal formatting of 128-bit sums. */
#ifndef BCAI_BASE_U128_H
#define BCAI_BASE_U128_H

/* Decimal digits and a NUL. */
#define U128_TEXT_BYTES 40
void u128_format(char out[U128_TEXT_BYTES], unsigned __int128 v);

#endif
