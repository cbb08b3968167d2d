using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Adds and removes checks. Not thread-safe: only the registrar calls it.</summary>
internal sealed class CheckRegistrations(
    LocalState local,
    CheckRunner runner,
    DefinitionFiles? files,
    SavedResults? results,
    RegistrationSettings settings
)
{
    private const string NoServiceManager =
        "This check cannot run, because the agent found no service manager when it started. "
        + "Restart the agent when the service manager is running, or deregister the check.";

    private long _registrations;

    /// <summary>Why the agent cannot run a check, or is not allowed to; null if it can.</summary>
    public RegistrationFault? Validate(CheckType type, EntrySource source) =>
        // A probe is missing only on a host without a service manager. Consul returns this text for such checks outside
        // of Windows.
        ValidateScript(type, source)
        ?? (runner.Supports(CheckKinds.Get(type)) ? null : RegistrationFault.Rejected("not implemented"));

    /// <summary>Why the agent's configuration forbids a check's command; null if it does not.</summary>
    public RegistrationFault? ValidateScript(CheckType type, EntrySource source)
    {
        if (CheckKinds.RunsCommand(type) && source == EntrySource.Api && !settings.AllowRemoteScripts)
        {
            return RegistrationFault.Rejected(
                "Scripts are disabled on this agent from remote calls; to enable, configure 'enable_script_checks' to true"
            );
        }

        if (CheckKinds.RunsCommand(type) && source == EntrySource.File && !settings.AllowLocalScripts)
        {
            return RegistrationFault.Rejected(
                "Scripts are disabled on this agent; to enable, configure 'enable_script_checks' or 'enable_local_script_checks' to true"
            );
        }

        return null;
    }

    /// <summary>Why a standalone check cannot be added to the services and checks of a view; null if it can.</summary>
    public RegistrationFault? Validate(CheckDefinition definition, EntrySource source, LocalView view) =>
        Validate(CheckDefinitions.ToCheckType(definition), source)
        ?? (
            definition.ServiceID.Length > 0 && view.Service(definition.ServiceID) is null
                ? RegistrationFault.NoServiceForCheck(definition.ServiceID)
                : null
        );

    /// <summary>Makes the local state's entry for a new registration.</summary>
    /// <param name="check">The check.</param>
    /// <param name="type">The check's definition; null for a maintenance check.</param>
    /// <param name="token">The token it is registered with.</param>
    /// <param name="source">Where it comes from.</param>
    /// <param name="previous">
    /// The check that it replaces, whose status and output it keeps. Without it, the check gets its saved result.
    /// </param>
    public CheckEntry CreateEntry(
        HealthCheck check,
        CheckType? type,
        string token,
        EntrySource source,
        CheckEntry? previous
    )
    {
        // An unchanged probe keeps running. Otherwise frequent registrations would discard each of its timeouts.
        var running =
            previous is { Type: { } before }
            && type?.SameContent(before) == true
            && CheckKinds.Get(type) is not (CheckKind.Ttl or CheckKind.Alias)
            && (previous.Check.ServiceID, previous.Token) == (check.ServiceID, token)
                ? previous
                : null;
        var entry = new CheckEntry
        {
            Check = previous is null && type is not null ? results?.Restore(check, type) ?? check : check,
            Type = type,
            Token = token,
            Source = source,
            Registration = running?.Registration ?? ++_registrations,
        };
        return previous is null ? entry : CopyResult(previous, entry);
    }

    /// <summary>
    /// Adds an entry to a view. The check that it replaces may have had another result while the entry was persisted.
    /// </summary>
    /// <param name="before">The view from which the entry has its result.</param>
    public static LocalView AddToView(LocalView view, CheckEntry entry, LocalView? before) =>
        view.With(
            before?.Check(entry.Check.CheckID) is not null && view.Check(entry.Check.CheckID) is { } previous
                ? CopyResult(previous, entry)
                : entry
        );

    private static CheckEntry CopyResult(CheckEntry previous, CheckEntry entry)
    {
        var check = entry.Check with { Status = previous.Check.Status, Output = previous.Check.Output };
        var isInSync = previous is { IsInSync: true, Rejection: "" } && check.SameContent(previous.Check);
        return entry with
        {
            Check = check,
            HasResult = previous is { HasResult: true, Type: { } before } && entry.Type?.SameContent(before) == true,
            IsInSync = isInSync,
            // An entry that is out of sync is written immediately, together with its output.
            OutputDue = isInSync ? previous.OutputDue : null,
        };
    }

    /// <summary>Adds a standalone check.</summary>
    /// <returns>Why the check was rejected; null if it was added.</returns>
    public async ValueTask<RegistrationFault?> AddAsync(
        CheckDefinition definition,
        EntrySource source,
        LocalView? before
    )
    {
        var type = CheckDefinitions.ToCheckType(definition);
        if (Validate(type, source) is { } fault)
        {
            // As in Consul, the old check is removed if the new definition cannot be run.
            if (local.View.Check(type.CheckID) is not null)
            {
                Remove(type.CheckID);
            }

            return fault;
        }

        if (Validate(definition, source, local.View) is { } missing)
        {
            return missing;
        }

        var service = local.View.Service(definition.ServiceID)?.Service;
        var check = CheckDefinitions.ToCheck(definition, settings.NodeName, service);
        if (source == EntrySource.Api && ValidateSize(check, service) is { } excess)
        {
            return RegistrationFault.Invalid(excess);
        }

        if (source == EntrySource.Api)
        {
            // As in Consul, standalone checks have a type only if a client registered them.
            check = check with
            {
                Type = CheckKinds.GetName(CheckKinds.Get(type)),
            };
        }

        await AddAsync(CreateEntry(check, type, definition.Token, source, before?.Check(check.CheckID)), before);
        return null;
    }

    /// <summary>
    /// Adds a check: persists it if a client registered it, changes the local state and schedules it.
    /// </summary>
    public async ValueTask AddAsync(CheckEntry entry, LocalView? before = null)
    {
        await (files?.SaveAsync([], [entry]) ?? ValueTask.CompletedTask);
        Start(entry, before);
    }

    /// <summary>
    /// Adds a persisted check under the agent's current node name, which may have changed since the registration. This
    /// method does not rewrite the check's file, so that an agent also starts on a full disk.
    /// </summary>
    public void Restore(HealthCheck persisted, CheckType? type, string token)
    {
        if (type is { AliasNode.Length: > 0 } && NameCase.Same(type.AliasNode, persisted.Node))
        {
            type = type with { AliasNode = settings.NodeName };
        }

        // Without a saved result, the status is unknown until the check has run or the service has reported.
        var check = persisted with
        {
            Node = settings.NodeName,
            Status = HealthStatus.Critical,
        };
        var entry = CreateEntry(check, type, token, EntrySource.Api, previous: null);
        if (type is null || runner.Supports(CheckKinds.Get(type)))
        {
            Start(entry);
            return;
        }

        // The check gets no result, so DeregisterCriticalServiceAfter does not delete its service.
        local.Change(view => view.With(entry with { Check = check with { Output = NoServiceManager } }));
    }

    private void Start(CheckEntry entry, LocalView? before = null)
    {
        local.Change(view => AddToView(view, entry, before));
        runner.Start(entry);
    }

    /// <summary>Removes a check from the disk, the schedule and the local state.</summary>
    public void Remove(string id)
    {
        files?.DeleteCheck(id);
        runner.Stop(id);
        local.Change(view => view.WithoutCheck(id));
    }

    /// <summary>Sets the result of a TTL check, and persists it with its expiry.</summary>
    /// <returns>Why the report was rejected; null if it was accepted.</returns>
    public RegistrationFault? Report(string id, string status, string output)
    {
        if (local.View.Check(id) is not { } entry)
        {
            return RegistrationFault.UnknownCheck(id);
        }

        if (!runner.TryReport(id, status, output))
        {
            return RegistrationFault.Rejected($"CheckID {GoQuote.Quote(id)} does not have associated TTL");
        }

        if (entry.Type is { } type)
        {
            var kept = local.View.Check(id)?.Check.Output ?? output;
            results?.SaveReport(entry.Check with { Status = status, Output = kept }, type.Ttl.ToTimeSpan());
        }

        return null;
    }

    /// <summary>Rejects a check that the leader would reject for its size, so that the client gets the error.</summary>
    private string? ValidateSize(HealthCheck check, NodeService? service)
    {
        var count = 1 + local.View.GetChecks(check.ServiceID).Count(it => it.Check.CheckID != check.CheckID);
        return CatalogSizes.ValidateNames(check)
            ?? CatalogSizes.ValidateChecks(
                check.Node,
                count * CatalogSizes.BytesPerCheck(check.Node, service),
                check.ServiceID
            );
    }
}
