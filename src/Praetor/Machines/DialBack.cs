using System.Net;
using System.Net.Sockets;
using Praetor.Certificates.Trust;
using Praetor.Cli.Output;
using Praetor.Configuration;
using Praetor.Model.Machines;
using Praetor.Sockets;

namespace Praetor.Machines;

/// <summary>
/// Tests whether the servers can connect to a node that has just joined. A join needs only outbound connections, so it
/// also succeeds behind NAT or a firewall, where the agent would then fail again and again.
/// </summary>
internal static class DialBack
{
    // The server responds after it has connected, so only the last packet of the handshake can still be under way.
    private static readonly TimeSpan ArrivalTimeMax = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Listens on the gossip port in place of the agent, and asks the leader to connect. The listener decides, because
    /// in the servers' network the same private address may belong to another host.
    /// </summary>
    /// <param name="server">The server that has admitted the node.</param>
    /// <returns>A warning, or null if the connection has arrived.</returns>
    public static async Task<string?> TestAsync(
        AgentConfig config,
        IPEndPoint server,
        Admission admission,
        string caCertificates,
        CancellationToken cancellationToken
    )
    {
        var advertised = new IPEndPoint(config.Addresses.Advertise, config.Ports.SerfLan);
        var untested = $"Warning: could not test whether the servers can reach this node at {advertised}";
        if (CertificateTrust.FromPem(caCertificates) is not { } trust)
        {
            return $"{untested}: the servers' CA certificate is invalid";
        }

        try
        {
            using var listener = ListenSockets.Bind(
                new IPEndPoint(config.Addresses.SerfLanBind, advertised.Port),
                SocketType.Stream
            );
            listener.Listen();
            var request = new DialBackRequest
            {
                Token = admission.AgentToken,
                Node = config.Node.Name,
                Address = advertised.ToString(),
            };
            var link = PinnedServer.LinkTo(admission.Datacenter, server, trust, static _ => { });
            if ((await link.CallAsync(MachineMethods.DialBack, request, cancellationToken)).Error is { } error)
            {
                return $"{untested}: {(error.IsUnknownMethod ? "a server runs Praetor 1.0" : Columns.Printable(error.Text))}";
            }

            return listener.Poll(ArrivalTimeMax, SelectMode.SelectRead)
                ? null
                : $"Warning: the servers cannot reach this node at {advertised}, so the node will keep failing in the cluster. "
                    + "Open that port for TCP and UDP. If this host is behind NAT, see docs/howto/connect-a-host-behind-nat.md.";
        }
        catch (SocketException failure)
        {
            return $"{untested}: {SocketErrors.Describe(failure)}";
        }
    }
}
