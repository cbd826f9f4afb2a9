#include "cli/core/options.h"

#include <stdio.h>
#include <string.h>

const struct cli_option CLI_GLOBAL_OPTIONS[] = {
	{"socket", "PATH", false,
	 "Admin socket of the node (default: admin.sock in the data "
	 "directory)"},
	{"node", "URL", false,
	 "Query this node over HTTP(S) instead, and verify its responses "
	 "(default: $BCAI_GOV_NODE)"},
	{"ca-file", "FILE", false,
	 "TLS certificate to trust for --node (default: $BCAI_GOV_CA_FILE)"},
	{"read-as", "KEY", false,
	 "Key that signs in to a members-only site (default: "
	 "$BCAI_GOV_READ_AS, "
	 "the signing key, or the only key)"},
	{"data-dir", "DIR", false,
	 "Data directory of the node (default: ~/.bcai-gov)"},
	{"keys", "DIR", false,
	 "Key directory (default: keys in the data directory)"},
	{"genesis", "FILE", false,
	 "Genesis of the network to trust, or to sign for offline"},
	{"genesis-hash", "HASH", false,
	 "Identify that network by its genesis hash"},
	{"output", "FORMAT", false,
	 "Output format: table, json, ndjson, tsv or csv (default: table)"},
	{"columns", "NAMES", false,
	 "Print only these columns of a CSV or TSV list, in this order, such "
	 "as proposal,title"},
	{"decimal", "MARK", false,
	 "Decimal mark in CSV: point, or comma with semicolons between fields "
	 "(default for output: point)"},
	{"encoding", "NAME", false,
	 "Encoding of input lists and descriptions without a byte order mark, "
	 "such as windows-1252 or utf-16le"},
	{"wait", "STAGE", false,
	 "Wait until a transaction is accepted or finalized (default: "
	 "finalized)"},
	{"timeout", "SECONDS", false,
	 "Time to wait before giving up, such as 90 or 5m (default: 30)",
	 VALUE_SECONDS, 0, 86400},
	{"passphrase-file", "FILE", false,
	 "Read the key's passphrase from this file"},
	{"yes", NULL, false, "Do not ask for confirmation"},
	{"dry-run", NULL, false,
	 "Check and show what would be sent, without sending it"},
	{"help", NULL, false, "Show help"},
	{"version", NULL, false, "Print the version"},
	OPTIONS_END};

const struct cli_option CLI_LIST_OPTIONS[] = {OPTION_LIMIT, OPTIONS_END};

const struct cli_option CLI_SIGN_OPTIONS[] = {OPTION_AS, OPTION_VALID,
					      OPTION_NONCE, OPTIONS_END};

const struct cli_option CLI_REASON_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false,
	 "Text to record permanently, at most 1 KiB; give a reference such as "
	 "\"statutes §9, letter of 3 May\", not an accusation"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_option CLI_RECEIPT_OPTIONS[] = {
	{"file", "FILE", false,
	 "Write the result to this file (default: standard output)"},
	OPTIONS_END};

const struct cli_option CLI_KEY_OPTIONS[] = {
	{"evm", NULL, false,
	 "Use the key type of EVM chains, which has an address there"},
	OPTION_ENCRYPT,
	OPTIONS_END};

void cli_option_label(char out[CLI_OPTION_LABEL_BYTES],
		      const struct cli_option *option)
{
	const char *letter = "";

	if (strcmp(option->name, "help") == 0)
		letter = "-h, ";
	else if (strcmp(option->name, "output") == 0)
		letter = "-o, ";
	snprintf(out, CLI_OPTION_LABEL_BYTES, "%s--%s%s%s", letter,
		 option->name, option->value ? " " : "",
		 option->value ? option->value : "");
}
