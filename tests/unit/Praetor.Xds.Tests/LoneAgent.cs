using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Agent.Membership;
using Praetor.Agent.Telemetry;
using Praetor.ServerCalls;
using Praetor.TestKit.Configuration;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Signing;

namespace Praetor.Xds.Tests;

/// <summary>
/// An agent that is the only member of its pool. With ACLs it denies by default, and it needs servers for every token
/// but its recovery token.
/// </summary>
internal sealed class LoneAgent : IAsyncDisposable
{
    public const string RecoverySecret = "recovery";

    private const string NodeId = "6b1d4f9e-0c52-4a7e-9d3b-0d9a6a3b2c11";

    private readonly AgentPools _pools;

    public LoneAgent(TimeProvider clock, IServerLink? servers, bool hasAcls, params string[] flags)
    {
        var config = new ScriptedMachine().Load(["-dev", .. flags]).Config!;
        _pools = new AgentPools(LonePool.Create("alpha", MemberTags.InDatacenter(config, NodeId), clock), Wan: null);
        var tokens = new TokenSeams
        {
            NodeName = "alpha",
            Datacenter = "dc1",
            Servers = servers!,
            ServersDatacenter = "dc1",
            AgentTokens = new AgentTokens(),
            Time = clock,
            Loggers = NullLoggerFactory.Instance,
        };
        var seams = new AgentSeams
        {
            Server = servers!,
            Tokens = new TokenResolver(
                new AclSettings { Enabled = hasAcls, DefaultPolicy = hasAcls ? "deny" : "allow" },
                tokens
            ),
            Pools = _pools,
            Disk = null,
            Probes = [],
            Commands = null!,
            Certificates = new SimulatedIssuer(),
            Time = clock,
            Random = new Random(1),
            Ids = new SeededIdSource(new Random(1)),
            Loggers = NullLoggerFactory.Instance,
            Telemetry = new AgentTelemetry(config.Telemetry, "machine", clock),
        };
        Agent = new LocalAgent(config, NodeId, seams);
        tokens.AgentTokens.Set(AgentTokenKind.AgentRecovery, RecoverySecret);
    }

    public LocalAgent Agent { get; }

    public ValueTask DisposeAsync() => _pools.DisposeAsync();
}
