// Parser for a node's server-sent events: SPEC http 4. EventSource is not used,
// because Node.js 20 lacks it and it hides an error's status and Retry-After.
import { demand } from "./errors.js";

/** @typedef {{data?: string, event?: string, id?: string, retry?: string}} Message */

const MESSAGE_LENGTH_MAX = 1 << 20;

/** @param {string} text The lines of one message. */
function parse(text) {
	/** @type {Message} */
	const message = {};
	for (const line of text.split(/\r?\n/)) {
		const [, name, value] = /^(\w+): ?(.*)$/s.exec(line) ?? [];
		if (name === "data")
			message.data = message.data ? `${message.data}\n${value}` : value;
		else if (name === "event" || name === "id" || name === "retry")
			message[name] = value;
	}
	return message;
}

/**
 * Yields the complete messages of a stream. A comment is an empty message.
 * @param {ReadableStream<Uint8Array>} body
 */
export async function* readMessages(body) {
	const reader = body.getReader();
	const decoder = new TextDecoder();
	let rest = "";
	for (;;) {
		const { done, value } = await reader.read();
		if (done)
			return;
		const texts = (rest + decoder.decode(value, { stream: true }))
			.split(/\r?\n\r?\n/);
		rest = texts.pop() ?? "";
		yield* texts.map(parse);
		demand(rest.length <= MESSAGE_LENGTH_MAX, "an event is too long");
	}
}
