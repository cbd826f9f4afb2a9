// The location of the app. A proxy may serve several networks under different
// paths of one host, and browsers share storage among all of those paths.

/** The path prefix without a final slash, such as "/vote"; empty at the root. */
export const BASE = location.pathname.replace(/\/+/g, "/").replace(/\/[^/]*$/, "");

const SHARES_ROOT = `${BASE}/ shares-root`;

function sharesRoot() {
	try {
		return localStorage.getItem(SHARES_ROOT) !== null;
	} catch {
		return false;
	}
}

/** Makes the name of a storage key, database, lock or channel specific to the
 * path prefix. At the root, the name is unchanged.
 * @param {string} name */
export const scoped = (name) => (BASE && !sharesRoot() ? `${BASE}/ ${name}` : name);

/** Switches to the storage of the root path if that belongs to the same network.
 * Earlier releases stored members' keys there, whatever the path.
 * @param {string} genesisHash */
export function adoptRootStorage(genesisHash) {
	try {
		if (!BASE || localStorage.getItem("network") !== JSON.stringify(genesisHash))
			return false;
		localStorage.setItem(SHARES_ROOT, "");
		return true;
	} catch {
		return false;
	}
}
