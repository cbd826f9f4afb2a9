WEB_FILES += \
	src/web/election/index.js \
	src/web/election/results.css \
	src/web/election/voting.css \
	src/web/election/voting.js \
	src/web/lang/election/de.js \
	src/web/lang/election/en.js \
	src/web/lang/election/es.js \
	src/web/lang/election/fr.js \
	src/web/lang/voting/de.js \
	src/web/lang/voting/en.js \
	src/web/lang/voting/es.js \
	src/web/lang/voting/fr.js
