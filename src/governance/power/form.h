/* Grants and the contents of pages: their bytes, and the checks that need no
 * state. SPEC token-power 4 and 5. */
#ifndef BCAI_GOVERNANCE_POWER_FORM_H
#define BCAI_GOVERNANCE_POWER_FORM_H

#include "governance/power/token.h"

/* ---- Grants ---- */

#define GRANT_LIFETIME_S (UINT64_C(180) * 24 * 3600)
/* How far the time of issue may be ahead of block time. */
#define GRANT_SKEW_S	      600U
#define GRANT_ISSUED_MAX_S    UINT64_C(253402300799) /* the year 9999 */
#define GRANT_SIGNATURE_BYTES 2048U		     /* at most */
#define GRANT_TEXT_BYTES      1280U
#define GRANT_SITE_BYTES      256U /* with the terminator */

enum grant_kind {
	GRANT_LINK,
	GRANT_REVOCATION, /* by the wallet; any key can deliver it */
	GRANT_SURRENDER,  /* a revocation by the voting key alone */
};

/* A wallet's permission for a key to vote for its address, or its end. */
struct power_grant {
	struct public_key key;
	uint64_t issued_s;	/* Unix time */
	struct signature proof; /* by `key`, of grant_proof_digest */
	struct bytes signature; /* by the wallet; may be empty for ERC-1271 */
	enum grant_kind kind;
	/* The origin that the text names. A link without it has the plain text.
	 */
	char site[GRANT_SITE_BYTES];
};

/* The host of an origin such as "https://vote.example.org:8443". Its size is 0
 * unless `site` is an HTTP or HTTPS origin in lower case that fits a grant. */
struct bytes grant_site_host(const char *site);

/* The fields that the signed text names besides the grant's own. */
struct grant_scope {
	const struct hash *genesis;
	const struct power_token *token;
	const struct evm_address *address;
};

/* The text for personal_sign. Uses neither signature. Returns its
 * length. */
size_t grant_text(char out[GRANT_TEXT_BYTES], const struct grant_scope *scope,
		  const struct power_grant *grant);
/* Its EIP-191 digest, which is also the hash for isValidSignature. */
void grant_digest(struct hash *out, const struct grant_scope *scope,
		  const struct power_grant *grant);
/* The 32 bytes that the voting key signs. */
void grant_proof_digest(struct hash *out, const struct hash *digest);
/* Whether the voting key has signed the grant with this digest. */
bool grant_is_proven(const struct power_grant *grant,
		     const struct hash *digest);
/* Whether the signature is an ECDSA signature of the address, with 65 bytes or
 * 64 (EIP-2098). If not, ERC-1271 decides. True for a surrender, which needs no
 * wallet. */
bool grant_is_signed(const struct power_grant *grant, const struct hash *digest,
		     const struct evm_address *address);

/* ---- Pages ---- */

#define PAGE_ENTRIES_MAX 128U
#define PAGE_DATA_BYTES	 (64U << 10) /* at most */
#define PAGES_PER_SEAT	 4U
#define PAGE_LIFETIME_MS (600 * MS_SECOND)
#define PAGE_BITS_BYTES	 (PAGE_ENTRIES_MAX / 8)

enum page_kind {
	PAGE_READING = 1, /* a candidate for the reading that is due */
	PAGE_ENTRIES = 2,
	PAGE_PROBE = 3, /* shows that the endpoints work */
	PAGE_LOSS = 4,	/* the reading can no longer be read */
};

/* "reading", "entries", "probe", "loss"; NULL for any other number. */
const char *page_kind_name(uint32_t kind);

/* The data of PAGE_READING. */
struct reading_point {
	uint64_t block;
	struct hash block_hash;
	uint64_t block_time_s;
	uint64_t timepoint; /* the argument of getPastVotes, or the block */
	uint64_t base;	    /* voting power of the whole supply */
	uint8_t scale;	    /* see power_token_scaled() */
};

/* The fields before `scale`. */
#define READING_POINT_BYTES 64U
void reading_point_write(struct writer *w, const struct reading_point *point);
void reading_point_read(struct reader *r, struct reading_point *out);
/* A candidate also has its scale, unless that is 0. */
#define CANDIDATE_BYTES_MAX (READING_POINT_BYTES + 1U)
void reading_candidate_write(struct writer *w,
			     const struct reading_point *point);
/* Returns false if the data is malformed. */
bool reading_candidate_read(struct reading_point *out, struct bytes data);

/* The data of PAGE_ENTRIES is a sequence of these. */
struct power_entry {
	struct evm_address address;
	uint64_t power;
	bool has_grant;
	struct power_grant grant;
};

#define POWER_ENTRY_BYTES_MAX (135U + GRANT_SIGNATURE_BYTES + GRANT_SITE_BYTES)
void power_entry_write(struct writer *w, const struct power_entry *entry);
/* The grant's signature points into the reader's data. */
void power_entry_read(struct reader *r, struct power_entry *out);

/* One bit for each entry. Other kinds of pages have only bit 0. */
struct page_bits {
	uint8_t b[PAGE_BITS_BYTES];
};

static inline bool page_bits_has(const struct page_bits *bits, uint32_t index)
{
	return (bits->b[index / 8] & 1U << index % 8) != 0;
}

static inline void page_bits_add(struct page_bits *bits, uint32_t index)
{
	bits->b[index / 8] |= (uint8_t)(1U << index % 8);
}

bool page_bits_are_empty(const struct page_bits *bits);
/* Whether every set bit is below `count`. */
bool page_bits_fit(const struct page_bits *bits, uint32_t count);

struct payload_power_page {
	uint32_t kind;	  /* enum page_kind, unchecked */
	uint32_t reading; /* 0 for PAGE_READING */
	struct bytes data;
};

struct payload_power_confirm {
	uint64_t page;
	struct page_bits bits;
};

/* Whether an entry needs PROTOCOL_SITE_GRANTS. */
bool power_page_names_site(const struct payload_power_page *page);
/* Validate a page, and set *count (may be NULL) to its number of bits. Returns
 * ERR_MALFORMED or ERR_TOO_LARGE. */
enum err power_page_check_form(uint32_t *count,
			       const struct payload_power_page *page,
			       struct err_text *text) MUST_USE;
enum err power_confirm_check_form(const struct payload_power_confirm *confirm,
				  struct err_text *text) MUST_USE;

#endif
