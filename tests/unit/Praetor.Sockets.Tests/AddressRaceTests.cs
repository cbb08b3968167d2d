using System.Net;
using System.Net.Sockets;
using Xunit;

namespace Praetor.Sockets.Tests;

public sealed class AddressRaceTests : IDisposable
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Long = TimeSpan.FromHours(1);

    private readonly CancellationTokenSource _caller = new(TimeSpan.FromMinutes(1));
    private readonly Socket _winner = new(SocketType.Stream, ProtocolType.Tcp);
    private readonly Socket _late = new(SocketType.Stream, ProtocolType.Tcp);

    [Theory]
    [InlineData(AddressFamily.InterNetworkV6, "::1 10.0.0.1 ::2 10.0.0.2 ::3")]
    [InlineData(AddressFamily.InterNetwork, "10.0.0.1 ::1 10.0.0.2 ::2 ::3")]
    public void Families_alternate(AddressFamily first, string expected)
    {
        var resolved = "::1 ::2 ::3 10.0.0.1 10.0.0.2".Split(' ').Select(IPAddress.Parse);

        Assert.Equal(expected.Split(' ').Select(IPAddress.Parse), AddressRace.Interleave(resolved, first));
    }

    [Fact]
    public async Task Silent_addresses_do_not_hide_a_later_address() =>
        Assert.Same(_winner, await RaceAsync(Short, SilentAsync, SilentAsync, AcceptAsync));

    [Fact]
    public async Task Failure_starts_the_next_attempt_without_the_delay() =>
        Assert.Same(_winner, await RaceAsync(Long, RejectAsync, AcceptAsync));

    [Fact]
    public async Task Prompt_connection_prevents_further_attempts() =>
        Assert.Same(_winner, await RaceAsync(Long, AcceptAsync, static _ => throw new InvalidOperationException()));

    [Fact]
    public async Task Slow_address_still_wins_after_the_next_attempt_has_started()
    {
        var slow = new TaskCompletionSource<Socket>();

        Assert.Same(_winner, await RaceAsync(Short, slow.Task.WaitAsync, SecondAsync));

        Task<Socket> SecondAsync(CancellationToken cancelled)
        {
            slow.SetResult(_winner);
            return SilentAsync(cancelled);
        }
    }

    [Fact]
    public async Task Connection_that_loses_the_race_is_closed()
    {
        Assert.Same(_winner, await RaceAsync(Short, AcceptWhenCancelledAsync, AcceptAsync));

        Assert.True(_late.SafeHandle.IsClosed);
        Assert.False(_winner.SafeHandle.IsClosed);
    }

    [Fact]
    public async Task Cancellation_leaves_no_connection_open()
    {
        var race = RaceAsync(Long, AcceptWhenCancelledAsync, SilentAsync);
        _caller.Cancel();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => race);
        Assert.True(_late.SafeHandle.IsClosed);
    }

    [Fact]
    public async Task Error_is_that_of_the_first_address()
    {
        var unreachable = Task.FromException<Socket>(new SocketException((int)SocketError.NetworkUnreachable));

        var failure = await Assert.ThrowsAsync<SocketException>(() => RaceAsync(Long, RejectAsync, _ => unreachable));

        Assert.Equal(SocketError.ConnectionRefused, failure.SocketErrorCode);
    }

    public void Dispose()
    {
        _caller.Dispose();
        _winner.Dispose();
        _late.Dispose();
    }

    private Task<Socket> RaceAsync(TimeSpan delay, params Func<CancellationToken, Task<Socket>>[] attempts)
    {
        var addresses = attempts.Select(static (_, n) => new IPAddress(n)).ToList();
        return AddressRace.RunAsync(
            addresses,
            (address, cancelled) => attempts[addresses.IndexOf(address)](cancelled),
            delay,
            _caller.Token
        );
    }

    private Task<Socket> AcceptAsync(CancellationToken cancelled) => Task.FromResult(_winner);

    private Task<Socket> AcceptWhenCancelledAsync(CancellationToken cancelled)
    {
        var accepted = new TaskCompletionSource<Socket>();
        cancelled.Register(() => accepted.SetResult(_late));
        return accepted.Task;
    }

    private static Task<Socket> SilentAsync(CancellationToken cancelled) =>
        new TaskCompletionSource<Socket>().Task.WaitAsync(cancelled);

    private static Task<Socket> RejectAsync(CancellationToken cancelled) =>
        Task.FromException<Socket>(new SocketException((int)SocketError.ConnectionRefused));
}
