// WebAuthn wrapper that obtains secrets from passkeys through the PRF
// extension. The passkeys' own signatures are not used and are never sent to a
// node.
import { equal, utf8 } from "../protocol/bytes.js";
import { Mistake } from "./mistake.js";

/** @import { Bytes } from "../protocol/bytes.js" */
/** @import { Phrase } from "./words.js" */

/** @typedef {{id: Bytes, user: Bytes, secret: Bytes, isSynced: boolean}} Answer */

// COSE: ES256, EdDSA and RS256.
const ALGORITHMS = [-7, -8, -257];
const SECRET_BYTES = 32;
/** The position of the flags in the authenticator data, and the flag "backup state". */
const FLAGS_OFFSET = 32;
const BACKED_UP = 0x10;
const IP_ADDRESS = /^[\d.]+$|:/;

/** @param {number} count */
export const randomBytes = (count) =>
	crypto.getRandomValues(new Uint8Array(count));

/** Whether the browser supports the PRF extension, or undefined if it does not report that.
 * Support by the authenticator itself is only known once it is used.
 * @returns {Promise<boolean | undefined>} */
async function prfSupport() {
	if (IP_ADDRESS.test(location.hostname) || !("PublicKeyCredential" in globalThis)) return false;
	try {
		return (await PublicKeyCredential.getClientCapabilities())["extension:prf"];
	} catch {
		return undefined;
	}
}

/** Whether to offer passkeys. They need a host name, not an IP address. */
export const hasPasskeys = async () => (await prfSupport()) !== false;

/** Whether a passkey is the default, because the device itself can verify its user. */
export const prefersPasskey = async () =>
	(await prfSupport()) === true &&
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

/** Empty if the authenticator returned no secret. @param {PublicKeyCredential} credential */
const secretOf = (credential) =>
	new Uint8Array(/** @type {ArrayBuffer} */ (credential.getClientExtensionResults().prf?.results?.first));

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
	const { userHandle, authenticatorData } = /** @type {AuthenticatorAssertionResponse} */ (
		credential.response
	);
	const secret = secretOf(credential);
	if (secret.length !== SECRET_BYTES) throw new Mistake("passkey.unfit");
	return {
		id: new Uint8Array(credential.rawId),
		user: new Uint8Array(userHandle ?? new ArrayBuffer(0)),
		secret,
		// A phone that is reached by QR code can return another secret than it does locally.
		isSynced:
			Boolean(new Uint8Array(authenticatorData)[FLAGS_OFFSET] & BACKED_UP) &&
			credential.authenticatorAttachment !== "cross-platform",
	};
}

/** Requests the removal of a passkey that no key depends on. Not all browsers support this.
 * @param {PublicKeyCredential} credential */
async function discard({ id }) {
	const signals = /** @type {{signalUnknownCredential?: (options: object) => Promise<void>}} */ (
		PublicKeyCredential
	);
	await signals.signalUnknownCredential?.({ rpId: location.hostname, credentialId: id }).catch(() => null);
}

/** Creates a passkey and immediately uses it once, so that no key depends on
 * a passkey that cannot return its secret again.
 * @param {string} input @param {Bytes} user @param {string} name */
export async function makePasskey(input, user, name) {
	const created = await answered(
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
	try {
		const answer = await askPasskey(input, "passkey.refusedSetup", new Uint8Array(created.rawId));
		const first = secretOf(created);
		if (first.length > 0 && !equal(first, answer.secret)) throw new Mistake("passkey.unfit");
		return answer;
	} catch (error) {
		await discard(created);
		throw error;
	}
}
