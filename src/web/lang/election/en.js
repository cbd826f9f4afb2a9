// English texts for creating elections and showing their results.
const phrases = {
};
export default phrases;
