// Spanish phrases of the proposal for the newest protocol version.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"upgrade.title": "Activar la versión {version} del protocolo",
	"upgrade.lead": "Nuestra red pasa a las reglas de votación más recientes. No se puede deshacer. Los operadores deben actualizar antes todos los servidores.",
	"upgrade.changes": "Reglas que cambian",
	"upgrade.lockouts": "Casos que podrían bloquear a los miembros",
	"upgrade.noLockout": "No se ha encontrado ninguno.",
	"change.closed_votes": "Los votos de las votaciones terminadas se archivan. La red se detiene hasta que todas estén archivadas.",
	"change.byte_budget": "Cada cuenta solo puede enviar una cantidad limitada de datos.",
	"change.halts": "Una interrupción de la red prolonga las votaciones y los plazos en curso.",
	"change.probation": "Los miembros nuevos y las claves recuperadas esperan antes de votar sobre el registro.",
	"change.roles_end": "Los antiguos miembros pierden sus puestos, sus delegaciones y las invitaciones sin usar que emitieron.",
	"change.winner_support": "Para ganar un pago o un puesto se necesita un respaldo mínimo, también en las elecciones ya abiertas.",
	"change.withdrawal_rounds": "Las retiradas se envían una vez por hora, y una cuenta puede tener tres pendientes. La red registra su estado en la cadena con menos frecuencia.",
	"change.trustees": "Los servidores pueden ser custodios de votaciones selladas y secretas, así que los operadores deben excluir de sus copias las claves de custodio.",
	"change.thresholds": "El efecto de una propuesta determina la mayoría que necesita. Un pago debe cumplir también las reglas de los pagos. Para cambiar las reglas de un tema rigen las de ese tema, y para una regla común, las de los estatutos.",
	"change.gaps": "Si los servidores se restauran con datos antiguos, los plazos en curso vuelven a empezar y caducan las propuestas que podrían pagar dos veces.",
	"change.token_supply": "El suministro total se lee del token, lo que puede cambiar el cuórum. Una votación se cancela si se pierde su lectura del token.",
	"change.list_votes": "Todo miembro inscrito vota las resoluciones y los cargos con nombre, y cuenta para su cuórum, aunque la invitación haya caducado.",
	"change.waiting_results": "Una resolución o la elección de un cargo con nombre puede esperar a los recursos. Una candidatura sin rival necesita mayoría.",
	"change.meeting_elections": "Una asamblea puede elegir un cargo con nombre en cualquier momento. Con la protección de los miembros, una segunda asamblea no necesita cuórum.",
	"change.early_end": "Una reforma de los estatutos puede hacer que las votaciones terminen en cuanto los votos restantes ya no puedan cambiar el resultado.",
	"lockout.expired_invitations": "Las invitaciones caducadas contarán para el cuórum de las elecciones de cargos con nombre: {count}. Retire antes las de quienes no son miembros.",
	"lockout.quorum": "Ninguna votación reciente alcanzó el cuórum de {quorum} y el posible mínimo en tokens de «{type}»; la mejor participación fue de {turnout}. Si es inalcanzable, redúzcalo antes, porque después reducirlo exigirá esa misma participación.",
	"lockout.council": "Los antiguos miembros pierden sus puestos, así que el consejo tendrá {count} de las {limit} aprobaciones que necesita. Sustitúyalos antes.",
	"lockout.registrars": "Los antiguos miembros pierden sus puestos, así que los registradores tendrán {count} de las {limit} aprobaciones que necesitan. Sustitúyalos antes.",
	"lockout.validators": "La versión actual no espera a los servidores, así que la red se detiene si no se actualizan a tiempo. Pida a los operadores que los actualicen todos antes.",
};

export default phrases;
