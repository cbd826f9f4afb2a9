/* Seeded sequences that compare the queries from which clients take a member's
 * steps and proxies with the ledger's decisions. */
#ifndef BCAI_TESTS_GENERATOR_OFFERS_OFFERS_H
#define BCAI_TESTS_GENERATOR_OFFERS_OFFERS_H

#include "governance/query/old_key.h"
#include "tests/generator/authority/club.h"

#define OFFERS_MEMBERS	 7U
#define OFFERS_VOTES_MAX 64U

/* Bits in `sequence.situations`, of cases that the sequences must reach.
 * `sequence.episodes` has a bit for each remedy. */
enum offer_case {
	CASE_PENDING_BALLOT = 1,
	CASE_FORMER_BALLOT = 2,
	CASE_PROXY_BALLOT = 4,
	CASE_BARRED_PROXY = 8,
	CASE_STRANDED = 16,
	CASE_PROXY_HAS_VOTED = 32,
	CASE_CARRIED = 64,
	CASE_PROMISED_PROXY = 128,
	CASE_RECORDED_PROXY = 256,
	CASE_OLD_BALLOT = 512,
	CASE_OLD_APPEAL = 1024,
	CASES_OF_OFFERS = 2047,
};

#define REMEDIES_ALL ((1U << (REMEDY_WAIT + 1)) - 1)

/* A key that a member's device may have. */
struct device {
	const struct actor *actor;
	uint32_t account;
	enum signing_key key;
};

struct offers {
	struct club c;
	/* The signer of each member's own ballot, by proposal and account. */
	const struct actor *signer[OFFERS_VOTES_MAX][CLUB_PEOPLE_MAX];
};

/* ---- statements.c ---- */

/* Compare every statement for this device with the ledger. */
void check_statements(struct offers *o, const struct device *d);

/* ---- history.c ---- */

void play_offers(struct sequence *s);

#endif
