#include "proto/codec_chain.h"

#include "governance/bridge/mainchain.h"
#include "proto/data.h"

#include <string.h>

/* ---- Checks ---- */

static enum err check_word(const struct payload_chain_word *w,
			   struct err_text *text)
{
	if (w->chain == 0 || evm_address_is_zero(&w->contracts.gateway) ||
	    evm_address_is_zero(&w->contracts.treasury))
		return err_set(text, ERR_MALFORMED,
			       "contract attestation: the EVM chain ID, "
			       "gateway or treasury is missing");
	return ERR_OK;
}

static enum err check_sign(const struct payload_chain_sign *s,
			   struct err_text *text)
{
	if (s->chain == 0 || s->kind < CHAIN_BATCH || s->kind > CHAIN_ROTATE)
		return err_set(text, ERR_MALFORMED,
			       "chain signature: the EVM chain ID is missing, "
			       "or kind %u is unknown",
			       s->kind);
	if (s->lost && s->kind != CHAIN_CANCEL)
		return err_set(text, ERR_MALFORMED,
			       "chain signature: only a cancellation can mark "
			       "a chain batch as lost");
	return ERR_OK;
}

static enum err check_report(const struct payload_chain_report *r,
			     struct err_text *text)
{
	if (r->reason.size > CHAIN_REASON_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "chain report: the reason has %zu bytes; the "
			       "limit is %u",
			       r->reason.size, CHAIN_REASON_BYTES);
	if (!chain_report_is_formed(r))
		return err_set(text, ERR_MALFORMED,
			       "chain report: the EVM chain ID is missing, or "
			       "the fields are invalid for report kind %u",
			       r->kind);
	return ERR_OK;
}

enum err codec_check_chain(const struct payload *p, struct err_text *text)
{
	if (p->kind == PAYLOAD_CHAIN_WORD)
		return check_word(&p->chain_word, text);
	if (p->kind == PAYLOAD_CHAIN_SIGN)
		return check_sign(&p->chain_sign, text);
	if (p->kind == PAYLOAD_CHAIN_REPORT)
		return check_report(&p->chain_report, text);
	if (p->kind == PAYLOAD_WITHDRAW &&
	    (p->withdraw.amount == 0 || evm_address_is_zero(&p->withdraw.to)))
		return err_set(text, ERR_MALFORMED,
			       "withdraw: the amount and the recipient address "
			       "must not be zero");
	return ERR_OK;
}

/* ---- From protobuf ---- */

static bool take_address(struct evm_address *out, ProtobufCBinaryData data)
{
	return data_take(out->b, EVM_ADDRESS_BYTES, data);
}

static bool take_link(struct payload_link *out, const Bcai__Tx__Link *pb)
{
	out->recovery = pb->recovery;
	return take_address(&out->address, pb->address) &&
	       data_take(out->signature.b, EVM_SIGNATURE_BYTES, pb->signature);
}

static bool take_recover(struct payload_recover *out,
			 const Bcai__Tx__Recover *pb)
{
	return data_take(out->member.b, PUBLIC_KEY_BYTES, pb->member) &&
	       take_address(&out->address, pb->address) &&
	       data_take(out->signature.b, EVM_SIGNATURE_BYTES, pb->signature);
}

static bool take_word(struct payload_chain_word *out,
		      const Bcai__Tx__ChainWord *pb)
{
	out->chain = pb->chain;
	out->salted = pb->salted;
	out->first_sequence = pb->first_sequence;
	out->first_total = pb->first_total;
	return take_address(&out->contracts.gateway, pb->gateway) &&
	       take_address(&out->contracts.treasury, pb->treasury) &&
	       take_address(&out->contracts.vault, pb->vault) &&
	       take_address(&out->contracts.parameters, pb->parameters) &&
	       take_address(&out->contracts.token, pb->token);
}

static bool take_sign(struct payload_chain_sign *out,
		      const Bcai__Tx__ChainSign *pb)
{
	out->chain = pb->chain;
	out->kind = pb->kind;
	out->number = pb->number;
	out->lost = pb->lost;
	return data_take(out->digest.b, HASH_BYTES, pb->digest) &&
	       data_take(out->signature.b, EVM_SIGNATURE_BYTES, pb->signature);
}

/* Nobody is written as no bytes, never as zeros. */
static bool take_account(struct public_key *out, ProtobufCBinaryData data)
{
	static const struct public_key nobody;

	memset(out, 0, sizeof(*out));
	return data.len == 0 || (data_take(out->b, PUBLIC_KEY_BYTES, data) &&
				 !public_key_equal(out, &nobody));
}

static bool take_transaction(struct payload_chain_report *out,
			     const Bcai__Tx__ChainReport *pb)
{
	if (chain_seen_has_transaction(pb->kind))
		return data_take(out->tx.b, HASH_BYTES, pb->tx) &&
		       take_address(&out->address, pb->address);
	memset(&out->tx, 0, sizeof(out->tx));
	if (pb->kind == SEEN_TREASURY)
		return pb->tx.len == 0 &&
		       take_address(&out->address, pb->address);
	memset(&out->address, 0, sizeof(out->address));
	return pb->tx.len == 0 && pb->address.len == 0;
}

static bool take_report(struct payload_chain_report *out,
			const Bcai__Tx__ChainReport *pb)
{
	out->chain = pb->chain;
	out->kind = pb->kind;
	out->number = pb->number;
	out->outcome = pb->outcome;
	out->block = pb->block;
	out->amount = pb->amount;
	out->reason = (struct bytes){pb->reason.data, pb->reason.len};
	out->releases = (struct bytes){pb->releases.data, pb->releases.len};
	return take_transaction(out, pb) &&
	       take_account(&out->account, pb->account) &&
	       u256_from_minimal(&out->fee,
				 (struct bytes){pb->fee.data, pb->fee.len});
}

bool codec_take_chain(struct payload *out, const Bcai__Tx__TxBody *pb)
{
	if (out->kind == PAYLOAD_LINK)
		return take_link(&out->link, pb->link);
	if (out->kind == PAYLOAD_RECOVER)
		return take_recover(&out->recover, pb->recover);
	if (out->kind == PAYLOAD_CHAIN_WORD)
		return take_word(&out->chain_word, pb->chain_word);
	if (out->kind == PAYLOAD_CHAIN_SIGN)
		return take_sign(&out->chain_sign, pb->chain_sign);
	if (out->kind == PAYLOAD_CHAIN_REPORT)
		return take_report(&out->chain_report, pb->chain_report);
	out->withdraw.amount = pb->withdraw->amount;
	return take_address(&out->withdraw.to, pb->withdraw->to);
}

/* ---- To protobuf ---- */

static ProtobufCBinaryData address_of(const struct evm_address *a)
{
	return data_lend(a->b, EVM_ADDRESS_BYTES);
}

static void give_recover(Bcai__Tx__Recover *pb, const struct payload_recover *r)
{
	bcai__tx__recover__init(pb);
	pb->member = data_lend(r->member.b, PUBLIC_KEY_BYTES);
	pb->address = address_of(&r->address);
	pb->signature = data_lend(r->signature.b, EVM_SIGNATURE_BYTES);
}

static void give_word(Bcai__Tx__ChainWord *pb,
		      const struct payload_chain_word *w)
{
	bcai__tx__chain_word__init(pb);
	pb->chain = w->chain;
	pb->gateway = address_of(&w->contracts.gateway);
	pb->treasury = address_of(&w->contracts.treasury);
	pb->vault = address_of(&w->contracts.vault);
	pb->parameters = address_of(&w->contracts.parameters);
	pb->token = address_of(&w->contracts.token);
	pb->salted = w->salted;
	pb->first_sequence = w->first_sequence;
	pb->first_total = w->first_total;
}

static void give_sign(Bcai__Tx__ChainSign *pb,
		      const struct payload_chain_sign *s)
{
	bcai__tx__chain_sign__init(pb);
	pb->chain = s->chain;
	pb->kind = s->kind;
	pb->number = s->number;
	pb->lost = s->lost;
	pb->digest = data_lend(s->digest.b, HASH_BYTES);
	pb->signature = data_lend(s->signature.b, EVM_SIGNATURE_BYTES);
}

static void give_report(Bcai__Tx__ChainReport *pb,
			const struct payload_chain_report *r)
{
	static const struct public_key nobody;
	struct bytes fee = u256_minimal(&r->fee);

	bcai__tx__chain_report__init(pb);
	pb->chain = r->chain;
	pb->kind = r->kind;
	pb->number = r->number;
	pb->outcome = r->outcome;
	pb->block = r->block;
	if (chain_seen_has_transaction(r->kind)) {
		pb->tx = data_lend(r->tx.b, HASH_BYTES);
		pb->address = address_of(&r->address);
	}
	if (r->kind == SEEN_TREASURY)
		pb->address = address_of(&r->address);
	pb->amount = r->amount;
	if (!public_key_equal(&r->account, &nobody))
		pb->account = data_lend(r->account.b, PUBLIC_KEY_BYTES);
	pb->fee = data_lend(fee.data, fee.size);
	pb->reason = data_lend(r->reason.data, r->reason.size);
	pb->releases = data_lend(r->releases.data, r->releases.size);
}

void codec_give_chain(Bcai__Tx__TxBody *body, union codec_chain_part *part,
		      const struct payload *p)
{
	if (p->kind == PAYLOAD_LINK) {
		bcai__tx__link__init(&part->link);
		part->link.address = address_of(&p->link.address);
		part->link.signature =
			data_lend(p->link.signature.b, EVM_SIGNATURE_BYTES);
		part->link.recovery = p->link.recovery;
		body->link = &part->link;
	} else if (p->kind == PAYLOAD_RECOVER) {
		give_recover(&part->recover, &p->recover);
		body->recover = &part->recover;
	} else if (p->kind == PAYLOAD_CHAIN_WORD) {
		give_word(&part->chain_word, &p->chain_word);
		body->chain_word = &part->chain_word;
	} else if (p->kind == PAYLOAD_CHAIN_SIGN) {
		give_sign(&part->chain_sign, &p->chain_sign);
		body->chain_sign = &part->chain_sign;
	} else if (p->kind == PAYLOAD_CHAIN_REPORT) {
		give_report(&part->chain_report, &p->chain_report);
		body->chain_report = &part->chain_report;
	} else {
		bcai__tx__withdraw__init(&part->withdraw);
		part->withdraw.to = address_of(&p->withdraw.to);
		part->withdraw.amount = p->withdraw.amount;
		body->withdraw = &part->withdraw;
	}
}
