META
key;value
budget;10
vote_type;ordinal
PROJECTS
project_id;cost;name
a;10;"Green" yard
b;10;"'+5% dues"
c;10;Pond
VOTES
voter_id;vote
1;a,b
2;a,b
3;c,b,b
4;b
