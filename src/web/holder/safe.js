// The page on which the owners of a Safe grant a voting key. #/wallet lists this device's
// unsigned grants, and #/wallet/ADDRESS/KEY/ISSUED/GENESIS_HASH/site lets an owner on
// another device sign. KEY is "revoke" for a revocation, and a plain grant lacks "site".
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { moment, shortKey } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { fullLink, go, isKey, reload } from "../lib/route.js";
import { checkLink } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, facts, fold, link, notice, quiet } from "../parts/basics.js";
import { action, field, form, input, submit, textarea } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { shareBox } from "../parts/share.js";
import { hex, prompting } from "../parts/wallet-basics.js";
import { checksumAddress } from "../protocol/evm.js";
import { addSignature, safeOwners, signAsOwner } from "../protocol/safe-grant.js";
import { grantExpiry, grantState, grantText } from "../protocol/token-power.js";
import { isContract, signGrant } from "../protocol/token-wallet.js";
import { connectForms, walletOnChain, WalletView } from "./connection.js";
import { client, forgetKey, holderKeys, keepGrant, keyForAddress, token } from "./session.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Route } from "../lib/route.js" */
/** @import { Grant } from "../protocol/token-power.js" */
/** @import { Wallet } from "../protocol/wallet.js" */
/** @import { HolderKey } from "./session.js" */

/** @param {(wallet: Wallet) => Promise<Child> | Child} content */
export const withWallet = (content) =>
	new WalletView(async (view) => {
		const wallet = await walletOnChain();
		return wallet
			? content(wallet)
			: [h("p", "", t("safe.connect")), connectForms(() => view.draw())];
	});

/** @param {Grant} grant */
export const terms = (grant) => [
	facts(
		[t("safe.address"), hex(grant.address)],
		[t("safe.key"), !grant.revoke && hex(grant.key)],
		[t("holder.until"), !grant.revoke && moment(grantExpiry(grant))],
	),
	fold(t("safe.text"), h("pre", { lang: "en" }, grantText(client(), grant))),
];

/** @param {HolderKey} entry @param {Grant} grant */
async function advance(entry, grant) {
	await keepGrant(entry, grant);
	if (grant.signature === null) reload(t("saved"));
	else go("/", t("safe.done", { address: shortKey(grant.address) }));
}

/** @param {Grant} pending @param {Wallet} wallet
 * @param {(grant: Grant) => Promise<void> | void} keep receives the grant after each signature */
export async function signatures(pending, wallet, keep) {
	// The owners may have approved the message on the chain, or lowered the threshold.
	const grant = await addSignature(client(), wallet, pending);
	if (grant.signature !== null) return void (await keep(grant));
	const safe = await safeOwners(wallet, grant.address);
	const signed = safe?.owners.filter((owner) => grant.owners?.[owner]) ?? [];
	const maySign = safe?.owners.includes(wallet.address) && !signed.includes(wallet.address);
	const add = async (/** @type {string} */ signature) =>
		keep(await addSignature(client(), wallet, grant, signature));
	const pasted = textarea("signature", 3);
	const { address, key, issued_s, site } = grant;
	return [
		notice(
			"info",
			safe
				? t("safe.count", { signed: signed.length, needed: safe.threshold })
				: t("safe.waiting"),
		),
		maySign &&
			action(
				"safe-sign",
				t("safe.sign"),
				prompting(async () => add(await signAsOwner(client(), wallet, grant))),
				"primary",
			),
		wallet.address === address &&
			action(
				"safe-request",
				t("safe.request"),
				prompting(async () => keep(await signGrant(client(), wallet, grant))),
				"primary",
			),
		safe &&
			shareBox(
				t("safe.link"),
				fullLink(`/wallet/${address}/${key || "revoke"}/${issued_s}/${client().genesisHash}${site ? "/site" : ""}`),
			),
		form(
			"safe-paste",
			field(t("safe.signature"), pasted, t("safe.signatureHint")),
			submit(t("safe.add"), ""),
			() => {
				const signature = pasted.value.replace(/\s/g, "");
				if (!/^(0x)?([\da-f]{2})+$/i.test(signature))
					throw new Mistake("safe.notHex", {}, pasted);
				return add(signature);
			},
		),
	];
}

/** @param {HolderKey} entry */
async function pendingCard(entry) {
	const isOpen = (await grantState(client(), entry.grant)) === "unsigned";
	return card(
		`grant-${entry.account}`,
		t("safe.pending"),
		terms(entry.grant),
		isOpen
			? [
					withWallet((wallet) => signatures(entry.grant, wallet, (grant) => advance(entry, grant))),
					quiet(t("safe.kept")),
				]
			: notice("warn", t("safe.outdated")),
		action(
			"safe-discard",
			t("safe.discard"),
			async () => {
				if (isOpen && !confirm(t("safe.discardSure"))) return;
				await forgetKey(entry);
				reload();
			},
			"danger",
		),
	);
}

/** Accepts the prefix of Safe's app, because the contract is then looked up on the token's chain.
 * @param {HTMLInputElement} control */
function readAddress(control) {
	try {
		return checksumAddress(control.value.replace(/^.*:/, ""));
	} catch {
		throw new Mistake("safe.badAddress", {}, control);
	}
}

/** @param {string} address */
async function startGrant(address) {
	const entry = await keyForAddress(address);
	await advance(entry, { owners: {}, ...entry.grant });
}

/** @param {Wallet} wallet */
export function startForm(wallet, start = startGrant) {
	const control = input("address", { spellcheck: "false" });
	return form(
		"safe-start",
		field(t("safe.address"), control),
		submit(t("safe.start")),
		async () => {
			const address = readAddress(control);
			if (!(await isContract(wallet, address)))
				throw new Mistake("safe.noContract", { chain: chainName(token().chain) }, control);
			await start(address);
		},
	);
}

/** @param {string[]} args */
async function ownerCard([address, key, issued, genesisHash, site]) {
	const revoke = key === "revoke";
	checkLink(
		genesisHash,
		/^0x[\da-f]{40}$/.test(address) && (revoke ? Boolean(site) : isKey(key)) && /^\d{1,11}$/.test(issued),
	);
	/** @type {Grant} */
	const grant = {
		address: checksumAddress(address),
		key: revoke ? "" : key,
		site: site && location.origin,
		revoke,
		issued_s: Number(issued),
		signature: null,
	};
	const signing = (/** @type {Wallet} */ wallet) =>
		action(
			"safe-sign",
			t("safe.sign"),
			prompting(async () => {
				const signature = await signAsOwner(client(), wallet, grant);
				return notice(
					"good",
					h("p", "", t("safe.sendBack")),
					h("code", { id: "owner-signature" }, signature),
				);
			}),
			"primary",
		);
	const isOpen = (await grantState(client(), grant)) === "unsigned";
	return card(
		"owner",
		t("safe.asked"),
		notice("warn", t(revoke ? "revoke.asked" : "safe.warning")),
		terms(grant),
		isOpen ? withWallet(signing) : notice("warn", t("safe.outdated")),
	);
}

/** @param {Route} route */
export async function safePage({ args }) {
	const heading = h("h1", "", t(args[1] === "revoke" ? "revoke.title" : "safe.title"));
	if (!isSecureContext) return [heading, insecure()];
	if (args.length) return [heading, await ownerCard(args)];
	const pending = (await holderKeys()).filter(({ grant }) => grant.signature === null);
	return [
		heading,
		h("p", "", t("safe.how")),
		await Promise.all(pending.map(pendingCard)),
		card("safe", t(pending.length ? "safe.another" : "safe.new"), withWallet(startForm)),
		link("/wallet/revoke", t("revoke.title")),
	];
}
