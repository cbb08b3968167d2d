using Grpc.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Agent.Telemetry;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Signing;
using Praetor.Xds.Delta;
using Praetor.Xds.Resources;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

/// <summary>The proxy sends one request with the recovery token. No loop runs, so no server is called and nothing is sent.</summary>
public sealed class ProxyStreamTests : IAsyncStreamReader<DeltaRequest>
{
    private const string NodeId = "6b1d4f9e-0c52-4a7e-9d3b-0d9a6a3b2c11";
    private const string Secret = "recovery";

    private readonly TimerClock _clock = new();
    private int _reads;

    DeltaRequest IAsyncStreamReader<DeltaRequest>.Current =>
        new()
        {
            TypeUrl = ResourceType.Cluster.Url(),
            Node = new() { Id = "p" },
        };

    /// <summary>Bug: sixty streams of one large proxy took all threads, and the cluster lost its leader.</summary>
    [Theory]
    [InlineData(0, true)]
    [InlineData(60, false)]
    public async Task Stream_waits_for_a_turn_after_its_token_has_used_much_time(int seconds, bool isServedAtOnce)
    {
        var ended = TestContext.Current.CancellationToken;
        await using var pools = new AgentPools(
            LonePool.Of("alpha", MemberTags.InDatacenter(Config(), NodeId), _clock),
            Wan: null
        );
        var server = ServerOf(pools);
        await server.Turns.RunAsync("xDS", Secret, TimeSpan.FromSeconds(seconds), Work, ended);
        using var stream = new ProxyStream(server, Secret);

        // On this scheduler, work that was put off begins only after the status is read.
        var (running, status) = await new TaskFactory(
            new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler
        ).StartNew(() => (stream.RunAsync(this, responses: null!, ended), stream.Status), ended);
        await running;

        Assert.Equal(isServedAtOnce, status is not null);
        Assert.Equal("p", stream.Status?.ID);

        ValueTask Work(TimeSpan time)
        {
            _clock.Advance(time);
            return ValueTask.CompletedTask;
        }
    }

    Task<bool> IAsyncStreamReader<DeltaRequest>.MoveNext(CancellationToken cancellationToken) =>
        Task.FromResult(_reads++ == 0);

    private static Configuration.AgentConfig Config() => new ScriptedMachine().Load("-dev").Config!;

    private XdsServer ServerOf(AgentPools pools)
    {
        var tokens = new TokenSeams
        {
            NodeName = "alpha",
            Datacenter = "dc1",
            Servers = null!,
            ServersDatacenter = "dc1",
            AgentTokens = new AgentTokens(),
            Time = _clock,
            Loggers = NullLoggerFactory.Instance,
        };
        var seams = new AgentSeams
        {
            Server = null!,
            Tokens = new TokenResolver(new AclSettings { Enabled = true }, tokens),
            Pools = pools,
            Disk = null,
            Probes = [],
            Commands = null!,
            Certificates = new SimulatedIssuer(),
            Time = _clock,
            Random = new Random(1),
            Ids = new SeededIdSource(new Random(1)),
            Loggers = NullLoggerFactory.Instance,
            Telemetry = new AgentTelemetry(Config().Telemetry, "machine", _clock),
        };
        var agent = new LocalAgent(Config(), NodeId, seams);
        tokens.AgentTokens.Set(AgentTokenKind.AgentRecovery, Secret);
        return new XdsServer(
            agent,
            new XdsSeams
            {
                CountProxies = null,
                MemoryBytes = 1 << 30,
                HasIPv6 = false,
                Time = _clock,
                Random = seams.Random,
                Loggers = seams.Loggers,
            }
        );
    }
}
