using System.Net;
using Praetor.Configuration;
using Praetor.Foundation.Network;
using Praetor.Model;

namespace Praetor.Composition;

/// <summary>
/// Prints Consul's startup banner to standard output before the log begins, for operators and their scripts.
/// </summary>
internal static class Banner
{
    public static void Write(TextWriter output, AgentConfig config, string nodeId, bool isGossipEncrypted)
    {
        if (config.Logging.Json)
        {
            return;
        }

        (string Name, string Value)[] lines =
        [
            ("Version", $"'{Release.ConsulVersion}'"),
            ("Revision", $"'{Release.Revision}'"),
            ("Node ID", $"'{nodeId}'"),
            ("Node name", $"'{config.Node.Name}'"),
            ("Datacenter", $"'{config.Node.Datacenter}' (Segment: '{(config.Node.Server ? "<all>" : "")}')"),
            ("Server", $"{Bool(config.Node.Server)} (Bootstrap: {Bool(config.Node.Bootstrap)})"),
            (
                "Client Addr",
                $"[{string.Join(' ', config.Addresses.Client)}] (HTTP: {config.Ports.Http}, HTTPS: {config.Ports.Https}, "
                    + $"gRPC: {config.Ports.Grpc}, gRPC-TLS: {config.Ports.GrpcTls}, DNS: {config.Ports.Dns})"
            ),
            (
                "Cluster Addr",
                $"{config.Addresses.Advertise} (LAN: {config.Ports.SerfLan}, WAN: {config.Ports.SerfWan})"
            ),
            ("Gossip Encryption", Bool(isGossipEncrypted)),
            ("Auto-Encrypt-TLS", Bool(config.AutoEncrypt.Tls || config.AutoEncrypt.AllowTls)),
            ("HTTPS TLS", Rules(config.Tls.Https, names: "")),
            (
                "gRPC TLS",
                $"Verify Incoming: {Bool(config.Tls.Grpc.VerifiesIncoming)}, Min Version: TLSv1_{config.Tls.Grpc.MinorVersionMin}"
            ),
            (
                "Internal RPC TLS",
                Rules(config.Tls.Rpc, names: $" (Verify Hostname: {Bool(config.Tls.Rpc.VerifiesServerName)})")
            ),
            ("ACL Enabled", Bool(config.Acl.Enabled)),
            ("ACL Default Policy", config.Acl.Settings.DefaultPolicy),
            .. WebUiUrls(config).Take(1).Select(static url => ("Web UI", url)),
        ];
        var width = lines.Max(static line => line.Name.Length);
        output.WriteLine("==> Starting Consul agent...");
        foreach (var (name, value) in lines)
        {
            output.WriteLine($"{name.PadLeft(width + 10)}: {value}");
        }

        output.WriteLine();
        output.WriteLine("==> Log data will now stream in as it occurs:");
        output.WriteLine();
        output.Flush();
    }

    private static IEnumerable<string> WebUiUrls(AgentConfig config) =>
        from listeners in new[]
        {
            (Scheme: "http", All: config.Addresses.Http),
            (Scheme: "https", All: config.Addresses.Https),
        }
        where config.Ui.IsServed
        from address in listeners.All.Select(static it => it.EndPoint).OfType<IPEndPoint>()
        let isWildcard = address.Address.IsUnspecified()
        let reachable = isWildcard ? new IPEndPoint(config.Addresses.Advertise, address.Port) : address
        select $"{listeners.Scheme}://{reachable}/{config.Ui.ContentPath.Trim('/')}";

    private static string Bool(bool value) => value ? "true" : "false";

    private static string Rules(TlsProtocolSettings tls, string names) =>
        $"Verify Incoming: {Bool(tls.VerifiesIncoming)}, Verify Outgoing: {Bool(tls.VerifiesOutgoing)}{names}, "
        + $"Min Version: TLSv1_{tls.MinorVersionMin}";
}
