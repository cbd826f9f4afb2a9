/* The decoder for the current protocol version. It has its own file so that
 * tests can link a program with a different version. */
#include "proto/codec_tx.h"

#include "base/protocol.h"

enum err codec_tx_decode(struct tx *out, struct arena *arena,
			 const struct hash *genesis, struct bytes raw,
			 struct err_text *text)
{
	return codec_tx_decode_as(out, arena, genesis, raw, PROTOCOL_VERSION,
				  text);
}
