// Basic UI components used by all pages.
import { h, withoutOverrides } from "../lib/dom.js";
import { fullKey, shortKey } from "../lib/format.js";
import { marked } from "../lib/hidden.js";
import { rich, t, term } from "../lib/words.js";

/** @import { Child } from "../lib/dom.js" */

/** @param {Child[]} children */
export const row = (...children) => h("div", "row", ...children);

/** @param {Child[]} children */
export const quiet = (...children) => h("p", "quiet", ...children);

/** @param {string} id @param {Child} title @param {Child[]} children */
export const card = (id, title, ...children) =>
	h(
		"section",
		{ id, class: "card", "data-merge": true },
		h("h2", "", title),
		...children,
	);

/** @param {string} tone @param {Child[]} children */
export const notice = (tone, ...children) =>
	h("div", `notice ${tone}`, ...children);

/** @param {string} tone @param {string} text */
export const badge = (tone, text) => h("span", `badge ${tone}`, text);

/** @typedef {{state: string, reason?: string | null, election?: import("../lib/answers.js").Summary,
 *	review?: {waits_until_ms?: string}}} Status */

/** An election with too few winners for its office stays queued until the timelock ends,
 * although its execution is certain to fail. A waiting result has passed, and gets a line with its date.
 * @param {Status} proposal */
export function shownState(proposal) {
	const { state, election } = proposal;
	if (state === "execution-failed" && election?.partly_paid) return "partly-paid";
	if (state === "queued" && election?.too_few_elected) return "too-few";
	return proposal.review?.waits_until_ms ? "passed" : state;
}

/** The ledger records a cancelled execution as expired. @param {Status} proposal */
export const isCancelled = ({ state, reason }) =>
	state === "cancelled" || (state === "expired" && reason === "it was not executed on its chain");

/** @param {Status} proposal */
export const stateName = (proposal) =>
	term(
		proposal.election ? "electionState" : "state",
		isCancelled(proposal) ? "cancelled" : shownState(proposal),
		term("state", proposal.state),
	);

/** In an election, "for" is a ballot with marks, and "against" rejects all options.
 * @param {string} choice @param {unknown} [election] truthy in an election */
export const choiceName = (choice, election) =>
	term(election ? "electionChoice" : "choice", choice, term("choice", choice));

/** The ledger records a spoiled ballot as an abstention.
 * @template {string | null} Choice @param {{choice: Choice, spoiled?: boolean}} ballot */
export const shownChoice = ({ choice, spoiled }) => (spoiled ? "spoiled" : choice);

/** An encrypted ballot gets no badge, which would read like its choice.
 * @param {string | null} choice @param {unknown} [election] */
export function choiceBadge(choice, election) {
	if (choice === "hidden") return h("span", "quiet", t("ballot.choiceEncrypted"));
	return choice ? badge(choice, choiceName(choice, election)) : badge("plain", t("choice.none"));
}

/** @param {Child} title @param {Child[]} children */
export const fold = (title, ...children) =>
	h("details", "", h("summary", "", title), h("div", "stack", ...children));

/** @param {string} path @param {Child[]} children */
export const link = (path, ...children) =>
	h("a", { href: `#${path}` }, ...children);

/** @param {string} path @param {Child} label */
export const linkButton = (path, label, style = "") =>
	h(
		"a",
		{ href: `#${path}`, class: `button ${style}` },
		h("span", "", label),
	);

/** @param {Child} label @param {() => unknown} onclick */
export const button = (label, onclick, style = "") =>
	h("button", { type: "button", class: style, onclick }, label);

/** Untrusted inline text, isolated in a <bdi>. Bidirectional control
 * characters are removed, because an unpaired one could end the isolation.
 * @param {string} text */
export const said = (text) => h("bdi", "", withoutOverrides(marked(text)));

/** @param {string | null | undefined} text */
export const quote = (text) =>
	text && h("blockquote", { dir: "auto" }, withoutOverrides(marked(text)));

/** @param {string} account @param {string | null} [name] */
export const nameOf = (account, name) =>
	name ? said(name) : h("code", "", shortKey(account));

/** Whether a key stands for an empty seat: SPEC offices 4. @param {string} key */
export const isVacancy = (key) => /^0{62}(0[1-9a-f]|1.|20)$/.test(key);

/** @param {string} account @param {string | null} [name] */
export const person = (account, name) =>
	isVacancy(account) ? h("span", "quiet", t("seat.vacant")) :
	link(`/people/${account}`, nameOf(account, name));

/** A person in the record of a vote. A token holder is identified by the full address.
 * @param {string} account @param {string | null} [name] */
export function recordedPerson(account, name) {
	// Forged addresses can match the start and end of a real address.
	const address = fullKey(account) !== account && h("code", "", fullKey(account));
	if (address && !name) return link(`/people/${account}`, address);
	return h("span", "", person(account, name), address && [" (", address, ")"]);
}

/** @param {{proxy?: string | null, proxy_name?: string | null}} ballot of a secret vote */
export const proxyLine = ({ proxy, proxy_name }) =>
	proxy && quiet(rich("ballot.byProxy", { name: recordedPerson(proxy, proxy_name) }));

/** @param {string[]} accounts @param {(string | null)[]} [names] */
export const people = (accounts, names = []) =>
	h(
		"span",
		"",
		accounts.map((account, i) => [
			i > 0 && ", ",
			person(account, names[i]),
		]),
	);

/** @param {{proposal: number, title: string}} about */
export const proposalLink = ({ proposal, title }) =>
	link(`/proposal/${proposal}`, said(title));

/** Pairs of a label and a value; those without a value are left out.
 * @param {Child[][]} pairs */
export const facts = (...pairs) =>
	h(
		"dl",
		"lines",
		pairs.map(
			([label, value]) =>
				value && h("div", "", h("dt", "", label), h("dd", "", value)),
		),
	);

/** @param {Child} start @param {Child} end */
export const split = (start, end) =>
	h("div", "split", h("span", "", start), end);
