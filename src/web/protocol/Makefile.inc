WEB_FILES += \
	src/web/protocol/abi.js \
	src/web/protocol/actions.js \
	src/web/protocol/argon2-worker.js \
	src/web/protocol/bytes.js \
	src/web/protocol/certificates.js \
	src/web/protocol/client.js \
	src/web/protocol/deposit-tracking.js \
	src/web/protocol/deposit.js \
	src/web/protocol/errors.js \
	src/web/protocol/events.js \
	src/web/protocol/evm.js \
	src/web/protocol/hash.js \
	src/web/protocol/http.js \
	src/web/protocol/index.js \
	src/web/protocol/keyfile.js \
	src/web/protocol/keys.js \
	src/web/protocol/merkle.js \
	src/web/protocol/network.js \
	src/web/protocol/proposal.js \
	src/web/protocol/protobuf.js \
	src/web/protocol/proven.js \
	src/web/protocol/receipt.js \
	src/web/protocol/records.js \
	src/web/protocol/sender.js \
	src/web/protocol/sse.js \
	src/web/protocol/state.js \
	src/web/protocol/tally.js \
	src/web/protocol/tx.js \
	src/web/protocol/vault-checks.js \
	src/web/protocol/vault-records.js \
	src/web/protocol/vote-record.js \
	src/web/protocol/wallet-link.js \
	src/web/protocol/wallet.js
EXTRA_DIST += src/web/protocol/README.md
