// Resignations by letter and deaths. The ledger has no act for them, so registrars record
// them as exclusions, with the same approvals, delay and appeal. The first word of the
// ground marks them, in English for every language of the app.

export const MARKS = { resignation: "Resignation:", death: "Death:" };

/** Returns undefined for any other act. @param {{kind: string, ground: string}} act */
export const departureOf = ({ kind, ground }) =>
	/** @type {const} */ (["resignation", "death"]).find(
		(cause) => kind === "exclude" && ground.startsWith(MARKS[cause]),
	);
