/* Actions between protobuf and our structs, for this folder alone. */
#ifndef BCAI_PROTO_CODEC_ACTION_H
#define BCAI_PROTO_CODEC_ACTION_H

#include "base/arena.h"
#include "governance/payload.h"
#include "governance/proposals/actions.h"
#include "proto/tx.pb-c.h"

/* `out` and its parts live in the arena, or point into what was unpacked.
 * ERR_TOO_LARGE: more than 16 actions, or 32 members; ERR_MALFORMED: a field
 * that is none; ERR_NO_MEMORY. Bounds are for actions_check_form. */
enum err codec_take_actions(struct action_list *out, struct arena *arena,
			    Bcai__Tx__Action *const *list,
			    size_t count) MUST_USE;

/* The list to pack, in the arena, pointing into `actions`; count is that of
 * `actions`. NULL when the arena is full. */
Bcai__Tx__Action **codec_give_actions(struct arena *arena,
				      const struct action_list *actions);

/* The same for a list of at most `max` keys. */
enum err codec_take_keys(struct key_list *out, struct arena *arena,
			 const ProtobufCBinaryData *list, size_t count,
			 size_t max) MUST_USE;
ProtobufCBinaryData *codec_give_keys(struct arena *arena, struct key_list keys);

/* The same for the rules of an office. Both return false on failure. */
bool codec_take_office(struct office_rules *out,
		       const Bcai__Tx__OfficeAction *pb);
bool codec_give_office(Bcai__Tx__OfficeAction *pb, struct arena *arena,
		       const struct office_rules *rules);

/* A copy with a NUL at its end; NULL when the arena is full. */
char *codec_string(struct arena *arena, struct bytes text);

#endif
