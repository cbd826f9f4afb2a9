// The prompt for a member whose proxy ends too early for the new date of a postponed meeting.
import { checkName } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { ask, send, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { nameOf, notice } from "./basics.js";
import { action } from "./form.js";

/** @import { Meeting } from "../protocol/meetings.js" */

/** @param {number} meeting */
const readLapsing = async (meeting) => (await ask("meeting.get", { meeting, account: session.me?.account })).lapsing_proxies ?? [];

/** @param {Meeting} meeting */
export async function proxyRenewals({ meeting, state, postponed_from, ends_ms }) {
	if (!session.me || !postponed_from || state !== "announced") return [];
	return (await readLapsing(meeting)).map(({ target, target_name: name, types, renewable }) => {
		async function renew() {
			await checkName({ account: target, name });
			// An earlier attempt may have succeeded without a response.
			if ((await readLapsing(meeting)).some((each) => each.target === target))
				await confirmed(await send({ delegate: { kind: "conditional", types, target, expires_ms: Number(ends_ms) } }));
			reload(t("saved"));
		}
		return notice("warn",
			h("p", "", rich("meeting.proxyLapses", { name: nameOf(target, name) })),
			renewable ? action("renew", t("meeting.renewProxy"), renew, "primary") : h("p", "", t("meeting.cannotRenew")));
	});
}
