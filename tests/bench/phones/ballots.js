// Valid secret ballots for a whole hall. Their randomness is predictable, which makes them cheap.
import { concat, fixed, fromHex, toHex } from "../../../src/web/protocol/bytes.js";
import { challenger, embed } from "../../../src/web/protocol/encryption.js";
import { plaintextOf } from "../../../src/web/protocol/plaintext.js";
import { Point } from "../../../src/web/vendor/ed25519/index.js";

const ORDER = Point.CURVE().n;
const littleEndian = (number) => fixed(number, 32).reverse();

/** Returns a function that makes the payload of a voter's ballot, which marks the first candidates. */
export function ballotMaker({ proposal, id, vote_key }, election) {
	const key = Point.fromBytes(fromHex(vote_key));
	const marks = Array.from({ length: election.seats }, (_, i) => ({ option: i + 1, value: election.method === "approval" ? 1 : i + 1 }));
	let [r, a, b] = [0n, Point.ZERO, embed(plaintextOf({ choice: "for", marks }, election))];
	return (voter) => {
		[r, a, b] = [r + 1n, Point.fromAffine(a.add(Point.BASE).toAffine()), Point.fromAffine(b.add(key).toAffine())];
		const c = challenger({ id, key: vote_key, voter })(a, b, Point.BASE);
		const hidden = toHex(concat(fromHex(vote_key), fixed(voter, 4), a.toBytes(), b.toBytes(),
			littleEndian(c), littleEndian((1n + (ORDER - c) * r) % ORDER)));
		return { vote: { ballots: [{ proposal, id, choice: "hidden", hidden }] } };
	};
}
