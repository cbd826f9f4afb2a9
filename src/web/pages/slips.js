// Printable invitations with QR codes: #/slips/ACT. The links come from this device,
// and are never sent to the node.
import { listedPeople } from "../desk/listed.js";
import { qrCode } from "../desk/qr.js";
import { fill, h } from "../lib/dom.js";
import { failedImport } from "../lib/on-demand.js";
import { ask, session } from "../lib/session.js";
import { asWord } from "../lib/sheet.js";
import { communityName, site } from "../lib/site.js";
import { LANGUAGES, language, loadPhrases, locale, readPhrases, rich, t } from "../lib/words.js";
import { button, linkButton, notice, quiet, row, said } from "../parts/basics.js";
import { field, select } from "../parts/form.js";

/** @import { Listed } from "../desk/listed.js" */
/** @import { Route } from "../lib/route.js" */

const CODES = Object.keys(LANGUAGES);
const LANGUAGE_TITLES = ["language", "lang", "sprache", "idioma", "lengua", "langue"];

/** The codes of the languages, by their names in each of them. */
const LANGUAGE_NAMES = new Map(
	CODES.flatMap((reader) => {
		const names = new Intl.DisplayNames(reader, { type: "language" });
		return CODES.map((code) => [asWord(names.of(code) ?? code), code]);
	}),
);

/** @param {Listed} person */
const languageCell = ({ cells }) =>
	[...cells].find(([title]) => LANGUAGE_TITLES.includes(asWord(title)))?.[1].trim() ?? "";

/** @param {string} cell such as "de", "de-AT", "Deutsch" or "German" */
const languageOf = (cell) =>
	CODES.find((code) => code === cell.toLowerCase().split(/[-_]/)[0]) ?? LANGUAGE_NAMES.get(asWord(cell));

/** @param {Listed} person @param {string} code the slip's language
 * @param {Record<string, string>} phrases in that language @param {number} expiresMs */
function slip({ label, link }, code, phrases, expiresMs) {
	const time = new Date(expiresMs).toLocaleString(code === language ? locale : code, {
		dateStyle: "long",
		timeStyle: "short",
	});
	const values = { time, network: said(communityName()), contact: said(site.contact ?? "") };
	const words = (/** @type {import("../lib/words.js").Phrase} */ key) => rich(key, values, phrases);
	return h(
		"article",
		{ class: "slip", lang: code },
		h(
			"div",
			"stack",
			h("h2", "", said(label)),
			h("p", "", words("slip.invited")),
			h("ol", "", h("li", "", words("slip.scan")), h("li", "", words("slip.accept")), h("li", "", words("slip.save"))),
			h("p", "", words("slip.secret"), " ", site.contact && words("slip.contact")),
		),
		qrCode(link, words("slip.code").join("")),
		h("code", "", link),
	);
}

/** @param {Listed[]} people */
function unknownLanguages(people) {
	const cells = new Set(people.map(languageCell).filter((cell) => cell && !languageOf(cell)));
	return cells.size > 0 && notice("warn", h("p", "", rich("slips.unknown", { value: said([...cells].join(", ")) })));
}

/** @param {Listed[]} people @param {number} expiresMs */
async function sheets(people, expiresMs) {
	const tables = await Promise.all(CODES.map((code) => readPhrases(`desk/${code}`))).catch(failedImport);
	const usual = select("language", Object.entries(LANGUAGES), language);
	const layout = select("layout", [["slips", t("slips.several")], ["sheets", t("slips.single")]]);
	const paper = h("div", { id: "slips" });
	function draw() {
		fill(paper, people.map((person) => {
			const code = languageOf(languageCell(person)) ?? usual.value;
			return slip(person, code, tables[CODES.indexOf(code)], expiresMs);
		}));
	}
	usual.onchange = draw;
	layout.onchange = () => paper.classList.toggle("sheets", layout.value === "sheets");
	draw();
	const controls = h(
		"div",
		"pair",
		field(t("language"), usual, t("slips.languageHint")),
		field(t("slips.layout"), layout),
	);
	return [controls, unknownLanguages(people), row(button(t("print"), () => print(), "primary")), paper];
}

/** @param {Route} route */
export default async function slips({ args }) {
	const [act] = await Promise.all([ask("register.act", { act: Number(args[0]) }), loadPhrases("desk")]);
	const expiresMs = Number(act.expires_ms);
	const isValid = act.kind === "invite" && expiresMs > session.client.now();
	const unused = new Set(
		act.invitations.filter(({ state }) => act.pending || state === "invited").map(({ invitation }) => invitation),
	);
	const people = [...listedPeople()].flatMap(([key, person]) => (isValid && unused.has(key) ? [person] : []));
	return [
		h("h1", "", t("slips.title")),
		row(linkButton(`/act/${act.act}`, t("act.number", { number: act.act }))),
		people.length > 0 && act.pending && notice("warn", t("registrar.notYet")),
		quiet(people.length > 0 ? t("slips.count", { count: people.length }) : t("slips.none")),
		people.length > 0 && (await sheets(people, expiresMs)),
	];
}
