/* Fuzz target for the HTTP listener's own parsers. Each NAME=VALUE line is
 * tried as a header, a query argument and an address. The whole input is tried
 * as a request body and as a title. */
#include "admin/json/json.h"
#include "base/assert.h"
#include "crypto/read_pass.h"
#include "http/feeds/atom.h"
#include "http/events/event.h"
#include "http/transport/head.h"
#include "http/feeds/ical.h"
#include "http/access/ip.h"
#include "http/api/params.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void try_address(const char *value)
{
	char name[HTTP_HOST_BYTES];
	struct ip_ranges ranges;
	struct ip client = {{0}};

	if (ip_ranges_parse(&ranges, value, "key", NULL))
		ranges.count = 0;
	for (unsigned i = 0; i < ranges.count; i++)
		assert(ip_ranges_have(&ranges, ranges.first[i]));
	ip_forwarded(&client, client, &ranges, value);
	if (host_name(name, value, strlen(value)))
		assert(host_is_listed(name, value) && !strpbrk(value, "/@\r "));
}

/* The event ID of a stream position must parse back to that position. */
static void try_place(const json_t *params, const char *last_id)
{
	struct place place, again;
	struct buffer *id;
	enum err e;

	if (place_parse(&place, params, last_id, NULL) || place.height == 0 ||
	    place.height == UINT64_MAX)
		return;
	id = buffer_new("", 0);
	place_write_id(id, place);
	id->data[id->size - 1] = '\0';
	e = place_parse(&again, NULL, id->data + strlen("id: "), NULL);
	assert(!e && again.height == place.height &&
	       again.position == place.position);
	buffer_drop(&id);
}

static void try_pass(const char *value)
{
	struct read_pass_site site = {.authority = ""};
	struct read_pass pass;

	(void)read_pass_parse_challenge(&site.genesis, value);
	if (read_pass_set_authority(&site, value, strlen(value)))
		assert(site.authority[0] && !strpbrk(site.authority, "AZ"));
	if (!read_pass_parse(&pass, value, strlen(value)))
		return;
	assert(strlen(value) == READ_PASS_CHARS && !strpbrk(value, "+/= "));
	if (read_pass_check_time(&pass, 0, NULL) == ERR_OK)
		assert(pass.expires_ms / 2 < read_pass_lifetime_ms(pass.scope));
}

static void try_lines(char *rest)
{
	json_t *params = json_object();
	struct head head = {0};
	struct err_text text;
	struct filter filter;

	for (char *value; (value = strsep(&rest, "\n"));) {
		const char *name = strsep(&value, "=");

		if (!value)
			continue;
		head_add(&head, name, value);
		try_address(value);
		try_pass(value);
		try_place(params,
			  params_add(params, STREAM_PARAMS, name, value, &text)
				  ? value
				  : NULL);
	}
	if (head_check(&head, true, &text) == ERR_OK)
		assert(head.host && !(head.has_length && head.is_chunked));
	if (filter_parse(&filter, params, &text) == ERR_OK)
		assert(filter.types != 0);
	json_decref(params);
}

/* Count the lines of a calendar entry with this title, excluding continuation
 * lines. */
static size_t calendar_lines(const void *title, size_t size)
{
	json_t *row = json_pack("{s:o}", "title", json_text(title, size));
	struct buffer *out = buffer_new("", 0);
	size_t lines = 0;

	ical_add_vote(out, words_find("es"), row, "http://localhost");
	for (const char *at = out->data; *at; at += 2) {
		const size_t length = strcspn(at, "\r\n");
		json_t *as_utf8 = json_stringn(at, length);

		assert(as_utf8 && length <= 75 && at[length + 1] == '\n');
		json_decref(as_utf8);
		lines += *at != ' ';
		at += length;
	}
	buffer_drop(&out);
	json_decref(row);
	return lines;
}

/* Count the angle brackets and control characters in a feed entry with this
 * title. */
static size_t news_markup(const void *title, size_t size)
{
	json_t *text = json_text(title, size);
	const struct atom_feed feed = {.origin = "", .network = ""};
	const struct atom_entry entry = {.page = "",
					 .kind = "",
					 .headline = "",
					 .title = json_string_value(text),
					 .body = ""};
	struct buffer *out = buffer_new("", 0);
	size_t count = 0;

	atom_add_entry(out, &feed, &entry);
	for (const char *at = out->data; *at; at++) {
		assert(*at != '&' || (at[1] == '#' && at[4] == ';'));
		count += *at == '<' || *at == '>' || (uint8_t)*at < ' ';
	}
	buffer_drop(&out);
	json_decref(text);
	return count;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct buffer *input = buffer_new(size ? (const char *)data : "", size);
	json_t *params = json_object();

	assert(calendar_lines(input->data, size) == calendar_lines("", 0));
	assert(news_markup(input->data, size) == news_markup("", 0));
	if (params_add_body(params, input->data, size, NULL) == ERR_OK)
		buffer_add_json(input, params);
	try_lines(input->data);
	json_decref(params);
	buffer_drop(&input);
	return 0;
}
