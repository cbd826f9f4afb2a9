#include "proto/codec_members.h"

#include "governance/members/form.h"
#include "proto/codec_action.h"
#include "proto/data.h"

/* ---- From protobuf ---- */

static bool take_accept(struct payload_accept *out, const Bcai__Tx__Accept *pb)
{
	out->name = data_text(pb->name);
	return data_take(out->key.b, PUBLIC_KEY_BYTES, pb->key) &&
	       data_take(out->proof.b, SIGNATURE_BYTES, pb->proof);
}

/* Read a field that only some kinds of act have; others must omit it. */
static bool take_if(bool wanted, void *out, size_t size,
		    ProtobufCBinaryData data)
{
	return wanted ? data_take(out, size, data) : data.len == 0;
}

static bool take_name(struct payload_set_name *out, const Bcai__Tx__SetName *pb)
{
	*out = (struct payload_set_name){.name = data_text(pb->name),
					 .has_member = pb->member.len > 0};
	return take_if(out->has_member, out->member.b, PUBLIC_KEY_BYTES,
		       pb->member);
}

static enum err take_act(struct payload_register_act *out, struct arena *arena,
			 const Bcai__Tx__RegisterAct *pb)
{
	bool replaces = pb->kind == REGISTER_REPLACE;

	*out = (struct payload_register_act){
		.kind = pb->kind,
		.expires_ms = pb->expires_ms,
		.ground = data_text(pb->ground),
		.accounts = pb->accounts,
		.account_count = (uint32_t)pb->n_accounts,
	};
	if (!take_if(!register_kind_has_keys(pb->kind), out->member.b,
		     PUBLIC_KEY_BYTES, pb->member) ||
	    !take_if(replaces, out->key.b, PUBLIC_KEY_BYTES, pb->key) ||
	    !take_if(replaces, out->proof.b, SIGNATURE_BYTES, pb->proof))
		return ERR_MALFORMED;
	return codec_take_keys(&out->keys, arena, pb->keys, pb->n_keys,
			       LIMIT_INVITATIONS);
}

static enum err take_guardians(struct payload_guardians *out,
			       struct arena *arena,
			       const Bcai__Tx__Guardians *pb)
{
	out->threshold = pb->threshold;
	return codec_take_keys(&out->keys, arena, pb->keys, pb->n_keys,
			       LIMIT_GUARDIANS);
}

enum err codec_take_members(struct payload *out, struct arena *arena,
			    const Bcai__Tx__TxBody *pb)
{
	if (out->kind == PAYLOAD_ACCEPT)
		return take_accept(&out->accept, pb->accept) ? ERR_OK
							     : ERR_MALFORMED;
	if (out->kind == PAYLOAD_GUARDIANS)
		return take_guardians(&out->guardians, arena, pb->guardians);
	if (out->kind == PAYLOAD_REGISTER_ACT)
		return take_act(&out->register_act, arena, pb->register_act);
	if (out->kind == PAYLOAD_SET_NAME)
		return take_name(&out->set_name, pb->set_name) ? ERR_OK
							       : ERR_MALFORMED;
	if (out->kind == PAYLOAD_REGISTER_APPROVE)
		out->register_approve.act = pb->register_approve->act;
	else if (out->kind == PAYLOAD_REGISTER_OBJECT)
		out->register_object.act = pb->register_object->act;
	return ERR_OK;
}

/* ---- To protobuf ---- */

static bool give_name(Bcai__Tx__SetName *pb, struct arena *arena,
		      const struct payload_set_name *p)
{
	bcai__tx__set_name__init(pb);
	if (p->has_member)
		pb->member = data_lend(p->member.b, PUBLIC_KEY_BYTES);
	pb->name = codec_string(arena, p->name);
	return pb->name != NULL;
}

static bool give_accept(Bcai__Tx__Accept *pb, struct arena *arena,
			const struct payload_accept *p)
{
	bcai__tx__accept__init(pb);
	pb->key = data_lend(p->key.b, PUBLIC_KEY_BYTES);
	pb->proof = data_lend(p->proof.b, SIGNATURE_BYTES);
	pb->name = codec_string(arena, p->name);
	return pb->name != NULL;
}

static bool give_guardians(Bcai__Tx__Guardians *pb, struct arena *arena,
			   const struct payload_guardians *p)
{
	bcai__tx__guardians__init(pb);
	pb->n_keys = p->keys.count;
	pb->keys = codec_give_keys(arena, p->keys);
	pb->threshold = p->threshold;
	return pb->keys != NULL;
}

static bool give_act(Bcai__Tx__RegisterAct *pb, struct arena *arena,
		     const struct payload_register_act *p)
{
	bcai__tx__register_act__init(pb);
	pb->kind = p->kind;
	pb->n_keys = p->keys.count;
	pb->keys = codec_give_keys(arena, p->keys);
	pb->expires_ms = p->expires_ms;
	pb->n_accounts = p->account_count;
	pb->accounts = (uint32_t *)(uintptr_t)p->accounts;
	if (!register_kind_has_keys(p->kind))
		pb->member = data_lend(p->member.b, PUBLIC_KEY_BYTES);
	if (p->kind == REGISTER_REPLACE) {
		pb->key = data_lend(p->key.b, PUBLIC_KEY_BYTES);
		pb->proof = data_lend(p->proof.b, SIGNATURE_BYTES);
	}
	pb->ground = codec_string(arena, p->ground);
	return pb->keys && pb->ground;
}

bool codec_give_members(Bcai__Tx__TxBody *body, union codec_members_part *part,
			struct arena *arena, const struct payload *payload)
{
	body->set_name = &part->set_name; /* Both are unions. */
	if (payload->kind == PAYLOAD_SET_NAME)
		return give_name(&part->set_name, arena, &payload->set_name);
	if (payload->kind == PAYLOAD_ACCEPT)
		return give_accept(&part->accept, arena, &payload->accept);
	if (payload->kind == PAYLOAD_GUARDIANS)
		return give_guardians(&part->guardians, arena,
				      &payload->guardians);
	if (payload->kind == PAYLOAD_REGISTER_ACT)
		return give_act(&part->act, arena, &payload->register_act);
	if (payload->kind == PAYLOAD_REGISTER_APPROVE) {
		bcai__tx__register_approve__init(&part->approve);
		part->approve.act = payload->register_approve.act;
	} else if (payload->kind == PAYLOAD_REGISTER_OBJECT) {
		bcai__tx__register_object__init(&part->object);
		part->object.act = payload->register_object.act;
	} else {
		bcai__tx__resign__init(&part->resign);
	}
	return true;
}
