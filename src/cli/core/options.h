/* Options that commands in several files share. A command's other options are
 * defined beside its function. */
#ifndef BCAI_CLI_CORE_OPTIONS_H
#define BCAI_CLI_CORE_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>

struct cli_option {
	const char *name;  /* without dashes; NULL ends a list */
	const char *value; /* what stands for the value; NULL: a flag */
	bool many;	   /* may be repeated */
	const char *doc;
};

#define OPTIONS_END                                                            \
	{                                                                      \
		NULL, NULL, false, NULL                                        \
	}

#define OPTION_AS                                                              \
	{                                                                      \
		"as", "KEY", false, "the key that signs, by its name"          \
	}
#define OPTION_PRESET                                                          \
	{                                                                      \
		"preset", "NAME", false,                                       \
			"members: one member, one vote; the list needs no "    \
			"stake"                                                \
	}
#define OPTION_REGISTRARS                                                      \
	{                                                                      \
		"registrars", "SPEC", false,                                   \
			"who lets members in: [threshold=N] NAME,…"          \
	}
#define OPTION_COUNCIL                                                           \
	{                                                                        \
		"council", "SPEC", false,                                        \
			"the emergency council: threshold=N [delayed=M] KEY,…" \
	}
#define OPTION_VALID                                                           \
	{                                                                      \
		"valid", "SECONDS", false,                                     \
			"how long the signature holds; 3600, at most 86400"    \
	}
#define OPTION_NONCE                                                           \
	{                                                                      \
		"nonce", "N", false,                                           \
			"use this nonce instead of the next free one"          \
	}
#define OPTION_LIMIT                                                           \
	{                                                                      \
		"limit", "N", false, "show at most N entries; 0: all"          \
	}
#define OPTION_GENESIS                                                         \
	{                                                                      \
		"genesis", "FILE", false, "the network's genesis"              \
	}
#define OPTION_LISTEN                                                          \
	{                                                                      \
		"listen", "HOST:PORT", false, "where peers reach this node"    \
	}
#define OPTION_ADVERTISE                                                       \
	{                                                                      \
		"advertise", "HOST:PORT", false,                               \
			"the address told to peers, when it differs"           \
	}
#define OPTION_PARAM                                                           \
	{                                                                      \
		"param", "KEY=VALUE", true,                                    \
			"set a parameter of the genesis; params --defaults "   \
			"lists them; protocol=1: start with that version"      \
	}
#define OPTION_ENDPOINT                                                        \
	{                                                                      \
		"endpoint", "URL", false,                                      \
			"JSON-RPC of the chain; absent: the node's own"        \
	}
#define OPTION_ENCRYPT                                                         \
	{                                                                      \
		"encrypt", NULL, false, "protect the key with a passphrase"    \
	}
#define OPTION_ACCOUNTS                                                        \
	{                                                                      \
		"accounts", "FILE.csv", false,                                 \
			"its accounts: columns name, key, stake, reputation"   \
	}
#define OPTION_ENTRIES                                                         \
	{                                                                      \
		"entries", "FILE", false,                                      \
			"the founders' entries, which have their addresses"    \
	}
#define OPTION_CHAIN                                                           \
	{                                                                      \
		"chain", "ID", false, "of the chain; the main chain"           \
	}
#define OPTION_GATEWAY                                                         \
	{                                                                      \
		"gateway", "ADDRESS", false,                                   \
			"with --endpoint, in the place of a node"              \
	}
#define OPTION_FEE_CAP                                                         \
	{                                                                      \
		"fee-cap-gwei", "N", false,                                    \
			"most that a unit of gas may cost; absent: 500"        \
	}
#define OPTION_RETRY                                                           \
	{                                                                      \
		"retry", "TIME", false,                                        \
			"so long a chain batch that fails is tried; at first " \
			"1h"                                                   \
	}
#define OPTION_RECOVERY                                                        \
	{                                                                      \
		"recovery", "GROUP", false,                                    \
			"who may name validators when keys are lost: "         \
			"[threshold=N] ADDRESS|KEY,..., council or none"       \
	}
#define OPTION_SILENCE                                                         \
	{                                                                      \
		"silence", "TIME", false,                                      \
			"without a certificate, before they may; at first "    \
			"180d"                                                 \
	}
#define OPTION_NOTICE                                                          \
	{                                                                      \
		"notice", "TIME", false,                                       \
			"from then on until those sign; at first 30d"          \
	}

extern const struct cli_option CLI_GLOBAL_OPTIONS[];
extern const struct cli_option CLI_LIST_OPTIONS[];
extern const struct cli_option CLI_SIGN_OPTIONS[];
extern const struct cli_option CLI_REASON_OPTIONS[];
extern const struct cli_option CLI_RECEIPT_OPTIONS[];
extern const struct cli_option CLI_KEY_OPTIONS[];

#endif
