// The fields of an election to the council or of the registrars.
import { h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { link, quiet } from "../parts/basics.js";
import { field, select } from "../parts/form.js";
import { Picker } from "../parts/picker.js";
import { OPTIONS_MAX } from "../protocol/marks.js";
import { readWhole, wholeInput } from "./edit-options.js";
import { hasPowers, officePowers } from "../parts/office-rules.js";

/** @import { Who } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */
/** @import { Fields } from "./editor.js" */

/** @param {unknown} _context @param {Election} [draft] @returns {Fields} */
export function officeFields(_context, draft) {
	const drafted = draft?.options ?? [];
	const office = select(
		"office",
		[
			// A preselected council would give its powers to a board that a club elects here by mistake.
			...(draft || session.client.token ? [] : [["", ""]]),
			["council", t("kind.council")],
			...(session.client.token ? [] : [["registrars", t("kind.registrars")]]),
			...(draft?.office && !hasPowers(draft.office) ? [[draft.office, draft.office]] : []),
		],
		draft?.office,
	);
	const picker = new Picker(
		t("elect.candidates"),
		drafted.map(({ account }) => ({ account: `${account}`, name: null })),
		OPTIONS_MAX,
	);
	const threshold = wholeInput("threshold", draft?.threshold);
	const delayed = wholeInput("threshold_delayed", draft?.threshold_delayed);
	const delayedField = field(t("edit.threshold_delayed"), delayed, t("elect.delayedHint"));
	const powers = h("span");
	const update = () => {
		powers.textContent = officePowers(office.value);
		delayedField.hidden = office.value !== "council";
	};
	office.onchange = update;
	picker.loadNames();
	/** @param {Who} who */
	const candidate = ({ account, name }) =>
		drafted.find((each) => each.account === account) ?? {
			label: name ?? account,
			description: "",
			account,
			actions: [],
		};
	return {
		content: [
			field(t("elect.office"), office, powers),
			link("/offices", t("elect.otherOffices")),
			picker,
			quiet(t("elect.consentHint")),
		],
		rules: [
			h("h2", "", t("elect.officeRules")),
			field(t("edit.threshold"), threshold, t("elect.thresholdHint")),
			delayedField,
		],
		office,
		update,
		checkNames: () => picker.checkNames(),
		read({ seats }) {
			if (!office.value) throw new Mistake("form.empty", {}, office);
			picker.read();
			const needed = readWhole(threshold, seats, Math.floor(seats / 2) + 1);
			return {
				office: office.value,
				threshold: hasPowers(office.value) ? needed : 0,
				threshold_delayed: office.value === "council" ? readWhole(delayed, needed, needed) : 0,
				options: picker.chosen.map(candidate),
			};
		},
	};
}
