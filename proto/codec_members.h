/* Conversion of membership payloads between protobuf and C structs. Private to
 * codec_tx.c. Their limits are checked in governance/members/form.h. */
#ifndef BCAI_PROTO_CODEC_MEMBERS_H
#define BCAI_PROTO_CODEC_MEMBERS_H

#include "base/arena.h"
#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"
#include "proto/tx.pb-c.h"

/* Decode the payload of kind out->kind (set_name to resign). Returns
 * ERR_MALFORMED for an invalid field, ERR_TOO_LARGE or ERR_NO_MEMORY. */
enum err codec_take_members(struct payload *out, struct arena *arena,
			    const Bcai__Tx__TxBody *pb) MUST_USE;

union codec_members_part {
	Bcai__Tx__SetName set_name;
	Bcai__Tx__Accept accept;
	Bcai__Tx__Guardians guardians;
	Bcai__Tx__RegisterAct act;
	Bcai__Tx__RegisterApprove approve;
	Bcai__Tx__RegisterObject object;
	Bcai__Tx__Resign resign;
};

/* Build the protobuf message, which points into `payload`. Returns false if the
 * arena is full. */
bool codec_give_members(Bcai__Tx__TxBody *body, union codec_members_part *part,
			struct arena *arena, const struct payload *payload);

#endif
