// The location of the app. A proxy may serve several networks under different
// paths of one host, and browsers share storage among all of those paths.

/** The path prefix without a final slash, such as "/vote"; empty at the root. */
export const BASE = location.pathname.replace(/\/+/g, "/").replace(/\/[^/]*$/, "");

/** Makes the name of a storage key, database, lock or channel specific to the
 * path prefix. At the root, the name is unchanged.
 * @param {string} name */
export const scoped = (name) => (BASE ? `${BASE}/ ${name}` : name);
