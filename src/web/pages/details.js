// Details page of a proposal: everything that its ballot omits.
import { fullPage, readPage } from "./proposal.js";

export { live } from "./proposal.js";

/** @param {import("../lib/route.js").Route} route */
export default async function details({ args }) {
	return fullPage(await readPage(args[0]));
}
