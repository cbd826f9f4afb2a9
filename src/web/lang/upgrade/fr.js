// French phrases of the proposal for the newest protocol version.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"upgrade.title": "Activer la version {version} du protocole",
	"upgrade.lead": "Notre réseau passe aux règles de vote les plus récentes. C’est irréversible. Les opérateurs doivent d’abord mettre à jour tous les serveurs.",
	"upgrade.changes": "Règles qui changent",
	"upgrade.lockouts": "Cas qui pourraient bloquer des membres",
	"upgrade.noLockout": "Aucun cas n’a été trouvé.",
	"change.closed_votes": "Les bulletins des votes terminés sont archivés. Le réseau attend que tous ces votes soient archivés.",
	"change.byte_budget": "Chaque compte ne peut envoyer qu’une quantité limitée de données.",
	"change.halts": "Une panne du réseau prolonge les votes et les délais en cours.",
	"change.probation": "Les nouveaux membres et les clés récupérées attendent avant de voter sur le registre.",
	"change.roles_end": "Les anciens membres perdent leurs sièges, leurs délégations et les invitations inutilisées qu’ils ont émises.",
	"change.winner_support": "Pour remporter un paiement ou un siège, il faut un soutien minimal, même dans les élections déjà ouvertes.",
	"change.withdrawal_rounds": "Les retraits partent une fois par heure, et un compte peut en avoir trois en attente. Le réseau inscrit moins souvent son état sur la chaîne.",
	"change.trustees": "Les serveurs peuvent être dépositaires des votes scellés et secrets. Les opérateurs doivent donc exclure les clés de dépositaire de leurs copies.",
	"change.thresholds": "L’effet d’une proposition détermine la majorité requise. Un paiement doit aussi respecter les règles des paiements. Modifier les règles d’un sujet relève des règles de ce sujet, et une règle commune, de celles des statuts.",
	"change.gaps": "Si les serveurs sont restaurés à partir de données anciennes, les délais en cours recommencent, et les propositions qui pourraient payer deux fois expirent.",
	"change.token_supply": "L’offre totale est lue dans le jeton, ce qui peut changer le quorum. Un vote est annulé si son relevé du jeton est perdu.",
	"change.list_votes": "Tout membre inscrit vote sur les résolutions et les fonctions nommées, et compte dans leur quorum, même si l’invitation a expiré.",
	"change.waiting_results": "Une résolution ou l’élection à une fonction nommée peut attendre les recours. Une candidature sans rivale doit obtenir la majorité.",
	"change.meeting_elections": "Une assemblée peut pourvoir une fonction nommée à tout moment. Avec la protection des membres, une seconde assemblée n’a pas besoin de quorum.",
	"change.early_end": "Une modification des statuts peut faire cesser un vote dès que les voix restantes ne peuvent plus changer le résultat.",
	"lockout.expired_invitations": "Les invitations expirées compteront dans le quorum des élections aux fonctions nommées : {count}. Retirez d’abord celles des personnes qui ne sont pas membres.",
	"lockout.quorum": "Aucun vote récent n’a atteint le quorum de {quorum} et l’éventuel minimum en jetons pour « {type} » ; la meilleure participation a été de {turnout}. S’il est hors d’atteinte, abaissez-le d’abord, car il faudra ensuite cette même participation pour l’abaisser.",
	"lockout.council": "Les anciens membres perdent leurs sièges : le conseil aura {count} des {limit} approbations nécessaires. Remplacez-les d’abord.",
	"lockout.registrars": "Les anciens membres perdent leurs sièges : les responsables du registre auront {count} des {limit} approbations nécessaires. Remplacez-les d’abord.",
	"lockout.validators": "La version actuelle n’attend pas les serveurs : le réseau s’arrête s’ils ne sont pas mis à jour à temps. Demandez aux opérateurs de tous les mettre à jour d’abord.",
};

export default phrases;
