/* Promela model of rule 18 of doc/spec/consensus.md: one transaction batch,
 * valid or forged, on its way into a block. simplex.pml models which block is
 * finalised.
 *
 * With -DEQUAL there are three honest validators and a Byzantine one, all of
 * equal weight. With -DWEIGHTS the honest validators have weights 2, 2 and 1,
 * and two Byzantine ones have 1 each. Byzantine validators may vouch for
 * anything at any time, repeatedly or never. They may propose the batch, and
 * their votes count in every quorum. Vouches are delayed and reordered
 * arbitrarily. Any subset of the validators may consider itself assigned to the
 * batch, because each has its own view of which validators are online.
 *
 * Invariants:
 * - A forged batch is in no notarized or finalised block.
 * - No honest validator vouches for a forged batch.
 * - A valid batch causes no deadlock: every run ends with the batch accepted by
 *   all honest validators and finalised.
 *
 * With -DCOLLUDE the Byzantine validators have more than a third of the weight
 * (3 of 6). Still no honest validator vouches for a forgery, so none is removed
 * from the set. A forged batch can be finalised, however. That is the cost of
 * vouching, and -DPRICE demonstrates it. It cannot happen with -DALL, where the
 * honest validators verify every batch themselves.
 *
 * The search must find these deliberate bugs:
 * -DBUG_THIRD    a third of the weight, rounded down, is enough
 * -DBUG_ONE      any single vouch is enough
 * -DBUG_TWICE    a repeated vouch counts again
 * -DBUG_WAIT     a validator never verifies a batch that it is not assigned to
 * -DBUG_HEARSAY  (with COLLUDE) a validator vouches for a batch that it
 *                accepted only because of other vouches */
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
byte vouched;		  /* Bit mask of validators. */
byte notarize = CROOKED;  /* Weight of the votes. */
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
