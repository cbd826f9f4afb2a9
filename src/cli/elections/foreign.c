/* Recognition of ballot formats that have no reader, so that the error can name
 * them. */
#include "cli/elections/parser.h"

#include <strings.h>

#define SAMPLE_LINES 400u
#define DIGITS	     "0123456789"

#define CONVERT "; convert it to BLT or CSV"
static const char PREFLIB[] = "in PrefLib's format" CONVERT;
static const char ABIF[] = "in ABIF format" CONVERT;
static const char LOOMIO[] =
	"Loomio's CSV export; download the poll as BLT, or keep only the "
	"table below the line \"votes\" and select the options with --column";

static bool begins(const char *at, const char *start)
{
	return strncasecmp(at, start, strlen(start)) == 0;
}

static bool has(const char *line, const char *part)
{
	return memmem(line, strcspn(line, "\n"), part, strlen(part));
}

/* "5: 1,{2,3}" is PrefLib, and "5: A>B" is ABIF. */
static const char *ballot_line(const char *line)
{
	const size_t digits = strspn(line, DIGITS);
	const char *rest = line + digits + strspn(line + digits, " ");

	if (digits == 0 || *rest++ != ':')
		return NULL;
	if (strchr(" {", *rest) &&
	    strchr("\n", rest[strspn(rest, DIGITS " ,{}")]))
		return PREFLIB;
	return has(rest, ">") ? ABIF : NULL;
}

const char *parser_foreign_format(const char *plain, bool has_failed)
{
	const char *at = plain;

	for (unsigned i = 0; *at && i < SAMPLE_LINES; i++) {
		at += strspn(at, " \t\n");
		if (begins(at, "# DATA TYPE:"))
			return PREFLIB;
		if (*at == '=' && has(at, ":[") && !has(at, "],"))
			return ABIF;
		if (begins(plain, "poll") && begins(at, "poll_options"))
			return LOOMIO;
		if (has_failed && ballot_line(at))
			return ballot_line(at);
		at += strcspn(at, "\n");
	}
	if (has_failed && (begins(plain, "<?xml") || begins(plain, "<html") ||
			   begins(plain, "<!doctype")))
		return "XML or HTML" CONVERT;
	if (has_failed && *plain == '[' &&
	    strchr("[{", plain[1 + strspn(plain + 1, " \t\n")]))
		return "JSON" CONVERT;
	return NULL;
}
