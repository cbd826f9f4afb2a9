/* A validator that goes to another machine, in one file: `validator export` and
 * `validator import`. */
#ifndef BCAI_CLI_VALIDATOR_EXPORT_IMPORT_H
#define BCAI_CLI_VALIDATOR_EXPORT_IMPORT_H

#include "cli/core/cli.h"

#include "storage/signlog.h"

/* Write the validator of the data directory into a new file. Once that is on
 * the disk and was read back, its key and sign log are taken out of the
 * directory's use: no node starts there with them.
 *
 * ERR_FILE_EXISTS  the file is there already
 * ERR_DATA_LOCKED  the node runs
 * ERR_KEY_MOVED    it was taken away before
 * those of data_dir_identity, signlog_check; ERR_DISK_FULL, ERR_IO */
enum err validator_file_export(const struct cli *cli, const char *file,
			       struct signlog_identity *is,
			       struct err_text *text) MUST_USE;

/* Put it into the data directory, which is made when it is missing. What stands
 * there already of genesis, configuration and peers stays.
 *
 * ERR_CHECK_FAILED        the file is damaged, or none of validator export
 * ERR_KEY_EXISTS          the directory has a node's key
 * ERR_DATA_OTHER_NETWORK  it is of another network
 * ERR_FILE_EXISTS         another sign log is there
 * ERR_DATA_NEWER, ERR_DATA_LOCKED, ERR_KEY_PERMISSIONS, ERR_DISK_FULL, ERR_IO
 */
enum err validator_file_import(const struct cli *cli, const char *file,
			       struct signlog_identity *is,
			       struct err_text *text) MUST_USE;

#endif
