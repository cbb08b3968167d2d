using Microsoft.Extensions.Logging;
using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>
/// Registers and deregisters services and checks, one request at a time. It validates and persists the definition,
/// changes the local state, and starts the checks. It then waits until the catalog has the change, because clients
/// often read the catalog next. Each call returns an error, or null on success. Thread-safe.
/// </summary>
/// <remarks>
/// Consecutive service registrations in the queue are persisted together. Without a leader, a call succeeds after
/// <c>rpc_hold_timeout</c>. The change is persisted, and anti-entropy writes it to the catalog later.
/// </remarks>
public sealed class Registrar
{
    private readonly SerialQueue _queue = new();
    private readonly LocalState _local;
    private readonly RegistrationSettings _settings;
    private readonly Func<CancellationToken, ValueTask> _flush;
    private readonly ServiceRegistrations _services;
    private readonly CheckRegistrations _checks;
    private readonly DefinitionLoading _loading;
    private readonly SavedResults? _results;
    private readonly ILogger _logger;

    internal Registrar(
        LocalState local,
        CheckRunner runner,
        DefinitionFiles? files,
        RegistrationSettings settings,
        Func<CancellationToken, ValueTask> flush,
        TimeProvider time,
        ILogger<Registrar> logger
    )
    {
        _logger = logger;
        _local = local;
        _settings = settings;
        _flush = flush;
        _results = files is null ? null : new SavedResults(files, settings.BootId, time, logger);
        _checks = new CheckRegistrations(local, runner, files, _results, settings);
        _services = new ServiceRegistrations(local, runner, _checks, files, settings, logger);
        _loading = new DefinitionLoading(local, _services, _checks, files, logger);
    }

    /// <summary>Registers a service and its checks for an API client.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="token">The client's token, unless the definition has its own.</param>
    /// <param name="replaceChecks">Whether to deregister checks of the service that are not in the definition.</param>
    /// <param name="cancellationToken">Cancels the wait. A queued registration is still completed.</param>
    public ValueTask<RegistrationFault?> RegisterServiceAsync(
        ServiceDefinition definition,
        string token,
        bool replaceChecks,
        CancellationToken cancellationToken
    )
    {
        if (ServiceRules.Validate(definition) is { } fault)
        {
            return ValueTask.FromResult<RegistrationFault?>(fault);
        }

        var owned = definition.Token.Length > 0 ? definition : definition with { Token = token };
        var request = new ServiceRequest(owned, EntrySource.Api, replaceChecks);
        return FlushAfterAsync(
            _queue.EnqueueAsync<ServiceRequest, RegistrationFault?>(request, AddServicesAsync, cancellationToken),
            cancellationToken
        );
    }

    /// <summary>Registers a standalone check for an API client.</summary>
    public ValueTask<RegistrationFault?> RegisterCheckAsync(
        CheckDefinition definition,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (ServiceRules.Validate(definition) is { } fault)
        {
            return ValueTask.FromResult<RegistrationFault?>(fault);
        }

        var owned = definition.Token.Length > 0 ? definition : definition with { Token = token };
        return ChangeAsync(() => _checks.AddAsync(owned, EntrySource.Api, _local.View), cancellationToken);
    }

    /// <summary>Removes a service with its checks and its sidecar.</summary>
    public ValueTask<RegistrationFault?> DeregisterServiceAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(() => ValueTask.FromResult(_services.Remove(id)), cancellationToken);

    public ValueTask<RegistrationFault?> DeregisterCheckAsync(string id, CancellationToken cancellationToken) =>
        ChangeAsync(() => ValueTask.FromResult(RemoveCheck(id)), cancellationToken);

    /// <summary>Sets the result of a TTL check.</summary>
    public async ValueTask<RegistrationFault?> ReportAsync(
        string checkId,
        string status,
        string output,
        CancellationToken cancellationToken
    )
    {
        var fault = await DoAsync(
            () => ValueTask.FromResult(_checks.Report(checkId, status, output)),
            cancellationToken
        );
        // Most reports only renew the TTL, and must not wait for other clients' changes. Without a leader, that wait
        // would be long enough for TTLs to expire.
        if (_local.View.Check(checkId) is { IsInSync: false })
        {
            await _flush(cancellationToken);
        }

        return fault;
    }

    /// <summary>Switches the maintenance mode of the node on or off.</summary>
    public ValueTask<RegistrationFault?> SetNodeMaintenanceAsync(
        bool isEnabled,
        string reason,
        string token,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            () => SetMaintenanceAsync(Maintenance.CreateNodeCheck(_settings.NodeName, reason), isEnabled, token),
            cancellationToken
        );

    /// <summary>Switches the maintenance mode of a service on or off.</summary>
    public ValueTask<RegistrationFault?> SetServiceMaintenanceAsync(
        string serviceId,
        bool isEnabled,
        string reason,
        string token,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            () =>
                _local.View.Service(serviceId) is { } entry
                    ? SetMaintenanceAsync(
                        Maintenance.CreateServiceCheck(_settings.NodeName, entry.Service, reason),
                        isEnabled,
                        token
                    )
                    : ValueTask.FromResult<RegistrationFault?>(RegistrationFault.UnknownService(serviceId)),
            cancellationToken
        );

    /// <summary>Changes the weights of a service until it is registered again. Its checks keep running.</summary>
    internal ValueTask<RegistrationFault?> SetWeightsAsync(
        string id,
        Weights? weights,
        CancellationToken cancellationToken
    ) => ChangeAsync(() => _services.SetWeightsAsync(id, weights), cancellationToken);

    /// <summary>Removes a service if the condition still holds after all earlier requests have finished.</summary>
    internal ValueTask<RegistrationFault?> DeregisterServiceIfAsync(
        string id,
        Func<bool> condition,
        CancellationToken cancellationToken
    ) => ChangeAsync(() => ValueTask.FromResult(condition() ? _services.Remove(id) : null), cancellationToken);

    /// <summary>Processes requests until the agent stops.</summary>
    internal Task RunAsync(CancellationToken stopping) => _queue.RunAsync(stopping);

    /// <inheritdoc cref="SavedResults.DeleteAtStart"/>
    internal void DeleteSavedResults() => _results?.DeleteAtStart(_local.View);

    /// <inheritdoc cref="SavedResults.SaveAtStop"/>
    internal void SaveResults() => _results?.SaveAtStop(_local.View);

    /// <summary>Registers the configured and the persisted definitions. Call it before the loop starts.</summary>
    internal async ValueTask<RegistrationFault?> LoadAsync(FileDefinitions defined)
    {
        using var pause = _local.Pause();
        return await _loading.LoadAsync(defined);
    }

    /// <summary>
    /// Replaces the services and checks from configuration files. If one is rejected, nothing changes.
    /// </summary>
    /// <param name="defined">The new services and checks.</param>
    /// <param name="applied">
    /// Called when they are registered, before the next request and before the catalog is written.
    /// </param>
    /// <param name="cancellationToken">Ends the wait for earlier requests.</param>
    internal ValueTask<RegistrationFault?> ReloadAsync(
        FileDefinitions defined,
        Action applied,
        CancellationToken cancellationToken
    ) =>
        DoAsync(
            async () =>
            {
                using var pause = _local.Pause();
                var fault = await _loading.ReloadAsync(defined);
                if (fault is null)
                {
                    applied();
                }

                return fault;
            },
            cancellationToken
        );

    private ValueTask<IReadOnlyList<RegistrationFault?>> AddServicesAsync(IReadOnlyList<ServiceRequest> requests) =>
        _services.AddAsync(requests, _local.View);

    /// <summary>Runs a job and waits until the catalog has what it changed.</summary>
    private ValueTask<RegistrationFault?> ChangeAsync(
        Func<ValueTask<RegistrationFault?>> job,
        CancellationToken cancellationToken
    ) => FlushAfterAsync(_queue.EnqueueAsync(job, cancellationToken), cancellationToken);

    private async ValueTask<RegistrationFault?> FlushAfterAsync(
        ValueTask<RegistrationFault?> queued,
        CancellationToken cancellationToken
    )
    {
        var fault = await OutcomeAsync(queued);
        if (_local.View.HasChanges)
        {
            await _flush(cancellationToken);
        }

        return fault;
    }

    private ValueTask<RegistrationFault?> DoAsync(
        Func<ValueTask<RegistrationFault?>> job,
        CancellationToken cancellationToken
    ) => OutcomeAsync(_queue.EnqueueAsync(job, cancellationToken));

    private static async ValueTask<RegistrationFault?> OutcomeAsync(ValueTask<RegistrationFault?> queued)
    {
        try
        {
            return await queued;
        }
        catch (StorageException broken)
        {
            // The client gets the error. The agent continues: a full disk must not stop health checks.
            return RegistrationFault.Rejected(broken.Message);
        }
    }

    private RegistrationFault? RemoveCheck(string id)
    {
        if (_local.View.Check(id) is null)
        {
            return RegistrationFault.UnknownCheck(id);
        }

        _checks.Remove(id);
        return null;
    }

    private async ValueTask<RegistrationFault?> SetMaintenanceAsync(HealthCheck check, bool isEnabled, string token)
    {
        // The check of another service may have taken the ID, and is replaced.
        var isThere = _local.View.Check(check.CheckID)?.Check.ServiceID == check.ServiceID;
        if (isEnabled && !isThere)
        {
            // A second reason does not replace the first, as in Consul.
            await _checks.AddAsync(_checks.CreateEntry(check, null, token, EntrySource.Api, previous: null));
            Maintenance.Log(_logger, check, isEnabled);
        }
        else if (!isEnabled && isThere)
        {
            _checks.Remove(check.CheckID);
            Maintenance.Log(_logger, check, isEnabled);
        }

        return null;
    }
}
