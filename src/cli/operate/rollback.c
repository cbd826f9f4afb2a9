#include "cli/operate/rollback.h"

#include "base/clock.h"
#include "cli/remote/remote.h"

#include <inttypes.h>
#include <stdio.h>

/* A node can report that it is in sync while it lacks the last few blocks. */
#define LAG_MAX_MS 10000u

/* The responses are not displayed, so they need no note about proofs. */
static enum err request(struct cli *cli, const char *method, json_t *params,
			json_t **result, struct admin_error *error)
{
	enum err e;

	if (!cli->remote)
		return cli_ask(cli, method, params, result, error);
	e = remote_ask_raw(cli->remote, method, params, result, error);
	json_decref(params);
	return e;
}

static void note(struct seen_block *out, const json_t *o, const char *hash,
		 const char *time)
{
	*out = (struct seen_block){.height = json_get_number(o, "height"),
				   .time_ms = json_get_number(o, time)};
	out->is_known = json_get_hash(json_object_get(o, hash), &out->hash);
}

void rollback_note_block(struct seen_block *out, const json_t *event)
{
	note(out, event, "hash", "time_ms");
}

enum err rollback_note_latest(struct seen_block *out, struct cli *cli,
			      struct admin_error *error)
{
	json_t *status = NULL;
	const enum err e = request(cli, "node.status", NULL, &status, error);

	if (!e)
		note(out, status, "block_hash", "block_time_ms");
	json_decref(status);
	return e;
}

/* True if the node is below the block's height and will not get that block. */
static bool has_lost_block(struct seen_block *seen, const json_t *status)
{
	const uint64_t height = json_get_number(status, "height");
	const bool is_below = height < seen->height;

	/* Block times never decrease within a history. */
	if (is_below && height > 0 &&
	    json_get_number(status, "block_time_ms") > seen->time_ms)
		return true;
	if (!is_below || !json_get_flag(status, "synced") ||
	    !json_get_flag(status, "quorum") ||
	    json_get_number(status, "sync_target") >= seen->height) {
		seen->missing_since_ms = 0;
		return false;
	}
	if (!seen->missing_since_ms)
		seen->missing_since_ms = clock_mono_ms();
	return clock_mono_ms() - seen->missing_since_ms >= LAG_MAX_MS;
}

static enum err refuse(const struct seen_block *seen, struct admin_error *error)
{
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, &seen->hash);
	admin_error_set(error, ERR_CHECK_FAILED, NULL);
	snprintf(error->message, sizeof(error->message),
		 "the node's history was rolled back: it no longer contains "
		 "block %" PRIu64 " with hash %.16s",
		 seen->height, hex);
	snprintf(error->hint, sizeof(error->hint),
		 "events that were already shown may be void; start again with "
		 "--from and the height to which the node was restored");
	return ERR_CHECK_FAILED;
}

static enum err compare(const struct seen_block *seen, const json_t *o,
			const char *field, struct admin_error *error)
{
	struct hash hash;

	return json_get_hash(json_object_get(o, field), &hash) &&
			       hash_equal(&hash, &seen->hash)
		       ? ERR_OK
		       : refuse(seen, error);
}

/* The next block is requested because the node may have pruned the block that
 * was seen. */
static enum err compare_parent(const struct seen_block *seen, struct cli *cli,
			       struct admin_error *error)
{
	json_t *block = NULL;
	enum err e = request(cli, "block.get",
			     cli_params_number("height", seen->height + 1),
			     &block, error);

	if (!e)
		e = compare(seen, block, "parent", error);
	json_decref(block);
	return e;
}

enum err rollback_check(struct seen_block *seen, struct cli *cli,
			struct admin_error *error)
{
	json_t *status = NULL;
	uint64_t height;
	enum err e;

	if (!seen->is_known || seen->height == 0)
		return ERR_OK;
	e = request(cli, "node.status", NULL, &status, error);
	height = json_get_number(status, "height");
	if (e)
		seen->missing_since_ms = 0;
	else if (has_lost_block(seen, status))
		e = refuse(seen, error);
	else if (height == seen->height)
		e = compare(seen, status, "block_hash", error);
	else if (height > seen->height)
		e = compare_parent(seen, cli, error);
	else
		e = cli_error_set(error, ERR_NOT_READY,
				  "it is behind the last block that was seen");
	json_decref(status);
	return e;
}
