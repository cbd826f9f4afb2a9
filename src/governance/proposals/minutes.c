/* Collection and encoding of a proposal's minutes. SPEC governance 21. */
#include "governance/proposals/minutes.h"

#include "base/arena.h"
#include "governance/elections/definition.h"
#include "governance/hidden/internal.h"
#include "governance/voting/cast.h"

#include <stdlib.h>

#define FLAG_ENDED	   1U
#define FLAG_LISTS_PROXIES 2U

static_assert(LIMIT_REGISTRARS <= LIMIT_COUNCIL,
	      "minutes.unusable is too small");

const struct minutes *governance_minutes(const struct governance *g,
					 uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	return e ? e->minutes : NULL;
}

static struct minutes *minutes_new(uint64_t height, uint64_t proxies)
{
	struct minutes *m =
		mem_alloc(sizeof(*m) + proxies * sizeof(m->proxies[0]));

	m->height = height;
	m->cancelled_by = NO_ACCOUNT;
	return m;
}

/* Walk back from a voter through the accounts that have not voted. An account
 * has one effective delegation, so it is reached at most once. */
static void list_principals(struct minutes *m, const struct carry *c,
			    const struct carry_graph *graph, uint32_t holder,
			    uint64_t count)
{
	const struct edges *all = graph->edges;
	uint32_t cursor[LIMIT_DELEGATION_DEPTH + 1] = {
		[1] = edges_owner(all, holder).first_in};
	struct power power;

	for (uint32_t hops = 1; hops > 0 && m->proxy_count < count;) {
		const uint32_t edge = cursor[hops];

		if (edge == EDGE_NONE) {
			hops--;
			continue;
		}

		const uint32_t from = all->pool[edge].principal;

		cursor[hops] = all->pool[edge].next_in;
		if (!edge_is_seen(&all->pool[edge], &graph->at) ||
		    from == holder || voters_has(&c->voters, from) ||
		    edges_effective(all, from, graph->type, &graph->at) != edge)
			continue;
		if (accounts_power_at(graph->accounts, from, &graph->at,
				      &power) &&
		    power.tokens > 0)
			m->proxies[m->proxy_count++] =
				(struct proxy){from, holder};
		if (hops < graph->depth)
			cursor[++hops] = edges_owner(all, from).first_in;
	}
}

static int by_principal(const void *left, const void *right)
{
	const struct proxy *a = left;
	const struct proxy *b = right;

	return (a->principal > b->principal) - (a->principal < b->principal);
}

static void list_proxies(struct minutes *m, const struct governance *g,
			 const struct entry *e, uint64_t count)
{
	struct carry_graph graph;

	cast_graph(&graph, g, &e->p);
	for (uint32_t i = 0; m->proxy_count < count && i < e->carry.count; i++)
		if (e->carry.list[i].power.tokens > 0)
			list_principals(m, &e->carry, &graph,
					e->carry.list[i].account, count);
	qsort(m->proxies, m->proxy_count, sizeof(m->proxies[0]), by_principal);
}

struct minutes *minutes_of_holder(const struct entry *e,
				  const struct carry_graph *graph,
				  uint32_t holder, uint32_t count)
{
	struct minutes *m = minutes_new(0, count);

	list_principals(m, &e->carry, graph, holder, count);
	qsort(m->proxies, m->proxy_count, sizeof(m->proxies[0]), by_principal);
	return m;
}

uint32_t minutes_holder_of(const struct minutes *m, uint32_t principal)
{
	const struct proxy wanted = {.principal = principal};
	const struct proxy *found = bsearch(&wanted, m->proxies, m->proxy_count,
					    sizeof(wanted), by_principal);

	return found ? found->holder : NO_ACCOUNT;
}

/* The proxies of a secret vote are the signers of its ballots. */
static void note_signers(struct governance *g, struct entry *e)
{
	const struct ballots *all = &e->ballots;
	uint32_t count = 0;

	for (uint32_t i = 0; i < all->count; i++)
		count +=
			ballot_signer(e, &all->list[i]) != all->list[i].account;

	const bool lists = count <= MINUTES_PROXIES_MAX;
	struct minutes *m = minutes_new(g->advance.height, lists ? count : 0);

	for (uint32_t i = 0; lists && i < all->count; i++) {
		const struct proxy cast = {all->list[i].account,
					   ballot_signer(e, &all->list[i])};

		if (cast.holder != cast.principal)
			m->proxies[m->proxy_count++] = cast;
	}
	qsort(m->proxies, m->proxy_count, sizeof(m->proxies[0]), by_principal);
	m->lists_proxies = lists;
	e->minutes = m;
	pending_minutes(g, e);
}

struct minutes *minutes_of_carried(const struct governance *g,
				   const struct entry *e)
{
	struct power delegated = {0};
	bool lists = true;

	for (uint32_t i = 0; lists && i < e->carry.count; i++) {
		power_add(&delegated, &e->carry.list[i].power);
		lists = power_is_zero(&delegated) ||
			(governance_counts_heads(g) &&
			 delegated.tokens <= MINUTES_PROXIES_MAX);
	}

	const uint64_t count = lists ? delegated.tokens : 0;
	struct minutes *m = minutes_new(g->advance.height, count);

	m->lists_proxies = lists;
	list_proxies(m, g, e, count);
	return m;
}

void minutes_note_proxies(struct governance *g, struct entry *e)
{
	if (!rule_applies(g, PROTOCOL_MINUTES))
		return;
	if (e->p.privacy == PRIVACY_SECRET) {
		note_signers(g, e);
		return;
	}
	e->minutes = minutes_of_carried(g, e);
	pending_minutes(g, e);
}

static void note_seats(struct minutes *m, const struct governance *g,
		       const struct public_key *seats, uint32_t count)
{
	uint32_t account = NO_ACCOUNT;

	for (uint32_t i = 0; i < count; i++)
		if (member_find_signing(g, &account, &seats[i], NULL) ==
		    ERR_KEY_REPLACED)
			m->unusable[m->unusable_count++] = account;
}

void minutes_note_end(struct governance *g, struct entry *e)
{
	const struct council *c = &g->settings.council;
	const struct registrars *r = &g->settings.registrars;

	if (!rule_applies(g, PROTOCOL_MINUTES))
		return;
	if (!e->minutes) {
		e->minutes = minutes_new(g->advance.height, 0);
		e->minutes->lists_proxies = !proposal_was_opened(&e->p);
	}

	struct minutes *m = e->minutes;

	/* A proposal ends a second time if its veto is overridden. */
	if (!m->has_ended) {
		m->vetoes = (uint8_t)member_count_seated(
			g, (struct key_list){c->members, c->count},
			e->vetoes.account, e->vetoes.count);
		m->vetoes_needed = (uint8_t)c->threshold_delayed;
	}
	m->has_ended = true;
	m->unusable_count = 0;
	if (e->p.state == STATE_EXECUTED &&
	    e->p.election.office == OFFICE_COUNCIL)
		note_seats(m, g, c->members, c->count);
	if (e->p.state == STATE_EXECUTED &&
	    e->p.election.office == OFFICE_REGISTRARS)
		note_seats(m, g, r->members, r->count);
	pending_minutes(g, e);
}

void minutes_record_write(struct writer *w, const struct minutes *m)
{
	write_varint(w, m->height);
	write_varint(w, m->proxy_count);
	write_varint(w, (m->has_ended ? FLAG_ENDED : 0) |
				(m->lists_proxies ? FLAG_LISTS_PROXIES : 0));
	write_varint(w, m->vetoes);
	write_varint(w, m->vetoes_needed);
	write_varint(w,
		     m->cancelled_by == NO_ACCOUNT ? 0 : m->cancelled_by + 1);
	write_varint(w, m->unusable_count);
	for (uint32_t i = 0; i < m->unusable_count; i++)
		write_varint(w, m->unusable[i]);
	for (uint32_t i = 0; i < m->proxy_count; i++) {
		write_varint(w, m->proxies[i].principal);
		write_varint(w, m->proxies[i].holder);
	}
}

struct minutes *minutes_record_read(struct bytes value, uint32_t accounts)
{
	struct reader r;

	reader_init(&r, value.data, value.size);

	const uint64_t height = read_varint(&r);
	const uint64_t count = read_varint_max(&r, MINUTES_PROXIES_MAX);
	const uint64_t flags =
		read_varint_max(&r, FLAG_ENDED | FLAG_LISTS_PROXIES);
	struct minutes *m = minutes_new(height, count);

	m->has_ended = (flags & FLAG_ENDED) != 0;
	m->lists_proxies = (flags & FLAG_LISTS_PROXIES) != 0;
	m->vetoes = (uint8_t)read_varint_max(&r, LIMIT_COUNCIL);
	m->vetoes_needed = (uint8_t)read_varint_max(&r, LIMIT_COUNCIL);

	const uint32_t canceller = (uint32_t)read_varint_max(&r, accounts);

	m->cancelled_by = canceller > 0 ? canceller - 1 : NO_ACCOUNT;
	m->unusable_count = (uint8_t)read_varint_max(&r, LIMIT_COUNCIL);
	for (uint32_t i = 0; i < m->unusable_count; i++)
		m->unusable[i] = (uint32_t)read_varint_max(&r, accounts - 1);
	for (; m->proxy_count < count; m->proxy_count++) {
		struct proxy *p = &m->proxies[m->proxy_count];

		p->principal = (uint32_t)read_varint_max(&r, accounts - 1);
		p->holder = (uint32_t)read_varint_max(&r, accounts - 1);
		r.bad |=
			p->holder == p->principal ||
			(m->proxy_count > 0 && p->principal <= p[-1].principal);
	}
	if (reader_done(&r) && (m->lists_proxies || count == 0))
		return m;
	free(m);
	return NULL;
}
