/* The layouts of what the register stores: acts, and the end of an account's
 * record. SPEC members 10. */
#ifndef BCAI_GOVERNANCE_MEMBERS_RECORDS_H
#define BCAI_GOVERNANCE_MEMBERS_RECORDS_H

#include "governance/members/members.h"

struct accounts;

/* Give the act copies of its ground and, unless NULL, of its `count` keys; free
 * them. */
void register_act_keep(struct register_act *a, struct bytes ground,
		       const struct public_key *keys);
void register_act_fini(struct register_act *a);

void register_act_record_write(struct writer *w, const struct register_act *a);

/* Nothing outside the record is checked. After ERR_OK the caller finishes
 * `out`; else ERR_DATA_DAMAGED. */
enum err register_act_record_read(struct register_act *out,
				  struct bytes value) MUST_USE;

/* The flags of an account's record that say which parts end it, and these. */
#define MEMBER_PART_NAME    16u
#define MEMBER_PART_KEYS    32u
#define MEMBER_PART_PROFILE 64u
unsigned member_parts_of(const struct governance_account *x);
void member_parts_write(struct writer *w, const struct accounts *a,
			uint32_t account);
void member_parts_read(struct reader *r, struct accounts *a, uint32_t account,
		       unsigned parts);

/* Back into the governance: the next act, the registrars, and at last whether
 * all fits together. False when it does not. */
bool register_load_act(struct governance *g, struct bytes value);
bool register_load_registrars(struct governance *g, struct bytes value);
bool register_is_whole(const struct governance *g);

#endif
