#include "cli/core/render.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/span.h"
#include "cli/core/names.h"
#include "governance/node_label.h"
#include "governance/prose.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <utf8proc.h>

#define RING	   16
#define TEXT_BYTES 256
#define DIGITS_MAX 78u /* of 256 bits */

static char *next_text(void)
{
	static char ring[RING][TEXT_BYTES];
	static unsigned at;

	at = (at + 1) % RING;
	ring[at][0] = '\0';
	return ring[at];
}

unsigned __int128 parse_u128(const char *digits)
{
	unsigned __int128 v = 0;

	for (; *digits >= '0' && *digits <= '9'; digits++)
		v = v * 10 + (unsigned)(*digits - '0');
	return v;
}

const char *show_thousands(const char *digits)
{
	char *out = next_text();
	size_t size = strlen(digits), n = 0;

	for (size_t i = 0; i < size && n + 2 < TEXT_BYTES; i++) {
		if (i > 0 && (size - i) % 3 == 0)
			out[n++] = ',';
		out[n++] = digits[i];
	}
	out[n] = '\0';
	return out;
}

const char *show_count(uint64_t n)
{
	char digits[24];

	snprintf(digits, sizeof(digits), "%" PRIu64, n);
	return show_thousands(digits);
}

const char *show_some(uint64_t n, const char *thing)
{
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%s %s%s", show_count(n), thing,
		 n == 1 ? "" : "s");
	return out;
}

const char *show_decimal(const char *digits, unsigned places)
{
	size_t size = strlen(digits), whole = size > places ? size - places : 0;
	char *out = next_text(), front[DIGITS_MAX + 1] = "0", tail[TEXT_BYTES];
	size_t behind;

	if (size == 0 || size > DIGITS_MAX || places > DIGITS_MAX ||
	    strspn(digits, "0123456789") != size)
		return "";
	if (whole)
		snprintf(front, sizeof(front), "%.*s", (int)whole, digits);
	memset(tail, '0', sizeof(tail));
	memcpy(tail + places - (size - whole), digits + whole, size - whole);
	for (behind = places; behind > 0 && tail[behind - 1] == '0';)
		behind--;
	if (behind == 0)
		return show_thousands(front);
	snprintf(out, TEXT_BYTES, "%s.%.*s", show_thousands(front), (int)behind,
		 tail);
	return out;
}

const char *show_amount(const char *digits, unsigned places, const char *unit)
{
	char number[TEXT_BYTES / 2], *out;

	snprintf(number, sizeof(number), "%s", show_decimal(digits, places));
	out = next_text();
	snprintf(out, TEXT_BYTES, "%s %s%s", number, unit,
		 strcmp(number, "1") == 0 ? "" : "s");
	return out;
}

const char *show_tokens(const char *micro)
{
	return show_amount(micro, 6, "token");
}

const char *show_duration(uint64_t ms)
{
	return span_text(next_text(), ms);
}

const char *show_bytes(uint64_t bytes)
{
	const char *unit = "KMGTPE";
	double size = (double)bytes / 1024;
	char *text = next_text();

	for (; size >= 1024; unit++)
		size /= 1024;
	snprintf(text, TEXT_BYTES, "%.1f %ciB", size, *unit);
	return text;
}

const char *show_time(uint64_t ms)
{
	time_t s = (time_t)(ms / 1000);
	char *out = next_text();
	struct tm t;

	if (ms == 0)
		return "–";
	gmtime_r(&s, &t);
	strftime(out, TEXT_BYTES, "%Y-%m-%d %H:%M:%S UTC", &t);
	return out;
}

const char *show_short(const char *hex)
{
	char *out = next_text();
	size_t size = strlen(hex);

	if (size < 12)
		snprintf(out, TEXT_BYTES, "%s", hex);
	else
		snprintf(out, TEXT_BYTES, "%.6s…%s", hex, hex + size - 4);
	return out;
}

const char *show_label(const char *name, const char *hex)
{
	struct public_key key;

	if (!hex_decode(key.b, PUBLIC_KEY_BYTES, hex, strlen(hex)))
		return show_short(hex);
	return node_label(next_text(), name, &key);
}

const char *show_node(const json_t *row, const char *field)
{
	char beside[NAMES_MEMBER_BYTES];

	names_beside(beside, field, NULL);
	return show_label(json_get_text(row, beside),
			  json_get_text(row, field));
}

/* Parts of 10,000, without overflow: both sides shrink together. */
static uint64_t ratio_bp(const char *part, const char *whole)
{
	unsigned __int128 p = parse_u128(part), w = parse_u128(whole);

	while (w >> 100) {
		p >>= 1;
		w >>= 1;
	}
	return w == 0 ? 0 : (uint64_t)(p * 10000 / w);
}

const char *show_bp(uint64_t bp)
{
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%" PRIu64 ".%0*" PRIu64 "%%", bp / 100,
		 bp % 10 ? 2 : 1, bp % 10 ? bp % 100 : bp % 100 / 10);
	return out;
}

/* Long division. Digits are cut, never rounded, so a share below the rule
 * shows below it; one above gets digits until it shows above. */
static const char *share_text(unsigned __int128 part, unsigned __int128 whole,
			      uint64_t rule_bp)
{
	char *out = next_text();
	unsigned __int128 rest;
	uint64_t bp;
	bool alike;
	int size;

	if (whole == 0)
		return "–";
	for (; whole >> 112; whole >>= 1)
		part >>= 1;
	bp = (uint64_t)(part * 10000 / whole);
	rest = part * 10000 % whole;
	if (bp / 10 != rule_bp / 10 && bp >= 10)
		return show_bp(bp - bp % 10);
	alike = rest != 0 && (bp == rule_bp || bp == 0);
	if (!alike)
		return show_bp(bp);
	size = snprintf(out, TEXT_BYTES, "%" PRIu64 ".%02" PRIu64, bp / 100,
			bp % 100);
	for (; alike; rest = rest * 10 % whole) {
		out[size] = (char)('0' + rest * 10 / whole);
		alike = out[size++] == '0';
	}
	strcpy(out + size, "%");
	return out;
}

const char *show_percent_beside(const char *part, const char *whole,
				uint64_t rule_bp)
{
	return share_text(parse_u128(part), parse_u128(whole), rule_bp);
}

const char *show_percent(const char *part, const char *whole)
{
	return show_percent_beside(part, whole, 0);
}

const char *show_ppm(uint64_t ppm)
{
	return share_text(ppm, 1000000, 0);
}

const char *show_bar(const char *part, const char *whole)
{
	uint64_t full = (ratio_bp(part, whole) * BAR_CELLS + 5000) / 10000;
	char *out = next_text();

	if (full > BAR_CELLS)
		full = BAR_CELLS;
	for (uint64_t i = 0; i < BAR_CELLS; i++)
		strcat(out, i < full ? "█" : "░");
	return out;
}

const char *show_mark(bool good)
{
	return good ? "✓" : "✗";
}

const char *color_code(enum color color)
{
	static const char *const CODES[] = {"\033[0m", "\033[32m", "\033[31m",
					    "\033[33m", "\033[2m"};

	return CODES[color];
}

void color_begin(const struct cli *cli, enum color color)
{
	if (cli->color && color != COLOR_NONE)
		fputs(color_code(color), stdout);
}

void color_end(const struct cli *cli)
{
	if (cli->color)
		fputs(color_code(COLOR_NONE), stdout);
}

void show_changes(const json_t *preview)
{
	const json_t *list = json_object_get(preview, "changes"), *row;
	const json_t *error = json_object_get(preview, "error");
	size_t i;

	if (json_is_object(error))
		printf("execution would fail now: %s\n%s\n",
		       json_get_text(error, "message"),
		       json_get_text(error, "hint"));
	json_array_foreach (list, i, row) {
		const char *from = json_get_text(row, "from");

		printf("would change  %s: %s%s%s (%s)\n",
		       json_get_text(row, "what"), from, from[0] ? " -> " : "",
		       json_get_text(row, "to"), json_get_text(row, "when"));
	}
}

/* The calls that were tried, each with how it went; then what is different. */
static void show_calls(FILE *out, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		const char *reason = json_get_text(row, "reason");

		fprintf(out, "on the chain  %s %s%s%s\n",
			json_is_null(json_object_get(row, "ok"))
				? "?"
				: show_mark(json_get_flag(row, "ok")),
			json_get_text(row, "words"), reason[0] ? ": " : "",
			reason);
	}
}

void show_simulation(FILE *out, const json_t *s)
{
	const json_t *error = json_object_get(s, "error"), *row;
	size_t i;

	if (error) {
		fprintf(out, "on the chain  not simulated: %s\n",
			json_get_text(error, "message"));
		return;
	}
	show_calls(out, json_object_get(s, "calls"));
	json_array_foreach (json_object_get(s, "changes"), i, row)
		fprintf(out, "would change  %s: %s -> %s\n",
			json_get_text(row, "what"), json_get_text(row, "from"),
			json_get_text(row, "to"));
	if (json_get_flag(s, "frozen"))
		fputs("the gateway is frozen: it executes nothing, and lifting "
		      "the freeze cancels what arrived in the meantime\n",
		      out);
	else if (json_get_flag(s, "held"))
		fputs("the gateway would delay execution, as its policy "
		      "requires\n",
		      out);
	if (!json_get_flag(s, "ok"))
		fprintf(out, "execution would FAIL on the chain now: %s\n",
			json_get_text(s, "reason"));
}

void show_actions(const char *label, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row)
		printf("%s %-2zu %s\n", label, i + 1,
		       json_get_text(row, "words"));
}

__attribute__((format(printf, 4, 0))) static json_t *
push_finding(json_t *rows, const char *name, bool ok, const char *format,
	     va_list args)
{
	json_t *o = json_object();
	char text[512];

	vsnprintf(text, sizeof(text), format, args);
	json_put(o, "name", json_cstring(name));
	json_put(o, "ok", json_boolean(ok));
	json_put(o, "text", json_text(text, strlen(text)));
	json_push(rows, o);
	return o;
}

void add_finding(json_t *rows, const char *name, bool ok, const char *format,
		 ...)
{
	va_list args;

	va_start(args, format);
	push_finding(rows, name, ok, format, args);
	va_end(args);
}

void add_finding_warning(json_t *rows, const char *name, const char *format,
			 ...)
{
	va_list args;

	va_start(args, format);
	json_put(push_finding(rows, name, true, format, args), "warning",
		 json_true());
	va_end(args);
}

/* The names of checks are part of the JSON and CSV formats. Tables show a
 * clearer label for some of them. */
static const char *finding_label(const char *name)
{
	static const char *const LABELS[][2] = {
		{"folder", "directory"},
		{"end point", "endpoint"},
		{"terms", "policy"},
		{"members", "signers"},
		{"next members", "next signers"},
		{"keep", "pruning"},
		{"pool", "mempool"},
	};

	for (size_t i = 0; i < sizeof(LABELS) / sizeof(LABELS[0]); i++) {
		if (strcmp(name, LABELS[i][0]) == 0)
			return LABELS[i][1];
	}
	return name;
}

void show_findings(const struct cli *cli, const json_t *rows, int width)
{
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		bool ok = json_get_flag(row, "ok");
		bool warns = json_get_flag(row, "warning");

		color_begin(cli, warns ? COLOR_YELLOW
				 : ok  ? COLOR_GREEN
				       : COLOR_RED);
		fputs(warns ? "!" : show_mark(ok), stdout);
		color_end(cli);
		printf(" %-*s %s\n", width,
		       finding_label(json_get_text(row, "name")),
		       json_get_text(row, "text"));
	}
}

/* --- What people wrote --- */

bool are_findings_good(const json_t *rows)
{
	const json_t *row;
	size_t i;

	json_array_foreach (rows, i, row)
		if (!json_get_flag(row, "ok"))
			return false;
	return true;
}

void put_folded(const char *text)
{
	char *copy = mem_copy(text, strlen(text) + 1);

	prose_fold(copy);
	fputs(copy, stdout);
	free(copy);
}

void make_harmless(char *text)
{
	char *to = text;

	while (*text) {
		size_t size = strcspn(text, "\n\t"), kept;
		char end = text[size];

		text[size] = '\0';
		prose_fold(text);
		kept = strlen(text);
		memmove(to, text, kept);
		to += kept;
		if (end)
			*to++ = end;
		text += size + (end != '\0');
	}
	*to = '\0';
}

void put_indented(const char *text, int columns)
{
	char *copy = mem_copy(text, strlen(text) + 1);

	if (!prose_is_text(cli_bytes(copy)))
		make_harmless(copy);
	for (const char *at = copy; *at; at++) {
		putchar(*at);
		if (*at == '\n')
			printf("%*s", columns, "");
	}
	putchar('\n');
	free(copy);
}

/* --- Tables --- */

#define LEFT_TO_RIGHT_MARK "\xe2\x80\x8e"

struct table {
	int columns;
	bool *right;
	size_t *width;
	char **cells;
	size_t count, capacity;
};

/* Hebrew or Arabic, which a terminal may reorder with the numbers beside it. */
static bool runs_leftwards(const utf8proc_property_t *letter)
{
	return letter->bidi_class == UTF8PROC_BIDI_CLASS_R ||
	       letter->bidi_class == UTF8PROC_BIDI_CLASS_AL;
}

/* The width of well-formed UTF-8 on a terminal, which gives a spacing mark of
 * Indic scripts a cell where utf8proc gives it none. */
size_t cells_of(const char *text, bool *leftwards)
{
	const utf8proc_uint8_t *at = (const utf8proc_uint8_t *)text;
	utf8proc_ssize_t step;
	utf8proc_int32_t code;
	size_t n = 0;

	for (; *at && (step = utf8proc_iterate(at, -1, &code)) > 0;
	     at += step) {
		const utf8proc_property_t *letter = utf8proc_get_property(code);

		n += letter->category == UTF8PROC_CATEGORY_MC
			     ? 1u
			     : letter->charwidth;
		if (leftwards && runs_leftwards(letter))
			*leftwards = true;
	}
	return n;
}

struct table *table_new(int columns)
{
	struct table *t = mem_alloc(sizeof(*t));

	t->columns = columns;
	t->right = mem_alloc((size_t)columns * sizeof(*t->right));
	t->width = mem_alloc((size_t)columns * sizeof(*t->width));
	return t;
}

void table_right(struct table *t, int column)
{
	t->right[column] = true;
}

void table_cell(struct table *t, const char *text)
{
	size_t column = t->count % (size_t)t->columns, width;
	char *cell = mem_copy(text, strlen(text) + 1);

	if (t->count == t->capacity) {
		t->capacity = t->capacity ? t->capacity * 2 : 64;
		t->cells =
			mem_resize(t->cells, t->capacity * sizeof(*t->cells));
	}
	prose_fold(cell);
	t->cells[t->count++] = cell;
	width = cells_of(cell, NULL);
	if (width > t->width[column])
		t->width[column] = width;
}

void table_head(struct table *t, const char *const *names)
{
	for (int i = 0; i < t->columns; i++)
		table_cell(t, names[i]);
}

/* Nothing but empty cells to its right: no blanks are printed there. */
static bool is_last(const struct table *t, size_t i)
{
	size_t end = (i / (size_t)t->columns + 1) * (size_t)t->columns;

	for (size_t k = i + 1; k < end && k < t->count; k++) {
		if (t->cells[k][0])
			return false;
	}
	return true;
}

static void print_cell(const struct table *t, size_t i, FILE *out)
{
	size_t column = i % (size_t)t->columns;
	bool leftwards = false;
	size_t pad = t->width[column] - cells_of(t->cells[i], &leftwards);
	bool last = is_last(t, i), blank = last && !t->cells[i][0];

	for (size_t k = 0; !blank && t->right[column] && k < pad; k++)
		fputc(' ', out);
	fputs(t->cells[i], out);
	if (leftwards && !last)
		fputs(LEFT_TO_RIGHT_MARK, out);
	for (size_t k = 0; !last && !t->right[column] && k < pad; k++)
		fputc(' ', out);
	if (!last)
		fputs("  ", out);
	if (column + 1 == (size_t)t->columns)
		fputc('\n', out);
}

void table_print(struct table **table, FILE *out)
{
	struct table *t = *table;

	for (size_t i = 0; i < t->count; i++) {
		print_cell(t, i, out);
		free(t->cells[i]);
	}
	free(t->cells);
	free(t->width);
	free(t->right);
	free(t);
	*table = NULL;
}

/* --- Lists --- */

static const char *digits_of(const json_t *value)
{
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%lld", (long long)json_integer_value(value));
	return out;
}

static const char *cell_text(struct cli *cli, const json_t *row,
			     const struct column *c)
{
	const json_t *value =
		c->member ? json_object_get(row, c->member) : NULL;
	const char *text = json_string_value(value);

	if (json_is_null(value))
		return "–";
	if (c->show)
		return c->show(cli, row);
	if (!value)
		return "";
	switch (c->cell) {
	case CELL_NUMBER:
		return text ? show_thousands(text)
			    : show_count(json_get_number(row, c->member));
	case CELL_DIGITS:
		return text ? text : digits_of(value);
	case CELL_TOKENS:
		return show_decimal(text ? text : "", 6);
	case CELL_POINTS:
		return show_decimal(text ? text : "", 3);
	case CELL_PPM:
		return show_ppm(json_get_number(row, c->member));
	case CELL_TIME:
		return show_time(json_get_number(row, c->member));
	case CELL_ACCOUNT:
		return show_account(cli, text ? text : "");
	case CELL_NODE:
		return show_node(row, c->member);
	case CELL_FLAG:
		return json_is_true(value) ? "yes" : "no";
	case CELL_TEXT:
		break;
	}
	return text ? text : "";
}

static bool stands_right(enum cell cell)
{
	return cell >= CELL_NUMBER && cell <= CELL_PPM;
}

void show_rows(struct cli *cli, const json_t *list,
	       const struct column *columns, int count)
{
	struct table *t = table_new(count);
	const json_t *row;
	size_t i;

	for (int k = 0; k < count; k++) {
		table_cell(t, columns[k].head);
		if (stands_right(columns[k].cell))
			table_right(t, k);
	}
	json_array_foreach (list, i, row) {
		for (int k = 0; k < count; k++)
			table_cell(t, cell_text(cli, row, &columns[k]));
	}
	table_print(&t, stdout);
	if (json_array_size(list) == 0)
		puts("none");
}

/* --- Names of keys --- */

const char *show_account(struct cli *cli, const char *public_key)
{
	const char *name = names_find(cli, public_key);
	char *out;

	if (!name)
		return show_short(public_key);
	out = next_text();
	snprintf(out, TEXT_BYTES, "%s", name);
	prose_fold(out);
	return out;
}

/* --- Progress --- */

#define PROGRESS_MS	  100u
#define PROGRESS_PLAIN_MS 5000u

void progress_begin(struct progress *p, const struct cli *cli, const char *what,
		    const char *unit, uint64_t total)
{
	*p = (struct progress){.cli = cli,
			       .what = what,
			       .unit = unit,
			       .total = total,
			       .started_ms = clock_mono_ms()};
	p->shown_ms = p->started_ms;
}

static void progress_show(struct progress *p, uint64_t done, uint64_t now)
{
	uint64_t spent = now - p->started_ms;
	uint64_t rate = spent ? (done - p->had) * 1000 / spent : 0;
	char part[24], whole[24], left[48] = "";

	snprintf(part, sizeof(part), "%" PRIu64, done);
	snprintf(whole, sizeof(whole), "%" PRIu64, p->total);
	if (rate && p->total > done)
		snprintf(left, sizeof(left), "  %s left",
			 show_duration((p->total - done) * 1000 / rate));
	if (p->total == 0)
		fprintf(stderr, "%s%s  %s %s  %s/s%s",
			p->cli->progress ? "\r" : "", p->what,
			show_thousands(part), p->unit, show_count(rate),
			p->cli->progress ? "\033[K" : "\n");
	else if (!p->cli->progress)
		fprintf(stderr, "%s %s / %s  %s %s/s%s\n", p->what,
			show_thousands(part), show_thousands(whole),
			show_count(rate), p->unit, left);
	else
		fprintf(stderr, "\r%s  %s  %s / %s  %s %s/s%s\033[K", p->what,
			show_bar(part, whole), show_thousands(part),
			show_thousands(whole), show_count(rate), p->unit, left);
}

void progress_step(struct progress *p, uint64_t done)
{
	uint64_t now = clock_mono_ms();
	uint64_t pause = p->cli->progress ? PROGRESS_MS : PROGRESS_PLAIN_MS;

	if (now - p->shown_ms < pause)
		return;
	p->shown_ms = now;
	p->shown = done;
	progress_show(p, done, now);
}

void progress_end(struct progress *p, uint64_t done)
{
	progress_show(p, done, clock_mono_ms());
	if (p->cli->progress)
		fputc('\n', stderr);
}
