/* In a file of its own: tests link a program that speaks another version. */
#include "proto/codec_tx.h"

#include "base/protocol.h"

enum err codec_tx_decode(struct tx *out, struct arena *arena,
			 const struct hash *genesis, struct bytes raw,
			 struct err_text *text)
{
	return codec_tx_decode_as(out, arena, genesis, raw, PROTOCOL_VERSION,
				  text);
}
