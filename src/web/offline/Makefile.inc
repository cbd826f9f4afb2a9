WEB_FILES += \
	src/web/offline/enclosure.js \
	src/web/offline/save.js \
	src/web/receipt.html
EXTRA_DIST += \
	src/web/offline/README.md \
	src/web/offline/elements.js \
	src/web/offline/page.css \
	src/web/offline/page.html \
	src/web/offline/page.js \
	src/web/offline/record.js \
	src/web/offline/words.js
