// A reader that combines simultaneous reads of state records into one request.
import { fromHex, toHex } from "./bytes.js";
import { KEYS_A_REQUEST, StateReader } from "./state.js";

/** @import { Bytes } from "./bytes.js" */

export class SharedReader {
	/** @param {import("./client.js").Client} client
	 * @param {string} [height] A block that the checkpoints must cover. */
	constructor(client, height) {
		// The client's own reader refuses checkpoints below one that a restore has undone.
		this.state = new StateReader(client);
		this.height = height;
		/** The request that has not been sent yet.
		 * @type {{names: string[], done: ReturnType<StateReader["read"]>} | null} */
		this.next = null;
	}

	begin() {
		/** @type {string[]} */
		const names = [];
		const done = Promise.resolve().then(() => {
			this.next = null;
			return this.state.read(names.map((name) => fromHex(name)), this.height);
		});
		return { names, done };
	}

	/** Reads up to 256 records at one checkpoint. @param {Bytes[]} keys */
	async read(keys) {
		if (!this.next || this.next.names.length + keys.length > KEYS_A_REQUEST)
			this.next = this.begin();
		const { names, done } = this.next;
		const wanted = keys.map((key) => toHex(key));
		names.push(...wanted.filter((name) => !names.includes(name)));
		const { time_ms, records } = await done;
		return { time_ms, records: wanted.map((name) => records[names.indexOf(name)]) };
	}
}
