#include "governance/settings.h"

#include "base/protocol.h"
#include "governance/members/form.h"

#include <string.h>

#define RECORD_VERSION 1

void settings_pending_params(struct governance_params *out,
			     const struct governance_params *now,
			     const struct settings *s)
{
	*out = *now;
	for (size_t i = 0; i < PARAM_COUNT; i++)
		if (s->change[i].pending)
			out->value[i] = s->change[i].next;
}

bool settings_turn(struct governance_params *now, struct settings *s)
{
	bool any = false;

	for (size_t i = 0; i < PARAM_COUNT; i++) {
		if (!s->change[i].pending)
			continue;
		now->value[i] = s->change[i].next;
		s->change[i].next = 0;
		s->change[i].pending = false;
		any = true;
	}
	return any;
}

bool settings_network_is_pending(const struct settings *s)
{
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++)
		if (s->network_change[i].pending)
			return true;
	return false;
}

uint32_t settings_protocol(const struct settings *s, uint64_t height)
{
	if (s->upgrade.version && height >= s->upgrade.height)
		return s->upgrade.version;
	return s->protocol ? s->protocol : PROTOCOL_VERSION_FIRST;
}

uint64_t upgrade_plan_from(const struct upgrade_plan *plan)
{
	return plan->not_before ? plan->not_before : plan->height;
}

/* SPEC governance 11.1. */
void settings_upgrade(struct settings *s, const struct action_upgrade *next,
		      uint64_t height)
{
	uint32_t now = settings_protocol(s, height);
	bool turns = now >= PROTOCOL_EPOCH_UPGRADES;

	s->protocol = now > PROTOCOL_VERSION_FIRST ? now : 0;
	s->upgrade.version = next->version;
	s->upgrade.build = next->build;
	s->upgrade.height = turns ? UPGRADE_WAITS : next->height;
	s->upgrade.not_before = turns ? next->height : 0;
}

void settings_cancel_upgrade(struct settings *s, uint64_t height)
{
	s->protocol = settings_protocol(s, height);
	s->upgrade = (struct upgrade_plan){0};
}

void settings_begin_version(struct settings *s, uint32_t version,
			    uint64_t height)
{
	if (s->upgrade.version == version) {
		s->upgrade.height = height;
		s->upgrade.not_before = 0;
	} else { /* Another one was decided since. */
		s->protocol = version;
	}
}

uint64_t settings_awarded(const struct settings *s, enum contribution kind,
			  uint32_t epoch)
{
	return s->awarded_epoch == epoch ? s->awarded[kind - 1] : 0;
}

void settings_award(struct settings *s, enum contribution kind, uint32_t epoch,
		    uint64_t points)
{
	if (s->awarded_epoch != epoch)
		memset(s->awarded, 0, sizeof(s->awarded));
	s->awarded_epoch = epoch;
	s->awarded[kind - 1] += points;
}

/* ---- Validators and council ---- */

static uint32_t find_validator(const struct validator_plan *v,
			       const struct public_key *key)
{
	uint32_t i = 0;

	while (i < v->count && !public_key_equal(&v->list[i].key, key))
		i++;
	return i;
}

uint64_t validator_plan_weight(const struct validator_plan *v,
			       const struct public_key *key)
{
	uint32_t i = find_validator(v, key);

	return i < v->count ? v->list[i].weight : 0;
}

enum err validator_plan_set(struct validator_plan *v,
			    const struct public_key *key, uint64_t weight,
			    struct err_text *text)
{
	uint32_t i = find_validator(v, key);

	if (weight == 0) {
		if (i == v->count)
			return ERR_OK;
		v->count--;
		memmove(&v->list[i], &v->list[i + 1],
			(v->count - i) * sizeof(v->list[0]));
		memset(&v->list[v->count], 0, sizeof(v->list[0]));
		return ERR_OK;
	}
	if (i == LIMIT_VALIDATORS)
		return err_set(text, ERR_TOO_LARGE, "more than %u validators",
			       LIMIT_VALIDATORS);
	if (i == v->count)
		v->list[v->count++].key = *key;
	v->list[i].weight = weight;
	return ERR_OK;
}

void council_set(struct council *out, const struct action_council *from)
{
	memset(out, 0, sizeof(*out));
	out->count = from->count;
	if (from->count > 0)
		memcpy(out->members, from->members,
		       from->count * sizeof(out->members[0]));
	out->threshold = from->threshold;
	out->threshold_delayed = from->threshold_delayed;
}

enum err council_check(const struct council *c, struct err_text *text)
{
	const struct action a = {
		.kind = ACTION_COUNCIL,
		.council = {c->members, c->count, c->threshold,
			    c->threshold_delayed},
	};
	const struct action_list one = {&a, 1};

	return actions_check_form(&one, text);
}

void council_write(struct writer *w, const struct council *c)
{
	write_u8(w, (uint8_t)c->count);
	for (uint32_t i = 0; i < c->count; i++)
		write_bytes(w, c->members[i].b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)c->threshold);
	write_u8(w, (uint8_t)c->threshold_delayed);
}

bool council_read(struct reader *r, struct council *c)
{
	memset(c, 0, sizeof(*c));
	c->count = read_u8(r);
	if (c->count > LIMIT_COUNCIL)
		return false;
	for (uint32_t i = 0; i < c->count; i++)
		read_copy(r, c->members[i].b, PUBLIC_KEY_BYTES);
	c->threshold = read_u8(r);
	c->threshold_delayed = read_u8(r);
	return council_check(c, NULL) == ERR_OK;
}

void registrars_set(struct registrars *out,
		    const struct action_registrars *from)
{
	memset(out, 0, sizeof(*out));
	out->count = from->members.count;
	for (uint32_t i = 0; i < out->count; i++)
		out->members[i] = from->members.list[i];
	out->threshold = from->threshold;
}

enum err registrars_check(const struct registrars *all, struct err_text *text)
{
	const struct key_list keys = {all->members, all->count};

	return member_check_body("registrars", &keys, LIMIT_REGISTRARS,
				 all->threshold, text);
}

void registrars_write(struct writer *w, const struct registrars *all)
{
	write_u8(w, (uint8_t)all->count);
	write_bytes(w, all->members, all->count * sizeof(all->members[0]));
	write_u8(w, (uint8_t)all->threshold);
}

bool registrars_read(struct reader *r, struct registrars *all)
{
	memset(all, 0, sizeof(*all));
	all->count = read_u8(r);
	if (all->count > LIMIT_REGISTRARS)
		return false;
	read_copy(r, all->members, all->count * sizeof(all->members[0]));
	all->threshold = read_u8(r);
	return registrars_check(all, NULL) == ERR_OK;
}

/* ---- Records ---- */

/* The initial privacy modes follow from the genesis, even if they are not the
 * default. SPEC hidden-votes 4.1. */
static bool is_implied(const struct governance_params *now, size_t index)
{
	return (index >= PARAM_STANDARD_PRIVACY &&
		index <= PARAM_OFFICE_PRIVACY) ||
	       governance_param_is_default(index, now->value[index]);
}

/* Clients of protocol version 9 refuse a record F with an unknown parameter,
 * and need that record for every account. */
static bool belongs_in_supplement(size_t index)
{
	struct governance_param_info info;

	governance_param_info(&info, index);
	return info.since >= PROTOCOL_HIDDEN_VOTES;
}

/* SPEC governance 12: later ones at the end that were never anything but their
 * default are left out, and so are those of the supplement. */
static size_t params_written(const struct governance_params *now,
			     const struct settings *s)
{
	size_t count = PARAM_COUNT;

	while (count > PARAM_ALWAYS &&
	       (s->change[count - 1].changed_ms
			? belongs_in_supplement(count - 1)
			: is_implied(now, count - 1)))
		count--;
	return count;
}

static void write_param(struct writer *w, uint64_t now,
			const struct param_change *c)
{
	write_u64(w, now);
	write_u64(w, c->changed_ms);
	write_u8(w, c->pending);
	write_u64(w, c->next);
}

void params_record_write(struct writer *w, const struct governance_params *now,
			 const struct settings *s)
{
	size_t count = params_written(now, s);

	write_u8(w, RECORD_VERSION);
	write_u16(w, (uint16_t)count);
	for (size_t i = 0; i < count; i++)
		write_param(w, now->value[i], &s->change[i]);
	for (size_t i = 0; i < NETWORK_PARAM_COUNT; i++) {
		if (s->network_change[i].changed_ms == 0)
			continue;
		write_u8(w, (uint8_t)i);
		write_param(w, s->network.value[i], &s->network_change[i]);
	}
}

void params_supplement_write(struct writer *w,
			     const struct governance_params *now,
			     const struct settings *s)
{
	for (size_t i = params_written(now, s); i < PARAM_COUNT; i++) {
		if (s->change[i].changed_ms == 0)
			continue;
		write_u16(w, (uint16_t)i);
		write_param(w, now->value[i], &s->change[i]);
	}
}

/* The reader turns bad when it is none. */
static void read_param(struct reader *r, uint64_t *now, struct param_change *c)
{
	uint64_t in_force = read_u64(r);
	uint8_t pending;

	c->changed_ms = read_u64(r);
	pending = read_u8(r);
	c->pending = pending == 1;
	c->next = read_u64(r);
	if (pending > 1 || (!pending && c->next != 0) ||
	    (c->changed_ms == 0 && (pending || in_force != *now)))
		r->bad = true;
	*now = in_force;
}

static bool read_network(struct reader *r, struct settings *s)
{
	struct network_params scratch;

	for (size_t least = 0; reader_left(r) > 0 && !r->bad;) {
		size_t i = read_u8(r);
		const struct param_change *c;

		if (i < least || i >= NETWORK_PARAM_COUNT)
			return false;
		c = &s->network_change[i];
		read_param(r, &s->network.value[i], &s->network_change[i]);
		if (c->changed_ms == 0 ||
		    network_param_set(&scratch, i, s->network.value[i], NULL) ||
		    (c->pending &&
		     network_param_set(&scratch, i, c->next, NULL)))
			return false;
		least = i + 1;
	}
	return true;
}

static bool read_bounded(struct reader *r, struct governance_params *now,
			 struct settings *s, size_t index)
{
	const struct param_change *c = &s->change[index];

	read_param(r, &now->value[index], &s->change[index]);
	return governance_param_in_bounds(index, now->value[index]) &&
	       (!c->pending || governance_param_in_bounds(index, c->next));
}

bool params_record_read(struct governance_params *now, struct settings *s,
			struct bytes value)
{
	struct reader r;
	uint16_t count;

	reader_init(&r, value.data, value.size);
	if (read_u8(&r) != RECORD_VERSION)
		return false;
	count = read_u16(&r);
	if (count < PARAM_ALWAYS || count > PARAM_COUNT)
		return false;
	for (size_t i = 0; i < count; i++) {
		if (s->change[i].changed_ms || !read_bounded(&r, now, s, i))
			return false;
	}
	return read_network(&r, s) && reader_done(&r) &&
	       params_written(now, s) == count;
}

bool params_supplement_read(struct governance_params *now, struct settings *s,
			    struct bytes value)
{
	struct reader r;
	size_t least = PARAM_ALWAYS;

	reader_init(&r, value.data, value.size);
	do {
		const size_t i = read_u16(&r);

		if (i < least || i >= PARAM_COUNT ||
		    !read_bounded(&r, now, s, i) ||
		    s->change[i].changed_ms == 0)
			return false;
		least = i + 1;
	} while (!r.bad && reader_left(&r) > 0);
	return reader_done(&r);
}

void settings_record_write(struct writer *w, const struct settings *s)
{
	write_u8(w, RECORD_VERSION);
	write_u32(w, s->awarded_epoch);
	for (size_t i = 0; i < CONTRIBUTIONS; i++)
		write_u64(w, s->awarded[i]);
	council_write(w, &s->council);
	write_u32(w, s->validators.count);
	for (uint32_t i = 0; i < s->validators.count; i++) {
		write_bytes(w, s->validators.list[i].key.b, PUBLIC_KEY_BYTES);
		write_u64(w, s->validators.list[i].weight);
	}
	write_u32(w, s->upgrade.version);
	write_bytes(w, s->upgrade.build.b, HASH_BYTES);
	write_u64(w, s->upgrade.height);
	if (s->protocol) /* Absent from networks that began with the first. */
		write_u32(w, s->protocol);
	if (s->upgrade.not_before)
		write_u64(w, s->upgrade.not_before);
}

static bool read_validators(struct reader *r, struct validator_plan *v)
{
	uint32_t count = read_u32(r);

	if (count > LIMIT_VALIDATORS)
		return false;
	for (uint32_t i = 0; i < count; i++) {
		struct public_key key;
		uint64_t weight;

		read_copy(r, key.b, PUBLIC_KEY_BYTES);
		weight = read_u64(r);
		if (weight == 0 || weight > LIMIT_VALIDATOR_WEIGHT ||
		    validator_plan_weight(v, &key) > 0 ||
		    validator_plan_set(v, &key, weight, NULL))
			return false;
	}
	return true;
}

/* SPEC ledger 11.4: what every release finds at the beginning. */
static bool read_beginning(struct reader *r, struct settings *s)
{
	if (read_u8(r) != RECORD_VERSION)
		return false;
	s->awarded_epoch = read_u32(r);
	for (size_t i = 0; i < CONTRIBUTIONS; i++)
		s->awarded[i] = read_u64(r);
	if (!council_read(r, &s->council) ||
	    !read_validators(r, &s->validators))
		return false;
	s->upgrade.version = read_u32(r);
	read_copy(r, s->upgrade.build.b, HASH_BYTES);
	s->upgrade.height = read_u64(r);
	return !r->bad;
}

bool settings_record_read(struct settings *s, struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	if (!read_beginning(&r, s))
		return false;
	s->protocol = 0;
	s->upgrade.not_before = 0;
	if (reader_left(&r) > 0) {
		s->protocol = read_u32(&r);
		if (s->protocol <= PROTOCOL_VERSION_FIRST)
			return false;
	}
	if (reader_left(&r) > 0) {
		s->upgrade.not_before = read_u64(&r);
		if (s->upgrade.not_before == 0 ||
		    s->upgrade.height != UPGRADE_WAITS)
			return false;
	}
	return reader_done(&r) &&
	       (s->upgrade.version > 0) == (s->upgrade.height > 0);
}

uint32_t settings_record_protocol(struct bytes value, uint64_t height)
{
	struct settings s = {0};
	struct reader r;

	reader_init(&r, value.data, value.size);
	if (!read_beginning(&r, &s))
		return 0;
	if (reader_left(&r) > 0)
		s.protocol = read_u32(&r);
	return settings_protocol(&s, height);
}
