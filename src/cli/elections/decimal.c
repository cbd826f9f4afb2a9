#include "cli/elections/decimal.h"

#include "base/decimal.h"
#include "base/numeral.h"
#include "base/u128.h"

#include <string.h>

const char *decimal_text(unsigned __int128 value, unsigned places)
{
	static char text[3 * U128_TEXT_BYTES];

	return decimal_format_u128(text, sizeof(text), value, places,
				   DECIMAL_PLAIN);
}

/* A decimal fraction rarely ends in 0, so 1.500 is refused. 1.125 keeps its
 * released meaning, with a warning. */
enum err decimal_settle(const struct cli *cli, const char **word,
			char buffer[DECIMAL_SETTLED_BYTES],
			struct err_text *text)
{
	struct numeral point, thousands;
	bool is_round;

	if (cli->decimal == '.' || !strchr(*word, '.') ||
	    !numeral_read(&point, *word, '.') ||
	    !numeral_read(&thousands, *word, ','))
		return ERR_OK;
	is_round = thousands.digits % 10 == 0;
	snprintf(buffer, DECIMAL_SETTLED_BYTES, "%u",
		 (unsigned)(thousands.digits % 1000000));
	if (is_round && cli->decimal == ',')
		*word = buffer;
	else if (is_round || cli->decimal == ',')
		return err_set(text, ERR_USAGE,
			       "%s is ambiguous: the point may mark decimals "
			       "or thousands; write %s, or use --decimal point",
			       *word, buffer);
	else
		cli_note(cli,
			 "reading the point in %s as a decimal point; if it "
			 "separates thousands, write %s",
			 *word, buffer);
	return ERR_OK;
}
