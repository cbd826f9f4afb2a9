/* What the build knows of our contracts (contracts/artefacts.json), so that a
 * node needs no file of it. The tables are made by gen_artefacts.c. */
#ifndef BCAI_CHAIN_ARTEFACTS_H
#define BCAI_CHAIN_ARTEFACTS_H

#include "base/bytes.h"

struct chain_selector {
	const char *signature; /* "transfer(address,uint256)" */
	uint8_t selector[4];
};

struct chain_selectors {
	const struct chain_selector *entry;
	size_t count;
};

struct chain_artefact {
	const char *name;      /* "Treasury" */
	struct bytes creation; /* empty: another contract makes it */
	struct chain_selectors functions;
	struct chain_selectors errors;
	/* Keccak-256 of the deployed code; empty if the constructor writes
	 * values into that code. */
	struct bytes code_hash;
};

extern const struct chain_artefact CHAIN_ARTEFACTS[];
extern const size_t CHAIN_ARTEFACT_COUNT;

/* The code by which a release's contracts are recognised. */
struct chain_release {
	struct bytes deployment; /* creation code */
	/* Both are empty before gateway version 3, where `deployment` contains
	 * the whole gateway. */
	struct bytes gateway; /* creation code */
	struct bytes safeguards_hash;
};

/* Earlier releases, oldest first. */
extern const struct chain_release CHAIN_RELEASED[];
extern const size_t CHAIN_RELEASED_COUNT;

#endif
