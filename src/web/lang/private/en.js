// English phrases of a members-only site. Those without the prefix "private" replace
// phrases of ../en.js.
const phrases = {
	"private.title": "Members only",
	"private.what": "Only members of {name} can read this site.",
	"private.invitation": "This invitation has been used or replaced, has expired or awaits approval. If you have not joined, use your newest link or contact the sender.",
	"private.former": "The key on this device has no access. Either your membership has ended, or the key was replaced or never belonged to a member. If you did not expect this, contact a registrar immediately.",
	"private.restored": "The server was restored from older data. If you joined after {time}, your joining and your ballots were lost: open your invitation link and vote again. If the link fails, or you replaced your key after that time, contact a registrar.",
	"private.appealOffer": "Did this happen against your will?",
	"private.appealKey": "Your account has a new key.",
	"private.appealLeft": "Your membership was ended with your key.",
	"private.appealHow": "You can appeal until {time}. The members then vote on undoing this, and you can read the site until they have decided.",
	"private.badPass": "The site could not verify this device’s key. Its server may be set up incorrectly. Send the technical details to your organisation.",
	"private.check": "Check again",
	"private.unlock": "Continue with my passkey",
	"private.lostHow": "Ask one of your guardians or a registrar for a recovery link, and open it on this device.",
	"private.lostReply": "Let a registrar or your guardians scan this, or send them the link and call them. Then read out the code.",
	"private.feed": "These addresses are personal: anybody who has one can read the titles and dates of votes, and your notices. They cannot be used to vote. They work until {time}, unless your key or your membership ends earlier.",
	"private.invitationsGo": "The invitation links stored on this device are deleted too. Links that you have sent keep working.",
	"ballot.public": "Ballots are not secret: all members and the site’s operators can see how you voted.",
	"minutes.online": "Verify with a server of the network (members only: select your key with --read-as)",
};

export default phrases;
