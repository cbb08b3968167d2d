using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Xunit;

namespace Praetor.Sockets.Tests;

/// <summary>The resolver of these tests blocks for names that start with "silent", until the test lets it respond.</summary>
public sealed class NameLookupsTests : IDisposable
{
    private readonly ManualResetEventSlim _responds = new();
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(1));
    private readonly ConcurrentQueue<(string Name, bool IsOnPool)> _lookups = new();

    [Fact]
    public async Task Silent_names_use_no_thread_of_the_pool_and_delay_no_other_name()
    {
        var names = Create(threadsMax: 101);
        var silent = Enumerable.Range(0, 100).Select(n => ResolveAsync(names, $"silent{n}")).ToList();

        Assert.Equal([IPAddress.Loopback], await ResolveAsync(names, "healthy"));

        _responds.Set();
        await Task.WhenAll(silent);
        Assert.Equal(101, _lookups.Count(static it => !it.IsOnPool));
    }

    [Fact]
    public async Task Caller_that_tries_again_after_its_timeout_joins_the_running_lookup()
    {
        var names = Create(threadsMax: 2);
        using var timeout = new CancellationTokenSource();
        var first = names.ResolveAsync("silent", timeout.Token).AsTask();
        timeout.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);

        var second = ResolveAsync(names, "silent");
        _responds.Set();

        Assert.Equal([IPAddress.Loopback], await second);
        Assert.Single(_lookups);
    }

    [Fact]
    public async Task Name_waits_while_all_threads_are_busy_but_an_address_does_not()
    {
        var names = Create(threadsMax: 1);
        var silent = ResolveAsync(names, "silent");
        using var timeout = new CancellationTokenSource();
        var abandoned = names.ResolveAsync("abandoned", timeout.Token).AsTask();
        var waiting = ResolveAsync(names, "waiting");

        Assert.Equal([IPAddress.IPv6Loopback], await ResolveAsync(names, "[::1]"));
        timeout.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => abandoned);
        _responds.Set();
        await Task.WhenAll(silent, waiting);

        Assert.Equal(["silent", "waiting"], _lookups.Select(static it => it.Name));
    }

    [Theory]
    [InlineData("unknown")]
    [InlineData("too-long")]
    [InlineData("no-address")]
    public async Task Failure_is_a_socket_error_that_frees_its_thread_and_is_not_cached(string name)
    {
        var names = Create(threadsMax: 1);

        await Assert.ThrowsAsync<SocketException>(() => ResolveAsync(names, name));
        await Assert.ThrowsAsync<SocketException>(() => ResolveAsync(names, name));

        Assert.Equal(2, _lookups.Count);
    }

    [Theory]
    [InlineData("127.0.0.010")]
    [InlineData("0x7f.1")]
    public Task Malformed_address_is_an_unknown_name(string name) =>
        Assert.ThrowsAsync<SocketException>(() => ResolveAsync(NameLookups.Shared, name));

    public void Dispose()
    {
        _responds.Set();
        _deadline.Dispose();
    }

    private NameLookups Create(int threadsMax) => new(Resolve, new SemaphoreSlim(threadsMax));

    private Task<IReadOnlyList<IPAddress>> ResolveAsync(NameLookups names, string name) =>
        names.ResolveAsync(name, _deadline.Token).AsTask();

    private IPAddress[] Resolve(string name)
    {
        _lookups.Enqueue((name, Thread.CurrentThread.IsThreadPoolThread));
        if (name.StartsWith("silent", StringComparison.Ordinal))
        {
            _responds.Wait();
        }

        return name switch
        {
            "unknown" => throw new SocketException((int)SocketError.HostNotFound),
            "too-long" => throw new ArgumentOutOfRangeException(nameof(name)),
            "no-address" => [],
            _ => [IPAddress.Loopback],
        };
    }
}
