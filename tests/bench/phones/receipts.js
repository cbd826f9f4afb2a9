// The time from a lone ballot to its verified receipt, with the library that the site itself serves.
import fs from "node:fs";
import { pause } from "../../../src/web/protocol/http.js";

const BALLOTS = 15;
const QUIET_MS = 600;

async function download(url, seen = new Set()) {
	if (seen.has(url.href)) return;
	seen.add(url.href);
	const text = await (await fetch(url)).text();
	const file = new URL(`served${url.pathname}`, import.meta.url);
	fs.mkdirSync(new URL(".", file), { recursive: true });
	fs.writeFileSync(file, text);
	for (const [, path] of text.matchAll(/from\s+["'](\.[^"']+)["'];/g)) await download(new URL(path, url), seen);
}

export async function timeReceipts(base, key, proposal) {
	await download(new URL("/protocol/client.js", base));
	const client = await (await import("./served/protocol/client.js")).connect({ base, key });
	const { id } = await client.proposal(proposal);
	const times = [];
	for (let i = 0; i < BALLOTS; i++) {
		await pause(QUIET_MS);
		// The app's event stream does this.
		client.confirmClock(client.now());
		const start = performance.now();
		const { tx } = await client.send(key, { vote: { ballots: [{ proposal, id, choice: i % 2 ? "for" : "against" }] } });
		if ((await client.receipt(tx)).proven.code !== 0) throw new Error("the receipt does not prove the ballot");
		times.push(performance.now() - start);
	}
	return times;
}
