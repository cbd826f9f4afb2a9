#include "cli/core/options.h"

const struct cli_option CLI_GLOBAL_OPTIONS[] = {
	{"socket", "PATH", false,
	 "the daemon's socket; admin.sock in the data directory"},
	{"node", "URL", false,
	 "ask this node over HTTP(S) instead, and check its answers; "
	 "BCAI_GOV_NODE"},
	{"ca-file", "FILE", false,
	 "trust this certificate for its TLS; BCAI_GOV_CA_FILE"},
	{"data-dir", "DIR", false, "the node's data directory; ~/.bcai-gov"},
	{"keys", "DIR", false,
	 "the folder of keys; keys in the data directory"},
	{"genesis", "FILE", false,
	 "the network to trust, or to sign for without a node"},
	{"genesis-hash", "HASH", false, "the same by its hash"},
	{"output", "FORMAT", false,
	 "table, json, ndjson, tsv or csv; -o for short"},
	{"decimal", "MARK", false,
	 "in CSV: point, or comma (-o csv then writes semicolons)"},
	{"encoding", "NAME", false,
	 "of a list or description that is not Unicode: windows-1252, …"},
	{"wait", "WHAT", false,
	 "for transactions: accepted or finalized (the default)"},
	{"timeout", "SECONDS", false, "give up after that long; 30"},
	{"passphrase-file", "FILE", false, "read the key's passphrase there"},
	{"yes", NULL, false, "ask nothing"},
	{"dry-run", NULL, false, "show what would be sent, send nothing"},
	{"help", NULL, false, "explain the command; -h for short"},
	{"version", NULL, false, "print the version"},
	OPTIONS_END};

const struct cli_option CLI_LIST_OPTIONS[] = {OPTION_LIMIT, OPTIONS_END};

const struct cli_option CLI_SIGN_OPTIONS[] = {OPTION_AS, OPTION_VALID,
					      OPTION_NONCE, OPTIONS_END};

const struct cli_option CLI_REASON_OPTIONS[] = {
	OPTION_AS,
	{"reason", "TEXT", false, "why, at most 1 KiB"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_option CLI_RECEIPT_OPTIONS[] = {
	{"file", "FILE", false, "write it there instead of to stdout"},
	OPTIONS_END};

const struct cli_option CLI_KEY_OPTIONS[] = {
	{"evm", NULL, false, "a key for EVM chains, with an address there"},
	OPTION_ENCRYPT,
	OPTIONS_END};
