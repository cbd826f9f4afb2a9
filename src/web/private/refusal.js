// The refusal of a key by a members-only site.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { t } from "../lib/words.js";
import { notice } from "../parts/basics.js";
import { Access } from "../protocol/access.js";
import { isRefusal } from "../protocol/errors.js";
import { persist, READ_PATIENCE_MS, request } from "../protocol/http.js";
import { keyFromSeed } from "../protocol/keys.js";

/** Tries a key without storing it. Returns null if the key has access or can appeal.
 * @param {string} seed @returns {Promise<Error | null>} */
export async function refusalOfKey(seed) {
	const guest = new Access(access.base, access.genesisHash);
	guest.useKey(await keyFromSeed(seed));
	const refusalOf = (/** @type {string} */ method) =>
		persist(READ_PATIENCE_MS, () => request(guest, method, {})).then(
			() => null,
			(error) => {
				if (!isRefusal(error, "not_a_member")) throw error;
				return error;
			},
		);
	return (await refusalOf("node.status")) && refusalOf("appeal.get");
}

/** The advice after a recent restore, whose time is in the refusal: SPEC http 11.
 * @param {Error} error */
export function restoreNotice(error) {
	const time = isRefusal(error, "not_a_member") ? Number(error.lostFromMs) : 0;
	return time > 0 && notice("bad", h("p", "", t("private.restored", { time: moment(time) })));
}
