// The blocks of a client's own transactions, below which it proves no state: SPEC
// proofs 4.4.

export class OwnWrites {
	constructor() {
		/** By descending height. A later write is lower after a restore, or if it was concurrent.
		 * @type {{height: number, timeMs: number}[]} */
		this.writes = [];
	}

	get height() {
		return this.writes[0]?.height ?? 0;
	}

	/** @param {bigint | number | string} block The height of a finalised transaction.
	 * @param {number} timeMs The current time by the node's clock. */
	note(block, timeMs) {
		const height = Number(block);
		if (Number.isSafeInteger(height))
			this.writes = [...this.writes.filter((each) => each.height > height), { height, timeMs }];
	}

	/** Forgets the writes that a restore may have undone.
	 * @param {{restored_ms?: string, now_ms: string}} status The result of node.status. */
	forgetLost({ restored_ms, now_ms }) {
		// While block time is ahead, even later writes would seem to precede the restore.
		if (Number(restored_ms) > Number(now_ms))
			return;
		this.writes = this.writes.filter(({ timeMs }) => !(timeMs < Number(restored_ms)));
	}
}
