/* Payloads about members between protobuf and our structs, for codec_tx.c
 * alone. Their bounds are governance/members/form.h. */
#ifndef BCAI_PROTO_CODEC_MEMBERS_H
#define BCAI_PROTO_CODEC_MEMBERS_H

#include "base/arena.h"
#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"
#include "proto/tx.pb-c.h"

/* By the kind that `out` has already, from set_name to resign. ERR_MALFORMED: a
 * field that is none; ERR_TOO_LARGE; ERR_NO_MEMORY. */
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

/* The message to pack; it points into `payload`. False when there is no room.
 */
bool codec_give_members(Bcai__Tx__TxBody *body, union codec_members_part *part,
			struct arena *arena, const struct payload *payload);

#endif
