// The pages that differ on a network whose voting power comes from a token.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { loadPage } from "../lib/load-page.js";
import { failedImport } from "../lib/on-demand.js";
import { go, isKey, reload } from "../lib/route.js";
import { ask, session } from "../lib/session.js";
import { forgetWallet } from "../lib/wallets.js";
import { t } from "../lib/words.js";
import { card, facts, link, linkButton, notice, quiet, row, said } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { gate, insecure } from "../parts/gate.js";
import { ballotHistory } from "../parts/history.js";
import { hex } from "../parts/wallet-basics.js";
import { holderAddress } from "../protocol/token.js";
import { grantExpiry } from "../protocol/token-power.js";
import { delegationView } from "./delegation.js";
import { PowerNote } from "./power-note.js";
import { walletPage } from "./revoke.js";
import { forgetKey, holder, token } from "./session.js";
import { signInOffer } from "./sign-in.js";
import { proposerPower } from "./standing.js";

/** @import { Route } from "../lib/route.js" */
/** @import { View } from "../parts/page.js" */

/** The pages that do not apply, by the phrase with the reason. */
const REFUSED = /** @type {const} */ ([
	["holder.noList", ["reminders", "join", "act"]],
	["holder.noRecovery", ["lost", "recover"]],
]);

const tokenCard = () =>
	card(
		"token",
		t("holder.token"),
		h("p", "", t("holder.rules"), " ", t("holder.noDelegation")),
		facts(
			[t("holder.contract"), hex(token().address)],
			[t("holder.chain"), `${token().chain}`],
		),
	);

/** Validators cannot see that a stored approval is outdated, and a council seat needs no power. */
const newOwnersNote = () => quiet(t("revoke.newOwners"), " ", link("/wallet/revoke", t("revoke.title")));

async function powerPage() {
	const entry = holder();
	return [
		h("h1", "", t("power.title")),
		entry
			? card(
					"statement",
					t("holder.newest"),
					new PowerNote(undefined, { advises: false }),
					delegationView(entry.grant.address),
				)
			: gate() || notice("info", t("holder.noHolder")),
		row(linkButton("/me/ballots", t("ballots.title"))),
		tokenCard(),
	];
}

/** @param {Route} route */
async function signInPage({ query }) {
	const back = query.get("back") || "/";
	return [
		h("h1", "", t("signIn")),
		insecure() || card("sign-in", t("holder.title"), signInOffer(back)),
		link("/wallet/revoke", t("revoke.title")),
		link(`/me/sign-in?${new URLSearchParams({ file: "", back })}`, t("holder.keyFile")),
	];
}

/** @param {import("./session.js").HolderKey} entry */
const walletAccount = (entry) => [
	h(
		"div",
		"card",
		facts(
			[t("wallet.address"), hex(entry.grant.address)],
			[t("wallet.key"), hex(entry.account)],
			[t("holder.until"), moment(grantExpiry(entry.grant))],
		),
		quiet(t("holder.device")),
		action("sign-out", t("holder.signOut"), async () => {
			await forgetKey(entry);
			forgetWallet();
			await privateSite.parts?.signOut(entry.account);
			go("/");
		}),
	),
	row(
		linkButton("/me/sign-in", t("holder.another")),
		linkButton("/wallet", t("safe.title")),
		linkButton("/wallet/revoke", t("revoke.title")),
	),
];

/** The wallet's part of the Me tab, unless the account has a key file, as a council member's does. */
export function holderAccount() {
	const entry = holder();
	return entry && walletAccount(entry);
}

/** @param {Route} route */
async function profilePage({ args: [account] }) {
	const member = await ask("member.get", { account });
	const address = holderAddress(member.account);
	return [
		h(
			"h1",
			"",
			member.name ? said(member.name) : t(address ? "holder.profile" : "holder.otherAccount"),
		),
		h(
			"div",
			"card",
			facts([t(address ? "wallet.address" : "key.public"), hex(address ?? member.account)]),
			address && newOwnersNote(),
		),
		h("h2", "", t("member.ballots")),
		await ballotHistory(member.account),
	];
}

/** The form for proposals opens once the newest reading's power is attested.
 * @param {Route} route */
async function proposalForm(route) {
	if (holder() && !(session.me && Number(await proposerPower()))) {
		const onPower = () => reload();
		return [
			h("h1", "", t("propose.title")),
			h("div", "card", new PowerNote(undefined, { onPower })),
		];
	}
	return (await loadPage(route.name).catch(failedImport)).default(route);
}

/** @param {Route} route @returns {View | undefined} */
export function replacementView({ name, args: [section], query }) {
	const entry = holder();
	const [reason] = REFUSED.find(([, names]) => names.some((each) => each === name)) ?? [];
	if (reason) {
		const content = [
			h("h1", "", t("holder.unused")),
			notice("info", t(reason)),
			row(linkButton("/power", t("power.title"))),
		];
		return { default: async () => content };
	}
	const wantsWallet = section === "sign-in" ? Boolean(entry) || !session.entry : !section && !session.entry;
	/** @type {Record<string, View["default"] | false | undefined>} */
	const pages = {
		me: wantsWallet && !query.has("file") && signInPage,
		people: isKey(section) && profilePage,
		power: powerPage,
		propose: proposalForm,
		wallet: walletPage,
	};
	const page = pages[name];
	return page ? { default: page } : undefined;
}
