/* Layouts and sizes in the transactions of hidden votes. */
#include "governance/hidden/form.h"

#include "crypto/decryption.h"
#include "crypto/dkg.h"
#include "crypto/shuffle.h"

void hidden_field_write(uint8_t out[HIDDEN_FIELD_BYTES],
			const struct hidden_field *field)
{
	struct writer w;

	writer_init(&w, out, HIDDEN_FIELD_BYTES);
	write_bytes(&w, field->key.b, GROUP_BYTES);
	write_u32(&w, field->voter);
	write_bytes(&w, &field->encrypted, sizeof(field->encrypted));
}

bool hidden_field_read(struct hidden_field *out, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	read_copy(&r, out->key.b, GROUP_BYTES);
	out->voter = read_u32(&r);
	read_copy(&r, &out->encrypted, sizeof(out->encrypted));
	return reader_done(&r);
}

uint32_t payload_hidden_ballots(const struct payload *p)
{
	uint32_t count = 0;

	if (p->kind != PAYLOAD_VOTE || p->vote.count > LIMIT_TX_BALLOTS)
		return 0;
	for (uint32_t i = 0; i < p->vote.count; i++)
		count += ballot_is_hidden(&p->vote.ballots[i]);
	return count;
}

static bool is_proven(const struct ballot *b)
{
	struct hidden_field field;
	struct vote_context vote;

	if (!hidden_field_read(&field, b->hidden))
		return false;
	vote_context_init(&vote, &b->id, field.key);
	return ballot_verify(&field.encrypted, &vote, field.voter);
}

bool payload_ballots_are_proven(const struct payload *p)
{
	for (uint32_t i = 0; p->kind == PAYLOAD_VOTE && i < p->vote.count; i++)
		if (ballot_is_hidden(&p->vote.ballots[i]) &&
		    !is_proven(&p->vote.ballots[i]))
			return false;
	return true;
}

enum err hidden_check_ballot_form(const struct ballot *b, struct err_text *text)
{
	if (b->hidden.size != HIDDEN_FIELD_BYTES)
		return err_set(text, ERR_MALFORMED,
			       "the hidden ballot has %zu bytes; expected %zu",
			       b->hidden.size, HIDDEN_FIELD_BYTES);
	if (b->choice != CHOICE_HIDDEN || !b->has_id || b->reason.size > 0 ||
	    b->marks.size > 0)
		return err_set(
			text, ERR_MALFORMED,
			"a hidden ballot needs the choice %u and the "
			"proposal's id, and cannot have a reason or marks",
			CHOICE_HIDDEN);
	return ERR_OK;
}

enum err privacy_check_form(uint32_t privacy, struct err_text *text)
{
	return privacy_name(privacy)
		       ? ERR_OK
		       : err_set(text, ERR_MALFORMED, "unknown privacy mode %u",
				 privacy);
}

const char *trustee_step_name(uint32_t step)
{
	static const char *const NAMES[] = {NULL,      "commit",   "deal",
					    "confirm", "complain", "share",
					    "head",    "rows",	   "lost"};

	return step <= TRUSTEE_LOST ? NAMES[step] : NULL;
}

static bool has_rows(size_t size, size_t row)
{
	return size > HASH_BYTES && (size - HASH_BYTES) % row == 0 &&
	       (size - HASH_BYTES) / row <= TRUSTEE_PART_ROWS;
}

static bool has_possible_size(enum trustee_step step, size_t size)
{
	switch (step) {
	case TRUSTEE_COMMIT:
		return size == sizeof(struct dkg_commit);
	case TRUSTEE_DEAL:
		return size > GROUP_BYTES && size % GROUP_BYTES == 0 &&
		       size <= sizeof(struct dkg_deal);
	case TRUSTEE_CONFIRM:
		return size == sizeof(struct schnorr_proof);
	case TRUSTEE_COMPLAIN:
		return size == sizeof(struct dkg_complaint);
	case TRUSTEE_SHARE:
		return size == sizeof(struct group_scalar);
	case TRUSTEE_HEAD:
		return size == sizeof(struct shuffle_head) ||
		       size == sizeof(struct decryption_row);
	case TRUSTEE_LOST:
		return size == 0;
	case TRUSTEE_ROWS:
		break;
	}
	return has_rows(size, sizeof(struct shuffle_row)) ||
	       has_rows(size, sizeof(struct decryption_row));
}

enum err trustee_check_form(const struct payload_trustee *p,
			    struct err_text *text)
{
	const char *name = trustee_step_name(p->step);

	if (!name)
		return err_set(text, ERR_MALFORMED, "trustee: unknown step %u",
			       p->step);
	if (p->round > UINT8_MAX ||
	    p->part >= (p->step == TRUSTEE_ROWS ? TRUSTEE_PARTS_MAX : 1))
		return err_set(text, ERR_MALFORMED,
			       "trustee: the step \"%s\" has no round %u or no "
			       "part %u",
			       name, p->round, p->part);
	if (!has_possible_size((enum trustee_step)p->step, p->data.size))
		return err_set(text, ERR_MALFORMED,
			       "trustee: the step \"%s\" cannot have %zu bytes",
			       name, p->data.size);
	return ERR_OK;
}
