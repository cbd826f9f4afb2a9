#include "chain/bid.h"

#include <string.h>

/* Every offer is journalled, so smaller changes cause no new offer. */
#define GAS_PARTS   8u
#define PRICE_PARTS 16u

void bid_record(struct bid *b, const struct chain_attempt *a, uint64_t gas)
{
	const bool has_earlier =
		b->nonce == a->nonce &&
		(b->may_be_pooled || b->state == BID_UNCONFIRMED);

	*b = (struct bid){.state = BID_UNCONFIRMED,
			  .nonce = a->nonce,
			  .tx = a->tx,
			  .fees = a->fees,
			  .gas = gas,
			  .may_be_pooled = has_earlier || gas == 0};
}

void bid_accepted(struct bid *b)
{
	b->state = BID_POOLED;
	b->may_be_pooled = true;
}

void bid_unconfirmed(struct bid *b)
{
	if (b->state != BID_POOLED)
		b->state = BID_UNCONFIRMED;
	b->may_be_pooled = true;
}

void bid_refused(struct bid *b, enum fee_refusal kind, const char *message)
{
	if (kind == FEE_REFUSAL_KNOWN || kind == FEE_REFUSAL_NONCE_USED)
		bid_accepted(b);
	else if (strcasestr(message, "replacement"))
		b->state = b->may_be_pooled ? BID_TOO_LOW : BID_REFUSED;
	else
		b->state =
			kind == FEE_REFUSAL_CHEAP ? BID_TOO_LOW : BID_REFUSED;
}

static bool has_similar_gas(const struct bid *b, uint64_t gas)
{
	const uint64_t change = gas > b->gas ? gas - b->gas : b->gas - gas;

	return change <= b->gas / GAS_PARTS &&
	       (gas > FEES_GAS_MAX) == (b->gas > FEES_GAS_MAX);
}

bool bid_can_fit(const struct bid *b, const struct fee_market *m)
{
	struct fees fees = b->fees;

	return b->state == BID_REFUSED && fee_market_fit(m, &fees, b->gas);
}

bool bid_is_current(const struct bid *b, const struct fee_market *m,
		    uint64_t gas, uint64_t cap_gwei)
{
	struct err_text unused;
	struct fees now;

	if (fee_market_has_passed(m, &b->fees, cap_gwei))
		return false;
	if (b->state == BID_UNCONFIRMED)
		return b->gas == 0 || has_similar_gas(b, gas);
	return b->state == BID_REFUSED && has_similar_gas(b, gas) &&
	       !bid_can_fit(b, m) &&
	       fee_market_offer(m, &now, cap_gwei, &unused) == ERR_OK &&
	       now.cap >= b->fees.cap - b->fees.cap / PRICE_PARTS;
}

bool bid_raise(const struct bid *b, struct fees *fees,
	       const struct fee_market *m, uint64_t nonce, uint64_t cap_gwei)
{
	struct fees raised;

	if (b->state == BID_NONE || b->nonce != nonce)
		return true;
	/* Another pool may keep an offer that is now below the market price. */
	if (b->state == BID_REFUSED &&
	    !(b->may_be_pooled && fee_market_has_passed(m, &b->fees, cap_gwei)))
		return true;
	if (!fee_market_raise(m, &raised, &b->fees, cap_gwei))
		return b->state == BID_REFUSED;
	*fees = raised;
	return true;
}
