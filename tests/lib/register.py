"""A second implementation of the membership register, written only from
doc/spec/members.md. It derives the records from successful transactions, and
covers only the first governance epoch of a network without proposals."""

from lib.wallet import blob, fixed, number

INVITE, WITHDRAW, REPLACE, EXCLUDE, LEAVE = range(1, 6)
OPEN, DELAYED, DONE, FAILED, EXPIRED, OBJECTED, RETRACTED = range(1, 8)
MEMBER, INVITED, EXCLUDED, LEFT, WITHDRAWN = range(5)
DELAYS = {REPLACE: "register.replace_delay_ms",
          EXCLUDE: "register.exclude_delay_ms"}


def varints(*values):
    return b"".join(map(number, values))


class Membership:
    """The fields that protocol version 6 adds to an account: members.md 10"""

    def __init__(self, name):
        self.name = name
        self.standing = MEMBER
        self.former = []  # (key, the height that replaced it)
        self.invited_by = self.out_by = self.accepted_ms = 0
        self.guardians, self.threshold = [], 0
        self.names = self.acts = self.invitations = 0

    def parts(self):
        """The flags of `A`, and the bytes that follow its versions."""
        parts = {}
        if self.name is not None:
            parts[16] = fixed(len(self.name), 1) + self.name
        if self.former:
            parts[32] = fixed(len(self.former), 1) + b"".join(
                key + varints(height, 0) for key, height in self.former)
        rest = varints(self.invited_by, self.out_by, self.accepted_ms) + \
            bytes([len(self.guardians), self.threshold]) + varints(
                *self.guardians, 0, self.names, 0, self.acts, self.invitations)
        if any(rest):
            parts[64] = rest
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
            blob(self.ground) + self.subject(indexes)


class Register:
    def __init__(self, state):
        self.state = state
        self.genesis = state.genesis
        self.parameters = state.genesis.governance
        self.acts = []
        self.height = self.time_ms = 0

    def account(self, key):
        return self.state.accounts[self.state.indexes[key]]

    def begin(self, height, time_ms):
        """Process and return the acts that are due in this block: members.md
        3.2"""
        self.height, self.time_ms = height, time_ms
        due = [act for act in self.acts
               if act.state <= DELAYED and act.due_ms <= time_ms]
        for act in sorted(due, key=lambda act: act.due_ms):
            if act.state == DELAYED and self.is_approved(act):
                self.carry_out(act)
            else:
                self.end(act, EXPIRED)
        return due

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
        elif kind == 32:
            membership.guardians = [self.state.indexes[key]
                                    for tag, key in fields if tag == 1]
            membership.threshold = given.get(2, 0)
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
        self.approve(act, act.author)

    def is_approved(self, act):
        bodies = [(map(self.state.indexes.get, self.genesis.registrars),
                   self.genesis.threshold)]
        if act.kind == REPLACE:
            member = self.account(act.member).membership
            bodies.append((member.guardians, member.threshold))
        return any(0 < threshold <= len(set(seats) & set(act.approvals))
                   for seats, threshold in bodies)

    def approve(self, act, sender):
        act.approvals.append(sender)
        if act.kind != LEAVE and not self.is_approved(act):
            return
        if act.kind in DELAYS:
            act.state = DELAYED
            act.due_ms = self.time_ms + self.parameters[DELAYS[act.kind]]
        else:
            self.carry_out(act)

    def end(self, act, state):
        act.state, act.due_ms = state, self.time_ms

    # --- Effects of acts: members.md 4, 6 and 7

    def carry_out(self, act):
        self.end(act, DONE)
        if act.kind == INVITE:
            act.first = len(self.state.accounts)
            for key in act.keys:
                invited = self.state.add_empty(key, self.height).membership
                invited.standing, invited.invited_by = INVITED, act.number
        elif act.kind == REPLACE:
            self.change_key(self.account(act.member), act.key)
        else:
            standing = {WITHDRAW: WITHDRAWN, EXCLUDE: EXCLUDED, LEAVE: LEFT}
            for account in map(self.account, act.keys or [act.member]):
                self.change_standing(account, standing[act.kind])
                account.membership.out_by = act.number

    def change_key(self, account, key):
        account.membership.former.append((account.key, self.height))
        self.state.indexes[key] = self.state.indexes[account.key]
        account.key = key

    def change_standing(self, account, standing):
        account.membership.standing = standing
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
