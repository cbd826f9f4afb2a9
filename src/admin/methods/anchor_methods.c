/* Anchors, and how proposals ended as other chains can check it. */
#include "admin/server/server.h"

#include "admin/methods/retired_lookup.h"
#include "admin/methods/values.h"
#include "base/arena.h"
#include "crypto/evm_word.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

static json_t *anchor_value(const struct chain_anchor_data *a,
			    const char *state)
{
	json_t *o = json_object();

	json_put(o, "height", json_u64(a->height));
	json_put(o, "checkpoint", json_hash(&a->checkpoint));
	json_put(o, "state_root", json_hash(&a->state_root));
	json_put(o, "outcome_root", json_hash(&a->outcome_root));
	json_put(o, "state", json_string(state));
	return o;
}

static const char *anchor_state(const struct chain_anchor *a)
{
	if (a->settled.outcome == CHAIN_SKIPPED)
		return "skipped";
	if (a->settled.outcome != CHAIN_PENDING)
		return "confirmed";
	return a->certified ? "certified" : "signing";
}

static json_t *row_value(const struct governance *g,
			 const struct chain_anchor *a)
{
	json_t *o = anchor_value(&a->data, anchor_state(a));

	json_put(o, "signed",
		 signed_value(g, governance_main_chain(g)->id, a->data.epoch,
			      &a->signatures, false));
	put_settled(o, &a->settled);
	json_put(o, "made_ms", json_u64(a->made_ms));
	return o;
}

/* Without a main chain: what this node keeps for itself. */
static uint64_t list_local(struct rpc_call *call, json_t *list, uint64_t at,
			   uint32_t limit)
{
	const struct chain_settled nowhere = {.outcome = CHAIN_PENDING};
	struct admin_local_anchor *rows = mem_alloc(limit * sizeof(*rows));
	size_t count = call->server->backend->local_anchors(call->server->ctx,
							    at, rows, limit);

	for (size_t i = 0; i < count && i < limit; i++) {
		const struct chain_anchor_data a = {
			.height = rows[i].height,
			.checkpoint = rows[i].checkpoint,
			.state_root = rows[i].state_root,
			.outcome_root = rows[i].outcome_root,
		};
		json_t *row = anchor_value(&a, "local");

		json_put(row, "signed", json_null());
		put_settled(row, &nowhere);
		json_put(row, "made_ms", json_null());
		json_push(list, row);
	}
	free(rows);
	return count > limit ? count - limit : 0;
}

/* Read a page of retired anchors. */
static enum err read_page(struct rpc_call *call, struct anchor_page *out,
			  uint32_t page)
{
	struct admin_bytes record = {NULL, 0};
	enum err e = call_stored_record(
		call, &record, (struct retired_id){RECORD_ANCHOR_PAGE, page});

	if (e == ERR_NOT_FOUND) {
		call_await_store(call);
		return older_unstored(&call->text);
	}
	if (!e)
		e = anchor_page_read(
			out,
			governance_anchors_summary(call_governance(call), page),
			(struct bytes){record.data, record.size});
	free(record.data);
	return e;
}

/* Add the retired anchors below the cursor *at, and advance the cursor. */
static enum err list_retired(struct rpc_call *call, json_t *list, uint64_t *at,
			     uint32_t limit)
{
	struct anchor_page *page = mem_alloc(sizeof(*page));
	uint32_t loaded = 0;
	enum err e = ERR_OK;

	for (; *at > 0 && json_array_size(list) < limit; --*at) {
		const uint32_t number =
			(uint32_t)((*at - 1) / ANCHOR_PAGE_ANCHORS + 1);

		if (number != loaded)
			e = read_page(call, page, number);
		if (e)
			break;
		loaded = number;
		json_push(list, row_value(call_governance(call),
					  &page->anchors[(*at - 1) %
							 ANCHOR_PAGE_ANCHORS]));
	}
	free(page);
	return e;
}

/* Add anchors, newest first, and advance the cursor *at. A cursor is the number
 * of anchors that are older than those already listed, retired or not. */
static enum err list_anchors(struct rpc_call *call, json_t *list, uint64_t *at,
			     uint32_t limit)
{
	const struct governance *g = call_governance(call);
	const uint64_t retired =
		(uint64_t)governance_anchor_pages(g) * ANCHOR_PAGE_ANCHORS;
	const uint64_t count = retired + governance_anchor_count(g);

	if (!governance_main_chain(g)) {
		*at = list_local(call, list, *at, limit);
		return ERR_OK;
	}
	if (*at == 0 || *at > count)
		*at = count;
	for (; *at > retired && json_array_size(list) < limit; --*at)
		json_push(list,
			  row_value(g,
				    governance_anchor_at(
					    g, (uint32_t)(*at - retired - 1))));
	return *at > 0 && json_array_size(list) < limit
		       ? list_retired(call, list, at, limit)
		       : ERR_OK;
}

enum err rpc_ANCHOR_LIST_handler(struct rpc_call *call)
{
	uint32_t limit;
	uint64_t at;
	json_t *list;
	enum err e = call_page(call, &limit, &at);

	if (e)
		return e;
	list = json_array();
	e = list_anchors(call, list, &at, limit);
	call->result = json_object();
	json_put(call->result, "anchors", list);
	json_put(call->result, "cursor", at ? json_u64(at) : json_null());
	return e;
}

enum err rpc_ANCHOR_STATUS_handler(struct rpc_call *call)
{
	json_t *list = json_array();
	uint64_t at = 0;
	const enum err e = list_anchors(call, list, &at, 1);

	call->result = json_array_size(list) > 0
			       ? json_incref(json_array_get(list, 0))
			       : json_object();
	json_decref(list);
	return e;
}

/* --- Outcomes --- */

/* The height of the newest anchor that is on the chain, or 0. */
static uint64_t last_confirmed(const struct governance *g)
{
	for (uint32_t i = governance_anchor_count(g); i > 0; i--) {
		const struct chain_anchor *a = governance_anchor_at(g, i - 1);

		/* The current gateway does not have earlier contracts' anchors.
		 */
		if (governance_main_chain(g)->open &&
		    a->data.epoch < governance_main_chain(g)->first_epoch)
			return 0;
		if (a->settled.outcome == CHAIN_EXECUTED)
			return a->data.height;
	}
	for (uint32_t page = governance_anchor_pages(g); page > 0; page--) {
		const uint64_t height =
			governance_anchors_summary(g, page)->confirmed_height;

		if (height > 0)
			return height;
	}
	return 0;
}

/* The outcome tree as of an anchor. */
struct anchored_tree {
	struct hash root;
	uint32_t leaves;
};

static enum err find_tree(struct rpc_call *call, struct anchored_tree *out,
			  uint64_t height)
{
	const struct governance *g = call_governance(call);
	const struct chain_anchor *a = governance_anchor(g, height);
	const uint32_t number = governance_anchor_page_of(g, height);
	uint32_t at = ANCHOR_PAGE_ANCHORS;
	enum err e = ERR_OK;

	if (a) {
		*out = (struct anchored_tree){
			a->data.outcome_root,
			governance_anchor_leaves(g, height)};
		return ERR_OK;
	}
	if (number > 0) {
		struct anchor_page *page = mem_alloc(sizeof(*page));

		e = read_page(call, page, number);
		if (!e)
			at = anchor_page_find(page, height);
		if (at < ANCHOR_PAGE_ANCHORS)
			*out = (struct anchored_tree){
				page->anchors[at].data.outcome_root,
				page->leaves[at]};
		free(page);
	}
	if (e || at < ANCHOR_PAGE_ANCHORS)
		return e;
	return err_set(&call->text, ERR_UNKNOWN_BATCH,
		       "there is no anchor at this height");
}

static json_t *proof_value(const uint8_t *payload, size_t size,
			   const struct hash *proof, uint32_t count)
{
	json_t *o = json_object(), *list = json_array();
	struct reader r;
	uint64_t state;

	for (uint32_t i = 0; i < count; i++)
		json_push(list, data_value(proof[i].b, HASH_BYTES));
	/* SPEC main-chain 6: number, id, state, reason, end. */
	reader_init(&r, payload, size);
	read_lend(&r, 2 * EVM_WORD_BYTES);
	state = word_read_u64(&r);
	read_lend(&r, EVM_WORD_BYTES);
	json_put(o, "payload", data_value(payload, size));
	json_put(o, "proof", list);
	json_put(o, "state", json_word(proposal_state_name((uint32_t)state)));
	json_put(o, "ended_ms", json_u64(word_read_u64(&r)));
	return o;
}

enum err rpc_OUTCOME_PROOF_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	uint64_t height = call_number(call, "height", 0);
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	size_t size;
	struct hash proof[OUTCOME_PROOF_MAX];
	struct anchored_tree tree = {.leaves = 0};
	const struct proposal *proposal;
	uint32_t count;
	enum err e = call_proposal(call, &proposal);

	if (height == 0)
		height = last_confirmed(g);
	if (!e && height)
		e = find_tree(call, &tree, height);
	if (e)
		return e;
	call->hint = "the proposal must have ended and, with a main chain, a "
		     "later anchor must be confirmed, which happens a few "
		     "minutes after the chain has finalised it; "
		     "`bcai-gov anchor list` shows the anchors";
	if (!height && governance_main_chain(g))
		return err_set(
			&call->text, ERR_NOT_FOUND,
			"no anchor has been confirmed on the main chain yet");
	size = governance_outcome_prove(g, proposal->number, tree.leaves,
					payload, proof, &count);
	if ((height && tree.leaves == 0) || size == 0)
		return err_set(&call->text, ERR_NOT_FOUND,
			       height ? "the proposal had not ended at the "
					"height of the anchor"
				      : "the proposal has not ended yet");
	if (!height)
		governance_outcome_root(g, &tree.root);
	call->result = proof_value(payload, size, proof, count);
	json_put(call->result, "height",
		 height ? json_u64(height) : json_null());
	json_put(call->result, "outcome_root", json_hash(&tree.root));
	return ERR_OK;
}
