// Verification of a transaction's result by its receipt.
import { CheckFailed, Refusal } from "../protocol/errors.js";
import { Mistake } from "./mistake.js";
import { session } from "./session.js";

/** Throws unless a receipt proves that the transaction succeeded.
 * @param {{tx: string}} sent */
export async function confirmed({ tx }) {
	const receipt = await session.client.receipt(tx).catch((error) => {
		// Other errors advise a retry, which could repeat the transaction.
		if (error instanceof CheckFailed) throw error;
	});
	const code = receipt?.proven.code ?? null;
	if (code === null) throw new Mistake("form.unconfirmed");
	if (code)
		throw new Refusal("wrong_state", `the transaction failed with error ${code}`);
}
