// Print fixtures.json: the creation code of the contracts that process tests deploy.
//
// usage: node fixtures.js FORGE-OUT-DIR
const fs = require("fs");
const path = require("path");

const SOURCES = {
	BlockToken: "VotingTokens",
	Collection: "OtherTokens",
	CompoundToken: "VotingTokens",
	NoVotesToken: "VotingTokens",
	OddClockToken: "VotingTokens",
	OracleGovernor: "OracleGovernor",
	SecondsEscrow: "OtherTokens",
	TimestampToken: "VotingTokens",
	WrappedCoin: "WrappedCoin",
};

function creation([name, source]) {
	const file = path.join(process.argv[2], `${source}.sol`, `${name}.json`);
	return [name, JSON.parse(fs.readFileSync(file, "utf8")).bytecode.object];
}

console.log(JSON.stringify(Object.fromEntries(Object.entries(SOURCES).map(creation)), null, "\t"));
