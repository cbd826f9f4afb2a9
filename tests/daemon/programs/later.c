/* bcai-govd and bcai-gov as they will be: the same programs, but they speak one
 * version of the protocol more. So a network can take one that some of its
 * nodes lack. */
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
