// English phrases of a members-only site. Those without the prefix "private" replace
// phrases of ../en.js. The entrance's phrases are in ../me.
const phrases = {
	"private.invitationsGo": "The invitation links stored on this device are deleted too. Links that you have sent keep working.",
	"ballot.public": "Ballots are not secret: all members and the site’s operators can see how you voted.",
	"minutes.online": "Verify with a server of the network (members only: select your key with --read-as)",
};

export default phrases;
