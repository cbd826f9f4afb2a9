// A wallet extension for the browser tests, controlled by browser_wallet.py with
// one JSON line for each command. Like a real extension, it runs outside the page,
// so its prompts survive a reload and the page's security policy stays in force.
const { once } = require("events");
const readline = require("readline");
const { personalSign, signTypedData } = require("@metamask/eth-sig-util");
const WebSocket = require("ws");

const options = JSON.parse(process.argv[2]);
const binding = `wallet${process.pid}`;
const state = { chain: options.chain, connected: false, mode: "confirm", overrides: {} };
const prompts = [];
const held = [];
const tabs = [];

/** Runs in the page. */
function inject(binding, { name, legacy }) {
	const waiting = new Map();
	const events = new EventTarget();
	const provider = {
		request: (call) => new Promise((resolve, reject) => {
			const id = Math.random();
			waiting.set(id, ({ result, error }) => error ? reject(error) : resolve(result));
			window[binding](JSON.stringify({ id, ...call }));
		}),
		on: (type, listener) => events.addEventListener(type, (e) => listener(e.detail)),
	};
	window[`${binding}Receive`] = (message) => message.event ?
		events.dispatchEvent(new CustomEvent(message.event, message)) :
		waiting.get(message.id)?.(message);
	if (legacy) {
		window.ethereum = provider;
		dispatchEvent(new Event("ethereum#initialized"));
		return;
	}
	const info = { uuid: binding, name, rdns: `test.${binding}`, icon: "data:," };
	const announce = () => dispatchEvent(
		new CustomEvent("eip6963:announceProvider", { detail: { info, provider } }));
	addEventListener("eip6963:requestProvider", announce);
	announce();
}

const failure = (code, message) => Object.assign(new Error(message), { code });
const accounts = () => state.connected ? [state.address.toLowerCase()] : [];
const deliver = (tab, message) => tab("Runtime.evaluate",
	{ expression: `window.${binding}Receive?.(${JSON.stringify(message)})` });
const emit = (event, detail) => tabs.forEach((tab) => deliver(tab, { event, detail }));

async function forward(method, params) {
	if (state.chain !== options.chain)
		throw failure(4901, "This chain has no endpoint.");
	if (method === "eth_getLogs" && params[0].toBlock - params[0].fromBlock >= state.logRange)
		throw failure(-32005, "The block range is too large.");
	const response = await fetch(options.url, {
		method: "POST", headers: { "Content-Type": "application/json" },
		body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
	});
	const { result, error } = await response.json();
	if (error)
		throw failure(error.code, error.message);
	return result;
}

function keyOf(address) {
	if (!accounts().includes(address.toLowerCase()))
		throw failure(4100, "The account is not authorised.");
	return Buffer.from(state.secret, "hex");
}

/** The methods that need the user's confirmation. */
const PROMPTED = {
	eth_requestAccounts() {
		state.connected = true;
		emit("accountsChanged", accounts());
		return accounts();
	},
	wallet_switchEthereumChain({ chainId }) {
		state.chain = chainId;
		emit("chainChanged", chainId);
		return null;
	},
	personal_sign: (data, address) => personalSign({ privateKey: keyOf(address), data }),
	eth_signTypedData_v4(address, text) {
		const data = JSON.parse(text);
		if (BigInt(data.domain.chainId ?? state.chain) !== BigInt(state.chain))
			throw failure(-32602, "The chain ID does not match the selected chain.");
		return signTypedData({ privateKey: keyOf(address), data, version: "V4" });
	},
	eth_sendTransaction(call) {
		keyOf(call.from);
		return forward("eth_sendTransaction", [{ ...call, ...state.overrides }]);
	},
};

async function handle({ method, params = [] }) {
	if (method === "eth_accounts")
		return accounts();
	if (method === "eth_chainId")
		return state.chain;
	if (!PROMPTED[method])
		return forward(method, params);
	prompts.push({ method, params });
	const mode = state.mode === "hold" ?
		await new Promise((resolve) => held.push(resolve)) : state.mode;
	if (mode === "reject")
		throw failure(4001, "User rejected the request.");
	return PROMPTED[method](...params);
}

async function attach(url) {
	const socket = new WebSocket(url);
	let serial = 0;
	const tab = (method, params) => {
		socket.send(JSON.stringify({ id: ++serial, method, params }));
		return new Promise((resolve) => socket.once(`reply${serial}`, resolve));
	};
	socket.on("message", async (text) => {
		const { id, method, params } = JSON.parse(text);
		socket.emit(`reply${id}`);
		if (method !== "Runtime.bindingCalled" || params.name !== binding)
			return;
		const call = JSON.parse(params.payload);
		deliver(tab, await handle(call).then((result) => ({ id: call.id, result }),
			({ code, message }) => ({ id: call.id, error: { code, message } })));
	});
	await once(socket, "open");
	const source = `(${inject})("${binding}", ${JSON.stringify(options)})`;
	await tab("Page.enable");
	await tab("Runtime.enable");
	await tab("Runtime.addBinding", { name: binding });
	await tab("Page.addScriptToEvaluateOnNewDocument", { source });
	await tab("Runtime.evaluate", { expression: source });
	tabs.push(tab);
}

const COMMANDS = {
	attach,
	set(changes, notify) {
		Object.assign(state, changes);
		if (notify && changes.chain)
			emit("chainChanged", state.chain);
		else if (notify)
			emit("accountsChanged", accounts());
	},
	prompts: () => prompts,
	held: () => held.length,
	release: (mode) => held.shift()(mode),
};

readline.createInterface({ input: process.stdin }).on("line", async (line) => {
	const [command, ...args] = JSON.parse(line);
	console.log(JSON.stringify(await COMMANDS[command](...args) ?? null));
}).on("close", () => process.exit());
