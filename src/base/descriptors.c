#include "base/descriptors.h"

#include "base/log.h"

#include <errno.h>
#include <string.h>
#include <sys/resource.h>

/* The node's part of the limit serves everything except the HTTP listener. */
#define NODE_PART_MAX 2048U

void descriptors_raise_limit(void)
{
	struct rlimit limit;

	if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
		return;
	limit.rlim_cur = limit.rlim_max;
	if (setrlimit(RLIMIT_NOFILE, &limit) != 0)
		log_warn(NET, "cannot raise the limit on open files: %s",
			 strerror(errno));
}

uint32_t descriptors_limit(void)
{
	struct rlimit limit;

	if (getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur > INT32_MAX)
		return INT32_MAX;
	return (uint32_t)limit.rlim_cur;
}

static uint32_t node_part(uint32_t limit)
{
	return limit / 2 < NODE_PART_MAX ? limit / 2 : NODE_PART_MAX;
}

static uint32_t share_size(enum descriptor_share share, uint32_t limit)
{
	const uint32_t node = node_part(limit), http = limit - node;

	switch (share) {
	case SHARE_HTTP:
		return http - http / 32; /* each shard needs two descriptors */
	case SHARE_METRICS:
		return node / 32;
	case SHARE_PENDING_PEERS:
		return node / 4;
	case SHARE_READ_SOCKET:
	case SHARE_UNKNOWN_PEERS:
		break;
	}
	return node / 8;
}

uint32_t descriptors_allow(enum descriptor_share share, uint64_t wanted)
{
	const uint32_t size = share_size(share, descriptors_limit());

	return wanted < size ? (uint32_t)wanted : size;
}

bool descriptor_is_reserved(int fd)
{
	const uint32_t limit = descriptors_limit();

	return fd >= (int)(limit - node_part(limit) / 8);
}
