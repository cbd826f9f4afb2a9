#include "cli/docgen/tables.h"

#include "base/assert.h"
#include "cli/core/commands.h"
#include "config/config.h"

#include <inttypes.h>

/* --- bcai-gov --- */

const char DOC_CLI_DESCRIPTION[] =
	"bcai-gov is the command line of a BCAI governance network. It "
	"connects to a local node through the admin socket, or to a remote "
	"node with --node. It signs transactions locally, with a key from the "
	"key directory, and never sends a secret key to the node. Results go "
	"to standard output and all other messages to standard error. With -o "
	"json, a failure is also printed to standard output, as the object "
	"{\"error\": {code, name, message, hint}}.";

const char DOC_CLI_ACTIONS[] =
	"Actions specify what a proposal or a council act does when it is "
	"executed. Either all of its actions take effect or none does. Pass "
	"each action as one shell argument, for example --action \"parameter "
	"vote.min_stake=2000000\". The option --revert takes the actions that "
	"undo a council act, in the same form. KEY is a key name or a public "
	"key, NODE is the public key of a node, and CHAIN is an EVM chain ID.";

#define SECRET_GROUP_DOC                                                       \
	"Numeric ID of a group that may have access to key files, passphrase " \
	"files and the data directory, such as the fsGroup of a Kubernetes "   \
	"pod (default: none)"

const struct doc_entry DOC_CLI_EXITS[] = {
#define EXIT_ENTRY(symbol, number, doc) {#number, doc},
	CLI_EXITS(EXIT_ENTRY)
#undef EXIT_ENTRY
		{NULL, NULL}};

const struct doc_entry DOC_CLI_ENVIRONMENT[] = {
	{"BCAI_GOV_DATA_DIR",
	 "Data directory, unless --data-dir is given (default: ~/.bcai-gov, or "
	 "/var/lib/bcai-gov for the user whose home directory that is, and for "
	 "root if setup has made a site there and root has no node of its "
	 "own)"},
	{"BCAI_GOV_SOCKET", "Admin socket, unless --socket is given (default: "
			    "admin.sock in the data directory)"},
	{"BCAI_GOV_KEYS", "Key directory, unless --keys is given (default: "
			  "keys in the data directory)"},
	{"BCAI_GOV_NODE", "URL of a node to query over HTTP(S), unless --node "
			  "or --socket is given"},
	{"BCAI_GOV_CA_FILE",
	 "TLS certificate to trust for that node, unless --ca-file is given"},
	{"BCAI_GOV_READ_AS",
	 "Name of the key that signs in to a members-only site, unless "
	 "--read-as is given"},
	{"BCAI_GOV_SECRET_GROUP", SECRET_GROUP_DOC},
	{"BCAI_GOV_PIN_FILE",
	 "File that contains the PIN of a PKCS#11 token. Without it, the "
	 "command prompts on the terminal"},
	{"BCAI_GOV_PASSPHRASE",
	 "Passphrase of the key, unless --passphrase-file is given. Without "
	 "either, the command prompts on the terminal"},
	{"NO_COLOR", "If set, output is not coloured"},
	{NULL, NULL}};

/* --- bcai-govd --- */

const char DOC_DAEMON_DESCRIPTION[] =
	"bcai-govd runs a validator or observer node in the foreground. It "
	"logs to standard error, or to log_file if that is set. Settings come "
	"from four sources, each of which overrides the ones before it: the "
	"defaults, the configuration file, the environment and the command "
	"line. The configuration file is config.yaml in the data directory, "
	"unless --config names another file. An unknown key is an error; the "
	"message gives its line and column and suggests the closest known key. "
	"The file is one YAML document. A null or empty value leaves a setting "
	"at its default. Settings that end in _ms or _s also accept a duration "
	"with the unit ms, s, m, min, h or d, such as 90s. "
	"Core dumps are disabled because they would contain credentials.";

const struct doc_entry DOC_DAEMON_OPTIONS[] = {
	{"-c, --config FILE", "Read this YAML configuration file (default: "
			      "config.yaml in the data directory)"},
	{"-d, --data-dir DIR", "Store the node's data in this directory"},
	{"--set KEY=VALUE", "Override a setting (repeatable)"},
	{"--check-config", "Check the configuration and the local files that "
			   "it refers to, then exit"},
	{"--print-config",
	 "Print each setting with its value and source, then exit"},
	{"-V, --version", "Print the release, the commit if it is known, and "
			  "the supported protocol versions and data schemas"},
	{NULL, NULL}};

const struct doc_entry DOC_DAEMON_SIGNALS[] = {
	{"TERM, INT", "Finish pending work, flush data to disk and stop. "
		      "Before the admin socket exists, for example during "
		      "state sync, exit immediately, which is also safe"},
	{"HUP",
	 "Reload the configuration and the TLS certificate, and reopen "
	 "log_file. Changes to log_level, log_format, log_file and node_name "
	 "apply immediately. Other changed settings are listed in the log and "
	 "apply after a restart. An invalid configuration is ignored"},
	{NULL, NULL}};

const struct doc_entry DOC_DAEMON_EXITS[] = {
	{"0", "Clean shutdown"},
	{"1", "A failure that may be temporary, such as a full disk or a port "
	      "in use. Start the node again"},
	{"20", "A safety check stopped the node: its key is also signing on "
	       "another machine, a quorum has certified conflicting or invalid "
	       "blocks, or a finalised block contains an invalid transaction "
	       "(error 315)"},
	{"21", "Stored data is corrupt, or belongs to another history"},
	{"22",
	 "The data was written by an incompatible release, or the network uses "
	 "a protocol version that this release does not support"},
	{"23", "Another process is using the data directory"},
	{"78", "The configuration, the genesis or the node key is invalid or "
	       "cannot be read"},
	{NULL, NULL}};

const struct doc_entry DOC_DAEMON_ENVIRONMENT[] = {
	{"BCAI_GOVD_KEY",
	 "Value of the setting KEY. Write the name in capitals, with an "
	 "underscore for a dot: BCAI_GOVD_LOG_LEVEL=debug, "
	 "BCAI_GOVD_HTTP_LISTEN=127.0.0.1:8080. An unknown name is an error, "
	 "except for the variables that Kubernetes sets for a Service"},
	{"BCAI_GOV_SECRET_GROUP", SECRET_GROUP_DOC},
	{"BCAI_GOV_PASSPHRASE",
	 "Passphrase of the node key, unless passphrase_file is set. Without "
	 "either, the daemon prompts on the terminal"},
	{NULL, NULL}};

const char *const DOC_DATA_SCOPES[DATA_SCOPES] = {
	[DATA_NETWORK] = "The following files belong to one network. Both "
			 "\"setup --successor-of\" and \"join --reset\" move "
			 "them into a subdirectory.",
	[DATA_COMMUNITY] = "A successor network keeps the following files, but "
			   "\"join --reset\" moves them with the old network.",
	[DATA_SITE] = "The following files stay in place when the network "
		      "changes.",
	[DATA_ARCHIVE] = "The following subdirectories are the data "
			 "directories of earlier networks. No command moves or "
			 "deletes them.",
};

/* --- Settings --- */

static const struct doc_setting NODE[] = {
	{"data_dir",
	 "Directory for the node's data. The option --data-dir also sets it",
	 "BCAI_GOV_DATA_DIR or ~/.bcai-gov, if it contains a node"},
	{"node_name",
	 "Name shown by status and in each log line: up to 31 letters, digits, "
	 "dots, dashes and underscores",
	 "none"},
	{"role",
	 "auto: validate whenever the node is in the validator set. observer: "
	 "never validate",
	 NULL},
	{"keep", "Retention period for blocks: all, or a duration such as 90d",
	 NULL},
	{"vote_signatures",
	 "keep: store signed ballots and delegations permanently, for vote "
	 "records. discard: store no further ones outside their blocks",
	 NULL},
	{"passphrase_file", "File that contains the passphrase of the node key",
	 "BCAI_GOV_PASSPHRASE, or a prompt"},
	{"token_pin_file",
	 "File that contains the PIN for the node key and chain keys in a "
	 "PKCS#11 token",
	 "none"},
	{"backup_list",
	 "Shell command that prints the copies of backup_copy, one NAME or "
	 "NAME;BYTES per line. doctor checks them, and a validator runs the "
	 "command at each start to detect lost blocks. Only the "
	 "configuration file can set it, and it needs no restart",
	 "none"},
	{"backup_copy",
	 "Shell command with which \"backup rotate\" copies each backup to "
	 "another machine. It runs in the data directory, with the backup's "
	 "path as $1 and its name as $2. $3 is empty, or the name of an "
	 "earlier copy that it should then delete. Only the "
	 "configuration file can set it, and it needs no "
	 "restart",
	 "none"},
	{"socket",
	 "Path of the admin socket. The node links admin.sock in the data "
	 "directory to it, so --data-dir still finds the node. Like all "
	 "relative paths here, a relative path starts at the working directory",
	 "admin.sock in the data directory"},
	{"socket_ro",
	 "Path of a second, read-only socket that every local user may connect "
	 "to",
	 "none"},
	{"socket_group",
	 "Group whose members may operate the node through the admin socket",
	 "none"},
	{NULL, NULL, NULL}};

static const struct doc_setting PEERS[] = {
	{"listen",
	 "HOST:PORT on which to accept peers. Port 0 selects a free port. With "
	 "0.0.0.0 or [::], the node listens on all interfaces and learns its "
	 "address from its peers. [::] accepts IPv4 and IPv6, and means "
	 "0.0.0.0 on a system without IPv6; quote it in YAML",
	 NULL},
	{"advertise",
	 "HOST:PORT to announce to peers. Set it if the address that peers see "
	 "does not lead back to the node, which the log reports",
	 "the listen address"},
	{"bootstrap",
	 "List of PUBKEY@HOST:PORT to connect to first. All machines can share "
	 "one list, because a node skips its own entry",
	 "none"},
	{"sentries",
	 "List of at most 4 PUBKEY@HOST:PORT. The node connects only to these "
	 "sentries, opens no port for peers, and ignores listen, advertise, "
	 "bootstrap and strangers",
	 "none"},
	{"sentry_for",
	 "List of at most 4 public keys of validators. This node relays their "
	 "connections, and never passes on their addresses",
	 "none"},
	{"grant_sites",
	 "With voting power from a token: comma-separated hosts that a new "
	 "grant may name, "
	 "besides http.hosts and localhost. The item plain admits grants that "
	 "name no site. Founding and joining write the list; keep it equal on "
	 "all nodes. "
	 "Empty accepts every grant, and fails doctor",
	 "empty"},
	{"clock_jumps",
	 "Response of a validator to a clock that would move block time "
	 "forward by more than 10 minutes, and is not synchronised. warn "
	 "accepts the time. wait stops voting until the clock is corrected, "
	 "synchronised or confirmed. auto does that on a machine that has "
	 "had a synchronised clock, or if the jump exceeds 7 days and the "
	 "validator alone has a quorum. Otherwise it accepts the time after a "
	 "minute",
	 NULL},
	{"owner",
	 "Public key that can replace the node key if it is lost or stolen. "
	 "The node declares it as soon as its key has an account, unless the "
	 "ledger has an owner already. An owner is permanent. A node with "
	 "role: observer declares nothing",
	 "empty"},
	{"strangers",
	 "allow: accept any peer. refuse: accept only validators, their "
	 "sentries and bootstrap "
	 "peers",
	 NULL},
	{NULL, NULL, NULL}};

static const struct doc_setting LOGGING[] = {
	{"log_level",
	 "error, warn, info or debug, or a comma-separated list of "
	 "SUBSYSTEM=LEVEL",
	 NULL},
	{"log_format", "text or json", NULL},
	{"log_file", "File to append the log to", "standard error"},
	{NULL, NULL, NULL}};

static const struct doc_setting THROUGHPUT[] = {
	{"workers",
	 "Number of threads that verify signatures. 0 starts one per CPU core",
	 NULL},
	{"batch_age_ms",
	 "Minimum time for which transactions are collected into a batch. The "
	 "node builds the batch once this time has passed and its previous "
	 "batch is in a proposed block. Until then it waits for 50 ms instead, "
	 "or for up to 400 ms among distant validators",
	 NULL},
	{"batch_bytes",
	 "Size at which a transaction batch is built without further waiting. "
	 "Slow links make batches smaller",
	 NULL},
	{"batch_txs",
	 "Number of transactions at which a batch is built without further "
	 "waiting",
	 NULL},
	{"pool_bytes",
	 "Memory limit of the mempool, which stores transactions that are not "
	 "yet finalised",
	 NULL},
	{"account_rate",
	 "Transactions per second that one account may submit, and the size of "
	 "its burst. Each hidden ballot adds 4 to the count. 0 disables the "
	 "limit",
	 NULL},
	{"connection_rate",
	 "Transactions per second that one socket connection or one peer may "
	 "submit, and the size of its burst. Each hidden ballot adds 4 to the "
	 "count. 0 disables the limit",
	 NULL},
	{"write_bytes",
	 "Limit for data that is queued for writing to disk. Above a quarter "
	 "of it, the node accepts no new work",
	 NULL},
	{"closing_ballots",
	 "Limit for the ballots of ended votes that the node repacks and "
	 "indexes within one block. Votes beyond "
	 "it are stored in the background. Results do not depend on it",
	 NULL},
	{NULL, NULL, NULL}};

static const struct doc_setting HTTP[] = {
	{"http.listen", "ADDRESS:PORT of the HTTP listener", "no listener"},
	{"http.cert",
	 "Certificate chain in PEM format, which enables HTTPS. SIGHUP reloads "
	 "it",
	 "plain HTTP"},
	{"http.key",
	 "Private key of the certificate, in PEM format and not encrypted",
	 "none"},
	{"http.hosts",
	 "List of host names to serve, in addition to IP addresses, localhost "
	 "and the names in the certificate",
	 "none"},
	{"http.access",
	 "Audience of the site. With members, everything except the app's "
	 "files "
	 "and the probes needs a pass that is signed by a member's key. On a "
	 "private site of setup, the default is members, and that of strangers "
	 "is refuse",
	 NULL},
	{"http.readers",
	 "List of further public keys that may read a members-only site, such "
	 "as an auditor's",
	 "none"},
	{"http.trusted_proxies",
	 "List of addresses or ranges whose X-Forwarded-For header is trusted",
	 "none"},
	{"http.web_root", "Directory to serve instead of the built-in web app",
	 "none"},
	{"http.connections", "Maximum number of connections in total", NULL},
	{"http.idle_connections",
	 "Maximum number of connections that are kept alive between requests",
	 NULL},
	{"http.timeout_ms",
	 "Time that a client may take to send a request or read a response, or "
	 "may remain idle",
	 NULL},
	{"http.client_connections",
	 "Maximum number of connections per client. 0 disables the limit",
	 NULL},
	{"http.prefix_connections",
	 "Maximum number of connections per prefix. 0 disables the limit",
	 NULL},
	{"http.client_rate",
	 "Requests per second per client. 0 disables the limit", NULL},
	{"http.prefix_rate",
	 "Requests per second per prefix. 0 disables the limit", NULL},
	{"http.submit_rate",
	 "Transactions per second per client. 0 disables the limit", NULL},
	{NULL, NULL, NULL}};

static const struct doc_setting SITE[] = {
	{"site.name",
	 "Name of the community in the web app, the news feed and the "
	 "calendar, up to 200 bytes",
	 "the network name"},
	{"site.logo",
	 "Path of a PNG, JPEG, SVG or WebP file of up to 256 KiB. A square PNG "
	 "image of 192 to 1024 pixels is also the home screen icon",
	 "none"},
	{"site.welcome", "Welcome text in Markdown, up to 4096 bytes", "none"},
	{"site.contact",
	 "Contact for members who need help: an e-mail address, a URL or one "
	 "line of text",
	 "none"},
	{"site.privacy_url", "HTTP or HTTPS URL of the privacy notice", "none"},
	{"site.hidden",
	 "List of up to 1024 texts that this node does not display or mail: "
	 "proposal:N, act:N or ballot:N:KEY. Readers can still fetch them",
	 "none"},
	{NULL, NULL, NULL}};

static const struct doc_setting MONITORING[] = {
	{"metrics.listen",
	 "ADDRESS:PORT of a separate plain HTTP listener that serves only "
	 "/metrics, /live and /ready",
	 "no listener"},
	{"metrics.allow",
	 "List of addresses or ranges that may read /metrics, in addition to "
	 "loopback",
	 "only loopback at http.listen, everyone at metrics.listen"},
	{"dashboard.nodes",
	 "List of other nodes' URLs, such as https://HOST:PORT, to include in "
	 "this node's /dashboard page. The list is public",
	 "none"},
	{NULL, NULL, NULL}};

static const struct doc_setting NOTIFICATIONS[] = {
	{"alerts.command",
	 "Absolute path of a program to run for each alert. It receives the "
	 "alert as JSON on standard input",
	 "none"},
	{"alerts.webhook", "URL to which each alert is sent", "none"},
	{"alerts.format",
	 "Format of the webhook's requests: alertmanager, slack, discord, "
	 "google-chat, matrix, hookshot or ntfy",
	 NULL},
	{"alerts.ping",
	 "URL to which the node posts a heartbeat for as long as it runs and "
	 "its alerts are delivered",
	 "none"},
	{"alerts.severity",
	 "Lowest severity to send: info, warning or critical", NULL},
	{"alerts.omit",
	 "List of alert rules and detectors whose alerts are not sent", "none"},
	{"alerts.repeat",
	 "Interval at which an alert that is still firing is sent again, or "
	 "never",
	 NULL},
	{"alerts.ping_every", "Interval between heartbeats", NULL},
	{"alerts.timeout_ms",
	 "Time limit for the command and for each HTTP request", NULL},
	{"alert_drill_s",
	 "For alert drills: no rule waits longer than this many seconds before "
	 "it fires. 0 disables the drill",
	 NULL},
	{NULL, NULL, NULL}};

static const struct doc_setting CHAINS[] = {
	{"main_chain", "List of EVM chains, with the main chain first", "none"},
	{"chain_id", "EVM chain ID", NULL},
	{"endpoints", "List of the URLs of the chain's RPC endpoints", NULL},
	{"gateway",
	 "Address of the gateway contract. A chain that only provides voting "
	 "power from a token omits it and the next four addresses",
	 NULL},
	{"treasury", "Address of the treasury contract", NULL},
	{"vault", "Address of the vault contract", NULL},
	{"parameters", "Address of the parameters contract", NULL},
	{"token", "Address of the token contract", NULL},
	{"assets",
	 "List of up to 12 addresses of other tokens whose balances the node "
	 "shows for the treasury",
	 "none"},
	{"payer", "Name of the EVM key that pays for gas", NULL},
	{"fee_cap_gwei", "Maximum price per unit of gas, in gwei", NULL},
	{"resend_ms",
	 "Time after which a pending transaction is sent again with a higher "
	 "fee",
	 NULL},
	{"finality_depth",
	 "Number of blocks after which a block counts as finalised. 0 uses the "
	 "finalised block that the chain reports",
	 NULL},
	{"start_block", "First block that can contain events of the contracts",
	 NULL},
	{"stagger_ms",
	 "Delay between one validator's attempt to relay and the next "
	 "validator's attempt",
	 NULL},
	{"calls_per_day",
	 "Daily budget of calls to the RPC endpoints. Routine polling slows "
	 "down to stay within it. 0 disables the budget",
	 NULL},
	{"max_block_age_ms",
	 "Age of the latest block above which an RPC endpoint counts as "
	 "stalled. Use 0 for a chain that makes blocks only on demand",
	 NULL},
	{"max_finality_lag_ms",
	 "Time between the finalised and the latest block above which an RPC "
	 "endpoint counts as stalled. 0 disables the limit",
	 NULL},
	{"anchor_only",
	 "Whether the contracts are meant only for anchors: true or false. The "
	 "node then advertises no treasury, until a proposal acts on the chain",
	 NULL},
	{NULL, NULL, NULL}};

const struct doc_section DOC_SETTINGS[] = {
	{"Node", NULL, NODE},
	{"Peers", NULL, PEERS},
	{"Logging", NULL, LOGGING},
	{"Throughput", NULL, THROUGHPUT},
	{"HTTP",
	 "The HTTP listener serves the web app and the public API. In the "
	 "file, these keys may also be nested under http. A client is one IPv4 "
	 "address or one IPv6 /64. A prefix is an IPv4 /24 or an IPv6 /48.",
	 HTTP},
	{"Community site",
	 "These values are public. In the file, the keys may also be nested "
	 "under site.",
	 SITE},
	{"Monitoring",
	 "In the file, these keys may also be nested under metrics and "
	 "dashboard.",
	 MONITORING},
	{"Notifications",
	 "In the file, the keys that start with \"alerts.\" may also be nested "
	 "under alerts.",
	 NOTIFICATIONS},
	{"EVM chains",
	 "Each entry of main_chain is a mapping with the other keys of this "
	 "section. The command \"bcai-gov chain deploy\" writes the entry. A "
	 "validator also needs the EVM keys named chain and payer.",
	 CHAINS},
	{NULL, NULL, NULL}};

struct doc_values doc_values_of(const struct doc_setting *setting)
{
	struct doc_values values = {.preset = setting->unset};
	struct config_limits limits;
	const bool is_known = config_limits_of(&limits, setting->key);

	assert(is_known);
	values.is_literal = limits.preset && limits.preset[0];
	if (values.is_literal)
		values.preset = limits.preset;
	if (limits.most > 0 && limits.most < UINT64_MAX)
		snprintf(values.range, sizeof(values.range),
			 "%" PRIu64 " to %" PRIu64, limits.least, limits.most);
	return values;
}
