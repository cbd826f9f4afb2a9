// The input field for a member's name.
import { t } from "../lib/words.js";
import { link } from "./basics.js";
import { field, input, readText } from "./form.js";

const NAME_BYTES = 96;

/** A member's name, which may stay empty. @param {string | null} [name] */
export function nameField(name) {
	const control = input("name", { value: name ?? "", autocomplete: "name" });
	return {
		element: field(t("name.optional"), control, [t("name.hint"), " ", link("/privacy", t("privacy.title"))]),
		read: () => readText(control, NAME_BYTES),
	};
}
