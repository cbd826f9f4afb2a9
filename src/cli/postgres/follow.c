#include "cli/postgres/follow.h"

#include "base/clock.h"
#include "cli/core/retry.h"

#include <inttypes.h>
#include <string.h>

#define COMMIT_MS     1000u
#define COMMIT_EVENTS 20000u
#define QUIET_MS      5u

void follower_fini(struct follower *f)
{
	copier_fini(&f->copier);
	json_decref(f->ahead);
	f->ahead = NULL;
}

/* --- The stream --- */

static enum err subscribe(struct follower *f)
{
	const struct node_client *s = f->copier.node;
	json_t *params = cli_params_number("from_height", f->height), *result;
	enum err e;

	if (f->position > 0)
		json_put(params, "from_position", json_u64(f->position));
	admin_client_close(&s->cli->client);
	e = cli_ask(s->cli, "events.subscribe", params, &result, s->error);
	json_decref(result);
	f->subscribed = !e;
	f->heard = false;
	return e;
}

/* Read the next event into f->ahead, skipping events that belong to no
 * block. */
static enum err receive(struct follower *f, uint64_t wait_ms)
{
	const struct node_client *s = f->copier.node;

	while (!f->ahead) {
		json_t *params, *event;
		const enum err e = admin_client_next(s->cli->client, wait_ms,
						     &params, s->error);

		if (e)
			return e;
		event = json_object_get(params, "event");
		if (json_object_get(event, "position"))
			f->ahead = json_incref(event);
		json_decref(params);
	}
	f->heard = true;
	return ERR_OK;
}

/* The stream does not mark the end of a block. However, the node writes all
 * events of a block together, so a response on the same socket arrives after
 * the last event. ERR_OK with f->ahead unset means that the block is
 * complete. */
static enum err receive_rest(struct follower *f)
{
	const struct node_client *s = f->copier.node;
	json_t *status;
	enum err e = receive(f, QUIET_MS);

	if (e != ERR_TIMEOUT)
		return e;
	e = cli_ask(s->cli, "node.status", NULL, &status, s->error);
	json_decref(status);
	if (e)
		return e;
	e = receive(f, 0);
	return e == ERR_TIMEOUT ? ERR_OK : e;
}

/* The node disconnects a slow reader. Resubscribe at the current position
 * within the block, because a block may be too large to arrive without a
 * disconnect. */
static enum err read_ahead(struct follower *f, uint64_t target)
{
	const struct cli *cli = f->copier.node->cli;

	for (;;) {
		const bool is_last = f->height == target && f->position > 0;
		enum err e = f->subscribed ? ERR_OK : subscribe(f);

		if (!e && is_last && f->heard && !cli->remote)
			e = receive_rest(f);
		else if (!e)
			e = receive(f, cli->timeout_ms);
		if (!f->heard || !retry_covers(RETRY_OUTAGE, e))
			return e;
		f->subscribed = false;
	}
}

/* --- Blocks --- */

static bool begins_block(const json_t *event)
{
	return strcmp(json_get_text(event, "type"), "block") == 0;
}

static enum err add_ahead(struct follower *f)
{
	json_t *event = f->ahead;
	const bool is_block = begins_block(event);
	enum err e;

	if (json_get_number(event, "height") != f->height ||
	    json_get_number(event, "position") != f->position ||
	    is_block != (f->position == 0))
		return export_refuse(
			f->copier.node->error, ERR_CHECK_FAILED,
			"export from another node",
			"the node's event stream skipped event %" PRIu64
			".%" PRIu64,
			f->height, f->position);
	e = copier_add(&f->copier, event, f->hash);
	if (is_block)
		snprintf(f->hash, sizeof(f->hash), "%s",
			 json_get_text(event, "hash"));
	f->position++;
	f->added[COPIER_EVENTS]++;
	f->added[COPIER_BLOCKS] += is_block;
	f->added[COPIER_TRANSACTIONS] +=
		strcmp(json_get_text(event, "type"), "tx") == 0;
	json_decref(event);
	f->ahead = NULL;
	return e;
}

static enum err read_block(struct follower *f, uint64_t target)
{
	for (;;) {
		enum err e = read_ahead(f, target);

		if (e)
			return e;
		if (!f->ahead || (f->position > 0 && begins_block(f->ahead)))
			break;
		e = add_ahead(f);
		if (e)
			return e;
	}
	f->height++;
	f->position = 0;
	return ERR_OK;
}

static enum err commit(struct follower *f)
{
	struct export_cursor next = *f->cursor;
	enum err e = copier_flush(&f->copier);

	next.height = f->height - 1;
	memcpy(next.hash, f->hash, sizeof(next.hash));
	if (!e)
		e = schema_commit(f->copier.db, &next);
	if (e)
		return e;
	*f->cursor = next;
	for (int i = 0; i < COPIER_TABLES; i++) {
		f->committed[i] += f->added[i];
		f->added[i] = 0;
	}
	return ERR_OK;
}

static enum err tell_gap(const struct follower *f)
{
	struct admin_error *error = f->copier.node->error;
	const struct admin_error said = *error;
	const struct export_cursor *c = f->cursor;

	return export_refuse(
		error, ERR_PRUNED,
		c->height < c->first_height && !c->has_state
			? "export from an archive node, or connect "
			  "this node to such a peer; or add --from with a "
			  "height that `bcai-gov db stats` shows as stored"
			: "export from an archive node, or connect "
			  "this node to such a peer; or start another "
			  "--schema at a later height with --from",
		"cannot export beyond height %" PRIu64
		" without leaving a gap: %s",
		c->height, said.message);
}

enum err follower_advance(struct follower *f, uint64_t target)
{
	const uint64_t until_ms = clock_mono_ms() + COMMIT_MS;
	enum err e = database_run(f->copier.db, "BEGIN");

	f->height = f->cursor->height + 1;
	memcpy(f->hash, f->cursor->hash, sizeof(f->hash));
	while (!e) {
		e = read_block(f, target);
		if (f->height > target || clock_mono_ms() >= until_ms ||
		    f->added[COPIER_EVENTS] >= COMMIT_EVENTS)
			break;
	}
	if (!e)
		e = commit(f);
	return e == ERR_PRUNED ? tell_gap(f) : e;
}
