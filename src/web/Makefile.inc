# What the daemon serves, each file under its path below src/web. The rooms
# below add theirs.
WEB_FILES = \
	src/web/icon.svg \
	src/web/index.html
EXTRA_DIST += $(WEB_FILES) src/web/README.md
