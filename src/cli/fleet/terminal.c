#include "cli/fleet/terminal.h"

#include "base/arena.h"
#include "base/files.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

/* Switch to the alternate screen, hide the cursor and disable line wrapping, in
 * case the terminal draws a character wider than expected. */
#define ENTER	  "\033[?1049h\033[?25l\033[?7l"
#define LEAVE	  "\033[0m\033[?7h\033[?25h\033[?1049l"
#define ESCAPE_MS 30

static struct termios found;
static volatile sig_atomic_t is_taken, is_spoilt;
static bool has_keys;
static char *shown;

static void take(void)
{
	struct termios raw = found;

	raw.c_lflag &= ~(tcflag_t)(ICANON | ECHO);
	raw.c_cc[VMIN] = 1;
	raw.c_cc[VTIME] = 0;
	/* Do this first: in a background job it blocks until the job is in the
	 * foreground. */
	tcsetattr(STDOUT_FILENO, TCSANOW, &raw);
	is_taken = true;
	is_spoilt = true;
	file_write_all(STDOUT_FILENO, ENTER, strlen(ENTER));
}

/* Safe in a signal handler. */
static void give_back(void)
{
	if (!is_taken)
		return;
	file_write_all(STDOUT_FILENO, LEAVE, strlen(LEAVE));
	tcsetattr(STDOUT_FILENO, TCSANOW, &found);
	is_taken = false;
}

static void on_end(int number)
{
	give_back();
	signal(number, SIG_DFL);
	raise(number);
}

static void on_stop(int number)
{
	const int before = errno;

	(void)number;
	give_back();
	raise(SIGSTOP);
	errno = before;
}

static void on_change(int number)
{
	(void)number;
	is_spoilt = true;
}

static void catch_signals(void)
{
	for (int number = 1; number < NSIG; number++) {
		struct sigaction action = {.sa_handler = on_end}, old;

		if (number == SIGCHLD || number == SIGURG ||
		    number == SIGTTIN || number == SIGTTOU ||
		    sigaction(number, NULL, &old) != 0 ||
		    old.sa_handler != SIG_DFL)
			continue;
		if (number == SIGTSTP)
			action.sa_handler = on_stop;
		if (number == SIGWINCH || number == SIGCONT)
			action.sa_handler = on_change;
		sigaction(number, &action, NULL);
	}
}

void terminal_open(void)
{
	tcgetattr(STDOUT_FILENO, &found);
	has_keys = isatty(STDIN_FILENO);
	catch_signals();
	take();
}

void terminal_close(void)
{
	give_back();
	free(shown);
	shown = NULL;
}

void terminal_size(size_t *columns, size_t *rows)
{
	struct winsize size = {0};

	ioctl(STDOUT_FILENO, TIOCGWINSZ, &size);
	*columns = size.ws_col ? size.ws_col : 80;
	*rows = size.ws_row ? size.ws_row : 24;
}

void terminal_show(const char *lines)
{
	char *bytes = NULL;
	size_t columns, rows, size = 0;
	FILE *out;

	if (!is_taken)
		take();
	if (!is_spoilt && shown && strcmp(shown, lines) == 0)
		return;
	out = open_memstream(&bytes, &size);
	if (!out)
		return;
	is_spoilt = false;
	free(shown);
	shown = mem_copy(lines, strlen(lines) + 1);
	terminal_size(&columns, &rows);
	for (size_t row = 1; row <= rows; row++) {
		const size_t length = strcspn(lines, "\n");

		fprintf(out, "\033[%zu;1H\033[K%.*s", row, (int)length, lines);
		lines += length + (lines[length] != '\0');
	}
	fclose(out);
	file_write_all(STDOUT_FILENO, bytes, size);
	free(bytes);
}

static int read_byte(int wait_ms)
{
	/* Without keyboard input, poll stdout to detect a hang-up. */
	struct pollfd p = {has_keys ? STDIN_FILENO : STDOUT_FILENO,
			   has_keys ? POLLIN : 0, 0};
	unsigned char byte;
	ssize_t size;

	if (poll(&p, 1, wait_ms) <= 0)
		return TERMINAL_NONE;
	size = has_keys ? read(STDIN_FILENO, &byte, 1) : 0;
	if (size < 0 && (errno == EINTR || errno == EAGAIN))
		return TERMINAL_NONE;
	return size == 1 ? byte : TERMINAL_GONE;
}

int terminal_key(int wait_ms)
{
	int byte = read_byte(wait_ms), first;

	if (byte != '\033')
		return byte;
	byte = read_byte(ESCAPE_MS);
	if (byte != '[' && byte != 'O')
		return TERMINAL_NONE;
	first = byte = read_byte(ESCAPE_MS);
	while (byte < '@')
		byte = read_byte(ESCAPE_MS);
	if (byte >= 'A' && byte <= 'D')
		return TERMINAL_UP + (byte - 'A');
	if (byte == '~' && (first == '5' || first == '6'))
		return first == '5' ? TERMINAL_PAGE_UP : TERMINAL_PAGE_DOWN;
	return TERMINAL_NONE;
}
