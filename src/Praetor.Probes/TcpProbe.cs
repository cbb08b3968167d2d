using System.Net.Sockets;
using Praetor.Agent.Checks;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;

namespace Praetor.Probes;

/// <summary>Opens a TCP connection, and does a TLS handshake if the check asks for it.</summary>
public sealed class TcpProbe(TimeProvider time, Func<AgentTls?> agent) : ICheckProbe
{
    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Tcp;

    /// <summary>Restricts the addresses. A denial is thrown, so that the caller can tell it from a failure.</summary>
    internal AddressFilter? Filter { get; init; }

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var type = request.Type;
        if (!Target.TryParse(type.Tcp, out var target, out var fault))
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
            using var socket = await target.ConnectAsync(Filter, limit.Token);
            if (!type.TcpUseTls)
            {
                return new ProbeResult(HealthStatus.Passing, $"TCP connect {type.Tcp}: Success");
            }

            await using var tls = await Tls.ConnectAsync(
                new NetworkStream(socket, ownsSocket: false),
                type,
                agent(),
                target.Host,
                protocols: null,
                limit.Token
            );
            return new ProbeResult(HealthStatus.Passing, $"TCP+TLS connect {type.Tcp}: Success");
        }
        catch (SocketException rejected)
        {
            return Failed(target.Describe("tcp", rejected));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Failed(target.DescribeTimeout("tcp"));
        }
        catch (TlsException rejected)
        {
            return Failed(rejected.Message);
        }
    }

    private static ProbeResult Failed(string output) => new(HealthStatus.Critical, output);
}
