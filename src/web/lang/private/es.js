// Spanish, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Solo para miembros",
	"private.what": "Solo los miembros de {name} pueden leer este sitio.",
	"private.invitation": "Esta invitación ya se usó, se sustituyó, caducó o espera aprobación. Si no se ha unido, use su enlace más reciente o avise al remitente.",
	"private.former": "La clave de este dispositivo no tiene acceso. O bien ha dejado de ser miembro, o la clave fue sustituida o nunca perteneció a un miembro. Si no lo esperaba, contacte de inmediato con un registrador.",
	"private.restored": "El servidor se restauró desde datos anteriores. Si se unió después del {time}, su alta y sus votos se perdieron: abra su enlace de invitación y vuelva a votar. Si el enlace falla o sustituyó su clave desde entonces, contacte con un registrador.",
	"private.appealOffer": "¿Ha ocurrido contra su voluntad?",
	"private.appealKey": "Su cuenta tiene una clave nueva.",
	"private.appealLeft": "Se ha solicitado su baja con su clave.",
	"private.appealHow": "Puede presentar un recurso hasta el {time}. Los miembros votarán si se anula, y podrá leer el sitio hasta que decidan.",
	"private.badPass": "El sitio no pudo verificar la clave de este dispositivo. Puede que su servidor esté mal configurado. Envíe los detalles técnicos a su organización.",
	"private.check": "Volver a comprobar",
	"private.unlock": "Continuar con mi llave de acceso",
	"private.lostHow": "Pida un enlace de recuperación a una de sus personas de confianza o a un registrador, y ábralo en este dispositivo.",
	"private.lostReply": "Pida a un registrador o a sus personas de confianza que escaneen esto, o envíeles el enlace y llámelos. Después léales el código.",
	"private.feed": "Estas direcciones son personales: quien tenga una puede leer los títulos y las fechas de las votaciones, y sus avisos. No sirven para votar. Funcionan hasta {time}, salvo que antes cambie de clave o deje de ser miembro.",
	"private.invitationsGo": "También se borran los enlaces de invitación guardados en este dispositivo. Los que ya envió siguen funcionando.",
	"ballot.public": "Los votos no son secretos: todos los miembros y los operadores del sitio pueden ver qué votó.",
	"minutes.online": "Verificar con un servidor de la red (solo para miembros: elija su clave con --read-as)",
};

export default phrases;
