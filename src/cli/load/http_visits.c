#include "cli/load/http_visits.h"

#include <stddef.h>

#define STEPS(...) ((const struct visit_step[]){__VA_ARGS__, {0, NULL, NULL}})

#define MEMBER	 "member.get", "{'account':'$A','proof':false,'old_key':true}"
#define VOTER	 "voter.get", "{'account':'$A','proof':false}"
#define NETWORK	 "network.get", "{}"
#define PROPOSAL "proposal.get", "{'proposal':$P,'proof':false}"
#define ALERTS	 "alert.list", "{'proposal':$P,'limit':200}"
#define PROOF	 "state.proof", "{'keys':['$K'],'min_height':0}"
#define SUBMIT	 "tx.submit", "{'tx':'$B','timeout_ms':20000}"
#define RECEIPT	 "receipt.get", "{'tx':'$T','when':true}"
#define STANDING                                                               \
	"voter.agenda", "{'account':'$A','proposal':$P,'"                      \
			"eligibility':true}"
#define AGENDA                                                                 \
	"voter.agenda", "{'account':'$A','tallies':true,'"                     \
			"eligibility':true,'"                                  \
			"limit':200}"

#define CALL_OF(method, params) "{'method':'" method "','params':" params "}"
#define CALL(step)		CALL_OF(step)

#define EVENTS(more)                                                           \
	"events?types=proposal,register,halt,alert,veto," more "&proposal=$P"

/* clang-format off */
const struct visit VISIT_STRESS = {
	.events = "events?types=proposal,register,tally,alert,veto&proposal=$P",
	.acts[VISIT_READ] = STEPS(
		{STEP_FIRST, "member.get?account=$A&proof=false"},
		{STEP_FIRST, "proposal.get?proposal=$P&proof=false"},
		{STEP_FIRST, "alert.list?proposal=$P"},
		{STEP_FIRST, "council.get?proof=false"},
		{STEP_FIRST, "voter.agenda?account=$A&proposal=$P"},
		{STEP_FIRST, "state.proof?keys=$K"}),
	.acts[VISIT_CLICK] = STEPS(
		{STEP_FIRST, "voter.get?account=$A&proof=false"},
		{STEP_FIRST, "network.get"},
		{STEP_FIRST | STEP_SUBMIT, SUBMIT}),
	.acts[VISIT_NEXT] = STEPS(
		{STEP_FIRST, "voter.agenda?account=$A&limit=200"}),
	.acts[VISIT_RECEIPT] = STEPS(
		{STEP_FIRST, "receipt.get?tx=$T&when=true"}),
	.acts[VISIT_PROVE] = STEPS({STEP_FIRST, "state.proof?keys=$K"}),
	.receipt_delay_us = 300000,
};

/* Open pages show the details with the live count, which cost the node most. */
const struct visit VISIT_CURRENT = {
	.events = EVENTS("meeting,ballot,status,tally,proof&voters=$A"),
	.acts[VISIT_READ] = STEPS(
		{STEP_FIRST, "/"},
		{STEP_FIRST, "/v/$V/lang/en.js"},
		{STEP_ALONG, "/v/$V/app.js"},
		{STEP_FIRST, "/site.json"},
		{STEP_FIRST | STEP_STREAM,
		 EVENTS("meeting,ballot,status&voters=$A")},
		{STEP_ALONG, NETWORK},
		{STEP_FIRST, MEMBER},
		{STEP_FIRST, "batch", "{'calls':["
		 CALL(PROPOSAL) "," CALL(ALERTS) "," CALL(STANDING) "]}"},
		{STEP_FIRST, PROOF}),
	.acts[VISIT_CLICK] = STEPS(
		{STEP_FIRST, VOTER},
		{STEP_FIRST | STEP_SUBMIT, SUBMIT}),
	.acts[VISIT_RECEIPT] = STEPS({STEP_FIRST, RECEIPT}),
	.acts[VISIT_NEXT] = STEPS({STEP_FIRST, AGENDA}),
	.next_delay_us = 10000,
};
/* clang-format on */
