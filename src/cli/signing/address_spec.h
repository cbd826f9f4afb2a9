/* EVM addresses as wallets copy them: `0x…`, or with the chain in front, as in
 * `eth:0x…` (ERC-3770) and `eip155:1:0x…` (CAIP-10). A Safe exists only on its
 * own chain, so a prefix must match the chain on which the address is used. */
#ifndef BCAI_CLI_SIGNING_ADDRESS_SPEC_H
#define BCAI_CLI_SIGNING_ADDRESS_SPEC_H

#include "cli/core/cli.h"
#include "crypto/evm.h"

/* The part of `word` after its prefix. */
const char *address_spec_bare(const char *word);
/* Parse an address and ignore its prefix, which the caller must check. */
bool address_spec_parse(struct evm_address *out, const char *word);
/* Describe why `word`, the value of `subject`, is not a usable address, and
 * return ERR_USAGE. */
enum err address_spec_refuse(const char *subject, const char *word,
			     struct err_text *text);
/* Returns ERR_USAGE if `word` has a prefix that is unknown or names another
 * chain. A `chain` of 0 is unknown, and matches no prefix. */
enum err address_spec_check(const char *word, uint64_t chain,
			    struct err_text *text) MUST_USE;
/* The same for every address in the options that take addresses, and in the
 * command's arguments. */
enum err address_spec_check_command(const struct cli *cli, uint64_t chain,
				    struct err_text *text) MUST_USE;

#endif
