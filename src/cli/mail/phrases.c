#include "cli/mail/phrases.h"

#include "base/hidden_list.h"
#include "base/sheet.h"
#include "cli/mail/message.h"

#define LANGUAGE_COUNT (sizeof(LANGUAGES) / sizeof(LANGUAGES[0]))

static const struct mail_phrases LANGUAGES[] = {
	{
		.tag = "en",
		.names = "english|englisch|ingles|anglais",
		.greeting = "Hello ",
		.after_greeting = ",",
		.invitation = "Your invitation: ",
		.join_until = "Open the link to join and vote. Do not forward "
			      "it, because anybody who has it can join in your "
			      "place. It is valid until ",
		.join_to_vote = "Join with your invitation link, which you "
				"should not forward, and vote before ",
		.joined = "You have joined: ",
		.object_to_joining =
			"Your invitation link has been used. If that was not "
			"you, somebody else can vote in your name. In that "
			"case, contact a registrar and another member "
			"immediately, and ask to have the key of your account "
			"replaced.",
		.departing =
			"A registrar is recording the end of your membership",
		.departed = "Your membership has ended",
		.excluding = "Your exclusion has been requested",
		.see_act = "See the details in the app.",
		.excluded_from = "You can appeal in the app. Otherwise this "
				 "takes effect on ",
		.excluded = "You have been excluded",
		.appeal_until = "You can appeal in the app until ",
		.join_again =
			"If you joined in that period, join again with your "
			"invitation link, which you should not forward. If it "
			"has expired, ask a registrar for a new link.",
		.moved = "The site has a new address: ",
		.fetch_code = "Your key or passkey works only at the old "
			      "address. Copy your recovery code there:",
		.enter_code = "Then sign in with that code at the new address:",
		.join_first = "To vote, sign in with your personal link. Do "
			      "not forward it.",
		.ask_for_link =
			"You have not signed in yet. To vote, open your "
			"invitation, or ask a registrar for a link.",
		.roll_vote = "Members in the waiting period after joining, a "
			     "new link or a new key cannot vote on this item.",
		.second_meeting = "Second meeting: this item is decided "
				  "without a quorum, and cannot be amended.",
		.voting_period = "Voting period: ",
		.previous_start = "Previous date: ",
		.items_dropped =
			"The other items of the previous notice are cancelled.",
		.keeps_date = "Until this notice is approved, these elections "
			      "keep the old date:",
		.proxy_lapses = "Your proxy ends too early for the new date: ",
		.renew_proxy = "To keep it, open the link below and press "
			       "“Renew the proxy”.",
		.replace_proxy = "It cannot be renewed now. Open the link "
				 "below to name another proxy.",
		.second_meeting_by = "A second meeting can decide this item "
				     "without a quorum. It must start by ",
		.proxies = "If you cannot attend, another member can vote for "
			   "you: press “Name a proxy” on the meeting’s page "
			   "before the meeting. Your own ballot prevails.",
		.proxy_limit = "Maximum number of members whom one proxy can "
			       "represent: ",
		.amended_text = "Amended text:",
		.count = "Count:",
		.first_preferences = "First preferences:",
		.comparisons = "Direct comparisons:",
		.omitted = "Omitted from the count, with their support:",
		.colon = ": ",
		.hidden = "[hidden]",
		.of_marked_ballots = "These are shares of the voting power of "
				     "all ballots with a choice.",
		.readdressed = "Your email address was changed: ",
		.only_warnings =
			"A registrar has replaced this address. It now gets "
			"only warnings about your key and your membership. If "
			"you did not request this, contact the registrars or "
			"the site's operator.",
		.unsubscribe = "Turn reminders off or on: ",
		.test = "Test message: ",
		.test_body = "This message tests the mail settings.",
	},
	{
		.tag = "de",
		.names = "german|deutsch|aleman|allemand",
		.greeting = "Guten Tag ",
		.after_greeting = ",",
		.invitation = "Ihre Einladung: ",
		.join_until = "Öffnen Sie den Link, um beizutreten und "
			      "abzustimmen. Leiten Sie ihn nicht weiter, denn "
			      "wer ihn hat, kann an Ihrer Stelle beitreten. Er "
			      "gilt bis ",
		.join_to_vote =
			"Treten Sie mit Ihrem Einladungslink bei (bitte nicht "
			"weiterleiten), und stimmen Sie ab bis ",
		.joined = "Sie sind beigetreten: ",
		.object_to_joining =
			"Ihr Einladungslink wurde verwendet. Falls Sie das "
			"nicht waren, kann jemand in Ihrem Namen abstimmen. "
			"Wenden Sie sich dann sofort an die Registerführung "
			"und an ein weiteres Mitglied, und lassen Sie den "
			"Schlüssel Ihres Kontos ersetzen.",
		.departing = "Die Registerführung trägt das Ende Ihrer "
			     "Mitgliedschaft ein",
		.departed = "Ihre Mitgliedschaft ist beendet",
		.excluding = "Ihr Ausschluss wurde beantragt",
		.see_act = "Näheres steht in der App.",
		.excluded_from = "Sie können in der App Einspruch erheben. "
				 "Andernfalls gilt dies ab ",
		.excluded = "Sie wurden ausgeschlossen",
		.appeal_until = "Einspruch ist in der App möglich bis ",
		.join_again = "Falls Sie in diesem Zeitraum beigetreten sind, "
			      "treten Sie mit Ihrem Einladungslink erneut bei "
			      "(bitte nicht weiterleiten). Ist er abgelaufen, "
			      "bitten Sie die Registerführung um einen neuen.",
		.moved = "Die Website hat eine neue Adresse: ",
		.fetch_code = "Ihr Schlüssel oder Passkey gilt nur unter der "
			      "alten Adresse. Kopieren Sie dort Ihren "
			      "Notfallcode:",
		.enter_code = "Melden Sie sich dann mit diesem Code unter der "
			      "neuen Adresse an:",
		.join_first =
			"Melden Sie sich zum Abstimmen mit Ihrem persönlichen "
			"Link an. Leiten Sie ihn nicht weiter.",
		.ask_for_link = "Sie haben sich noch nicht angemeldet. Öffnen "
				"Sie zum Abstimmen Ihre Einladung, oder bitten "
				"Sie die Registerführung um einen Link.",
		.roll_vote = "Mitglieder in der Wartezeit nach einem Beitritt, "
			     "einem neuen Link oder einem neuen Schlüssel "
			     "können hierzu nicht abstimmen.",
		.second_meeting =
			"Zweite Versammlung: Dieser Punkt wird ohne Quorum "
			"entschieden und kann nicht geändert werden.",
		.voting_period = "Abstimmungszeitraum: ",
		.previous_start = "Bisheriger Termin: ",
		.items_dropped = "Die übrigen Punkte der bisherigen Einladung "
				 "entfallen.",
		.keeps_date = "Bis zur Zustimmung zu dieser Einladung bleibt "
			      "es für diese Wahlen beim alten Termin:",
		.proxy_lapses =
			"Ihre Vollmacht endet zu früh für den neuen Termin: ",
		.renew_proxy = "Öffnen Sie den folgenden Link und wählen Sie "
			       "„Vollmacht verlängern“.",
		.replace_proxy = "Sie lässt sich derzeit nicht verlängern. "
				 "Öffnen Sie den folgenden Link, um eine "
				 "andere Vertretung zu wählen.",
		.second_meeting_by =
			"Eine zweite Versammlung kann diesen Punkt ohne Quorum "
			"entscheiden. Spätester Beginn: ",
		.proxies = "Falls Sie nicht teilnehmen können, kann ein "
			   "anderes Mitglied für Sie abstimmen: Wählen Sie vor "
			   "der Versammlung auf ihrer Seite „Vollmacht "
			   "erteilen“. Ihre eigene Stimme geht vor.",
		.proxy_limit = "Höchstzahl der Vollmachten je Mitglied: ",
		.amended_text = "Geänderter Text:",
		.count = "Auszählung:",
		.first_preferences = "Erstpräferenzen:",
		.comparisons = "Direkte Vergleiche:",
		.omitted = "Nicht in der Auszählung, mit ihrer Unterstützung:",
		.colon = ": ",
		.hidden = "[ausgeblendet]",
		.of_marked_ballots = "Die Anteile beziehen sich auf das "
				     "Gewicht aller Stimmen mit einer Auswahl.",
		.readdressed = "Ihre E-Mail-Adresse wurde geändert: ",
		.only_warnings =
			"Die Registerführung hat diese Adresse ersetzt. "
			"Hierher gehen nur noch Warnungen zu Ihrem Schlüssel "
			"und Ihrer Mitgliedschaft. Falls Sie das nicht "
			"veranlasst haben, wenden Sie sich an die "
			"Registerführung oder den Betreiber der Website.",
		.unsubscribe = "Erinnerungen aus- oder einschalten: ",
		.test = "Testnachricht: ",
		.test_body = "Diese Nachricht prüft die E-Mail-Einstellungen.",
	},
	{
		.tag = "es",
		.names = "spanish|spanisch|espanol|castellano|espagnol",
		.greeting = "Hola, ",
		.after_greeting = ":",
		.invitation = "Su invitación: ",
		.join_until = "Abra el enlace para unirse y votar. No lo "
			      "reenvíe, porque quien lo tenga puede unirse en "
			      "su lugar. Es válido hasta el ",
		.join_to_vote = "Únase con su enlace de invitación, que no "
				"debe reenviar, y vote antes del ",
		.joined = "Se ha unido: ",
		.object_to_joining =
			"Se ha usado su enlace de invitación. Si no fue usted, "
			"otra persona puede votar en su nombre. En ese caso, "
			"avise de inmediato a un registrador y a otro miembro, "
			"y pida que se sustituya la clave de su cuenta.",
		.departing = "Un registrador está inscribiendo su baja",
		.departed = "Su baja ha surtido efecto",
		.excluding = "Se ha solicitado su exclusión",
		.see_act = "Consulte los detalles en la aplicación.",
		.excluded_from = "Puede recurrir en la aplicación. De lo "
				 "contrario, surtirá efecto el ",
		.excluded = "Se le ha excluido",
		.appeal_until = "Puede recurrir en la aplicación hasta el ",
		.join_again = "Si se unió en ese periodo, únase de nuevo con "
			      "su enlace de invitación, que no debe reenviar. "
			      "Si ha caducado, pida otro a un registrador.",
		.moved = "El sitio tiene una nueva dirección: ",
		.fetch_code = "Su clave o llave de acceso solo funciona en la "
			      "dirección anterior. Copie allí su código de "
			      "recuperación:",
		.enter_code = "Después, inicie sesión con ese código en la "
			      "nueva dirección:",
		.join_first = "Para votar, entre con su enlace personal. No lo "
			      "reenvíe.",
		.ask_for_link = "Aún no ha entrado. Para votar, abra su "
				"invitación o pida un enlace a un registrador.",
		.roll_vote = "Los miembros en periodo de espera tras su "
			     "ingreso, un enlace nuevo o una clave nueva no "
			     "pueden votar este punto.",
		.second_meeting = "Segunda convocatoria: este punto se decide "
				  "sin cuórum y no admite enmiendas.",
		.voting_period = "Periodo de votación: ",
		.previous_start = "Fecha anterior: ",
		.items_dropped = "Los demás puntos de la convocatoria anterior "
				 "quedan cancelados.",
		.keeps_date = "Hasta que se apruebe esta convocatoria, estas "
			      "elecciones mantienen la fecha anterior:",
		.proxy_lapses = "Su representación termina demasiado pronto "
				"para la nueva fecha: ",
		.renew_proxy = "Para mantenerla, abra el enlace siguiente y "
			       "pulse «Renovar la representación».",
		.replace_proxy = "Ahora no se puede renovar. Abra el enlace "
				 "siguiente para nombrar a otro representante.",
		.second_meeting_by =
			"Una segunda convocatoria puede decidir este punto sin "
			"cuórum. Último inicio posible: ",
		.proxies = "Si no puede asistir, otro miembro puede votar por "
			   "usted: pulse «Nombrar representante» en la página "
			   "de la asamblea antes de que comience. Su propio "
			   "voto prevalece.",
		.proxy_limit = "Máximo de miembros por representante: ",
		.amended_text = "Texto enmendado:",
		.count = "Recuento:",
		.first_preferences = "Primeras preferencias:",
		.comparisons = "Comparaciones directas:",
		.omitted = "Fuera del recuento, con su apoyo:",
		.colon = ": ",
		.hidden = "[oculto]",
		.of_marked_ballots = "Son porcentajes del poder de voto de "
				     "todas las papeletas con selección.",
		.readdressed = "Su dirección de correo ha cambiado: ",
		.only_warnings =
			"Un registrador ha sustituido esta dirección. Aquí "
			"solo llegarán avisos sobre su clave y su condición de "
			"miembro. Si no lo ha solicitado, contacte con los "
			"registradores o con quien gestiona el sitio.",
		.unsubscribe = "Desactivar o activar los recordatorios: ",
		.test = "Mensaje de prueba: ",
		.test_body = "Este mensaje comprueba la configuración del "
			     "correo.",
	},
	{
		.tag = "fr",
		.names = "french|franzosisch|frances|francais",
		.greeting = "Bonjour ",
		.after_greeting = ",",
		.invitation = "Votre invitation : ",
		.join_until = "Ouvrez le lien pour adhérer et voter. Ne le "
			      "transférez pas, car toute personne qui l’a peut "
			      "adhérer à votre place. Il est valable jusqu’au ",
		.join_to_vote = "Adhérez avec votre lien d’invitation, à ne "
				"pas transférer, et votez avant le ",
		.joined = "Vous avez adhéré : ",
		.object_to_joining =
			"Votre lien d’invitation a été utilisé. Si ce n’était "
			"pas vous, quelqu’un peut voter en votre nom. Dans ce "
			"cas, prévenez immédiatement un responsable du "
			"registre et un autre membre, et faites remplacer la "
			"clé de votre compte.",
		.departing = "La fin de votre adhésion est en cours "
			     "d’enregistrement",
		.departed = "Votre adhésion a pris fin",
		.excluding = "Votre exclusion est demandée",
		.see_act = "Consultez les détails dans l’appli.",
		.excluded_from = "Vous pouvez faire un recours dans l’appli. "
				 "Sinon, cela prend effet le ",
		.excluded = "Votre exclusion a pris effet",
		.appeal_until =
			"Vous pouvez faire un recours dans l’appli jusqu’au ",
		.join_again = "Si vous avez adhéré pendant cette période, "
			      "adhérez à nouveau avec votre lien d’invitation, "
			      "à ne pas transférer. S’il a expiré, demandez-en "
			      "un autre à un responsable du registre.",
		.moved = "Le site a une nouvelle adresse : ",
		.fetch_code = "Votre clé ou clé d’accès ne fonctionne qu’à "
			      "l’ancienne adresse. Copiez-y votre code de "
			      "secours :",
		.enter_code = "Connectez-vous ensuite avec ce code à la "
			      "nouvelle adresse :",
		.join_first = "Pour voter, connectez-vous avec votre lien "
			      "personnel. Ne le transférez pas.",
		.ask_for_link = "Vous n’avez pas encore d’accès. Pour voter, "
				"ouvrez votre invitation ou demandez un lien à "
				"un responsable du registre.",
		.roll_vote = "Les membres en période d’attente après une "
			     "adhésion, un nouveau lien ou une nouvelle clé ne "
			     "peuvent pas voter sur ce point.",
		.second_meeting = "Seconde assemblée : ce point est décidé "
				  "sans quorum et ne peut pas être amendé.",
		.voting_period = "Période de vote : ",
		.previous_start = "Ancienne date : ",
		.items_dropped = "Les autres points de la convocation "
				 "précédente sont annulés.",
		.keeps_date = "Jusqu’à l’approbation de cette convocation, ces "
			      "élections gardent l’ancienne date :",
		.proxy_lapses = "Votre procuration expire trop tôt pour la "
				"nouvelle date : ",
		.renew_proxy = "Pour la garder, ouvrez le lien ci-dessous et "
			       "choisissez « Renouveler la procuration ».",
		.replace_proxy =
			"Elle ne peut pas être renouvelée actuellement. Ouvrez "
			"le lien ci-dessous pour choisir un autre mandataire.",
		.second_meeting_by = "Une seconde assemblée peut décider de ce "
				     "point sans quorum. Début au plus tard : ",
		.proxies = "En cas d’absence, un autre membre peut voter pour "
			   "vous : choisissez « Donner procuration » sur la "
			   "page de l’assemblée avant son début. Votre propre "
			   "bulletin prévaut.",
		.proxy_limit = "Nombre maximal de procurations par membre : ",
		.amended_text = "Texte amendé :",
		.count = "Décompte :",
		.first_preferences = "Premières préférences :",
		.comparisons = "Duels :",
		.omitted = "Hors décompte, avec leur soutien :",
		.colon = " : ",
		.hidden = "[masqué]",
		.of_marked_ballots = "Ces parts se rapportent au poids de tous "
				     "les bulletins avec un choix exprimé.",
		.readdressed = "Votre adresse de courriel a été modifiée : ",
		.only_warnings =
			"Un responsable du registre a remplacé cette adresse. "
			"Elle ne reçoit plus que les alertes sur votre clé et "
			"votre adhésion. Si vous ne l’avez pas demandé, "
			"contactez les responsables du registre ou "
			"l’exploitant du site.",
		.unsubscribe = "Désactiver ou activer les rappels : ",
		.test = "Message de test : ",
		.test_body = "Ce message vérifie les réglages du courriel.",
	},
};

const struct words *mail_language_find(const char *text)
{
	for (size_t i = 0; i < LANGUAGE_COUNT; i++) {
		if (sheet_is_word(text, LANGUAGES[i].names))
			return words_find(LANGUAGES[i].tag);
	}
	return words_find(text);
}

const struct mail_phrases *mail_phrases_of(const struct words *words)
{
	size_t i = LANGUAGE_COUNT - 1;

	while (i > 0 && strcmp(words->tag, LANGUAGES[i].tag) != 0)
		i--;
	return &LANGUAGES[i];
}

void mail_add_title(struct buffer *out, const struct mail_phrases *p,
		    const char *title)
{
	struct buffer *text = buffer_new("", 0);

	for (const char *mark = strstr(title, HIDDEN_TEXT); mark;
	     mark = strstr(title, HIDDEN_TEXT)) {
		buffer_print(text, "%.*s%s", (int)(mark - title), title,
			     p->hidden);
		title = mark + strlen(HIDDEN_TEXT);
	}
	buffer_print(text, "%s", title);
	mail_add_unlinked(out, text->data);
	buffer_drop(&text);
}
