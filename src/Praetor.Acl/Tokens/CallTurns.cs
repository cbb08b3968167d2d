using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Rights = Praetor.Acl.Authorizer.Authorizer;

namespace Praetor.Acl.Tokens;

/// <summary>Who is charged for work.</summary>
/// <param name="Account">The same for all calls of one token.</param>
/// <param name="Token">The secret, which is resolved again after a wait unless the rights are <see cref="Rights.DenyAll"/>.</param>
public readonly record struct TurnTaker(string Method, string Account, string Token, Rights Rights);

/// <summary>
/// Lets the calls of a method take turns while they use much of the processors. A read collects its records before rights are applied, and one
/// write can wake thousands of reads: without turns they would fill the thread pool, and all other calls would wait. From any thread.
/// </summary>
/// <remarks>
/// The time is charged to the method, and to the token for that method. Tokens that are busy themselves share a queue apart, so that they do not
/// delay the other callers of the method. The method's account bounds the sum, since logins give any number of tokens.
/// </remarks>
/// <param name="processors">How many the process may use.</param>
/// <param name="time">The clock.</param>
/// <param name="stillHas">Whether the token with a secret still has these rights.</param>
public sealed class CallTurns(
    int processors,
    TimeProvider time,
    Func<string, Rights, CancellationToken, ValueTask<bool>> stillHas
)
{
    // An account may use a quarter of the processors without turns. That is less than the turns give, so that calls stay in turns while they queue.
    private const int ShareDivisor = 4;

    // Of each kind. Accounts are found by a hash, so that the memory is fixed.
    private const int Accounts = 4096;

    // How far an account may be ahead of its share. The debt is limited, so that turns end soon after a burst.
    private static readonly TimeSpan DebtFree = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan DebtMax = TimeSpan.FromSeconds(1);

    private readonly AsyncSlots _ofBusyTokens = SlotsFor(processors);
    private readonly AsyncSlots _ofBusyMethods = SlotsFor(processors);

    // An account has only as many calls in the queues as can run at once, so the queues serve the accounts in rotation.
    private readonly AsyncSlots?[] _places = new AsyncSlots?[Accounts];
    private readonly long _began = time.GetTimestamp();

    // Without a lock: a lost update forgives one call.
    private readonly Balance[] _tokens = new Balance[Accounts];
    private readonly Balance[] _methods = new Balance[Accounts];

    /// <summary>Work that takes less is not charged.</summary>
    public TimeSpan CheapMax { get; init; }

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Begins work: at once, or in its turn. A caller that may do everything never waits, since it has other ways to stop a server.</summary>
    /// <param name="work">Gets the arguments. The turn and the charge end when it first waits.</param>
    /// <returns>Its result; the error of a rate limit, on which clients repeat the call, if the token has changed in the queue.</returns>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask<RpcResult<TResult>> RunAsync<TArguments, TResult>(
        TurnTaker caller,
        TArguments arguments,
        Func<TArguments, ValueTask<RpcResult<TResult>>> work,
        CancellationToken cancellationToken
    )
    {
        if (caller.Rights.AllowsEverything)
        {
            return work(arguments);
        }

        var method = caller.Method.GetHashCode(StringComparison.Ordinal);
        var account = new Account(HashCode.Combine(caller.Account, method) & (Accounts - 1), method & (Accounts - 1));
        var now = Now;
        return _tokens[account.Token].IsBusy(now)
                ? RunInTurnAsync(_ofBusyTokens, caller, account, arguments, work, cancellationToken)
            : _methods[account.Method].IsBusy(now)
                ? RunInTurnAsync(_ofBusyMethods, caller, account, arguments, work, cancellationToken)
            : RunChargedAsync(account, arguments, work);
    }

    /// <summary>The same for work that applies the rights itself, so that they are not resolved here, and the turn cannot fail.</summary>
    /// <param name="method">Names the kind of work.</param>
    /// <param name="token">The caller's secret.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public async ValueTask RunAsync<TArguments>(
        string method,
        string token,
        TArguments arguments,
        Func<TArguments, ValueTask> work,
        CancellationToken cancellationToken
    ) =>
        await RunAsync(
            new TurnTaker(method, Account: token, token, Rights.DenyAll),
            (arguments, work),
            static async it =>
            {
                await it.work(it.arguments);
                return RpcResult.Of(true);
            },
            cancellationToken
        );

    private async ValueTask<RpcResult<TResult>> RunInTurnAsync<TArguments, TResult>(
        AsyncSlots turns,
        TurnTaker caller,
        Account account,
        TArguments arguments,
        Func<TArguments, ValueTask<RpcResult<TResult>>> work,
        CancellationToken cancellationToken
    )
    {
        Task<RpcResult<TResult>> begun;
        var places = LazyInitializer.EnsureInitialized(ref _places[account.Token], () => SlotsFor(processors));
        await places.AcquireAsync(cancellationToken);
        AsyncSlots? held = null;
        try
        {
            var queue = _tokens[account.Token].IsBusy(Now) ? _ofBusyTokens : turns;
            await queue.AcquireAsync(cancellationToken);
            held = queue;

            // Behind the work that waits for a thread.
            await Task.Yield();

            // The caller chooses how long the queue is, so a token must not keep its rights in it. A method that resolves no token has none.
            if (caller.Rights != Rights.DenyAll && !await stillHas(caller.Token, caller.Rights, cancellationToken))
            {
                return RpcError.Of(WellKnownErrors.RateLimited);
            }

            begun = RunChargedAsync(account, arguments, work).AsTask();
        }
        finally
        {
            held?.Release();
            places.Release();
        }

        return await begun;
    }

    private static AsyncSlots SlotsFor(int processors) => new(Math.Max(1, processors / 2));

    private ValueTask<RpcResult<TResult>> RunChargedAsync<TArguments, TResult>(
        Account account,
        TArguments arguments,
        Func<TArguments, ValueTask<RpcResult<TResult>>> work
    )
    {
        var began = Now;
        _tokens[account.Token].Begin(began);
        _methods[account.Method].Begin(began);
        try
        {
            return work(arguments);
        }
        finally
        {
            var elapsed = Now - began;
            var took = elapsed < CheapMax ? TimeSpan.Zero : elapsed;
            Charge(ref _tokens[account.Token], began, took);
            Charge(ref _methods[account.Method], began, took);
        }
    }

    private void Charge(ref Balance balance, TimeSpan began, TimeSpan took)
    {
        var debt = Math.Max(0, (balance.PaidAt - began).Ticks) + (took.Ticks * ShareDivisor / processors);
        balance.PaidAt = began + TimeSpan.FromTicks(Math.Min(debt, (took + DebtMax).Ticks));
        balance.End(began);
    }

    private readonly record struct Account(int Token, int Method);

    /// <summary>A call is charged when it ends. Until then its age counts, or a burst of long calls would take all threads before the first charge.</summary>
    private struct Balance
    {
        // When one of the running calls becomes long; zero if none is noted.
        private TimeSpan _overdueAt;

        /// <summary>When the debt is paid.</summary>
        public TimeSpan PaidAt { get; set; }

        public readonly bool IsBusy(TimeSpan now) =>
            PaidAt > now + DebtFree || (_overdueAt is { Ticks: > 0 } overdueAt && now >= overdueAt);

        public void Begin(TimeSpan began)
        {
            if (_overdueAt == TimeSpan.Zero)
            {
                _overdueAt = began + DebtFree;
            }
        }

        public void End(TimeSpan began)
        {
            if (_overdueAt == began + DebtFree)
            {
                _overdueAt = TimeSpan.Zero;
            }
        }
    }
}
