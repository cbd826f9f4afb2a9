// German, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Nur für Mitglieder",
	"private.what": "Nur Mitglieder von {name} können diese Website lesen.",
	"private.member": "Schon Mitglied?",
	"private.memberHow": "Verwenden Sie den Browser, mit dem Sie beigetreten sind, oder melden Sie sich hier mit Ihrer Schlüsseldatei oder Ihrem Passkey an.",
	"private.new": "Neu hier?",
	"private.newHow": "Öffnen Sie den Einladungslink, den Ihre Organisation Ihnen geschickt hat, oder bitten Sie dort um eine Einladung.",
	"private.invitation": "Diese Einladung funktioniert nicht. Vielleicht ist sie noch nicht bestätigt, abgelaufen oder schon benutzt. Wenn Sie sie auf einem anderen Gerät angenommen haben, melden Sie sich mit Ihrer Schlüsseldatei an. Wenden Sie sich sonst an den Absender.",
	"private.former": "Der Schlüssel auf diesem Gerät hat keinen Zugang. Entweder ist Ihre Mitgliedschaft beendet, oder der Schlüssel wurde ersetzt oder gehörte nie einem Mitglied. Wenn Sie das nicht erwartet haben, wenden Sie sich sofort an die Registerführung.",
	"private.badPass": "Die Website konnte den Schlüssel dieses Geräts nicht prüfen. Vielleicht ist ihr Server falsch eingerichtet. Senden Sie die technischen Details an Ihre Organisation.",
	"private.check": "Erneut prüfen",
	"private.unlock": "Mit meinem Passkey fortfahren",
	"private.lostHow": "Bitten Sie eine Ihrer Vertrauenspersonen oder die Registerführung um einen Wiederherstellungslink, und öffnen Sie ihn auf diesem Gerät.",
	"private.lostOffer": "Hat dieses Mitglied den Schlüssel verloren?",
	"private.lostSend": "Ein Mitglied ohne Schlüssel kann diese Website nicht lesen und braucht einen Wiederherstellungslink, um einen neuen zu beantragen. Der Link nennt das Konto, gibt aber keinen Zugang.",
	"private.lostWho": "Wer hat den Schlüssel verloren?",
	"private.lostShow": "Wiederherstellungslink anzeigen",
	"private.lostLink": "Wiederherstellungslink",
	"private.lostFor": "Dieser Link gilt für das Konto {name}. Fahren Sie nur fort, wenn Sie das sind.",
	"private.lostReply": "Senden Sie diesen Link an Ihre Vertrauenspersonen oder die Registerführung. Rufen Sie sie dann an oder treffen Sie sie, und lesen Sie den Code vor.",
	"private.lostWait": "Nach der Bestätigung und einer Wartefrist öffnet sich die Website auf diesem Gerät. Bis dahin kann diese Seite den Stand nicht anzeigen. Die Empfänger sehen ihn, wenn sie Ihren Link öffnen.",
	"private.feed": "Diese Adressen sind persönlich: Wer eine davon hat, kann Titel und Termine der Abstimmungen und Ihre Hinweise lesen. Abstimmen kann man damit nicht. Sie gelten bis {time}, sofern Ihr Schlüssel nicht vorher ersetzt wird oder Ihre Mitgliedschaft endet.",
	"private.noEmbed": "Diese Website ist nur für Mitglieder. Ihre Abstimmungen lassen sich daher nicht auf einer anderen Website zeigen.",
	"private.invitationsGo": "Die auf diesem Gerät gespeicherten Einladungslinks werden ebenfalls gelöscht. Bereits versandte Links bleiben gültig.",
	"account.leaveWhat": "Sie verlieren sofort den Zugang zu dieser Website, auch zu laufenden Abstimmungen. Nur eine Abstimmung der Mitglieder kann das rückgängig machen.",
	"account.left": "Ihre Mitgliedschaft ist beendet.",
	"account.public": "Mein Profil",
	"ballot.public": "Die Stimmen sind nicht geheim: Alle Mitglieder und die Betreiber der Website können sehen, wie Sie gestimmt haben.",
	"name.hint": "Alle Mitglieder sehen Ihren Namen. Wenn Sie ihn später ändern, bleibt er in älteren Einträgen erhalten.",
	"propose.final": "Ein eingereichter Antrag lässt sich nicht mehr ändern. Ein Entwurf lässt sich ändern, ist aber ebenfalls für alle Mitglieder lesbar.",
	"registrar.lost": "Das Mitglied öffnet den Wiederherstellungslink und sendet Ihnen eine Anfrage zur Bestätigung.",
};

export default phrases;
