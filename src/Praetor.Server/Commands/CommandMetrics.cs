using System.Diagnostics.Metrics;
using Praetor.Foundation.Diagnostics;
using Praetor.Model.Operations;

namespace Praetor.Server.Commands;

/// <summary>
/// Measures how long the state machine takes for an entry of the log, by type. Called by the apply loop only.
/// </summary>
internal sealed class CommandMetrics
{
    private static readonly (string Name, string What, MessageType[] Types)[] Series =
    [
        ("fsm.register", "registrations", [MessageType.Register]),
        ("fsm.deregister", "deregistrations", [MessageType.Deregister]),
        ("fsm.kvs", "KV writes", [MessageType.Kvs]),
        ("fsm.session", "sessions", [MessageType.Session]),
        ("fsm.tombstone", "the removal of tombstones", [MessageType.Tombstone]),
        ("fsm.coordinate.batch-update", "a batch of coordinates", [MessageType.CoordinateBatchUpdate]),
        ("fsm.prepared-query", "prepared queries", [MessageType.PreparedQuery]),
        ("fsm.txn", "transactions", [MessageType.Txn]),
        ("fsm.autopilot", "the configuration of autopilot", [MessageType.Autopilot]),
        ("fsm.system_metadata", "system metadata", [MessageType.SystemMetadata]),
        ("fsm.intention", "intentions", [MessageType.Intention]),
        ("fsm.ca", "the certificate authority", [MessageType.ConnectCA]),
        ("fsm.ca.leaf", "certificate serial numbers", [MessageType.ConnectCALeaf]),
        ("fsm.config_entry", "config entries", [MessageType.ConfigEntry]),
        ("fsm.acl", "legacy ACLs", [MessageType.LegacyAcl]),
        (
            "fsm.acl.token",
            "ACL tokens",
            [MessageType.AclBootstrap, MessageType.AclTokenSet, MessageType.AclTokenDelete]
        ),
        ("fsm.acl.policy", "ACL policies", [MessageType.AclPolicySet, MessageType.AclPolicyDelete]),
        ("fsm.acl.role", "ACL roles", [MessageType.AclRoleSet, MessageType.AclRoleDelete]),
        ("fsm.acl.bindingrule", "ACL binding rules", [MessageType.AclBindingRuleSet, MessageType.AclBindingRuleDelete]),
        ("fsm.acl.authmethod", "ACL auth methods", [MessageType.AclAuthMethodSet, MessageType.AclAuthMethodDelete]),
        (
            "fsm.peering",
            "peerings",
            [
                MessageType.PeeringWrite,
                MessageType.PeeringDelete,
                MessageType.PeeringTerminateByID,
                MessageType.PeeringTrustBundleWrite,
                MessageType.PeeringTrustBundleDelete,
                MessageType.PeeringSecretsWrite,
            ]
        ),
    ];

    private readonly Histogram<double>[] _durations = new Histogram<double>[byte.MaxValue + 1];
    private readonly TimeProvider _time;
    private readonly Histogram<double> _persisted;
    private string? _operation;

    public CommandMetrics(Meter meter, string datacenter, TimeProvider time)
    {
        _time = time;
        _persisted = meter.CreateHistogram<double>(
            "fsm.persist",
            "s",
            "How long it took to write the state to a snapshot"
        );
        Array.Fill(_durations, Create("praetor.fsm.other", "entries of another type"));
        _durations[(byte)MessageType.FederationState] = Create(
            $"fsm.federation_state.{datacenter}",
            "federation states"
        );
        foreach (var (name, what, types) in Series)
        {
            var duration = Create(name, what);
            Array.ForEach(types, type => _durations[(byte)type] = duration);
        }

        Histogram<double> Create(string name, string what) =>
            meter.CreateHistogram<double>(name, "s", $"How long the state machine took for {what}");
    }

    /// <summary>The clock by which entries are measured. Nothing that is stored may depend on it.</summary>
    public TimeProvider Time => _time;

    /// <summary>Measures the time until it is disposed.</summary>
    public Application Begin(MessageType type)
    {
        _operation = null;
        return new Application(this, type, _time.GetTimestamp());
    }

    /// <summary>Measures the time for writing the state to a snapshot. Thread-safe.</summary>
    public TimedSection Persistence() => new(_persisted, _time);

    /// <summary>Sets the label <c>op</c> for the command that is being measured.</summary>
    public void Operation(string name) => _operation = name;

    private void End(MessageType type, TimeSpan took)
    {
        if (_operation is null)
        {
            _durations[(byte)type].Record(took.TotalSeconds);
        }
        else
        {
            _durations[(byte)type].Record(took.TotalSeconds, KeyValuePair.Create<string, object?>("op", _operation));
        }
    }

    /// <summary>Measures one command until it is disposed.</summary>
    public readonly struct Application(CommandMetrics metrics, MessageType type, long began) : IDisposable
    {
        public void Dispose() => metrics.End(type, metrics._time.GetElapsedTime(began));
    }
}
