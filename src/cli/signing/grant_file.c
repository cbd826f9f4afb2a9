#include "cli/signing/grant_file.h"

#include "admin/json/json.h"
#include "base/files.h"
#include "base/hex.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SUFFIX	      ".grant"
#define CONTENT_BYTES (2 * GRANT_SIGNATURE_BYTES + GRANT_SITE_BYTES + 64)
#define PERMISSIONS   0600

static enum err path_of(char out[FILE_PATH_BYTES], const char *dir,
			const struct grant_scope *scope,
			const struct power_grant *grant)
{
	const struct power_grant plain = {.key = grant->key,
					  .issued_s = grant->issued_s};
	char hex[HASH_HEX_BYTES];
	char name[HASH_HEX_BYTES + sizeof(SUFFIX)];
	struct hash digest;

	grant_digest(&digest, scope, &plain);
	hash_hex(hex, &digest);
	(void)snprintf(name, sizeof(name), "%s" SUFFIX, hex);
	return file_path(out, dir, name);
}

enum err grant_file_write(const char *dir, const struct grant_scope *scope,
			  const struct power_grant *grant, bool replaces,
			  struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	char content[CONTENT_BYTES];

	if (path_of(path, dir, scope, grant))
		return err_set(text, ERR_IO,
			       "the key directory's path is too long");

	json_t *o = json_pack(
		"{ssso}", "site", grant->site, "signature",
		json_hex(grant->signature.data, grant->signature.size));
	const size_t size = json_dumpb(o, content, sizeof(content), 0);
	const enum err e =
		replaces ? file_replace(path, content, size, PERMISSIONS, text)
			 : file_create(path, content, size, PERMISSIONS, text);

	json_decref(o);
	return e == ERR_FILE_EXISTS ? ERR_OK : e;
}

bool grant_file_read(struct power_grant *grant,
		     uint8_t signature[GRANT_SIGNATURE_BYTES], const char *dir,
		     const struct grant_scope *scope)
{
	char path[FILE_PATH_BYTES];
	uint8_t *content = NULL;
	size_t size = 0;

	if (path_of(path, dir, scope, grant) ||
	    file_read(&content, &size, path, CONTENT_BYTES, NULL))
		return false;

	json_t *o = json_loadb((const char *)content, size, 0, NULL);
	const char *site = json_get_text(o, "site");
	const char *hex = json_get_text(o, "signature");
	const size_t bytes = strlen(hex) / 2;
	const bool is_valid = json_is_object(o) &&
			      (!site[0] || grant_site_host(site).size > 0) &&
			      bytes <= GRANT_SIGNATURE_BYTES &&
			      hex_decode(signature, bytes, hex, strlen(hex));

	if (is_valid) {
		grant->signature = (struct bytes){signature, bytes};
		memcpy(grant->site, site, strlen(site) + 1);
	}
	json_decref(o);
	free(content);
	return is_valid;
}
