/* The unit in which amounts of voting power are displayed: micro-tokens, or
 * the unit of the network's token. */
#ifndef BCAI_CLI_CORE_AMOUNTS_H
#define BCAI_CLI_CORE_AMOUNTS_H

#include "cli/core/cli.h"
#include "governance/param_value.h"

/* Take the unit from this command's node, if it contacts one. May be NULL. */
void amounts_use_node(struct cli *cli);
/* Take the unit from a result of voting_token_value(), unless that is NULL. */
void amounts_use_token(const json_t *token);
/* Fall back on the unit of a genesis that the command has read. */
void amounts_use_genesis(const struct power_token *token);
/* Obtain the unit for a command that signs: from the node, or else from the
 * genesis file. */
void amounts_find_unit(struct cli *cli);

/* The network's unit, as far as the sources above establish it. */
struct token_unit amounts_unit(void);
/* A parameter's value as text; an integer if the name is unknown. */
struct param_text amounts_parameter(const char *name, uint64_t value);
/* A table cell with the unit of the integers in a parameter's row. */
const char *amounts_unit_cell(struct cli *cli, const json_t *row);

/* The token's symbol, or NULL if the network has no token. */
const char *amounts_symbol(void);
/* The decimal places of a field with this unit. */
unsigned amounts_places(enum field_unit unit);

/* Multiply voting power by the "scale" of its object `o`, which may be NULL.
 * The result is valid until the next call. */
const char *amounts_unscale(const char *digits, const json_t *o);
/* The same, in whole tokens. */
const char *amounts_show_power(const char *digits, const json_t *o);
/* Whether a scale applies to a field with this unit. */
bool amounts_is_power(enum field_unit unit);

#endif
