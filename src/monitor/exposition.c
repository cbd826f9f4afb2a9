#include "monitor/exposition.h"

#include "base/assert.h"

#include <stdio.h>

#define NUMBER_BYTES 32
#define NAME_BYTES   96

struct visitor {
	sample_visit *visit;
	void *context;
	enum metric metric;
};

static const char *number_text(char out[NUMBER_BYTES], double value)
{
	snprintf(out, NUMBER_BYTES, "%.15g", value);
	return out;
}

static void tell(const struct visitor *v, const char *suffix, const char *label,
		 const char *label_value, double value)
{
	char name[NAME_BYTES], number[NUMBER_BYTES];
	const struct sample s = {v->metric, name, label, label_value,
				 number_text(number, value)};

	snprintf(name, sizeof(name), "%s%s", metric_info(v->metric)->name,
		 suffix);
	v->visit(v->context, &s);
}

static void tell_histogram(const struct visitor *v, const struct histogram *h)
{
	char bound[NUMBER_BYTES];
	uint64_t below = 0;

	for (unsigned i = 0; i < HISTOGRAM_BOUNDS; i++) {
		below += h->buckets[i];
		number_text(bound, (double)HISTOGRAM_BOUNDS_US[i] / 1e6);
		tell(v, "_bucket", "le", bound, (double)below);
	}
	tell(v, "_bucket", "le", "+Inf", (double)h->count);
	tell(v, "_sum", NULL, NULL, (double)h->sum_us / 1e6);
	tell(v, "_count", NULL, NULL, (double)h->count);
}

void exposition_each(const struct readings *r, sample_visit *visit,
		     void *context)
{
	for (enum metric m = 0; m < METRIC_COUNT; m++) {
		const struct metric_info *info = metric_info(m);
		const struct visitor v = {visit, context, m};

		for (size_t i = 0; i < info->series; i++) {
			if (!readings_has(r, m, i))
				continue;
			if (info->kind == METRIC_HISTOGRAM)
				tell_histogram(&v, readings_histogram(r, m));
			else
				tell(&v, "", metric_label_name(info->label),
				     readings_label(r, m, i),
				     readings_get(r, m, i));
		}
	}
}

struct page {
	FILE *out;
	enum metric last;
};

static void write_escaped(FILE *out, const char *text)
{
	for (; *text; text++) {
		if (*text == '\n' || *text == '"' || *text == '\\')
			fputc('\\', out);
		fputc(*text == '\n' ? 'n' : *text, out);
	}
}

static void write_sample(void *context, const struct sample *s)
{
	struct page *p = context;
	const struct metric_info *info = metric_info(s->metric);

	if (s->metric != p->last)
		fprintf(p->out, "# HELP %s %s\n# TYPE %s %s\n", info->name,
			info->help, info->name, metric_kind_name(info->kind));
	p->last = s->metric;
	fputs(s->name, p->out);
	if (s->label) {
		fprintf(p->out, "{%s=\"", s->label);
		write_escaped(p->out, s->label_value);
		fputs("\"}", p->out);
	}
	fprintf(p->out, " %s\n", s->value);
}

char *exposition_text(const struct readings *r)
{
	char *text = NULL;
	size_t size;
	struct page p = {open_memstream(&text, &size), METRIC_COUNT};

	assert(p.out);
	exposition_each(r, write_sample, &p);
	fclose(p.out);
	assert(text);
	return text;
}
