/* Reading and verification of retired records. SPEC governance 20. */
#include "db/retired_records.h"

#include "db/stored_state.h"
#include "governance/elections/progress.h"
#include "governance/hidden/secret.h"

#include <stdlib.h>
#include <string.h>

struct store_key key_retired(struct retired_id id)
{
	struct governance_key room;

	return key_state(retired_key(&room, id));
}

struct store_key key_retired_complete(void)
{
	return (struct store_key){"!retired", 8};
}

static enum err get(struct store *s, uint8_t **data, size_t *size,
		    struct retired_id id)
{
	const struct store_key key = key_retired(id);

	*data = NULL;
	return blockstore_get(s, &key, data, size);
}

/* ---- The hash that the state has for a record ---- */

static enum err page_hash(struct store *s, struct hash *out, uint32_t page)
{
	struct anchors_summary summary;
	uint8_t *data;
	size_t size;
	enum err e = get(s, &data, &size,
			 (struct retired_id){RECORD_ANCHORS_SUMMARY, page});

	if (!e)
		e = anchors_summary_read(&summary, (struct bytes){data, size});
	if (!e)
		*out = summary.hash;
	free(data);
	return e;
}

static enum err result_hash(struct store *s, struct hash *out, uint32_t number)
{
	struct election_progress progress;
	uint8_t *data;
	size_t size;
	enum err e = get(s, &data, &size,
			 (struct retired_id){RECORD_PROGRESS, number});

	if (!e)
		e = progress_record_read(&progress, (struct bytes){data, size});
	free(data);
	if (e)
		return e;
	*out = progress.result_hash;
	return progress.counted ? ERR_OK : ERR_NOT_FOUND;
}

static enum err part_hash(struct store *s, struct hash *out,
			  struct retired_id id)
{
	uint8_t *data;
	size_t size;
	enum err e = get(s, &data, &size,
			 (struct retired_id){RECORD_PART_HASHES, id.number});

	if (!e &&
	    !secret_summary_find(out, (struct bytes){data, size}, id.index))
		e = ERR_NOT_FOUND;
	free(data);
	return e;
}

static enum err proposal_hash(struct store *s, struct hash *out,
			      struct retired_id id)
{
	struct proposal p;
	uint8_t *data;
	size_t size;
	enum err e = get(s, &data, &size,
			 (struct retired_id){RECORD_PROPOSAL, id.number});

	if (!e)
		e = proposal_record_read(&p, id.number,
					 (struct bytes){data, size});
	free(data);
	if (e)
		return e == ERR_NOT_FOUND ? ERR_DATA_DAMAGED : e;
	*out = id.kind == RECORD_TEXTS ? p.text_hash : p.actions_hash;
	return id.kind == RECORD_TEXTS || p.action_count > 0 ? ERR_OK
							     : ERR_NOT_FOUND;
}

static enum err expected_hash(struct store *s, struct hash *out,
			      struct retired_id id)
{
	struct texts_summary summary;
	uint8_t *data;
	size_t size;
	enum err e;

	if (id.kind == RECORD_ANCHOR_PAGE)
		return page_hash(s, out, id.number);
	if (id.kind == RECORD_PART)
		return part_hash(s, out, id);
	if (id.kind == RECORD_COUNT_RESULT)
		return result_hash(s, out, id.number);
	e = get(s, &data, &size,
		(struct retired_id){RECORD_TEXTS_SUMMARY, id.number});
	if (!e)
		e = texts_summary_read(&summary, (struct bytes){data, size});
	free(data);
	if (e)
		return e;
	if (id.kind == RECORD_REASON) {
		*out = summary.reason_hash;
		return summary.has_reason ? ERR_OK : ERR_NOT_FOUND;
	}
	if (id.kind == RECORD_ACTIONS && !summary.actions_retired)
		return ERR_NOT_FOUND;
	return proposal_hash(s, out, id);
}

/* ---- Records ---- */

static bool has_hash(uint8_t kind, struct bytes record,
		     const struct hash *expected)
{
	struct action room[ACTIONS_MAX];
	struct action_list actions;
	struct bytes title, text;
	struct hash hash;

	if (kind == RECORD_ANCHOR_PAGE)
		anchor_page_hash(&hash, record);
	else if (kind == RECORD_PART)
		secret_part_hash(&hash, record);
	else if (kind == RECORD_COUNT_RESULT)
		progress_result_hash(&hash, record);
	else if (kind == RECORD_TEXTS &&
		 texts_record_read(&title, &text, record) == ERR_OK)
		proposal_text_hash(&hash, title, text);
	else if (kind == RECORD_ACTIONS && actions_read(&actions, room, record))
		actions_hash(&hash, &actions);
	else if (kind == RECORD_REASON &&
		 reason_record_read(&text, record) == ERR_OK)
		cancel_reason_hash(&hash, text);
	else
		return false;
	return hash_equal(&hash, expected);
}

enum err retired_verify(struct store *s, struct retired_id id,
			struct bytes record)
{
	struct hash expected;
	const enum err e = expected_hash(s, &expected, id);

	if (e)
		return e;
	return has_hash(id.kind, record, &expected) ? ERR_OK : ERR_CHECK_FAILED;
}

enum err retired_get(struct store *s, uint8_t **data, size_t *size,
		     struct retired_id id)
{
	struct hash expected;
	enum err e = expected_hash(s, &expected, id);

	*data = NULL;
	if (e)
		return e;
	e = get(s, data, size, id);
	if (e)
		return e == ERR_NOT_FOUND ? ERR_NOT_READY : e;
	if (has_hash(id.kind, (struct bytes){*data, *size}, &expected))
		return ERR_OK;
	free(*data);
	*data = NULL;
	return ERR_DATA_DAMAGED;
}

bool retired_next_part(struct store *s, struct retired_id *id)
{
	const uint32_t next_step = id->index / TRUSTEE_PARTS_MAX + 1;
	struct hash hash;

	if (id->kind != RECORD_PART)
		return false;
	id->index++;
	if (part_hash(s, &hash, *id) == ERR_OK)
		return true;
	id->index = secret_part_index(next_step, 0);
	return part_hash(s, &hash, *id) == ERR_OK;
}

/* ---- Checking a store ---- */

/* A node does not search for lacking records once its store is marked as
 * complete, so a record that is absent then has been lost. */
static enum err check_lacking(struct store *s, struct retired_id id,
			      struct err_text *text)
{
	const struct store_key mark = key_retired_complete();
	const enum err e = blockstore_look(s, &mark);

	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	return err_set(text, e ? e : ERR_DATA_DAMAGED, "%s %u %s",
		       retired_name(id), id.number,
		       e ? "cannot be read"
			 : "is missing, although the database is marked as "
			   "having all retired records");
}

static enum err check_record(struct retired_count *count, struct store *s,
			     struct retired_id id, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	const enum err e = retired_get(s, &data, &size, id);

	free(data);
	count->verified += e == ERR_OK;
	count->lacking += e == ERR_NOT_READY;
	if (e == ERR_NOT_READY)
		return check_lacking(s, id, text);
	if (e == ERR_OK || e == ERR_NOT_FOUND)
		return ERR_OK;
	return err_set(text, e, "%s %u %s", retired_name(id), id.number,
		       e == ERR_DATA_DAMAGED
			       ? "does not match its hash in the state"
			       : "cannot be read");
}

static uint8_t summary_kind(uint8_t kind)
{
	if (kind == RECORD_PART)
		return RECORD_PART_HASHES;
	if (kind == RECORD_COUNT_RESULT)
		return RECORD_PROGRESS;
	return kind == RECORD_ANCHOR_PAGE ? RECORD_ANCHORS_SUMMARY
					  : RECORD_TEXTS_SUMMARY;
}

static enum err check_kind(struct retired_count *count, struct store *s,
			   uint8_t kind, struct err_text *text)
{
	struct vote_numbers numbers;
	enum err e =
		stored_state_numbers(s, &numbers, summary_kind(kind), text);

	for (uint32_t i = 0; !e && i < numbers.count; i++) {
		struct retired_id id = {kind, numbers.list[i]};

		do
			e = check_record(count, s, id, text);
		while (!e && retired_next_part(s, &id));
	}
	free(numbers.list);
	return e;
}

enum err retired_check(struct retired_count *out, struct store *s,
		       struct err_text *text)
{
	static const uint8_t KINDS[] = {RECORD_TEXTS,	     RECORD_ACTIONS,
					RECORD_REASON,	     RECORD_ANCHOR_PAGE,
					RECORD_COUNT_RESULT, RECORD_PART};
	enum err e = ERR_OK;

	memset(out, 0, sizeof(*out));
	for (size_t i = 0; !e && i < sizeof(KINDS); i++)
		e = check_kind(out, s, KINDS[i], text);
	return e;
}
