// English phrases on whether a ballot was counted.
const phrases = {
	"status.replaced": "This ballot was replaced by a later one.",
	"status.not-counted": "Not counted",
	"status.unknown": "Not confirmed",
	"status.receiptLost": "A ballot in this receipt was accepted, but is not counted",
	"status.missing": "The ballot is missing from the vote. The server may have been restored from a backup. Please inform your organisation.",
	"status.other-ballot": "Another ballot for this member counts instead, possibly an earlier one. The server may have been restored from a backup.",
	"status.other-vote": "The vote itself is missing. The server may have been restored from a backup. Please inform your organisation.",
	"status.no-result": "The vote ended without a result. If it is repeated, vote again.",
	"status.old-checkpoint": "This server’s record is older than the ballot. The server is catching up, or has lost the ballot. Voting again does no harm.",
	"status.old-key": "The network no longer has the key that signed this ballot. Check your ballot on the proposal’s page.",
	"status.unsigned": "The server counts another ballot instead, but has not proven that the member signed it. If nobody voted again, please inform your organisation.",
	"status.elsewhere": "This device has no receipt for the later ballot. If you did not cast it, replace your key and inform your organisation.",
	"status.signedBallots": "{signed} of {all} ballots are signed by their voters or proxies.",
	"status.signedProxies": "{signed} of {all} delegated votes have signed delegations.",
	"status.lacksSignatures": "The servers could have forged the others.",
	"status.otherKeys": "Votes that rely on a former or pending key: {number}.",
	"status.proven": "The status is based on the vote’s record, as those servers signed it on {time}.",
	"status.pruned": "This device has checked that this ballot counts for the voter. The server no longer stores its receipt, but a saved receipt can still be checked.",
	"status.yours": "Your ballot of {time} on “{title}”.",
	"status.proxied": "{count} ballot that you cast as a proxy on “{title}”.|{count} ballots that you cast as a proxy on “{title}”.",
	"status.voteAgain": "Vote again",
	"status.dismiss": "Dismiss",
};

export default phrases;
