// A simulated phone's connection: HTTP/2 requests with the app's retries, and its event stream.
import http2 from "node:http2";
import zlib from "node:zlib";
import { bodyOf, persist, refusalOf } from "../../../src/web/protocol/http.js";

const PATIENCE_MS = 300_000;
/** A checkpoint that does not exist yet is awaited, and is no refusal. */
const isRefused = (error) => error.name !== "not_ready";

export const recordKey = (letter, ...numbers) =>
	letter.charCodeAt(0).toString(16) + numbers.map((each) => each.toString(16).padStart(8, "0")).join("");

export class Device {
	/** The requests since the last report, as [path, parameters]. */
	requests = [];
	bytes = 0;
	refused = 0;
	slowestMs = 0;

	constructor(site, pass) {
		this.site = site;
		this.pass = pass;
	}

	start(path, params) {
		if (!this.session || this.session.closed) this.session = http2.connect(this.site.url, { secureContext: this.site.tls });
		this.requests.push([path, params]);
		const stream = this.session.request({
			":method": params ? "POST" : "GET", ":path": path, "accept-encoding": "gzip, deflate, br, zstd",
			...(path.startsWith("/v/") ? {} : { "bcai-pass": this.pass }),
			...(params && { "content-type": "application/json" }),
		});
		stream.on("data", (piece) => (this.bytes += piece.length));
		return params ? stream.end(bodyOf(params)) : stream;
	}

	/** Returns a function for the text, because most files need not be decompressed. */
	fetch(path, params) {
		return new Promise((resolve, reject) => {
			const [stream, pieces, startMs] = [this.start(path, params), [], performance.now()];
			stream.on("error", reject).on("data", (piece) => pieces.push(piece));
			stream.on("response", (headers) => stream.on("end", () => {
				this.slowestMs = Math.max(this.slowestMs, performance.now() - startMs);
				const decode = { gzip: zlib.gunzipSync, br: zlib.brotliDecompressSync }[headers["content-encoding"]];
				const text = () => `${(decode ?? String)(Buffer.concat(pieces))}`;
				if (headers[":status"] === 200) resolve(text);
				else reject(this.failure(text().startsWith("{") ? JSON.parse(text()) : null));
			}));
		});
	}

	failure(response) {
		const error = refusalOf({ status: 0, headers: new Map() }, response);
		this.refused += isRefused(error);
		return error;
	}

	files(paths) {
		return Promise.all(paths.map((path) => persist(PATIENCE_MS, () => this.fetch(path))));
	}

	call(method, params = {}) {
		return persist(PATIENCE_MS, async () => JSON.parse((await this.fetch(`/api/${method}`, params))()));
	}

	/** Sends the calls, which are [method, parameters], in one request. A failed call is repeated alone. */
	async batch(...given) {
		const calls = given.filter(Boolean).map(([method, params = {}]) => ({ method, params }));
		const { responses } = await this.call("batch", { calls });
		return Promise.all(calls.map(({ method, params }, i) => {
			let attempts = 0;
			return responses[i]?.result ?? persist(PATIENCE_MS, () =>
				responses[i] && !attempts++ ? Promise.reject(this.failure(responses[i])) : this.call(method, params));
		}));
	}

	/** Resolves once the stream is open. Tallies and statuses cause no request, and are not parsed. */
	listen(query, onEvent) {
		return persist(PATIENCE_MS, () => new Promise((resolve, reject) => {
			let rest = "";
			this.stream = this.start(`/api/events?${query}`).on("error", reject);
			this.stream.on("response", (headers) => (headers[":status"] === 200 ? resolve() : reject(this.failure(null))));
			this.stream.on("data", (piece) => {
				const lines = (rest + piece).split("\n");
				rest = lines.pop();
				for (const line of lines)
					if (line.startsWith("data:") && !/"type":"(tally|status|ballot)"/.test(line)) onEvent(JSON.parse(line.slice(5)));
			});
		}));
	}

	stopListening() {
		this.stream?.close(http2.constants.NGHTTP2_CANCEL);
		this.stream = undefined;
	}
}
