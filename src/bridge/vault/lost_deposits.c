#include "bridge/vault/lost_deposits.h"

#include "base/log.h"
#include "base/protocol.h"
#include "bridge/reading/counters.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"

#include <inttypes.h>

static uint64_t next_sequence(const struct chain_state *state)
{
	return chain_deposit_sequence(state, state->next_deposit);
}

/* Return the settled deposit that has this sequence number at the vault and is
 * not lost, or NULL. */
static const struct chain_deposit *settled_at(const struct bridge_chain *c,
					      uint64_t sequence)
{
	const struct chain_state *state = client_state(c);
	uint64_t number = chain_deposit_number(state, sequence);

	if (sequence >= next_sequence(state) || number >= state->next_deposit)
		return NULL;
	/* A deposit from before a rollback has a lower number. */
	for (number++; number > state->first_deposit; number--) {
		const struct chain_deposit *d = governance_chain_deposit(
			client_governance(c), number - 1);

		if (!d->lost && d->vault_sequence <= sequence)
			return d->vault_sequence == sequence ? d : NULL;
	}
	return NULL;
}

const struct chain_deposit *deposit_last(const struct bridge_chain *c)
{
	return client_is_main(c)
		       ? settled_at(c, next_sequence(client_state(c)) - 1)
		       : NULL;
}

bool lost_deposits_problem(const struct bridge_chain *c, struct err_text *text)
{
	if (!c->lost_deposits.found)
		return false;
	err_set(text, ERR_CHAIN_CONTRACTS,
		"the chain lost finalised deposits, starting with number "
		"%" PRIu64
		"; no stake is released, and the deposits that replace "
		"them are not credited, until %s",
		c->lost_deposits.number,
		mainchain_protocol(c->main) >= PROTOCOL_LOST_DEPOSITS
			? "a quorum of validators has reported the loss"
			: "the network upgrades its protocol version");
	return true;
}

static void note_loss(struct bridge_chain *c, uint64_t number, uint64_t block)
{
	struct lost_deposits *l = &c->lost_deposits;
	const bool is_new = !l->found;
	struct err_text text;

	if (!is_new && l->number <= number)
		return;
	l->found = true;
	l->number = number;
	l->block = block;
	if (is_new && lost_deposits_problem(c, &text)) {
		log_error(CHAIN, "ALARM: %s: %s", c->name, text.text);
		client_alert(c, "vault-differs", 0);
	}
	mainchain_look(c->main);
}

/* The block is not compared, because a transaction that is mined again with the
 * same sequence number is still the same deposit. */
static bool is_same(const struct chain_deposit *d,
		    const struct payload_chain_report *r)
{
	return hash_equal(&d->tx, &r->tx) && d->amount == r->amount &&
	       public_key_equal(&d->account, &r->account);
}

bool deposit_renumber(struct bridge_chain *c, struct payload_chain_report *r)
{
	const struct chain_state *state = client_state(c);
	const struct chain_deposit *d;

	/* lost_deposits_look() reads the logs again after a new shift. */
	if (state->deposit_shift != c->lost_deposits.shift)
		return false;
	if (r->number >= next_sequence(state)) {
		r->number = chain_deposit_number(state, r->number);
		return true;
	}
	d = settled_at(c, r->number);
	if (d && !is_same(d, r))
		note_loss(c, d->sequence, r->block);
	/* The deposit was mined again before a quorum reported its loss. */
	else if (d && c->lost_deposits.number == d->sequence)
		c->lost_deposits.found = false;
	return false;
}

void lost_deposits_compare(struct bridge_chain *c,
			   const struct counter_reading *r)
{
	const struct chain_deposit *d = settled_at(c, r->deposits);

	if (d && d->block <= r->block)
		note_loss(c, d->sequence, r->block);
}

/* The sightings of deposits have outdated numbers, and the deposits that
 * replaced the lost ones have none. */
static void read_again(struct bridge_chain *c)
{
	struct lost_deposits *l = &c->lost_deposits;
	const uint64_t from =
		l->found && l->block < c->mark ? l->block : c->mark;

	*l = (struct lost_deposits){.shift = client_state(c)->deposit_shift};
	if (!c->follower)
		return;
	log_info(CHAIN, "%s: the ledger has recorded the lost deposits",
		 c->name);
	c->whole = 0;
	c->again_ms = 0;
	c->reading.calm = false;
	reports_read_again(c, from);
}

void lost_deposits_look(struct bridge_chain *c)
{
	const struct lost_deposits *l = &c->lost_deposits;
	const struct payload report = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = c->config->chain_id,
				 .kind = SEEN_LOST,
				 .number = l->number},
	};

	if (l->shift != client_state(c)->deposit_shift)
		read_again(c);
	else if (l->found)
		reports_say(c, &report);
}
