/* Download and verification of the ballots of a closed vote (SPEC proofs 5). */
#include "cli/remote/internal.h"

#include "ledger/treestream.h"

#include <stdlib.h>

/* Most ballots that a command downloads to verify single ballots of closed
 * votes. */
#define ASIDE_BALLOTS 20000u

static enum err download(struct remote *r, json_t *records, uint32_t number,
			 const struct closed_vote *vote)
{
	struct treestream *tree = mem_alloc(sizeof(*tree));
	json_t *params = cli_params_number("proposal", number), *page;
	struct hash root;
	bool good = true;
	enum err e = ERR_OK;

	while (good && tree->size < (uint64_t)vote->ballots + vote->carried) {
		e = remote_call(r, "state.closed", params, &page);
		good = proof_take_closed(records, tree,
					 json_object_get(page, "records"));
		json_put(params, "cursor",
			 json_u64(json_get_number(page, "cursor")));
		json_decref(page);
	}
	treestream_root(tree, &root);
	json_decref(params);
	free(tree);
	if (e)
		return remote_lacks(r, "the records of the closed vote");
	if (!hash_equal(&root, &vote->root))
		return remote_refute(r,
				     "the ballots of proposal %u do not match "
				     "the certified Merkle root",
				     number);
	return ERR_OK;
}

enum err closed_fetch(struct remote *r, const json_t **records, uint32_t number,
		      const struct closed_vote *vote)
{
	json_t *fetched;
	char name[16];
	enum err e;

	snprintf(name, sizeof(name), "%u", number);
	*records = json_object_get(r->closed, name);
	if (*records || (r->cli->command != CLI_VOTE_LIST &&
			 r->closed_count + vote->ballots > ASIDE_BALLOTS))
		return ERR_OK;
	fetched = json_object();
	e = download(r, fetched, number, vote);
	if (e) {
		json_decref(fetched);
		return e;
	}
	json_put(r->closed, name, fetched);
	r->closed_count += vote->ballots;
	*records = fetched;
	return ERR_OK;
}
