// The headers and membership states that lists of people may use, in the form
// that sheet.js compares. src/base/people_words.h has the same lists, and
// test_lists_vocabulary compares them.

/** @param {string} text */
const words = (text) => text.trim().split(/\s+/);

export const NAME = words(`
	name fullname membername nom nombre nomcomplet nombrecompleto
	names namen`);
/** Headers of a name column that are also states of a member. */
export const ROLE = words(`
	member mitglied membre miembro socio socia voter`);
export const FIRST_NAME = words(`firstname givenname vorname prenom`);
export const LAST_NAME = words(`
	lastname surname familyname nachname familienname nomdefamille
	apellidos apellido`);
export const MAIL = words(`
	email mail emailaddress emailadresse adresseemail courriel
	correo correoelectronico`);
export const KEY = words(`
	key publickey pubkey account schlussel cle clave`);
export const STATE = words(`state etat estado`);
export const STATUS = words(`
	membershipstatus memberstatus mitgliedsstatus status statut
	estatus standing`);
export const ELIGIBLE = words(`eligible stimmberechtigt elegible`);
/** States of members. */
export const CURRENT = words(`
	active current aktiv actif activo activa yes true ja wahr oui
	vrai si verdadero`);
export const NO = words(`no false nein falsch non faux falso`);
/** States of former and future members, including the web app's terms. */
export const FORMER = words(`
	invited withdrawn expired excluded left outside resigned
	deceased dead died former formermember exmember expelled
	terminated cancelled canceled removed nonmember notamember
	invitationwithdrawn invitationexpired eingeladen ausgeschlossen
	ausgetreten ausgeschieden verstorben ehemalig keinmitglied
	einladungzuruckgenommen einladungverfallen coninvitacion
	excluido excluida baja debaja fallecido fallecida noesmiembro
	invitacionretirada invitacioncaducada invitationencours exclu
	exclue parti partie demissionnaire decede decedee radie radiee
	ancienmembre nonmembre invitationretiree invitationexpiree`);
