/* The supported protocol version, in a separate file so that tests can replace
 * it at link time. */
#include "base/protocol.h"

uint32_t protocol_version_supported(void)
{
	return PROTOCOL_VERSION;
}
