/* The keys and layouts of the records of token power. SPEC token-power 9. */
#include "governance/power/power.h"

#include "base/arena.h"

#include <stdlib.h>
#include <string.h>

#define HOLDER_POWER_BYTES 12U

void governance_key_reading(struct governance_key *out, uint32_t epoch)
{
	governance_key_vote(out, RECORD_READING, epoch);
}

void governance_key_holder(struct governance_key *out, uint32_t account)
{
	governance_key_vote(out, RECORD_HOLDER, account);
}

void governance_key_page(struct governance_key *out, uint64_t number)
{
	struct writer w;

	writer_init(&w, out->data, sizeof(out->data));
	write_u8(&w, RECORD_POWER_PAGE);
	write_u64(&w, number);
	out->size = w.size;
}

/* ---- Readings ---- */

void reading_record_write(struct writer *w, const struct reading *reading)
{
	reading_point_write(w, &reading->point);
	write_u64(w, reading->attested);
	write_u32(w, reading->holders);
	if (reading->point.scale == 0 && !reading->is_lost)
		return;
	write_u8(w, reading->point.scale);
	write_u8(w, reading->is_lost);
}

enum err reading_record_read(struct reading *out, uint32_t epoch,
			     struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	out->epoch = epoch;
	reading_point_read(&r, &out->point);
	out->attested = read_u64(&r);
	out->holders = read_u32(&r);
	out->is_lost = false;
	if (reader_left(&r) > 0) {
		out->point.scale = read_u8(&r);

		const uint8_t lost = read_u8(&r);

		out->is_lost = lost == 1;
		r.bad |= lost > 1 || out->point.scale > POWER_SCALE_MAX ||
			 out->point.scale + lost == 0;
	}
	return reader_done(&r) && out->attested <= out->point.base
		       ? ERR_OK
		       : ERR_DATA_DAMAGED;
}

/* ---- Holders ---- */

void holder_fini(struct holder *holder)
{
	free(holder->retired);
	free(holder->powers);
	*holder = (struct holder){0};
}

void holder_record_write(struct writer *w, const struct holder *holder)
{
	write_bytes(w, holder->key.b, PUBLIC_KEY_BYTES);
	write_u64(w, holder->issued_s);
	write_u8(w, (uint8_t)holder->retired_count);
	for (uint32_t i = 0; i < holder->retired_count; i++) {
		write_bytes(w, holder->retired[i].key.b, PUBLIC_KEY_BYTES);
		write_u64(w, holder->retired[i].retired_ms);
	}
	write_u16(w, (uint16_t)holder->power_count);
	for (uint32_t i = 0; i < holder->power_count; i++) {
		write_u32(w, holder->powers[i].reading);
		write_u64(w, holder->powers[i].power);
	}
}

static void read_retired(struct reader *r, struct holder *holder)
{
	const uint32_t count = read_u8(r);

	r->bad |= count > HOLDER_RETIRED_KEYS + holder_is_revoked(holder);
	if (r->bad || count == 0)
		return;
	holder->retired = mem_alloc(count * sizeof(*holder->retired));
	holder->retired_count = count;
	for (uint32_t i = 0; i < count; i++) {
		struct retired_key *key = &holder->retired[i];

		read_copy(r, key->key.b, PUBLIC_KEY_BYTES);
		key->retired_ms = read_u64(r);
		r->bad |= public_key_equal(&key->key, &holder->key);
		for (const struct retired_key *k = holder->retired; k < key;
		     k++)
			r->bad |= k->retired_ms > key->retired_ms ||
				  public_key_equal(&k->key, &key->key);
	}
}

static void read_powers(struct reader *r, struct holder *holder)
{
	const uint32_t count = read_u16(r);

	r->bad |= count == 0 || count > HOLDER_POWERS_MAX ||
		  reader_left(r) != (size_t)count * HOLDER_POWER_BYTES;
	if (r->bad)
		return;
	holder->powers = mem_alloc(count * sizeof(*holder->powers));
	holder->power_count = count;
	for (uint32_t i = 0; i < count; i++) {
		struct holder_power *value = &holder->powers[i];

		value->reading = read_u32(r);
		value->power = read_u64(r);
		r->bad |= value->power > LIMIT_STAKE_TOTAL ||
			  (i > 0 && value[-1].reading >= value->reading);
	}
}

enum err holder_record_read(struct holder *out, struct bytes value)
{
	struct reader r;

	*out = (struct holder){0};
	reader_init(&r, value.data, value.size);
	read_copy(&r, out->key.b, PUBLIC_KEY_BYTES);
	out->issued_s = read_u64(&r);
	read_retired(&r, out);
	read_powers(&r, out);
	if (reader_done(&r) && out->issued_s <= GRANT_ISSUED_MAX_S)
		return ERR_OK;
	holder_fini(out);
	return ERR_DATA_DAMAGED;
}

/* ---- Pages ---- */

void page_fini(struct power_page *page)
{
	free(page->confirmed);
	free(page->data);
	*page = (struct power_page){0};
}

void page_set_data(struct power_page *page, struct bytes data)
{
	page->size = data.size;
	if (data.size == 0)
		return;
	page->data = mem_alloc(data.size);
	memcpy(page->data, data.data, data.size);
}

void page_record_write(struct writer *w, const struct power_page *page)
{
	write_u64(w, page->created_ms);
	write_u8(w, (uint8_t)page->kind);
	write_u32(w, page->reading);
	write_u8(w, (uint8_t)page->sponsor);
	write_u8(w, (uint8_t)page->seats);
	for (uint32_t i = 0; i < page->seats; i++)
		write_bytes(w, page->confirmed[i].b, PAGE_BITS_BYTES);
	write_bytes(w, page->settled.b, PAGE_BITS_BYTES);
	write_bytes(w, page->data, page->size);
}

static bool read_page(struct reader *r, struct power_page *page)
{
	struct payload_power_page form = {0};

	page->created_ms = read_u64(r);
	form.kind = read_u8(r);
	page->reading = read_u32(r);
	page->sponsor = read_u8(r);
	page->seats = read_u8(r);
	if (page->sponsor >= page->seats || page->seats > LIMIT_VALIDATORS)
		return false;
	page->confirmed = mem_alloc(page->seats * sizeof(*page->confirmed));
	for (uint32_t i = 0; i < page->seats; i++)
		read_copy(r, page->confirmed[i].b, PAGE_BITS_BYTES);
	read_copy(r, page->settled.b, PAGE_BITS_BYTES);
	form.data.size = reader_left(r);
	form.data.data = read_lend(r, form.data.size);
	if (r->bad || power_page_check_form(&page->count, &form, NULL))
		return false;
	page->kind = (enum page_kind)form.kind;
	page_set_data(page, form.data);
	for (uint32_t i = 0; i < page->seats; i++)
		if (!page_bits_fit(&page->confirmed[i], page->count))
			return false;
	return page_bits_fit(&page->settled, page->count);
}

enum err page_record_read(struct power_page *out, uint64_t number,
			  struct bytes value)
{
	struct reader r;

	*out = (struct power_page){.number = number};
	reader_init(&r, value.data, value.size);
	if (read_page(&r, out))
		return ERR_OK;
	page_fini(out);
	return ERR_DATA_DAMAGED;
}

/* ---- The status ---- */

void power_status_record_write(struct writer *w,
			       const struct power_status *status)
{
	write_u64(w, status->last_page);
	write_u64(w, status->alive_ms);
	write_u64(w, status->held_ms);
	write_u32(w, status->new_epoch);
	write_u32(w, status->new_holders);
	write_u32(w, status->readings);
	write_u32(w, status->holders);
	write_u32(w, status->pages);
}

enum err power_status_record_read(struct power_status *out, struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	out->last_page = read_u64(&r);
	out->alive_ms = read_u64(&r);
	out->held_ms = read_u64(&r);
	out->new_epoch = read_u32(&r);
	out->new_holders = read_u32(&r);
	out->readings = read_u32(&r);
	out->holders = read_u32(&r);
	out->pages = read_u32(&r);
	return reader_done(&r) && out->new_holders <= out->holders
		       ? ERR_OK
		       : ERR_DATA_DAMAGED;
}
