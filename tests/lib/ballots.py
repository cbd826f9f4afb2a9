"""A network with one open proposal, and ballots signed for it in advance."""


def signed(net, number, voter, nonce, choice="for"):
    return net.nodes[0].cli("--dry-run", "vote", str(number), choice, "--as",
                            voter, "--nonce", str(nonce),
                            expect=0).data["raw"]


def voting(context, **options):
    net = context.network(params=["standard.voting_ms=7000000"], **options)
    number = net.propose("henry_dao")
    for node in net.nodes:
        net.wait_state(number, "voting", node)
    return net, number
