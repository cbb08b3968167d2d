using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Subscriptions;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>
/// Computes how one log entry changes the instances of one terminating gateway, for the subscribers to a service's mesh
/// instances. Pure.
/// </summary>
internal sealed class GatewayChanges
{
    private readonly StateChange _state;
    private readonly ConfigEntry? _before;
    private readonly ConfigEntry? _after;

    private GatewayChanges(StateChange state, string name, IReadOnlyList<RecordWrite<CheckServiceNode>> writes)
    {
        _state = state;
        _before = state.Before.ConfigEntry(null, ConfigEntryKinds.TerminatingGateway, name).Value;
        _after = state.After.ConfigEntry(null, ConfigEntryKinds.TerminatingGateway, name).Value;
        Writes = [.. writes.Where(write => IsInstance(write.Before) || IsInstance(write.After))];

        // If no instance has changed, a config entry has. That change may have added or removed a destination.
        var hasWildcard = _after is not null && StateView.HasWildcard(_after);
        if (Writes.Count > 0 || !ReferenceEquals(_before, _after) || (hasWildcard && writes.Count == 0))
        {
            Services = null;
        }
        else if (hasWildcard)
        {
            Services = writes
                .Select(static write => (write.After ?? write.Before)?.Service?.Service ?? "")
                .Distinct(NameCase.Comparer);
        }
        else
        {
            Services = [];
        }

        bool IsInstance(CheckServiceNode? instance) =>
            instance?.Service is { Kind: ServiceKinds.TerminatingGateway, PeerName: "" } service
            && NameCase.Same(service.Service, name);
    }

    /// <summary>The changes of the gateway's own instances.</summary>
    public IReadOnlyList<RecordWrite<CheckServiceNode>> Writes { get; }

    /// <summary>The services that may be affected. Null means that any service may be affected.</summary>
    public IEnumerable<string>? Services { get; }

    /// <summary>Returns the changes of each gateway that has a config entry before or after the log entry.</summary>
    public static IEnumerable<GatewayChanges> In(
        StateChange state,
        IReadOnlyList<RecordWrite<CheckServiceNode>> writes
    ) =>
        state
            .Before.ConfigEntries(null, ConfigEntryKinds.TerminatingGateway)
            .Value.Concat(state.After.ConfigEntries(null, ConfigEntryKinds.TerminatingGateway).Value)
            .Select(static it => it.Name)
            .Distinct(NameCase.Comparer)
            .Select(name => new GatewayChanges(state, name, writes));

    public IEnumerable<InstanceChange> For(string service) =>
        (IfLinked(_state.Before, _before, service), IfLinked(_state.After, _after, service)) switch
        {
            (not null, not null) => Writes.Select(static write =>
                write.After is { Service.Kind: ServiceKinds.TerminatingGateway } after
                    ? new InstanceChange(after, IsGone: false)
                    // Before is not null: the write concerns the gateway, and After is not its instance.
                    : new InstanceChange(write.Before!, IsGone: true)
            ),
            ({ } old, null) => _state
                .Before.ListTerminatingInstances(old)
                .Select(static it => new InstanceChange(it, IsGone: true)),
            (null, { } present) => _state
                .After.ListTerminatingInstances(present)
                .Select(static it => new InstanceChange(it, IsGone: false)),
            _ => [],
        };

    private static ConfigEntry? IfLinked(StateView view, ConfigEntry? gateway, string service) =>
        gateway is not null && view.IsLinked(gateway, service) ? gateway : null;
}
