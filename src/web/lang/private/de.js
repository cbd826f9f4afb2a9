// German, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Nur für Mitglieder",
	"private.what": "Nur Mitglieder von {name} können diese Website lesen.",
	"private.invitation": "Diese Einladung ist benutzt, ersetzt, abgelaufen oder noch nicht bestätigt. Sind Sie nicht beigetreten, öffnen Sie Ihren neuesten Link oder fragen Sie den Absender.",
	"private.former": "Der Schlüssel auf diesem Gerät hat keinen Zugang. Entweder ist Ihre Mitgliedschaft beendet, oder der Schlüssel wurde ersetzt oder gehörte nie einem Mitglied. Wenn Sie das nicht erwartet haben, wenden Sie sich sofort an die Registerführung.",
	"private.restored": "Der Server wurde aus älteren Daten wiederhergestellt. Falls Sie nach {time} beigetreten sind, gingen Ihr Beitritt und Ihre Stimmen verloren: Öffnen Sie Ihren Einladungslink, und stimmen Sie erneut ab. Gilt der Link nicht mehr oder haben Sie seitdem Ihren Schlüssel ersetzt, wenden Sie sich an die Registerführung.",
	"private.appealOffer": "Geschah das gegen Ihren Willen?",
	"private.appealKey": "Ihr Konto hat einen neuen Schlüssel.",
	"private.appealLeft": "Ihre Mitgliedschaft wurde mit Ihrem Schlüssel beendet.",
	"private.appealHow": "Sie können bis {time} Einspruch erheben. Die Mitglieder stimmen dann über die Aufhebung ab, und bis zur Entscheidung können Sie die Website lesen.",
	"private.badPass": "Die Website konnte den Schlüssel dieses Geräts nicht prüfen. Vielleicht ist ihr Server falsch eingerichtet. Senden Sie die technischen Details an Ihre Organisation.",
	"private.check": "Erneut prüfen",
	"private.unlock": "Mit meinem Passkey fortfahren",
	"private.lostHow": "Bitten Sie eine Ihrer Vertrauenspersonen oder die Registerführung um einen Wiederherstellungslink, und öffnen Sie ihn auf diesem Gerät.",
	"private.lostReply": "Lassen Sie dies von der Registerführung oder Ihren Vertrauenspersonen scannen, oder senden Sie ihnen den Link und rufen Sie an. Lesen Sie dann den Code vor.",
	"private.feed": "Diese Adressen sind persönlich: Wer eine davon hat, kann Titel und Termine der Abstimmungen und Ihre Hinweise lesen. Abstimmen kann man damit nicht. Sie gelten bis {time}, sofern Ihr Schlüssel nicht vorher ersetzt wird oder Ihre Mitgliedschaft endet.",
	"private.invitationsGo": "Die auf diesem Gerät gespeicherten Einladungslinks werden ebenfalls gelöscht. Bereits versandte Links bleiben gültig.",
	"ballot.public": "Die Stimmen sind nicht geheim: Alle Mitglieder und die Betreiber der Website können sehen, wie Sie gestimmt haben.",
	"minutes.online": "Prüfen mit einem Server des Netzwerks (nur für Mitglieder: Wählen Sie Ihren Schlüssel mit --read-as)",
};

export default phrases;
