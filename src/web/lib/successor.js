// The member's consent to a successor network. Its genesis only claims to continue
// earlier networks, so their keys and links are not used until the member agrees.
import { fingerprint } from "../protocol/network.js";
import { access } from "./access.js";
import { dropKey, keepKey, listKeys } from "./keyring.js";
import { Mistake } from "./mistake.js";
import { deskPassName, recall, remember } from "./storage.js";
import { t } from "./words.js";

/** @param {string} genesisHash */
export const successorClaim = (genesisHash) => t("proof.successor", { code: fingerprint(genesisHash) });

/** On a successor network, throws unless the member confirms it now or has done so on this device. */
export function confirmSuccessor() {
	const { genesisHash, predecessors } = access;
	if (!predecessors.length || recall("successor") === genesisHash) return;
	if (!confirm(`${successorClaim(genesisHash)}\n\n${t("proof.trustSure")}`)) throw new Mistake("proof.otherNetwork");
	remember("successor", genesisHash);
}

/** The network for which a link without a signature counts.
 * @param {string} genesisHash in the link */
export function networkOfLink(genesisHash) {
	if (!access.predecessors.includes(genesisHash)) return genesisHash;
	confirmSuccessor();
	return access.genesisHash;
}

/** Pins the successor, and removes the data that was signed for the old genesis. A token
 * holder's voting key has no use without its grant.
 * @param {string} genesisHash */
export async function moveToSuccessor(genesisHash) {
	for (const entry of await listKeys()) {
		remember(`passes ${entry.account}`, null);
		remember(`ballots ${entry.account}`, null);
		remember(deskPassName(entry.account), null, "sessionStorage");
		if (entry.grant) await dropKey(entry.account);
		else if (entry.proof) await keepKey({ ...entry, proof: undefined });
	}
	remember("revocation", null);
	remember("successor", genesisHash);
	remember("network", genesisHash);
}
