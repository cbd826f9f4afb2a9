// Consistency check across nodes: they must have the same genesis hash and the
// same state root at each height. Nodes are rarely polled at the same height,
// so their recent roots are cached.

/** @import { Watched } from "./nodes.js" */
/** @typedef {{genesis: string, height: number, roots: Map<number, string>,
 *	verdicts: WeakMap<Trail, {height: number, differ: boolean}>}} Trail */

const KEPT = 64;
/** @type {WeakMap<Watched, Trail>} */
const trails = new WeakMap();

/** @param {Watched} node */
function note(node) {
	if (!node.overview) return;
	const genesis = node.overview.genesis_hash;
	const latest = Number(node.overview.height);
	let trail = trails.get(node);
	// After a rollback, the cached roots and verdicts belong to another history.
	if (trail?.genesis !== genesis || latest < trail.height)
		trail = { genesis, height: 0, roots: new Map(), verdicts: new WeakMap() };
	trail.height = latest;
	trails.set(node, trail);
	const { roots } = trail;
	for (const each of node.overview.roots.slice(0, KEPT))
		if (Number(each?.height)) roots.set(Number(each.height), each.state_root);
	for (const height of roots.keys()) if (roots.size > KEPT) roots.delete(height);
}

/** Describes a mismatch. It is reported until both nodes agree at a later
 * height.
 * @param {Trail | undefined} one @param {Trail | undefined} other */
function difference(one, other) {
	if (!one || !other) return "";
	if (one.genesis !== other.genesis) return "belong to different networks";
	let verdict = one.verdicts.get(other) ?? { height: 0, differ: false };
	for (const [height, root] of one.roots)
		if (height >= verdict.height && other.roots.has(height))
			verdict = { height, differ: root !== other.roots.get(height) };
	one.verdicts.set(other, verdict);
	return verdict.differ
		? `have different state roots at height ${verdict.height}`
		: "";
}

/** Lists the mismatches. A node that differs from an earlier node is not used
 * as the reference for later nodes.
 * @param {Watched[]} nodes */
export function disagreements(nodes) {
	/** @type {Map<number, {a: number, b: number, what: string}>} */
	const found = new Map();
	nodes.forEach(note);
	for (const [b, node] of nodes.entries())
		for (let a = 0; a < b; a++) {
			const what = difference(trails.get(nodes[a]), trails.get(node));
			if (what && !found.has(a) && !found.has(b)) found.set(b, { a, b, what });
		}
	return [...found.values()];
}
