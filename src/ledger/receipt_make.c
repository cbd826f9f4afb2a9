#include "ledger/receipt.h"

#include "ledger/stored.h"

enum err receipt_batch_tree(struct hash *tree, const struct hash *genesis,
			    const struct batch *batch)
{
	for (uint32_t i = 0; i < batch->count; i++) {
		struct signature signature;
		struct bytes body;

		if (tx_split(&body, &signature, batch->txs[i], NULL))
			return ERR_MALFORMED;
		tx_compute_id(&tree[i], genesis, body);
		tx_compute_leaf(&tree[i], &tree[i], &signature);
	}
	merkle_build(tree, batch->count);
	return ERR_OK;
}

void receipt_set_batch(struct receipt *r, const struct batch *batch,
		       const struct hash *tree, uint32_t index)
{
	merkle_prove_built(&r->in_batch, tree, batch->count, index);
	r->tx = batch->txs[index];
	r->origin = batch->origin;
	r->sequence = batch->sequence;
}

enum err receipt_set_block(struct receipt *r, struct arena *arena,
			   const struct batch_ref *refs, size_t count,
			   size_t index)
{
	struct hash *leaves;

	if (index >= count)
		return ERR_NOT_FOUND;
	leaves = arena_alloc(arena, count * sizeof(*leaves));
	if (!leaves)
		return ERR_NO_MEMORY;
	for (size_t i = 0; i < count; i++)
		payload_leaf(&leaves[i], &refs[i]);
	merkle_prove(&r->in_block, leaves, count, index);
	return ERR_OK;
}

void receipt_results_tree(struct hash *tree, const struct stored_block *block)
{
	for (size_t i = 0; i < block->result_count; i++)
		ledger_result_leaf(&tree[i], &block->results[i].id,
				   block->results[i].code);
	merkle_build(tree, block->result_count);
}

void receipt_set_result(struct receipt *r, const struct stored_block *block,
			const struct hash *tree, uint32_t index)
{
	merkle_prove_built(&r->in_results, tree, block->result_count, index);
	r->code = block->results[index].code;
}

void receipt_outcome_tree(struct hash *tree,
			  const struct receipt_outcome *outcomes, size_t count)
{
	for (size_t i = 0; i < count; i++)
		outcome_leaf(&tree[i], outcomes[i].height,
			     &outcomes[i].results_root);
	merkle_build(tree, count);
}

enum err receipt_set_outcome(struct receipt *r, uint64_t height,
			     const struct receipt_outcome *outcomes,
			     size_t count, const struct hash *tree)
{
	size_t at = 0;

	while (at < count && outcomes[at].height != height)
		at++;
	if (at == count)
		return ERR_NOT_FOUND;
	merkle_prove_built(&r->in_outcome, tree, count, at);
	r->has_outcome = true;
	return ERR_OK;
}
