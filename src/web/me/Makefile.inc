WEB_FILES += \
	src/web/lang/me/de.js \
	src/web/lang/me/en.js \
	src/web/lang/me/es.js \
	src/web/lang/me/fr.js \
	src/web/me/accounts.js \
	src/web/me/ballots.js \
	src/web/me/code-format.js \
	src/web/me/code.js \
	src/web/me/device.js \
	src/web/me/guardians.js \
	src/web/me/key-change.js \
	src/web/me/keyfile.js \
	src/web/me/lost-link.js \
	src/web/me/me.css \
	src/web/me/membership.js \
	src/web/me/name.js \
	src/web/me/pairing.js \
	src/web/me/passkey.js \
	src/web/me/phrases.js \
	src/web/me/privacy.js \
	src/web/me/rekey.js \
	src/web/me/reminders.js \
	src/web/me/seed.js \
	src/web/me/sign-in.js
