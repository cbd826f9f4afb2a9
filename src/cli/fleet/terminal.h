/* Full-screen output and keyboard input for the terminal on stdout. The state
 * is global.
 *
 * After terminal_open, every catchable signal that ends or stops the process
 * first restores the terminal's original state. */
#ifndef BCAI_CLI_FLEET_TERMINAL_H
#define BCAI_CLI_FLEET_TERMINAL_H

#include <stddef.h>

/* Special keys. Any other key is returned as its character. */
enum terminal_key {
	TERMINAL_NONE = 256,
	TERMINAL_GONE, /* the terminal has hung up */
	TERMINAL_UP,
	TERMINAL_DOWN,
	TERMINAL_RIGHT,
	TERMINAL_LEFT,
	TERMINAL_PAGE_UP,
	TERMINAL_PAGE_DOWN,
};

void terminal_open(void);
void terminal_close(void);
void terminal_size(size_t *columns, size_t *rows);
/* Show as many of `lines` as fit on the screen. No line may be too wide. */
void terminal_show(const char *lines);
/* Wait for a key. Returns TERMINAL_NONE on timeout or if the screen must be
 * redrawn. */
int terminal_key(int wait_ms);

#endif
