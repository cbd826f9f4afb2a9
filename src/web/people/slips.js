// Printable invitations with QR codes. The links come from this device.
import { qrCode } from "../desk/qr.js";
import { fill, h } from "../lib/dom.js";
import { failedImport } from "../lib/on-demand.js";
import { communityName, site } from "../lib/site.js";
import { LANGUAGES, language, locale, readPhrases, rich, t } from "../lib/words.js";
import { button, notice, quiet, row, said } from "../parts/basics.js";
import { field, select } from "../parts/form.js";
import { languageCell } from "./contact.js";
import { isUsable, readDirectory } from "./directory.js";
import { inListOrder } from "./links.js";
import { nameKey } from "./matching.js";

/** @import { Entry } from "./directory.js" */
/** @typedef {Entry & {link: string, detail?: string}} Slip */

const CODES = Object.keys(LANGUAGES);

/** @param {Entry} entry */
const cellsOf = ({ held, contact }) => [contact?.address ?? "", ...(held?.cells.values() ?? [])];

/** The cells that distinguish a person from each namesake. @param {Entry} entry @param {Entry[]} namesakes */
function distinction(entry, namesakes) {
	const own = cellsOf(entry).filter((cell) => cell && !entry.label.includes(cell));
	return [...new Set(namesakes.flatMap((other) => own.find((cell) => !cellsOf(other).includes(cell)) ?? []))].join(" · ");
}

/** @param {Slip} person @param {string} code the slip's language
 * @param {Record<string, string>} phrases in that language */
function slip({ label, link, detail, expires_ms }, code, phrases) {
	const time = new Date(Number(expires_ms)).toLocaleString(code === language ? locale : code, {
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
			h("h2", "", said(label), detail && h("small", "", said(detail))),
			h("p", "", words("slip.invited")),
			h("ol", "", h("li", "", words("slip.scan")), h("li", "", words("slip.accept"))),
			h("p", "", words("slip.secret"), " ", site.contact && words("slip.contact")),
		),
		qrCode(link, words("slip.code").join("")),
		h("code", "", link),
	);
}

/** @param {Slip[]} people */
function unknownLanguages(people) {
	const cells = new Set(people.flatMap(({ held, contact }) => (held && !contact?.language && languageCell(held.cells)) || []));
	return cells.size > 0 && notice("warn", h("p", "", rich("slips.unknown", { value: said([...cells].join(", ")) })));
}

/** @param {Slip[]} people */
async function sheets(people) {
	const tables = await Promise.all(CODES.map((code) => readPhrases(`desk/${code}`))).catch(failedImport);
	const usual = select("language", Object.entries(LANGUAGES), language);
	const layout = select("layout", [["slips", t("slips.several")], ["sheets", t("slips.single")]]);
	const paper = h("div", { id: "slips", "data-touched": true });
	function draw() {
		fill(paper, people.map((person) => {
			const code = person.contact?.language ?? usual.value;
			return slip(person, code, tables[CODES.indexOf(code)]);
		}));
	}
	usual.onchange = draw;
	layout.onchange = () => paper.classList.toggle("sheets", layout.value === "sheets");
	draw();
	const controls = h(
		"div",
		{ class: "pair", "data-touched": true },
		field(t("language"), usual),
		field(t("slips.layout"), layout),
	);
	return [controls, unknownLanguages(people), row(button(t("print"), () => print(), "primary")), paper];
}

/** @param {import("./roster.js").Roster} roster
 * @param {string} [subject] one invitation, or the number of an act */
export async function slipsPage(roster, subject) {
	const entries = inListOrder(await readDirectory(roster));
	/** @type {Map<string, Entry[]>} */
	const byName = new Map(entries.map(({ label }) => [nameKey(label), []]));
	for (const entry of entries) byName.get(nameKey(entry.label))?.push(entry);
	const people = entries.flatMap((entry) =>
		entry.held && isUsable(entry) && [undefined, entry.account, `${entry.invited_act}`].includes(subject)
			? { ...entry, link: entry.held.link, detail: distinction(entry, byName.get(nameKey(entry.label)) ?? []) }
			: []);
	return [
		h("h1", { "data-id": people.length }, t("slips.title")),
		people.some(({ state }) => state === "unapproved") && notice("info", t("registrar.notYet")),
		quiet(t("people.slips", { count: people.length })),
		people.length > 0 && (await sheets(people)),
	];
}
