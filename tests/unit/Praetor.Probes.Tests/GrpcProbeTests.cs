using System.Net;
using System.Net.Sockets;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Probes.Tests;

public sealed class GrpcProbeTests
{
    private readonly GrpcProbe _probe = new(TimeProvider.System, static () => null);

    [Fact]
    public async Task Check_requests_the_named_service_and_passes_if_it_is_serving()
    {
        await using var server = await HealthServer.StartAsync([0, 0, 0, 0, 2, 8, 1]);
        var type = new CheckType { Grpc = server.Address + "/web" };
        Assert.Equal((HealthStatus.Passing, $"gRPC check {type.Grpc}: success"), await Probing.RunAsync(_probe, type));
        Assert.Equal("/grpc.health.v1.Health/Check", server.Request.Path);
        Assert.Equal("Consul Health Check", server.UserAgent);
        Assert.Equal([0, 0, 0, 0, 5, 10, 3, (byte)'w', (byte)'e', (byte)'b'], server.Request.Body);
    }

    [Theory]
    [InlineData(new byte[] { 0, 0, 0, 0, 2, 8, 2 }, "NOT_SERVING")]
    [InlineData(new byte[] { 0, 0, 0, 0, 2, 8, 3 }, "SERVICE_UNKNOWN")]
    [InlineData(new byte[] { 0, 0, 0, 0, 0 }, "UNKNOWN")]
    public async Task A_server_that_does_not_serve_is_critical(byte[] response, string serving)
    {
        await using var server = await HealthServer.StartAsync(response);
        Assert.Equal(
            (HealthStatus.Critical, $"gRPC {server.Address} serving status: {serving}"),
            await Probing.RunAsync(_probe, new CheckType { Grpc = server.Address })
        );
        Assert.Equal([0, 0, 0, 0, 0], server.Request.Body);
    }

    [Fact]
    public async Task Output_of_a_failed_call_has_the_status_code()
    {
        await using var server = await HealthServer.StartAsync([], 12, "unknown service");
        Assert.Equal(
            (HealthStatus.Critical, "rpc error: code = Unimplemented desc = unknown service"),
            await Probing.RunAsync(_probe, new CheckType { Grpc = server.Address })
        );
    }

    [Fact]
    public async Task Tls_is_used_where_the_check_says_so()
    {
        await using var server = await HealthServer.StartAsync([0, 0, 0, 0, 2, 8, 1], useTls: true);
        var type = new CheckType
        {
            Grpc = server.Address,
            GrpcUseTls = true,
            TlsSkipVerify = true,
        };
        Assert.Equal((HealthStatus.Passing, $"gRPC check {type.Grpc}: success"), await Probing.RunAsync(_probe, type));
        Assert.Equal(
            (
                HealthStatus.Critical,
                "rpc error: code = Unavailable desc = connection error: desc = \"transport: tls: failed to verify "
                    + "certificate: x509: certificate is valid for web.internal, not db.internal\""
            ),
            await Probing.RunAsync(_probe, type with { TlsSkipVerify = false, TlsServerName = "db.internal" })
        );
    }

    [Fact]
    public async Task Failed_connection_has_the_error_text_of_gRPC()
    {
        var address = Probing.ClosedAddress();
        Assert.Equal(
            (
                HealthStatus.Critical,
                $"rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp {address}: connect: connection refused\""
            ),
            await Probing.RunAsync(_probe, new CheckType { Grpc = address })
        );
    }

    [Fact]
    public async Task A_server_that_does_not_respond_exceeds_the_deadline()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var type = new CheckType { Grpc = $"{silent.LocalEndpoint}", Timeout = new GoDuration(50_000_000) };
        Assert.Equal(
            (HealthStatus.Critical, "rpc error: code = DeadlineExceeded desc = context deadline exceeded"),
            await Probing.RunAsync(_probe, type)
        );
    }

    [Fact]
    public async Task An_empty_host_is_the_local_host()
    {
        var (_, output) = await Probing.RunAsync(
            new GrpcProbe(TimeProvider.System, static () => null),
            new CheckType { Grpc = ":1" }
        );
        Assert.Contains("dial tcp localhost:1", output, StringComparison.Ordinal);
    }
}
