/* Health rows and log lines for problems between this node and its peers. No
 * row fails, or advises deleting data, because of one untrusted peer. */
#include "node/state.h"

#include "node/peers/peer_health.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/log.h"
#include "base/span.h"
#include "config/config_peers.h"
#include "net/inflow.h"
#include "storage/rehearsal.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* A running second process proves itself every three seconds at the latest. */
#define DUPLICATE_RUNS_MS  10000u
#define DUPLICATE_SHOWN_MS 600000u
/* The end of an outage can look like a single stall. */
#define STALLS_REPORTED 2U
/* `peer unban` accepts a prefix of the key. */
#define KEY_PREFIX_BYTES 6u
#define KEY_TEXT_BYTES	 (2 * KEY_PREFIX_BYTES + 1)

static __attribute__((format(printf, 3, 4))) bool
row(struct admin_check *out, bool ok, const char *format, ...)
{
	va_list arguments;

	out->ok = ok;
	va_start(arguments, format);
	vsnprintf(out->text, sizeof(out->text), format, arguments);
	va_end(arguments);
	return true;
}

static const char *key_prefix(char out[KEY_TEXT_BYTES],
			      const struct public_key *key)
{
	hex_encode(out, key->b, KEY_PREFIX_BYTES);
	return out;
}

bool peer_health_has_duplicate(const struct node *n)
{
	const uint64_t proven_ms = net_duplicate(n->net)->proven_ms;

	return proven_ms > 0 &&
	       clock_mono_ms() <= proven_ms + DUPLICATE_RUNS_MS;
}

void peer_health_explain_duplicate(char out[ERR_TEXT_BYTES],
				   const struct node *n)
{
	const struct net_duplicate *d = net_duplicate(n->net);

	snprintf(out, ERR_TEXT_BYTES,
		 "another process uses this node's key: it %.160s; stop %s",
		 d->text,
		 d->outranks ? "this process, unless the other is the copy"
			     : "that process, unless this one is the copy");
}

static bool check_identity(const struct node *n, struct admin_check *out)
{
	const struct net_duplicate *d = net_duplicate(n->net);
	const uint64_t age_ms = clock_mono_ms() - d->proven_ms;
	char span[SPAN_BYTES];

	if (d->proven_ms == 0 || age_ms > DUPLICATE_SHOWN_MS)
		return false;
	if (!peer_health_has_duplicate(n))
		return row(out, true,
			   "another process with this node's key was last seen "
			   "%s ago; it %s",
			   span_text(span, age_ms), d->text);
	out->ok = false;
	peer_health_explain_duplicate(out->text, n);
	return true;
}

static bool check_path(const struct node *n, struct admin_check *out)
{
	struct net_path_problem problem;
	char label[NODE_LABEL_BYTES];

	if (!net_find_path_problem(n->net, &problem) ||
	    (problem.stalls > 0 && problem.stalls < STALLS_REPORTED))
		return false;
	label_of_key(label, n, &problem.peer);
	out->ok = true;
	out->is_warning = problem.stalls > 0;
	if (problem.stalls > 0)
		snprintf(out->text, sizeof(out->text),
			 "connections with %.40s stall although it responds: "
			 "a firewall drops packets to a peer port, or the path "
			 "drops large packets; check both ports, then the MTU",
			 label);
	else
		snprintf(out->text, sizeof(out->text),
			 "slow link: large messages from %.60s arrive at about "
			 "%" PRIu64 " kbit/s; transfers continue at that rate",
			 label, problem.slow_kbit_per_s);
	return true;
}

/* An observer works without incoming connections, so it only gets a warning. */
static bool check_address(const struct node *n, struct admin_check *out)
{
	char advice[LINK_ADVICE_BYTES];
	struct err_text why;

	if (!net_is_undiallable(n->net, &why))
		return false;
	out->is_warning = !net_needs_address(n->net);
	if (link_health_path_advice(advice, n))
		return row(out, out->is_warning,
			   "peers do not reach this node; %s", advice);
	return row(out, out->is_warning, "%s", why.text);
}

/* Anybody can name another block, so this is only a warning. */
static bool check_other_validators(const struct node *n,
				   struct admin_check *out)
{
	char label[NODE_LABEL_BYTES];

	for (uint32_t i = 0; node_is_validator(n) && i < n->voters.count; i++) {
		const struct public_key *key = &n->voters.voters[i].key;

		if (quarantine_conflict(n, key) == 0)
			continue;
		out->is_warning = true;
		if (rollback_end_ms(n) == 0)
			return row(out, true,
				   "validator %s has another history, although "
				   "this node knows no rollback; keep that "
				   "validator's data, and check whether "
				   "\"bcai-gov health\" reports lost history "
				   "on the other validators",
				   label_of_key(label, n, key));
		return row(out, true,
			   "validator %s has another history, and is ignored; "
			   "if it missed a rollback, its operator must "
			   "follow " RECOVERY_REJOIN,
			   label_of_key(label, n, key));
	}
	return false;
}

static bool check_history(const struct node *n, struct admin_check *out)
{
	const uint64_t height = history_conflict(n);

	if (recovery_evidence(n) == DOUBT_CONFLICT)
		return row(
			out, false,
			"history was lost: a peer has proven that this key "
			"finalised another block %llu; keep that peer's data, "
			"and see \"bcai-gov validator resume\"",
			(unsigned long long)n->recovery.saved.conflict_height);
	if (n->recovery.is_outvoted)
		return row(out, false, RECOVERY_OUTVOTED);
	if (height == 0)
		return check_other_validators(n, out);
	if (!history_is_refuted(n))
		return row(out, false,
			   "validators have another block %llu, but this node "
			   "has a later certified validator set than they "
			   "have; keep its data, and see \"A second history\" "
			   "in doc/operations/recovery.md",
			   (unsigned long long)height);
	return row(out, false,
		   "block %llu is not in the validators' history, as after a "
		   "rollback; this node may have the only copy, so save it "
		   "with \"bcai-gov backup create\"; then see %s",
		   (unsigned long long)height,
		   node_is_validator(n) ? RECOVERY_REJOIN
					: "\"Roll back the network\" in "
					  "doc/operations/recovery.md");
}

/* A ban does not state its reason, so this row only points to it. */
static bool check_banned(const struct node *n, struct admin_check *out)
{
	char key[KEY_TEXT_BYTES];
	uint64_t weight = 0;
	uint32_t count = 0;

	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (!net_peer_bans_us(n->net, &n->voters.voters[i].key))
			continue;
		weight += n->voters.voters[i].weight;
		count++;
	}
	return count > 0 &&
	       row(out,
		   weight <= electorate_faulty(&n->voters) &&
			   tx_relay_has_path(n),
		   "%u of %u validators %s banned this node; their \"bcai-gov "
		   "health\" shows the reason and the remedy, for example "
		   "after a rollback; \"bcai-gov peer unban %s\" on a "
		   "validator lifts the ban",
		   count, n->voters.count, count == 1 ? "has" : "have",
		   key_prefix(key, secret_key_public(n->key)));
}

static bool check_bans(const struct node *n, struct admin_check *out)
{
	struct net_ban ban;
	const size_t count = net_bans(n->net, PENALTY_INVALID_BLOCKS, &ban);
	char key[KEY_TEXT_BYTES], more[40] = "";

	if (count == 0)
		return false;
	key_prefix(key, &ban.key);
	if (count > 1)
		snprintf(more, sizeof(more), "; %zu more banned", count - 1);
	if (strcmp(ban.reason, PENALTY_INVALID_BLOCKS) != 0)
		return row(out, true,
			   "peer %s is banned for an hour: %s; no action is "
			   "needed%s",
			   key, ban.reason, more);
	out->is_warning = true;
	return row(out, true,
		   "peer %s is banned for an hour: %s; it may have another "
		   "history; compare both nodes as \"A second history\" in "
		   "doc/operations/recovery.md describes; \"bcai-gov peer "
		   "unban %s\" lifts the ban%s",
		   key, ban.reason, key, more);
}

static bool check_relay(const struct node *n, struct admin_check *out)
{
	char label[NODE_LABEL_BYTES];
	const struct public_key *best = tx_relay_best(n);
	struct net_counters counters;

	if (node_is_validator(n) || peer_health_has_duplicate(n))
		return false;
	net_counters(n->net, &counters);
	if (counters.peers_up == 0 && n->config == &n->rehearsal)
		return row(out, false, "no peer is connected; %s",
			   net_is_hidden(n->net) ? "a sentry must be running, "
						   "and admit the throwaway key"
						 : REHEARSAL_PEERS);
	if (counters.validators_up > 0 || counters.peers_up == 0)
		return false;
	if (best)
		return row(out, true,
			   "no validator is connected; transactions are "
			   "relayed through peer %s",
			   label_of_key(label, n, best));
	return row(out, false,
		   "no validator admits this node or is reachable, and no peer "
		   "relays transactions; add an observer of this release that "
		   "reaches the validators, or have a validator admit this "
		   "node with \"bcai-gov peer add\"");
}

/* A lost sentry is not noticed otherwise while another one works. */
static bool check_sentries(const struct node *n, struct admin_check *out)
{
	struct net_sentry_info all[NET_SENTRIES_MAX];
	const size_t count = net_sentries(n->net, all);
	const struct net_sentry_info *failed = NULL;
	char label[NODE_LABEL_BYTES];
	size_t working = 0;

	if (count == 0 || n->config == &n->rehearsal)
		return false;
	for (size_t i = 0; i < count; i++) {
		working += all[i].relays;
		if (!all[i].relays)
			failed = &all[i];
	}
	if (!failed)
		return row(out, true, "%zu of %zu connected", working, count);
	return row(out, false, "%zu of %zu usable; sentry %s %s", working,
		   count, label_of_key(label, n, &failed->key),
		   failed->is_up
			   ? "does not protect this node; add this node's "
			     "key to its setting sentry_for, and restart it"
			   : "is not connected; see bcai-gov peers");
}

/* One open node publishes the whole ledger of a private network. */
static bool check_privacy(const struct node *n, struct admin_check *out)
{
	struct net_counters counters;

	if (config_is_private(n->config)) {
		if (!config_serves_strangers(n->config))
			return false;
		out->is_warning = true;
		return row(out, true, CONFIG_PEER_PORT_OPEN);
	}
	net_counters(n->net, &counters);
	if (counters.private_peers == 0)
		return false;
	out->is_warning = true;
	return row(out, true,
		   "a peer of this node is private, but this node is not, and "
		   "may publish the ledger; set \"http.access: members\" and "
		   "\"strangers: refuse\", and restart the node");
}

static const struct {
	const char *name;
	bool (*check)(const struct node *n, struct admin_check *out);
	bool is_logged; /* here, and not by the transport */
} ROWS[PEER_HEALTH_ROWS] = {
	{"identity", check_identity, false}, {"address", check_address, true},
	{"history", check_history, true},    {"banned", check_banned, true},
	{"bans", check_bans, true},	     {"relay", check_relay, false},
	{"sentries", check_sentries, false}, {"privacy", check_privacy, true},
	{"links", link_health_check, true},  {"path", check_path, true},
};

size_t peer_health(const struct node *n,
		   struct admin_check out[PEER_HEALTH_ROWS])
{
	size_t count = 0;

	for (size_t i = 0; i < PEER_HEALTH_ROWS; i++) {
		if (ROWS[i].check(n, &out[count]))
			out[count++].name = ROWS[i].name;
	}
	return count;
}

void peer_health_on_second(struct node *n)
{
	for (size_t i = 0; i < PEER_HEALTH_ROWS; i++) {
		struct lasting *logged = &n->peer_health.logged[i];
		struct admin_check check;

		if (!ROWS[i].is_logged || !ROWS[i].check(n, &check))
			lasting_is_over(logged);
		else if (lasting_is_due(logged, clock_mono_ms()))
			log_warn(NET, "%s", check.text);
	}
}
