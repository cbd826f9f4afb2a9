#include "cli/data/affected_votes.h"

#include "base/clock.h"
#include "cli/core/render.h"
#include "governance/authority/gap.h"

#include <inttypes.h>
#include <stdio.h>

void affected_votes_find(struct affected_votes *out, const struct ledger *l)
{
	const struct governance *g = ledger_governance(l);
	const struct ledger_block *last = ledger_last_block(l);
	const struct validator_set *set = governance_validators(g, last->epoch);
	const struct history_gap gap = {last->time_ms, clock_wall_ms()};

	out->count = 0;
	out->validator = (struct public_key){{0}};
	if (!set || set->count != 1)
		return;
	out->validator = set->list[0].key;
	out->from_ms = gap.from_ms;
	out->is_recorded = governance_protocol(g, last->height + 1) >=
			   PROTOCOL_HISTORY_GAPS;
	for (uint32_t n = 1; n <= governance_proposal_count(g); n++) {
		const struct proposal *p = governance_proposal(g, n);

		if (!gap_affects(gap, p) || ++out->count > AFFECTED_LISTED_MAX)
			continue;

		struct affected_vote *vote = &out->list[out->count - 1];
		const struct bytes title = gap_title(g, n);

		vote->number = n;
		vote->is_hidden = proposal_has_key(p);
		snprintf(vote->title, sizeof(vote->title), "%.*s",
			 (int)title.size, (const char *)title.data);
	}
}

void affected_votes_put(json_t *o, const struct affected_votes *votes,
			const struct public_key *node)
{
	if (votes->count == 0 || !public_key_equal(node, &votes->validator))
		return;

	json_t *list = json_array();

	for (uint32_t i = 0; i < votes->count && i < AFFECTED_LISTED_MAX; i++) {
		const struct affected_vote *vote = &votes->list[i];

		json_push(list, json_pack("{sososb}", "proposal",
					  json_count(vote->number), "title",
					  json_cstring(vote->title), "hidden",
					  vote->is_hidden));
	}
	json_put(o, "lost_from_ms", json_u64(votes->from_ms));
	json_put(o, "restarts_votes", json_boolean(votes->is_recorded));
	json_put(o, "affected_count", json_count(votes->count));
	json_put(o, "affected", list);
}

void affected_votes_show(const json_t *o)
{
	const json_t *list = json_object_get(o, "affected");
	const uint64_t count = json_get_number(o, "affected_count");

	if (count == 0)
		return;
	printf("unless a peer has later blocks, these votes lose all ballots "
	       "and candidacies since %s:\n",
	       show_time(json_get_number(o, "lost_from_ms")));
	for (size_t i = 0; i < json_array_size(list); i++) {
		const json_t *vote = json_array_get(list, i);

		printf("  #%" PRIu64 " \"%s\"%s\n",
		       json_get_number(vote, "proposal"),
		       json_get_text(vote, "title"),
		       json_get_flag(vote, "hidden")
			       ? " (expires without its trustees' seeds, which "
				 "no backup contains)"
			       : "");
	}
	if (count > json_array_size(list))
		printf("  and %" PRIu64 " more\n",
		       count - json_array_size(list));
	puts(json_get_flag(o, "restarts_votes")
		     ? "each vote that continues gets a full period again, and "
		       "the site asks members to vote again"
		     : "the site asks members to vote again, but before "
		       "protocol version 11 these votes do not get a full "
		       "period again; repeat any vote that ends too soon");
}
