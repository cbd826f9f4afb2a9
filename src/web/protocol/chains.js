// The names of well-known EVM chains and their coins. They are part of the client, so that a node
// cannot present one chain as another.

/** The name, the coin and the address prefixes of ERC-3770, by chain ID.
 * @type {Record<string, string[]>} */
const CHAINS = {
	1: ["Ethereum", "ETH", "eth"],
	10: ["OP Mainnet", "ETH", "oeth"],
	56: ["BNB Smart Chain", "BNB", "bnb"],
	100: ["Gnosis", "xDAI", "gno"],
	137: ["Polygon", "POL", "matic", "pol"],
	324: ["ZKsync Era", "ETH", "zksync"],
	8453: ["Base", "ETH", "base"],
	42161: ["Arbitrum One", "ETH", "arb1"],
	42220: ["Celo", "CELO", "celo"],
	43114: ["Avalanche", "AVAX", "avax"],
	59144: ["Linea", "ETH", "linea"],
	84532: ["Base Sepolia", "ETH", "basesep"],
	534352: ["Scroll", "ETH", "scr"],
	11155111: ["Sepolia", "ETH", "sep"],
};

/** Returns null for any other chain. @param {bigint | number | string} id */
export function wellKnownChain(id) {
	if (!Object.hasOwn(CHAINS, `${id}`))
		return null;
	const [name, coin, ...prefixes] = CHAINS[`${id}`];
	return { name, coin, prefixes };
}

/** Removes the chain in front of an address, as in `eth:0x…` (ERC-3770) or `eip155:1:0x…` (CAIP-10).
 * @param {string} text */
export const withoutPrefix = (text) => text.slice(text.lastIndexOf(":") + 1);

/** Whether the address has no prefix, or the prefix of that chain. A Safe exists only on its own chain.
 * @param {string} text @param {bigint | number | string} chain */
export function fitsChain(text, chain) {
	const prefix = text.slice(0, text.lastIndexOf(":")).trim().toLowerCase();
	return !text.includes(":") || [`eip155:${chain}`, ...wellKnownChain(chain)?.prefixes ?? []].includes(prefix);
}
