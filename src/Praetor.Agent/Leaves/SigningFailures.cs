using Praetor.Foundation.Wire;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Leaves;

/// <summary>
/// Remembers the signing requests of this agent that have failed since the CA last signed one, for
/// <c>praetor status</c>. This class is thread-safe.
/// </summary>
public sealed class SigningFailures(TimeProvider time)
{
    // The rate limit rejects many requests during a root rotation. An agent retries within about 32 seconds.
    private static readonly TimeSpan TransientTimeMax = TimeSpan.FromSeconds(45);

    // This is twice the longest pause between retries. After that time, nothing needs the certificate any more.
    private static readonly TimeSpan RememberedTimeMax = TimeSpan.FromMinutes(3);

    // Guards the field below.
    private readonly Lock _gate = new();
    private Failures? _failures;

    /// <summary>The problem to report to the leader; null if there is none.</summary>
    internal AgentProblem? FindProblem()
    {
        lock (_gate)
        {
            if (RecentLocked() is not { } failures)
            {
                return null;
            }

            var isTransient = failures.Error.Kind is RpcErrorKind.RateLimited or RpcErrorKind.LeaderUnavailable;
            return isTransient && time.GetElapsedTime(failures.First) < TransientTimeMax
                ? null
                : new AgentProblem
                {
                    Kind = AgentProblem.NotSigned,
                    Reason = string.Concat(
                        failures.Error.OriginalText.EnumerateRunes().Take(AgentProblem.ReasonLengthMax)
                    ),
                    Expires = failures.Expires,
                };
        }
    }

    /// <param name="error">Null if the CA has signed the certificate.</param>
    /// <param name="old">The certificate that was to be renewed; null for the first one of a service.</param>
    internal void Record(RpcError? error, Leaf? old)
    {
        // These errors say nothing about the CA. For example, a client may have requested an invalid name.
        if (
            error
                is { Kind: RpcErrorKind.PermissionDenied or RpcErrorKind.Unavailable }
                    or { Code: RpcErrorCode.NoLeader }
            || (
                old is null
                && error?.Code
                    is not (null or RpcErrorCode.NotReady or RpcErrorCode.Internal or RpcErrorCode.RateLimited)
            )
        )
        {
            return;
        }

        var now = time.GetTimestamp();
        var expires = old?.Certificate.ValidBefore ?? GoTime.Zero;
        lock (_gate)
        {
            var before = RecentLocked();
            var earliest = before is not null && before.Expires < expires ? before.Expires : expires;
            _failures = error is null ? null : new Failures(before?.First ?? now, error, now, earliest);
        }
    }

    private Failures? RecentLocked() =>
        _failures is { } failures && time.GetElapsedTime(failures.Last) < RememberedTimeMax ? failures : null;

    /// <summary>The timestamp of the first failure, and the error and the timestamp of the last failure.</summary>
    private sealed record Failures(long First, RpcError Error, long Last, GoTime Expires);
}
