using Microsoft.Extensions.Logging;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Adds and removes services with their checks. For the registrar alone: one call after another.</summary>
internal sealed class ServiceRegistrations(
    LocalState local,
    CheckRunner runner,
    CheckRegistrations checks,
    DefinitionFiles? files,
    RegistrationSettings settings,
    ILogger logger
)
{
    /// <summary>Adds a service, and the sidecar its definition asks for.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="source">Where it comes from.</param>
    /// <param name="replaceChecks">Whether to remove checks of the service that are not in the definition.</param>
    /// <param name="before">The view whose checks' results are kept.</param>
    /// <returns>Why it was refused; null if it was added.</returns>
    public async ValueTask<RegistrationFault?> AddWithSidecarAsync(
        ServiceDefinition definition,
        EntrySource source,
        bool replaceChecks,
        LocalView before
    )
    {
        var (fault, sidecar) = Validate(definition, source, local.View);
        if (fault is not null)
        {
            return fault;
        }

        MeshNames.Warn(logger, ServiceDefinitions.ServiceOf(sidecar ?? definition));
        await AddAsync(definition, source, replaceChecks, before, isSidecar: false);
        if (sidecar is not null)
        {
            await AddAsync(sidecar, source, replaceChecks, before, isSidecar: true);
        }

        return null;
    }

    /// <summary>The view that adding a service of a configuration file would result in. Changes nothing.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="view">The view before.</param>
    /// <returns>
    /// Why the service would be refused, or null; and the view with it and its sidecar, but without their checks.
    /// </returns>
    public (RegistrationFault? Fault, LocalView View) Preview(ServiceDefinition definition, LocalView view)
    {
        var (fault, sidecar) = Validate(definition, EntrySource.File, view);
        if (fault is not null)
        {
            return (fault, view);
        }

        var with = view.With(PreviewOf(definition));
        return (null, sidecar is null ? with : with.With(PreviewOf(sidecar)));
    }

    /// <summary>Adds a service that was read from disk.</summary>
    public void AddPersisted(ServiceEntry entry) => local.Change(view => view.With(WithProxy(entry)));

    /// <summary>Sets the weights of a service and of its sidecar, by which the mesh balances.</summary>
    /// <returns>Why it was refused; null if the weights are set.</returns>
    public async ValueTask<RegistrationFault?> SetWeightsAsync(string id, Weights? weights)
    {
        if (ServiceRules.FaultOfWeights(weights) is { } fault)
        {
            return RegistrationFault.Invalid($"Invalid Weights: {fault}");
        }

        if (local.View.Service(id) is not { } entry)
        {
            return RegistrationFault.UnknownService(id);
        }

        // The file has the proxy as it was registered, without what configuration entries add.
        var proxy = entry.RegisteredProxy ?? entry.Service.Proxy;
        await PersistAsync(entry with { Service = entry.Service with { Weights = weights, Proxy = proxy } });
        local.Change(view =>
            view.Service(id) is { } now
                ? view.With(now with { Service = now.Service with { Weights = weights }, IsInSync = false })
                : view
        );
        return local.View.Service(Sidecars.IdOf(id)) is { Service.LocallyRegisteredAsSidecar: true }
            ? await SetWeightsAsync(Sidecars.IdOf(id), weights)
            : null;
    }

    /// <summary>Removes a service with its checks and its sidecar.</summary>
    /// <returns>Why it was refused; null if it was removed.</returns>
    public RegistrationFault? Remove(string id)
    {
        if (local.View.Service(id) is null)
        {
            return RegistrationFault.UnknownService(id);
        }

        RemoveAlone(id);
        if (local.View.Service(Sidecars.IdOf(id)) is { Service.LocallyRegisteredAsSidecar: true })
        {
            RemoveAlone(Sidecars.IdOf(id));
        }

        return null;
    }

    private static ServiceEntry PreviewOf(ServiceDefinition definition) =>
        new()
        {
            Service = ServiceDefinitions.ServiceOf(definition),
            Token = definition.Token,
            Source = EntrySource.File,
        };

    /// <summary>
    /// Validates a service against a view. Returns why it is refused, or null and its sidecar, if it has one.
    /// </summary>
    private (RegistrationFault? Fault, ServiceDefinition? Sidecar) Validate(
        ServiceDefinition definition,
        EntrySource source,
        LocalView view
    )
    {
        ServiceDefinition? sidecar = null;
        if (definition.Connect?.SidecarService is { } wanted)
        {
            if (ServiceRules.FaultOfChecks(wanted, "Invalid check in sidecar_service: ") is { } invalid)
            {
                return (invalid, null);
            }

            if (Sidecars.PortOf(definition, view, settings) is not { } port)
            {
                return (
                    RegistrationFault.Invalid("Invalid SidecarService: none left of the configured sidecar port range"),
                    null
                );
            }

            sidecar = Sidecars.DefinitionOf(definition, wanted, port);
            // As in Consul, an agent starts with a proxy of its files that the servers will refuse.
            if (
                source == EntrySource.Api
                && ServiceKindRules.FaultsOf(ServiceDefinitions.ServiceOf(sidecar)) is { Count: > 0 } faults
            )
            {
                return (RegistrationFault.Invalid($"Failed Validation: {MultiError.Format(faults)}"), null);
            }

            if (FaultOfChecks(sidecar, source) is { } refused)
            {
                return (refused, null);
            }
        }

        return (FaultOfChecks(definition, source), sidecar);
    }

    private async ValueTask AddAsync(
        ServiceDefinition definition,
        EntrySource source,
        bool replaceChecks,
        LocalView before,
        bool isSidecar
    )
    {
        var service = ServiceDefinitions.ServiceOf(definition) with { LocallyRegisteredAsSidecar = isSidecar };
        var previous = before.Service(service.ID);
        var entry = new ServiceEntry
        {
            Service = service,
            Token = definition.Token,
            Source = source,
            IsInSync = previous is { IsInSync: true } && previous.Service.SameContent(service),
        };
        var entries = CheckEntries(definition, service, source, before);

        // 1. Persist them before the client gets its answer. The service last: after a crash in between there are
        //    checks without a service, which are deleted at the next start, and not a service that passes because it has no
        //    checks.
        foreach (var check in entries)
        {
            await checks.PersistAsync(check);
        }

        await PersistAsync(entry);
        entry = WithProxy(entry);

        // 2. Change the local state in one step, so that one request to the catalog contains the service and its
        //    checks.
        local.Change(view => entries.Aggregate(view.With(entry), static (rest, check) => rest.With(check)));

        // 3. Remove old checks and schedule the new ones.
        if (replaceChecks)
        {
            var named = entries.Select(static check => check.Check.CheckID).ToHashSet(StringComparer.Ordinal);
            foreach (var gone in local.View.ChecksOf(service.ID).Where(it => !named.Contains(it.Check.CheckID)))
            {
                checks.Remove(gone.Check.CheckID);
            }
        }

        foreach (var check in entries)
        {
            runner.Start(check);
        }
    }

    /// <summary>The entry of a proxy or gateway waits until it is known what configuration entries say about it.</summary>
    private ServiceEntry WithProxy(ServiceEntry entry) =>
        settings.MergesCentralConfig && CentralConfig.AppliesTo(entry.Service.Kind)
            ? entry with
            {
                // A copy, because LocalView recognizes a new registration by another object, even if its content is equal.
                RegisteredProxy = entry.Service.Proxy with
                { },
                AwaitsCentralConfig = true,
                IsInSync = false,
            }
            : entry;

    private List<CheckEntry> CheckEntries(
        ServiceDefinition definition,
        NodeService service,
        EntrySource source,
        LocalView before
    )
    {
        var types = ServiceDefinitions.ChecksOf(definition);
        var entries = new List<CheckEntry>(types.Count);
        for (var i = 0; i < types.Count; i++)
        {
            var check = CheckDefinitions.CheckOf(types[i], settings.NodeName, service, types.Count == 1 ? 0 : i + 1);
            entries.Add(
                checks.EntryOf(
                    checks.WithPersistedState(check, types[i]),
                    types[i],
                    definition.Token,
                    source,
                    before.Check(check.CheckID)
                )
            );
        }

        return entries;
    }

    private async ValueTask PersistAsync(ServiceEntry entry)
    {
        if (files is not null && entry.Source == EntrySource.Api)
        {
            await files.SaveAsync(
                entry.Service.ID,
                new PersistedService
                {
                    Token = entry.Token,
                    Service = entry.Service,
                    Source = "remote",
                    LocallyRegisteredAsSidecar = entry.Service.LocallyRegisteredAsSidecar,
                }
            );
        }
    }

    private void RemoveAlone(string id)
    {
        // The service first, for the reason for which it is persisted last.
        files?.DeleteService(id);
        foreach (var check in local.View.ChecksOf(id))
        {
            files?.DeleteCheck(check.Check.CheckID);
            runner.Stop(check.Check.CheckID);
        }

        local.Change(view => view.WithoutService(id));
    }

    private RegistrationFault? FaultOfChecks(ServiceDefinition definition, EntrySource source) =>
        ServiceDefinitions
            .ChecksOf(definition)
            .Select(type => checks.FaultOf(type, source))
            .FirstOrDefault(static fault => fault is not null);
}
