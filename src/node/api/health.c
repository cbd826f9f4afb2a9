/* What the node watches about itself: whoever asks is told the truth, also of a
 * validator that does not sign and a network that finalises nothing. */
#include "node/state.h"

#include "node/api/health.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "base/span.h"
#include "net/address.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/driver/sign_recovery.h"
#include "node/epoch/upgrade.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/sync/sync.h"

#include <string.h>

/* A network of the slowest timing has finalised something by then. */
#define STALLED_MS 30000u

uint64_t health_weight_online(const struct node *n)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (i == n->me ||
		    net_peer_is_up(n->net, &n->voters.voters[i].key))
			weight += n->voters.voters[i].weight;
	}
	return weight;
}

/* A validator knows it from a quorum, itself included: the first peer that is
 * up again may be as far behind as this node, or lie. */
bool health_is_synced(const struct node *n)
{
	struct net_counters counters;

	if (node_is_validator(n))
		return sync_is_current(n);
	net_counters(n->net, &counters);
	return counters.peers_up > 0 && sync_is_level(n);
}

static void check_row(struct admin_check *out, const char *name, bool ok,
		      const char *format, unsigned long long a,
		      unsigned long long b)
{
	out->name = name;
	out->ok = ok;
	snprintf(out->text, sizeof(out->text), format, a, b);
}

#define LACKING_NAMED 4u

static void check_upgrade(struct admin_check *out, const struct node *n)
{
	const struct upgrade_plan *plan = upgrade_plan(n);
	struct public_key lacking[LACKING_NAMED];
	uint32_t count = upgrade_lacking(n, lacking, LACKING_NAMED);
	char when[UPGRADE_WHEN_BYTES], key[KEY_SHORT_BYTES];
	size_t used;

	upgrade_when(when, n);
	out->name = "upgrade";
	out->ok = upgrade_urgency(n) == URGENCY_NONE;
	if (!plan->version) {
		snprintf(out->text, sizeof(out->text),
			 "no version is needed but %u",
			 governance_protocol(ledger_governance(n->ledger), 0));
		return;
	}
	used = (size_t)snprintf(out->text, sizeof(out->text),
				"version %u of the protocol is needed %s; this "
				"program has %u",
				plan->version, when,
				protocol_version_supported());
	for (uint32_t i = 0; i < count && i < LACKING_NAMED; i++)
		used += (size_t)snprintf(
			&out->text[used], sizeof(out->text) - used, "%s %s",
			i == 0 ? "; without it are the validators" : ",",
			key_short(key, &lacking[i]));
	if (count > LACKING_NAMED)
		snprintf(&out->text[used], sizeof(out->text) - used,
			 " and %u more", count - LACKING_NAMED);
}

static void check_disk(struct admin_check *out, const struct node *n)
{
	struct err_text text;

	out->name = "disk";
	out->ok = data_dir_has_room(n->config->data_dir, &text);
	snprintf(out->text, sizeof(out->text), "%s", text.text);
}

/* Is it one of the validators, does it want to be, and does it sign? */
static void check_signing(struct admin_check *out, const struct node *n)
{
	bool is_one =
		electorate_find(&n->voters, secret_key_public(n->key)) >= 0;
	bool wants = strcmp(n->config->role, "observer") != 0;
	char waits[ERR_TEXT_BYTES];
	struct consensus_status c;

	consensus_status(n->consensus, &c);
	out->name = "signing";
	out->ok = (!is_one && !n->note) || (is_one && !wants) ||
		  (node_is_validator(n) && (c.may_sign || c.syncing));
	snprintf(out->text, sizeof(out->text), "%s",
		 n->note			 ? n->note
		 : !is_one			 ? "an observer signs nothing"
		 : sign_recovery_waits(n, waits) ? waits
		 : !out->ok  ? "this validator may not sign yet: what "
			       "its key signed before reaches further "
			       "than the network is"
		 : c.syncing ? "as soon as it is synced"
			     : "this validator signs");
}

#define AWAY_NAMED 2u

/* How long ago that block was. */
static const char *span_since(char out[SPAN_BYTES], const struct node *n,
			      uint64_t height)
{
	struct block_header header;

	if (blockstore_header(n->store, &header, height) != ERR_OK)
		return "some time";
	return span_text(out, clock_span_ms(header.time_ms, clock_wall_ms()));
}

/* Nobody loses a seat by absence, so somebody has to be told of it. */
static void name_away(struct admin_check *out, const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct validator_set *s =
		governance_validators(g, governance_running_epoch(g));
	size_t used = strlen(out->text);
	char key[KEY_SHORT_BYTES], span[SPAN_BYTES];
	uint32_t count = 0;

	for (uint32_t i = 0; i < s->count; i++) {
		uint64_t seen = governance_validator_seen(g, i);

		if (!governance_validator_is_away(g, i) || ++count > AWAY_NAMED)
			continue;
		used += (size_t)snprintf(
			&out->text[used], sizeof(out->text) - used,
			"; %s is away since height %llu, %s ago",
			key_short(key, &s->list[i].key),
			(unsigned long long)seen, span_since(span, n, seen));
	}
	if (count > AWAY_NAMED)
		snprintf(&out->text[used], sizeof(out->text) - used,
			 "; so are %u more", count - AWAY_NAMED);
}

/* How far are they from standing still, and from what was decided? */
static void check_validators(struct admin_check *out, const struct node *n)
{
	const struct validator_set *s = governance_validators(
		ledger_governance(n->ledger), n->voters.epoch);
	const char *wait = epoch_waits_for(n);

	check_row(out, "validators", !epoch_is_stuck(n),
		  validator_set_spare(s) > 0 ? "%llu, any %llu may fail"
					     : "%llu, none may fail",
		  s->count, validator_set_spare(s));
	name_away(out, n);
	if (wait)
		snprintf(&out->text[strlen(out->text)],
			 sizeof(out->text) - strlen(out->text),
			 "; what was decided waits for %s", wait);
}

/* An observer has handed it on, and waits. */
static bool has_work(const struct node *n)
{
	return n->drive.work_told || n->forward.waits_ms > 0;
}

uint64_t health_waited_ms(const struct node *n)
{
	uint64_t work =
		n->drive.work_told ? n->drive.work_ms : n->forward.waits_ms;
	uint64_t since =
		work > n->commit.applied_ms ? work : n->commit.applied_ms;

	return has_work(n) ? clock_mono_ms() - since : 0;
}

/* With work at hand and nobody finalising it the network stands still. */
static void check_finality(struct admin_check *out, const struct node *n)
{
	check_row(
		out, "finality", health_waited_ms(n) < STALLED_MS,
		has_work(n)
			? "work has waited for %llu s for the next final block"
			: "nothing waits for a final block",
		health_waited_ms(n) / 1000, 0);
}

void health_why_late(const struct node *n, struct err_text *text)
{
	uint64_t seconds = health_waited_ms(n) / 1000;
	const char *where = "this validator has it";
	char network[80] = "";

	if (!node_is_validator(n))
		where = txpool_ready_count(n->txpool) > 0
				? "no validator is reached that would take it; "
				  "this node hands it on as soon as one is"
				: "it was handed to a validator, and is to "
				  "others in turn";
	if (seconds > 0)
		snprintf(network, sizeof(network),
			 "; the network has finalised nothing for %llu s",
			 (unsigned long long)seconds);
	err_set(text, ERR_TIMEOUT, "%s%s", where, network);
}

#define MISSED_NAMED 2u

/* Whom it does not reach, and why. Some always may be down: this node is unwell
 * when it is alone and needs others. */
static void check_peers(struct admin_check *out, const struct node *n)
{
	struct net_peer_info missed[MISSED_NAMED];
	size_t count = net_missed_peers(n->net, missed, MISSED_NAMED);
	struct net_counters counters;
	char key[KEY_SHORT_BYTES];
	size_t used;

	net_counters(n->net, &counters);
	out->name = "peers";
	out->ok = counters.peers_up > 0 ||
		  health_weight_online(n) >= electorate_quorum(&n->voters);
	used = (size_t)snprintf(out->text, sizeof(out->text), "%u connected",
				counters.peers_up);
	for (size_t i = 0; i < count && i < MISSED_NAMED; i++)
		used += (size_t)snprintf(
			&out->text[used], sizeof(out->text) - used,
			"; %s %s is not reached: %.70s",
			missed[i].validator ? "validator" : "peer",
			key_short(key, &missed[i].key),
			missed[i].last_error[0] ? missed[i].last_error
						: "no answer yet");
	if (!out->ok && count == 0)
		snprintf(&out->text[used], sizeof(out->text) - used,
			 "; check bootstrap, listen and the firewall");
	if (count > MISSED_NAMED)
		snprintf(&out->text[used], sizeof(out->text) - used,
			 "; nor are %zu more", count - MISSED_NAMED);
}

static void tell_offence(struct admin_check *out, const struct offence *o,
			 const char *who)
{
	char now[80] = "is needed until the others can go on without it";

	if (o->out > 0)
		snprintf(now, sizeof(now), "is out since epoch %u", o->out);
	out->name = "evidence";
	out->ok = false;
	snprintf(out->text, sizeof(out->text),
		 "%s has %s %llu of epoch %u, and %s", who,
		 o->charge.kind == EVIDENCE_FALSE_VOUCH
			 ? "vouched for a forged transaction, in batch"
			 : "signed two things that contradict each other, in "
			   "view",
		 (unsigned long long)o->charge.view, o->charge.epoch, now);
}

/* Is this node out for what its key signed, or is another one to go? False:
 * there is nothing to say. */
static bool check_evidence(struct admin_check *out, const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *own = secret_key_public(n->key);
	bool has_weight = validator_plan_weight(
				  &governance_settings(g)->validators, own) > 0;
	char name[KEY_SHORT_BYTES];
	uint32_t count;
	const struct offence *all = governance_offences(g, &count);

	for (uint32_t i = 0; i < count; i++) {
		const struct public_key *key =
			&governance_account(g, all[i].account)->key;
		bool is_own = public_key_equal(key, own);

		if (all[i].out > 0 && (!is_own || has_weight))
			continue;
		tell_offence(out, &all[i],
			     is_own ? "this node's key" : key_short(name, key));
		return true;
	}
	return false;
}

static void check_synced(struct admin_check *out, const struct node *n)
{
	bool synced = health_is_synced(n);
	struct err_text why;

	check_row(out, "synced", synced && !sync_is_stranded(n),
		  synced || n->sync.target > 0
			  ? "at height %llu, peers at %llu"
			  : "at height %llu; too few peers have told theirs",
		  commit_durable_height(n), n->sync.target);
	if (!sync_is_stranded(n))
		return;
	sync_why_stranded(n, &why);
	snprintf(out->text, sizeof(out->text), "%s", why.text);
}

size_t health_look(struct node *n, struct admin_check *out, size_t max)
{
	struct admin_check rows[16];
	uint64_t online = health_weight_online(n);
	uint64_t quorum = electorate_quorum(&n->voters);
	size_t count = 0;

	check_disk(&rows[count++], n);
	count += pruning_health(n, &rows[count]);
	check_row(&rows[count++], "storage",
		  store_writer_error(n->writer, NULL) == ERR_OK,
		  "%llu bytes wait to be written, at most %llu may",
		  store_writer_queued_bytes(n->writer), 256u << 20);
	check_row(&rows[count++], "quorum", online >= quorum,
		  "weight %llu is reachable, a quorum is %llu", online, quorum);
	check_validators(&rows[count++], n);
	check_synced(&rows[count++], n);
	check_signing(&rows[count++], n);
	check_finality(&rows[count++], n);
	check_row(&rows[count++], "pool",
		  txpool_bytes(n->txpool) < n->config->pool_bytes,
		  "%llu bytes of transactions wait, at most %llu may",
		  txpool_bytes(n->txpool), n->config->pool_bytes);
	check_upgrade(&rows[count++], n);
	check_peers(&rows[count++], n);
	count += check_evidence(&rows[count], n);
	count += notify_health(n, &rows[count]);
	rows[count].name = "clock";
	rows[count].ok = clocks_look(n, rows[count].text, ERR_TEXT_BYTES);
	count++;
	assert(count <= sizeof(rows) / sizeof(rows[0]));
	if (count > max)
		count = max;
	memcpy(out, rows, count * sizeof(*out));
	return count;
}

enum err health_is_whole(const struct node *n, struct err_text *text)
{
	if (sync_is_whole(n))
		return ERR_OK;
	if (n->sync.target <= commit_durable_height(n))
		return err_set(
			text, ERR_NOT_READY,
			"it is not here; the network may have it, but too "
			"few peers have told their height yet");
	return err_set(text, ERR_NOT_READY,
		       "it is not here yet; the network may have it: this node "
		       "is at height %llu, peers are at %llu",
		       (unsigned long long)commit_durable_height(n),
		       (unsigned long long)n->sync.target);
}

enum err health_is_ready(const struct node *n, struct err_text *text)
{
	if (sync_is_stranded(n)) {
		sync_why_stranded(n, text);
		return ERR_NOT_READY;
	}
	if (health_weight_online(n) < electorate_quorum(&n->voters))
		return err_set(
			text, ERR_NOT_READY,
			"weight %llu of the validators is reachable, "
			"%llu is needed",
			(unsigned long long)health_weight_online(n),
			(unsigned long long)electorate_quorum(&n->voters));
	if (!health_is_synced(n) && n->sync.target <= commit_durable_height(n))
		return err_set(text, ERR_NOT_READY,
			       "too few peers have told their height yet");
	if (!health_is_synced(n))
		return err_set(text, ERR_NOT_READY,
			       "at height %llu, peers are at %llu",
			       (unsigned long long)commit_durable_height(n),
			       (unsigned long long)n->sync.target);
	return ERR_OK;
}
