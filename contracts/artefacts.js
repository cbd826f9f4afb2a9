// Print artefacts.json: the parts of the compiled contracts that the daemon
// needs, in a stable order. Also write each contract's ABI to FORGE-OUT-DIR/abi.
//
// usage: node artefacts.js FORGE-OUT-DIR
//
// Selectors and topics are keyed by signature. `creation` is present for
// contracts that are deployed by their own transaction, or run by eth_call.
// `codeHash` is present for contracts without immutables, because their deployed
// code is always the same. The functions of GatewaySafeguards are listed under
// GovernanceGateway, because callers reach them at the gateway's address.
const fs = require("fs");
const path = require("path");
const out = path.resolve(process.argv[2]);
const { keccak256 } = require(require.resolve("js-sha3", { paths: [out] }));

const CONTRACTS = ["Deployment", "ERC1967Proxy", "GatewaySafeguards",
	"GovernanceGateway", "GovernanceToken", "PowerScreen", "SafeTreasury",
	"StakeVault", "SystemParameters", "Treasury"];
const DEPLOYED = ["Deployment", "GatewaySafeguards", "GovernanceGateway",
	"GovernanceToken", "PowerScreen", "SystemParameters"];

function type(input) {
	if (!input.type.startsWith("tuple"))
		return input.type;
	const members = input.components.map(type).join(",");
	return `(${members})${input.type.slice("tuple".length)}`;
}

function hashes(abi, kind, bytes) {
	const signatures = abi.filter((item) => item.type === kind)
		.map((item) => `${item.name}(${item.inputs.map(type).join(",")})`);
	return Object.fromEntries(signatures.sort().map((signature) =>
		[signature, "0x" + keccak256(signature).slice(0, 2 * bytes)]));
}

function compiled(name) {
	const file = path.join(out, `${name}.sol`, `${name}.json`);
	return JSON.parse(fs.readFileSync(file, "utf8"));
}

function abiOf(name) {
	if (name === "GatewaySafeguards")
		return [];
	if (name === "GovernanceGateway")
		return [...compiled(name).abi, ...compiled("GatewaySafeguards").abi
			.filter((item) => item.type !== "constructor")];
	return compiled(name).abi;
}

function describe(name) {
	const { bytecode, deployedBytecode } = compiled(name);
	const abi = abiOf(name);
	const contract = {
		functions: hashes(abi, "function", 4),
		events: hashes(abi, "event", 32),
		errors: hashes(abi, "error", 4),
	};
	if (Object.keys(deployedBytecode.immutableReferences ?? {}).length === 0) {
		const code = Buffer.from(deployedBytecode.object.slice(2), "hex");
		contract.codeHash = "0x" + keccak256(code);
	}
	if (DEPLOYED.includes(name))
		contract.creation = bytecode.object;
	return contract;
}

// One entry a line. The gateway's two parts share some entries.
function writeAbi(name) {
	const lines = new Set(abiOf(name).map((item) => `\t${JSON.stringify(item)}`));
	if (lines.size)
		fs.writeFileSync(path.join(out, "abi", `${name}.json`),
			`[\n${[...lines].join(",\n")}\n]\n`);
}

fs.rmSync(path.join(out, "abi"), { recursive: true, force: true });
fs.mkdirSync(path.join(out, "abi"));
CONTRACTS.forEach(writeAbi);
console.log(JSON.stringify(Object.fromEntries(
	CONTRACTS.map((name) => [name, describe(name)])), null, "\t"));
