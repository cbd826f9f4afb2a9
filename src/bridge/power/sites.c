#include "bridge/power/sites.h"

#include "chain/url.h"
#include "config/config.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/* No remote page has such an origin. */
static const char LOOPBACK[] = "localhost 127.0.0.1 [::1]";
static const char PLAIN[] = "plain";

/* An item may be a URL, or have a port. Only its host counts. */
static bool is_listed(const char *list, struct bytes host)
{
	while (*(list += strspn(list, ", "))) {
		const size_t size = strcspn(list, ", ");
		char item[URL_PATH_BYTES];
		struct url url;

		(void)snprintf(item, sizeof(item), "%.*s", (int)size, list);
		if (url_parse_site(&url, item) &&
		    strlen(url.host) == host.size &&
		    strncasecmp(url.host, (const char *)host.data, host.size) ==
			    0)
			return true;
		list += size;
	}
	return false;
}

enum err power_check_site(const struct config *config,
			  const struct power_grant *grant,
			  struct err_text *text)
{
	const char *sites = config->grant_sites;
	const struct bytes host =
		grant->site[0]
			? grant_site_host(grant->site)
			: (struct bytes){(const uint8_t *)PLAIN, strlen(PLAIN)};

	if (!sites || !sites[0] || grant->kind != GRANT_LINK ||
	    is_listed(sites, host) || is_listed(config->http.hosts, host) ||
	    is_listed(LOOPBACK, host))
		return ERR_OK;
	return err_set(
		text, ERR_BAD_GRANT,
		"the grant names %.100s, which the node's setting grant_sites "
		"does not permit; sign in on the network's own site",
		grant->site[0] ? grant->site : "no site");
}
