// The members of a hall, for tests/lib/hall.py. Each input line is [command, time on the
// site's clock, arguments...], and each output line is its result.
import fs from "node:fs";
import readline from "node:readline";
import tls from "node:tls";
import { decodeActions } from "../../../src/web/protocol/actions.js";
import { pause } from "../../../src/web/protocol/http.js";
import { newSeed, possessionProof, signPass, signTx } from "../../../src/web/protocol/index.js";
import { ballotMaker } from "./ballots.js";
import { startBallots } from "./count-ballots.js";
import { Device } from "./device.js";
import { Phone, proposalGet } from "./phone.js";
import { timeReceipts } from "./receipts.js";

const HOUR_MS = 3_600_000;
const WAIT_MS = 900_000;
const [url, genesisHash] = process.argv.slice(2);
const site = { url, tls: tls.createSecureContext({ ca: fs.readFileSync(process.env.NODE_EXTRA_CA_CERTS) }) };
const members = [];
const desk = new Device(site);
let [phones, ballots, nowMs] = [[], [], 0];
let stopBallots, endHold;

const passOf = (key) => signPass(key, { base: url, genesisHash, expiresMs: nowMs + 6 * HOUR_MS });
const sign = (key, payload) => signTx(key, genesisHash, { nonce: key.nonce++, valid_until_ms: nowMs + HOUR_MS, payload });

async function keyOf(seed) {
	const wrapped = Buffer.from(`302e020100300506032b657004220420${seed}`, "hex");
	const secret = await crypto.subtle.importKey("pkcs8", wrapped, "Ed25519", true, ["sign"]);
	const { x } = await crypto.subtle.exportKey("jwk", secret);
	return { seed, secret, nonce: 0, account: Buffer.from(x, "base64url").toString("hex") };
}

async function send(device, key, payload) {
	device.pass = await passOf(key);
	const { result } = await device.call("tx.submit", { tx: (await sign(key, payload)).raw });
	if (result.code) throw new Error(`${Object.keys(payload)} was refused: ${result.name}`);
}

/** Finds the files of the app's scripts, each without the chunks of the scripts before it. */
async function findFiles() {
	const textOf = async (path) => (await desk.fetch(path))();
	const base = `/${/v\/\w+\//.exec(await textOf("/"))}`;
	const app = await textOf(`${base}app.js`);
	const seen = new Set();
	async function withImports(name) {
		if (seen.has(name)) return [];
		seen.add(name);
		const imports = [...(await textOf(base + name)).matchAll(/(?:from|import)"\.\/([\w.-]+)"/g)];
		return [base + name, ...(await Promise.all(imports.map((each) => withImports(each[1])))).flat()];
	}
	site.phrases = (group) => `${base}lang/${group}en.js`;
	site.scripts = { app: await withImports("app.js") };
	for (const name of ["meeting", "election", "ballot-status"])
		site.scripts[name] = await withImports(new RegExp(`${name}-\\w{8}\\.js`).exec(app)[0]);
}

/** Runs `work` for each phone, evenly within that time. */
const within = (seconds, work) =>
	Promise.all(phones.map((phone, i) => pause(1000 * seconds * i / phones.length).then(() => work(phone, i))));

/** The figures of the phones that are awake, since the last report. */
function report(more = () => ({})) {
	const awake = phones.filter(({ stream }) => stream);
	const rows = awake.map((each) => ({ requests: each.requests.length, bytes: each.bytes, refused: each.refused, slowest_ms: each.slowestMs, ...more(each) }));
	const first = phones[0].requests;
	for (const each of phones) Object.assign(each, { requests: [], bytes: 0, refused: 0, slowestMs: 0 });
	return { phones: rows, first };
}

async function until(isShown) {
	const endMs = Date.now() + WAIT_MS;
	while (!phones.every((each) => !each.pending && (!each.stream || isShown(each)))) {
		if (Date.now() > endMs) throw new Error(`timeout: ${isShown}`);
		await pause(100);
	}
}

const commands = {
	/** Accepts the invitations, and returns the seed of the last member's key. */
	async join(seeds) {
		const waiting = seeds.entries();
		await Promise.all(Array.from({ length: 32 }, async () => {
			const device = new Device(site);
			for (const [i, seed] of waiting) {
				const [invitation, key] = await Promise.all([seed, newSeed()].map(keyOf));
				const proof = await possessionProof(key, invitation.account, genesisHash);
				await send(device, invitation, { accept: { key: key.account, name: `member${i}`, proof } });
				device.pass = await passOf(key);
				const { nonce, index } = await device.call("voter.get", { account: key.account, proof: false });
				members[i] = { ...key, index, nonce: Number(nonce) };
			}
			device.session?.close();
		}));
		return members.at(-1).seed;
	},
	async stand(name, proposal, count) {
		for (const key of members.slice(1, count + 1)) await send(desk, key, { office: { step: "stand", name, proposal, statement: "I am ready." } });
	},
	async visit(count, seconds) {
		await findFiles();
		site.size = members.length;
		phones = await Promise.all(members.slice(0, count).map(async (key) => new Phone(site, key, await passOf(key))));
		await within(seconds, (phone) => phone.visit());
		return report();
	},
	/** Delays each refresh until `release`. */
	hold() {
		const ended = new Promise((resolve) => (endHold = resolve));
		for (const phone of phones) phone.held = { ended, events: [] };
	},
	/** Ends the delay once every phone has received an event with these fields. */
	async release(fields) {
		const matches = (event) => Object.entries(fields).every(([name, value]) => event[name] === value);
		while (!phones.every(({ held }) => held.events.some(matches))) await pause(100);
		for (const phone of phones) phone.held = undefined;
		endHold();
	},
	async opened(proposal) {
		await until(({ shownAt }) => shownAt.has(proposal));
		return report(({ shownAt }) => ({ shown_s: shownAt.get(proposal) / 1000 }));
	},
	async mark(proposal) {
		const shown = await desk.call(...proposalGet(proposal));
		const payloadFor = ballotMaker(shown, decodeActions(shown.actions_layout)[0]);
		ballots = [];
		for (const { member } of phones) ballots.push(await sign(member, payloadFor(member.index)));
	},
	async vote(proposal, seconds) {
		await within(seconds, (phone, i) => phone.vote(proposal, ballots[i]));
		return report();
	},
	async closing() {
		await until(({ open }) => open?.closing);
		return report();
	},
	/** The sleeping phones vote, because their requests are in no report. */
	startBallots(proposal, id) {
		const payload = { vote: { ballots: [{ proposal, id, choice: "for" }] } };
		stopBallots = startBallots(phones.filter(({ stream }) => !stream), (member) => sign(member, payload));
	},
	stopBallots: () => stopBallots(),
	async result(proposal, state) {
		await until(({ results }) => results.get(proposal) === state);
		return report();
	},
	timeReceipts: (proposal) => timeReceipts(url, members[0], proposal),
	sleep(from) {
		for (const phone of phones.slice(from)) phone.stopListening();
	},
	async wake(seconds) {
		await within(seconds, (phone) => phone.wake());
		return report();
	},
};

for await (const line of readline.createInterface({ input: process.stdin })) {
	const [command, timeMs, ...args] = JSON.parse(line);
	nowMs = timeMs;
	console.log(JSON.stringify((await commands[command](...args)) ?? null));
}
process.exit();
