/* Readings in the text format of Prometheus, version 0.0.4. */
#ifndef BCAI_MONITOR_EXPOSITION_H
#define BCAI_MONITOR_EXPOSITION_H

#include "monitor/readings.h"

#define EXPOSITION_TYPE "text/plain; version=0.0.4; charset=utf-8"

/* One line of it. All texts are borrowed for the visit. */
struct sample {
	enum metric metric;
	const char *name;	 /* with _bucket, _sum or _count */
	const char *label;	 /* NULL: none */
	const char *label_value; /* not escaped */
	const char *value;
};

typedef void sample_visit(void *context, const struct sample *s);

/* Every series that is not absent, in the order of the table. */
void exposition_each(const struct readings *r, sample_visit *visit,
		     void *context);
/* The caller frees it. */
char *exposition_text(const struct readings *r);

#endif
