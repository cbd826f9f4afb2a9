#include <config.h>

#include "config/version.h"

#include "base/protocol.h"
#include "storage/datadir.h"

#include <string.h>

const char *version_release(void)
{
	return PACKAGE_VERSION;
}

struct build_info version_build(void)
{
	struct build_info build = {
		.protocols = {PROTOCOL_VERSION_FIRST,
			      protocol_version_supported()},
		.schemas = {STORE_SCHEMA_WHOLE, STORE_SCHEMA_VERSION},
	};

	memcpy(build.commit, VERSION_COMMIT, sizeof(build.commit));
	return build;
}

void version_print(FILE *out, const char *program)
{
	const struct build_info build = version_build();

	fprintf(out, "%s %s (", program, version_release());
	if (build.commit[0])
		fprintf(out, "commit %s, ", build.commit);
	fprintf(out, "protocol %u-%u, data schema %u-%u)\n",
		build.protocols.min, build.protocols.max, build.schemas.min,
		build.schemas.max);
}
