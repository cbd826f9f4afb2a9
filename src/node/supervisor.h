/* The start-up notification for a service manager, as in sd_notify(3). */
#ifndef BCAI_NODE_SUPERVISOR_H
#define BCAI_NODE_SUPERVISOR_H

/* Report that the node has started. Does nothing without NOTIFY_SOCKET. */
void supervisor_report_started(void);

#endif
