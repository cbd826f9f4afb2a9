// French, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Réservé aux membres",
	"private.what": "Seuls les membres de {name} peuvent consulter ce site.",
	"private.member": "Déjà membre ?",
	"private.memberHow": "Utilisez le navigateur avec lequel vous avez adhéré, ou connectez-vous ici avec votre fichier de clé ou votre clé d’accès.",
	"private.new": "Première visite ?",
	"private.newHow": "Ouvrez le lien d’invitation envoyé par votre organisation, ou demandez-lui une invitation.",
	"private.invitation": "Cette invitation ne fonctionne pas. Elle attend peut-être une approbation, a expiré ou a déjà servi. Si vous l’avez acceptée sur un autre appareil, connectez-vous avec votre fichier de clé. Sinon, contactez l’expéditeur.",
	"private.former": "La clé de cet appareil n’a pas accès au site. Soit votre adhésion a pris fin, soit la clé a été remplacée ou n’a jamais appartenu à un membre. Si cela vous surprend, contactez immédiatement un responsable du registre.",
	"private.badPass": "Le site n’a pas pu vérifier la clé de cet appareil. Son serveur est peut-être mal configuré. Envoyez les détails techniques à votre organisation.",
	"private.check": "Vérifier à nouveau",
	"private.unlock": "Continuer avec ma clé d’accès",
	"private.lostHow": "Demandez un lien de récupération à l’une de vos personnes de confiance ou à un responsable du registre, puis ouvrez-le sur cet appareil.",
	"private.lostOffer": "Ce membre a-t-il perdu sa clé ?",
	"private.lostSend": "Un membre sans clé ne peut pas consulter ce site. Il lui faut un lien de récupération pour en demander une nouvelle. Ce lien désigne le compte, mais ne donne aucun accès.",
	"private.lostWho": "Qui a perdu sa clé ?",
	"private.lostShow": "Afficher le lien de récupération",
	"private.lostLink": "Lien de récupération",
	"private.lostFor": "Ce lien concerne le compte {name}. Ne continuez que s’il s’agit du vôtre.",
	"private.lostReply": "Envoyez ce lien à vos personnes de confiance ou aux responsables du registre. Puis appelez-les ou rencontrez-les, et lisez-leur le code.",
	"private.lostWait": "Le site s’ouvrira sur cet appareil après leur approbation et un délai d’attente. D’ici là, cette page ne peut pas afficher l’avancement, mais ils le voient en ouvrant votre lien.",
	"private.feed": "Ces adresses sont personnelles : quiconque en possède une peut lire les titres et les dates des votes, ainsi que vos avis. Elles ne permettent pas de voter. Elles fonctionnent jusqu’au {time}, sauf si votre clé change ou si votre adhésion prend fin avant.",
	"private.noEmbed": "Ce site est réservé aux membres. Ses votes ne peuvent donc pas être affichés sur un autre site.",
	"private.invitationsGo": "Les liens d’invitation enregistrés sur cet appareil sont aussi supprimés. Ceux que vous avez envoyés restent valables.",
	"account.leaveWhat": "Vous perdez immédiatement l’accès à ce site, y compris aux votes en cours. Seul un vote des membres peut l’annuler.",
	"account.left": "Votre adhésion a pris fin.",
	"account.public": "Mon profil",
	"ballot.public": "Les votes ne sont pas secrets : tous les membres et les opérateurs du site peuvent voir le vôtre.",
	"name.hint": "Tous les membres voient votre nom. Si vous le modifiez, il reste dans les anciens enregistrements.",
	"propose.final": "Une proposition soumise n’est plus modifiable. Un brouillon reste modifiable, mais tous les membres peuvent aussi le lire.",
	"registrar.lost": "Le membre ouvre le lien de récupération et vous envoie une demande à approuver.",
};

export default phrases;
