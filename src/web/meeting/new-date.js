// The date, place and extent of an unfinished postponement. The ledger cannot store them before the
// cancellation, so a link carries them to the other conveners, and this device keeps them for its member.
import { session } from "../lib/session.js";
import { UnsentInput } from "../lib/unsent.js";

/** @import { Meeting } from "../protocol/meetings.js" */

/** @typedef {{starts_ms: number, place: string, onlyElections: boolean}} NewDate */

/** The place is not last, because a link loses its final punctuation in a mail.
 * @param {Meeting} meeting @param {NewDate} date */
export const pathWith = ({ meeting }, { starts_ms, place, onlyElections }) =>
	`/meeting/${meeting}?${new URLSearchParams({ postpone: `${starts_ms}`, place, items: onlyElections ? "elections" : "all" })}`;

/** @param {Meeting} meeting */
const storageOf = ({ meeting, announced_ms }) => new UnsentInput(session.me?.account, `postponement ${meeting} ${announced_ms}`);

/** @param {Meeting} meeting @param {NewDate} date */
export const keepDate = (meeting, date) => storageOf(meeting).write(date);

/** @param {Meeting} meeting */
export function forgetDate(meeting) {
	const storage = storageOf(meeting);
	storage.read();
	storage.forget();
}

/** The date in a link, or else the date that the member last submitted on this device.
 * @param {Meeting} meeting @param {URLSearchParams} query @returns {NewDate | null} */
export function proposedDate(meeting, query) {
	const starts = query.get("postpone") ?? "";
	if (!/^\d{1,14}$/.test(starts)) return /** @type {NewDate | null} */ (storageOf(meeting).read());
	return { starts_ms: Number(starts), place: query.get("place") ?? meeting.place, onlyElections: query.get("items") === "elections" };
}
