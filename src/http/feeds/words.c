#include "http/feeds/words.h"

#include <string.h>

static const struct words LANGUAGES[] = {
	{
		.tag = "en",
		.advisory_result = "Advisory result: ",
		.advisory_passed = "Advisory result, passed: ",
		.advisory_rejected = "Advisory result, rejected: ",
		.advisory = "The result is advisory, because too few members "
			    "attended.",
		.meeting = "Notice of meeting: ",
		.meeting_planned = "A meeting needs your approval: ",
		.approve_until = "The plan expires unless enough conveners "
				 "approve it by ",
		.meeting_begins = "The meeting begins: ",
		.meeting_cancelled = "Meeting cancelled: ",
		.see_meeting = "The chair can close each vote and the meeting "
			       "early. Agenda and votes: ",
		.meeting_postponed = "Meeting rescheduled: ",
		.election_keeps_date =
			"Meeting cancelled, but its election keeps the date: ",
		.election_remains =
			"Until the conveners approve a new notice, the "
			"election keeps its old date. Voting opens: ",
		.change_requested =
			"A convener asks to postpone or cancel a meeting: ",
		.date_stays = "Ask that convener for the link with the new "
			      "date and place. Until enough conveners agree, "
			      "the meeting keeps its date: ",
		.was_planned = "It was planned for ",
		.votes = "Votes",
		.ends_if_attended = "This short vote continues unless enough "
				    "members cast their own ballots by: ",
		.continued =
			"Voting continues, because too few members attended: ",
		.restored = "Please vote again: ",
		.vote_again =
			"The server was restored from older data, so your "
			"ballot may be lost. Any result announced before "
			"the restore is void. Please vote again before ",
		.at_risk = "Vote may have to be repeated: ",
		.key_at_risk = "The server was restored from older data. Any "
			       "result announced before the restore is void. "
			       "Backups omit the key for the ballots. If it is "
			       "lost, this vote cannot be counted and must be "
			       "proposed again. Voting ends on ",
		.after_restore =
			"The server was restored from older data during "
			"this vote. ",
		.key_lost = "The key for the ballots was lost, so there is no "
			    "result. You can repeat the vote on its page.",
		.site_restored = "The server was restored from older data",
		.redo = "Please repeat any ballot, candidacy, proposal or "
			"objection that you sent in this period: ",
		.repeat = "The quorum was missed. A repetition within 30 days "
			  "outside a meeting needs half of it.",
		.ends = "Voting ends: ",
		.ends_at_latest = "Voting ends at the latest: ",
		.ended_early = "Voting ended early, because the remaining "
			       "voters could not change the outcome. ",
		.read = "Read the proposal and vote: ",
		.opened = "Voting is open: ",
		.ending = "Voting ends soon and you have not voted: ",
		.passed = "Passed: ",
		.rejected = "Rejected: ",
		.cancelled = "Cancelled: ",
		.expired = "Expired: ",
		.see_result = "See the proposal page for details.",
		.turnout = "Turnout, including delegated votes: ",
		.out_of = " of ",
		.of_all_power = "These are shares of all voting power. ",
		.votes_for = "For: ",
		.votes_against = "Against: ",
		.votes_abstain = "Abstain: ",
		.votes_none = "None of these: ",
		.votes_blank = "Blank: ",
		.no_quorum = "The quorum was missed. ",
		.amended = "The text was amended at the meeting. ",
		.chair_decides =
			"The chair opens and closes this vote at the meeting.",
		.decimal_mark = ".",
		.percent_sign = "%",
		.lent_for = "Your delegate voted in favour: ",
		.lent_against = "Your delegate voted against: ",
		.lent_abstain = "Your delegate abstained: ",
		.lent_hidden = "Your delegate cast a sealed ballot: ",
		.lent_secret = "Your delegate cast a secret ballot for you: ",
		.counting = "Ballots are being counted: ",
		.elected = "Election result: ",
		.no_winner = "Election without a winner: ",
		.incomplete =
			"The election result was not carried out in full: ",
		.not_executed = "The election result could not take effect: ",
		.consent = "You are nominated. Accept or decline: ",
		.nominations = "Nominations are open: ",
		.stand_until = "You can stand until ",
		.term_ends = "A term of office is ending: ",
		.vacancy = "A seat is vacant: ",
		.call_election = "Any member can call an election.",
		.lent_marks = "Your delegate voted in the election: ",
		.lent_none = "Your delegate rejected all options: ",
		.replacing = "Your key is about to be replaced",
		.object = "If you did not request this, stop it in the app.",
		.object_until = "If you did not request this, stop it in the "
				"app before ",
		.delegate_left = "Your delegate is no longer a member: ",
		.guardian_left = "Your guardian is no longer a member: ",
		.choose_another = "Choose another person in the app.",
		.recent_ballot = "A vote was cast in your name: ",
		.not_your_ballot =
			"It came from a new membership, key or link. If "
			"neither you nor your delegate cast it, tell the other "
			"members immediately, because they can appeal against "
			"the result.",
		.result_waits = "The result is not final yet. Members can "
				"appeal against it until ",
		.replaced = "Your account has a new key",
		.appeal = "If you did not request this, file an appeal.",
	},
	{
		.tag = "de",
		.advisory_result = "Unverbindliches Ergebnis: ",
		.advisory_passed = "Unverbindliches Ergebnis, angenommen: ",
		.advisory_rejected = "Unverbindliches Ergebnis, abgelehnt: ",
		.advisory = "Das Ergebnis ist unverbindlich, weil zu wenige "
			    "Mitglieder teilgenommen haben.",
		.meeting = "Einladung zur Versammlung: ",
		.meeting_planned = "Eine Versammlung braucht Ihre Zustimmung: ",
		.approve_until =
			"Der Plan verfällt ohne genügend Zustimmungen bis ",
		.meeting_begins = "Die Versammlung beginnt: ",
		.meeting_cancelled = "Versammlung abgesagt: ",
		.see_meeting = "Die Versammlungsleitung kann jede Abstimmung "
			       "und die Versammlung früher beenden. "
			       "Tagesordnung und Abstimmungen: ",
		.meeting_postponed = "Versammlung verlegt: ",
		.election_keeps_date =
			"Versammlung abgesagt, die Wahl behält ihren Termin: ",
		.election_remains =
			"Bis die Einberufenden einer neuen Einladung "
			"zustimmen, bleibt es für die Wahl beim alten Termin. "
			"Die Abstimmung öffnet: ",
		.change_requested =
			"Verlegung oder Absage einer Versammlung beantragt: ",
		.date_stays = "Lassen Sie sich den Link mit dem neuen Termin "
			      "und Ort senden. Bis genug Einberufende "
			      "zustimmen, gilt der bisherige Termin: ",
		.was_planned = "Geplanter Beginn: ",
		.votes = "Abstimmungen",
		.ends_if_attended =
			"Diese kurze Abstimmung wird verlängert, wenn nicht "
			"genug Mitglieder selbst abstimmen bis: ",
		.continued = "Abstimmung wegen geringer Teilnahme verlängert: ",
		.restored = "Bitte erneut abstimmen: ",
		.vote_again = "Der Server wurde aus älteren Daten "
			      "wiederhergestellt, daher kann Ihre Stimme "
			      "fehlen. Ein vor der Wiederherstellung "
			      "verkündetes Ergebnis ist ungültig. Bitte "
			      "stimmen Sie erneut ab bis ",
		.at_risk = "Abstimmung muss eventuell wiederholt werden: ",
		.key_at_risk = "Der Server wurde wiederhergestellt. Ein vor "
			       "der Wiederherstellung verkündetes Ergebnis ist "
			       "ungültig. Sicherungen enthalten den Schlüssel "
			       "für die Stimmen nicht. Fehlt er, kann nicht "
			       "ausgezählt werden, und die Abstimmung muss neu "
			       "beantragt werden. Sie endet am ",
		.after_restore = "Der Server wurde während dieser Abstimmung "
				 "aus älteren Daten wiederhergestellt. ",
		.key_lost = "Der Schlüssel für die Stimmen ging verloren, "
			    "daher gibt es kein Ergebnis. Sie können die "
			    "Abstimmung auf ihrer Seite wiederholen.",
		.site_restored =
			"Der Server wurde aus älteren Daten wiederhergestellt",
		.redo = "Bitte wiederholen Sie Ihre Stimmen, Kandidaturen, "
			"Anträge und Einsprüche aus diesem Zeitraum: ",
		.repeat = "Das Quorum wurde verfehlt. Für eine Wiederholung "
			  "binnen 30 Tagen außerhalb einer Versammlung genügt "
			  "die Hälfte.",
		.ends = "Abstimmung endet: ",
		.ends_at_latest = "Abstimmung endet spätestens: ",
		.ended_early =
			"Die Abstimmung endete vorzeitig, weil die übrigen "
			"Stimmen das Ergebnis nicht mehr ändern konnten. ",
		.read = "Antrag lesen und abstimmen: ",
		.opened = "Abstimmung eröffnet: ",
		.ending = "Die Abstimmung endet bald, Ihre Stimme fehlt noch: ",
		.passed = "Angenommen: ",
		.rejected = "Abgelehnt: ",
		.cancelled = "Aufgehoben: ",
		.expired = "Verfallen: ",
		.see_result = "Näheres steht auf der Seite des Antrags.",
		.turnout = "Beteiligung einschließlich übertragener Stimmen: ",
		.out_of = " von ",
		.of_all_power = "Die Anteile beziehen sich auf das gesamte "
				"Stimmgewicht. ",
		.votes_for = "Dafür: ",
		.votes_against = "Dagegen: ",
		.votes_abstain = "Enthaltung: ",
		.votes_none = "Keine davon: ",
		.votes_blank = "Leer: ",
		.no_quorum = "Das Quorum wurde verfehlt. ",
		.amended = "Der Text wurde in der Versammlung geändert. ",
		.chair_decides = "Die Versammlungsleitung öffnet und schließt "
				 "diese Abstimmung in der Versammlung.",
		.decimal_mark = ",",
		.percent_sign = " %",
		.lent_for = "Ihre Vertretung stimmte dafür: ",
		.lent_against = "Ihre Vertretung stimmte dagegen: ",
		.lent_abstain = "Ihre Vertretung enthielt sich: ",
		.lent_hidden = "Ihre Vertretung stimmte versiegelt ab: ",
		.lent_secret = "Ihre Vertretung stimmte geheim für Sie ab: ",
		.counting = "Die Stimmen werden ausgezählt: ",
		.elected = "Wahlergebnis: ",
		.no_winner = "Keine Option wurde gewählt: ",
		.incomplete =
			"Das Wahlergebnis wurde nicht vollständig umgesetzt: ",
		.not_executed =
			"Das Wahlergebnis konnte nicht umgesetzt werden: ",
		.consent = "Sie sind nominiert. Nehmen Sie an oder lehnen Sie "
			   "ab: ",
		.nominations = "Kandidaturen sind möglich: ",
		.stand_until = "Sie können kandidieren bis ",
		.term_ends = "Eine Amtszeit endet: ",
		.vacancy = "Ein Sitz ist unbesetzt: ",
		.call_election = "Jedes Mitglied kann eine Wahl ansetzen.",
		.lent_marks = "Ihre Vertretung hat gewählt: ",
		.lent_none = "Ihre Vertretung lehnte alle Optionen ab: ",
		.replacing = "Ihr Schlüssel soll ersetzt werden",
		.object = "Falls Sie das nicht beantragt haben, stoppen Sie es "
			  "in der App.",
		.object_until = "Falls Sie das nicht beantragt haben, stoppen "
				"Sie es in der App bis ",
		.delegate_left = "Ihre Vertretung ist kein Mitglied mehr: ",
		.guardian_left =
			"Ihre Vertrauensperson ist kein Mitglied mehr: ",
		.choose_another = "Wählen Sie in der App eine andere Person.",
		.recent_ballot = "In Ihrem Namen wurde abgestimmt: ",
		.not_your_ballot =
			"Die Stimme kam von einer neuen Mitgliedschaft, einem "
			"neuen Schlüssel oder Link. Falls weder Sie noch Ihre "
			"Vertretung sie abgegeben haben, informieren Sie "
			"sofort die anderen Mitglieder, denn sie können "
			"Einspruch gegen das Ergebnis erheben.",
		.result_waits = "Das Ergebnis ist noch nicht endgültig. "
				"Mitglieder können Einspruch erheben bis ",
		.replaced = "Ihr Konto hat einen neuen Schlüssel",
		.appeal = "Falls Sie das nicht beantragt haben, erheben Sie "
			  "Einspruch.",
	},
	{
		.tag = "es",
		.advisory_result = "Resultado consultivo: ",
		.advisory_passed = "Resultado consultivo, aprobada: ",
		.advisory_rejected = "Resultado consultivo, rechazada: ",
		.advisory = "El resultado es consultivo, porque asistieron muy "
			    "pocos miembros.",
		.meeting = "Convocatoria de asamblea: ",
		.meeting_planned = "Una reunión necesita su aprobación: ",
		.approve_until = "El plan caduca si no recibe suficientes "
				 "aprobaciones antes del ",
		.meeting_begins = "La asamblea comienza: ",
		.meeting_cancelled = "Asamblea cancelada: ",
		.see_meeting =
			"La presidencia puede cerrar antes cada votación y la "
			"asamblea. Orden del día y votaciones: ",
		.meeting_postponed = "Asamblea con nueva fecha: ",
		.election_keeps_date = "Asamblea cancelada, pero su elección "
				       "mantiene la fecha: ",
		.election_remains = "Hasta que los convocantes aprueben una "
				    "nueva convocatoria, la elección mantiene "
				    "su fecha. La votación se abre: ",
		.change_requested =
			"Un convocante pide aplazar o cancelar una asamblea: ",
		.date_stays = "Pídale el enlace con la nueva fecha y el lugar. "
			      "Hasta que acepten suficientes convocantes, la "
			      "asamblea mantiene su fecha: ",
		.was_planned = "Inicio previsto: ",
		.votes = "Votaciones",
		.ends_if_attended =
			"Esta votación breve se prorroga si no votan "
			"personalmente suficientes miembros antes de: ",
		.continued = "Votación prorrogada por baja asistencia: ",
		.restored = "Vuelva a votar: ",
		.vote_again = "El servidor se restauró desde datos anteriores "
			      "y su voto puede haberse perdido. "
			      "Cualquier resultado anunciado antes de la "
			      "restauración es nulo. Vuelva a votar antes del ",
		.at_risk = "Puede que haya que repetir la votación: ",
		.key_at_risk =
			"El servidor se restauró desde datos anteriores. "
			"Cualquier resultado anunciado antes de la "
			"restauración es nulo. Las copias no incluyen la clave "
			"de los votos. Si se perdió, no habrá recuento y habrá "
			"que proponer la votación de nuevo. Termina el ",
		.after_restore = "El servidor se restauró desde datos "
				 "anteriores durante esta votación. ",
		.key_lost =
			"Se perdió la clave de los votos, así que no hay "
			"resultado. Puede repetir la votación en su página.",
		.site_restored =
			"El servidor se restauró desde datos anteriores",
		.redo = "Repita los votos, candidaturas, propuestas y "
			"objeciones que envió en este periodo: ",
		.repeat = "No hubo cuórum. Si se repite en 30 días fuera de "
			  "una asamblea, basta la mitad.",
		.ends = "Fin de la votación: ",
		.ends_at_latest = "Fin de la votación, a más tardar: ",
		.ended_early = "La votación terminó antes, porque los votos "
			       "restantes ya no podían cambiar el resultado. ",
		.read = "Leer la propuesta y votar: ",
		.opened = "Votación abierta: ",
		.ending = "La votación termina pronto y aún no ha votado: ",
		.passed = "Aprobada: ",
		.rejected = "Rechazada: ",
		.cancelled = "Cancelada: ",
		.expired = "Caducada: ",
		.see_result =
			"Consulte los detalles en la página de la propuesta.",
		.turnout = "Participación, incluidos los votos delegados: ",
		.out_of = " de ",
		.of_all_power = "Son porcentajes de todo el poder de voto. ",
		.votes_for = "A favor: ",
		.votes_against = "En contra: ",
		.votes_abstain = "Abstención: ",
		.votes_none = "Ninguna de estas: ",
		.votes_blank = "En blanco: ",
		.no_quorum = "No hubo cuórum. ",
		.amended = "El texto se enmendó en la asamblea. ",
		.chair_decides = "La presidencia abre y cierra esta votación "
				 "en la asamblea.",
		.decimal_mark = ",",
		.percent_sign = " %",
		.lent_for = "Su delegado votó a favor: ",
		.lent_against = "Su delegado votó en contra: ",
		.lent_abstain = "Su delegado se abstuvo: ",
		.lent_hidden = "Su delegado emitió un voto sellado: ",
		.lent_secret = "Su delegado emitió un voto secreto por usted: ",
		.counting = "Recuento en curso: ",
		.elected = "Resultado de la elección: ",
		.no_winner = "Elección sin ganador: ",
		.incomplete = "El resultado de la elección no se aplicó por "
			      "completo: ",
		.not_executed =
			"No se pudo aplicar el resultado de la elección: ",
		.consent =
			"Han propuesto su candidatura. Acéptela o recházela: ",
		.nominations = "Se admiten candidaturas: ",
		.stand_until = "Puede presentarse hasta el ",
		.term_ends = "Un mandato termina: ",
		.vacancy = "Hay un puesto vacante: ",
		.call_election =
			"Cualquier miembro puede convocar una elección.",
		.lent_marks = "Su delegado votó en la elección: ",
		.lent_none = "Su delegado rechazó todas las opciones: ",
		.replacing = "Van a sustituir su clave",
		.object = "Si no lo ha solicitado, deténgalo en la aplicación.",
		.object_until = "Si no lo ha solicitado, deténgalo en la "
				"aplicación antes del ",
		.delegate_left = "Su delegado ya no es miembro: ",
		.guardian_left = "Su persona de confianza ya no es miembro: ",
		.choose_another = "Elija a otra persona en la aplicación.",
		.recent_ballot = "Se ha votado en su nombre: ",
		.not_your_ballot =
			"El voto procede de un alta, una clave o un enlace "
			"recientes. Si no lo emitió usted ni su delegado, "
			"avise de inmediato a los demás miembros, que pueden "
			"recurrir el resultado.",
		.result_waits = "El resultado aún no es definitivo. Los "
				"miembros pueden recurrirlo hasta el ",
		.replaced = "Su cuenta tiene una clave nueva",
		.appeal = "Si no lo ha solicitado, presente un recurso.",
	},
	{
		.tag = "fr",
		.advisory_result = "Résultat consultatif : ",
		.advisory_passed = "Résultat consultatif, adoptée : ",
		.advisory_rejected = "Résultat consultatif, rejetée : ",
		.advisory = "Le résultat est consultatif, car trop peu de "
			    "membres étaient présents.",
		.meeting = "Convocation à l’assemblée : ",
		.meeting_planned = "Une assemblée attend votre approbation : ",
		.approve_until = "Le projet expire sans approbations "
				 "suffisantes avant le ",
		.meeting_begins = "L’assemblée commence : ",
		.meeting_cancelled = "Assemblée annulée : ",
		.see_meeting = "La présidence peut clore plus tôt chaque vote "
			       "et l’assemblée. Ordre du jour et votes : ",
		.meeting_postponed = "Assemblée déplacée : ",
		.election_keeps_date =
			"Assemblée annulée, mais son élection garde sa date : ",
		.election_remains =
			"Tant que les convocateurs n’ont pas approuvé une "
			"nouvelle convocation, l’élection garde sa date. Le "
			"vote ouvre : ",
		.change_requested = "Un convocateur demande de reporter ou "
				    "d’annuler une assemblée : ",
		.date_stays = "Demandez-lui le lien avec la nouvelle date et "
			      "le lieu. Jusqu’à l’accord d’assez de "
			      "convocateurs, l’assemblée garde sa date : ",
		.was_planned = "Début prévu : ",
		.votes = "Votes",
		.ends_if_attended = "Ce vote court sera prolongé si trop peu "
				    "de membres votent eux-mêmes avant : ",
		.continued = "Vote prolongé faute de participants : ",
		.restored = "Veuillez revoter : ",
		.vote_again = "Le serveur a été restauré à un état antérieur, "
			      "et votre bulletin a pu être perdu. "
			      "Tout résultat annoncé avant la restauration est "
			      "nul. Veuillez revoter avant le ",
		.at_risk = "Vote peut-être à refaire : ",
		.key_at_risk =
			"Le serveur a été restauré. Tout résultat annoncé "
			"avant la restauration est nul. Les sauvegardes "
			"omettent la clé des bulletins. Si elle est perdue, ce "
			"vote ne peut pas être dépouillé et doit être proposé "
			"à nouveau. Il se termine le ",
		.after_restore = "Le serveur a été restauré à un état "
				 "antérieur pendant ce vote. ",
		.key_lost =
			"La clé des bulletins est perdue, il n’y a donc pas de "
			"résultat. Vous pouvez relancer le vote sur sa page.",
		.site_restored =
			"Le serveur a été restauré à un état antérieur",
		.redo = "Veuillez renvoyer vos bulletins, candidatures, "
			"propositions et oppositions de cette période : ",
		.repeat = "Le quorum a manqué. Si le vote est relancé sous 30 "
			  "jours hors assemblée, la moitié suffit.",
		.ends = "Fin du vote : ",
		.ends_at_latest = "Fin du vote au plus tard : ",
		.ended_early =
			"Le vote a pris fin plus tôt, car les voix restantes "
			"ne pouvaient plus changer le résultat. ",
		.read = "Lire la proposition et voter : ",
		.opened = "Vote ouvert : ",
		.ending =
			"Le vote se termine bientôt et vous n’avez pas voté : ",
		.passed = "Adoptée : ",
		.rejected = "Rejetée : ",
		.cancelled = "Annulée : ",
		.expired = "Expirée : ",
		.see_result =
			"Consultez la page de la proposition pour les détails.",
		.turnout = "Participation, votes délégués compris : ",
		.out_of = " sur ",
		.of_all_power = "Ces parts se rapportent au total des voix. ",
		.votes_for = "Pour : ",
		.votes_against = "Contre : ",
		.votes_abstain = "Abstention : ",
		.votes_none = "Aucune de ces options : ",
		.votes_blank = "Blanc : ",
		.no_quorum = "Le quorum a manqué. ",
		.amended = "Le texte a été amendé pendant l’assemblée. ",
		.chair_decides = "La présidence ouvre et clôt ce vote pendant "
				 "l’assemblée.",
		.decimal_mark = ",",
		.percent_sign = " %",
		.lent_for = "Votre délégué a voté pour : ",
		.lent_against = "Votre délégué a voté contre : ",
		.lent_abstain = "Votre délégué s’est abstenu : ",
		.lent_hidden = "Votre délégué a déposé un bulletin scellé : ",
		.lent_secret =
			"Votre délégué a voté pour vous à bulletin secret : ",
		.counting = "Dépouillement en cours : ",
		.elected = "Résultat de l’élection : ",
		.no_winner = "Élection sans gagnant : ",
		.incomplete = "Le résultat de l’élection n’a pas été "
			      "entièrement appliqué : ",
		.not_executed =
			"Le résultat de l’élection n’a pas pu être appliqué : ",
		.consent = "Votre candidature est proposée. Acceptez ou "
			   "refusez : ",
		.nominations = "Les candidatures sont ouvertes : ",
		.stand_until = "Vous pouvez vous présenter jusqu’au ",
		.term_ends = "Un mandat prend fin : ",
		.vacancy = "Un siège est vacant : ",
		.call_election = "Tout membre peut convoquer une élection.",
		.lent_marks = "Votre délégué a voté à l’élection : ",
		.lent_none = "Votre délégué a rejeté toutes les options : ",
		.replacing = "Votre clé va être remplacée",
		.object = "Si vous ne l’avez pas demandé, arrêtez-le dans "
			  "l’appli.",
		.object_until = "Si vous ne l’avez pas demandé, arrêtez-le "
				"dans l’appli avant le ",
		.delegate_left = "Votre délégué n’est plus membre : ",
		.guardian_left =
			"Votre personne de confiance n’est plus membre : ",
		.choose_another = "Choisissez une autre personne dans l’appli.",
		.recent_ballot = "Un vote a été émis en votre nom : ",
		.not_your_ballot =
			"Il provient d’une adhésion, d’une clé ou d’un lien "
			"récents. Si ni vous ni votre mandataire ne l’avez "
			"émis, prévenez aussitôt les autres membres, qui "
			"peuvent contester le résultat.",
		.result_waits = "Le résultat n’est pas encore définitif. Les "
				"membres peuvent le contester jusqu’au ",
		.replaced = "Votre compte a une nouvelle clé",
		.appeal = "Si vous ne l’avez pas demandée, faites un recours.",
	},
};

const struct words *words_find(const char *tag)
{
	for (size_t i = 0; i < sizeof(LANGUAGES) / sizeof(LANGUAGES[0]); i++) {
		if (!tag[0] || (strcspn(tag, "-_") == 2 &&
				strncasecmp(tag, LANGUAGES[i].tag, 2) == 0))
			return &LANGUAGES[i];
	}
	return NULL;
}

size_t words_control_size(const char *at)
{
	if (strncmp(at, "\u2028", 3) == 0 || strncmp(at, "\u2029", 3) == 0 ||
	    strncmp(at, "\xef\xbf\xbe", 3) == 0 ||
	    strncmp(at, "\xef\xbf\xbf", 3) == 0)
		return 3;
	if (strncmp(at, "\xc2\x85", 2) == 0)
		return 2;
	return (unsigned char)*at < ' ' || *at == 0x7f;
}

struct tm words_date(uint64_t ms)
{
	const uint64_t last_ms = UINT64_C(253402300799000);
	const time_t seconds = (time_t)((ms < last_ms ? ms : last_ms) / 1000);
	struct tm date;

	gmtime_r(&seconds, &date);
	return date;
}
