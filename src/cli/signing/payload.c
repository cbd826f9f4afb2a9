#include "cli/signing/payload.h"

#include "admin/json/action_json.h"
#include "admin/json/marks_json.h"
#include "admin/json/office_json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "cli/core/amounts.h"
#include "cli/core/call_text.h"
#include "governance/members/form.h"
#include "governance/prose.h"
#include "cli/core/render.h"
#include "cli/signing/mark_text.h"
#include "governance/members/members.h"
#include "cli/signing/election_text.h"
#include "governance/offices/office.h"
#include "governance/hidden/form.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/meetings/meeting.h"

#include <inttypes.h>
#include <stdlib.h>

static int by_key(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

struct key_list payload_key_list(struct public_key *keys, uint32_t count)
{
	qsort(keys, count, sizeof(*keys), by_key);
	return (struct key_list){keys, count};
}

/* --- In words --- */

static void tell_bytes(FILE *out, struct bytes text)
{
	char *copy = mem_alloc(text.size + 1);

	if (text.size > 0)
		memcpy(copy, text.data, text.size);
	prose_fold(copy);
	fputs(copy, out);
	free(copy);
}

static void tell_key(FILE *out, const struct public_key *key)
{
	char digits[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(digits, key->b, PUBLIC_KEY_BYTES);
	fputs(digits, out);
}

static void tell_keys(FILE *out, struct key_list keys)
{
	for (uint32_t i = 0; i < keys.count; i++) {
		fputs("     ", out);
		tell_key(out, &keys.list[i]);
		fputc('\n', out);
	}
}

static void tell_dates(FILE *out, uint64_t starts_ms, uint64_t ends_ms)
{
	if (starts_ms)
		fprintf(out, "  voting opens %s\n", show_time(starts_ms));
	if (ends_ms)
		fprintf(out, "  voting closes %s\n", show_time(ends_ms));
}

static void print_privacy(FILE *out, uint32_t privacy)
{
	if (privacy != PRIVACY_PUBLIC)
		fprintf(out, "  the vote is %s\n", privacy_name(privacy));
}

void payload_tell_actions(FILE *out, const struct action_list *actions)
{
	char words[ACTION_WORDS_BYTES];
	struct election_definition election;

	if (election_of_actions(&election, actions)) {
		election_print(out, NULL, &election, NULL, NULL);
		return;
	}
	for (uint32_t i = 0; i < actions->count; i++) {
		action_words(words, &actions->list[i], amounts_unit());
		fprintf(out, "  %u. %s\n", i + 1, words);
		call_text_print(out, &actions->list[i], words);
		if (actions->list[i].kind == ACTION_COUNCIL)
			tell_keys(out, (struct key_list){
					       actions->list[i].council.members,
					       actions->list[i].council.count});
		if (actions->list[i].kind == ACTION_REGISTRARS)
			tell_keys(out, actions->list[i].registrars.members);
		if (actions->list[i].kind == ACTION_TRUSTEES)
			tell_keys(out, actions->list[i].trustees);
	}
}

static void print_consent(FILE *out, const struct payload_consent *c)
{
	char id[HASH_HEX_BYTES];

	hash_hex(id, &c->id);
	fprintf(out, "%s the candidacy in proposal #%" PRIu32 " with id %s\n",
		c->accept ? "accept" : "decline", c->proposal, id);
}

static void print_voter(FILE *out, const struct ballot *b, const json_t *voters)
{
	char index[sizeof("4294967295")];

	snprintf(index, sizeof(index), "%" PRIu32, ballot_voter(b, 0));

	const char *name = json_get_text(voters, index);

	fputs(" for ", out);
	tell_bytes(out, (struct bytes){(const uint8_t *)name, strlen(name)});
}

static void tell_vote(FILE *out, const struct payload_vote *vote,
		      const json_t *voters)
{
	for (uint32_t i = 0; i < vote->count; i++) {
		const struct ballot *b = &vote->ballots[i];
		const char *choice = b->marks.size > 0 ? "with marks"
				     : ballot_is_hidden(b)
					     ? "with an encrypted choice"
					     : recorded_choice_name(b->choice);

		fprintf(out, "vote %s on proposal #%" PRIu32,
			choice ? choice : "?", b->proposal);
		if (ballot_is_hidden(b))
			print_voter(out, b, voters);
		if (b->has_id) {
			char id[HASH_HEX_BYTES];

			hash_hex(id, &b->id);
			fprintf(out, " with id %s", id);
		}
		if (b->reason.size > 0) {
			fputs(", reason: ", out);
			tell_bytes(out, b->reason);
		}
		fputc('\n', out);
		if (b->marks.size > 0) {
			json_t *marks = json_marks(b->marks);

			marks_print(out, marks);
			json_decref(marks);
		}
	}
	if (vote->has_ids_hash) {
		char hash[HASH_HEX_BYTES];

		hash_hex(hash, &vote->ids_hash);
		fprintf(out, "hash of the proposal ids: %s\n", hash);
	}
}

static void tell_tokens(FILE *out, uint64_t micro)
{
	char digits[24];

	snprintf(digits, sizeof(digits), "%" PRIu64, micro);
	fputs(show_tokens(digits), out);
}

/* Always print the whole key, because the key is signed and the name is not. */
static void print_account(FILE *out, const struct public_key *key,
			  const char *name)
{
	if (name)
		fprintf(out, "%s (", name);
	tell_key(out, key);
	if (name)
		fputc(')', out);
}

static void tell_recipient(FILE *out, const struct public_key *key,
			   const char *name)
{
	fputs(" to ", out);
	print_account(out, key, name);
}

/* Print a mask of proposal types as " for A, B and C proposals". */
static void tell_types(FILE *out, uint32_t types)
{
	const char *joint = " for ";

	if (!types) {
		fputs(" for all proposal types", out);
		return;
	}
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		const uint32_t later = types >> t;

		if (!(types & 1u << (t - 1)))
			continue;
		fprintf(out, "%s%s", joint, proposal_type_name(t));
		joint = later & (later - 1) ? ", " : " and ";
	}
	fputs(" proposals", out);
}

/* Who signs away a vote reads what, to whom and until when. */
static void tell_delegate(FILE *out, const struct payload_delegate *d,
			  const char *recipient)
{
	fputs(d->has_target ? "delegate voting power" : "opt out of delegating",
	      out);
	if (d->amount) {
		fputs(" of at most ", out);
		tell_tokens(out, d->amount);
	}
	if (d->has_target)
		tell_recipient(out, &d->target, recipient);
	tell_types(out, d->types);
	if (d->expires_ms)
		fprintf(out, ", until %s", show_time(d->expires_ms));
	fputc('\n', out);
}

static void tell_undelegate(FILE *out, const struct payload_undelegate *u)
{
	if (u->has_principal) {
		fputs("decline the delegations of ", out);
		tell_key(out, &u->principal);
		fputc('\n', out);
		return;
	}
	fputs(u->count ? "clear delegations" : "clear all delegations", out);
	for (uint32_t i = 0; i < u->count; i++)
		fprintf(out, " %" PRIu32, u->serials[i]);
	fputc('\n', out);
}

static void tell_council_act(FILE *out, const struct payload_council_act *act)
{
	fputs("propose a council act: \"", out);
	tell_bytes(out, act->title);
	fputs("\"\n", out);
	payload_tell_actions(out, &act->actions);
	fputs("revert actions, executed if voters reject the act:\n", out);
	payload_tell_actions(out, &act->revert);
}

static void tell_address(FILE *out, const struct evm_address *address)
{
	char digits[EVM_ADDRESS_TEXT_BYTES];

	evm_address_format(digits, address);
	fputs(digits, out);
}

const char *payload_signed_name(uint32_t kind)
{
	static const char *const names[] = {
		[CHAIN_BATCH] = "batch",
		[CHAIN_CANCEL] = "cancellation",
		[CHAIN_ANCHOR] = "anchor",
		[CHAIN_ROTATE] = "rotation",
	};

	return kind >= CHAIN_BATCH && kind <= CHAIN_ROTATE ? names[kind] : "?";
}

static const char *seen_name(uint32_t kind)
{
	static const char *const names[] = {
		[SEEN_BATCH] = "batch",	      [SEEN_ANCHOR] = "anchor",
		[SEEN_DEPOSIT] = "deposit",   [SEEN_TAKEN] = "taken",
		[SEEN_LOST] = "lost",	      [SEEN_FROZEN] = "frozen",
		[SEEN_TREASURY] = "treasury", [SEEN_DELAYED] = "delayed",
	};

	return kind >= SEEN_BATCH && kind <= SEEN_DELAYED ? names[kind] : "?";
}

static void tell_chain(FILE *out, const struct payload *p)
{
	if (p->kind == PAYLOAD_LINK) {
		fputs("link the address ", out);
		tell_address(out, &p->link.address);
		if (p->link.recovery)
			fputs(", and allow it to replace the account's key",
			      out);
	} else if (p->kind == PAYLOAD_RECOVER) {
		fputs("become the key of the account ", out);
		tell_key(out, &p->recover.member);
		fputs(", authorised by ", out);
		tell_address(out, &p->recover.address);
	} else if (p->kind == PAYLOAD_CHAIN_WORD) {
		fprintf(out,
			"attest that the gateway contract on chain %" PRIu64
			" is ",
			p->chain_word.chain);
		tell_address(out, &p->chain_word.contracts.gateway);
	} else if (p->kind == PAYLOAD_CHAIN_SIGN) {
		fprintf(out, "sign the %s %" PRIu64 " of chain %" PRIu64,
			payload_signed_name(p->chain_sign.kind),
			p->chain_sign.number, p->chain_sign.chain);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT &&
		   p->chain_report.kind == SEEN_TAKEN) {
		fprintf(out,
			"report that nonce %" PRIu64 " of chain %" PRIu64
			" is already used",
			p->chain_report.number, p->chain_report.chain);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT &&
		   p->chain_report.kind == SEEN_LOST) {
		fprintf(out,
			"report that chain %" PRIu64
			" has lost deposit %" PRIu64 " and all later deposits",
			p->chain_report.chain, p->chain_report.number);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT &&
		   p->chain_report.kind == SEEN_FROZEN) {
		fprintf(out,
			"report that a freeze blocks batch %" PRIu64
			" of chain %" PRIu64,
			p->chain_report.number, p->chain_report.chain);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT &&
		   p->chain_report.kind == SEEN_TREASURY) {
		fprintf(out,
			"report that the treasury on chain %" PRIu64
			" can make calls",
			p->chain_report.chain);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT &&
		   p->chain_report.kind == SEEN_DELAYED) {
		fprintf(out,
			"report that batch %" PRIu64 " of chain %" PRIu64
			" is delayed",
			p->chain_report.number, p->chain_report.chain);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT) {
		fprintf(out,
			"report the %s %" PRIu64 " of chain %" PRIu64
			" in its block %" PRIu64,
			seen_name(p->chain_report.kind), p->chain_report.number,
			p->chain_report.chain, p->chain_report.block);
	} else {
		fputs("withdraw ", out);
		tell_tokens(out, p->withdraw.amount);
		fputs(" to ", out);
		tell_address(out, &p->withdraw.to);
	}
	fputc('\n', out);
}

static void tell_validator(FILE *out, const struct payload *p)
{
	if (p->kind == PAYLOAD_DECLARE) {
		fputs("declare that this node is ready to join the validator "
		      "set",
		      out);
		if (!public_key_equal(&p->declare.owner,
				      &(struct public_key){{0}})) {
			fputs(", with the owner key ", out);
			tell_key(out, &p->declare.owner);
		}
	} else if (p->kind == PAYLOAD_LEAVE) {
		fputs("leave the validator set", out);
	} else if (p->kind == PAYLOAD_REPLACE) {
		fputs("replace validator ", out);
		tell_key(out, &p->replace.old);
	} else if (p->kind == PAYLOAD_SPONSOR) {
		fputs("create an account without a vote for the node ", out);
		tell_key(out, &p->sponsor.node);
	} else {
		fputs("submit evidence of a validator's misbehaviour", out);
	}
	fputc('\n', out);
}

static void tell_register_act(FILE *out, const struct payload_register_act *a,
			      const char *member)
{
	if (a->kind == REGISTER_REPLACE) {
		fputs("replace the key ", out);
		tell_key(out, &a->member);
		fputs(" with ", out);
		tell_key(out, &a->key);
	} else if (a->kind == REGISTER_EXCLUDE) {
		fputs("exclude ", out);
		print_account(out, &a->member, member);
	} else if (a->kind == REGISTER_INVITE || a->kind == REGISTER_WITHDRAW) {
		fprintf(out, "%s %s",
			a->kind == REGISTER_INVITE ? "make" : "withdraw",
			show_some(a->keys.count, "invitation"));
	} else if (a->kind == REGISTER_LINK) {
		fprintf(out, "issue %s", show_some(a->keys.count, "new link"));
	} else {
		fputs("propose a register act of unknown kind", out);
	}
	if (a->expires_ms)
		fprintf(out, ", valid until %s", show_time(a->expires_ms));
	if (a->ground.size > 0) {
		fputs(", reason: ", out);
		tell_bytes(out, a->ground);
	}
	fputc('\n', out);
}

static void tell_name(FILE *out, struct bytes name)
{
	if (name.size == 0) {
		fputs("use no public name\n", out);
		return;
	}
	fputs("use the public name \"", out);
	tell_bytes(out, name);
	fputs("\"\n", out);
}

static void tell_guardians(FILE *out, const struct payload_guardians *g)
{
	if (g->keys.count == 0)
		fputs("remove all guardians\n", out);
	else
		fprintf(out,
			"let %" PRIu32
			" of these guardians replace this key:\n",
			g->threshold);
	tell_keys(out, g->keys);
}

static void tell_members(FILE *out, const struct payload *p, const char *member)
{
	if (p->kind == PAYLOAD_SET_NAME && p->set_name.has_member) {
		fputs("remove the name of the former member ", out);
		tell_key(out, &p->set_name.member);
		fputc('\n', out);
	} else if (p->kind == PAYLOAD_SET_NAME) {
		tell_name(out, p->set_name.name);
	} else if (p->kind == PAYLOAD_ACCEPT) {
		fputs("join with the key ", out);
		tell_key(out, &p->accept.key);
		fputs(", and ", out);
		tell_name(out, p->accept.name);
	} else if (p->kind == PAYLOAD_GUARDIANS) {
		tell_guardians(out, &p->guardians);
	} else if (p->kind == PAYLOAD_REGISTER_ACT) {
		tell_register_act(out, &p->register_act, member);
	} else if (p->kind == PAYLOAD_REGISTER_APPROVE) {
		fprintf(out, "approve register act #%" PRIu32 "\n",
			p->register_approve.act);
	} else if (p->kind == PAYLOAD_REGISTER_OBJECT) {
		fprintf(out, "stop register act #%" PRIu32 "\n",
			p->register_object.act);
	} else {
		fputs("give up membership\n", out);
	}
}

static void print_office(FILE *out, const struct payload_office *p,
			 const char *recipient)
{
	static const char *const VERBS[] = {
		[OFFICE_STAND] = "stand for",
		[OFFICE_ENDORSE] = "give an endorsement for",
		[OFFICE_RESIGN] = "resign from",
		[OFFICE_APPOINT] = "agree to give a vacant seat of"};

	if (p->step == OFFICE_DEFINE) {
		char words[ACTION_WORDS_BYTES];

		office_rules_words(words, &p->rules);
		fprintf(out, "%s\n", words);
		return;
	}
	fprintf(out, "%s the office %s", VERBS[p->step], p->name);
	if (p->step == OFFICE_ENDORSE || p->step == OFFICE_APPOINT)
		tell_recipient(out, &p->account, recipient);
	if (p->proposal > 0)
		fprintf(out, " in election #%" PRIu32, p->proposal);
	if (p->statement.size > 0) {
		fputs(", statement: ", out);
		tell_bytes(out, p->statement);
	}
	fputc('\n', out);
}

static void print_meeting(FILE *out, const struct payload_meeting *p,
			  const char *recipient)
{
	static const char *const VERBS[] = {
		[MEETING_APPROVE] = "approve",
		[MEETING_CANCEL] = "cancel",
		[MEETING_CHAIR] = "give the chair of",
		[MEETING_OPEN] = "open",
		[MEETING_CLOSE] = "close",
		[MEETING_MOTION] = "add a motion to",
		[MEETING_DEMAND] = "demand a full ballot in",
		[MEETING_END] = "end",
		[MEETING_WITHDRAW] = "withdraw",
		[MEETING_AMEND] = "amend"};

	if (p->step == MEETING_CALL) {
		fputs("call the meeting \"", out);
		tell_bytes(out, p->title);
		fprintf(out, "\" from %s to %s%s", show_time(p->starts_ms),
			show_time(p->ends_ms), p->place.size > 0 ? " at " : "");
		tell_bytes(out, p->place);
		fputs(", and give the chair", out);
	} else {
		fputs(VERBS[p->step], out);
		if (p->proposal > 0)
			fprintf(out, " proposal #%" PRIu32 " in", p->proposal);
		fprintf(out, " meeting #%" PRIu32, p->meeting);
	}
	if (meeting_step_names_chair(p->step))
		tell_recipient(out, &p->chair, recipient);
	fputc('\n', out);
	for (uint32_t i = 0; i < p->item_count; i++) {
		const struct payload item = {.kind = PAYLOAD_SUBMIT,
					     .submit = p->items[i]};

		fprintf(out, "item %" PRIu32 ": ", i + 1);
		payload_tell(out, &item, NULL, NULL);
	}
}

void payload_tell(FILE *out, const struct payload *p, const char *recipient,
		  const json_t *voters)
{
	const char *type;

	switch (p->kind) {
	case PAYLOAD_SUBMIT:
		type = proposal_type_name(p->submit.type);
		fprintf(out, "%s a proposal of type %s: \"",
			p->submit.draft ? "draft" : "submit",
			type ? type : "?");
		tell_bytes(out, p->submit.title);
		fputs("\"\n", out);
		payload_tell_actions(out, &p->submit.actions);
		tell_dates(out, p->submit.starts_ms, p->submit.ends_ms);
		print_privacy(out, p->submit.privacy);
		break;
	case PAYLOAD_PUBLISH:
		fprintf(out, "publish proposal #%" PRIu32 "\n",
			p->publish.proposal);
		break;
	case PAYLOAD_AMEND:
		fprintf(out, "amend draft #%" PRIu32 " to \"",
			p->amend.proposal);
		tell_bytes(out, p->amend.title);
		fputs("\"\n", out);
		if (p->amend.actions.count == 0)
			fputs("  the amended draft has no actions\n", out);
		payload_tell_actions(out, &p->amend.actions);
		tell_dates(out, p->amend.starts_ms, p->amend.ends_ms);
		print_privacy(out, p->amend.privacy);
		break;
	case PAYLOAD_CANCEL:
		fprintf(out, "cancel proposal #%" PRIu32 "\n",
			p->cancel.proposal);
		break;
	case PAYLOAD_VOTE:
		tell_vote(out, &p->vote, voters);
		break;
	case PAYLOAD_DELEGATE:
		tell_delegate(out, &p->delegate, recipient);
		break;
	case PAYLOAD_UNDELEGATE:
		tell_undelegate(out, &p->undelegate);
		break;
	case PAYLOAD_TRANSFER:
		fputs("transfer ", out);
		tell_tokens(out, p->transfer.amount);
		tell_recipient(out, &p->transfer.to, recipient);
		fputc('\n', out);
		break;
	case PAYLOAD_MEETING:
		print_meeting(out, &p->meeting, recipient);
		break;
	case PAYLOAD_OFFICE:
		print_office(out, &p->office, recipient);
		break;
	case PAYLOAD_CONSENT:
		print_consent(out, &p->consent);
		break;
	case PAYLOAD_TRUSTEE:
		fprintf(out,
			"send the trustee's step \"%s\" for proposal #%" PRIu32
			"\n",
			trustee_step_name(p->trustee.step),
			p->trustee.proposal);
		break;
	case PAYLOAD_POWER_PAGE:
		fprintf(out, "attest a page of voting power (%s)\n",
			page_kind_name(p->power_page.kind));
		break;
	case PAYLOAD_POWER_CONFIRM:
		fprintf(out, "confirm page %" PRIu64 " of voting power\n",
			p->power_confirm.page);
		break;
	case PAYLOAD_VETO:
		fprintf(out, "veto proposal #%" PRIu32 ", reason: ",
			p->veto.proposal);
		tell_bytes(out, p->veto.reason);
		fputc('\n', out);
		break;
	case PAYLOAD_COUNCIL_ACT:
		tell_council_act(out, &p->council_act);
		break;
	case PAYLOAD_COUNCIL_APPROVE:
		fprintf(out, "approve council act #%" PRIu32 "\n",
			p->council_approve.act);
		break;
	case PAYLOAD_LINK:
	case PAYLOAD_RECOVER:
	case PAYLOAD_CHAIN_WORD:
	case PAYLOAD_CHAIN_SIGN:
	case PAYLOAD_CHAIN_REPORT:
	case PAYLOAD_WITHDRAW:
		tell_chain(out, p);
		break;
	case PAYLOAD_DECLARE:
	case PAYLOAD_LEAVE:
	case PAYLOAD_REPLACE:
	case PAYLOAD_SPONSOR:
	case PAYLOAD_EVIDENCE:
		tell_validator(out, p);
		break;
	case PAYLOAD_SET_NAME:
	case PAYLOAD_ACCEPT:
	case PAYLOAD_GUARDIANS:
	case PAYLOAD_REGISTER_ACT:
	case PAYLOAD_REGISTER_APPROVE:
	case PAYLOAD_REGISTER_OBJECT:
	case PAYLOAD_RESIGN:
		tell_members(out, p, recipient);
		break;
	}
}

/* --- As JSON --- */

static json_t *bytes_text(struct bytes b)
{
	return json_text(b.data, b.size);
}

static void put_privacy(json_t *o, uint32_t privacy)
{
	if (privacy != PRIVACY_PUBLIC)
		json_put(o, "privacy", json_string(privacy_name(privacy)));
}

static void put_encrypted(json_t *o, const struct ballot *b)
{
	struct hidden_field field;

	if (!hidden_field_read(&field, b->hidden))
		return;
	json_put(o, "vote_key", json_hex(field.key.b, GROUP_BYTES));
	json_put(o, "voter_index", json_count(field.voter));
	json_put(o, "ciphertext",
		 json_hex((const uint8_t *)&field.encrypted.ciphertext,
			  sizeof(field.encrypted.ciphertext)));
}

static json_t *ballots_value(const struct payload_vote *vote)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < vote->count; i++) {
		const struct ballot *b = &vote->ballots[i];
		const char *choice = recorded_choice_name(b->choice);
		json_t *row = json_object();

		json_put(row, "proposal", json_count(b->proposal));
		json_put(row, "choice",
			 choice ? json_string(choice) : json_count(b->choice));
		json_put(row, "reason", bytes_text(b->reason));
		if (b->marks.size > 0)
			json_put(row, "marks", json_marks(b->marks));
		if (b->has_id)
			json_put(row, "id", json_hash(&b->id));
		put_encrypted(row, b);
		json_push(list, row);
	}
	return list;
}

static void put_delegate(json_t *o, const struct payload_delegate *d)
{
	const char *kind = delegation_kind_name(d->kind);
	json_t *types = json_array();

	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++)
		if (d->types & 1u << (t - 1))
			json_push(types, json_string(proposal_type_name(t)));
	json_put(o, "delegation",
		 kind ? json_string(kind) : json_count(d->kind));
	json_put(o, "target",
		 d->has_target ? json_key(&d->target) : json_null());
	json_put(o, "types", types);
	json_put(o, "amount", d->amount ? json_u64(d->amount) : json_null());
	json_put(o, "expires_ms",
		 d->expires_ms ? json_u64(d->expires_ms) : json_null());
}

static json_t *serials_value(const struct payload_undelegate *u)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < u->count; i++)
		json_push(list, json_count(u->serials[i]));
	return list;
}

static void put_report(json_t *o, const struct payload_chain_report *r)
{
	char fee[U256_TEXT_BYTES], tx[2 + HASH_HEX_BYTES] = "0x";

	u256_format(fee, &r->fee);
	hash_hex(tx + 2, &r->tx);
	json_put(o, "chain", json_u64(r->chain));
	json_put(o, "of", json_string(seen_name(r->kind)));
	json_put(o, "number", json_u64(r->number));
	json_put(o, "outcome", json_count(r->outcome));
	json_put(o, "block", json_u64(r->block));
	json_put(o, "chain_tx", json_string(tx));
	json_put(o, "address", json_address(&r->address));
	json_put(o, "amount", json_u64(r->amount));
	json_put(o, "stake_account", json_key(&r->account));
	json_put(o, "fee", json_string(fee));
	json_put(o, "reason", json_hex(r->reason.data, r->reason.size));
	if (r->releases.size > 0)
		json_put(o, "releases",
			 json_hex(r->releases.data, r->releases.size));
}

static void put_sign(json_t *o, const struct payload_chain_sign *s)
{
	json_put(o, "chain", json_u64(s->chain));
	json_put(o, "of", json_string(payload_signed_name(s->kind)));
	json_put(o, "number", json_u64(s->number));
	json_put(o, "digest", json_hex(s->digest.b, HASH_BYTES));
	json_put(o, "chain_signature",
		 json_hex(s->signature.b, EVM_SIGNATURE_BYTES));
}

/* Each field is absent unless it is set. */
static void put_binding(json_t *o, const struct payload_chain_word *w)
{
	if (w->salted)
		json_put(o, "salted", json_true());
	if (w->first_sequence)
		json_put(o, "first_sequence", json_u64(w->first_sequence));
	if (w->first_total)
		json_put(o, "first_total", json_u64(w->first_total));
}

static void put_chain(json_t *o, const struct payload *p)
{
	json_t *contracts;

	if (p->kind == PAYLOAD_LINK) {
		json_put(o, "address", json_address(&p->link.address));
		json_put_flag(o, "recovery", p->link.recovery);
	} else if (p->kind == PAYLOAD_RECOVER) {
		json_put(o, "member", json_key(&p->recover.member));
		json_put(o, "address", json_address(&p->recover.address));
	} else if (p->kind == PAYLOAD_CHAIN_WORD) {
		json_put(o, "chain", json_u64(p->chain_word.chain));
		contracts = json_contracts(&p->chain_word.contracts);
		json_object_update(o, contracts);
		json_decref(contracts);
		put_binding(o, &p->chain_word);
	} else if (p->kind == PAYLOAD_CHAIN_SIGN) {
		put_sign(o, &p->chain_sign);
	} else if (p->kind == PAYLOAD_CHAIN_REPORT) {
		put_report(o, &p->chain_report);
	} else {
		json_put(o, "to", json_address(&p->withdraw.to));
		json_put(o, "amount", json_u64(p->withdraw.amount));
	}
}

static void put_owner(json_t *o, const struct public_key *owner)
{
	static const struct public_key NOBODY;

	json_put(o, "owner",
		 public_key_equal(owner, &NOBODY) ? json_null()
						  : json_key(owner));
}

static void put_date(json_t *o, const char *name, uint64_t ms)
{
	json_put(o, name, ms ? json_u64(ms) : json_null());
}

static void put_register_act(json_t *o, const struct payload_register_act *a)
{
	const char *kind = register_kind_name(a->kind);

	json_put(o, "of", kind ? json_string(kind) : json_count(a->kind));
	if (register_kind_has_keys(a->kind))
		json_put(o, "keys", keys_value(a->keys));
	else
		json_put(o, "member", json_key(&a->member));
	if (a->kind == REGISTER_INVITE || a->kind == REGISTER_LINK)
		put_date(o, "expires_ms", a->expires_ms);
	if (a->kind == REGISTER_REPLACE)
		json_put(o, "new_key", json_key(&a->key));
	json_put(o, "ground", bytes_text(a->ground));
	if (a->account_count > 0)
		json_put(o, "accounts", json_array());
	for (uint32_t i = 0; i < a->account_count; i++)
		json_push(json_object_get(o, "accounts"),
			  json_count(a->accounts[i]));
}

static void put_members(json_t *o, const struct payload *p)
{
	if (p->kind == PAYLOAD_SET_NAME) {
		json_put(o, "new_name", bytes_text(p->set_name.name));
		if (p->set_name.has_member)
			json_put(o, "member", json_key(&p->set_name.member));
	} else if (p->kind == PAYLOAD_ACCEPT) {
		json_put(o, "new_key", json_key(&p->accept.key));
		json_put(o, "new_name", bytes_text(p->accept.name));
	} else if (p->kind == PAYLOAD_GUARDIANS) {
		json_put(o, "guardians", keys_value(p->guardians.keys));
		json_put(o, "threshold", json_count(p->guardians.threshold));
	} else if (p->kind == PAYLOAD_REGISTER_ACT) {
		put_register_act(o, &p->register_act);
	} else if (p->kind == PAYLOAD_REGISTER_APPROVE) {
		json_put(o, "act", json_count(p->register_approve.act));
	} else if (p->kind == PAYLOAD_REGISTER_OBJECT) {
		json_put(o, "act", json_count(p->register_object.act));
	}
}

static void put_meeting(json_t *o, const struct payload_meeting *p)
{
	json_put(o, "step", json_string(meeting_step_name(p->step)));
	if (p->step == MEETING_CALL) {
		json_put(o, "title", bytes_text(p->title));
		json_put(o, "place", bytes_text(p->place));
		put_date(o, "starts_ms", p->starts_ms);
		put_date(o, "ends_ms", p->ends_ms);
	} else {
		json_put(o, "meeting", json_count(p->meeting));
	}
	if (p->proposal > 0)
		json_put(o, "proposal", json_count(p->proposal));
	if (meeting_step_names_chair(p->step))
		json_put(o, "chair", json_key(&p->chair));
	if (p->item_count > 0)
		json_put(o, "items", json_array());
	for (uint32_t i = 0; i < p->item_count; i++) {
		const struct payload item = {.kind = PAYLOAD_SUBMIT,
					     .submit = p->items[i]};
		json_t *row = json_object();

		payload_put(row, &item);
		json_push(json_object_get(o, "items"), row);
	}
}

void payload_put(json_t *o, const struct payload *p)
{
	const char *type;

	json_put(o, "kind", json_string(payload_kind_name(p->kind)));
	switch (p->kind) {
	case PAYLOAD_SUBMIT:
		type = proposal_type_name(p->submit.type);
		json_put(o, "type",
			 type ? json_string(type) : json_count(p->submit.type));
		json_put(o, "draft", json_boolean(p->submit.draft));
		json_put(o, "title", bytes_text(p->submit.title));
		json_put(o, "description", bytes_text(p->submit.description));
		json_put(o, "actions",
			 actions_value(&p->submit.actions, amounts_unit()));
		put_date(o, "starts_ms", p->submit.starts_ms);
		put_date(o, "ends_ms", p->submit.ends_ms);
		put_privacy(o, p->submit.privacy);
		break;
	case PAYLOAD_PUBLISH:
		json_put(o, "proposal", json_count(p->publish.proposal));
		break;
	case PAYLOAD_AMEND:
		json_put(o, "proposal", json_count(p->amend.proposal));
		json_put(o, "title", bytes_text(p->amend.title));
		json_put(o, "description", bytes_text(p->amend.description));
		json_put(o, "actions",
			 actions_value(&p->amend.actions, amounts_unit()));
		put_date(o, "starts_ms", p->amend.starts_ms);
		put_date(o, "ends_ms", p->amend.ends_ms);
		put_privacy(o, p->amend.privacy);
		break;
	case PAYLOAD_CANCEL:
		json_put(o, "proposal", json_count(p->cancel.proposal));
		json_put(o, "reason", bytes_text(p->cancel.reason));
		break;
	case PAYLOAD_VOTE:
		json_put(o, "ballots", ballots_value(&p->vote));
		if (p->vote.has_ids_hash)
			json_put(o, "ids_hash", json_hash(&p->vote.ids_hash));
		break;
	case PAYLOAD_DELEGATE:
		put_delegate(o, &p->delegate);
		break;
	case PAYLOAD_UNDELEGATE:
		json_put(o, "serials", serials_value(&p->undelegate));
		if (p->undelegate.has_principal)
			json_put(o, "principal",
				 json_key(&p->undelegate.principal));
		break;
	case PAYLOAD_TRANSFER:
		json_put(o, "to", json_key(&p->transfer.to));
		json_put(o, "amount", json_u64(p->transfer.amount));
		break;
	case PAYLOAD_MEETING:
		put_meeting(o, &p->meeting);
		break;
	case PAYLOAD_OFFICE:
		json_put(o, "step",
			 json_string(office_step_name(p->office.step)));
		json_put(o, "office", json_cstring(p->office.name));
		if (p->office.step == OFFICE_DEFINE)
			json_put(o, "rules",
				 action_value(
					 &(struct action){
						 ACTION_OFFICE,
						 .office = p->office.rules},
					 amounts_unit()));
		if (p->office.proposal > 0)
			json_put(o, "proposal", json_count(p->office.proposal));
		if (p->office.step == OFFICE_STAND)
			json_put(o, "statement",
				 bytes_text(p->office.statement));
		else if (p->office.step != OFFICE_RESIGN)
			json_put(o, "member", json_key(&p->office.account));
		break;
	case PAYLOAD_CONSENT:
		json_put(o, "proposal", json_count(p->consent.proposal));
		json_put(o, "proposal_id", json_hash(&p->consent.id));
		json_put(o, "accept", json_boolean(p->consent.accept));
		break;
	case PAYLOAD_TRUSTEE:
		json_put(o, "proposal", json_count(p->trustee.proposal));
		json_put(o, "step",
			 json_string(trustee_step_name(p->trustee.step)));
		break;
	case PAYLOAD_POWER_PAGE:
		json_put(o, "step",
			 json_string(page_kind_name(p->power_page.kind)));
		break;
	case PAYLOAD_POWER_CONFIRM:
		json_put(o, "page", json_u64(p->power_confirm.page));
		break;
	case PAYLOAD_VETO:
		json_put(o, "proposal", json_count(p->veto.proposal));
		json_put(o, "reason", bytes_text(p->veto.reason));
		break;
	case PAYLOAD_COUNCIL_ACT:
		json_put(o, "title", bytes_text(p->council_act.title));
		json_put(
			o, "actions",
			actions_value(&p->council_act.actions, amounts_unit()));
		json_put(o, "revert",
			 actions_value(&p->council_act.revert, amounts_unit()));
		break;
	case PAYLOAD_COUNCIL_APPROVE:
		json_put(o, "act", json_count(p->council_approve.act));
		break;
	case PAYLOAD_LINK:
	case PAYLOAD_RECOVER:
	case PAYLOAD_CHAIN_WORD:
	case PAYLOAD_CHAIN_SIGN:
	case PAYLOAD_CHAIN_REPORT:
	case PAYLOAD_WITHDRAW:
		put_chain(o, p);
		break;
	case PAYLOAD_DECLARE:
		json_put(o, "host", bytes_text(p->declare.host));
		json_put(o, "port", json_count(p->declare.port));
		json_put(o, "protocol", json_count(p->declare.protocol));
		put_owner(o, &p->declare.owner);
		break;
	case PAYLOAD_REPLACE:
		json_put(o, "old", json_key(&p->replace.old));
		put_owner(o, &p->replace.owner);
		break;
	case PAYLOAD_SPONSOR:
		json_put(o, "node_id", json_key(&p->sponsor.node));
		break;
	case PAYLOAD_LEAVE:
	case PAYLOAD_EVIDENCE:
		break;
	case PAYLOAD_SET_NAME:
	case PAYLOAD_ACCEPT:
	case PAYLOAD_GUARDIANS:
	case PAYLOAD_REGISTER_ACT:
	case PAYLOAD_REGISTER_APPROVE:
	case PAYLOAD_REGISTER_OBJECT:
	case PAYLOAD_RESIGN:
		put_members(o, p);
		break;
	}
}

enum err proposal_actions(const json_t *shown, struct action_list *out,
			  struct arena *arena, struct err_text *text)
{
	const char *digits = json_get_text(shown, "actions_layout");
	size_t size = strlen(digits) / 2;
	struct action *room = arena_alloc(arena, ACTIONS_MAX * sizeof(*room));
	uint8_t *data = arena_alloc(arena, size + 1);

	if (!room || !data)
		return ERR_NO_MEMORY;
	if (size == 0)
		return ERR_OK;
	if (!hex_decode(data, size, digits, strlen(digits)) ||
	    !actions_read(out, room, (struct bytes){data, size}))
		return err_set(
			text, ERR_RPC_PARSE,
			"the node's response has an invalid actions_layout");
	return ERR_OK;
}
