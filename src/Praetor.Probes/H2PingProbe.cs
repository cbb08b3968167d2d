using System.Net.Security;
using System.Net.Sockets;
using Praetor.Agent.Checks;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;

namespace Praetor.Probes;

/// <summary>Opens an HTTP/2 connection, over TLS unless the check says otherwise, and sends a ping on it.</summary>
public sealed class H2PingProbe(TimeProvider time, Func<AgentTls?> agent) : ICheckProbe
{
    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.H2Ping;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var type = request.Type;
        if (!Target.TryParse(type.H2Ping, out var target, out var fault))
        {
            return Failed($"dial tcp: {fault}");
        }

        using var limit = new ResettableTimeout(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time,
            cancellationToken
        );
        try
        {
            Stream connection = new NetworkStream(await target.ConnectAsync(limit.Token), ownsSocket: true);
            if (type.H2PingUseTls ?? true)
            {
                connection = await Tls.ConnectAsync(
                    connection,
                    type,
                    agent(),
                    target.Host,
                    [SslApplicationProtocol.Http2],
                    limit.Token
                );
            }

            await using (connection)
            {
                await Http2Ping.SendAsync(connection, limit.Token);
            }

            return new ProbeResult(HealthStatus.Passing, "HTTP2 ping was successful");
        }
        catch (SocketException failure)
        {
            return Failed(target.Describe("tcp", failure));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Failed("context deadline exceeded");
        }
        catch (IOException broken)
        {
            return Failed(Reasons.Describe(broken));
        }
    }

    private static ProbeResult Failed(string reason) => new(HealthStatus.Critical, $"HTTP2 ping failed: {reason}");
}
