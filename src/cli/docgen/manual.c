#include "cli/docgen/manual.h"

#include "cli/core/commands.h"
#include "config/version.h"

#include <string.h>

/* Text for roff: what would be a request, an escape or not ASCII is written
 * so that it is none. */
static void put(FILE *out, const char *text)
{
	for (; *text; text++) {
		if (*text == '\\')
			fputs("\\e", out);
		else if (*text == '-')
			fputs("\\-", out);
		else if (strncmp(text, "…", strlen("…")) == 0) {
			fputs("...", out);
			text += strlen("…") - 1;
		} else {
			fputc(*text, out);
		}
	}
}

static void put_options(FILE *out, const struct cli_option *options)
{
	for (; options->name; options++) {
		fputs(".TP\n.B \\-\\-", out);
		put(out, options->name);
		if (options->value) {
			fputs(" \\fI", out);
			put(out, options->value);
			fputs("\\fR", out);
		}
		fputc('\n', out);
		put(out, options->doc);
		fputs(options->many ? " (may be repeated)\n" : "\n", out);
	}
}

static void put_command(FILE *out, const struct cli_command *c)
{
	fputs(".SS \"", out);
	put(out, c->words);
	if (c->arguments[0]) {
		fputc(' ', out);
		put(out, c->arguments);
	}
	fputs("\"\n", out);
	put(out, c->doc);
	fputs(".\n", out);
	put_options(out, cli_options_of(c));
}

static void put_actions(FILE *out)
{
	fputs(".SH ACTIONS\n"
	      "What a proposal or an act of the council does when it is "
	      "executed, all of it or nothing. Each is one word of the shell "
	      "behind\n"
	      ".BR \\-\\-action :\n"
	      ".B \\-\\-action \\(dqparameter vote.min_stake=2000000\\(dq.\n"
	      "What undoes an act stands likewise behind\n"
	      ".BR \\-\\-revert .\n"
	      "KEY is the name of a key or a public key, NODE the public key "
	      "of "
	      "a node, CHAIN the id of an EVM chain.\n",
	      out);
#define MANUAL_ACTION(words, doc)                                              \
	fputs(".TP\n.B ", out);                                                \
	put(out, words);                                                       \
	fputs("\n", out);                                                      \
	put(out, doc);                                                         \
	fputs(".\n", out);
	CLI_ACTIONS(MANUAL_ACTION)
#undef MANUAL_ACTION
}

static void put_title(FILE *out, const char *page)
{
	fprintf(out,
		".TH %s 2026-12-26 \"bcai\\-gov %s\" \"BCAI governance\"\n",
		page, version_release());
}

void manual_cli(FILE *out)
{
	put_title(out, "BCAI\\-GOV 1");
	fputs(".SH NAME\n"
	      "bcai\\-gov \\- propose, vote, verify and run nodes of a "
	      "governance network\n"
	      ".SH SYNOPSIS\n"
	      ".B bcai\\-gov\n"
	      "[\\fIOPTION\\fR...] \\fICOMMAND\\fR [\\fIARGUMENT\\fR...]\n"
	      ".SH DESCRIPTION\n"
	      "Talks to a node over its admin socket. Results go to standard "
	      "output, everything else to standard error. With\n"
	      ".B \\-o json\n"
	      "a failure is one object there, too: {\"error\": {code, name, "
	      "message, hint}}. Transactions are signed here, with a key of "
	      "the key folder; the node never sees a secret.\n"
	      ".SH OPTIONS\n",
	      out);
	put_options(out, CLI_GLOBAL_OPTIONS);
	for (int g = 0; g < CLI_GROUP_COUNT; g++) {
		fputs(".SH \"", out);
		for (const char *t = cli_group_title((enum cli_group)g); *t;
		     t++)
			fputc(*t >= 'a' && *t <= 'z' ? *t - 'a' + 'A' : *t,
			      out);
		fputs("\"\n", out);
		for (int i = 0; i < CLI_COMMAND_COUNT; i++) {
			const struct cli_command *c =
				cli_command((enum cli_command_id)i);

			if ((int)c->group == g)
				put_command(out, c);
		}
	}
	put_actions(out);
	fputs(".SH EXIT STATUS\n", out);
#define MANUAL_EXIT(symbol, number, doc)                                       \
	fprintf(out, ".TP\n%d\n", number);                                     \
	put(out, doc);                                                         \
	fputs(".\n", out);
	CLI_EXITS(MANUAL_EXIT)
#undef MANUAL_EXIT
	fputs(".SH ENVIRONMENT\n"
	      ".TP\n.B BCAI_GOV_DATA_DIR\n"
	      "The data directory when \\-\\-data\\-dir is not given; else "
	      "~/.bcai\\-gov, or /var/lib/bcai\\-gov for the user whose home "
	      "that is.\n"
	      ".TP\n.B BCAI_GOV_SOCKET, BCAI_GOV_KEYS\n"
	      "Socket and key folder; else admin.sock and keys in the data "
	      "directory.\n"
	      ".TP\n.B BCAI_GOV_NODE, BCAI_GOV_CA_FILE\n"
	      "A node to ask over HTTP(S) unless \\-\\-socket is given, and "
	      "the certificate to trust for it.\n"
	      ".TP\n.B BCAI_GOV_PASSPHRASE\n"
	      "The key's passphrase when there is no \\-\\-passphrase\\-file; "
	      "without both, the terminal is asked.\n"
	      ".TP\n.B NO_COLOR\n"
	      "When set, no colour is used.\n"
	      ".SH EXAMPLES\n"
	      "A network on this machine, a proposal, a ballot and its "
	      "proof:\n"
	      ".PP\n.nf\n"
	      "bcai\\-gov testnet up \\-\\-dir /tmp/net\n"
	      "export BCAI_GOV_DATA_DIR=/tmp/net/node0\n"
	      "export BCAI_GOV_KEYS=/tmp/net/keys\n"
	      "bcai\\-gov proposal submit \\-\\-as henry_dao \\-\\-type "
	      "emergency \\-\\-title \\(dqThe roof leaks\\(dq\n"
	      "bcai\\-gov vote 1 for \\-\\-as bob_dev\n"
	      "bcai\\-gov tally 1 \\-\\-explain\n"
	      "bcai\\-gov receipt get \\fITX\\fR > receipt.json\n"
	      "bcai\\-gov receipt verify receipt.json\n"
	      ".fi\n"
	      ".SH SEE ALSO\n"
	      ".BR bcai\\-govd (8)\n",
	      out);
}

/* --- The daemon --- */

static const struct {
	const char *key;
	const char *doc;
} SETTINGS[] = {
	{"data_dir", "where the node keeps its data; --data-dir for short"},
	{"listen",
	 "host:port for peers; port 0 takes any free one. With 0.0.0.0 "
	 "or [::], all addresses of the machine, the node learns from "
	 "its peers at which of them they see it"},
	{"advertise",
	 "host:port told to peers, when it differs from listen: needed where "
	 "the address that peers see does not lead back to the node, as the "
	 "log then says"},
	{"bootstrap",
	 "a list of PUBKEY@host:port to dial first; one list serves "
	 "all machines, a node leaves itself out"},
	{"role", "auto (validator when the genesis says so) or observer"},
	{"strangers", "allow or refuse peers that are no validators"},
	{"keep", "how long blocks are kept: all, or a time like 90d"},
	{"log_level", "error, warn, info or debug; or subsystem=level,…"},
	{"log_format", "text or json"},
	{"log_file", "where the log goes instead of to standard error"},
	{"node_name",
	 "a word for people: in status and in each line of the log"},
	{"socket", "the operator's socket; admin.sock in the data directory"},
	{"socket_ro", "a second socket, for everybody, that only reads"},
	{"socket_group", "the group whose members may operate the node"},
	{"passphrase_file", "the passphrase of the node's key"},
	{"alert_drill_s", "to rehearse alerts: no rule waits longer than so "
			  "many seconds; 0: no drill"},
	{"workers", "threads that check signatures; 0: one a core"},
	{"check_signatures",
	 "auto: under load a validator checks its share of the signatures, and "
	 "takes the word of more than a third of the weight for the rest; all: "
	 "it takes nobody's word; share: as under load, always"},
	{"batch_age_ms", "a batch is sealed when the one before is in a "
			 "proposal, and it is that old"},
	{"batch_bytes", "or when it is that large"},
	{"batch_txs", "or when it holds that many transactions"},
	{"pool_bytes", "memory for transactions that are not final yet"},
	{"account_rate", "transactions a second, and at once, that one account "
			 "may submit (1000); 0: any number"},
	{"connection_rate", "the same for one connection to the socket and for "
			    "one peer (50000)"},
	{"write_bytes", "what may wait to be written; above a quarter of it "
			"nothing new is taken on"},
	{"http.listen",
	 "address:port of the HTTP listener, which serves the web app and the "
	 "public API; empty: none. The keys http.KEY may also stand in a "
	 "mapping http; in the environment they are BCAI_GOVD_HTTP_KEY"},
	{"http.cert",
	 "its certificate chain (PEM), for HTTPS; SIGHUP reads it again"},
	{"http.key", "the certificate's key (PEM, not encrypted)"},
	{"http.hosts", "a list of host names that it serves, besides "
		       "addresses, localhost and the names in the certificate"},
	{"http.trusted_proxies",
	 "a list of addresses or ranges whose X-Forwarded-For is believed"},
	{"http.web_root", "a folder to serve instead of the built-in web app"},
	{"http.connections", "connections in all (30000)"},
	{"http.idle_connections",
	 "of these, how many are kept alive between requests (1792)"},
	{"http.timeout_ms",
	 "how long a client may take to send or to read, or stay idle (15000)"},
	{"http.client_connections",
	 "connections of one IPv4 address or IPv6 /64 (8192); here and in the "
	 "next four, 0 is no limit"},
	{"http.prefix_connections", "connections of one /24 or /48 (16384)"},
	{"http.client_rate", "requests a second of one client (2000)"},
	{"http.prefix_rate", "requests a second of one prefix (4000)"},
	{"http.submit_rate", "transactions a second of one client (300)"},
	{"metrics.listen",
	 "address and port of a listener that serves /metrics alone, in plain "
	 "HTTP; empty: none. The keys metrics.KEY may also stand in a mapping "
	 "metrics"},
	{"metrics.allow",
	 "a list of addresses or ranges that may read /metrics besides "
	 "loopback; empty: nobody at http.listen, all at metrics.listen"},
	{"alerts.command",
	 "the absolute path of a program that is run for each alert, which it "
	 "gets as JSON on stdin. The keys alerts.KEY may also stand in a "
	 "mapping alerts; in the environment they are BCAI_GOVD_ALERTS_KEY"},
	{"alerts.webhook", "a URL to which the same JSON is posted"},
	{"alerts.ping", "a URL that is posted to as long as the node runs and "
			"its alerts arrive"},
	{"alerts.severity",
	 "the least that is told: info, warning or critical (info)"},
	{"alerts.omit", "a list of rules and detectors that are not told"},
	{"alerts.repeat",
	 "how often what still fires is told again, or never (4h)"},
	{"alerts.ping_every", "the time between two pings (1m)"},
	{"alerts.timeout_ms", "how long the command or a URL may take (30000)"},
	{"dashboard.nodes",
	 "a list of other nodes' listeners, like https://HOST:PORT, that this "
	 "node's page /dashboard shows too; it is public. The key may also "
	 "stand in a mapping dashboard"},
	{"main_chain",
	 "EVM chains, the main chain first, a list of mappings: chain_id; "
	 "endpoints, a list of URLs; "
	 "the addresses gateway, treasury, vault, parameters and token; payer, "
	 "the key that pays (payer); fee_cap_gwei, the most that a unit of gas "
	 "may cost (200); resend_ms, after which more is offered (60000); "
	 "finality_depth in blocks, 0 where the chain says what is final (0); "
	 "start_block, which no event of the contracts is older than (0); "
	 "stagger_ms between one validator's try and the next (15000); "
	 "calls_per_day to the end points, which routine looks slow down to "
	 "stay within, 0 for no budget (0). chain "
	 "deploy writes it; a validator needs the EVM keys chain and payer"},
};

static const struct {
	int code;
	const char *doc;
} EXITS[] = {
	{0, "stopped in an orderly way"},
	{1, "a trouble that may pass, as a full disk or a port in use does: "
	    "start it again"},
	{20, "double-sign protection: this key also signs elsewhere, or a "
	     "quorum has certified conflicting or invalid blocks"},
	{21, "stored data is damaged"},
	{22, "the data was written by another version, or the network has "
	     "a version of the protocol that this program lacks"},
	{23, "another process uses the data directory"},
	{78, "the configuration, the genesis or the node's key is not usable"},
};

static void daemon_places(FILE *out)
{
	fputs(".SH ENVIRONMENT\n"
	      ".TP\n.B BCAI_GOVD_\\fIKEY\\fR\n"
	      "The value of a key of the configuration, its name in capitals: "
	      "BCAI_GOVD_LOG_LEVEL=debug.\n"
	      ".TP\n.B BCAI_GOV_PASSPHRASE\n"
	      "The passphrase of the node's key when passphrase_file is not "
	      "set; without both, the terminal is asked.\n"
	      ".SH FILES\n"
	      "In the data directory:\n"
	      ".TP\n.B genesis.json\nthe network\n"
	      ".TP\n.B config.yaml\nthe configuration; with the Debian package "
	      "a link to /etc/bcai\\-gov/config.yaml\n"
	      ".TP\n.B alerts.json\nwhich alerts were told, and which wait\n"
	      ".TP\n.B keys/node.key\nthe node's key\n"
	      ".TP\n.B keys/chain.key, keys/payer.key\n"
	      "with main_chain: what signs for the chain, and what pays there\n"
	      ".TP\n.B keys/sign.log\n"
	      "what the key signed; never remove it, and never put an old one "
	      "back, while the key is in use\n"
	      ".TP\n.B db\nblocks and state\n.TP\n.B snapshots\nthe state at a "
	      "checkpoint, for nodes that join and for backups\n"
	      ".TP\n.B stopped\nwhy the node ended by itself, until it starts "
	      "again\n"
	      ".TP\n.B backed\\-up\nwhen a backup was last written and "
	      "verified\n"
	      ".TP\n.B peers.json\nthe address book\n"
	      ".TP\n.B audit.log\n"
	      "who changed what over the socket, each entry bound to the one "
	      "before\n"
	      ".TP\n.B anchors.log\n"
	      "anchors of a network without a main chain, each entry bound to "
	      "the one before\n"
	      ".TP\n.B chain\\-\\fIID\\fR.*\n"
	      "what was sent to an EVM chain, and how far it was read\n"
	      ".TP\n.B admin.sock\nthe operator's socket\n"
	      ".SH SEE ALSO\n"
	      ".BR bcai\\-gov (1)\n",
	      out);
}

void manual_daemon(FILE *out)
{
	put_title(out, "BCAI\\-GOVD 8");
	fputs(".SH NAME\n"
	      "bcai\\-govd \\- a node of a governance network\n"
	      ".SH SYNOPSIS\n"
	      ".B bcai\\-govd\n"
	      "[\\fB\\-\\-config\\fR \\fIFILE\\fR] [\\fB\\-\\-data\\-dir\\fR "
	      "\\fIDIR\\fR] [\\fB\\-\\-set\\fR \\fIKEY=VALUE\\fR]... "
	      "[\\fB\\-\\-check\\-config\\fR] [\\fB\\-\\-print\\-config\\fR] "
	      "[\\fB\\-\\-version\\fR]\n"
	      ".SH DESCRIPTION\n"
	      "Runs in the foreground and logs to standard error, or to "
	      "log_file. Values come from defaults, then the file (config.yaml "
	      "in the data directory unless \\-\\-config names one), then "
	      "the environment, then flags. An unknown key is refused, with "
	      "its line, its column and the nearest known one. A crash "
	      "leaves no core: it would hold credentials.\n"
	      ".SH OPTIONS\n"
	      ".TP\n.B \\-\\-config \\fIFILE\\fR\n"
	      "read this configuration file (YAML)\n"
	      ".TP\n.B \\-\\-data\\-dir \\fIDIR\\fR\n"
	      "keep the node's data here\n"
	      ".TP\n.B \\-\\-set \\fIKEY=VALUE\\fR\n"
	      "set any key of the configuration; may be repeated\n"
	      ".TP\n.B \\-\\-check\\-config\n"
	      "check the configuration, and what it names on this machine, "
	      "and exit\n"
	      ".TP\n.B \\-\\-print\\-config\n"
	      "print each value and where it comes from, and exit\n"
	      ".TP\n.B \\-\\-version\n"
	      "print the release, the commit if it is known, and the "
	      "supported protocol versions and data schemas\n"
	      ".SH SIGNALS\n"
	      ".TP\n.B TERM, INT\n"
	      "drain, flush and stop.\n"
	      ".TP\n.B HUP\n"
	      "read the configuration again and open log_file anew. log_level, "
	      "log_format, log_file and node_name are taken over; what else "
	      "changed is named in the log and counts from the next start. A "
	      "faulty configuration changes nothing.\n"
	      ".SH CONFIGURATION\n",
	      out);
	for (size_t i = 0; i < sizeof(SETTINGS) / sizeof(SETTINGS[0]); i++) {
		fprintf(out, ".TP\n.B %s\n", SETTINGS[i].key);
		put(out, SETTINGS[i].doc);
		fputc('\n', out);
	}
	fputs(".SH EXIT STATUS\n", out);
	for (size_t i = 0; i < sizeof(EXITS) / sizeof(EXITS[0]); i++) {
		fprintf(out, ".TP\n%d\n", EXITS[i].code);
		put(out, EXITS[i].doc);
		fputs(".\n", out);
	}
	daemon_places(out);
}
