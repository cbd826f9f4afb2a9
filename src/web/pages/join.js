// Invitation page: #/join/SEED/GENESIS_HASH[/NAME].
import { agendaOf } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { keyFor, listKeys, needsBackup } from "../lib/keyring.js";
import { derivedKeyFor, proofFor } from "../lib/passkey.js";
import { fullLink, holdInvitation, isKey, reload } from "../lib/route.js";
import { checkLink, findMember, session, useKey } from "../lib/session.js";
import { communityName } from "../lib/site.js";
import { nameSuffix, suggestedName } from "../lib/suggested-name.js";
import { rich, t } from "../lib/words.js";
import { autosave, forgetInput } from "../parts/autosave.js";
import {
	button,
	fold,
	linkButton,
	nameOf,
	notice,
	quiet,
	row,
	said,
} from "../parts/basics.js";
import { contactLine } from "../parts/community.js";
import { evictionWarning, homeScreenHint } from "../parts/eviction.js";
import { form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { saveKeyCard } from "../parts/keyfile.js";
import { nameField } from "../parts/name.js";
import { newerRow } from "../parts/newer.js";
import { passkeyChoice } from "../parts/passkey.js";
import { shareBox } from "../parts/share.js";
import { keyFromSeed } from "../protocol/keys.js";
import { isPlaceholder } from "../protocol/newer.js";

/** @import { Route } from "../lib/route.js" */
/** @import { Key } from "../protocol/keys.js" */

/** @param {string} account */
function enter(account) {
	useKey(account);
	holdInvitation([]);
	reload(t("join.welcome"));
}

/** The link of `bcai-gov setup` has the key of the first registrar, which
 * replaces itself (SPEC members 4.5). The name comes first, so that the link still
 * works if the name is refused.
 * @param {Key} first @param {{ key: string, proof: string, name: string }} own */
async function takeOver(first, { key, proof, name }) {
	const { client } = session;
	if (name && (await findMember(first.account))?.name !== name)
		await client.send(first, { set_name: { name } });
	await client.send(first, {
		register_act: { kind: "replace", member: first.account, key, proof },
	});
}

/** Accepts the invitation. The new key is stored before it is sent to the
 * network.
 * @param {Key} invitation @param {string} name @param {boolean} withPasskey
 * @param {boolean} isFirst */
async function accept(invitation, name, withPasskey, isFirst) {
	const { client } = session;
	const invited = invitation.account;
	// An attempt whose answer was lost may have succeeded.
	for (const made of await listKeys())
		if (made.invitation === invited && (await findMember(made.account)))
			return enter(made.account);
	const entry = await (withPasskey
		? derivedKeyFor(client, name, "invitation", invited)
		: keyFor("invitation", invited));
	const { account } = entry;
	const proof = await proofFor(client, entry, invited);
	const own = { key: account, proof, name };
	await (isFirst ? takeOver(invitation, own) : client.send(invitation, { accept: own }));
	enter(account);
}

/** @param {string} account whose invitation it was */
async function used(account) {
	const mine = (await listKeys()).some((entry) => entry.account === account);
	return mine
		? notice(
				"good",
				t("join.yours"),
				row(button(t("continue"), () => enter(account), "primary")),
			)
		: notice(
				"warn",
				t("join.used"),
				contactLine(),
				row(
					linkButton("/key", t("signIn")),
					linkButton("/lost", t("lost.title")),
				),
			);
}

/** Offers the full link for another browser. A mail app's "open in browser"
 * would pass on the current URL, which no longer contains the secret.
 * @param {string} seed @param {string} name */
const elsewhere = (seed, name) =>
	fold(
		t("join.elsewhere"),
		shareBox(
			t("link"),
			fullLink(`/join/${seed}/${session.client.genesisHash}${nameSuffix(name)}`),
		),
	);

/** Notices about the votes that are already open. An invitation has voting
 * power in those in which it can vote once it is accepted: SPEC members 7.4.
 * @param {string} invitation */
async function openVotes(invitation) {
	const agenda = await agendaOf(invitation);
	const votes = agenda.filter(({ state }) => state === "voting");
	const count = votes.filter(({ own }) => BigInt(own?.weight ?? 0) > 0n).length;
	const missed = votes.length - count;
	return [
		count > 0 && notice("info", t("join.canVote", { count })),
		missed > 0 && notice("warn", t("join.cannotVote", { count: missed })),
		...agenda.filter(isPlaceholder).map(newerRow),
	];
}

/** @param {string} seed @param {string} suggested a name, or "" */
async function offer(seed, suggested) {
	const invitation = await keyFromSeed(seed);
	const invited = await findMember(invitation.account);
	if (!invited)
		return notice(
			"warn",
			t("join.unknown"),
			contactLine(),
			row(button(t("again"), () => reload())),
		);
	if (invited.former_key) return used(invited.account);
	const isFirst = invited.registrar && !invited.invited_by;
	if (invited.state !== (isFirst ? "member" : "invited"))
		return notice("warn", t("error.invitation_void"), contactLine());
	const name = nameField(suggested);
	const passkey = await passkeyChoice();
	const fields = h("div", "stack", name.element, passkey.element);
	autosave(fields, `invitation ${invitation.account}`);
	return h(
		"div",
		"card",
		h(
			"p",
			"",
			rich(isFirst ? "join.first" : "join.by", {
				name: nameOf(invited.invited_by ?? "", invited.invited_by_name),
				network: h("strong", "", said(communityName())),
			}),
		),
		await openVotes(invitation.account),
		session.me && notice("warn", t("join.second")),
		form(
			"join",
			[
				fields,
				evictionWarning(passkey.element ? "new" : "newFile"),
				quiet(t("join.key"), " ", t("ballot.public")),
			],
			submit(t("join.accept")),
			async () => {
				await accept(invitation, name.read(), passkey.read(), isFirst);
				forgetInput(fields);
			},
		),
		elsewhere(seed, suggested),
	);
}

/** @param {Route} route */
export default async function join({ args: [seed, network, name] }) {
	const heading = h("h1", "", t("join.title"));
	if (!isSecureContext) return [heading, insecure()];
	if (!seed && session.entry && session.me)
		return [
			h("h1", "", t("join.last")),
			saveKeyCard(session.entry),
			homeScreenHint(),
			!needsBackup(session.entry) && row(linkButton("/", t("join.later"))),
		];
	checkLink(network, isKey(seed));
	return [heading, await offer(seed, suggestedName(name))];
}
