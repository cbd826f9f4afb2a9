#include "cli/core/columns.h"

#include "base/nearest.h"
#include "cli/core/output.h"

#include <stdio.h>
#include <string.h>

#define NAME_BYTES	    256
#define SUGGESTION_DISTANCE 4U

/* Scripts count columns, so these follow all others, unless FIXED_COLUMNS
 * places them. Append a column if tests/compat finds that it shifts another. */
static const char *const LAST_COLUMNS[] = {"castable",
					   "castable_min",
					   "represented",
					   "gateway_age_ms",
					   "excess_backing",
					   "stake_maturing",
					   "module_disabled",
					   "retired_module",
					   "retired_safe",
					   "key_changes",
					   "cause",
					   "spent_transactions",
					   "spent_gas",
					   "spent_wei",
					   "spent_period_ms",
					   "endpoint_warning",
					   "partly_paid",
					   "operator_admitted",
					   "privacy",
					   "spoiled",
					   "proxy",
					   "proxy_name",
					   "power_unknown",
					   "continuation_ms",
					   "continued_from",
					   "continued_from_ms",
					   "quorum_halvings",
					   "repeat_until",
					   "repeat_until_ms",
					   "attendance.required",
					   "attendance.reached",
					   "attendance.met",
					   "limits_marks",
					   "plurality",
					   "convenes",
					   "departure",
					   "general_appeal",
					   "lost_from",
					   "restored",
					   "reported_loss",
					   "qualified_options",
					   "repeated_in",
					   "simulation.traced",
					   "simulation.tokens",
					   "scale",
					   "review",
					   "relay.set_aside",
					   "waiting",
					   "availability_ppm",
					   "availability_percent",
					   "measured_ms",
					   "unavailable_ms",
					   "period_start",
					   "period_start_ms",
					   "period_end",
					   "period_end_ms",
					   "halts",
					   "network_halted_ms",
					   "missing_blocks_ms",
					   "treasury_calls",
					   NULL};

/* These follow in a list with items of meetings. Lists of events and chains
 * have released columns with some of these names. */
static const char *const ITEM_COLUMNS[] = {
	"meeting",   "awaits_chair", "awaits_key", "from_floor",
	"closing",   "closes",	     "closes_ms",  "advisory",
	"withdrawn", "amended_in",   "amends",	   NULL};

/* The commands that print a list, besides those that have `list.rows`. */
static const enum cli_command_id OTHER_LISTS[] = {
	CLI_CHAIN_DOCTOR,  CLI_CHAIN_SIGNERS,  CLI_CHAIN_STATUS,
	CLI_CONFIG_SHOW,   CLI_COUNT,	       CLI_DOCTOR,
	CLI_ELECTION_SHOW, CLI_KEY_LIST,       CLI_MONITOR_ALERTS,
	CLI_PARAMS,	   CLI_TESTNET_STATUS, CLI_VALIDATORS,
	CLI_VOTE_REPORT,
};

static bool prints_list(const struct cli *cli)
{
	if (cli->command == CLI_HEALTH || cli->command == CLI_WATCH)
		return cli->format == FORMAT_CSV;
	for (size_t i = 0; i < sizeof(OTHER_LISTS) / sizeof(OTHER_LISTS[0]);
	     i++) {
		if (OTHER_LISTS[i] == cli->command)
			return true;
	}
	return cli_command(cli->command)->list.rows != NULL;
}

/* The names in `list`, as keys. NULL if one is empty, repeated or invalid. */
static json_t *parse_names(const char *list)
{
	json_t *names = json_object();

	do {
		const size_t size = strcspn(list, ",");
		char name[NAME_BYTES];

		snprintf(name, sizeof(name), "%.*s", (int)size, list);
		if (size == 0 || size >= sizeof(name) ||
		    json_object_get(names, name) ||
		    json_object_set_new(names, name, json_null()) != 0) {
			json_decref(names);
			return NULL;
		}
		list += size;
	} while (*list++);
	return names;
}

int columns_refuse(const struct cli *cli)
{
	if (!cli_option(cli, "columns"))
		return CLI_EXIT_OK;
	return cli_fail_with(cli, ERR_USAGE,
			     "--columns applies only to queries that print a "
			     "list with a header",
			     "run the command without --columns");
}

int columns_check(const struct cli *cli)
{
	const char *list = cli_option(cli, "columns");
	json_t *names;

	if (!list)
		return CLI_EXIT_OK;
	if (cli->format != FORMAT_CSV && cli->format != FORMAT_TSV)
		return cli_fail_code(cli, ERR_USAGE,
				     "--columns needs -o csv or -o tsv");
	names = parse_names(list);
	if (!names)
		return cli_fail_code(cli, ERR_USAGE,
				     "--columns takes distinct names separated "
				     "by commas, such as proposal,title");
	json_decref(names);
	return prints_list(cli) ? CLI_EXIT_OK : columns_refuse(cli);
}

/* --- Optional columns that no row of this result has --- */

/* The unit of the field whose path is `path` with the suffix `from` replaced by
 * `to`; UNIT_NONE if there is no such field. */
static enum field_unit unit_of_renamed(const struct cli_command *c,
				       const char *path, const char *from,
				       const char *to)
{
	const int stem = (int)strlen(path) - (int)strlen(from);
	const struct rpc_field *field;
	char renamed[2 * NAME_BYTES];

	if (stem <= 0 || strcmp(path + stem, from) != 0)
		return UNIT_NONE;
	snprintf(renamed, sizeof(renamed), "%.*s%s", stem, path, to);
	field = cli_output_field(c, renamed);
	return field ? field->unit : UNIT_NONE;
}

/* "lots.1.amount" becomes "lots.amount". */
static void remove_indexes(char path[NAME_BYTES], const char *name)
{
	while (*name) {
		const size_t digits =
			*name == '.' ? strspn(name + 1, "0123456789") : 0;

		if (digits > 0 && name[1 + digits] == '.')
			name += 1 + digits;
		*path++ = *name++;
	}
	*path = '\0';
}

/* CSV renames the fields that it converts. */
static bool is_csv_column(const struct cli_command *c, const char *name)
{
	const struct rpc_field *field;
	char path[NAME_BYTES];

	remove_indexes(path, name);
	field = cli_output_field(c, path);
	if (field)
		return field->csv == CSV_UNCONVERTED ||
		       (field->csv != CSV_OMITTED && field->unit != UNIT_TIME &&
			field->unit != UNIT_PPM && field->unit != UNIT_BP);
	return unit_of_renamed(c, path, "", "_ms") == UNIT_TIME ||
	       unit_of_renamed(c, path, "_percent", "_ppm") == UNIT_PPM ||
	       unit_of_renamed(c, path, "_percent", "_bp") == UNIT_BP ||
	       unit_of_renamed(c, path, "_name", "") == UNIT_ACCOUNT;
}

/* The first column for a part of the object `name`, or NULL. */
static const char *first_part(json_t *columns, const char *name)
{
	const size_t size = strlen(name);
	const char *header;
	json_t *unused;

	json_object_foreach (columns, header, unused) {
		if (strncmp(header, name, size) == 0 && header[size] == '.')
			return header;
	}
	return NULL;
}

static bool is_column(const struct cli *cli, json_t *columns, const char *name)
{
	const struct cli_command *c = cli_command(cli->command);

	/* Without a header, there is nothing to compare the name with. */
	if (json_object_get(columns, name) || json_object_size(columns) == 0)
		return true;
	if (cli->format == FORMAT_TSV)
		return !strchr(name, '.') && cli_output_field(c, name);
	return !first_part(columns, name) && is_csv_column(c, name);
}

static int fail_unknown(const struct cli *cli, json_t *columns,
			const char *name)
{
	const char *header, *near = first_part(columns, name);
	size_t least = near ? 0 : SUGGESTION_DISTANCE;
	struct err_text message;
	json_t *unused;

	json_object_foreach (columns, header, unused) {
		const size_t distance = nearest_distance(name, header);

		if (distance < least) {
			least = distance;
			near = header;
		}
	}
	err_set(&message, ERR_USAGE, "%s has no column \"%.64s\"%s%.64s%s",
		cli->name, name, near ? "; did you mean " : "",
		near ? near : "", near ? "?" : "");
	return cli_fail_with(cli, ERR_USAGE, message.text,
			     "without --columns, the first line has the names; "
			     "they differ between CSV and TSV");
}

/* Parts of several headers. A further name here would shift later columns. */
#define PROPOSAL_NAMES                                                         \
	"proposal,id,type,mechanism,state,reason,title,proposer,"              \
	"proposer_name,submitted,voting_start,voting_end,"                     \
	"execute_after,expires,ended,deposit,snapshot_height,"                 \
	"turnout_percent,action_count"
#define ELECTION_NAMES                                                         \
	"election.method,election.options,election.seats,"                     \
	"election.winners,election.labels"
#define ELECTION_DETAIL_NAMES                                                  \
	"election.too_few_elected,election.partly_paid,"                       \
	"election.needs_majority,election.replaces,"                           \
	"election.run_off_of,election.continued_in,"                           \
	"election.qualified_options,election.no_majority,"                     \
	"election.handover"
#define CONDITION_NAMES                                                        \
	"privacy,waits_for_slot,reason_unavailable,"                           \
	"continuation_ms,continued_from,lost_from,restored,"                   \
	"quorum_halvings,repeat_until,meeting,awaits_chair,"                   \
	"awaits_key,from_floor,closing,closes,advisory,"                       \
	"repeated_in,reported_loss"

/* The CSV headers of lists whose rows have optional fields, or that have no
 * schema for the header of an empty list. Only append to these headers. */
static const struct {
	enum cli_command_id command;
	const char *names;
} FIXED_COLUMNS[] = {
	{CLI_ALERTS,
	 "alert,kind,says,proposal,height,time,delayed,accounts,"
	 "figures.share_percent,figures.weight_cast,"
	 "figures.tokens_cast,figures.tokens_median,"
	 "accounts_names,figures.submissions,figures.window_ms,"
	 "figures.by_all,finding,evidence,evidence_kind,"
	 "figures.accounts,figures.choice,figures.passed_before,"
	 "figures.late_weight,figures.by_funder,figures.origin,"
	 "figures.other,figures.action,figures.finding,"
	 "figures.delegations,figures.tokens,figures.epoch,"
	 "figures.quorum_before,figures.quorum_required,"
	 "figures.quorum_now,figures.transactions,figures.kind,"
	 "figures.number,figures.signed,figures.decided,"
	 "figures.chain,figures.view,figures.out_from,"
	 "figures.new_members,figures.other_members,figures.option"},
	{CLI_ANCHOR_LIST,
	 "height,checkpoint,state_root,outcome_root,state,"
	 "signed.weight,signed.needed,signed.validators,block,tx,"
	 "relayer,fee_wei,signed,made"},
	{CLI_CHAIN_DOCTOR, "name,ok,text,chain,warning"},
	{CLI_CHAIN_SIGNERS, "node_id,weight,address,linked"},
	{CLI_CHAIN_STATUS,
	 "chain,main,open,contracts.gateway,contracts.treasury,"
	 "contracts.vault,contracts.parameters,contracts.token,"
	 "epoch,gateway_epoch,rotations,next_nonce,settled,"
	 "configured,endpoint,reachable,head,final,problem,signer,"
	 "signer_name,payer.address,payer.balance_wei,payer.low,"
	 "held,calls.last_day,calls.per_day,calls.budget,"
	 "calls.over_budget,gateway_version,network,salted,"
	 "vault_tokens,vault.state,vault.contract,vault.equal,"
	 "said,gateway_age_ms,spent_transactions,spent_gas,"
	 "spent_wei,spent_period_ms,frozen_since,rotation_from,"
	 "handover_from,safe,module_disabled,retired_module,"
	 "retired_safe,keys_stolen,payer_has_code,reconcile,"
	 "unbacked,deposits_refused,closing,closed,first_epoch,"
	 "first_nonce,excess_backing,endpoint_warning,"
	 "treasury_calls,contracts,payer,calls,vault,payer.needed_wei,"
	 "vault_closed,anchor_only"},
	{CLI_COUNT, "option,name,outcome,round,total"},
	{CLI_DELEGATES,
	 "account,name,principals,stake,participation.voted,"
	 "participation.eligible,ballots.1.proposal,"
	 "ballots.1.choice,ballots.1.reason,ballots.2.proposal,"
	 "ballots.2.choice,ballots.2.reason,ballots.3.proposal,"
	 "ballots.3.choice,ballots.3.reason,ballots.4.proposal,"
	 "ballots.4.choice,ballots.4.reason,ballots.5.proposal,"
	 "ballots.5.choice,ballots.5.reason,castable,castable_min,"
	 "ballots.1.election,ballots.1.marks,ballots.2.election,"
	 "ballots.2.marks,ballots.3.election,ballots.3.marks,"
	 "ballots.4.election,ballots.4.marks,ballots.5.election,"
	 "ballots.5.marks,ballots"},
	{CLI_DOCTOR, "name,ok,text,warning"},
	{CLI_ELECTION_SHOW,
	 "option,name,outcome,round,total,state,unsupported,payout"},
	{CLI_EXECUTION_LIST,
	 "proposal,chain,nonce,state,deadline,emergency,"
	 "cancelling,cancel_weight,foreign,signed.weight,"
	 "signed.needed,signed.validators,reported,"
	 "settled.outcome,settled.block,settled.tx,"
	 "settled.relayer,settled.fee_wei,settled.reason,relay,"
	 "simulation,settled,reported.weight,reported.total,"
	 "relay.state,relay.tx,relay.attempts,relay.held_until,"
	 "relay.problem,simulation.ok,simulation.reason,cause,"
	 "relay.set_aside,waiting.cause,waiting.reason,waiting.next,"
	 "waiting.last,waiting.set_aside,waiting.stop_requested"},
	{CLI_HEALTH, "name,ok,text,warning"},
	{CLI_KEY_LIST, "name,public_key,encrypted,address,pkcs11_uri,peer_key,"
		       "retired,error"},
	{CLI_MEETING_LIST,
	 "meeting,title,place,state,author,author_name,chair,"
	 "chair_name,approve_by,announced,starts,ends,ended,"
	 "full_ballot,demands_needed,items,positions,demands"},
	{CLI_MEMBERS_ACTS,
	 "act,kind,state,pending,account,name,count,expires,"
	 "old_key,new_key,ground,author,author_name,nonce,created,"
	 "due,appeal_until,approvals,approvals_names,"
	 "registrars.approved,"
	 "registrars.needed,guardians.approved,guardians.needed,"
	 "failure,appeal,appeal_state,may_appeal,"
	 "member_may_appeal,own,contested,wallet,holds_seat,"
	 "needs_newer_client,departure,general_appeal"},
	{CLI_MONITOR_ALERTS,
	 "name,state,severity,label,since,value,text,command,"
	 "public,skipped"},
	{CLI_OFFICE_LIST,
	 "office,seat,account,name,ends,due,appointed,appointee,"
	 "appointee_name,state,proposal"},
	{CLI_PEERS, "node_id,address,connected,direction,hidden,sentry,role,"
		    "version,commit,protocol_min,protocol_max,schema_min,"
		    "schema_max,height,first_height,connected_ms,latency_us,"
		    "banned_until,bytes_in,bytes_out,last_error,"
		    "operator_admitted"},
	{CLI_PROPOSAL_LIST, PROPOSAL_NAMES
	 "," ELECTION_NAMES "," CONDITION_NAMES "," ELECTION_DETAIL_NAMES
	 ",withdrawn,amended_in,amends"},
	{CLI_TESTNET_STATUS,
	 "name,state,pid,role,height,view,synced,peers,mempool,"
	 "state_root,state_height,chain_id,endpoint"},
	{CLI_VALIDATORS,
	 "node_id,weight,pending_weight,online,last_signed_height,"
	 "eth_address,state,protocol,since_epoch,since_height,"
	 "declared,owner,owner_name,successor,height,reason"},
	{CLI_VOTER_AGENDA, PROPOSAL_NAMES
	 ",may_vote,obstacle,own.stake,own.weight,ballot,lent,"
	 "borrowed.stake,borrowed.weight,borrowed.counted,"
	 "ballot.stake,ballot.weight,ballot.choice,ballot.reason,"
	 "ballot.changes,ballot.changes_left,ballot.height,"
	 "ballot.nonce,lent.1.stake,lent.1.weight,lent.1.to,"
	 "lent.1.to_name,lent.1.carrier,lent.1.carrier_name,"
	 "lent.1.choice,delegated," ELECTION_NAMES "," CONDITION_NAMES
	 "," ELECTION_DETAIL_NAMES
	 ",voting_key,obstacle.why,obstacle.remedy,obstacle.until,"
	 "obstacle.stake,own,borrowed,ballot.marks,ballot.spoiled,"
	 "ballot.proxy,ballot.proxy_name,candidacy.option,"
	 "candidacy.consent,withdrawn,amended_in,amends"},
	{CLI_VOTER_BALLOTS,
	 "proposal,type,state,choice,weight,height,changes,nonce,"
	 "reason,title,delegated," ELECTION_NAMES
	 ",counted,marks,proxy,proxy_name,spoiled," ELECTION_DETAIL_NAMES},
	{CLI_VOTER_LIST, "account,name,stake,reputation,eligible,"
			 "participation.voted,participation.eligible,"
			 "stake_maturing,power_unknown"},
	{CLI_VOTE_REPORT,
	 "section,index,account,name,signing_key,by_proxy,proxy,proxy_name,"
	 "weight,delegated,vote,listed,list_line,list_name,"
	 "round,total,outcome,text"},
	{CLI_VOTE_ANONYMOUS, "proposal,position,choice,marks,spoiled"},
	{CLI_VOTE_LIST, "account,name,choice,weight,stake,reputation,height,"
			"position,nonce,changes,reason,proposal,delegated,"
			"counted,marks,proxy,proxy_name,spoiled"},
};

json_t *columns_fixed_in_csv(const struct cli *cli)
{
	if (cli->command == CLI_VALIDATORS && cli_flag(cli, "history"))
		return json_object();
	for (size_t i = 0; i < sizeof(FIXED_COLUMNS) / sizeof(FIXED_COLUMNS[0]);
	     i++) {
		if (FIXED_COLUMNS[i].command == cli->command)
			return parse_names(FIXED_COLUMNS[i].names);
	}
	return json_object();
}

static void move_to_end(json_t *columns, const char *const *names)
{
	for (; *names; names++) {
		if (json_object_del(columns, *names) == 0)
			json_put(columns, *names, json_null());
	}
}

/* A fixed column that the caller has removed stays absent. */
static void move_fixed_first(const struct cli *cli, json_t *columns)
{
	json_t *fixed = columns_fixed_in_csv(cli), *before = json_copy(columns);
	const char *name;
	json_t *unused;

	json_object_clear(columns);
	json_object_foreach (fixed, name, unused) {
		if (json_object_get(before, name))
			json_put(columns, name, json_null());
	}
	json_object_update_missing_new(columns, before);
	json_decref(fixed);
}

static bool any_row_has(const json_t *rows, const char *name)
{
	for (size_t i = 0; i < json_array_size(rows); i++) {
		if (json_object_get(json_array_get(rows, i), name))
			return true;
	}
	return false;
}

void columns_keep_released(const struct cli *cli, json_t *columns,
			   const json_t *rows)
{
	static const char *const NAMES[] = {"delegated", "counted", "marks",
					    "total"};
	const bool has_own_layout =
		cli->command == CLI_VOTE_LIST
			? any_row_has(rows, "counted") ||
				  any_row_has(rows, "proxy")
			: cli->command == CLI_ELECTION_SHOW &&
				  any_row_has(rows, "state");

	if (!has_own_layout || cli_option(cli, "columns"))
		return;
	for (size_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++) {
		if (!any_row_has(rows, NAMES[i]))
			move_to_end(columns,
				    (const char *const[]){NAMES[i], NULL});
	}
}

int columns_arrange(const struct cli *cli, json_t *columns)
{
	const char *list = cli_option(cli, "columns"), *name;
	int failed = CLI_EXIT_OK;
	json_t *names, *unused;

	move_to_end(columns, LAST_COLUMNS);
	if (json_object_get(columns, "proposal") &&
	    json_object_get(columns, "meeting"))
		move_to_end(columns, ITEM_COLUMNS);
	if (cli->format == FORMAT_CSV)
		move_fixed_first(cli, columns);
	if (!list)
		return CLI_EXIT_OK;
	names = parse_names(list);
	json_object_foreach (names, name, unused) {
		if (!failed && !is_column(cli, columns, name))
			failed = fail_unknown(cli, columns, name);
	}
	json_object_clear(columns);
	json_object_update_new(columns, names);
	return failed;
}
