using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>
/// Compares the containers' desired services with the agent's services, and computes the requests that bring the agent
/// in sync.
/// </summary>
internal sealed record Comparison
{
    public required KnownContainers Containers { get; init; }

    public required ServiceOptions Options { get; init; }

    public required Machine Machine { get; init; }

    /// <summary>The agent's services, by their IDs.</summary>
    public required IReadOnlyDictionary<string, AgentService> Services { get; init; }

    /// <summary>The agent's checks, by their IDs.</summary>
    public required IReadOnlyDictionary<string, HealthCheck> Checks { get; init; }

    /// <summary>Whether to replace or remove the services that gliderlabs/registrator has left behind.</summary>
    public bool TakesOver { get; init; }

    /// <summary>Whether to remove also the services that <c>-deregister</c> keeps.</summary>
    public bool CleansUp { get; init; }

    /// <summary>Whether to report unchanged health statuses too, which renews the TTL of their checks.</summary>
    public bool Renews { get; init; }

    private Ownership Ownership => new(Machine, Containers);

    /// <summary>
    /// Returns the requests in sending order, starting with the removal of unwanted services. The notes are log lines
    /// that explain, for example, why a port was ignored.
    /// </summary>
    public (List<ServiceChange> Changes, List<string> Notes) At(TimeSpan now)
    {
        var wanted = new WantedServices(Containers, Options, Machine, now);
        List<ServiceChange> changes =
        [
            .. from held in Services.Values
            where !wanted.ById.ContainsKey(held.ID) && IsToRemove(held)
            select new ServiceChange.Deregister(held.ID, Container.Shorten(ServiceMark.Find(held)?.Container ?? "-")),
        ];
        foreach (var service in wanted.ById.Values)
        {
            var held = Services.GetValueOrDefault(service.Id);
            if (held is null || Ownership.MayReplace(held, service, TakesOver))
            {
                changes.AddRange(PlanChanges(service, held));
            }
            else
            {
                wanted.Notes.Add($"ignored: {service.Container} the service {service.Id} belongs to another program");
            }
        }

        return (changes, wanted.Notes);
    }

    private bool IsToRemove(AgentService held)
    {
        if (ServiceMark.Find(held) is not { } mark)
        {
            return TakesOver && Ownership.IsLeftBehind(held) && !Keeps(null);
        }

        return Ownership.Owns(mark) && !Containers.IsUnread(mark.Container) && !Keeps(Containers.Find(mark.Container));
    }

    private bool Keeps(Container? container) =>
        !CleansUp
        && container is not { IsRunning: true }
        && Options.Deregistration switch
        {
            Deregistration.Never => true,
            Deregistration.OnSuccess => container is { ExitCode: >= 1 and <= 127 },
            _ => false,
        };

    private IEnumerable<ServiceChange> PlanChanges(WantedService service, AgentService? held)
    {
        var check = held is null ? null : Checks.GetValueOrDefault(ServiceChange.FormatCheckId(service.Id));
        var mark = held is null ? null : ServiceMark.Find(held);
        var isSame = held is not null && service.IsSameAs(held) && (service.Check is null || check is not null);
        if (!isSame)
        {
            var isOtherContainer = mark is not null && Container.Shorten(mark.Container) != service.Container;
            if (check is not null && (isOtherContainer || (service.Check is null && mark is { HasCheck: true })))
            {
                // Deregister first, because registering again would keep the old check or its status.
                yield return new ServiceChange.Deregister(service.Id, service.Container);
                check = null;
            }

            yield return new ServiceChange.Register(service.Id, service.Container, service.Definition(check?.Status));
        }

        if (service.Check?.Result is { } result && (Renews || !isSame || check?.Output != result.Output))
        {
            yield return new ServiceChange.Report(service.Id, service.Container, result);
        }
    }
}
