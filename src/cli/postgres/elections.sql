-- Additions of schema version 3. They are applied after tables.sql, and to a schema of version 2.

ALTER TABLE proposals ADD election_method text GENERATED ALWAYS AS (actions -> 0 ->> 'method') STORED;
CREATE INDEX proposals_elections_idx ON proposals (proposal) WHERE election_method IS NOT NULL;
COMMENT ON COLUMN proposals.election_method IS
    'Null unless the proposal is an election. The tally of an election decides only whether its marks are counted.';

ALTER TABLE ballots ADD marks jsonb, ADD counted numeric;
COMMENT ON COLUMN ballots.marks IS 'Marks of an election ballot whose choice is for; see ballot_marks.';
COMMENT ON COLUMN ballots.counted IS 'Own and delegated weight in the unit of the count. Null outside elections.';

-- An older exporter may have stored election ballots without marks. The null makes a refresh fetch them.
UPDATE ballots SET delegated = NULL
    WHERE proposal IN (SELECT proposal FROM proposals WHERE election_method IS NOT NULL);

CREATE VIEW ballot_marks AS
    SELECT proposal, position, account, counted, option, value
    FROM ballots, jsonb_to_recordset(marks) AS mark (option integer, value bigint);
COMMENT ON VIEW ballot_marks IS 'The marks of the ballots that count. The value is a rank, a score, points, or 1.';

CREATE VIEW mark_history AS
    SELECT height, position, time, tx, proposal, account, option, value
    FROM events, jsonb_to_recordset(data -> 'marks') AS mark (option integer, value bigint)
    WHERE type = 'ballot';
COMMENT ON VIEW mark_history IS 'The marks of the rows of ballot_history.';

CREATE TABLE elections (
    proposal bigint PRIMARY KEY,
    method text NOT NULL,
    rules jsonb NOT NULL,
    weight_unit text NOT NULL,
    weight_decimals integer NOT NULL,
    tie_order integer[],
    winners integer[],
    result jsonb
);
COMMENT ON TABLE elections IS 'Elections, except drafts. Options are numbered from 1.';
COMMENT ON COLUMN elections.rules IS 'The definition without its options, for example seats, budget and office.';
COMMENT ON COLUMN elections.weight_decimals IS 'Divide the weights of the count by 10 to this power to get weight_unit.';
COMMENT ON COLUMN elections.winners IS
    'In order of election. Null until the count ends, and if the proposal is rejected. See proposals.state for their execution.';
COMMENT ON COLUMN elections.result IS 'The figures of the count that have no column or table, for example spent.';

CREATE TABLE election_options (
    proposal bigint REFERENCES elections ON DELETE CASCADE,
    option integer,
    label text NOT NULL,
    description text,
    cost numeric,
    account hash,
    actions jsonb,
    consent text,
    withdrawn boolean NOT NULL,
    total numeric,
    won boolean,
    PRIMARY KEY (proposal, option)
);
COMMENT ON TABLE election_options IS 'The options of each election. The actions of an option run only if it wins.';
COMMENT ON COLUMN election_options.account IS 'The key by which the election names a candidate; see account_keys.';
COMMENT ON COLUMN election_options.consent IS 'For a candidate: pending, accepted or declined.';
COMMENT ON COLUMN election_options.total IS 'Sum of weight times value. Null for ranked methods, and until the count ends.';
COMMENT ON COLUMN election_options.won IS 'Null while elections.winners is null.';

CREATE TABLE election_rounds (
    proposal bigint REFERENCES elections ON DELETE CASCADE,
    round integer,
    step text NOT NULL,
    option integer,
    reason text NOT NULL,
    votes numeric[],
    quota numeric,
    exhausted numeric,
    amount numeric,
    elected integer[] NOT NULL,
    excluded integer[] NOT NULL,
    tie text,
    PRIMARY KEY (proposal, round)
);
COMMENT ON TABLE election_rounds IS 'The steps of each completed count. votes[n] belongs to option n.';

CREATE TABLE election_pairs (
    proposal bigint REFERENCES elections ON DELETE CASCADE,
    option integer,
    rival integer,
    weight numeric NOT NULL,
    PRIMARY KEY (proposal, option, rival)
);
COMMENT ON TABLE election_pairs IS 'For the Schulze method: the weight that prefers an option to a rival.';
