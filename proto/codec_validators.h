/* Payloads about who validates between protobuf and our structs, for codec_tx.c
 * alone. */
#ifndef BCAI_PROTO_CODEC_VALIDATORS_H
#define BCAI_PROTO_CODEC_VALIDATORS_H

#include "base/arena.h"
#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"
#include "proto/tx.pb-c.h"

/* Of a payload from declare to evidence, as are the others. */
enum err codec_check_validators(const struct payload *payload,
				struct err_text *text) MUST_USE;

/* By the kind that `out` has already. False: a field that is none. */
bool codec_take_validators(struct payload *out, const Bcai__Tx__TxBody *pb);

/* The message to pack; it points into `payload`. False when there is no room.
 */
union codec_validators_part {
	Bcai__Tx__Declare declare;
	Bcai__Tx__Leave leave;
	Bcai__Tx__Replace replace;
	Bcai__Tx__Evidence evidence;
};
bool codec_give_validators(Bcai__Tx__TxBody *body,
			   union codec_validators_part *part,
			   struct arena *arena, const struct payload *payload);

#endif
