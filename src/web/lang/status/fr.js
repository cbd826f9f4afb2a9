// French phrases on whether a ballot was counted.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"status.replaced": "Ce bulletin a été remplacé par un bulletin plus récent.",
	"status.not-counted": "Non compté",
	"status.unknown": "Non confirmé",
	"status.receiptLost": "Un bulletin de ce reçu a été accepté, mais n’est pas compté",
	"status.missing": "Le bulletin manque dans le vote. Le serveur a peut-être été restauré depuis une sauvegarde. Prévenez votre organisation.",
	"status.other-ballot": "Un autre bulletin de ce membre, peut-être antérieur, compte à sa place. Le serveur a peut-être été restauré depuis une sauvegarde.",
	"status.other-vote": "Le vote lui-même manque. Le serveur a peut-être été restauré depuis une sauvegarde. Prévenez votre organisation.",
	"status.no-result": "Le vote s’est terminé sans résultat. S’il est répété, votez à nouveau.",
	"status.old-checkpoint": "Le registre de ce serveur est antérieur au bulletin. Il rattrape son retard ou a perdu le bulletin. Vous pouvez revoter sans risque.",
	"status.old-key": "Le réseau n’a plus la clé qui a signé ce bulletin. Vérifiez votre bulletin sur la page de la proposition.",
	"status.unproven": "Remplacement non prouvé",
	"status.unsigned": "Le serveur compte un autre bulletin à la place, sans avoir prouvé que le membre l’a signé. Si personne n’a revoté, veuillez informer votre organisation.",
	"status.elsewhere": "Cet appareil n’a pas de reçu pour le bulletin ultérieur. S’il ne vient pas de vous, remplacez votre clé et informez votre organisation.",
	"status.signedBallots": "{signed} bulletins sur {all} sont signés par leurs votants ou mandataires.",
	"status.tooMany": "Les signatures n’ont pas été vérifiées, car ce vote est trop grand pour un navigateur.",
	"status.signedProxies": "{signed} voix déléguées sur {all} ont une délégation signée.",
	"status.lacksSignatures": "Les serveurs pourraient avoir falsifié les autres.",
	"status.signedText": "Les votants ont signé exactement ce texte, avec ses actions et ses options.",
	"status.unsignedText": "Tous les bulletins ne sont pas signés pour ce texte. Les serveurs pourraient l’avoir remplacé.",
	"status.rules": "Seuls les serveurs certifient les règles. Comparez-les à vos statuts et à la liste des membres : majorité {approval}, quorum {quorum} sur {base}.",
	"status.withdrawn": "Non comptés, car les serveurs ne certifient aucun accord de candidature :",
	"status.changedKeys": "Les serveurs certifient une clé ancienne ou en attente, comme après un changement d’appareil, pour :",
	"status.unverified": "Cet appareil n’a vérifié ni le résultat ni les éventuels gagnants, qui pourraient donc être faux.",
	"status.notRecounted": "Cet appareil n’a pas recompté l’élection.",
	"status.verifyResult": "Pour vérifier le résultat, téléchargez le procès-verbal complet et exécutez cette commande.",
	"status.weights": "Seuls les serveurs certifient le poids de chaque bulletin et la méthode de pondération. De faux poids pourraient changer le résultat.",
	"status.proven": "Le statut repose sur le registre du vote que ces serveurs ont signé le {time}.",
	"status.pruned": "Cet appareil a vérifié que ce bulletin compte pour ce membre. Le serveur ne conserve plus le reçu, mais un reçu enregistré reste vérifiable.",
	"status.yours": "Votre bulletin du {time} sur « {title} ».",
	"status.proxied": "{count} bulletin déposé par procuration sur « {title} ».|{count} bulletins déposés par procuration sur « {title} ».",
	"status.voteAgain": "Voter à nouveau",
	"status.dismiss": "Masquer",
};

export default phrases;
