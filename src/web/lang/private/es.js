// Spanish, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.invitationsGo": "También se borran los enlaces de invitación guardados en este dispositivo. Los que ya envió siguen funcionando.",
	"ballot.public": "Los votos no son secretos: todos los miembros y los operadores del sitio pueden ver qué votó.",
	"minutes.online": "Verificar con un servidor de la red (solo para miembros: elija su clave con --read-as)",
};

export default phrases;
