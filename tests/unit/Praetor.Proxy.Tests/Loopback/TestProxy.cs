using System.Diagnostics;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Sources;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>
/// A real proxy in the test's process, with one listener on loopback and a <see cref="TestApplication"/> as every
/// endpoint. The test takes the place of the agent and supplies the resources. Each test starts its own proxy.
/// </summary>
internal sealed class TestProxy : IAsyncDisposable
{
    private readonly LogRecorder _log = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly Socket _reservation = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly List<TestClient> _clients = [];
    private readonly IPEndPoint _address;
    private readonly Background _loops;
    private readonly HttpServers _servers;
    private readonly RunningProxy _proxy;
    private Task<Received>? _stopped;

    private TestProxy(SslServerAuthenticationOptions? applicationTls, ActivitySource? spans, long? memoryMax)
    {
        Application = new TestApplication(applicationTls);
        _address = ReservePort();
        var logger = _log.CreateLogger("proxy");
        var log = new ProxyLog("test", logger, Clock);

        // A loop that fails logs its exception, which DisposeAsync reports.
        _loops = new Background(_log.CreateLogger<Background>(), static (_, _) => { });
        _servers = memoryMax is { } bytes ? new(log, Clock) { Budget = new(() => bytes, Clock) } : new(log, Clock);
        _proxy = new RunningProxy(
            new IdleSource(),
            new ProxyServices(Clock, logger, Web, new AccessLogWriter(log)),
            _servers,
            new DescriptorLimit(openFilesMax: null, Clock, NullLogger<DescriptorLimit>.Instance),
            spans
        );
    }

    public TestApplication Application { get; }

    public StoppedClock Clock { get; } = new();

    /// <summary>Responds when the proxy fetches the keys of a JWT provider.</summary>
    public SimulatedWeb Web { get; } = new();

    /// <summary>Returns when the proxy listens.</summary>
    /// <param name="applicationTls">Null for an application without TLS.</param>
    /// <param name="spans">Null for a proxy without tracing.</param>
    /// <param name="memoryMax">The bytes that the HTTP connections may hold; null for the usual limit.</param>
    public static async Task<TestProxy> StartAsync(
        ProxyConfig config,
        SslServerAuthenticationOptions? applicationTls = null,
        ActivitySource? spans = null,
        long? memoryMax = null
    )
    {
        var proxy = new TestProxy(applicationTls, spans, memoryMax);
        Assert.Empty(proxy.Apply(config));
        var listening = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        proxy._log.Logged = () =>
        {
            if (proxy._log.Lines.Any(static it => it.Text.StartsWith("Listening", StringComparison.Ordinal)))
            {
                listening.TrySetResult();
            }
        };
        proxy._proxy.Start(proxy._loops, proxy._stopping.Token);
        await listening.Task.WithinDeadline("the proxy to listen");
        return proxy;
    }

    /// <summary>Adds or replaces resources, and returns the reason for each resource that the proxy rejects.</summary>
    public List<string> Apply(ProxyConfig config) =>
        [
            .. from type in TypeUrls.All
            let address = type == TypeUrls.Listeners ? _address : config.Upstream ?? Application.Address
            from fault in _proxy.Tables.Apply(type, config.BuildResources(type, address), removed: [])
            select fault,
        ];

    /// <summary>Connects with a valid leaf certificate of a service.</summary>
    public Task<TestClient> ConnectAsAsync(string service) =>
        ConnectAsync(TestClient.TlsWith(TestCertificates.For(TestCertificates.FormatSpiffeId(service))));

    /// <param name="tls">Null for a connection without TLS.</param>
    public async Task<TestClient> ConnectAsync(SslClientAuthenticationOptions? tls)
    {
        var client = new TestClient();
        _clients.Add(client);
        await client.ConnectAsync(_address, tls);
        return client;
    }

    /// <summary>
    /// Stops the proxy and checks both sides of the test's only request. The client must have seen the expected status.
    /// The application must have received the request if that status is 200, and otherwise not even a connection.
    /// </summary>
    public async Task AssertOutcomeAsync(int expected, int status)
    {
        var received = await StopAsync();
        Assert.True(status == expected, $"The status is {status} instead of {expected}. The log is:\n{LogText()}");
        var count = expected == 200 ? 1 : 0;
        Assert.Equal((count, count), (received.Connections, received.Requests.Count));
    }

    /// <summary>Checks the cause of a rejection, which the client is not told. Stop the proxy first.</summary>
    public void AssertLogged(string cause) => Assert.Contains(cause, LogText(), StringComparison.Ordinal);

    public string LogText() => string.Join('\n', _log.Lines.Select(static it => it.Text));

    /// <summary>Asks the open connections to close after their requests, as a stopping proxy does.</summary>
    public void RetireConnections() => _proxy.Connections.All.ToList().ForEach(static it => it.Retire());

    /// <summary>Closes all connections, and returns everything that has reached the application.</summary>
    public Task<Received> StopAsync() => _stopped ??= StopOnceAsync();

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _clients.ForEach(static it => it.Dispose());
        Application.Dispose();
        _reservation.Dispose();
        _stopping.Dispose();
        _log.Dispose();

        // A crash also closes the connection, and must not pass for a rejection.
        Assert.DoesNotContain(_log.Lines, static it => it is { Level: >= LogLevel.Error, Exception: not null });
    }

    /// <summary>
    /// A listener resource must name its port. Linux lets the proxy listen on a port that this socket has only bound,
    /// and gives the port to no other test meanwhile. Other systems need the port to be released first.
    /// </summary>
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

    private async Task<Received> StopOnceAsync()
    {
        _stopping.Cancel();
        await _loops.StoppedAsync().WithinDeadline("the proxy to stop listening");
        await _proxy.Connections.CloseAsync().WithinDeadline("the proxy to close its connections");
        _proxy.Dispose();
        _servers.Dispose();
        return await Application.StopAsync();
    }

    private sealed class IdleSource() : ProxySource("web-proxy", "web")
    {
        internal override Task RunAsync(
            ProxyTables tables,
            ProxyLog log,
            TimeProvider time,
            CancellationToken stopping
        ) => Task.CompletedTask;
    }
}
