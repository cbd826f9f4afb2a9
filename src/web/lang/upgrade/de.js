// German phrases of the proposal for the newest protocol version.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"upgrade.title": "Protokollversion {version} aktivieren",
	"upgrade.lead": "Unser Netzwerk wechselt zu den neuesten Abstimmungsregeln. Das lässt sich nicht rückgängig machen. Die Betreiber müssen zuerst alle Server aktualisieren.",
	"upgrade.changes": "Regeln, die sich ändern",
	"upgrade.lockouts": "Fälle, die Mitglieder aussperren könnten",
	"upgrade.noLockout": "Es wurde kein solcher Fall gefunden.",
	"change.closed_votes": "Die Stimmen beendeter Abstimmungen werden archiviert. Das Netzwerk pausiert, bis alle beendeten Abstimmungen archiviert sind.",
	"change.byte_budget": "Jedes Konto kann nur eine begrenzte Datenmenge senden.",
	"change.halts": "Ein Ausfall des Netzwerks verlängert laufende Abstimmungen und Fristen.",
	"change.probation": "Neue Mitglieder und wiederhergestellte Schlüssel müssen warten, bevor sie über das Register abstimmen.",
	"change.roles_end": "Ehemalige Mitglieder verlieren ihre Sitze, ihre Delegationen und die ungenutzten Einladungen, die sie ausgestellt haben.",
	"change.winner_support": "Wer eine Zahlung oder einen Sitz gewinnt, braucht eine Mindestunterstützung, auch in schon laufenden Wahlen.",
	"change.withdrawal_rounds": "Abhebungen werden stündlich gesendet, und ein Konto kann drei offene haben. Das Netzwerk hält seinen Stand seltener auf der Blockchain fest.",
	"change.trustees": "Server können Treuhandserver versiegelter und geheimer Abstimmungen sein. Die Betreiber müssen die Treuhandschlüssel deshalb aus ihren Kopien weglassen.",
	"change.thresholds": "Die Wirkung eines Antrags bestimmt die nötige Mehrheit. Eine Zahlung muss auch die Regeln für Zahlungen erfüllen. Für geänderte Regeln eines Themas gelten dessen Regeln, für gemeinsame Regeln die der Satzung.",
	"change.gaps": "Werden die Server aus älteren Daten wiederhergestellt, beginnen laufende Fristen neu, und Anträge, die doppelt zahlen könnten, verfallen.",
	"change.token_supply": "Die Gesamtmenge wird vom Token gelesen, was das Quorum ändern kann. Eine Abstimmung wird abgebrochen, wenn ihre Ablesung des Tokens verloren geht.",
	"change.list_votes": "Jedes eingetragene Mitglied stimmt über Beschlüsse und benannte Ämter ab und zählt für deren Quorum, auch wenn die Einladung abgelaufen ist.",
	"change.waiting_results": "Ein Beschluss oder die Wahl eines benannten Amts kann auf Einsprüche warten. Wer ohne Gegenkandidatur antritt, braucht eine Mehrheit.",
	"change.meeting_elections": "Eine Versammlung kann ein benanntes Amt jederzeit wählen. Mit Mitgliederschutz braucht eine zweite Versammlung kein Quorum.",
	"change.early_end": "Ein Satzungsantrag kann festlegen, dass Abstimmungen enden, sobald die übrigen Stimmen das Ergebnis nicht mehr ändern können.",
	"lockout.expired_invitations": "Abgelaufene Einladungen zählen künftig für das Quorum bei Wahlen benannter Ämter: {count}. Widerrufen Sie zuerst die Einladungen von Personen, die keine Mitglieder sind.",
	"lockout.quorum": "Keine jüngere Abstimmung hat für „{type}“ das Quorum von {quorum} und ein etwaiges Token-Minimum erreicht; die beste Beteiligung war {turnout}. Ist das unerreichbar, senken Sie es zuerst, denn später braucht das Senken dieselbe Beteiligung.",
	"lockout.council": "Ehemalige Mitglieder verlieren ihre Sitze, sodass der Notfallrat nur {count} der nötigen {limit} Zustimmungen hat. Ersetzen Sie diese Mitglieder zuerst.",
	"lockout.registrars": "Ehemalige Mitglieder verlieren ihre Sitze, sodass die Registerführung nur {count} der nötigen {limit} Zustimmungen hat. Ersetzen Sie diese Mitglieder zuerst.",
	"lockout.validators": "Die jetzige Version wartet nicht auf die Server. Das Netzwerk bleibt stehen, wenn sie nicht rechtzeitig aktualisiert sind. Bitten Sie die Betreiber, zuerst alle Server zu aktualisieren.",
};

export default phrases;
