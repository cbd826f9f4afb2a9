// WebAuthn wrapper that obtains secrets from passkeys through the PRF
// extension. The passkeys' own signatures are not used and are never sent to a
// node.
import { utf8 } from "../protocol/bytes.js";
import { Mistake } from "./mistake.js";

/** @import { Bytes } from "../protocol/bytes.js" */
/** @import { Phrase } from "./words.js" */

/** @typedef {{id: Bytes, user: Bytes, secret: Bytes}} Answer */

// COSE: ES256, EdDSA and RS256.
const ALGORITHMS = [-7, -8, -257];
const SECRET_BYTES = 32;
const IP_ADDRESS = /^[\d.]+$|:/;

/** @param {number} count */
export const randomBytes = (count) =>
	crypto.getRandomValues(new Uint8Array(count));

/** Whether to offer passkeys. They need a host name, not an IP address. PRF
 * support of the authenticator itself is only known once it is used. */
export async function hasPasskeys() {
	if (IP_ADDRESS.test(location.hostname)) return false;
	try {
		const capabilities = await PublicKeyCredential.getClientCapabilities();
		return capabilities["extension:prf"] === true;
	} catch {
		return false;
	}
}

/** Whether a passkey is the default, because the device itself can verify its user. */
export const prefersPasskey = async () =>
	(await hasPasskeys()) &&
	PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable().catch(() => false);

/** Awaits a credential. Browsers report a cancelled prompt and a missing
 * passkey alike.
 * @param {Promise<Credential | null>} request @param {Phrase} refused */
async function answered(request, refused) {
	const credential = await request.catch((error) => {
		if (!["NotAllowedError", "AbortError"].includes(error.name)) throw new Mistake("passkey.unfit");
	});
	if (!credential) throw new Mistake(refused);
	return /** @type {PublicKeyCredential} */ (credential);
}

/** Gets a passkey's secret. User verification is always required, because a
 * security key returns a different secret without it.
 * @param {string} input of the PRF
 * @param {Phrase} refused the error message for a cancelled prompt
 * @param {Bytes} [id] without one, the member chooses
 * @returns {Promise<Answer>} */
export async function askPasskey(input, refused, id) {
	const credential = await answered(
		navigator.credentials.get({
			publicKey: {
				challenge: randomBytes(32),
				allowCredentials: id ? [{ type: "public-key", id }] : [],
				userVerification: "required",
				extensions: { prf: { eval: { first: utf8(input) } } },
			},
		}),
		refused,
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

/** Creates a passkey and immediately uses it once, so that no key depends on
 * a passkey that cannot return its secret.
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
				extensions: { prf: { eval: { first: utf8(input) } } },
			},
		}),
		"passkey.refusedSetup",
	);
	return askPasskey(input, "passkey.refusedSetup", new Uint8Array(rawId));
}
