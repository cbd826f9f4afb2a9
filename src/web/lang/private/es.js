// Spanish, translated by a language model.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"private.title": "Solo para miembros",
	"private.what": "Solo los miembros de {name} pueden leer este sitio.",
	"private.member": "¿Ya es miembro?",
	"private.memberHow": "Use el navegador con el que se unió, o entre aquí con su archivo de clave o su llave de acceso.",
	"private.new": "¿Es su primera vez?",
	"private.newHow": "Abra el enlace de invitación que le envió su organización, o pídale una invitación.",
	"private.invitation": "Esta invitación no funciona. Puede que esté pendiente de aprobación, haya caducado o ya se haya usado. Si la aceptó en otro dispositivo, entre con su archivo de clave. Si no, contacte con quien se la envió.",
	"private.former": "La clave de este dispositivo no tiene acceso. O bien ha dejado de ser miembro, o la clave fue sustituida o nunca perteneció a un miembro. Si no lo esperaba, contacte de inmediato con un registrador.",
	"private.badPass": "El sitio no pudo verificar la clave de este dispositivo. Puede que su servidor esté mal configurado. Envíe los detalles técnicos a su organización.",
	"private.check": "Volver a comprobar",
	"private.unlock": "Continuar con mi llave de acceso",
	"private.lostHow": "Pida un enlace de recuperación a una de sus personas de confianza o a un registrador, y ábralo en este dispositivo.",
	"private.lostOffer": "¿Ha perdido su clave este miembro?",
	"private.lostSend": "Un miembro sin clave no puede leer este sitio y necesita un enlace de recuperación para pedir una nueva. El enlace identifica la cuenta, pero no da acceso.",
	"private.lostWho": "¿Quién ha perdido su clave?",
	"private.lostShow": "Mostrar el enlace de recuperación",
	"private.lostLink": "Enlace de recuperación",
	"private.lostFor": "Este enlace es para la cuenta {name}. Continúe solo si es la suya.",
	"private.lostReply": "Envíe este enlace a sus personas de confianza o a los registradores. Después llámelos o reúnase con ellos y léales el código.",
	"private.lostWait": "El sitio se abrirá en este dispositivo tras su aprobación y un plazo de espera. Hasta entonces esta página no puede mostrar el estado, pero ellos lo ven al abrir su enlace.",
	"private.feed": "Estas direcciones son personales: quien tenga una puede leer los títulos y las fechas de las votaciones, y sus avisos. No sirven para votar. Funcionan hasta {time}, salvo que antes cambie de clave o deje de ser miembro.",
	"private.noEmbed": "Este sitio es solo para miembros, por lo que sus votaciones no se pueden mostrar en otro sitio web.",
	"private.invitationsGo": "También se borran los enlaces de invitación guardados en este dispositivo. Los que ya envió siguen funcionando.",
	"account.leaveWhat": "Perderá de inmediato el acceso a este sitio, incluidas las votaciones abiertas. Solo una votación de los miembros puede deshacerlo.",
	"account.left": "Ha dejado de ser miembro.",
	"account.public": "Mi perfil",
	"ballot.public": "Los votos no son secretos: todos los miembros y los operadores del sitio pueden ver qué votó.",
	"name.hint": "Todos los miembros ven su nombre. Si lo cambia más adelante, permanece en los registros antiguos.",
	"propose.final": "Una propuesta presentada no se puede editar. Un borrador sí, pero todos los miembros también pueden leerlo.",
	"registrar.lost": "El miembro abre el enlace de recuperación y le envía una solicitud para que la apruebe.",
};

export default phrases;
