// The input field for a member's name.
import { access } from "../lib/access.js";
import { t } from "../lib/words.js";
import { field, input, readText } from "../parts/form.js";

const NAME_BYTES = 96;

/** A member's name. @param {string | null} [name] */
export function nameField(name, isRequired = false) {
	const control = input("name", { value: name ?? "", autocomplete: "name" });
	return {
		element: field(t(isRequired ? "name.own" : "name.optional"), control, t(access.isPrivate ? "name.members" : "name.public")),
		read: () => readText(control, NAME_BYTES, isRequired),
	};
}
