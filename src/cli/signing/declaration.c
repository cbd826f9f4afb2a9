#include "cli/signing/declaration.h"

int declaration_fill(struct cli *cli, struct payload_declare *d)
{
	json_t *list, *status;
	int failed = cli_call(cli, "validator.list", json_object(), &list);

	if (failed)
		return failed;
	d->height = json_get_number(list, "checkpoint_height");
	if (!json_get_hash(json_object_get(list, "checkpoint"), &d->checkpoint))
		failed = cli_fail_with(
			cli, ERR_NOT_READY,
			"the network has no checkpoint yet, and "
			"a declaration must refer to one",
			"a new network makes its first checkpoint after its "
			"first transaction; send any, such as a proposal, and "
			"try again");
	json_decref(list);
	if (!failed)
		failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	d->protocol = (uint32_t)json_get_number(
		json_object_get(status, "protocol"), "version");
	json_decref(status);
	return CLI_EXIT_OK;
}
