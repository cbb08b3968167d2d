using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// Rejoins the pool after a restart, through one member of the snapshot. Gossip then finds the other members. If this
/// member's address has changed and nothing listens at the old address, the member announces the move in a tag. It
/// checks only once, so that a clone that started while its original was running cannot replace the original at a later
/// restart.
/// </summary>
internal sealed partial class Rejoin(
    GossipPool pool,
    PoolOptions options,
    SnapshotState? remembered,
    PoolSeams seams,
    ILogger logger
)
{
    // An unresponsive address uses up the whole stream timeout, so several attempts run concurrently. The limit is the
    // number of servers in a large cluster.
    private const int AtOnceMax = 5;
    private static readonly TimeSpan Stagger = TimeSpan.FromMilliseconds(500);

    // Linux reports a missing host after three seconds of ARP.
    private static readonly TimeSpan VacancyTimeout = TimeSpan.FromSeconds(4);

    // Two push/pull intervals. By then, the usual wait to reclaim a dead node's name is over too.
    private static readonly TimeSpan MoveAnnounced = TimeSpan.FromMinutes(1);

    private readonly GossipAddress? _ownBefore =
        remembered is not null && remembered.Members.TryGetValue(options.Member.Name, out var own) ? own.Plain() : null;

    private readonly (string Name, string Address)[] _addresses = ChooseAddresses(
        remembered,
        options.Member,
        seams.Random
    );

    private int _tried;
    private volatile bool _hasJoined;
    private volatile bool _hasGivenUp;

    public bool IsFinished => _addresses.Length == 0 || _hasJoined || _hasGivenUp;

    public async Task RunAsync(CancellationToken stopping)
    {
        var member = options.Member;
        if (
            member.FindId is null
            || _ownBefore is not { } old
            || old == member.Address.Plain()
            || !await IsVacantAsync(old, stopping)
        )
        {
            await JoinAsync(stopping);
            return;
        }

        // If this tag exceeds the size limit of the tags, the member waits as usual to reclaim its name.
        await pool.ChangeTagAsync(SerfDelegate.MovedFromTag, _ => old.ToString(), stopping);
        LogMoved(logger, options.Pool, old);
        await Task.WhenAll(JoinAsync(stopping), WithdrawMoveAsync(stopping));
    }

    private async Task<bool> IsVacantAsync(GossipAddress address, CancellationToken stopping)
    {
        using var timeout = new ResettableTimeout(VacancyTimeout, seams.Time, stopping);
        try
        {
            await using var connection = await seams.Transport.DialAsync(address.ToEndPoint(), timeout.Token);
            return false;
        }
        catch (Exception failure) when (failure is TransportException or OperationCanceledException)
        {
            // A timeout does not prove that the address is vacant, because the network may be partitioned.
            return failure is TransportException { IsAddressVacant: true };
        }
    }

    private async Task WithdrawMoveAsync(CancellationToken stopping)
    {
        await Task.Delay(MoveAnnounced, seams.Time, stopping);
        await pool.ChangeTagAsync(SerfDelegate.MovedFromTag, static _ => null, stopping);
    }

    private async Task JoinAsync(CancellationToken stopping)
    {
        await Task.WhenAll(
            Enumerable
                .Range(0, Math.Min(AtOnceMax, _addresses.Length))
                .Select(it => TryInTurnAsync(Stagger * it, stopping))
        );
        if (_addresses.Length > 0 && !_hasJoined)
        {
            _hasGivenUp = true;
            LogNotRejoined(logger, options.Pool);
        }
    }

    private async Task TryInTurnAsync(TimeSpan pause, CancellationToken stopping)
    {
        await Task.Delay(pause, seams.Time, stopping);
        while (!_hasJoined && Interlocked.Increment(ref _tried) is var next && next <= _addresses.Length)
        {
            var (name, address) = _addresses[next - 1];
            var result = await pool.JoinAsync(
                [name.Contains('/', StringComparison.Ordinal) ? address : $"{name}/{address}"],
                ignoresOldEvents: true,
                stopping
            );
            if (result.Joined > 0)
            {
                _hasJoined = true;
                LogRejoined(logger, options.Pool, address);
            }
        }
    }

    /// <summary>
    /// Read at the start: later the snapshot changes, and only the core's loop may use the random number generator.
    /// </summary>
    private static (string Name, string Address)[] ChooseAddresses(
        SnapshotState? remembered,
        SerfOptions self,
        Random random
    )
    {
        if (remembered is null)
        {
            return [];
        }

        // After a rename, the snapshot has this member's address under the old name. A join of that address would
        // succeed without reaching any other member.
        (string, string)[] addresses =
        [
            .. remembered
                .Members.Where(member => member.Key != self.Name && member.Value.Plain() != self.Address.Plain())
                .Select(static member => (member.Key, member.Value.ToString())),
        ];

        // In random order, so that a pool whose members all restart does not overload one member.
        random.Shuffle(addresses);
        return addresses;
    }

    [LoggerMessage(LogLevel.Information, "serf: {Pool}: Re-joined to previously known node: {Address}")]
    private static partial void LogRejoined(ILogger logger, string pool, string address);

    [LoggerMessage(LogLevel.Warning, "serf: {Pool}: Failed to re-join any previously known node")]
    private static partial void LogNotRejoined(ILogger logger, string pool);

    [LoggerMessage(
        LogLevel.Information,
        "serf: {Pool}: nothing listens at this member's previous address {Address}: announcing the move"
    )]
    private static partial void LogMoved(ILogger logger, string pool, GossipAddress address);
}
