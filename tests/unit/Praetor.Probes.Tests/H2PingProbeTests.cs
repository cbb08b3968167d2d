using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Probes.Tests;

public sealed class H2PingProbeTests
{
    private readonly H2PingProbe _probe = new(TimeProvider.System, static () => null);

    [Fact]
    public async Task A_server_that_responds_to_the_ping_passes()
    {
        await using var server = await HealthServer.StartAsync([]);
        var type = new CheckType { H2Ping = server.Address, H2PingUseTls = false };
        Assert.Equal((HealthStatus.Passing, "HTTP2 ping was successful"), await Probing.RunAsync(_probe, type));
    }

    /// <summary>Without the key the ping is sent over TLS, as Consul does.</summary>
    [Fact]
    public async Task Tls_is_used_unless_the_check_says_otherwise()
    {
        await using var server = await HealthServer.StartAsync([], useTls: true);
        var type = new CheckType { H2Ping = server.Address, TlsSkipVerify = true };
        Assert.Equal((HealthStatus.Passing, "HTTP2 ping was successful"), await Probing.RunAsync(_probe, type));

        var (status, output) = await Probing.RunAsync(_probe, type with { TlsSkipVerify = false });
        Assert.Equal(HealthStatus.Critical, status);
        Assert.StartsWith(
            "HTTP2 ping failed: tls: failed to verify certificate: x509: ",
            output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_server_that_does_not_use_http2_is_critical()
    {
        await using var server = new LocalServer(static _ => LocalServer.Response("400 Bad Request", ""));
        var type = new CheckType { H2Ping = server.Address, H2PingUseTls = false };
        Assert.Equal(
            (HealthStatus.Critical, "HTTP2 ping failed: http2: frame too large"),
            await Probing.RunAsync(_probe, type)
        );
    }

    [Fact]
    public async Task A_server_that_is_silent_is_critical_after_the_timeout()
    {
        await using var server = new LocalServer(static _ => null);
        var type = new CheckType
        {
            H2Ping = server.Address,
            H2PingUseTls = false,
            Timeout = GoDuration.FromMilliseconds(50),
        };
        Assert.Equal(
            (HealthStatus.Critical, "HTTP2 ping failed: context deadline exceeded"),
            await Probing.RunAsync(_probe, type)
        );
    }

    [Fact]
    public async Task A_port_that_is_closed_is_critical()
    {
        var address = Probing.ClosedAddress();
        Assert.Equal(
            (HealthStatus.Critical, $"HTTP2 ping failed: dial tcp {address}: connect: connection refused"),
            await Probing.RunAsync(_probe, new CheckType { H2Ping = address })
        );
    }

    [Fact]
    [FuzzTarget(typeof(Http2Ping))]
    public void Broken_frames_end_the_ping_with_an_error_of_the_connection()
    {
        byte[] settings = [0, 0, 6, 4, 0, 0, 0, 0, 0, 0, 3, 0, 0, 0, 100];
        byte[] ping = [0, 0, 8, 6, 1, 0, 0, 0, 0, .. Encoding.ASCII.GetBytes("praetor?")];
        byte[] goAway = [0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2];
        DecoderFuzz.RunStreams<IOException>(
            [
                [.. settings, .. ping],
                [.. settings, .. goAway],
                ping,
            ],
            static bytes => Http2Ping.SendAsync(new RespondingStream(bytes), CancellationToken.None)
        );
    }

    /// <summary>Reads from given bytes, and takes whatever is written.</summary>
    private sealed class RespondingStream(byte[] response) : MemoryStream(response)
    {
        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => ValueTask.CompletedTask;
    }
}
