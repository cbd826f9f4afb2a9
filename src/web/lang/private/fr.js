// French, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.invitationsGo": "Les liens d’invitation enregistrés sur cet appareil sont aussi supprimés. Ceux que vous avez envoyés restent valables.",
	"ballot.public": "Les votes ne sont pas secrets : tous les membres et les opérateurs du site peuvent voir le vôtre.",
	"minutes.online": "Vérifier avec un serveur du réseau (réservé aux membres : choisissez votre clé avec --read-as)",
};

export default phrases;
