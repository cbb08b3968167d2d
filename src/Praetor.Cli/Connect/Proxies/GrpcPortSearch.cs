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
public sealed record GrpcPortResult(string Address, string Advice)
{
    /// <summary>
    /// The address to use for the name <c>localhost</c>, or null. That name can have two addresses, and another program
    /// can have the port on the address that the agent does not use.
    /// </summary>
    public string? Loopback { get; init; }
}

/// <summary>
/// Finds the gRPC port for the built-in proxy, on the host of the agent's HTTP address. The gRPC connection carries
/// the ACL token and private keys. The search therefore accepts only a port that the agent has reported, and the
/// connection crosses the network without TLS only if the HTTP requests do so too.
/// </summary>
/// <param name="Host">The host of the HTTP address: a name, or an IP address without brackets.</param>
public sealed record GrpcPortSearch(string Host)
{
    // A firewall may drop the connection attempt without a response.
    private static readonly TimeSpan ProbeTimeMax = TimeSpan.FromSeconds(5);

    /// <summary>Whether the HTTP address uses TLS.</summary>
    public bool IsHttps { get; init; }

    /// <summary>Whether the user has given CA certificates with which the proxy can verify the agent.</summary>
    public bool HasCACertificates { get; init; }

    public bool HasClientCertificate { get; init; }

    private bool IsLocal => Host == "localhost" || (IPText.TryParseHost(Host, out var ip) && ip.IsLoopback());

    private bool RequiresTls => IsHttps && !IsLocal;

    public async Task<GrpcPortResult> RunAsync(ApiClient client, TimeProvider time, CancellationToken cancellationToken)
    {
        return await ChooseAsync(await client.Agent.FindGrpcPortsAsync(cancellationToken), AcceptsAsync);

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
            return NotFound(
                "the agent does not report its gRPC port (the ACL token may lack agent:read). Pass the port with -grpc-addr"
            );
        }

        var advice =
            $"the agent has no gRPC port on {Host}. Set ports.grpc or ports.grpc_tls on the agent, or pass another address with -grpc-addr";

        // Without CA certificates, the proxy can rarely verify the agent, so TLS is only the second choice.
        bool[] choices = IsHttps || HasCACertificates ? [true, false] : [false, true];
        foreach (var usesTls in choices)
        {
            var port = usesTls ? ports.Tls : ports.Plaintext;
            if (port <= 0)
            {
                continue;
            }

            var name = $"the agent's gRPC port {new HostAndPort(Host, port)}";
            if (!usesTls && RequiresTls)
            {
                advice =
                    $"{name} has no TLS, although its HTTP port has. Make ports.grpc_tls usable, or pass -grpc-addr to use the port without TLS";
            }
            else if (usesTls && ports.VerifyIncoming && !HasClientCertificate)
            {
                advice = $"{name} requires a client certificate. Pass -client-cert and -client-key";
            }
            else if (!await accepts(port))
            {
                advice =
                    $"{name} accepts no connection. Make that port reachable, or pass another address with -grpc-addr";
            }
            else
            {
                var isNamed = Host == "localhost" && IPText.TryParseHost(ports.Loopback, out var ip) && ip.IsLoopback();
                return Found(port, usesTls) with { Loopback = isNamed ? ports.Loopback : null };
            }
        }

        return NotFound(advice);
    }

    private GrpcPortResult Found(int port, bool usesTls) =>
        new($"{(usesTls ? "https" : "http")}://{new HostAndPort(Host, port)}", "");

    private static GrpcPortResult NotFound(string advice) => new("", advice);
}
