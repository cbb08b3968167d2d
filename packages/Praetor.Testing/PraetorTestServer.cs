using System.Net;
using System.Net.Sockets;
using Praetor.Client;

namespace Praetor.Testing;

/// <summary>
/// A real server in this process, on free ports of 127.0.0.1, with its state in memory. Any number can run side by
/// side.
/// </summary>
public sealed class PraetorTestServer : IAsyncDisposable
{
    // Another program can take a port between its choice and the start.
    private const int AttemptsMax = 5;

    // A starting server changes the mode of the garbage collector and puts it back, which two must not do at once.
    private static readonly SemaphoreSlim Starting = new(1);

    private readonly CancellationTokenSource _stopping = new();
    private readonly ServerLog _log = new();
    private readonly PraetorClient _client;
    private readonly string[] _arguments;
    private readonly TimeSpan _startTimeout;
    private readonly TaskCompletionSource _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Exception? _failure;

    private PraetorTestServer(PraetorTestServerOptions options)
    {
        _startTimeout = options.StartTimeout;
        Address = new($"http://127.0.0.1:{options.HttpPort ?? FreePort()}");
        ManagementToken = options.EnableAcls ? Guid.NewGuid().ToString() : null;
        _client = new(
            new()
            {
                Addresses = { Address },
                Token = ManagementToken ?? "",
                Timeout = options.RequestTimeout,
                ConfigureHandler = it => it.UseProxy = false,
            }
        );
        var defaults = $$"""
            node_name = "test-{{Address.Port}}"
            http_config { allowed_hosts = ["localhost"] }
            session_ttl_min = "1s"
            ports { http = {{Address.Port}}, server = {{FreePort()}}, serf_lan = {{FreePort()}} }
            ports { serf_wan = -1, dns = -1, grpc = -1, grpc_tls = -1 }
            """;
        var acls = $$"""
            acl { enabled = true, default_policy = "deny" }
            acl { tokens { initial_management = "{{ManagementToken}}", agent = "{{ManagementToken}}" } }
            """;
        _arguments = ["-dev", "-hcl", defaults, "-hcl", options.EnableAcls ? acls : "", "-hcl", options.Configuration];
    }

    /// <summary>
    /// The HTTP API, for the setting <c>Praetor:Address</c> or any client of Consul. The web UI is at <c>/ui</c>.
    /// </summary>
    public Uri Address { get; }

    /// <summary>A client with all permissions, which is disposed with the server.</summary>
    public PraetorClient Client => _client;

    /// <summary>Null unless <see cref="PraetorTestServerOptions.EnableAcls"/> is set.</summary>
    public string? ManagementToken { get; }

    /// <summary>The server's log so far, up to a million characters.</summary>
    public string Log => _log.ToString();

    /// <summary>
    /// Completes when the server has stopped. Fails with the log if it stopped by itself, as after a defect; the
    /// process continues.
    /// </summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>Starts a server, and waits until it leads and its node is in the catalog.</summary>
    /// <exception cref="InvalidOperationException">
    /// The configuration is not valid, a port is in use, or the server does not become the leader in time.
    /// </exception>
    public static async Task<PraetorTestServer> StartAsync(
        PraetorTestServerOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var server = new PraetorTestServer(options ?? new());
            try
            {
                await server.ListenAsync(cancellationToken).ConfigureAwait(false);
                await server
                    .WaitForNodeAsync()
                    .WaitAsync(server._startTimeout, cancellationToken)
                    .ConfigureAwait(false);
                return server;
            }
            catch (Exception failure)
            {
                await server.DisposeAsync().AsTask().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellationToken.ThrowIfCancellationRequested();
                if (attempt == AttemptsMax || !failure.Message.Contains("in use", StringComparison.Ordinal))
                {
                    throw new InvalidOperationException(
                        $"The test server did not start: {failure.Message}\n{server.Log}",
                        failure
                    );
                }
            }
        }
    }

    /// <summary>Stops the server and frees its ports.</summary>
    /// <exception cref="InvalidOperationException">The server had stopped by itself.</exception>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync().ConfigureAwait(false);
        _client.Dispose();
        await Completion.ConfigureAwait(false);
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        await Starting.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            Completion = RunAsync(started.SetResult);
            await Task.WhenAny(started.Task, Completion)
                .Unwrap()
                .WaitAsync(_startTimeout, cancellationToken)
                .ConfigureAwait(false);
        }
        finally
        {
            Starting.Release();
        }
    }

    private async Task RunAsync(Action started)
    {
        // The server's loops must not run on the SynchronizationContext of a test framework.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var assemblies = ServerAssemblies.Instance;
        assemblies.Failed += Fail;
        try
        {
            // The disposal of a timer whose callback has thrown never completes, so such a server is not waited for.
            await Task.WhenAny(assemblies.Run(_arguments, _log, started, _stopping.Token), _failed.Task)
                .Unwrap()
                .ConfigureAwait(false);
        }
        finally
        {
            assemblies.Failed -= Fail;
        }

        if (_failure is not null || !_stopping.IsCancellationRequested)
        {
            throw new InvalidOperationException($"The test server stopped by itself.\n{Log}", _failure);
        }
    }

    private void Fail(Exception unexpected)
    {
        _failure = unexpected;
        _failed.TrySetResult();
        _stopping.CancelAfter(TimeSpan.Zero);
    }

    /// <summary>A session needs the node with its check, which the leader registers.</summary>
    private async Task WaitForNodeAsync()
    {
        // Stale, because other reads pause for long before they look for a leader again.
        var query = new ListChecksOptions { Consistency = Consistency.Stale };
        while (true)
        {
            try
            {
                var checks = await _client.Health.ListChecksAsync(query, _stopping.Token).ConfigureAwait(false);
                if (checks.Value.Any(it => it.CheckId == "serfHealth"))
                {
                    return;
                }
            }
            catch (PraetorException early) when (early.StatusCode is not null)
            {
                // There is no leader yet, or it has not created the token.
            }

            await Task.Delay(TimeSpan.FromMilliseconds(5), _stopping.Token).ConfigureAwait(false);
        }
    }
}
