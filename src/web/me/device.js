// Both sides of adding a device. The first device shows a link, and sends the key once the
// member has entered the digits that the new device shows.
import { qrCode } from "../desk/qr.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { lacksBackup } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { fullLink, isKey, reload } from "../lib/route.js";
import { t } from "../lib/words.js";
import { button, linkButton, notice, quiet, row } from "../parts/basics.js";
import { action, field, form, input, submit } from "../parts/form.js";
import { problem } from "../parts/problem.js";
import { shareBox } from "../parts/share.js";
import { accountOf, newSeed } from "../protocol/keys.js";
import { agree, Channel, RECEIPT, REQUEST, SEED } from "./pairing.js";
import { seedForm, signInWith } from "./seed.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Entry } from "../lib/keyring.js" */

/** @param {HTMLElement} place @param {Child[]} step */
const show = (place, ...step) => focusOn(fill(place, ...step));

/** The digits are typed, not compared, so that a careless tap admits nobody.
 * @param {HTMLElement} place @param {string} expected @returns {Promise<void>} */
const confirmation = (place, expected) =>
	new Promise((resolve) => {
		const digits = input("digits", { inputmode: "numeric", "data-transient": true });
		const check = () => {
			if (digits.value.normalize("NFKC").replace(/\D/g, "") !== expected)
				throw new Mistake("device.differ", {}, digits);
			resolve();
		};
		const buttons = [submit(t("device.confirm")), button(t("device.cancel"), () => reload())];
		fill(place, form("admit", field(t("device.digits"), digits, t("device.own")), buttons, check));
		digits.focus();
	});

/** @param {HTMLElement} place @param {Entry} entry @param {string} seed */
async function admit(place, entry, seed) {
	const own = newSeed();
	const offer = accountOf(own);
	const channel = new Channel(offer);
	await channel.open();
	const url = fullLink(`/me/link/${offer}`);
	const image = h("div", "qr", qrCode(url, t("device.title")));
	show(place, h("p", "", t("device.scan")), image, shareBox(t("link"), url));
	const shared = agree(own, await channel.receive(REQUEST, place));
	await confirmation(place, shared.digits);
	show(place, quiet(t("device.waiting")));
	await channel.send(SEED, shared.encrypt(seed, !lacksBackup(entry)));
	if ((await channel.receive(RECEIPT, place)) !== shared.receipt) throw new Mistake("device.failed");
	show(place, notice("good", t("device.added")));
}

/** @param {Entry} entry */
export function deviceOffer(entry) {
	const place = h("div", "stack");
	const start = (/** @type {string} */ seed) =>
		admit(place, entry, seed).catch((error) =>
			show(place, problem(error), row(button(t("again"), () => reload()))),
		);
	return fill(place, seedForm("device", entry, t("device.show"), start));
}

/** @param {HTMLElement} place @param {string} offer */
async function requestKey(place, offer) {
	const own = newSeed();
	const shared = agree(own, offer);
	const channel = new Channel(offer);
	await channel.send(REQUEST, accountOf(own));
	const digits = shared.digits.replace(/.../, "$& ");
	show(place, h("p", "", t("device.enter")), h("p", { id: "digits", class: "figure" }, digits));
	const { seed, isSaved } = shared.decrypt(await channel.receive(SEED, place));
	await signInWith(seed, isSaved ? { savedSeed: seed } : { seed });
	// This device has the key, even if the first device never gets the receipt.
	await channel.send(RECEIPT, shared.receipt).catch(() => null);
	location.replace("#/");
}

/** The page that the link opens. It waits for a tap, because a scanner's preview would
 * otherwise use up the link. @param {string} offer */
export function linkPage(offer) {
	if (!isKey(offer)) throw new Mistake("error.link");
	const place = h("div", "card");
	const start = () =>
		requestKey(place, offer).catch((error) =>
			show(place, problem(error), row(linkButton("/me/sign-in", t("join.other")))),
		);
	return [
		h("h1", "", t("device.title")),
		fill(place, action("link", t("device.use"), start, "primary")),
	];
}
