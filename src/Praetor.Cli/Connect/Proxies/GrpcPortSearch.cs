using System.Net.Sockets;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.RestClient;
using Praetor.RestClient.Agents;
using Praetor.Sockets;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>The result of a <see cref="GrpcPortSearch"/>. Exactly one of the two texts is not empty.</summary>
/// <param name="Address">The gRPC port, in the form that <c>-grpc-addr</c> takes.</param>
/// <param name="Advice">Why the proxy cannot use a gRPC port, and what the user can do about it.</param>
public sealed record GrpcPortResult(string Address, string Advice);

/// <summary>
/// Finds the gRPC port for the built-in proxy, on the host of the agent's HTTP address. The gRPC connection carries
/// the ACL token and private keys. It therefore crosses the network without TLS only if the HTTP requests do so too.
/// </summary>
/// <param name="Host">The host of the HTTP address: a name, or an IP address without brackets.</param>
public sealed record GrpcPortSearch(string Host)
{
    private const int PlainPortDefault = 8502;
    private const int TlsPortDefault = 8503;

    // A firewall may drop the connection attempt without a response.
    private static readonly TimeSpan ProbeTimeMax = TimeSpan.FromSeconds(5);

    /// <summary>Whether the HTTP address uses TLS.</summary>
    public bool IsHttps { get; init; }

    /// <summary>Whether the user has given CA certificates with which the proxy can verify the agent.</summary>
    public bool HasCACertificates { get; init; }

    private bool IsLocal => Host == "localhost" || (IPText.TryParseHost(Host, out var ip) && ip.IsLoopback());

    private bool RequiresTls => IsHttps && !IsLocal;

    public async Task<GrpcPortResult> RunAsync(ApiClient client, TimeProvider time, CancellationToken cancellationToken)
    {
        return await ChooseAsync(await PortsOfAsync(client, cancellationToken), AcceptsAsync);

        async Task<bool> AcceptsAsync(int port)
        {
            using var timeout = new ResettableTimeout(ProbeTimeMax, time, cancellationToken);
            try
            {
                using var probe = await Dialer.Streams.ConnectAsync(Host, port, timeout.Token);
                return true;
            }
            catch (Exception failure) when (failure is SocketException or ArgumentException || timeout.IsOver)
            {
                return false;
            }
        }
    }

    /// <param name="ports">The ports that the agent reports; null if the agent does not tell.</param>
    /// <param name="accepts">Tests whether a port of the host accepts a connection.</param>
    public async Task<GrpcPortResult> ChooseAsync(AgentSelfXdsPorts? ports, Func<int, Task<bool>> accepts)
    {
        if (ports is null)
        {
            var usual = RequiresTls ? TlsPortDefault : PlainPortDefault;
            return await accepts(usual)
                ? Found(usual, RequiresTls)
                : NotFound(
                    "the agent does not report its gRPC port (the ACL token may lack agent:read), and "
                        + $"{new HostAndPort(Host, usual)} accepts no connection. Pass the port with -grpc-addr, or "
                        + "set ports.grpc or ports.grpc_tls if the agent has no gRPC port"
                );
        }

        if (ports is { Plaintext: <= 0, Tls: <= 0 })
        {
            return NotFound("the agent has no gRPC port. Set ports.grpc or ports.grpc_tls on the agent");
        }

        if (RequiresTls && ports.Tls <= 0)
        {
            return NotFound(
                $"the gRPC port of the agent at {Host} has no TLS, although its HTTP port has. Set ports.grpc_tls on "
                    + "the agent, or pass -grpc-addr to use the port without TLS"
            );
        }

        // Without CA certificates, the proxy can rarely verify an agent on another host.
        var usesTls = ports.Tls > 0 && (IsLocal || IsHttps || HasCACertificates || ports.Plaintext <= 0);
        var port = usesTls ? ports.Tls : ports.Plaintext;
        return IsLocal || await accepts(port)
            ? Found(port, usesTls)
            : NotFound(
                $"the agent's gRPC port {new HostAndPort(Host, port)} accepts no connection. Make that port reachable "
                    + "(see the agent's client_addr and addresses), or pass another address with -grpc-addr"
            );
    }

    private static async Task<AgentSelfXdsPorts?> PortsOfAsync(ApiClient client, CancellationToken cancellationToken)
    {
        try
        {
            // An agent without a gRPC port omits the whole member. Older Consul agents omit only the ports.
            return (await client.Agent.SelfAsync(cancellationToken)).Xds is { } xds ? xds.Ports : new();
        }
        catch (ApiException)
        {
            // A service's token usually lacks agent:read. If the agent is unreachable, the next request reports that.
            return null;
        }
    }

    private GrpcPortResult Found(int port, bool usesTls) =>
        new($"{(usesTls ? "https" : "http")}://{new HostAndPort(Host, port)}", "");

    private static GrpcPortResult NotFound(string advice) => new("", advice);
}
