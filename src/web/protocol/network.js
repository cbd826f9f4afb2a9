// A network's identity and validator sets: the genesis head (SPEC ledger 9) and
// the verified validator set of each consensus epoch (SPEC ledger 7.8 and 7.9).
import { equal, fromHex, fromUtf8, isZero, Reader } from "./bytes.js";
import { checkAncestry, checkFinalization, readHeaders }
	from "./certificates.js";
import { demand } from "./errors.js";
import { hash } from "./hash.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Header, Validator } from "./certificates.js" */

/** The highest version that this release supports, as in src/base/protocol.h. */
export const PROTOCOL_VERSION = 13;
const VALIDATORS_MAX = 128;
const LINEAGE_MAX = 8;
/** The version with names, the register, dates and ballots that name ids. */
export const PROTOCOL_MEMBERS = 6;
const FORMAT_WITH_OFFICES = 3;
const FORMAT_WITH_TRUSTEES = 4;
const FORMAT_WITH_LINEAGE = 5;
const OFFICE_RULES_BYTES = 21;
/** The index of `members.equal` among the parameters of governance. */
const PARAM_MEMBERS_EQUAL = 131;

/** Rejects a mistyped argument, which must not be reported as a failed proof.
 * @param {string} genesisHash */
export function demandGenesisHash(genesisHash) {
	demand(/^(0x)?[0-9a-f]{64}$/i.test(genesisHash),
		"genesisHash must have 64 hex digits");
}

/** The first 128 bits, for people to compare. @param {string} genesisHash */
export function fingerprint(genesisHash) {
	return genesisHash.slice(0, 32).replace(/.{4}(?!$)/g, "$& ");
}

/** @param {Reader} reader @param {boolean} hasNames @returns {Validator[]} */
function readValidators(reader, hasNames) {
	return reader.list(reader.u32(), VALIDATORS_MAX, () => {
		const validator = { key: reader.take(32), weight: reader.u64() };
		if (hasNames)
			reader.short();
		return validator;
	});
}

/** @param {Reader} reader @param {number} layout @param {number} protocol */
function skipOffices(reader, layout, protocol) {
	reader.take(32 * reader.u8() + 2); // Council.
	if (protocol >= PROTOCOL_MEMBERS)
		reader.take(32 * reader.u8() + 1); // Registrars.
	for (let left = layout >= FORMAT_WITH_OFFICES ? reader.u8() : 0; left > 0; left--) {
		reader.blob(); // Name.
		reader.take(OFFICE_RULES_BYTES);
	}
	if (layout >= FORMAT_WITH_TRUSTEES)
		reader.take(32 * reader.u8());
}

/** SPEC successors 1. @param {Reader} reader */
function readLineage(reader) {
	const networks = reader.list(reader.u8(), LINEAGE_MAX, () => reader.hex(32));
	reader.take(17); // Height, time and privacy.
	return networks;
}

/** SPEC ledger 7.8. @param {Header[]} headers @param {number} epoch */
function checkSealHeaders(headers, epoch) {
	const [first, ...later] = headers;
	checkAncestry(headers);
	demand(headers.every((header) => header.epoch === epoch),
		"the seal belongs to another epoch");
	demand(later.every((header, i) =>
		header.height === headers[i].height + 1n &&
		header.view > headers[i].view &&
		header.parentView === headers[i].view &&
		equal(header.setChange, first.setChange) &&
		isZero(header.payload) && isZero(header.evidence)),
	"a later block of the seal is not an empty repeat of the first");
}

export class Network {
	/**
	 * The caller compares `genesis` with the hash that it trusts.
	 * @param {Bytes} head
	 * @param {Bytes} accountsHash
	 */
	constructor(head, accountsHash) {
		this.head = head;
		this.accountsHash = accountsHash;
		this.genesis = hash("bcai-gov/genesis/1",
			hash("bcai-gov/genesis-head/1", head), accountsHash);
		const reader = new Reader(head);
		const layout = reader.u8();
		demand(layout >= 1 && layout <= FORMAT_WITH_LINEAGE, "unknown genesis format");
		/** The protocol version at genesis. */
		this.protocol = layout > 1 ? reader.u32() : 1;
		this.chainId = fromUtf8(reader.short());
		demand(/^[\w.-]{1,64}$/.test(this.chainId), "invalid network name");
		reader.time();
		reader.take(8 * reader.u16()); // Parameters of the network.
		const governance = reader.list(reader.u16(), Infinity, () => reader.u64());
		/** Whether each member has one vote. No proposal can change this. */
		this.oneVoteEach = Boolean(governance[PARAM_MEMBERS_EQUAL]);
		/** The validator sets verified so far, indexed by epoch. */
		this.sets = [readValidators(reader, true)];
		skipOffices(reader, layout, this.protocol);
		/** The genesis hashes of the networks that this network claims to continue, oldest first. */
		this.predecessors = layout < FORMAT_WITH_LINEAGE ? [] : readLineage(reader);
		reader.u32(); // Number of accounts.
		this.tokenOffset = reader.offset;
	}

	/** @param {number} epoch */
	validators(epoch) {
		demand(epoch < this.sets.length,
			`the proof of epoch ${this.sets.length} is missing`);
		return this.sets[epoch];
	}

	/**
	 * Verifies an epoch's validator set with the signatures of the previous
	 * set.
	 * @param {number} epoch
	 * @param {string} proof
	 */
	async prove(epoch, proof) {
		const reader = new Reader(fromHex(proof));
		const set = new Reader(reader.blob());
		demand(set.u32() === epoch, `expected the proof of epoch ${epoch}`);
		set.u32(); // The version of the protocol.
		const validators = readValidators(set, false);
		set.end();
		demand(reader.u8() === 1, "unknown seal format");
		const headers = readHeaders(reader, this.genesis);
		demand(equal(headers[0].setChange,
			hash("bcai-gov/validators/1", this.genesis, set.bytes)),
		"the seal commits to a different validator set");
		checkSealHeaders(headers, epoch - 1);
		await checkFinalization(reader, headers, this);
		reader.end();
		this.sets[epoch] = validators;
	}
}
