/* Promela model of rules 1 to 7 and 17 of doc/spec/consensus.md, small enough
 * for an exhaustive search.
 *
 * There are four validators of equal weight, one of which is Byzantine; the
 * quorum is three. Three honest processes go through VIEWS views. In each view
 * they may, in any order, notarize one of two blocks, nullify, finalize and
 * move on. The network may delay messages indefinitely and reorder them: a node
 * that does not act on a vote yet models a node that has not received it.
 *
 * With -DWITH_HELP the Byzantine validator signs everything, so it adds a vote
 * to every quorum (the worst case for safety). Otherwise it is silent (the
 * worst case for liveness). It also leads every view up to CROOKED_VIEWS. Those
 * views have two blocks, each with any parent that the rules allow; the other
 * views have one block.
 *
 * Invariants:
 * - No view has two notarized blocks.
 * - No finalised view is nullified.
 * - Every notarized block extends every block finalised in an earlier view.
 * - There is no deadlock: a process ends only after the last view.
 *
 * With -DWINDOW the last view is the last of the window (rule 14), which no
 * node may nullify or leave. Honest nodes may crash at any time, and then sign
 * nothing below the view at which they resume (rule 11). Progress must be
 * possible from every state: every run ends with a finalised block. The model
 * assumes that the Byzantine validator does not lead the last view; the waiting
 * of rule 9 exists for that purpose.
 *
 * With -DSEAL any block may end the epoch (rule 17), and its descendants must
 * repeat that. Whichever finalised block a node knows, the first block in its
 * chain that ends the epoch must be the same.
 *
 * The search must find these deliberate bugs: -DBUG_FINALIZE, -DBUG_PROOFS,
 * -DBUG_QUORUM, -DBUG_TWICE, -DBUG_DROP (without WITH_HELP), -DBUG_LAST (with
 * WINDOW) and -DBUG_SEAL (with SEAL). */
#ifndef VIEWS
#define VIEWS 3 /* Or 2. */
#endif
#ifndef CROOKED_VIEWS
#define CROOKED_VIEWS 1
#endif
#define HONEST 3
#ifdef BUG_QUORUM
#define QUORUM 2
#else
#define QUORUM 3
#endif
#ifdef WITH_HELP
#define HELP 1
#else
#define HELP 0
#endif

/* Block 0 is the root, in view 0; view v has blocks 2v - 1 and 2v. */
#define BLOCKS (2 * VIEWS + 1)
#define VIEW_OF(b) (((b) + 1) / 2)
#define FIRST(v) (2 * (v) - 1)
#define NO_PARENT 255

#define COUNT(set) (((set) & 1) + (((set) >> 1) & 1) + (((set) >> 2) & 1))
#define ENOUGH(set) (COUNT(set) + HELP >= QUORUM)
#define NOTARIZED(b) ((b) == 0 || ENOUGH(notarize[b]))
#define NULLIFIED(v) (ENOUGH(nullify[v]))
#define FINALISED(b) (ENOUGH(finalize[b]))

/* The validators that cast each vote, as bit masks. */
byte notarize[BLOCKS];
byte finalize[BLOCKS];
byte nullify[VIEWS + 1];
byte parent[BLOCKS];
byte view[HONEST];
#ifdef SEAL
bool seals[BLOCKS];
#endif
byte resumed[HONEST]; /* The view to resume at after the last crash. */

/* Rule 14: the window has no view after the last one. */
#ifdef WINDOW
#define HAS_NEXT(v) ((v) < VIEWS)
#else
#define HAS_NEXT(v) ((v) <= VIEWS)
#endif
#ifdef BUG_LAST
#define MAY_SKIP(v) ((v) <= VIEWS)
#else
#define MAY_SKIP(v) HAS_NEXT(v)
#endif
#define PASSED(v, now) ((now) > (v) || !HAS_NEXT(v))

#define BIT (1 << me)
#define SAID(set) (((set) & BIT) != 0)
#define SAID_NOTARIZE(v) \
	(SAID(notarize[FIRST(v)]) || SAID(notarize[FIRST(v) + 1]))
#define SAID_FINALIZE(v) \
	(SAID(finalize[FIRST(v)]) || SAID(finalize[FIRST(v) + 1]))

/* Rule 3: block b may extend block p. */
#ifdef BUG_PROOFS
#define BETWEEN(b, p) true
#else
#define SKIPPED(b, v) ((v) >= VIEW_OF(b) || NULLIFIED(v))
#define BETWEEN(b, p) \
	(SKIPPED(b, VIEW_OF(p) + 1) && SKIPPED(b, VIEW_OF(p) + 2))
#endif
#define MAY_STAND(b, p) \
	((p) < FIRST(VIEW_OF(b)) && NOTARIZED(p) && BETWEEN(b, p) && \
	 (parent[b] == NO_PARENT || parent[b] == (p)))

/* Vote NOTARIZE for the n-th block of the view, with parent p. */
#ifdef BUG_TWICE
#define FRESH(b) (!SAID(notarize[b]))
#else
#define FRESH(b) (!SAID_NOTARIZE(VIEW_OF(b)))
#endif
#define BLOCK(n) (FIRST(view[me]) + (n))
/* Rule 17: s is whether the block ends the epoch. */
#ifdef SEAL
#define SET_SEAL(b, s) seals[b] = s
#define MAY_SEAL(b, p, s) \
	(parent[b] == NO_PARENT -> (s || !seals[p]) : seals[b] == (s))
#define NOTARIZE(n, p) \
	NOTARIZE_AS(n, p, false) \
	:: NOTARIZE_AS(n, p, true)
#else
#define SET_SEAL(b, s) skip
#define MAY_SEAL(b, p, s) true
#define NOTARIZE(n, p) NOTARIZE_AS(n, p, false)
#endif
#define NOTARIZE_AS(n, p, s) \
	d_step { \
		view[me] <= VIEWS && ((n) == 0 || view[me] <= CROOKED_VIEWS) \
		&& FRESH(BLOCK(n)) && MAY_STAND(BLOCK(n), p) && \
		MAY_SEAL(BLOCK(n), p, s) -> \
		SET_SEAL(BLOCK(n), s); \
		parent[BLOCK(n)] = p; \
		notarize[BLOCK(n)] = notarize[BLOCK(n)] | BIT; \
		settle(); \
		check() \
	}

/* Rule 4: FINALIZE a notarized block, unless this node nullified. */
#ifdef BUG_FINALIZE
#define FREE(v) true
#else
#define FREE(v) (!SAID(nullify[v]))
#endif
#define FINALIZE(b) \
	d_step { \
		PASSED(VIEW_OF(b), view[me]) && NOTARIZED(b) && \
		VIEW_OF(b) >= resumed[me] && \
		!SAID_FINALIZE(VIEW_OF(b)) && FREE(VIEW_OF(b)) -> \
		finalize[b] = finalize[b] | BIT; \
		check() \
	}

/* With -DEAGER every node votes FINALIZE as soon as it may. No behaviour is
 * lost: a node sends FINALIZE only for views that it has left and can no longer
 * nullify, so an early vote prevents nothing, and a late vote is equivalent to
 * an early one that is received late. */
#ifdef EAGER
#define MAY_FINALIZE(b, j) \
	(view[j] > VIEW_OF(b) && NOTARIZED(b) && \
	 ((nullify[VIEW_OF(b)] >> (j)) & 1) == 0)
inline settle()
{
	f = 1;
	do
	:: f < BLOCKS ->
		g = 0;
		do
		:: g < HONEST && MAY_FINALIZE(f, g) ->
			finalize[f] = finalize[f] | (1 << g); g++
		:: g < HONEST && !MAY_FINALIZE(f, g) -> g++
		:: g >= HONEST -> break
		od;
		f++
	:: f >= BLOCKS -> break
	od;
	f = 0;
	g = 0
}
#else
#define settle() skip
#endif

#define ANY_NOTARIZED(v) (NOTARIZED(FIRST(v)) || NOTARIZED(FIRST(v) + 1))
#if VIEWS > 2
#define ANY_FINALISED \
	(FINALISED(1) || FINALISED(2) || FINALISED(3) || FINALISED(4) || \
	 FINALISED(5) || FINALISED(6))
#else
#define ANY_FINALISED \
	(FINALISED(1) || FINALISED(2) || FINALISED(3) || FINALISED(4))
#endif
#ifdef BUG_DROP
#define HEEDED(v) (!SAID(nullify[v]))
#else
#define HEEDED(v) true
#endif

/* The end of the epoch for a node that knows finalised block k. */
#ifdef BUG_SEAL
#define IS_END(k) true
#else
#define IS_END(k) (!seals[parent[k]])
#endif
#ifdef SEAL
#define ENDS(b) (FINALISED(b) && seals[b])
inline check_end()
{
	f = 1;
	do
	:: f < BLOCKS && ENDS(f) ->
		k = f;
		do
		:: !IS_END(k) -> k = parent[k]
		:: else -> break
		od;
		assert(g == 0 || g == k);
		g = k;
		f++
	:: f < BLOCKS && !ENDS(f) -> f++
	:: f >= BLOCKS -> break
	od;
	f = 0; g = 0; k = 0
}
#else
#define check_end() skip
#endif

inline check()
{
	v = 1;
	do
	:: v <= VIEWS ->
		assert(!(NOTARIZED(FIRST(v)) && NOTARIZED(FIRST(v) + 1)));
		assert(!(NULLIFIED(v) && FINALISED(FIRST(v))));
		assert(!(NULLIFIED(v) && FINALISED(FIRST(v) + 1)));
		v++
	:: else -> break
	od;
	v = 0;
	f = 1;
	do
	:: f < BLOCKS && FINALISED(f) ->
		g = FIRST(VIEW_OF(f) + 1);
		do
		:: g < BLOCKS && NOTARIZED(g) ->
			k = g;
			do
			:: VIEW_OF(k) > VIEW_OF(f) -> k = parent[k]
			:: else -> break
			od;
			assert(k == f);
			g++
		:: g < BLOCKS && !NOTARIZED(g) -> g++
		:: g >= BLOCKS -> break
		od;
		f++
	:: f < BLOCKS && !FINALISED(f) -> f++
	:: f >= BLOCKS -> break
	od;
	f = 0; g = 0; k = 0;
	check_end()
}

proctype Validator(byte me)
{
	byte k, v, f, g;

	do
	:: NOTARIZE(0, 0)
	:: NOTARIZE(1, 0)
	:: NOTARIZE(0, 1)
	:: NOTARIZE(1, 1)
	:: NOTARIZE(0, 2)
	:: NOTARIZE(1, 2)
#if VIEWS > 2
	:: NOTARIZE(0, 3)
	:: NOTARIZE(1, 3)
	:: NOTARIZE(0, 4)
	:: NOTARIZE(1, 4)
#endif
	/* Rule 5: on a timeout at any moment; never after FINALIZE. */
	:: d_step {
		MAY_SKIP(view[me]) && !SAID(nullify[view[me]]) &&
		!SAID_FINALIZE(view[me]) ->
		nullify[view[me]] = nullify[view[me]] | BIT;
		check()
	}
	/* Rules 1, 4, 6: a certificate advances the view. A certificate of a
	 * later view needs no case of its own: an honest node has then passed
	 * this view, so this view has a certificate too. */
	:: d_step {
		HAS_NEXT(view[me]) &&
		(NULLIFIED(view[me]) ||
		 (ANY_NOTARIZED(view[me]) && HEEDED(view[me]))) ->
		view[me]++;
		settle();
		check()
	}
#ifndef EAGER
	:: FINALIZE(1)
	:: FINALIZE(2)
	:: FINALIZE(3)
	:: FINALIZE(4)
#if VIEWS > 2
	:: FINALIZE(5)
	:: FINALIZE(6)
#endif
#endif
#ifdef WINDOW
	:: d_step { resumed[me] < view[me] -> resumed[me] = view[me] }
	:: timeout -> assert(ANY_FINALISED); break
#else
	/* No process can move. That is allowed only after the last view. */
	:: timeout -> assert(view[me] > VIEWS); break
#endif
	od
}

init
{
	byte k;

	atomic {
		k = 1;
		do
		:: k < BLOCKS -> parent[k] = NO_PARENT; k++
		:: else -> break
		od;
		k = 0;
		do
		:: k < HONEST -> view[k] = 1; k++
		:: else -> break
		od;
		run Validator(0);
		run Validator(1);
		run Validator(2)
	}
}
