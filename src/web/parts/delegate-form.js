// Delegation form: for all subjects, some subjects or an amount, with an
// optional end date.
import { agenda } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { TOKEN_PLACES } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { ask, mayDelegate, parameters, send, session } from "../lib/session.js";
import { isTypeUsed } from "../lib/subjects.js";
import { TYPES } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { isRefusal } from "../protocol/errors.js";
import { card, quiet } from "./basics.js";
import {
	field,
	form,
	input,
	readPositive,
	readTime,
	select,
	submit,
	tick,
} from "./form.js";
import { Picker } from "./picker.js";
import { openVotesNote } from "./summary.js";

/** The fields for the delegation's scope, and a reader that returns their
 * part of the payload. */
function extent() {
	const kinds = [
		"full",
		"conditional",
		...(session.oneVoteEach ? [] : ["limited"]),
	];
	const kind = select(
		"kind",
		kinds.map((each) => [each, term("delegate", each)]),
	);
	const boxes = TYPES.filter(isTypeUsed).map((value) =>
		h("input", { type: "checkbox", value }),
	);
	const amount = input("amount", { inputmode: "decimal" });
	const subjects = h(
		"fieldset",
		{ hidden: true },
		h("legend", "", t("subject")),
		boxes.map((box) => tick(box, term("type", box.value))),
	);
	const part = h(
		"div",
		{ hidden: true },
		field(t("delegate.amount"), amount),
	);
	kind.onchange = () => {
		subjects.hidden = kind.value !== "conditional";
		part.hidden = kind.value !== "limited";
	};
	function read() {
		const types = boxes
			.filter((box) => box.checked)
			.map((box) => box.value);
		if (!subjects.hidden && !types.length)
			throw new Mistake("delegate.chooseSubject", {}, boxes[0]);
		return {
			kind: kind.value,
			types: subjects.hidden ? [] : types,
			amount: part.hidden ? 0 : readPositive(amount, TOKEN_PLACES),
		};
	}
	return {
		elements: [field(t("delegate.what"), kind), subjects, part],
		read,
	};
}

/** @param {string} [account] of the suggested delegate */
export async function delegateForm(account) {
	if (!mayDelegate()) return null;
	const who = new Picker(
		t("delegate.to"),
		account ? [await ask("member.get", { account })] : [],
	);
	const what = extent();
	const until = input("until", { type: "date" });
	const [rules, votes] = await Promise.all([parameters(), agenda(false)]);
	const count = Number(rules["delegation.max_proxies"].value);
	const isOneHop = rules["delegation.depth"].value === "1";
	return card(
		"delegate",
		t("delegate.title"),
		quiet(
			t("delegate.how"),
			` ${t(isOneHop ? "delegate.oneHop" : "delegate.passedOn")}`,
			count > 0 && ` ${t("delegate.cap", { count })}`,
		),
		openVotesNote(votes),
		form(
			"delegate",
			[
				who,
				what.elements,
				field(t("delegate.until"), until, t("delegate.untilHint")),
			],
			submit(t("delegate.title")),
			async () => {
				const [target] = who.read();
				const expires_ms = readTime(until, session.client.now());
				if (target === session.me?.account)
					throw new Mistake("picker.notYou", {}, who.box);
				const terms = { target, expires_ms, ...what.read() };
				await who.checkNames();
				await send({ delegate: terms }).catch((error) => {
					if (isRefusal(error, "not_member") && session.me?.state === "member")
						throw new Mistake("delegate.notMember", {}, who.box);
					if (isRefusal(error, "too_many_delegations") && count > 0)
						throw new Mistake("delegate.atLimit", {}, who.box);
					throw error;
				});
				go("/power", t("delegate.done"));
			},
		),
	);
}
