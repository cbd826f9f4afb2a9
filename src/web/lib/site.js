// The community's presentation, from the node's settings, and the features that
// its network uses. Neither is verified, so they affect only the display.

/** @import { Access } from "../protocol/access.js" */
/** @import { Client } from "./session.js" */

/** @typedef {"name" | "logo" | "welcome" | "contact" | "privacy_url" | "access"} Setting */

/** @type {Partial<Record<Setting, string | null>>} */
export const site = {};

const features = {
	tokens: true,
	chains: true,
	treasury: true,
	wallet: false,
	stake: true,
	council: true,
	register: true,
};
let networkName = location.host;

export const communityName = () => site.name || networkName;

/** The features in use. Menus and forms omit the others. */
export const uses = () => features;

/** Loads the settings. The app works without them, so a failure is ignored.
 * @param {Access} [access] for the settings that only members may read
 * @returns the response's headers, if it succeeded */
export async function loadSite(access) {
	try {
		const response = await (access?.fetch("/site.json", { cache: "no-store" }) ??
			fetch("site.json"));
		if (!response.ok) return null;
		Object.assign(site, await response.json());
		return response.headers;
	} catch {
		// The network name and the default icon are shown.
		return null;
	}
}

/** Sets the features that every page needs.
 * @param {Client} client */
export function setBasicFeatures(client) {
	networkName = client.chainId;
	features.tokens = !client.network.oneVoteEach;
	features.stake = !client.token;
	features.register = !features.tokens;
}

/** Loads the features that a vote can add or remove.
 * @param {typeof import("./session.js").ask} ask */
export async function loadFeatures(ask) {
	const [council, chains, registrars] = await Promise.all([
		ask("council.get"),
		ask("chain.status"),
		features.register ? null : ask("registrars.get"),
	]);
	features.chains = chains.some((chain) => !chain.anchor_only);
	features.wallet = features.tokens && features.stake && features.chains;
	// Forfeited deposits go to the treasury, even without a chain.
	features.treasury = features.chains || (features.tokens && features.stake);
	features.council = council.members.length > 0 || council.acts > 0;
	features.register ||= Boolean(registrars?.members.length || registrars?.acts);
}
