/* Limit on the notes that a reader prints about one file. Each kind of note is
 * limited separately, so that a frequent kind cannot hide a rare one. */
#ifndef BCAI_BASE_NOTE_LIMIT_H
#define BCAI_BASE_NOTE_LIMIT_H

#define NOTE_KINDS_MAX 32u
#define NOTES_PER_KIND 20u
#define NOTES_OMITTED  "further notes like the previous one are omitted"

struct note_limit {
	const char *kinds[NOTE_KINDS_MAX];
	unsigned counts[NOTE_KINDS_MAX];
};

enum note_verdict {
	NOTE_PRINT,
	NOTE_PRINT_LAST, /* print it, followed by NOTES_OMITTED */
	NOTE_OMIT,
};

/* A note's kind is the address of its format string. */
static inline enum note_verdict note_admit(struct note_limit *limit,
					   const char *format)
{
	unsigned i = 0;

	while (i + 1 < NOTE_KINDS_MAX && limit->kinds[i] &&
	       limit->kinds[i] != format)
		i++;
	limit->kinds[i] = format;
	if (limit->counts[i] == NOTES_PER_KIND)
		return NOTE_OMIT;
	return ++limit->counts[i] == NOTES_PER_KIND ? NOTE_PRINT_LAST
						    : NOTE_PRINT;
}

#endif
