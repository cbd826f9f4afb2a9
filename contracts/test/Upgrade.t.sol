// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {ERC1967Proxy} from "@openzeppelin/contracts/proxy/ERC1967/ERC1967Proxy.sol";
import {Initializable} from "@openzeppelin/contracts/proxy/utils/Initializable.sol";
import {UUPSUpgradeable} from "@openzeppelin/contracts/proxy/utils/UUPSUpgradeable.sol";
import {Pausable} from "@openzeppelin/contracts/utils/Pausable.sol";
import {GatewaySafeguards, Setup} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {QuorumVerifier} from "../src/QuorumVerifier.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {Network} from "./Network.sol";
import {assertEq, assertTrue, vm} from "./Vm.sol";

contract NextGateway is GovernanceGateway {
    uint256 public added;

    constructor(address safeguards_) GovernanceGateway(safeguards_) {}

    function add(uint256 value) external onlySelf {
        added = value;
    }
}

contract NextParameters is SystemParameters {
    function version() external pure returns (uint256) {
        return 2;
    }
}

/// @title Tests of ownership, from deployment through upgrades.
contract UpgradeTest is Network {
    bytes32 private constant SLOT =
        0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc;

    function setUp() public {
        _start(4);
    }

    function _implementation(address proxy) private view returns (address) {
        return address(uint160(uint256(vm.load(proxy, SLOT))));
    }

    function _setup() private view returns (Setup memory s) {
        s.members = _packed();
        s.epoch = 9;
        s.treasury = payable(treasury);
        s.vault = address(vault);
        s.parameters = address(parameters);
    }

    /// @dev External, so that a test can expect it to revert.
    function deploy(bytes memory members, uint64 epoch, Terms memory t) external {
        _deploy(members, epoch, t, _binding());
    }

    function test_deploymentLeavesNoPrivileges() public {
        assertTrue(treasury.gateway() == address(gateway), "treasury");
        assertTrue(vault.gateway() == address(gateway), "vault");
        assertTrue(parameters.gateway() == address(gateway), "parameters");
        assertTrue(address(vault.token()) == address(token), "token");
        Setup memory setup = _setup();
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        safeguards.initialize(setup);
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        parameters.initialize(address(this));
        vm.expectRevert(SystemParameters.OnlyGateway.selector);
        parameters.set("fee", 1);
        vm.expectRevert(SystemParameters.OnlyGateway.selector);
        parameters.pause();
        vm.expectRevert(SystemParameters.OnlyGateway.selector);
        parameters.unpause();
    }

    function test_implementationCannotBeInitialized() public {
        GovernanceGateway bare = GovernanceGateway(payable(_implementation(address(gateway))));
        Setup memory setup = _setup();
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        GatewaySafeguards(address(bare)).initialize(setup);
        GatewaySafeguards helper = GatewaySafeguards(gateway.safeguards());
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        helper.initialize(setup);
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        helper.setTerms(_strictTerms());
        SystemParameters bareParameters = SystemParameters(_implementation(address(parameters)));
        vm.expectRevert(Initializable.InvalidInitialization.selector);
        bareParameters.initialize(address(this));
        vm.expectRevert(UUPSUpgradeable.UUPSUnauthorizedCallContext.selector);
        bare.upgradeToAndCall(address(bareParameters), "");
    }

    function test_gatewayRefusesContractsOfAnotherGateway() public {
        address payable foreign = payable(new Treasury(address(this)));
        address code = _implementation(address(gateway));
        Setup memory setup = _setup();
        setup.treasury = foreign;
        bytes memory call = abi.encodeCall(GatewaySafeguards.initialize, (setup));
        vm.expectRevert(abi.encodeWithSelector(GatewayState.NotBoundToGateway.selector, foreign));
        new ERC1967Proxy(code, call);
    }

    function test_deploymentRefusesBadMembers() public {
        bytes memory members = abi.encodePacked(_packed(), _packed());
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.MemberRefused.selector, 4));
        this.deploy(members, 1, _terms());
        members = _packed();
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.EpochNotAhead.selector, 0));
        this.deploy(members, 0, _terms());
    }

    function test_unknownFunctionReverts() public {
        (bool done,) = address(gateway).call(abi.encodeWithSignature("unknown()"));
        assertTrue(!done, "the call reverts");
    }

    function test_outsiderUpgradesNothing() public {
        address next = address(new NextGateway(gateway.safeguards()));
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        gateway.upgradeToAndCall(next, "");
        next = address(new NextParameters());
        vm.expectRevert(SystemParameters.OnlyGateway.selector);
        parameters.upgradeToAndCall(next, "");
        // A single signer has no privileges either.
        vm.prank(vm.addr(set[0].key));
        vm.expectRevert(GatewayState.OnlyGateway.selector);
        gateway.upgradeToAndCall(next, "");
    }

    function test_batchUpgradesTheGatewayAndStateStays() public {
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        address next = address(new NextGateway(gateway.safeguards()));
        bytes32 hash = gateway.membersHash();
        _executes(
            _batch(
                address(gateway),
                abi.encodeCall(
                    gateway.upgradeToAndCall, (next, abi.encodeCall(NextGateway.add, (3)))
                )
            )
        );
        assertTrue(_implementation(address(gateway)) == next, "implementation");
        assertEq(NextGateway(payable(address(gateway))).added(), 3, "new state");
        assertTrue(gateway.membersHash() == hash, "members");
        assertEq(gateway.nextNonce(), 2, "next nonce");
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 6))));
        assertEq(parameters.get("fee"), 6, "parameter");
    }

    function test_batchUpgradesTheParameters() public {
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        address next = address(new NextParameters());
        _executes(
            _batch(address(parameters), abi.encodeCall(parameters.upgradeToAndCall, (next, "")))
        );
        assertEq(NextParameters(address(parameters)).version(), 2, "version");
        assertEq(parameters.get("fee"), 5, "parameter");
    }

    /// @dev An implementation without UUPS support could never be upgraded again.
    function test_upgradeToNonUupsCodeFails() public {
        Batch memory b = _batch(
            address(gateway), abi.encodeCall(gateway.upgradeToAndCall, (address(treasury), ""))
        );
        _fails(
            b, abi.encodeWithSignature("ERC1967InvalidImplementation(address)", address(treasury))
        );
    }

    function test_pauseStopsChangesNotReading() public {
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.pause, ())));
        assertTrue(parameters.paused(), "paused");
        _fails(
            _batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 6))),
            abi.encodeWithSelector(Pausable.EnforcedPause.selector)
        );
        assertEq(parameters.get("fee"), 5, "parameter");
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.unpause, ())));
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 6))));
        assertEq(parameters.get("fee"), 6, "parameter");
    }

    // ---- rotation

    function test_rotationHandsOver() public {
        Member[] memory before = _equal(4, 1);
        Member[] memory next = _equal(7, 3);
        vm.expectEmit(address(gateway));
        emit QuorumVerifier.Rotated(2, keccak256(_pack(next)));
        _rotate(next, 2);
        _executes(_batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 5))));
        _setMembers(before);
        _refuses(
            _batch(address(parameters), abi.encodeCall(SystemParameters.set, ("fee", 6))),
            abi.encodeWithSelector(QuorumVerifier.MembersUnknown.selector)
        );
    }

    function _refuseRotation(bytes memory members, uint256 index) private {
        bytes32 digest = _digest(_hashRotate(1, members, 2));
        vm.expectRevert(abi.encodeWithSelector(QuorumVerifier.MemberRefused.selector, index));
        this.rotate(members, digest);
    }

    function rotate(bytes calldata members, bytes32 digest) external {
        safeguards.rotate(members, 2, _certify(digest, ALL), _keyProof(ALL));
    }

    /// @dev An invalid signer set is rejected even with a valid certificate.
    function test_rotationRefusesBadSets() public {
        Member[] memory next = _equal(4, 20);
        _refuseRotation(abi.encodePacked(_pack(next), vm.addr(next[3].key), uint96(5)), 4);
        next[2].weight = 0;
        _refuseRotation(_pack(next), 2);
        next = _equal(4, 20);
        (next[0], next[1]) = (next[1], next[0]);
        _refuseRotation(_pack(next), 1);
        _refuseRotation(abi.encodePacked(uint256(1)), 0);
        assertEq(gateway.epoch(), 1, "epoch");
    }
}
