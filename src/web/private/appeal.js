// The appeal of a key that has lost its access through a key replacement or a
// resignation, either of which a thief can cause: SPEC http 11.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { signingKey } from "../lib/passkey.js";
import { go } from "../lib/route.js";
import { network } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { fold } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { isDenied } from "../protocol/access.js";
import { Refusal } from "../protocol/errors.js";
import { persist, READ_PATIENCE_MS, request } from "../protocol/http.js";
import { signTx } from "../protocol/tx.js";

/** @import { Entry } from "../lib/keyring.js" */

const VALID_MS = 600_000;

const lookUp = () => persist(READ_PATIENCE_MS, () => request(access, "appeal.get", {}));

/** The act's page shows the outcome, because the appeal gives the key access.
 * @param {Entry} entry @param {number} act */
async function sendAppeal(entry, act) {
	const key = await signingKey(network(), entry);
	const { nonce } = await lookUp();
	const { id, raw } = await signTx(key, network().genesisHash, {
		nonce: BigInt(nonce),
		valid_until_ms: access.now() + VALID_MS,
		payload: {
			submit: {
				type: "standard",
				title: t("act.appealTitle", { number: act }),
				description: "",
				actions: [{ kind: "appeal", act }],
			},
		},
	});
	const { result, height } = await request(access, "tx.submit", { tx: raw });
	access.ownWrites.note(height, access.now());
	if (result.code)
		throw new Refusal(result.name, `the transaction was refused in block ${height}`, { tx: id });
	go(`/act/${act}`);
}

/** Returns nothing if the key cannot appeal. @param {Entry} entry */
export async function appealOffer(entry) {
	const right = await lookUp().catch((error) => {
		if (!isDenied(error)) throw error;
	});
	return (
		right &&
		fold(
			t("private.appealOffer"),
			h(
				"p",
				"",
				t(right.kind === "replace" ? "private.appealKey" : "private.appealLeft"),
				" ",
				rich("private.appealHow", { time: moment(right.until_ms) }),
			),
			action("appeal", t("act.toVote"), () => sendAppeal(entry, Number(right.act)), "primary"),
		)
	);
}
