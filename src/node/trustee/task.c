#include "node/trustee/task.h"

#include "storage/trustee_seed.h"

#include <string.h>

static bool is_for_vote(const struct trustee_seed *seed,
			const struct trustee_task *task)
{
	return hash_equal(&seed->genesis, &task->genesis) &&
	       hash_equal(&seed->key_id, &task->vote.dkg.id) &&
	       seed->privacy == task->privacy;
}

static enum err mismatch(const struct trustee_task *task, struct err_text *text)
{
	return err_set(text, ERR_KEY_DAMAGED,
		       "keys/" TRUSTEE_SEED_NAME
		       " is not the seed that this node committed to",
		       task->proposal);
}

/* A commit from before a restart may still be finalised, so the attempt's seed
 * is kept. Its name is synced again, because the crash may have prevented that.
 * The seed of a later attempt shows that the state is outdated. */
static enum err prepare_seed(struct trustee_seed *seed,
			     const struct trustee_task *task,
			     struct err_text *text)
{
	const struct dkg *dkg = &task->vote.dkg;
	const enum err e =
		trustee_seed_load(seed, task->keys, task->proposal, text);

	if (e && e != ERR_NOT_FOUND && e != ERR_KEY_DAMAGED)
		return e;
	if (e || !is_for_vote(seed, task) || seed->attempt < dkg->attempt) {
		*seed = (struct trustee_seed){
			.genesis = task->genesis,
			.proposal = task->proposal,
			.key_id = dkg->id,
			.attempt = dkg->attempt,
			.privacy = (uint8_t)task->privacy,
			.time_ms = task->time_ms,
		};
		random_bytes(&seed->secret, sizeof(seed->secret));
		return trustee_seed_save(task->keys, seed, text);
	}
	if (seed->attempt > dkg->attempt)
		return err_set(text, ERR_WRONG_STATE,
			       "keys/" TRUSTEE_SEED_NAME
			       " is newer than this node's ledger",
			       task->proposal);
	return trustee_seed_sync(task->keys, task->proposal, text);
}

static enum err load_seed(struct trustee_seed *seed,
			  const struct trustee_task *task,
			  const struct trustee *t, struct err_text *text)
{
	const struct dkg *dkg = &task->vote.dkg;
	const enum err e =
		trustee_seed_load(seed, task->keys, task->proposal, text);

	if (e == ERR_NOT_FOUND)
		return err_set(text, e, "keys/" TRUSTEE_SEED_NAME " is missing",
			       task->proposal);
	if (e)
		return e;

	const struct dkg_commit commit =
		dkg_make_commit(dkg, t->number, &seed->secret);

	if (!is_for_vote(seed, task) ||
	    memcmp(&commit, &dkg->commits[t->number - 1], sizeof(commit)) != 0)
		return mismatch(task, text);
	return ERR_OK;
}

/* A network that was rolled back repeats key generation with the same seeds.
 * A deal for other commits could then give a trustee a second share, and a
 * complaint would publish the secret that opens this trustee's earlier shares.
 * Either could reveal the ballots that were cast before the rollback. */
static enum err bind_message(struct trustee_seed *seed,
			     const struct trustee_task *task,
			     enum trustee_step step, struct err_text *text)
{
	const struct dkg *dkg = &task->vote.dkg;
	struct hash commits;

	if (step == TRUSTEE_COMMIT || step == TRUSTEE_SHARE)
		return ERR_OK;
	hash_bytes(&commits, "bcai-gov/commits/1", dkg->commits,
		   dkg->count * sizeof(*dkg->commits));

	const bool has_dealt = !hash_is_zero(&seed->commits);

	if ((has_dealt && !hash_equal(&seed->commits, &commits)) ||
	    (seed->has_confirmed && step == TRUSTEE_COMPLAIN))
		return err_set(text, ERR_WRONG_STATE,
			       "keys/" TRUSTEE_SEED_NAME " has already been "
			       "used with other messages of the key generation",
			       task->proposal);
	if (has_dealt && (seed->has_confirmed || step != TRUSTEE_CONFIRM))
		return trustee_seed_sync(task->keys, task->proposal, text);
	seed->commits = commits;
	seed->has_confirmed = step == TRUSTEE_CONFIRM;
	return trustee_seed_save(task->keys, seed, text);
}

static enum err make_message(struct trustee_seed *seed,
			     struct trustee_task *task, const struct trustee *t,
			     struct err_text *text)
{
	struct payload_trustee made = {0};
	enum err e =
		hidden_make_message(&made, task->message.data, &task->vote,
				    task->proposal, t, &seed->secret, text);

	if (!e)
		e = bind_message(seed, task, made.step, text);
	task->message.step = made.step;
	task->message.size = made.data.size;
	if (e)
		group_wipe(&task->message, sizeof(task->message));
	return e;
}

/* The decryptions of two lists that differ in one ballot would reveal that
 * ballot. A network that was rolled back could request the second list. */
static enum err bind_list(struct trustee_seed *seed,
			  const struct trustee_task *task,
			  struct err_text *text)
{
	struct hash list;

	turn_list_hash(&list, task->turn);
	if (hash_equal(&seed->list, &list))
		return trustee_seed_sync(task->keys, task->proposal, text);
	if (!hash_is_zero(&seed->list))
		return err_set(text, ERR_WRONG_STATE,
			       "keys/" TRUSTEE_SEED_NAME " has already "
			       "decrypted another list of ballots",
			       task->proposal);
	seed->list = list;
	return trustee_seed_save(task->keys, seed, text);
}

static enum err prove(struct trustee_seed *seed,
		      const struct trustee_task *task, struct err_text *text)
{
	enum err e = turn_is_decryption(task->turn)
			     ? bind_list(seed, task, text)
			     : ERR_OK;
	struct group_seed fresh;

	random_bytes(&fresh, sizeof(fresh));
	if (!e)
		e = turn_prove(task->turn, &seed->secret, &fresh, text);
	group_wipe(&fresh, sizeof(fresh));
	return e;
}

enum err trustee_task_run(struct trustee_task *task, struct err_text *text)
{
	const struct trustee *t = hidden_trustee(&task->vote, &task->trustee);
	const enum trustee_step step = hidden_awaited_step(&task->vote, t);
	struct trustee_seed seed = {0};
	enum err e = step == TRUSTEE_COMMIT ? prepare_seed(&seed, task, text)
					    : load_seed(&seed, task, t, text);

	task->message = (struct trustee_message){0};
	if (!e && task->turn)
		e = prove(&seed, task, text);
	else if (!e && step && task->vote.phase != HIDDEN_TURN)
		e = make_message(&seed, task, t, text);
	group_wipe(&seed, sizeof(seed));
	return e;
}

/* An unreadable file, or the seed of another network, proves no rollback. */
enum err trustee_task_erase_orphan(bool *is_gone,
				   const struct trustee_task *task,
				   struct err_text *text)
{
	struct trustee_seed seed = {0};
	const enum err e =
		trustee_seed_load(&seed, task->keys, task->proposal, NULL);

	*is_gone = e == ERR_NOT_FOUND ||
		   (!e && hash_equal(&seed.genesis, &task->genesis) &&
		    seed.time_ms < task->time_ms);
	group_wipe(&seed, sizeof(seed));
	return *is_gone ? trustee_seed_erase(task->keys, task->proposal, text)
			: ERR_OK;
}
