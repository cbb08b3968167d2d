using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>
/// Keeps tokens with limited rights from filling the memory of the servers. The leader asks before it proposes, so the log is still applied as
/// Consul applies it. From any thread.
/// </summary>
/// <remarks>
/// Below the quota every write passes. Above it is a reserve, of which each writer gets a share: so the writer that filled the state is refused,
/// and the others go on. A write that enlarges no record always passes. See docs/decisions/0010-a-quota-for-the-state.md.
/// </remarks>
/// <param name="store">The leader's state.</param>
/// <param name="lockDelays">Count as state: they outlast the keys that a session deletes.</param>
/// <param name="quotaBytes">As <see cref="StateStore.Bytes"/> counts them.</param>
/// <param name="time">For the cost of trials, and the rate of warnings.</param>
/// <param name="logger">Names the writers that are refused.</param>
internal sealed partial class StateQuota(
    StateStore store,
    LockDelays lockDelays,
    long quotaBytes,
    TimeProvider time,
    ILogger<StateQuota> logger
)
{
    // For each byte of a command, at most: a tag of one letter that eight checks repeat counts for 150 times its length.
    private const int GrowthFactorMax = 256;

    // For a command whose condition does not hold in the trial, but may when it is applied. An ordinary record grows less.
    private const int GrowthFactorUsual = 4;

    // Proposals are made deep within the methods, which would otherwise all have to pass their caller on.
    private static readonly AsyncLocal<Writer?> Running = new();
    private static readonly StateCommands Trials = new(metrics: null);

    private readonly TokenBucket _warnings = new(perSecond: 1.0 / 60, burst: 1, time);

    // Guards the fields below. A writer is listed while it holds a part of the reserve.
    private readonly Lock _gate = new();
    private readonly Dictionary<int, long> _held = [];
    private long _unapplied;

    public static RpcError Exceeded { get; } =
        RpcError.Invalid(
            "The servers' state has reached its quota: delete keys or services, or raise limits.state_max_size_mb"
        );

    private long Bytes => store.Bytes + lockDelays.Bytes;

    private long ReserveBytes => quotaBytes / 4;

    private long ShareBytes => ReserveBytes / 8;

    /// <summary>Puts all that the calling async method proposes from here on under the quota.</summary>
    /// <param name="name">For the log: an accessor, an auth method or a peer.</param>
    /// <param name="account">Equal for writers with equal rights, since a login gives a service any number of tokens.</param>
    public static void Limit(string name, int account) => Running.Value = new Writer(name, account);

    public void Observe(Meter meter)
    {
        meter.CreateObservableGauge(
            "praetor.server.state.size",
            () => Bytes,
            "By",
            "About how much memory the state takes"
        );
        meter.CreateObservableGauge(
            "praetor.server.state.quota",
            () => quotaBytes,
            "By",
            "Up to which size limited tokens can enlarge the state"
        );
    }

    /// <summary>Null if there is no room for the command. Otherwise the caller proposes it, and then calls <see cref="Settle"/>.</summary>
    public Admission? Admit(ReadOnlySpan<byte> command)
    {
        if (Running.Value is not { } writer)
        {
            return default(Admission);
        }

        var admission = TryAdmitUnmeasured(command.Length) ?? TryAdmit(writer, GrowthOf(command));
        if (admission is not { Account: null } && _warnings.TryTake())
        {
            LogExceeded(logger, Bytes >> 20, quotaBytes >> 20, writer.Name, refused: admission is null);
        }

        return admission;
    }

    /// <summary>Replaces what a command was expected to add by what it has added, which is negative if it has freed memory.</summary>
    public void Settle(Admission admission, long addedBytes)
    {
        if (admission == default)
        {
            return;
        }

        lock (_gate)
        {
            _unapplied -= admission.Bytes;
            if (admission.Account is { } account)
            {
                HoldLocked(account, addedBytes - admission.Bytes);
            }
        }
    }

    /// <summary>A trial doubles the work of a write, so there is none far below the quota.</summary>
    private Admission? TryAdmitUnmeasured(long commandBytes)
    {
        var bytes = commandBytes * GrowthFactorMax;
        var delayBytes = lockDelays.Bytes;
        lock (_gate)
        {
            return store.Bytes + delayBytes + _unapplied + bytes <= quotaBytes / 2
                ? AdmitBelowQuotaLocked(bytes)
                : null;
        }
    }

    private Admission? TryAdmit(Writer writer, long bytes)
    {
        var delayBytes = lockDelays.Bytes;
        lock (_gate)
        {
            var excess = store.Bytes + delayBytes + _unapplied + bytes - quotaBytes;
            if (excess <= 0)
            {
                return AdmitBelowQuotaLocked(bytes);
            }

            if (bytes > 0 && (excess > ReserveBytes || _held.GetValueOrDefault(writer.Account) + bytes > ShareBytes))
            {
                return null;
            }

            _unapplied += bytes;
            HoldLocked(writer.Account, bytes);
            return new Admission(bytes, writer.Account);
        }
    }

    private Admission AdmitBelowQuotaLocked(long bytes)
    {
        _held.Clear();
        _unapplied += bytes;
        return new Admission(bytes, Account: null);
    }

    private void HoldLocked(int account, long bytes)
    {
        _held.Remove(account, out var held);
        if (held + bytes > 0)
        {
            _held[account] = held + bytes;
        }
    }

    /// <summary>Applies the command to a copy of the state, so that no kind of command needs an estimate of its own.</summary>
    private long GrowthOf(ReadOnlySpan<byte> command)
    {
        var began = time.GetTimestamp();
        using var trial = store.BeginTrial();
        var answer = Trials.Apply(trial, command);
        WritePace.ChargeIfCostly(time.GetElapsedTime(began));
        return answer is CommandResult.ConditionFailed or { IsRefused: true }
            ? (long)command.Length * GrowthFactorUsual
            : trial.EnlargedBytes;
    }

    [LoggerMessage(
        EventId = 5003,
        Level = LogLevel.Warning,
        Message = "The state has reached its quota, and tokens with limited rights can add little more. Delete keys or services, or raise limits.state_max_size_mb: size_mb={SizeMb} quota_mb={QuotaMb} writer={Writer} refused={Refused}"
    )]
    private static partial void LogExceeded(ILogger logger, long sizeMb, long quotaMb, string writer, bool refused);

    /// <summary>Room for a command that is not applied yet.</summary>
    /// <param name="Bytes">How much it may add.</param>
    /// <param name="Account">The writer whose share of the reserve that is; null below the quota.</param>
    public readonly record struct Admission(long Bytes, int? Account);

    private sealed record Writer(string Name, int Account);
}
