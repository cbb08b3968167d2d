using System.Net.Sockets;
using Praetor.Agent.Checks;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Sockets;

namespace Praetor.Probes;

/// <summary>
/// Sends a datagram. A socket error is critical. A missing response counts as passing, because most services ignore
/// unknown messages.
/// </summary>
public sealed class UdpProbe(TimeProvider time) : ICheckProbe
{
    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Udp;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var type = request.Type;
        if (!Target.TryParse(type.Udp, out var target, out var fault))
        {
            return new ProbeResult(HealthStatus.Critical, $"dial udp: {fault}");
        }

        using var limit = new ResettableTimeout(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time,
            cancellationToken
        );
        var isConnected = false;
        try
        {
            // An empty host means 127.0.0.1. With "localhost", only the first address would get the datagram, and that
            // may be the IPv6 address.
            var host = target.Host.Length > 0 ? target.Host : "127.0.0.1";
            using var socket = await Dialer.Datagrams.ConnectAsync(host, target.Port, limit.Token);
            isConnected = true;
            await socket.SendAsync(new byte[] { (byte)' ' }, limit.Token);
            await socket.ReceiveAsync(new byte[1], limit.Token);
        }
        catch (SocketException cut) when (cut.SocketErrorCode == SocketError.MessageSize)
        {
            // Windows reports a response that is longer than the buffer as an error. The check passes.
        }
        catch (SocketException failure)
        {
            return new ProbeResult(HealthStatus.Critical, target.Describe("udp", failure));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // A service may ignore the datagram. But if the name lookup has timed out, no datagram was sent.
            if (!isConnected)
            {
                return new ProbeResult(HealthStatus.Critical, target.DescribeTimeout("udp"));
            }
        }

        return new ProbeResult(HealthStatus.Passing, $"UDP connect {type.Udp}: Success");
    }
}
