using System.Net.Security;
using System.Net.Sockets;
using Praetor.Agent.Checks;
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

        using var limit = new CancellationTokenSource(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time
        );
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            Stream connection = new NetworkStream(await target.ConnectAsync(ended.Token), ownsSocket: true);
            if (type.H2PingUseTls ?? true)
            {
                connection = await Tls.ConnectAsync(
                    connection,
                    type,
                    agent(),
                    target.Host,
                    [SslApplicationProtocol.Http2],
                    ended.Token
                );
            }

            await using (connection)
            {
                await Http2Ping.SendAsync(connection, ended.Token);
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
