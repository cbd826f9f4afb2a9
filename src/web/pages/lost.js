// Lost-key page. It creates a new key and a request for guardians or registrars
// to approve.
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { proofFor } from "../lib/passkey.js";
import { mayInsist, replacementsOf } from "../lib/register.js";
import { fullLink } from "../lib/route.js";
import {
	ask,
	hasListVotes,
	parameters,
	session,
} from "../lib/session.js";
import { uses } from "../lib/site.js";
import { rich, t } from "../lib/words.js";
import { verifyKeyChange } from "../me/key-change.js";
import { backupCard } from "../me/keyfile.js";
import { delayNotice, hasAnswered, isLostLink, lostLinkPage, makeKey, requestBox } from "../me/lost-link.js";
import { passkeyChoice } from "../me/passkey.js";
import { loadMePhrases } from "../me/phrases.js";
import {
	actDue,
	actLabels,
	keyCode,
	recoveryRisks,
} from "../parts/acts.js";
import {
	isVacancy,
	card,
	facts,
	fold,
	link,
	linkButton,
	nameOf,
	notice,
	people,
	quiet,
	row,
} from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { Picker } from "../parts/picker.js";
import { newestRule } from "../parts/problem.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

export const live = () => ({ types: [] });

/** The limits on the votes in which the new key can be used. */
async function limits() {
	if (!(await hasListVotes())) return newestRule(`${t("lost.keeps")} ${t("lost.probation")}`);
	const ms = Number((await parameters())["register.probation_ms"].value);
	return [t("lost.listVotes"), ms > 0 && ` ${t("lost.rollVotes", { time: duration(ms) })}`];
}

/** @param {Entry} entry @param {NonNullable<typeof session.pending>} member */
async function pendingPage(entry, { acts }) {
	const due = acts.find(({ new_key }) => new_key === entry.account)?.due_ms ?? null;
	return [
		notice("good", h("strong", "", t("lost.canVote")), row(linkButton("/", t("toStart"), "primary"))),
		h("p", "", t("why.pending_key"), " ", t("lost.takesEffect", { time: moment(due) })),
		quiet(await limits()),
		backupCard(entry, "/"),
	];
}

const walletChoice = () =>
	uses().wallet && row(linkButton("/wallet", t("lost.wallet")));

async function begin() {
	const passkey = await passkeyChoice();
	const who = new Picker(t("lost.who"));
	return [
		await delayNotice(),
		walletChoice(),
		h(
			"div",
			"card",
			form(
				"lost",
				[who, quiet(t("lost.noName")), passkey.element],
				submit(t("lost.make")),
				() => makeKey(who.read()[0], passkey.read()),
			),
		),
	];
}

/** @param {Entry} entry @param {string} old */
async function request(entry, old) {
	const { account } = entry;
	const { genesisHash } = session.client;
	const [member, registrars, acts, proof] = await Promise.all([
		ask("member.get", { account: old }),
		ask("registrars.get"),
		replacementsOf(old),
		proofFor(session.client, entry, old),
	]);
	const act = acts.find((each) => each.new_key === account);
	if (act?.wallet && act.pending)
		return notice("info", t("wallet.recovering", { time: moment(act.due_ms) }));
	const insist = await mayInsist(acts, account);
	// A thief may have named the listed guardians, and they are not in charge of
	// a request from before they take over: SPEC members 4.3.
	const begunMs =
		act?.pending || insist
			? Math.min(
					...acts
						.filter((each) => each.new_key === account)
						.map((each) => Number(each.created_ms)),
				)
			: session.client.now();
	const fromMs = Number(member.guardians_from_ms);
	const changed = fromMs > begunMs;
	const helpers = changed ? [] : member.guardians;
	const hasHelpers = changed || helpers.length > 0 ||
		(registrars.members.length > 0 && !registrars.members.some(isVacancy));
	return [
		act?.state !== "delayed" && !act?.contested && !insist && (await delayNotice()),
		walletChoice(),
		card(
			"request",
			rich("act.replace", { name: nameOf(old, member.name) }),
			act?.state === "delayed"
				? notice("info", t("lost.approved", { time: moment(act.due_ms) }))
				: h("p", "", t(hasHelpers ? "lost.send" : "lost.nobody")),
			facts(
				[
					t("guardians.title"),
					helpers.length > 0 &&
						people(
							helpers.map((who) => who.account),
							helpers.map((who) => who.name),
						),
				],
				[
					t("register.registrars"),
					registrars.members.length > 0 &&
						people(registrars.members, registrars.members_names),
				],
			),
			changed &&
				notice("warn", t("guardians.changed", { time: moment(fromMs) })),
			requestBox(
				t("lost.request"),
				fullLink(`/recover/${old}/${account}/${genesisHash}/${proof}`),
			),
			keyCode(account),
		),
		card(
			"progress",
			t("filter.state"),
			act
				? [actLabels(act), facts(actDue(act))]
				: h("p", "", t("lost.noAnswer")),
			insist && notice("info", t("act.insist")),
			await recoveryRisks(old),
			fold(t("lost.effects"), quiet(await limits())),
		),
		backupCard(entry, "/lost"),
		row(linkButton("/lost/anew", t("me.another"))),
	];
}

/** @param {Route} route */
export default async function lost(route) {
	const { entry, me, replaced } = session;
	await loadMePhrases();
	if (isLostLink(route) && !hasAnswered(route)) return lostLinkPage(route);
	const heading = h("h1", "", t("lost.title"));
	if (!entry?.replaces || replaced || route.args[0] === "anew")
		return [heading, insecure() || (await begin())];
	if (me) await verifyKeyChange(entry.replaces, entry.account);
	if (me)
		return [
			heading,
			notice("good", t("lost.done"), " ", await limits()),
			me.guardians.length === 0 && link("/me/guardians", t("guardians.gone")),
			backupCard(entry, "/"),
			row(
				linkButton("/", t("toStart")),
				linkButton("/lost/anew", t("me.another")),
			),
		];
	if (session.pending) return [heading, await pendingPage(entry, session.pending)];
	return [heading, await request(entry, entry.replaces)];
}
