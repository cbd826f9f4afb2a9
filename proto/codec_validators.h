/* Conversion of validator payloads between protobuf and C structs. Private to
 * codec_tx.c. */
#ifndef BCAI_PROTO_CODEC_VALIDATORS_H
#define BCAI_PROTO_CODEC_VALIDATORS_H

#include "base/arena.h"
#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"
#include "proto/tx.pb-c.h"

/* Check the form of a payload. All functions here handle the kinds declare,
 * leave, replace, sponsor and evidence. */
enum err codec_check_validators(const struct payload *payload,
				struct err_text *text) MUST_USE;

/* Decode the payload of kind out->kind. Returns false for an invalid field. */
bool codec_take_validators(struct payload *out, const Bcai__Tx__TxBody *pb);

/* codec_give_validators() builds the protobuf message here. The message points
 * into `payload`. The function returns false if the arena is full. */
union codec_validators_part {
	Bcai__Tx__Declare declare;
	Bcai__Tx__Leave leave;
	Bcai__Tx__Replace replace;
	Bcai__Tx__Sponsor sponsor;
	Bcai__Tx__Evidence evidence;
};
bool codec_give_validators(Bcai__Tx__TxBody *body,
			   union codec_validators_part *part,
			   struct arena *arena, const struct payload *payload);

#endif
