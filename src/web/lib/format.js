// Locale-aware formatting and parsing of numbers and times. Amounts are kept as
// integers.
import { holderAddress } from "../protocol/token.js";
import { locale } from "./words.js";

/** @typedef {bigint | string | number} Integer */

/** The decimal places of stake, or of voting power from a token. It is negative if a unit
 * of that power is several tokens. */
export let TOKEN_PLACES = 6;
let hasHolders = false;
export const POINT_PLACES = 3;
export const COIN_PLACES = 18;
/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
export const TIME_UNITS = [
	["day", 86_400_000],
	["hour", 3_600_000],
	["minute", 60_000],
	["second", 1000],
];

/** Selects the units of a network whose voting power comes from a token.
 * @param {number} places */
export function useToken(places) {
	TOKEN_PLACES = places;
	hasHolders = true;
}

export const decimalMark = () => (1.5).toLocaleString(locale)[1];

/** Exactly `value` / 10^places. @param {Integer} value @returns {string} */
export function decimal(value, places = 0, useGrouping = true) {
	if (places < 0) return decimal(BigInt(value) * 10n ** BigInt(-places), 0, useGrouping);
	const unit = 10n ** BigInt(places);
	const fraction = `${BigInt(value) % unit}`
		.padStart(places, "0")
		.replace(/0+$/, "");
	return (
		(BigInt(value) / unit).toLocaleString(locale, { useGrouping }) +
		(fraction && decimalMark() + fraction)
	);
}

/**
 * Parses a typed amount into base units. Returns null if it is invalid or
 * ambiguous: "1,500" means 1.5 in some locales and 1500 in others, and an
 * apostrophe separates thousands in Switzerland but decimals in Spain.
 * @param {string} text @param {number} places
 */
export function parseDecimal(text, places) {
	const plain = text.trim().replace(/(\d)\s(?=\d{3}(?!\d))/g, "$1");
	const match = /^(\d+)(?:[.,](\d+))?$/.exec(plain);
	if (!match || /^[1-9]\d*[.,]\d{3}$/.test(match[0])) return null;
	const fraction = (match[2] ?? "").replace(/0+$/, "");
	if (places < 0) {
		const unit = 10n ** BigInt(-places);
		return fraction || BigInt(match[1]) % unit ? null : BigInt(match[1]) / unit;
	}
	return fraction.length > places
		? null
		: BigInt(match[1] + fraction.padEnd(places, "0"));
}

/** A ratio, rounded down so that a value just below a threshold is displayed
 * below it.
 * @param {Integer} part @param {Integer} whole */
export const share = (part, whole) =>
	BigInt(whole)
		? Number((BigInt(part) * 10_000n) / BigInt(whole)) / 10_000
		: 0;

/** A ratio is always rounded down to two decimals. Thresholds have that precision, so a
 * ratio that misses a threshold is displayed below it.
 * @param {Integer} part
 * @param {Integer} [whole] omitted for a setting in basis points, which needs no rounding */
export function percent(part, whole) {
	const ratio = share(part, whole ?? 10_000);
	const tiny = BigInt(part) > 0n && !ratio;
	return (
		(tiny ? "< " : "") +
		(tiny ? 0.0001 : ratio).toLocaleString(locale, {
			style: "percent",
			minimumFractionDigits: whole === undefined ? 0 : 2,
			maximumFractionDigits: 2,
		})
	);
}

/** @param {number} count @param {string} unit */
export const inUnit = (count, unit) =>
	count.toLocaleString(locale, { style: "unit", unit, unitDisplay: "long" });

/** The largest unit that divides a length of time. @param {Integer} ms */
export const unitOf = (ms) =>
	TIME_UNITS.find(([, size]) => Number(ms) % size === 0) ?? TIME_UNITS[3];

/** @param {Integer} ms */
export function duration(ms) {
	const [unit, size] = unitOf(ms);
	return inUnit(Number(ms) / size, unit);
}

/** An approximate duration, rounded down so that the time left is never
 * overstated.
 * @param {number} ms */
export function roughly(ms) {
	const [unit, size] =
		TIME_UNITS.find(([, each]) => ms >= 2 * each) ?? TIME_UNITS[3];
	return inUnit(Math.max(0, Math.floor(ms / size)), unit);
}

/** Like `roughly`, but with the hours of a period of days, so that a vote of one
 * week does not begin with "6 days".
 * @param {number} ms */
export function timeLeft(ms) {
	const [[, day], [, hour]] = TIME_UNITS;
	const hours = ms >= 2 * day ? Math.floor((ms % day) / hour) : 0;
	return roughly(ms) + (hours ? ` ${inUnit(hours, "hour")}` : "");
}

/** A date and time in the device's time zone, with the zone's name.
 * @param {Integer | null} ms */
export const moment = (ms) =>
	new Date(Number(ms)).toLocaleString(locale, {
		year: "numeric",
		month: "short",
		day: "numeric",
		hour: "numeric",
		minute: "2-digit",
		timeZoneName: "short",
	});

/** The address of a token holder's account, or else the key. @param {string} key */
export const fullKey = (key) => (hasHolders && holderAddress(key)) || key;

/** @param {string} key or an address */
export const shortKey = (key) => fullKey(key).replace(/(.{6}).+(.{4})/, "$1…$2");

/** The earlier of two optional times. @param {string} [a] @param {string} [b] */
export const earlier = (a, b) => !a || Number(b) < Number(a) ? b : a;
