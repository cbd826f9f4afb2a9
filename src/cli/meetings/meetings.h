/* Declarations that the `meeting` commands share. */
#ifndef BCAI_CLI_MEETINGS_MEETINGS_H
#define BCAI_CLI_MEETINGS_MEETINGS_H

#include "cli/core/cli.h"
#include "cli/offices/offices.h"
#include "cli/signing/verified_proposal.h"
#include "governance/meetings/meeting.h"

/* Print a result of meeting.get. */
void meeting_show(struct cli *cli, const json_t *meeting);
/* Sign and send a step, and print the meeting afterwards. Except for a call,
 * the first argument supplies the meeting's number. Returns the exit code. */
int meeting_send(struct cli *cli, struct payload_meeting step);
/* Print the line that relates a proposal or tally to its meeting, if any. */
void meeting_show_item(const json_t *proposal);

/* Print a planned meeting with the verified contents of its items. */
int meeting_present_plan(struct cli *cli, uint32_t number);

/* ---- agenda.c ---- */

/* The memory that an item borrows. */
struct item_source {
	struct verified_proposal draft;
	struct action action;
	struct election_request request; /* without an office for other items */
	bool has_privacy;
};

struct agenda {
	struct payload_submit items[MEETING_AGENDA_MAX];
	struct item_source sources[MEETING_AGENDA_MAX];
	uint32_t count;
};

/* Append a verified copy of a proposal, and return the exit code. The election
 * of an office omits the candidates in `dropped`, or all candidates if it is
 * NULL. */
int agenda_copy_item(struct cli *cli, struct agenda *a, uint32_t number,
		     const struct option_set *dropped);
void agenda_fini(struct agenda *a);
/* Read --from and --until. */
enum err agenda_read_window(struct cli *cli, struct payload_meeting *step,
			    uint64_t default_ms, struct err_text *text);

/* ---- postpone.c ---- */

/* Find out whether a cancellation would leave an election that can still be
 * postponed. Returns the exit code. */
int postpone_check_cancellation(struct cli *cli, uint32_t number,
				bool *postpones);
/* Take the signer's steps to move those elections to the last permitted day.
 * Returns the exit code. */
int postpone_elections(struct cli *cli, uint32_t number);

/* ---- voters.c ---- */

/* Print how to name a proxy, from the notice until the first item opens. */
void voters_explain_proxies(struct cli *cli, const json_t *meeting);
/* A response about an ended vote omits a name that was taken later: SPEC
 * authority 1.3. Give the key in `field` that name, with a mark, for text
 * output. Returns the exit code. */
int voters_add_later_name(struct cli *cli, json_t *row, const char *field);
/* Print the members who voted on the closed items, and their proxies. Returns
 * the exit code. */
int voters_print(struct cli *cli, const json_t *agenda);

/* ---- forecast.c; a node without the method yields no output ---- */

/* Print the quorum and the voters of each item of a call, to standard error. */
void forecast_show_call(struct cli *cli, const struct payload_meeting *call);
/* Refuse a call, or the approval of a plan, with an item whose forecast is
 * `blocked`. Returns the exit code. */
int forecast_check(struct cli *cli, const struct payload_meeting *step);
/* Print the forecasts of the unopened items in a result of meeting.get, to
 * standard output. */
void forecast_show_agenda(struct cli *cli, const json_t *meeting);
/* Print the fates in a result of meeting.outlook to standard error, after the
 * heading, unless all items are cancelled. */
void outlook_show(struct cli *cli, const json_t *outlook, const char *heading);
/* Print the dates to which the meeting can be postponed, likewise. */
void outlook_show_limits(struct cli *cli, const json_t *outlook);
/* Print the consequences of a cancellation, a withdrawal or an end, likewise.
 * Returns the items that will still open or continue; NULL for another step. */
json_t *outlook_confirm(struct cli *cli, const struct payload_meeting *step);

#endif
