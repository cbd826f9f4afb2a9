// The chain in front of an address, as in `eth:0x…` (ERC-3770) or `eip155:1:0x…`
// (CAIP-10). A Safe exists only on its own chain, so the prefix must match.

/** The same list is in src/cli/signing/address_spec.c. */
const SHORT_NAMES = new Map(Object.entries({
	eth: 1, oeth: 10, bnb: 56, gno: 100, matic: 137, pol: 137, zksync: 324, base: 8453,
	arb1: 42161, celo: 42220, avax: 43114, linea: 59144, basesep: 84532, scr: 534352,
	sep: 11155111,
}));

/** @param {string} text */
export const withoutPrefix = (text) => text.slice(text.lastIndexOf(":") + 1);

/** Whether the address has no prefix, or the prefix of that chain.
 * @param {string} text @param {bigint | string} chain */
export function fitsChain(text, chain) {
	if (!text.includes(":")) return true;
	const prefix = text.slice(0, text.lastIndexOf(":")).trim().toLowerCase();
	return prefix === `eip155:${chain}` || `${SHORT_NAMES.get(prefix)}` === `${chain}`;
}
