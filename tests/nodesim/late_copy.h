/* A transaction that validators refuse, and that takes effect nevertheless.
 *
 * A member requests a name through an observer, and the first forwarded copy is
 * delayed. A rival takes the name meanwhile, so validators refuse the other
 * copies. The rival then releases the name, and the first copy arrives. The
 * observer must not have reported a certain refusal, which clients.c checks.
 * Random load almost never makes a transaction invalid and then valid again. */
#ifndef BCAI_NODESIM_LATE_COPY_H
#define BCAI_NODESIM_LATE_COPY_H

#include "tests/nodesim/clients.h"

/* Add the member and the rival to the genesis. */
void late_copy_plan(void);
/* Arrange the situation once. Returns the member's request, or
 * NULL if the host is no running observer or the copy reached no validator. */
const struct submission *late_copy_arrange(struct host *observer);
/* Start or stop arranging it on random hosts. */
void late_copy_generate(bool is_on);

#endif
