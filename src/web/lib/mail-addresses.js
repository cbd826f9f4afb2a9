// Email addresses in the cells of a list, with the rules of src/base/cell_mail.h.

/** @param {string} cell */
const partsOf = (cell) => cell.split(/[ \t\n<>,;:"()]/).filter(Boolean);

/** @param {string} cell */
export const mailsIn = (cell) => partsOf(cell).filter((part) => /.@./.test(part));

/** Whether the cell consists of addresses, without any other text.
 * @param {string} [cell] */
export function isBareMail(cell = "") {
	const parts = partsOf(cell).filter((part) => part.toLowerCase() !== "mailto");
	return parts.length > 0 && parts.every((part) => /^[^@/]+@[^@/]+$/.test(part));
}

/** Like `isBareMail`, but also accepts "Name <address>". @param {string} [cell] */
export const isMail = (cell = "") => isBareMail(cell.endsWith(">") ? cell.slice(cell.indexOf("<") + 1) : cell);
