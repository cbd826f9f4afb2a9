META
key;value
num_votes;3
budget;100.5
vote_type;approval
rule;greedy
PROJECTS
project_id;cost;name
p7;60;"Park; north"
3;50;Café
1;40.5;Trees
VOTES
voter_id;vote;age
1;p7,3,1;30
2;p7,3;41
3;p7;52
