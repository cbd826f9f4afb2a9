"""Votes that a sole validator has manipulated, and the checks that reveal each manipulation."""

import contextlib
import pathlib
from collections.abc import Iterator
from typing import Any, NamedTuple

from lib.app import PARAMS, open_vote, run
from lib.clock import Clock
from lib.context import Context
from lib.metrics import Faulty
from lib.remote import wait_proven
from lib.sealed_records import finish

# The signature that bad_validator.c accepts.
FORGED = "46" * 64


class Verdicts(NamedTuple):
    record: str
    receipt: str | None  # None: the member has no receipt.
    device: str | None  # None: the app shows no warning.


UNSIGNED = "has not proven that the member signed it"
NO_RECEIPT = "cannot verify your signature"
# Each case has a vote and a member of that name. With "hidden", the validator withholds the
# forged signature. doc/reference/vote-verification.md has the same table.
CASES = {
    "honest": Verdicts("passes", "replaced", "no receipt for the later ballot"),
    "flipped": Verdicts("fails", "fails", UNSIGNED),
    "altered": Verdicts("fails", "fails", UNSIGNED),
    "altered-hidden": Verdicts("warns", "unproven", UNSIGNED),
    "added": Verdicts("fails", None, NO_RECEIPT),
    "added-hidden": Verdicts("warns", None, NO_RECEIPT),
    "reordered": Verdicts("passes", "unproven", "possibly an earlier one"),
    "dropped": Verdicts("passes", "not-counted", "The ballot is missing"),
    "delegated": Verdicts("fails", None, None),
    "delegated-hidden": Verdicts("warns", None, None),
    "rekeyed": Verdicts("passes", None, "Your account has a new key"),
}
PROXIES = {"delegated": "pia", "delegated-hidden": "quin"}


class Forgeries:
    """A club whose votes have ended. `numbers` has the proposal of each case."""

    def __init__(self, context: Context, privacy: str) -> None:
        self.folder = pathlib.Path(context.folder)
        self.net = context.network(
            validators=1, voters=[(name, 1, 0) for name in (*CASES, *PROXIES.values(), "near", "far")],
            preset="members", params=[*PARAMS, "standard.privacy=7", "standard.quorum_bp=500", "delegation.depth=2",
                                      "standard.carry_cap_bp=10000"],
            settings=["http.access=public"], clock=Clock(context).for_all_processes())
        self.node = self.net.nodes[0]
        with Faulty(context, self.node) as self.faulty:
            self.node.wait_ready()
            self.delegate()
            # The proof of a ciphertext excludes a flip.
            self.numbers = {case: open_vote(self.net, "thief" if case == "rekeyed" else case, case, "--privacy", privacy)
                            for case in CASES if case != "flipped" or privacy == "public"}
            self.vote()
            wait_proven(self.node)
        self.node.start()
        for number in reversed(self.numbers.values()):
            finish(self.net, number)
        wait_proven(self.node)

    @contextlib.contextmanager
    def fault(self, name: str) -> Iterator[None]:
        self.faulty.fault.write_text(name)
        yield
        self.faulty.fault.write_text("")

    def submit(self, fault: str, raw: str) -> None:
        with self.fault(fault):
            assert self.node.rpc("tx.submit", tx=raw)["result"]["code"] == 0

    def forge(self, case: str, *words: Any) -> None:
        raw = run(self.net, *words, "--as", case, "--dry-run")["raw"]
        self.submit("hide" if case.endswith("hidden") else "lax", raw[:-len(FORGED)] + FORGED)

    def cast(self, case: str, *words: Any) -> None:
        tx = run(self.net, "vote", self.numbers[case], "against", "--as", case, *words)["tx"]
        wait_proven(self.node)
        run(self.net, "receipt", "get", tx, "--file", self.folder / case)

    def delegate(self) -> None:
        for member, proxy in ("near", "pia"), ("near", "honest"), ("far", "near"):
            run(self.net, "delegate", "set", proxy, "--as", member)
        for case, proxy in PROXIES.items():
            self.forge(case, "delegate", "set", proxy)
        run(self.net, "key", "new", "thief")
        self.forge("rekeyed", "members", "replace-key", "--new-key", "thief", "--yes")

    def vote(self) -> None:
        # A later delegation does not apply to the open votes.
        run(self.net, "delegate", "set", "quin", "--as", "near")
        for case in "honest", "altered", "altered-hidden":
            self.cast(case)
        for case in "altered", "altered-hidden", "added", "added-hidden":
            self.forge(case, "vote", self.numbers[case], "for")
        for case, signer in {**PROXIES, "honest": "honest", "rekeyed": "thief"}.items():
            run(self.net, "vote", self.numbers[case], "for", "--as", signer)
        for case, fault in ("flipped", "flip"), ("dropped", "drop"):
            if case in self.numbers:
                with self.fault(fault):
                    self.cast(case)
        older = run(self.net, "vote", self.numbers["reordered"], "for", "--as", "reordered", "--nonce", 5, "--dry-run")
        self.cast("reordered", "--nonce", 6)
        self.submit("order", older["raw"])
