#include "cli/signing/resend.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/signing/repeats.h"
#include "cli/signing/request_journal.h"
#include "cli/signing/submission.h"
#include "governance/proposals/actions.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- The identity of a request --- */

static void hash_number(struct hasher *h, uint64_t number)
{
	uint8_t bytes[sizeof(number)];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_u64(&w, number);
	hasher_add(h, bytes, sizeof(bytes));
}

static void hash_text(struct hasher *h, struct bytes text)
{
	hash_number(h, text.size);
	if (text.size > 0)
		hasher_add(h, text.data, text.size);
}

static void hash_actions(struct hasher *h, const struct action_list *actions)
{
	const size_t size = actions_size(actions);
	uint8_t *layout = mem_alloc(size + 1);
	struct writer w;

	writer_init(&w, layout, size);
	actions_write(&w, actions);
	hash_text(h, (struct bytes){layout, size});
	free(layout);
}

static void hash_proposal(struct hasher *h, const struct payload_submit *s)
{
	hash_number(h, s->type);
	hash_number(h, s->draft);
	hash_number(h, s->privacy);
	hash_text(h, s->title);
	hash_text(h, s->description);
	hash_actions(h, &s->actions);
}

/* Returns false if a second transaction would not add to the first. Dates are
 * left out, because they can depend on the time of the run. */
static bool identify_request(struct hash *out, const struct resend *r)
{
	const struct payload *p = r->payload;
	struct hasher h;

	hasher_init(&h, "bcai-gov/request/1");
	hasher_add(&h, r->genesis->b, HASH_BYTES);
	hasher_add(&h, r->key->b, PUBLIC_KEY_BYTES);
	hash_number(&h, p->kind);
	if (p->kind == PAYLOAD_TRANSFER) {
		hasher_add(&h, p->transfer.to.b, PUBLIC_KEY_BYTES);
		hash_number(&h, p->transfer.amount);
	} else if (p->kind == PAYLOAD_WITHDRAW) {
		hasher_add(&h, p->withdraw.to.b, EVM_ADDRESS_BYTES);
		hash_number(&h, p->withdraw.amount);
	} else if (p->kind == PAYLOAD_SUBMIT) {
		hash_proposal(&h, &p->submit);
	} else if (p->kind == PAYLOAD_COUNCIL_ACT) {
		hash_text(&h, p->council_act.title);
		hash_actions(&h, &p->council_act.actions);
	} else if (p->kind == PAYLOAD_MEETING && p->meeting.item_count > 0) {
		hash_number(&h, p->meeting.step);
		hash_number(&h, p->meeting.meeting);
		hash_number(&h, p->meeting.proposal);
		hash_text(&h, p->meeting.title);
		for (uint32_t i = 0; i < p->meeting.item_count; i++)
			hash_proposal(&h, &p->meeting.items[i]);
	} else {
		return false;
	}
	hasher_final(&h, out);
	return true;
}

/* --- The transaction of an earlier run --- */

enum err resend_record(const struct payload *payload,
		       const struct nonce_choice *choice, const struct hash *id,
		       struct bytes raw, struct admin_error *error)
{
	struct err_text text = {""};
	json_t *entry = json_object();

	json_put(entry, "tx", json_hash(id));
	json_put(entry, "account_index", json_u64(choice->account));
	json_put(entry, "height", json_u64(choice->height));
	json_put(entry, "raw", json_hex(raw.data, raw.size));

	const enum err e = request_journal_add(entry, &text);

	if (!e)
		return ERR_OK;
	request_journal_undo();
	request_journal_close(false);
	if (payload_is_emergency(payload))
		return ERR_OK;
	admin_error_set(error, e, text.text);
	(void)snprintf(error->hint, sizeof(error->hint),
		       "nothing was sent; to send it without a journal, add "
		       "--nonce %" PRIu64,
		       choice->nonce);
	return e;
}

static enum err decode_entry(struct tx *tx, struct arena *arena,
			     const struct hash *genesis, const json_t *entry)
{
	const char *hex = json_get_text(entry, "raw");
	const size_t size = strlen(hex) / 2;
	uint8_t *raw = arena_alloc(arena, size + 1);

	if (!raw || !hex_decode(raw, size, hex, strlen(hex)) ||
	    codec_tx_decode(tx, arena, genesis, (struct bytes){raw, size},
			    NULL))
		return ERR_DATA_DAMAGED;
	return ERR_OK;
}

/* After the expiry, the command may just as well be next month's payment, which
 * a report of success would leave unpaid. */
static int report_success(struct cli *cli, const struct resend *r,
			  const struct tx *tx, json_t **result)
{
	char id[HASH_HEX_BYTES], message[ERR_TEXT_BYTES], hint[ERR_TEXT_BYTES];

	hash_hex(id, &tx->id);
	if (r->is_nonce_given || r->now_ms <= tx->valid_until_ms) {
		cli_note(cli, "this is the result of the earlier run; nothing "
			      "was signed again");
		json_put(*result, "nonce", json_u64(tx->nonce));
		json_put(*result, "earlier", json_true());
		request_journal_succeed();
		return CLI_EXIT_OK;
	}
	(void)snprintf(message, sizeof(message),
		       "an earlier run of this command succeeded in block %s, "
		       "as transaction %s",
		       json_get_text(*result, "height"), id);
	(void)snprintf(hint, sizeof(hint),
		       "nothing was signed; to execute the request a second "
		       "time, add --nonce %" PRIu64,
		       r->choice->nonce);
	json_decref(*result);
	*result = NULL;
	submission_forget_success();
	return cli_fail_with(cli, ERR_REPLAY, message, hint);
}

/* The refusal of these bytes does not cover their earlier submission. */
static int handle_refusal(struct cli *cli, const struct resend *r,
			  const struct nonce_choice *earlier,
			  struct submission *sent)
{
	if (r->is_nonce_given) {
		*r->choice = *earlier;
		return CLI_EXIT_OK;
	}
	/* With the same nonce, at most one of the two is executed, even if the
	 * node lags or has pruned the block. */
	if (sent->error.code == ERR_EXPIRED) {
		cli_note(cli, "that transaction has expired; signing again "
			      "with its nonce");
		*r->choice = *earlier;
		return CLI_EXIT_OK;
	}
	if (sent->error.code != ERR_REPLAY) {
		sent->is_unknown = true;
		return submission_fail(cli, sent);
	}
	*r->choice = *earlier;

	const int failed = nonce_replace(cli, r->choice, r->genesis, r->payload,
					 &sent->error);

	if (!failed) {
		cli_note(cli, "that transaction cannot take effect, because "
			      "its nonce is used; signing again");
		request_journal_clear();
	}
	return failed;
}

static int resend(struct cli *cli, const struct resend *r, const json_t *entry,
		  const struct tx *tx, json_t **result)
{
	const struct nonce_choice earlier = {
		.key = *r->key,
		.account = json_get_number(entry, "account_index"),
		.nonce = tx->nonce,
		.height = json_get_number(entry, "height"),
	};
	struct submission sent;
	enum err e;

	cli_note(cli,
		 "an earlier run of this command reported no result; "
		 "resending its transaction %s",
		 json_get_text(entry, "tx"));
	e = submission_send(cli, &sent, result, r->genesis, tx->raw);
	if (e && !sent.is_unknown && !sent.has_failed_in_block)
		e = submission_find(cli, &sent, result);
	if (!e)
		return report_success(cli, r, tx, result);
	if (sent.has_failed_in_block)
		request_journal_clear();
	if (sent.is_unknown || sent.has_failed_in_block)
		return submission_fail(cli, &sent);
	return handle_refusal(cli, r, &earlier, &sent);
}

static int fail_to_open(const struct cli *cli, enum err e, const char *message)
{
	if (e == ERR_DATA_LOCKED)
		return cli_fail_with(cli, e, message,
				     "nothing was signed; wait for its result, "
				     "or stop it and repeat the command");
	return cli_fail_with(cli, e, message,
			     "nothing was signed; check whether an earlier run "
			     "took effect, and then confirm the request with "
			     "--nonce and the nonce that `bcai-gov voter show` "
			     "prints");
}

/* A given nonce itself prevents a second execution, and confirms a request that
 * is not a repetition. An earlier transaction that is still valid stays in the
 * journal, for the repetition of its own command. */
static int skip_journal(bool is_outdated)
{
	if (is_outdated)
		request_journal_clear();
	request_journal_close(false);
	return CLI_EXIT_OK;
}

static int resume(struct cli *cli, const struct resend *r, const json_t *entry,
		  json_t **result)
{
	struct arena arena;
	struct tx tx;
	int failed = CLI_EXIT_OK;

	arena_init(&arena, CODEC_TX_ARENA_BYTES + LIMIT_TX_BYTES);

	const enum err e = decode_entry(&tx, &arena, r->genesis, entry);
	const bool is_outdated = e || r->now_ms > tx.valid_until_ms;

	/* An earlier emergency must not delay the next. The search for repeated
	 * payments still covers its calls. */
	if (is_outdated && payload_is_emergency(r->payload) &&
	    !r->is_nonce_given)
		request_journal_clear();
	else if (r->is_nonce_given && (e || r->choice->nonce != tx.nonce))
		failed = skip_journal(is_outdated);
	else if (e)
		failed = fail_to_open(cli, e,
				      "the journal of this request is corrupt");
	else
		failed = resend(cli, r, entry, &tx, result);
	arena_fini(&arena);
	return failed;
}

static bool covers(struct hash *request, const struct cli *cli,
		   const struct resend *r)
{
	return !cli->dry_run && cli_takes(cli, "nonce") &&
	       identify_request(request, r);
}

int resend_earlier(struct cli *cli, const struct resend *r, bool *is_covered,
		   json_t **result)
{
	struct err_text text = {""};
	struct hash request;
	json_auto_t *entry = NULL;

	*result = NULL;
	/* A command with several transactions is done with the previous one. */
	request_journal_close(true);
	*is_covered = covers(&request, cli, r);
	if (!*is_covered)
		return CLI_EXIT_OK;

	const enum err e = request_journal_open(&entry, cli, &request, &text);

	if (entry)
		return resume(cli, r, entry, result);
	if (r->is_nonce_given)
		return skip_journal(false);
	if (!e || payload_is_emergency(r->payload))
		return CLI_EXIT_OK;
	return fail_to_open(cli, e, text.text);
}
