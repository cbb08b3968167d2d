using System.Globalization;
using Praetor.Configuration;
using Praetor.Model;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>
/// The Serf tags of an agent, with Consul's names: other agents find its role, datacenter and ports in them.
/// </summary>
public static class MemberTags
{
    /// <summary>The tags of an agent in the LAN pool.</summary>
    public static SortedList<string, string> InDatacenter(AgentConfig config, string nodeId)
    {
        var tags = config.Node.Server
            ? BetweenDatacenters(config, nodeId)
            : BuildCommonTags(config, nodeId, MemberRoles.Client);
        if (config.Node.Server && config.Ports.SerfWan > 0)
        {
            tags["wan_join_port"] = Number(config.Ports.SerfWan);
        }

        var reconnect = config.Addresses.AdvertiseReconnectTimeout;
        if (reconnect.Nanoseconds > 0)
        {
            tags["rc_tm"] = reconnect.ToString();
        }

        return tags;
    }

    /// <summary>The tags of a server in the WAN pool.</summary>
    public static SortedList<string, string> BetweenDatacenters(AgentConfig config, string nodeId)
    {
        var tags = BuildCommonTags(config, nodeId, MemberRoles.Server);
        tags["raft_vsn"] = "3";
        tags["port"] = Number(config.Ports.Server);
        tags["acls"] = config.Acl.Enabled ? "1" : "0";
        tags["ft_fs"] = "1";
        tags["ft_si"] = "1";
        if (config.Tls.Rpc is { HasCACertificates: true, HasCertificate: true })
        {
            tags["use_tls"] = "1";
        }

        foreach (var (tag, port) in new[] { ("grpc_port", config.Ports.Grpc), ("grpc_tls_port", config.Ports.GrpcTls) })
        {
            if (port > 0)
            {
                tags[tag] = Number(port);
            }
        }

        if (config.Node.BootstrapExpect > 0)
        {
            tags["expect"] = Number(config.Node.BootstrapExpect);
        }

        if (config.Node.ReadReplica)
        {
            // Older versions of Consul use the name "nonvoter".
            tags["read_replica"] = "1";
            tags["nonvoter"] = "1";
        }

        if (config.Node.Bootstrap)
        {
            tags["bootstrap"] = "1";
        }

        return tags;
    }

    private static SortedList<string, string> BuildCommonTags(AgentConfig config, string nodeId, string role) =>
        new(StringComparer.Ordinal)
        {
            ["role"] = role,
            ["dc"] = config.Node.Datacenter,
            ["segment"] = "",
            ["id"] = nodeId,
            ["vsn"] = config.Node.Protocol.ToString(CultureInfo.InvariantCulture),
            ["vsn_min"] = "2",
            ["vsn_max"] = "3",
            ["build"] = Release.BuildTag,
        };

    private static string Number(int value) => value.ToString(CultureInfo.InvariantCulture);
}
