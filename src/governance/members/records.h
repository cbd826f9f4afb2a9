/* Storage formats of the membership register: acts, and the trailing parts of
 * an account record. SPEC members 10. */
#ifndef BCAI_GOVERNANCE_MEMBERS_RECORDS_H
#define BCAI_GOVERNANCE_MEMBERS_RECORDS_H

#include "governance/members/members.h"

struct accounts;

/* Copy the act's ground (its stated reason) and, unless NULL, its `count` keys
 * into the act. The second function frees the copies. */
void register_act_keep(struct register_act *a, struct bytes ground,
		       const struct public_key *keys);
void register_act_fini(struct register_act *a);

void guardian_set_write(struct writer *w, const struct guardian_set *set);
void guardian_set_read(struct reader *r, struct guardian_set *set);

/* The fields of a profile that describe its link. */
void member_link_write(struct writer *w, const struct member_profile *p);
void member_link_read(struct reader *r, struct member_profile *p);

void register_act_record_write(struct writer *w, const struct register_act *a);

/* Decode a record without checking it against the rest of the state. After
 * ERR_OK the caller must finish `out`. Fails with ERR_DATA_DAMAGED. */
enum err register_act_record_read(struct register_act *out,
				  struct bytes value) MUST_USE;

/* The flags that indicate which trailing parts an account record has, and the
 * encoding of those parts. */
#define MEMBER_PART_NAME    16u
#define MEMBER_PART_KEYS    32u
#define MEMBER_PART_PROFILE 64u
#define MEMBER_PART_TIMES   128u
unsigned member_parts_of(const struct governance_account *x);
void member_parts_write(struct writer *w, const struct accounts *a,
			uint32_t account);
void member_parts_read(struct reader *r, struct accounts *a, uint32_t account,
		       unsigned parts);

/* Load the stored register: each act in order, then the registrars, then a
 * final consistency check. Each step returns false if the data is
 * inconsistent. */
bool register_load_act(struct governance *g, struct bytes value);
bool register_load_registrars(struct governance *g, struct bytes value);
bool register_is_whole(const struct governance *g);

#endif
