"""Browser tests of own and contested key replacements."""

import contextlib
import pathlib
from collections.abc import Iterator

import pytest

from lib.app import DAY_S, App, account, open_vote, run
from lib.assertions import expect
from lib.pages import cooperative, enter_code, keep_code, vouch

# A browser is much slower on a busy machine. Each wait also has its own
# timeout.
pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]
STORED = """const { listKeys } = await import("/lib/keyring.js");
return (await listKeys()).map((entry) => entry.account)"""
# Another device that has the key file args[0] replaces that key.
REKEY_ELSEWHERE = """for (const name of ["bytes", "keyfile", "keys", "tx"])
    Object.assign(window, await import(`/protocol/${name}.js`));
const { client } = window.bcai.session;
const old = await keyFromSeed(await readKeyFile(fromHex(args[0]), ""));
const fresh = await keyFromSeed(newSeed());
await client.send(old, { register_act: { kind: "replace", member: old.account,
    key: fresh.account, proof: await possessionProof(fresh, old.account, client.genesisHash) } });"""
# Delays the event stream until `openStream()`. The app's one-second limit for opening
# it is disabled, because reaching that limit also refreshes the page.
LATE_STREAM = """if (sessionStorage.lateStream) {
    delete sessionStorage.lateStream;
    const { fetch, setTimeout } = window, gate = Promise.withResolvers();
    window.setTimeout = (work, ms, ...rest) => ms === 1000 ? 0 : setTimeout(work, ms, ...rest);
    window.fetch = async (url, options) => {
        if (`${url}`.includes("api/events")) await gate.promise;
        return fetch(url, options);
    };
    window.openStream = () => {
        window.setTimeout = setTimeout;
        gate.resolve();
    };
}"""


@contextlib.contextmanager
def before_stream_opens(app: App) -> Iterator[None]:
    """Reload the page, and run the block between reading the account and opening the stream."""
    app.before_pages(LATE_STREAM)
    app.run("sessionStorage.lateStream = true")
    app.driver.refresh()
    app.wait("the account is read", lambda: app.run("return Boolean(window.bcai?.session.entry)"))
    yield
    app.run("openStream()")


def current_key(net, name):
    return net.nodes[0].rpc("member.get", name=name)["account"]


def prepare_new_key(app):
    """Nothing can be sent before the recovery code is kept, and a reload keeps the
    new key."""
    app.go("/me/key")
    app.press("Replace my key")
    app.press("Make a new key")
    app.says("Keep the new recovery code first")
    stored = app.run(STORED)
    app.driver.refresh()
    app.look("rekey", "Keep the new recovery code first")
    app.lacks("Switch to the new key")
    app.press("Show my code")
    code = keep_code(app)
    expect("keys", app.run(STORED), stored)
    return code


def test_pages_own_key(context):
    """A member replaces her key twice. Neither a failed request nor a reload
    after a lost response loses a key, and she can still vote in an open vote."""
    net = cooperative(context, 1)
    first = account(net, "ana")
    number = open_vote(net, "ben", "A cargo bike")
    with App(context, net) as app:
        app.sign_in("ana")
        prepare_new_key(app)
        app.lie("voter.get", "throw new Error('no response')")
        app.refuses("Switch to the new key", "The server cannot be reached")
        expect("key", current_key(net, "ana"), first)
        app.lie("tx.submit", "await new Promise(() => {})")
        app.press("Switch to the new key")
        app.wait("the key is replaced", lambda: current_key(net, "ana") != first)
        second = current_key(net, "ana")
        app.driver.refresh()
        app.go(f"/proposal/{number}")
        app.vote("For")
        app.says("Your vote is recorded")

        code = prepare_new_key(app)
        app.press("Switch to the new key")
        app.says("Your key was replaced")
        third = current_key(net, "ana")
        expect("keys", sorted(app.run(STORED)), sorted([first, second, third]))
        app.wipe()
        app.go("/me")
        enter_code(app, code)
        app.wait_text("ana", "#me")
        app.go("/registrar")
        app.says("Add people")


def request_new_key(app, name):
    app.go("/lost/anew")
    app.pick("Who are you", name)
    app.press("Make a new key")
    return app.value("[name=link]")


def use_key(app, key):
    app.run("window.bcai.useKey(args[0])", key)


def test_pages_contested(context):
    """A thief names another guardian and objects to the recovery. The owner's
    guardian insists, after which the thief is offered only the appeal."""
    net = cooperative(context, 1)
    run(net, "members", "guardians", "dev", "--as", "cho")
    run(net, "members", "guardians", "ben", "--as", "cho")
    with App(context, net) as app:
        link = request_new_key(app, "cho")
        app.says("The previous guardians are in charge")
        app.sign_in("dev")
        vouch(app, link)
        app.sign_in("cho")
        app.go(link)
        app.press("That was not me")
        app.says("you will have to appeal", "you cannot approve it here")
        app.go("/guardians")
        app.says("This list takes effect on")
        use_key(app, link.split("/")[-3])
        app.go("/lost")
        app.says("Stopped by objection", "can insist")

        use_key(app, account(net, "dev"))
        app.go(link)
        app.look("insist", "14 days after the approval")
        app.press("I have spoken")
        app.press("Insist on the new key")
        app.says("Saved", "Only an appeal to the members can stop it")
        use_key(app, account(net, "cho"))
        app.go("/")
        app.look("contested", "Only an appeal to the members can stop it")
        app.lacks("That was not me")
        app.press("See the act, or appeal")
        app.press("Start an appeal")
        app.press("Submit for a vote")
        app.says("It is suspended until the appeal ends")


def test_pages_replaced_key(context):
    """A registrar recovers a colleague's account although its key has changed
    since the request. The seat is held, and on the appeal only the key from
    before the recovery can vote."""
    net = cooperative(context, 1)
    with App(context, net) as app:
        link = request_new_key(app, "cho")
        app.run(REKEY_ELSEWHERE, pathlib.Path(net.keys, "cho.key").read_bytes().hex())
        app.sign_in("ana")
        app.go(link)
        app.says("has been changed since this request")
        vouch(app, link)
        link = request_new_key(app, "ben")
        app.sign_in("ana")
        vouch(app, link)
        act = app.driver.current_url
        new_key = link.split("/")[-3]
        use_key(app, new_key)
        app.go("/lost")
        with before_stream_opens(app):
            net.move_on(3 * DAY_S + 1)
            app.wait("the key is replaced", lambda: current_key(net, "ben") == new_key)
        app.look("recovered-while-loading", "You have access to your account again")
        use_key(app, account(net, "ana"))
        app.go(act)
        app.says("End of the appeal period", "ben has a new key, and cannot act as a "
                 "registrar until the appeal period")
        run(net, "members", "appeal", 3, "--as", "dev")
        net.wait_state(1, "voting")
        ordinary = open_vote(net, "dev", "A cargo bike")

        use_key(app, new_key)
        app.go("/proposal/1")
        app.says("Only your previous key can vote here")
        app.lacks("Cast my vote")
        app.go("/key")
        app.press("Other ways")
        app.enter("Key file", pathlib.Path(net.keys, "ben.key"))
        app.press("Open key file")
        app.look("replaced", "1 proposal needs your vote", "It can vote only on appeals")
        app.press("Read and vote")
        app.vote("For")
        app.says("Your vote is recorded")
        app.press("Change my vote")
        app.vote("Against")
        app.says("Your vote is recorded")
        app.details("Against 1 vote")
        app.go(f"/proposal/{ordinary}")
        app.says("This key was replaced")
        app.lacks("Cast my vote")

        use_key(app, account(net, "ana"))
        app.go("/")
        with before_stream_opens(app):
            app.run(REKEY_ELSEWHERE, pathlib.Path(net.keys, "ana.key").read_bytes().hex())
        app.wait_text("Your account has a new key", "#alarms")


def test_pages_recovery_in_version_8(context):
    """In protocol version 8 an objection is final, and members cannot replace
    their own key."""
    net = cooperative(context, 1, "protocol=8")
    open_vote(net, "ben", "A cargo bike")  # Names are proven only from the first checkpoint on.
    with App(context, net) as app:
        link = request_new_key(app, "cho")
        app.press("Effects on votes")
        app.says("older voting rules")
        app.lacks("further waiting period")
        app.sign_in("ana")
        vouch(app, link)
        app.sign_in("cho")
        app.press("That was not me")
        app.says("Your key remains valid")
        app.lacks("you will have to appeal")
        app.go("/rekey")
        app.says("older voting rules")
        use_key(app, account(net, "ana"))
        app.go("/act/1")
        app.lacks("insist")
        vouch(app, link)
        app.press("Start an appeal")
        app.says("The members will vote")
        app.lacks("Recent admissions")
