// Session state: the connected network, the key in use and its account.
import { connectThrough } from "../protocol/client.js";
import { CheckFailed, isRefusal } from "../protocol/errors.js";
import { persist, READ_PATIENCE_MS, request } from "../protocol/http.js";
import { PROTOCOL_MEMBERS } from "../protocol/network.js";
import { findPendingMember } from "../protocol/pending-key.js";
import { access } from "./access.js";
import { adoptRootStorage } from "./base.js";
import { keepKey, listKeys } from "./keyring.js";
import { Mistake } from "./mistake.js";
import { signingKey } from "./passkey.js";
import { isKey } from "./route.js";
import { communityName, loadSite, setBasicFeatures, site, uses } from "./site.js";
import { recall, remember } from "./storage.js";
import { tokenPower } from "./token-power.js";

/** @import { Payload } from "../protocol/tx.js" */
/** @import { Answers } from "./answers.js" */
/** @import { Entry } from "./keyring.js" */

/** @typedef {Awaited<ReturnType<typeof connectThrough>>} Client */
/** @typedef {{ready: boolean, quorum?: boolean, now_ms?: string, protocol_supported?: number, voters: number,
 *	lost_from_ms?: string, restored_ms?: string}} Status */

/** Shorter than the silence after which transport.js abandons a connection. */
const FINALITY_MS = 5000;
const RESTORE_NOTICE_MS = 14 * 86_400_000;
/** Ended votes have a record: SPEC governance 17. */
const PROTOCOL_CLOSED_VOTES = 5;
/** Own and contested key replacements: SPEC members 4.5 and 4.6. */
const PROTOCOL_KEY_RECOVERY = 9;
/** A halt extends running deadlines: SPEC governance 19. */
const PROTOCOL_HALT_EXTENSION = 9;
/** Minimum support: SPEC elections 4. */
const PROTOCOL_WINNER_SUPPORT = 10;
/** Guardians recover open votes and seats too: SPEC members 6.8. */
const PROTOCOL_TRUSTED_RECOVERY = 10;
const PROTOCOL_PACED_RECOVERY = 10;
const PROTOCOL_OFFICES = 10;
/** Calls keep their functions' signatures: SPEC governance 11. */
const PROTOCOL_TREASURY_CALLS = 11;
/** A meeting can elect a named office at any time: SPEC meetings 4. */
const PROTOCOL_MEETING_TERMS = 12;
/** Later versions only add rules that a network has to switch on, so nobody is advised to upgrade. */
const PROTOCOL_ADVISED = 12;
/** List votes, new links and pending keys: SPEC authority 2.2. */
const PROTOCOL_LIST_VOTES = 12;

export const session = {
	/** Set before any page is shown. */
	client: /** @type {Client} */ (/** @type {unknown} */ (undefined)),
	/** The key in use. @type {Entry | undefined} */
	entry: undefined,
	/** Its account. @type {Answers["member.get"] | null} */
	me: null,
	/** The key's former account, if the key has been replaced.
	 * @type {Answers["member.get"] | null} */
	replaced: null,
	/** The key's future account, while the key is pending: SPEC members 6.9.
	 * @type {Answers["member.get"] | null} */
	pending: null,
	oneVoteEach: false,
	voters: 0,
	/** Whether the node could record votes at start-up. */
	wasHealthy: false,
	/** After a recent restore of the server: the start of the lost period. @type {string | undefined} */
	lostFrom: undefined,
	/** Whether the server was ever restored. */
	wasRestored: false,
};

/** The network's identity, which is known even if a members-only site refuses this device. */
export const network = () =>
	session.client ?? { genesisHash: access.genesisHash, chainId: communityName() };

/** Test a version only where the app would otherwise show or sign something wrong. The ledger
 * refuses the features that a network lacks.
 * @param {number} version */
const since = (version) => () => session.client.protocol >= version;

export const hasClosedVotes = since(PROTOCOL_CLOSED_VOTES);
export const hasRegister = since(PROTOCOL_MEMBERS);
export const hasKeyRecovery = since(PROTOCOL_KEY_RECOVERY);
export const hasHaltExtension = since(PROTOCOL_HALT_EXTENSION);
export const hasWinnerSupport = since(PROTOCOL_WINNER_SUPPORT);
export const hasTrustedRecovery = since(PROTOCOL_TRUSTED_RECOVERY);
export const hasPacedRecovery = since(PROTOCOL_PACED_RECOVERY);
export const hasOffices = since(PROTOCOL_OFFICES);
export const hasTreasuryCalls = since(PROTOCOL_TREASURY_CALLS);
export const hasMeetingTerms = since(PROTOCOL_MEETING_TERMS);
export const hasNewestRules = since(PROTOCOL_ADVISED);

/** The ledger refuses the delegations of former members. */
export const mayDelegate = () => ["member", "outside"].includes(session.me?.state ?? "");

/** Calls an RPC method. The result is not verified. A call need not wait for
 * the client to connect, which saves round trips at start-up.
 * @template {keyof Answers} Method
 * @param {Method} method @param {Record<string, any>} [params]
 * @returns {Promise<Answers[Method]>} */
export async function ask(method, params) {
	return session.client?.call(method, params) ?? persist(READ_PATIENCE_MS, () => request(access, method, params ?? {}));
}

/** A `catch` handler that turns the named errors into null.
 * @param {string[]} names */
export const noneIf =
	(...names) =>
	(/** @type {unknown} */ error) => {
		if (isRefusal(error, ...names)) return null;
		throw error;
	};

/** @param {string} account */
export const findMember = (account) =>
	ask("member.get", { account, proof: false, old_key: true }).catch(noneIf("unknown_account"));

const PAGE_ROWS = 200;

/** The pages of a list: all, or until no row is missing.
 * @template {keyof Answers} Method
 * @param {Method} method @param {Record<string, any>} params
 * @param {(pages: any[]) => number} missingRows */
export async function askAll(method, params, missingRows = () => Infinity) {
	/** @type {Answers[Method][]} */
	const pages = [];
	let cursor;
	do {
		const limit = Math.min(missingRows(pages), PAGE_ROWS);
		/** @type {any} */
		const page = await ask(method, { ...params, limit, cursor });
		pages.push(page);
		cursor = page.cursor;
	} while (cursor && missingRows(pages) > 0);
	return pages;
}

/** The rows in `field` of a list: all, or the first `count`. Even a short list can have
 * several pages, because the node limits the time per page.
 * @template {keyof Answers} Method @template {keyof Answers[Method]} Field
 * @param {Method} method @param {Field} field @param {Record<string, any>} params */
export async function askRows(method, field, params, count = Infinity) {
	/** @type {any[]} */
	const pages = await askAll(method, params, (read) =>
		read.reduce((left, page) => left - page[field].length, count),
	);
	return /** @type {Answers[Method][Field]} */ (pages.flatMap((page) => page[field]));
}

/** Connects. The first visit pins the genesis hash, and later visits must
 * match it.
 * @param {Promise<Status | undefined>} streamed */
async function start(streamed) {
	const [client, status] = await Promise.all([
		connectThrough(access, recall("network")),
		streamed.then(async (known) => known ?? (await ask("node.status"))),
		"name" in site || loadSite(),
	]);
	setBasicFeatures(client);
	session.wasHealthy = status.ready && status.quorum !== false;
	if (!recall("network") && adoptRootStorage(client.genesisHash))
		chosen = recall("account");
	remember("network", client.genesisHash);
	session.oneVoteEach = !uses().tokens;
	session.voters = status.voters;
	session.wasRestored = Boolean(status.restored_ms);
	if (client.now() < Number(status.restored_ms) + RESTORE_NOTICE_MS) session.lostFrom = status.lost_from_ms;
	const pending = `pending/${client.genesisHash}/`;
	client.journal = {
		load: (account) => recall(pending + account),
		save: (account, value) => remember(pending + account, value),
	};
	client.resendsBallots = true;
	client.finalityMs = FINALITY_MS;
	session.client = client;
}

/** A tab keeps its key, whichever another tab chooses. */
let chosen = recall("account");

/** @param {string} account */
export function useKey(account) {
	chosen = account;
	remember("account", account);
}

/** @param {Entry[]} keys @returns {Entry | undefined} */
export const chosenEntry = (keys) => keys.find((each) => each.account === chosen) ?? keys[0];

/** @param {Entry | undefined} entry @returns {Promise<Answers["member.get"] | null>} */
const pendingAccount = async (entry) => (entry?.replaces ? findPendingMember(session.client, entry.account) : null);

/** @param {Promise<Status | undefined>} streamed the first status of a stream that is opening.
 * The account is read after it, so that the stream reports every later change.
 * @returns {Promise<void>} */
export async function refreshSession(streamed = Promise.resolve(undefined)) {
	const keys = isSecureContext ? await listKeys() : [];
	const entry = chosenEntry(keys);
	// At start-up, the pass is already that of the chosen key.
	if ((session.client || session.entry) && entry?.account !== session.entry?.account) access.pass = "";
	// A browser that fails to list its keys once must not change the choice.
	const asked = (chosen = entry?.account ?? chosen);
	const [member] = await Promise.all([
		entry && streamed.then(() => findMember(entry.holder ?? entry.account)),
		session.client || start(streamed),
		// Without a key, no other request would show that a private site refuses the device.
		!entry && access.isPrivate && session.client && ask("node.status"),
	]);
	const pending = member ? null : await pendingAccount(entry);
	if (chosen !== asked) return refreshSession();
	// Complete a replacement of the member's own key, even if its response was
	// lost. This happens only once, so that the old key can still be chosen.
	const successor = keys.find(
		(each) => each.succeeds === asked && each.account === member?.account,
	);
	if (successor) {
		useKey(successor.account);
		await keepKey({ ...successor, succeeds: undefined }).catch(() => null);
		return refreshSession();
	}
	// The next visit opens its stream before it has read the keyring.
	remember("holder", entry?.holder ?? null);
	session.entry = entry;
	session.pending = pending;
	session.replaced = member?.former_key ? member : null;
	session.me = member && !member.former_key ? member : null;
}

/** Whether the node's record of the account differs from the session's. */
export async function hasAccountChanged() {
	const key = session.entry?.account;
	if (!key) return false;
	const member = (await findMember(session.entry?.holder ?? key)) ?? (await pendingAccount(session.entry));
	return (
		key === session.entry?.account &&
		JSON.stringify(member) !== JSON.stringify(session.me ?? session.replaced ?? session.pending)
	);
}

/** Returns a `send` function for several transactions. It prompts for the
 * passkey once, now. */
export async function sender() {
	const { client, entry } = session;
	if (!entry) throw new Mistake("gate.noKey");
	// After a lost response, the member may edit the page's form and send it again.
	const [subject] = location.hash.split("?");
	const key = await signingKey(client, entry);
	return async (/** @type {Payload} */ payload, signByMs = Infinity) => {
		// A holder waits for the attestation without a time limit.
		const leftMs = signByMs - Date.now();
		await tokenPower.parts?.awaitPower(payload);
		return client.send(key, payload, { signByMs: Date.now() + leftMs, subject });
	};
}

/** Signs with the key in use, and resolves once the transaction is final.
 * @param {Payload} payload */
export const send = async (payload) => (await sender())(payload);

/** The parameters in force, by name. */
export async function parameters() {
	const { params } = await ask("params.list");
	return Object.fromEntries(params.map((each) => [each.name, each]));
}

/** Whether every listed member votes on resolutions and named offices. */
export const hasListVotes = async () =>
	session.client.protocol >= PROTOCOL_LIST_VOTES && Boolean(Number((await parameters())["members.protection"]?.value));

/** Refuses a link that was cut short, or made for another network.
 * @param {string | undefined} genesisHash
 * @param {boolean} whole whether the other parts of the link are complete */
export function checkLink(genesisHash, whole) {
	if (!whole || !isKey(genesisHash)) throw new Mistake("error.link");
	if (genesisHash !== network().genesisHash)
		throw new CheckFailed("network", "the link is for another network");
}
