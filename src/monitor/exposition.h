/* Formatter for the Prometheus text exposition format, version 0.0.4. */
#ifndef BCAI_MONITOR_EXPOSITION_H
#define BCAI_MONITOR_EXPOSITION_H

#include "monitor/readings.h"

#define EXPOSITION_TYPE "text/plain; version=0.0.4; charset=utf-8"

/* One sample line. The strings are valid only during the callback. */
struct sample {
	enum metric metric;
	const char *name;	 /* with _bucket, _sum or _count */
	const char *label;	 /* NULL: none */
	const char *label_value; /* not escaped */
	const char *value;
};

typedef void sample_visit(void *context, const struct sample *s);

/* Call `visit` for each series that is present, in table order. */
void exposition_each(const struct readings *r, sample_visit *visit,
		     void *context);
/* Return the complete exposition. The caller frees it. */
char *exposition_text(const struct readings *r);

#endif
