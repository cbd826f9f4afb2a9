/* Payloads about EVM chains between protobuf and our structs, for codec_tx.c
 * alone. */
#ifndef BCAI_PROTO_CODEC_CHAIN_H
#define BCAI_PROTO_CODEC_CHAIN_H

#include "base/error.h"
#include "governance/payload.h"
#include "governance/types.h"
#include "proto/tx.pb-c.h"

/* Of a payload from link to withdraw, as are the others: ranges, and which
 * field goes with which kind. */
enum err codec_check_chain(const struct payload *payload,
			   struct err_text *text) MUST_USE;

/* By the kind that `out` has already. False: a field that is none. */
bool codec_take_chain(struct payload *out, const Bcai__Tx__TxBody *pb);

/* The message to pack; it points into `payload`. */
union codec_chain_part {
	Bcai__Tx__Link link;
	Bcai__Tx__Recover recover;
	Bcai__Tx__ChainWord chain_word;
	Bcai__Tx__ChainSign chain_sign;
	Bcai__Tx__ChainReport chain_report;
	Bcai__Tx__Withdraw withdraw;
};
void codec_give_chain(Bcai__Tx__TxBody *body, union codec_chain_part *part,
		      const struct payload *payload);

#endif
