// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Deployment} from "../src/Deployment.sol";
import {Binding, GatewaySafeguards, KeyProof} from "../src/GatewaySafeguards.sol";
import {GatewayState} from "../src/GatewayState.sol";
import {Action, Batch, GovernanceGateway} from "../src/GovernanceGateway.sol";
import {GovernanceToken} from "../src/GovernanceToken.sol";
import {Certificate} from "../src/QuorumVerifier.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {SystemParameters} from "../src/SystemParameters.sol";
import {InitialLimit, Terms} from "../src/Terms.sol";
import {Treasury} from "../src/Treasury.sol";
import {vm} from "./Vm.sol";

/// @title A test fixture: validators with keys, and the contracts that they govern.
/// @dev Digests are computed independently from the specification, not by the code under test.
abstract contract Network {
    struct Member {
        uint256 key;
        uint96 weight;
    }

    address internal constant RELAYER = address(0x1e1a1e);
    uint64 internal constant DEADLINE = 1_000_000;
    uint256 internal constant ALL = type(uint256).max;
    uint256 internal constant MAIN_CHAIN = 31337;

    /// @dev The genesis hash of the network.
    bytes32 internal constant HOME = keccak256("home");

    /// @dev The salt with which the signers sign; zero for none.
    bytes32 internal salt;

    /// @dev The Safe for the next deployment; zero for none.
    address internal safe;

    Member[] internal set;
    GovernanceToken internal token;
    GovernanceGateway internal gateway;
    /// @dev The gateway again, with the other half of its interface.
    GatewaySafeguards internal safeguards;
    Treasury internal treasury;
    StakeVault internal vault;
    SystemParameters internal parameters;

    /// @dev Creates `count` signers of equal weight and deploys the contracts.
    function _start(uint256 count) internal {
        _setMembers(_equal(count, 1));
        _createToken();
        Binding memory binding = _binding();
        salt = binding.salted ? binding.network : bytes32(0);
        _attach(_deploy(_packed(), 1, _terms(), binding));
        vm.deal(address(treasury), 100 ether);
    }

    function _createToken() internal {
        bytes memory code = vm.getCode("GovernanceToken.sol:GovernanceToken");
        token = GovernanceToken(_create(code, abi.encode(address(this), 1_000_000 ether)));
    }

    function _attach(address to) internal {
        gateway = GovernanceGateway(payable(to));
        safeguards = GatewaySafeguards(to);
        treasury = Treasury(gateway.treasury());
        vault = StakeVault(gateway.vault());
        parameters = SystemParameters(gateway.parameters());
    }

    /// @dev Returns the address of the new gateway.
    function _deploy(bytes memory members, uint64 epoch, Terms memory t, Binding memory binding)
        internal
        returns (address)
    {
        bytes memory arguments = abi.encode(
            _newImplementation(),
            members,
            epoch,
            token,
            t,
            block.chainid == MAIN_CHAIN,
            binding,
            _limits(),
            safe
        );
        return Deployment(_create(vm.getCode("Deployment.sol:Deployment"), arguments)).gateway();
    }

    /// @dev Loads the code at run time, because embedding it in every test slows the compiler.
    function _newImplementation() internal returns (address) {
        address half = _create(vm.getCode("GatewaySafeguards.sol:GatewaySafeguards"), "");
        return _create(vm.getCode("GovernanceGateway.sol:GovernanceGateway"), abi.encode(half));
    }

    function _create(bytes memory code, bytes memory arguments) internal returns (address made) {
        code = bytes.concat(code, arguments);
        assembly ("memory-safe") {
            made := create(0, add(code, 0x20), mload(code))
        }
        if (made == address(0)) LowLevelCall.bubbleRevert();
    }

    function _binding() internal pure virtual returns (Binding memory) {
        return Binding(HOME, false, 0);
    }

    function _limits() internal pure virtual returns (InitialLimit[] memory limits) {}

    /// @dev An empty gateway policy, as on a test network.
    function _terms() internal pure virtual returns (Terms memory t) {}

    /// @dev A gateway policy for a network with real funds.
    function _strictTerms() internal pure returns (Terms memory t) {
        t.retry = 6 hours;
        t.delay = 2 days;
        t.silence = 180 days;
        t.notice = 30 days;
        t.recovery = new address[](3);
        t.recovery[0] = address(0xb1);
        t.recovery[1] = address(0xb2);
        t.recovery[2] = address(0xb3);
        t.recoveryNeeded = 2;
        t.guards = new address[](3);
        t.guards[0] = address(0xa1);
        t.guards[1] = address(0xa2);
        t.guards[2] = address(0xa3);
        t.guardsNeeded = 2;
    }

    function _equal(uint256 count, uint256 firstKey)
        internal
        pure
        returns (Member[] memory members)
    {
        members = new Member[](count);
        for (uint256 i = 0; i < count; ++i) {
            members[i] = Member(firstKey + i, 100);
        }
        _sort(members);
    }

    /// @dev Sorts by address, as certificates require.
    function _sort(Member[] memory members) internal pure {
        address[] memory who = new address[](members.length);
        for (uint256 i = 0; i < members.length; ++i) {
            Member memory member = members[i];
            address a = vm.addr(member.key);
            uint256 k = i;
            for (; k > 0 && who[k - 1] > a; --k) {
                members[k] = members[k - 1];
                who[k] = who[k - 1];
            }
            members[k] = member;
            who[k] = a;
        }
    }

    function _setMembers(Member[] memory members) internal {
        delete set;
        for (uint256 i = 0; i < members.length; ++i) {
            set.push(members[i]);
        }
    }

    function _packed() internal view returns (bytes memory) {
        return _pack(set);
    }

    function _pack(Member[] memory members) internal pure returns (bytes memory packed) {
        for (uint256 i = 0; i < members.length; ++i) {
            packed = abi.encodePacked(packed, vm.addr(members[i].key), members[i].weight);
        }
    }

    /// @dev Signed by the members whose bits are in `signers`.
    function _certify(bytes32 digest, uint256 signers)
        internal
        view
        returns (Certificate memory c)
    {
        c.members = _packed();
        for (uint256 i = 0; i < set.length; ++i) {
            if (signers & (1 << i) == 0) continue;
            (bytes32 r, bytes32 vs) = vm.signCompact(set[i].key, digest);
            c.signatures = abi.encodePacked(c.signatures, r, vs);
            c.signers |= 1 << i;
        }
    }

    // ---- signed messages

    function _digest(bytes32 structHash) internal view returns (bytes32) {
        if (salt == 0) return _digestFor(structHash, block.chainid, address(gateway));
        bytes32 domain = keccak256(
            abi.encode(
                keccak256(
                    "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract,bytes32 salt)"
                ),
                keccak256("BCAI Governance"),
                keccak256("1"),
                block.chainid,
                gateway,
                salt
            )
        );
        return keccak256(abi.encodePacked(hex"1901", domain, structHash));
    }

    function _digestFor(bytes32 structHash, uint256 chain, address to)
        internal
        pure
        returns (bytes32)
    {
        bytes32 domain = keccak256(
            abi.encode(
                keccak256(
                    "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
                ),
                keccak256("BCAI Governance"),
                keccak256("1"),
                chain,
                to
            )
        );
        return keccak256(abi.encodePacked(hex"1901", domain, structHash));
    }

    function _hashBatch(Batch memory b) internal pure returns (bytes32) {
        bytes memory actions;
        for (uint256 i = 0; i < b.actions.length; ++i) {
            Action memory a = b.actions[i];
            actions = abi.encodePacked(
                actions,
                keccak256(
                    abi.encode(
                        keccak256(
                            "Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)"
                        ),
                        a.target,
                        a.value,
                        keccak256(a.data),
                        a.gas,
                        a.codeHash
                    )
                )
            );
        }
        return keccak256(
            abi.encode(
                keccak256(
                    "Batch(uint64 epoch,uint64 nonce,uint64 deadline,bool emergency,Action[] actions)Action(address target,uint256 value,bytes data,uint64 gas,bytes32 codeHash)"
                ),
                b.epoch,
                b.nonce,
                b.deadline,
                b.emergency,
                keccak256(actions)
            )
        );
    }

    function _hashCancel(uint64 epoch, uint64 nonce) internal pure returns (bytes32) {
        return keccak256(abi.encode(keccak256("Cancel(uint64 epoch,uint64 nonce)"), epoch, nonce));
    }

    function _hashRotate(uint64 epoch, bytes memory members, uint64 next)
        internal
        pure
        returns (bytes32)
    {
        return keccak256(
            abi.encode(
                keccak256("Rotate(uint64 epoch,bytes32 members,uint64 nextEpoch)"),
                epoch,
                keccak256(members),
                next
            )
        );
    }

    function _hashAnchor(
        uint64 epoch,
        uint64 height,
        bytes32 checkpoint,
        bytes32 state,
        bytes32 outcomes
    ) internal pure returns (bytes32) {
        return keccak256(
            abi.encode(
                keccak256(
                    "Anchor(uint64 epoch,uint64 height,bytes32 checkpoint,bytes32 stateRoot,bytes32 outcomeRoot)"
                ),
                epoch,
                height,
                checkpoint,
                state,
                outcomes
            )
        );
    }

    // ---- building and relaying batches

    /// @dev A batch with one action, next in order.
    function _batch(address target, bytes memory data) internal view returns (Batch memory b) {
        b.epoch = gateway.epoch();
        b.nonce = gateway.nextNonce();
        b.deadline = DEADLINE;
        b.actions = new Action[](1);
        b.actions[0] = Action(target, 0, data, 100_000, 0);
    }

    function _certified(Batch memory b) internal view returns (Certificate memory) {
        return _certify(_digest(_hashBatch(b)), ALL);
    }

    function _execute(Batch memory b) internal {
        Certificate memory c = _certified(b);
        vm.prank(RELAYER, RELAYER);
        gateway.execute(b, c);
    }

    function _executes(Batch memory b) internal {
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 1, "");
        _execute(b);
    }

    function _fails(Batch memory b, bytes memory reason) internal {
        vm.expectEmit(address(gateway));
        emit GatewayState.Settled(b.nonce, 2, reason);
        _execute(b);
    }

    function _refuses(Batch memory b, bytes memory refusal) internal {
        Certificate memory c = _certified(b);
        vm.prank(RELAYER, RELAYER);
        vm.expectRevert(refusal);
        gateway.execute(b, c);
    }

    /// @dev If the gateway delays the rotation, the guards of `_strictTerms` approve it.
    function _rotate(Member[] memory members, uint64 next) internal {
        bytes memory packed = _pack(members);
        Certificate memory c = _certify(_digest(_hashRotate(gateway.epoch(), packed, next)), ALL);
        _setMembers(members);
        safeguards.rotate(packed, next, c, _keyProof(ALL));
        if (gateway.epoch() != next) _guards(abi.encodeCall(safeguards.approveRotation, (packed)));
    }

    /// @dev Calls the gateway from an address, and passes a revert on.
    function _as(uint160 who, bytes memory call) internal {
        vm.prank(address(who), address(who));
        (bool done, bytes memory result) = address(gateway).call(call);
        if (!done) LowLevelCall.bubbleRevert(result);
    }

    /// @dev Makes the call as enough guards of `_strictTerms`.
    function _guards(bytes memory call) internal {
        _as(0xa1, call);
        _as(0xa2, call);
    }

    /// @dev Makes the call as enough members of the recovery set of `_strictTerms`.
    function _recoverySet(bytes memory call) internal {
        _as(0xb1, call);
        _as(0xb2, call);
    }

    /// @dev A key proof signed by the current signers.
    function _keyProof(uint256 signers) internal view returns (KeyProof memory proof) {
        bytes32 hash = keccak256("something");
        proof = KeyProof(block.chainid, address(gateway), hash, _certify(_digest(hash), signers));
    }

    // ---- queued and delayed batches

    function _executeQueued(Batch memory b) internal {
        vm.prank(RELAYER, RELAYER);
        gateway.executeQueued(b);
    }

    function _refusesQueued(Batch memory b, bytes memory refusal) internal {
        vm.expectRevert(refusal);
        _executeQueued(b);
    }
}
