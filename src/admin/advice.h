/* The delivery of a refusal's own hint to the client that submitted. */
#ifndef BCAI_ADMIN_ADVICE_H
#define BCAI_ADMIN_ADVICE_H

#include "admin/admin.h"

/* Like admin_submit_done. `hint` is as in struct err_text. */
void admin_submit_done_advising(struct admin_server *server, uint64_t ticket,
				const struct admin_submit_result *result,
				const char *hint);

#endif
