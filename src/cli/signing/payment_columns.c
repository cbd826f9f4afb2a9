#include "cli/signing/payment_columns.h"

#include "admin/json/json.h"
#include "base/cell.h"
#include "governance/bridge/chain_names.h"

#include <strings.h>

/* A header has a meaning if it contains one of the parts, or is one of the
 * words. */
static const char *const CHAIN_PARTS[] = {"chain", "network", "netzwerk",
					  "reseau", NULL};
#define CHAIN_WORDS "net|netz|red|l2|layer|rollup"
static const char *const ASSET_PARTS[] = {"currency", "symbol",	  "ticker",
					  "denom",    "decimals", "wahrung",
					  "devise",   "moneda",	  NULL};
#define ASSET_WORDS                                                            \
	"unit|units|einheit|unite|unidad|ccy|coin|token|asset|tokenname|"      \
	"assetname|paidin|payin"
static const char *const STATUS_PARTS[] = {"status", "statut", "estado", NULL};
#define STATUS_WORDS "state|etat"
#define SETTLED_WORDS                                                          \
	"paid|alreadypaid|paidon|paidat|datepaid|paiddate|sent|done|executed|" \
	"completed|cancelled|canceled|rejected|void|skip|hold|onhold|exclude|" \
	"bezahlt|storniert|paye|annule|pagado|cancelado"
#define PROOF_WORDS  "tx|txid|txhash|transactionhash"
#define CHOSEN_WORDS "approved|pay|include|freigegeben|approuve|aprobado"

/* Values. */
#define PAYABLE                                                                \
	"open|new|due|pending|unpaid|notpaid|todo|topay|approved|ready|offen|" \
	"freigegeben|apayer|approuve|pendiente|aprobado"
#define YES  "yes|y|true|x|1|ja|oui|si"
#define NO   "no|n|false|0|nein|non"
#define FIAT "usd|eur|gbp|chf|jpy|cad|aud"

static bool is_header(const char *header, const char *const *parts,
		      const char *words)
{
	char word[CELL_WORD_BYTES];

	cell_word(word, header);
	while (*parts && !strstr(word, *parts))
		parts++;
	return *parts || cell_rank(words, word) > 0;
}

static bool names_chain(const char *cell, uint64_t chain)
{
	const char *name = chain_known_name(chain);
	uint64_t id;

	return parse_u64(cell, &id) ? id == chain
				    : name && !strcasecmp(cell, name);
}

static bool names_asset(const char *cell, const struct payment_meaning *m)
{
	return !strcasecmp(cell, m->symbol) || !strcasecmp(cell, m->asset);
}

static bool is_unpayable(const char *header, const char *cell)
{
	if (cell_is_word(header, CHOSEN_WORDS))
		return !cell_is_word(cell, YES "|" PAYABLE);
	if (!*cell)
		return false;
	if (cell_is_word(header, SETTLED_WORDS "|" PROOF_WORDS))
		return !cell_is_word(cell, NO);
	if (is_header(header, STATUS_PARTS, STATUS_WORDS))
		return !cell_is_word(cell, PAYABLE);
	return cell_is_word(cell, SETTLED_WORDS);
}

static enum err check_cell(const struct sheet *s, size_t row, unsigned index,
			   const struct payment_meaning *m,
			   struct err_text *text)
{
	const char *header = sheet_header(s, index);
	const char *cell = sheet_field(s, row, index);
	const bool is_other_chain =
		*cell && is_header(header, CHAIN_PARTS, CHAIN_WORDS) &&
		!names_chain(cell, m->chain);

	if (is_other_chain && m->chain == 0)
		return sheet_fail(s, row, text,
				  "column \"%.32s\" names a chain; give its ID "
				  "with --chain",
				  header);
	if (is_other_chain)
		return sheet_fail(s, row, text,
				  "column \"%.32s\" says \"%.32s\", but the "
				  "payment is on %s; write the chain ID there, "
				  "or remove the row",
				  header, cell, chain_label(m->chain).text);
	if (*cell && !names_asset(cell, m) &&
	    (is_header(header, ASSET_PARTS, ASSET_WORDS) ||
	     cell_is_word(cell, FIAT)))
		return sheet_fail(s, row, text,
				  "column \"%.32s\" says \"%.32s\", but the "
				  "amount is paid in %.42s; give it in that "
				  "asset, and remove the column",
				  header, cell,
				  *m->symbol ? m->symbol : m->asset);
	if (is_unpayable(header, cell))
		return sheet_fail(s, row, text,
				  "column \"%.32s\" says \"%.32s\", so the row "
				  "may not be payable; remove the row, or "
				  "remove the column to pay it",
				  header, cell);
	return ERR_OK;
}

enum err payment_columns_check(const struct sheet *s, size_t row,
			       const struct payment_meaning *meaning,
			       struct err_text *text)
{
	enum err e = ERR_OK;

	for (unsigned i = 0; !e && i < sheet_width(s); i++)
		if (!sheet_is_used(s, i))
			e = check_cell(s, row, i, meaning, text);
	return e;
}
