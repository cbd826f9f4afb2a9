/* The whole screen of the terminal at stdout, and its keys. There is one.
 *
 * From terminal_open on, every signal that ends or stops the process and can be
 * caught first leaves the terminal as it was found. */
#ifndef BCAI_CLI_FLEET_TERMINAL_H
#define BCAI_CLI_FLEET_TERMINAL_H

#include <stddef.h>

/* Besides these, a key is its character. */
enum terminal_key {
	TERMINAL_NONE = 256,
	TERMINAL_GONE, /* it has hung up */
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
/* Show the first lines of `lines`, as many as fit; they are not too wide. */
void terminal_show(const char *lines);
/* TERMINAL_NONE when the time is over, or the screen has to be drawn anew. */
int terminal_key(int wait_ms);

#endif
