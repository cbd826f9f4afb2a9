// German, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.invitationsGo": "Die auf diesem Gerät gespeicherten Einladungslinks werden ebenfalls gelöscht. Bereits versandte Links bleiben gültig.",
	"ballot.public": "Die Stimmen sind nicht geheim: Alle Mitglieder und die Betreiber der Website können sehen, wie Sie gestimmt haben.",
	"minutes.online": "Prüfen mit einem Server des Netzwerks (nur für Mitglieder: Wählen Sie Ihren Schlüssel mit --read-as)",
};

export default phrases;
