/* The marker of a data directory that `restore --rehearse` has created. A node
 * in such a directory does not validate, and contacts neither alert receivers
 * nor EVM chains, regardless of its configuration. */
#ifndef BCAI_STORAGE_REHEARSAL_H
#define BCAI_STORAGE_REHEARSAL_H

#define REHEARSAL_MARK "rehearsal"
#define REHEARSAL_EFFECT                                                       \
	"this node rehearses a restore: it has a throwaway key, does not "     \
	"validate, sends no alerts or pings, and contacts no EVM chain"
#define REHEARSAL_PEERS                                                        \
	"to catch up, connect it to a node that admits the throwaway key, "    \
	"such as an observer, with `bcai-gov peer add`"

#endif
