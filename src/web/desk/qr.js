// A QR code as an SVG element, which stays sharp on paper.
import { correction, generate } from "../vendor/lean-qr/index.js";

const SVG = "http://www.w3.org/2000/svg";
/** The white border that scanners need, in modules. */
const QUIET_ZONE = 4;

/** @param {string} text @param {string} label for screen readers */
export function qrCode(text, label) {
	const code = generate(text, { minCorrectionLevel: correction.M });
	let outline = "";
	for (let y = 0; y < code.size; y++)
		for (let x = 0; x < code.size; x++) if (code.get(x, y)) outline += `M${x} ${y}h1v1h-1z`;
	const side = code.size + 2 * QUIET_ZONE;
	const image = document.createElementNS(SVG, "svg");
	image.setAttribute("viewBox", `${-QUIET_ZONE} ${-QUIET_ZONE} ${side} ${side}`);
	image.setAttribute("role", "img");
	image.setAttribute("aria-label", label);
	image.appendChild(document.createElementNS(SVG, "path")).setAttribute("d", outline);
	return image;
}
