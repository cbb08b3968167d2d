using System.Diagnostics.Metrics;

namespace Praetor.Agent.AntiEntropy;

/// <summary>Counts the anti-entropy requests that ACLs denied. Thread-safe.</summary>
/// <param name="meter">Its factory disposes it.</param>
internal sealed class SyncMetrics(Meter meter)
{
    private readonly Counter<long> _node = meter.CreateCounter<long>(
        "acl.blocked.node.registration",
        "{request}",
        "Node registrations that ACLs denied"
    );
    private readonly Counter<long> _service = meter.CreateCounter<long>(
        "acl.blocked.service.registration",
        "{request}",
        "Service registrations that ACLs denied"
    );
    private readonly Counter<long> _check = meter.CreateCounter<long>(
        "acl.blocked.check.registration",
        "{request}",
        "Check registrations that ACLs denied"
    );
    private readonly Counter<long> _serviceRemoval = meter.CreateCounter<long>(
        "acl.blocked.service.deregistration",
        "{request}",
        "Service deregistrations that ACLs denied"
    );
    private readonly Counter<long> _checkRemoval = meter.CreateCounter<long>(
        "acl.blocked.check.deregistration",
        "{request}",
        "Check deregistrations that ACLs denied"
    );

    public void Denied(SyncStep step) => ChooseCounter(step).Add(1);

    private Counter<long> ChooseCounter(SyncStep step) =>
        step switch
        {
            SyncStep.Register { Service: not null } => _service,
            SyncStep.Register { Checks.Count: > 0 } => _check,
            SyncStep.RemoveService or SyncStep.Withdraw => _serviceRemoval,
            SyncStep.RemoveCheck => _checkRemoval,
            _ => _node,
        };
}
