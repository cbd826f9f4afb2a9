// The form with which a member appeals against a waiting result: SPEC authority 2.11.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { send, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { isRefusal } from "../protocol/errors.js";
import { card, fold, quiet } from "./basics.js";
import { field, form, readText, submit, textarea } from "./form.js";

/** @param {unknown} error @returns {never} */
function explain(error) {
	throw isRefusal(error, "no_appeal") ? new Mistake("review.tooLate") : error;
}

/** Returns null unless an appeal is possible. @param {import("../lib/answers.js").Proposal} shown
 * @param {import("../lib/answers.js").Standing} [standing] */
export function resultAppeal({ proposal, review }, standing) {
	if (!session.me || !review?.waits_until_ms || review.appeal) return null;
	if (Number(review.appeal_until_ms) <= session.client.now()) return null;
	if (!standing?.may_appeal) return session.me.state === "member" && card("appeal", t("act.appeal"), quiet(t("review.notEntitled")));
	const reason = textarea("reason", 2);
	const rule = { time: moment(Number(review.appeal_until_ms)), count: Math.floor(review.established / 2) + 1 };
	const fields = [h("p", "", t("review.how", rule)), field(t("reference.optional"), reason, t("reference.appeal"))];
	const appeal = form("appeal", fields, submit(t("propose.submit")), async () => {
		const sent = await send({
			submit: {
				type: "standard",
				title: t("review.title", { number: proposal }),
				description: readText(reason, 1024),
				actions: [{ kind: "appeal-result", proposal }],
			},
		}).catch(explain);
		go(`/proposal/${sent.proposal}`, t("propose.submitted"));
	});
	return card("appeal", t("act.appeal"), fold(t("review.appeal"), appeal));
}
