/* The listener's memory of verified passes and of keys with access. It does no
 * I/O. */
#ifndef BCAI_HTTP_ACCESS_PASSES_H
#define BCAI_HTTP_ACCESS_PASSES_H

#include "crypto/read_pass.h"

#define PASSES_MAX 65536U

/* A pass as it arrived, with the request's host. Both texts are borrowed, and
 * neither is terminated. */
struct presented_pass {
	const char *chars, *host;
	size_t size, host_size;
};

/* All zeros is an empty one. */
struct passes {
	struct verified_pass *verified, *by_use;
	struct reader_key *keys;
	uint64_t revocations; /* while it is unchanged, no key loses access */
};

void passes_fini(struct passes *all);

/* Returns NULL unless this text was verified for this host. Otherwise also sets
 * *has_access, usually without a second lookup. */
const struct read_pass *passes_find(struct passes *all,
				    const struct presented_pass *given,
				    bool *has_access);
/* Remember a verified pass. The least recently used pass makes room for it. */
void passes_add(struct passes *all, const struct presented_pass *given,
		const struct read_pass *pass);

bool passes_has_access(const struct passes *all, const struct public_key *key);
/* A key from http.readers `is_permanent`, and cannot be revoked. The node
 * bounds the number of other keys. */
void passes_grant(struct passes *all, const struct public_key *key,
		  bool is_permanent);
/* NULL revokes all keys. */
void passes_revoke(struct passes *all, const struct public_key *key);

#endif
