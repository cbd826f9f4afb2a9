#include "proto/codec_validators.h"

#include "proto/codec_action.h"
#include "proto/data.h"

#include <string.h>

static const struct public_key NOBODY;
static const struct signature NO_PROOF;

/* ---- Checks ---- */

/* Accept only the characters of a host name or an IP address. */
static bool is_host(struct bytes host)
{
	static const char marks[] = ".-_:";

	for (size_t i = 0; i < host.size; i++) {
		uint8_t c = host.data[i];

		if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') &&
		    !(c >= '0' && c <= '9') &&
		    !memchr(marks, c, sizeof(marks) - 1))
			return false;
	}
	return true;
}

static enum err check_declare(const struct payload_declare *d,
			      struct err_text *text)
{
	if (d->host.size > LIMIT_HOST_BYTES)
		return err_set(
			text, ERR_TOO_LARGE,
			"declare: the host name has %zu bytes; the limit is %u",
			d->host.size, LIMIT_HOST_BYTES);
	if (!is_host(d->host) || d->port > UINT16_MAX ||
	    (d->host.size > 0) != (d->port > 0))
		return err_set(
			text, ERR_MALFORMED,
			"declare: invalid host or port; give both or neither");
	if (d->protocol == 0 || d->height == 0)
		return err_set(text, ERR_MALFORMED,
			       "declare: the protocol version or the "
			       "checkpoint height is missing");
	return ERR_OK;
}

enum err codec_check_validators(const struct payload *p, struct err_text *text)
{
	if (p->kind == PAYLOAD_DECLARE)
		return check_declare(&p->declare, text);
	if (p->kind == PAYLOAD_EVIDENCE && p->evidence.raw.size == 0)
		return err_set(text, ERR_MALFORMED,
			       "the evidence must not be empty");
	if (p->kind == PAYLOAD_EVIDENCE &&
	    p->evidence.raw.size > LIMIT_EVIDENCE_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the evidence has %zu bytes; the limit is %u",
			       p->evidence.raw.size, LIMIT_EVIDENCE_BYTES);
	return ERR_OK;
}

/* ---- From protobuf ---- */

/* An absent owner is encoded as an empty field, never as zeros. */
static bool take_owner(struct public_key *out, ProtobufCBinaryData data)
{
	return data.len == 0 || (data_take(out->b, PUBLIC_KEY_BYTES, data) &&
				 !public_key_equal(out, &NOBODY));
}

static bool take_declare(struct payload_declare *out,
			 const Bcai__Tx__Declare *pb)
{
	memset(out, 0, sizeof(*out));
	out->host = data_text(pb->host);
	out->port = pb->port;
	out->protocol = pb->protocol;
	out->height = pb->height;
	return take_owner(&out->owner, pb->owner) &&
	       data_take(out->checkpoint.b, HASH_BYTES, pb->checkpoint);
}

static bool take_replace(struct payload_replace *out,
			 const Bcai__Tx__Replace *pb)
{
	memset(out, 0, sizeof(*out));
	return data_take(out->old.b, PUBLIC_KEY_BYTES, pb->old) &&
	       data_take(out->signature.b, SIGNATURE_BYTES, pb->signature) &&
	       take_owner(&out->owner, pb->owner);
}

static bool has_proof(const struct payload_sponsor *s)
{
	return memcmp(&s->proof, &NO_PROOF, sizeof(NO_PROOF)) != 0;
}

static bool take_sponsor(struct payload_sponsor *out,
			 const Bcai__Tx__Sponsor *pb)
{
	memset(out, 0, sizeof(*out));
	return data_take(out->node.b, PUBLIC_KEY_BYTES, pb->node) &&
	       (pb->proof.len == 0 ||
		(data_take(out->proof.b, SIGNATURE_BYTES, pb->proof) &&
		 has_proof(out)));
}

bool codec_take_validators(struct payload *out, const Bcai__Tx__TxBody *pb)
{
	if (out->kind == PAYLOAD_DECLARE)
		return take_declare(&out->declare, pb->declare);
	if (out->kind == PAYLOAD_REPLACE)
		return take_replace(&out->replace, pb->replace);
	if (out->kind == PAYLOAD_SPONSOR)
		return take_sponsor(&out->sponsor, pb->sponsor);
	if (out->kind == PAYLOAD_EVIDENCE)
		out->evidence.raw = (struct bytes){pb->evidence->evidence.data,
						   pb->evidence->evidence.len};
	return true;
}

/* ---- To protobuf ---- */

static bool give_declare(Bcai__Tx__Declare *pb, struct arena *arena,
			 const struct payload_declare *d)
{
	bcai__tx__declare__init(pb);
	pb->host = codec_string(arena, d->host);
	pb->port = d->port;
	pb->protocol = d->protocol;
	if (!public_key_equal(&d->owner, &NOBODY))
		pb->owner = data_lend(d->owner.b, PUBLIC_KEY_BYTES);
	pb->height = d->height;
	pb->checkpoint = data_lend(d->checkpoint.b, HASH_BYTES);
	return pb->host != NULL;
}

bool codec_give_validators(Bcai__Tx__TxBody *body,
			   union codec_validators_part *part,
			   struct arena *arena, const struct payload *p)
{
	if (p->kind == PAYLOAD_DECLARE) {
		body->declare = &part->declare;
		return give_declare(&part->declare, arena, &p->declare);
	}
	if (p->kind == PAYLOAD_LEAVE) {
		bcai__tx__leave__init(&part->leave);
		body->leave = &part->leave;
	} else if (p->kind == PAYLOAD_REPLACE) {
		bcai__tx__replace__init(&part->replace);
		part->replace.old =
			data_lend(p->replace.old.b, PUBLIC_KEY_BYTES);
		part->replace.signature =
			data_lend(p->replace.signature.b, SIGNATURE_BYTES);
		if (!public_key_equal(&p->replace.owner, &NOBODY))
			part->replace.owner =
				data_lend(p->replace.owner.b, PUBLIC_KEY_BYTES);
		body->replace = &part->replace;
	} else if (p->kind == PAYLOAD_SPONSOR) {
		bcai__tx__sponsor__init(&part->sponsor);
		part->sponsor.node =
			data_lend(p->sponsor.node.b, PUBLIC_KEY_BYTES);
		if (has_proof(&p->sponsor))
			part->sponsor.proof =
				data_lend(p->sponsor.proof.b, SIGNATURE_BYTES);
		body->sponsor = &part->sponsor;
	} else {
		bcai__tx__evidence__init(&part->evidence);
		part->evidence.evidence =
			data_lend(p->evidence.raw.data, p->evidence.raw.size);
		body->evidence = &part->evidence;
	}
	return true;
}
