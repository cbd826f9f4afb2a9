WEB_FILES += \
	src/web/election/ballot.js \
	src/web/election/consent.js \
	src/web/election/details.js \
	src/web/election/index.js \
	src/web/election/mark-sheet.js \
	src/web/election/markers.js \
	src/web/election/marks.js \
	src/web/election/order.js \
	src/web/election/ranking.js \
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
