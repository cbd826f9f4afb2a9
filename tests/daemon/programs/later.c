/* A simulated future release of bcai-govd and bcai-gov: the same programs, with
 * support for one more protocol version. Tests use it to activate a version
 * that some nodes do not support. */
#include "base/protocol.h"
#include "proto/codec_tx.h"

uint32_t protocol_version_supported(void)
{
	return PROTOCOL_VERSION + 1;
}

enum err codec_tx_decode(struct tx *out, struct arena *arena,
			 const struct hash *genesis, struct bytes raw,
			 struct err_text *text)
{
	return codec_tx_decode_as(out, arena, genesis, raw,
				  protocol_version_supported(), text);
}
