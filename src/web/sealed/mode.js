// The field with which a proposer chooses public, sealed or secret ballots: SPEC
// hidden-votes 4.1. It needs the phrases of `loadSealedPhrases`.
import { fill, h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { Mistake } from "../lib/mistake.js";
import { session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { notice } from "../parts/basics.js";
import { field, select } from "../parts/form.js";
import { hiddenOptionsMax, SECRET_MEMBERS_MAX } from "../protocol/plaintext.js";
import { modesByDefault } from "../protocol/privacy.js";
import { PRIVACY_MODES } from "../protocol/proposal.js";

/** @import { Action } from "../lib/answers.js" */

/** The modes that the rules permit, with the default first.
 * @param {Record<string, {value: string}>} rules @param {string} type
 * @param {unknown} [office] truthy for the election of an office
 * @param {unknown} [election] truthy for any election */
export function permittedModes(rules, type, office, election = office) {
	const mask = Number(rules[`${office ? "office" : type}.privacy`]?.value ?? 1);
	return modesByDefault(mask, session.oneVoteEach, election);
}

/** Whether an election is a poll without effects, which is public by default.
 * @param {string | undefined} purpose @param {Action[]} [actions] absent while they are being edited */
export const isPoll = (purpose, actions = []) =>
	purpose === "choice" && !definitionOf({ actions })?.options.some((/** @type {{actions?: Action[]}} */ each) => each.actions?.length);

/** The limits that a mode sets for a proposal, if more than half of a limit is in use.
 * @param {string} mode @param {Action[]} actions */
function limits(mode, actions) {
	const election = definitionOf({ actions });
	const phrase = election?.office ? "mode.candidates" : "mode.options";
	const options = election?.office ? session.voters : election?.options.length;
	return [
		election && 2 * options > hiddenOptionsMax(election) && t(phrase, { count: hiddenOptionsMax(election) }),
		mode === "secret" && 2 * session.voters > SECRET_MEMBERS_MAX && t("mode.members", { count: SECRET_MEMBERS_MAX }),
	].flatMap((each) => each || []);
}

/** The mode and its limits, for a preview. @param {string} mode @param {Action[]} actions */
export const modeNotice = (mode, actions) =>
	notice(
		"info",
		h("strong", "", term("tally", mode)),
		[term(mode, "about"), ...limits(mode, actions)].map((each) => h("p", "", each)),
	);

/** Throws if an election does not fit into a hidden ballot.
 * @param {string} mode @param {Action[]} actions @param {HTMLElement} control */
export function checkFit(mode, actions, control) {
	const election = definitionOf({ actions });
	if (!election || mode === "public") return;
	// An office leaves half of the places to nominations.
	const count = hiddenOptionsMax(election) >> (election.office ? 1 : 0);
	if (election.options.length > count) throw new Mistake("sealed.tooMany", { count }, control);
}

export class ModeField {
	control = select("privacy", []);
	hint = h("span", { "aria-live": "polite" });
	element = field(t("mode.label"), this.control, this.hint);
	/** @type {string[]} */
	modes = [];
	offersPublic = true;

	/** @param {string[]} modes as for `permit`
	 * @param {{chosen?: string, actions?: Action[]}} [known] The mode of a draft, and the actions
	 *	if the form cannot change them. */
	constructor(modes, { chosen, actions = [] } = {}) {
		this.chosen = chosen;
		this.isHiddenDraft = Boolean(chosen) && chosen !== "public";
		this.actions = actions;
		this.control.oninput = () => {
			this.chosen = this.control.value;
			this.permit(this.modes);
		};
		this.permit(modes);
	}

	/** A hidden mode stays selected even if it is no longer permitted, so that a vote cannot
	 * become public unnoticed. "Public" is offered by default, because a repair may be public.
	 * @param {string[]} modes with the default first */
	permit(modes) {
		const [usual = "public"] = modes;
		const shown = this.control.value;
		const mode = this.chosen ?? (usual === "public" && shown ? shown : usual);
		const offered = PRIVACY_MODES.filter((each) => [...modes, mode, this.offersPublic && "public"].includes(each));
		this.modes = modes;
		fill(this.control, offered.map((value) => h("option", { value }, term("mode", value))));
		this.control.value = mode;
		this.element.hidden = !offered.some((each) => each !== "public");
		fill(this.hint, this.explain(mode));
	}

	/** @param {string} mode */
	explain(mode) {
		if (!this.modes.includes(mode)) return t(mode === "public" ? "mode.repairOnly" : "mode.refused");
		const hint = term("mode", `${mode}Hint`);
		return mode === "public" ? hint : [hint, ...limits(mode, this.actions)].join(" ");
	}

	/** Returns the field of a submission.
	 * @param {Action[]} actions @returns {{privacy?: string}} */
	read(actions = this.actions) {
		const { control } = this;
		const mode = control.value;
		if (mode !== "public" && !this.modes.includes(mode)) throw new Mistake("mode.refused", {}, control);
		if (mode === "public" && this.isHiddenDraft) throw new Mistake("mode.staysHidden", {}, control);
		checkFit(mode, actions, control);
		return { privacy: mode };
	}
}
