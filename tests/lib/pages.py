"""Networks and registrar steps for tests of the web app."""

import csv

from lib.app import DAY_S, PARAMS
from lib.clock import Clock

VOTERS = [("ana", 12000, 0), ("ben", 90000, 50), ("cho", 200000, 0), ("dev", 0, 0)]
NAME = "Zoë Müller"
PASSPHRASE = "grüne Äpfel im Mai"


def network(context, *params, voters=VOTERS, **options):
    return context.network(validators=1, voters=voters, clock=Clock(context),
                           council="threshold=2 delayed=2 ben,cho",
                           params=[*PARAMS, *params], **options)


def flip(field):
    """Return JavaScript that changes the last digit of a hexadecimal field."""
    return f"{field} = {field}.replace(/.$/, (digit) => digit === '0' ? '1' : '0')"


def cooperative(context, threshold, *params, **options):
    return context.network(
        validators=1, clock=Clock(context), chain_id="riverside-coop",
        voters=[(name, 1, 0) for name in ("ana", "ben", "cho", "dev")],
        preset="members", registrars=f"threshold={threshold} ana,ben",
        params=[*PARAMS, *(f"register.{act}_delay_ms={3 * DAY_S * 1000}"
                           for act in ("replace", "exclude")),
                f"register.contested_delay_ms={14 * DAY_S * 1000}", *params],
        **options)


def invite(desk, *labels):
    desk.go("/registrar")
    desk.enter("Whom to invite", "\n".join(labels))
    desk.press("Make invitations")
    desk.press("Save as spreadsheet")
    rows = csv.DictReader(desk.download(".csv").read_text("utf-8-sig").splitlines())
    return {row["Name"]: row["Link"] for row in rows}


def vouch(desk, link, button="Approve"):
    desk.go(link)
    desk.press("I have spoken")
    desk.press(button)
    desk.says("Saved")
