#include "governance/power/form.h"

#include "base/assert.h"
#include "base/hex.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define SECONDS_PER_DAY 86400U
#define DAYS_PER_ERA	146097U /* 400 years */
#define DAYS_TO_1970	719468U /* from 1 March of the year 0 */
#define TIME_TEXT_BYTES 80U

/* ---- Grants ---- */

/* Years start in March here, so that a leap day is the last day of a year. */
static void format_time(char out[TIME_TEXT_BYTES], uint64_t time_s)
{
	const uint32_t days =
		(uint32_t)(time_s / SECONDS_PER_DAY) + DAYS_TO_1970;
	const uint32_t second = (uint32_t)(time_s % SECONDS_PER_DAY);
	const uint32_t in_era = days % DAYS_PER_ERA;
	const uint32_t year =
		(in_era - in_era / 1460 + in_era / 36524 - in_era / 146096) /
		365;
	const uint32_t in_year = in_era - (365 * year + year / 4 - year / 100);
	const uint32_t month = (5 * in_year + 2) / 153;

	snprintf(out, TIME_TEXT_BYTES, "%04u-%02u-%02uT%02u:%02u:%02uZ",
		 days / DAYS_PER_ERA * 400 + year + (month >= 10),
		 (month + 2) % 12 + 1, in_year - (153 * month + 2) / 5 + 1,
		 second / 3600, second / 60 % 60, second % 60);
}

size_t grant_text(char out[GRANT_TEXT_BYTES], const struct grant_scope *scope,
		  const struct power_grant *grant)
{
	char network[HASH_HEX_BYTES], key[2 * PUBLIC_KEY_BYTES + 1];
	char token[2 * EVM_ADDRESS_BYTES + 1], holder[sizeof(token)];
	char issued[TIME_TEXT_BYTES];

	hash_hex(network, scope->genesis);
	hex_encode(token, scope->token->address.b, EVM_ADDRESS_BYTES);
	hex_encode(holder, scope->address->b, EVM_ADDRESS_BYTES);
	hex_encode(key, grant->key.b, PUBLIC_KEY_BYTES);
	format_time(issued, grant->issued_s);
	return (size_t)snprintf(
		out, GRANT_TEXT_BYTES,
		"Allow this key to vote and propose for me for 180 days. It "
		"cannot move my tokens.\n\nbcai-gov voting key\nnetwork: %s\n"
		"chain: %" PRIu64 "\ntoken: 0x%s\nholder: 0x%s\nkey: %s\n"
		"issued: %s",
		network, scope->token->chain, token, holder, key, issued);
}

void grant_digest(struct hash *out, const struct grant_scope *scope,
		  const struct power_grant *grant)
{
	char text[GRANT_TEXT_BYTES];
	const size_t size = grant_text(text, scope, grant);

	assert(size < sizeof(text));
	evm_personal_digest(out, text, size);
}

void grant_proof_digest(struct hash *out, const struct hash *digest)
{
	hash_bytes(out, "bcai-gov/grant/1", digest->b, HASH_BYTES);
}

bool grant_is_proven(const struct power_grant *grant, const struct hash *digest)
{
	struct hash message;

	grant_proof_digest(&message, digest);
	return sign_verify(&grant->key, message.b, HASH_BYTES, &grant->proof);
}

bool grant_is_signed(const struct power_grant *grant, const struct hash *digest,
		     const struct evm_address *address)
{
	const struct bytes given = grant->signature;
	struct evm_signature compact;
	struct evm_address signer;

	if (given.size == EVM_SIGNATURE_BYTES + 1) {
		const uint8_t v = given.data[EVM_SIGNATURE_BYTES];

		return (v <= 1 || v == 27 || v == 28) &&
		       evm_signature_from_ecdsa(&compact, given.data, digest,
						address);
	}
	if (given.size != EVM_SIGNATURE_BYTES)
		return false;
	memcpy(compact.b, given.data, EVM_SIGNATURE_BYTES);
	return evm_recover(&signer, digest, &compact) &&
	       evm_address_equal(&signer, address);
}

/* ---- Pages ---- */

const char *page_kind_name(uint32_t kind)
{
	static const char *const NAMES[] = {
		[PAGE_READING] = "reading",
		[PAGE_ENTRIES] = "entries",
		[PAGE_PROBE] = "probe",
	};

	return kind <= PAGE_PROBE ? NAMES[kind] : NULL;
}

void reading_point_write(struct writer *w, const struct reading_point *point)
{
	write_u64(w, point->block);
	write_bytes(w, point->block_hash.b, HASH_BYTES);
	write_u64(w, point->block_time_s);
	write_u64(w, point->timepoint);
	write_u64(w, point->base);
}

void reading_point_read(struct reader *r, struct reading_point *out)
{
	out->block = read_u64(r);
	read_copy(r, out->block_hash.b, HASH_BYTES);
	out->block_time_s = read_u64(r);
	out->timepoint = read_u64(r);
	out->base = read_u64(r);
	r->bad |= out->base == 0 || out->base > LIMIT_STAKE_TOTAL;
}

void power_entry_write(struct writer *w, const struct power_entry *entry)
{
	const struct power_grant *grant = &entry->grant;

	write_bytes(w, entry->address.b, EVM_ADDRESS_BYTES);
	write_u64(w, entry->power);
	write_u8(w, entry->has_grant);
	if (!entry->has_grant)
		return;
	w->bad |= grant->signature.size > GRANT_SIGNATURE_BYTES;
	write_bytes(w, grant->key.b, PUBLIC_KEY_BYTES);
	write_u64(w, grant->issued_s);
	write_bytes(w, grant->proof.b, SIGNATURE_BYTES);
	write_u16(w, (uint16_t)grant->signature.size);
	write_bytes(w, grant->signature.data, grant->signature.size);
}

static void read_grant(struct reader *r, struct power_grant *out)
{
	read_copy(r, out->key.b, PUBLIC_KEY_BYTES);
	out->issued_s = read_u64(r);
	read_copy(r, out->proof.b, SIGNATURE_BYTES);

	const size_t size = read_u16(r);

	out->signature.data = read_lend(r, size);
	r->bad |= size > GRANT_SIGNATURE_BYTES ||
		  out->issued_s > GRANT_ISSUED_MAX_S ||
		  holder_account_address(NULL, &out->key);
	out->signature.size = r->bad ? 0 : size;
}

void power_entry_read(struct reader *r, struct power_entry *out)
{
	memset(out, 0, sizeof(*out));
	read_copy(r, out->address.b, EVM_ADDRESS_BYTES);
	out->power = read_u64(r);

	const uint8_t flag = read_u8(r);

	r->bad |= flag > 1 || out->power > LIMIT_STAKE_TOTAL ||
		  evm_address_is_zero(&out->address);
	out->has_grant = flag == 1;
	if (out->has_grant)
		read_grant(r, &out->grant);
}

bool page_bits_are_empty(const struct page_bits *bits)
{
	static const struct page_bits EMPTY;

	return memcmp(bits->b, EMPTY.b, PAGE_BITS_BYTES) == 0;
}

bool page_bits_fit(const struct page_bits *bits, uint32_t count)
{
	for (uint32_t i = count; i < PAGE_ENTRIES_MAX; i++)
		if (page_bits_has(bits, i))
			return false;
	return true;
}

/* Returns the number of bits, or 0 if the data does not suit the kind. */
static uint32_t count_bits(const struct payload_power_page *page)
{
	struct reading_point point;
	struct power_entry entry;
	struct reader r;
	uint32_t count = 0;

	reader_init(&r, page->data.data, page->data.size);
	if (page->kind == PAGE_READING) {
		reading_point_read(&r, &point);
		return reader_done(&r) && page->reading == 0;
	}
	if (page->kind == PAGE_PROBE)
		return page->data.size == 0;
	for (; reader_left(&r) > 0; count++)
		power_entry_read(&r, &entry);
	return r.bad ? 0 : count;
}

enum err power_page_check_form(uint32_t *count,
			       const struct payload_power_page *page,
			       struct err_text *text)
{
	if (!page_kind_name(page->kind))
		return err_set(text, ERR_MALFORMED, "unknown kind of page %u",
			       page->kind);
	if (page->data.size > PAGE_DATA_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the page has %zu bytes; the limit is %u",
			       page->data.size, PAGE_DATA_BYTES);

	const uint32_t bits = count_bits(page);

	if (bits == 0)
		return err_set(text, ERR_MALFORMED,
			       "the page of kind \"%s\" has invalid data",
			       page_kind_name(page->kind));
	if (bits > PAGE_ENTRIES_MAX)
		return err_set(text, ERR_TOO_LARGE,
			       "the page has %u entries; the limit is %u", bits,
			       PAGE_ENTRIES_MAX);
	if (count)
		*count = bits;
	return ERR_OK;
}

enum err power_confirm_check_form(const struct payload_power_confirm *confirm,
				  struct err_text *text)
{
	if (confirm->page == 0 || page_bits_are_empty(&confirm->bits))
		return err_set(text, ERR_MALFORMED,
			       "a confirmation must name a page and at least "
			       "one entry");
	return ERR_OK;
}
