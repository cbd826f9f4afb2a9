/* The setting grant_sites. A wallet warns only if a grant names another site
 * than the requesting page, so validators must refuse grants that name a
 * foreign site. */
#ifndef BCAI_BRIDGE_POWER_SITES_H
#define BCAI_BRIDGE_POWER_SITES_H

#include "governance/power/form.h"

struct config;

/* Returns ERR_BAD_GRANT if this node does not accept the grant's site. */
enum err power_check_site(const struct config *config,
			  const struct power_grant *grant,
			  struct err_text *text) MUST_USE;

#endif
