using Praetor.Agent.Local;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <param name="ReplacesChecks">Whether to remove checks of the service that are not in the definition.</param>
internal sealed record ServiceRequest(ServiceDefinition Definition, EntrySource Source, bool ReplacesChecks);

/// <summary>The changes that a <see cref="ServiceRequest"/> will make. A rejected request makes none.</summary>
internal sealed record ServicePlan
{
    public RegistrationFault? Fault { get; init; }

    /// <summary>The service, and then its sidecar if it has one.</summary>
    public List<ServiceEntry> Services { get; } = [];

    public List<CheckEntry> Checks { get; } = [];

    public List<string> RemovedCheckIds { get; } = [];

    /// <summary>The IDs of all services and checks that it changes.</summary>
    public IEnumerable<string> Ids =>
        Services
            .Select(static it => it.Service.ID)
            .Concat(Checks.Select(static it => it.Check.CheckID))
            .Concat(RemovedCheckIds);
}
