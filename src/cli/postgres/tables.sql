-- Definition of a new schema, which elections.sql continues. Any change other than to comments
-- requires a new SCHEMA_VERSION, and an upgrade in schema.c.

CREATE DOMAIN hash AS text COLLATE "C";
COMMENT ON DOMAIN hash IS 'A hash, an id or a public key: 64 lower-case hex digits.';

CREATE FUNCTION from_ms(ms text) RETURNS timestamptz LANGUAGE sql STABLE AS $$
    SELECT CASE WHEN ms::numeric >= 253402300800000 THEN 'infinity'
        ELSE to_timestamp(ms::bigint / 1000) + ms::bigint % 1000 * interval '1 ms' END
$$;
COMMENT ON FUNCTION from_ms IS 'Converts a JSON field named *_ms (Unix milliseconds) to a timestamp.';

CREATE TABLE export (
    schema_version integer NOT NULL,
    network text NOT NULL,
    genesis_hash hash NOT NULL,
    first_height bigint NOT NULL,
    height bigint NOT NULL,
    block_hash hash,
    state_height bigint,
    updated_at timestamptz NOT NULL DEFAULT now()
);
CREATE UNIQUE INDEX export_is_one_row ON export ((true));
COMMENT ON TABLE export IS 'A single row that identifies the network and records the progress of the export.';
COMMENT ON COLUMN export.height IS
    'The tables blocks, transactions and events are complete from first_height to this height.';
COMMENT ON COLUMN export.state_height IS
    'The state tables include all changes up to this height, and possibly later ones. Null if they are empty.';

-- History tables. The column order must match copier.c.

CREATE TABLE blocks (
    height bigint PRIMARY KEY,
    time timestamptz NOT NULL,
    hash hash NOT NULL,
    parent hash NOT NULL,
    epoch bigint NOT NULL,
    view bigint NOT NULL,
    proposer hash NOT NULL,
    transactions integer NOT NULL
);
CREATE INDEX ON blocks (time);
COMMENT ON TABLE blocks IS 'Finalised blocks. The columns epoch and view are the consensus epoch and view.';

CREATE TABLE transactions (
    height bigint,
    position integer,
    time timestamptz NOT NULL,
    index integer NOT NULL,
    tx hash NOT NULL,
    account hash NOT NULL,
    result text NOT NULL,
    kind text,
    nonce numeric,
    content jsonb,
    PRIMARY KEY (height, position)
);
CREATE INDEX ON transactions (tx);
CREATE INDEX ON transactions (account);
COMMENT ON TABLE transactions IS 'Finalised transactions. The result is ok or an error name.';
COMMENT ON COLUMN transactions.position IS 'Position of the corresponding row in events.';
COMMENT ON COLUMN transactions.index IS 'Index of the transaction within its block, starting at 0.';
COMMENT ON COLUMN transactions.account IS 'The key that signed the transaction; see account_keys.';
COMMENT ON COLUMN transactions.content IS
    'The content as printed by bcai-gov tx show. With --no-contents, the columns content, kind and nonce are null.';

CREATE TABLE events (
    height bigint,
    position integer,
    time timestamptz NOT NULL,
    type text NOT NULL,
    tx hash,
    account hash,
    proposal bigint,
    amount numeric,
    data jsonb NOT NULL,
    PRIMARY KEY (height, position)
);
CREATE INDEX ON events (type, height);
CREATE INDEX ON events (account) WHERE account IS NOT NULL;
CREATE INDEX ON events (proposal) WHERE proposal IS NOT NULL;
COMMENT ON TABLE events IS 'The events of each block, as printed by bcai-gov watch.';
COMMENT ON COLUMN events.account IS 'The key of the account at the time of the event; see account_keys.';
COMMENT ON COLUMN events.amount IS 'In micro-tokens, or in milli-points for reputation events.';
COMMENT ON COLUMN events.data IS 'The fields of the event that have no column of their own.';

CREATE VIEW ballot_history AS
    SELECT e.height, e.position, e.time, e.tx, e.proposal, e.account,
        e.data ->> 'choice' AS choice,
        (SELECT t.content -> 'ballots' -> (e.position - t.position - 1) ->> 'reason'
         FROM transactions t WHERE t.height = e.height AND t.position < e.position
         ORDER BY t.position DESC LIMIT 1) AS reason
    FROM events e WHERE e.type = 'ballot';
COMMENT ON VIEW ballot_history IS 'Every accepted ballot, including ballots that were later replaced.';

CREATE VIEW transfers AS
    SELECT height, position, time, tx, account AS sender,
        (data ->> 'to')::hash AS recipient, amount
    FROM events WHERE type = 'transfer';
CREATE INDEX events_recipient_idx ON events (((data ->> 'to')::hash)) WHERE type = 'transfer';
COMMENT ON VIEW transfers IS 'Transfers of stake between accounts, in micro-tokens.';

-- State tables. Accounts are identified by their current key.

CREATE TABLE accounts (
    index bigint PRIMARY KEY,
    account hash NOT NULL,
    name text,
    state text NOT NULL,
    eligible boolean NOT NULL,
    stake numeric NOT NULL DEFAULT 0,
    stake_maturing numeric NOT NULL DEFAULT 0,
    reputation numeric NOT NULL DEFAULT 0,
    invitation hash,
    invited_act bigint,
    removed_act bigint,
    expires_at timestamptz,
    joined_at timestamptz
);
CREATE INDEX ON accounts (account);
CREATE INDEX ON accounts (name);
CREATE INDEX ON accounts (invitation) WHERE invitation IS NOT NULL;
CREATE INDEX ON accounts (expires_at) WHERE state = 'invited';
CREATE INDEX accounts_maturing_idx ON accounts (index) WHERE stake_maturing > 0;
COMMENT ON TABLE accounts IS 'All accounts: members, invitations, and accounts outside the membership register.';
COMMENT ON COLUMN accounts.index IS 'Permanent account number. It does not change when the key is replaced.';
COMMENT ON COLUMN accounts.stake IS 'Mature stake, which counts towards voting power, in micro-tokens.';
COMMENT ON COLUMN accounts.stake_maturing IS 'Stake that does not count towards voting power yet, in micro-tokens.';
COMMENT ON COLUMN accounts.reputation IS 'Reputation in milli-points.';

CREATE TABLE register_acts (
    act bigint PRIMARY KEY,
    kind text NOT NULL,
    state text NOT NULL,
    author hash NOT NULL,
    account hash,
    old_key hash,
    new_key hash,
    ground text NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL
);
COMMENT ON TABLE register_acts IS 'Acts of the membership register: invitations, key replacements, exclusions and resignations.';

CREATE VIEW account_keys AS
    SELECT account AS key, account FROM accounts
    UNION ALL
    SELECT invitation, account FROM accounts WHERE invitation <> account
    UNION ALL
    SELECT DISTINCT key, account FROM register_acts, unnest(ARRAY[old_key, new_key]) AS key
    WHERE kind = 'replace' AND state IN ('done', 'overturned') AND key <> account;
COMMENT ON VIEW account_keys IS 'Maps every key that an account has had to its current key.';

CREATE TABLE proposals (
    proposal bigint PRIMARY KEY,
    id hash NOT NULL,
    type text NOT NULL,
    mechanism text NOT NULL,
    state text NOT NULL,
    reason text NOT NULL,
    title text NOT NULL,
    description text,
    actions jsonb,
    proposer hash NOT NULL,
    deposit numeric NOT NULL,
    submitted_at timestamptz,
    voting_starts_at timestamptz,
    voting_ends_at timestamptz,
    ended_at timestamptz,
    snapshot_height bigint,
    weight_for numeric,
    weight_against numeric,
    weight_abstain numeric,
    weight_eligible numeric,
    weight_quorum numeric,
    voters bigint,
    voters_eligible bigint,
    would_pass boolean,
    tally jsonb
);
CREATE INDEX ON proposals (state);
CREATE INDEX ON proposals (proposer);
COMMENT ON TABLE proposals IS
    'Proposals with their text and state. snapshot_height and the columns after it are null until voting opens.';
COMMENT ON COLUMN proposals.weight_for IS 'Voting power in favour, including delegated power, in the integer units of the voting mechanism.';
COMMENT ON COLUMN proposals.tally IS 'The fields choices, eligible, quorum, floor and approval of bcai-gov tally.';

CREATE TABLE ballots (
    proposal bigint,
    position bigint,
    account hash NOT NULL,
    choice text NOT NULL,
    weight numeric NOT NULL,
    stake numeric NOT NULL,
    reputation numeric NOT NULL,
    height bigint NOT NULL,
    changes integer NOT NULL,
    reason text NOT NULL,
    delegated numeric,
    PRIMARY KEY (proposal, position)
);
CREATE INDEX ballots_delegated_idx ON ballots (proposal, choice) WHERE delegated > 0;
CREATE INDEX ballots_unknown_idx ON ballots (proposal) WHERE delegated IS NULL;
CREATE INDEX ON ballots (account, proposal);
CREATE INDEX ON ballots (height);
COMMENT ON TABLE ballots IS 'The ballots that count: one for each voter and proposal.';
COMMENT ON COLUMN ballots.position IS 'Order in which the voters cast their first ballot, starting at 0.';
COMMENT ON COLUMN ballots.weight IS 'The voter''s own voting power at the snapshot, excluding delegated power.';
COMMENT ON COLUMN ballots.delegated IS
    'Delegated voting power that counts with the ballot. Null until the node has reported it.';

CREATE TABLE delegations (
    principal hash,
    serial bigint,
    kind text NOT NULL,
    target hash,
    types text[] NOT NULL,
    amount numeric,
    expires_at timestamptz,
    from_height bigint NOT NULL,
    PRIMARY KEY (principal, serial)
);
CREATE INDEX ON delegations (target);
COMMENT ON TABLE delegations IS
    'Current delegations. An expired delegation remains until its principal changes any delegation.';
COMMENT ON COLUMN delegations.target IS 'The delegate, or null for an opt-out.';

CREATE TABLE validators (
    epoch bigint,
    node_id hash,
    weight numeric NOT NULL,
    first_height bigint NOT NULL,
    PRIMARY KEY (epoch, node_id)
);
COMMENT ON TABLE validators IS 'The validator set of each consensus epoch that has a block.';

CREATE TABLE alerts (
    alert bigint PRIMARY KEY,
    height bigint NOT NULL,
    time timestamptz,
    kind text NOT NULL,
    says text NOT NULL,
    proposal bigint,
    delayed boolean NOT NULL,
    accounts text[] NOT NULL,
    figures jsonb NOT NULL,
    finding text
);
CREATE INDEX ON alerts (proposal);
COMMENT ON TABLE alerts IS 'Detector alerts.';

CREATE TABLE council_acts (
    act bigint PRIMARY KEY,
    title text NOT NULL,
    state text NOT NULL,
    author hash NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    ratification bigint
);
COMMENT ON TABLE council_acts IS 'Acts of the emergency council, and the proposals that ratify them.';

CREATE TABLE executions (
    chain numeric,
    nonce numeric,
    proposal bigint,
    state text NOT NULL,
    deadline timestamptz NOT NULL,
    chain_block numeric,
    chain_tx text,
    relayer text,
    fee_wei numeric,
    reason text,
    PRIMARY KEY (chain, nonce)
);
CREATE INDEX ON executions (proposal);
COMMENT ON TABLE executions IS
    'Chain batches (calls for EVM chains). chain_block and the columns after it are null until the batch is settled.';

CREATE TABLE parameters (
    name text PRIMARY KEY,
    value numeric NOT NULL,
    unit text NOT NULL,
    pending numeric,
    pending_from timestamptz
);
COMMENT ON TABLE parameters IS 'The parameters in force, and approved values that take effect later.';
