/* Reports of delays that slow a network without stopping it: slow signatures,
 * slow disk syncs and repeated halts. */
#ifndef BCAI_NODE_MONITOR_DELAYS_H
#define BCAI_NODE_MONITOR_DELAYS_H

struct admin_check;
struct ledger_update;
struct node;
struct readings;

void delays_on_applied(struct node *n, const struct ledger_update *up);
void delays_read(struct node *n, struct readings *out);

/* Append the last minute's mean to a row of `health`, if there is a mean. Above
 * the threshold of its alert, a passing row becomes a warning. */
void delays_describe_signing(struct admin_check *row, const struct node *n);
void delays_describe_disk(struct admin_check *row, const struct node *n);

#endif
