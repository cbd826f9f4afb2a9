/* Declarations that the `meeting` commands share. */
#ifndef BCAI_CLI_MEETINGS_MEETINGS_H
#define BCAI_CLI_MEETINGS_MEETINGS_H

#include "cli/core/cli.h"

/* Print a result of meeting.get. */
void meeting_show(struct cli *cli, const json_t *meeting);
/* Sign and send a step, and print the meeting afterwards. Except for a call,
 * the first argument supplies the meeting's number. Returns the exit code. */
int meeting_send(struct cli *cli, struct payload_meeting step);
/* Print the line that relates a proposal or tally to its meeting, if any. */
void meeting_show_item(const json_t *proposal);

/* ---- forecast.c; a node without the method yields no output ---- */

/* Print the quorum and the voters of each item of a call, to standard error. */
void forecast_show_call(struct cli *cli, const struct payload_meeting *call);
/* The same for the unopened items in a result of meeting.get, to standard
 * output. */
void forecast_show_agenda(struct cli *cli, const json_t *meeting);

#endif
