// The app's access to its site. The code for a members-only site is in private/, and
// is enabled when the site first requires a pass.
import { BASE } from "./base.js";
import { recall } from "./storage.js";
import { WatchedAccess } from "./transport.js";

export const access = new WatchedAccess(BASE, recall("network"));

export const privateSite = {
	/** Set only on a members-only site.
	 * @type {typeof import("../private/index.js") | undefined} */
	parts: undefined,
	/** Whether the site refuses this device. */
	isLocked: false,
};
