// Web worker that runs Argon2id for keyfile.js, because the derivation takes
// seconds. It handles one request and posts {progress} messages, followed by
// {key} or {failure}.
import { argon2id } from "../vendor/hashes/argon2.js";

self.onmessage = ({ data: { passphrase, salt, passes, memoryKib } }) => {
	let told = 0;
	const onProgress = (/** @type {number} */ progress) => {
		if (progress - told < 0.01)
			return;
		told = progress;
		self.postMessage({ progress });
	};
	try {
		const key = argon2id(passphrase, salt,
			{ t: passes, m: memoryKib, p: 1, dkLen: 32, onProgress });
		self.postMessage({ key, progress: 1 });
	} catch (error) {
		self.postMessage({ failure: String(error) });
	}
};
