/* The registrar's desk: invitations, new links and replaced keys. */
#include "tests/generator/authority/assembly.h"

#define INVITATIONS_PER_ACT 1000U

static struct actor fresh_key(struct world *w)
{
	struct actor actor = {0};

	for (size_t i = 0; i < PUBLIC_KEY_BYTES; i++)
		actor.key.b[i] = (uint8_t)world_roll(w, 256);
	return actor;
}

static bool act(struct assembly *a, struct payload_register_act fields)
{
	const struct payload p = {PAYLOAD_REGISTER_ACT, .register_act = fields};

	return world_send(&a->w, &a->list[ASSEMBLY_REGISTRAR].key, &p);
}

static struct public_key current_key(const struct assembly *a,
				     const struct fellow *f)
{
	return governance_account(a->w.g, f->account)->key;
}

static void invite_some(struct world *w, const struct fellow *registrar,
			struct fellow *first, uint32_t count)
{
	struct public_key keys[INVITATIONS_PER_ACT];
	const struct payload p = {
		PAYLOAD_REGISTER_ACT,
		.register_act = {REGISTER_INVITE, .keys = {keys, count}}};

	for (uint32_t i = 0; i < count; i++) {
		first[i].link = fresh_key(w);
		keys[i] = first[i].link.key;
	}
	club_sort_keys(keys, count);
	if (!world_send(w, &registrar->key, &p))
		violate(w, "the registrar cannot invite");
	for (uint32_t i = 0; i < count; i++)
		first[i].account = gen_account(w->gen, &first[i].link.key);
}

void door_invite(struct assembly *a, const struct fellow *registrar,
		 struct fellow *first, uint32_t count)
{
	for (uint32_t i = 0; i < count; i += INVITATIONS_PER_ACT)
		invite_some(&a->w, registrar, first + i,
			    count - i < INVITATIONS_PER_ACT
				    ? count - i
				    : INVITATIONS_PER_ACT);
}

bool door_withdraw(struct assembly *a, const struct fellow *f)
{
	const struct public_key key = current_key(a, f);

	return act(a, (struct payload_register_act){REGISTER_WITHDRAW,
						    .keys = {&key, 1}});
}

static bool accept_link(struct assembly *a, struct fellow *f)
{
	const struct payload p = {PAYLOAD_ACCEPT, .accept.key = f->key.key};

	return world_send(&a->w, &f->link, &p);
}

static void renew_link(struct assembly *a, struct fellow *f)
{
	f->has_new_link = true;
	if (a->w.gen->protocol < PROTOCOL_NEW_LINKS) {
		door_withdraw(a, f);
		door_invite(a, &a->list[ASSEMBLY_REGISTRAR], f, 1);
		return;
	}
	f->link = fresh_key(&a->w);

	const struct payload p = club_new_link(&f->link.key, &f->account);

	if (!act(a, p.register_act))
		violate(&a->w, "@%u gets no new link: %s", f->account,
			a->w.refusal.text);
}

static void join(struct assembly *a, struct fellow *f)
{
	if (f->has_link && accept_link(a, f))
		return;
	renew_link(a, f);
	if (!accept_link(a, f))
		violate(&a->w, "@%u cannot use a new link: %s", f->account,
			a->w.refusal.text);
}

static void replace_key(struct assembly *a, struct fellow *f)
{
	struct world *w = &a->w;
	const struct payload retraction = {
		PAYLOAD_REGISTER_OBJECT, .register_object.act = f->replacement};

	/* The member may have lost the previous new phone too. */
	if (f->replacement > 0)
		world_send(w, &a->list[ASSEMBLY_REGISTRAR].key, &retraction);
	if (!act(a, (struct payload_register_act){REGISTER_REPLACE,
						  .member = current_key(a, f),
						  .key = f->key.key}))
		violate(w, "@%u gets no new key: %s", f->account,
			w->refusal.text);
	f->replacement = governance_register_count(w->g);
}

void door_enter(struct assembly *a, struct fellow *f)
{
	if (f->has_phone)
		return;
	f->key = fresh_key(&a->w);
	if (f->key_ms > 0)
		replace_key(a, f);
	else
		join(a, f);
	f->has_phone = true;
	f->key_ms = a->w.now_ms;
}

/* A pending key can neither chair, nor replace the secret ballot of a proxy. */
bool door_lose_phone(struct assembly *a, struct fellow *f)
{
	if (!f->has_phone || f == a->chair || f == a->principal ||
	    f == &a->list[ASSEMBLY_REGISTRAR])
		return false;
	f->has_phone = false;
	return true;
}

bool door_has_current_key(const struct assembly *a, const struct fellow *f)
{
	const struct public_key key = current_key(a, f);

	return f->has_phone && public_key_equal(&key, &f->key.key);
}
