// Links in members' texts. Every link shows its destination.
import { h } from "./dom.js";

/** Only ASCII hosts without a user name, because others can imitate another
 * site. */
const ADDRESS =
	/(https?:\/\/[a-z0-9.:-]*[a-z0-9](?:[/?#][^\s<>"]*?)?)(?=[.,;:!?)\]]{0,4}(?:[\s<>"]|$))/i;
/** Captures the host or the mailbox. */
const DESTINATION =
	/^(?:https?:\/\/([a-z0-9.:-]+)(?:[/?#]\S*)?|mailto:([\w.+-]+@[a-z0-9.-]+))$/i;

/** @param {string} href @param {(Node | string)[]} label */
const anchor = (href, label) =>
	h("a", { href, dir: "auto", target: "_blank", rel: "noreferrer nofollow ugc" }, label);

/** Turns the web addresses in a text into links. @param {string} text */
export const withLinks = (text) =>
	text.split(ADDRESS).map((part, i) => (i % 2 ? anchor(part, [part]) : part));

/** A link followed by its host. Any other kind of address stays text.
 * @param {string} address @param {(Node | string)[]} label */
export function labelledLink(address, label) {
	const [, host, mailbox] = DESTINATION.exec(address) ?? [];
	const destination = host ?? mailbox;
	const written = h("span", "", label).textContent?.trim() || address;
	if (written === address || written === mailbox)
		return [destination ? anchor(address, [written]) : written];
	return [
		...(destination ? [anchor(address, label)] : label),
		" ",
		h("bdi", { class: "quiet", dir: "ltr" }, `(${destination ?? address})`),
	];
}
