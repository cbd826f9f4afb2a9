/* The sequence of state sync steps, with retries on other peers after a
 * failure. */
#include "statesync/steps.h"

#include <fcntl.h>
#include <string.h>

/* ERR_NO_SOURCE: another round may bring it. */
static enum err take(struct join_peers *s, struct snapshot_file **file,
		     struct join_source *by, struct err_text *text)
{
	const uint32_t gave = by->peer->chunks;
	const struct snapshot_head *head;
	struct electorate validators;
	enum err e;

	epoch_chain_validators(&by->lineage, &validators, by->lineage.last);
	join_peers_prefer(s, &validators);
	e = download(s, file, by, text);
	if (e == ERR_NO_SOURCE && by->peer->chunks == gave &&
	    ++by->broken_offers >= BROKEN_OFFERS_MAX)
		join_source_drop(s, by,
				 "did not send the snapshot that it offered");
	if (e)
		return e;
	head = (*file)->head;
	/* After the last block of an epoch the node starts in the next. */
	if (!offers_prove(s, by,
			  head->header.epoch + block_seals(&head->header)))
		return ERR_NO_SOURCE;
	e = s->order->anchors ? anchor_audit(s, *file, by, text) : ERR_OK;
	if (e || s->order->compare_only)
		return e;
	s->result->checkpoint = head->certificate.checkpoint;
	s->result->bytes = head->bytes;
	s->result->chunks = head->count;
	return install(s, *file, by, text);
}

/* Having no offer is not a failure if no peer ever had a snapshot, as in a new
 * network. */
static enum err without_offer(const struct join_peers *s, bool begun,
			      struct err_text *text)
{
	const struct join_source *faulty = NULL, *outdated = NULL;
	bool reached = false, doubted = false, dropped = false;
	enum err e = ERR_NO_SOURCE;

	for (size_t i = s->count; i-- > 0;) {
		const struct join_source *p = &s->list[i];

		reached |= p->up && !p->dropped;
		dropped |= p->dropped;
		doubted |= p->named && p->offer.height > 0 && !p->confirmed;
		if (p->peer->fault.text[0])
			faulty = p;
		if (p->vouched && !p->confirmed && !p->dropped &&
		    p->offer.height > 0)
			outdated = p;
	}
	if (reached && !begun)
		e = s->order->witness_count > 0 &&
				    (doubted || !s->order->may_replay)
			    ? ERR_CHECK_FAILED
			    : ERR_OK;
	if (e && outdated)
		return err_set(
			text, ERR_NO_SOURCE,
			"peer %s matches the trusted checkpoint, but its "
			"snapshot is from an earlier consensus epoch; "
			"any transaction triggers a new snapshot",
			outdated->name);
	s->result->inconclusive = e == ERR_CHECK_FAILED && !dropped;
	if (e && faulty)
		return err_set(text, e, "peer %s %.180s", faulty->name,
			       faulty->peer->fault.text);
	if (e == ERR_CHECK_FAILED)
		return err_set(text, e,
			       "no peer has a state snapshot that can be "
			       "verified against the trusted checkpoint");
	return e ? err_set(text, e, "no peer responded") : ERR_OK;
}

static enum err run_rounds(struct join_peers *s, struct snapshot_file **file,
			   struct err_text *text)
{
	enum err e = ERR_NO_SOURCE;

	for (bool begun = false; e == ERR_NO_SOURCE; begun = true) {
		struct join_source *by = NULL;

		e = offers_choose(
			s, &by, *file ? (*file)->head->header.height : 0, text);
		if (!e && !by)
			return without_offer(s, begun, text);
		s->result->compared = e == ERR_OK;
		if (e || (s->order->compare_only &&
			  (!s->order->anchors || by->offer.height == 0)))
			return e;
		e = take(s, file, by, text);
	}
	return e;
}

enum err join_run(struct join_result *out, const struct join_order *order,
		  struct err_text *text)
{
	struct snapshot_file *file = NULL;
	struct join_peers *s = NULL;
	char path[FILE_PATH_BYTES];
	enum err e = file_make_folder(path, order->data_dir, JOIN_FOLDER, text);

	memset(out, 0, sizeof(*out));
	if (!e)
		e = file_path(path, order->data_dir, JOIN_SNAPSHOT);
	/* An unreadable partial download is started again. */
	if (!e && snapshot_file_open(&file, path, O_RDWR, &order->genesis_hash,
				     NULL) != ERR_OK)
		file = NULL;
	if (!e)
		e = join_peers_open(&s, out, order, text);
	if (!e && (!order->compare_only || order->witness_count > 0 ||
		   order->anchors))
		e = run_rounds(s, &file, text);
	if (!e && order->needs_all_blocks)
		e = full_history_check(s, text);
	join_peers_close(&s);
	snapshot_file_close(&file);
	/* The next run would resume this snapshot and repeat the verdict,
	 * although a newer state may decide it. */
	if ((e == ERR_NOT_PROVEN || e == ERR_CHECK_FAILED) &&
	    out->audit.is_done && !out->audit.needs_consent) {
		const enum err removal =
			file_remove_tree(order->data_dir, JOIN_SNAPSHOT, text);

		return removal ? removal : e;
	}
	return e;
}
