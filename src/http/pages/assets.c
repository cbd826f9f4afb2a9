/* Handler for the files of the web app, which are built in or read from the
 * directory http.web_root (SPEC http 7). */
#include "http/pages/assets.h"

#include "base/arena.h"
#include "base/files.h"
#include "http/encoding.h"
#include "http/server.h"
#include "http/feeds/words.h"

#include <gnutls/crypto.h>

#define FILE_BYTES	  (4u << 20)
#define OFFLINE_PAGE	  "/receipt.html"
#define FRAMED_PAGE	  "/embed.html"
#define REPAIR_PAGE	  "/repair-link.html"
#define VERSIONS	  "/v/"
#define BUNDLE_PATH_BYTES 128u
#define POLICY_BASE                                                            \
	"default-src 'none'; base-uri 'none'; form-action 'none'; "            \
	"img-src 'self' data:"
#define POLICY_UNFRAMED POLICY_BASE "; frame-ancestors 'none'"
#define OWN_ORIGIN	"; script-src 'self'; style-src 'self'; connect-src 'self'"
#define POLICY_FRAMED	POLICY_BASE OWN_ORIGIN
#define POLICY_APP                                                             \
	POLICY_UNFRAMED OWN_ORIGIN                                             \
		"; frame-src 'self'"                                           \
		"; worker-src 'self'; manifest-src 'self'; font-src 'self'"
/* An SVG logo that is opened as a page must not run scripts in the origin that
 * stores the keys. */
#define POLICY_LOGO POLICY_UNFRAMED "; style-src 'unsafe-inline'; sandbox"

const char ASSET_POLICY_DASHBOARD[] = POLICY_UNFRAMED OWN_ORIGIN;

static const struct {
	const char *ending, *type;
} TYPES[] = {
	{".html", "text/html; charset=utf-8"},
	{".js", "text/javascript; charset=utf-8"},
	{".mjs", "text/javascript; charset=utf-8"},
	{".css", "text/css; charset=utf-8"},
	{".json", TYPE_JSON},
	{".webmanifest", "application/manifest+json"},
	{".svg", "image/svg+xml"},
	{".png", "image/png"},
	{".jpg", "image/jpeg"},
	{".ico", "image/x-icon"},
	{".woff2", "font/woff2"},
	{".pdf", "application/pdf"},
};

const char *asset_media_type(const char *path)
{
	const char *dot = strrchr(path, '.');

	for (size_t i = 0; dot && i < sizeof(TYPES) / sizeof(TYPES[0]); i++) {
		if (strcmp(dot, TYPES[i].ending) == 0)
			return TYPES[i].type;
	}
	return "text/plain; charset=utf-8";
}

const struct asset *asset_find(const char *path)
{
	const struct asset *a = WEB_ASSETS;

	while (a->path && strcmp(a->path, path) != 0)
		a++;
	return a->path ? a : NULL;
}

bool asset_is_dashboard(const char *path)
{
	return strcmp(path, "/dashboard") == 0 ||
	       strcmp(path, "/dashboard/") == 0 ||
	       strcmp(path, ASSET_DASHBOARD) == 0;
}

static struct buffer *built_in(struct http_server *s, const char *path)
{
	const struct asset *a = asset_find(path);
	struct buffer **kept;

	if (!a)
		return NULL;
	if (!s->assets)
		s->assets =
			mem_alloc(WEB_ASSET_COUNT * sizeof(struct buffer *));
	kept = &s->assets[a - WEB_ASSETS];
	if (!*kept) {
		*kept = buffer_new(a->data, a->size);
		/* Link previews do not run the app's scripts. */
		if (strcmp(path, "/index.html") == 0)
			site_set_title(kept, s->settings->site.name);
	}
	return buffer_share(*kept);
}

void assets_free(struct http_server *s)
{
	for (size_t i = 0; s->assets && i < WEB_ASSET_COUNT; i++)
		buffer_drop(&s->assets[i]);
	free(s->assets);
}

static struct buffer *from_folder(const char *root, const char *path)
{
	char full[FILE_PATH_BYTES];
	struct buffer *file;
	uint8_t *data;
	size_t size;

	/* Reject ".." and hidden files. */
	if (path[0] != '/' || strstr(path, "/.") ||
	    file_path(full, root, path + 1) ||
	    file_read(&data, &size, full, FILE_BYTES, NULL))
		return NULL;
	file = buffer_new(data, size);
	free(data);
	return file;
}

static void allow_hash(struct buffer *policy, const char *text, size_t size)
{
	unsigned char hash[32];
	const gnutls_datum_t raw = {hash, sizeof(hash)};
	gnutls_datum_t base64;

	if (gnutls_hash_fast(GNUTLS_DIG_SHA256, text, size, hash) ||
	    gnutls_base64_encode2(&raw, &base64))
		return;
	buffer_print(policy, " 'sha256-%.*s'", (int)base64.size, base64.data);
	gnutls_free(base64.data);
}

/* Allow the page's own inline elements of this name, and no others. */
static void allow_inline(struct buffer *policy, const char *page,
			 const char *element)
{
	char start[16], end[16];

	snprintf(start, sizeof(start), "<%s", element);
	snprintf(end, sizeof(end), "</%s>", element);
	buffer_print(policy, "; %s-src", element);
	while ((page = strstr(page, start)) && (page = strchr(page, '>'))) {
		const char *text = page + 1;

		page = strstr(text, end);
		if (!page)
			return;
		allow_hash(policy, text, (size_t)(page - text));
	}
}

static void set_offline_policy(struct request *r, const char *page)
{
	struct buffer *policy =
		buffer_new(POLICY_UNFRAMED, strlen(POLICY_UNFRAMED));

	allow_inline(policy, page, "script");
	allow_inline(policy, page, "style");
	reply_header(r, "Content-Security-Policy", policy->data);
	buffer_drop(&policy);
}

static void set_dashboard_policy(struct request *r, const json_t *origins)
{
	struct buffer *policy = buffer_new(ASSET_POLICY_DASHBOARD,
					   strlen(ASSET_POLICY_DASHBOARD));
	const json_t *origin;
	size_t i;

	/* A source with a path covers the URLs below it only if it ends with a
	 * slash. */
	json_array_foreach (origins, i, origin) {
		const char *url = json_string_value(origin);

		buffer_print(policy, " %s%s", url,
			     strchr(strchr(url, '/') + 2, '/') ? "/" : "");
	}
	reply_header(r, "Content-Security-Policy", policy->data);
	buffer_drop(&policy);
}

static bool is_for_dashboard(const char *path)
{
	static const char *const BEGINNINGS[] = {
		"/dashboard/",	     "/lib/",	   "/parts/",
		"/protocol/",	     "/app.css",   "/icon.svg",
		"/icon.png",	     "/election/", "/vendor/",
		"/calls/calls.css",  "/me/me.css", "/meeting/meeting.css",
		"/people/people.css"};

	for (size_t i = 0; i < sizeof(BEGINNINGS) / sizeof(BEGINNINGS[0]);
	     i++) {
		if (strncmp(path, BEGINNINGS[i], strlen(BEGINNINGS[i])) == 0)
			return true;
	}
	return false;
}

static struct buffer *stored_file(struct http_server *s, const char *path)
{
	const char *root = s->settings->web_root;
	struct buffer *file = root[0] ? from_folder(root, path) : NULL;

	if (!file)
		file = site_file(&s->site, path);
	if (!file && (!root[0] || is_for_dashboard(path)))
		return built_in(s, path);
	return file;
}

static struct buffer *file_at(struct http_server *s, const char *path)
{
	struct buffer *nodes;

	if (strcmp(path, ASSET_DASHBOARD_NODES) != 0)
		return stored_file(s, path);
	nodes = buffer_new("", 0);
	buffer_print(nodes, "{\"nodes\":");
	buffer_add_json(nodes, s->dashboard_origins);
	buffer_print(nodes, "}");
	return nodes;
}

/* The links of the dashboard page are relative, so that they work below a
 * proxy's path prefix. They begin with "../", which is one level too many at
 * the alias /dashboard. */
static void move_links_up(struct buffer **page)
{
	static const char PARENT[] = "=\"../";
	struct buffer *moved = buffer_new("", 0);
	const char *rest = (*page)->data, *link;

	for (; (link = strstr(rest, PARENT)); rest = link + strlen(PARENT))
		buffer_print(moved, "%.*s=\"", (int)(link - rest), rest);
	buffer_print(moved, "%s", rest);
	buffer_drop(page);
	*page = moved;
}

static void set_policy(struct request *r, const char *path,
		       const struct buffer *file)
{
	const struct http_server *s = r->connection->server;

	reply_header(r, "Referrer-Policy", "no-referrer");
	reply_header(r, "Cross-Origin-Opener-Policy", "same-origin");
	if (file == s->site.logo)
		reply_header(r, "Content-Security-Policy", POLICY_LOGO);
	else if (strcmp(path, OFFLINE_PAGE) == 0 ||
		 strcmp(path, REPAIR_PAGE) == 0)
		set_offline_policy(r, file->data);
	else if (strcmp(path, FRAMED_PAGE) == 0)
		reply_header(r, "Content-Security-Policy", POLICY_FRAMED);
	else if (asset_is_dashboard(path))
		set_dashboard_policy(r, s->dashboard_origins);
	else
		reply_header(r, "Content-Security-Policy", POLICY_APP);
}

/* Takes the reference to `file`. Only a file that the server also keeps is
 * compressed, because a file request costs its client too little to pay for
 * compressing each time. */
static void send_file(struct request *r, const char *path, struct buffer *file)
{
	const struct site *site = &r->connection->server->site;
	const char *type =
		file == site->logo ? site->logo_type : asset_media_type(path);
	struct buffer *packed = NULL;

	if (file->references > 1 && request_accepts(r, "gzip"))
		packed = encoding_gzip(file, GZIP_SMALL);
	reply_encoded(r, type, packed ? packed : file, packed ? "gzip" : NULL);
	set_policy(r, path, file);
	buffer_drop(&file);
}

/* Serve /v/VERSION/NAME. Returns false if there is no such bundle. Another
 * version is requested by a tab that was opened before an upgrade, or during a
 * rolling upgrade. It gets the current file, which must then not be cached. */
static bool serve_bundle(struct request *r)
{
	struct http_server *s = r->connection->server;
	char path[BUNDLE_PATH_BYTES], brotli_path[sizeof(path) + sizeof(".br")];
	struct buffer *brotli;
	const char *name;

	if (strncmp(r->path, VERSIONS, strlen(VERSIONS)) != 0)
		return false;
	name = strchrnul(r->path + strlen(VERSIONS), '/');
	snprintf(path, sizeof(path), VERSIONS "%s%s", WEB_VERSION, name);
	snprintf(brotli_path, sizeof(brotli_path), "%s.br", path);
	brotli = built_in(s, brotli_path);
	if (!brotli)
		return false;
	if (request_accepts(r, "br"))
		reply_encoded(r, asset_media_type(path), brotli, "br");
	else
		send_file(r, path, built_in(s, path));
	buffer_drop(&brotli);
	reply_header(r, "Cache-Control",
		     strcmp(path, r->path) == 0 ? "max-age=31536000, immutable"
						: "no-store");
	return true;
}

/* Let the browser fetch its probable language together with the bundle. */
static void preload_language(struct request *r)
{
	const char *list = request_header(r, "Accept-Language");
	const struct words *words = NULL;
	char link[BUNDLE_PATH_BYTES], tag[4];

	for (size_t size; list && !words && (size = list_word(&list));
	     list += size) {
		snprintf(tag, sizeof(tag), "%.*s", (int)strcspn(list, "-;, "),
			 list);
		words = words_find(tag);
	}
	snprintf(link, sizeof(link), "<v/%s/lang/%s.js>; rel=modulepreload",
		 WEB_VERSION, words ? words->tag : "en");
	reply_header(r, "Link", link);
	reply_header(r, "Vary", "Accept-Encoding, Accept-Language");
}

/* The files that differ on a private site. Returns NULL for any other path. */
static struct buffer *private_file(const struct request *r, const char *path)
{
	static const char ROBOTS[] = "User-agent: *\nDisallow: /\n";

	if (strcmp(path, "/robots.txt") == 0)
		return buffer_new(ROBOTS, strlen(ROBOTS));
	if (strcmp(path, SITE_JSON_PATH) == 0 && !gate_is_open(r))
		return buffer_share(r->connection->server->site.visitor_json);
	return NULL;
}

enum err assets_serve(struct request *r, struct err_text *text)
{
	struct http_server *s = r->connection->server;
	const char *path = strcmp(r->path, "/") == 0	 ? "/index.html"
			   : asset_is_dashboard(r->path) ? ASSET_DASHBOARD
							 : r->path;
	struct buffer *file;

	if (!s->settings->web_root[0] && serve_bundle(r))
		return ERR_OK;
	if (s->gate.is_private && strcmp(path, FRAMED_PAGE) == 0)
		return err_set(text, ERR_NOT_FOUND,
			       "a members-only site cannot be embedded");
	file = s->gate.is_private ? private_file(r, path) : NULL;
	if (!file)
		file = file_at(s, path);
	if (file) {
		if (strcmp(r->path, "/dashboard") == 0)
			move_links_up(&file);
		send_file(r, path, file);
		if (!s->settings->web_root[0] &&
		    strcmp(path, "/index.html") == 0)
			preload_language(r);
		return ERR_OK;
	}
	if (!strchr(path, '#') && !strstr(path, "%23"))
		return err_set(text, ERR_NOT_FOUND, "%.64s", path);
	/* This path may contain the secret of an invitation. */
	send_file(r, REPAIR_PAGE, built_in(s, REPAIR_PAGE));
	reply_header(r, "Cache-Control", "no-store");
	return ERR_OK;
}
