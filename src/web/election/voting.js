// Ballots and consent in elections.
export {};
