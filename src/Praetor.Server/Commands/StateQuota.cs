using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Keeps the replicated state from outgrowing the memory of the servers. Thread-safe.</summary>
/// <remarks>
/// The leader checks the quota before it proposes a command, so the log is still applied as Consul applies it. A
/// command that enlarges no record always passes. See docs/decisions/0010-a-quota-for-the-state.md.
/// </remarks>
/// <param name="lockDelays">Lock delays count as state, because they outlast the keys that a session deletes.</param>
internal sealed partial class StateQuota(
    StateStore store,
    LockDelays lockDelays,
    ServerSettings settings,
    TimeProvider time,
    ILogger<StateQuota> logger
)
{
    // The most bytes that one byte of a command can add to the state. For example, a one-letter tag that is copied to
    // eight checks adds 150 bytes.
    private const int GrowthFactorMax = 256;

    // The assumed growth per byte of a command whose condition fails in the trial run, but may hold when the command is
    // applied. Ordinary records need less.
    private const int GrowthFactorUsual = 4;

    // Commands without a trial reserve far more than they need, so together they may reserve only an eighth of the
    // remaining quota.
    private const int UnmeasuredDivisor = 8;

    // The last fifth of the reserve is for operators. That is 1.2 MiB on a server with 200 MiB of memory.
    private const int OperatorsDivisor = 50;

    private static readonly StateCommands Trials = new(metrics: null);

    private readonly TokenBucket _warnings = new(perSecond: 1.0 / 60, burst: 1, time);

    // The bytes reserved for commands that are admitted but not yet applied.
    private long _reserved;

    public static RpcError Exceeded { get; } =
        new(
            RpcErrorCode.QuotaExceeded,
            "The cluster's state has reached its quota. Delete KV entries or services, give the servers more memory, or raise limits.state_max_size_mb"
        );

    /// <inheritdoc cref="ServerSettings.StateBytesMax"/>
    public long ConfiguredBytes { get; set; } = settings.StateBytesMax;

    /// <summary>The other voter with the smallest <see cref="OwnBytesMax"/>. Only a leader learns it.</summary>
    public Voter? SmallestVoter { get; set; }

    /// <summary>The quota that follows from this server's setting and memory, or 0 if the quota is disabled.</summary>
    public long OwnBytesMax =>
        ConfiguredBytes == 0 ? ServerSettings.DefaultQuotaFor(settings.MemoryBytes) : Math.Max(0, ConfiguredBytes);

    /// <summary>The quota in effect; 0 if it is switched off.</summary>
    public long BytesMax => LimitingVoter?.BytesMax ?? OwnBytesMax;

    /// <summary><see cref="Exceeded"/>, with the name of the server that has lowered the quota, if any.</summary>
    public RpcError Rejection =>
        LimitingVoter is { } voter
            ? Exceeded with
            {
                Text =
                    $"{Exceeded.Text}. The memory or the setting of server {GoQuote.Quote(voter.Name)} lowers the quota from {OwnBytesMax >> 20} MiB to {voter.BytesMax >> 20} MiB",
            }
            : Exceeded;

    /// <summary>The quota plus a reserve of 10% for essential writes.</summary>
    public long BytesMaxWithReserve => BytesMax is > 0 and var quota ? quota + (quota / 10) : long.MaxValue;

    /// <summary>The estimated memory of the state.</summary>
    public long Bytes => store.Bytes + lockDelays.Bytes;

    private Voter? LimitingVoter =>
        ConfiguredBytes == 0 && SmallestVoter is { } voter && voter.BytesMax < OwnBytesMax ? voter : null;

    public void Observe(Meter meter)
    {
        meter.CreateObservableGauge(
            "praetor.server.state.size",
            () => Bytes,
            "By",
            "The estimated memory of the replicated state"
        );
        meter.CreateObservableGauge(
            "praetor.server.state.quota",
            () => BytesMax,
            "By",
            "The size at which the leader rejects writes that enlarge the state; 0 if the quota is switched off"
        );
    }

    /// <summary>
    /// Reserves room for a command. The caller proposes the command, and then calls <see cref="Release"/>.
    /// </summary>
    /// <returns>Null if the quota has no room.</returns>
    public Reservation? Reserve(ReadOnlySpan<byte> command, CommandAuthor author)
    {
        var quota = BytesMax;
        if (quota == 0 || !QuotaRules.Covers(command))
        {
            return default(Reservation);
        }

        var size = Bytes;
        if (size >= quota * AgentReport.QuotaWarningShare && _warnings.TryTake())
        {
            LogNearlyFull(logger, size >> 20, quota >> 20);
        }

        // A trial doubles the work of a write, so a command that fits in the worst case gets none.
        var worstCase = (long)command.Length * GrowthFactorMax;
        if (TryReserve(worstCase, (quota - size) / UnmeasuredDivisor))
        {
            return new Reservation(worstCase, IsMeasured: false);
        }

        // A check-and-set that is going to fail may use the reserve, so that its client gets the usual response.
        var growth = MeasureGrowth(command, out var conditionFails);
        if (
            growth == 0
            || TryReserve(growth, quota - Bytes)
            || (
                (conditionFails || QuotaRules.IsEssential(command, store.View()))
                && TryReserve(growth, BytesMaxWithReserve - (quota / OperatorsDivisor) - Bytes)
            )
            || (
                author.IsOperator
                && QuotaRules.ChangesAccess(command)
                && TryReserve(growth, BytesMaxWithReserve - Bytes)
            )
        )
        {
            return new Reservation(growth, IsMeasured: true);
        }

        Rejections.Count(RejectionReason.StateQuota);
        return null;
    }

    public void Release(Reservation reservation) => Interlocked.Add(ref _reserved, -reservation.Bytes);

    private bool TryReserve(long bytes, long room)
    {
        for (var seen = Volatile.Read(ref _reserved); seen + bytes <= room; seen = Volatile.Read(ref _reserved))
        {
            if (Interlocked.CompareExchange(ref _reserved, seen + bytes, seen) == seen)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Applies the command to a copy of the state, so that no kind of command needs an estimate of its own.
    /// </summary>
    private long MeasureGrowth(ReadOnlySpan<byte> command, out bool conditionFails)
    {
        conditionFails = false;
        if (QuotaRules.IsDeletion(command))
        {
            return 0;
        }

        using var trial = store.BeginTrial();
        conditionFails = Trials.Apply(trial, command) is CommandResult.ConditionFailed or { IsRejected: true };
        return conditionFails ? (long)command.Length * GrowthFactorUsual : trial.EnlargedBytes;
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The state uses more than 80% of its quota, and the leader rejects writes that would exceed the quota. Delete KV entries or services, give the servers more memory, or raise limits.state_max_size_mb: size_mb={SizeMb} quota_mb={QuotaMb}"
    )]
    private static partial void LogNearlyFull(ILogger logger, long sizeMb, long quotaMb);

    internal sealed record Voter(string Name, long BytesMax);

    /// <summary>Room for a command that is not applied yet.</summary>
    /// <param name="Bytes">How much the command may add.</param>
    /// <param name="IsMeasured">
    /// Whether the command needed a trial, because it is large or the state is nearly full.
    /// </param>
    public readonly record struct Reservation(long Bytes, bool IsMeasured);
}
