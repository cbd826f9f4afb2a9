/* Log messages about peers that are unreachable, unstable or refused. */
#include "net/internal.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"

/* Delay before the first warning, for nodes that start at about the same
 * time. */
#define TROUBLE_FIRST_MS 5000u
/* Time connected (STEADY) or disconnected (GONE) after which a peer no longer
 * counts as unstable. */
#define TROUBLE_STEADY_MS 600000u
#define TROUBLE_GONE_MS	  60000u

static bool has_address(const struct net *n, const struct peer *p)
{
	const struct book_entry *e = book_find(&n->book, &p->key);

	return e && book_has_address(e);
}

bool trouble_is_missed(const struct net *n, const struct peer *p)
{
	const struct book_entry *e = book_find(&n->book, &p->key);

	if (p->up)
		return false;
	if (net_is_hidden(n) || sentry_hides(p))
		return p->wanted || peer_is_paired(p);
	/* A validator without an address is missing even if not dialled. */
	if (p->validator)
		return n->is_validator || p->wanted || !has_address(n, p);
	return p->wanted && (p->is_remembered || (e && e->configured_host[0]));
}

const char *trouble_reason(const struct net *n, const struct peer *p)
{
	if (p->sentry.is_protected && !p->last_error[0])
		return "it has not connected to this sentry";
	if (sentry_hides(p) && !p->sentry.is_protected && !p->wanted)
		return "it is behind sentries, which relay only for validators";
	return p->last_error[0] || has_address(n, p) ? p->last_error
						     : "no known address";
}

/* Log an unreachable peer after a delay, even if the reason changed meanwhile.
 * The "connected" line marks the end of the condition. */
static void tell(const struct net *n, struct peer *p, uint64_t now_ms)
{
	const char *reason = trouble_reason(n, p);
	char key[NODE_LABEL_BYTES];

	if (p->unreached.next_ms == 0)
		p->unreached.next_ms = now_ms + TROUBLE_FIRST_MS;
	if (reason[0] == '\0' || !lasting_is_due(&p->unreached, now_ms))
		return;
	log_warn(NET, "%s %s is unreachable: %s",
		 p->validator ? "validator" : "peer",
		 peer_label(key, n, &p->key), reason);
}

/* ---- Unstable connections ---- */

static const char *kind_of(const struct peer *p)
{
	return p && p->validator ? "validator" : "peer";
}

static void tell_up(const struct net *n, const struct peer *p)
{
	char key[NODE_LABEL_BYTES];

	log_info(NET, "%s %s connected (version %s, height %llu)", kind_of(p),
		 peer_label(key, n, &p->key), p->version,
		 (unsigned long long)p->height);
}

static void tell_down(const struct net *n, const struct peer *p,
		      const struct public_key *id)
{
	const char *why = p ? p->last_error : "";
	char key[NODE_LABEL_BYTES];

	log_info(NET, "%s %s disconnected%s%s", kind_of(p),
		 peer_label(key, n, id), why[0] ? ": " : "", why);
}

static void tell_often(const struct net *n, const struct peer *p,
		       const struct loss *l, const char *what, uint64_t now_ms)
{
	char key[NODE_LABEL_BYTES], span[SPAN_BYTES];

	log_warn(NET, "%s %s %s: disconnected %u times in %s%s%s", kind_of(p),
		 peer_label(key, n, &l->key), what, l->count,
		 span_text(span, now_ms - l->since_ms),
		 p && p->last_error[0] ? ", last error: " : "",
		 p ? p->last_error : "");
}

static struct loss *find_loss(struct net *n, const struct public_key *key)
{
	for (size_t i = 0; i < NET_LOSSES; i++) {
		struct loss *l = &n->losses[i];

		if (l->count > 0 && public_key_equal(&l->key, key))
			return l;
	}
	return NULL;
}

/* Use a free entry, or else the entry that changed least recently. */
static struct loss *add_loss(struct net *n, const struct public_key *key,
			     uint64_t now_ms)
{
	struct loss *oldest = n->losses;

	for (size_t i = 1; i < NET_LOSSES; i++) {
		if (n->losses[i].turned_ms < oldest->turned_ms)
			oldest = &n->losses[i];
	}
	*oldest =
		(struct loss){.key = *key, .since_ms = now_ms, .told_up = true};
	return oldest;
}

static void note_loss(struct net *n, const struct peer *p, uint64_t now_ms)
{
	struct loss *l = find_loss(n, &p->key);

	if (!l)
		l = add_loss(n, &p->key, now_ms);
	l->count++;
	l->turned_ms = now_ms;
	if (!lasting_is_due(&l->told, now_ms))
		return;
	l->told_up = false;
	if (l->count == 1)
		tell_down(n, p, &p->key);
	else
		tell_often(n, p, l, "has an unstable connection", now_ms);
}

void trouble_turned(struct net *n, const struct peer *p)
{
	uint64_t now = clock_mono_ms();
	struct loss *l;

	/* net_free() stops the tick before it closes the connections. */
	if (!p->up && !ev_is_active(&n->tick)) {
		tell_down(n, p, &p->key);
		return;
	}
	if (!p->up) {
		note_loss(n, p, now);
		return;
	}
	l = find_loss(n, &p->key);
	if (l) {
		l->turned_ms = now;
		if (l->told_up)
			return;
		l->told_up = true;
	}
	tell_up(n, p);
}

/* Clear the entry of a peer whose state has not changed for long enough. */
static void settle(const struct net *n, struct loss *l, uint64_t now_ms)
{
	const struct peer *p;
	bool up;

	if (l->count == 0)
		return;
	p = peer_find(n, &l->key);
	up = p && p->up;
	if (now_ms < l->turned_ms + (up ? TROUBLE_STEADY_MS : TROUBLE_GONE_MS))
		return;
	if (!up && l->told_up)
		tell_down(n, p, &l->key);
	if (up && l->count > 1)
		tell_often(n, p, l, "has a stable connection again", now_ms);
	*l = (struct loss){.count = 0};
}

static bool comes_and_goes(struct net *n, const struct peer *p)
{
	const struct loss *l = find_loss(n, &p->key);

	return l && l->count > 1;
}

void trouble_tick(struct net *n, uint64_t now_ms)
{
	struct peer *p;

	for (size_t i = 0; i < NET_LOSSES; i++)
		settle(n, &n->losses[i], now_ms);
	for (p = n->peers; p; p = p->hh.next) {
		if (trouble_is_missed(n, p) && !comes_and_goes(n, p))
			tell(n, p, now_ms);
		else
			p->unreached = (struct lasting){0};
	}
}

void trouble_denied(struct net *n, const struct public_key *key,
		    const char *why)
{
	struct denial *oldest = n->denials;
	const struct peer *p = peer_find(n, key);
	uint64_t now = clock_mono_ms();

	if (p && trouble_is_missed(n, p))
		return; /* trouble_tick() logs it. */
	for (size_t i = 0; i < NET_DENIALS; i++) {
		struct denial *d = &n->denials[i];

		if (d->told_ms && now < d->told_ms + NET_HOUR_MS &&
		    public_key_equal(&d->key, key))
			return;
		if (d->told_ms < oldest->told_ms)
			oldest = d;
	}
	/* Anyone can create keys, so limit the log to a burst of twenty lines,
	 * then one per minute. */
	if (!bucket_take(&n->denial_log, now, 60, 1, 1200))
		return;
	oldest->key = *key;
	oldest->told_ms = now;
	log_warn(NET, "%s", why);
}
