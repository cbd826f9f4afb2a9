/* The address book: who may be dialled where, and who is banned.
 *
 * Records come from strangers, so the book is bounded and whoever tells us
 * many can only displace its own: each source hashes, with a secret salt,
 * into one of BOOK_BUCKETS buckets of BOOK_BUCKET_ENTRIES. Pinned entries
 * (validators, configured peers, bans) are outside the buckets and stay.
 * Kept on disk as JSON; this module makes and reads the text. */
#ifndef BCAI_NET_BOOK_H
#define BCAI_NET_BOOK_H

#include "crypto/keyed_uthash.h"
#include "net/address.h"

#define BOOK_BUCKETS	       64u
#define BOOK_BUCKET_ENTRIES    16u
#define BOOK_BANS_MAX	       1024u
#define BOOK_TEXT_BYTES_MAX    (16u * 1024u * 1024u)
#define BOOK_REASON_BYTES      96u
#define BOOK_SENTRY_LIST_BYTES 352u

struct book_entry {
	struct address_record record; /* signed by the peer; host "" if none */
	char configured_host[ADDRESS_HOST_BYTES]; /* by the operator, or "" */
	uint16_t configured_port;
	bool is_added;	   /* by the operator, with or without an address */
	bool is_bootstrap; /* in this process's configuration; not on disk */
	bool is_removed;   /* by the operator, although `is_bootstrap` */
	char declared_host[ADDRESS_HOST_BYTES]; /* in the ledger, or "" */
	uint16_t declared_port;
	bool forgotten;		  /* the declared one, by the operator */
	bool pinned;		  /* a validator */
	uint32_t listings;	  /* as a sentry, by validators; not on disk */
	uint64_t banned_until_ms; /* 0: not banned */
	char ban_reason[BOOK_REASON_BYTES]; /* "" for the operator's ban */
	uint64_t seen_ms;		    /* last HELLO; 0: never */
	struct public_key source;	    /* who told us the record */
	unsigned bucket;		    /* of the source */
	uint32_t failures;	    /* dials in vain since seen; not on disk */
	uint64_t tried_ms;	    /* monotonic; not on disk */
	struct transport_cert cert; /* in force; unset: the node key applies */
	uint8_t cert_curve[CURVE_KEY_BYTES];
	bool is_cert_foreign;	/* another node uses that key; not on disk */
	uint64_t authorised_ms; /* of the latest record or certificate */
	bool is_paired; /* pinned only as a sentry or its node; not on disk */
	bool is_remembered; /* see book_set_epoch() */
	/* The peer's signed sentry list, which sentry.c encodes and verifies.
	 */
	uint8_t sentry_list[BOOK_SENTRY_LIST_BYTES];
	size_t sentry_list_size;
	UT_hash_handle hh;
};

struct book {
	struct book_entry *entries; /* Owned; a uthash by record.key. */
	struct hash genesis;
	struct public_key self; /* never an entry */
	struct hash salt;
	bool changed;	/* since the last book_text() */
	bool is_urgent; /* such a change affects admission */
	/* The state to which the remembered entries belong. */
	uint32_t epoch;
	uint64_t block_time_ms;
	bool is_ahead; /* the node has not reached that state since its start */
};

void book_init(struct book *b, const struct hash *genesis,
	       const struct public_key *self);
void book_fini(struct book *b);

enum book_learnt {
	BOOK_NEWER,   /* taken; tell others */
	BOOK_NOTHING, /* as old as what we have, or older */
	BOOK_REFUSED, /* bad signature, from the future, or no room */
};

/* A signed record told by `source`. The signature is checked last, and only
 * when the record would be taken. */
enum book_learnt book_learn(struct book *b, const struct address_record *r,
			    const struct public_key *source, uint64_t now_ms);
/* An address given by the operator: it goes before what the peer says of
 * itself, unless dials to it fail. */
void book_configure(struct book *b, const struct public_key *key,
		    const char *host, uint16_t port);
/* Admit a peer on the operator's behalf, without an address. */
void book_add(struct book *b, const struct public_key *key);
/* Whether the operator, the ledger, a remembered later state or a validator's
 * sentry list admits the peer. `e` may be NULL. */
bool book_admits(const struct book_entry *e);
/* The admission rule: whether this node exchanges messages with the key. */
bool book_accepts(const struct book *b, const struct public_key *key,
		  bool admit_strangers, uint64_t now_ms);
/* Remember the pinned entries as those of this consensus epoch and last block.
 * After book_read(), the stored entries stay admitted instead, until the node
 * has caught up. SPEC wire 3.5 */
void book_set_epoch(struct book *b, uint32_t epoch, uint64_t block_time_ms);
/* Lift a ban for penalty points. Returns false if there is no such ban. */
bool book_pardon(struct book *b, const struct public_key *key);
/* Note the transport key of a verified record, unless a later one is known.
 * Does nothing for a node without an entry. */
void book_certify(struct book *b, const struct public_key *key,
		  const struct transport_cert *cert, uint64_t record_ms,
		  uint64_t now_ms);
/* Whether the node key has signed a later certificate or record. */
bool book_is_revoked(const struct book *b, const struct public_key *key,
		     const struct transport_cert *cert);
void book_pin(struct book *b, const struct public_key *key, bool pinned);
/* Add or remove one listing as a sentry. A listed entry stays. */
void book_list(struct book *b, const struct public_key *key, bool adds);
bool book_is_listed(const struct book *b, const struct public_key *key);
/* Set the address in the ledger of a pinned or remembered entry. An older state
 * does not replace a remembered address. */
void book_declare(struct book *b, const struct public_key *key,
		  const char *host, uint16_t port);
void book_seen(struct book *b, const struct public_key *key, uint64_t now_ms);
/* 0 lifts it. When there are too many the one that ends first goes. */
void book_ban(struct book *b, const struct public_key *key, uint64_t until_ms);
/* Record the reason for an existing ban, as printable ASCII. */
void book_explain_ban(struct book *b, const struct public_key *key,
		      const char *reason);
bool book_is_banned(const struct book *b, const struct public_key *key,
		    uint64_t now_ms);
/* Forget the address and the operator's admission; a pin or ban stays. False
 * when there was neither. The removal of a bootstrap peer is stored, so that
 * the next start does not add the peer again. */
bool book_remove(struct book *b, const struct public_key *key);
/* Forget the removals of peers that are no longer bootstrap peers. */
void book_expire_removals(struct book *b);

/* Where to dial next: what the operator said, then what the peer said, then
 * what the ledger says of it, in turns as dials fail. False when there is no
 * address. */
bool book_address(const struct book_entry *e, char host[ADDRESS_HOST_BYTES],
		  uint16_t *port);
/* The value of `failures` that selects this address, or -1. */
int book_address_index(const struct book_entry *e, const char *host,
		       uint16_t port);
bool book_has_address(const struct book_entry *e);

/* Borrowed until the next change; NULL when it is not there. */
struct book_entry *book_find(const struct book *b,
			     const struct public_key *key);
/* The same, but adds a missing entry, without evicting another. */
struct book_entry *book_get(struct book *b, const struct public_key *key);
uint32_t book_count(const struct book *b);

/* The whole as JSON; the caller's, to free(). Clears `changed`. */
char *book_text(struct book *b);
/* Add what a text holds; records are verified again, those of another network
 * skipped. ERR_DATA_DAMAGED when it is no book; the entries read so far stay.
 */
enum err book_read(struct book *b, const char *text, size_t size,
		   uint64_t now_ms, struct err_text *why) MUST_USE;

#endif
