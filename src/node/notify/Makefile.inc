libnode_a_SOURCES += \
	src/node/notify/channel.c src/node/notify/channel.h \
	src/node/notify/collect.c src/node/notify/collect.h \
	src/node/notify/control.c src/node/notify/control.h \
	src/node/notify/decisions.c src/node/notify/decisions.h \
	src/node/notify/delivery_state.c src/node/notify/delivery_state.h \
	src/node/notify/format.c src/node/notify/format.h \
	src/node/notify/message.c src/node/notify/message.h \
	src/node/notify/notify.c src/node/notify/notify.h \
	src/node/notify/sender.c src/node/notify/sender.h \
	src/node/notify/stale_alerts.c src/node/notify/stale_alerts.h
EXTRA_DIST += src/node/notify/README.md
