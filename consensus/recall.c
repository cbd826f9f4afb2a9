/* Signing-history recovery (SPEC consensus 16).
 *
 * The sign log may be an old copy or newly created. Other validators store
 * messages that this node's key signed and that the log lacks, so the node
 * requests them before it signs. Only valid signatures count; a faulty peer can
 * do no more than withhold its own response. */
#include "base/assert.h"
#include "consensus/state.h"

#include <string.h>

#define INTERVAL_SHIFT 4u
/* Request rounds for a peer whose response is not needed for signing. */
#define LATE_ROUNDS 6u

static uint64_t own_weight(const struct consensus *c)
{
	return c->voters.voters[c->config.me].weight;
}

static bool have_all_told(const struct consensus *c)
{
	/* Every step gets here, and counting is cheaper than adding weights. */
	return voter_set_count(&c->recall.told) + 1 == c->voters.count ||
	       electorate_weight(&c->voters, &c->recall.told) + own_weight(c) ==
		       c->voters.total;
}

/* Once all validators have responded, the history is known for every view.
 * Until then the node skips the views that are in doubt; see judge(). */
static bool is_held_up(const struct consensus *c)
{
	return c->recall.open || c->view < c->from_view;
}

/* A validator that connects after signing began may still have records that the
 * log lacks. */
static bool is_asking(const struct consensus *c)
{
	return c->config.recalls && c->config.me != CONSENSUS_OBSERVER &&
	       !c->root.seals && (is_held_up(c) || !have_all_told(c));
}

void recall_missing(const struct consensus *c, struct voter_set *who)
{
	memset(who, 0, sizeof(*who));
	for (uint32_t i = 0; i < c->voters.count; i++) {
		if (is_asking(c) && i != c->config.me &&
		    !voter_set_has(&c->recall.told, i))
			voter_set_add(who, i);
	}
}

static void sign_from(struct consensus *c, uint64_t view)
{
	c->from_view = view;
	record_from(c, view);
}

void recall_begin(struct consensus *c)
{
	if (!c->config.recalls || c->config.me == CONSENSUS_OBSERVER)
		return;
	c->recall.open = true;
	c->recall.ask_ms = c->now_ms;
	c->recall.root_view = c->root.view;
	if (c->config.log_is_old)
		recall_found(c);
	if (c->config.is_new_epoch && c->from_view == UINT64_MAX)
		sign_from(c, c->view);
}

/* A validator that is a quorum alone has completed its recovery without any
 * response, so a pause reopens it. A log that was replaced is unknown again
 * only if the pause rests on a proof. */
void recall_set_paused(struct consensus *c, const struct consensus_event *ev)
{
	c->is_paused = ev->is_paused;
	if (!c->is_paused || c->recall.known_view == 0 ||
	    own_weight(c) < electorate_quorum(&c->voters))
		return;
	c->recall.open = true;
	if (ev->is_log_refuted && c->from_view != 0 &&
	    c->from_view != UINT64_MAX)
		recall_found(c);
}

/* A key signs in the next epoch only after the block that ends this epoch is
 * finalised. If that had happened before this process started, a quorum would
 * have reported a later view. An observer has sent no requests. */
bool consensus_signed_before(const struct consensus *c, uint64_t view)
{
	if (MUTANT(SEAL_FORGETS))
		return false;
	if (c->config.me == CONSENSUS_OBSERVER)
		return true;
	return c->config.recalls &&
	       (c->recall.open || view <= c->recall.known_view);
}

/* The log has no records up to the last finalised view, and this node signs
 * nothing below from_view. */
bool recall_settled(const struct consensus *c, uint64_t view)
{
	return c->config.recalls &&
	       (view <= c->recall.root_view ||
		(c->from_view != UINT64_MAX && view < c->from_view));
}

/* A validator that has not responded may know later views than all others. */
bool recall_explains(const struct consensus *c, uint64_t view)
{
	return c->config.recalls &&
	       (c->recall.open || view <= c->recall.known_view ||
		!have_all_told(c));
}

void recall_found(struct consensus *c)
{
	if (c->from_view != UINT64_MAX) {
		c->from_view = UINT64_MAX;
		record_from(c, 0);
	}
	c->recall.open = true;
	c->recall.listen_ms = 0;
	c->recall.rounds = 0;
	c->recall.ask_ms = c->now_ms;
}

static void ask(struct consensus *c)
{
	uint32_t shift = c->recall.rounds < INTERVAL_SHIFT ? c->recall.rounds
							   : INTERVAL_SHIFT;

	c->recall.rounds++;
	c->recall.asked_ms = c->now_ms;
	c->recall.ask_ms = is_held_up(c) || c->recall.rounds < LATE_ROUNDS
				   ? c->now_ms + (c->config.delta_ms << shift)
				   : CONSENSUS_NEVER;
	for (uint32_t i = 0; i < c->voters.count; i++) {
		if (i != c->config.me && !voter_set_has(&c->recall.told, i))
			output_recall(c, i, c->resume_view);
	}
}

/* A second process with this key receives the request through the same peers
 * and responds to it. Wait two more round trips for that response. */
static bool has_listened(struct consensus *c)
{
	uint64_t trip_ms = c->now_ms - c->recall.asked_ms;

	if (trip_ms > c->config.delta_ms)
		trip_ms = c->config.delta_ms;
	if (c->recall.listen_ms == 0)
		c->recall.listen_ms = c->now_ms + 2 * trip_ms;
	return c->now_ms >= c->recall.listen_ms;
}

/* A connected validator responds within two message delays. Wait for it,
 * because it may be the only validator that has a record. */
static uint64_t others_due(const struct consensus *c)
{
	for (uint32_t i = 0; i < c->voters.count; i++) {
		if (voter_set_has(&c->recall.up, i) &&
		    !voter_set_has(&c->recall.told, i))
			return c->recall.up_ms + 2 * c->config.delta_ms;
	}
	return 0;
}

/* Decide whether enough validators have responded.
 *
 * With an intact log, the responders and this node must form a quorum. More
 * cannot be required, because the others may be unable to proceed without this
 * node's vote.
 *
 * With an old log, all other validators must respond, or else a quorum of them.
 * The key can only have signed in a view that it entered with a certificate of
 * the previous view. An honest signer of that certificate is among the
 * responders and has reported that view or a later view. So the key signed
 * nothing beyond the view after the reported view.
 *
 * After a confirmation, the silent validators are taken to have no record. If
 * that is wrong, this node is one of the f faulty validators. */
static void judge(struct consensus *c)
{
	uint64_t told = electorate_weight(&c->voters, &c->recall.told);
	uint64_t quorum = electorate_quorum(&c->voters);
	bool all = have_all_told(c) ||
		   (c->recall.is_confirmed && told + own_weight(c) >= quorum);
	bool is_old = c->from_view == UINT64_MAX;

	if (is_old && !all && told < quorum)
		return;
	if (!is_old && c->recall.open && told + own_weight(c) < quorum)
		return;
	if (c->recall.open && (!has_listened(c) || c->now_ms < others_due(c)))
		return;
	if (is_old)
		sign_from(c, c->view + (all ? 0 : 2));
	else if (all && c->view < c->from_view)
		sign_from(c, c->view);
	if (c->recall.open)
		c->recall.known_view = c->view + 1;
	c->recall.open = false;
}

void recall_run(struct consensus *c)
{
	if (!is_asking(c))
		return;
	if (c->now_ms >= c->recall.ask_ms)
		ask(c);
	if (is_held_up(c) && !c->is_paused)
		judge(c);
}

uint64_t recall_next(const struct consensus *c)
{
	const uint64_t until_ms[] = {c->recall.listen_ms, others_due(c)};
	uint64_t next_ms = c->recall.ask_ms;

	if (!is_asking(c))
		return CONSENSUS_NEVER;
	for (size_t i = 0; c->recall.open && i < 2; i++) {
		if (until_ms[i] > c->now_ms && until_ms[i] < next_ms)
			next_ms = until_ms[i];
	}
	return next_ms;
}

static enum err drop(struct consensus *c, enum consensus_reason why,
		     uint32_t voter)
{
	reasons_judge_voter(c, MATTER_MESSAGE, c->view, why, voter);
	return why == WHY_NO_VALIDATOR ? ERR_NOT_VALIDATOR
	       : why == WHY_TOO_OFTEN  ? ERR_BUSY
				       : ERR_STALE;
}

static bool is_other(const struct consensus *c, uint32_t voter)
{
	return voter < c->voters.count && voter != c->config.me;
}

void recall_again(struct consensus *c)
{
	c->recall.rounds = 0;
	if (is_asking(c))
		c->recall.ask_ms = c->now_ms;
}

/* A peer has connected. Repeat the request, because earlier ones were lost. */
enum err recall_peer(struct consensus *c, const struct consensus_event *ev)
{
	if (!is_other(c, ev->from))
		return drop(c, WHY_NO_VALIDATOR, ev->from);
	if (!is_asking(c) || voter_set_has(&c->recall.told, ev->from))
		return ERR_OK;
	if (!voter_set_has(&c->recall.up, ev->from)) {
		voter_set_add(&c->recall.up, ev->from);
		c->recall.up_ms = c->now_ms;
	}
	c->recall.asked_ms = c->now_ms;
	if (c->recall.ask_ms == CONSENSUS_NEVER) {
		c->recall.rounds = 1;
		c->recall.ask_ms = c->now_ms + c->config.delta_ms;
	}
	output_recall(c, ev->from, c->resume_view);
	return ERR_OK;
}

/* --- Responding to a request --- */

/* The certificate with which this node entered its view, or NULL. */
static const struct certificate *entry(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view - 1);

	for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
		if (slot_certificate(s, (enum vote_kind)k))
			return slot_certificate(s, (enum vote_kind)k);
	}
	return c->has_root_certificate ? &c->root_certificate : NULL;
}

static void tell_block(struct writer *w, const struct held_block *block)
{
	block_header_write(w, &block->header);
	write_bytes(w, block->signature.b, SIGNATURE_BYTES);
}

static void tell_vote(struct writer *w, const struct slot *s,
		      const struct vote *vote)
{
	const struct held_block *block = NULL;

	for (int i = 0; i < 2 && vote->what.kind == VOTE_NOTARIZE; i++) {
		if (s->blocks[i].held && s->blocks[i].is_signed &&
		    hash_equal(&s->blocks[i].digest, &vote->what.digest))
			block = &s->blocks[i];
	}
	write_u8(w, block || vote->what.kind != VOTE_NOTARIZE ? RECORD_VOTE
							      : RECORD_BARE);
	vote_write(w, vote);
	if (block)
		tell_block(w, block);
}

/* Write everything that this validator signed in the view. Returns false if
 * there is nothing. */
static bool tell_view(const struct consensus *c, struct writer *w,
		      const struct slot *s, uint32_t voter)
{
	const struct held_block *own = &s->blocks[0];
	size_t before = w->size;

	if (own->held && own->is_signed && own->header.proposer == voter) {
		write_u8(w, RECORD_PROPOSAL);
		tell_block(w, own);
	}
	for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
		struct vote vote = {.voter = voter};

		if (!slot_vote(s, voter, (enum vote_kind)k, &vote.what,
			       &vote.signature))
			continue;
		vote.what.epoch = c->voters.epoch;
		tell_vote(w, s, &vote);
	}
	return w->size > before;
}

/* The latest views are sufficient, because the certificate of the current view
 * supersedes earlier views. A node that has not read all of its own sign log
 * does not respond, because its response would be incomplete. */
enum err recall_answer(struct consensus *c, const struct consensus_event *ev)
{
	const struct certificate *led = entry(c);
	struct output *out = &c->out;
	uint32_t views = 0;
	struct writer w;

	if (!is_other(c, ev->from) || ev->request.epoch != c->voters.epoch)
		return drop(c, WHY_NO_VALIDATOR, ev->from);
	if (c->lent)
		return drop(c, WHY_LOG_AHEAD, ev->from);
	if (c->recall.answered_ms[ev->from] != 0 &&
	    c->now_ms - c->recall.answered_ms[ev->from] <
		    c->config.delta_ms / 16)
		return drop(c, WHY_TOO_OFTEN, ev->from);
	c->recall.answered_ms[ev->from] = c->now_ms;
	writer_init(&w, out->told, sizeof(out->told));
	if (led) {
		write_u8(&w, RECORD_CERTIFICATE);
		certificate_write(&w, led);
	}
	for (uint64_t v = c->views.limit; v-- > c->views.low && v > 0;) {
		const struct slot *s = views_peek(&c->views, v);

		if (v < ev->request.view || views == RECALL_VIEWS)
			break;
		views += s && tell_view(c, &w, s, ev->from);
	}
	assert(!w.bad);
	out->told_size = w.size;
	output_records(c, ev->from);
	return ERR_OK;
}

/* --- Processing responses --- */

static void statement_of(const struct consensus *c, const struct record *r,
			 struct statement *out)
{
	*out = r->vote.what;
	if (r->type != RECORD_PROPOSAL)
		return;
	out->kind = VOTE_PROPOSAL;
	out->epoch = r->header.epoch;
	out->view = r->header.view;
	block_digest(&out->digest, &c->config.genesis, &r->header);
}

static bool is_known(const struct consensus *c, struct slot *s,
		     const struct statement *what)
{
	struct signature signature;
	struct statement own;

	if (what->kind == VOTE_PROPOSAL)
		return slot_block(s, &what->digest) != NULL;
	return slot_vote(s, c->config.me, what->kind, &own, &signature) &&
	       hash_equal(&own.digest, &what->digest);
}

/* Add a recovered message to the sign log as if it had been recorded when it
 * was signed. */
static void learn(struct consensus *c, const struct record *r,
		  struct bytes record)
{
	struct statement what;
	struct slot *s;

	statement_of(c, r, &what);
	s = views_slot(&c->views, what.view);
	if (!s || what.view <= c->root.view || what.view < c->resume_view ||
	    is_known(c, s, &what) || MUTANT(LOG_TRUSTED))
		return;
	recall_found(c);
	output_record(c, record.data, record.size);
	record_keep(c, s, r);
}

/* Returns false if the record's view is beyond this node's window. */
static bool take(struct consensus *c, const struct record *r,
		 struct bytes record)
{
	if (r->type != RECORD_CERTIFICATE) {
		learn(c, r, record);
		return true;
	}
	(void)receive_certificate(c, &r->certificate);
	return r->view < c->views.limit;
}

bool consensus_wants_records(const struct consensus *c)
{
	return is_asking(c) && !c->lent;
}

bool consensus_records_are_ahead(const struct consensus *c,
				 struct bytes records)
{
	struct record first;
	struct reader r;

	reader_init(&r, records.data, records.size);
	return record_read(&first, &r) && first.view > c->root.view + 1;
}

enum err recall_take(struct consensus *c, const struct consensus_event *ev)
{
	bool reaches = true;
	struct record record;
	struct reader r;

	if (!is_other(c, ev->from))
		return drop(c, WHY_NO_VALIDATOR, ev->from);
	if (!consensus_wants_records(c))
		return drop(c, WHY_UNASKED, ev->from);
	reader_init(&r, ev->records.data, ev->records.size);
	while (reader_left(&r) > 0 && reaches && output_has_room(c)) {
		const uint8_t *data =
			ev->records.data + ev->records.size - reader_left(&r);

		if (!record_read(&record, &r))
			return drop(c, WHY_UNASKED, ev->from);
		/* A response to an earlier consensus instance. */
		if (record.epoch != c->voters.epoch)
			return drop(c, WHY_OTHER_EPOCH, ev->from);
		reaches = take(
			c, &record,
			(struct bytes){data, (size_t)(ev->records.data +
						      ev->records.size -
						      reader_left(&r) - data)});
	}
	/* If the window or this step was full, the peer gets another
	 * request. */
	if (reaches && reader_left(&r) == 0)
		voter_set_add(&c->recall.told, ev->from);
	return ERR_OK;
}

static enum err verify_record(const struct record *r, uint32_t asker,
			      const struct electorate *voters,
			      const struct hash *genesis, verify_fn verify,
			      void *context)
{
	struct statement block = {.kind = VOTE_PROPOSAL,
				  .epoch = r->header.epoch,
				  .view = r->header.view};
	bool has_block =
		r->type == RECORD_PROPOSAL ||
		(r->type == RECORD_VOTE && r->vote.what.kind == VOTE_NOTARIZE);
	enum err e = ERR_OK;

	if (r->type == RECORD_FROM)
		return ERR_PEER_MALFORMED;
	if (r->type == RECORD_CERTIFICATE)
		return certificate_verify(&r->certificate, voters, genesis,
					  verify, context);
	block_digest(&block.digest, genesis, &r->header);
	if (has_block)
		e = statement_verify(&block, r->header.proposer, &r->proposal,
				     voters, genesis, verify, context);
	if (e != ERR_OK)
		return e;
	if (r->type == RECORD_PROPOSAL)
		return r->header.proposer == asker ? ERR_OK
						   : ERR_PEER_MALFORMED;
	if (r->vote.voter != asker ||
	    (has_block && !hash_equal(&block.digest, &r->vote.what.digest)))
		return ERR_PEER_MALFORMED;
	return statement_verify(&r->vote.what, asker, &r->vote.signature,
				voters, genesis, verify, context);
}

enum err consensus_records_verify(struct bytes records, uint32_t asker,
				  const struct electorate *voters,
				  const struct hash *genesis, verify_fn verify,
				  void *context)
{
	struct record record;
	enum err e = ERR_OK;
	struct reader r;

	if (records.size > RECALL_BYTES) /* Bounds the verification time. */
		return ERR_PEER_MALFORMED;
	reader_init(&r, records.data, records.size);
	while (e == ERR_OK && reader_left(&r) > 0) {
		if (!record_read(&record, &r))
			return ERR_PEER_MALFORMED;
		e = verify_record(&record, asker, voters, genesis, verify,
				  context);
	}
	return e;
}
