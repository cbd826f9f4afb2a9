// The line that a waiting result adds to "Passed": SPEC authority 2.11.
import { moment } from "../lib/format.js";
import { t } from "../lib/words.js";
import { link, quiet } from "./basics.js";

/** Returns null unless the result waits, or was cancelled on appeal.
 * @param {{review?: import("../protocol/review.js").Review}} proposal */
export function reviewLine({ review }) {
	if (!review?.waits_until_ms && !review?.cancelled_by) return null;
	const number = review.cancelled_by ?? review.appeal ?? review.general_appeal;
	return quiet(
		review.waits_until_ms ? t("review.waits", { time: moment(review.waits_until_ms) }) : t("review.cancelled"),
		number !== undefined && [" ", link(`/proposal/${number}`, t("act.appeal"), " ", t("proposal.number", { number }))],
	);
}
