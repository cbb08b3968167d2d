using System.Net;
using System.Net.Sockets;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Sources;
using Praetor.Proxy.Tests.Loopback;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Proxy.Tests.Listeners;

/// <summary>
/// Bug: a second sidecar with the same local address received connections that were meant for the first one.
/// </summary>
public sealed class ListeningPortTests : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task> _running = [];
    private readonly Socket _reservation = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly string _directory = Directory.CreateTempSubdirectory("praetor-").FullName;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_a_new_process_with_the_same_proxy_ID_can_share_a_listen_address(bool isUnixSocket)
    {
        EndPoint address = isUnixSocket ? new UnixDomainSocketEndPoint(Path.Combine(_directory, "s")) : ReservePort();

        Assert.True(Start("billing", address).IsOpen);
        Assert.False(Start("blog", address).IsOpen);
        Assert.False(Start("blog", address).IsOpen);
        Assert.Equal(OperatingSystem.IsLinux(), Start("billing", address).IsOpen);
    }

    [Fact]
    public void Proxy_of_another_service_is_not_a_successor_even_with_the_same_ID() =>
        Assert.NotEqual(new Source("billing-proxy", "billing").Owner, new Source("billing-proxy", "blog").Owner);

    [Fact]
    public void Wildcard_address_does_not_take_the_port_of_another_proxy()
    {
        var address = ReservePort();

        Assert.True(Start("billing", address).IsOpen);
        Assert.Equal(!OperatingSystem.IsLinux(), Start("blog", new IPEndPoint(IPAddress.Any, address.Port)).IsOpen);
    }

    [Fact]
    public async Task Successor_can_have_a_successor_of_its_own()
    {
        var address = ReservePort();
        var first = Start("billing", address);
        Start("billing", address);
        first.Close();
        await _running[0].WithinDeadline("the first process to close its port");

        Assert.True(Start("billing", address).IsOpen);
    }

    [Fact]
    public async Task Socket_file_without_a_listener_is_replaced()
    {
        var address = new UnixDomainSocketEndPoint(Path.Combine(_directory, "s"));
        Start("billing", address).Close();
        await _running[0].WithinDeadline("the first proxy to close its socket");

        Assert.True(Start("blog", address).IsOpen);
    }

    public async ValueTask DisposeAsync()
    {
        _stopping.Cancel();
        await Task.WhenAll(_running);
        _stopping.Dispose();
        _reservation.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    /// <summary>
    /// The first attempt to bind is made before this returns. The stopped clock prevents a second attempt.
    /// </summary>
    private ListeningPort Start(string proxy, EndPoint address)
    {
        var clock = new StoppedClock();
        using var recorder = new LogRecorder();
        var log = new ProxyLog(proxy, recorder.CreateLogger("proxy"), clock);
        var port = new ListeningPort(proxy, address, "", static it => it.Dispose(), log, clock);
        _running.Add(port.RunAsync(_stopping.Token));
        return port;
    }

    /// <summary>On Linux, a socket that is only bound keeps other tests from getting the port.</summary>
    private IPEndPoint ReservePort()
    {
        _reservation.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var address = Assert.IsType<IPEndPoint>(_reservation.LocalEndPoint);
        if (!OperatingSystem.IsLinux())
        {
            _reservation.Dispose();
        }

        return address;
    }

    private sealed class Source(string id, string service) : ProxySource(id, service)
    {
        internal override Task RunAsync(
            ProxyTables tables,
            ProxyLog log,
            TimeProvider time,
            CancellationToken stopping
        ) => Task.CompletedTask;
    }
}
