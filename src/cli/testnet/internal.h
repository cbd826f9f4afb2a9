/* Functions shared by the files that implement network.h. */
#ifndef BCAI_CLI_TESTNET_INTERNAL_H
#define BCAI_CLI_TESTNET_INTERNAL_H

#include "cli/testnet/network.h"

#include <stdio.h>

#define NETWORK_WEIGHT		100U /* of each validator */
#define NETWORK_KILL_TIMEOUT_MS 10000U
#define NETWORK_CERT_FILE	"cert.pem"
#define NETWORK_KEY_FILE	"key.pem"

enum err network_manifest_path(char out[FILE_PATH_BYTES],
			       const char *dir) MUST_USE;
enum err network_check_unused(const struct network_spec *spec,
			      struct err_text *text) MUST_USE;
enum err network_write_inventory(const struct network *net,
				 const json_t *earlier_keys,
				 struct err_text *text) MUST_USE;
void network_stop_nodes(struct network *net, uint64_t timeout_ms);
enum err network_start_all(struct network *net, const struct cli *cli,
			   struct err_text *text) MUST_USE;
enum err network_wait_chains(const struct network *net, const struct cli *cli,
			     struct err_text *text) MUST_USE;
enum err network_wait_reading(const struct network *net, const struct cli *cli,
			      struct err_text *text) MUST_USE;
enum err network_create_chains(struct network *net,
			       const struct network_spec *spec,
			       const struct cli *cli,
			       struct err_text *text) MUST_USE;
void network_write_chains(FILE *f, const struct network *net,
			  const struct network_spec *spec);

#endif
