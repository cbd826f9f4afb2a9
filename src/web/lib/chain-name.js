// The name of an EVM chain in the member's language.
import { wellKnownChain } from "../protocol/chains.js";
import { t } from "./words.js";

/** @import { Integer } from "./format.js" */

/** For a sentence: "Ethereum" or "chain 31337". @param {Integer} id */
export const chainName = (id) => wellKnownChain(id)?.name ?? t("chain.numbered", { chain: `${id}` });

/** For a heading or a menu. @param {Integer} id */
export const chainTitle = (id) => wellKnownChain(id)?.name ?? t("chain", { chain: `${id}` });
