#include "cli/evm/control_check.h"

#include "cli/core/network_rules.h"
#include "cli/evm/binding.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/log_search.h"

struct inquiry {
	struct cli *cli;
	struct chain_client *client;
	const json_t *chain;
	const struct evm_address *gateway;
	struct err_text *text;
};

/* The hash of the network's signers of that gateway epoch, or zeros if it has
 * none. Returns false if the node does not report them. */
static bool decided_signers(const struct inquiry *q, struct hash *out,
			    uint64_t epoch)
{
	struct members members;
	struct err_text unused;
	const enum err e =
		members_ask_epoch(q->cli, &members, q->chain, epoch, &unused);

	*out = (struct hash){{0}};
	if (!e)
		chain_members_hash(out, members.list, members.count);
	return !e || e == ERR_NOT_FOUND;
}

static enum err delay_end(const struct inquiry *q, uint64_t *out,
			  const struct hash *signers)
{
	struct hash word = {{0}};
	const enum err e =
		chain_client_view(q->client, &word, 1, q->gateway,
				  "rotationFrom(bytes32)", signers, q->text);

	*out = abi_word_number(&word);
	return e;
}

/* Find the last delayed rotation to other signers than `ours`. Whatever stops a
 * rotation also stops all earlier ones, so no other needs a check. */
static bool last_foreign(struct hash *out, const struct log_list *logs,
			 const struct hash *ours)
{
	for (size_t i = 0; i < logs->count; i++)
		if (chain_log_word(out, &logs->log[i], 0) &&
		    !hash_equal(out, ours))
			return true;
	return false;
}

static enum err check_rotations(const struct inquiry *q, struct control *c)
{
	const struct log_query query = {
		.contract = *q->gateway,
		.event = {"RotationHeld(uint64,bytes32,uint64)"},
		.count = c->state.safety.rotations_held,
	};
	struct hash ours, other;
	uint64_t from_s = 0;
	struct log_list logs;
	bool complete;
	enum err e;

	if (c->state.safety.rotations_held == 0) {
		c->rotations = CONTROL_OURS;
		return ERR_OK;
	}
	if (!decided_signers(q, &ours, c->state.at.epoch + 1))
		return ERR_OK;
	e = delay_end(q, &c->rotation_from_s, &ours);
	if (e)
		return e;
	complete = log_search(&logs, q->client, &query) &&
		   logs.count == query.count &&
		   gateway_counters_unchanged(q->client, q->gateway,
					      &c->state.safety);
	if (last_foreign(&other, &logs, &ours))
		e = delay_end(q, &from_s, &other);
	if (from_s != 0)
		c->rotations = CONTROL_FOREIGN;
	else if (complete)
		c->rotations = CONTROL_OURS;
	log_list_fini(&logs);
	return e;
}

/* The ledger is read after the gateway, so that it contains every genuine chain
 * batch that the gateway had. */
static bool has_foreign_batch(const struct inquiry *q, uint64_t next_nonce)
{
	const json_t *row;
	json_t *chains;
	bool has = false;
	size_t i;

	if (next_nonce <= json_get_number(q->chain, "next_nonce"))
		return false;
	chains = rules_lookup(q->cli, "chain.status", NULL);
	json_array_foreach (chains, i, row)
		has |= json_get_number(row, "chain") ==
			       chain_client_id(q->client) &&
		       next_nonce > json_get_number(row, "next_nonce");
	json_decref(chains);
	return has;
}

static enum err read_once(const struct inquiry *q, struct control *c)
{
	struct chain_binding ours;
	struct hash signers;
	enum err e;

	*c = (struct control){.signers = CONTROL_UNCHECKED};
	e = gateway_state_read(&c->state, q->client, q->gateway, q->text);
	if (e)
		return e;
	if (!hash_is_zero(&c->state.binding.network)) {
		e = binding_take(q->cli, &ours, q->text);
		c->has_other_network =
			!hash_equal(&c->state.binding.network, &ours.network);
	}
	if (decided_signers(q, &signers, c->state.at.epoch))
		c->signers = hash_equal(&signers, &c->state.members)
				     ? CONTROL_OURS
				     : CONTROL_FOREIGN;
	c->has_foreign_batch = has_foreign_batch(q, c->state.at.next_nonce);
	return e ? e : check_rotations(q, c);
}

static bool is_synced(struct cli *cli)
{
	json_t *status = rules_lookup(cli, "node.status", NULL);
	const bool synced = json_get_flag(status, "synced");

	json_decref(status);
	return synced;
}

enum err control_read(struct control *out, struct cli *cli,
		      struct chain_client *client, const json_t *chain,
		      const struct evm_address *gateway, struct err_text *text)
{
	const struct inquiry q = {cli, client, chain, gateway, text};
	const enum err e = read_once(&q, out);

	if (e || !control_problem(out))
		return e;
	if (!is_synced(cli))
		return err_set(text, ERR_NOT_READY,
			       "the node is not in sync, so the gateway cannot "
			       "be compared with its ledger");
	/* A rotation between two calls makes genuine signers look foreign. */
	return read_once(&q, out);
}

const char *control_problem(const struct control *c)
{
	if (c->has_other_network)
		return "the gateway belongs to another network";
	if (c->signers == CONTROL_FOREIGN)
		return "the gateway has signers that the node's ledger does "
		       "not contain";
	if (c->rotations == CONTROL_FOREIGN)
		return "a rotation is pending to signers that the node's "
		       "ledger does not contain";
	if (c->has_foreign_batch)
		return "the gateway has accepted a chain batch that the node's "
		       "ledger does not contain";
	return NULL;
}
