# Written by contracts/build.
abidir = $(pkgdatadir)/abi
dist_abi_DATA = \
	contracts/abi/Deployment.json \
	contracts/abi/ERC1967Proxy.json \
	contracts/abi/GovernanceGateway.json \
	contracts/abi/GovernanceToken.json \
	contracts/abi/PowerScreen.json \
	contracts/abi/SafeTreasury.json \
	contracts/abi/StakeVault.json \
	contracts/abi/SystemParameters.json \
	contracts/abi/Treasury.json

EXTRA_DIST += contracts/README.md \
	contracts/.npmrc \
	contracts/artefacts.js \
	contracts/artefacts.json \
	contracts/build \
	contracts/check \
	contracts/fixtures.js \
	contracts/fixtures.json \
	contracts/fixtures/OracleGovernor.sol \
	contracts/fixtures/OtherTokens.sol \
	contracts/fixtures/VotingTokens.sol \
	contracts/fixtures/WrappedCoin.sol \
	contracts/foundry.toml \
	contracts/gas.js \
	contracts/package-lock.json \
	contracts/package.json \
	contracts/packages \
	contracts/released/3c6a407.json \
	contracts/released/80ceb8d.json \
	contracts/released/f22af8d.json \
	contracts/released/f7d55c8.json \
	contracts/solc \
	contracts/src/AssetCalls.sol \
	contracts/src/Deployment.sol \
	contracts/src/GatewayPolicy.sol \
	contracts/src/GatewaySafeguards.sol \
	contracts/src/GatewayState.sol \
	contracts/src/GovernanceGateway.sol \
	contracts/src/GovernanceToken.sol \
	contracts/src/PowerScreen.sol \
	contracts/src/QuorumVerifier.sol \
	contracts/src/SafeTreasury.sol \
	contracts/src/StakeVault.sol \
	contracts/src/SystemParameters.sol \
	contracts/src/Terms.sol \
	contracts/src/Treasury.sol \
	contracts/test/Anchor.t.sol \
	contracts/test/Delays.t.sol \
	contracts/test/Freeze.t.sol \
	contracts/test/Funds.t.sol \
	contracts/test/Gas.t.sol \
	contracts/test/Gateway.t.sol \
	contracts/test/Guards.t.sol \
	contracts/test/Handover.t.sol \
	contracts/test/Invariants.t.sol \
	contracts/test/Network.sol \
	contracts/test/Nonces.t.sol \
	contracts/test/PowerScreen.t.sol \
	contracts/test/Protected.sol \
	contracts/test/Quorum.t.sol \
	contracts/test/Recovery.t.sol \
	contracts/test/Released.t.sol \
	contracts/test/Replay.t.sol \
	contracts/test/Rotation.t.sol \
	contracts/test/Safe.t.sol \
	contracts/test/Sizes.t.sol \
	contracts/test/Strays.t.sol \
	contracts/test/Targets.sol \
	contracts/test/Terms.t.sol \
	contracts/test/Tokens.sol \
	contracts/test/TreasuryCalls.t.sol \
	contracts/test/WithSafe.sol \
	contracts/test/Upgrade.t.sol \
	contracts/test/Vm.sol
