#include "node/stored_state.h"

struct walk {
	store_visit visit;
	void *context;
};

static bool visit_bare(void *context, struct bytes key, struct bytes value)
{
	const struct walk *w = context;

	return w->visit(w->context, (struct bytes){key.data + 1, key.size - 1},
			value);
}

enum err stored_state_each(struct store *s, store_visit visit, void *context,
			   struct err_text *text)
{
	struct walk w = {visit, context};

	return store_scan(s, (struct bytes){(const uint8_t *)"s", 1},
			  (struct bytes){NULL, 0}, 0, visit_bare, &w, text);
}

struct loading {
	struct ledger *ledger;
	enum err error;
	struct err_text *text;
};

static bool load_record(void *context, struct bytes key, struct bytes value)
{
	struct loading *l = context;

	l->error = ledger_load(l->ledger, key, value, l->text);
	return l->error == ERR_OK;
}

enum err stored_state_load(struct store *s, struct ledger *ledger,
			   struct err_text *text)
{
	struct loading l = {.ledger = ledger, .text = text};
	enum err e = stored_state_each(s, load_record, &l, text);

	if (e == ERR_OK)
		e = l.error;
	return e ? e : ledger_load_finish(ledger, text);
}
