using Microsoft.Extensions.Logging;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Adds and removes services with their checks. Not thread-safe: only the registrar calls it.</summary>
internal sealed class ServiceRegistrations(
    LocalState local,
    CheckRunner runner,
    CheckRegistrations checks,
    DefinitionFiles? files,
    RegistrationSettings settings,
    ILogger logger
)
{
    /// <summary>
    /// Adds services with their sidecars and checks. It stops before the first request that changes the same service or
    /// check as an earlier request.
    /// </summary>
    /// <param name="requests">In the order of their arrival.</param>
    /// <param name="before">The view from which existing check results are carried over.</param>
    /// <returns>The error or null for each processed request. At least the first request is processed.</returns>
    /// <exception cref="StorageException">The disk fails, and none was added.</exception>
    public async ValueTask<IReadOnlyList<RegistrationFault?>> AddAsync(
        IReadOnlyList<ServiceRequest> requests,
        LocalView before
    )
    {
        var plans = IndependentPlans(requests, before);
        var addedServices = plans.SelectMany(static it => it.Services).ToList();
        var addedChecks = plans.SelectMany(static it => it.Checks).ToList();

        // 1. Persist the entries before they become visible.
        await (files?.SaveAsync(addedServices, addedChecks) ?? ValueTask.CompletedTask);

        // 2. Change the local state in one step, so that one round of anti-entropy sends all services, each with its
        //    checks. Checks that were registered separately get their service's new name and tags.
        local.Change(view =>
        {
            var added = addedChecks.Aggregate(
                With(view, addedServices),
                (rest, check) => CheckRegistrations.AddToView(rest, check, before)
            );
            var attached = addedServices.SelectMany(it => added.GetChecks(it.Service.ID));
            return DefinitionLoading.CopyServicesToChecks(added, attached);
        });

        // 3. Schedule the new checks and remove old ones.
        addedChecks.ForEach(runner.Start);
        return plans.ConvertAll(plan => plan.Fault ?? RemoveChecks(plan));
    }

    /// <summary>Validates a service from a configuration file, and computes the new view without applying it.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="view">The view before.</param>
    /// <returns>The error or null, and the view with the service and its sidecar, but without their checks.</returns>
    public (RegistrationFault? Fault, LocalView View) Preview(ServiceDefinition definition, LocalView view)
    {
        var (fault, sidecar) = Validate(definition, EntrySource.File, view);
        if (fault is not null)
        {
            return (fault, view);
        }

        var with = view.With(CreateEntry(definition, EntrySource.File, view, isSidecar: false));
        return (
            null,
            sidecar is null ? with : with.With(CreateEntry(sidecar, EntrySource.File, view, isSidecar: true))
        );
    }

    /// <summary>Adds a service that was read from disk.</summary>
    public void AddPersisted(ServiceEntry entry) => local.Change(view => view.With(WithProxy(entry)));

    /// <summary>Sets the weights of a service and of its sidecar. The mesh balances by the sidecar's weights.</summary>
    /// <returns>Why the change was rejected; null if the weights are set.</returns>
    public async ValueTask<RegistrationFault?> SetWeightsAsync(string id, Weights? weights)
    {
        if (weights?.ValidateRange() is { } fault)
        {
            return RegistrationFault.Invalid($"Invalid Weights: {fault}");
        }

        if (local.View.Service(id) is not { } entry)
        {
            return RegistrationFault.UnknownService(id);
        }

        // The file has the proxy as it was registered, without what config entries add.
        var proxy = entry.RegisteredProxy ?? entry.Service.Proxy;
        var persisted = entry with { Service = entry.Service with { Weights = weights, Proxy = proxy } };
        await (files?.SaveAsync([persisted], []) ?? ValueTask.CompletedTask);
        local.Change(view =>
            view.Service(id) is { } now
                ? view.With(now with { Service = now.Service with { Weights = weights }, IsInSync = false })
                : view
        );
        return local.View.Service(Sidecars.GetId(id)) is { Service.LocallyRegisteredAsSidecar: true }
            ? await SetWeightsAsync(Sidecars.GetId(id), weights)
            : null;
    }

    /// <summary>Removes a service with its checks and its sidecar.</summary>
    /// <returns>An error if the service does not exist; otherwise null.</returns>
    public RegistrationFault? Remove(string id)
    {
        if (local.View.Service(id) is null)
        {
            return RegistrationFault.UnknownService(id);
        }

        var sidecar = Sidecars.GetId(id);
        List<string> ids = local.View.Service(sidecar) is { Service.LocallyRegisteredAsSidecar: true }
            ? [id, sidecar]
            : [id];
        var checkIds = ids.SelectMany(local.View.GetChecks).Select(static it => it.Check.CheckID).ToList();
        if (files is not null)
        {
            // Delete the services first, so that a crash cannot leave a service that passes because it has no checks.
            ids.ForEach(files.DeleteService);
            checkIds.ForEach(files.DeleteCheck);
        }

        // Remove both services in one change. Otherwise the sidecar's alias check could fail in between, and its update
        // would allocate the virtual IP again.
        checkIds.ForEach(runner.Stop);
        local.Change(view => ids.Aggregate(view, static (rest, removed) => rest.WithoutService(removed)));
        return null;
    }

    /// <summary>Validates a service against a view. Returns either an error or the service's sidecar, if any.</summary>
    private (RegistrationFault? Fault, ServiceDefinition? Sidecar) Validate(
        ServiceDefinition definition,
        EntrySource source,
        LocalView view
    )
    {
        ServiceDefinition? sidecar = null;
        if (definition.Connect?.SidecarService is { } wanted)
        {
            if (ServiceRules.ValidateChecks(wanted, "Invalid check in sidecar_service: ") is { } invalid)
            {
                return (invalid, null);
            }

            if (Sidecars.ChoosePort(definition, view, settings) is not { } port)
            {
                return (
                    RegistrationFault.Invalid("Invalid SidecarService: none left of the configured sidecar port range"),
                    null
                );
            }

            sidecar = Sidecars.BuildDefinition(definition, wanted, port, settings.IsIPv6Node);
            // Only API requests are checked here. As in Consul, an agent starts even if the servers will reject a proxy
            // from its configuration files.
            if (
                source == EntrySource.Api
                && ServiceKindRules.ListFaults(ServiceDefinitions.ToService(sidecar)) is { Count: > 0 } faults
            )
            {
                return (RegistrationFault.Invalid($"Failed Validation: {MultiError.Format(faults)}"), null);
            }

            if (ValidateChecks(sidecar, source) is { } rejected)
            {
                return (rejected, null);
            }
        }

        return (ValidateChecks(definition, source), sidecar);
    }

    private List<ServicePlan> IndependentPlans(IReadOnlyList<ServiceRequest> requests, LocalView before)
    {
        var plans = new List<ServicePlan>();
        var changedIds = new HashSet<string>(StringComparer.Ordinal);
        var view = local.View;
        foreach (var request in requests)
        {
            var plan = BuildPlan(request, view, before);
            if (changedIds.Overlaps(plan.Ids))
            {
                break;
            }

            plans.Add(plan);
            changedIds.UnionWith(plan.Ids);
            // The next sidecar must not get one of these ports.
            view = With(view, plan.Services);
        }

        return plans;
    }

    private ServicePlan BuildPlan(ServiceRequest request, LocalView view, LocalView before)
    {
        var (fault, sidecar) = Validate(request.Definition, request.Source, view);
        var plan = new ServicePlan { Fault = fault };
        if (fault is not null)
        {
            return plan;
        }

        ServiceDefinition[] definitions = sidecar is null ? [request.Definition] : [request.Definition, sidecar];
        foreach (var definition in definitions)
        {
            var entry = CreateEntry(
                definition,
                request.Source,
                before,
                isSidecar: ReferenceEquals(definition, sidecar)
            );
            plan.Services.Add(entry);
            plan.Checks.AddRange(CheckEntries(definition, entry.Service, request.Source, before));
        }

        MeshNames.Warn(logger, plan.Services[^1].Service);
        if (request.ReplacesChecks)
        {
            var present = plan.Services.SelectMany(it => view.GetChecks(it.Service.ID));
            var named = plan.Checks.Select(static it => it.Check.CheckID);
            plan.RemovedCheckIds.AddRange(
                present.Select(static it => it.Check.CheckID).Except(named, StringComparer.Ordinal)
            );
        }

        return plan;
    }

    private static ServiceEntry CreateEntry(
        ServiceDefinition definition,
        EntrySource source,
        LocalView before,
        bool isSidecar
    )
    {
        var service = ServiceDefinitions.ToService(definition) with { LocallyRegisteredAsSidecar = isSidecar };
        return new ServiceEntry
        {
            Service = service,
            Token = definition.Token,
            Source = source,
            WithdrawnFor = before.Service(service.ID)?.WithdrawnFor,
            IsInSync =
                before.Service(service.ID) is { IsInSync: true, Rejection: "" } previous
                && previous.Service.SameContent(service),
        };
    }

    private RegistrationFault? RemoveChecks(ServicePlan plan)
    {
        try
        {
            plan.RemovedCheckIds.ForEach(checks.Remove);
            return null;
        }
        catch (StorageException broken)
        {
            // Only this client has to try again: the other registrations are complete.
            return RegistrationFault.Rejected(broken.Message);
        }
    }

    private LocalView With(LocalView view, List<ServiceEntry> services) =>
        services.Aggregate(view, (rest, entry) => rest.With(WithProxy(entry)));

    /// <summary>Holds back the sync of a proxy or gateway until its central configuration is known.</summary>
    private ServiceEntry WithProxy(ServiceEntry entry) =>
        settings.MergesCentralConfig && CentralConfig.AppliesTo(entry.Service.Kind)
            ? entry with
            {
                // Make a copy, because LocalView detects a new registration by reference.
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
        var types = ServiceDefinitions.GetChecks(definition);
        var entries = new List<CheckEntry>(types.Count);
        for (var i = 0; i < types.Count; i++)
        {
            var check = CheckDefinitions.ToCheck(types[i], settings.NodeName, service, types.Count == 1 ? 0 : i + 1);
            entries.Add(checks.CreateEntry(check, types[i], definition.Token, source, before.Check(check.CheckID)));
        }

        return entries;
    }

    private RegistrationFault? ValidateChecks(ServiceDefinition definition, EntrySource source) =>
        ServiceDefinitions
            .GetChecks(definition)
            .Select(type => checks.Validate(type, source))
            .FirstOrDefault(static fault => fault is not null);
}
