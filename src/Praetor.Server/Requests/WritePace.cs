using Praetor.Acl.Authorizer;
using Praetor.Foundation.Loops;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Requests;

/// <summary>
/// Admits the writes of tokens with limited rights only as fast as a share of the time of the loop that applies the log allows. That loop is
/// one thread for all writes, and a short write can cost it much, if it changes a large record. From any thread.
/// </summary>
/// <remarks>
/// The cost of a write is known only afterwards, so it becomes a debt of its token, and of all tokens together, which time pays off. A token
/// in debt sends one write at a time, each after its debt is paid. The debt of all delays only the tokens that have a part in it, and the
/// changes of configuration entries: so a caller with many tokens does not delay the keys and registrations of others.
/// </remarks>
/// <param name="time">The clock of the debts.</param>
/// <param name="store">Tells which writes may be large.</param>
/// <param name="stillHas">Whether a token still has the rights that it was resolved to.</param>
internal sealed class WritePace(
    TimeProvider time,
    StateStore store,
    Func<string, Authorizer, CancellationToken, ValueTask<bool>> stillHas
)
{
    /// <summary>A write that takes less is not charged. Raft commits such writes more slowly than they are applied, so they build no queue.</summary>
    public static readonly TimeSpan CheapMax = TimeSpan.FromMilliseconds(1);

    // One token gets a quarter of the time, and all together get half.
    private const int TokenDivisor = 4;
    private const int AllDivisor = 2;

    // Of one token. It bounds what is admitted before the first cost is known, and is more than Raft needs to fill its batches.
    private const int ConcurrentMax = 256;

    // Accounts are found by a hash, so that the memory is fixed.
    private const int Accounts = 4096;

    // The free debt covers pauses of the garbage collector. The largest one keeps a stall of the whole process from barring a token for minutes.
    private static readonly TimeSpan DebtFree = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan DebtMax = TimeSpan.FromSeconds(10);

    // Proposals are made deep within the methods, which would otherwise all have to pass their caller on.
    private static readonly AsyncLocal<Account?> Running = new();

    // Writes that may be large, of all tokens together: another write waits for at most so many of them, also before a cost is known.
    private readonly AsyncSlots _large = new(4);
    private readonly Account?[] _accounts = new Account?[Accounts];
    private readonly long _began = time.GetTimestamp();

    // When the debt of all is paid. Without a lock, as that of an account: a lost update forgives one write.
    private TimeSpan _paidAt;

    /// <summary>Whether the method that runs is charged for its writes.</summary>
    public static bool IsCharging => Running.Value is not null;

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Charges the token of the method that runs, if its rights are limited.</summary>
    public static void Charge(TimeSpan took) => Running.Value?.Pace.Charge(Running.Value, took);

    /// <summary>The same, unless it took no longer than <see cref="CheapMax"/>.</summary>
    public static void ChargeIfCostly(TimeSpan took)
    {
        if (took > CheapMax)
        {
            Charge(took);
        }
    }

    /// <summary>Runs a method that writes: at once, or when the debts allow it.</summary>
    /// <returns>Its result; the error of a rate limit, on which clients repeat the call, if the token has changed in the queue.</returns>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public async ValueTask<RpcResult<TReply>> RunAsync<TReply>(
        RpcMethod method,
        object? request,
        Caller caller,
        Func<ValueTask<RpcResult<TReply>>> write,
        CancellationToken cancellationToken
    )
    {
        var account = AccountOf(caller.Rights);
        var admission = account.Concurrent.AcquireAsync(cancellationToken);
        var hasWaited = !admission.IsCompleted;
        await admission;
        try
        {
            // Entries are changed one at a time anyway. So each token has one place in that queue, and cannot fill it.
            var changesEntry =
                method == ConfigEntryMethods.Apply
                || method == ConfigEntryMethods.Delete
                || method == IntentionMethods.Apply;
            var isLarge = LargeWrites.Includes(request, store);
            return changesEntry || isLarge || PauseOf(account, changesEntry) > TimeSpan.Zero
                ? await RunAloneAsync(changesEntry, isLarge)
                : await RunChargedAsync(hasWaited);
        }
        finally
        {
            account.Concurrent.Release();
        }

        async ValueTask<RpcResult<TReply>> RunAloneAsync(bool changesEntry, bool isLarge)
        {
            await account.Alone.AcquireAsync(cancellationToken);
            try
            {
                while (PauseOf(account, changesEntry) is { Ticks: > 0 } pause)
                {
                    // A timer may fire a little early.
                    await Task.Delay(pause + CheapMax, time, cancellationToken);
                }

                return isLarge ? await RunLargeAsync() : await RunChargedAsync(checksToken: true);
            }
            finally
            {
                account.Alone.Release();
            }
        }

        async ValueTask<RpcResult<TReply>> RunLargeAsync()
        {
            await _large.AcquireAsync(cancellationToken);
            try
            {
                return await RunChargedAsync(checksToken: true);
            }
            finally
            {
                _large.Release();
            }
        }

        async ValueTask<RpcResult<TReply>> RunChargedAsync(bool checksToken)
        {
            // The caller chooses how long the queue is, so a token must not keep its rights in it.
            if (checksToken && !await stillHas(caller.Token, caller.Rights, cancellationToken))
            {
                return RpcError.Of(WellKnownErrors.RateLimited);
            }

            Running.Value = account;
            return await write();
        }
    }

    private Account AccountOf(Authorizer rights)
    {
        ref var account = ref _accounts[rights.AccessorId.GetHashCode(StringComparison.Ordinal) & (Accounts - 1)];
        if (account is null)
        {
            Interlocked.CompareExchange(ref account, new Account(this), null);
        }

        return account;
    }

    /// <summary>Zero or less if a write may begin.</summary>
    private TimeSpan PauseOf(Account account, bool changesEntry)
    {
        var now = Now;
        var sharesDebt = changesEntry || account.PaidAt > now;
        return (sharesDebt && _paidAt > account.PaidAt ? _paidAt : account.PaidAt) - now - DebtFree;
    }

    private void Charge(Account account, TimeSpan took)
    {
        var now = Now;
        account.PaidAt = After(account.PaidAt, took * TokenDivisor);
        _paidAt = After(_paidAt, took * AllDivisor);

        TimeSpan After(TimeSpan paidAt, TimeSpan debt) =>
            now + TimeSpan.FromTicks(Math.Min(Math.Max(0, (paidAt - now).Ticks) + debt.Ticks, DebtMax.Ticks));
    }

    private sealed class Account(WritePace pace)
    {
        public WritePace Pace => pace;

        public AsyncSlots Concurrent { get; } = new(ConcurrentMax);

        public AsyncSlots Alone { get; } = new(1);

        public TimeSpan PaidAt { get; set; }
    }
}
