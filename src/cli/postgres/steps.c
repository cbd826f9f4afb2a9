#include "cli/postgres/steps.h"

/* clang-format off */

#define FIRST "$1::bigint < 0"
#define NEW \
	"(SELECT * FROM events" \
	" WHERE height > $1::bigint AND height <= $2::bigint)"
/* True at the first fill of an export that starts above height 1. */
#define FIRST_OF_PART FIRST " AND (SELECT first_height > 1 FROM export)"
#define REKEYED \
	"EXISTS (SELECT FROM " NEW " e WHERE type = 'member'" \
	" AND data ->> 'step' IN ('key', 'restored'))"
#define ONCE "SELECT '{}'::json"
#define ROWS " FROM jsonb_array_elements($1::jsonb) j"

/* Accessors for a field of the JSON row j. */
#define TEXT(name)   "j ->> '" name "'"
#define BIGINT(name) "(j ->> '" name "')::bigint"
#define NUMBER(name) "(j ->> '" name "')::numeric"
#define FLAG(name)   "(j ->> '" name "')::boolean"
#define TIME(name)   "from_ms(j ->> '" name "')"
#define LIST(name)   "ARRAY(SELECT jsonb_array_elements_text(j -> '" name "'))"
#define DEEP(path)   "(j #>> '{" path "}')"
/* Holders' readings can differ in scale, so apply it. */
#define POWER(name)  "concat(" TEXT(name) ", 'e' || (j ->> 'scale'))::numeric"

/* DISTINCT ON, because two requests in a batch may return the same row. */
#define UPSERT(into, key, values) \
	"INSERT INTO " into " SELECT DISTINCT ON (" key ") " values ROWS

/* --- Accounts --- */

#define STORE_MEMBERS \
	UPSERT("accounts AS a (index, account, name, state, eligible," \
	       " invitation, invited_act, removed_act, expires_at, joined_at)", \
	       "1", \
	       BIGINT("index") "," TEXT("account") "," TEXT("name") "," \
	       TEXT("state") "," FLAG("eligible") "," TEXT("invitation") "," \
	       BIGINT("invited_act") "," BIGINT("removed_act") "," \
	       TIME("expires_ms") "," TIME("joined_ms")) \
	" ON CONFLICT (index) DO UPDATE SET account = excluded.account," \
	" name = excluded.name, state = excluded.state," \
	" eligible = excluded.eligible, invitation = excluded.invitation," \
	" invited_act = excluded.invited_act," \
	" removed_act = excluded.removed_act," \
	" expires_at = excluded.expires_at, joined_at = excluded.joined_at"

/* Accounts are never removed, and the list cursors are account indexes. */
#define NEW_ACCOUNTS \
	"SELECT json_build_object('state', s, 'cursor', n::text)" \
	" FROM (SELECT coalesce(max(index) + 1, 0) n FROM accounts) n," \
	" unnest(ARRAY[NULL, 'outside']) s"

/* Accounts whose entry or stake the events changed, by their key at that
 * time. */
#define TOUCHED \
	"(SELECT DISTINCT key::hash FROM " NEW " e," \
	" unnest(ARRAY[account::text, data ->> 'to']) key" \
	" WHERE key IS NOT NULL AND type IN ('member', 'transfer'," \
	" 'reputation', 'deposit', 'chain', 'setting'))"

#define STORE_POWERS \
	"UPDATE accounts SET stake = " POWER("stake") "," \
	" reputation = " NUMBER("reputation") "," \
	" eligible = " FLAG("eligible") ROWS \
	" WHERE account = (" TEXT("account") ")::hash" \
	" AND (stake, reputation, eligible) <> (" POWER("stake") "," \
	NUMBER("reputation") "," FLAG("eligible") ")"

#define STORE_VOTERS \
	"UPDATE accounts SET stake = " POWER("stake_mature") "," \
	" stake_maturing = " NUMBER("stake") " - " NUMBER("stake_mature") "," \
	" reputation = " NUMBER("reputation") "," \
	" eligible = " FLAG("eligible") ROWS " WHERE index = " BIGINT("index")

#define STORE_REGISTER_ACTS \
	UPSERT("register_acts", "1", \
	       BIGINT("act") "," TEXT("kind") "," TEXT("state") "," \
	       TEXT("author") "," TEXT("account") "," TEXT("old_key") "," \
	       TEXT("new_key") "," TEXT("ground") "," TIME("created_ms") "," \
	       TIME("due_ms")) \
	" ON CONFLICT (act) DO UPDATE SET state = excluded.state," \
	" author = excluded.author, account = excluded.account," \
	" old_key = excluded.old_key, ground = excluded.ground," \
	" due_at = excluded.due_at"

/* The current keys of the accounts named by events of these types. */
#define NAMED_BY(types) \
	"(SELECT k.account FROM " NEW " e" \
	" JOIN account_keys k ON k.key = e.account WHERE type IN (" types "))"

#define REKEY(table, column) \
	{table, " member ", \
	 "UPDATE " table " t SET " column " = k.account FROM account_keys k" \
	 " WHERE t." column " = k.key AND k.key <> k.account" \
	 " AND k.account IN " NAMED_BY("'member'")}

/* --- Proposals --- */

/* proposal.list gives no description and no actions. */
#define STORE_PROPOSALS \
	UPSERT("proposals (proposal, id, type, mechanism, state, reason, title," \
	       " description, actions, proposer, deposit, submitted_at," \
	       " voting_starts_at, voting_ends_at, ended_at, snapshot_height," \
	       " privacy, vote_key, trustees)", "1", \
	       BIGINT("proposal") "," TEXT("id") "," TEXT("type") "," \
	       TEXT("mechanism") "," TEXT("state") "," TEXT("reason") "," \
	       TEXT("title") "," TEXT("description") ", j -> 'actions'," \
	       TEXT("proposer") "," NUMBER("deposit") "," \
	       TIME("submitted_ms") "," TIME("voting_start_ms") "," \
	       TIME("voting_end_ms") "," TIME("ended_ms") "," \
	       "nullif(" BIGINT("snapshot_height") ", 0)," \
	       "coalesce(" TEXT("privacy") ", 'public')," TEXT("vote_key") "," \
	       "nullif(j -> 'trustees', 'null')") \
	" ON CONFLICT (proposal) DO UPDATE SET id = excluded.id," \
	" mechanism = excluded.mechanism, state = excluded.state," \
	" reason = excluded.reason, title = excluded.title," \
	" description = excluded.description, actions = excluded.actions," \
	" proposer = excluded.proposer, deposit = excluded.deposit," \
	" submitted_at = excluded.submitted_at," \
	" voting_starts_at = excluded.voting_starts_at," \
	" voting_ends_at = excluded.voting_ends_at," \
	" ended_at = excluded.ended_at, privacy = excluded.privacy," \
	" vote_key = excluded.vote_key, trustees = excluded.trustees," \
	" snapshot_height = excluded.snapshot_height"

#define STORE_TALLIES \
	"UPDATE proposals SET" \
	" weight_for = " DEEP("choices,for,weight") "::numeric," \
	" weight_against = " DEEP("choices,against,weight") "::numeric," \
	" weight_abstain = " DEEP("choices,abstain,weight") "::numeric," \
	" weight_eligible = " DEEP("eligible,weight") "::numeric," \
	" weight_quorum = " DEEP("quorum,required") "::numeric," \
	" voters = coalesce(" DEEP("choices,hidden,voters") "::bigint," \
	DEEP("choices,for,voters") "::bigint" \
	" + " DEEP("choices,against,voters") "::bigint" \
	" + " DEEP("choices,abstain,voters") "::bigint)," \
	" voters_eligible = " DEEP("eligible,voters") "::bigint," \
	" would_pass = " FLAG("would_pass") "," \
	" tally = (SELECT jsonb_object_agg(k, j -> k) FROM unnest(ARRAY[" \
	"'choices', 'eligible', 'quorum', 'floor', 'approval']) k)" \
	" || jsonb_strip_nulls(jsonb_build_object('advisory', j -> 'advisory'," \
	" 'scale', j -> 'scale'))" \
	ROWS " WHERE proposal = " BIGINT("proposal")

/* Requests for the selected ballots b, of at most one page each. */
#define BALLOT_PAGES(from) \
	"SELECT json_build_object('proposal', b.proposal," \
	" 'cursor', min(b.position)::text," \
	" 'limit', max(b.position) - min(b.position) + 1) FROM " from \
	" GROUP BY b.proposal, b.position / 200"

#define STORE_BALLOTS \
	UPSERT("ballots AS b", "1, 2", \
	       BIGINT("proposal") "," BIGINT("position") "," \
	       TEXT("account") "," TEXT("choice") "," NUMBER("weight") "," \
	       NUMBER("stake") "," NUMBER("reputation") "," \
	       BIGINT("height") "," BIGINT("changes") "," TEXT("reason") "," \
	       "coalesce(" NUMBER("delegated") ", 0), j -> 'marks'," \
	       NUMBER("counted") ", j ? 'spoiled'," TEXT("proxy")) \
	" ON CONFLICT (proposal, position) DO UPDATE" \
	" SET account = excluded.account, choice = excluded.choice," \
	" weight = excluded.weight, stake = excluded.stake," \
	" reputation = excluded.reputation, delegated = excluded.delegated," \
	" height = excluded.height, changes = excluded.changes," \
	" marks = excluded.marks, counted = excluded.counted," \
	" spoiled = excluded.spoiled, proxy = excluded.proxy," \
	" reason = excluded.reason WHERE b IS DISTINCT FROM excluded"

/* --- Elections: each row j is a page of election.get --- */

#define IS_FIRST_PAGE " WHERE j ? 'definition'"

#define INSERT_ELECTIONS \
	"INSERT INTO elections SELECT r.proposal," DEEP("definition,method") "," \
	" (j -> 'definition') - ARRAY['kind', 'words', 'method', 'options']," \
	" r.weight_unit, r.weight_decimals, r.tie_order, r.winners," \
	" r.result - ARRAY['method', 'options', 'tie_order', 'winners'," \
	" 'totals', 'rounds', 'pairwise'] || jsonb_strip_nulls(jsonb_build_object(" \
	"'min_support_bp', j -> 'min_support_bp'," \
	" 'unsupported', j -> 'unsupported', 'payouts', j -> 'payouts'))" \
	ROWS ", jsonb_populate_record(NULL::elections, j) r" IS_FIRST_PAGE

#define INSERT_OPTIONS \
	"INSERT INTO election_options SELECT " BIGINT("proposal") ", n," \
	" o ->> 'label', o ->> 'description', (o ->> 'cost')::numeric," \
	" o ->> 'account', o -> 'actions'," \
	" (SELECT c ->> 'consent' FROM jsonb_array_elements(j -> 'consents') c" \
	" WHERE c -> 'option' = to_jsonb(n)), j -> 'withdrawn' @> to_jsonb(n)," \
	" (j #> '{result,totals}' ->> (n::integer - 1))::numeric," \
	" nullif(j -> 'winners', 'null') @> to_jsonb(n)" \
	ROWS ", jsonb_array_elements(j #> '{definition,options}')" \
	" WITH ORDINALITY options (o, n)"

#define INSERT_ROUNDS \
	"INSERT INTO election_rounds SELECT r.*" \
	ROWS ", jsonb_array_elements(j #> '{result,rounds}') step," \
	" jsonb_populate_record(NULL::election_rounds," \
	" step || jsonb_build_object('proposal', j -> 'proposal')) r"

#define INSERT_PAIRS \
	"INSERT INTO election_pairs SELECT " BIGINT("proposal") "," \
	BIGINT("offset") " + n, rival, weight::numeric" \
	ROWS ", jsonb_array_elements(j #> '{result,pairwise}')" \
	" WITH ORDINALITY matrix (line, n), jsonb_array_elements_text(line)" \
	" WITH ORDINALITY cells (weight, rival)" \
	" WHERE " BIGINT("offset") " + n <> rival"

#define DELEGATORS NAMED_BY("'delegation', 'member'")

const struct refresh_step REFRESH_STEPS[] = {
	{"accounts", " tx proposal act register setting chain ",
	 NEW_ACCOUNTS, "member.list", "members", true, STORE_MEMBERS},
	{"accounts", " register ",
	 "SELECT json_build_object('state', s) FROM"
	 " unnest(ARRAY['invited', 'withdrawn', 'expired']) s WHERE NOT " FIRST,
	 "member.list", "members", true, STORE_MEMBERS},
	/* There is no event for the expiry of an invitation. */
	{"accounts", " block ",
	 "SELECT json_build_object('account', account) FROM accounts"
	 " WHERE state = 'invited' AND expires_at <="
	 " (SELECT time FROM blocks WHERE height = $2::bigint)",
	 "member.get", NULL, false, STORE_MEMBERS},
	{"accounts", " member ",
	 "SELECT json_build_object('account', account) FROM (SELECT DISTINCT"
	 " account FROM " NEW " e WHERE type = 'member' AND NOT " FIRST ") e",
	 "member.get", NULL, false, STORE_MEMBERS},
	{"register_acts", " member ",
	 ONCE " WHERE " FIRST " OR " REKEYED,
	 "register.acts", "acts", true, STORE_REGISTER_ACTS},
	{"register_acts", " register ",
	 "SELECT DISTINCT jsonb_build_object('act', data -> 'act')"
	 " FROM " NEW " e WHERE type = 'register' AND NOT " FIRST,
	 "register.act", NULL, false, STORE_REGISTER_ACTS},
	REKEY("proposals", "proposer"),
	REKEY("ballots", "account"),
	REKEY("ballots", "proxy"),
	REKEY("delegations", "principal"),
	REKEY("delegations", "target"),
	/* Reputation decays, and eligibility to vote is re-evaluated. */
	{"accounts", " epoch parameter ",
	 "SELECT json_build_object('by', 'index')",
	 "voter.list", "voters", true, STORE_POWERS},
	/* A maturity event does not name any account. */
	{"accounts",
	 " member transfer reputation deposit chain setting maturity ",
	 "SELECT json_build_object('account', account) FROM"
	 " (SELECT account FROM " TOUCHED " t JOIN account_keys USING (key)"
	 " UNION SELECT account FROM accounts WHERE stake_maturing > 0"
	 " AND EXISTS (SELECT FROM " NEW " e WHERE type = 'maturity')"
	 " UNION SELECT account FROM accounts WHERE " FIRST_OF_PART ") a",
	 "voter.get", NULL, false, STORE_VOTERS},

	{"delegations", " delegation member ",
	 "DELETE FROM delegations WHERE principal IN " DELEGATORS},
	{"delegations", " delegation member ",
	 "SELECT json_build_object('account', account) FROM (" DELEGATORS
	 " UNION SELECT account FROM accounts WHERE " FIRST_OF_PART ") a",
	 "delegation.list", "delegations", false,
	 "INSERT INTO delegations SELECT " TEXT("principal") ","
	 BIGINT("serial") "," TEXT("kind") "," TEXT("target") ","
	 LIST("types") "," NUMBER("amount") "," TIME("expires_ms") ","
	 BIGINT("from_height") ROWS " ON CONFLICT DO NOTHING"},

	{"proposals", NULL, ONCE,
	 "proposal.list", "proposals", true, STORE_PROPOSALS},
	{"proposals", " proposal deposit veto alert chain meeting ",
	 "SELECT json_build_object('proposal', proposal) FROM"
	 " (SELECT proposal FROM proposals WHERE " FIRST
	 " UNION SELECT proposal FROM " NEW " e WHERE NOT " FIRST
	 " AND type <> 'ballot' AND proposal > 0"
	 " UNION SELECT (data ->> 'item')::bigint FROM " NEW " e"
	 " WHERE type = 'meeting' AND data ? 'item') p",
	 "proposal.get", NULL, false, STORE_PROPOSALS},
	/* Rows from before an upgrade of the schema. */
	{"proposals", " block ",
	 "SELECT json_build_object('proposal', proposal) FROM proposals"
	 " WHERE privacy = 'hidden'",
	 "proposal.get", NULL, false, STORE_PROPOSALS},
	{"proposals", " proposal ballot delegation member ",
	 "SELECT json_build_object('proposal', proposal) FROM proposals"
	 " WHERE snapshot_height IS NOT NULL AND (" FIRST
	 " OR proposal IN (SELECT proposal FROM " NEW " e)"
	 " OR state = 'voting' AND EXISTS (SELECT FROM " NEW " e"
	 " WHERE type IN ('delegation', 'member')))",
	 "tally.get", NULL, false, STORE_TALLIES},

	/* Delete the elections that changed, and fetch all that are missing. A
	 * draft is left out, because it can stop being an election. */
	{"elections", " proposal chain ",
	 "DELETE FROM elections WHERE proposal IN"
	 " (SELECT proposal FROM " NEW " e WHERE type IN ('proposal', 'chain'))"},
	{"elections", " block ",
	 "SELECT json_build_object('proposal', proposal) FROM proposals p"
	 " WHERE election_method IS NOT NULL AND state <> 'draft' AND NOT EXISTS"
	 " (SELECT FROM elections e WHERE e.proposal = p.proposal)",
	 "election.get", NULL, true,
	 "WITH e AS (" INSERT_ELECTIONS "), o AS (" INSERT_OPTIONS "),"
	 " r AS (" INSERT_ROUNDS ") " INSERT_PAIRS},

	/* The cursor of vote.list is a position, and a changed ballot keeps its
	 * position. Fetch the changed ballots first, at most one page per
	 * request. */
	{"ballots", " ballot ",
	 BALLOT_PAGES(NEW " e JOIN ballots b USING (proposal, account)"
	 " WHERE type = 'ballot' AND b.height <= e.height AND NOT " FIRST),
	 "vote.list", "votes", true, STORE_BALLOTS},
	/* Then fetch new ballots. If a key was replaced, fetch all ballots,
	 * because the join above may have missed some. */
	{"ballots", " ballot ",
	 "SELECT json_build_object('proposal', proposal, 'cursor',"
	 " CASE WHEN NOT " REKEYED " THEN (SELECT (max(position) + 1)::text"
	 " FROM ballots b WHERE b.proposal = p.proposal) END)"
	 " FROM proposals p WHERE snapshot_height IS NOT NULL AND (" FIRST
	 " OR proposal IN (SELECT proposal FROM " NEW " e"
	 " WHERE type = 'ballot'))",
	 "vote.list", "votes", true, STORE_BALLOTS},
	/* A new ballot can take power from delegates that no event names. A
	 * ballot's delegated power never grows, so a sum that equals the tally
	 * contains no stale row. */
	{"ballots", " ballot ",
	 BALLOT_PAGES("ballots b JOIN (SELECT p.proposal, c.key AS choice"
	 " FROM proposals p, jsonb_each(tally -> 'choices') c"
	 " WHERE proposal IN (SELECT proposal FROM " NEW " e"
	 " WHERE type = 'ballot') AND (c.value ->> 'delegated')::numeric <>"
	 " (SELECT sum(delegated) FROM ballots d WHERE d.proposal = p.proposal"
	 " AND d.choice = c.key AND delegated > 0)) stale"
	 " USING (proposal, choice) WHERE delegated > 0"),
	 "vote.list", "votes", true, STORE_BALLOTS},
	/* The opening of a sealed vote has no event for each ballot. */
	{"ballots", " proposal ",
	 BALLOT_PAGES("ballots b JOIN proposals p USING (proposal)"
	 " WHERE choice = 'hidden' AND p.weight_for IS NOT NULL"
	 " AND privacy = 'sealed'"),
	 "vote.list", "votes", true, STORE_BALLOTS},
	{"anonymous_ballots", " block ",
	 "SELECT json_build_object('proposal', proposal) FROM proposals p"
	 " WHERE privacy = 'secret' AND (trustees ->> 'opened')::bigint > 0"
	 " AND weight_for IS NOT NULL AND NOT EXISTS"
	 " (SELECT FROM anonymous_ballots a WHERE a.proposal = p.proposal)",
	 "plaintext.list", "ballots", true,
	 "INSERT INTO anonymous_ballots SELECT " BIGINT("proposal") ","
	 BIGINT("position") "," TEXT("choice") ", j -> 'marks', j ? 'spoiled'"
	 ROWS " ON CONFLICT DO NOTHING"},
	/* Rows from before an upgrade of the schema. */
	{"ballots", " block ",
	 BALLOT_PAGES("ballots b WHERE delegated IS NULL"),
	 "vote.list", "votes", true, STORE_BALLOTS},

	{"validators", " block ",
	 "SELECT json_build_object('epoch', epoch, 'limit', 1)"
	 " FROM generate_series("
	 "(SELECT coalesce(max(epoch) + 1, 0) FROM validators),"
	 " (SELECT epoch FROM blocks WHERE height = $2::bigint)) epoch",
	 "validator.history", "epochs", false,
	 "INSERT INTO validators SELECT " BIGINT("epoch") ", v ->> 'node_id',"
	 " (v ->> 'weight')::numeric," BIGINT("first_height") ROWS ","
	 " jsonb_array_elements(j -> 'validators') v ON CONFLICT DO NOTHING"},

	/* An alert without a number is an equivocation that one node observed
	 * locally, and is not exported. */
	{"alerts", " alert member ",
	 "SELECT json_build_object('from_height',"
	 " CASE WHEN NOT " REKEYED " THEN $1::bigint + 1 END)",
	 "alert.list", "alerts", true,
	 UPSERT("alerts", "1",
		BIGINT("alert") "," BIGINT("height") "," TIME("time_ms") ","
		TEXT("kind") "," TEXT("says") "," BIGINT("proposal") ","
		FLAG("delayed") "," LIST("accounts") ", j -> 'figures',"
		TEXT("finding"))
	 " WHERE " TEXT("alert") " IS NOT NULL"
	 " ON CONFLICT (alert) DO UPDATE SET accounts = excluded.accounts"},

	{"council_acts", " act member ",
	 ONCE " WHERE " FIRST " OR " REKEYED
	 " OR EXISTS (SELECT FROM " NEW " e WHERE type = 'act')",
	 "council.acts", "acts", true,
	 UPSERT("council_acts AS a", "1",
		BIGINT("act") "," TEXT("title") "," TEXT("state") ","
		TEXT("author") "," TIME("created_ms") "," TIME("due_ms") ","
		BIGINT("ratification"))
	 " ON CONFLICT (act) DO UPDATE SET state = excluded.state,"
	 " author = excluded.author, due_at = excluded.due_at,"
	 " title = excluded.title, ratification = excluded.ratification"
	 " WHERE a IS DISTINCT FROM excluded"},

	/* The event of a chain batch does not name its chain. */
	{"executions", " chain ",
	 ONCE " WHERE " FIRST " OR EXISTS (SELECT FROM " NEW " e"
	 " WHERE type = 'chain' AND data ->> 'what' = 'batch')",
	 "execution.list", "executions", true,
	 UPSERT("executions AS x", "1, 2",
		NUMBER("chain") "," NUMBER("nonce") "," BIGINT("proposal") ","
		TEXT("state") "," TIME("deadline_ms") ","
		DEEP("settled,block") "::numeric," DEEP("settled,tx") ","
		DEEP("settled,relayer") "," DEEP("settled,fee_wei") "::numeric,"
		DEEP("settled,reason"))
	 " ON CONFLICT (chain, nonce) DO UPDATE"
	 " SET proposal = excluded.proposal, state = excluded.state,"
	 " deadline = excluded.deadline, chain_block = excluded.chain_block,"
	 " chain_tx = excluded.chain_tx, relayer = excluded.relayer,"
	 " fee_wei = excluded.fee_wei, reason = excluded.reason"
	 " WHERE x IS DISTINCT FROM excluded"},

	{"parameters", " parameter proposal act setting epoch ", ONCE,
	 "params.list", "params", false,
	 UPSERT("parameters AS p", "1",
		TEXT("name") "," NUMBER("value") "," TEXT("unit") ","
		NUMBER("pending") "," TIME("pending_from_ms"))
	 " ON CONFLICT (name) DO UPDATE SET value = excluded.value,"
	 " pending = excluded.pending, pending_from = excluded.pending_from"
	 " WHERE p IS DISTINCT FROM excluded"},
};

/* clang-format on */

const size_t REFRESH_STEP_COUNT =
	sizeof(REFRESH_STEPS) / sizeof(REFRESH_STEPS[0]);
