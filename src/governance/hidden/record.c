/* The layout of a trustees' record. SPEC hidden-votes 6.2. */
#include "governance/hidden/secret.h"

static size_t dealt_size(const struct hidden_vote *v)
{
	return v->phase == HIDDEN_ENDED ? 0
					: (size_t)v->dkg.count * GROUP_BYTES;
}

static void write_messages(struct writer *w, const struct hidden_vote *v,
			   const struct trustee *t)
{
	const struct dkg_deal *deal = &v->dkg.deals[t->number - 1];

	write_bytes(w, &v->dkg.commits[t->number - 1],
		    sizeof(struct dkg_commit));
	if (t->sent >= SENT_DEAL) {
		write_bytes(w, deal->coefficients,
			    (size_t)v->dkg.threshold * GROUP_BYTES);
		write_bytes(w, deal->shares, dealt_size(v));
	}
	if (t->sent >= SENT_CONFIRMATION)
		write_bytes(w, &t->confirmation, sizeof(t->confirmation));
	if (t->sent >= SENT_SHARE)
		write_bytes(w, &t->share, sizeof(t->share));
}

static bool has_cursor(const struct hidden_vote *v)
{
	return v->mix.verified > 0 && secret_is_shuffle(v, v->mix.step);
}

static void write_mix(struct writer *w, const struct hidden_vote *v)
{
	const struct mix *m = &v->mix;

	write_u32(w, m->ballots);
	write_u8(w, m->step);
	write_u64(w, m->received);
	write_u32(w, m->verified);
	for (uint32_t i = 0; i < v->count; i++)
		write_u8(w, v->trustees[i].abandoned);
	for (uint32_t i = 0; i <= m->step; i++) {
		write_u8(w, m->steps[i].trustee);
		if (m->steps[i].trustee > 0)
			write_bytes(w, &m->steps[i].head,
				    secret_head(v, i).size);
	}
	if (has_cursor(v))
		shuffle_cursor_write(w, &m->cursor);
}

void hidden_record_write(struct writer *w, const struct hidden_vote *v)
{
	write_u8(w, (uint8_t)v->phase);
	write_u64(w, v->deadline_ms);
	write_u32(w, v->opened);
	write_u32(w, v->spoiled);
	write_u8(w, v->credit);
	write_u8(w, v->count);
	if (v->count == 0)
		return;
	write_u8(w, v->dkg.threshold);
	write_u8(w, v->dkg.attempt);
	write_bytes(w, v->dkg.id.b, HASH_BYTES);
	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];

		write_u32(w, t->account);
		write_bytes(w, t->key.b, PUBLIC_KEY_BYTES);
		write_u8(w, t->number);
		write_u8(w, (uint8_t)t->fault);
		write_u8(w, (uint8_t)t->sent);
	}
	for (uint32_t i = 0; i < v->count; i++)
		if (v->trustees[i].sent >= SENT_COMMIT)
			write_messages(w, v, &v->trustees[i]);
	if (v->mix.ballots > 0)
		write_mix(w, v);
}

static void read_messages(struct reader *r, struct hidden_vote *v,
			  struct trustee *t)
{
	struct dkg_deal *deal = &v->dkg.deals[t->number - 1];

	read_copy(r, &v->dkg.commits[t->number - 1], sizeof(struct dkg_commit));
	if (t->sent >= SENT_DEAL) {
		read_copy(r, deal->coefficients,
			  (size_t)v->dkg.threshold * GROUP_BYTES);
		read_copy(r, deal->shares, dealt_size(v));
	}
	if (t->sent >= SENT_CONFIRMATION)
		read_copy(r, &t->confirmation, sizeof(t->confirmation));
	if (t->sent >= SENT_SHARE)
		read_copy(r, &t->share, sizeof(t->share));
}

static void read_trustee(struct reader *r, struct dkg *dkg, struct trustee *t)
{
	t->account = read_u32(r);
	read_copy(r, t->key.b, PUBLIC_KEY_BYTES);
	t->number = read_u8(r);
	t->fault = (enum trustee_fault)read_u8(r);
	t->sent = (enum trustee_sent)read_u8(r);
	r->bad |= t->fault > TRUSTEE_BARRED || t->sent > SENT_SHARE;
	if (t->number > 0)
		r->bad |= t->number != ++dkg->count;
	else
		r->bad |= t->fault == TRUSTEE_SOUND || t->sent != SENT_NOTHING;
}

static void read_trustees(struct reader *r, struct hidden_vote *v)
{
	struct dkg *dkg = &v->dkg;

	dkg->threshold = read_u8(r);
	dkg->attempt = read_u8(r);
	read_copy(r, dkg->id.b, HASH_BYTES);
	for (uint32_t i = 0; i < v->count; i++)
		read_trustee(r, dkg, &v->trustees[i]);
	/* Each new attempt follows a removal, or renews an item's key. */
	r->bad |= dkg->threshold != v->count / 2 + 1 ||
		  dkg->count < dkg->threshold ||
		  dkg->attempt > v->count - dkg->count + DKG_TRUSTEES_MAX;
	for (uint32_t i = 0; !r->bad && i < v->count; i++)
		if (v->trustees[i].sent >= SENT_COMMIT)
			read_messages(r, v, &v->trustees[i]);
}

/* No trustee takes two shuffles or two decryptions. */
static void read_step(struct reader *r, struct hidden_vote *v, uint32_t step)
{
	struct mix *m = &v->mix;
	const uint8_t number = read_u8(r);

	r->bad |= number > v->dkg.count || (number == 0 && step < m->step);
	if (number == 0)
		return;
	for (uint32_t i = step - step % v->dkg.threshold; i < step; i++)
		r->bad |= m->steps[i].trustee == number;
	m->steps[step].trustee = number;
	read_copy(r, &m->steps[step].head, secret_head(v, step).size);
}

static bool mix_fits_phase(const struct hidden_vote *v)
{
	const struct mix *m = &v->mix;
	const struct trustee *holder = secret_step_trustee(v, m->step);
	const uint64_t all = secret_all_parts(v);

	if (m->step == secret_steps(v))
		return m->steps[m->step].trustee == 0 && m->received == 0 &&
		       m->verified == 0 && v->opened <= m->ballots &&
		       v->phase == (secret_is_decrypted(v) ? HIDDEN_ENDED
							   : HIDDEN_OPENING);
	if (v->opened > 0 || (m->received & ~all) != 0 ||
	    (holder && holder->fault))
		return false;
	if (holder && m->received == all)
		return v->phase == HIDDEN_VERIFYING && m->verified < m->ballots;
	if (m->verified > 0 || (!holder && m->received != 0))
		return false;
	return v->phase == HIDDEN_TURN ||
	       (!holder && (v->phase == HIDDEN_ENDED ||
			    (v->phase == HIDDEN_QUEUED && m->step == 0)));
}

static void read_mix(struct reader *r, struct hidden_vote *v)
{
	struct mix *m = &v->mix;

	m->ballots = read_u32(r);
	m->step = read_u8(r);
	m->received = read_u64(r);
	m->verified = read_u32(r);
	r->bad |= m->ballots == 0 || m->ballots > SECRET_MEMBERS_MAX ||
		  m->step > secret_steps(v);
	for (uint32_t i = 0; i < v->count; i++) {
		struct trustee *t = &v->trustees[i];

		t->abandoned = read_u8(r);
		r->bad |= t->abandoned >=
			  SECRET_ABANDONED_MAX + (t->fault ? 1U : 0U);
	}
	for (uint32_t i = 0; !r->bad && i <= m->step; i++)
		read_step(r, v, i);
	if (has_cursor(v)) {
		shuffle_cursor_read(r, &m->cursor);
		r->bad |= m->cursor.row != m->verified;
	}
	r->bad = r->bad || !mix_fits_phase(v);
}

enum err hidden_record_read(struct hidden_vote *out, struct bytes value)
{
	struct reader r;

	memset(out, 0, sizeof(*out));
	reader_init(&r, value.data, value.size);
	out->phase = (enum hidden_phase)read_u8(&r);
	out->deadline_ms = read_u64(&r);
	out->opened = read_u32(&r);
	out->spoiled = read_u32(&r);
	out->credit = read_u8(&r);
	out->count = read_u8(&r);
	if (!hidden_phase_name(out->phase) || out->count > DKG_TRUSTEES_MAX ||
	    out->spoiled > out->opened)
		return ERR_DATA_DAMAGED;
	if (out->count > 0)
		read_trustees(&r, out);
	if (out->count > 0 && !r.bad && reader_left(&r) > 0)
		read_mix(&r, out);
	else
		r.bad |= out->phase > HIDDEN_ENDED;
	return reader_done(&r) ? ERR_OK : ERR_DATA_DAMAGED;
}
