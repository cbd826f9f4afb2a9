/* Keys and summary records of retired records. SPEC governance 20. */
#include "governance/records/retired.h"

#include <string.h>

#define FLAG_ACTIONS 1u
#define FLAG_REASON  2u

bool retired_kind_is_known(uint8_t kind)
{
	return kind == RECORD_TEXTS || kind == RECORD_ACTIONS ||
	       kind == RECORD_REASON || kind == RECORD_ANCHOR_PAGE ||
	       kind == RECORD_COUNT_RESULT || kind == RECORD_PART;
}

struct bytes retired_key(struct governance_key *room, struct retired_id id)
{
	if (id.kind == RECORD_PART)
		governance_key_part(room, id.number, id.index);
	else
		governance_key_vote(room, (enum governance_record)id.kind,
				    id.number);
	return (struct bytes){room->data, room->size};
}

bool retired_key_read(struct retired_id *out, struct bytes key)
{
	struct reader r;

	reader_init(&r, key.data, key.size);
	out->kind = read_u8(&r);
	out->number = read_u32(&r);
	out->index = out->kind == RECORD_PART ? read_u32(&r) : 0;
	return reader_done(&r) && retired_kind_is_known(out->kind);
}

const char *retired_name(struct retired_id id)
{
	if (id.kind == RECORD_TEXTS)
		return "the description of proposal";
	if (id.kind == RECORD_COUNT_RESULT)
		return "the count of election";
	if (id.kind == RECORD_PART)
		return "a shuffle, decryption or plaintext page of proposal";
	if (id.kind == RECORD_ACTIONS)
		return "the action list of proposal";
	return id.kind == RECORD_REASON ? "the cancellation reason of proposal"
					: "anchor page";
}

void texts_summary_write(struct writer *w, const struct texts_summary *s)
{
	write_blob(w, s->title.data, s->title.size);
	write_u8(w, (uint8_t)((s->actions_retired ? FLAG_ACTIONS : 0) |
			      (s->has_reason ? FLAG_REASON : 0)));
	if (s->has_reason)
		write_bytes(w, s->reason_hash.b, HASH_BYTES);
}

enum err texts_summary_read(struct texts_summary *out, struct bytes value)
{
	struct reader r;
	uint8_t flags;

	memset(out, 0, sizeof(*out));
	reader_init(&r, value.data, value.size);
	out->title = read_blob(&r, LIMIT_TITLE_BYTES);
	flags = read_u8(&r);
	out->actions_retired = (flags & FLAG_ACTIONS) != 0;
	out->has_reason = (flags & FLAG_REASON) != 0;
	if (out->has_reason)
		read_copy(&r, out->reason_hash.b, HASH_BYTES);
	return reader_done(&r) && flags <= (FLAG_ACTIONS | FLAG_REASON)
		       ? ERR_OK
		       : ERR_DATA_DAMAGED;
}

void cancel_reason_hash(struct hash *out, struct bytes reason)
{
	hash_bytes(out, "bcai-gov/reason/1", reason.data, reason.size);
}

void anchors_summary_write(struct writer *w, const struct anchors_summary *s)
{
	write_u64(w, s->last_height);
	write_u64(w, s->confirmed_height);
	write_bytes(w, s->hash.b, HASH_BYTES);
}

enum err anchors_summary_read(struct anchors_summary *out, struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	out->last_height = read_u64(&r);
	out->confirmed_height = read_u64(&r);
	read_copy(&r, out->hash.b, HASH_BYTES);
	return reader_done(&r) && out->confirmed_height <= out->last_height
		       ? ERR_OK
		       : ERR_DATA_DAMAGED;
}

void anchor_page_hash(struct hash *out, struct bytes record)
{
	hash_bytes(out, "bcai-gov/anchor-page/1", record.data, record.size);
}
