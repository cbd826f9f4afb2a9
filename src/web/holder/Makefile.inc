WEB_FILES += \
	src/web/holder/connection.js \
	src/web/holder/delegation.js \
	src/web/holder/entrance.js \
	src/web/holder/gate.js \
	src/web/holder/index.js \
	src/web/holder/pages.js \
	src/web/holder/power-note.js \
	src/web/holder/proofs.js \
	src/web/holder/requests.js \
	src/web/holder/revoke.js \
	src/web/holder/safe.js \
	src/web/holder/session.js \
	src/web/holder/sign-in.js \
	src/web/holder/standing.js \
	src/web/holder/status.js \
	src/web/holder/waiting.js \
	src/web/lang/holder/de.js \
	src/web/lang/holder/en.js \
	src/web/lang/holder/es.js \
	src/web/lang/holder/fr.js \
	src/web/lib/token-power.js
