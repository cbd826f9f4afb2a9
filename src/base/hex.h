/* Lower-case hexadecimal, strict both ways. */
#ifndef BCAI_BASE_HEX_H
#define BCAI_BASE_HEX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Write 2 * size digits and a terminating NUL to `out`. */
void hex_encode(char *out, const void *data, size_t size);

/* The abbreviation used in tables and logs, "d4bb92…bd65", of at least five
 * bytes. Returns `out`. */
#define HEX_SHORT_BYTES sizeof("d4bb92…bd65")
const char *hex_short(char out[HEX_SHORT_BYTES], const void *data, size_t size);

/* True when `text` is exactly 2 * size digits (either case). */
bool hex_decode(void *out, size_t size, const char *text, size_t text_size);

/* Whether the digits begin and end with these (either case; "" for any). */
bool hex_fits(const char *digits, const char *begins, const char *ends);

#endif
