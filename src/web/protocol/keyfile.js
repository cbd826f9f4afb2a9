// Reader and writer for key files, in the same format as the command line: SPEC
// keys.
import { xsalsa20poly1305 } from "../vendor/ciphers/salsa.js";
import { concat, equal, fixed, fromHex, Reader, toHex, utf8 }
	from "./bytes.js";
import { demand, isRefusal, Refusal } from "./errors.js";
import { hash } from "./hash.js";
import { accountOf } from "./keys.js";

/** @import { Bytes } from "./bytes.js" */
/** @typedef {(done: number) => void} OnProgress From 0 to 1. */
/** @typedef {{passes: number, memoryKib: number, salt: Bytes}} Stretching */
/** @typedef {Stretching & {nonce: Bytes, box: Bytes}} Sealed */

const MAGIC = utf8("bcai-gov key\n\0");
const DOMAIN = "bcai-gov/key-file/1";
const VERSION_ED25519 = 1;
const VERSION_OTHER_KINDS = 2;
const CLEAR = 1;
const SEALED = 2;
const FILE_MAX = 256;
const PASSPHRASE_MAX = 1024;
// libsodium's "interactive" parameters, which a low-end phone can handle.
const COST = { passes: 2, memoryKib: 64 * 1024 };

/**
 * @param {string} text
 * @param {Stretching} stretching
 * @param {OnProgress} [onProgress]
 * @returns {Promise<Bytes>}
 */
async function stretch(text, { passes, memoryKib, salt }, onProgress) {
	const passphrase = utf8(text);
	if (!passphrase.length || passphrase.length > PASSPHRASE_MAX)
		throw new Refusal("key_no_passphrase",
			`the passphrase must be 1 to ${PASSPHRASE_MAX} bytes long`);
	if (typeof Worker === "undefined") {
		// Node.js has no web workers. This variant yields to the event loop.
		const { argon2idAsync } = await import("../vendor/hashes/argon2.js");
		return argon2idAsync(passphrase, salt,
			{ t: passes, m: memoryKib, p: 1, dkLen: 32, onProgress });
	}
	const worker = new Worker(new URL("./argon2-worker.js", import.meta.url),
		{ type: "module" });
	return new Promise((resolve, reject) => {
		worker.onerror = () => reject(new Refusal("unreachable",
			"cannot load the key derivation script; check your connection"));
		worker.onmessage = ({ data }) => {
			if (data.failure)
				reject(new Refusal("no_memory", data.failure));
			if (data.progress)
				onProgress?.(data.progress);
			if (data.key)
				resolve(data.key);
		};
		worker.postMessage({ passphrase, salt, passes, memoryKib });
	}).finally(() => worker.terminate());
}

/** @param {Reader} reader @returns {Sealed} */
function readSealed(reader) {
	const passes = reader.u32();
	const memoryKib = reader.u32();
	demand(passes >= 1 && passes <= 16 && memoryKib >= 8 &&
		memoryKib <= 512 * 1024, "the Argon2id parameters are out of range");
	return { passes, memoryKib, salt: reader.take(16),
		nonce: reader.take(24), box: reader.take(48) };
}

/** @param {Uint8Array} file */
function readLayout(file) {
	demand(file.length <= FILE_MAX &&
		equal(file.subarray(0, MAGIC.length), MAGIC), "this is not a key file");
	demand(equal(hash(DOMAIN, file.subarray(0, -32)), file.subarray(-32)),
		"the key file is corrupt or truncated");
	const reader = new Reader(file.slice(MAGIC.length, -32));
	const version = reader.u8();
	if (version > VERSION_OTHER_KINDS)
		throw new Refusal("data_newer", "the key file has a newer format");
	if (version === VERSION_OTHER_KINDS)
		throw new Refusal("key_kind", "this key is for EVM chains");
	const form = reader.u8();
	demand(version === VERSION_ED25519 && [CLEAR, SEALED].includes(form),
		"the key file has an unknown format");
	const account = reader.hex(32);
	const secret = form === CLEAR ? reader.hex(32) : readSealed(reader);
	reader.end();
	return { account, secret };
}

/** @param {Uint8Array} file */
function decode(file) {
	try {
		return readLayout(file);
	} catch (error) {
		throw isRefusal(error, "malformed") ?
			new Refusal("key_damaged", error.message) : error;
	}
}

/**
 * Keyboards write "ü" as one code point or as two, hence NFC, and phones add a
 * space after a word: SPEC keys 2.
 * @param {Sealed} sealed
 * @param {string} typed
 * @param {OnProgress} [onProgress]
 */
async function unseal(sealed, typed, onProgress) {
	const forms = [typed.normalize("NFC"), typed,
		(typed.trim() || typed).normalize("NFC")];
	for (const passphrase of new Set(forms)) {
		const key = await stretch(passphrase, sealed, onProgress);
		const cipher = xsalsa20poly1305(key, sealed.nonce);
		try {
			return toHex(cipher.decrypt(sealed.box));
		} catch {
			continue;
		}
	}
	throw new Refusal("key_passphrase", "wrong passphrase for this key file");
}

/** Returns the fields that can be read without the passphrase.
 * @param {Uint8Array} file */
export function inspectKeyFile(file) {
	const { account, secret } = decode(file);
	return { account, encrypted: typeof secret !== "string" };
}

/**
 * @param {Uint8Array} file
 * @param {string} passphrase Ignored for an unencrypted key.
 * @param {OnProgress} [onProgress]
 * @returns {Promise<string>} The seed.
 */
export async function readKeyFile(file, passphrase, onProgress) {
	const { account, secret } = decode(file);
	const seed = typeof secret === "string" ? secret :
		await unseal(secret, passphrase, onProgress);
	if (accountOf(seed) !== account)
		throw new Refusal("key_damaged", "the private and public key do not match");
	return seed;
}

/**
 * @param {string} seed
 * @param {string} passphrase
 * @param {OnProgress} [onProgress]
 */
export async function writeKeyFile(seed, passphrase, onProgress) {
	const account = fromHex(accountOf(seed));
	const salt = crypto.getRandomValues(new Uint8Array(16));
	const nonce = crypto.getRandomValues(new Uint8Array(24));
	const key = await stretch(passphrase.normalize("NFC"), { ...COST, salt },
		onProgress);
	const content = concat(MAGIC, [VERSION_ED25519, SEALED], account,
		fixed(COST.passes, 4), fixed(COST.memoryKib, 4), salt, nonce,
		xsalsa20poly1305(key, nonce).encrypt(fromHex(seed)));
	return concat(content, hash(DOMAIN, content));
}
