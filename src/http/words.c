#include "http/words.h"

#include <string.h>

static const struct words LANGUAGES[] = {
	{
		.tag = "en",
		.votes = "Votes",
		.ends = "Voting ends: ",
		.read = "Read the proposal and vote: ",
		.opened = "Voting is open: ",
		.ending = "Ends soon, and you have not voted: ",
		.passed = "Passed: ",
		.rejected = "Rejected: ",
		.cancelled = "Cancelled: ",
		.expired = "Expired: ",
		.see_result = "Its page has the details.",
		.lent_for = "Your delegate voted for: ",
		.lent_against = "Your delegate voted against: ",
		.lent_abstain = "Your delegate abstained: ",
		.replacing = "Your key is about to be replaced",
		.object = "Not you? Stop it in the app.",
		.object_until = "Not you? Stop it in the app before ",
		.replaced = "Your account has a new key",
		.appeal = "If you did not ask for it, appeal.",
	},
	{
		.tag = "de",
		.votes = "Abstimmungen",
		.ends = "Abstimmung endet: ",
		.read = "Antrag lesen und abstimmen: ",
		.opened = "Abstimmung eröffnet: ",
		.ending = "Endet bald, Ihre Stimme fehlt: ",
		.passed = "Angenommen: ",
		.rejected = "Abgelehnt: ",
		.cancelled = "Aufgehoben: ",
		.expired = "Verfallen: ",
		.see_result = "Näheres steht auf der Seite des Antrags.",
		.lent_for = "Ihre Vertretung stimmte dafür: ",
		.lent_against = "Ihre Vertretung stimmte dagegen: ",
		.lent_abstain = "Ihre Vertretung enthielt sich: ",
		.replacing = "Ihr Schlüssel soll ersetzt werden",
		.object = "Nicht Sie? Stoppen Sie es in der App.",
		.object_until = "Nicht Sie? Stoppen Sie es in der App bis ",
		.replaced = "Ihr Konto hat einen neuen Schlüssel",
		.appeal = "Wollten Sie das nicht, erheben Sie Einspruch.",
	},
	{
		.tag = "es",
		.votes = "Votaciones",
		.ends = "Fin de la votación: ",
		.read = "Leer la propuesta y votar: ",
		.opened = "Votación abierta: ",
		.ending = "Termina pronto y falta su voto: ",
		.passed = "Aprobada: ",
		.rejected = "Rechazada: ",
		.cancelled = "Cancelada: ",
		.expired = "Caducada: ",
		.see_result = "Los detalles están en su página.",
		.lent_for = "Su delegado votó a favor: ",
		.lent_against = "Su delegado votó en contra: ",
		.lent_abstain = "Su delegado se abstuvo: ",
		.replacing = "Van a sustituir su clave",
		.object = "¿No fue usted? Deténgalo en la aplicación.",
		.object_until =
			"¿No fue usted? Deténgalo en la aplicación antes del ",
		.replaced = "Su cuenta tiene una clave nueva",
		.appeal = "Si no la pidió, recurra.",
	},
	{
		.tag = "fr",
		.votes = "Votes",
		.ends = "Fin du vote : ",
		.read = "Lire la proposition et voter : ",
		.opened = "Vote ouvert : ",
		.ending = "Bientôt clos, votre vote manque : ",
		.passed = "Adoptée : ",
		.rejected = "Rejetée : ",
		.cancelled = "Annulée : ",
		.expired = "Expirée : ",
		.see_result = "Les détails sont sur sa page.",
		.lent_for = "Votre délégué a voté pour : ",
		.lent_against = "Votre délégué a voté contre : ",
		.lent_abstain = "Votre délégué s’est abstenu : ",
		.replacing = "Votre clé va être remplacée",
		.object = "Ce n’est pas vous ? Arrêtez-le dans l’appli.",
		.object_until =
			"Ce n’est pas vous ? Arrêtez-le dans l’appli avant le ",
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
