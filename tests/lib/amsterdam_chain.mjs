// A JSON-RPC chain with the Amsterdam rules of EthereumJS and geth's default limit on the gas of
// a request. Each transaction is mined at once, and every block is final. Prints its port.
//
// usage: node amsterdam_chain.mjs NODE_MODULES
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { json } from "node:stream/consumers";

const require = createRequire(`${process.argv[2]}/`);
const { createBlock } = require("@ethereumjs/block");
const { Mainnet, createCustomCommon } = require("@ethereumjs/common");
const { SimpleStateManager } = require("@ethereumjs/statemanager");
const { createLegacyTx, createTxFromRLP } = require("@ethereumjs/tx");
const { bytesToHex, createAddressFromString, hexToBytes } = require("@ethereumjs/util");
const { createVM, runTx } = require("@ethereumjs/vm");

const CHAIN_ID = 31337;
const BLOCK_GAS = 60_000_000n;
const REQUEST_GAS = 50_000_000n;
const BLOCK_S = 12;
const LONG_CALL_CHARS = 10_000;
const RESULT_S = 120;
const NOBODY = `0x${"00".repeat(20)}`;
const STACKS = ["accountStack", "codeStack", "storageStack"];

/** @typedef {Record<string, any>} Fields */

const state = new SimpleStateManager();
/** @param {string} hardfork */
const createMachine = (hardfork) => createVM(
	{ common: createCustomCommon({ chainId: CHAIN_ID }, Mainnet, { hardfork }), stateManager: state });
let vm = await createMachine("amsterdam");
/** @type {Fields[]} */
const blocks = [];
/** @type {Map<string, Fields>} Each value serves as the transaction and as its receipt. */
const mined = new Map();
let baseFee = 1_000_000_000n;
/** @type {Map<string, {until: number, result: Promise<unknown>}>} Of long calls in the current state. */
const results = new Map();

/** @param {number | bigint} value */
const hex = (value) => `0x${value.toString(16)}`;
/** @param {string} value */
const word = (value) => `0x${value.slice(2).padStart(64, "0")}`;
const now = () => Math.floor(Date.now() / 1000);

/** @param {string | Fields} [tag] @returns {Fields} */
function blockAt(tag = "latest") {
	if (typeof tag === "object")
		return tag.blockHash ? blocks[Number(tag.blockHash) - 1] : blockAt(tag.blockNumber);
	return blocks[tag.startsWith("0x") ? Number(tag) : blocks.length - 1];
}

/** Work on a copy of a block's state. @param {string | Fields} [tag] @returns {Fields} its header */
function enter(tag) {
	const block = blockAt(tag);
	STACKS.forEach((name, i) => { state[name] = [block.state[i]]; });
	state.checkpointSync();
	return block.header;
}

/** @returns {Fields} */
function nextHeader() {
	const number = blocks.length;
	return { number: hex(number), hash: word(hex(number + 1)), parentHash: word(hex(number)),
		timestamp: hex(now()), gasLimit: hex(BLOCK_GAS), baseFeePerGas: hex(baseFee), transactions: [] };
}

/** Append a block with the current state. @param {Fields} [header] */
function mine(header = nextHeader()) {
	blocks.push({ header, state: STACKS.map((name) => state[name].at(-1)) });
}

/** @param {Fields} tx @param {Fields} header @returns {Promise<Fields>} as eth_simulateV1 */
async function run(tx, { number, timestamp, gasLimit, baseFeePerGas }) {
	const block = createBlock({ header: { number, timestamp, gasLimit, baseFeePerGas } }, { common: vm.common });
	const result = await runTx(vm, { tx, block, skipNonce: !tx.isSigned() });
	const failure = result.execResult.exceptionError?.error;
	const returnData = bytesToHex(result.execResult.returnValue);
	const error = failure === "revert" ? { code: 3, message: "execution reverted", data: returnData }
		: failure && { code: -32000, message: failure };
	const logs = result.receipt.logs.map((/** @type {any[]} */ [address, topics, data]) => (
		{ address: bytesToHex(address), topics: topics.map(bytesToHex), data: bytesToHex(data) }));
	return { status: error ? "0x0" : "0x1", gasUsed: hex(result.totalGasSpent), returnData, error, logs,
		contractAddress: result.createdAddress?.toString() ?? null };
}

/** @param {Fields} call @param {Fields} header @param {bigint} most gas */
async function runCall(call, header, most) {
	const gasLimit = call.gas && BigInt(call.gas) < most ? BigInt(call.gas) : most;
	const tx = createLegacyTx({ to: call.to, value: call.value, data: call.input ?? call.data, gasLimit },
		{ common: vm.common, freeze: false });
	const from = createAddressFromString(call.from ?? NOBODY);
	tx.getSenderAddress = () => from;
	// runTx accepts a sender with code only if its first read of that code finds a delegation.
	if ((await state.getCode(from)).length)
		state.getCode = () => delete state.getCode && hexToBytes("0xef0100");
	try {
		return await run(tx, { ...header, baseFeePerGas: "0x0" });
	} finally {
		delete state.getCode;
	}
}

/** @param {Fields} call @param {string} [tag] @param {bigint} [gas] */
async function succeed(call, tag, gas = REQUEST_GAS) {
	const result = await runCall(call, enter(tag), gas);
	if (result.error)
		throw result.error;
	return result;
}

/** The least gas without a revert, to 1/64. @param {Fields} call @param {string} [tag] */
async function estimate(call, tag) {
	let low = BigInt((await succeed(call, tag)).gasUsed) - 1n;
	let high = REQUEST_GAS;
	for (let gas = low + low / 64n; high - low > high / 64n; gas = high > 3n * low ? 2n * low : (low + high) / 2n) {
		if (await succeed(call, tag, gas).catch(() => null))
			high = gas;
		else
			low = gas;
	}
	return hex(high);
}

/** @param {Record<string, Fields>} [accounts] */
async function override(accounts = {}) {
	for (const [name, { code, nonce, balance }] of Object.entries(accounts)) {
		const address = createAddressFromString(name);
		if (code)
			await state.putCode(address, hexToBytes(code));
		await state.modifyAccountFields(address,
			{ nonce: nonce && BigInt(nonce), balance: balance && BigInt(balance) });
	}
}

/** @param {Fields} request @param {string} [tag] */
async function simulate(request, tag) {
	const results = [];
	let left = REQUEST_GAS;
	enter(tag);
	for (const block of request.blockStateCalls) {
		const calls = [];
		await override(block.stateOverrides);
		for (const call of block.calls) {
			const result = await runCall(call, nextHeader(), left);
			left -= BigInt(result.gasUsed);
			calls.push(result);
		}
		results.push({ calls });
	}
	return results;
}

/** @param {string} raw */
async function send(raw) {
	const tx = createTxFromRLP(hexToBytes(raw), { common: vm.common });
	const hash = bytesToHex(tx.hash());
	if (mined.has(hash))
		throw new Error("already known");
	enter();
	const header = /** @type {Fields} */ ({ ...nextHeader(), transactions: [hash] });
	const { status, gasUsed, contractAddress, logs } = await run(tx, header);
	const place = { blockNumber: header.number, blockHash: header.hash, transactionHash: hash,
		transactionIndex: "0x0" };
	mined.set(hash, { ...place, hash, status, gasUsed, contractAddress, nonce: hex(tx.nonce),
		from: tx.getSenderAddress().toString(), to: tx.to?.toString() ?? null, gas: hex(tx.gasLimit),
		input: bytesToHex(tx.data), effectiveGasPrice: hex(baseFee + tx.getEffectivePriorityFee(baseFee)),
		logs: logs.map((/** @type {Fields} */ log, /** @type {number} */ i) => (
			{ ...log, ...place, logIndex: hex(i), removed: false })) });
	mine(header);
	results.clear();
	return hash;
}

/** @param {string | string[] | null} wanted @param {string} value */
const matches = (wanted, value) => !wanted || [wanted].flat().some((one) => one.toLowerCase() === value);

/** @param {Fields} filter */
function findLogs(filter) {
	const [first, last] = [filter.fromBlock, filter.toBlock].map(
		(tag) => Number(blockAt(filter.blockHash ? filter : tag).header.number));
	return [...mined.values()].flatMap((tx) => tx.logs).filter((log) =>
		Number(log.blockNumber) >= first && Number(log.blockNumber) <= last &&
		matches(filter.address, log.address) &&
		[...filter.topics ?? []].every((topic, i) => matches(topic, log.topics[i])));
}

/** Enter a block and parse an address. @param {string} address @param {string} [tag] */
function accountAt(address, tag) {
	enter(tag);
	return createAddressFromString(address);
}

/** Mine a block without transactions. @param {Record<string, Fields>} [accounts] */
async function mineWith(accounts) {
	enter();
	await override(accounts);
	mine();
	if (accounts)
		results.clear();
}

/** Compute the result of a long call once. The dry runs of the longest payment list take this EVM
 * four CPU seconds, and the relayer repeats them.
 * @param {(call: Fields, tag?: string) => Promise<unknown>} method
 * @returns {(call: Fields, tag?: string) => Promise<unknown>} */
const cached = (method) => (call, tag = "latest") => {
	const key = JSON.stringify([method.name, call, tag]);
	if (key.length < LONG_CALL_CHARS)
		return method(call, tag);
	const known = results.get(key);
	if (known && now() < known.until)
		return known.result;
	const result = method(call, tag);
	results.set(key, { until: now() + RESULT_S, result });
	return result;
};

/** @param {Fields} call @param {string} [tag] */
const callResult = async (call, tag) => (await succeed(call, tag)).returnData;

/** @type {Record<string, (...params: any[]) => unknown>} */
const METHODS = {
	eth_chainId: () => hex(CHAIN_ID),
	eth_blockNumber: () => blockAt().header.number,
	eth_getBlockByNumber: (tag) => blockAt(tag)?.header,
	eth_getBlockByHash: (blockHash) => blockAt({ blockHash })?.header,
	eth_maxPriorityFeePerGas: () => "0x1000",
	eth_getBalance: async (who, tag) => hex((await state.getAccount(accountAt(who, tag)))?.balance ?? 0),
	eth_getTransactionCount: async (who, tag) => hex((await state.getAccount(accountAt(who, tag)))?.nonce ?? 0),
	eth_getCode: async (who, tag) => bytesToHex(await state.getCode(accountAt(who, tag))),
	eth_getStorageAt: async (who, slot, tag) =>
		word(bytesToHex(await state.getStorage(accountAt(who, tag), hexToBytes(word(slot))))),
	eth_call: cached(callResult),
	eth_estimateGas: cached(estimate),
	eth_simulateV1: simulate,
	eth_sendRawTransaction: send,
	eth_getTransactionByHash: (hash) => mined.get(hash),
	eth_getTransactionReceipt: (hash) => mined.get(hash),
	eth_getLogs: findLogs,
	anvil_mine: () => mineWith(),
	anvil_setBalance: (who, balance) => mineWith({ [who]: { balance } }),
	test_setHardfork: async (name) => { vm = await createMachine(name); },
	anvil_setCode: (who, code) => mineWith({ [who]: { code } }),
	test_setBaseFee: (wei) => {
		baseFee = BigInt(wei);
		return mineWith();
	},
};

/** @param {Fields} request */
async function answer({ id, method, params }) {
	if (!Object.hasOwn(METHODS, method))
		return { jsonrpc: "2.0", id, error: { code: -32601, message: "method not found" } };
	if (now() >= Number(blockAt().header.timestamp) + BLOCK_S)
		await mineWith();
	try {
		return { jsonrpc: "2.0", id, result: await METHODS[method](...params ?? []) ?? null };
	} catch (error) {
		const { code = -32000, message, data } = /** @type {Fields} */ (error);
		return { jsonrpc: "2.0", id, error: { code, message, data } };
	}
}

/** @type {Promise<unknown>} All requests share one EVM, so they run in turn. */
let queue = Promise.resolve();
/** @param {Fields} request */
const enqueue = (request) => queue = queue.then(() => answer(request));

mine();
const server = createServer(async (request, response) => {
	const body = /** @type {Fields} */ (await json(request).catch(() => ({})));
	const result = await (Array.isArray(body) ? Promise.all(body.map(enqueue)) : enqueue(body));
	response.setHeader("Content-Type", "application/json").end(JSON.stringify(result));
}).listen(0, "127.0.0.1", () => console.log(/** @type {Fields} */ (server.address()).port));
