using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>
/// Registers the definitions from configuration files and from the data directory. Only the registrar calls it.
/// </summary>
internal sealed partial class DefinitionLoading(
    LocalState local,
    ServiceRegistrations services,
    CheckRegistrations checks,
    DefinitionFiles? files,
    ILogger logger
)
{
    /// <summary>
    /// Registers all definitions when the agent starts. A configuration file overrides a persisted definition with the
    /// same ID. Persisted services are loaded first, so that a sidecar from a configuration file cannot take their
    /// ports.
    /// </summary>
    /// <returns>Why a definition was rejected; null if all are registered.</returns>
    public async ValueTask<RegistrationFault?> LoadAsync(FileDefinitions defined)
    {
        files?.Open();
        LoadServices();
        var saved = local.View;
        if (await AddDefinedAsync(defined, LocalView.Empty) is { } fault)
        {
            return fault;
        }

        if (files is not null)
        {
            DeleteOverridden(saved);
            LoadChecks(files);
        }

        local.Change(CopyServicesToChecks);
        return null;
    }

    /// <summary>
    /// Replaces the services and checks from configuration files, and keeps those from the API. All definitions are
    /// validated first, so nothing changes if one is rejected.
    /// </summary>
    /// <returns>Why a definition was rejected; null if all are registered.</returns>
    public async ValueTask<RegistrationFault?> ReloadAsync(FileDefinitions defined)
    {
        // 1. Find the entries to remove. Services that are still defined are overwritten instead, so that they keep the
        // checks that clients added, and sidecars keep their ports.
        var before = local.View;
        var stay = defined.Services.SelectMany(ListIds).ToHashSet();
        var goneChecks = before
            .LiveChecks.Where(static it => it.Source == EntrySource.File)
            .Select(static it => it.Check.CheckID)
            .ToList();
        var goneServices = before
            .LiveServices.Where(it => it.Source == EntrySource.File && !stay.Contains(it.Service.ID))
            .Select(static it => it.Service.ID)
            .ToList();

        // 2. Validate the new definitions against the remaining entries.
        var rest = goneChecks.Aggregate(before, static (view, id) => view.WithoutCheck(id));
        rest = goneServices.Aggregate(rest, WithoutService);
        if (Validate(defined, rest) is { } fault)
        {
            return fault;
        }

        // 3. Apply the changes. The registrar runs one request at a time, so no other request interferes.
        // Checks stay in the schedule until the end, so that an unchanged probe keeps running.
        local.Change(view => goneChecks.Aggregate(view, static (rest, id) => rest.WithoutCheck(id)));
        foreach (var id in goneServices)
        {
            services.Remove(id);
        }

        var rejection = await AddDefinedAsync(defined, before);
        local.Change(CopyServicesToChecks);
        foreach (var id in goneChecks.Where(id => local.View.Check(id) is null))
        {
            checks.Remove(id);
        }

        DeleteOverridden(before);
        return rejection;
    }

    /// <summary>
    /// Deletes the saved definitions that a file has replaced. They would return once the file is removed.
    /// </summary>
    private void DeleteOverridden(LocalView before)
    {
        foreach (var entry in before.LiveServices.Where(static it => it.Source == EntrySource.Api))
        {
            if (local.View.Service(entry.Service.ID)?.Source == EntrySource.File)
            {
                files?.DeleteService(entry.Service.ID);
            }
        }

        foreach (var entry in before.LiveChecks.Where(static it => it.Source == EntrySource.Api))
        {
            if (local.View.Check(entry.Check.CheckID)?.Source == EntrySource.File)
            {
                files?.DeleteCheckDefinition(entry.Check.CheckID);
            }
        }
    }

    /// <summary>Gives the checks that clients have registered the current name and tags of their services.</summary>
    private static LocalView CopyServicesToChecks(LocalView view) => CopyServicesToChecks(view, view.LiveChecks);

    /// <summary>Gives some checks of the view the current name and tags of their services.</summary>
    public static LocalView CopyServicesToChecks(LocalView view, IEnumerable<CheckEntry> entries)
    {
        foreach (var entry in entries)
        {
            if (view.Service(entry.Check.ServiceID)?.Service is { } service)
            {
                var check = entry.Check with { ServiceName = service.Service, ServiceTags = service.Tags };
                view = check.SameContent(entry.Check)
                    ? view
                    : view.With(entry with { Check = check, IsInSync = false });
            }
        }

        return view;
    }

    /// <summary>The ID of a service, and that of its sidecar if it has one.</summary>
    private static string[] ListIds(ServiceDefinition service)
    {
        var id = service.ID.Length > 0 ? service.ID : service.Name;
        return service.Connect?.SidecarService is null ? [id] : [id, Sidecars.GetId(id)];
    }

    /// <summary>The view without a service and its sidecar.</summary>
    private static LocalView WithoutService(LocalView view, string id)
    {
        var rest = view.WithoutService(id);
        var sidecar = Sidecars.GetId(id);
        return rest.Service(sidecar) is { Service.LocallyRegisteredAsSidecar: true }
            ? rest.WithoutService(sidecar)
            : rest;
    }

    private RegistrationFault? Validate(FileDefinitions defined, LocalView view)
    {
        foreach (var service in defined.Services)
        {
            (var fault, view) = services.Preview(service, view);
            if (fault is not null)
            {
                return Rejected(service, fault);
            }
        }

        foreach (var check in defined.Checks)
        {
            if (checks.Validate(check, EntrySource.File, view) is { } fault)
            {
                return Rejected(check, fault);
            }
        }

        return null;
    }

    private static RegistrationFault Rejected(ServiceDefinition service, RegistrationFault fault) =>
        fault with
        {
            Text = $"Failed to register service '{service.Name}': {fault.Text}",
        };

    private static RegistrationFault Rejected(CheckDefinition check, RegistrationFault fault) =>
        fault with
        {
            Text = $"Failed to register check '{check.Type.Name}': {fault.Text}",
        };

    private async ValueTask<RegistrationFault?> AddDefinedAsync(FileDefinitions defined, LocalView before)
    {
        foreach (var service in defined.Services)
        {
            if (await services.AddAsync([new(service, EntrySource.File, ReplacesChecks: false)], before) is [{ } fault])
            {
                return Rejected(service, fault);
            }
        }

        foreach (var check in defined.Checks)
        {
            if (await checks.AddAsync(check, EntrySource.File, before) is { } fault)
            {
                return Rejected(check, fault);
            }
        }

        return null;
    }

    private void LoadServices()
    {
        foreach (var file in files?.Services().ToList() ?? [])
        {
            if (file.Service is not { ID.Length: > 0 } service)
            {
                continue;
            }

            services.AddPersisted(
                new ServiceEntry
                {
                    Service = NamedPorts.Normalize(service) with
                    {
                        LocallyRegisteredAsSidecar = file.LocallyRegisteredAsSidecar,
                        // Consul saves proxies and gateways without these addresses.
                        TaggedAddresses = ServiceDefinitions.AddFamilyTags(
                            service.TaggedAddresses,
                            service.Address,
                            service.EffectivePort
                        ),
                    },
                    Token = file.Token,
                    Source = EntrySource.Api,
                }
            );
        }
    }

    private void LoadChecks(DefinitionFiles persisted)
    {
        foreach (var file in persisted.Checks().ToList())
        {
            if (file.Check is not { CheckID.Length: > 0 } check)
            {
                continue;
            }

            if (local.View.Check(check.CheckID) is not null)
            {
                persisted.DeleteCheckDefinition(check.CheckID);
                continue;
            }

            if (check.ServiceID.Length > 0 && local.View.Service(check.ServiceID) is null)
            {
                persisted.DeleteCheck(check.CheckID);
                continue;
            }

            // The operator may have disabled scripts since the registration.
            if (file.ChkType is { } type && checks.ValidateScript(type, EntrySource.Api) is { } fault)
            {
                LogDropped(logger, check.CheckID, fault.Text);
                persisted.DeleteCheck(check.CheckID);
                continue;
            }

            checks.Restore(check, file.ChkType, file.Token);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The agent has deleted a saved check that it may no longer run: check={Check} error={Fault}"
    )]
    private static partial void LogDropped(ILogger logger, string check, string fault);
}
