// German phrases on whether a ballot was counted.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"status.replaced": "Diese Stimme wurde durch eine spätere ersetzt.",
	"status.not-counted": "Nicht gezählt",
	"status.unknown": "Nicht bestätigt",
	"status.receiptLost": "Eine Stimme dieser Quittung wurde angenommen, wird aber nicht gezählt",
	"status.missing": "Die Stimme fehlt in der Abstimmung. Der Server wurde vielleicht aus einer Sicherung wiederhergestellt. Bitte informieren Sie Ihre Organisation.",
	"status.other-ballot": "Stattdessen zählt eine andere, womöglich frühere Stimme für dieses Mitglied. Der Server wurde vielleicht aus einer Sicherung wiederhergestellt.",
	"status.other-vote": "Die Abstimmung selbst fehlt. Der Server wurde vielleicht aus einer Sicherung wiederhergestellt. Bitte informieren Sie Ihre Organisation.",
	"status.no-result": "Die Abstimmung endete ohne Ergebnis. Wird sie wiederholt, stimmen Sie erneut ab.",
	"status.old-checkpoint": "Der Stand dieses Servers ist älter als die Stimme. Er holt gerade auf oder hat die Stimme verloren. Erneut abzustimmen schadet nicht.",
	"status.old-key": "Das Netzwerk kennt den Schlüssel dieser Stimme nicht mehr. Prüfen Sie Ihre Stimme auf der Seite der Abstimmung.",
	"status.unproven": "Ersetzung nicht belegt",
	"status.unsigned": "Der Server zählt stattdessen eine andere Stimme, hat aber nicht belegt, dass das Mitglied sie unterschrieben hat. Falls niemand erneut abgestimmt hat, informieren Sie bitte Ihre Organisation.",
	"status.elsewhere": "Dieses Gerät hat keine Quittung für die spätere Stimme. Falls sie nicht von Ihnen stammt, ersetzen Sie Ihren Schlüssel und informieren Sie Ihre Organisation.",
	"status.signedBallots": "{signed} von {all} Stimmzetteln sind von den Abstimmenden oder ihrer Vertretung unterschrieben.",
	"status.tooMany": "Die Unterschriften wurden nicht geprüft, weil diese Abstimmung für einen Browser zu groß ist.",
	"status.signedProxies": "Für {signed} von {all} übertragenen Stimmen ist die Übertragung unterschrieben.",
	"status.lacksSignatures": "Die übrigen könnten die Server gefälscht haben.",
	"status.signedText": "Die Abstimmenden haben genau diesen Text mit seinen Aktionen und Optionen unterschrieben.",
	"status.unsignedText": "Nicht jeder Stimmzettel ist für diesen Text unterschrieben. Die Server könnten ihn ausgetauscht haben.",
	"status.rules": "Die Regeln bestätigen nur die Server. Vergleichen Sie sie mit Satzung und Mitgliederliste: Mehrheit {approval}, Quorum {quorum} von {base}.",
	"status.withdrawn": "Nicht gezählt, weil die Server keine Zustimmung zur Kandidatur bestätigen:",
	"status.changedKeys": "Die Server bestätigen einen früheren oder vorläufigen Schlüssel, wie nach einem Gerätewechsel, für:",
	"status.unverified": "Dieses Gerät hat weder das Ergebnis noch etwaige Gewinner geprüft. Sie könnten falsch sein.",
	"status.notRecounted": "Dieses Gerät hat die Wahl nicht neu ausgezählt.",
	"status.verifyResult": "Um das Ergebnis zu prüfen, laden Sie das vollständige Protokoll herunter und führen Sie diesen Befehl aus:",
	"status.weights": "Das Gewicht jedes Stimmzettels und die Art der Gewichtung bestätigen nur die Server. Falsche Gewichte könnten das Ergebnis ändern.",
	"status.proven": "Der Status beruht auf der Aufzeichnung, die diese Server unterschrieben haben, Stand {time}.",
	"status.pruned": "Dieses Gerät hat geprüft, dass diese Stimme für das Mitglied zählt. Der Server speichert die Quittung nicht mehr; eine gespeicherte Quittung lässt sich weiterhin prüfen.",
	"status.yours": "Ihre Stimme vom {time} zu „{title}“.",
	"status.proxied": "{count} Stimme, die Sie in Vertretung zu „{title}“ abgegeben haben.|{count} Stimmen, die Sie in Vertretung zu „{title}“ abgegeben haben.",
	"status.voteAgain": "Erneut abstimmen",
	"status.dismiss": "Ausblenden",
};

export default phrases;
