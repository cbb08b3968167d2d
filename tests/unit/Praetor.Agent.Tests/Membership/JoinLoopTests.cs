using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Membership;
using Praetor.Foundation.Text;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Pools;
using Xunit;
using PoolWorld = Praetor.TestKit.Pools.PoolWorld;

namespace Praetor.Agent.Tests.Membership;

public sealed class JoinLoopTests : IDisposable
{
    private static readonly GoDuration Pause = GoDuration.FromSeconds(30);

    private readonly PoolWorld _world = new(seed: 7);
    private readonly LogRecorder _log = new();
    private readonly Queue<Func<IReadOnlyList<string>>> _discovered = new();
    private readonly List<string> _gaveUp = [];

    [Fact]
    public void Join_succeeds_when_one_of_several_addresses_responds() =>
        _world.Run(async world =>
        {
            var (one, other) = (world.Start(1), world.Start(2));
            await RunAsync(one, new JoinSettings([At(9), At(2)], Pause, 0));

            Assert.Equal((2, 2), (one.Alive, other.Alive));
            Assert.Equal("Join LAN completed. Synced with 1 initial agents", _log.Lines[^1].Text);
        });

    [Fact]
    public void Join_is_retried_until_the_other_member_has_started() =>
        _world.Run(async world =>
        {
            var one = world.Start(1);
            var joined = RunAsync(one, new JoinSettings([At(2)], Pause, 0));
            await world.PassAsync(TimeSpan.FromSeconds(45));
            Assert.False(joined.IsCompleted);

            world.Start(2);
            var began = world.World.Now;
            await joined;
            Assert.InRange(world.World.Now - began, TimeSpan.Zero, TimeSpan.FromSeconds(31));
            Assert.Equal(2, one.Alive);
            Assert.Contains(_log.Lines, static it => it.Text.Contains("will retry", StringComparison.Ordinal));
        });

    [Fact]
    public void Host_name_is_resolved_again_for_each_attempt() =>
        _world.Run(async world =>
        {
            var (one, other) = (world.Start(1), world.Start(2));
            var joined = RunAsync(one, new JoinSettings([$"others:{other.Address.Port}"], Pause, 0));
            await world.PassAsync(TimeSpan.FromSeconds(1));
            one.Names.Set("others", IPAddress.Parse("10.0.0.2"));

            await joined;
            Assert.Equal(2, one.Alive);
        });

    [Fact]
    public void Agent_gives_up_after_the_last_failed_join_attempt() =>
        _world.Run(async world =>
        {
            var one = world.Start(1);
            await RunAsync(one, new JoinSettings([At(9)], Pause, 3));

            Assert.Equal(["agent: max join retry exhausted, exiting (LAN)"], _gaveUp);
            Assert.Equal(
                3,
                _log.Lines.Count(static it => it.Text.StartsWith("(LAN) joining", StringComparison.Ordinal))
            );
        });

    [Fact]
    public void Join_loop_without_addresses_does_nothing() =>
        _world.Run(async world =>
        {
            await RunAsync(world.Start(1), new JoinSettings([], Pause, 1));

            Assert.Empty(_gaveUp);
            Assert.Empty(_log.Lines);
        });

    [Fact]
    public void A_provider_is_asked_before_each_attempt_and_its_secrets_are_not_logged() =>
        _world.Run(async world =>
        {
            var (one, _) = (world.Start(1), world.Start(2));
            const string Entry = "provider=aws secret_access_key=hush tag_key=x";
            _discovered.Enqueue(() => throw new IOException("no answer"));
            _discovered.Enqueue(static () => []);
            _discovered.Enqueue(static () => [At(2)]);
            await RunAsync(one, new JoinSettings([Entry], Pause, 3));

            Assert.Equal(2, one.Alive);
            Assert.Contains(_log.Lines, static it => it.Text.Contains("error=no answer", StringComparison.Ordinal));
            Assert.Contains(_log.Lines, static it => it.Text.Contains("found no address", StringComparison.Ordinal));
            Assert.DoesNotContain(_log.Lines, static it => it.Text.Contains("hush", StringComparison.Ordinal));
        });

    /// <summary>Bug: an agent never found the servers that had replaced all servers that it knew.</summary>
    [Fact]
    public void Agent_joins_again_while_it_has_no_server_and_never_gives_up() =>
        _world.Run(async world =>
        {
            var members = await world.StartPoolAsync(2);
            var agent = members[0];
            var loop = CreateLoop(agent, new JoinSettings([At(3)], Pause, AttemptsMax: 1));
            agent.Run("rejoin", stopping => loop.RejoinAsync(() => agent.Alive == 1, stopping));
            await world.PassAsync(TimeSpan.FromMinutes(2));
            Assert.Empty(_log.Lines);

            await members[1].StopAsync();
            await world.PassAsync(TimeSpan.FromMinutes(3));
            var replacement = world.Start(3);

            await world.UntilAsync("the agent has joined the new server", () => replacement.Alive == 2);
            Assert.Empty(_gaveUp);
        });

    [Fact]
    public void Agent_that_has_left_does_not_join_again() =>
        _world.Run(async world =>
        {
            var agent = (await world.StartPoolAsync(2))[0];
            var loop = CreateLoop(agent, new JoinSettings([At(2)], Pause, 0));
            agent.Run("rejoin", stopping => loop.RejoinAsync(static () => true, stopping));

            await agent.Pool.LeaveAsync(CancellationToken.None);
            await world.PassAsync(TimeSpan.FromMinutes(2));

            Assert.Empty(_log.Lines);
        });

    public void Dispose() => _log.Dispose();

    private static string At(int number) => $"10.0.0.{number}:7946";

    private Task RunAsync(PoolMember member, JoinSettings settings) =>
        CreateLoop(member, settings).RunAsync(CancellationToken.None);

    private JoinLoop CreateLoop(PoolMember member, JoinSettings settings) =>
        new(
            member.Pool,
            "LAN",
            settings,
            (_, _) => Task.FromResult(_discovered.Dequeue()()),
            _world.World,
            _gaveUp.Add,
            _log.CreateLogger<JoinLoop>()
        );
}
