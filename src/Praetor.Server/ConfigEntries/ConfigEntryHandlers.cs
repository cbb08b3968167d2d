using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Model.Versions;
using Praetor.Server.Catalog;
using Praetor.Server.Commands;
using Praetor.Server.Intentions;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.ConfigEntries;

/// <summary>Handles the <c>ConfigEntry.*</c> methods. All writes go to the primary datacenter.</summary>
internal sealed class ConfigEntryHandlers(
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    RequestForwarding forwarding,
    IntentionMigration intentions,
    ConfigEntryWrites writes,
    ServerSettings settings
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(ConfigEntryMethods.Apply, ServedBy.Leader, ApplyAsync);
        table.Add(ConfigEntryMethods.Delete, ServedBy.Leader, DeleteAsync);
        table.Add(ConfigEntryMethods.Get, ServedBy.UpToDateServer, GetAsync);
        table.Add(ConfigEntryMethods.List, ServedBy.UpToDateServer, ListAsync);
        table.Add(ConfigEntryMethods.ListAll, ServedBy.UpToDateServer, ListAllAsync);
        table.Add(ConfigEntryMethods.ResolveServiceConfig, ServedBy.UpToDateServer, ResolveServiceConfigAsync);
    }

    private async ValueTask<RpcResult<bool>> ApplyAsync(
        ConfigEntryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!settings.IsPrimary)
        {
            return ValidateSecondary(request)
                ?? await ToPrimaryAsync(ConfigEntryMethods.Apply, request, cancellationToken);
        }

        if (AuthorizeWrite(request.Entry, caller.Permissions) is { } denial)
        {
            return denial;
        }

        if (await intentions.ValidateChangeAsync(request.Entry.Kind, caller.Author, cancellationToken) is { } fault)
        {
            return fault;
        }

        return await writes.RunAsync(
            caller.Permissions,
            (view, limits) => WriteAsync(request, caller, view, limits),
            cancellationToken
        );
    }

    /// <summary>
    /// Rejects <c>exported-services</c>, which is not replicated. Forwarding a write or a deletion would change the
    /// exports of a datacenter that the client did not mean.
    /// </summary>
    private static RpcError? ValidateSecondary(ConfigEntryRequest request) =>
        !NameCase.Same(request.Entry.Kind, ConfigEntryKinds.ExportedServices)
            ? null
            : RpcError.Invalid(
                request.Datacenter.Length > 0
                    ? "exported-services writes must not target secondary datacenters."
                    : "exported-services writes in secondary datacenters must target the primary datacenter explicitly."
            );

    private async ValueTask<RpcResult<bool>> WriteAsync(
        ConfigEntryRequest request,
        Caller caller,
        StateView view,
        EntryLimits limits
    )
    {
        var decision = EntryDecision.DecideWrite(request.Entry, view.EntrySet(null).Value, limits.IsLimited);
        if (!decision.TryGet(out var entry, out var rejection))
        {
            return rejection;
        }

        // Authorize again. Only now is the config entry known to be decodable, and the stored version may have changed
        // while this request was queued.
        if (AuthorizeWrite(request.Entry, caller.Permissions) is { } denial)
        {
            return denial;
        }

        if (AuthorizeContent(request.Entry, caller.Permissions, view) is { } ofContent)
        {
            return ofContent;
        }

        // As in Consul, an unchanged config entry is not written, and its check-and-set index is ignored.
        if (entry is null)
        {
            return true;
        }

        var op = request.Op == ConfigEntryOp.UpsertCas ? ConfigEntryOp.UpsertCas : ConfigEntryOp.Upsert;
        if ((limits.Validate(entry) ?? writes.ValidateRendering(entry)) is not { } fault)
        {
            return await ProposeAsync(request with { Entry = entry, Op = op }, caller);
        }

        // As in the state machine, a failed check-and-set takes precedence over validation errors.
        return op == ConfigEntryOp.UpsertCas && entry.ModifyIndex != (Stored(entry.Kind, entry.Name)?.ModifyIndex ?? 0)
            ? false
            : fault;
    }

    private async ValueTask<RpcResult<ConfigEntryDeleteResponse>> DeleteAsync(
        ConfigEntryRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!settings.IsPrimary)
        {
            return ValidateSecondary(request) is { } misdirected
                ? RpcError.Invalid(
                    $"{misdirected.Text} To delete the config entry of the primary datacenter, pass "
                        + $"-datacenter={settings.PrimaryDatacenter} or ?dc={settings.PrimaryDatacenter}"
                )
                : await ToPrimaryAsync(ConfigEntryMethods.Delete, request, cancellationToken);
        }

        if (AuthorizeWrite(request.Entry, caller.Permissions) is { } denial)
        {
            return denial;
        }

        if (await intentions.ValidateChangeAsync(request.Entry.Kind, caller.Author, cancellationToken) is { } fault)
        {
            return fault;
        }

        return await writes.RunAsync(
            caller.Permissions,
            (_, limits) => RemoveAsync(request, caller, limits),
            cancellationToken
        );
    }

    private async ValueTask<RpcResult<ConfigEntryDeleteResponse>> RemoveAsync(
        ConfigEntryRequest request,
        Caller caller,
        EntryLimits limits
    )
    {
        // Deleting a missing config entry succeeds, even with check-and-set. An unknown kind therefore never reaches
        // the log, where it would crash Consul servers.
        if (Stored(request.Entry.Kind, request.Entry.Name) is not { } stored)
        {
            return new ConfigEntryDeleteResponse { Deleted = true };
        }

        if (caller.Permissions.RequireWrite(stored) is { } denial)
        {
            return denial;
        }

        // As in the state machine, a failed check-and-set takes precedence over validation errors.
        var holds = request.Op != ConfigEntryOp.DeleteCas || request.Entry.ModifyIndex == stored.ModifyIndex;
        if (holds && (limits.ValidateDeletion(stored) ?? ValidateVirtualIP(stored)) is { } fault)
        {
            return fault;
        }

        // Propose only the kind, name and index, because Consul servers might fail to decode other fields. Use the
        // stored spelling of the name, because the validation across config entries would otherwise miss the deletion.
        var named = ConfigEntry.ForDeletion(request.Entry.Kind, stored.Name, request.Entry.ModifyIndex);
        var op = request.Op == ConfigEntryOp.DeleteCas ? ConfigEntryOp.DeleteCas : ConfigEntryOp.Delete;
        var result = await ProposeAsync(request with { Entry = named, Op = op }, caller);
        return result.TryGet(out var held, out var error) ? new ConfigEntryDeleteResponse { Deleted = held } : error;
    }

    /// <summary>
    /// Rejects a deletion that would release a virtual IP that proxies still advertise. From cluster version 2, the
    /// state machine keeps such an address.
    /// </summary>
    private RpcError? ValidateVirtualIP(ConfigEntry deleted)
    {
        var (view, name) = (store.View(), deleted.Name);
        if (
            view.ClusterVersion.Version >= ClusterVersions.V2
            || !view.IsInMesh(name)
            || view.VirtualIPs(null, name).Value is null
        )
        {
            return null;
        }

        using var trial = store.BeginTrial();
        return trial.DeleteConfigEntry(deleted.Kind, name).IsDone && trial.View.VirtualIPs(null, name).Value is null
            ? RpcError.Invalid(
                $"Deleting {deleted.Kind} {GoQuote.Quote(name)} would give the service's virtual IP to another service, "
                    + "although a sidecar proxy still uses that address. First deregister the sidecar, or register the "
                    + "service itself. The deletion also works once the cluster has cluster version 2"
            )
            : null;
    }

    private ValueTask<RpcResult<ConfigEntryResponse>> GetAsync(
        ConfigEntryQuery request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<ConfigEntryResponse>(
            request,
            caller,
            view =>
            {
                // The lookup ignores the case of both the kind and the name.
                var name = view.ConfigEntry(null, request.Kind, request.Name).Value?.Name ?? request.Name;
                if (caller.Permissions.RequireEntryRead(NameCase.Lower(request.Kind), name) is { } denial)
                {
                    return denial;
                }

                // The controller of consul-k8s releases a deleted custom resource only after this read has succeeded.
                return IsKind(request.Kind) || ConfigEntryKinds.IsUnsupported(request.Kind)
                    ? null
                    : RpcError.Invalid(ConfigEntryKinds.InvalidKindText(request.Kind));
            },
            (view, watch, _) =>
            {
                var (index, entry) = view.ConfigEntry(watch, request.Kind, request.Name);
                return new ConfigEntryResponse { Index = index, Entry = entry };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<IndexedConfigEntries>> ListAsync(
        ConfigEntryQuery request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var fault = ValidateList(request);
        return fault is not null
            ? ValueTask.FromResult<RpcResult<IndexedConfigEntries>>(RpcError.Invalid(fault))
            : queries.RunFilteredAsync<ServiceDefaults, IndexedConfigEntries>(
                request,
                caller,
                (view, watch, permissions, filter) =>
                {
                    var (index, entries) = view.ConfigEntries(watch, request.Kind);
                    var readable = permissions.Readable(entries, ConfigEntryPermissions.CanRead);
                    return new IndexedConfigEntries
                    {
                        Index = index,
                        Kind = request.Kind,
                        Entries = filter.MatchesAll
                            ? readable
                            : [.. readable.Where(entry => filter.Matches(entry.As<ServiceDefaults>()))],
                        ResultsFilteredByAcls = readable.Count < entries.Count,
                    };
                },
                cancellationToken
            );
    }

    private string? ValidateList(ConfigEntryQuery request)
    {
        if (!IsKind(request.Kind))
        {
            return ConfigEntryKinds.InvalidKindText(request.Kind);
        }

        if (request.Filter.Length > 0 && request.Kind != ConfigEntryKinds.ServiceDefaults)
        {
            return $"filtering not supported for config entry kind={request.Kind}";
        }

        return null;
    }

    private ValueTask<RpcResult<IndexedGenericConfigEntries>> ListAllAsync(
        ConfigEntryListAllRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunAsync<IndexedGenericConfigEntries>(
            request,
            caller,
            (view, watch, permissions) =>
            {
                var (index, entries) = view.ConfigEntries(watch);
                // Return only the requested kinds, because the caller may not understand other kinds.
                IReadOnlyList<ConfigEntry> known = request.Kinds?.ToHashSet(StringComparer.Ordinal)
                    is { Count: > 0 } kinds
                    ? [.. entries.Where(entry => kinds.Contains(entry.Kind))]
                    : entries;
                var readable = permissions.Readable(known, ConfigEntryPermissions.CanRead);
                return new IndexedGenericConfigEntries
                {
                    Index = index,
                    Entries = readable,
                    ResultsFilteredByAcls = readable.Count < known.Count,
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<ServiceConfigResponse>> ResolveServiceConfigAsync(
        ServiceConfigRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.RunCheckedAsync<ServiceConfigResponse>(
            request,
            caller,
            view => caller.Permissions.RequireDefaultsRead(view, request.Name),
            (view, watch, _) =>
                ServiceConfigResolution.Resolve(view, watch, request) is { } reply
                    ? reply
                    : RpcError.Invalid(
                        SizeLimits.Reject(
                            $"The settings of the upstreams are longer than {SizeLimits.Proxies.CentralUpstreamBytes} bytes"
                        )
                    ),
            cancellationToken
        );

    private RpcError? AuthorizeWrite(ConfigEntry entry, Authorizer permissions)
    {
        if (permissions.RequireWrite(entry) is { } denial)
        {
            return denial;
        }

        return Stored(entry.Kind, entry.Name) is { } replaced ? permissions.RequireWrite(replaced) : null;
    }

    /// <summary>
    /// Requires read permission for the services that the config entry names, and <c>mesh:write</c> for code.
    /// </summary>
    private static RpcError? AuthorizeContent(ConfigEntry entry, Authorizer permissions, StateView view) =>
        entry.Kind == ConfigEntryKinds.ServiceDefaults
            ? permissions.RequireForCode(ProxyCode.In(entry.As<ServiceDefaults>()))
            : RoutingEntries
                .ServicesNamedBy(entry)
                .Distinct(StringComparer.Ordinal)
                .Select(service => permissions.RequireChainRead(view, service))
                .FirstOrDefault(static denial => denial is not null);

    /// <summary>
    /// The stored name must be authorized too, because lookups ignore case while a rule grants only one spelling.
    /// </summary>
    private ConfigEntry? Stored(string kind, string name) => store.View().ConfigEntry(null, kind, name).Value;

    /// <summary>Whether this version knows the kind, or a newer Consul has left entries of it.</summary>
    private bool IsKind(string kind) =>
        ConfigEntryKinds.All.Contains(kind) || store.View().ConfigEntries(null, kind).Value.Count > 0;

    private ValueTask<RpcResult<bool>> ProposeAsync(ConfigEntryRequest request, Caller caller) =>
        proposals.ProposeConditionalAsync(MessageType.ConfigEntry, request, caller.Author, CancellationToken.None);

    private ValueTask<RpcResult<TReply>> ToPrimaryAsync<TReply>(
        RpcMethod<ConfigEntryRequest, TReply> method,
        ConfigEntryRequest request,
        CancellationToken cancellationToken
    ) =>
        forwarding.ToDatacenterAsync(
            settings.PrimaryDatacenter,
            method,
            request with
            {
                Datacenter = settings.PrimaryDatacenter,
            },
            cancellationToken
        );
}
