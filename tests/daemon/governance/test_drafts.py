"""Draft proposals, and the validity period of signed transactions."""

import os
import shlex
import time

from lib.assertions import expect
from lib.elections import create
from lib.network import refuses, wait_until
from lib.usage import Help


def test_drafts_published(context):
    """Only the author can publish a draft, and only once, and the vote is on its last
    amended text."""
    net = context.network(validators=2, params=["standard.voting_ms=600000"])
    node = net.nodes[0]
    text = os.path.join(context.folder, "text")
    with open(text, "w") as file:
        file.write("From a file\n")
    number = str(node.cli("proposal", "submit", "--as", "henry_dao", "--title",
                          "Draft", "--draft", expect=0).data["proposal"])

    def amend(*words, **options):
        node.cli("proposal", "amend", number, "--as", "henry_dao", *words,
                 expect=0, **options)
        shown = node.cli("proposal", "show", number, expect=0).data
        return (shown["state"], shown["description"],
                [row["words"] for row in shown["actions"]])
    expect("with a description and an action", amend(
        "--description", "By word", "--action", "text Thank them"),
        ("draft", "By word", ["resolve: Thank them"]))
    expect("with another from a file", amend("--description-file", text),
           ("draft", "From a file\n", ["resolve: Thank them"]))
    expect("and from stdin", amend("--description-file", "-", stdin="Piped"),
           ("draft", "Piped", ["resolve: Thank them"]))

    publish = ["proposal", "publish", number, "--as"]
    refuses(node.cli, [
        ([*publish, "bob_dev"], 1, "belongs to another account"),
        ([*publish, "nobody"], 5, "nobody"),
        (["proposal", "publish", "99", "--as", "henry_dao"], 1, "proposal 99"),
        (["proposal", "publish", "it", "--as", "henry_dao"], 3, '"it" is not'),
        (["vote", number, "for", "--as", "bob_dev"], 1, "is still a draft"),
    ])
    done = node.cli(*publish, "henry_dao", expect=0).data
    expect("its result", done["result"], {"code": 0, "name": "ok"})
    net.wait_state(int(number), "voting")
    refuses(node.cli, [([*publish, "henry_dao"], 1, "is voting")])
    shown = net.nodes[1].cli("proposal", "show", number, expect=0).data
    expect("what is voted on", (shown["title"], shown["description"]),
           ("Draft", "Piped"))


# An example of each signing command. These are run with --dry-run.
SIGNED = [
    "proposal submit --title T", "proposal publish 1", "proposal amend 1 --title T",
    "proposal cancel 1", "proposal veto 1 --reason R", "proposal appeal 1", "vote 1 for",
    "delegate set alice_whale", "delegate clear --all",
    "stake transfer alice_whale 1",
    "stake withdraw 0x00000000000000000000000000000000000a11ce 1",
    "council act --title T --action 'parameter proposal.max_open=1' "
    "--revert 'parameter proposal.max_open=3'",
    "council approve 1", "key link bob_dev --evm wallet",
    "election create --title T --method single --option A --option B",
    "election consent 2", "election vote 2 1",
]


def test_drafts_validity(context):
    """Every signing command applies --valid and --nonce, and an expired transaction is
    rejected."""
    net = context.network(validators=1, params=["standard.delay_ms=0",
                                                "standard.voting_ms=600000"])
    node = net.nodes[0]
    net.propose("henry_dao")
    create(node, "alice_whale", "single", ["bob_dev", "henry_dao"], "--draft", office="council")
    node.cli("key", "new", "wallet", "--evm", expect=0)

    def sign(line, *words):
        return node.cli(*shlex.split(line), *words, "--dry-run",
                        *([] if "link" in line else ["--as", "bob_dev"]),
                        expect=0).data
    for line in SIGNED:
        before = time.time()
        signed = sign(line, "--valid", "100", "--nonce", "7")
        signed_at = int(signed["valid_until_ms"]) / 1000 - 100
        expect(f"{line}: nonce, and that it holds for 100 s",
               (signed["nonce"], before - 1 < signed_at < time.time() + 1), ("7", True))
    book = Help(os.path.join(net.build, "bcai-gov"))
    expect("commands that sign", {name for line in SIGNED
                                  for name in book.used(shlex.split(line))
                                  if name in book.commands},
           {name for name, options in book.commands.items()
            if "--valid" in options and
            # Validator commands use the node key; test_members.py covers `members`.
            # `key recover` has no --nonce; test_wallet_recovery.py covers it.
            # test_offices.py covers `office`. A read pass is not a transaction.
            # test_lost_history.py covers `proposal repeat`, test_meeting_commands.py `meeting`.
            not name.startswith(("validator ", "members ", "key recover", "office ", "pass",
                                 "proposal repeat", "meeting "))})

    late = sign("vote 1 for", "--valid", "1")
    wait_until("its time is over", 60, lambda: int(
        node.status()["now_ms"]) > int(late["valid_until_ms"]))
    vote = ["vote", "1", "for", "--as", "bob_dev", "--valid"]
    refuses(node.cli, [
        (["tx", "submit", late["raw"]], 1, "has expired"),
        ([*vote, "86401"], 3, "--valid must be a whole number up to 86400"),
        ([*vote, "long"], 3, "--valid must be a whole number up to 86400"),
    ])
    node.cli(*vote, "86400", expect=0)
