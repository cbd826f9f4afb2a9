/* bcai-govd and bcai-gov without their size checks for proposals. They admit
 * and certify a chain batch that is too large to send, as older releases do. */
#include "chain/contracts.h"
#include "governance/proposals/actions.h"

enum err admit_all(const struct action_list *actions,
		   struct err_text *text) __asm__("__wrap_actions_admit");
size_t no_size(const struct chain_batch_data *b,
	       uint32_t members) __asm__("__wrap_chain_execute_size_max");

enum err admit_all(const struct action_list *actions, struct err_text *text)
{
	(void)actions;
	(void)text;
	return ERR_OK;
}

size_t no_size(const struct chain_batch_data *b, uint32_t members)
{
	(void)b;
	(void)members;
	return 0;
}
