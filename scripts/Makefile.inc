EXTRA_DIST += .ci/run \
	scripts/README.md \
	scripts/axe/.npmrc \
	scripts/axe/package-lock.json \
	scripts/axe/package.json \
	scripts/bare-root \
	scripts/bootstrap \
	scripts/check \
	scripts/check-container \
	scripts/check-layers \
	scripts/check-systems \
	scripts/count-cases \
	scripts/coverage \
	scripts/demo \
	scripts/failed-cases \
	scripts/lazy-libraries \
	scripts/lint \
	scripts/lint-older \
	scripts/lint.h \
	scripts/mutants \
	scripts/npm-packages \
	scripts/package \
	scripts/package-check \
	scripts/prometheus \
	scripts/ruff/.npmrc \
	scripts/ruff/check.js \
	scripts/ruff/package-lock.json \
	scripts/ruff/package.json \
	scripts/sample-cooperative \
	scripts/sample-election \
	scripts/screenshots \
	scripts/soak \
	scripts/sources \
	scripts/wallet/.npmrc \
	scripts/wallet/package-lock.json \
	scripts/wallet/package.json \
	scripts/web/.npmrc \
	scripts/web/copies.js \
	scripts/web/eslint.js \
	scripts/web/package-lock.json \
	scripts/web/package.json \
	scripts/web/tsc.js

TESTS += scripts/check-layers
