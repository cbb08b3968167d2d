using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys for joining a cluster.</summary>
internal static class JoinKeys
{
    private static readonly KeyGroup Keys = new();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> RetryJoin = Keys.List(
            "retry_join",
            "The addresses of agents to join at startup, or cloud auto-join strings. The agent retries until a "
                + "join succeeds, and joins again if it loses all servers."
        )
        .Flag("retry-join")
        .Template()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<GoDuration> RetryInterval = Keys.Duration(
            "retry_interval",
            "30s",
            "The time between attempts to join the addresses in retry_join."
        )
        .Flag("retry-interval")
        .SetsTimer()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<int> RetryMax = Keys.Integer(
            "retry_max",
            0,
            "The number of failed retry_join attempts at startup after which the agent exits. 0 means that it "
                + "retries forever."
        )
        .Flag("retry-max")
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> RetryJoinWan = Keys.List(
            "retry_join_wan",
            "The addresses of servers in other datacenters to join at startup. The server retries until a join succeeds."
        )
        .Flag("retry-join-wan")
        .Template()
        .ServerOnly()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<GoDuration> RetryIntervalWan = Keys.Duration(
            "retry_interval_wan",
            "30s",
            "The time between attempts to join the addresses in retry_join_wan."
        )
        .Flag("retry-interval-wan")
        .ServerOnly()
        .SetsTimer()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<int> RetryMaxWan = Keys.Integer(
            "retry_max_wan",
            0,
            "The number of failed retry_join_wan attempts after which the server exits. 0 means that it retries forever."
        )
        .Flag("retry-max-wan")
        .ServerOnly()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<IReadOnlyList<string>> PrimaryGateways = Keys.List(
            "primary_gateways",
            "The mesh gateways of the primary datacenter, as host:port or cloud auto-join strings. The default "
                + "port is 8443."
        )
        .Flag("primary-gateway")
        .Template()
        .ServerOnly()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<GoDuration> PrimaryGatewaysInterval = Keys.Duration(
            "primary_gateways_interval",
            "30s",
            "The maximum time between attempts to join the primary datacenter through its mesh gateways."
        )
        .ServerOnly()
        .SetsTimer()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<GoDuration> ReconnectTimeout = Keys.Duration(
            "reconnect_timeout",
            "0s",
            "How long a failed member stays in the LAN gossip pool before it is removed. 0 means 72h."
        )
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<GoDuration> ReconnectTimeoutWan = Keys.Duration(
            "reconnect_timeout_wan",
            "0s",
            "How long a failed server stays in the WAN gossip pool before it is removed. 0 means 72h."
        )
        .ServerOnly()
        .HasEffect();

    [Setting<JoinConfig>]
    public static readonly ConfigKey<bool> RejoinAfterLeave = Keys.Bool(
            "rejoin_after_leave",
            false,
            "Makes the agent rejoin its previous cluster at startup, even if it left that cluster gracefully."
        )
        .Flag("rejoin")
        .HasEffect();

    public static KeyGroup Group => Keys;
}
