// Resignations by letter and deaths. Registrars record them as exclusions. The first word
// of the ground marks them, in English for every language: SPEC authority 2.10.

export const MARKS = { resignation: "Resignation:", death: "Death:" };

/** Returns undefined for any other act. @param {{kind: string, ground: string}} act */
export const departureOf = ({ kind, ground }) =>
	/** @type {const} */ (["resignation", "death"]).find(
		(cause) => kind === "exclude" && ground.startsWith(MARKS[cause]),
	);

/** The ground without its English mark. @param {{kind: string, ground: string}} act */
export function shownGround(act) {
	const cause = departureOf(act);
	return cause ? act.ground.slice(MARKS[cause].length).trim() : act.ground;
}
