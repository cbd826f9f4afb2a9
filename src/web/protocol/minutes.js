// The decoder of a proposal's minutes (`v`): SPEC governance 21.
import { Reader } from "./bytes.js";

const PROXIES_MAX = 2000;
const SEATS_MAX = 64;
const FLAG_ENDED = 1;
const FLAG_LISTS_PROXIES = 2;

/** @param {import("./bytes.js").Bytes} record */
export function decodeMinutes(record) {
	const reader = new Reader(record);
	const next = () => Number(reader.varint());
	const [, count, flags, vetoes, needed, canceller] = Array.from({ length: 6 }, next);
	return {
		vetoes: flags & FLAG_ENDED ? { count: vetoes, needed } : null,
		listsProxies: Boolean(flags & FLAG_LISTS_PROXIES),
		cancellers: canceller ? [canceller - 1] : [],
		unusable: reader.list(next(), SEATS_MAX, next),
		proxies: reader.list(count, PROXIES_MAX, () => [next(), next()]),
	};
}
