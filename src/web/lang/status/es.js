// Spanish phrases on whether a ballot was counted.

/** @type {typeof import("./en.js").default} */
const phrases = {
	"status.replaced": "Este voto fue sustituido por otro posterior.",
	"status.not-counted": "No contado",
	"status.unknown": "Sin confirmar",
	"status.receiptLost": "Un voto de este recibo fue aceptado, pero no se cuenta",
	"status.missing": "El voto falta en la votación. Puede que el servidor se haya restaurado desde una copia de seguridad. Avise a su organización.",
	"status.other-ballot": "En su lugar cuenta otro voto de esta persona, quizá anterior. Puede que el servidor se haya restaurado desde una copia de seguridad.",
	"status.other-vote": "Falta la propia votación. Puede que el servidor se haya restaurado desde una copia de seguridad. Avise a su organización.",
	"status.no-result": "La votación terminó sin resultado. Si se repite, vote de nuevo.",
	"status.old-checkpoint": "El registro de este servidor es anterior al voto. Se está poniendo al día o ha perdido el voto. Puede votar de nuevo sin riesgo.",
	"status.old-key": "La red ya no tiene la clave que firmó este voto. Compruebe su voto en la página de la propuesta.",
	"status.unproven": "Sustitución no demostrada",
	"status.unsigned": "El servidor cuenta otro voto en su lugar, pero no ha demostrado que el miembro lo firmara. Si nadie volvió a votar, informe a su organización.",
	"status.elsewhere": "Este dispositivo no tiene recibo del voto posterior. Si no lo emitió usted, sustituya su clave e informe a su organización.",
	"status.signedBallots": "{signed} de {all} papeletas están firmadas por sus votantes o representantes.",
	"status.tooMany": "No se comprobaron las firmas, porque esta votación es demasiado grande para un navegador.",
	"status.signedProxies": "{signed} de {all} votos delegados tienen una delegación firmada.",
	"status.lacksSignatures": "Los servidores podrían haber falsificado el resto.",
	"status.signedText": "Los votantes firmaron exactamente este texto, con sus acciones y opciones.",
	"status.unsignedText": "No todas las papeletas están firmadas para este texto, así que los servidores podrían haberlo sustituido.",
	"status.rules": "Solo los servidores certifican las reglas; compárelas con sus estatutos y su lista de miembros: mayoría {approval}, cuórum {quorum} de {base}.",
	"status.withdrawn": "No se cuentan, porque los servidores no certifican que aceptaran la candidatura:",
	"status.changedKeys": "Los servidores certifican una clave anterior o pendiente, como tras un cambio de dispositivo, para:",
	"status.unverified": "Este dispositivo no ha verificado el resultado ni los posibles ganadores, así que podrían ser falsos.",
	"status.notRecounted": "Este dispositivo no ha repetido el recuento de la elección.",
	"status.verifyResult": "Para verificar el resultado, descargue el acta completa y ejecute:",
	"status.weights": "Solo los servidores certifican el peso de cada papeleta y el método de ponderación. Unos pesos falsos podrían cambiar el resultado.",
	"status.proven": "El estado se basa en el registro de la votación que esos servidores firmaron el {time}.",
	"status.pruned": "Este dispositivo ha comprobado que este voto cuenta para la persona. El servidor ya no guarda el recibo, pero un recibo guardado aún puede comprobarse.",
	"status.yours": "Su voto del {time} sobre «{title}».",
	"status.proxied": "{count} voto que emitió por representación sobre «{title}».|{count} votos que emitió por representación sobre «{title}».",
	"status.voteAgain": "Votar de nuevo",
	"status.dismiss": "Descartar",
};

export default phrases;
