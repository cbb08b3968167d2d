using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Dns;

/// <summary>
/// Goal: the agent works with the resolvers that people put before it, and behind it. Method: unbound and dnsmasq send
/// queries about <c>.consul</c> to the agent, whose recursor they are, and dig asks both sides.
/// </summary>
public sealed class ResolverTests
{
    private const string Host = "www.elsewhere.test";
    private const string HostAddress = "192.0.2.9";
    private const int InstanceCount = 60;

    [Fact]
    public Task Unbound_and_the_agent_forward_DNS_queries_to_each_other() => ForwardToEachOtherAsync(StartUnbound);

    [Fact]
    public Task Dnsmasq_and_the_agent_forward_DNS_queries_to_each_other() => ForwardToEachOtherAsync(StartDnsmasq);

    private static async Task ForwardToEachOtherAsync(Func<AgentProcess, int, Program> start)
    {
        var port = Ports.Free();
        await using var agent = new AgentProcess(_ => new JsonObject
        {
            ["recursors"] = new JsonArray($"127.0.0.1:{port}"),
            ["dns_config"] = new JsonObject { ["enable_truncate"] = true },
        });
        await agent.StartAsync();
        await using var resolver = start(agent, port);
        await RegisterAsync(agent);

        // 1. A user of the resolver finds services. What does not fit into a datagram comes over TCP.
        await FindsAsync(port, "db.service.consul", "10.2.0.1");
        var all = Enumerable.Range(1, InstanceCount).Select(static i => $"10.1.0.{i}");
        await FindsAsync(port, "web.service.consul", [.. all.Order(StringComparer.Ordinal)]);
        await FindsAsync(port, "none.service.consul");

        // 2. A user of the agent finds hosts elsewhere, by their names and by those of services.
        await FindsAsync(agent.DnsPort, Host, HostAddress);
        await FindsAsync(agent.DnsPort, "outside.service.consul", HostAddress, $"{Host}.");
        Assert.Equal([HostAddress], await Dig.ShortAsync(agent.DnsPort, Host, "A", "+tcp"));
    }

    private static async Task RegisterAsync(AgentProcess agent)
    {
        await PutAsync("db", "10.2.0.1", "db");
        await PutAsync("outside", Host, "outside");
        for (var i = 1; i <= InstanceCount; i++)
        {
            await PutAsync($"web{i}", $"10.1.0.{i}", "web");
        }

        Task PutAsync(string node, string address, string service) =>
            agent.PutAsync(
                "/v1/catalog/register",
                $$$"""{"Node": "{{{node}}}", "Address": "{{{address}}}", "Service": {"Service": "{{{service}}}"}}"""
            );
    }

    private static Task FindsAsync(int port, string name, params string[] addresses) =>
        Eventually.HoldsAsync(
            $"{name} leads to {addresses.Length} records",
            async () => string.Join(' ', await Dig.ShortAsync(port, name, "A")),
            found => found == string.Join(' ', addresses)
        );

    private static Program StartUnbound(AgentProcess agent, int port)
    {
        var file = Path.Combine(agent.DirectoryPath, "unbound.conf");
        File.WriteAllText(
            file,
            $"""
            server:
              interface: 127.0.0.1
              port: {port}
              do-daemonize: no
              username: ""
              chroot: ""
              directory: "{agent.DirectoryPath}"
              pidfile: ""
              use-syslog: no
              do-not-query-localhost: no
              module-config: "iterator"
              local-zone: "elsewhere.test." static
              local-data: "{Host}. A {HostAddress}"
            forward-zone:
              name: "consul."
              forward-addr: 127.0.0.1@{agent.DnsPort}
            remote-control:
              control-enable: no
            """
        );
        return Program.Start("unbound", ["-d", "-p", "-c", file]);
    }

    private static Program StartDnsmasq(AgentProcess agent, int port) =>
        Program.Start(
            "dnsmasq",
            [
                "--keep-in-foreground",
                "--conf-file=/dev/null",
                $"--port={port}",
                "--listen-address=127.0.0.1",
                "--bind-interfaces",
                "--no-resolv",
                "--no-hosts",
                $"--user={Environment.UserName}",
                $"--pid-file={Path.Combine(agent.DirectoryPath, "dnsmasq.pid")}",
                $"--server=/consul/127.0.0.1#{agent.DnsPort}",
                $"--host-record={Host},{HostAddress}",
            ]
        );
}
