"""A second implementation of the membership register, written only from
doc/spec/members.md. It derives the records from successful transactions, and
covers only the first governance epoch of a network without proposals."""

import math

from lib.wallet import blob, fixed, number

INVITE, WITHDRAW, REPLACE, EXCLUDE, LEAVE = range(1, 6)
OPEN, DELAYED, DONE, FAILED, EXPIRED, OBJECTED, RETRACTED = range(1, 8)
MEMBER, INVITED, EXCLUDED, LEFT, WITHDRAWN = range(5)
DELAYS = {REPLACE: "register.replace_delay_ms",
          EXCLUDE: "register.exclude_delay_ms"}


def varints(*values):
    return b"".join(map(number, values))


def guardians_bytes(accounts, threshold):
    return bytes([len(accounts), threshold]) + varints(*accounts)


class Membership:
    """The fields that protocol versions 6 and 9 add to an account: members.md 10"""

    def __init__(self, name):
        self.name = name
        self.standing = MEMBER
        self.former = []  # (key, the height that replaced it)
        self.invited_by = self.out_by = self.accepted_ms = 0
        self.guardians, self.threshold = [], 0
        self.names = self.acts = self.invitations = 0
        self.standing_ms = 0
        self.previous, self.previous_until_ms = ([], 0), 0

    def in_charge(self, time_ms):
        """The guardians in charge and their threshold: members.md 4.3"""
        if time_ms < self.previous_until_ms:
            return self.previous
        return self.guardians, self.threshold

    def parts(self):
        """The flags of `A`, and the bytes that follow its versions."""
        parts = {}
        if self.name is not None:
            parts[16] = fixed(len(self.name), 1) + self.name
        if self.former:
            parts[32] = fixed(len(self.former), 1) + b"".join(
                key + varints(height, 0) for key, height in self.former)
        rest = varints(self.invited_by, self.out_by, self.accepted_ms) + \
            guardians_bytes(self.guardians, self.threshold) + varints(
                0, self.names, 0, self.acts, self.invitations)
        if any(rest):
            parts[64] = rest
        times = varints(self.standing_ms, self.previous_until_ms) + \
            guardians_bytes(*self.previous)
        if any(times):
            parts[128] = times
        return 2 * self.standing + sum(parts), b"".join(parts.values())


class Act:
    def __init__(self, its_number, fields, author, nonce, time_ms):
        given = dict(fields)
        self.number = its_number
        self.kind, self.state = given[1], OPEN
        self.keys = [value for tag, value in fields if tag == 2]
        self.expires_ms = given.get(3)
        self.member, self.key = given.get(4), given.get(5)
        self.ground = given.get(7, b"")
        self.author, self.nonce = author, nonce
        self.proposed_ms = self.due_ms = time_ms
        self.approvals = []
        self.first = -1  # The first account that the act created.
        # Version 9
        self.guardians = None  # With their threshold
        self.is_own = self.is_contested = self.holds_seat = False
        self.not_registrars = self.appeal_until_ms = 0

    def deadline(self):
        if self.state <= DELAYED:
            return self.due_ms
        return self.appeal_until_ms if self.holds_seat else math.inf

    def tail(self):
        flags = (self.guardians is not None) + 2 * self.is_own + \
            4 * self.is_contested + 8 * self.holds_seat
        fields = varints(flags, self.not_registrars, self.appeal_until_ms)
        if self.guardians is not None:
            return fields + guardians_bytes(*self.guardians)
        return fields if any(fields) else b""

    def subject(self, indexes):
        keys = b"".join(self.keys)
        if self.kind == INVITE:
            return varints(self.expires_ms, 1 + self.first, len(self.keys)) + \
                (keys if self.state <= DELAYED else b"")
        if self.kind == WITHDRAW:
            return varints(len(self.keys)) + keys
        return varints(indexes[self.member]) + \
            (self.member + self.key if self.kind == REPLACE else b"")

    def record(self, indexes):
        return bytes([self.kind, self.state]) + varints(
            self.author, self.nonce, self.proposed_ms, self.due_ms, 0, 0, 0) + \
            fixed(len(self.approvals), 1) + varints(*self.approvals) + \
            blob(self.ground) + self.subject(indexes) + self.tail()


class Register:
    def __init__(self, state):
        self.state = state
        self.genesis = state.genesis
        self.parameters = state.genesis.governance
        self.acts = []
        self.is_version_9 = self.genesis.protocol >= 9
        self.height = self.time_ms = 0

    def account(self, key):
        return self.state.accounts[self.state.indexes[key]]

    def begin(self, height, time_ms, halt_ms, loss_max_ms):
        """Extend the deadlines after a halt and process the acts that are due.
        Returns whether the block has an event: members.md 3.2"""
        moved = [act for act in self.acts
                 if halt_ms and self.extend(act, halt_ms, loss_max_ms)]
        self.height, self.time_ms = height, time_ms
        due = [act for act in self.acts if act.deadline() <= time_ms]
        for act in sorted(due, key=Act.deadline):
            if act.holds_seat:
                act.holds_seat = False
            elif act.state == DELAYED and self.is_approved(act):
                self.carry_out(act)
            else:
                self.end(act, EXPIRED)
        return bool(moved or due)

    def extend(self, act, halt_ms, loss_max_ms):
        """Returns whether a deadline of the act moved: governance.md 19"""
        def extension(due_ms):
            return halt_ms - min(loss_max_ms, (max(0, due_ms - self.time_ms) + 1) // 2)

        if act.state <= DELAYED:
            act.due_ms += extension(act.due_ms)
        elif act.appeal_until_ms > self.time_ms:  # still that of the previous block
            act.appeal_until_ms += extension(act.appeal_until_ms)
        else:
            return False
        return True

    def name_guardians(self, member, keys, threshold):
        """members.md 4.3"""
        if self.is_version_9 and member.guardians and \
                self.time_ms >= member.previous_until_ms:
            member.previous = member.guardians, member.threshold
            member.previous_until_ms = self.time_ms + self.parameters[DELAYS[REPLACE]]
        member.guardians = [self.state.indexes[key] for key in keys]
        member.threshold = threshold

    def take(self, kind, fields, sender, nonce):
        account, given = self.state.accounts[sender], dict(fields)
        membership = account.membership
        if kind == 30:
            membership.name = given.get(1, b"")
            membership.names += bool(membership.name)
        elif kind == 31:
            self.change_key(account, given[1])
            self.change_standing(account, MEMBER)
            membership.name, membership.accepted_ms = given.get(3), self.time_ms
            membership.names += 3 in given
            if self.is_version_9:  # members.md 5.1
                invite = self.acts[membership.invited_by - 1]
                invite.appeal_until_ms = max(
                    invite.appeal_until_ms,
                    self.time_ms + self.parameters["register.appeal_ms"])
        elif kind == 32:
            self.name_guardians(membership, [key for tag, key in fields if tag == 1],
                                given.get(2, 0))
        elif kind == 33:
            self.propose(self.new_act(fields, sender, nonce), membership)
        elif kind == 34:
            self.approve(self.acts[given[1] - 1], sender)
        elif kind == 35:
            act = self.acts[given[1] - 1]
            self.end(act, OBJECTED if act.member == account.key else RETRACTED)
        else:
            self.propose(self.new_act([(1, LEAVE), (4, account.key)], sender,
                                      nonce), membership)

    # --- Acts: members.md 3

    def new_act(self, fields, author, nonce):
        self.acts.append(
            Act(len(self.acts) + 1, fields, author, nonce, self.time_ms))
        return self.acts[-1]

    def propose(self, act, author):
        act.due_ms += self.parameters["register.expiry_ms"]
        author.acts += 1
        if act.kind == INVITE:
            author.invitations += len(act.keys)
            act.expires_ms = act.expires_ms or \
                self.time_ms + self.parameters["invitation.expiry_ms"]
        if act.kind == REPLACE and self.is_version_9:
            self.classify(act)
        self.approve(act, act.author)

    def classify(self, act):
        """Decide whether a replacement is own or contested: members.md 4.5 and 4.6"""
        act.is_own = act.author == self.state.indexes[act.member]
        earlier = [other for other in self.acts[:-1]
                   if (other.member, other.key) == (act.member, act.key)]
        act.is_contested = not act.is_own and bool(earlier) and \
            earlier[-1].state == OBJECTED and self.time_ms < \
            earlier[-1].proposed_ms + self.parameters["register.appeal_ms"]
        if act.is_own:
            act.guardians = [], 0
        elif act.is_contested:
            act.guardians = earlier[-1].guardians
        else:
            act.guardians = self.account(act.member).membership.in_charge(self.time_ms)

    def registrars(self):
        return [self.state.indexes[key] for key in self.genesis.registrars]

    def has_guardians_approval(self, act):
        if act.kind != REPLACE:
            return False
        guardians, threshold = act.guardians or \
            self.account(act.member).membership.in_charge(self.time_ms)
        return 0 < threshold <= len(set(guardians) & set(act.approvals))

    def is_approved(self, act):
        by_registrars = len(set(self.registrars()) & set(act.approvals))
        return act.is_own or 0 < self.genesis.threshold <= by_registrars or \
            self.has_guardians_approval(act)

    def approve(self, act, sender):
        if self.is_version_9 and sender not in self.registrars():
            act.not_registrars |= 1 << len(act.approvals)
        act.approvals.append(sender)
        if act.kind != LEAVE and not self.is_approved(act):
            return
        if act.kind in DELAYS and not act.is_own:
            act.state = DELAYED
            act.due_ms = self.time_ms + self.parameters[
                "register.contested_delay_ms" if act.is_contested else DELAYS[act.kind]]
        else:
            self.carry_out(act)

    def end(self, act, state):
        act.state, act.due_ms = state, self.time_ms

    # --- Effects of acts: members.md 4, 6 and 7

    def carry_out(self, act):
        self.end(act, DONE)
        if self.is_version_9:
            act.appeal_until_ms = self.time_ms + self.parameters["register.appeal_ms"]
        if act.kind == INVITE:
            act.first = len(self.state.accounts)
            for key in act.keys:
                invited = self.state.add_empty(key, self.height).membership
                invited.standing, invited.invited_by = INVITED, act.number
                invited.standing_ms = act.expires_ms if self.is_version_9 else 0
        elif act.kind == REPLACE:
            self.replace(act)
        else:
            standing = {WITHDRAW: WITHDRAWN, EXCLUDE: EXCLUDED, LEAVE: LEFT}
            for account in map(self.account, act.keys or [act.member]):
                self.change_standing(account, standing[act.kind])
                account.membership.out_by = act.number

    def replace(self, act):
        """The replaced key must not be that of a registrar."""
        account = self.account(act.member)
        member = account.membership
        self.change_key(account, act.key)
        if not self.is_version_9 or act.is_own:
            return
        act.holds_seat = not self.has_guardians_approval(act)
        is_decisive = act.is_contested or not act.not_registrars & 1
        if is_decisive or act.guardians != (member.guardians, member.threshold):
            member.guardians, member.threshold = [], 0
            member.previous, member.previous_until_ms = ([], 0), 0

    def change_key(self, account, key):
        account.membership.former.append((account.key, self.height))
        self.state.indexes[key] = self.state.indexes[account.key]
        account.key = key

    def change_standing(self, account, standing):
        account.membership.standing = standing
        account.membership.standing_ms = \
            self.time_ms if self.is_version_9 and standing == EXCLUDED else 0
        account.since = self.height + 1
        if self.parameters["members.equal"]:
            account.stake = int(standing == MEMBER)

    # --- Records: members.md 10

    def records(self):
        found = {b"a" + fixed(act.number, 4): act.record(self.state.indexes)
                 for act in self.acts}
        if found or self.genesis.registrars:
            found[b"g"] = self.genesis.registrars_record
        return found

    def globals(self):
        """The register's bytes at the end of record `G`."""
        return fixed(len(self.acts), 4) if self.records() else b""
