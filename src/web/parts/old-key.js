// Alerts on the acts of the member's old key, each with the step that the node reports as
// possible. Loaded on demand.
import { access } from "../lib/access.js";
import { byId, fill, h } from "../lib/dom.js";
import { loadStatusPhrases } from "../lib/on-demand.js";
import { ask, askRows, session } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { language, rich, t } from "../lib/words.js";
import { button, link, nameOf, notice, proposalLink, row } from "./basics.js";

/** @import { OldKeyAct } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Entry } from "../lib/keyring.js" */

/** The identity of an alert differs for each act, and for each step against it.
 * @typedef {{id: string, draw: () => Child}} Alert */

const DISMISSED_MAX = 256;

/** @param {string} back */
const signInPath = (back) => `/me/sign-in?${new URLSearchParams({ back })}`;

/** @param {OldKeyAct} act */
function remedyLine({ kind, number, remedy }) {
	const vote = `/proposal/${number}`;
	switch (remedy) {
		case "vote":
			return link(vote, t("oldKey.vote"));
		case "use_old_key":
			return session.me
				? [t("oldKey.onlyOld"), " ", link(signInPath(vote), t("oldKey.signIn"))]
				: [t("oldKey.onlyOld"), " ", link(signInPath("/me/rekey"), t("oldKey.replace"))];
		case "ask_members":
			return t(kind === "proxy_ballot" ? "oldKey.askMember" : "oldKey.askMembers");
		case "appeal_result":
			return link(`/details/${number}`, t("review.appeal"));
		case "cancel":
			return link(`/details/${number}`, t("oldKey.withdraw"));
		case "undelegate":
			return link("/power", t("power.end"));
		case "retract":
			return link(`/act/${number}`, t("oldKey.withdraw"));
		case "appeal_act":
			return link(`/act/${number}`, t("alarm.appeal"));
		default:
			return t(remedy === "wait" ? "oldKey.wait" : "oldKey.none");
	}
}

/** @param {OldKeyAct} act @returns {Alert} */
function actAlert(act) {
	const { kind, number, proposal, account, name, height, remedy } = act;
	const draw = () => [
		h("p", "", rich(`oldKey.${kind}`, {
			title: proposal ? proposalLink(proposal) : link(`/act/${number}`, `${number}`),
			name: account ? nameOf(account, name) : "",
		})),
		h("p", "", t("oldKey.notYou"), " ", remedyLine(act)),
	];
	return { id: `${kind} ${number} ${account} ${height} ${remedy}`, draw };
}

/** @param {string} account */
async function actAlerts(account) {
	const { old_key_acts: acts = [] } = await ask("voter.agenda", { account, pending_key: !session.me, old_key_acts: true, limit: 1 });
	// A replaced key reads a members-only site only during its appeal: SPEC http 11.
	const isShutOut = access.isPrivate && session.me &&
		!acts.some(({ kind, proposal }) => kind === "appeal" && !proposal?.ended_ms);
	return acts.map((act) => actAlert(isShutOut && act.remedy === "use_old_key" ? { ...act, remedy: "none" } : act));
}

/** Covers the acts that the node cannot list. Until the recovery takes effect, only the old key
 * uses the account's nonces. @param {Entry} entry @param {string} account @returns {Promise<Alert[]>} */
async function useAlerts(entry, account) {
	const name = `old nonces ${entry.account}`;
	/** @type {{first: string, last: string, isFinal: boolean} | null} */
	let seen = recall(name);
	const isFinal = Boolean(session.me);
	if (seen ? !seen.isFinal : !isFinal) {
		const { nonce, nonces_used } = await ask("voter.get", { account, proof: false });
		const last = `${nonce} ${nonces_used}`;
		seen = { first: seen?.first ?? last, last, isFinal };
		remember(name, seen);
	}
	if (!seen || seen.first === seen.last) return [];
	const draw = () => h("p", "", t("oldKey.used"), " ", isFinal ? link("/me", t("oldKey.check")) : link(signInPath("/me/rekey"), t("oldKey.replace")));
	return [{ id: `used ${seen.last} ${isFinal}`, draw }];
}

/** @param {Entry} entry @returns {Promise<Alert[]>} */
async function findAlerts(entry) {
	const member = session.me ?? session.pending;
	const account = member?.account ?? `${entry.replaces}`;
	if (!member) {
		const request = (await askRows("register.acts", "acts", { account })).find(({ new_key }) => new_key === entry.account);
		const draw = () => h("p", "", t("oldKey.objected"), " ", link("/lost", t("lost.request")));
		if (request?.state === "objected") return [{ id: `objection ${request.act}`, draw }];
		if (!request?.pending) return [];
	}
	return (await Promise.all([actAlerts(account), useAlerts(entry, account)])).flat();
}

/** @param {Entry} entry */
export async function showOldKeyAlerts(entry) {
	const [found] = await Promise.all([findAlerts(entry), loadStatusPhrases()]);
	if (entry.account !== session.entry?.account) return;
	const name = `old acts ${entry.account}`;
	/** @type {string[]} */
	const dismissed = recall(name) ?? [];
	const alerts = found.filter(({ id }) => !dismissed.includes(id));
	const ids = alerts.map(({ id }) => id);
	const place = byId("old-key");
	const shown = JSON.stringify([name, ids, language]);
	// A redraw would make screen readers repeat the alert.
	if (place.firstChild && place.dataset.shown === shown) return;
	place.dataset.shown = shown;
	const dismiss = () => {
		remember(name, [...dismissed, ...ids].slice(-DISMISSED_MAX));
		fill(place);
	};
	fill(place, alerts.length > 0 && notice(
		"bad",
		h("strong", "", t("oldKey.title")),
		alerts.map(({ draw }) => h("div", "field", draw())),
		row(button(t("status.dismiss"), dismiss)),
	));
}
