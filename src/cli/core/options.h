/* Options that commands in several files share. A command's other options are
 * defined beside its function. */
#ifndef BCAI_CLI_CORE_OPTIONS_H
#define BCAI_CLI_CORE_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum option_type {
	VALUE_TEXT, /* or a flag; the command checks it */
	/* Integers from `min` to `max`, in the type's unit. */
	VALUE_NUMBER,
	VALUE_SERIAL, /* also as tables print it: "#12" or "1,200" */
	VALUE_SECONDS,
	VALUE_DAYS,
	VALUE_SHARE, /* basis points */
	/* Milliseconds. "none" is valid if `min` is 0. */
	VALUE_DURATION,
	VALUE_START_DATE, /* without a time, the start of the day */
	VALUE_END_DATE,	  /* without a time, the end of the day */
	VALUE_TOKENS,	  /* positive micro-tokens */
};

struct cli_option {
	const char *name;  /* without dashes; NULL ends a list */
	const char *value; /* placeholder in help; NULL for a flag */
	bool many;	   /* may be repeated */
	const char *doc;
	enum option_type type;
	uint64_t min;
	uint64_t max;
};

#define OPTIONS_END                                                            \
	{                                                                      \
		NULL, NULL, false, NULL                                        \
	}

#define OPTION_AS                                                              \
	{                                                                      \
		"as", "KEY", false,                                            \
			"Name of the signing key (required to sign a "         \
			"transaction)"                                         \
	}
#define OPTION_PRESET                                                          \
	{                                                                      \
		"preset", "NAME", false,                                       \
			"Start from a preset. \"members\" means one member, "  \
			"one vote; the account list then needs no stake "      \
			"column. \"association\" also limits each member to "  \
			"two proxies, which are not passed on. "               \
			"\"tokens\" suits stake that anybody can deposit "     \
			"from a main chain"                                    \
	}
#define OPTION_TOKEN                                                           \
	{                                                                      \
		"token", "ADDRESS", false,                                     \
			"Take voting power from this token, without "          \
			"deposits, and choose parameters for its supply; "     \
			"requires --endpoint"                                  \
	}
#define OPTION_BALANCES                                                        \
	{                                                                      \
		"balances", NULL, false,                                       \
			"Count balances although the token has votes, so "     \
			"that holders need not delegate; requires an archive " \
			"endpoint"                                             \
	}
#define OPTION_TOKEN_ENDPOINT                                                  \
	{                                                                      \
		"endpoint", "URL", false, "RPC endpoint of the token's chain"  \
	}
#define OPTION_REGISTRARS                                                       \
	{                                                                       \
		"registrars", "SPEC", false,                                    \
			"Registrars, who admit members: [threshold=N] NAME,…" \
	}
#define OPTION_TRUSTEES                                                        \
	{                                                                      \
		"trustees", "NODE,…", false,                                   \
			"Name 1 to 7 node keys as the trustees of hidden "     \
			"votes (default: the validators)"                      \
	}
#define OPTION_OFFICE                                                          \
	{                                                                      \
		"office", "SPEC", true,                                        \
			"Define an office: NAME seats=N [term=TIME] …; see " \
			"ACTIONS in man bcai-gov"                              \
	}
#define OPTION_COUNCIL                                                         \
	{                                                                      \
		"council", "SPEC", false,                                      \
			"Emergency council: threshold=N [delayed=M] KEY,…"   \
	}
#define OPTION_VALID                                                           \
	{                                                                      \
		"valid", "SECONDS", false,                                     \
			"Time until the signed transaction expires, at most "  \
			"86400 (default: 3600)",                               \
			VALUE_SECONDS, 0, 86400                                \
	}
#define OPTION_NONCE                                                           \
	{                                                                      \
		"nonce", "N", false,                                           \
			"Nonce of the transaction (default: the next unused "  \
			"nonce)",                                              \
			VALUE_NUMBER, 0, UINT64_MAX                            \
	}
#define OPTION_LIMIT                                                           \
	{                                                                      \
		"limit", "N", false,                                           \
			"Show at most N entries (default: 0, which shows "     \
			"all)",                                                \
			VALUE_NUMBER, 0, UINT32_MAX                            \
	}
#define OPTION_GENESIS                                                         \
	{                                                                      \
		"genesis", "FILE", false, "Genesis file of the network"        \
	}
#define OPTION_LISTEN                                                          \
	{                                                                      \
		"listen", "HOST:PORT", false,                                  \
			"Address to listen on for peers (default: from a "     \
			"founder's entry, otherwise 127.0.0.1:0)"              \
	}
#define OPTION_ADVERTISE                                                       \
	{                                                                      \
		"advertise", "HOST:PORT", false,                               \
			"Address to announce to peers (default: from a "       \
			"founder's entry, otherwise the listen address)"       \
	}
#define OPTION_PARAM                                                           \
	{                                                                      \
		"param", "KEY=VALUE", true,                                    \
			"Set a genesis parameter; \"params --defaults\" "      \
			"lists them"                                           \
	}
#define OPTION_ENDPOINT                                                        \
	{                                                                      \
		"endpoint", "URL", false,                                      \
			"RPC endpoint of the EVM chain (default: from the "    \
			"node's configuration)"                                \
	}
#define OPTION_ENCRYPT                                                         \
	{                                                                      \
		"encrypt", NULL, false,                                        \
			"Encrypt the key file with a passphrase"               \
	}
#define OPTION_ACCOUNTS                                                        \
	{                                                                      \
		"accounts", "FILE.csv", false,                                 \
			"Initial accounts, with the columns name, key, stake " \
			"and reputation"                                       \
	}
#define OPTION_ENTRIES                                                         \
	{                                                                      \
		"entries", "FILE", false,                                      \
			"File with the founders' entries, which contain "      \
			"their addresses"                                      \
	}
#define OPTION_CHAIN                                                           \
	{                                                                      \
		"chain", "ID", false,                                          \
			"EVM chain ID (default: the main chain)",              \
			VALUE_NUMBER, 0, UINT64_MAX                            \
	}
#define OPTION_GATEWAY                                                         \
	{                                                                      \
		"gateway", "ADDRESS", false,                                   \
			"Address of the gateway contract; use it with "        \
			"--endpoint to work without a node"                    \
	}
#define OPTION_FEE_CAP                                                         \
	{                                                                      \
		"fee-cap-gwei", "N", false,                                    \
			"Maximum price per unit of gas, in gwei (default: "    \
			"500)",                                                \
			VALUE_NUMBER, 0, 1000000                               \
	}
#define OPTION_RETRY                                                           \
	{                                                                      \
		"retry", "TIME", false,                                        \
			"How long a failing batch blocks others (default: "    \
			"unchanged, or 1h for a new gateway)",                 \
			VALUE_DURATION                                         \
	}
#define OPTION_RECOVERY                                                        \
	{                                                                      \
		"recovery", "GROUP", false,                                    \
			"Recovery set, which can replace the validators if "   \
			"their keys are lost: [threshold=N] ADDRESS|KEY,…, " \
			"council or none (default: unchanged, or none for a "  \
			"new gateway)"                                         \
	}
#define OPTION_SILENCE                                                         \
	{                                                                      \
		"silence", "TIME", false,                                      \
			"Time without a validator certificate before "         \
			"recovery may start (default: unchanged, or 180d for " \
			"a new gateway)",                                      \
			VALUE_DURATION                                         \
	}
#define OPTION_NOTICE                                                          \
	{                                                                      \
		"notice", "TIME", false,                                       \
			"Time from the start of a recovery until the new "     \
			"validators take over (default: unchanged, or 30d "    \
			"for a new gateway)",                                  \
			VALUE_DURATION                                         \
	}

extern const struct cli_option CLI_GLOBAL_OPTIONS[];
extern const struct cli_option CLI_LIST_OPTIONS[];
extern const struct cli_option CLI_SIGN_OPTIONS[];
extern const struct cli_option CLI_REASON_OPTIONS[];
extern const struct cli_option CLI_RECEIPT_OPTIONS[];
extern const struct cli_option CLI_KEY_OPTIONS[];

#define CLI_OPTION_LABEL_BYTES 64

/* Format an option as help lists it, such as "-o, --output FORMAT". */
void cli_option_label(char out[CLI_OPTION_LABEL_BYTES],
		      const struct cli_option *option);

#endif
