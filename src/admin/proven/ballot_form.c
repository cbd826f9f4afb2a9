#include "admin/proven/ballot_form.h"

#include "admin/proven/internal.h"
#include "admin/proven/proof.h"
#include "base/arena.h"

#include <stdlib.h>

struct verifier {
	struct proven state;
	struct genesis head;
	struct electorate validators;
	struct proof_head proof;
	struct err_text *text;
};

json_t *ballot_form_keys(uint32_t proposal, const struct public_key *voter)
{
	struct governance_key keys[3];
	json_t *list = json_array();

	governance_key_proposal(&keys[0], proposal);
	governance_key_vote(&keys[1], RECORD_TRUSTEES, proposal);
	governance_key_public_key(&keys[2], voter);
	for (size_t i = 0; i < sizeof(keys) / sizeof(*keys); i++)
		json_push(list, json_hex(keys[i].data, keys[i].size));
	return list;
}

static enum err refute(struct verifier *v, const char *why)
{
	return err_set(v->text, ERR_CHECK_FAILED, "the ballot form %s", why);
}

/* Only a trustee's name can need a further record. */
static void ignore_lack(void *context, struct bytes key)
{
	(void)context;
	(void)key;
}

static const struct genesis *lack_genesis(void *context)
{
	(void)context;
	return NULL;
}

static enum err take_proof(struct verifier *v, const json_t *proof,
			   const struct epoch_proofs *epochs)
{
	const struct checkpoint_certificate *c = &v->proof.certificate;
	const struct hash *genesis = &v->state.genesis_hash;

	if (proof_read_head(&v->proof, proof, v->text) ||
	    c->checkpoint.height == 0 ||
	    c->checkpoint.epoch < v->validators.epoch ||
	    epochs_advance(&v->validators, c->checkpoint.epoch, epochs, genesis,
			   v->text) ||
	    checkpoint_certificate_verify(c, &v->validators, genesis,
					  epochs_check_signature, NULL))
		return refute(v, "is not certified by the validators");
	return proof_take_records(v->state.records, proof,
				  &c->checkpoint.state_root, v->text);
}

static enum err take_records(struct verifier *v, const json_t *form,
			     const struct epoch_proofs *epochs)
{
	const json_t *proofs = json_object_get(form, "proofs");
	enum err e = ERR_OK;
	uint32_t accounts;
	struct hash hash;

	if (!proof_read_network(&v->head, &accounts, &hash, form, v->text) ||
	    !hash_equal(&hash, &v->state.genesis_hash) ||
	    epochs_first(&v->validators, &v->head))
		return refute(v, "does not have this network's genesis");
	for (size_t i = 0; !e && i < json_array_size(proofs); i++)
		e = take_proof(v, json_array_get(proofs, i), epochs);
	return e;
}

static enum err conclude(struct verifier *v, json_t *out,
			 const struct ballot_form_subject *subject)
{
	struct governance_key key;
	struct proposal p;
	struct reader r;

	if (!record_proposal(&v->state, &p, subject->proposal) ||
	    !hash_equal(&p.id, &subject->id))
		return refute(v, "does not prove the proposal that it shows");
	expect_trustees(out, &v->state, &p, NULL);
	if (!json_is_object(json_object_get(out, "trustees")))
		return refute(v, "does not prove the trustees");
	if (proposal_has_key(&p) && !*json_get_text(out, "vote_key"))
		return refute(v,
			      "has a key that its trustees did not generate");
	governance_key_public_key(&key, &subject->voter);

	const struct bytes index = record_at(&v->state, &key);

	reader_init(&r, index.data, index.size);
	json_put(out, "index", json_count(read_u32(&r)));
	return r.bad ? refute(v, "was prepared for another voter") : ERR_OK;
}

enum err ballot_form_verify(json_t **out, const json_t *form,
			    const struct epoch_proofs *epochs,
			    const struct ballot_form_subject *subject,
			    struct err_text *text)
{
	struct verifier *v = mem_alloc(sizeof(*v));
	json_t *facts = json_object();

	genesis_init(&v->head);
	v->text = text;
	v->state = (struct proven){.records = json_object(),
				   .want = ignore_lack,
				   .whole_genesis = lack_genesis,
				   .genesis_hash = subject->genesis,
				   .head = &v->head};

	enum err e = take_records(v, form, epochs);

	if (!e)
		e = conclude(v, facts, subject);
	*out = e ? NULL : json_incref(facts);
	json_decref(facts);
	json_decref(v->state.records);
	genesis_fini(&v->head);
	free(v);
	return e;
}
