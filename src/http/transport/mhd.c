#include "http/transport/mhd.h"

#include <string.h>

static bool is_before_1_0(void)
{
	return strncmp(MHD_get_version(), "0.", 2) == 0;
}

/* Version 1.0 silently unfolds a folded header unless it is strict. In 0.9
 * strictness does not cover folding, and would change the response to a request
 * without Host. */
int mhd_strictness(void)
{
	return is_before_1_0() ? 0 : 1;
}

static const char EMPTY_COOKIE[] = "Cookie";

/* The library copies the first Cookie header and allocates 64 bytes for each
 * cookie, which can more than triple the memory that a head needs. No option
 * disables that, so an empty header is inserted before the client's.
 *
 * Its value must point into the request line, because version 1.0 takes the end
 * of the last value as a position in its read buffer. */
void *mhd_skip_cookies(void *arg, const char *target,
		       struct MHD_Connection *mhd)
{
	(void)arg;
	if (target && target[0])
		MHD_set_connection_value(mhd, MHD_HEADER_KIND, EMPTY_COOKIE,
					 target + strlen(target));
	return NULL;
}

/* Later versions parse every Cookie header, and a browser sends up to 180
 * cookies. */
size_t mhd_large_buffer_bytes(void)
{
	return strverscmp(MHD_get_version(), "1.0.2") > 0 ? 32768 : 16384;
}

size_t mhd_head_size(struct MHD_Connection *mhd)
{
	const union MHD_ConnectionInfo *info = MHD_get_connection_info(
		mhd, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);

	return info ? info->header_size : 0;
}

/* Version 0.9 misreads three kinds of header lines, each of which could forge
 * or hide a Content-Length, and its API reports none of them. It parses the
 * head in place, so they show in the addresses of names and values:
 *
 * - It appends a folded line to a copy of the name, at a higher address.
 * - It cuts a value at a NUL, which leaves a gap before the next line.
 * - It ends the head at a line with an empty name, which leaves a gap too.
 *
 * The addresses are only compared, and only with this finished series of the
 * library. Version 1.0 rejects such lines itself. */
struct layout {
	uintptr_t end; /* of the previous value; 0 before the first header */
	const char *fault;
};

static void check_gap(struct layout *layout, uintptr_t next, size_t line_ends)
{
	if (!layout->fault && layout->end &&
	    next - layout->end > line_ends * strlen("\r\n"))
		layout->fault = "a header line is malformed";
}

static enum MHD_Result check_line(void *arg, enum MHD_ValueKind kind,
				  const char *name, const char *value)
{
	struct layout *layout = arg;

	(void)kind;
	if (name == EMPTY_COOKIE)
		return MHD_YES;
	if ((uintptr_t)name > (uintptr_t)value)
		layout->fault = "a header is folded over several lines";
	check_gap(layout, (uintptr_t)name, 1);
	layout->end = (uintptr_t)value + strlen(value);
	return MHD_YES;
}

/* `verb` is the library's string, and so the start of the head. */
static const char *layout_fault(struct MHD_Connection *mhd, const char *verb)
{
	const size_t size = mhd_head_size(mhd);
	struct layout layout = {0};

	MHD_get_connection_values(mhd, MHD_HEADER_KIND, check_line, &layout);
	if (size)
		check_gap(&layout, (uintptr_t)verb + size, 2);
	return layout.fault;
}

static enum MHD_Result add_header(void *head, enum MHD_ValueKind kind,
				  const char *name, const char *value)
{
	(void)kind;
	head_add(head, name, value);
	return MHD_YES;
}

enum err mhd_check_head(struct head *out, struct MHD_Connection *mhd,
			const char *verb, struct err_text *text)
{
	*out = (struct head){0};
	if (is_before_1_0())
		out->fault = layout_fault(mhd, verb);
	MHD_get_connection_values(mhd, MHD_HEADER_KIND, add_header, out);
	return head_check(out, strcmp(verb, "POST") == 0, text);
}
