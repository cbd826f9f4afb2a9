"""The page of a meeting: its plan, the conveners' steps, the session and the minutes."""

import pytest

from lib import elections
from lib.app import HOSTILE, WARNING, App, account, run
from lib.basics import wait_until
from lib.brevity import HIDDEN_CHOICES, check_ballot
from lib.context import Context
from lib.meeting_pages import LAST_ITEM, RECORDED, add_motion, print_minutes, set_start, stand
from lib.meetings import run_countdown
from lib.pages import cooperative, flip
from lib.quiet import TIMERS, expect_quiet, settle

pytestmark = pytest.mark.timeout(900)
HOUR_S = 3600
RULES = ("meeting.notice_ms=0", "standard.voting_min_ms=2000", "standard.delay_max_ms=86400000")
PAPERS = "https://papers.example/2027?part=1"
VOTERS = "return [...document.querySelectorAll('#attendance li')].map((each) => each.textContent)"
BALLOT_TOP = "return document.querySelector('#ballot')?.offsetTop"
FORGE_TEXT = """const { proposalId } = await import("/protocol/proposal.js");
answer.description = "Forged";
answer.id = proposalId(answer, bcai.session.client.genesisHash);"""


def begin_plan(app: App, title: str) -> None:
    app.sign_in("ana")
    app.go("/agenda")
    app.enter("Title", title)
    set_start(app, HOUR_S)


def switch(app: App, name: str) -> None:
    app.wipe()
    app.sign_in(name)
    app.go("/meeting/1")


def close(app: App, item: int) -> None:
    node = app.net.nodes[0]
    end = node.rpc("proposal.get", proposal=item)["voting_end_ms"]
    app.press("Close voting")
    wait_until("the item is closed", 60, lambda: node.rpc("proposal.get", proposal=item)["voting_end_ms"] != end)
    run_countdown(app.net, item)


@pytest.mark.slow
def test_pages_meeting_approval(context: Context) -> None:
    """A convener never approves a plan that differs from the ledger."""
    net = cooperative(context, 2, *RULES)
    with App(context, net) as app:
        begin_plan(app, HOSTILE)
        app.refuses("Preview", "Add 1 to 32 items")
        add_motion(app, "Accounts", "As audited.")
        app.press("Preview")
        app.press("Submit for approval")
        app.says("Approvals: 1 of 2")
        app.lacks("Approve the notice")
        switch(app, "ben")
        for method, change in (("meeting.get", "answer.starts_ms = `${answer.starts_ms - 60000}`"),
                               ("meeting.get", "answer.items = []"),
                               ("meeting.get", "answer.chair_name = 'cho'"), ("proposal.get", FORGE_TEXT)):
            app.lie(method, change)
            app.go("/meeting/1")
            app.refuses("Approve the notice", "no longer possible" if "chair_name" in change else WARNING)
        app.go("/meeting/1")
        app.look("meeting-approval", "As audited.")
        app.press("Approve the notice")
        app.says("Notice given")


@pytest.mark.slow
def test_pages_meeting_plan(context: Context) -> None:
    """The agenda survives a reload, and is sent in its order. The conveners can then change their minds."""
    net = cooperative(context, 1, *RULES)
    with App(context, net) as app:
        begin_plan(app, "Spring meeting")
        for title, method in ("Trip", "single"), ("Colour", "approval"):
            app.press("+ Choose among options")
            app.enter("Title", title, LAST_ITEM)
            for place in 1, 2:
                app.enter("Name", f"{title} {place}", f"{LAST_ITEM} .option-editor:nth-child({place})")
            app.run("document.querySelector(args[0]).click()", f"{LAST_ITEM} [value={method}]")
        add_motion(app, "Trip")
        app.refuses("Preview", "Another item has this title")
        app.enter("Title", "Fees", LAST_ITEM)
        app.press("More settings", LAST_ITEM)
        app.press("+ Resolution", LAST_ITEM)
        app.enter("Wording", "The fee is 20 euros.", LAST_ITEM)
        app.press("↑", LAST_ITEM)
        app.press("+ Motion")
        app.press("Remove", LAST_ITEM)
        app.driver.refresh()
        app.look("meeting-plan", "restored")
        app.press("Preview")
        app.look("meeting-preview", "The fee is 20 euros.", "Colour 2", "Give notice")
        app.press("Give notice")
        app.says("Notice given")
        items = [net.nodes[0].rpc("proposal.get", proposal=number) for number in (1, 2, 3)]
        assert [(each["title"], each["actions"][0].get("method")) for each in items] == [
            ("Trip", "single"), ("Fees", None), ("Colour", "approval")]
        app.press("Fees")
        app.says("The chair opens voting")
        app.press("To the meeting")
        app.press("Replace the chair")
        app.pick("Chair", "cho")
        app.press("Replace the chair", "#replace form")
        app.says("Saved", "Chair: cho")
        app.press("Cancel the meeting")
        app.press("Cancel the meeting", "#cancel form")
        app.says("Cancelled")
        switch(app, "cho")
        app.go("/meeting")
        app.says("Meetings are called by")


@pytest.mark.slow
def test_pages_meeting_from_votes(context: Context) -> None:
    """The Votes tab shows no deadline that the chair overrides, and the countdown moves no choice."""
    net = cooperative(context, 1, *RULES, "standard.voting_min_ms=300000", office="Auditor seats=2 nominations=10min")
    with App(context, net) as app:
        app.before_pages(TIMERS)
        begin_plan(app, "General meeting")
        add_motion(app, "Accounts")
        app.press("+ Election: Auditor")
        app.press("Preview")
        app.press("Give notice")
        app.says("Notice given")
        app.go("/")
        app.says("Plan a meeting")
        net.move_on(HOUR_S)
        run(net, "office", "stand", "Auditor", "--as", "cho")
        switch(app, "ana")
        app.run("window.confirm = (text) => { window.question = text; return false; }")
        app.press("Open voting", "#item-2")
        app.wait("the chair is warned", lambda: app.run("return window.question?.includes('fewer candidates')"))
        run(net, "office", "stand", "Auditor", "--as", "ben")
        app.wait_text("ben", "#item-2")
        switch(app, "dev")
        app.wait_text("Candidates", "#item-2")
        run(net, "meeting", "open", 1, 1, "--as", "ana")
        app.go("/")
        app.wait_text("In session", "#proposal-1")
        app.look("meeting-votes", "until the chair opens voting")
        app.lacks("Plan a meeting")
        app.press("Accounts", "#proposal-1")
        app.find("[data-name=meeting] #ballot")
        with expect_quiet(app):
            run(net, "vote", 1, "for", "--as", "ben")
        top = app.run(BALLOT_TOP)
        run(net, "meeting", "close", 1, 1, "--as", "ana")
        app.says("Closes in")
        app.wait("the ballot has not moved", lambda: app.run(BALLOT_TOP) == top)
        app.look("meeting-countdown")
        app.resize((320, 568))
        assert app.run(HIDDEN_CHOICES) == []


def elect_in_run_off(app: App) -> None:
    """With dev's proxy, the first round ends 2 to 1 to 1, which is no majority."""
    net = app.net
    stand(app, 1, "ana")
    for name in "ben", "cho":
        run(net, "office", "stand", "Auditor", "--as", name)
    # Each further candidate moves the button.
    for name in "ben", "cho":
        app.wait_text(name, "#item-1")
    app.press("Open voting", "#item-1")
    app.press("ana", "#ballot")
    for name in "ben", "cho":
        elections.vote(net.nodes[0], 1, name, name)
    app.says("3 of 4")
    app.press("Cast my vote")
    app.says(RECORDED)
    app.go("/meeting/1?screen")
    app.look("meeting-screen-open", "4 of 4", "cho", both=True)
    app.lacks("my vote")
    app.go("/meeting/1")
    close(app, 1)
    app.look("meeting-run-off", "Run-off", "No winner")
    app.press("Open voting", "#item-3")
    app.find("#vote-3")
    elections.vote(net.nodes[0], 3, "ben", "ben")
    close(app, 3)
    app.find("#item-3 .item-result")
    app.press("Projector view")
    app.wait_text("Elected", "#stage")
    app.look("meeting-screen-result", "Coming up", both=True)


def vote_from_floor(app: App) -> None:
    app.go("/meeting/1")
    app.press("Add a motion")
    app.enter("Title", HOSTILE)
    app.enter("Options", "Lake")
    app.refuses("Add the item", "at least two options")
    app.enter("Options", "Lake\n\nHills")
    app.choose("Ballots", "sealed")
    app.look("meeting-floor")
    app.press("Add the item")
    app.says("Saved")
    app.press("Open voting", "#item-4")
    app.press("Hills", "#ballot")
    check_ballot(app)
    app.press("Cast my vote")
    app.says(RECORDED)
    close(app, 4)
    app.wait_text("Advisory only", "#item-4")
    app.go("/proposal/4")
    app.says("Advisory only")


def demand_full_ballot(app: App) -> None:
    app.go("/meeting/1")
    app.press("Open voting", "#item-2")
    app.vote("For")
    app.says(RECORDED)
    app.press("Agenda")
    app.press("Demand a full ballot")
    app.press("Demand a full ballot", "#demand form")
    app.says("Saved", "Full ballot:")
    app.press("Close voting")
    app.net.step_until("voting continues", 0.2, lambda: run(app.net, "tally", 2).get("continued_from_ms"))
    app.go("/meeting/1")
    app.look("meeting-continued", "Full ballot:", "hours left")
    app.lacks("Close voting")


@pytest.mark.slow
def test_pages_meeting_session(context: Context) -> None:
    """A proxy, a run-off, a motion from the floor and a full ballot reach the verified minutes."""
    net = cooperative(context, 1, *RULES, "members.protection=1", office="Auditor seats=1 nominations=10min")
    with App(context, net) as app:
        app.before_pages(TIMERS)
        begin_plan(app, "General meeting")
        app.says("Every item is a vote", "can lead to reports and papers")
        app.enter("Place", f"Hall ({PAPERS}), javascript:alert(1), https://papers.example@other.example")
        app.press("+ Election: Auditor")
        add_motion(app, "Accounts")
        app.press("Preview")
        app.press("Give notice")
        app.says("Notice given")
        assert app.run("return [...document.querySelectorAll('main bdi a')].map(({ href, text }) => [href, text])") == [[PAPERS] * 2]
        run(net, "delegate", "set", "cho", "--as", "dev")
        switch(app, "cho")
        app.says("You are the proxy of: dev")
        app.media(printed=True)
        app.says("If you cannot attend", "#/meeting/1")
        app.media()
        switch(app, "dev")
        app.press("Name a proxy")
        app.pick("Delegate", "ben")
        app.press("Delegate my vote")
        app.look("meeting-member", "Your proxy: ben")
        _, proxy = net.nodes[0].rpc("delegation.list", account=account(net, "dev"))["delegations"]
        assert proxy["expires_ms"] == net.nodes[0].rpc("meeting.get", meeting=1)["ends_ms"]
        switch(app, "cho")
        app.says("If you cannot attend")
        app.lacks("You are the proxy")
        net.move_on(HOUR_S)
        switch(app, "ben")
        app.look("meeting-proxy", "In session", "You are the proxy of: dev")
        switch(app, "ana")
        elect_in_run_off(app)
        vote_from_floor(app)
        demand_full_ballot(app)
        first, second, floor = print_minutes(app)
        assert first[2].startswith("ben 2 ana 1 cho 1")
        assert second[1].startswith("Elected ben")
        assert floor[1] == "Decided · Advisory only Hills"
        app.look("meeting-minutes", "no. 2, “Accounts”, has no verified result", "represented dev", "From the floor")
        assert app.run(VOTERS) == ["ana", "ben", "cho", "ben represented dev. No. 1, No. 3"]
        for method, change in (("state.proof", flip("answer.records[0].value")), ("proposal.get", FORGE_TEXT),
                               ("state.closed", "answer.records.shift()")):
            app.lie(method, change)
            app.go("/minutes/meeting/1")
            app.says(WARNING)
            app.lacks("Hills")
        app.lie("proposal.list", "for (const { election } of answer.proposals) if (election?.labels?.[0] === 'ben') election.labels = ['cho']")
        app.go("/?all")
        app.find("#proposal-4 gov-winners-check")
        app.wait("the true winner is verified", lambda: "unverified" not in app.text("#proposal-4"))
        settle(app)
        assert "Winner: cho (unverified)" in " ".join(app.text("#proposal-3").split())


@pytest.mark.slow
def test_pages_meeting_amendments(context: Context) -> None:
    """The plan shows its quorums, and the minutes have a withdrawn motion and both texts of an amended one."""
    net = cooperative(context, 1, *RULES, "members.protection=1", "meeting.quorum_bp=50%",
                      office="Auditor seats=2 term=365d")
    with App(context, net) as app:
        begin_plan(app, "General meeting")
        add_motion(app, "Fee", "The fee is 55.")
        add_motion(app, "Roof", "Slates")
        app.press("+ Election: Auditor")
        app.choose("Seats", "all", LAST_ITEM)
        app.press("Preview")
        app.says("Quorum: 2 of 4.", "All seats, for new terms")
        app.press("Give notice")
        app.says("Notice given", "All seats, for new terms")
        app.lacks("Amend or withdraw")
        net.move_on(HOUR_S)
        switch(app, "ana")
        assert "Amend or withdraw" not in app.text("#item-3")
        app.press("Amend or withdraw", "#item-1")
        app.refuses("Save the amendment", "The text is unchanged")
        app.enter("Text", "The fee is 50.", "#item-1")
        app.look("meeting-amend")
        app.press("Save the amendment", "#item-1")
        app.wait_text("Replaced by an amended text", "#item-1")
        app.press("Amend or withdraw", "#item-2")
        app.press("Withdraw the motion", "#item-2")
        app.driver.switch_to.alert.dismiss()
        assert net.nodes[0].rpc("proposal.get", proposal=2)["state"] == "submitted"
        app.press("Withdraw the motion", "#item-2")
        app.driver.switch_to.alert.accept()
        app.wait_text("Withdrawn", "#item-2")
        app.press("Open voting", "#item-4")
        app.says("The fee is 50.", "The meeting has amended this motion.")
        app.vote("For")
        app.says(RECORDED)
        run(net, "vote", 4, "for", "--as", "ben")
        close(app, 4)
        app.wait_text("Passed", "#item-4")
        before, after, roof = print_minutes(app)
        assert (before[1], roof[1]) == ("Replaced by an amended text No. 4", "Withdrawn")
        assert (after[0], after[1][:6]) == ("Fee No. 4 · Amended", "Passed")
        app.look("meeting-minutes-amended", "The fee is 55.", "The fee is 50.", "Slates")
        app.go("/proposal/4")
        app.press("Text before the amendment")
        app.says("The fee is 55.", "Replaced by an amended text")
