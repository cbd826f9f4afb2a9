// Form for choosing guardians, who can approve a replacement key.
import { confirmed } from "../lib/confirmed.js";
import { fill, h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { parameters, send, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice } from "../parts/basics.js";
import { field, form, select, submit } from "../parts/form.js";
import { Picker } from "../parts/picker.js";

/** @import { Answers } from "../lib/answers.js" */

const GUARDIANS_MAX = 8;

/** @param {Answers["member.get"]} me */
function naming(me) {
	const who = new Picker(
		t("guardians.who", { count: GUARDIANS_MAX }),
		me.guardians,
		GUARDIANS_MAX,
	);
	const needed = select("threshold", []);
	/** @param {number} chosen */
	const offer = (chosen) =>
		fill(
			needed,
			who.chosen.map((_, i) =>
				h("option", { selected: i + 1 === chosen }, `${i + 1}`),
			),
		);
	offer(me.guardians_threshold);
	who.oninput = () =>
		needed.length === who.chosen.length ||
		offer(Math.floor(who.chosen.length / 2) + 1);
	return h(
		"div",
		"card",
		form(
			"guardians",
			[who, field(t("edit.threshold"), needed)],
			submit(t("save")),
			async () => {
				const keys = who.read(0);
				if (keys.includes(me.account))
					throw new Mistake("picker.notYou", {}, who.box);
				const threshold = Number(needed.value);
				await who.checkNames();
				await confirmed(await send({ guardians: { keys, threshold } }));
				reload(t("saved"));
			},
		),
	);
}

/** @param {Answers["member.get"]} me */
export async function guardians(me) {
	const time = duration(
		(await parameters())["register.replace_delay_ms"].value,
	);
	const fromMs = Number(me.guardians_from_ms);
	return [
		h("p", "", t("guardians.what", { time })),
		fromMs > session.client.now() &&
			notice("info", t("guardians.from", { time: moment(fromMs) })),
		naming(me),
	];
}
