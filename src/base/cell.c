#include "base/cell.h"

#include "base/arena.h"
#include "base/fold.h"
#include "base/people_words.h"
#include "base/text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"
/* Bytes between a date and its time. Some languages put their "PM" there. */
#define CLOCK_GAP_MAX 12U

static const char *const HEADERS[] = {
	[HEADER_ID] =
		"voter|voterid|id|ballotid|respondent|respondentid|responseid|"
		"member|memberid|account|user|userid|username|email|"
		"emailaddress|emailadresse|wahler|electeur|votante|memberno|"
		"membernr|membernumber|membershipid|membershipno|"
		"membershipnumber|voterno|voternumber|ballotno|ballotnumber|"
		"mitglied|mitgliedsnr|mitgliedsnummer|membre|adherent|socio|"
		"nutzername|adresseemail|adressedemessagerie|correoelectronico|"
		"direcciondecorreoelectronico|walletaddress|voteraddress",
	[HEADER_NAME] = "name|votername|fullname|yourname|nom|nombre",
	[HEADER_FIRST_NAME] = WORDS_FIRST_NAME,
	[HEADER_LAST_NAME] = WORDS_LAST_NAME,
	[HEADER_WEIGHT] = "weight|weights|count|votes|shares|stake|power|"
			  "votingpower|gewicht|poids|peso",
	[HEADER_WEIGHT_OR_CHOICE] =
		"stimmen|stimmenzahl|stimmgewicht|stimmrechte|anteile|anzahl|"
		"voix|nombredevoix|tantiemes|votos|acciones|vp|voteweight|"
		"votingweight|numberofvotes|numberofshares",
	[HEADER_CHOICE] = "choice|choices|rank|ranking|preference|pref|vote|"
			  "place|wahl|rang|choix|preferencia",
	[HEADER_REMARK] =
		"timestamp|time|date|starttime|completiontime|lastmodifiedtime|"
		"submitted|submittedat|votetime|pollid|ballot|row|index|nr|"
		"number|age|precinct|comment|comments|note|notes|total|sum|"
		"zeitstempel|horodateur|marcatemporal|startzeit|"
		"fertigstellungszeit|zeitpunktderletztenanderung|heurededebut|"
		"heuredefin|heuredeladernieremodification|horadeinicio|"
		"horadefinalizacion|horadelaultimamodificacion|totalpoints|"
		"totalscore|quizfeedback|dateutc|authoripfshash|kommentar|"
		"commentaire|comentario|remark|remarks|anycomments|anyremarks|"
		"othercomments|additionalcomments|furthercomments|kommentare|"
		"bemerkung|bemerkungen|anmerkung|anmerkungen|commentaires|"
		"remarque|remarques|observations|comentarios|observaciones",
};

#define TOTAL_WORDS                                                            \
	"total|totals|grandtotal|subtotal|summe|gesamt|gesamtsumme|"           \
	"zwischensumme"
#define TOTAL_NAMES	"sum|somme|suma"
#define TOTAL_COMPOUNDS "totalvotes|gesamtkosten|budget|remaining|average"
#define UNIT_WORDS                                                             \
	"unit|units|text|string|name|names|candidate|candidatename|option|"    \
	"response|number|integer|rank|score|points|pts|stars|%|punkte|"        \
	"puntos|texte|texto|nom|nombre"

/* --- Words --- */

void cell_word(char out[CELL_WORD_BYTES], const char *cell)
{
	char *folded = strlen(cell) < CELL_WORD_BYTES ? fold_text(cell) : NULL;
	size_t size = 0;

	for (const char *c = folded; c && *c && size + 1 < CELL_WORD_BYTES;
	     c++) {
		if (!strchr(" _-.:*#", *c))
			out[size++] = *c;
	}
	out[size] = '\0';
	free(folded);
}

static bool is_spelling(const char *header, size_t size, const char *word)
{
	for (size_t i = 0; i < size; i++) {
		if (header[i] != '_' && (!*word || header[i] != *word++))
			return false;
	}
	return *word == '\0';
}

unsigned cell_rank(const char *words, const char *word)
{
	for (unsigned rank = 1; *word && *words; rank++) {
		size_t size = strcspn(words, "|");

		if (is_spelling(words, size, word))
			return rank;
		words += size + (words[size] == '|');
	}
	return 0;
}

bool cell_is_word(const char *cell, const char *words)
{
	char word[CELL_WORD_BYTES];

	cell_word(word, cell);
	return cell_rank(words, word) > 0;
}

enum cell_header cell_header(const char *cell)
{
	char word[CELL_WORD_BYTES];

	cell_word(word, cell);
	for (enum cell_header h = HEADER_ID; h <= HEADER_REMARK; h++) {
		if (cell_rank(HEADERS[h], word))
			return h;
	}
	return strcmp(cell, "#") == 0 ? HEADER_REMARK : HEADER_UNKNOWN;
}

/* --- Totals, times and units --- */

/* A cheap test that spares most cells of a long list from being folded. */
static bool may_be_total(const char *cell)
{
	for (const char *s = "totgrasubsumsomgeszwibudremave"; *s; s += 3) {
		if (strncasecmp(cell, s, 3) == 0)
			return true;
	}
	return false;
}

enum cell_total cell_total(const char *cell)
{
	char first[CELL_WORD_BYTES];

	cell += strspn(cell, "*#_-: ");
	if (!may_be_total(cell))
		return TOTAL_NONE;
	if (cell_is_word(cell, TOTAL_WORDS "|" TOTAL_NAMES))
		return TOTAL_WORD;
	snprintf(first, sizeof(first), "%.*s", (int)strcspn(cell, " :("), cell);
	if (cell_is_word(first, TOTAL_WORDS) ||
	    cell_is_word(cell, TOTAL_COMPOUNDS))
		return TOTAL_LIKELY;
	return cell_is_word(first, TOTAL_NAMES) ? TOTAL_IF_SUM : TOTAL_NONE;
}

static bool is_clock(const char *at)
{
	const size_t hours = strspn(at, DIGITS);

	return (hours == 1 || hours == 2) && at[hours] == ':' &&
	       strspn(at + hours + 1, DIGITS) == 2;
}

/* The size of a date such as "1.3.26" or "2026. 3. 1" at `start`, or 0. A
 * number such as "1.000.000" has a group of three digits, which no date has. */
static size_t date_size(const char *start)
{
	const char *at = start, mark = start[strspn(start, DIGITS)];

	if (!mark || !strchr("-./", mark))
		return 0;
	for (int part = 0; part < 3; part++) {
		const size_t digits = strspn(at, DIGITS);

		if (digits == 0 || digits == 3 || digits > 4 ||
		    (part < 2 && at[digits] != mark))
			return 0;
		at += digits + (part < 2);
		at += part < 2 && mark == '.' && *at == ' ';
	}
	return (size_t)(at - start);
}

bool cell_is_time(const char *cell)
{
	const size_t date = date_size(cell);
	const size_t gap = strcspn(cell + date, DIGITS);

	if (!date)
		return is_clock(cell) &&
		       !cell[strspn(cell, DIGITS ":. AaPpMm")];
	return !cell[date] ||
	       (gap <= CLOCK_GAP_MAX && is_clock(cell + date + gap));
}

bool cell_is_unit(const char *cell)
{
	const char *close = strpbrk(cell, ")]>");

	return (strchr("([<", *cell) && close && !close[1]) ||
	       !cell[strspn(cell, "-:")] || cell_is_word(cell, UNIT_WORDS);
}

/* --- Text that stays text --- */

static bool is_formula(const char *cell)
{
	while (text_blank_size(cell))
		cell += text_blank_size(cell);
	return cell[0] && strchr("=+-@", cell[0]);
}

bool cell_needs_guard(const char *cell)
{
	cell += strspn(cell, "'");
	return is_formula(cell) || strcasecmp(cell, "true") == 0 ||
	       strcasecmp(cell, "false") == 0 ||
	       (!cell[strspn(cell, DIGITS " .,:/+-%$()eE")] &&
		strpbrk(cell, DIGITS));
}

const char *cell_unguard(const char *cell)
{
	return cell + (cell[0] == '\'' && cell_needs_guard(cell));
}

/* --- Names --- */

/* Whether the name consists of `part` and at least one more word. */
static bool has_part(const char *name, const char *part)
{
	const size_t size = strlen(part), all = strlen(name);

	if (size == 0 || size >= all)
		return false;
	return (strncmp(name, part, size) == 0 && strchr(" ,", name[size])) ||
	       (strcmp(name + all - size, part) == 0 &&
		strchr(" ,", name[all - size - 1]));
}

static char *joined(const char *first, const char *last)
{
	const size_t size = strlen(first) + strlen(last) + 2;
	char *name = mem_alloc(size);

	snprintf(name, size, "%s%s%s", first, *first && *last ? " " : "", last);
	return name;
}

char *cell_full_name(const char *name, const char *first, const char *last,
		     bool has_both)
{
	if (!*name)
		return joined(first, last);
	if (has_both || has_part(name, first) || has_part(name, last))
		return joined(name, "");
	return *first ? joined(first, name) : joined(name, last);
}
