// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Binding} from "../src/GatewaySafeguards.sol";
import {Batch} from "../src/GovernanceGateway.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {vm} from "./Vm.sol";

/// @title Gas measurements for the table in doc/reference/gas-costs.md.
/// @dev In isolated mode each call is a transaction, including its base cost and calldata. Each
/// name begins with its row number in the table.
/// forge-config: default.isolate = true
contract GasTest is Network {
    address private constant TO = address(0xaa);
    string private group;
    uint256 private quorum;

    function _binding() internal pure override returns (Binding memory) {
        return Binding(HOME, true, 0);
    }

    function test_gasOf4() public {
        _measure("004", 4);
    }

    function test_gasOf16() public {
        _measure("016", 16);
    }

    function test_gasOf50() public {
        _measure("050", 50);
    }

    function test_gasOf100() public {
        _measure("100", 100);
    }

    /// @dev Warms up the contracts' storage before measuring, because first writes cost more.
    function _measure(string memory group_, uint256 count) private {
        group = group_;
        quorum = (1 << (2 * count / 3 + 1)) - 1;
        _start(count);
        token.approve(address(vault), type(uint256).max);
        vault.deposit("a", 1 ether);
        _executes(_batch(address(treasury), abi.encodeCall(Treasury.sendNative, (TO, 1))));
        _executes(_batch(address(vault), abi.encodeCall(StakeVault.release, (TO, 1))));
        _anchor(30);

        _anchor(60);
        _keep("1 `anchor`");
        bytes memory pay = abi.encodeCall(Treasury.sendNative, (TO, 1 ether));
        _relay(_batch(address(treasury), pay));
        _keep("2 `execute`: a payment");
        _relay(_batch(address(vault), abi.encodeCall(StakeVault.release, (TO, 5))));
        _keep("3 `execute`: a release of stake");
        _relay(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        _keep("4 `execute`: a new parameter");

        Batch memory b = _batch(address(treasury), pay);
        gateway.queue(b, _certify(_digest(_hashBatch(b)), quorum));
        _keep("5 `queue`");
        vm.prank(RELAYER, RELAYER);
        gateway.executeQueued(b);
        _keep("6 `executeQueued`: a payment");
        uint64 nonce = gateway.nextNonce();
        gateway.cancel(nonce, _certify(_digest(_hashCancel(1, nonce)), quorum));
        _keep("7 `cancel`");

        vault.deposit("b", 1 ether);
        _keep("8 `StakeVault.deposit`");
        bytes memory members = _packed();
        safeguards.rotate(
            members, 2, _certify(_digest(_hashRotate(1, members, 2)), quorum), _keyProof(quorum)
        );
        _keep("9 `rotate`");
    }

    function _anchor(uint64 height) private {
        bytes32 root = keccak256(abi.encode(height));
        bytes32 digest = _digest(_hashAnchor(1, height, root, root, root));
        gateway.anchor(height, root, root, root, _certify(digest, quorum));
    }

    function _relay(Batch memory b) private {
        Certificate memory c = _certify(_digest(_hashBatch(b)), quorum);
        vm.prank(RELAYER, RELAYER);
        gateway.execute(b, c);
    }

    function _keep(string memory name) private {
        vm.snapshotGasLastCall(group, name);
    }
}
