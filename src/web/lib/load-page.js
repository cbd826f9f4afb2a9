// Loader for the modules in pages/. In the bundle, bundle.sh replaces this file
// with a table of all pages.

/** @param {string} name
 * @returns {Promise<import("../parts/page.js").View>} */
export const loadPage = (name) => import(`../pages/${name}.js`);
