// The requests of this release's app on a meeting's page. test_hall.py compares them with Chromium's.
// The phone verifies nothing, because that work is not the server's.
import { backoffMs, pause } from "../../../src/web/protocol/http.js";
import { Device, recordKey } from "./device.js";

const SETTLE_MS = 300;

const hasResult = ({ state }) => !["submitted", "voting", "decrypting", "counting"].includes(state);
export const keysOf = (letters, proposal) => [...letters].map((letter) => recordKey(letter, proposal));
export const proposalGet = (proposal) => ["proposal.get", { proof: false, proposal }];
export const electionGet = (proposal) => ["election.get", { proposal, proof: false, limit: 200 }];
export const alertList = (proposal) => ["alert.list", { proposal, limit: 200 }];
export const OFFICES = ["office.list", { proof: false }];
export const FEATURES = [["council.get", { proof: false }], ["chain.status"]];

/** With one validator, a complete receipt ends with a certificate of 204 bytes: SPEC ledger 6. */
function hasCheckpoint(receipt, height) {
	const epochAndHeight = Number.parseInt(receipt.slice(-2 * 204).slice(0, 2 * 12), 16);
	return epochAndHeight >= height && epochAndHeight < 2 ** 32;
}

export class Phone extends Device {
	/** The time at which each ballot first appeared, by proposal. */
	shownAt = new Map();
	/** The state of each item whose result is shown. */
	results = new Map();
	/** The ballots that the app checks after a sleep. */
	ballots = [];
	/** The number of refreshes that are due or in progress. */
	pending = 0;
	loading = Promise.resolve();
	/** The height of the last event, and of the last proof or own transaction. */
	newsHeight = 0;
	seenHeight = 0;
	filter = "&closing=true";
	/** While a test delays the refresh: a promise of the delay's end, and the events so far. */
	held;

	constructor(site, member, pass) {
		super(site, pass);
		this.member = member;
		this.account = member.account;
		this.memberGet = ["member.get", { account: member.account, proof: false, old_key: true }];
		this.delegations = ["delegation.list", { account: member.account, limit: 200 }];
	}

	openStream() {
		this.newsHeight = 0;
		const types = "proposal,register,halt,meeting,office,tally,ballot,status";
		return this.listen(`types=${types}&voters=${this.account}${this.filter}`, (event) => this.onEvent(event));
	}

	onEvent(event) {
		const { type, state, reason, height } = event;
		this.held?.events.push(event);
		if (type === "proposal" && (state === "counting" || (state === "decrypting" && reason))) return;
		this.newsHeight = Number(height);
		this.refreshAfter(SETTLE_MS);
	}

	async refreshAfter(ms) {
		if (this.isDue) return;
		this.isDue = true;
		this.pending++;
		await Promise.all([pause(ms), this.loading, this.held?.ended]);
		this.isDue = false;
		if (this.stream) await (this.loading = this.refresh());
		this.pending--;
	}

	/** Returns the values of the records. */
	async prove(keys, height = 0) {
		const proof = await this.call("state.proof", { keys, min_height: Math.max(height, this.seenHeight) });
		const values = proof.records.map(({ value }) => value);
		this.seenHeight = Number(proof.height);
		return values.length < keys.length ? [...values, ...await this.prove(keys.slice(values.length))] : values;
	}

	async visit() {
		const { scripts, phrases } = this.site;
		await this.files(["/"]);
		await this.files([...scripts.app, phrases(""), "/site.json"]);
		await Promise.all([this.files(scripts.meeting), this.call("network.get"), this.batch(this.memberGet, ["node.status"])]);
		await this.openStream();
		await Promise.all([this.refresh(FEATURES), this.files([phrases("meeting/"), ...scripts.election])]);
	}

	async refresh(others = []) {
		const [{ agenda }, status] = await this.batch(
			["meeting.get", { proof: false, meeting: 1 }], !this.newsHeight && ["node.status"], this.memberGet, ...others);
		const open = agenda.find(({ state }) => state === "voting");
		this.newsHeight ||= Number(status.height);
		await (open ? this.readBallot(open.proposal) : this.readAgenda(agenda));
		this.show(agenda, open);
	}

	show(agenda, open) {
		this.open = open;
		if (open && !this.shownAt.has(open.proposal)) this.shownAt.set(open.proposal, Date.now());
		for (const item of open ? [] : agenda.filter(hasResult)) this.results.set(item.proposal, item.state);
	}

	lacksResult(item) {
		return hasResult(item) && this.results.get(item.proposal) !== item.state;
	}

	standing(params) {
		return ["voter.agenda", { account: this.account, eligibility: true, ...params }];
	}

	/** A proof can end early. The app then requests the missing records. */
	async batchWithProof(keys, ...calls) {
		const [proof] = await this.batch(keys.length > 0 && ["state.proof", { keys, min_height: this.newsHeight }], ...calls);
		if (proof.records?.length < keys.length) await this.prove(keys.slice(proof.records.length));
	}

	readBallot(proposal) {
		return this.batchWithProof(keysOf("Pk", proposal), this.standing({ proposal }), alertList(proposal), proposalGet(proposal));
	}

	readAgenda(agenda) {
		const numbers = (test) => agenda.filter(test).map(({ proposal }) => proposal);
		const [ended, upcoming] = [numbers((item) => this.lacksResult(item)), numbers(({ state }) => state === "submitted")];
		return this.batchWithProof(
			[...ended.flatMap((each) => keysOf("P2klm", each)), ...upcoming.flatMap((each) => keysOf("P", each))],
			this.standing({ tallies: false, limit: 200 }), this.delegations, upcoming.length > 0 && OFFICES,
			...[...ended, ...upcoming].map(proposalGet), ...ended.map(electionGet));
	}

	submit(tx) {
		return this.call("tx.submit", { tx, timeout_ms: 5000 });
	}

	async vote(proposal, { raw, id }) {
		await this.prove([recordKey("P", proposal), recordKey("K") + this.account, recordKey("k", proposal)]);
		await this.call("voter.get", { proof: false, account: this.account });
		const { height, result } = await this.submit(raw);
		if (result.code) throw new Error(`a ballot was refused: ${result.name}`);
		this.seenHeight = Number(height);
		this.ballots.push({ proposal });
		for (let attempt = 0; ; attempt++) {
			const { receipt, checkpoint_in_ms } = await this.call("receipt.get", { tx: id, when: true });
			const dueMs = Number(checkpoint_in_ms);
			if (hasCheckpoint(receipt, Number(height))) return;
			await pause(dueMs * (1 + Math.random()) + backoffMs(Math.min(dueMs ? attempt : attempt - 2, 3)) / 2);
		}
	}

	async wake() {
		await this.openStream();
		await pause(SETTLE_MS);
		await this.refresh();
		if (!this.hasReviewed) await this.files(this.site.scripts["ballot-status"]);
		this.hasReviewed = true;
		await this.review();
	}

	async review() {
		const last = this.ballots.findLast(({ isCounted }) => isCounted);
		const ballot = this.ballots.at(-1);
		const { proposal } = ballot;
		await this.prove([...(last ? keysOf("b", last.proposal) : []), ...keysOf("Pb", proposal),
			recordKey("K") + this.account, recordKey("B", proposal, this.member.index)]);
		await this.call("state.ballots", { proposal, voters: [`${this.member.index}`] });
		ballot.isCounted = true;
	}
}
