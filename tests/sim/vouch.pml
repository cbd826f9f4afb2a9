/* Rule 18 of doc/spec/consensus.md: one batch, good or forged, on its way into
 * a block. Which block becomes final is the matter of simplex.pml.
 *
 * Three honest validators and one that misbehaves, of equal weight (-DEQUAL);
 * with -DWEIGHTS the honest ones have 2, 2 and 1, and two that misbehave 1 each.
 * Those vouch for anything at any time, as often as they like, or never; they
 * may propose the batch, and their votes count in every quorum. Vouches are
 * delayed and reordered at will, and whose share the batch is may be anybody or
 * nobody: each has its own idea of who is up.
 *
 * What must hold: a forged batch is in no notarized or final block; no honest
 * validator vouches for it; and nobody is stuck with a good one: the only end
 * is that all hold it and it is final.
 *
 * With -DCOLLUDE those that misbehave have more than a third (3 of 6). Still no
 * honest validator vouches for a forgery, and so none loses its seat. That one
 * becomes final is the price of vouching, which -DPRICE shows; it does not with
 * -DALL, where the honest ones take nobody's word.
 *
 * These bugs must be found: -DBUG_THIRD (a third, rounded down, is enough),
 * -DBUG_ONE (any one vouch is), -DBUG_TWICE (a repeated one counts again),
 * -DBUG_WAIT (what is not its share nobody checks), and with COLLUDE
 * -DBUG_HEARSAY (what was taken on others' word is vouched for). */
#define HONEST 3
#if defined(WEIGHTS)
#define VALIDATORS 5
#define WEIGHT(i) (1 + ((i) < 2))
#define TOTAL 7
#define CROOKED 2
#elif defined(COLLUDE)
#define VALIDATORS 4
#define WEIGHT(i) (1 + 2 * ((i) == 3))
#define TOTAL 6
#define CROOKED 3
#else
#define VALIDATORS 4
#define WEIGHT(i) 1
#define TOTAL 4
#define CROOKED 1
#endif
#define QUORUM (TOTAL - (TOTAL - 1) / 3)

#if defined(BUG_THIRD)
#define ENOUGH(weight) ((weight) >= TOTAL / 3)
#elif defined(BUG_ONE)
#define ENOUGH(weight) ((weight) > 0)
#else
#define ENOUGH(weight) (3 * (weight) > TOTAL)
#endif

#define HAS(set, i) ((((set) >> (i)) & 1) == 1)
#ifdef BUG_TWICE
#define IS_NEW(i) true
#else
#define IS_NEW(i) !HAS(heard, i)
#endif
#ifdef ALL
#define COMES(i) false
#else
#define COMES(i) (state == WAITS && HAS(vouched, i) && IS_NEW(i))
#endif
#ifdef BUG_WAIT
#define WAIT_IS_OVER false
#else
#define WAIT_IS_OVER true /* At any moment, as when a proposal lists it. */
#endif
#if !defined(COLLUDE) || defined(ALL) || defined(PRICE)
#define MAY_PASS !forged
#else
#define MAY_PASS true
#endif

mtype = { WAITS, HOLDS, REFUSES };

bool forged, proposed;
byte vouched;		  /* Who did, a bit each. */
byte notarize = CROOKED;  /* The weight that voted so. */
byte finalize = CROOKED;

inline vouch()
{
	assert(!forged);
	vouched = vouched | (1 << me)
}

inline decide(what)
{
	state = what;
	heard = 0;
	word = 0
}

inline check()
{
	if
	:: forged -> decide(REFUSES)
	:: else -> decide(HOLDS); vouch()
	fi
}

inline hear(from)
{
	heard = heard | (1 << from);
	word = word + WEIGHT(from);
	if
	:: ENOUGH(word) ->
#ifdef BUG_HEARSAY
		vouch();
#endif
		decide(HOLDS)
	:: else
	fi
}

proctype honest(byte me; bool is_share)
{
	mtype state = WAITS;
	byte heard, word;
	bool notarized, finalised;

	do
	:: d_step { state == WAITS && (is_share || WAIT_IS_OVER) -> check() }
	:: d_step { COMES(0) -> hear(0) }
	:: d_step { COMES(1) -> hear(1) }
	:: d_step { COMES(2) -> hear(2) }
	:: d_step { COMES(3) -> hear(3) }
	:: d_step { COMES(4) -> hear(4) }
	:: d_step { state == HOLDS && !proposed -> proposed = true }
	:: d_step {
		state == HOLDS && proposed && !notarized ->
		notarized = true;
		notarize = notarize + WEIGHT(me);
		assert(notarize < QUORUM || MAY_PASS)
	   }
	:: d_step {
		notarize >= QUORUM && !finalised ->
		finalised = true;
		finalize = finalize + WEIGHT(me);
		assert(finalize < QUORUM || MAY_PASS)
	   }
	:: forged && state != WAITS -> break
	:: state == HOLDS && finalised && finalize >= QUORUM -> break
	od
}

proctype crooked(byte me)
{
	do
	:: d_step { !HAS(vouched, me) -> vouched = vouched | (1 << me) }
	:: d_step { !proposed -> proposed = true }
	:: break
	od
}

init
{
	byte i;

	atomic {
		if
		:: forged = true
		:: skip
		fi;
		for (i : 0 .. VALIDATORS - 1) {
			if
			:: i < HONEST -> run honest(i, true)
			:: i < HONEST -> run honest(i, false)
			:: else -> run crooked(i)
			fi
		}
	}
}
