using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Text;

namespace Praetor.Configuration;

/// <summary>How the agent joins other members, and how long it remembers failed ones.</summary>
public sealed record JoinConfig
{
    public static JoinConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The addresses to join. The agent retries until a join succeeds.</summary>
    public required IReadOnlyList<string> RetryJoin { get; init; }

    /// <summary>Pause between attempts to join.</summary>
    public required GoDuration RetryInterval { get; init; }

    /// <summary>The number of failed joins after which the agent exits. 0 means no limit.</summary>
    public required int RetryMax { get; init; }

    /// <summary>The servers of other datacenters to join. The agent retries until a join succeeds.</summary>
    public required IReadOnlyList<string> RetryJoinWan { get; init; }

    /// <summary>Pause between attempts to join other datacenters.</summary>
    public required GoDuration RetryIntervalWan { get; init; }

    /// <summary>The number of failed WAN joins after which the agent exits. 0 means no limit.</summary>
    public required int RetryMaxWan { get; init; }

    /// <summary>Mesh gateways of the primary datacenter, through which a secondary one joins it.</summary>
    public required IReadOnlyList<string> PrimaryGateways { get; init; }

    /// <summary>Longest pause between attempts to join through mesh gateways.</summary>
    public required GoDuration PrimaryGatewaysInterval { get; init; }

    /// <summary>How long a failed member is remembered; 0 for 72h.</summary>
    public required GoDuration ReconnectTimeout { get; init; }

    /// <summary>How long a failed server of another datacenter is remembered; 0 for 72h.</summary>
    public required GoDuration ReconnectTimeoutWan { get; init; }

    /// <summary>Join again after having left.</summary>
    public required bool RejoinAfterLeave { get; init; }

    internal static JoinConfig Read(ConfigReader read) =>
        new()
        {
            RetryJoin = read.Get(JoinKeys.RetryJoin),
            RetryInterval = read.Get(JoinKeys.RetryInterval),
            RetryMax = read.Get(JoinKeys.RetryMax),
            RetryJoinWan = read.Get(JoinKeys.RetryJoinWan),
            RetryIntervalWan = read.Get(JoinKeys.RetryIntervalWan),
            RetryMaxWan = read.Get(JoinKeys.RetryMaxWan),
            PrimaryGateways = read.Get(JoinKeys.PrimaryGateways),
            PrimaryGatewaysInterval = read.Get(JoinKeys.PrimaryGatewaysInterval),
            ReconnectTimeout = read.Get(JoinKeys.ReconnectTimeout),
            ReconnectTimeoutWan = read.Get(JoinKeys.ReconnectTimeoutWan),
            RejoinAfterLeave = read.Get(JoinKeys.RejoinAfterLeave),
        };
}
