// English texts for ballots and consent in elections.
const phrases = {
};
export default phrases;
