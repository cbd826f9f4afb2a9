/* The headers and membership states that lists of people may use, in the syntax
 * of struct sheet_column. src/web/lib/people-words.js has the same lists, and
 * test_lists_vocabulary compares them. */
#ifndef BCAI_CLI_CORE_PEOPLE_WORDS_H
#define BCAI_CLI_CORE_PEOPLE_WORDS_H

#define WORDS_NAME                                                             \
	"name|fullname|membername|nom|nombre|nomcomplet|nombrecompleto|"       \
	"names|namen"
/* Headers of a name column that are also states of a member. */
#define WORDS_ROLE	 "member|mitglied|membre|miembro|socio|socia|voter"
#define WORDS_FIRST_NAME "firstname|givenname|vorname|prenom"
#define WORDS_LAST_NAME                                                        \
	"lastname|surname|familyname|nachname|familienname|nomdefamille|"      \
	"apellidos|apellido"
#define WORDS_MAIL                                                             \
	"email|mail|emailaddress|emailadresse|adresseemail|courriel|"          \
	"correo|correoelectronico"
#define WORDS_KEY   "key|publickey|pubkey|account|schlussel|cle|clave"
#define WORDS_STATE "state|etat|estado"
#define WORDS_STATUS                                                           \
	"membershipstatus|memberstatus|mitgliedsstatus|status|statut|"         \
	"estatus|standing"
#define WORDS_ELIGIBLE "eligible|stimmberechtigt|elegible"
/* States of members. */
#define WORDS_CURRENT                                                          \
	"active|current|aktiv|actif|activo|activa|yes|true|ja|wahr|oui|"       \
	"vrai|si|verdadero"
#define WORDS_NO "no|false|nein|falsch|non|faux|falso"
/* States of former and future members, including the web app's terms. */
#define WORDS_FORMER                                                           \
	"invited|withdrawn|expired|excluded|left|outside|resigned|"            \
	"deceased|dead|died|former|formermember|exmember|expelled|"            \
	"terminated|cancelled|canceled|removed|nonmember|notamember|"          \
	"invitationwithdrawn|invitationexpired|eingeladen|ausgeschlossen|"     \
	"ausgetreten|ausgeschieden|verstorben|ehemalig|keinmitglied|"          \
	"einladungzuruckgenommen|einladungverfallen|coninvitacion|"            \
	"excluido|excluida|baja|debaja|fallecido|fallecida|noesmiembro|"       \
	"invitacionretirada|invitacioncaducada|invitationencours|exclu|"       \
	"exclue|parti|partie|demissionnaire|decede|decedee|radie|radiee|"      \
	"ancienmembre|nonmembre|invitationretiree|invitationexpiree"

#endif
