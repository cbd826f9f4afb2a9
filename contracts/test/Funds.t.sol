// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {StakeVault} from "../src/StakeVault.sol";
import {Treasury} from "../src/Treasury.sol";
import {
    CoarseToken,
    FalseToken,
    FeeToken,
    HookToken,
    IHook,
    MisreportingToken,
    PausableToken,
    PlainToken,
    RoundingToken,
    SeizableToken,
    SilentToken
} from "./Tokens.sol";
import {assertEq, vm} from "./Vm.sol";

/// @title Tests of the treasury and the vault. The test contract acts as their gateway.
contract FundsTest is IHook {
    address private constant TO = address(0xaa);
    bytes32 private constant ACCOUNT = keccak256("account");
    uint256 private constant MICRO = 1e12;
    uint256 private constant TOKEN = 1e18;
    /// @dev Micro-tokens in a token.
    uint64 private constant ONE = 1e6;

    Treasury private treasury =
        Treasury(payable(vm.deployCode("Treasury.sol:Treasury", abi.encode(this))));
    PlainToken private plain = new PlainToken();
    StakeVault private vault = _newVault(address(plain));
    StakeVault private hooked;
    uint256 private depth;
    bool private releasing;

    receive() external payable {}

    /// @dev The vault reads these two values from its gateway.
    function frozenSince() external pure returns (uint64) {
        return 0;
    }

    function handoverPending() external pure returns (bool) {
        return false;
    }

    function _newVault(address token) private returns (StakeVault) {
        return StakeVault(vm.deployCode("StakeVault.sol:StakeVault", abi.encode(this, token)));
    }

    function setUp() public {
        vm.deal(address(treasury), 10 ether);
        plain.approve(address(vault), type(uint256).max);
    }

    // ---- treasury

    function test_outsiderMovesNothing() public {
        bytes4 refusal = Treasury.OnlyGateway.selector;
        vm.prank(TO);
        vm.expectRevert(refusal);
        treasury.sendNative(TO, 1);
        vm.prank(TO);
        vm.expectRevert(refusal);
        treasury.sendToken(address(plain), TO, 1);
        vm.prank(TO);
        vm.expectRevert(refusal);
        treasury.provide(1);
        vm.prank(TO);
        vm.expectRevert(refusal);
        treasury.callAsset(address(plain), "");
        vm.prank(TO);
        vm.expectRevert(StakeVault.OnlyGateway.selector);
        vault.release(TO, 1);
    }

    function test_treasuryPaysCoins() public {
        vm.expectEmit(address(treasury));
        emit Treasury.Sent(address(0), TO, 1 ether);
        treasury.sendNative(TO, 1 ether);
        assertEq(TO.balance, 1 ether, "paid");
        vm.expectRevert(
            abi.encodeWithSignature("InsufficientBalance(uint256,uint256)", 9 ether, 10 ether)
        );
        treasury.sendNative(TO, 10 ether);
    }

    function test_tokenWithoutReturnValueIsPaid() public {
        SilentToken silent = new SilentToken();
        silent.transfer(address(treasury), 100);
        vm.expectEmit(address(treasury));
        emit Treasury.Sent(address(silent), TO, 40);
        treasury.sendToken(address(silent), TO, 40);
        assertEq(silent.balanceOf(TO), 40, "paid");
    }

    function test_tokenThatReturnsFalseFailsThePayment() public {
        address token = address(new FalseToken());
        vm.expectRevert(abi.encodeWithSelector(SafeERC20.SafeERC20FailedOperation.selector, token));
        treasury.sendToken(token, TO, 40);
    }

    function test_tokenWithoutCodeFailsThePayment() public {
        vm.expectRevert(
            abi.encodeWithSelector(SafeERC20.SafeERC20FailedOperation.selector, address(0xbb))
        );
        treasury.sendToken(address(0xbb), TO, 40);
    }

    function test_receiverBearsATokensFee() public {
        FeeToken fee = new FeeToken();
        fee.transfer(address(treasury), 1000);
        treasury.sendToken(address(fee), TO, 900);
        assertEq(fee.balanceOf(TO), 891, "received");
        assertEq(fee.balanceOf(address(treasury)), 90, "left");
    }

    function test_treasuryRefusesRecipientsThatLoseFunds() public {
        plain.transfer(address(treasury), 5);
        bytes4 refusal = Treasury.RecipientRefused.selector;
        vm.expectRevert(abi.encodeWithSelector(refusal, 0));
        treasury.sendNative(address(0), 1);
        vm.expectRevert(abi.encodeWithSelector(refusal, 0));
        treasury.sendToken(address(plain), address(0), 1);
        vm.expectRevert(abi.encodeWithSelector(refusal, plain));
        treasury.sendToken(address(plain), address(plain), 1);
        vm.expectRevert(abi.encodeWithSelector(refusal, plain));
        treasury.sendERC721(address(plain), address(plain), 1);
    }

    function test_callAssetMovesATokenThatAlwaysReturnsFalse() public {
        MisreportingToken odd = new MisreportingToken();
        odd.transfer(address(treasury), 8);
        vm.expectPartialRevert(SafeERC20.SafeERC20FailedOperation.selector);
        treasury.sendToken(address(odd), TO, 8);
        treasury.callAsset(address(odd), abi.encodeCall(odd.transfer, (TO, 8)));
        assertEq(odd.balanceOf(TO), 8, "paid");
        vm.expectRevert(abi.encodeWithSignature("AddressEmptyCode(address)", TO));
        treasury.callAsset(TO, "data");
    }

    // ---- vault

    function test_shortVaultRefusesDepositsButNotFunding() public {
        SeizableToken token = new SeizableToken();
        StakeVault short = _newVault(address(token));
        token.approve(address(short), type(uint256).max);
        short.deposit(ACCOUNT, 9 * TOKEN);
        token.seize(address(short), 1);
        vm.expectRevert(StakeVault.StakeNotCovered.selector);
        short.deposit(ACCOUNT, TOKEN);
        short.fund(TOKEN);
        // Only a plain transfer closes the gap, because funding also raises the total.
        token.transfer(address(short), 1);
        short.deposit(ACCOUNT, TOKEN);
        assertEq(short.total(), 11 * ONE, "total");
    }

    function test_depositForAnEvmAddressIsRefused() public {
        vm.expectRevert(StakeVault.AccountIsAnAddress.selector);
        vault.deposit(bytes32(uint256(type(uint160).max)), TOKEN);
        vault.deposit(bytes32(uint256(1) << 160), TOKEN);
    }

    function test_depositIsCountedInMicroTokens() public {
        vm.expectEmit(address(vault));
        emit StakeVault.Deposited(0, ACCOUNT, address(this), 5 * ONE + 1);
        vault.deposit(ACCOUNT, 5 * TOKEN + MICRO);
        vm.expectEmit(address(vault));
        emit StakeVault.Deposited(1, 0, address(this), 7 * ONE);
        vault.fund(7 * TOKEN);
        assertEq(vault.total(), 12 * ONE + 1, "total");

        vm.expectEmit(address(vault));
        emit StakeVault.Released(TO, 9);
        vault.release(TO, 9);
        assertEq(plain.balanceOf(TO), 9 * MICRO, "released");
        assertEq(vault.total(), 12 * ONE - 8, "total");
    }

    function test_depositWithoutAccountIsRefused() public {
        vm.expectRevert(StakeVault.AccountMissing.selector);
        vault.deposit(0, TOKEN);
    }

    function test_lessThanATokenIsRefused() public {
        uint256 less = TOKEN - MICRO;
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, less));
        vault.deposit(ACCOUNT, less);
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, less));
        vault.fund(less);
        vault.deposit(ACCOUNT, TOKEN);
        vault.fund(TOKEN);
        assertEq(vault.total(), 2 * ONE, "total");
    }

    function testFuzz_remainderIsRefused(uint256 amount) public {
        if (amount < TOKEN) amount += TOKEN;
        if (amount % MICRO == 0) ++amount;
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, amount));
        vault.deposit(ACCOUNT, amount);
    }

    function test_amountAboveMaxTotalIsRefused() public {
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, 0));
        vault.fund(0);
        uint256 most = (1 << 56) * MICRO;
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, most + MICRO));
        vault.fund(most + MICRO);
        vault.fund(most);
        vm.expectRevert(abi.encodeWithSelector(StakeVault.AmountRefused.selector, TOKEN));
        vault.fund(TOKEN);
    }

    /// @dev Tokens that were sent without a deposit do not count as stake.
    function test_releaseBeyondTheTotalIsRefused() public {
        vault.fund(5 * TOKEN);
        plain.transfer(address(vault), 5 * TOKEN);
        vm.expectRevert(abi.encodeWithSignature("Panic(uint256)", 0x11));
        vault.release(TO, 5 * ONE + 1);
    }

    function test_vaultTakesATokenWithoutReturnValue() public {
        SilentToken silent = new SilentToken();
        StakeVault other = _newVault(address(silent));
        other.fund(5 * TOKEN);
        other.release(TO, 2);
        assertEq(silent.balanceOf(TO), 2 * MICRO, "released");
    }

    function test_vaultRefusesATokenThatReturnsFalse() public {
        FalseToken token = new FalseToken();
        StakeVault other = _newVault(address(token));
        vm.expectRevert(
            abi.encodeWithSelector(SafeERC20.SafeERC20FailedOperation.selector, address(token))
        );
        other.fund(TOKEN);
    }

    function test_vaultRefusesATokenWithAFee() public {
        FeeToken fee = new FeeToken();
        StakeVault other = _newVault(address(fee));
        fee.approve(address(other), type(uint256).max);
        vm.expectRevert(abi.encodeWithSelector(StakeVault.ReceivedOther.selector, 99 * TOKEN));
        other.fund(100 * TOKEN);
    }

    function test_tokenThatRoundsIsPaidButIsNoStake() public {
        RoundingToken token = new RoundingToken();
        StakeVault other = _newVault(address(token));
        token.approve(address(other), type(uint256).max);
        vm.expectRevert(abi.encodeWithSelector(StakeVault.ReceivedOther.selector, TOKEN - 1));
        other.deposit(ACCOUNT, TOKEN);
        token.transfer(address(treasury), 100);
        treasury.sendToken(address(token), TO, 40);
        assertEq(token.balanceOf(TO), 39, "received");
    }

    function test_pausedTokenLeavesOnlyAfterThePause() public {
        PausableToken token = new PausableToken();
        StakeVault other = _newVault(address(token));
        token.approve(address(other), type(uint256).max);
        other.deposit(ACCOUNT, TOKEN);
        token.transfer(address(treasury), 40);
        token.pause(true);
        bytes memory refusal = abi.encodeWithSignature("Error(string)", "paused");
        vm.expectRevert(refusal);
        other.release(TO, ONE);
        vm.expectRevert(refusal);
        treasury.sendToken(address(token), TO, 40);
        token.pause(false);
        other.release(TO, ONE);
        treasury.sendToken(address(token), TO, 40);
        assertEq(token.balanceOf(TO), TOKEN + 40, "received");
    }

    function test_treasuryPaysATokenWithOtherDecimals() public {
        CoarseToken coarse = new CoarseToken();
        coarse.transfer(address(treasury), 5e6);
        treasury.sendToken(address(coarse), TO, 2e6);
        assertEq(coarse.balanceOf(TO), 2e6, "base units");
    }

    function test_vaultRefusesOtherDecimals() public {
        CoarseToken coarse = new CoarseToken();
        vm.expectRevert(StakeVault.DecimalsNot18.selector);
        new StakeVault(address(this), coarse);
    }

    // ---- a token that calls back

    function onTransfer(address, address) external {
        if (depth == 0) return;
        --depth;
        if (releasing) hooked.release(TO, 3 * ONE);
        else hooked.deposit(ACCOUNT, 2 * TOKEN);
    }

    function _hooked() private returns (HookToken token) {
        token = new HookToken();
        hooked = _newVault(address(token));
        token.approve(address(hooked), type(uint256).max);
        hooked.fund(10 * TOKEN);
        token.listen(this);
        depth = 1;
    }

    function test_depositWithinADepositIsRefused() public {
        HookToken token = _hooked();
        vm.expectRevert(StakeVault.StakeNotCovered.selector);
        hooked.deposit(ACCOUNT, 5 * TOKEN);
        // With stray tokens, the vault is not short during the outer deposit.
        token.listen(IHook(address(0)));
        token.transfer(address(hooked), 5 * TOKEN);
        token.listen(this);
        vm.expectRevert(abi.encodeWithSelector(StakeVault.ReceivedOther.selector, 7 * TOKEN));
        hooked.deposit(ACCOUNT, 5 * TOKEN);
    }

    function test_releaseWithinADepositIsRefused() public {
        _hooked();
        releasing = true;
        vm.expectRevert(abi.encodeWithSelector(StakeVault.ReceivedOther.selector, 2 * TOKEN));
        hooked.deposit(ACCOUNT, 5 * TOKEN);
    }

    function test_releaseWithinAReleaseIsCounted() public {
        HookToken token = _hooked();
        releasing = true;
        hooked.release(TO, 4 * ONE);
        assertEq(hooked.total(), 3 * ONE, "total");
        assertEq(token.balanceOf(address(hooked)), 3 * TOKEN, "balance");
    }

    /// @dev After any deposits and releases, the vault's balance matches its total.
    function testFuzz_vaultBalanceMatchesTotal(uint64[8] memory steps) public {
        uint256 want = 0;
        for (uint256 i = 0; i < steps.length; ++i) {
            uint64 amount = ONE + steps[i] / 4096;
            if (steps[i] % 2 == 0 || amount > want) {
                vault.deposit(ACCOUNT, amount * MICRO);
                want += amount;
            } else {
                vault.release(TO, amount);
                want -= amount;
            }
            assertEq(vault.total(), want, "total");
            assertEq(plain.balanceOf(address(vault)), want * MICRO, "balance");
        }
        assertEq(vault.nextSequence() <= steps.length ? 1 : 0, 1, "sequences");
    }
}
