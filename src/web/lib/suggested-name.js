// The optional last part of an invitation link: a name to offer to the new
// member. It is in hex, because routes are not case-sensitive.
import { fromHex, toHex, utf8 } from "../protocol/bytes.js";

const VALID = /^([\da-f]{2}){1,96}$/;

/** The part to append. An email address is never suggested, because names are
 * public.
 * @param {string} name */
export function nameSuffix(name) {
	const hex = toHex(utf8(name));
	return VALID.test(hex) && !name.includes("@") ? `/${hex}` : "";
}

/** The name in that part, or "" if it is absent or damaged. */
export function suggestedName(hex = "") {
	const name = VALID.test(hex) ? new TextDecoder().decode(fromHex(hex)) : "";
	return name.includes("\ufffd") ? "" : name;
}
