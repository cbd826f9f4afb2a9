/* The division of the open file limit among the node's listeners.
 *
 * Each listener that outsiders can reach has a share, so that it cannot starve
 * the others. The node's own use grows with its network, so the shares alone
 * may not leave enough. Therefore no incoming connection may keep one of the
 * highest descriptor numbers, which remain for the store and the sign log. */
#ifndef BCAI_BASE_DESCRIPTORS_H
#define BCAI_BASE_DESCRIPTORS_H

#include <stdbool.h>
#include <stdint.h>

enum descriptor_share {
	SHARE_HTTP,
	SHARE_METRICS,
	SHARE_READ_SOCKET,
	SHARE_PENDING_PEERS, /* connections without an accepted HELLO */
	SHARE_UNKNOWN_PEERS, /* connected peers that are not validators */
};

/* Raise the soft limit to the hard limit. Call before a share is computed. */
void descriptors_raise_limit(void);
/* The current soft limit. */
uint32_t descriptors_limit(void);
/* The number of connections that fit into the share, at most `wanted`. */
uint32_t descriptors_allow(enum descriptor_share share, uint64_t wanted);
/* Whether a new connection with this descriptor must be closed. The kernel
 * assigns the lowest free number, so all unreserved numbers are then in use. */
bool descriptor_is_reserved(int fd);

#endif
