/* Queries on a trustees' record, and the messages of an honest trustee. */
#include "governance/hidden/secret.h"

const char *hidden_phase_name(uint32_t phase)
{
	static const char *const NAMES[] = {NULL,     "waiting", "commit",
					    "deal",   "confirm", "keyed",
					    "shares", "opening", "ended",
					    "queued", "turn",	 "verifying"};

	return phase <= HIDDEN_VERIFYING ? NAMES[phase] : NULL;
}

const char *trustee_fault_name(uint32_t fault)
{
	static const char *const NAMES[] = {NULL, "absent", "barred"};

	return fault <= TRUSTEE_BARRED ? NAMES[fault] : NULL;
}

const char *trustee_event_name(uint32_t event)
{
	static const char *const NAMES[] = {NULL,
					    "key generation",
					    "key generated",
					    "trustee absent",
					    "trustee barred",
					    "opening ballots",
					    "shuffle verified",
					    "decryption verified",
					    "turn abandoned",
					    "seed lost"};

	return event <= TRUSTEE_EVENT_LOST ? NAMES[event] : NULL;
}

const struct trustee *hidden_trustee(const struct hidden_vote *v,
				     const struct public_key *key)
{
	for (uint32_t i = 0; i < v->count; i++)
		if (public_key_equal(&v->trustees[i].key, key))
			return &v->trustees[i];
	return NULL;
}

/* A trustee that has abandoned turns cannot keep a step from a more reliable
 * trustee. */
static enum trustee_step awaited_of_turn(const struct hidden_vote *v,
					 const struct trustee *t)
{
	const struct trustee *holder = secret_step_trustee(v, v->mix.step);

	if (!secret_is_eligible(v, t))
		return 0;
	if (holder && holder->number == t->number)
		return TRUSTEE_ROWS;
	return !holder || t->abandoned < holder->abandoned ? TRUSTEE_HEAD : 0;
}

enum trustee_step hidden_awaited_step(const struct hidden_vote *v,
				      const struct trustee *t)
{
	if (t->fault)
		return 0;
	if (v->phase == HIDDEN_COMMIT && t->sent == SENT_NOTHING)
		return TRUSTEE_COMMIT;
	if (v->phase == HIDDEN_DEAL && t->sent == SENT_COMMIT)
		return TRUSTEE_DEAL;
	if (v->phase == HIDDEN_CONFIRM && t->sent == SENT_DEAL)
		return TRUSTEE_CONFIRM;
	if (v->phase == HIDDEN_SHARES && t->sent == SENT_CONFIRMATION)
		return TRUSTEE_SHARE;
	return v->phase == HIDDEN_TURN ? awaited_of_turn(v, t) : 0;
}

uint32_t hidden_sound_trustees(const struct hidden_vote *v)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < v->count; i++)
		count += v->trustees[i].fault == TRUSTEE_SOUND;
	return count;
}

bool hidden_secret_key(struct group_scalar *out, const struct hidden_vote *v)
{
	struct group_scalar shares[DKG_TRUSTEES_MAX];
	uint8_t numbers[DKG_TRUSTEES_MAX];
	uint32_t count = 0;

	for (uint32_t i = 0; i < v->count; i++) {
		if (v->trustees[i].sent != SENT_SHARE)
			continue;
		numbers[count] = v->trustees[i].number;
		shares[count++] = v->trustees[i].share;
	}
	if (count == 0 || count < v->dkg.threshold)
		return false;
	*out = dkg_secret_key(numbers, shares, v->dkg.threshold);
	return true;
}

/* Write the confirmation or the share, or else a complaint. Returns the step.
 */
static enum trustee_step write_from_share(struct writer *w,
					  enum trustee_step step,
					  const struct dkg *dkg,
					  uint32_t trustee,
					  const struct group_seed *seed)
{
	struct dkg_complaint complaint;
	struct group_scalar share;

	if (!dkg_make_share(&share, &complaint, dkg, trustee, seed)) {
		write_bytes(w, &complaint, sizeof(complaint));
		return TRUSTEE_COMPLAIN;
	}
	if (step == TRUSTEE_SHARE) {
		write_bytes(w, &share, sizeof(share));
	} else {
		const struct schnorr_proof proof =
			dkg_make_confirmation(share, seed);

		write_bytes(w, &proof, sizeof(proof));
	}
	group_wipe(&share, sizeof(share));
	return step;
}

enum err hidden_make_message(struct payload_trustee *out,
			     uint8_t room[TRUSTEE_MESSAGE_BYTES],
			     const struct hidden_vote *v, uint32_t number,
			     const struct trustee *t,
			     const struct group_seed *seed,
			     struct err_text *text)
{
	enum trustee_step step = hidden_awaited_step(v, t);
	const struct dkg *dkg = &v->dkg;
	struct dkg_deal deal;
	struct writer w;

	if (!step || v->phase == HIDDEN_TURN)
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u awaits nothing from this trustee",
			       number);

	const struct dkg_commit commit = dkg_make_commit(dkg, t->number, seed);

	if (step != TRUSTEE_COMMIT &&
	    memcmp(&commit, &dkg->commits[t->number - 1], sizeof(commit)) != 0)
		return err_set(text, ERR_KEY_DAMAGED,
			       "the seed for proposal %u does not match the "
			       "trustee's commitment",
			       number);
	writer_init(&w, room, TRUSTEE_MESSAGE_BYTES);
	if (step == TRUSTEE_COMMIT) {
		write_bytes(&w, &commit, sizeof(commit));
	} else if (step == TRUSTEE_DEAL) {
		dkg_make_deal(&deal, dkg, t->number, seed);
		dkg_deal_write(&w, dkg, &deal);
	} else {
		step = write_from_share(&w, step, dkg, t->number, seed);
	}
	*out = (struct payload_trustee){.proposal = number,
					.step = step,
					.round = dkg->attempt,
					.data = {room, w.size}};
	return ERR_OK;
}
