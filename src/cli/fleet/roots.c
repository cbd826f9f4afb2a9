#include "cli/fleet/roots.h"

#include "admin/json/json.h"
#include "base/arena.h"

#include <inttypes.h>

#define KEPT 64u

struct sighting {
	uint64_t height; /* 0: none */
	struct hash root;
};

struct trail {
	struct hash genesis; /* zeros until the node responds */
	struct sighting seen[KEPT];
	size_t next;
};

/* The highest height at which two nodes were compared. */
struct verdict {
	uint64_t height;
	bool differ;
};

struct roots {
	size_t count;
	struct trail *trails;
	struct verdict *verdicts; /* of each pair */
};

struct roots *roots_new(size_t nodes)
{
	struct roots *r = mem_alloc(sizeof(*r));

	r->count = nodes;
	r->trails = mem_alloc(nodes * sizeof(*r->trails));
	r->verdicts = mem_alloc(nodes * nodes * sizeof(*r->verdicts));
	return r;
}

void roots_free(struct roots **r)
{
	free((*r)->trails);
	free((*r)->verdicts);
	free(*r);
	*r = NULL;
}

static struct verdict *verdict_of(const struct roots *r, size_t a, size_t b)
{
	return &r->verdicts[a < b ? a * r->count + b : b * r->count + a];
}

static struct sighting *find(struct trail *t, uint64_t height)
{
	for (size_t i = 0; i < KEPT; i++) {
		if (t->seen[i].height == height)
			return &t->seen[i];
	}
	return NULL;
}

static void add(struct roots *r, size_t node, const struct sighting *s)
{
	struct trail *own = &r->trails[node];
	struct sighting *place = find(own, s->height);

	*(place ? place : &own->seen[own->next++ % KEPT]) = *s;
	for (size_t i = 0; i < r->count; i++) {
		const struct sighting *theirs = find(&r->trails[i], s->height);
		struct verdict *v = verdict_of(r, node, i);

		if (theirs && s->height >= v->height &&
		    hash_equal(&own->genesis, &r->trails[i].genesis))
			*v = (struct verdict){
				s->height,
				!hash_equal(&s->root, &theirs->root)};
	}
}

void roots_note(struct roots *r, size_t node, const json_t *overview)
{
	struct hash genesis;
	const json_t *row;
	size_t i;

	if (!json_get_hash(json_object_get(overview, "genesis_hash"), &genesis))
		return;
	if (!hash_equal(&genesis, &r->trails[node].genesis)) {
		r->trails[node] = (struct trail){.genesis = genesis};
		for (i = 0; i < r->count; i++)
			*verdict_of(r, node, i) = (struct verdict){0};
	}
	json_array_foreach (json_object_get(overview, "roots"), i, row) {
		struct sighting s = {.height = json_get_number(row, "height")};

		if (s.height > 0 &&
		    json_get_hash(json_object_get(row, "state_root"), &s.root))
			add(r, node, &s);
	}
}

/* The row numbers distinguish nodes that have the same name. */
static json_t *sentence(const json_t *rows, size_t a, size_t b,
			const char *what)
{
	return json_format(
		"%s (%zu) and %s (%zu) %s",
		json_get_text(json_array_get(rows, a), "name"), a + 1,
		json_get_text(json_array_get(rows, b), "name"), b + 1, what);
}

/* Returns NULL if the two nodes agree. */
static json_t *disagreement(const struct roots *r, const json_t *rows, size_t a,
			    size_t b)
{
	const struct hash *one = &r->trails[a].genesis;
	const struct hash *other = &r->trails[b].genesis;
	const struct verdict *v = verdict_of(r, a, b);
	char what[80];

	if (hash_is_zero(one) || hash_is_zero(other))
		return NULL;
	if (!hash_equal(one, other))
		return sentence(rows, a, b, "are in different networks");
	snprintf(what, sizeof(what),
		 "have different state roots at height %" PRIu64, v->height);
	return v->differ ? sentence(rows, a, b, what) : NULL;
}

/* A node that differs from an earlier node is not compared with later nodes. */
json_t *roots_disagreements(const struct roots *r, const json_t *rows)
{
	bool *is_named = mem_alloc(r->count * sizeof(*is_named));
	json_t *list = json_array();

	for (size_t b = 0; b < r->count; b++) {
		for (size_t a = 0; a < b && !is_named[b]; a++) {
			json_t *said = is_named[a]
					       ? NULL
					       : disagreement(r, rows, a, b);

			is_named[b] = said != NULL;
			if (said)
				json_push(list, said);
		}
	}
	free(is_named);
	return list;
}
