/* Fixed-point numbers as text for files and other programs. */
#ifndef BCAI_CLI_ELECTIONS_DECIMAL_H
#define BCAI_CLI_ELECTIONS_DECIMAL_H

/* A value in units of 10^-places as "1234.5", valid until the next call. */
const char *decimal_text(unsigned __int128 value, unsigned places);

#endif
