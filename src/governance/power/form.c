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
#define PORT_DIGITS	5U

#define HTTPS  "https://"
#define HTTP   "http://"
#define DIGITS "0123456789"
#define PERMISSION                                                             \
	"Allow this key to vote and propose for me for 180 days. It cannot "   \
	"move my tokens."

/* The byte after an entry's power. FORM_SITE + kind is a text with a site. */
enum { FORM_NONE, FORM_PLAIN, FORM_SITE };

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

static const char *after(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0
		       ? text + strlen(prefix)
		       : NULL;
}

static size_t host_size(const char *host)
{
	if (host[0] != '[')
		return strspn(host, DIGITS "abcdefghijklmnopqrstuvwxyz.-_");

	const size_t inner = strspn(host + 1, DIGITS "abcdef:");

	return inner > 0 && host[1 + inner] == ']' ? inner + 2 : 0;
}

struct bytes grant_site_host(const char *site)
{
	const char *host = after(site, after(site, HTTPS) ? HTTPS : HTTP);

	if (!host || strlen(site) >= GRANT_SITE_BYTES)
		return (struct bytes){NULL, 0};

	const size_t size = host_size(host);
	const char *end = host + size;
	const size_t digits = *end == ':' ? strspn(end + 1, DIGITS) : 0;

	if (digits > 0 && digits <= PORT_DIGITS)
		end += 1 + digits;
	return (struct bytes){(const uint8_t *)host, *end ? 0 : size};
}

/* EIP-4361. Its default scheme is omitted, because older wallets recognise only
 * a first line without a scheme. */
static size_t site_text(char out[GRANT_TEXT_BYTES],
			const struct grant_scope *scope,
			const struct power_grant *grant)
{
	const char *domain = after(grant->site, HTTPS);
	const bool is_link = grant->kind == GRANT_LINK;
	char network[HASH_HEX_BYTES], key[2 * PUBLIC_KEY_BYTES + 1] = "";
	char token[EVM_ADDRESS_TEXT_BYTES], holder[EVM_ADDRESS_TEXT_BYTES];
	char issued[TIME_TEXT_BYTES], expires[TIME_TEXT_BYTES];

	hash_hex(network, scope->genesis);
	evm_address_format(token, &scope->token->address);
	evm_address_format(holder, scope->address);
	if (is_link)
		hex_encode(key, grant->key.b, PUBLIC_KEY_BYTES);
	format_time(issued, grant->issued_s);
	format_time(expires, grant->issued_s + GRANT_LIFETIME_S);
	return (size_t)snprintf(
		out, GRANT_TEXT_BYTES,
		"%s wants you to sign in with your Ethereum account:\n%s\n\n"
		"%s%s\n\nURI: %s\nVersion: 1\nChain ID: %" PRIu64 "\n"
		"Nonce: %010" PRIu64 "\nIssued At: %s\nExpiration Time: %s\n"
		"Resources:\n- urn:bcai-gov:network:%s\n"
		"- urn:bcai-gov:token:%s",
		domain ? domain : grant->site, holder,
		is_link ? PERMISSION " Key: "
			: "Revoke every key that votes and proposes for me.",
		key, grant->site, scope->token->chain, grant->issued_s, issued,
		expires, network, token);
}

static size_t plain_text(char out[GRANT_TEXT_BYTES],
			 const struct grant_scope *scope,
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
		PERMISSION "\n\nbcai-gov voting key\nnetwork: %s\n"
			   "chain: %" PRIu64
			   "\ntoken: 0x%s\nholder: 0x%s\nkey: %s\n"
			   "issued: %s",
		network, scope->token->chain, token, holder, key, issued);
}

size_t grant_text(char out[GRANT_TEXT_BYTES], const struct grant_scope *scope,
		  const struct power_grant *grant)
{
	return grant->site[0] ? site_text(out, scope, grant)
			      : plain_text(out, scope, grant);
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

	if (grant->kind == GRANT_SURRENDER)
		return true;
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
		[PAGE_LOSS] = "loss",
	};

	return kind <= PAGE_LOSS ? NAMES[kind] : NULL;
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
	out->scale = 0;
	r->bad |= out->base == 0 || out->base > LIMIT_STAKE_TOTAL;
}

void reading_candidate_write(struct writer *w,
			     const struct reading_point *point)
{
	reading_point_write(w, point);
	if (point->scale > 0)
		write_u8(w, point->scale);
}

bool reading_candidate_read(struct reading_point *out, struct bytes data)
{
	struct reader r;

	reader_init(&r, data.data, data.size);
	reading_point_read(&r, out);
	if (reader_left(&r) > 0) {
		out->scale = read_u8(&r);
		r.bad |= out->scale == 0 || out->scale > POWER_SCALE_MAX;
	}
	return reader_done(&r);
}

void power_entry_write(struct writer *w, const struct power_entry *entry)
{
	const struct power_grant *grant = &entry->grant;

	write_bytes(w, entry->address.b, EVM_ADDRESS_BYTES);
	write_u64(w, entry->power);
	if (!entry->has_grant) {
		write_u8(w, FORM_NONE);
		return;
	}
	write_u8(w, grant->site[0] ? (uint8_t)(FORM_SITE + grant->kind)
				   : FORM_PLAIN);
	w->bad |= !grant->site[0] && grant->kind != GRANT_LINK;
	w->bad |= grant->signature.size > GRANT_SIGNATURE_BYTES;
	write_bytes(w, grant->key.b, PUBLIC_KEY_BYTES);
	write_u64(w, grant->issued_s);
	write_bytes(w, grant->proof.b, SIGNATURE_BYTES);
	write_u16(w, (uint16_t)grant->signature.size);
	write_bytes(w, grant->signature.data, grant->signature.size);
	if (!grant->site[0])
		return;
	write_u8(w, (uint8_t)strlen(grant->site));
	write_bytes(w, grant->site, strlen(grant->site));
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

static void read_site(struct reader *r, struct power_grant *out, uint8_t form)
{
	const size_t size = read_u8(r);

	out->kind = (enum grant_kind)(form - FORM_SITE);
	read_copy(r, out->site, size);
	r->bad |= strlen(out->site) != size ||
		  grant_site_host(out->site).size == 0 ||
		  (out->kind == GRANT_SURRENDER && out->signature.size > 0);
}

void power_entry_read(struct reader *r, struct power_entry *out)
{
	memset(out, 0, sizeof(*out));
	read_copy(r, out->address.b, EVM_ADDRESS_BYTES);
	out->power = read_u64(r);

	const uint8_t form = read_u8(r);

	r->bad |= form > FORM_SITE + GRANT_SURRENDER ||
		  out->power > LIMIT_STAKE_TOTAL ||
		  evm_address_is_zero(&out->address);
	out->has_grant = !r->bad && form != FORM_NONE;
	if (out->has_grant)
		read_grant(r, &out->grant);
	if (out->has_grant && form >= FORM_SITE)
		read_site(r, &out->grant, form);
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
	if (page->kind == PAGE_READING)
		return reading_candidate_read(&point, page->data) &&
		       page->reading == 0;
	if (page->kind == PAGE_PROBE || page->kind == PAGE_LOSS)
		return page->data.size == 0;
	for (; reader_left(&r) > 0; count++)
		power_entry_read(&r, &entry);
	return r.bad ? 0 : count;
}

bool power_page_names_site(const struct payload_power_page *page)
{
	struct power_entry entry;
	struct reader r;

	reader_init(&r, page->data.data, page->data.size);
	while (page->kind == PAGE_ENTRIES && reader_left(&r) > 0) {
		power_entry_read(&r, &entry);
		if (entry.grant.site[0])
			return true;
	}
	return false;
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
