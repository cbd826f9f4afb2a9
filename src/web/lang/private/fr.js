// French, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Réservé aux membres",
	"private.what": "Seuls les membres de {name} peuvent consulter ce site.",
	"private.invitation": "Cette invitation a servi, a été remplacée, a expiré ou attend une approbation. Si vous n’êtes pas inscrit, utilisez votre dernier lien ou contactez l’expéditeur.",
	"private.former": "La clé de cet appareil n’a pas accès au site. Soit votre adhésion a pris fin, soit la clé a été remplacée ou n’a jamais appartenu à un membre. Si cela vous surprend, contactez immédiatement un responsable du registre.",
	"private.restored": "Le serveur a été restauré à un état antérieur. Si vous avez adhéré après le {time}, votre adhésion et vos votes sont perdus. Ouvrez votre lien d’invitation et votez à nouveau. Si le lien échoue ou si vous avez remplacé votre clé depuis, contactez un responsable du registre.",
	"private.appealOffer": "Cela s’est-il produit contre votre gré ?",
	"private.appealKey": "Votre compte a une nouvelle clé.",
	"private.appealLeft": "Votre adhésion a été résiliée avec votre clé.",
	"private.appealHow": "Vous pouvez faire un recours jusqu’au {time}. Les membres voteront alors sur l’annulation, et vous pourrez lire le site jusqu’à leur décision.",
	"private.badPass": "Le site n’a pas pu vérifier la clé de cet appareil. Son serveur est peut-être mal configuré. Envoyez les détails techniques à votre organisation.",
	"private.check": "Vérifier à nouveau",
	"private.unlock": "Continuer avec ma clé d’accès",
	"private.lostHow": "Demandez un lien de récupération à l’une de vos personnes de confiance ou à un responsable du registre, puis ouvrez-le sur cet appareil.",
	"private.lostReply": "Faites scanner ceci par un responsable du registre ou vos personnes de confiance, ou envoyez-leur le lien et appelez-les. Lisez-leur ensuite le code.",
	"private.feed": "Ces adresses sont personnelles : quiconque en possède une peut lire les titres et les dates des votes, ainsi que vos avis. Elles ne permettent pas de voter. Elles fonctionnent jusqu’au {time}, sauf si votre clé change ou si votre adhésion prend fin avant.",
	"private.invitationsGo": "Les liens d’invitation enregistrés sur cet appareil sont aussi supprimés. Ceux que vous avez envoyés restent valables.",
	"ballot.public": "Les votes ne sont pas secrets : tous les membres et les opérateurs du site peuvent voir le vôtre.",
	"minutes.online": "Vérifier avec un serveur du réseau (réservé aux membres : choisissez votre clé avec --read-as)",
};

export default phrases;
