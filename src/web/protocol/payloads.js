// The types of the payloads that tx.js encodes. Their fields are those of proto/tx.proto.

/** @import { Action } from "./actions.js" */
/** @import { Integer } from "./bytes.js" */
/** @import { Consent, Vote } from "./tx.js" */

/**
 * One of the names T. Other strings compile, because TypeScript widens the literals of a payload
 * in a variable; the encoder refuses them.
 * @template {string} T
 * @typedef {T | (string & {})} Named
 */
/** @typedef {Named<"standard" | "technical" | "emergency" | "constitutional" | "treasury" | "parameter" |
 *   "crosschain">} ProposalType */
/** @typedef {{title: string, description?: string, actions?: Action[], starts_ms?: Integer, ends_ms?: Integer,
 *   privacy?: Named<"public" | "sealed" | "secret">}} Content */
/** @typedef {Content & {type?: ProposalType, draft?: boolean}} Submit */
/** @typedef {{office: string, seats?: Integer, election_method?: string | null, groups?: Integer, endorsers?: Integer,
 *   appoints?: boolean, term_ms?: Integer, nomination_ms?: Integer, limits_marks?: boolean, plurality?: boolean,
 *   convenes?: boolean}} OfficeRules */

/**
 * An object with exactly one of these properties. Keys, hashes and signatures are hex strings,
 * and amounts are in micro-tokens.
 * @typedef {object} Payload
 * @property {Submit} [submit]
 * @property {{proposal: Integer}} [publish]
 * @property {Content & {proposal: Integer}} [amend]
 * @property {{proposal: Integer, reason?: string}} [cancel]
 * @property {Vote} [vote]
 * @property {{kind: Named<"full" | "conditional" | "limited">, target?: string | null, types?: ProposalType[],
 *   amount?: Integer, expires_ms?: Integer}} [delegate]
 * @property {{serials?: Integer[], principal?: string | null}} [undelegate]
 * @property {{to: string, amount: Integer}} [transfer]
 * @property {{proposal: Integer, reason: string}} [veto]
 * @property {{title: string, actions: Action[], revert: Action[]}} [council_act]
 * @property {{act: Integer}} [council_approve]
 * @property {{address: string, signature: string, recovery?: boolean}} [link]
 * @property {{to: string, amount: Integer}} [withdraw]
 * @property {{name?: string, member?: string | null}} [set_name]
 * @property {{key: string, proof: string, name?: string}} [accept]
 * @property {{keys?: string[], threshold?: Integer}} [guardians]
 * @property {{kind: Named<"invite" | "withdraw" | "replace" | "exclude" | "link">, keys?: string[],
 *   expires_ms?: Integer, member?: string | null, key?: string | null, proof?: string | null, ground?: string,
 *   accounts?: Integer[]}} [register_act]
 * @property {{act: Integer}} [register_approve]
 * @property {{act: Integer}} [register_object]
 * @property {Record<string, never>} [resign]
 * @property {{member: string, address: string, signature: string}} [recover]
 * @property {Consent} [consent]
 * @property {{step: Named<"stand" | "endorse" | "resign" | "appoint" | "define">, name: string, proposal?: number,
 *   account?: string | null, statement?: string, rules?: OfficeRules}} [office]
 * @property {{step: Named<"call" | "approve" | "cancel" | "chair" | "open" | "close" | "motion" | "demand" | "end" |
 *   "withdraw" | "amend">, meeting?: Integer, proposal?: Integer, title?: string, place?: string,
 *   chair?: string | null, starts_ms?: Integer, ends_ms?: Integer, items?: Submit[]}} [meeting]
 */

export {};
