/* The daemon's code for hidden ballots as a filter, with which tests check
 * another implementation. Each input line is
 *
 *     ID SECRET VOTER METHOD OPTIONS MAX_CHOICES MAX_SCORE POINTS CHOICE xMARKS
 *     xFIELD
 *
 * METHOD is 0 for a motion. Each output line has this program's encryption of
 * the ballot, and then the choice and the marks in FIELD, which is the other
 * implementation's encryption. */
#include "base/hex.h"
#include "governance/hidden/ballot.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *next_word(void)
{
	const char *word = strtok(NULL, " \n");

	if (!word)
		exit(EXIT_FAILURE);
	return word;
}

static uint32_t next_number(void)
{
	return (uint32_t)strtoul(next_word(), NULL, 10);
}

static struct bytes decode(uint8_t *room, size_t size, const char *word)
{
	const char *digits = word + (*word == 'x');
	const size_t length = strlen(digits);

	if (length > 2 * size || !hex_decode(room, length / 2, digits, length))
		exit(EXIT_FAILURE);
	return (struct bytes){room, length / 2};
}

static void print_hex(struct bytes bytes)
{
	putchar('x');
	for (size_t i = 0; i < bytes.size; i++)
		printf("%02x", bytes.data[i]);
}

static const struct count_rules *read_rules(struct count_rules *out)
{
	const uint32_t method = next_number();

	count_rules_init(out, COUNT_SINGLE + (method ? method - 1 : 0),
			 next_number());
	out->max_choices = next_number();
	out->max_score = next_number();
	out->points = next_number();
	return method ? out : NULL;
}

static void print_opened(struct bytes raw, const struct proposal *p,
			 const struct count_rules *rules,
			 struct group_scalar secret)
{
	struct hidden_field field;
	struct vote_context vote;
	struct opened_ballot opened;

	vote_context_init(&vote, &p->id, p->vote_key);
	if (!hidden_field_read(&field, raw) ||
	    !point_equal(field.key, p->vote_key) ||
	    !ballot_verify(&field.encrypted, &vote, field.voter)) {
		puts(" unproven");
		return;
	}

	const struct plaintext plaintext =
		ballot_open(&field.encrypted.ciphertext, secret);

	hidden_plaintext_read(&opened, rules, &plaintext);
	printf(" %s ", opened.spoiled ? "spoiled" : choice_name(opened.choice));
	print_hex(opened.marks);
	putchar('\n');
}

static void answer(char *line)
{
	uint8_t marks[MARKS_BYTES_MAX];
	uint8_t field[HIDDEN_FIELD_BYTES];
	struct proposal p = {0};
	struct ballot ballot = {0};
	struct count_rules room;
	struct group_scalar secret;
	struct group_seed seed;

	decode(p.id.b, sizeof(p.id.b), strtok(line, " "));
	decode(secret.b, sizeof(secret.b), next_word());
	p.vote_key = point_base(secret);

	const uint32_t voter = next_number();
	const struct count_rules *rules = read_rules(&room);

	ballot.choice = next_number();
	ballot.marks = decode(marks, sizeof(marks), next_word());
	randombytes_buf(&seed, sizeof(seed));
	if (hidden_ballot_seal(&ballot, field, &p, rules, voter, &seed, NULL))
		printf("refused");
	else
		print_hex(ballot.hidden);
	print_opened(decode(field, sizeof(field), next_word()), &p, rules,
		     secret);
}

int main(void)
{
	char line[8192];

	if (sodium_init() < 0)
		return EXIT_FAILURE;
	while (fgets(line, sizeof(line), stdin))
		answer(line);
	return EXIT_SUCCESS;
}
