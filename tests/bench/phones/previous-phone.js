// The requests of the app of release 0.4.0, the benchmark's baseline.
import { pause } from "../../../src/web/protocol/http.js";
import { recordKey } from "./device.js";
import { alertList, electionGet, FEATURES, keysOf, OFFICES, Phone, proposalGet } from "./phone.js";

export class PreviousPhone extends Phone {
	/** The elections on the page. Each proves its candidates' consent again after an event. */
	elections = [];
	filter = "";

	onEvent() {
		this.refreshAfter(250 + Math.random() * 10 * this.site.size);
	}

	together(...calls) {
		return Promise.all(calls.map((each) => this.call(...each)));
	}

	async visit() {
		const { scripts, phrases } = this.site;
		await this.files(["/"]);
		await this.files([...scripts.app, phrases(""), "/site.json"]);
		await Promise.all([this.files(scripts.meeting), this.together(["network.get"], this.memberGet, ["node.status"])]);
		await Promise.all([this.openStream(), this.together(...FEATURES)]);
		await this.files([...["meeting/", "pages/", "election/", "offices/"].map(phrases), ...scripts.election]);
		await this.build();
		await Promise.all([this.proveConsent(), this.call(...this.memberGet)]);
	}

	proveConsent() {
		return Promise.all(this.elections.map(async (each) => this.prove(keysOf("P", each), (await this.call("node.status")).height)));
	}

	/** A page with another subject is discarded and loaded again. */
	async refresh() {
		const before = this.open?.proposal;
		const consent = this.proveConsent();
		await this.call(...this.memberGet);
		await this.build();
		if (before !== this.open?.proposal) {
			this.shownAt.delete(this.open?.proposal);
			await this.call(...this.memberGet);
			await this.together(...FEATURES);
			await this.build();
		} else if (this.open) {
			// The confirmation has replaced the candidates.
			this.elections = [];
			await this.call(...this.standing({ proposal: before }));
		}
		await Promise.all([consent, this.proveConsent()]);
	}

	async build() {
		const { agenda } = await this.call("meeting.get", { proof: false, meeting: 1, account: this.account });
		const open = agenda.find(({ state }) => state === "voting");
		await (open ? this.readBallot(open) : Promise.all([this.call(...this.delegations), ...agenda.map((item) => this.readItem(item))]));
		this.elections = (open ? [open] : agenda.filter(({ state }) => state === "submitted")).map(({ proposal }) => proposal);
		this.show(agenda, open);
	}

	standing(params) {
		return ["voter.agenda", { account: this.account, indirect: true, ...params }];
	}

	async readBallot({ proposal, snapshot_height }) {
		const standing = this.standing({ proposal });
		await this.call(...proposalGet(proposal));
		await Promise.all([this.prove(keysOf("Pk", proposal), snapshot_height),
			this.together(standing, standing, alertList(proposal), ["proxy.list", { proposal, account: this.account, limit: 200 }])]);
	}

	async readItem(item) {
		const { proposal } = item;
		if (item.state === "submitted") {
			const { actions: [{ options }] } = await this.call(...proposalGet(proposal));
			await this.together(...options.map(({ account }) => ["member.get", { account, proof: false }]));
			await this.call(...OFFICES);
		} else if (this.lacksResult(item)) {
			const { height } = await this.call("node.status");
			await this.call(...proposalGet(proposal));
			for (const letters of ["P", "k", "P", "k", "Plm"]) await this.prove(keysOf(letters, proposal), height);
			await this.call(...electionGet(proposal));
		}
	}

	async submit(tx) {
		const sent = await this.call("tx.submit", { tx, timeout_ms: 20000 });
		this.elections = [];
		await pause(300);
		return sent;
	}

	async review() {
		await this.call(...this.memberGet);
		for (const ballot of this.ballots) {
			const { proposal } = ballot;
			await this.prove([...keysOf("Pb", proposal), recordKey("K") + this.account], (await this.call("node.status")).height);
			for (let cursor; !ballot.isCounted; ballot.isCounted = !cursor) ({ cursor } = await this.call("state.closed", { proposal, cursor }));
		}
	}
}
