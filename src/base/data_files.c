#include "base/data_files.h"

#include "base/files.h"

#include <fnmatch.h>
#include <stddef.h>

const struct data_file DATA_FILES[] = {
	/* The ledger */
	{"genesis.json", DATA_NETWORK, "Genesis, which defines the network"},
	{"db", DATA_NETWORK,
	 "Blocks and state. The subdirectories before-wipe* and "
	 "before-restore* have the stores that \"db wipe\" and restore have "
	 "moved aside"},
	{"snapshots", DATA_NETWORK,
	 "State snapshots taken at checkpoints, for joining nodes and for "
	 "backups. Earlier snapshots are moved aside as in db"},
	{"db.rescued-[0-9]*", DATA_NETWORK,
	 "Copy of a store that lost its files while it was open"},
	{"db.rescuing", DATA_NETWORK, "Unfinished copy of such a store"},
	{"joining", DATA_NETWORK, "State sync that is requested or unfinished"},
	{"from-genesis", DATA_NETWORK,
	 "Marker that makes the node replay all blocks instead of using "
	 "state sync"},
	{"restoring", DATA_NETWORK, "Unfinished restore from a backup"},
	{"own-batches", DATA_NETWORK,
	 "Unfinalised batches of a validator, while state sync or \"db "
	 "wipe\" replaces its store"},

	/* Signing and recovery */
	{"keys/node.key", DATA_NETWORK, "Node key"},
	{"keys/node.key.moved", DATA_NETWORK,
	 "Node key after \"validator export\" has moved the validator to "
	 "another machine"},
	{"keys/sign.log", DATA_NETWORK,
	 "Sign log: the write-ahead log of signed votes, which prevents "
	 "double signing. While the key is in use, never delete this file or "
	 "restore an older copy"},
	{"keys/sign.log.*", DATA_NETWORK,
	 "Sign logs that were exported or replaced. The suffix gives the "
	 "reason"},
	{"keys/trustee-*.seed*", DATA_NETWORK,
	 "This node's secret for the running hidden vote with this number. "
	 "It is in no backup, and the node erases it when the vote ends"},
	{"signed-epochs", DATA_NETWORK,
	 "Proofs of the consensus epochs that a validator has reached, which "
	 "survive a lost store. \"key recover-sign-log\" removes them"},
	{"later-epochs", DATA_NETWORK,
	 "Proofs of consensus epochs that the node has not reached yet"},
	{"abandoned-epochs", DATA_NETWORK,
	 "Proofs of consensus epochs that the operator has rejected"},
	{"returned-epochs", DATA_NETWORK,
	 "Record that exists while lost blocks may supply further consensus "
	 "epochs in which the node key has signed"},
	{"recovery", DATA_NETWORK,
	 "Evidence of lost blocks, the operator's confirmations until the "
	 "node signs again, and the last gap in the history"},
	{"earlier-gap", DATA_NETWORK,
	 "Gap before the last, so that a notice can cover both, and a wiped "
	 "validator can recognise its lost blocks"},
	{"abandoned-peers", DATA_NETWORK,
	 "Configured peers whose blocks belong to a history that a rollback "
	 "has abandoned"},
	{"history-gap", DATA_NETWORK,
	 "Gap in an older format, which the node converts to the file "
	 "recovery"},
	{"sole-validator", DATA_NETWORK,
	 "Confirmation in an older format, which the node converts to the "
	 "file recovery"},

	/* Backups */
	{"backed-up", DATA_NETWORK,
	 "Time of the last backup that was written and verified. It survives "
	 "a wipe and a restore"},
	{"backed-up-keys", DATA_NETWORK,
	 "Mark of a backup with the keys; contains the address of its chain "
	 "key, if any"},
	{"backup-state.json", DATA_NETWORK,
	 "Result of the last \"backup rotate\" and its copy"},
	{"backup-check.json", DATA_NETWORK,
	 "Later backups that stop the validator, and those that the operator "
	 "has dismissed"},

	/* Other records of the node */
	{"peers.json", DATA_NETWORK, "Address book of peers"},
	{"peers.json.damaged", DATA_NETWORK,
	 "Address book that the node could not read"},
	{"alerts.json", DATA_NETWORK,
	 "Delivery state of alerts: sent or pending"},
	{"stopped", DATA_NETWORK,
	 "Reason why the node stopped itself, kept until the next start"},
	{"audit.log", DATA_NETWORK,
	 "Hash-chained log of the changes requested through the admin "
	 "socket, and of who requested them"},
	{"anchors.log", DATA_NETWORK,
	 "Hash-chained log of anchors, in a network without a main chain"},
	{"anchors.checked", DATA_NETWORK,
	 "Progress of the comparison of the main chain's anchors with the "
	 "ledger, and the calls spent on it; safe to delete"},
	{"chain-[0-9]*.journal", DATA_NETWORK,
	 "Transactions that one payer has sent to the EVM chain with this ID"},
	{"chain-[0-9]*.mark", DATA_NETWORK,
	 "Block of that chain up to which all events are settled; safe to "
	 "delete"},
	{"chain-[0-9]*.foreign", DATA_NETWORK,
	 "Gateway epoch in which the last foreign chain batch was seen. "
	 "Without this file, a restarted node can blame new keys for an old "
	 "theft"},
	{"chain-[0-9]*.forged", DATA_NETWORK,
	 "Gateway epoch in which the last forgery of another kind was seen, "
	 "for the same purpose"},

	/* A successor continues with the same members, URL and EVM keys, but an
	 * unrelated network must inherit neither them nor their mail journal.
	 * The markers restrict the old node, so they follow its key. */
	{"keys/chain.key", DATA_COMMUNITY,
	 "EVM key with which a validator signs for the chains in main_chain"},
	{"keys/chain.retired*.key", DATA_COMMUNITY,
	 "Chain key that \"key rotate\" has replaced, named after its "
	 "address. The validator signs with it until every gateway has "
	 "rotated"},
	{"keys/payer.key", DATA_COMMUNITY,
	 "EVM key that pays for gas on those chains"},
	{"mail", DATA_COMMUNITY,
	 "Settings, address lists, roster and journal of bcai-gov mail; in "
	 "backups only together with the keys"},
	{"public-url.json", DATA_COMMUNITY,
	 "URL that setup recorded, which doctor checks"},
	{"known", DATA_COMMUNITY,
	 "Networks that the command line has pinned for --node, and the "
	 "highest checkpoints that it has seen"},
	{"standby.json", DATA_COMMUNITY,
	 "Marker of a restored site that sends no mail and copies no backup "
	 "yet"},
	{"rehearsal", DATA_COMMUNITY,
	 "Marker of a directory that \"restore --rehearse\" has created"},
	{"started-private", DATA_COMMUNITY,
	 "Mark that a flag or the environment made the last start private, "
	 "so that backups are encrypted even if config.yaml says public"},

	/* The operator's and the machine's own files */
	{"config.yaml", DATA_SITE,
	 "Configuration. The Debian package makes it a link to "
	 "/etc/bcai-gov/config.yaml"},
	{"keys/*.key", DATA_SITE, "Other keys, such as those of members"},
	{"backup.pass", DATA_SITE,
	 "Passphrase of the backups, unless a command is given another"},
	{"backup.pass.not-copied", DATA_SITE,
	 "Mark that the package's timer has created backup.pass; delete the "
	 "mark once another machine has a copy of the passphrase"},
	{"site-files", DATA_SITE,
	 "Further files for backups with keys, such as the credentials of "
	 "backup_copy"},
	{"site-files/private", DATA_SITE,
	 "Marker that makes http.access default to members, and strangers to "
	 "refuse"},
	{"Caddyfile", DATA_SITE,
	 "Configuration of the proxy, which setup writes here if the site "
	 "does not use the package"},
	{"clock-synchronised", DATA_SITE,
	 "Mark that this machine has had a synchronised clock, for "
	 "clock_jumps: auto. It is in no backup"},
	{"admin.sock", DATA_SITE,
	 "Admin socket, or a link to it while the node runs with the setting "
	 "socket"},
	{"log", DATA_SITE, "Log of a node of a test network"},
	{"LOCK", DATA_SITE, "Lock of the process that uses the directory"},
	{"ports", DATA_SITE,
	 "Ports of the running daemon, which \"config check\" treats as free"},
	{"reserve", DATA_SITE,
	 "Preallocated space that \"db compact\" or \"db wipe\" releases on "
	 "a full disk"},
	{"stopped.spare", DATA_SITE,
	 "Preallocated space for the file stopped, in case the disk is full"},

	/* Earlier networks */
	{"predecessor-*", DATA_ARCHIVE,
	 "Network that \"setup --successor-of\" has replaced, named after "
	 "its genesis hash"},
	{"before-reset*", DATA_ARCHIVE,
	 "Network that \"join --reset\" has replaced"},
	{NULL, DATA_SCOPES, NULL}};

const struct data_file *data_file_find(const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];

	if (dir[0] && file_path(path, dir, name))
		return NULL;
	for (const struct data_file *f = DATA_FILES; f->pattern; f++) {
		if (fnmatch(f->pattern, dir[0] ? path : name, FNM_PATHNAME) ==
		    0)
			return f;
	}
	return NULL;
}

bool data_file_is(const char *dir, const char *name, enum data_scope scope)
{
	const struct data_file *f = data_file_find(dir, name);

	return f && f->scope == scope;
}
