// Passkeys as a source of secrets, by WebAuthn's PRF extension. Their own
// signatures are not used, and no node hears of them.
import { utf8 } from "../protocol/bytes.js";
import { Mistake } from "./mistake.js";

/** @import { Bytes } from "../protocol/bytes.js" */

/** @typedef {{id: Bytes, user: Bytes, secret: Bytes}} Answer */

// COSE: ES256, EdDSA and RS256.
const ALGORITHMS = [-7, -8, -257];
const SECRET_BYTES = 32;
const IP_ADDRESS = /^[\d.]+$|:/;

/** @param {number} count */
export const randomBytes = (count) =>
	crypto.getRandomValues(new Uint8Array(count));

/** A passkey belongs to a host name, so there is none at an IP address.
 * Whether the member's authenticator has a PRF shows only when it is asked. */
export async function hasPasskeys() {
	if (IP_ADDRESS.test(location.hostname)) return false;
	try {
		const capabilities = await PublicKeyCredential.getClientCapabilities();
		return capabilities["extension:prf"] === true;
	} catch {
		return false;
	}
}

/** Browsers do not tell a refusal from a missing passkey.
 * @param {Promise<Credential | null>} request */
async function answered(request) {
	const credential = await request.catch((error) => {
		if (error.name !== "NotAllowedError") throw error;
	});
	if (!credential) throw new Mistake("passkey.refused");
	return /** @type {PublicKeyCredential} */ (credential);
}

/** Verification is always required: without it a security key gives another
 * secret.
 * @param {string} input of the PRF
 * @param {Bytes} [id] without one, the member chooses
 * @returns {Promise<Answer>} */
export async function askPasskey(input, id) {
	const credential = await answered(
		navigator.credentials.get({
			publicKey: {
				challenge: randomBytes(32),
				allowCredentials: id ? [{ type: "public-key", id }] : [],
				userVerification: "required",
				extensions: { prf: { eval: { first: utf8(input) } } },
			},
		}),
	);
	const { userHandle } = /** @type {AuthenticatorAssertionResponse} */ (
		credential.response
	);
	const { prf } = credential.getClientExtensionResults();
	const secret = new Uint8Array(
		/** @type {ArrayBuffer} */ (prf?.results?.first),
	);
	if (secret.length !== SECRET_BYTES) throw new Mistake("passkey.unfit");
	return {
		id: new Uint8Array(credential.rawId),
		user: new Uint8Array(userHandle ?? new ArrayBuffer(0)),
		secret,
	};
}

/** Makes one and then asks it as every later use will, so that nothing comes
 * to depend on a passkey that cannot answer.
 * @param {string} input @param {Bytes} user @param {string} name */
export async function makePasskey(input, user, name) {
	const { rawId } = await answered(
		navigator.credentials.create({
			publicKey: {
				challenge: randomBytes(32),
				rp: { name: location.hostname },
				user: { id: user, name, displayName: name },
				pubKeyCredParams: ALGORITHMS.map((alg) => ({
					type: "public-key",
					alg,
				})),
				authenticatorSelection: {
					residentKey: "required",
					userVerification: "required",
				},
				extensions: { prf: {} },
			},
		}),
	);
	return askPasskey(input, new Uint8Array(rawId));
}
