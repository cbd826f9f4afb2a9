/* Helpers for protobuf-c byte and string fields. */
#ifndef BCAI_PROTO_DATA_H
#define BCAI_PROTO_DATA_H

#include "base/bytes.h"

#include <protobuf-c/protobuf-c.h>
#include <string.h>

/* Copy a field of exactly `size` bytes. Returns false for any other size. */
static inline bool data_take(void *out, size_t size, ProtobufCBinaryData data)
{
	if (data.len != size)
		return false;
	memcpy(out, data.data, size);
	return true;
}

/* Wrap bytes without copying. Use only for packing, which does not modify
 * them. */
static inline ProtobufCBinaryData data_lend(const void *bytes, size_t size)
{
	return (ProtobufCBinaryData){size, (uint8_t *)(uintptr_t)bytes};
}

/* View a string field as bytes, without copying. */
static inline struct bytes data_text(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

#endif
