/* Retired records: texts of ended proposals and old anchors that have left the
 * state, from PROTOCOL_RETIRED_RECORDS on. SPEC governance 20, SPEC main-chain
 * 6.
 *
 * Nodes keep these records on disk. The state keeps a summary with which each
 * of them can be verified. This header is for readers; retiring.h has the
 * removal. */
#ifndef BCAI_GOVERNANCE_RECORDS_RETIRED_H
#define BCAI_GOVERNANCE_RECORDS_RETIRED_H

#include "governance/bridge/mainchain.h"
#include "governance/records/records.h"

/* The key of a retired record or of a summary: a letter and a number. */
struct retired_id {
	uint8_t kind;	 /* enum governance_record */
	uint32_t number; /* of a proposal, or of a page of anchors; from 1 */
	uint32_t index;	 /* of a RECORD_PART; otherwise 0 */
};

/* Returns true if records of this kind can be retired. */
bool retired_kind_is_known(uint8_t kind);
/* The returned bytes point into `room`. */
struct bytes retired_key(struct governance_key *room, struct retired_id id);
/* Returns false unless `key` is that of a record that can be retired. */
bool retired_key_read(struct retired_id *out, struct bytes key);
/* The start of the record's name in a message, to be followed by its number:
 * "the description of proposal". */
const char *retired_name(struct retired_id id);

/* ---- Proposals ---- */

/* The summary of an ended proposal, as stored under RECORD_TEXTS_SUMMARY. The
 * hashes of its texts and actions are in the proposal's own record. */
struct texts_summary {
	struct bytes title; /* Borrowed. */
	bool actions_retired;
	bool has_reason;
	struct hash reason_hash;
};

#define TEXTS_SUMMARY_BYTES_MAX (4 + LIMIT_TITLE_BYTES + 1 + HASH_BYTES)

void texts_summary_write(struct writer *w, const struct texts_summary *s);
/* The title points into `value`. ERR_DATA_DAMAGED. */
enum err texts_summary_read(struct texts_summary *out,
			    struct bytes value) MUST_USE;
/* H("bcai-gov/reason/1", reason). */
void cancel_reason_hash(struct hash *out, struct bytes reason);

/* Returns false unless the proposal's texts are retired. The title is valid for
 * the lifetime of the state. */
bool governance_retired_title(const struct governance *g, struct bytes *out,
			      uint32_t number);

/* ---- Anchors ---- */

#define ANCHOR_PAGE_ANCHORS 128u

/* The summary of a page of anchors, as stored under RECORD_ANCHORS_SUMMARY. */
struct anchors_summary {
	uint64_t last_height;	   /* of the page's newest anchor */
	uint64_t confirmed_height; /* of its newest confirmed anchor, or 0 */
	struct hash hash;	   /* of the page */
};

#define ANCHORS_SUMMARY_BYTES (2 * 8 + HASH_BYTES)

/* A page of anchors, oldest first, as stored under RECORD_ANCHOR_PAGE. It owns
 * no memory, because settled anchors have no signatures. */
struct anchor_page {
	struct chain_anchor anchors[ANCHOR_PAGE_ANCHORS];
	uint32_t leaves[ANCHOR_PAGE_ANCHORS]; /* of the outcome tree */
};

void anchors_summary_write(struct writer *w, const struct anchors_summary *s);
/* ERR_DATA_DAMAGED */
enum err anchors_summary_read(struct anchors_summary *out,
			      struct bytes value) MUST_USE;
/* H("bcai-gov/anchor-page/1", record). */
void anchor_page_hash(struct hash *out, struct bytes record);
/* Decode a page. ERR_DATA_DAMAGED unless it has the summary's hash. */
enum err anchor_page_read(struct anchor_page *out,
			  const struct anchors_summary *summary,
			  struct bytes record) MUST_USE;
/* Decode a RECORD_ANCHOR of the state, without its signatures and reports, so
 * that *out owns no memory. ERR_DATA_DAMAGED. */
enum err anchor_record_read(struct chain_anchor *out, uint64_t height,
			    struct bytes record) MUST_USE;
/* The index of the anchor of that height, or ANCHOR_PAGE_ANCHORS. */
uint32_t anchor_page_find(const struct anchor_page *page, uint64_t height);

uint32_t governance_anchor_pages(const struct governance *g);
/* `page` is 1 to governance_anchor_pages(). Valid until the next block. */
const struct anchors_summary *
governance_anchors_summary(const struct governance *g, uint32_t page);
/* The only page that can contain an anchor of that height. Returns 0 if the
 * height is above all retired anchors. */
uint32_t governance_anchor_page_of(const struct governance *g, uint64_t height);

#endif
