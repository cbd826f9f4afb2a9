/* The work of `restore`, which `setup --restore` shares. */
#ifndef BCAI_CLI_DATA_RESTORE_H
#define BCAI_CLI_DATA_RESTORE_H

#include "cli/data/backup_verify.h"

/* All borrowed. */
struct restore_order {
	struct checked_backup *node; /* keys, settings and peers */
	struct checked_backup
		*ledger;  /* `node`, or a backup of the same network */
	bool *lacks_logo; /* as for site_files_relink() */
};

enum err restore_run(struct cli *cli, const struct restore_order *order,
		     struct err_text *text) MUST_USE;

#endif
