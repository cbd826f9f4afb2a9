#include "cli/report/report_page.h"

#include "base/arena.h"
#include "base/clock.h"
#include "cli/core/render.h"
#include "cli/report/report_text.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const char HEAD[] =
	"<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n"
	"<meta http-equiv=\"Content-Security-Policy\" "
	"content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
	"<meta name=\"viewport\" content=\"width=device-width\">\n"
	"<style>\n"
	"@page { margin: 18mm }\n"
	"body { font: 10pt/1.35 sans-serif; max-width: 180mm; margin: auto; "
	"color: #000; background: #fff; overflow-wrap: anywhere }\n"
	"h1 { font-size: 16pt }\n"
	"h2 { font-size: 12pt; border-bottom: 1px solid; break-after: avoid }\n"
	"pre { font: 8.5pt/1.35 monospace; white-space: pre-wrap }\n"
	"table { border-collapse: collapse; width: 100%; font-size: 8.5pt }\n"
	"th, td { text-align: left; vertical-align: top; padding: 2pt 4pt; "
	"border-bottom: 1px solid #bbb; overflow-wrap: break-word }\n"
	"td:last-child { font: 7.5pt monospace; width: 33ch; "
	"overflow-wrap: anywhere }\n"
	"tr, footer { break-inside: avoid }\n"
	"footer { break-before: avoid }\n"
	".verdict { border: 1pt solid; padding: 6pt }\n"
	".verdict.bad { border: 4pt double #a00; font-weight: bold }\n"
	"footer p + p { margin-top: 18mm; border-top: 1px solid }\n"
	"</style>\n";

static void put_text(FILE *out, const char *text)
{
	char *clean = mem_copy(text, strlen(text) + 1);

	make_harmless(clean);
	for (const char *at = clean; *at; at++) {
		if (strchr("&<>\"'", *at))
			fprintf(out, "&#%d;", *at);
		else
			fputc(*at, out);
	}
	free(clean);
}

static enum err put_section(FILE *out, struct cli *cli, const json_t *report,
			    const struct report_section *s,
			    struct err_text *text)
{
	char *shown = NULL;
	const enum err e = report_section_text(cli, &shown, report, s, text);

	if (shown) {
		fputs("<pre>\n", out);
		put_text(out, shown);
		fputs("</pre>\n", out);
	}
	free(shown);
	return e;
}

static void put_row(FILE *out, const json_t *cells, const char *tag)
{
	fputs("<tr>", out);
	for (size_t i = 0; i < json_array_size(cells); i++) {
		fprintf(out, "<%s><bdi>", tag);
		put_text(out, json_string_value(json_array_get(cells, i)));
		fprintf(out, "</bdi></%s>", tag);
	}
	fputs("</tr>\n", out);
}

static void put_members(FILE *out, const json_t *report)
{
	json_auto_t *rows = report_member_cells(report);

	fputs("<table>\n<thead>\n", out);
	put_row(out, json_array_get(rows, 0), "th");
	fputs("</thead>\n<tbody>\n", out);
	for (size_t i = 1; i < json_array_size(rows); i++)
		put_row(out, json_array_get(rows, i), "td");
	fputs("</tbody>\n</table>\n", out);
}

static void put_heading(FILE *out, const json_t *report, bool is_good)
{
	const uint64_t number = json_get_number(report, "proposal");

	fprintf(out, "%s<title>Report on vote #%" PRIu64 "</title>\n", HEAD,
		number);
	fprintf(out, "<h1>Report on vote #%" PRIu64 ": <bdi>", number);
	put_text(out, json_get_text(report, "title"));
	fprintf(out, "</bdi></h1>\n<p class=\"verdict%s\">",
		is_good ? "" : " bad");
	put_text(out, json_get_text(report, "verdict"));
	fputs("</p>\n", out);
}

enum err report_page_save(struct cli *cli, const json_t *report, bool is_good,
			  const char *path, struct err_text *text)
{
	char *page = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&page, &size);
	enum err e = ERR_OK;

	if (!out)
		mem_exhausted();
	put_heading(out, report, is_good);
	for (const struct report_section *s = REPORT_SECTIONS; !e && s->title;
	     s++) {
		if (!report_has_section(report, s))
			continue;
		fprintf(out, "<h2>%s</h2>\n", s->title);
		if (s->show)
			e = put_section(out, cli, report, s, text);
		else
			put_members(out, report);
	}
	fprintf(out,
		"<footer>\n<p>Written by <code>bcai-gov vote report</code> on "
		"%s. This page is no proof; keep the vote record with it.</p>\n"
		"<p>Place, date and signature of the returning officer</p>\n"
		"</footer>\n</html>\n",
		show_time(clock_wall_ms()));
	if (fclose(out) != 0)
		mem_exhausted();
	if (!e)
		e = cli_save(path, page, size, text);
	free(page);
	return e;
}
