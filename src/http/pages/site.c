#include "http/pages/site.h"

#include "base/files.h"
#include "base/text.h"
#include "http/feeds/words.h"

#include <endian.h>
#include <stdlib.h>

#define NAME_BYTES    200u
#define LINE_BYTES    1024u
#define WELCOME_BYTES 4096u
#define LOGO_BYTES    (256u << 10)

#define ICON_PATH	     "/icon.png"
#define ICON_PIXELS_MIN	     192u
#define ICON_PIXELS_MAX	     1024u
#define BUILT_IN_ICON_PIXELS 512u
#define DEFAULT_NAME	     "BCAI governance"
#define BACKGROUND	     "#f5f4f0"

/* --- Texts --- */

/* `controls` lists the control characters that are allowed. */
static enum err check_text(const char *key, const char *value, size_t max,
			   const char *controls, struct err_text *text)
{
	const size_t size = strlen(value);

	if (size > max)
		return err_set(text, ERR_CONFIG,
			       "%s: the value is longer than %zu bytes", key,
			       max);
	for (const char *at = value; *at; at++) {
		if (words_control_size(at) && !strchr(controls, *at))
			return err_set(text, ERR_CONFIG,
				       "%s: the value contains %s", key,
				       *at == '\n' ? "a line break"
						   : "a control character");
	}
	if (size &&
	    !text_is_plain((struct bytes){(const uint8_t *)value, size}))
		return err_set(text, ERR_CONFIG,
			       "%s: the value is not valid UTF-8", key);
	if (size && strspn(value, " \t\n") == size)
		return err_set(text, ERR_CONFIG,
			       "%s: the value contains only spaces", key);
	return ERR_OK;
}

/* A user name is refused, because the URL is published. */
static bool is_web_url(const char *url)
{
	const char *host;

	if (strncmp(url, "http://", 7) != 0 && strncmp(url, "https://", 8) != 0)
		return false;
	host = strchr(url, '/') + 2;
	return strcspn(host, ":/?#") > 0 &&
	       host[strcspn(host, "@/?#")] != '@' && !strpbrk(url, " \\");
}

static enum err check_texts(const struct site_settings *c,
			    struct err_text *text)
{
	if (check_text("site.name", c->name, NAME_BYTES, "", text) ||
	    check_text("site.welcome", c->welcome, WELCOME_BYTES, "\n\t",
		       text) ||
	    check_text("site.contact", c->contact, LINE_BYTES, "", text) ||
	    check_text("site.privacy_url", c->privacy_url, LINE_BYTES, "",
		       text))
		return ERR_CONFIG;
	if (c->privacy_url[0] && !is_web_url(c->privacy_url))
		return err_set(text, ERR_CONFIG,
			       "site.privacy_url: the URL must have the form "
			       "http://HOST… or https://HOST…, without spaces "
			       "or a user name");
	return ERR_OK;
}

/* --- The logo --- */

static bool has_at(const struct buffer *file, size_t offset, const char *magic)
{
	return file->size >= offset + strlen(magic) &&
	       memcmp(file->data + offset, magic, strlen(magic)) == 0;
}

static bool is_png(const struct buffer *file)
{
	return has_at(file, 0, "\x89PNG\r\n\x1a\n") &&
	       has_at(file, 12, "IHDR") && file->size > 24;
}

/* Browsers do not render an SVG file that lacks the namespace. */
static bool is_svg(const struct buffer *file)
{
	const char *at = file->data + (has_at(file, 0, "\xef\xbb\xbf") ? 3 : 0);

	at += strspn(at, " \t\r\n");
	while (at && at[0] == '<' && (at[1] == '?' || at[1] == '!'))
		at = strchr(at + 1, '<');
	return at && strncmp(at, "<svg", 4) == 0 &&
	       strstr(file->data, "http://www.w3.org/2000/svg");
}

/* The content decides, so that a wrong path cannot publish a key file. */
static const char *image_type(const struct buffer *file)
{
	if (is_png(file))
		return "image/png";
	if (has_at(file, 0, "\xff\xd8\xff"))
		return "image/jpeg";
	if (has_at(file, 0, "RIFF") && has_at(file, 8, "WEBP"))
		return "image/webp";
	return is_svg(file) ? "image/svg+xml" : NULL;
}

/* Only a square PNG image works as an icon on every home screen. */
static uint32_t icon_pixels(const struct buffer *file)
{
	uint32_t size[2], width;

	if (!is_png(file))
		return 0;
	memcpy(size, file->data + 16, sizeof(size));
	width = be32toh(size[0]);
	if (size[0] != size[1] || width < ICON_PIXELS_MIN ||
	    width > ICON_PIXELS_MAX)
		return 0;
	return width;
}

static enum err load_logo(struct site *site, const char *path,
			  struct err_text *text)
{
	struct err_text why = {""};
	uint8_t *data;
	size_t size;
	const enum err e = file_read(&data, &size, path, LOGO_BYTES, &why);

	if (e == ERR_TOO_LARGE)
		return err_set(text, ERR_CONFIG,
			       "site.logo: %s is larger than %u KiB",
			       text_origin(path), LOGO_BYTES >> 10);
	if (e)
		return err_set(text, ERR_CONFIG, "site.logo: %s", why.text);
	site->logo = buffer_new(data, size);
	free(data);
	site->logo_type = image_type(site->logo);
	site->icon_pixels = icon_pixels(site->logo);
	if (site->logo_type)
		return ERR_OK;
	buffer_drop(&site->logo);
	return err_set(text, ERR_CONFIG,
		       "site.logo: %s is not a PNG, JPEG, SVG or WebP image",
		       text_origin(path));
}

/* --- Generated files --- */

/* Steals `value`. */
static struct buffer *json_file(json_t *value)
{
	struct buffer *file = buffer_new("", 0);

	buffer_add_json(file, value);
	json_decref(value);
	return file;
}

static const char *or_null(const char *value)
{
	return value[0] ? value : NULL;
}

/* Without an `id`, browsers identify the app by its resolved start URL, which
 * differs for each path prefix. */
static json_t *manifest(const char *name, uint32_t pixels)
{
	json_t *icon = json_pack("{s:s, s:s, s:o}", "src", &ICON_PATH[1],
				 "type", "image/png", "sizes",
				 json_sprintf("%ux%u", pixels, pixels));

	return json_pack("{s:s, s:s, s:s, s:s, s:s, s:s, s:[o]}", "name", name,
			 "start_url", "./", "scope", "./", "display",
			 "standalone", "background_color", BACKGROUND,
			 "theme_color", BACKGROUND, "icons", icon);
}

enum err site_load(struct site *site, const struct site_settings *settings,
		   struct err_text *text)
{
	const struct site_settings *c = settings;

	if (check_texts(c, text) ||
	    (c->logo[0] && load_logo(site, c->logo, text)))
		return ERR_CONFIG;
	site->json = json_file(json_pack(
		"{s:s?, s:s?, s:s?, s:s?, s:s?}", "name", or_null(c->name),
		"logo", site->logo ? &SITE_LOGO_PATH[1] : NULL, "welcome",
		or_null(c->welcome), "contact", or_null(c->contact),
		"privacy_url", or_null(c->privacy_url)));
	site->visitor_json = json_file(json_pack(
		"{s:s?, s:s?, s:n, s:n, s:s?, s:s}", "name", or_null(c->name),
		"logo", site->logo ? &SITE_LOGO_PATH[1] : NULL, "welcome",
		"contact", "privacy_url", or_null(c->privacy_url), "access",
		"members"));
	site->manifest = json_file(manifest(
		c->name[0] ? c->name : DEFAULT_NAME,
		site->icon_pixels ? site->icon_pixels : BUILT_IN_ICON_PIXELS));
	return ERR_OK;
}

void site_fini(struct site *site)
{
	buffer_drop(&site->json);
	buffer_drop(&site->visitor_json);
	buffer_drop(&site->manifest);
	buffer_drop(&site->logo);
}

struct buffer *site_file(const struct site *site, const char *path)
{
	if (strcmp(path, SITE_JSON_PATH) == 0)
		return buffer_share(site->json);
	if (strcmp(path, "/app.webmanifest") == 0)
		return buffer_share(site->manifest);
	if ((site->logo && strcmp(path, SITE_LOGO_PATH) == 0) ||
	    (site->icon_pixels && strcmp(path, ICON_PATH) == 0))
		return buffer_share(site->logo);
	return NULL;
}

void site_set_title(struct buffer **page, const char *name)
{
	const char *start = strstr((*page)->data, "<title>");
	const char *end = start ? strstr(start, "</title>") : NULL;
	struct buffer *named;

	if (!name[0] || !end)
		return;
	named = buffer_new((*page)->data, (size_t)(start - (*page)->data));
	buffer_print(named, "<title>");
	for (const char *at = name; *at; at++) {
		if (strchr("&<>", *at))
			buffer_print(named, "&#%d;", *at);
		else
			buffer_add(named, at, 1);
	}
	buffer_add(named, end, strlen(end));
	buffer_drop(page);
	*page = named;
}
