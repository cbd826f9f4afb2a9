// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {Deployment} from "../src/Deployment.sol";
import {Batch, GovernanceGateway, Terms} from "../src/GovernanceGateway.sol";
import {GovernanceToken} from "../src/GovernanceToken.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

/// @title Tests of upgrading the contracts of an earlier release, with their state and funds.
contract ReleasedTest is Network {
    address private constant TO = address(0xbeef);

    function setUp() public {
        string memory json = vm.readFile("released/f22af8d.json");
        bytes memory code = vm.parseJsonBytes(json, ".Deployment.creation");
        _setMembers(_equal(4, 1));
        token = new GovernanceToken(address(this), 1_000_000 ether);
        code = abi.encodePacked(code, abi.encode(_packed(), uint64(1), token));
        address made;
        assembly ("memory-safe") {
            made := create(0, add(code, 0x20), mload(code))
        }
        gateway = GovernanceGateway(payable(Deployment(made).gateway()));
        treasury = Treasury(gateway.treasury());
        vault = StakeVault(gateway.vault());
        parameters = SystemParameters(gateway.parameters());
        vm.deal(address(treasury), 100 ether);
        token.approve(address(vault), type(uint256).max);
        vault.deposit("alice", 500 ether);
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        gateway.anchor(7, "c", "s", "o", _certify(_digest(_hashAnchor(1, 7, "c", "s", "o")), ALL));
    }

    function _upgrade(bytes memory then) private {
        Batch memory b = _batch(
            address(gateway),
            abi.encodeCall(gateway.upgradeToAndCall, (address(new GovernanceGateway()), then))
        );
        b.actions[0].gas = 1_000_000;
        _executes(b);
    }

    function _pays() private {
        uint256 before = TO.balance;
        _executes(_batch(address(treasury), abi.encodeCall(Treasury.sendNative, (TO, 1 ether))));
        assertEq(TO.balance, before + 1 ether, "paid");
    }

    function test_releasedGatewayKeepsStateOnUpgrade() public {
        bytes32 members = gateway.membersHash();
        vm.expectRevert();
        gateway.version();
        Terms memory t = _strictTerms();
        t.delay = 0;
        _upgrade(abi.encodeCall(GovernanceGateway.setTerms, (t)));
        assertEq(gateway.standing()[3], 2, "settled");
        assertEq(gateway.version(), 2, "version");
        assertTrue(gateway.membersHash() == members, "members");
        assertEq(gateway.epoch(), 1, "epoch");
        assertEq(gateway.nextNonce(), 2, "nonce");
        assertEq(gateway.lastAnchor(), 7, "anchor");
        assertTrue(gateway.vault() == address(vault), "vault");
        assertTrue(gateway.treasury() == address(treasury), "treasury");
        (bytes32 checkpoint,, bytes32 outcomes) = gateway.anchored(7);
        assertTrue(checkpoint == "c" && outcomes == "o", "what was anchored");
        assertEq(parameters.get("fee"), 5, "parameter");
        assertEq(gateway.terms().retry, 6 hours, "terms");
        _pays();
        _executes(_batch(address(vault), abi.encodeCall(StakeVault.release, (TO, 5e6))));
        assertEq(token.balanceOf(TO), 5 ether, "released");
        _rotate(_equal(4, 50), 2);
        _pays();
    }

    /// @dev A batch that was queued before the upgrade can be executed after it.
    function test_releasedGatewayKeepsQueuedBatches() public {
        Batch memory b =
            _batch(address(treasury), abi.encodeCall(Treasury.sendNative, (TO, 2 ether)));
        b.nonce = 2;
        gateway.queue(b, _certified(b));
        _upgrade("");
        _executeQueued(b);
        assertEq(TO.balance, 2 ether, "paid");
    }

    /// @dev This applies even if the upgrade sets no gateway policy.
    function test_upgradedGatewayCannotBeInitialized() public {
        _upgrade("");
        bytes memory members = _packed();
        address payable to = payable(address(treasury));
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        gateway.initialize(members, 9, to, address(vault), address(parameters), _terms());
        vm.expectRevert(GovernanceGateway.OnlyGateway.selector);
        gateway.setTerms(_terms());
        _pays();
    }
}
