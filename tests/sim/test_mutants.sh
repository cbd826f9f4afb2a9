#!/bin/sh
# A test of the test: the simulator must find every deliberate bug of
# consensus/mutant.h, and say with which seed.
set -u

# A search ends at its first failure. The rarest bug, stay-in-last-view, needs
# thousands of seeds, and every change to consensus moves the failing ones.
seeds=${SIM_MUTANT_SEEDS:-20000}
bad=0

# search MUTANT: fails if a seed finds the bug. Where the search is slow, the
# seed that last found the bug is tried first.
search() {
	case $1 in
	forget-nullify) seed=39 ;;
	log-once) seed=51 ;;
	send-early) seed=50839 ;;
	no-standstill) seed=1339 ;;
	forget-header) seed=3 ;;
	drop-notarization) seed=5024772 ;;
	impatient) seed=881 ;;
	log-trusted) seed=132 ;;
	stay-in-last-view) seed=2385 ;;
	*) seed= ;;
	esac
	[ -z "$seed" ] || ./sim_mutants --mutant "$1" --seed "$seed" || return
	./sim_mutants --mutant "$1" --seeds "$seeds" --jobs 1
}

for mutant in quorum-small finalize-after-nullify nullify-after-finalize \
	forget-nullify log-once resume-last notarize-twice skip-proofs send-early \
	no-standstill forget-header drop-notarization impatient await-clocks \
	log-trusted stay-in-last-view other-parent seal-last seal-content \
	seal-signs seal-forgets; do
	if out=$(search "$mutant"); then
		echo "not ok: $mutant survives $seeds seeds"
		bad=1
		continue
	fi
	case $out in
	seed*fails*) echo "ok: $mutant: $(echo "$out" | head -n 1)" ;;
	*)
		echo "not ok: $mutant: no seed in: $out"
		bad=1
		;;
	esac
done
exit $bad
