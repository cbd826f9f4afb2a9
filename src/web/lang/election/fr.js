// French, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
};
export default phrases;
